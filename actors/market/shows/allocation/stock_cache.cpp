#include "actors/market/shows/allocation/stock_cache.hpp"

#include <utility>

namespace usher {

void StockCache::keep(std::shared_ptr<Stock> stock, std::size_t bytes) {
  Entries dropped;  // freed after the lock is released
  const std::lock_guard lock{mutex_};
  const Stock* key = stock.get();
  move_out(key, dropped);
  bytes_ += bytes;
  while (bytes_ > bytes_max_ && !entries_.empty()) move_out(entries_.front().stock.get(), dropped);
  index_.emplace(key, entries_.insert(entries_.end(), {std::move(stock), bytes}));
  gauge_ = bytes_;
}

void StockCache::drop(const Stock* stock) {
  Entries dropped;
  const std::lock_guard lock{mutex_};
  move_out(stock, dropped);
  gauge_ = bytes_;
}

void StockCache::move_out(const Stock* stock, Entries& out) {
  const auto found = index_.extract(stock);
  if (!found) return;
  bytes_ -= found.mapped()->bytes;
  out.splice(out.end(), entries_, found.mapped());
}

}  // namespace usher
