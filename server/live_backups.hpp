// Backups of a running node, as an operator asks for them over HTTP.
#pragma once

#include <asio/thread_pool.hpp>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>

#include "actors/market/market.hpp"
#include "http/routes.hpp"
#include "persistence/rocksdb/rocksdb_store.hpp"
#include "service/process/signals.hpp"

namespace usher {
struct Runtime;
}

namespace usher::cli {

class LiveBackups {
 public:
  // All outlive it. `folder`: where they are put; beyond `kept_max` old ones are removed.
  LiveBackups(RocksdbStore& store, const Runtime& runtime, const Signals& signals,
              std::filesystem::path folder, std::size_t kept_max);

  // One at a time; a few wait. Answers when the backup is there. It has everything that
  // anybody was answered until now, on whatever node: refused where that can't be known. Any
  // thread.
  void make(const Callback<http::BackupTaken>& done);

  // When the newest was taken, in seconds since 1970; 0: there is none. Any thread.
  [[nodiscard]] std::int64_t newest_s() const { return newest_s_.load(); }

  // Waits for the one that is being made. Those behind it are refused once a stop was asked for.
  void join() { worker_.join(); }

 private:
  void look_for_newest();
  void back_up(const Callback<http::BackupTaken>& done);

  RocksdbStore& store_;
  const Runtime& runtime_;
  const Signals& signals_;
  const std::filesystem::path folder_;
  const std::size_t kept_max_;
  std::atomic<std::int64_t> newest_s_{0};
  const std::shared_ptr<std::atomic<int>> asked_ = std::make_shared<std::atomic<int>>(0);
  asio::thread_pool worker_{1};
};

}  // namespace usher::cli
