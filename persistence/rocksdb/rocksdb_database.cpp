#include "persistence/rocksdb/rocksdb_database.hpp"

#include <rocksdb/cache.h>
#include <rocksdb/convenience.h>
#include <rocksdb/env.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/listener.h>
#include <rocksdb/slice_transform.h>
#include <rocksdb/table.h>
#include <rocksdb/utilities/table_properties_collectors.h>

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <format>

#include "persistence/files/file_owner.hpp"
#include "persistence/rocksdb/rocksdb_memtable.hpp"

namespace usher {
namespace {

constexpr const char* redo_family = "redo";
// The shard and one more byte. RocksDB 7.8 shares insert hints between a memtable's keys and its
// range deletions, which corrupts both lists. A deleted range starts at two bytes and so has no
// hint.
constexpr std::size_t hint_bytes = 3;
constexpr std::size_t view_bytes = 1;      // in front of a row's key
constexpr double bloom_bits_per_key = 10;  // one look-up in a hundred reads a block for nothing
// A table goes to the disk while it is made. All at its end, it would hold up the syncs of the log:
// by 25 ms for 16 MiB.
constexpr std::uint64_t table_bytes_at_once = 256 << 10;
// So many flushes are compacted together, instead of four, where a filter spares readers most of
// them: the next level is written again half as often.
constexpr int filtered_tables_together = 8, scanned_tables_together = 4;
// Up to here a log is short, as that of a node among others is (docs/decisions/0048).
constexpr std::size_t short_log_bytes_max = 32 << 20;
// A file of reminders in which so many of so many neighbours are deletions is compacted soon: who
// begins to lead would walk over all of them. That rewrites the whole family, which has only what
// is still to come. Rows stay for ever, so theirs are left to the sweeper.
constexpr std::size_t deletions_window = 1'024;
constexpr std::size_t deletions_max = 512;

// A failed flush or compaction: RocksDB refuses writes from then on, and so do we, until a restart.
struct StopOnBackgroundError final : rocksdb::EventListener {
  StopOnBackgroundError(std::shared_ptr<FirstFailure> failure, std::shared_ptr<ReadFailures> reads)
      : first_failure(std::move(failure)), read_failures(std::move(reads)) {}
  void OnBackgroundError(rocksdb::BackgroundErrorReason, rocksdb::Status* status) override {
    if (status->IsCorruption()) read_failures->count_if_failed(*status);
    first_failure->set(status->ToString());
  }
  std::shared_ptr<FirstFailure> first_failure;
  std::shared_ptr<ReadFailures> read_failures;
};

// Reading alone must not leave even a log file behind.
struct SilentLogger final : rocksdb::Logger {
  using rocksdb::Logger::Logv;
  void Logv(const char*, va_list) override {}
};

// RocksDB's own words, in LOG and older files of that name. Losing a line is not a failure:
// RocksDB's logger writes as its journal does, and ends the process by an assertion when it is used
// again after a write that failed, so a full disk would end us in the middle of saying so.
class LossyLogger final : public rocksdb::Logger {
 public:
  LossyLogger(const std::filesystem::path& folder, const RocksdbOptions& options)
      : name_(folder / "LOG"),
        bytes_max_(options.log_file_bytes_max),
        files_max_(std::max<std::size_t>(options.log_files_max, 1)) {
    open();
  }
  ~LossyLogger() override { close(); }
  using rocksdb::Logger::Logv;
  void Logv(const char* format, va_list arguments) override {
    const std::lock_guard lock{mutex_};
    if (file_ == nullptr) return;
    const std::time_t now = std::time(nullptr);
    std::tm utc{};
    gmtime_r(&now, &utc);
    char time[sizeof "2024-01-13T02:24:06Z"];
    std::strftime(time, sizeof time, "%Y-%m-%dT%H:%M:%SZ", &utc);
    std::fprintf(file_, "%s ", time);
    std::vfprintf(file_, format, arguments);
    std::fputc('\n', file_);
    std::fflush(file_);
    if (std::ftell(file_) >= static_cast<long>(bytes_max_)) {
      close();
      open();
    }
  }

