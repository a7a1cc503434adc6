#include "actors/market/shows/allocation/allocator_hosting.hpp"

#include "actors/market/core/rows.hpp"

namespace usher {

std::vector<ViewRow> Hosted<Waiter>::rows(const WaiterId& id, const Waiter::State& waiter) {
  if (waiter.status == Waiter::Status::left) return {};
  const Waiter::Wish& wish = waiter.wish;
  std::vector<ViewRow> rows{{View::waiters_by_show, raw_key(wish.show) + raw_key(id)}};
  if (waiter.status == Waiter::Status::waiting && wish.joined_at) {
    ByteWriter key;
    key.raw(owner_prefix(wish.buyer)).sorted_i64(*wish.joined_at).raw(raw_key(id));
    rows.push_back({View::waiters_by_buyer, key.take()});
  }
  return rows;
}

std::optional<ReminderKey> Hosted<SaleProgress>::clears_reminder(const SaleProgress::Event& event) {
  const auto* followed = std::get_if<SaleProgress::FollowedUp>(&event);
  if (!followed) return std::nullopt;
  return ReminderKey{followed->at, stream_of(followed->show),
                     static_cast<std::uint8_t>(ReminderName::follow_up)};
}

bool Hosted<Allocator>::is_repeatable(const Allocator::Command& command) {
  return !std::holds_alternative<Allocator::JoinList>(command) &&
         !std::holds_alternative<Allocator::LeaveList>(command);
}

}  // namespace usher
