// A buyer's use cases: ordering, joining a waiting list, and paying.
#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/codes/code_uses.hpp"
#include "actors/market/core/answers.hpp"
#include "actors/market/core/once.hpp"
#include "actors/market/core/standing.hpp"
#include "actors/market/domain/shows/show_ids.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "actors/market/shows/waiting_room/waiting_rooms.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// An order as it was born: its first version.
struct Reservation {
  OrderId order;
  Order::Bought ticket;
  UserId buyer;
  TimeMs deadline = 0;
  bool is_allocated = false;  // a repeat has found an order that a show's allocator placed
};
// For a standalone ticket, also on resale. `pool`: see OrderCounting.
Task<Reservation> reserve_ticket(Market& market, TicketId ticket, UserId buyer, DurationMs hold_ms,
                                 MadeOnce once, UserId pool = {});

struct OrderRequest {
  std::optional<ShowId> show;     // if absent, every item names its ticket
  std::vector<WantedItem> items;  // 1 to Order::tickets_max tickets
  std::string code = {};          // as typed; then `show` is set
  OrderAdditions additions = {};  // likewise, unless it is empty

  // Such a ticket may also be standalone or on resale.
  [[nodiscard]] bool names_one_ticket() const {
    return !show && items.size() == 1 && items.front().category.empty();
  }
  [[nodiscard]] std::uint64_t places() const;
  // The only show that the items can belong to. It may not exist.
  [[nodiscard]] ShowId show_id() const {
    return show ? *show : show_of(items.front().ticket.value());
  }
};

struct Checkout {
  OrderRequest wanted;
  DurationMs hold_ms = 0;
  MadeOnce once;
  std::string queue_token = {};
  bool wants_whole_order = false;      // instead of a Reservation, at the cost of a read
  std::optional<FoundCode> code = {};  // what find_code() has made of `wanted.code`
  // For a show's places. The caller is then a visitor, and the order's buyer is a guest.
  std::optional<GuestDetails> guest = {};
  std::optional<ShopFileId> terms = {};  // for a show's places; see require_terms()
  CallerStanding standing = {};
  std::vector<std::uint64_t> ties = {};  // see Allocator::Hold
  std::optional<UserId> queued_as = {};  // the visitor whose turn an account uses
  std::optional<OrderId> id = {};        // of an order for a show, if it is known already
  std::optional<UserId> buyer = {};      // the account that the box office orders for
};

struct PlacedOrder {
  OrderId id;
  std::variant<Reservation, Seen<Order>> order;
};

// A show's places need admission by its waiting room, unless they are on resale or in a presale.
// That and the buyer's hold limits do not apply if the request repeats a placed order.
Task<PlacedOrder> place_order(Invocation call, Checkout checkout);
// The same without the buyer's hold limits, for the further nights of a season.
Task<PlacedOrder> hold_places(Invocation call, Checkout checkout);
// For a member who may sell at the counter. The buyer is usually a guest. `once` and `code` are
// used as in place_order. With OrderAdditions::pay_later, it is a reservation.
Task<PlacedOrder> sell_at_counter(Invocation call, Checkout checkout, AtCounter counter);

struct WantedPlace {
  ShowId show;
  std::string category;
  std::uint64_t quantity = 1;
  std::string queue_token = {};
  CallerStanding standing = {};
  std::optional<UserId> queued_as = {};
};
// Needs admission too, so that the list is no way past the waiting room. An offer holds places for
// a long time, so an unproved account cannot join.
Task<Seen<Allocator>> join_waiting_list(Invocation call, WantedPlace wanted);
// WaitingRooms::visit for a caller of this standing.
Task<RoomVisit> visit_room(Invocation call, ShowId show, WaitingRoom::Action action,
                           std::string queue_token, CallerStanding standing);

struct PaymentAttempt {
  OrderId order;
  PaymentId payment;
  std::string token;
  std::string address;     // of the client, for the decline limits
  DurationMs wait_ms = 0;  // for the gateway
  std::optional<ShopFileId> terms = {};
  CallerStanding standing = {};
  bool has_parts_prepared = false;  // of a basket
};

struct PaymentResult {
  PaymentId payment;
  Seen<Order> order;
};
// OrderService::pay within the decline limits. Past them it is rejected as too_many_declines.
// A free order that awaits proof is rejected as address_unconfirmed.
// A repeat under the client's key gets the payment of the first request, not `wanted.payment`.
Task<PaymentResult> pay_once(Invocation call, PaymentAttempt wanted, std::optional<OnceKey> key);

// Rejected as not_found unless the shop has or had these terms.
Task<> require_terms(Invocation call, ShopFileId terms);

}  // namespace usher