 private:
  // What was there before becomes LOG.old.1, that LOG.old.2 and so on; the last one goes.
  void open() {
    std::error_code ignored;
    std::filesystem::create_directories(name_.parent_path(), ignored);
    for (std::size_t age = files_max_ - 1; age > 0; --age)
      std::filesystem::rename(named(age - 1), named(age), ignored);
    file_ = std::fopen(name_.c_str(), "we");
  }
  [[nodiscard]] std::string named(std::size_t age) const {
    return age == 0 ? name_.string() : std::format("{}.old.{}", name_.string(), age);
  }
  void close() {
    if (file_ != nullptr) std::fclose(file_);
    file_ = nullptr;
  }

  std::filesystem::path name_;
  std::size_t bytes_max_;
  std::size_t files_max_;
  std::mutex mutex_;
  std::FILE* file_ = nullptr;
};

bool is_looked_up_by_key(Family family) {
  return family != Family::views && family != Family::reminders;
}

bool has_short_log(const RocksdbOptions& options) {
  return options.wal_bytes_max <= short_log_bytes_max;
}

// Small flushes wait for twice as many. But not where requests ask the filter of each table: a
// birth those of streams, a list those of snapshots for each of its rows.
int tables_together(Family family, const RocksdbOptions& options) {
  const int usual =
      is_looked_up_by_key(family) ? filtered_tables_together : scanned_tables_together;
  const bool is_asked_often = family == Family::streams || family == Family::snapshots;
  return has_short_log(options) && !is_asked_often ? 2 * usual : usual;
}

rocksdb::DBOptions database_options(const std::filesystem::path& folder,
                                    const RocksdbOptions& options, OpenMode mode,
                                    const std::shared_ptr<FirstFailure>& first_failure,
                                    const std::shared_ptr<ReadFailures>& read_failures) {
  rocksdb::DBOptions db;
  db.avoid_flush_during_shutdown = true;  // ~RocksdbDatabase has decided whether
  db.create_if_missing = db.create_missing_column_families = mode == OpenMode::create;
  db.paranoid_checks = true;
  db.track_and_verify_wals_in_manifest = true;
  db.recycle_log_file_num = 0;  // an old record in a reused file could be taken for a new one
  db.wal_recovery_mode = rocksdb::WALRecoveryMode::kPointInTimeRecovery;
  db.max_bgerror_resume_count = 0;  // what a failed sync left behind is for the restart to find out
  db.max_total_wal_size = options.wal_bytes_max;
  db.db_write_buffer_size = options.write_buffers_bytes;
  db.bytes_per_sync = table_bytes_at_once;
  db.max_open_files = options.open_files_max;
  // At most 16 tables of a family are opened now, by so many new threads for each family.
  db.max_file_opening_threads = 1;
  db.max_background_jobs = options.background_jobs_max;
  db.allow_concurrent_memtable_write = false;  // one writer; and the hints below need it
  // No deleting of files on a reader's thread. (Who only reads deletes none, and has no other.)
  db.avoid_unnecessary_blocking_io = mode != OpenMode::read_only;
  // What the families have and what the redo log does not need any more become durable together.
  db.atomic_flush = true;
  if (mode == OpenMode::read_only) {
    db.info_log = std::make_shared<SilentLogger>();
  } else {
    db.info_log = std::make_shared<LossyLogger>(folder, options);
    db.listeners.push_back(std::make_shared<StopOnBackgroundError>(first_failure, read_failures));
  }
  return db;
}

// The newest that RocksDB 7.8 reads, so that data and backups can move between Debian releases.
constexpr std::uint32_t table_format = 5;

// Keys begin with their shard, so each flush has some of all ranges, and all of the first level is
// written again with every few of them. So that level must be small where flushes are: behind a
// short log, as a node among others has it (RocksDB's tuning guide: level 1 as large as level 0).
// Its files are small then, and those of further levels grow, or there would be too many.
void size_levels(rocksdb::ColumnFamilyOptions& column, Family family,
                 const RocksdbOptions& options) {
  constexpr std::uint64_t level_bytes_min = 16 << 20, files_of_level = 4;
  const int tables = tables_together(family, options);
  const int more_than_usual = std::max(tables - filtered_tables_together, 0);
  column.level_compaction_dynamic_level_bytes = false;  // on by default in RocksDB 9
  column.level0_file_num_compaction_trigger = tables;
  column.level0_slowdown_writes_trigger += more_than_usual;
  column.level0_stop_writes_trigger += more_than_usual;

  const std::uint64_t level_bytes = std::max(2 * options.wal_bytes_max, level_bytes_min);
  if (level_bytes >= column.max_bytes_for_level_base) return;
  column.max_bytes_for_level_base = level_bytes;
  column.target_file_size_base = level_bytes / files_of_level;
  column.target_file_size_multiplier = 2;
  if (!has_short_log(options)) return;
  // What is written again within minutes is not compressed. A family has up to half of what the
  // log had then, and so many bytes start a compaction, too.
  column.compression_per_level = {rocksdb::kNoCompression, rocksdb::kNoCompression,
                                  column.compression};
  column.max_bytes_for_level_base =
      std::max(static_cast<std::uint64_t>(tables) * options.wal_bytes_max / 2, level_bytes);
}

rocksdb::ColumnFamilyOptions family_options(const RocksdbOptions& options, Family family,
                                            const std::shared_ptr<rocksdb::Cache>& cache,
                                            const std::shared_ptr<TablePace>& pace) {
  rocksdb::BlockBasedTableOptions table;
  table.block_cache = cache;
  table.cache_index_and_filter_blocks = true;  // or they would grow without a bound
  table.pin_l0_filter_and_index_blocks_in_cache = true;
  table.format_version = table_format;
  table.index_type = rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch;
  rocksdb::ColumnFamilyOptions column;
  if (is_looked_up_by_key(family)) {
    table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(bloom_bits_per_key));
    // The filter of a full table has megabytes. In one block, each look-up that does not find it
    // in the cache reads all of it, and with some million tickets none did.
    table.partition_filters = true;
    column.memtable_whole_key_filtering = true;
    column.memtable_prefix_bloom_size_ratio = 0.02;
  } else if (family == Family::reminders) {
    column.table_properties_collector_factories.push_back(
        rocksdb::NewCompactOnDeletionCollectorFactory(deletions_window, deletions_max));
  }
  column.table_properties_collector_factories.push_back(TablePace::rests_by(pace));
  column.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  column.memtable_factory = skip_lists_by_bytes();
  // Within a shard, or a view, most keys grow: the search for a key's place starts at the last one.
  column.memtable_insert_with_hint_prefix_extractor.reset(
      rocksdb::NewFixedPrefixTransform(family == Family::views ? view_bytes : hint_bytes));
  column.write_buffer_size = options.write_buffer_bytes;
  column.compression = rocksdb::kLZ4Compression;
  size_levels(column, family, options);
  return column;
}

// Its entries are few and large, read only by a start, and mostly gone before they are flushed.
rocksdb::ColumnFamilyOptions redo_options(const RocksdbOptions& options) {
  rocksdb::BlockBasedTableOptions table;
  table.format_version = table_format;
  rocksdb::ColumnFamilyOptions column;
  column.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  column.write_buffer_size = options.write_buffers_bytes;  // their sum decides
  column.compression = rocksdb::kLZ4Compression;
  return column;
}

// Until a flush has ended, a start has to read what came meanwhile, too; and should that fill a
// write buffer, writes would wait.
std::size_t flush_lag_max(const RocksdbOptions& options) {
  return std::min(options.wal_bytes_max / 4, options.write_buffer_bytes / 2);
}

// RocksDB 7.8 begins a log with each start, and removes none before it flushes something (its pull
// request 11409). A node that is refused, and started again each second, would fill its disk.
bool has_many_logs(const std::filesystem::path& folder) {
  constexpr int logs_max = 8;
  int logs = 0;
  std::error_code failed;
  for (std::filesystem::directory_iterator file{folder, failed}, end; file != end;
       file.increment(failed))
    logs += file->path().extension() == ".log" ? 1 : 0;
  return logs > logs_max;
}

// RocksDB itself opens only the first 16 of each family.
bool open_aggregate_tables(const RocksdbDatabase& database) {
  for (const Family family : {Family::streams, Family::snapshots}) {
    rocksdb::ColumnFamilyMetaData tables;
    database.db->GetColumnFamilyMetaData(database.family(family), &tables);
    const std::unique_ptr<rocksdb::Iterator> at{
        database.db->NewIterator({}, database.family(family))};
    for (const auto& level : tables.levels)
      for (const auto& table : level.files) {
        at->Seek(table.smallestkey);
        if (!at->status().ok()) return false;
      }
  }
  return true;
}

}  // namespace

