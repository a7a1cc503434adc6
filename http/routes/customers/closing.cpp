#include "http/routes/customers/closing.hpp"

#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/steady_timer.hpp>
#include <asio/this_coro.hpp>
#include <asio/use_awaitable.hpp>
#include <chrono>
#include <utility>

#include "actors/market/customers/blocking.hpp"
#include "actors/market/customers/customer.hpp"
#include "base/log/log.hpp"

namespace usher::http {
namespace closing {
namespace {

asio::awaitable<Answered<std::monostate>> stop_late(Context& context, UserId user) {
  return result_of(stop_late_activity(context.call_by(Principal::the_operator()), std::move(user)));
}

// Requests may still be under way, and other nodes accept the account's sessions a little longer.
asio::awaitable<void> stop_again_later(Context& context, UserId user) {
  constexpr int attempts_max = 5;
  const auto executor = co_await asio::this_coro::executor;
  asio::steady_timer sessions_ended{executor};
  for (int attempt = 0; attempt < attempts_max; ++attempt) {
    sessions_ended.expires_after(
        std::chrono::milliseconds{context.options.auth.sign_out_delay_ms_max});
    co_await sessions_ended.async_wait(asio::use_awaitable);
    auto stopping = stop_late(context, user);
    const auto stopped = co_await std::move(stopping);
    if (stopped) co_return;
  }
  log::warn("could not check that a closed account has nothing on sale", {{"user", user.text}});
}

}  // namespace
}  // namespace closing

asio::awaitable<Answered<Seen<Account>>> close_as(Context& context, Principal caller,
                                                  AccountRow account) {
  const UserId user = account.state.user;
  const TimeMs began = context.steady_now();
  auto asking = result_of(close_account(context.call_by(std::move(caller)), account));
  auto closed = co_await std::move(asking);
  if (!closed) co_return closed;
  if (context.session_versions->is_on())
    context.session_versions->learn(user, closed->state->session_version, began);
  context.sign_in_guard->closed(address_of(account).text);
  auto stopping = closing::stop_late(context, user);
  co_await std::move(stopping);  // if this fails, the later attempts make up for it
  const auto executor = co_await asio::this_coro::executor;
  asio::co_spawn(executor, closing::stop_again_later(context, user), asio::detached);
  co_return closed;
}

}  // namespace usher::http
