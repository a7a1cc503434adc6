// The first seller has members, whose roles change.
#include <array>
#include <iterator>
#include <utility>

#include "actors/market/organisations/founding.hpp"
#include "actors/market/organisations/membership.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

constexpr std::array staff_roles{MemberRole::manager, MemberRole::editor, MemberRole::box_office,
                                 MemberRole::door};

// From the table in docs/reference/organisations.md.
const std::map<Action, std::set<MemberRole>> granted_roles{
    {Action::refund_sale, {MemberRole::manager}},
    {Action::cancel_show, {MemberRole::manager}},
    {Action::manage_show, {MemberRole::manager, MemberRole::editor}},
    {Action::view_sale, {MemberRole::manager, MemberRole::editor, MemberRole::box_office}},
    {Action::admit, {MemberRole::manager, MemberRole::box_office, MemberRole::door}},
    {Action::manage_payouts, {}}};

Task<Seen<Organisation>> tell_team(Shop& shop, const UserId& by, Organisation::Command command) {
  return shop.client.call(by, change_organisation, shop.people[0].id, std::move(command),
                          std::nullopt);
}

// A repeated removal is rejected, so the record says what has happened.
Story change_member(Shop& shop, UserId member) {
  const UserId owner = shop.people[0].id;
  const MemberRole role = staff_roles.at(shop.dice.below(staff_roles.size()));
  Organisation::Command command = Organisation::SetRole{owner, member, role};
  if (shop.dice.one_in(4)) command = Organisation::Remove{owner, member};
  co_await attempt(tell_team(shop, owner, command));
  const auto team = co_await attempt(shop.client.call(owner, read_organisation, owner));
  const Organisation::Member* now = team.value().state->member(member);
  if (now)
    shop.team.roles[member] = now->role;
  else if (shop.team.roles.erase(member) > 0)
    shop.count("member removed");
  co_return Done{};
}

Story try_action(Shop& shop, UserId user) {
  const Person& owner = shop.people[0];
  const auto& [action, roles] = *std::next(
      granted_roles.begin(), static_cast<std::ptrdiff_t>(shop.dice.below(granted_roles.size())));
  const bool was_active = owner.is_active;
  const std::size_t blocks = owner.blocks.size();
  const auto allowed = co_await attempt(shop.client.call(user, authorise, action, owner.id));
  if (!was_active || !owner.is_active || owner.blocks.size() != blocks ||
      !shop.person(user).is_active)
    co_return Done{};
  const auto role = shop.team.roles.find(user);
  const bool is_granted = role != shop.team.roles.end() && roles.contains(role->second);
  shop.expect(allowed.has_value() == is_granted, "roles",
              "user " + user.text + (is_granted ? " was refused" : " was allowed") + " action " +
                  std::to_string(static_cast<int>(action)));
  co_return Done{};
}

}  // namespace

Story invite_team(Shop& shop) {
  const UserId owner = shop.people[0].id;
  const std::string name = "Theatre";
  co_await attempt(shop.client.call(owner, name_organisation, owner, name));
  for (std::size_t i = 0; i < staff_roles.size(); ++i) {
    const Person& person = shop.people[seller_count + i];
    const auto id = shop.new_id<InvitationId>();
    const Organisation::Command invite =
        Organisation::Invite{owner, id, staff_roles.at(i), person.email.text};
    const Organisation::Command join = Organisation::Join{person.id, id};
    co_await attempt(tell_team(shop, owner, invite));
    const auto joined = co_await attempt(tell_team(shop, person.id, join));
    shop.expect(joined.has_value(), "roles", "an invitation could not be accepted");
    shop.team.roles[person.id] = staff_roles.at(i);
  }
  co_return Done{};
}

// The last of these people was never invited.
Story work_in_team(Shop& shop) {
  if (std::exchange(shop.team.is_busy, true)) co_return Done{};
  const UserId user = shop.people[seller_count + shop.dice.below(staff_roles.size() + 1)].id;
  if (shop.dice.one_in(3)) co_await change_member(shop, user);
  co_await try_action(shop, user);
  shop.team.is_busy = false;
  co_return Done{};
}

Story compare_team(Shop& shop) {
  const auto team =
      co_await attempt(shop.client.call(the_operator, read_organisation, shop.people[0].id));
  const Organisation::State& state = *team.value().state;
  shop.expect(!state.is_blocked(), "roles", "the organisation is still blocked");
  for (const auto& [user, role] : shop.team.roles)
    shop.expect((state.member(user) == nullptr) == shop.closed_accounts.contains(user), "roles",
                "the membership of " + user.text + " does not follow the account");
  co_return Done{};
}

}  // namespace usher::sim::shop
