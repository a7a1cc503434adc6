// Refunds that the operator pays outside the gateway. Their total is noted on the charge, so that
// an order which a restore has set back does not pay its buyer a second time.
#include <algorithm>

#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/domain/sales/position.hpp"

namespace usher {
namespace {

// `tickets` are taken back, and go on sale.
void record_other_refund(OrderChange& change, Money amount, std::vector<TicketId> tickets = {}) {
  const bool relists = !tickets.empty();
  change.record<Order::RefundChanged>(Refund{.origin = Refund::Origin::manual,
                                             .status = Refund::Status::succeeded,
                                             .amount = amount,
                                             .tickets = std::move(tickets),
                                             .relist = relists,
                                             .at = change.now()});
}

// Those that the buyer was paid for, but which the restored order has not passed on.
std::vector<TicketId> tickets_to_take_back(const Order::State& order, const RefundsReport& report) {
  std::vector<TicketId> tickets;
  const auto items = order.items();
  for (const std::uint64_t line : report.other_lines.value_or(std::vector<std::uint64_t>{})) {
    if (line >= items.size() || is_passed_on(order, items[line].ticket)) continue;
    // A resale with a payout was undone before that payment, and has yet to learn of it.
    const TicketResale* resale = order.find_resale(items[line].ticket);
    if (!resale || resale->by_payout) tickets.push_back(items[line].ticket);
  }
  return tickets;
}

}  // namespace

Order::Decision settle_owed_refund(const Order::State& order,
                                   const Order::OperatorSettled& verdict) {
  OrderChange change{order, verdict.payment, verdict.at};
  if (order.counter()) return reject(Rejection::payment_settled);  // it is not the shop's debt
  withdraw_waiting_refunds(change);
  const auto& refunds = change.payment().refunds;
  const Money owed = unsent_debt(change.order(), change.payment());
  if (owed == Money{} && !refunds.empty() && refunds.back().origin == Refund::Origin::manual)
    return change.finish();  // a retry
  if (owed == Money{} || has_refund_in(change.payment(), Refund::Status::requested))
    return reject(Rejection::payment_settled);
  change.record(Order::Event{verdict});
  record_other_refund(change, owed);
  return change.finish();
}

void record_amount_of_verdict(OrderChange& change) {
  if (!change.payment().books) return;
  Money unrecorded = other_refunds_of(change.order(), change.payment());
  for (const Refund& refund : change.payment().refunds)
    if (refund.origin == Refund::Origin::manual) unrecorded.minor -= refund.amount.minor;
  if (unrecorded > Money{}) record_other_refund(change, unrecorded);
}

std::optional<Order::GatewayCall> other_refunds_to_note(const Order::State& order,
                                                        const Order::Payment& payment) {
  // The sandbox keeps no records.
  const bool has_records =
      payment.terms.mode == PaymentMode::live || payment.terms.mode == PaymentMode::test;
  if (!payment.books || !has_records) return std::nullopt;
  const Money paid = other_refunds_of(order, payment);
  if (paid <= payment.books->noted_other_refunds.value_or(Money{})) return std::nullopt;
  Order::GatewayCall note{GatewayEndpoint::note_other_refunds, payment, paid};
  const auto items = order.items();
  for (std::size_t line = 0; line < items.size(); ++line)
    if (has_left_unnamed(order, payment, items[line].ticket)) note.purpose.lines.push_back(line);
  return note;
}

void observe_other_refunds(OrderChange& change, const RefundsReport& report,
                           bool are_refunds_listed) {
  if (!change.payment().books) return;
  const Money noted = report.other_refunds.value();
  const std::int64_t lost = noted.minor - other_refunds_of(change.order(), change.payment()).minor;
  if (lost > 0) {
    // The operator's verdict is accepted only while no request is open. A request that the gateway
    // does not list had therefore been refused by then.
    if (are_refunds_listed) fail_open_requests(change, "paid_in_another_way");
    const Money amount = std::min(Money{lost}, refundable(change.order(), change.payment()));
    if (amount != Money{})
      record_other_refund(change, amount, tickets_to_take_back(change.order(), report));
  }
  Books books = change.payment().books.value();
  if (noted <= books.noted_other_refunds.value_or(Money{})) return;
  books.noted_other_refunds = noted;
  change.record<Order::BooksChanged>(std::move(books));
}

}  // namespace usher
