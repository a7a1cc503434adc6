// Refunds that the operator pays outside the gateway. Their total is noted on the charge, so that
// an order which a restore has set back does not pay its buyer a second time.
#include <algorithm>

#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/domain/sales/position.hpp"

namespace usher {
namespace {

void record_other_refund(OrderChange& change, Money amount) {
  change.record<Order::RefundChanged>(Refund{.origin = Refund::Origin::manual,
                                             .status = Refund::Status::succeeded,
                                             .amount = amount,
                                             .at = change.now()});
}

// The operator's verdict is accepted only while no request is open. A request that the gateway does
// not list had therefore been refused by then.
void fail_open_requests(OrderChange& change) {
  withdraw_waiting_refunds(change);
  for (Refund refund : std::vector<Refund>{change.payment().refunds}) {
    if (refund.status != Refund::Status::requested) continue;
    refund.status = Refund::Status::failed;
    refund.failure = "paid_in_another_way";
    change.record<Order::RefundChanged>(std::move(refund));
  }
}

}  // namespace

Order::Decision settle_owed_refund(const Order::State& order,
                                   const Order::OperatorSettled& verdict) {
  OrderChange change{order, verdict.payment, verdict.at};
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

std::optional<Money> other_refunds_to_note(const Order::State& order,
                                           const Order::Payment& payment) {
  // The sandbox keeps no records.
  const bool has_records =
      payment.terms.mode == PaymentMode::live || payment.terms.mode == PaymentMode::test;
  if (!payment.books || !has_records) return std::nullopt;
  const Money paid = other_refunds_of(order, payment);
  if (paid <= payment.books->noted_other_refunds.value_or(Money{})) return std::nullopt;
  return paid;
}

void observe_other_refunds(OrderChange& change, Money noted, bool are_refunds_listed) {
  if (!change.payment().books) return;
  const std::int64_t lost = noted.minor - other_refunds_of(change.order(), change.payment()).minor;
  if (lost > 0) {
    if (are_refunds_listed) fail_open_requests(change);
    const Money amount = std::min(Money{lost}, refundable(change.order(), change.payment()));
    if (amount != Money{}) record_other_refund(change, amount);
  }
  Books books = change.payment().books.value();
  if (noted <= books.noted_other_refunds.value_or(Money{})) return;
  books.noted_other_refunds = noted;
  change.record<Order::BooksChanged>(std::move(books));
}

}  // namespace usher
