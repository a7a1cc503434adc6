#include "persistence/rocksdb_pace.hpp"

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
  explicit Rests(std::shared_ptr<const CompactionPace> pace) : pace_(std::move(pace)) {}

  const char* Name() const override { return "Rests"; }
  rocksdb::Status AddUserKey(const rocksdb::Slice&, const rocksdb::Slice&, rocksdb::EntryType,
                             rocksdb::SequenceNumber, std::uint64_t) override {
    return {};
  }
  void BlockAdd(std::uint64_t, std::uint64_t, std::uint64_t) override {
    if (!pace_ || Steady::now() - began_ < piece) return;
    // Who has waited for a processor, or for the disk, has had some of its rest.
    const auto worked = processor_time_of_thread() - worked_before_;
    if (pace_->may_rest()) std::this_thread::sleep_until(began_ + time_for_work * worked);
    began_ = Steady::now();
    worked_before_ += worked;
  }
  rocksdb::Status Finish(rocksdb::UserCollectedProperties*) override { return {}; }
  rocksdb::UserCollectedProperties GetReadableProperties() const override { return {}; }

 private:
  using Steady = std::chrono::steady_clock;

  const std::shared_ptr<const CompactionPace> pace_;  // null: it never rests
  Steady::time_point began_ = Steady::now();          // this piece
  std::chrono::nanoseconds worked_before_ = processor_time_of_thread();
};

class RestsOfTables final : public rocksdb::TablePropertiesCollectorFactory {
 public:
  explicit RestsOfTables(std::shared_ptr<const CompactionPace> pace) : pace_(std::move(pace)) {}

  const char* Name() const override { return "RestsOfTables"; }
  // A flush makes tables of the first level: writes may wait for it, and so does a start.
  rocksdb::TablePropertiesCollector* CreateTablePropertiesCollector(Context table) override {
    return new Rests{table.level_at_creation > 0 ? pace_ : nullptr};
  }

 private:
  const std::shared_ptr<const CompactionPace> pace_;
};

}  // namespace

std::shared_ptr<rocksdb::TablePropertiesCollectorFactory> CompactionPace::rests_by(
    std::shared_ptr<const CompactionPace> pace) {
  return std::make_shared<RestsOfTables>(std::move(pace));
}

void CompactionPace::watch(std::vector<rocksdb::ColumnFamilyHandle*> families) {
  const std::lock_guard lock{mutex_};
  families_ = std::move(families);
}

void CompactionPace::look_at(rocksdb::DB& db) {
  const std::lock_guard lock{mutex_};
  is_behind_ = std::any_of(families_.begin(), families_.end(), [&](auto* family) {
    std::string tables;
    return db.GetProperty(family, rocksdb::DB::Properties::kNumFilesAtLevelPrefix + "0", &tables) &&
           std::stoi(tables) >= tables_behind;
  });
}

}  // namespace usher
