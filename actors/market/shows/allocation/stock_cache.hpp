// Owns the stocks of a node's allocators between their batches, within one memory budget. An
// allocator keeps only a weak pointer meanwhile, and reads its stock again if it was dropped. Any
// thread may call.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <list>
#include <memory>
#include <mutex>
#include <unordered_map>

namespace usher {

struct Stock;

class StockCache {
 public:
  // `gauge` must outlive the cache.
  StockCache(std::size_t bytes_max, std::atomic<std::uint64_t>& gauge)
      : bytes_max_(bytes_max), gauge_(gauge) {}

  // Drops the least recently kept stocks while the budget is exceeded, but never this one.
  void keep(std::shared_ptr<Stock> stock, std::size_t bytes);
  void drop(const Stock* stock);

 private:
  struct Entry {
    std::shared_ptr<Stock> stock;
    std::size_t bytes = 0;
  };
  using Entries = std::list<Entry>;

  void move_out(const Stock* stock, Entries& out);

  const std::size_t bytes_max_;
  std::atomic<std::uint64_t>& gauge_;
  std::mutex mutex_;  // guards the members below
  Entries entries_;   // least recently kept first
  std::unordered_map<const Stock*, Entries::iterator> index_;
  std::size_t bytes_ = 0;
};

}  // namespace usher
