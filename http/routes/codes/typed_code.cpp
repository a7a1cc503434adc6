#include "http/routes/codes/typed_code.hpp"

#include <utility>

#include "http/routes/standing.hpp"
#include "http/views/problem.hpp"

namespace usher::http {

// The limits are applied after the look-up, so that right codes in flight use up nothing.
RouteTask<FoundCode> typed_code(Context& context, const Request& request,
                                std::optional<UserId> user, ShowId show, std::string text) {
  auto found = co_await attempt(find_code(context.call_by({}), show, std::move(text)));
  const bool is_guess = !found && is(found.error(), Rejection::unknown_code);
  const auto refuse = [&](RateLimiter& limiter, std::string_view who) {
    const auto wait_s = limiter.refuse(who, context.steady_now());
    if (!wait_s && !is_guess) limiter.give_back(who);
    return wait_s;
  };
  auto wait_s =
      user ? refuse(context.allowances[Allowance::users_code_guesses], user->text) : std::nullopt;
  if (!wait_s)
    wait_s = refuse(context.allowances[Allowance::code_guesses], caller_key(context, request));
  if (wait_s) co_return tl::unexpected{too_many_requests(*wait_s)};
  if (!found) co_return tl::unexpected{problem(found.error())};
  co_return *std::move(found);
}

}  // namespace usher::http
