// The output of `usher ledger export`: CSV with one row for each posting, or an hledger journal.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "actors/market/ledger/totals/ledger_lines.hpp"

namespace usher::http {

// An entry as it comes from a data directory or from GET /api/admin/ledger/entries. What it does
// not have is empty.
struct ExportedEntry {
  std::string at;  // 2024-01-13T02:24:06.123Z
  std::string mode;
  std::string cause;
  std::string order = {};
  std::string payment = {};
  std::string show = {};
  std::string buyer = {};
  std::string payee = {};
  std::string reference = {};
  std::vector<Posting> postings = {};
};
[[nodiscard]] ExportedEntry exported_entry(const LedgerLine& line);

class LedgerText {
 public:
  enum class Format { csv, hledger };

  // In a venue's books, the takings are its income. Days are those of `zone`.
  LedgerText(Format format, const Currency& currency, LedgerScope scope = LedgerScope::ledger,
             std::string zone = "UTC")
      : format_(format), currency_(currency), scope_(scope), zone_(std::move(zone)) {}

  [[nodiscard]] std::string_view header() const;
  // Empty for an entry without postings, and for a payment's second opening entry. A running node
  // lists that if it opens the payment's books during the export.
  [[nodiscard]] std::string lines_of(const ExportedEntry& entry);

 private:
  [[nodiscard]] std::string time_of(const ExportedEntry& entry) const;
  [[nodiscard]] std::string csv_rows(const ExportedEntry& entry) const;
  [[nodiscard]] std::string transaction(const ExportedEntry& entry) const;

  Format format_;
  Currency currency_;
  LedgerScope scope_;
  std::string zone_;
  std::uint64_t count_ = 0;
  std::set<std::string> opened_;  // payments
};

}  // namespace usher::http
