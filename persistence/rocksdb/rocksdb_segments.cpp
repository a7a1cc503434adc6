#include "persistence/rocksdb/rocksdb_segments.hpp"

#include <rocksdb/write_batch.h>

#include <utility>
#include <vector>

#include "persistence/rocksdb/rocksdb_database.hpp"
#include "persistence/rocksdb/segment_codec.hpp"

namespace usher {
namespace segments {
namespace {

// The segment that holds a record, as long as this lives.
class Lookup {
 public:
  Lookup(const RocksdbDatabase& database, rocksdb::ReadOptions options, const StoredRun& record)
      : bound_(bound_for_segments(key_of_run(record))), upper_(slice(bound_)) {
    if (!bound_.empty()) options.iterate_upper_bound = &upper_;
    at_.reset(database.db->NewIterator(options, database.family(Family::journal)));
    at_->Seek(key_of_run(record));
    status = at_->status();
    const auto found = at_->Valid() ? run_of_key(at_->key().ToStringView()) : std::nullopt;
    if (!found || found->shard != record.shard || found->first() > record.last) return;
    run = *found;
    const std::string_view value = at_->value().ToStringView();
    records = run.is_segment() ? records_of_segment(value, run.count) : std::vector{value};
    if (records.empty()) status = rocksdb::Status::Corruption("a journal segment is malformed");
  }

  rocksdb::Status status;
  StoredRun run;
  std::vector<std::string_view> records;  // empty: there is no such record, or the read failed

 private:
  std::string bound_;
  rocksdb::Slice upper_;
  std::unique_ptr<rocksdb::Iterator> at_;
};

class RecordCursor final : public Cursor {
 public:
  RecordCursor(std::unique_ptr<Cursor> stored, KeyRange range)
      : stored_(std::move(stored)), range_(std::move(range)) {
    enter();
    while (has_entry() && (ascends() ? key() < range_.lower : is_above())) step();
  }

  bool valid() const override {
    return has_entry() && (ascends() ? !is_above() : key() >= range_.lower);
  }
  std::string_view key() const override { return records_.empty() ? stored_->key() : key_.view(); }
  std::string_view value() const override {
    return records_.empty() ? stored_->value() : records_[index()];
  }
  void next() override { step(); }
  std::optional<StorageError> error() const override {
    return is_malformed_ ? StorageError::corrupt : stored_->error();
  }

 private:
  [[nodiscard]] bool ascends() const { return range_.direction == Direction::ascending; }
  [[nodiscard]] bool has_entry() const { return !records_.empty() || is_single_; }
  [[nodiscard]] bool is_above() const { return !range_.upper.empty() && key() >= range_.upper; }
  [[nodiscard]] std::size_t index() const { return ascends() ? passed_ : run_.count - 1 - passed_; }

  void step() {
    if (++passed_ < records_.size()) return name_record();
    stored_->next();
    enter();
  }

  void enter() {
    records_.clear();
    passed_ = 0;
    is_single_ = stored_->valid();
    if (!is_single_) return;
    run_ = run_of_key(stored_->key()).value_or(StoredRun{});
    if (!run_.is_segment()) return;
    is_single_ = false;
    records_ = records_of_segment(stored_->value(), run_.count);
    is_malformed_ = records_.empty();
    name_record();
  }

  void name_record() { keys::put_journal(key_.clear(), run_.shard, run_.first() + index()); }

