#include "actors/market/domain/sales/billing.hpp"

#include <algorithm>

#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/domain/sales/position.hpp"

namespace usher {
namespace billing_rules {
namespace {

// The gateway may still refuse a refund that was requested, and clearing may still cover a loss.
bool is_changing(const Order::State& order, const Order::Payment& payment) {
  return !order.is_called_off &&
         (order.awaits_clearing() || has_refund_in(payment, Refund::Status::requested));
}

// The tax was stored with the line, so a refund of all of it returns exactly that.
void add_corrections(const Order::State& order, Document& document) {
  const std::vector<Money> kept = kept_by_line(order);
  const auto items = order.items();
  for (std::size_t i = 0; i < kept.size(); ++i) {
    const OrderedSeat& seat = order.show.value().seats[i];
    const std::int64_t tax = seat.parts.value_or(PriceParts{}).tax.minor;
    DocumentLine line{i, items[i].title, kept[i], {}};
    line.parts.tax = {rounded_share(tax, kept[i].minor, seat.price.minor)};
    for (const Document& earlier : order.documents.value())
      for (const DocumentLine& each : earlier.lines) {
        if (each.position != i) continue;
        line.gross.minor -= each.gross.minor;
        line.parts.tax.minor -= each.parts.tax.minor;
      }
    if (line.gross != Money{}) document.lines.push_back(std::move(line));
  }
}

}  // namespace
}  // namespace billing_rules

Money Document::gross() const {
  Money sum;
  for (const DocumentLine& line : lines) sum.minor += line.gross.minor;
  return sum;
}

Money Document::tax() const {
  Money sum;
  for (const DocumentLine& line : lines) sum.minor += line.parts.tax.minor;
  return sum;
}

bool awaits_document(const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment || !order.show || !order.show->tax_rate || order.is_free()) return false;
  if (!order.documents) return true;
  if (billing_rules::is_changing(order, *payment)) return false;
  std::int64_t difference = 0;
  for (const Money kept : kept_by_line(order)) difference += kept.minor;
  for (const Document& each : *order.documents) difference -= each.gross().minor;
  return difference != 0;
}

std::optional<Document> next_document(const OrderId& id, const Order::State& order) {
  if (!awaits_document(order)) return std::nullopt;
  const Order::Payment& payment = *order.captured_payment();
  const OrderedShow& show = order.show.value();
  Document document{.order = id,
                    .tax_rate = show.tax_rate.value(),
                    .paid_at = order.ended_at,
                    .is_test = payment.is_test()};
  if (const CounterSale* sale = payment.counter()) document.tender = sale->tender;
  if (order.documents) {
    const Document& first = order.documents->front();
    document.index = order.documents->size();
    document.buyer = first.buyer;
    document.corrects = first.number;
    document.supply = first.supply;
    billing_rules::add_corrections(order, document);
    return document;
  }
  if (const auto& buyer = order.contact)
    document.buyer = {buyer->name, buyer->address, buyer->tax_id};
  const auto items = order.items();
  for (std::size_t i = 0; i < items.size(); ++i)
    document.lines.push_back(
        {i, items[i].title, items[i].price, show.seats[i].parts.value_or(PriceParts{})});
  return document;
}

}  // namespace usher
