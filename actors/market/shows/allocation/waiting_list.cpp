#include "actors/market/shows/allocation/waiting_list.hpp"

#include <algorithm>

namespace usher {

void WaitingList::add(Entry entry) {
  const Waiter::Wish& wish = entry.wish;
  std::string buyer = wish.buyer.text;
  queues_[{wish.category, wish.quantity}].emplace(wish.rank, buyer);
  ranks_.insert(std::lower_bound(ranks_.begin(), ranks_.end(), wish.rank), wish.rank);
  next_rank_ = std::max(next_rank_, wish.rank + 1);
  entries_.emplace(std::move(buyer), std::move(entry));
}

void WaitingList::remove(const UserId& buyer) {
  const auto found = entries_.find(buyer.text);
  if (found == entries_.end()) return;
  const Waiter::Wish& wish = found->second.wish;
  const auto queue = queues_.find({wish.category, wish.quantity});
  queue->second.erase(wish.rank);
  if (queue->second.empty()) queues_.erase(queue);
  ranks_.erase(std::lower_bound(ranks_.begin(), ranks_.end(), wish.rank));
  entries_.erase(found);
}

const WaitingList::Entry* WaitingList::find(const UserId& buyer) const {
  const auto found = entries_.find(buyer.text);
  return found == entries_.end() ? nullptr : &found->second;
}

std::optional<std::size_t> WaitingList::category_for(const Waiter::Wish& wish,
                                                     const Inventory& inventory, TimeMs now) {
  const auto& categories = inventory.show().categories;
  const auto is_public = [&](std::size_t i) {
    return !categories[i].is_hidden && !categories[i].extra && categories[i].is_in_window(now);
  };
  const auto can_serve = [&](std::size_t i) {
    return is_public(i) && inventory.pickable_in(i) >= wish.quantity;
  };
  if (wish.category) return can_serve(*wish.category) ? wish.category : std::nullopt;
  for (std::size_t i = 0; i < categories.size(); ++i)
    if ((categories[i].shares.empty() || !is_public(inventory.quota_of(i))) && can_serve(i))
      return i;
  return std::nullopt;
}

const WaitingList::Entry* WaitingList::next_to_serve(const Inventory& inventory, TimeMs now) const {
  const Entry* next = nullptr;
  for (const auto& [kind, queue] : queues_) {
    if (next && next->wish.rank < queue.begin()->first) continue;
    const Entry& first = entries_.at(queue.begin()->second);
    if (category_for(first.wish, inventory, now)) next = &first;
  }
  return next;
}

WaitingPlace WaitingList::place_for(const UserId& buyer, const Inventory& inventory) const {
  WaitingPlace place;
  const Entry* entry = find(buyer);
  if (entry) {
    const auto at = std::lower_bound(ranks_.begin(), ranks_.end(), entry->wish.rank);
    place.position = static_cast<std::uint64_t>(at - ranks_.begin()) + 1;
  } else {
    const auto offer = offers_.find(buyer.text);
    if (offer == offers_.end()) return place;
    entry = &offer->second;
    const OrderId order{entry->id.bytes()};
    const auto deadline = inventory.held_until(order);
    if (!deadline) return place;
    place.offer = order;
    place.offer_until = std::min(*deadline, inventory.show().sale_closes_at());
  }
  if (entry->wish.category)
    place.category = inventory.show().categories[*entry->wish.category].name;
  place.quantity = entry->wish.quantity;
  return place;
}

}  // namespace usher
