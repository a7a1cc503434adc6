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
    Contribution contribution;
    bool operator==(const Contribute&) const = default;
  };
  // The basket's decision, for any part. A commit of what was never prepared gets not_found.
  struct Conclude {
    OrderId basket;
    bool is_paid = false;
    bool operator==(const Conclude&) const = default;
  };
  // From an order to its basket, or from a basket to a source. A lower total is ignored.
  struct NoteReturn {
    ReturnTotal from;
    bool operator==(const NoteReturn&) const = default;
  };
  struct ConfirmReturn {  // the source has recorded it
    ReturnTotal to;
    bool operator==(const ConfirmReturn&) const = default;
  };
  struct DropNight {  // another night of its season is cancelled, or could not be held
    bool operator==(const DropNight&) const = default;
  };
};

}  // namespace usher
