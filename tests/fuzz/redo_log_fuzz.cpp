// Redo records, the log entries that replicas send each other, and the log's end marker. Any bytes
// are refused, or they are what the writer writes for the value that was read. Each input is also
// tried with a correct checksum appended, which a fuzzer could not find.
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <map>

#include "base/bytes.hpp"
#include "persistence/checksum.hpp"
#include "persistence/wal/redo.hpp"
#include "tests/fuzz/target.hpp"

namespace redo_log_fuzz {

namespace {

using namespace usher;

constexpr std::size_t checksum_bytes = 4;

void demand(bool condition) {
  if (!condition) std::abort();
}

std::string with_checksum(std::string_view body) {
  return ByteWriter{std::string{body}}.u32(crc32c(body)).take();
}

// A sequence number of 0 means that there is no newest record. Readers then ignore its shard and
// offset, and writers set them to 0. `at` is where the sequence number starts.
std::string without_ignored_fields(std::string bytes, std::size_t at) {
  constexpr std::size_t seq_bytes = 8, position_bytes = 2 + 8;
  if (big_endian_at<seq_bytes>(bytes.data() + at) != 0) return bytes;
  bytes.replace(at + seq_bytes, position_bytes, position_bytes, '\0');
  return with_checksum(bytes.substr(0, bytes.size() - checksum_bytes));
}

bool is_same(const RedoChange& a, const RedoChange& b) {
  return a.family == b.family && a.key == b.key && a.value == b.value;
}

void add_changes(WriteBatch& batch, const std::vector<RedoChange>& changes) {
  for (const RedoChange& change : changes) {
    demand(static_cast<std::size_t>(change.family) < family_count);
    if (change.value)
      batch.put(change.family, std::string{change.key}, std::string{*change.value});
    else
      batch.erase(change.family, std::string{change.key});
  }
}

void check_entry(std::string_view bytes) {
  const auto entry = parse_entry(bytes);
  if (!entry) return;
  demand(entry->index > entry->since && entry->records <= entry->next);
  demand(encode_entry(*entry) == bytes && encode_entry(read_entry(bytes)) == bytes);
  WriteBatch batch;
  add_changes(batch, read_entry_changes(entry->changes));
  demand(encode_changes(batch) == entry->changes);
  // Recovery can read whatever a replica accepts and writes to its log.
  demand(decode_redo(encode_proposal({bytes}, {})).has_value());
}

void check_keep_newest(std::vector<RedoChange> changes) {
  std::map<std::pair<Family, std::string_view>, RedoChange> expected;
  for (const RedoChange& change : changes) expected[{change.family, change.key}] = change;
  keep_newest(changes);
  demand(changes.size() == expected.size());
  auto kept = changes.begin();
  for (const auto& [key, change] : expected) demand(is_same(*kept++, change));
}

void check_rewritten(const std::string& record, const RedoEntry& read) {
  constexpr char batch_form = 1;
  const std::string expected = without_ignored_fields(record, 1);
  const auto entries = read_logged_entries(record);
  for (const LoggedEntry& entry : entries) demand(parse_entry(encode_entry(entry)).has_value());
  if (is_proposal(record))
    return demand(encode_committed(read.newest, entries, read_logged_promises(record)) == expected);
  WriteBatch batch;
  batch.newest = read.newest;
  if (record.front() == batch_form) {
    add_changes(batch, read.changes);
    return demand(entries.empty() && encode_redo(batch) == expected);
  }
  // No writer makes a turn without entries. It must change nothing.
  if (entries.empty()) return demand(read.changes.empty());
  demand(encode_turn(read.newest, entries) == expected);
}

void check_record(const std::string& record) {
  const auto read = decode_redo(record);
  if (!read) return;
  check_rewritten(record, *read);
  check_keep_newest(read->changes);

  // The readers that skip the checksum see the same.
  std::vector<RedoChange> changes;
  const std::string derived = read_redo_changes(record, changes);
  demand(std::equal(changes.begin(), changes.end(), read->changes.begin(), read->changes.end(),
                    is_same));
  demand(derived == read->derived && read_redo_newest(record) == read->newest);
  if (copied_part_in(record)) demand(!is_proposal(record) && changes.at(0).family == Family::meta);

  std::string damaged = record;
  const std::size_t bit = crc32c(record.substr(1)) % (8 * record.size());
  damaged[bit / 8] = static_cast<char>(damaged[bit / 8] ^ (1 << (bit % 8)));
  demand(!decode_redo(damaged));
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string bytes{reinterpret_cast<const char*>(data), size};
  for (const auto& tried : {bytes, with_checksum(bytes)}) {
    check_record(tried);
    if (const auto end = decode_redo_end(tried))
      demand(encode_redo_end(*end) == without_ignored_fields(tried, sizeof(RedoNumber)));
  }
  check_entry(bytes);
  if (const auto number = read_redo_key(bytes)) demand(redo_key(*number) == bytes);
  return 0;
}

const usher::fuzz::Target registration{"redo_log", test_one_input};

}  // namespace redo_log_fuzz
