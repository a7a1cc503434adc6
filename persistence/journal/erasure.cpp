#include "persistence/journal/erasure.hpp"

#include "base/bytes.hpp"
#include "persistence/journal/record_codec.hpp"

namespace usher {
namespace {

// Decodes the record only if it has the flag, because every write asks.
std::optional<Record> record_with(std::uint16_t flag, std::string_view bytes) {
  constexpr std::size_t epoch_version_and_type_bytes = 8 + 8 + 2;
  ByteReader in{bytes};
  static_cast<void>(in.u8());
  const ShardNumber shard = in.u16();
  const Offset offset = in.u64();
  static_cast<void>(in.raw(epoch_version_and_type_bytes));
  if ((in.u16() & flag) == 0) return std::nullopt;
  auto record = decode_record(bytes, shard, offset);
  return record ? std::optional{*std::move(record)} : std::nullopt;
}

}  // namespace

bool is_erasable(std::string_view record) { return record_with(erasable_flag, record).has_value(); }

bool is_erasing(std::string_view record) { return record_with(erasing_flag, record).has_value(); }

std::optional<std::string> erased(std::string_view record) {
  const auto read = record_with(erasable_flag, record);
  if (!read || read->payload.empty()) return std::nullopt;
  return encode_record({read->shard, read->offset, read->epoch, read->version, read->type,
                        read->schema, read->time, read->previous_hash, read->stream, ""});
}

RecordHash chain_hash_of(std::string_view record) {
  const auto without_payload = erased(record);
  return hash_of(without_payload ? *without_payload : record);
}

}  // namespace usher
