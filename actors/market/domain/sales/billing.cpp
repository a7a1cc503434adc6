#include "actors/market/domain/sales/billing.hpp"

#include <algorithm>

#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/domain/sales/position.hpp"

namespace usher {
namespace billing_rules {
namespace {

// The gateway may still refuse a refund that was requested, and clearing may still cover a loss.
bool is_changing(const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  return payment && !order.is_called_off &&
         (order.awaits_clearing() || has_refund_in(*payment, Refund::Status::requested));
}

Party party_of(const Contact& contact) {
  return {contact.name, contact.address, contact.tax_id, contact.country};
}

// What the documents should add up to for each line.
std::vector<Money> due_by_line(const Order::State& order) {
  if (order.captured_payment()) return kept_by_line(order);
  std::vector<Money> due;
  for (const OrderedSeat& seat : order.show.value().seats)
    due.push_back(order.has_ended() ? Money{} : seat.price);
  return due;
}

// The tax was stored with the line, so a refund of all of it returns exactly that.
void add_differences(const Order::State& order, const std::vector<Money>& due, Document& document) {
  const auto items = order.items();
  for (std::size_t i = 0; i < due.size(); ++i) {
    const OrderedSeat& seat = order.show.value().seats[i];
    const PriceParts parts = seat.parts.value_or(PriceParts{});
    DocumentLine line{i, items[i].title, due[i], {}, seat.extra};
    if (document.is_replacement && due[i] == seat.price) line.parts = parts;
    line.parts.tax = {rounded_share(parts.tax.minor, due[i].minor, seat.price.minor)};
    for (const Document& earlier : order.documents.value())
      for (const DocumentLine& each : earlier.lines) {
        if (each.position != i) continue;
        line.gross.minor -= each.gross.minor;
        line.parts.tax.minor -= each.parts.tax.minor;
      }
    if (line.gross != Money{}) document.lines.push_back(std::move(line));
  }
}

// A new invoice follows a credit note for all that the former one has left.
void correct_invoice(const Order::State& order, Document& document) {
  const Document& invoice = *latest_invoice(order);
  document.index = order.documents.value().size();
  document.corrects = invoice.number;
  document.supply = invoice.supply;
  const bool is_credited = invoiced_total(order) == Money{};
  if (order.needs_new_invoice && is_credited)
    document.is_replacement = true;
  else
    document.buyer = invoice.buyer;
  const bool credits_all = order.needs_new_invoice && !is_credited;
  add_differences(order, credits_all ? std::vector<Money>(order.lines()) : due_by_line(order),
                  document);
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

std::vector<RateSum> Document::sums_by_rate() const {
  std::vector<RateSum> sums;
  for (const DocumentLine& line : lines) {
    const auto rate = tax_rate_of(line);
    const auto known = std::ranges::find(sums, rate, &RateSum::rate);
    RateSum& sum = known == sums.end() ? sums.emplace_back(RateSum{rate, {}, {}}) : *known;
    sum.gross.minor += line.gross.minor;
    sum.tax.minor += line.parts.tax.minor;
  }
  return sums;
}

bool is_misaddressed(const Document& invoice, const Contact& contact) {
  return !contact.address.empty() && invoice.buyer != billing_rules::party_of(contact);
}

const Document* latest_invoice(const Order::State& order) {
  const Document* latest = nullptr;
  if (order.documents)
    for (const Document& each : *order.documents)
      if (each.is_invoice()) latest = &each;
  return latest;
}

Money invoiced_total(const Order::State& order) {
  Money sum;
  if (order.documents)
    for (const Document& each : *order.documents) sum.minor += each.gross().minor;
  return sum;
}

bool awaits_document(const Order::State& order) {
  if (!order.show || !order.show->tax_rate || order.is_free()) return false;
  if (!order.documents)
    return order.captured_payment() ||
           (!order.has_ended() && order.pay_later() && order.pay_later()->wants_invoice);
  if (billing_rules::is_changing(order)) return false;
  Money due;
  for (const Money line : billing_rules::due_by_line(order)) due.minor += line.minor;
  return due != invoiced_total(order) || (order.needs_new_invoice && due != Money{});
}

std::optional<Document> next_document(const OrderId& id, const Order::State& order) {
  if (!awaits_document(order)) return std::nullopt;
  const OrderedShow& show = order.show.value();
  Document document{.order = id, .tax_rate = show.tax_rate.value()};
  if (const Order::Payment* payment = order.captured_payment()) {
    document.paid_at = order.ended_at;
    document.is_test = payment->is_test();
    document.tender = counter_tender(*payment);
  } else {
    document.is_test = books_of(show.pay_later.value().mode) != PaymentMode::live;
    document.due = PaymentDue{order.deadline, show.pay_later.value().bank};
  }
  if (order.contact) document.buyer = billing_rules::party_of(*order.contact);
  if (order.documents) {
    billing_rules::correct_invoice(order, document);
    return document;
  }
  const auto items = order.items();
  for (std::size_t i = 0; i < items.size(); ++i)
    document.lines.push_back({i, items[i].title, items[i].price,
                              show.seats[i].parts.value_or(PriceParts{}), show.seats[i].extra});
  return document;
}

}  // namespace usher
