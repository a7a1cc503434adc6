#include "http/routes/sellers.hpp"

#include <utility>

#include "actors/market/organisations/membership.hpp"
#include "http/routes/sessions.hpp"
#include "http/views/problem.hpp"

namespace usher::http {

asio::awaitable<tl::expected<UserId, Response>> seller_for(Context& context, const Request& request,
                                                           Action action) {
  auto asking_who = user_or_key(context, request);
  const auto caller = co_await std::move(asking_who);
  if (!caller) co_return tl::unexpected{caller.error()};
  UserId seller = caller->user ? *caller->user : caller->membership.value().seller;
  if (const auto named = request.headers.joined(organisation_header)) seller.text = *named;
  if (may(*caller, action, seller)) co_return seller;
  auto judging = result_of(authorise(context.call_by(*caller), action, seller));
  const auto allowed = co_await std::move(judging);
  if (!allowed) co_return tl::unexpected{problem(allowed.error())};
  co_return seller;
}

}  // namespace usher::http
