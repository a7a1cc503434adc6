// An invoice or a credit note. It has all that its PDF shows, and never changes once it is issued.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/pricing.hpp"
#include "actors/market/domain/sales/books.hpp"

namespace usher {

struct Party {
  std::string name = {};
  std::string address = {};
  std::string tax_id = {};
  bool operator==(const Party&) const = default;
};

// Amounts that go back to the buyer are negative.
struct DocumentLine {
  std::uint64_t position = 0;  // of the ticket in its order
  std::string text;
  Money gross;
  PriceParts parts;
  bool operator==(const DocumentLine&) const = default;
};

struct Document {
  OrderId order;
  std::uint64_t index = 0;  // among the order's documents; the first is the invoice for all of it
  std::vector<DocumentLine> lines = {};
  std::uint64_t tax_rate = 0;
  Party buyer = {};
  std::string corrects = {};  // the number of the first, in the later ones
  std::string supply = {};    // the show, with its date and place
  TimeMs paid_at = 0;
  std::optional<Tender> tender = {};  // nullopt: online
  bool is_test = false;
  // The invoicer sets the rest.
  std::string number = {};
  TimeMs issued_at = 0;
  Party seller = {};
  std::string note = {};
  std::string time_zone = {};
  bool operator==(const Document&) const = default;

  [[nodiscard]] Money gross() const;
  [[nodiscard]] Money tax() const;
  [[nodiscard]] bool is_credit_note() const { return gross() < Money{}; }
};

}  // namespace usher
