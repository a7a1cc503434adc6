#include "actors/market/invoices/printed_document.hpp"

#include <algorithm>
#include <format>
#include <utility>

#include "actors/market/domain/sales/order_number.hpp"
#include "actors/market/shows/local_time.hpp"

namespace usher {
namespace document_text {
namespace {

std::string party_text(const Party& party, const Language& language) {
  std::string text = party.name;
  const auto add = [&text](const std::string& line) { text += (text.empty() ? "" : "\n") + line; };
  if (!party.address.empty()) add(party.address);
  if (party.country) add(language.country(*party.country));
  if (!party.tax_id.empty()) add(language.say("Tax number: {text}", {{"text", party.tax_id}}));
  return text;
}

// A document stores a seat only as a part of its line, "Title (Stalls, row A, seat 5)", and the
// order may have moved to other seats since then.
std::string line_text(const std::string& stored, const Language& language) {
  constexpr std::string_view row_label = "row ", seat_label = ", seat ";
  const auto seat_at = stored.rfind(seat_label);
  if (seat_at == std::string::npos) return stored;
  std::size_t row_at = 0;
  for (const std::string_view start : {"(row ", ", row "})
    if (const auto at = stored.rfind(start, seat_at); at < seat_at && at + start.size() < seat_at)
      row_at = std::max(row_at, at + start.size() - row_label.size());
  if (row_at == 0) return stored;
  const std::string row = stored.substr(0, seat_at).substr(row_at + row_label.size());
  const Phrase line = phrase("{0}row {1}, seat {2}", stored.substr(0, row_at), row,
                             stored.substr(seat_at + seat_label.size()));
  return language.text_of(line).value_or(stored);
}

// A document stores its show as "Title, Mon 14 Jun 2027, 19:30 (Europe/Berlin), Place".
std::string supply_in(const std::string& stored, const Language& language) {
  constexpr std::size_t time_size = std::string_view{"Mon 14 Jun 2027, 19:30"}.size();
  if (language.tag().empty()) return stored;
  for (auto zone = stored.find(" (", time_size); zone != std::string::npos;
       zone = stored.find(" (", zone + 1)) {
    const auto time = wall_clock_in(std::string_view{stored}.substr(zone - time_size, time_size));
    if (const auto end = stored.find(')', zone); time && end != std::string::npos)
      return stored.substr(0, zone - time_size) + language.time(*time, "UTC") +
             stored.substr(end + 1);
  }
  return stored;
}

std::string payment_text(const Document& document, const Language& language) {
  std::string way = language.say("online");
  if (document.tender) way = language.say("at the card terminal");
  if (document.tender == Tender::cash) way = language.say("in cash");
  if (document.tender == Tender::transfer) way = language.say("by bank transfer");
  return language.date(document.paid_at, document.time_zone) + ", " + way;
}

// Rounding may give such lines different amounts of tax.
bool reads_as(const DocumentLine& a, const DocumentLine& b) {
  return a.text == b.text && a.gross == b.gross && a.extra == b.extra &&
         a.parts.fee == b.parts.fee && a.parts.discount == b.parts.discount;
}

void add_how_to_pay(const Document& document, const PaymentDue& due, PrintedDocument& page) {
  const Language& language = page.language;
  page.facts.emplace_back(language.say("Pay by"), language.date(due.pay_by, document.time_zone));
  if (!due.bank) return;
  page.facts.emplace_back(language.say("Account holder"), due.bank->holder);
  page.facts.emplace_back("IBAN", in_groups_of_four(due.bank->iban));
  if (!due.bank->bic.empty()) page.facts.emplace_back("BIC", due.bank->bic);
  page.facts.emplace_back(language.say("Payment reference"),
                          in_groups_of_four(payment_reference(document.order)));
}

}  // namespace
}  // namespace document_text

PrintedDocument printed(const Document& document, const Currency& currency,
                        const Language& language) {
  using namespace document_text;
  const auto say = [&](const char* message, const std::string& text = {}) {
    return language.say(message, {{"text", text}});
  };
  const bool is_credit = document.is_credit_note();
  const auto amount = [&](std::int64_t minor) {
    return language.amount({is_credit ? -minor : minor}, currency);
  };
  PrintedDocument page{.title = is_credit ? say("Credit note {text}", document.number)
                                          : say("Invoice {text}", document.number),
                       .created_at = offset_time_text(document.issued_at, "UTC"),
                       .seller = party_text(document.seller, language),
                       .buyer = party_text(document.buyer, language),
                       .note = document.note,
                       .language = language};
  if (document.is_test)
    page.facts.emplace_back(say("Test"), say("This was a test sale. No real money was paid."));
  page.facts.emplace_back(say("Date"), language.date(document.issued_at, document.time_zone));
  if (!document.corrects.empty())
    page.facts.emplace_back(document.is_replacement ? say("Replaces") : say("Corrects"),
                            say("Invoice {text}", document.corrects));
  page.facts.emplace_back(
      say("Order"), document.due ? OrderNumber::of(document.order).text() : document.order.hex());
  page.facts.emplace_back(say("Admission to"), supply_in(document.supply, language));
  if (document.is_invoice() && document.due) add_how_to_pay(document, *document.due, page);
  if (document.is_invoice() && !document.due)
    page.facts.emplace_back(say("Paid"), payment_text(document, language));

  const auto rate_text = [&](const std::optional<std::uint64_t>& rate) {
    return rate ? say("Tax {text}%", tax_rate_text(*rate)) : say("Donation, without tax");
  };
  const auto rates = document.sums_by_rate();
  const bool has_one_rate = rates.size() == 1 && rates.front().rate;
  const bool has_extras = std::ranges::any_of(
      document.lines, [](const DocumentLine& line) { return line.extra.has_value(); });
  page.header = {has_extras ? say("Item") : say("Ticket"), say("Net"),
                 has_one_rate ? rate_text(rates.front().rate) : say("Tax"), say("Total")};
  for (auto next = document.lines.begin(); next != document.lines.end();) {
    const DocumentLine& line = *next++;
    std::int64_t count = 1;  // an invoice to be paid has one row for equal lines
    std::int64_t tax = line.parts.tax.minor;
    for (; document.due && next != document.lines.end() && reads_as(*next, line); ++next, ++count)
      tax += next->parts.tax.minor;
    std::string text = std::format("{} × {}", count, line_text(line.text, language));
    if (!has_one_rate) text += '\n' + rate_text(document.tax_rate_of(line));
    if (line.parts.discount != Money{})
      text += '\n' + say("After a discount of {text}", amount(count * line.parts.discount.minor));
    if (line.parts.fee != Money{})
      text += '\n' + say("Includes a booking fee of {text}", amount(count * line.parts.fee.minor));
    const std::int64_t gross = count * line.gross.minor;
    page.rows.push_back({std::move(text), amount(gross - tax), amount(tax), amount(gross)});
  }
  if (rates.size() > 1)
    for (const RateSum& sum : rates)
      page.rows.push_back({say("Subtotal: {text}", rate_text(sum.rate)),
                           amount(sum.gross.minor - sum.tax.minor), amount(sum.tax.minor),
                           amount(sum.gross.minor)});
  page.total = {is_credit ? say("Total credited") : say("Total"),
                amount(document.gross().minor - document.tax().minor), amount(document.tax().minor),
                amount(document.gross().minor)};
  return page;
}

}  // namespace usher
