#include "actors/market/customers/memberships.hpp"

#include <utility>

#include "actors/market/organisations/founding.hpp"

namespace usher::activity {
namespace {

Step rule_on(Invocation call, Organisation::State organisation, Organisation::Ruling ruling,
             SellerStep then) {
  const Organisation::Command rule = Organisation::Rule{ruling};
  const auto ruled = co_await change_organisation(call, organisation.seller, rule);
  if (!ruled) co_return tl::unexpected{ruled.error()};
  const bool stays_blocked =
      ruling == Organisation::Ruling::unblock_with_owner && ruled->state->is_blocked();
  if (organisation.is_personal || stays_blocked) co_return std::monostate{};
  co_return co_await then(call, organisation.seller);
}

Step rule_on_dependants(Invocation call, UserId user, Organisation::Ruling ruling,
                        SellerStep then) {
  const auto all = co_await organisations_of(call, user);
  if (!all) co_return tl::unexpected{all.error()};
  for (const OrganisationRow& row : *all) {
    if (!row.state.depends_on(user)) continue;
    const auto done = co_await rule_on(call, row.state, ruling, then);
    if (!done) co_return done;
  }
  co_return std::monostate{};
}

}  // namespace

Step block_organisations(Invocation call, UserId user, SellerStep stop) {
  return rule_on_dependants(call, std::move(user), Organisation::Ruling::block_with_owner, stop);
}

Step unblock_organisations(Invocation call, UserId user, SellerStep resume) {
  return rule_on_dependants(call, std::move(user), Organisation::Ruling::unblock_with_owner,
                            resume);
}

Step prepare_organisations_for_closing(Invocation call, UserId user, SellerStep prepare) {
  const auto all = co_await organisations_of(call, user);
  if (!all) co_return tl::unexpected{all.error()};
  for (const OrganisationRow& row : *all) {
    const Organisation::State& organisation = row.state;
    if (!organisation.depends_on(user)) continue;
    if (organisation.members.size() > 1 && !call.caller.is_operator)
      co_return rejected_as(
          Rejection::account_in_use,
          '"' + organisation.name + "\" would end with your account. " +
              (organisation.is_personal
                   ? "Remove its other members first"
                   : "Make another member an owner, or remove the members first"));
    if (organisation.is_personal) continue;
    auto done = co_await prepare(call, organisation.seller);
    if (!done && is(done.error(), Rejection::account_in_use))
      done.error().detail = '"' + organisation.name + "\": " + done.error().detail;
    if (!done) co_return done;
  }
  co_return std::monostate{};
}

// The user leaves last, so that a repeat finds the organisation again.
Step leave_organisations(Invocation call, UserId user, SellerStep stop) {
  const auto all = co_await organisations_of(call, user);
  if (!all) co_return tl::unexpected{all.error()};
  const Organisation::Command leave = Organisation::Remove{user, user};
  for (const OrganisationRow& row : *all) {
    if (row.state.depends_on(user)) {
      const auto done = co_await rule_on(call, row.state, Organisation::Ruling::dissolve, stop);
      if (!done) co_return done;
    }
    const auto left = co_await change_organisation(call, row.state.seller, leave);
    if (!left) co_return tl::unexpected{left.error()};
  }
  co_return std::monostate{};
}

}  // namespace usher::activity