rocksdb::Status RocksdbDatabase::flush() {
  const TablePace::Awaited here{*pace};
  return db->Flush({}, handles);
}

rocksdb::Status RocksdbDatabase::write_unlogged(rocksdb::WriteBatch& batch) {
  if (first_failure->happened()) return rocksdb::Status::Aborted();
  rocksdb::WriteOptions options;
  options.disableWAL = true;
  return db->Write(options, &batch);
}

void RocksdbDatabase::end_background_work() {
  const TablePace::Awaited here{*pace};
  rocksdb::CancelAllBackgroundWork(db.get(), /*wait=*/true);
  sweeper.reset();
}

void RocksdbDatabase::abandon() {
  end_background_work();
  lock_keeper->let_go();
  // Reachable for ever: nothing that has been forgotten.
  struct Abandoned {
    std::unique_ptr<rocksdb::DB> db;
    std::unique_ptr<rocksdb::Env> env;
    std::vector<rocksdb::ColumnFamilyHandle*> handles;
  };
  static std::mutex mutex;
  static auto* const all = new std::vector<Abandoned>;
  const std::lock_guard locked{mutex};
  all->push_back({std::move(db), std::move(own_env), std::move(handles)});
}

RocksdbDatabase::~RocksdbDatabase() {
  if (db && first_failure && first_failure->happened()) abandon();
  if (db) {
    // So that the next start has no log to replay, which it would do twice. Everything in the log
    // is synced already: should this fail, the next start is slower, and that is all.
    if (first_failure && has_many_logs(db->GetName())) (void)db->Delete({}, "nothing");
    if (first_failure) (void)flush();
    end_background_work();
    for (auto* handle : handles) (void)db->DestroyColumnFamilyHandle(handle);
    (void)db->Close();
    db.reset();
  }
  if (lock == nullptr) return;
  leave_to_owner(folder);
  (void)env->UnlockFile(lock);
}

