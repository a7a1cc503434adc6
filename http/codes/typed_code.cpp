#include "http/codes/typed_code.hpp"

#include <utility>

#include "http/core/problem.hpp"
#include "http/core/standing.hpp"

namespace usher::http {

// The limits are applied after the look-up, so that right codes in flight use up nothing.
RouteTask<FoundCode> typed_code(Context& context, const Request& request,
                                std::optional<UserId> user, ShowId show, std::string text) {
  auto found = co_await attempt(find_code(context.call_by({}), show, std::move(text)));
  const bool is_guess = !found && is(found.error(), Rejection::unknown_code);
  RateLimiter& by_user = context.allowances[Allowance::users_code_guesses];
  if (const auto wait_s = user ? by_user.refuse(user->text, context.steady_now()) : std::nullopt)
    co_return std::unexpected{too_many_requests(*wait_s)};
  if (user && !is_guess) by_user.give_back(user->text);
  const auto guesser =
      co_await charge_caller(context, request, Allowance::code_guesses, context.steady_now());
  if (!is_guess) context.allowances[Allowance::code_guesses].give_back(guesser);
  if (!found) co_return std::unexpected{problem(found.error())};
  co_return *std::move(found);
}

}  // namespace usher::http
