// Closing an account, for its user or for the operator.
#include "actors/market/customers/closing.hpp"

#include <memory>
#include <utility>

#include "http/core/sessions.hpp"
#include "http/customers/access.hpp"

namespace usher::http {
namespace {

Task<Seen<Account>> close_and_finish(Invocation as_operator, Task<Seen<Account>> closing,
                                     std::shared_ptr<SignInGuard> guard, AccountRow account,
                                     bool has_peers) {
  const auto closed = co_await std::move(closing);
  guard->closed(address_of(account).text);
  // Other nodes accept the account's sessions a little longer, so a cluster waits for the reminder.
  if (has_peers) co_return closed;
  const auto finished = co_await attempt(finish_closing(as_operator, account.id));
  co_return finished.value_or(closed);
}

}  // namespace

Task<Seen<Account>> close_as(Context& context, Principal caller, AccountRow account) {
  constexpr DurationMs last_request_ms = 1'000;
  const DurationMs grace_ms = context.options.auth.sign_out_delay_ms_max + last_request_ms;
  auto closing = learning_session_version(
      context, account.state.user,
      close_account(context.call_by(std::move(caller)), account, grace_ms));
  const bool has_peers = context.services.tell_of_guess != nullptr;
  return close_and_finish(context.call_by(Principal::the_operator()), std::move(closing),
                          context.sign_in_guard, std::move(account), has_peers);
}

}  // namespace usher::http
