#include "actors/market/ledger/totals/ledger_lines.hpp"

#include <algorithm>
#include <array>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/log_batch.hpp"
#include "actors/market/domain/ledger/seller.hpp"
#include "actors/market/domain/ledger/treasury.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "actors/runtime/projections/stored_state.hpp"

namespace usher {
namespace ledger_lines {
namespace {

constexpr std::size_t part_records_max = 4'096;
constexpr std::size_t bytes_per_counted_record = log_batch_bytes_max / part_records_max;

std::optional<EntryCause> cause_of(const Record& record) {
  switch (static_cast<RecordType>(record.type)) {
    case RecordType::order_paid:
    case RecordType::order_refund_due:
    case RecordType::order_receipt_unapplied:
      return EntryCause::payment;
    case RecordType::order_refunded:
    case RecordType::order_refund_refused:
    case RecordType::order_refund_changed:
    case RecordType::order_ticket_returned:
      return EntryCause::refund;
    case RecordType::order_dispute_changed:
      return EntryCause::dispute;
    case RecordType::order_transfer_reversed:
      return EntryCause::reversal;
    case RecordType::order_ticket_resold:
      return EntryCause::resale;
    case RecordType::order_called_off:
      return EntryCause::cancellation;
    case RecordType::order_books_changed:
      return EntryCause::clearing;
    case RecordType::seller_transfer_changed:
      return EntryCause::payout;
    case RecordType::treasury_costs_changed:
      return EntryCause::costs;
    default:
      return std::nullopt;
  }
}

std::string reference_in(const Order::Event& event) {
  if (const auto* paid = std::get_if<Order::Paid>(&event)) return paid->charge;
  if (const auto* late = std::get_if<Order::RefundDue>(&event)) return late->charge;
  if (const auto* changed = std::get_if<Order::RefundChanged>(&event))
    return changed->refund.reference;
  if (const auto* changed = std::get_if<Order::DisputeChanged>(&event))
    return changed->dispute.reference;
  return {};
}

bool name_payee(const Journal& journal, ShardNumber shard, Entry& entry) {
  if (!entry.payee.text.empty()) return true;
  const auto ticket = stored_aggregate<Ticket>(journal, shard, entry.source.value().ticket);
  if (ticket && ticket->state) entry.payee = ticket->state->listing.owner;
  // An order that a restore has lost has no ticket, and its money is no sale.
  return ticket && (ticket->state || !entry.source.value().is_sale);
}

template <class A, class Kind>
std::optional<Kind> decoded_as(const Record& record) {
  auto event = decode_event<A>(record.type, record.schema, record.payload);
  auto* found = event ? std::get_if<Kind>(&*event) : nullptr;
  return found ? std::optional{std::move(*found)} : std::nullopt;
}

Answered<LedgerLine> line_of_document(const Journal& journal, const Record& record) {
  using enum LedgerAccount;
  const auto issued = decoded_as<Order, Order::DocumentIssued>(record);
  if (!issued) return failed_with(Failure::unavailable);
  const Document& document = issued->document;
  const auto stored = stored_aggregate<Order>(journal, record.shard, document.order);
  if (!stored || !stored->state) return failed_with(Failure::unavailable);
  const Order::State& order = *stored->state;
  const PaymentMode mode =
      order.pay_later() ? order.pay_later()->mode : order.captured_payment()->mode();
  Balances posted;
  posted.add(tax_in_sales, document.tax().minor);
  posted.add(sales_tax, -document.tax().minor);
  if (issued->is_unpaid) {
    posted.add(open_invoices, document.gross().minor);
    posted.add(unpaid_sales, -document.gross().minor);
  }
  return LedgerLine{
      {document.issued_at, books_of(mode), order.show.value().seller, {}, posted.postings()},
      EntryCause::invoice,
      document.order,
      issued->buyer,
      document.number};
}

// The payment of an open invoice.
std::optional<LedgerLine> line_of_settlement(const Order::Event& event, const LedgerLine& payment) {
  const auto* paid = std::get_if<Order::Paid>(&event);
  if (!paid || !paid->invoiced) return std::nullopt;
  LedgerLine line = payment;
  line.entry.source.reset();
  line.entry.postings = {{LedgerAccount::open_invoices, {-paid->invoiced->minor}},
                         {LedgerAccount::unpaid_sales, *paid->invoiced}};
  return line;
}

}  // namespace
}  // namespace ledger_lines

std::string_view name_of(EntryCause cause) {
  constexpr std::array names = {"opening",  "payment", "refund",       "dispute",
                                "reversal", "resale",  "cancellation", "clearing",
                                "payout",   "costs",   "invoice",      "bank"};
  static_assert(names.size() == static_cast<std::size_t>(last_of(EntryCause{})));
  return names.at(static_cast<std::size_t>(cause) - 1);
}

TimeMs time_in_books(const LedgerLine& line) {
  const bool is_of_a_day = line.cause == EntryCause::costs || line.cause == EntryCause::bank;
  return line.entry.at + (is_of_a_day ? 12 * 3'600'000 : 0);
}

Answered<RecordLines> lines_in(const Journal& journal, const Record& record, LedgerScope scope) {
  using ledger_lines::decoded_as;
  const bool is_for_venue = scope == LedgerScope::venue;
  if (is_for_venue && record.type == static_cast<std::uint16_t>(RecordType::order_document_issued))
    return ledger_lines::line_of_document(journal, record).transform([](LedgerLine line) {
      return RecordLines{std::nullopt, std::move(line)};
    });
  const auto cause = ledger_lines::cause_of(record);
  if (!cause) return RecordLines{};
  if (cause == EntryCause::payout) {
    const auto changed = decoded_as<Seller, Seller::TransferChanged>(record);
    if (!changed) return failed_with(Failure::unavailable);
    return RecordLines{LedgerLine{changed->entry, *cause, {}, {}, changed->transfer.reference}};
  }
  if (cause == EntryCause::costs) {
    const auto changed = decoded_as<Treasury, Treasury::CostsChanged>(record);
    if (!changed) return failed_with(Failure::unavailable);
    RecordLines lines;
    if (!changed->entry.postings.empty())
      lines.line = LedgerLine{changed->entry, *cause, {}, {}, changed->costs.category.value_or("")};
    if (is_for_venue && changed->payouts)
      lines.for_venue = LedgerLine{*changed->payouts, EntryCause::bank};
    return lines;
  }
  const auto event = decode_event<Order>(record.type, record.schema, record.payload);
  if (!event) return failed_with(Failure::unavailable);
  const Entry* entry = Order::entry_in(*event);
  if (!entry) return RecordLines{};
  const bool opens = entry->source.value().is_first && cause == EntryCause::clearing;
  LedgerLine line{*entry, opens ? EntryCause::opening : *cause, key_of<Order>(record.stream),
                  std::visit([](const auto& each) { return each.buyer; }, *event),
                  ledger_lines::reference_in(*event)};
  // An instalment has become a part of the sale.
  if (Balances{entry->postings}[LedgerAccount::counter_sales] < 0)
    line.cause = EntryCause::clearing;
  if (!ledger_lines::name_payee(journal, record.shard, line.entry))
    return failed_with(Failure::unavailable);
  auto settlement = is_for_venue ? ledger_lines::line_of_settlement(*event, line) : std::nullopt;
  return RecordLines{std::move(line), std::move(settlement)};
}

Answered<std::vector<LedgerLine>> opening_lines(const Journal& journal, ShardNumber shard,
                                                const OrderId& id) {
  const auto order = stored_aggregate<Order>(journal, shard, id);
  if (!order || !order->state) return failed_with(Failure::unavailable);
  std::vector<LedgerLine> lines;
  for (const Order::Payment& payment : order->state->payments) {
    if (payment.books || !payment.has_charge()) continue;
    lines.push_back({opening_entry(*order->state, payment), EntryCause::opening, id,
                     order->state->buyer, payment.detail});
    if (!ledger_lines::name_payee(journal, shard, lines.back().entry))
      return failed_with(Failure::unavailable);
  }
  return lines;
}

bool is_unbooked_charge(const Record& record, const std::optional<LedgerLine>& line) {
  return !line && ledger_lines::cause_of(record) == EntryCause::payment;
}

Answered<LedgerPart> read_ledger(const Journal& journal, ShardNumber shard, Offset from,
                                 LedgerScope scope) {
  const auto records = read_log_batch(journal, shard, from, ledger_lines::part_records_max);
  if (!records) return failed_with(Failure::unavailable);
  LedgerPart part;
  for (const Record& record : *records) {
    // A large record counts as several, so that a page's limit on records also bounds its bytes.
    part.records_read += 1 + record.payload.size() / ledger_lines::bytes_per_counted_record;
    auto found = lines_in(journal, record, scope);
    if (!found) return std::unexpected{found.error()};
    if (!is_unbooked_charge(record, found->line)) {
      if (found->line) part.lines.push_back(*std::move(found->line));
      if (found->for_venue) part.lines.push_back(*std::move(found->for_venue));
      continue;
    }
    const auto event = decode_event<Order>(record.type, record.schema, record.payload);
    const auto lines = opening_lines(journal, shard, key_of<Order>(record.stream).value());
    if (!lines || !event) return failed_with(Failure::unavailable);
    for (const LedgerLine& each : *lines)
      if (each.reference == ledger_lines::reference_in(*event)) part.lines.push_back(each);
  }
  for (LedgerLine& line : part.lines) line.entry.at = time_in_books(line);
  if (!records->empty() && records->back().offset + 1 < journal.shard_end(shard))
    part.next = records->back().offset + 1;
  return part;
}

}  // namespace usher
