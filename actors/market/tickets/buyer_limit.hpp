// The counter of what buyers hold without paying. One actor counts for the buyers whose home slots
// this node leads. It admits each reservation of a standalone ticket (live_reservations.hpp), and
// keeps an upper bound on all holds (hold_counts.hpp). Any thread may call.
#pragma once

#include <caf/actor.hpp>
#include <caf/fwd.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/tickets/hold_counts.hpp"
#include "actors/runtime/door.hpp"

namespace usher {

class RemoteQueries;

// The refusal for orders.unpaid_places_max. `held` is what the buyer could pay or cancel.
[[nodiscard]] std::unexpected<Refusal> too_many_unpaid(std::uint64_t limit, std::uint64_t held);

class BuyerLimit {
 public:
  static constexpr std::size_t remembered_buyers_max = 50'000;
  static constexpr std::size_t buyers_per_query_max = 256;

  // Defines its queries. Stop actor() with the node's other actors.
  // `live_max`: how many live reservations one buyer may have; 0 for no limit.
  // `counted_ms`: for how long an order can count towards any limit.
  BuyerLimit(caf::actor_system& system, RemoteQueries& queries, std::size_t live_max,
             DurationMs counted_ms);

  [[nodiscard]] bool limits_reservations() const { return limits_reservations_; }
  [[nodiscard]] const caf::actor& actor() const { return actor_; }

  // Takes the reservation to the buyer's home, and from there to the ticket.
  void reserve(TicketId id, Ticket::Reserve reservation, AskOptions options,
               Callback<Seen<Ticket>> done);
  // Adds to the holder's count, and gives the sum. nullopt: this node does not know it.
  void count(const CountedHold& hold, Callback<std::optional<HoldCount>> done) const;

  // Wraps `done`, so that the buyer's home learns of the order's end before the caller does.
  Callback<Seen<Order>> noting_the_end(OrderId id, Callback<Seen<Order>> done);
  // Takes the committed records in feed order, because orders also end without a request.
  void see(const std::vector<FeedRecord>& records);
  // Answers a BuyerQuestion (question_codec.hpp) about a buyer whose home slot this node leads.
  void answer(const std::string& question, TimeMs deadline, Callback<Told> done);

 private:
  [[nodiscard]] TimeMs now() const { return door_.runtime().clock.now_ms(); }
  // These run at the buyer's home. `is_sure`: the counted orders have just been read again.
  void count_and_reserve(TicketId id, Ticket::Reserve reservation, AskOptions options,
                         Callback<Seen<Ticket>> done, bool is_sure = false);
  void count_again(TicketId id, Ticket::Reserve reservation, AskOptions options,
                   Callback<Seen<Ticket>> done);

  Door& door_;
  const bool limits_reservations_;
  const caf::actor actor_;  // callbacks copy it, because they may outlive this object
};

}  // namespace usher
