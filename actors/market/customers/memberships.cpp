#include "actors/market/customers/memberships.hpp"

#include <utility>

#include "actors/market/admission/staff_links.hpp"
#include "actors/market/customers/team_changes.hpp"
#include "actors/market/organisations/founding.hpp"

namespace usher::activity {
namespace {

// The user's own organisation has no shows apart from the user's.
Step follow_up(Invocation call, Organisation::State organisation, SellerStep then) {
  if (organisation.is_personal) co_return {};
  co_return co_await then(call, organisation.seller);
}

Step note_block(Invocation call, UserId user, bool is_blocked, SellerStep then) {
  const auto all = co_await organisations_of(call, user);
  const Organisation::Command note = Organisation::NoteBlock{user, is_blocked};
  for (const OrganisationRow& row : all) {
    const auto noted = co_await change_team(call, row.state.seller, note);
    if (!noted.state->depends_on(user) || noted.state->is_blocked() != is_blocked) continue;
    co_await follow_up(call, *noted.state, then);
  }
  co_return {};
}

}  // namespace

Step block_organisations(Invocation call, UserId user, SellerStep stop) {
  return note_block(call, std::move(user), /*is_blocked=*/true, stop);
}

Step unblock_organisations(Invocation call, UserId user, SellerStep resume) {
  return note_block(call, std::move(user), /*is_blocked=*/false, resume);
}

Step prepare_organisations_for_closing(Invocation call, UserId user, SellerStep prepare) {
  const auto all = co_await organisations_of(call, user);
  for (const OrganisationRow& row : all) {
    const Organisation::State& organisation = row.state;
    if (!organisation.depends_on(user)) continue;
    if (organisation.members.size() > 1 && !call.caller.is_operator)
      co_return rejected_as(
          Rejection::account_in_use,
          phrase("\"{0}\" would end with your account. {1}", organisation.name,
                 (organisation.is_personal
                      ? phrase("Remove its other members first")
                      : phrase("Make another member an owner, or remove the members first"))));
    if (organisation.is_personal) continue;
    auto done = co_await attempt(prepare(call, organisation.seller));
    if (!done && is(done.error(), Rejection::account_in_use))
      set_message(done.error(),
                  phrase("\"{0}\": {1}", organisation.name, message_of(done.error())));
    if (!done) co_return done;
  }
  co_return {};
}

// The user leaves last, so that a repeat finds the organisation again.
Step leave_organisations(Invocation call, UserId user, SellerStep stop) {
  co_await revoke_staff_links(call, user);  // the user's own organisation may have no record
  const auto all = co_await organisations_of(call, user);
  const Organisation::Command dissolve = Organisation::Rule{Organisation::Ruling::dissolve};
  const Organisation::Command leave = Organisation::Remove{user, user};
  for (const OrganisationRow& row : all) {
    if (row.state.depends_on(user)) {
      co_await change_team(call, row.state.seller, dissolve);
      co_await revoke_staff_links(call, row.state.seller);
      co_await follow_up(call, row.state, stop);
    }
    co_await change_team(call, row.state.seller, leave);
  }
  co_return {};
}

}  // namespace usher::activity
