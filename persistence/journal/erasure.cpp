#include "persistence/journal/erasure.hpp"

#include "base/bytes.hpp"
#include "persistence/journal/record_codec.hpp"

namespace usher {
namespace {

// Decodes the record only if it has the flag, because every write asks.
std::optional<RecordParts> record_with(std::uint16_t flag, std::string_view bytes) {
  constexpr std::size_t shard_at = 1, offset_at = 3, schema_at = 29;
  if (bytes.size() < schema_at + 2 || (big_endian_at<2>(&bytes[schema_at]) & flag) == 0)
    return std::nullopt;
  const auto shard = static_cast<ShardNumber>(big_endian_at<2>(&bytes[shard_at]));
  const auto record = read_record_parts(bytes, shard, big_endian_at<8>(&bytes[offset_at]));
  return record ? std::optional{*record} : std::nullopt;
}

}  // namespace

bool is_erasable(std::string_view record) { return record_with(erasable_flag, record).has_value(); }

bool is_erasing(std::string_view record) { return record_with(erasing_flag, record).has_value(); }

std::optional<std::string> erased(std::string_view record) {
  auto read = record_with(erasable_flag, record);
  if (!read || read->payload.empty()) return std::nullopt;
  read->payload = {};
  return encode_record(*read);
}

RecordHash chain_hash_of(std::string_view record) {
  const auto without_payload = erased(record);
  return hash_of(without_payload ? *without_payload : record);
}

}  // namespace usher
