#include "http/routes/sellers.hpp"

#include "actors/market/organisations/membership.hpp"
#include "http/routes/sessions.hpp"

namespace usher::http {

RouteTask<UserId> seller_for(Context& context, const Request& request, Action action) {
  const auto caller = co_await user_or_key(context, request);
  UserId seller = caller.user ? *caller.user : caller.membership.value().seller;
  if (const auto named = request.headers.joined(organisation_header)) seller.text = *named;
  if (may(caller, action, seller)) co_return seller;
  co_await authorise(context.call_by(caller), action, seller);
  co_return seller;
}

}  // namespace usher::http
