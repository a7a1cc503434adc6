#include "actors/market/events/delivery/waiting_members.hpp"

#include <algorithm>
#include <map>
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
                                            DurationMs ack_wait_ms, TimeMs now) {
  for (const LeaseId& lease : expired) remember(expired_, lease);
  expired_at_.insert(expired_at_.end(), expired.size(), now);
  while (expired_at_.size() > expired_.size()) expired_at_.pop_front();
  ack_wait_ms_ = ack_wait_ms;
  idle_since_ = now - ack_wait_ms / 2;
  // The newest request is the most likely to be alive, and stays open. If there is a stream it
  // does not: a stream has no way to overtake it.
  const WaitingMember* newest = nullptr;
  if (std::all_of(members.begin(), members.end(), is_long_poll))
    for (const WaitingMember& member : members)
      if (!newest || member.since >= newest->since) newest = &member;
  Members idle;
  for (auto next = members.begin(); next != members.end();) {
    const auto member = next++;
    if (&*member != newest && is_long_poll(*member) && member->since <= idle_since_)
      idle.splice(idle.end(), members, member);
  }
  is_running_ = true;
  if (!idle.empty()) ends_at_ = std::max(ends_at_, now + grace_ms);
  // Some client polled while the lease ran, and is not waiting now.
  if (last_poll_at_ > now - ack_wait_ms && !(newest && newest->since == last_poll_at_))
    ends_at_ = std::max(ends_at_, now + std::min(ack_wait_ms, pause_ms_max));
  return idle;
}

bool LivenessCheck::finish(Members& members, TimeMs now) {
  for (; !expired_.empty() && now - expired_at_.front() >= passed_over_ms; expired_at_.pop_front())
    expired_.pop_front();
  if (!is_running_) return true;
  const auto is_responsive = [this](const auto& member) {
    return health_of(member) == Health::responsive;
  };
  if (now < ends_at_ && std::none_of(members.begin(), members.end(), is_responsive)) return false;
  is_running_ = false;
  ends_at_ = 0;
  members.reverse();  // the sort is stable: of equal times, the later arrival comes first
  members.sort([](const auto& a, const auto& b) { return a.heard_at > b.heard_at; });
  std::map<Health, Members> by_health;
  while (!members.empty()) {
    Members& group = by_health[health_of(members.front())];
    group.splice(group.end(), members, members.begin());
  }
  for (auto& [health, group] : by_health) members.splice(members.end(), group);
  return true;
}

bool LivenessCheck::passes_over(const WaitingMember& member, const Members& members,
                                TimeMs now) const {
  const auto is_unresponsive = [this](const WaitingMember& each) {
    return health_of(each) == Health::unresponsive;
  };
  if (expired_.empty() || !is_unresponsive(member)) return false;
  return last_poll_at_ > now - ack_wait_ms_ ||
         !std::all_of(members.begin(), members.end(), is_unresponsive);
}

bool LivenessCheck::is_unproved_stream(const WaitingMember& member) const {
  return !is_long_poll(member) && health_of(member) == Health::unknown;
}

bool LivenessCheck::follows_expiry(const LeaseId& lease) const {
  return lease.delivery > 1 &&
         std::any_of(expired_.begin(), expired_.end(), [&](const LeaseId& old) {
           return old.shard == lease.shard && old.place == lease.place &&
                  old.delivery + 1 == lease.delivery;
         });
}

void LivenessCheck::note_acknowledged(const LeaseId& lease) {
  // Nobody knows which of the streams that share a lease has answered.
  if (!std::ranges::contains(shared_, lease)) remember(acknowledged_, lease);
}

void LivenessCheck::note_request(const WaitingMember& member) {
  if (is_long_poll(member)) last_poll_at_ = member.since;
}

LivenessCheck::Health LivenessCheck::health_of(const WaitingMember& member) const {
  if (is_long_poll(member))
    return member.since > idle_since_ ? Health::responsive : Health::unknown;
  const auto& given = std::get<Delivery::Next>(member.ask.command).given;
  const auto has_oldest_in = [&given](const std::deque<LeaseId>& leases) {
    return !given.empty() && std::ranges::contains(leases, given.front());
  };
  if (has_oldest_in(acknowledged_)) return Health::responsive;
  return has_oldest_in(expired_) ? Health::unresponsive : Health::unknown;
}

void LivenessCheck::remember(std::deque<LeaseId>& leases, const LeaseId& lease) {
  if (leases.size() == remembered_leases_max) leases.pop_front();
  leases.push_back(lease);
}

}  // namespace usher
