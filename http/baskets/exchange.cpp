// What the routes that name somebody's order in their body share.
#include <utility>

#include "actors/market/admission/guest_links.hpp"
#include "actors/market/baskets/exchanges.hpp"
#include "http/accounts/access.hpp"
#include "http/baskets/access.hpp"
#include "http/core/error_codes.hpp"

namespace usher::http {

Task<NamedOrder> named_order(Invocation call, OrderWithToken order) {
  NamedOrder named{order.id};
  if (order.token.empty()) co_return named;
  const auto link = co_await attempt(read_guest_token(call, order.token));
  if (!link && !is(link.error(), Rejection::not_owner)) co_return std::unexpected{link.error()};
  if (link && link->id == order.id) named.link_at = link->epoch;
  co_return named;
}

RouteTask<std::optional<Contact>> add_exchange(Context& context, const Body& body, Principal caller,
                                               Checkout& checkout, bool by_staff) {
  const auto form = co_await exchange_form.read(body);
  if (!form) co_return std::nullopt;
  if (by_staff && !checkout.wanted.additions.basket_terms)
    co_return std::unexpected{
        field_error(code::invalid_order, phrase("An exchange is paid by a basket"), "payment")};
  const Invocation call = context.call_by(std::move(caller));
  const auto old = co_await named_order(call, form->order);
  const WantedSurrender wanted{old, form->tickets, by_staff, form->waives_fee};
  auto exchange = co_await as_exchange(call, checkout, wanted);
  checkout = std::move(exchange.checkout);
  co_return std::optional{std::move(exchange.contact)};
}

}  // namespace usher::http
