// Takes a reservation to the node that counts its buyer's live orders, and from there to the
// ticket.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/tickets/buyer_limit.hpp"
#include "actors/runtime/door.hpp"

namespace usher {

class LimitedReservations {
 public:
  // `live_max`: how many live orders one buyer may have; 0 means any number.
  LimitedReservations(caf::actor_system& system, RemoteQueries& queries, std::size_t live_max,
                      DurationMs counted_ms);

  [[nodiscard]] bool is_on() const { return live_->is_on(); }
  [[nodiscard]] const BuyerLimit& limit() const { return *live_; }
  [[nodiscard]] const caf::actor& actor() const { return live_->actor(); }

  void reserve(TicketId id, Ticket::Reserve reservation, AskOptions options,
               Callback<Seen<Ticket>> done);
  // Tells the count of live orders before it tells the caller.
  Callback<Seen<Order>> noting_the_end(OrderId id, Callback<Seen<Order>> done);

  // What was committed, in feed order: orders also end without anybody having asked for it.
  void see(const std::vector<FeedRecord>& records);

  // What a market on another node, or this one, asks of a buyer whose slot is led here.
  void answer(const std::string& question, TimeMs deadline, Callback<Told> done);

 private:
  [[nodiscard]] TimeMs now() const { return door_.runtime().clock.now_ms(); }
  // Where the buyer's live orders are counted. `is_sure`: what counts was just looked at.
  void count_and_reserve(TicketId id, Ticket::Reserve reservation, AskOptions options,
                         Callback<Seen<Ticket>> done, bool is_sure = false);
  void count_again(TicketId id, Ticket::Reserve reservation, AskOptions options,
                   Callback<Seen<Ticket>> done);

  Door& door_;
  std::shared_ptr<const BuyerLimit> live_;  // callbacks may outlive this object
};

}  // namespace usher
