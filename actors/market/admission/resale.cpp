#include "actors/market/admission/resale.hpp"

#include "actors/market/admission/test_sales.hpp"
#include "actors/market/domain/sales/chain.hpp"
#include "actors/market/domain/sales/contact.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "actors/market/ledger/restore_wait.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/parts.hpp"
#include "actors/market/shows/show_summary.hpp"

namespace usher {

namespace {

std::unexpected<Refusal> refusal_during(Ticket::Restriction restriction) {
  if (restriction == Ticket::Restriction::refund) return rejected_as(Rejection::refund_in_progress);
  return rejected_as(Rejection::payment_disputed,
                     phrase("A ticket cannot be resold while its payment is disputed"));
}

// Without payouts the reseller is paid by a refund, so the payment must have that much left. A
// refund request or dispute that releases up to 0.3.0 stored is known only to the order. The ticket
// checks all other limits, and they come first.
Task<Ticket::OfferResale> if_order_allows(Invocation call, Pass pass, Ticket::OfferResale offer) {
  const auto decided = Ticket::decide(&pass.ticket, offer, call.market.now());
  if (!decided && decided.error() == Rejection::payment_disputed)
    co_return refusal_during(Ticket::Restriction::dispute);
  if (!decided) co_return offer;
  const auto order = co_await call.market.orders.get(pass.order, call.deadline());
  if (takes_real_money(call.market) && was_paid_as_test(*order.state))
    co_return rejected_as(Rejection::ticket_void,
                          phrase("This is a test ticket. No real money was paid for it"));
  co_await require_undisputed_sources(call, order);
  if (const auto restriction = restriction_of(*order.state, pass.id))
    co_return refusal_during(*restriction);
  // A refund goes to the buyer's card, so somebody who was given the ticket would get nothing.
  const bool is_gift = pass.ticket.sale()->transferred && order.state->buyer != call.user();
  if (!offer.by_payout && (is_gift || !can_resell_by_refund(*order.state)))
    co_return rejected_as(Rejection::resale_closed,
                          phrase("This ticket cannot be resold, but you can transfer it"));
  const Order::Payment* payment = order.state->captured_payment();
  if (!offer.by_payout && payment && offer.price > refundable(*order.state, *payment))
    co_return rejected_as(
        Rejection::resale_price_too_high,
        phrase("Part of your payment was refunded, and the price cannot be more than the rest"));
  co_return offer;
}

}  // namespace

Task<Ticket::OfferResale> resale_offer(Invocation call, Pass pass, Money price, bool by_payout) {
  if (order_of_guest(call.user()))
    co_return rejected_as(Rejection::account_required,
                          phrase("Add the order to an account to resell a ticket"));
  co_await require_reconciled(call);
  Ticket::OfferResale offer{{call.user(), pass.order}, price, by_payout};
  const auto& cost = call.market.rules.resale_cost;
  if (!by_payout) offer.fee = resale_fee(price, std::nullopt, cost);
  if (!pass.ticket.listing.show) co_return co_await if_order_allows(call, pass, offer);
  const auto show = co_await show_summary(call, *pass.ticket.listing.show);
  if (!show.is_upcoming) co_return rejected_as(Rejection::resale_closed);
  if (show.is_stopped)
    co_return rejected_as(
        Rejection::resale_closed,
        phrase("The seller has stopped the sale, so tickets cannot be resold for now"));
  offer.cap_percent = show.resale_cap_percent;
  offer.until = show.trade_ends_at;
  if (!by_payout) offer.fee = resale_fee(price, show.resale_fee, cost);
  co_return co_await if_order_allows(call, pass, offer);
}

}  // namespace usher
