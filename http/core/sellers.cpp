// For whom a request sells, if its path does not say.
#include "actors/market/organisations/membership.hpp"
#include "http/core/inputs.hpp"
#include "http/core/sessions.hpp"

namespace usher::http {

UserId named_seller(const Request& request, const Principal& caller) {
  if (const auto named = request.headers.joined(organisation_header)) return {*named};
  return caller.user ? *caller.user : caller.membership.value().seller;
}

RouteTask<UserId> seller_for(Context& context, const Request& request, Action action) {
  const auto caller = co_await user_or_key(context, request);
  UserId seller = named_seller(request, caller);
  if (may(caller, action, seller)) co_return seller;
  co_await authorise(context.call_by(caller), action, seller);
  co_return seller;
}

}  // namespace usher::http
