// The ticket's rules after its sale. Private to ticket.cpp and ticket_entry.cpp.
#pragma once

#include <utility>

#include "actors/market/domain/tickets/ticket.hpp"

namespace usher::ticket_rules {

// A decision of several events, each of which sees the state after the earlier ones.
class Steps {
 public:
  explicit Steps(Ticket::State ticket) : ticket_(std::move(ticket)) {}

  [[nodiscard]] const Ticket::State& ticket() const { return ticket_; }
  Steps& record(Ticket::Event event);
  Steps& amend(Ticket::Change change, std::optional<Money> price = {});
  Steps& sell(const OrderId& order, TimeMs at);
  Steps& relist(OrderId order, TimeMs at);
  Steps& end_open_resale();  // if there is one that nobody has reserved
  [[nodiscard]] Ticket::Decision finish() { return std::move(accepted_); }

 private:
  Ticket::State ticket_;
  Accepted<Ticket::Event, Ticket::Effect> accepted_;
};

Ticket::Decision decide(const Ticket::State&, const Ticket::Relist&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::Void&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::CheckIn&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::UndoCheckIn&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::Reissue&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::OfferResale&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::EndResale&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::CapResale&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::Withdraw&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::TakeDown&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::Remind&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::CallOff&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::ReserveResale&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::WithdrawResale&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::Suspend&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::FollowShow&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::Restrict&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::UndoResale&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::Reinstate&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::OfferGift&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::AcceptGift&, TimeMs);
Ticket::Decision decide(const Ticket::State&, const Ticket::Assign&, TimeMs);
Ticket::Decision release_resale(const Ticket::State& ticket, const Ticket::Release& release);

[[nodiscard]] inline bool has_lapsed_offer(const Ticket::State& ticket, TimeMs now) {
  return ticket.resale && ticket.resale->until != 0 && now >= ticket.resale->until;
}

void apply_change(Ticket::State& ticket, const Ticket::Change& change);
void complete_resale(Ticket::State& ticket, const Ticket::Sold& sold);

}  // namespace usher::ticket_rules
