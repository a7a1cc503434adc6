// The commands of baskets, of their parts, and of gift cards.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "actors/market/domain/sales/order/state.hpp"

namespace usher {

struct OrderBasketMessages : OrderModel {
  // Makes a basket or a gift card. A repeat changes nothing.
  struct Open {
    static constexpr std::uint16_t since = 14;
    OrderId id;
    UserId buyer;
    std::string title;
    Money total;
    TimeMs deadline = 0;
    std::optional<Basket> basket = {};
    std::optional<GiftCard> gift_card = {};
    Contact contact = {};
    std::optional<OnlineGuest> guest = {};
    bool operator==(const Open&) const = default;
  };
  // Prepares a source. For tickets it comes only from the allocator, which restricts them too. An
  // order that the basket pays is prepared by StartPayment.
  struct Contribute {
    static constexpr std::uint16_t since = 14;
    Contribution contribution;
    bool operator==(const Contribute&) const = default;
  };
  // The basket's decision, for any part. A commit of what was never prepared gets not_found.
  struct Conclude {
    static constexpr std::uint16_t since = 14;
    OrderId basket;
    bool is_paid = false;
    bool operator==(const Conclude&) const = default;
  };
  // From an order to its basket, or from a basket to a source. A lower total is ignored.
  struct NoteReturn {
    static constexpr std::uint16_t since = 14;
    ReturnTotal from;
    bool operator==(const NoteReturn&) const = default;
  };
  struct ConfirmReturn {  // the source has recorded it
    static constexpr std::uint16_t since = 14;
    ReturnTotal to;
    bool operator==(const ConfirmReturn&) const = default;
  };
  struct DropNight {  // another night of its season is cancelled, or could not be held
    static constexpr std::uint16_t since = 14;
    bool operator==(const DropNight&) const = default;
  };
};

}  // namespace usher