std::expected<std::shared_ptr<RocksdbDatabase>, std::string> open_rocksdb(
    const std::filesystem::path& folder, const RocksdbOptions& options, OpenMode mode,
    const std::shared_ptr<FirstFailure>& first_failure) {
  auto database = std::make_shared<RocksdbDatabase>();
  // Few: the whole filter or index of an older table has to fit in one.
  const int cache_parts_log2 = options.block_cache_bytes < (64 << 20) ? 1 : 3;
  const auto cache = rocksdb::NewLRUCache(options.block_cache_bytes, cache_parts_log2);
  if (mode != OpenMode::read_only)
    database->snapshots = std::make_unique<SnapshotCache>(options.snapshot_cache_bytes);
  std::vector<rocksdb::ColumnFamilyDescriptor> families;
  for (std::size_t i = 0; i < family_count; ++i) {
    const auto family = static_cast<Family>(i);
    families.emplace_back(std::string{name_of(family)},
                          family_options(options, family, cache, database->pace));
  }
  families.emplace_back(redo_family, redo_options(options));
  families.emplace_back(rocksdb::kDefaultColumnFamilyName, rocksdb::ColumnFamilyOptions{});

  rocksdb::DBOptions db_options =
      database_options(folder, options, mode, first_failure, database->read_failures);
  db_options.listeners.push_back(database->pace);
  database->env = options.env != nullptr ? options.env : rocksdb::Env::Default();
  database->reads = std::make_shared<WatchedReads>(database->env->GetFileSystem());
  database->lock_keeper = std::make_shared<LockKeeper>(database->reads);
  database->own_env = rocksdb::NewCompositeEnv(database->lock_keeper);
  db_options.env = database->own_env.get();
  rocksdb::DB* db = nullptr;
  const rocksdb::Status opened =
      mode == OpenMode::read_only
          ? rocksdb::DB::OpenForReadOnly(db_options, folder, families, &database->handles, &db)
          : rocksdb::DB::Open(db_options, folder, families, &database->handles, &db);
  database->db.reset(db);
  if (opened.ok()) {
    database->redo = database->handles[family_count];
    database->pace->watch(database->handles);
    database->pace->let_flushes_lag(flush_lag_max(options));
  }
  if (mode != OpenMode::read_only) {
    database->first_failure = first_failure;
    database->sweeper = std::make_unique<Sweeper>(*database, options.sweep_deletions_min);
  }
  if (opened.IsInvalidArgument() &&
      opened.ToString().find("olumn family not found") != std::string::npos)
    return std::unexpected(
        opened.ToString() +
        ": the directory was created by an older version with a different format");
  if (!opened.ok()) return std::unexpected(opened.ToString());
  if (mode != OpenMode::read_only)
    database->reads->allow_non_blocking_reads([&] { return open_aggregate_tables(*database); });
  return database;
}

}  // namespace usher
