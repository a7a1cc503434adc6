// The buyers who wait for returned tickets of a show. Free tickets go to the earliest wish that
// they can fill; a larger party keeps its place meanwhile. Pure.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>

#include "actors/market/shows/allocation/inventory.hpp"

namespace usher {

class WaitingList {
 public:
  struct Entry {
    WaiterId id;
    Waiter::Wish wish;
  };

  void add(Entry entry);  // its buyer must not be waiting
  void remove(const UserId& buyer);
  void note_offer(const Entry& entry) { offers_.insert_or_assign(entry.wish.buyer.text, entry); }

  [[nodiscard]] std::size_t size() const { return entries_.size(); }
  [[nodiscard]] std::size_t bytes() const {  // an estimate
    constexpr std::size_t entry_bytes = 384;
    return (entries_.size() + offers_.size()) * entry_bytes;
  }
  [[nodiscard]] std::uint64_t next_rank() const { return next_rank_; }
  [[nodiscard]] const Entry* find(const UserId& buyer) const;
  [[nodiscard]] bool has_room_for(const UserId& buyer) const {
    return size() < Allocator::waiters_max || find(buyer) != nullptr;
  }
  [[nodiscard]] const Entry* next_to_serve(const Inventory& inventory, TimeMs now) const;
  [[nodiscard]] WaitingPlace place_for(const UserId& buyer, const Inventory& inventory) const;
  // A category that can fill the wish now.
  [[nodiscard]] static std::optional<std::size_t> category_for(const Waiter::Wish& wish,
                                                               const Inventory& inventory,
                                                               TimeMs now);

 private:
  using Kind = std::pair<std::optional<std::uint64_t>, std::uint64_t>;  // category, quantity

  std::unordered_map<std::string, Entry> entries_;               // by buyer
  std::unordered_map<std::string, Entry> offers_;                // each buyer's latest
  std::map<Kind, std::map<std::uint64_t, std::string>> queues_;  // buyers by rank; none is empty
  std::deque<std::uint64_t> ranks_;                              // ascending
  std::uint64_t next_rank_ = 0;
};

}  // namespace usher
