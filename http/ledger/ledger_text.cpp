#include "http/ledger/ledger_text.hpp"

#include <utility>

#include "actors/market/domain/price_text.hpp"
#include "actors/market/domain/shows/show_ids.hpp"
#include "actors/market/shows/local_time.hpp"
#include "base/hex.hpp"
#include "http/front/json.hpp"
#include "http/ledger/ledger_view.hpp"
#include "http/shows/sales_csv.hpp"

namespace usher::http {
namespace ledger_text {
namespace {

struct AccountPlace {
  std::string_view parent;
  const std::string* party = nullptr;
};

AccountPlace place_in(const ExportedEntry& entry, LedgerAccount account, LedgerScope scope) {
  using enum LedgerAccount;
  if (scope == LedgerScope::venue && (account == takings || account == counter_takings))
    return {"income", &entry.payee};
  switch (account) {
    case charges:
    case refunds:
    case disputes:
    case transfers:
    case gateway_fees:
    case bank_payouts:
    case foreign_money:
    case other_changes:
      return {"assets:gateway"};
    case unclassified:
      return {"assets", &entry.reference};
    case basket_payments:
    case basket_refunds:
      return {"assets:clearing"};
    case other_refunds:
    case disputed:
    case bank:
      return {"assets"};
    case receivable:
    case counter_sales:
    case counter_refunds:
    case open_invoices:
      return {"assets", &entry.payee};
    case owed:
      return {"liabilities", &entry.buyer};
    case held:
    case payable:
    case takings:
    case counter_owed:
    case counter_takings:
    case sales_tax:
    case gift_cards:
      return {"liabilities", &entry.payee};
    case cover:
    case other_services:
      return {"liabilities"};
    case commission:
      return {"income"};
    case tax_in_sales:
    case unpaid_sales:
      return {"income", &entry.payee};
    case gateway_costs:
      break;
  }
  return {"expenses"};
}

// A user id may be any text, so it is percent-encoded. "test:liabilities:held:ada%20b"
std::string account_path(const ExportedEntry& entry, LedgerAccount account, LedgerScope scope) {
  const AccountPlace place = place_in(entry, account, scope);
  std::string path = entry.mode == "live" ? "" : entry.mode + ':';
  path.append(place.parent).append(":").append(usher::name_of(account));
  if (place.party && !place.party->empty()) path.append(":").append(percent_encoded(*place.party));
  return path;
}

}  // namespace
}  // namespace ledger_text

ExportedEntry exported_entry(const LedgerLine& line) {
  const Entry& entry = line.entry;
  const auto& source = entry.source;
  return {.at = iso_time(entry.at),
          .mode = std::string{mode_name(entry.mode)},
          .cause = std::string{usher::name_of(line.cause)},
          .order = line.order ? line.order->hex() : "",
          .payment = source ? source->payment.hex() : "",
          .show = source && source->is_for_show ? show_of(source->ticket).hex() : "",
          .buyer = line.buyer.text,
          .payee = entry.payee.text,
          .reference = line.reference,
          .postings = entry.postings};
}

std::string_view LedgerText::header() const {
  // Without the first directive, hledger could read 1.000 KWD as a thousand dinars. Its reports
  // need the types of the accounts.
  if (format_ == Format::hledger)
    return "decimal-mark .\n\n"
           "account assets  ; type:A\n"
           "account liabilities  ; type:L\n"
           "account income  ; type:R\n"
           "account expenses  ; type:X\n"
           "account test:assets  ; type:A\n"
           "account test:liabilities  ; type:L\n"
           "account test:income  ; type:R\n"
           "account test:expenses  ; type:X\n"
           "account sandbox:assets  ; type:A\n"
           "account sandbox:liabilities  ; type:L\n"
           "account sandbox:income  ; type:R\n"
           "account sandbox:expenses  ; type:X\n";
  return "entry,time,mode,cause,account,amount,currency,order,payment,show,buyer,payee,reference\n";
}

std::string LedgerText::lines_of(const ExportedEntry& entry) {
  const bool is_opening = entry.cause == usher::name_of(EntryCause::opening);
  if (entry.postings.empty() || (is_opening && !opened_.insert(entry.payment).second)) return {};
  ++count_;
  return format_ == Format::csv ? csv_rows(entry) : transaction(entry);
}

std::string LedgerText::time_of(const ExportedEntry& entry) const {
  if (zone_ == "UTC") return entry.at;
  const auto time = parse_local_time(entry.at.substr(0, entry.at.find('.')), "UTC");
  return time ? offset_time_text(*time, zone_) : entry.at;
}

std::string LedgerText::csv_rows(const ExportedEntry& entry) const {
  const std::string before =
      std::to_string(count_) + ',' + time_of(entry) + ',' + entry.mode + ',' + entry.cause + ',';
  std::string after = ',' + std::string{currency_.code};
  for (const std::string* text :
       {&entry.order, &entry.payment, &entry.show, &entry.buyer, &entry.payee, &entry.reference})
    after.append(",").append(spreadsheet_text(*text));
  std::string rows;
  for (const Posting& posting : entry.postings) {
    rows.append(before)
        .append(ledger_text::account_path(entry, posting.account, scope_))
        .append(",");
    rows.append(price_text(posting.amount, currency_)).append(after).append("\n");
  }
  return rows;
}

std::string LedgerText::transaction(const ExportedEntry& entry) const {
  const std::string at = time_of(entry);
  std::string text = '\n' + at.substr(0, at.find('T')) + ' ' + entry.cause;
  text.append("  ; time:").append(at);
  const auto add_tag = [&text](std::string_view name, const std::string& value) {
    if (!value.empty()) text.append(", ").append(name).append(":").append(percent_encoded(value));
  };
  add_tag("order", entry.order);
  add_tag("payment", entry.payment);
  add_tag("show", entry.show);
  add_tag("buyer", entry.buyer);
  add_tag("payee_id", entry.payee);  // hledger has a tag "payee" of its own
  add_tag("reference", entry.reference);
  for (const Posting& posting : entry.postings) {
    text.append("\n    ")
        .append(ledger_text::account_path(entry, posting.account, scope_))
        .append("  ");
    text.append(amount_with_currency(posting.amount, currency_));
  }
  return text + '\n';
}

}  // namespace usher::http
