#include "http/invoices/invoice_view.hpp"

#include <algorithm>

#include "actors/market/shows/local_time.hpp"
#include "base/byte_order_mark.hpp"
#include "http/front/json.hpp"
#include "http/sales/sale_view.hpp"
#include "http/shows/sales_csv.hpp"

namespace usher::http {
namespace invoice_view {
namespace {

std::string_view kind_of(const DocumentSummary& document) {
  return document.gross < Money{} ? "credit_note" : "invoice";
}

void write_amounts(JsonWriter& json, std::optional<std::uint64_t> rate, Money gross, Money tax,
                   const Currency& currency) {
  json.key("taxRate").raw(rate ? tax_rate_text(*rate) : "null");
  write_money(json, "net", {gross.minor - tax.minor}, currency);
  write_money(json, "tax", tax, currency);
  write_money(json, "total", gross, currency);
}

}  // namespace
}  // namespace invoice_view

void write_document(JsonWriter& json, const RatedDocument& rated, const Currency& currency) {
  const auto& [document, rates] = rated;
  json.begin_object()
      .field("number", document.number)
      .field("kind", invoice_view::kind_of(document));
  json.field("orderId", document.order.hex()).field("issuedAt", iso_time(document.issued_at));
  if (!document.corrects.empty()) json.field("corrects", document.corrects);
  json.field("buyerName", document.buyer).field("test", document.is_test);
  invoice_view::write_amounts(json, document.tax_rate, document.gross, document.tax, currency);
  if (std::ranges::count(rates, rated.summary.tax_rate, &RateSum::rate) != std::ssize(rates))
    json.key("rates").array(rates, [&](JsonWriter& out, const RateSum& sum) {
      invoice_view::write_amounts(out.begin_object(), sum.rate, sum.gross, sum.tax, currency);
      out.end_object();
    });
  json.field("url", "/api/orders/" + document.order.hex() + "/invoices/" +
                        std::to_string(document.index + 1) + "/pdf");
  json.end_object();
}

std::string invoice_details_json(const Invoicer::Details& details,
                                 const std::optional<std::string>& zone) {
  return json_of([&](JsonWriter& json) {
    json.begin_object().field("name", details.party.name).field("address", details.party.address);
    json.field("taxId", details.party.tax_id).field("prefix", details.prefix);
    if (details.party.country) json.field("country", *details.party.country);
    if (zone) json.field("effectiveTimeZone", *zone);
    json.field("note", details.note).field("timeZone", details.time_zone).end_object();
  });
}

DocumentsCsv::DocumentsCsv(const Currency& currency, char separator, std::string time_zone)
    : currency_(currency),
      separator_(separator),
      time_zone_(std::move(time_zone)),
      text_(utf8_bom) {
  append_csv_line(text_, separator_,
                  {"number", "kind", "date", "order", "corrects", "buyer name", "tax rate", "net",
                   "tax", "total", "currency", "test"});
}

void DocumentsCsv::add(const RatedDocument& rated) {
  const DocumentSummary& document = rated.summary;
  const auto amount = [&](Money money) { return spreadsheet_amount(money, currency_, separator_); };
  for (const RateSum& sum : rated.rates)
    append_csv_line(
        text_, separator_,
        {spreadsheet_text(document.number), invoice_view::kind_of(document),
         local_date_text(document.issued_at, time_zone_), spreadsheet_text(document.order.hex()),
         spreadsheet_text(document.corrects), spreadsheet_text(document.buyer),
         spreadsheet_rate(sum.rate, separator_), amount({sum.gross.minor - sum.tax.minor}),
         amount(sum.tax), amount(sum.gross), currency_.code, document.is_test ? "yes" : "no"});
}

void TaxReport::add(const RatedDocument& rated) {
  const DocumentSummary& document = rated.summary;
  for (const RateSum& part : rated.rates) {
    if (!part.rate) {
      add_bounded(donations_[document.is_test], part.gross);
      continue;
    }
    Sums& sums = sums_[{document.is_test, *part.rate}];
    ++(document.gross < Money{} ? sums.credit_notes : sums.invoices);
    add_bounded(sums.gross, part.gross);
    add_bounded(sums.tax, part.tax);
  }
}

void TaxReport::write(JsonWriter& json, const Currency& currency) const {
  for (const bool is_test : {false, true}) {
    json.key(is_test ? "test" : "live").begin_array();
    for (const auto& [key, sums] : sums_) {
      if (key.first != is_test) continue;
      invoice_view::write_amounts(json.begin_object(), key.second, sums.gross, sums.tax, currency);
      json.field("invoices", sums.invoices).field("creditNotes", sums.credit_notes).end_object();
    }
    json.end_array();
  }
  if (donations_.empty()) return;
  json.key("donations").begin_object();
  for (const bool is_test : {false, true})
    write_money(json, is_test ? "test" : "live",
                donations_.contains(is_test) ? donations_.at(is_test) : Money{}, currency);
  json.end_object();
}

}  // namespace usher::http