  std::unique_ptr<Cursor> stored_;
  KeyRange range_;
  StoredRun run_;
  std::vector<std::string_view> records_;  // of the segment at stored_
  std::size_t passed_ = 0;                 // of records_
  ByteWriter key_;
  bool is_single_ = false;  // stored_ is at an entry that is no segment
  bool is_malformed_ = false;
};

std::optional<StoredRun> record_at(std::string_view key) {
  const auto run = run_of_key(key);
  return run && !run->is_segment() ? run : std::nullopt;
}

// How many of the first changes can share a value. The first one puts `first`.
std::size_t packable(std::span<const RedoChange> changes, const StoredRun& first) {
  std::size_t count = 0, bytes = 0;
  for (const auto& [family, key, value] : changes) {
    bytes += value.value_or("").size();
    if (family != Family::journal || !value || bytes > segment_bytes_max ||
        count == segment_records_max ||
        run_of_key(key) != StoredRun{first.shard, first.last + count})
      break;
    ++count;
  }
  return count;
}

std::string with_segments(keys::Format format) {
  if (!format.has_segments()) format.version += keys::format_step_for_segments;
  return keys::format_value(format);
}

}  // namespace
}  // namespace segments

rocksdb::Status get_record(const RocksdbDatabase& database, const rocksdb::ReadOptions& options,
                           std::string_view key, rocksdb::PinnableSlice& record) {
  auto single = database.db->Get(options, database.family(Family::journal), slice(key), &record);
  const auto place = segments::record_at(key);
  if (!single.IsNotFound() || !place) return single;
  const segments::Lookup found{database, options, *place};
  if (!found.status.ok()) return found.status;
  if (found.records.empty()) return single;
  record.PinSelf(slice(found.records[place->last - found.run.first()]));
  return {};
}

std::unique_ptr<Cursor> records_in(std::unique_ptr<Cursor> stored, KeyRange range) {
  return std::make_unique<segments::RecordCursor>(std::move(stored), std::move(range));
}

KeyRange stored_range_of(KeyRange range) {
  range.upper = bound_for_segments(range.upper);
  return range;
}

rocksdb::Status SegmentWriter::prepare() {
  const bool is_allowed = is_allowed_.load(std::memory_order_relaxed);
  if (has_segments_ || (has_read_format_ && !is_allowed)) return {};
  std::string value;
  auto* const meta = database_.family(Family::meta);
  auto status = database_.db->Get({}, meta, keys::format(), &value);
  if (!status.ok() && !status.IsNotFound()) return status;
  has_read_format_ = true;
  const auto format = keys::read_format_value(value);
  if (!format || format->version < keys::format_version) return {};
  if (!format->has_segments() && !is_allowed) return {};
  if (status = find_last_records(); !status.ok()) return status;
  has_segments_ = true;
  if (format->has_segments()) return {};
  // All families are flushed together, so no crash keeps a later segment and loses this.
  rocksdb::WriteBatch batch;
  status = batch.Put(meta, keys::format(), segments::with_segments(*format));
  return status.ok() ? database_.write_unlogged(batch) : status;
}

rocksdb::Status SegmentWriter::find_last_records() {
  const std::unique_ptr<rocksdb::Iterator> at{
      database_.db->NewIterator({}, database_.family(Family::journal))};
  for (at->SeekToLast(); at->Valid();) {
    if (const auto run = run_of_key(at->key().ToStringView())) {
      last_stored_[run->shard] = run->last;
      at->SeekForPrev(keys::shard_prefix(run->shard));
    } else {
      at->Prev();
    }
  }
  return at->status();
}

rocksdb::Status SegmentWriter::add(std::span<const RedoChange>& changes,
                                   rocksdb::WriteBatch& batch) {
  const RedoChange& change = changes.front();
  if (has_segments_ && change.family == Family::journal) {
    const std::size_t before = changes.size();
    if (auto status = add_records(changes, batch); !status.ok() || changes.size() < before)
      return status;
  }
  changes = changes.subspan(1);
  auto* const family = database_.family(change.family);
  if (!change.value) return batch.Delete(family, slice(change.key));
  if (has_segments_ && change.family == Family::meta && change.key == keys::format())
    if (const auto format = keys::read_format_value(*change.value))
      return batch.Put(family, slice(change.key), segments::with_segments(*format));
  return batch.Put(family, slice(change.key), slice(*change.value));
}

// Takes none if the first change is to be written as it is.
rocksdb::Status SegmentWriter::add_records(std::span<const RedoChange>& changes,
                                           rocksdb::WriteBatch& batch) {
  const auto first = segments::record_at(changes.front().key);
  if (!first) return {};
  const auto [last, is_new_shard] = last_stored_.try_emplace(first->shard, first->last);
  if (!is_new_shard && first->last <= last->second) return take_apart(changes.front().key);
  const std::size_t count = segments::packable(changes, *first);
  last->second = first->last + std::max<std::size_t>(count, 1) - 1;
  if (count < 2) return {};
  ByteWriter value;
  value.reserve(segment_bytes_max + 2 * count);
  for (const RedoChange& change : changes.first(count)) value.text(change.value.value());
  changes = changes.subspan(count);
  return batch.Put(database_.family(Family::journal),
                   key_of_run({first->shard, last->second, count}), slice(value.view()));
}

rocksdb::Status SegmentWriter::take_apart(std::string_view record_key) {
  const segments::Lookup found{database_, {}, segments::record_at(record_key).value()};
  if (!found.status.ok() || !found.run.is_segment()) return found.status;
  auto* const journal = database_.family(Family::journal);
  rocksdb::WriteBatch batch;
  auto status = batch.Delete(journal, key_of_run(found.run));
  for (Offset offset = found.run.first(); const std::string_view record : found.records)
    if (status.ok())
      status = batch.Put(journal, keys::journal(found.run.shard, offset++), slice(record));
  return status.ok() ? database_.write_unlogged(batch) : status;
}

}  // namespace usher
