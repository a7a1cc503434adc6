// Which cluster a data directory belongs to: the file DATA/cluster, some lines of text beside the
// store. It is no part of a backup: what is restored is another store.
#pragma once

#include <cstdint>
#include <expected>
#include <filesystem>
#include <optional>
#include <string>

#include "actors/cluster/membership/founding.hpp"

namespace usher {

struct Membership {
  std::string cluster;  // its name: letters, digits and "-"
  NodeNumber node = 0;  // 0: it is none yet (knock.hpp)
  Standing standing;    // `contents` is not kept
  bool operator==(const Membership&) const = default;
};

enum class Belonging : std::uint8_t {
  now,
  forced,  // from its next start on (service/cluster/forcing.hpp)
};
[[nodiscard]] std::filesystem::path membership_file(const std::filesystem::path& data,
                                                    Belonging when);

// nullopt: the directory belongs to none. An error, in words, when the file can't be read or is
// damaged.
[[nodiscard]] std::expected<std::optional<Membership>, std::string> read_membership(
    const std::filesystem::path& data, Belonging when = Belonging::now);

// On the disk when it returns. Whatever happens meanwhile, the old one or the new one is there,
// whole.
[[nodiscard]] std::expected<void, std::string> write_membership(const std::filesystem::path& data,
                                                                const Membership& membership,
                                                                Belonging when = Belonging::now);

// Drawn at random.
[[nodiscard]] StoreId new_store_id();

}  // namespace usher
