// Counts the keys that are visited: each get, and each place where a cursor stands. And the gets
// that it is told to fail.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "persistence/store.hpp"

namespace usher::testing {

class CountingStore final : public Store {
 public:
  explicit CountingStore(Store& below) : below_(below) {}
  mutable std::size_t visits = 0;
  bool fails_to_get = false;
  DiskReads reads;
  std::function<void()> on_applied;  // when readers see it, and its writer has not gone on

  std::expected<void, StorageError> write(const WriteBatch& batch) override {
    return below_.write(batch);
  }
  std::expected<RedoNumber, StorageError> log(const std::string& record,
                                              const std::optional<NewestRecord>& newest) override {
    return below_.log(record, newest);
  }
  void apply(std::string entries, RedoNumber done) override {
    below_.apply(std::move(entries), done);
    if (on_applied) on_applied();
  }
  std::vector<WaitingRecord> take_waiting() override { return below_.take_waiting(); }
  std::expected<std::optional<std::string>, StorageError> get(Family family, std::string_view key,
                                                              Reach reach) const override {
    ++visits;
    if (!fails_to_get) return below_.get(family, key, reach);
    ++failed_.count;
    return std::unexpected(StorageError::unavailable);
  }
  std::unique_ptr<Cursor> scan(Family family, KeyRange range, Reach reach) const override {
    return std::make_unique<Counted>(visits, below_.scan(family, std::move(range), reach));
  }
  std::unique_ptr<Moment> moment() const override {
    return std::make_unique<CountedMoment>(visits, below_.moment());
  }
  std::optional<NewestRecord> acknowledged() const override { return below_.acknowledged(); }
  std::optional<std::string> failure() const override { return below_.failure(); }
  FailedReads failed_reads() const override { return failed_; }
  DiskReads disk_reads() const override { return reads; }
  std::uint64_t approximate_bytes() const override { return below_.approximate_bytes(); }

 private:
  class Counted final : public Cursor {
   public:
    Counted(std::size_t& visits, std::unique_ptr<Cursor> below)
        : visits_(visits), below_(std::move(below)) {
      ++visits_;
    }
    bool valid() const override { return below_->valid(); }
    std::string_view key() const override { return below_->key(); }
    std::string_view value() const override { return below_->value(); }
    void next() override {
      ++visits_;
      below_->next();
    }
    std::optional<StorageError> error() const override { return below_->error(); }

   private:
    std::size_t& visits_;
    std::unique_ptr<Cursor> below_;
  };
  class CountedMoment final : public Moment {
   public:
    CountedMoment(std::size_t& visits, std::unique_ptr<Moment> below)
        : visits_(visits), below_(std::move(below)) {}
    std::expected<std::optional<std::string>, StorageError> get(
        Family family, std::string_view key) const override {
      ++visits_;
      return below_->get(family, key);
    }
    std::unique_ptr<Cursor> scan(Family family, KeyRange range) const override {
      return std::make_unique<Counted>(visits_, below_->scan(family, std::move(range)));
    }

   private:
    std::size_t& visits_;
    std::unique_ptr<Moment> below_;
  };

  Store& below_;
  mutable FailedReads failed_;
};

}  // namespace usher::testing
