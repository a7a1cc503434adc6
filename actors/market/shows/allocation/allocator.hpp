// The protocol of a show's allocator: the actor through which every hold, sale and release of the
// show's tickets passes. It has no events of its own. It is asked like an aggregate, and `State` is
// its answer. Every command is rejected as not_found if the show does not exist.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/codes/voucher.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/shows/waiter.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/domain/venues/season.hpp"
#include "actors/market/ledger/totals/show_sales.hpp"

namespace usher {

struct AllocatorId {
  ShowId show;
  bool operator==(const AllocatorId&) const = default;
};

// Either one chosen seat, or a quantity of a category.
struct WantedItem {
  std::string category;  // may be empty for a chosen seat, which then has its own price
  std::uint64_t quantity = 1;
  bool together = true;  // items of one quota that say so get one run of neighbouring seats
  std::optional<TicketId> ticket = {};
};

struct WantedExtra {
  std::string name;
  std::uint64_t quantity = 1;
  std::optional<Money> amount = {};  // of a donation; nullopt: the one that the show suggests
};

// What a new order has besides its tickets.
struct OrderAdditions {
  std::vector<WantedExtra> extras = {};
  Answers answers = {};  // GivenAnswer::ticket counts the tickets in the order of the items
  std::optional<PayLater> pay_later = {};
  TimeMs pay_by = 0;          // of a reservation by staff
  std::string language = {};  // likewise, for its mail
  Contact contact = {};       // of an account that pays later, for its invoice
  std::optional<BasketTerms> basket_terms = {};
  std::vector<CategoryPrice> season_prices = {};  // this night's share of them
  std::string season_seats = {};  // if set, only these are picked; see Availability::free_seats

  [[nodiscard]] bool empty() const {
    return extras.empty() && answers.given.empty() && !pay_later && !basket_terms;
  }
};

struct QuotaCounts {
  std::uint64_t free = 0;
  std::uint64_t held = 0;
  std::uint64_t sold = 0;
  AddedField<std::uint64_t> accessible = {};  // of `free`, which have to be chosen; never 0
  bool operator==(const QuotaCounts&) const = default;
};

struct Availability {
  QuotaCounts total;                    // of tickets; counts a shared quota once
  std::vector<QuotaCounts> categories;  // `free` is the quota's; the others are the category's own
  std::string free_seats;     // seat i is bit i % 8 of byte i / 8, least significant first
  std::uint64_t waiting = 0;  // buyers on the waiting list
  // With `free_seats`: the held seats that an order has all the same. Never an empty list.
  AddedField<std::vector<std::uint64_t>> held_but_taken = {};
};

// For a bitmap like Availability::free_seats.
[[nodiscard]] inline bool has_seat(const std::string& bitmap, std::uint64_t place) {
  return place / 8 < bitmap.size() &&
         (static_cast<unsigned char>(bitmap[place / 8]) >> place % 8 & 1U) != 0;
}

struct WaitingPlace {
  std::uint64_t position = 0;  // from 1; 0: not waiting
  std::string category;        // empty: any
  std::uint64_t quantity = 0;
  std::optional<OrderId> offer;  // while it is open
  TimeMs offer_until = 0;
};

// An unpaid order.
struct HeldOrder {
  OrderId id;
  UserId buyer;
  std::uint64_t tickets = 0;
  TimeMs deadline = 0;
};

// What a code allows one attempt to order.
struct Grant {
  UsedCode code;
  Voucher::Terms terms;
  TimeMs place_by = 0;  // see Voucher::Reserve
};

// The order is paid as it is placed, unless it is to be paid later. It may have hidden categories
// and held seats, meets no limit on its buyer, and can be placed from the show's publication on.
struct AtCounter {
  CounterSale sale;
  PaymentMode mode = PaymentMode::live;
  Contact contact;
};

// Who orders online without an account.
struct GuestDetails {
  Contact contact;
  OnlineGuest guest;
  UserId counted_as;  // the same for all of this show's orders by one visitor
};

struct Correction {
  Contact contact;
  CodeId code;
};

struct WantedMove {
  TicketId from;
  TicketId to;
};

struct Allocator {
  using Key = AllocatorId;

  static constexpr std::size_t waiters_max = 100'000;

