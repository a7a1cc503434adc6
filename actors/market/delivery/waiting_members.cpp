#include "actors/market/delivery/waiting_members.hpp"

#include <algorithm>
#include <utility>
#include <variant>

namespace usher {
namespace {

// The server renews a stream's request, so a renewal says nothing about the client.
bool is_long_poll(const WaitingMember& member) {
  const auto& next = std::get<Delivery::Next>(member.ask.command);
  return next.stream_opened_at == 0 && next.given.empty();
}

}  // namespace

LivenessCheck::Members LivenessCheck::start(Members& members, const std::vector<LeaseId>& expired,
                                            TimeMs idle_since, TimeMs now) {
  expired_.insert(expired_.end(), expired.begin(), expired.end());
  while (expired_.size() > expired_leases_max) expired_.pop_front();
  // The newest request is the most likely to be alive, and stays open. If there is a stream it
  // does not: a stream has no way to overtake it.
  const WaitingMember* newest = nullptr;
  if (std::all_of(members.begin(), members.end(), is_long_poll))
    for (const WaitingMember& member : members)
      if (!newest || member.since >= newest->since) newest = &member;
  Members idle;
  for (auto next = members.begin(); next != members.end();) {
    const auto member = next++;
    if (&*member != newest && is_long_poll(*member) && member->since <= idle_since)
      idle.splice(idle.end(), members, member);
  }
  is_running_ = true;
  if (!idle.empty()) {
    started_at_ = now;
    ends_at_ = now + grace_ms;
  }
  return idle;
}

bool LivenessCheck::finish(Members& members, TimeMs now) {
  if (!is_running_) return true;
  const auto is_new_poll = [this](const WaitingMember& member) {
    return is_long_poll(member) && member.since >= started_at_;
  };
  if (now < ends_at_ && std::none_of(members.begin(), members.end(), is_new_poll)) return false;
  is_running_ = false;
  ends_at_ = 0;
  members.reverse();  // the sort is stable: of equal times, the later arrival comes first
  members.sort([](const auto& a, const auto& b) { return a.heard_at > b.heard_at; });
  std::stable_partition(members.begin(), members.end(),
                        [this](const auto& member) { return !holds_expired_lease(member); });
  return true;
}

bool LivenessCheck::holds_expired_lease(const WaitingMember& member) const {
  const auto& given = std::get<Delivery::Next>(member.ask.command).given;
  return std::find_first_of(given.begin(), given.end(), expired_.begin(), expired_.end()) !=
         given.end();
}

}  // namespace usher
