#include "actors/market/invoices/printed_document.hpp"

#include <utility>

#include "actors/market/domain/price_text.hpp"
#include "actors/market/shows/local_time.hpp"

namespace usher {
namespace document_text {
namespace {

std::string party_text(const Party& party) {
  std::string text = party.name;
  const auto add = [&text](const std::string& line) { text += (text.empty() ? "" : "\n") + line; };
  if (!party.address.empty()) add(party.address);
  if (!party.tax_id.empty()) add("Tax number: " + party.tax_id);
  return text;
}

std::string payment_text(const Document& document) {
  const char* way = "online";
  if (document.tender) way = document.tender == Tender::cash ? "in cash" : "at the card terminal";
  return local_date_text(document.paid_at, document.time_zone) + ", " + way;
}

}  // namespace
}  // namespace document_text

PrintedDocument printed(const Document& document, const Currency& currency) {
  using namespace document_text;
  const bool is_credit = document.is_credit_note();
  const auto amount = [&](std::int64_t minor) {
    return amount_with_currency({is_credit ? -minor : minor}, currency);
  };
  PrintedDocument page{.title = (is_credit ? "Credit note " : "Invoice ") + document.number,
                       .created_at = offset_time_text(document.issued_at, "UTC"),
                       .seller = party_text(document.seller),
                       .buyer = party_text(document.buyer),
                       .note = document.note};
  if (document.is_test)
    page.facts.emplace_back("Test", "This was a test sale. No real money was paid.");
  page.facts.emplace_back("Date", local_date_text(document.issued_at, document.time_zone));
  if (!document.corrects.empty())
    page.facts.emplace_back("Corrects", "Invoice " + document.corrects);
  page.facts.emplace_back("Order", document.order.hex());
  page.facts.emplace_back("Admission to", document.supply);
  if (document.index == 0) page.facts.emplace_back("Paid", payment_text(document));

  const std::string tax = "Tax " + tax_rate_text(document.tax_rate) + '%';
  page.header = {"Ticket", "Net", tax, "Total"};
  for (const DocumentLine& line : document.lines) {
    std::string text = "1 × " + line.text;
    if (line.parts.discount != Money{})
      text += "\nAfter a discount of " + amount(line.parts.discount.minor);
    if (line.parts.fee != Money{})
      text += "\nIncludes a booking fee of " + amount(line.parts.fee.minor);
    page.rows.push_back({std::move(text), amount(line.gross.minor - line.parts.tax.minor),
                         amount(line.parts.tax.minor), amount(line.gross.minor)});
  }
  page.total = {is_credit ? "Total credited" : "Total",
                amount(document.gross().minor - document.tax().minor), amount(document.tax().minor),
                amount(document.gross().minor)};
  return page;
}

}  // namespace usher
