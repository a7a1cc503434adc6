#include "actors/market/baskets/gift_cards.hpp"

#include <utility>

#include "actors/market/baskets/gift_card_code.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/buyer_calls.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/market/venues/venue_records.hpp"

namespace usher {

Task<OrderRow> order_gift_card(Invocation call, GiftCardOrder wanted) {
  const auto venue = co_await read_venue(call, wanted.seller);
  const auto status = co_await status_of_seller(call, wanted.seller);
  if (!venue.sells_gift_cards || status != SellerStatus::active ||
      call.market.payments.payout_rules().pays_out)
    co_return rejected_as(Rejection::basket_refused, phrase("This seller offers no gift cards"));
  GiftCard card{wanted.seller, gift_card_code(wanted.secret), wanted.by_staff};
  const OrderId id = gift_card_id(card.code).value();
  Order::Open open{id,
                   wanted.buyer.value_or(guest_of(id)),
                   "Gift card",
                   wanted.value,
                   call.market.now() + wanted.hold_ms,
                   std::nullopt,
                   std::move(card)};
  if (!wanted.buyer) {
    open.contact = std::move(wanted.contact);
    open.guest = std::move(wanted.guest);
  }
  const Order::Command command = std::move(open);
  const auto placed = co_await call.market.orders.ask(id, command, call.ask_options());
  co_return OrderRow{id, placed.version, *placed.state};
}

Task<OrderRow> sell_gift_card(Invocation call, GiftCardOrder wanted, Tender tender) {
  co_await authorise(call, Action::sell_at_counter, wanted.seller);
  wanted.by_staff = true;
  const auto card = co_await order_gift_card(call, wanted);
  const Order::Command pay = Order::StartPayment{
      PaymentId{card.id.bytes()},
      card.state.buyer,
      {},
      {call.market.ledger.gateway().mode()},
      Books{.payee = wanted.seller,
            .counter = CounterSale{tender, call.caller.user.value_or(UserId{})}}};
  const auto paid = co_await call.market.orders.ask(card.id, pay, call.ask_options());
  co_return OrderRow{card.id, paid.version, *paid.state};
}

Task<OrderRow> find_gift_card(Invocation call, std::string typed) {
  const auto id = gift_card_id(typed);
  if (!id) co_return rejected_as(Rejection::unknown_gift_card);
  const auto card = co_await attempt(current_order(call, *id));
  if (!card && !is(card.error(), Rejection::not_found)) co_return std::unexpected{card.error()};
  if (!card || !card->state->gift_card || !card->state->captured_payment())
    co_return rejected_as(Rejection::unknown_gift_card);
  co_return OrderRow{*id, card->version, *card->state};
}

}  // namespace usher
