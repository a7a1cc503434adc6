#include "actors/market/domain/sales/chain.hpp"

#include <algorithm>

#include "actors/market/domain/sales/handbacks.hpp"
#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/domain/sales/position.hpp"

namespace usher {
namespace {

Money shortfall_of_line(const Order::State& order, const TicketId& ticket) {
  const auto shortfalls = shortfalls_of(order);
  if (!order.show) return shortfalls.front();
  for (std::size_t i = 0; i < shortfalls.size(); ++i)
    if (order.show->seats[i].ticket == ticket) return shortfalls[i];
  return {};
}

bool is_under_review(const Order::Payment& payment) {
  return !payment.books || payment.books->needs_review;
}

// A void returns no money, so it does not count.
bool is_being_repaid(const Order::State& order, const TicketId& ticket) {
  const TicketReturn* returned = order.find_return(ticket);
  const Order::Payment* payment = order.captured_payment();
  return (returned && !returned->void_reason) ||
         (payment && has_requested_refund_of(order, *payment, ticket));
}

}  // namespace

bool has_books(const Order::State& order) {
  return std::all_of(order.payments.begin(), order.payments.end(),
                     [](const Order::Payment& each) { return each.books || !each.has_charge(); });
}

bool lacks_payout(const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  return payment && order.resale && order.resale->by_payout && !pays_out(*payment) &&
         proceeds_of(order) != Money{};
}

Money cover_between(const TicketId& ticket, const Order::State& earlier,
                    const Order::State& later) {
  const Order::Payment* first = earlier.captured_payment();
  const Order::Payment* second = later.captured_payment();
  if (!first || !second || is_under_review(*first) || is_under_review(*second) ||
      books_of(first->mode()) != books_of(second->mode()))
    return {};
  return std::min(shortfall_of_line(earlier, ticket), proceeds_of(later));
}

std::expected<Order::State, Rejection> after_command(const Order::State& order,
                                                     const Order::Command& command, TimeMs now) {
  const auto decided = Order::decide(&order, command, now);
  if (!decided) return std::unexpected{decided.error()};
  Order::State after = order;
  for (const Order::Event& event : decided->events) after = Order::evolve(&after, event);
  return after;
}

// Whether this change of an order refunds or voids the ticket.
static bool is_taken_back(const Order::State& before, const Order::State& after,
                          const TicketId& ticket) {
  return restriction_of(after, ticket) == Ticket::Restriction::refund &&
         restriction_of(before, ticket) != Ticket::Restriction::refund;
}

std::optional<Rejection> why_not_taken_back(const OrderId& id, const Order::State& before,
                                            const Order::State& after, const TicketId& ticket_id,
                                            const Ticket::State& ticket, bool by_holder) {
  const bool costs_reseller =
      before.resale && before.resale->by_payout && !before.is_free() && !before.is_called_off;
  if (costs_reseller && ticket.admission && ticket.sale() && ticket.sale()->order == id &&
      is_being_repaid(after, ticket_id) && !is_being_repaid(before, ticket_id))
    return Rejection::resale_used;
  if (!is_taken_back(before, after, ticket_id) || !ticket.sale() || ticket.sale()->order != id)
    return std::nullopt;
  if (ticket.is_being_resold()) return Rejection::resale_in_progress;
  if (by_holder && ticket.admission) return Rejection::ticket_used;
  // The money goes to the buyer, who may just have given the ticket away.
  const bool is_given_away = ticket.sale()->holder.value_or(before.buyer) != before.buyer;
  if (by_holder && is_given_away && after.captured_payment()->refunds.back().by_buyer)
    return Rejection::not_owner;
  return std::nullopt;
}

Phrase why_not_moved(const OrderId& id, const Order::State& order, const TicketId& ticket_id,
                     const Ticket::State& ticket) {
  if (order.resale || order.find_resale(ticket_id)) return phrase("was resold");
  if (!ticket.valid_code() || ticket.sale()->order != id || ticket.withdrawn ||
      order.find_return(ticket_id))
    return phrase("is no longer valid");
  if (ticket.admission) return phrase("has been used. Undo its check-in first");
  if (ticket.resale)
    return phrase("is offered for resale. Its holder must withdraw the offer first");
  if (restriction_of(order, ticket_id))
    return phrase("is being refunded or exchanged, or its payment is disputed");
  const auto stranded = stranded_tickets(order);
  if (std::ranges::contains(stranded, ticket_id, &Handback::ticket))
    return phrase("belongs to a closed account");
  return {};
}

bool is_broken_resale(const TicketId& ticket, const Ticket::Resold& link,
                      const Order::State& earlier, const Order::State& later) {
  if (earlier.is_called_off) return false;
  const Order::Payment* payment = earlier.captured_payment();
  if (payment && is_promised(*payment, ticket)) return true;
  const TicketReturn* returned = later.find_return(ticket);
  return link.by_payout && ((returned && !returned->to_reseller) || is_forfeited(later, ticket) ||
                            shortfall_of_line(earlier, ticket) != Money{});
}

bool has_uncovered_resale(const Order::State& order) {
  return !order.is_called_off &&
         std::any_of(order.resold.begin(), order.resold.end(), [&](const TicketResale& resale) {
           return resale.by_payout && shortfall_of_line(order, resale.ticket) != Money{};
         });
}

bool is_forfeiting_resale(const Order::State& order) {
  if (!order.resale || !order.resale->by_payout || order.is_called_off) return false;
  // The proceeds of a sound onward resale cover this one.
  if (order.find_resale(order.ticket.id)) return is_forfeited(order, order.ticket.id);
  const TicketReturn* returned = order.find_return(order.ticket.id);
  return returned != nullptr && !returned->to_reseller && !returned->void_reason &&
         proceeds_of(order) == Money{};
}

bool is_paid_again(const Order::State& order, const TicketId& ticket) {
  const TicketReturn* returned = order.find_return(ticket);
  const Order::Payment* payment = order.captured_payment();
  if (!returned || !payment || !payment->has_dispute_in(Dispute::Status::won) ||
      is_under_review(*payment) || order.is_called_off)
    return false;
  const bool is_refunded =
      std::any_of(payment->refunds.begin(), payment->refunds.end(), [&](const Refund& each) {
        return (each.names(ticket) && !each.is_refused()) || each.has_ended_sale;
      });
  return !returned->void_reason && !is_passed_on(order, ticket) && !order.find_resale(ticket) &&
         !is_refunded && !ends_all_tickets(order, *payment);
}

bool has_undone_resale(const Order::State& order, const TicketId& ticket) {
  return std::ranges::any_of(order.resold, [&](const TicketResale& resale) {
    return resale.ticket == ticket && resale.is_undone;
  });
}

bool is_relistable(const OrderId& id, const Order::State& order, const TicketId& ticket_id,
                   const Ticket::State& ticket) {
  const TicketReturn* returned = order.find_return(ticket_id);
  const Ticket::Hold* sale = ticket.sale();
  if (!returned || !sale || sale->order != id || (returned->relisted && !sale->voided))
    return false;
  if (ticket.void_sales && ticket.void_sales->size() >= Ticket::void_sales_max) return false;
  const bool is_resellers =
      order.resale && order.resale->by_payout && !is_passed_on(order, ticket_id);
  return !is_resellers && !order.is_called_off && !ticket.withdrawn && !ticket.admission &&
         !ticket.is_being_resold() && !is_paid_again(order, ticket_id);
}

}  // namespace usher
