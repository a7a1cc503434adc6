#include "actors/market/core/seller_rows.hpp"

#include "actors/market/domain/sales/billing.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "base/text.hpp"

namespace usher {

std::string document_prefix(const UserId& seller, const std::string& number) {
  return reference_prefix(seller.text + ' ' + folded(number));
}

void add_seller_rows(const OrderId& id, const Order::State& order, std::vector<ViewRow>& rows) {
  if (!order.counter() && !order.pay_later() && !(order.show && order.show->tax_rate)) return;
  const UserId& seller = order.show ? order.show->seller : *order.payee();
  // `tie` orders the rows of one millisecond.
  const auto add = [&](View view, TimeMs at, std::size_t index, const std::string& tie = {}) {
    ByteWriter key;
    key.text(seller.text).sorted_i64(at).text(tie).raw(raw_key(id));
    rows.push_back({view, key.u16(static_cast<std::uint16_t>(index)).take()});
  };
  if (awaits_document(order)) add(View::orders_to_bill, order.ended_at, 0);
  if (order.documents)
    for (const Document& each : *order.documents) {
      add(View::documents, each.issued_at, each.index, each.number);
      rows.push_back({View::orders_by_reference, document_prefix(seller, each.number) + id.hex()});
    }
  for (std::size_t i = 0; i < order.payments.size(); ++i) {
    const Order::Payment& payment = order.payments[i];
    if (payment.status != Order::PaymentStatus::unapplied) continue;
    add(View::counter_movements, payment.at, first_unapplied_movement + 2 * i);
    if (!payment.refunds.empty() && !is_applied(payment))
      add(View::counter_movements, payment.refunds.front().at,
          first_unapplied_movement + 2 * i + 1);
  }
  if (!order.counter()) return;
  add(View::counter_movements, order.ended_at, 0);
  const auto& refunds = order.captured_payment()->refunds;
  for (std::size_t i = 0; i < refunds.size(); ++i)
    if (refunds[i].member) add(View::counter_movements, refunds[i].at, i + 1);
}

}  // namespace usher
