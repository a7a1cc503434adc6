#include "http/routes/customers/closing.hpp"

#include <utility>

#include "actors/market/customers/closing.hpp"

namespace usher::http {

asio::awaitable<Answered<Seen<Account>>> close_as(Context& context, Principal caller,
                                                  AccountRow account) {
  constexpr DurationMs last_request_ms = 1'000;
  const DurationMs grace_ms = context.options.auth.sign_out_delay_ms_max + last_request_ms;
  const TimeMs began = context.steady_now();
  auto asking = result_of(close_account(context.call_by(std::move(caller)), account, grace_ms));
  auto closed = co_await std::move(asking);
  if (!closed) co_return closed;
  if (context.session_versions->is_on())
    context.session_versions->learn(account.state.user, closed->state->session_version, began);
  context.sign_in_guard->closed(address_of(account).text);
  // Other nodes accept the account's sessions a little longer, so a cluster waits for the reminder.
  if (context.services.tell_of_guess != nullptr) co_return closed;
  auto finishing =
      result_of(finish_closing(context.call_by(Principal::the_operator()), account.id));
  const auto finished = co_await std::move(finishing);
  co_return finished ? finished : closed;
}

}  // namespace usher::http
