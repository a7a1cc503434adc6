// What orders record about baskets and gift cards (docs/decisions/0081-baskets.md).
//
// A basket is an order without tickets that coordinates one attempt to pay. Its parts are other
// orders: those that it pays, and its sources, which give it value.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/money.hpp"
#include "actors/market/domain/sales/payment.hpp"

namespace usher {

// What an order keeps of the basket that pays it.
struct BasketPayment {
  static constexpr std::uint64_t exchanges_max = 5;

  OrderId basket;
  std::optional<Tender> counter = {};  // if the seller has the money, and not the shop
  TimeMs charged_at = 0;               // of the oldest charge behind it
  std::uint64_t exchanges = 0;         // that have led to this order
  bool is_season = false;              // it is a night of a season, or has replaced one
  bool operator==(const BasketPayment&) const = default;
};

// Value that a paid order gives to a basket: some of its tickets, or a part of a gift card.
struct Contribution {
  OrderId basket;
  Money amount;
  std::vector<TicketId> lines = {};
  Money fee = {};  // of the lines' value; the seller keeps it
  TimeMs at = 0;
  bool is_committed = false;  // otherwise it is prepared
  Money returned = {};        // by the basket, in total
  bool operator==(const Contribution&) const = default;

  [[nodiscard]] bool names(const TicketId& line) const {
    return std::ranges::contains(lines, line);
  }
};

// The total that has to go back between two orders.
struct ReturnTotal {
  OrderId order;
  Money amount;
  bool operator==(const ReturnTotal&) const = default;
};

// Why tickets are given up, which decides the show's terms for them.
enum class Surrender : std::uint8_t { exchange = 1, ticket_return, season_return };
constexpr Surrender last_of(Surrender) { return Surrender::season_return; }

struct SurrenderedTickets {
  OrderId order;
  UserId buyer;
  TimeMs link_at = 0;             // of a guest's link, when the request was checked
  std::vector<TicketId> tickets;  // empty: all that the order still has
  Surrender reason = Surrender::exchange;
  bool by_staff = false;  // then the show's deadline does not apply
  bool waives_fee = false;
  bool operator==(const SurrenderedTickets&) const = default;
};

struct BasketPart {
  // Persisted: never renumber.
  enum class Kind : std::uint8_t { order = 1, tickets, gift_card };

  Kind kind = Kind::order;
  OrderId order;
  Money amount;
  UserId buyer = {};                                   // of Kind::order
  std::optional<SurrenderedTickets> surrendered = {};  // of Kind::tickets
  std::uint64_t position = 0;                          // in its list of the request
  bool operator==(const BasketPart&) const = default;
};
constexpr BasketPart::Kind last_of(BasketPart::Kind) { return BasketPart::Kind::gift_card; }

struct Basket {
  static constexpr std::size_t orders_max = 30;
  static constexpr std::size_t gift_cards_max = 5;
  static constexpr DurationMs preparing_ms_max = 10'000;

  UserId seller;
  std::vector<BasketPart> parts;
  PaymentMode mode = PaymentMode::live;
  bool is_held = false;  // the shop holds its money for a payout
  BasketPayment for_orders = {};
  std::uint64_t tickets = 0;  // in the orders that it pays
  bool operator==(const Basket&) const = default;

  [[nodiscard]] Money sum_of(BasketPart::Kind kind) const;
  // What the sources leave of the orders' total, and what they give beyond it.
  [[nodiscard]] Money remainder() const;
  [[nodiscard]] Money excess() const;
};

// The value of a gift card is its order's total.
struct GiftCard {
  static constexpr std::size_t uses_max = 200;

  UserId seller;
  std::string code;  // as it is printed
  bool by_staff = false;
  bool operator==(const GiftCard&) const = default;
};

struct SeasonNight {
  SeasonId season;
  std::string name;
  Money total;
  std::vector<OrderId> nights;  // in the order of their shows' IDs, in which they are placed
  std::uint64_t position = 0;   // of this one
  bool operator==(const SeasonNight&) const = default;

  [[nodiscard]] bool is_last() const { return position + 1 == nights.size(); }
};

// An order with these terms can be paid only by a basket.
struct BasketTerms {
  bool by_staff = false;
  std::optional<SeasonNight> season = {};
  std::optional<SurrenderedTickets> replaces = {};
  bool operator==(const BasketTerms&) const = default;
};

}  // namespace usher
