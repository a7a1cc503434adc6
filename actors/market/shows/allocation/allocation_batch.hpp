// The commands that an allocator decides together, in one transaction with two rounds of locks:
//   1. Orders that have ended sell or release their tickets, and tickets follow a changed show.
//   2. Free places go to the waiting list, and then to new orders.
// So a returned ticket is offered in the same append that frees it.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "actors/market/shows/allocation/allocator_hosting.hpp"
#include "actors/market/shows/allocation/stock.hpp"
#include "actors/runtime/entities/transaction.hpp"

namespace usher {

class AllocationBatch {
 public:
  // Bounds each of a batch's commands, offers and cancellations, but for the last order.
  static constexpr std::size_t tickets_max = 384;

  struct Request {
    Ask<Allocator> ask;
    // Valid once the batch has committed. nullopt: it must go into the next batch.
    std::optional<Answered<Seen<Allocator>>> answer = {};
  };

  // Changes the stock ahead of the commit, so the stock is unusable after a failure. It is null
  // if the show does not exist. Stock and requests must outlive the batch.
  AllocationBatch(Transaction::Site site, Stock* stock, std::vector<Request>& requests)
      : clock_(site.runtime->clock),
        transaction_(std::move(site)),
        stock_(stock),
        requests_(requests) {}

  // `done` may destroy the batch.
  void run(Transaction::Done done);
  // Offers, cancellations or follow-ups remain for another batch.
  [[nodiscard]] bool has_more() const { return has_more_; }
  // The show has a new plan, so the stock must be read again.
  [[nodiscard]] bool has_replanned() const { return has_replanned_; }
  [[nodiscard]] static std::size_t tickets_in(const Allocator::Command& command);

 private:
  struct Placement {
    OrderId order;
    UserId buyer;
    TimeMs deadline = 0;
    std::vector<Inventory::Pick> picks;
    Request* request = nullptr;                     // or else:
    std::optional<WaitingList::Entry> waiter = {};  // to whom it is offered
    Answers answers = {};
  };

  void acquire_then(void (AllocationBatch::*step)());
  void settle_and_plan();
  void stage_and_commit();

  [[nodiscard]] bool is_settled(const Allocator::Settle& settle) const;
  void stage_ticket(const TicketId& id, const Ticket::Command& command);
  void include_cancelled_tickets();
  void call_off_tickets();
  void include_followed_tickets();  // these three are in follow_up.cpp
  void follow_tickets();
  void plan_progress();
  void plan_offers();
  void plan_hold(Request& request, const Allocator::Hold& hold);
  [[nodiscard]] std::optional<TicketId> sold_ticket_in(const Allocator::Hold& hold) const;
  void hold_resale(Request& request, const Allocator::Hold& hold, const TicketId& id);
  Answered<void> plan_join(const Allocator::JoinList& join);
  Answered<void> replan(const Allocator::Replan& wanted);
  void plan_leave(const UserId& buyer);
  void plan(Placement placement);
  [[nodiscard]] bool stage_order(const Placement& placement);
  [[nodiscard]] bool stage_records(const Placement& placement, const Allocator::Hold& hold);
  void complete_at_once(const Placement& placement, const Allocator::Hold& hold,
                        const AtCounter* counter);
  [[nodiscard]] Seen<Allocator> answer_with_order(const OrderId& id) const;
  [[nodiscard]] Seen<Allocator> answer_from_stock(const Allocator::Command& command) const;

  const Clock& clock_;
  Transaction transaction_;
  Stock* stock_;
  std::vector<Request>& requests_;
  Transaction::Done done_;
  TimeMs now_ = 0;
  std::vector<const Allocator::Settle*> settles_;
  std::vector<Placement> placements_;
  std::vector<std::pair<WaiterId, Waiter::Command>> list_changes_;
  std::vector<TicketId> cancelled_tickets_;
  std::vector<TicketId> followed_tickets_;
  std::vector<std::pair<OrderId, Order::Command>> order_changes_;
  std::set<TicketId> sold_tickets_;              // that a Hold names, and which may be on resale
  std::optional<SaleProgress::State> progress_;  // if it changes
  bool ends_follow_up_ = false;
  std::set<std::pair<std::string, std::size_t>> released_;  // buyer and quota of ended holds
  bool has_more_ = false;
  bool has_replanned_ = false;
  bool owes_offers_ = false;
};

}  // namespace usher
