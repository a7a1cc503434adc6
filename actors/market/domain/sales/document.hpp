// An invoice or a credit note. It has all that its PDF shows, and never changes once it is issued.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "actors/market/domain/extras.hpp"
#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/pricing.hpp"
#include "actors/market/domain/sales/bank_account.hpp"
#include "actors/market/domain/sales/books.hpp"

namespace usher {

struct Party {
  std::string name = {};
  std::string address = {};
  std::string tax_id = {};
  AddedField<std::string> country = {};  // as in Contact
  bool operator==(const Party&) const = default;
};

// Amounts that go back to the buyer are negative.
struct DocumentLine {
  std::uint64_t position = 0;  // of the line in its order
  std::string text;
  Money gross;
  PriceParts parts;
  AddedField<ExtraTerms> extra = {};
  bool operator==(const DocumentLine&) const = default;
};

struct RateSum {
  std::optional<std::uint64_t> rate;  // nullopt: donations, which are not taxed
  Money gross;
  Money tax;
};

// How to pay an invoice that was issued before the payment.
struct PaymentDue {
  TimeMs pay_by = 0;
  std::optional<BankAccount> bank = {};
  bool operator==(const PaymentDue&) const = default;
};

struct Document {
  OrderId order;
  std::uint64_t index = 0;  // among the order's documents; the first is the invoice for all of it
  std::vector<DocumentLine> lines = {};
  std::uint64_t tax_rate = 0;  // of tickets
  Party buyer = {};
  std::string corrects = {};  // the number of the latest invoice before it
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
  AddedField<PaymentDue> due = {};
  AddedField<bool> is_replacement = {};  // true or empty: the former invoice was credited whole
  bool operator==(const Document&) const = default;

  [[nodiscard]] bool is_invoice() const { return index == 0 || is_replacement; }
  [[nodiscard]] std::optional<std::uint64_t> tax_rate_of(const DocumentLine& line) const {
    return line.extra ? line.extra->tax_rate : tax_rate;
  }
  [[nodiscard]] std::vector<RateSum> sums_by_rate() const;  // in the order of the lines
  [[nodiscard]] Money gross() const;
  [[nodiscard]] Money tax() const;
  [[nodiscard]] bool is_credit_note() const { return gross() < Money{}; }
};

}  // namespace usher
