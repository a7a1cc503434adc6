#include "actors/market/customers/recovery.hpp"

#include "actors/market/admission/staff_links.hpp"
#include "actors/market/customers/blocking.hpp"
#include "actors/market/customers/team_changes.hpp"
#include "actors/market/organisations/founding.hpp"
#include "actors/market/organisations/oversight.hpp"

namespace usher {

Task<> end_grants(Invocation call, UserId user) {
  co_await revoke_staff_links_made_by(call, user);
  co_await distrust_member(call, user, /*has_changed_hands=*/true);
  co_return co_await revoke_staff_links(call, user);
}

// The grants end first, so that a failure leaves something to repeat. They end again afterwards,
// in case a session has added one in between.
Task<Seen<Account>> prove_account(Invocation call, AccountRow account, bool removes_password) {
  const UserId user = account.state.user;
  if (removes_password) co_await end_grants(call, user);
  const Account::Command prove = Account::Prove{account.state.session_version, removes_password};
  auto proved = co_await call.market.accounts.ask(account.id, prove, call.ask_options());
  if (removes_password) co_await attempt(end_grants(call, user));
  co_return proved;
}

Task<Seen<Organisation>> give_back_organisation(Invocation call, UserId seller, UserId owner) {
  if (!call.caller.is_operator) co_return rejected_as(Rejection::not_owner);
  const Organisation::Command give = Organisation::GiveBack{owner};
  auto given = co_await change_organisation(call, seller, give);
  co_await revoke_staff_links(call, seller);
  if (!given.state->is_blocked()) co_await resume_listings(call, seller);
  const MemberAction action{seller, "given_back", {}};
  co_await log_action(call, action, owner.text);
  co_return given;
}

}  // namespace usher
