#include "persistence/wal/redo.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "base/bytes.hpp"
#include "base/invariant.hpp"
#include "persistence/key_layout.hpp"

namespace usher {
namespace {

constexpr std::uint8_t form_batch = 1;
constexpr std::uint8_t form_turn = 2;
constexpr std::uint8_t form_proposal = 3;
constexpr std::size_t checksum_bytes = 4;
constexpr std::size_t head_bytes = 1 + 8 + 2 + 8;
constexpr std::size_t change_bytes_max = 1 + 2 * varint_bytes_max;  // beside key and value
// Of an entry of a shard's log, beside its changes.
constexpr std::size_t entry_bytes_max = 2 + 1 + 6 * varint_bytes_max + 8 + 16;
// What is derived from one: where its shard ends, and its run in the feed.
constexpr std::size_t derived_bytes_max = 2 + keys::tail_bytes_max + 2 + 2 * varint_bytes_max;
constexpr std::size_t promise_bytes_max = 2 + 3 * varint_bytes_max;
// A string that is never within itself, so that it may be moved while it is pointed into.
constexpr std::size_t derived_bytes_min = 64;

void write_newest(ByteWriter& bytes, const std::optional<NewestRecord>& newest) {
  const NewestRecord record = newest.value_or(NewestRecord{});
  bytes.u64(record.seq).u16(record.shard).u64(record.offset);
}

std::optional<NewestRecord> read_newest(ByteReader& reader) {
  const NewestRecord newest{reader.u64(), reader.u16(), reader.u64()};
  return newest.seq == 0 ? std::nullopt : std::optional{newest};
}

// The bytes before the checksum; nullopt: they are not the ones that it was made of.
std::optional<std::string_view> checked(std::string_view bytes) {
  if (bytes.size() < checksum_bytes) return std::nullopt;
  const std::string_view body = bytes.substr(0, bytes.size() - checksum_bytes);
  if (ByteReader{bytes.substr(body.size())}.u32() != crc32c(body)) return std::nullopt;
  return body;
}

RedoChange read_change(ByteReader& reader) {
  const std::uint8_t what = reader.u8();
  RedoChange change{static_cast<Family>(what >> 1), reader.text(), std::nullopt};
  if (what & 1) change.value = reader.text();
  if ((what >> 1) >= family_count) reader.fail();
  return change;
}

void read_changes(ByteReader& reader, std::vector<RedoChange>& changes) {
  while (reader.ok() && !reader.rest().empty()) {
    const RedoChange change = read_change(reader);
    if (reader.ok()) changes.push_back(change);
  }
}

void write_changes(ByteWriter& bytes, const WriteBatch& batch) {
  for (const WriteBatch::Put& put : batch.puts) put_change(bytes, {put.family, put.key, put.value});
}

LoggedPromise read_logged_promise(ByteReader& reader) {
  LoggedPromise promise;
  promise.shard = reader.u16();
  promise.term = reader.varint();
  promise.vote = reader.varint();
  promise.commit = reader.varint();
  return promise;
}

std::vector<LoggedPromise> take_promises(ByteReader& reader) {
  std::vector<LoggedPromise> promises;
  for (auto left = reader.varint(); left > 0 && reader.ok(); --left)
    promises.push_back(read_logged_promise(reader));
  return promises;
}

LoggedEntry read_logged_entry(ByteReader& reader) {
  LoggedEntry entry;
  entry.shard = reader.u16();
  entry.kind = static_cast<LogKind>(reader.u8());
  entry.index = reader.varint();
  entry.term = reader.varint();
  entry.next = reader.varint();
  entry.records = reader.varint();
  if (entry.kind == LogKind::copied) entry.since = reader.varint();
  entry.stamp = reader.i64();
  const std::string_view hash = reader.raw(entry.last_hash.size());
  entry.changes = reader.text();
  if (entry.kind < LogKind::copied) reader.fail();
  if (entry.index <= entry.since || entry.records > entry.next) reader.fail();
  if (reader.ok()) std::copy(hash.begin(), hash.end(), entry.last_hash.begin());
  return entry;
}

std::vector<LoggedEntry> take_entries(ByteReader& reader) {
  std::vector<LoggedEntry> entries;
  while (reader.ok() && !reader.rest().empty()) {
    LoggedEntry entry = read_logged_entry(reader);
    if (reader.ok()) entries.push_back(entry);
  }
  return entries;
}

std::uint8_t form_of(std::string_view record) { return static_cast<std::uint8_t>(record.front()); }

std::string_view body_of(std::string_view record) {
  return record.substr(head_bytes, record.size() - head_bytes - checksum_bytes);
}

// The end of each shard, and the feed's entry: what one node makes of the entries when it applies
// them. What it has promised goes beside the ends.
std::string derive(const std::vector<LoggedEntry>& entries,
                   const std::vector<LoggedPromise>& promises,
                   const std::optional<NewestRecord>& newest, std::vector<RedoChange>& changes) {
  std::string bytes;
  const std::size_t size = derived_bytes_min + sizeof(std::uint64_t) +
                           entries.size() * derived_bytes_max +
                           promises.size() * keys::promise_bytes;
  bytes.reserve(size);
  const auto add = [&](std::string_view part) {
    bytes.append(part);
    return std::string_view{bytes}.substr(bytes.size() - part.size());
  };
  for (const LoggedEntry& entry : entries) {
    const keys::ShardTail tail{entry.next, entry.term, entry.stamp, entry.last_hash, entry.index};
    const auto key = add(keys::tail(entry.shard));
    changes.push_back({Family::meta, key, add(keys::tail_value(tail))});
  }
  for (const LoggedPromise& promise : promises) {
    const auto key = add(keys::promise(promise.shard));
    changes.push_back({Family::meta, key, add(keys::promise_value(promise))});
  }
  std::vector<keys::FeedRun> runs;
  for (const LoggedEntry& entry : entries)
    if (entry.records > 0) runs.push_back({entry.shard, entry.next - entry.records, entry.records});
  if (!runs.empty() && newest) {
    const auto key = add(keys::feed(newest->seq));
    changes.push_back({Family::feed, key, add(keys::feed_value(runs))});
  }
  INVARIANT(bytes.size() <= size);  // or it has moved
  return bytes;
}

std::string read_turn(ByteReader& reader, std::uint8_t form,
                      const std::optional<NewestRecord>& newest, std::vector<RedoChange>& changes) {
  const auto promises =
      form == form_proposal ? take_promises(reader) : std::vector<LoggedPromise>{};
  const auto entries = take_entries(reader);
  for (const LoggedEntry& entry : entries) {
    ByteReader own{entry.changes};
    read_changes(own, changes);
    if (!own.done()) reader.fail();
  }
  return derive(entries, promises, newest, changes);
}

// The first 16 bytes of a key, which hold a shard and an offset or a whole stream name. Most
// comparisons end with them.
__extension__ using Rank = unsigned __int128;
Rank rank_of(std::string_view key) {
  constexpr std::size_t word = sizeof(std::uint64_t);
  std::array<char, 2 * word> padded{};
  if (key.size() < padded.size()) key.copy(padded.data(), key.size());
  const char* const first = key.size() < padded.size() ? padded.data() : key.data();
  return Rank{big_endian_at<word>(first)} << 8 * word | big_endian_at<word>(first + word);
}

}  // namespace

std::string redo_key(RedoNumber number) { return ByteWriter{}.u64(number).take(); }

std::optional<RedoNumber> read_redo_key(std::string_view key) {
  ByteReader reader{key};
  const RedoNumber number = reader.u64();
  return reader.done() ? std::optional{number} : std::nullopt;
}

std::string encode_redo(const WriteBatch& batch) {
  std::size_t size = head_bytes + checksum_bytes;
  for (const WriteBatch::Put& put : batch.puts)
    size += change_bytes_max + put.key.size() + (put.value ? put.value->size() : 0);
  ByteWriter bytes;
  bytes.reserve(size).u8(form_batch);
  write_newest(bytes, batch.newest);
  write_changes(bytes, batch);
  const std::uint32_t crc = crc32c(bytes.view());
  return bytes.u32(crc).take();
}

namespace {

void write_entry(ByteWriter& bytes, const LoggedEntry& entry) {
  bytes.u16(entry.shard).u8(static_cast<std::uint8_t>(entry.kind));
  bytes.varint(entry.index).varint(entry.term).varint(entry.next).varint(entry.records);
  if (entry.kind == LogKind::copied) bytes.varint(entry.since);
  bytes.i64(entry.stamp);
  bytes.raw({reinterpret_cast<const char*>(entry.last_hash.data()), entry.last_hash.size()});
  bytes.text(entry.changes);
}

std::size_t promises_bytes_max(std::size_t count) {
  return varint_bytes_max + count * promise_bytes_max;
}

void write_promises(ByteWriter& bytes, const std::vector<LoggedPromise>& promises) {
  bytes.varint(promises.size());
  for (const LoggedPromise& promise : promises)
    bytes.u16(promise.shard).varint(promise.term).varint(promise.vote).varint(promise.commit);
}

std::string with_checksum(ByteWriter& bytes) {
  const std::uint32_t crc = crc32c(bytes.view());
  return bytes.u32(crc).take();
}

}  // namespace

void put_change(ByteWriter& bytes, const RedoChange& change) {
  const auto family = static_cast<unsigned>(change.family);
  bytes.u8(static_cast<std::uint8_t>(family << 1 | (change.value ? 1 : 0))).text(change.key);
  if (change.value) bytes.text(*change.value);
}

std::string encode_changes(const WriteBatch& batch) {
  ByteWriter bytes;
  write_changes(bytes, batch);
  return bytes.take();
}

std::string encode_turn(const std::optional<NewestRecord>& newest,
                        const std::vector<LoggedEntry>& entries) {
  std::size_t size = head_bytes + checksum_bytes;
  for (const LoggedEntry& entry : entries) size += entry_bytes_max + entry.changes.size();
  ByteWriter bytes;
  bytes.reserve(size).u8(form_turn);
  write_newest(bytes, newest);
  for (const LoggedEntry& entry : entries) write_entry(bytes, entry);
  return with_checksum(bytes);
}

std::string encode_entry(const LoggedEntry& entry) {
  ByteWriter bytes;
  bytes.reserve(entry_bytes_max + entry.changes.size());
  write_entry(bytes, entry);
  return bytes.take();
}

LoggedEntry read_entry(std::string_view bytes) {
  ByteReader reader{bytes};
  const LoggedEntry entry = read_logged_entry(reader);
  INVARIANT(reader.done());
  return entry;
}

std::optional<LoggedEntry> parse_entry(std::string_view bytes) {
  ByteReader reader{bytes};
  const LoggedEntry entry = read_logged_entry(reader);
  if (!reader.done()) return std::nullopt;
  ByteReader own{entry.changes};
  while (own.ok() && !own.rest().empty()) (void)read_change(own);
  return own.done() ? std::optional{entry} : std::nullopt;
}

std::string encode_proposal(const std::vector<std::string_view>& entries,
                            const std::vector<LoggedPromise>& promises) {
  std::size_t size = head_bytes + checksum_bytes + promises_bytes_max(promises.size());
  for (const std::string_view entry : entries) size += entry.size();
  ByteWriter bytes;
  bytes.reserve(size).u8(form_proposal);
  write_newest(bytes, std::nullopt);
  write_promises(bytes, promises);
  for (const std::string_view entry : entries) bytes.raw(entry);
  return with_checksum(bytes);
}

std::string encode_committed(const std::optional<NewestRecord>& newest,
                             const std::vector<LoggedEntry>& entries,
                             const std::vector<LoggedPromise>& promises) {
  std::size_t size = head_bytes + checksum_bytes + promises_bytes_max(promises.size());
  for (const LoggedEntry& entry : entries) size += entry_bytes_max + entry.changes.size();
  ByteWriter bytes;
  bytes.reserve(size).u8(form_proposal);
  write_newest(bytes, newest);
  write_promises(bytes, promises);
  for (const LoggedEntry& entry : entries) write_entry(bytes, entry);
  return with_checksum(bytes);
}

std::optional<RedoEntry> decode_redo(std::string_view record) {
  const auto body = checked(record);
  if (!body) return std::nullopt;
  ByteReader reader{*body};
  const std::uint8_t form = reader.u8();
  if (form < form_batch || form > form_proposal) return std::nullopt;
  RedoEntry read{read_newest(reader), {}, {}};
  if (form == form_batch)
    read_changes(reader, read.changes);
  else
    read.derived = read_turn(reader, form, read.newest, read.changes);
  return reader.done() ? std::optional{std::move(read)} : std::nullopt;
}

std::optional<NewestRecord> read_redo_newest(std::string_view record) {
  ByteReader reader{record.substr(sizeof form_batch)};
  return read_newest(reader);
}

std::string read_redo_changes(std::string_view record, std::vector<RedoChange>& changes) {
  ByteReader reader{body_of(record)};
  if (const auto form = form_of(record); form != form_batch)
    return read_turn(reader, form, read_redo_newest(record), changes);
  read_changes(reader, changes);
  return {};
}

std::vector<LoggedEntry> read_logged_entries(std::string_view record) {
  if (form_of(record) == form_batch) return {};
  ByteReader reader{body_of(record)};
  if (form_of(record) == form_proposal) (void)take_promises(reader);
  return take_entries(reader);
}

std::vector<LoggedPromise> read_logged_promises(std::string_view record) {
  if (form_of(record) != form_proposal) return {};
  ByteReader reader{body_of(record)};
  return take_promises(reader);
}

bool is_proposal(std::string_view record) { return form_of(record) == form_proposal; }

std::optional<CopiedPart> copied_part_in(std::string_view record) {
  if (form_of(record) != form_batch) return std::nullopt;
  ByteReader reader{body_of(record)};
  const RedoChange first = read_change(reader);
  if (!reader.ok() || first.family != Family::meta || !first.value) return std::nullopt;
  return keys::read_copied_part(first.key, *first.value);
}

bool is_conditional(std::string_view record) {
  return is_proposal(record) || copied_part_in(record);
}

std::vector<RedoChange> read_entry_changes(std::string_view changes) {
  constexpr std::size_t changes_usual = 16;
  std::vector<RedoChange> read;
  read.reserve(changes_usual);
  ByteReader reader{changes};
  read_changes(reader, read);
  return read;
}

std::string encode_redo_end(const RedoEnd& end) {
  ByteWriter bytes;
  bytes.u64(end.number);
  write_newest(bytes, end.newest);
  const std::uint32_t crc = crc32c(bytes.view());
  return bytes.u32(crc).take();
}

std::optional<RedoEnd> decode_redo_end(std::string_view value) {
  const auto body = checked(value);
  if (!body) return std::nullopt;
  ByteReader reader{*body};
  const RedoNumber number = reader.u64();
  const RedoEnd end{number, read_newest(reader)};
  return reader.done() ? std::optional{end} : std::nullopt;
}

void keep_newest(std::vector<RedoChange>& changes) {
  struct Place {
    Rank rank;
    const RedoChange* change;
  };
  const auto is_before = [](const Place& a, const Place& b) {
    return a.rank != b.rank ? a.rank < b.rank : a.change->key < b.change->key;
  };
  std::array<std::vector<Place>, family_count> families;
  for (const RedoChange& change : changes)
    families[std::to_underlying(change.family)].push_back({rank_of(change.key), &change});
  std::vector<RedoChange> newest;
  newest.reserve(changes.size());
  for (std::vector<Place>& places : families) {
    if (!std::is_sorted(places.begin(), places.end(), is_before))
      std::stable_sort(places.begin(), places.end(), is_before);
    for (std::size_t i = 0; i < places.size(); ++i)
      if (i + 1 == places.size() || is_before(places[i], places[i + 1]))
        newest.push_back(*places[i].change);
  }
  changes = std::move(newest);
}

}  // namespace usher
