// Records whose payload can be erased later. The hash chain does not cover such a payload, so
// replicas, backups and archives still agree while only some of them have erased it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "persistence/checksum.hpp"

namespace usher {

// Flags in a record's schema number.
inline constexpr std::uint16_t erasable_flag = 0x8000;
// A store that writes this record empties the erasable records before it in the same stream.
inline constexpr std::uint16_t erasing_flag = 0x4000;

// These take a record as it is stored.
[[nodiscard]] bool is_erasable(std::string_view record);
[[nodiscard]] bool is_erasing(std::string_view record);
// The record with an empty payload. nullopt: it is not erasable, already erased, or damaged.
[[nodiscard]] std::optional<std::string> erased(std::string_view record);
// What the next record of the shard stores as its previous hash. Erasing does not change it.
[[nodiscard]] RecordHash chain_hash_of(std::string_view record);

}  // namespace usher
