// What a ticket costs after a discount, a booking fee and tax. All rounding of prices is here.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "actors/market/domain/money.hpp"

namespace usher {

// Tax rates are in thousandths of a percent, so 7% is 7,000.
inline constexpr std::uint64_t whole_tax_rate = 100'000;

// The prices that the shop's gateway can charge, apart from zero.
struct PriceGrid {
  std::int64_t step = 1;
  Money least = {1};
  Money most = {std::int64_t{1} << 53};
  bool operator==(const PriceGrid&) const = default;
};

struct SalesTax {
  std::uint64_t rate = 0;
  bool is_added = false;  // otherwise prices and fees include it
  bool operator==(const SalesTax&) const = default;
};

// For each ticket that is not free. It belongs to the seller, and is taxed like the ticket.
struct BookingFee {
  Money amount;
  bool is_added = true;  // otherwise the price includes it
  bool operator==(const BookingFee&) const = default;
};

struct Pricing {
  std::optional<SalesTax> tax = {};
  BookingFee fee = {};
  PriceGrid grid = {};

  // Added tax is rounded once for the order, unless each ticket must be on a coarser grid.
  [[nodiscard]] bool adds_tax_to_order() const { return tax && tax->is_added && grid.step == 1; }
};

// Off each ticket's price, before a fee or tax is added. At most one of the two is set.
struct Discount {
  std::uint64_t percent = 0;
  Money amount = {};
  PriceGrid grid = {};
  bool operator==(const Discount&) const = default;
};

// What a ticket's total includes, and by how much a discount has lowered it.
struct PriceParts {
  Money discount = {};
  Money fee = {};
  Money tax = {};
  bool operator==(const PriceParts&) const = default;
};

struct PricedTicket {
  Money total;       // if it is ordered alone
  PriceParts parts;  // without the tax, which is rounded for the whole order
  Money net;         // the total before any tax is added
};

// A ticket is free if its discount leaves less than the gateway can charge.
[[nodiscard]] PricedTicket price_ticket(Money price, const Pricing& pricing,
                                        const Discount& discount = {});
// The tax that `gross` includes, rounded half up.
[[nodiscard]] Money tax_in(Money gross, std::uint64_t rate);
// amount * part / whole for numbers that are not negative, rounded half up. Zero if `whole` is.
[[nodiscard]] std::int64_t rounded_share(std::int64_t amount, std::int64_t part,
                                         std::int64_t whole);
// In percent, as the shortest decimal: "7", "8.875".
[[nodiscard]] std::string tax_rate_text(std::uint64_t rate);

}  // namespace usher
