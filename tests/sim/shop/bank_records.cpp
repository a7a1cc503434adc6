// What the bank keeps about payments, and lists for a reconciliation.
#include <algorithm>

#include "tests/sim/shop/bank.hpp"

namespace usher::sim::shop {
namespace {

// As in Stripe's metadata, only a part of the books is kept.
PaymentOrigin origin_of(const Order::GatewayCall& call) {
  const Order::Payment& payment = call.payment;
  PaymentOrigin origin{call.order, call.buyer, call.buyer_address.value_or(""), call.title};
  origin.destination = payment.terms.destination;
  origin.fee = payment.terms.fee;
  origin.books.payee = payment.books.value().payee;
  if (payment.books->hold) origin.books.hold = PayoutHold{payment.books->hold->delay_ms};
  origin.resale = call.resale;
  return origin;
}

}  // namespace

GatewayReport Bank::execute_with_metadata(const Order::GatewayCall& call) {
  if (call.endpoint == GatewayEndpoint::create_intent)
    metadata_.try_emplace(call.payment.id, Metadata{origin_of(call), now_()});
  GatewayReport report = ModelGateway::execute(call);
  PaymentOrigin& noted = metadata_.at(call.payment.id).origin;
  if (call.endpoint == GatewayEndpoint::note_other_refunds && call.amount > noted.other_refunds) {
    noted.other_refunds = call.amount;
    noted.other_lines = call.purpose.lines;
  }
  if (call.endpoint == GatewayEndpoint::list_refunds && noted.other_refunds != Money{}) {
    auto& listed = std::get<RefundsReport>(report);
    listed.other_refunds = noted.other_refunds;
    listed.other_lines = noted.other_lines;
  }
  return report;
}

void Bank::add_records(const Entry& entry, std::vector<GatewayRecord>& records) const {
  using Kind = GatewayRecord::Kind;
  const Metadata& metadata = metadata_.at(entry.payment);
  GatewayRecord record{.kind = Kind::intent,
                       .id = entry.intent.id,
                       .amount = entry.intent.amount,
                       .payment = entry.payment,
                       .is_payable = !entry.is_final(),
                       .at = metadata.created_at,
                       .origin = metadata.origin,
                       .is_unused = !entry.confirmation};
  records.push_back(record);
  const std::string& charge = entry.intent.charge;
  if (charge.empty()) return;
  const std::string& destination = entry.terms.destination;
  record.kind = Kind::charge;
  record.id = charge;
  record.is_paid = true;
  record.fee = destination.empty() ? Money{} : entry.terms.fee;
  record.at = captured_at.at(entry.payment);
  record.origin->intent = entry.intent.id;
  records.push_back(record);
  for (const RefundReport& refund : entry.refunds)
    records.push_back({.kind = Kind::refund,
                       .id = refund.reference,
                       .amount = refund.amount,
                       .charge = charge,
                       .refund = refund.id,
                       .refund_status = refund.status});
  for (const Dispute& dispute : entry.disputes)
    records.push_back({.kind = Kind::dispute,
                       .id = dispute.reference,
                       .amount = dispute.amount,
                       .charge = charge,
                       .dispute_status = dispute.status,
                       .answer_by = dispute.answer_by.as_optional(),
                       .reason = dispute.reason});
  if (entry.is_under_appeal) {
    records.back().dispute_status = Dispute::Status::open;
    records.back().is_appeal = true;
  }
  if (destination.empty()) return;
  records.push_back({.kind = Kind::transfer,
                     .id = "tr_" + charge,
                     .amount = entry.reversed,
                     .charge = charge,
                     .destination = destination});
}

// Everything is on one page, whatever its age.
AdminResult<GatewayPage> Bank::list(GatewayRecord::Kind kind, TimeMs, const std::string&) {
  if (draw_fault() == Fault::reply_lost) return std::unexpected{AdminFailure{"the reply was lost"}};
  GatewayPage page;
  for (const auto& [payment, entry] : ledger) add_records(entry, page.records);
  for (const GatewayPayout& payout : payouts)
    page.records.push_back(
        {.kind = GatewayRecord::Kind::transfer, .id = payout.transfer.reference, .payout = payout});
  std::erase_if(page.records, [kind](const GatewayRecord& each) { return each.kind != kind; });
  return page;
}

}  // namespace usher::sim::shop