  // Places an order for all items or none. A repeat is answered with the existing order.
  // If the only item is a ticket that is on resale, the order is for that resale.
  struct Hold {
    OrderId order;  // in the show's slot
    UserId buyer;
    std::vector<WantedItem> items;
    DurationMs hold_ms = 0;
    std::uint64_t live_orders_max = 0;                 // of the buyer in this show; 0: any number
    AddedField<std::uint64_t> unpaid_places_max = {};  // likewise
    AddedField<Grant> grant = {};
    AddedField<AtCounter> counter = {};
    AddedField<GuestDetails> guest = {};
    AddedField<bool> is_confirmed = {};  // true or empty: the buyer's address was checked
    AddedField<ShopFileId> terms = {};   // that the buyer has accepted
    AddedField<OrderCounting> counting = {};
    // Hashes of the buyer's session and mailbox. Buyers who share one also share the show's limit.
    AddedField<std::vector<std::uint64_t>> ties = {};
    AddedField<OrderAdditions> additions = {};
    // Of the shop, for an order that is free.
    AddedField<PaymentMode, 15, UntilUpgrade::omitted> test_mode = {};

    [[nodiscard]] const PayLater* pay_later() const {
      return additions && additions->pay_later ? &*additions->pay_later : nullptr;
    }
    [[nodiscard]] const BasketTerms* basket_terms() const {
      return additions && additions->basket_terms ? &*additions->basket_terms : nullptr;
    }
    // The tickets of this show that an exchange gives up for it.
    [[nodiscard]] std::uint64_t replaced_in(const ShowId& show) const;
    [[nodiscard]] std::uint64_t tickets() const;  // each item counts at most one too many
    [[nodiscard]] std::uint64_t extras() const;   // likewise
    [[nodiscard]] const UserId& counted_as() const { return guest ? guest->counted_as : buyer; }
  };
  // Records in its tickets how an order ended.
  struct Settle {
    OrderId order;
    Order::TellSeats outcome;
  };
  // The show has changed, or its cancellation or follow-up is unfinished.
  struct Refresh {};
  struct ReadAvailability {
    bool with_seats = false;
  };
  // Also gives the availability.
  struct ReadSales {};
  // A buyer who already waits keeps the place, unless the wish differs.
  struct JoinList {
    WaiterId id;  // in the show's slot
    UserId buyer;
    std::string category;  // empty: any
    std::uint64_t quantity = 1;
  };
  struct LeaveList {
    UserId buyer;
  };
  struct ReadPlace {
    UserId buyer;
  };
  struct ReadHolds {  // by order id
    std::optional<OrderId> after;
    std::uint64_t limit = 0;
  };
  // Makes the order's tickets and their other sales follow it (clearing_batch.hpp). This and the
  // next go to Order::State::clearer(), and need no show.
  struct Clear {
    OrderId order;
  };
  struct Refund {
    OrderId order;
    Order::RequestRefund request;
  };
  // Exchanges tickets of a paid order for free or held seats of the plan, all or none. Each keeps
  // its price and its holder, and gets `code`. A repeat changes nothing.
  struct Move {
    OrderId order;
    std::vector<WantedMove> moves;
    CodeId code;
  };
  // Moves a guest's complete order to an account or back, with the tickets that its buyer holds.
  // With a correction, these tickets get a new code in the commit that sets the new address.
  struct Assign {
    OrderId order;
    UserId from;
    UserId to;
    TimeMs link_at = 0;  // as the sender has checked it
    std::optional<Correction> correction = {};
  };
  // Changes the plan of a published show, unless an order has one of the seats that change.
  struct Replan {
    std::vector<std::uint64_t> changed;      // see changed_places()
    std::optional<Show::ChangePlan> change;  // nullopt: it only checks
  };
  // Prepares tickets of a paid order for a basket, and restricts them. Without `amount` it only
  // checks, and answers with the order as it would be.
  struct Offer {
    OrderId basket;
    SurrenderedTickets tickets;
    std::optional<Money> amount;  // it is refused if they give another one by now
  };
  using Command =
      std::variant<Hold, Settle, Refresh, ReadAvailability, ReadSales, JoinList, LeaveList,
                   ReadPlace, ReadHolds, Clear, Refund, Move, Assign, Replan, Offer>;

  struct State {
    std::optional<Order::State>
        order;  // to a command about one order; Seen::version is then the order's
    Availability availability;
    ShowSales sales;
    WaitingPlace place;
    std::vector<HeldOrder> holds = {};
  };
};

}  // namespace usher

template <>
struct std::hash<usher::AllocatorId> {
  std::size_t operator()(const usher::AllocatorId& id) const noexcept {
    return std::hash<usher::ShowId>{}(id.show);
  }
};
