// Tickets as a PDF with one A4 page each. Pango shapes the text and picks fonts for its script.
#pragma once

#include <string>
#include <utility>
#include <vector>

namespace usher {

struct PrintedTicket {
  std::string title;
  std::string code;
  std::vector<std::pair<std::string, std::string>> facts;  // label and value
};

// Takes tens of milliseconds: call it on a worker. Returns an empty string on failure.
[[nodiscard]] std::string ticket_pdf(const std::vector<PrintedTicket>& tickets);

}  // namespace usher
