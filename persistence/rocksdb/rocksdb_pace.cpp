#include "persistence/rocksdb/rocksdb_pace.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <ctime>
#include <string>
#include <thread>
#include <utility>

namespace usher {
namespace {

using namespace std::chrono_literals;

constexpr auto piece = 1ms;       // of work
constexpr int time_for_work = 4;  // with its rest

std::chrono::nanoseconds processor_time_of_thread() {
  timespec time{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
  return std::chrono::seconds{time.tv_sec} + std::chrono::nanoseconds{time.tv_nsec};
}

// Of one table, on the thread that writes it.
class Rests final : public rocksdb::TablePropertiesCollector {
 public:
  Rests(std::shared_ptr<const TablePace> pace, bool is_flush)
      : pace_(std::move(pace)), is_flush_(is_flush) {}

  const char* Name() const override { return "Rests"; }
  rocksdb::Status AddUserKey(const rocksdb::Slice&, const rocksdb::Slice&, rocksdb::EntryType,
                             rocksdb::SequenceNumber, std::uint64_t) override {
    return {};
  }
  void BlockAdd(std::uint64_t, std::uint64_t, std::uint64_t) override {
    if (Steady::now() - began_ < piece) return;
    // Who has waited for a processor, or for the disk, has had some of its rest.
    const auto worked = processor_time_of_thread() - worked_before_;
    if (is_flush_ ? pace_->may_flush_rest() : pace_->may_compaction_rest())
      std::this_thread::sleep_until(began_ + time_for_work * worked);
    began_ = Steady::now();
    worked_before_ += worked;
  }
  rocksdb::Status Finish(rocksdb::UserCollectedProperties*) override { return {}; }
  rocksdb::UserCollectedProperties GetReadableProperties() const override { return {}; }

 private:
  using Steady = std::chrono::steady_clock;

  const std::shared_ptr<const TablePace> pace_;
  const bool is_flush_;
  Steady::time_point began_ = Steady::now();  // this piece
  std::chrono::nanoseconds worked_before_ = processor_time_of_thread();
};

class RestsOfTables final : public rocksdb::TablePropertiesCollectorFactory {
 public:
  explicit RestsOfTables(std::shared_ptr<const TablePace> pace) : pace_(std::move(pace)) {}

  const char* Name() const override { return "RestsOfTables"; }
  rocksdb::TablePropertiesCollector* CreateTablePropertiesCollector(Context table) override {
    return new Rests{pace_, table.level_at_creation == 0};
  }

 private:
  const std::shared_ptr<const TablePace> pace_;
};

}  // namespace

std::shared_ptr<rocksdb::TablePropertiesCollectorFactory> TablePace::rests_by(
    std::shared_ptr<const TablePace> pace) {
  return std::make_shared<RestsOfTables>(std::move(pace));
}

void TablePace::watch(std::vector<rocksdb::ColumnFamilyHandle*> families) {
  const std::lock_guard lock{mutex_};
  families_ = std::move(families);
}

void TablePace::look_at(rocksdb::DB& db) {
  const std::lock_guard lock{mutex_};
  is_behind_ = std::any_of(families_.begin(), families_.end(), [&](auto* family) {
    std::string tables;
    return db.GetProperty(family, rocksdb::DB::Properties::kNumFilesAtLevelPrefix + "0", &tables) &&
           std::stoi(tables) + tables_to_spare >=
               db.GetOptions(family).level0_slowdown_writes_trigger;
  });
}

}  // namespace usher
