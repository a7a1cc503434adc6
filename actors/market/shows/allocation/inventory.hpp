// Which places of a show are taken, and by whom. It enforces quotas and buyer limits, and no
// operation on one order depends on the size of the show. General admission takes memory only for
// the places that were used. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <unordered_map>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/shows/show.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "actors/market/shows/allocation/buyer_ties.hpp"
#include "actors/market/shows/allocation/sparse_array.hpp"
#include "actors/market/shows/seating/seat_picker.hpp"

namespace usher {

class Inventory {
 public:
  struct Pick {
    std::uint64_t place = 0;
    std::size_t category = 0;
    std::size_t item = 0;              // its index in the hold's items
    std::optional<Money> amount = {};  // of a donation
  };

  // All places are free. The plan of a draft may be left empty.
  Inventory(ShowId id, Show::State show, SeatPlan plan);
  Inventory(const Inventory&) = delete;
  Inventory& operator=(const Inventory&) = delete;

  // After an edit of a published show.
  void update(Show::State show);
  // Adopts the state of a place's ticket; null if it does not exist. A ticket that was resold and
  // then transferred does not name its last buyer, so pass `resale_buyer` when it is first
  // observed.
  void observe(std::uint64_t place, const Ticket::State* ticket,
               const UserId* resale_buyer = nullptr);
  void note_ticket(std::uint64_t place) { places_.edit(place).has_ticket = true; }
  // The unpaid order counts towards the show's cap on paying later, for as long as it is held.
  void note_deferred(const OrderId& order);
  // Marks places for all items and extras as held by the order, or changes nothing.
  [[nodiscard]] Answered<std::vector<Pick>> claim(const Allocator::Hold& hold, TimeMs now);

  // Call it once the hold has its places.
  void note_ties(const Allocator::Hold& hold);

  // The seat that a ticket of this category would have after a move. It changes nothing.
  [[nodiscard]] Answered<Pick> move_target(const TicketId& seat, std::size_t category) const;

  // No order may have, or get back, any of these seats.
  [[nodiscard]] Answered<void> check_changeable(const std::vector<std::uint64_t>& places) const;
  [[nodiscard]] Answered<void> check_on_sale(TimeMs now) const;
  [[nodiscard]] Answered<void> check_limit(const UserId& buyer, std::uint64_t more) const;
  // The limits on the buyer of a new order of `count` tickets.
  [[nodiscard]] Answered<void> check_buyer(const Allocator::Hold& hold, std::uint64_t count) const;
  [[nodiscard]] Answered<void> check_resale(const Allocator::Hold& hold,
                                            const Ticket::State& ticket, TimeMs now) const;
  [[nodiscard]] Answered<std::size_t> category_named(const std::string& name) const;  // no extra
  [[nodiscard]] std::uint64_t deferred_places() const { return deferred_places_; }

  [[nodiscard]] const ShowId& id() const { return id_; }
  [[nodiscard]] const Show::State& show() const { return show_; }
  [[nodiscard]] std::uint64_t places() const { return place_count_; }  // with extras
  [[nodiscard]] bool has_ticket(std::uint64_t place) const { return places_.get(place).has_ticket; }
  [[nodiscard]] bool is_sold(std::uint64_t place) const {
    return places_.get(place).use == Use::sold;
  }
  [[nodiscard]] bool is_sold_out() const;  // for the public, unless all categories are hidden
  // The category that owns the places which `category` sells.
  [[nodiscard]] std::size_t quota_of(std::size_t category) const {
    return categories_[category].quota;
  }
  [[nodiscard]] std::uint64_t free_in(std::size_t category) const;
  // Without the wheelchair and companion places.
  [[nodiscard]] std::uint64_t pickable_in(std::size_t category) const;
  // Its deadline, until its tickets have recorded its end.
  [[nodiscard]] std::optional<TimeMs> held_until(const OrderId& order) const;
  [[nodiscard]] OrderedSeat describe(const Pick& pick) const;
  [[nodiscard]] Availability availability(bool with_seats) const;
  [[nodiscard]] std::vector<HeldOrder> holds(const Allocator::ReadHolds& wanted) const;
  [[nodiscard]] std::vector<std::uint64_t> places_being_resold() const;
  [[nodiscard]] std::size_t bytes() const;  // an estimate

