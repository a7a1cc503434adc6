#include "persistence/rocksdb/sweeper.hpp"

#include <pthread.h>
#include <rocksdb/listener.h>
#include <rocksdb/perf_context.h>

#include <algorithm>
#include <chrono>
#include <exception>
#include <utility>
#include <vector>

#include "persistence/rocksdb/rocksdb_database.hpp"

namespace usher {
namespace {

constexpr std::uint64_t deletions_unnoticed = 256;  // as long as a page of a list takes
// A compaction of RocksDB's own may have the same tables for so long.
constexpr std::chrono::milliseconds pause{20};
constexpr int pauses_max = 500;

// The lowest level that has tables; deletions go when they get there. Never the first one, whose
// tables overlap.
int bottom_of(const rocksdb::ColumnFamilyMetaData& family) {
  int bottom = 1;
  for (const auto& level : family.levels)
    if (!level.files.empty()) bottom = std::max(bottom, level.level);
  return bottom;
}

}  // namespace

std::uint64_t deletions_passed() {
  return rocksdb::get_perf_context()->internal_delete_skipped_count;
}

bool Sweeper::is_worth_noting(std::uint64_t deletions, std::uint64_t keys) {
  return deletions > std::max(deletions_unnoticed, keys);
}

void Sweeper::note(Walk walk) noexcept {
  const std::lock_guard lock{mutex_};
  if (is_sweeping_) return;
  passed_ += walk.deletions;
  if (passed_ < due_at_) return;
  passed_ = 0;
  try {
    // The one before has done all but return.
    thread_ = std::jthread{[this, walk = std::move(walk)](const std::stop_token& stop) {
      ::pthread_setname_np(::pthread_self(), "sweeper");
      const std::uint64_t rewritten = sweep(walk, stop);
      const std::lock_guard ending{mutex_};
      due_at_ = std::max(deletions_min_, rewritten);
      is_sweeping_ = false;
    }};
    is_sweeping_ = true;
  } catch (const std::exception&) {  // no thread now: lists stay slow until it is due again
  }
}

// Not by CompactRange: that of RocksDB 7.8 flushes the families that had something a moment before,
// and a crash would find the others behind the mark of the redo log (its pull request 11148).
// What fails here RocksDB tells to the database's first_failure, as of any compaction.
std::uint64_t Sweeper::sweep(const Walk& walk, const std::stop_token& stop) {
  const TablePace::Awaited by_lists{*database_.pace};
  if (stop.stop_requested() || database_.first_failure->happened()) return 0;
  return database_.flush().ok() ? compact(walk, stop) : 0;
}

std::uint64_t Sweeper::compact(const Walk& walk, const std::stop_token& stop) {
  const auto overlaps = [&walk](const std::string& first, const std::string& last) {
    return last >= walk.first && (walk.last.empty() || first <= walk.last);
  };
  Compaction compaction{database_.family(walk.family), overlaps};
  run(compaction, stop);
  return compaction.entries;
}

bool Sweeper::rewrite(rocksdb::ColumnFamilyHandle* family, const Tables& tables) {
  Compaction compaction{family, tables, /*rewrites_last_level=*/true};
  return run(compaction, {});
}

bool Sweeper::run(Compaction& compaction, const std::stop_token& stop) {
  const int levels = database_.db->NumberLevels(compaction.family);
  for (int level = 0, pauses = 0; level < levels;) {
    if (pauses == pauses_max || stop.stop_requested() || database_.first_failure->happened())
      return false;
    if (push_down(compaction, level)) {
      ++level;
    } else {
      std::this_thread::sleep_for(pause);
      ++pauses;
    }
  }
  return true;
}

bool Sweeper::push_down(Compaction& compaction, int level) {
  auto* const family = compaction.family;
  rocksdb::ColumnFamilyMetaData tables;
  database_.db->GetColumnFamilyMetaData(family, &tables);
  const int bottom = bottom_of(tables);
  if (level >= bottom && !compaction.rewrites_last_level) return true;
  std::vector<std::string> names;
  for (const auto& table : tables.levels[static_cast<std::size_t>(level)].files)
    if (compaction.tables(table.smallestkey, table.largestkey)) names.push_back(table.name);
  if (names.empty()) return true;

  const rocksdb::Options usual = database_.db->GetOptions(family);
  rocksdb::CompactionOptions options;
  options.compression = usual.compression;
  options.output_file_size_limit = usual.target_file_size_base;
  for (int above = 0; above < level; ++above)
    options.output_file_size_limit *= static_cast<std::uint64_t>(usual.target_file_size_multiplier);
  rocksdb::CompactionJobInfo done;
  const int into = std::min(level + 1, bottom);
  if (!database_.db->CompactFiles(options, family, names, into, -1, nullptr, &done).ok())
    return false;
  compaction.entries += done.stats.num_input_records;
  return true;
}

}  // namespace usher
