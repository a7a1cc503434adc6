#include "persistence/rocksdb/rocksdb_store.hpp"

#include <rocksdb/env.h>
#include <rocksdb/snapshot.h>
#include <rocksdb/transaction_log.h>
#include <rocksdb/write_batch.h>

#include <algorithm>
#include <csignal>
#include <format>
#include <utility>

#include "persistence/checksum.hpp"
#include "persistence/files/file_owner.hpp"
#include "persistence/key_layout.hpp"
#include "persistence/rocksdb/eraser.hpp"
#include "persistence/rocksdb/purger.hpp"
#include "persistence/rocksdb/rocksdb_cursor.hpp"
#include "persistence/rocksdb/rocksdb_database.hpp"
#include "persistence/rocksdb/rocksdb_table_file.hpp"
#include "persistence/rocksdb/unfinished_directory.hpp"
#include "persistence/rocksdb/write_behind.hpp"
#include "persistence/wal/redo_overlay.hpp"
#include "persistence/wal/redo_start.hpp"

namespace usher {
namespace {

namespace fs = std::filesystem;

constexpr int looks_for_log = 3;

// From one of its versions on to its end, as a stream is read.
bool is_of_one_stream(Family family, const KeyRange& range) {
  if (family != Family::streams || range.upper.empty() || range.lower.size() < keys::version_bytes)
    return false;
  return range.upper == keys::behind(std::string{keys::without_version(range.lower)});
}

std::string name_of(const NewestRecord& record) {
  return std::format("record {} (shard {}, offset {})", record.seq, record.shard, record.offset);
}

// RocksDB does not always tell a read that failed from what is damaged. So the first advice is the
// one that costs nothing.
std::string way_out(const fs::path& data_dir) {
  if (const auto closed = closed_file_in(data_dir); !closed.empty())
    return ". Also, " + closed +
           ". Change its owner to the user that runs the node (chown) and restart";
  return ". Nothing was changed in " + data_dir.string() +
         ". If this was an I/O error, fix it and restart. Otherwise put back intact copies of the "
         "damaged files, or restore a backup into a new data directory with `usher restore`. For a "
         "cluster node, follow the procedure for a lost disk";
}

// What a start finds in the redo log.
struct RecoveredRedo {
  RedoEnd applied;                    // up to here the families have everything
  RedoEnd end;                        // of the intact entries behind that
  std::vector<std::string> entries;   // these
  std::optional<std::string> damage;  // why there are not more of them
  RedoNumber last = 0;                // of all entries, the damaged ones too
};

RecoveredRedo read_redo(const RocksdbDatabase& database) {
  RecoveredRedo redo;
  const std::unique_ptr<rocksdb::Iterator> entry{database.db->NewIterator({}, database.redo)};
  entry->SeekToLast();
  if (entry->Valid()) redo.last = read_redo_key(entry->key().ToStringView()).value_or(0);
  std::string mark;
  const rocksdb::Status marked = database.db->Get({}, database.redo, redo_key(0), &mark);
  const auto applied = decode_redo_end(mark);
  if (marked.ok() && applied) redo.applied = redo.end = *applied;
  if (!marked.IsNotFound() && !(marked.ok() && applied)) {
    redo.damage = "the redo log's applied marker is damaged";
    return redo;
  }
  redo.last = std::max(redo.last, redo.end.number);
  for (entry->Seek(redo_key(redo.end.number + 1)); entry->Valid(); entry->Next()) {
    const auto read = decode_redo(entry->value().ToStringView());
    if (entry->key() != redo_key(redo.end.number + 1) || !read) break;
    ++redo.end.number;
    if (read->newest) redo.end.newest = read->newest;
    redo.entries.push_back(entry->value().ToString());
  }
  if (entry->Valid() || !entry->status().ok())
    redo.damage =
        std::format("entry {} of the redo log is damaged or missing{}", redo.end.number + 1,
                    entry->status().ok() ? "" : ": " + entry->status().ToString());
  return redo;
}

// What was found before the directory was opened to write must be there behind that, too. Nothing
// is read again for that: it takes as long as all else together.
bool still_has(const RocksdbDatabase& database, const RecoveredRedo& redo) {
  const std::unique_ptr<rocksdb::Iterator> entry{database.db->NewIterator({}, database.redo)};
  entry->SeekToLast();
  const auto last = entry->Valid() ? read_redo_key(entry->key().ToStringView()) : std::nullopt;
  std::string mark;
  const rocksdb::Status marked = database.db->Get({}, database.redo, redo_key(0), &mark);
  const auto applied = marked.ok() ? decode_redo_end(mark) : std::nullopt;
  return !redo.damage && std::max(last.value_or(0), redo.applied.number) == redo.last &&
         applied.value_or(RedoEnd{}) == redo.applied;
}

// What of it is to be applied, and what waits. The entries go. What can't be read must not be taken
// for what is not there: entries would be applied twice.
std::expected<RedoStart, std::string> start_of(const RocksdbDatabase& database,
                                               RecoveredRedo& redo) {
  const std::uint64_t feed_end = redo.applied.newest ? redo.applied.newest->seq : 0;
  rocksdb::Status failed;
  auto start = plan_start(redo.applied.number, feed_end, std::move(redo.entries),
                          [&](Family family, const std::string& key) -> std::optional<std::string> {
                            std::string value;
                            const auto read =
                                database.db->Get({}, database.family(family), key, &value);
                            if (!read.ok() && !read.IsNotFound()) failed = read;
                            return read.ok() ? std::optional{std::move(value)} : std::nullopt;
                          });
  if (!failed.ok()) return std::unexpected("can't read the shard tails: " + failed.ToString());
  return start;
}

AckedBound bound_of(const RedoEnd& end) { return {end.number, end.newest}; }

// RocksDB drops everything behind the first damage in its log and says nothing; the bound tells
// whether anybody had been promised what it dropped.
std::expected<void, std::string> check_nothing_is_lost(const AckedBound& recovered,
                                                       const AckedBound& bound) {
  const std::string end = recovered.newest ? name_of(*recovered.newest) : std::string{"no record"};
  const std::uint64_t seq = recovered.newest ? recovered.newest->seq : 0;
  if (bound.newest && bound.newest->seq > seq)
    return std::unexpected(
        "acknowledged records are missing: the intact part of the log ends with " + end + ", but " +
        name_of(*bound.newest) + " was acknowledged");
  if (bound.writes > recovered.writes)
    // In a cluster a record has its number when it is applied, so these may be records, too.
    return std::unexpected(
        std::format("acknowledged writes are missing: the intact part of the log ends with write "
                    "{} of {}, after {}",
                    recovered.writes, bound.writes, end));
  return {};
}

std::string unusable(const fs::path& data_dir, const std::string& why) {
  return "the file " + acked_path(data_dir).string() + " " + why +
         ": it is required to detect whether acknowledged records are missing";
}

// Goes to the first key of the range, as it is with what the overlay (or null) has.
std::unique_ptr<Cursor> started(std::unique_ptr<RocksdbCursor> cursor,
                                const std::shared_ptr<const RedoOverlay>& overlay, Family family,
                                const KeyRange& range) {
  cursor->start();
  std::unique_ptr<Cursor> entries = std::move(cursor);
  if (family == Family::journal) entries = records_in(std::move(entries), range);
  if (!overlay) return entries;
  return read_through(overlay, family, range, std::move(entries));
}

std::expected<std::optional<std::string>, StorageError> read_one(
    const RocksdbDatabase& database, rocksdb::ReadOptions options,
    const std::shared_ptr<const RedoOverlay>& overlay, Family family, std::string_view key) {
  const RedoChange* change = overlay ? overlay->find(family, key) : nullptr;
  if (change) return change->value ? std::optional{std::string{*change->value}} : std::nullopt;
  std::optional<NonBlockingReads> non_blocking;
  if (options.read_tier == rocksdb::kBlockCacheTier &&
      (family == Family::streams || family == Family::snapshots) &&
      database.reads->can_read_without_blocking()) {
    non_blocking.emplace();
    options.read_tier = rocksdb::kReadAllTier;
  }
  rocksdb::PinnableSlice value;
  const rocksdb::Status read =
      family == Family::journal
          ? get_record(database, options, key, value)
          : database.db->Get(options, database.family(family), slice(key), &value);
  if (non_blocking && non_blocking->has_refused())
    return std::unexpected(StorageError::not_in_memory);
  database.read_failures->count_if_failed(read);
  if (read.IsNotFound()) return std::nullopt;
  if (!read.ok()) return std::unexpected(error_of(read));
  // RocksDB 7.8 answers so, too, when it would have had to open a table (its pull request 12443).
  if (options.read_tier == rocksdb::kBlockCacheTier && value.empty())
    return std::unexpected(StorageError::not_in_memory);
  return std::string{value.data(), value.size()};
}

bool is_beyond_frontier(RocksdbDatabase& database, Family family, std::string_view key,
                        Reach reach) {
  const auto verdict = database.frontier.check(family, key);
  if (verdict != KeyFrontier::Verdict::needs_bound) return verdict == KeyFrontier::Verdict::absent;
  if (reach == Reach::memory && !database.frontier.is_first_try(key)) return false;
  const KeyRange group = keys::all_with(std::string{key.substr(0, KeyFrontier::group_bytes)});
  const rocksdb::Slice lower = slice(group.lower), upper = slice(group.upper);
  rocksdb::ReadOptions options;
  options.read_tier = tier(reach);
  options.iterate_lower_bound = &lower;
  if (!upper.empty()) options.iterate_upper_bound = &upper;
  std::string greatest;
  for (const Family each : KeyFrontier::families) {
    const std::unique_ptr<rocksdb::Iterator> last{
        database.db->NewIterator(options, database.family(each))};
    last->SeekToLast();
    if (!last->status().ok()) return false;
    if (last->Valid()) greatest = std::max(greatest, last->key().ToString());
  }
  database.frontier.set_bound(key, greatest);
  return false;
}

class RocksdbMoment final : public Moment {
 public:
  RocksdbMoment(std::shared_ptr<RocksdbDatabase> database,
                std::shared_ptr<const RocksdbSnapshot> snapshot,
                std::shared_ptr<const RedoOverlay> overlay,
                std::optional<SnapshotCache::Mark> cached)
      : database_(std::move(database)),
        snapshot_(std::move(snapshot)),
        overlay_(std::move(overlay)),
        cached_(cached) {}
  std::expected<std::optional<std::string>, StorageError> get(Family family,
                                                              std::string_view key) const override {
    const bool is_cached = cached_ && family == Family::snapshots;
    if (is_cached)
      if (auto hit = database_->snapshots->find(key, cached_)) return hit;
    rocksdb::ReadOptions options;
    options.snapshot = snapshot_->get();
    auto value = read_one(*database_, options, overlay_, family, key);
    if (is_cached && value && *value) database_->snapshots->fill(key, **value, *cached_);
    return value;
  }
  std::unique_ptr<Cursor> scan(Family family, KeyRange range) const override {
    auto cursor = std::make_unique<RocksdbCursor>(database_, snapshot_, family, range);
    return started(std::move(cursor), overlay_, family, range);
  }

