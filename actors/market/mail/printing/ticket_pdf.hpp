// Tickets as a PDF with one A4 page each.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "actors/market/domain/identity/identity.hpp"

namespace usher {

struct PrintedTicket {
  struct Fact {
    std::string label;
    std::string value;
  };

  std::string title;
  std::string code;
  std::vector<Fact> facts;
  std::string note = {};
  std::shared_ptr<const Brand> brand = {};  // the same for all pages; may be null
  std::string day = {};                     // of its show, for the name of a file
  std::string seat = {};                    // likewise
  bool is_test = false;                     // its facts and its note say so
};

// Call it on a worker. It throws on failure.
[[nodiscard]] std::string ticket_pdf(const std::vector<PrintedTicket>& tickets);

}  // namespace usher
