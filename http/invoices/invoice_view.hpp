// Invoices and credit notes as JSON and CSV, and the tax that they add up to.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "actors/market/invoices/invoicers.hpp"
#include "base/json_writer.hpp"

namespace usher::http {

void write_document(JsonWriter& json, const RatedDocument& document, const Currency& currency);
[[nodiscard]] std::string invoice_details_json(const Invoicer::Details& details,
                                               const std::optional<std::string>& zone);

class DocumentsCsv {
 public:
  DocumentsCsv(const Currency& currency, char separator, std::string time_zone);

  void add(const RatedDocument& document);
  [[nodiscard]] std::string take() { return std::move(text_); }

 private:
  Currency currency_;
  char separator_;
  std::string time_zone_;
  std::string text_;
};

class TaxReport {
 public:
  void add(const RatedDocument& document);
  // The fields `live` and `test`, each with one row for each rate, and any `donations`.
  void write(JsonWriter& json, const Currency& currency) const;

 private:
  struct Sums {
    std::uint64_t invoices = 0;
    std::uint64_t credit_notes = 0;
    Money gross;
    Money tax;
  };
  std::map<std::pair<bool, std::uint64_t>, Sums> sums_;  // by is_test and rate
  std::map<bool, Money> donations_;                      // by is_test
};

}  // namespace usher::http