 private:
  // blocked: void or taken down. withheld: off sale by its mark.
  enum class Use : std::uint8_t { free, held, sold, blocked, withheld };
  struct Buyer {
    std::uint32_t tickets = 0;
    std::uint32_t live_orders = 0;
    std::uint32_t unpaid = 0;  // of `tickets`
  };
  using Buyers = std::unordered_map<std::string, Buyer>;
  struct Place {
    Buyers::value_type* buyer = nullptr;  // of a ticket that is held or sold
    OrderId order;                        // if held
    std::uint16_t category = 0;
    Use use = Use::free;
    bool has_ticket = false;
    bool is_spare = false;  // it is in Category::spare
  };
  struct Category {
    std::size_t quota = 0;
    std::uint64_t held = 0;
    std::uint64_t sold = 0;
    // The rest is set only in the category that owns the quota.
    std::uint64_t capacity = 0;
    std::uint64_t taken = 0;
    std::uint64_t accessible = 0;  // free seats that the picker does not have
    // General admission. Every free place below `fresh` is in `spare`, which may have others too.
    std::uint64_t fresh = 0;
    std::vector<std::uint32_t> spare;
  };
  struct LiveOrder {
    std::uint32_t tickets = 0;
    TimeMs deadline = 0;
    const Buyers::value_type* buyer = nullptr;
    bool is_deferred = false;
  };
  // It counts towards its buyer's limit, while the place stays sold to its first buyer.
  struct ResaleOrder {
    OrderId id;
    UserId buyer;
    std::optional<TimeMs> deadline;  // nullopt: paid
  };
  struct Taker {
    const UserId& buyer;
    OrderId order;
    TimeMs deadline;
  };

  [[nodiscard]] Buyer counts_of(const std::string& buyer) const;
  [[nodiscard]] SeatIndex seat_at(std::uint64_t place) const {
    return place < seats_by_place_.size() ? seats_by_place_[place] : no_seat;
  }
  [[nodiscard]] bool is_seat(std::uint64_t place) const { return seat_at(place) != no_seat; }
  [[nodiscard]] const Show::StandingRange* standing_at(std::uint64_t place) const;
  // False for a seat that was removed.
  [[nodiscard]] bool exists(std::uint64_t place) const {
    return is_seat(place) || standing_at(place) != nullptr;
  }
  [[nodiscard]] std::size_t quota_at(std::uint64_t place) const;
  void occupy(const Pick& pick, Use use, const Taker& taker);
  void vacate(std::uint64_t index);
  Buyers::value_type* count_ticket(const Taker& taker, bool is_paid);
  void end_unpaid(Buyers::value_type& buyer, const OrderId& order);
  void uncount_ticket(Buyers::value_type& buyer);
  void observe_resales(std::uint64_t place, const Ticket::State* ticket,
                       const UserId* resale_buyer);
  void apply_mark(std::uint64_t seat);
  void mark_seat(std::uint64_t seat, bool is_free);
  [[nodiscard]] bool is_held_back(std::uint64_t place) const;
  Answered<void> take_items(const Allocator::Hold& hold, const Taker& taker,
                            std::vector<Pick>& picks);
  Answered<void> take_extras(const std::vector<WantedExtra>& extras, const Taker& taker,
                             std::vector<Pick>& picks);
  [[nodiscard]] Answered<Pick> chosen(const WantedItem& item) const;
  std::vector<std::uint32_t> best(std::size_t quota, std::size_t count, bool together);
  std::vector<std::uint32_t> best_among(const std::string& allowed, std::size_t quota,
                                        std::size_t count, bool together);

  ShowId id_;
  Show::State show_;
  Show::CategoryIndex index_{show_.categories};
  SeatPlan plan_;
  std::vector<SeatIndex> seats_by_place_ = plan_.seats_by_place();
  SeatPicker picker_;
  std::uint64_t place_count_ = 0;
  std::uint64_t ticket_places_ = 0;
  std::uint64_t deferred_places_ = 0;
  SparseArray<Place> places_;
  std::vector<Category> categories_;
  std::string free_seats_;           // see Availability
  std::vector<bool> is_accessible_;  // by place
  Buyers buyers_;
  BuyerTies ties_;
  std::unordered_map<OrderId, LiveOrder> live_orders_;
  std::unordered_map<std::uint64_t, std::vector<ResaleOrder>> resales_;  // by place
  std::size_t plan_bytes_ = 0;
};

}  // namespace usher
