// An invoice or a credit note as a PDF. Its table continues on further pages.
#pragma once

#include <array>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "actors/market/language/language.hpp"
#include "actors/market/mail/printing/ticket_pdf.hpp"

namespace usher {

struct PrintedDocument {
  using TableRow = std::array<std::string, 4>;  // a text and three amounts

  std::string title;
  std::string created_at;  // in ISO 8601, so that each download has the same bytes
  std::string seller;
  std::string buyer;
  std::string note;
  std::vector<std::pair<std::string, std::string>> facts = {};  // label and value
  TableRow header = {};
  std::vector<TableRow> rows = {};
  TableRow total = {};
  Language language = {};
};

using Printout = std::variant<std::vector<PrintedTicket>, PrintedDocument>;

// Call it on a worker. It throws on failure.
[[nodiscard]] std::string document_pdf(const PrintedDocument& document);

}  // namespace usher
