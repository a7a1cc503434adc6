// A show's held and sold tickets as CSV for spreadsheets: UTF-8 with a byte order mark, and CRLF.
#pragma once

#include <string>
#include <string_view>

#include "actors/market/domain/shows/show.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/market.hpp"

namespace usher::http {

// Quotes the text. An apostrophe guards whatever a spreadsheet would run as a formula, even if it
// splits at the wrong separator, or would turn into a date or another number, such as 1-2 or 01.
[[nodiscard]] std::string spreadsheet_text(std::string_view text);

class SalesCsv {
 public:
  // With semicolons, prices have a decimal comma. The show must outlive this object.
  SalesCsv(const Show::State& show, const Currency& currency, char separator);

  // Skips a ticket that is free.
  void add(const TicketRow& ticket);
  [[nodiscard]] std::string take() { return std::move(text_); }

 private:
  void add_line(std::initializer_list<std::string_view> cells);

  const Show::State& show_;
  Currency currency_;
  char separator_;
  std::string text_;
};

}  // namespace usher::http
