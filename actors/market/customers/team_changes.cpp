#include "actors/market/customers/team_changes.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "actors/market/admission/staff_links.hpp"
#include "actors/market/organisations/founding.hpp"

namespace usher {
namespace team_changes {
namespace {

// A member, or an API key, which has no user.
struct Maker {
  UserId user;
  TimeMs since = 0;
};

bool may_make_links(MemberRole role, const UserId& seller) {
  Principal caller;
  caller.membership = SellerRole{seller, role};
  return may(caller, Action::manage_staff_links, seller);
}

bool is_entitled(const Organisation::State& team, const UserId& user) {
  const Organisation::Member* member = team.member(user);
  return member != nullptr && !member->is_blocked && may_make_links(member->role, team.seller);
}

// Nobody, if the organisation rejects the command.
std::vector<Maker> losers_by(const Organisation::State& before,
                             const Organisation::Command& command, TimeMs now) {
  const auto decided = Organisation::decide(&before, command, now);
  if (!decided) return {};
  Organisation::State after = before;
  for (const Organisation::Event& event : decided->events)
    after = Organisation::evolve(&after, event);
  std::vector<Maker> losers;
  for (const Organisation::Member& member : before.members)
    if (is_entitled(before, member.user) && !is_entitled(after, member.user))
      losers.push_back({member.user, member.since});
  for (const Organisation::ApiKey& key : before.keys)
    if (may_make_links(key.role, before.seller) && !std::ranges::contains(after.keys, key))
      losers.push_back({{}, key.created_at});
  return losers;
}

Task<> revoke_links_of(const Invocation& call, UserId seller, std::vector<Maker> makers) {
  return revoke_staff_links(
      call, std::move(seller), [makers = std::move(makers)](const StaffLink& link) {
        return std::ranges::any_of(
            makers, [&](const Maker& each) { return link.may_be_from(each.user, each.since); });
      });
}

}  // namespace
}  // namespace team_changes

// The links end first, so that a failure leaves something to repeat. They end again afterwards, in
// case their maker has added one in between.
Task<Seen<Organisation>> change_team(Invocation call, UserId seller,
                                     Organisation::Command command) {
  const auto before = co_await read_organisation(call, seller);
  const auto losers = team_changes::losers_by(*before.state, command, call.market.now());
  if (losers.empty()) co_return co_await change_organisation(call, seller, std::move(command));
  co_await team_changes::revoke_links_of(call, seller, losers);
  auto changed = co_await change_organisation(call, seller, std::move(command));
  const auto again = co_await attempt(team_changes::revoke_links_of(call, seller, losers));
  if (!again) co_return failed_with(Failure::unknown);
  co_return changed;
}

Task<> revoke_staff_links_made_by(Invocation call, UserId user) {
  const auto all = co_await organisations_of(call, user);
  for (const OrganisationRow& row : all) {
    if (!team_changes::is_entitled(row.state, user)) continue;
    const std::vector<team_changes::Maker> maker(1, {user, row.state.member(user)->since});
    co_await team_changes::revoke_links_of(call, row.state.seller, maker);
  }
  co_return {};
}

}  // namespace usher