 private:
  std::shared_ptr<RocksdbDatabase> database_;  // destroyed last, after the snapshot
  std::shared_ptr<const RocksdbSnapshot> snapshot_;
  std::shared_ptr<const RedoOverlay> overlay_;  // mostly null
  std::optional<SnapshotCache::Mark> cached_;
};

// Of a range that can't be read.
class NoCursor final : public Cursor {
 public:
  explicit NoCursor(StorageError error) : error_(error) {}
  bool valid() const override { return false; }
  std::string_view key() const override { return {}; }
  std::string_view value() const override { return {}; }
  void next() override {}
  std::optional<StorageError> error() const override { return error_; }

 private:
  StorageError error_;
};

// Is there anything to open? Told in words before RocksDB tells it in its own, and before anything
// is made.
std::expected<void, std::string> check_is_data_directory(const fs::path& data_dir) {
  std::error_code failed;
  const auto status = fs::status(data_dir, failed);
  if (status.type() == fs::file_type::not_found)
    return std::unexpected("there is no data directory " + data_dir.string());
  if (failed)
    return std::unexpected("can't access the data directory " + data_dir.string() + ": " +
                           failed.message());
  if (status.type() != fs::file_type::directory)
    return std::unexpected(data_dir.string() + " is not a directory");
  const bool has_database = fs::exists(database_folder(data_dir) / "CURRENT", failed);
  if (failed)
    return std::unexpected("can't read the data directory " + data_dir.string() + ": " +
                           failed.message());
  if (!has_database && !fs::exists(acked_path(data_dir), failed))
    return std::unexpected(data_dir.string() +
                           " is not an usher data directory: it contains no database");
  return {};
}

// Held until the last cursor is gone. Our own lock, because RocksDB takes its lock too late: the
// check before it must already be alone.
std::expected<rocksdb::FileLock*, std::string> lock_directory(rocksdb::Env& env,
                                                              const fs::path& data_dir) {
  if (auto fault = fault_of_path(data_dir); !fault.empty())
    return std::unexpected(std::move(fault));
  std::error_code failed;
  fs::create_directories(database_folder(data_dir), failed);
  if (failed)
    return std::unexpected("can't create the data directory " + data_dir.string() + ": " +
                           failed.message());
  rocksdb::FileLock* lock = nullptr;
  const rocksdb::Status locked = env.LockFile(data_dir / "lock", &lock);
  if (!locked.ok())
    return std::unexpected(
        "the data directory " + data_dir.string() +
        " is in use by another process, or can't be locked: " + locked.ToString());
  return lock;
}

struct Checked {
  OpenMode mode = OpenMode::existing;
  std::optional<RecoveredRedo> redo;  // where it had to be looked at
};

// Decides, without changing anything, whether the directory may be opened for writing, and how.
std::expected<Checked, std::string> check_before_writing(const fs::path& data_dir,
                                                         const RocksdbOptions& options) {
  const fs::path folder = database_folder(data_dir);
  const auto bound = read_acked(acked_path(data_dir));
  if (!fs::exists(folder / "CURRENT")) {
    // New, or the very first start was cut short before anything was acknowledged.
    if (bound ? bound->writes == 0 : fs::is_empty(folder)) return Checked{OpenMode::create, {}};
    return std::unexpected("the database is missing or incomplete: there is no " +
                           (folder / "CURRENT").string() + way_out(data_dir));
  }
  if (options.accept_loss) return Checked{};
  if (!bound) return std::unexpected(unusable(data_dir, bound.error()) + way_out(data_dir));
  // The first start was cut short: there may be no families yet, and nothing was promised.
  if (bound->writes == 0) return Checked{OpenMode::create, {}};
  const auto recovered = open_rocksdb(folder, options, OpenMode::read_only, nullptr);
  if (!recovered)
    return std::unexpected("the database can't be read: " + recovered.error() + way_out(data_dir));
  auto redo = read_redo(**recovered);
  if (redo.damage) return std::unexpected(*redo.damage + way_out(data_dir));
  const auto complete = check_nothing_is_lost(bound_of(redo.end), *bound);
  if (!complete) return std::unexpected(complete.error() + way_out(data_dir));
  return Checked{OpenMode::existing, std::move(redo)};
}

}  // namespace

RocksdbStore::RocksdbStore() : first_failure_(std::make_shared<FirstFailure>()) {}

RocksdbStore::~RocksdbStore() = default;

std::expected<std::unique_ptr<RocksdbStore>, std::string> RocksdbStore::open(
    const fs::path& data_dir, const RocksdbOptions& options) {
  // A variable of a script that is not set; the store would be made in the working directory.
  if (data_dir.empty()) return std::unexpected<std::string>("the data directory path is empty");
  // A file that may not grow (ulimit -f) is a write that fails, not a process that is gone.
  std::signal(SIGXFSZ, SIG_IGN);
  std::unique_ptr<RocksdbStore> store{new RocksdbStore};
  store->data_dir_ = data_dir;
  store->syncs_ = options.syncs;
  const auto opened = options.read_only ? store->open_to_read(data_dir, options)
                                        : store->open_to_write(data_dir, options);
  if (!opened) return std::unexpected(opened.error());
  return store;
}

std::expected<void, std::string> RocksdbStore::open_to_read(const fs::path& data_dir,
                                                            const RocksdbOptions& options) {
  if (auto there = check_is_data_directory(data_dir); !there) return there;
  auto database =
      open_rocksdb(database_folder(data_dir), options, OpenMode::read_only, first_failure_);
  if (!database)
    return std::unexpected("the database in " + data_dir.string() +
                           " can't be read: " + database.error());
  database_ = std::move(*database);
  const auto bound = read_acked(acked_path(data_dir));
  bound_at_start_ = bound.value_or(AckedBound{});
  auto redo = read_redo(*database_);
  const auto complete = check_nothing_is_lost(bound_of(redo.end), bound_at_start_);
  if (!complete) loss_ = complete.error();
  if (redo.damage) loss_ = redo.damage;
  std::vector<std::string> committed;
  if (auto start = start_of(*database_, redo)) {
    for (auto& step : start->steps) committed.push_back(std::move(step.entries));
    waiting_ = std::move(start->waiting);
  } else {
    loss_ = start.error();
  }
  if (!committed.empty()) overlay_ = std::make_shared<const RedoOverlay>(std::move(committed));
  if (!bound) loss_ = unusable(data_dir, bound.error());
  first_failure_->set("opened read-only");
  return {};
}

std::expected<void, std::string> RocksdbStore::open_to_write(const fs::path& data_dir,
                                                             const RocksdbOptions& options) {
  rocksdb::Env& env = options.env != nullptr ? *options.env : *rocksdb::Env::Default();
  if (!options.create_if_missing)
    if (auto there = check_is_data_directory(data_dir); !there) return there;
  const auto lock = lock_directory(env, data_dir);
  if (!lock) return std::unexpected(lock.error());
  // Unlocks also when we return early.
  const auto locked = std::make_shared<RocksdbDatabase>();
  locked->env = &env;
  locked->lock = *lock;
  locked->folder = data_dir;

  auto checked = check_before_writing(data_dir, options);
  if (!checked) return std::unexpected(checked.error());
  if (checked->mode == OpenMode::create && !options.create_if_missing)
    return std::unexpected("nothing was ever written to " + data_dir.string() +
                           ": its first start was interrupted");
  const auto make_acked = [&](const AckedBound& bound) -> std::expected<void, std::string> {
    auto acked = AckedFile::create(acked_path(data_dir), bound, options.acked_sync_interval);
    if (!acked) return std::unexpected(acked.error());
    acked_ = std::move(*acked);
    return {};
  };
  // Before the database: a database without the file is one that has lost it.
  if (checked->mode == OpenMode::create) {
    if (auto made = make_acked({}); !made) return made;
    acked_.reset();
  }
  auto database = open_rocksdb(database_folder(data_dir), options, checked->mode, first_failure_);
  if (!database)
    return std::unexpected("can't open the database in " + data_dir.string() + ": " +
                           database.error());
  database_ = std::move(*database);
  database_->lock = std::exchange(locked->lock, nullptr);
  database_->folder = data_dir;
  // What was recovered can be read from now on, so from now on it must not get lost either, also
  // if its write had failed. RocksDB has synced it.
  const bool is_known = checked->redo && still_has(*database_, *checked->redo);
  auto redo = is_known ? *std::move(checked->redo) : read_redo(*database_);
  if (redo.damage && !options.accept_loss) return std::unexpected(*redo.damage);
  auto start = start_of(*database_, redo);
  if (!start) return std::unexpected(start.error() + way_out(data_dir));
  behind_ = std::make_unique<WriteBehind>(*database_, redo.applied, options.write_behind);
  for (auto& step : start->steps) behind_->add(std::move(step.entries), step.done);
  if (!start->steps.empty()) behind_->flush_soon();
  waiting_ = std::move(start->waiting);
  if (redo.damage) {
    auto passed = pass_damage(redo.end, redo.last);
    if (!passed) return passed;
    redo.end.number = redo.last;
    waiting_.clear();  // the loss is accepted of these, too: the mark is behind them
    behind_ = std::make_unique<WriteBehind>(*database_, redo.end, options.write_behind);
  }
  redo_number_ = redo.end.number;
  bound_at_start_ = bound_of(redo.end);
  purger_ = std::make_unique<Purger>(*database_, *behind_);
  eraser_ = std::make_unique<Eraser>(*database_, *behind_, options.erase_delay);
  if (auto made = make_acked(bound_at_start_); !made) return made;
  for (const fs::path& each : {acked_path(data_dir), data_dir / "lock", database_folder(data_dir)})
    places_.emplace_back(each);
  return {};
}

bool RocksdbStore::is_there(const fs::path& data_dir) {
  std::error_code ignored;
  return fs::exists(database_folder(data_dir) / "CURRENT", ignored) ||
         fs::exists(acked_path(data_dir), ignored);
}

void RocksdbStore::fail_for_place(const std::string& missing) const {
  first_failure_->set("the data directory " + data_dir_.string() +
                      " was deleted, moved or replaced while it was in use: " + missing +
                      " is not the file that was opened");
}

void RocksdbStore::check_place() const {
  if (places_.empty() || first_failure_->happened()) return;
  for (const FilePlace& place : places_)
    if (!place.is_in_place()) return fail_for_place(place.path());
  // These two are replaced in the course of things: they have to be there, whichever they are.
  const fs::path folder = database_folder(data_dir_);
  std::error_code ignored;
  if (const auto current = folder / "CURRENT"; !fs::exists(current, ignored))
    return fail_for_place(current);
  // A log may be replaced while we look, but hardly each time.
  for (int look = 0; look < looks_for_log; ++look) {
    std::unique_ptr<rocksdb::LogFile> log;
    if (database_->db->GetCurrentWalFile(&log).ok() &&
        fs::exists(folder.string() + log->PathName(), ignored))
      return;
  }
  fail_for_place((folder / "*.log").string());
}

// The operator accepts the loss of the damaged entries: everything before them goes to the tables,
// and the mark behind them, so that they are never looked at again.
std::expected<void, std::string> RocksdbStore::pass_damage(RedoEnd end, RedoNumber last) {
  behind_.reset();  // writes them
  if (const auto failure = first_failure_->get())
    return std::unexpected("can't recover past the damage: " + *failure);
  end.number = last;
  rocksdb::WriteOptions synced;
  synced.sync = true;
  rocksdb::Status status = database_->flush();
  if (status.ok())
    status = database_->db->Put(synced, database_->redo, redo_key(0), encode_redo_end(end));
  if (!status.ok()) return std::unexpected("can't recover past the damage: " + status.ToString());
  return {};
}

std::expected<void, StorageError> RocksdbStore::write(const WriteBatch& batch) {
  return write_before(waiting_, batch, *this);
}

void RocksdbStore::apply(std::string entries, RedoNumber done) {
  behind_->add(std::move(entries), done);
}

std::expected<RedoNumber, StorageError> RocksdbStore::log(
    const std::string& record, const std::optional<NewestRecord>& newest) {
  const auto unavailable = std::unexpected(StorageError::unavailable);
  if (first_failure_->happened()) return unavailable;
  rocksdb::WriteOptions options;
  options.sync = syncs_;
  const rocksdb::Status written =
      database_->db->Put(options, database_->redo, redo_key(redo_number_ + 1), record);
  if (!written.ok()) {
    first_failure_->set(written.ToString());
    return unavailable;
  }
  if (!acked_->is_in_place()) {
    fail_for_place(acked_path(data_dir_));
    return unavailable;
  }
  ++redo_number_;
  AckedBound bound = acked_->bound();
  bound.writes = redo_number_;
  if (newest) bound.newest = newest;
  if (const auto recorded = acked_->record(bound); !recorded) {
    first_failure_->set(recorded.error());
    return unavailable;
  }
  return redo_number_;
}

std::expected<std::optional<std::string>, StorageError> RocksdbStore::get(Family family,
                                                                          std::string_view key,
                                                                          Reach reach) const {
  auto overlay = overlay_;
  std::optional<SnapshotCache::Mark> missed_at;
  if (behind_ && WriteBehind::is_at_hand(family)) {
    if (auto hit = database_->snapshots->find(key)) return hit;
    missed_at = database_->snapshots->mark();
  }
  if (behind_ && is_beyond_frontier(*database_, family, key, reach)) return std::nullopt;
  if (missed_at) {
    if (auto waiting = behind_->find_waiting_snapshot(key)) return *std::move(waiting);
  } else if (behind_ && reach == Reach::memory) {
    if (behind_->may_change(family, key)) return std::unexpected(StorageError::not_in_memory);
  } else if (behind_) {
    // One key needs no standstill: it is changed whole.
    overlay = behind_->catch_up_with(family, key).overlay;
  }
  rocksdb::ReadOptions options;
  options.read_tier = tier(reach);
  auto value = read_one(*database_, options, overlay, family, key);
  if (missed_at && value && *value) database_->snapshots->fill(key, **value, *missed_at);
  return value;
}

std::unique_ptr<Cursor> RocksdbStore::scan(Family family, KeyRange range, Reach reach) const {
  if (behind_ && !range.upper.empty()) {
    if (const auto generation = behind_->generation_without(family, range)) {
      auto cursor = std::make_unique<RocksdbCursor>(database_, nullptr, family, range, reach);
      if (behind_->generation() == generation) return started(std::move(cursor), {}, family, range);
    }
  }
  WriteBehind::Standstill still{{}, overlay_};
  if (behind_ && reach == Reach::memory) {
    const bool waits = is_of_one_stream(family, range) ? behind_->may_change(family, range.lower)
                                                       : behind_->anything_waits();
    if (waits) return std::make_unique<NoCursor>(StorageError::not_in_memory);
  } else if (behind_) {
    still = is_of_one_stream(family, range) ? behind_->catch_up_with(family, range.lower)
                                            : behind_->catch_up();
  }
  // An iterator alone is a view of one moment, too; and releasing a snapshot makes RocksDB rewrite
  // tables in the background.
  auto cursor = std::make_unique<RocksdbCursor>(database_, nullptr, family, range, reach);
  if (still.lock) still.lock.unlock();
  return started(std::move(cursor), still.overlay, family, range);
}

std::unique_ptr<Moment> RocksdbStore::moment() const {
  WriteBehind::Standstill still{{}, overlay_};
  if (behind_) still = behind_->catch_up();
  // Of a write that has failed some part may be in the families, of which no gap has heard.
  auto snapshot = std::make_shared<const RocksdbSnapshot>(
      *database_->db, still.overlay ? nullptr : database_->gaps.now());
  return std::make_unique<RocksdbMoment>(database_, std::move(snapshot), std::move(still.overlay),
                                         still.cached);
}

std::optional<NewestRecord> RocksdbStore::acknowledged() const {
  return (acked_ ? acked_->bound() : bound_at_start_).newest;
}

std::optional<std::string> RocksdbStore::failure() const { return first_failure_->get(); }

FailedReads RocksdbStore::failed_reads() const { return database_->read_failures->get(); }
DiskReads RocksdbStore::disk_reads() const { return database_->reads->counted(); }

std::size_t RocksdbStore::changes_waiting() const { return behind_ ? behind_->waiting() : 0; }

void RocksdbStore::purge(std::uint16_t shard) {
  if (purger_) purger_->add(shard);
}

void RocksdbStore::allow_segments() { database_->segments.allow(); }

bool RocksdbStore::is_purging(std::uint16_t shard) const { return purger_ && purger_->has(shard); }

// No backup has RocksDB's own, so a restored store gets another one.
std::uint32_t RocksdbStore::identity() const {
  std::string identity;
  (void)database_->db->GetDbIdentity(identity);
  return std::max<std::uint32_t>(crc32c(identity), 1);
}

std::optional<std::string> RocksdbStore::damage() const {
  const auto checked = database_->db->VerifyChecksum();
  return checked.ok() ? std::nullopt : std::optional{checked.ToString()};
}

std::uint64_t RocksdbStore::approximate_bytes() const {
  std::uint64_t bytes = 0;
  for (auto* handle : database_->handles)
    for (const auto& property : {rocksdb::DB::Properties::kTotalSstFilesSize,
                                 rocksdb::DB::Properties::kCurSizeAllMemTables}) {
      std::uint64_t part = 0;
      if (database_->db->GetIntProperty(handle, property, &part)) bytes += part;
    }
  return bytes;
}

}  // namespace usher
