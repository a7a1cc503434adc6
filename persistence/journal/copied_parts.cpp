#include "persistence/journal/copied_parts.hpp"

#include <algorithm>
#include <utility>

#include "persistence/journal/erasure.hpp"
#include "persistence/journal/record_codec.hpp"
#include "persistence/key_layout.hpp"
#include "persistence/wal/dropped_shards.hpp"

namespace usher {
namespace {

void put_place(const Record& record, WriteBatch& batch) {
  batch.put(Family::streams,
            keys::with_version(keys::stream_prefix(record.shard, record.stream), record.version),
            keys::stream_value(record.offset));
}

// False: they are not the shard's records behind `from`.
bool put_records(ShardNumber shard, const keys::ShardTail& from,
                 std::span<const std::string> records, WriteBatch& batch) {
  Offset offset = from.next;
  RecordHash last = from.last_hash;
  for (const std::string& bytes : records) {
    const auto record = decode_record(bytes, shard, offset);
    if (!record || record->previous_hash != last) return false;
    last = chain_hash_of(bytes);
    batch.put(Family::journal, keys::journal(shard, offset), bytes);
    put_place(*record, batch);
    ++offset;
  }
  return true;
}

std::expected<bool, StorageError> has_records_ahead(const Store& store, ShardNumber shard,
                                                    Offset end) {
  const auto part = copied_part(store, shard);
  const auto promise = store.get(Family::meta, keys::promise(shard));
  if (!part || !promise) return std::unexpected(part ? promise.error() : part.error());
  if (part->next > end) return true;
  if (!*promise) return false;  // it was always alone, and there nothing waits
  return store.get(Family::journal, keys::journal(shard, end)).transform([](const auto& record) {
    return record.has_value();
  });
}

}  // namespace

keys::ShardTail end_of_part(const keys::ShardTail& from, std::span<const std::string> records) {
  keys::ShardTail end = from;
  end.next += records.size();
  if (!records.empty()) end.last_hash = chain_hash_of(records.back());
  return end;
}

std::expected<CopiedPart, StorageError> copied_part(const Store& store, ShardNumber shard) {
  const std::string key = keys::copied_part(shard);
  const auto stored = store.get(Family::meta, key);
  if (!stored) return std::unexpected(stored.error());
  if (!*stored) return CopiedPart{};
  const auto part = keys::read_copied_part(key, **stored);
  if (!part) return std::unexpected(StorageError::corrupt);
  return *part;
}

std::expected<std::vector<ShardNumber>, StorageError> half_copied(const Store& store) {
  const auto held = shards_held_by(store);
  if (!held) return std::unexpected(held.error());
  std::vector<ShardNumber> shards;
  for (const ShardNumber shard : *held) {
    const auto stored = store.get(Family::meta, keys::tail(shard));
    if (!stored) return std::unexpected(stored.error());
    const auto tail = *stored ? keys::read_tail_value(**stored) : keys::ShardTail{};
    if (!tail) return std::unexpected(StorageError::corrupt);
    const auto is_ahead = has_records_ahead(store, shard, tail->next);
    if (!is_ahead) return std::unexpected(is_ahead.error());
    if (*is_ahead) shards.push_back(shard);
  }
  return shards;
}

// Entries that had waited may stand where the first records of the parts did: so the places of all
// streams are written anew.
bool erase_parts(const Store& store, ShardNumber shard, Offset end, WriteBatch& batch) {
  const auto all = keys::all_with(keys::shard_prefix(shard));
  const auto places = store.scan(Family::streams, all);
  for (; places->valid(); places->next()) batch.erase(Family::streams, std::string{places->key()});
  const auto records = store.scan(Family::journal, all);
  for (Offset offset = 0; records->valid(); records->next(), ++offset) {
    if (offset >= end) {
      batch.erase(Family::journal, std::string{records->key()});
      continue;
    }
    const auto record = decode_record(records->value(), shard, offset);
    if (!record) return false;
    put_place(*record, batch);
  }
  batch.erase(Family::meta, keys::copied_part(shard));
  return !places->error() && !records->error();
}

// What came of an earlier copy may go further: a start has to know how far there are records.
std::optional<std::string> part_of_copy(const Journal& journal, ShardNumber shard,
                                        const keys::ShardTail& from,
                                        std::span<const std::string> records,
                                        const WriteBatch& derived) {
  const auto there = copied_part(journal.store(), shard);
  if (!there) return std::nullopt;
  const Offset next = std::max(there->next, from.next + records.size());
  WriteBatch batch;
  batch.put(Family::meta, keys::copied_part(shard),
            keys::copied_part_value({shard, from.index, next}));
  if (!put_records(shard, from, records, batch)) return std::nullopt;
  batch.puts.insert(batch.puts.end(), derived.puts.begin(), derived.puts.end());
  return encode_redo(batch);
}

std::optional<std::string> rest_of_copy(const Journal& journal, ShardNumber shard,
                                        const keys::ShardTail& end, const keys::ShardTail& from,
                                        std::span<const std::string> records,
                                        const WriteBatch& derived) {
  const keys::ShardTail& before = journal.applied_tail(shard);
  if (from.index != before.index || end.index <= before.index || end.epoch < before.epoch)
    return std::nullopt;
  const keys::ShardTail last = end_of_part(from, records);
  if (last.next != end.next || last.last_hash != end.last_hash) return std::nullopt;
  WriteBatch batch;
  if (!put_records(shard, from, records, batch)) return std::nullopt;
  batch.puts.insert(batch.puts.end(), derived.puts.begin(), derived.puts.end());
  const std::string changes = encode_changes(batch);
  const LoggedEntry entry{.shard = shard,
                          .kind = LogKind::copied,
                          .index = end.index,
                          .term = end.epoch,
                          .next = end.next,
                          .records = end.next - before.next,
                          .stamp = end.stamp,
                          .last_hash = end.last_hash,
                          .since = before.index,
                          .changes = changes};
  return encode_entry(entry);
}

}  // namespace usher
