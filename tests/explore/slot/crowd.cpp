#include "tests/explore/slot/crowd.hpp"

#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/seating/seat_plan.hpp"
#include "actors/market/shows/show_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "tests/sim/describe.hpp"

namespace usher::explore::slot {
namespace {

using sim::brief;

constexpr DurationMs day_ms = 86'400'000;
constexpr Money seat_price{2'000};
constexpr const char* stalls = "Stalls";
const UserId seller{"seller"};
const std::vector<UserId> buyers{{"ann"}, {"bob"}, {"eve"}};

std::vector<Show::Command> publication(TimeMs now) {
  Show::Details details;
  details.title = details.venue = "Concert";
  details.time_zone = "UTC";
  details.starts_at = now + 30 * day_ms;
  SeatPlan plan{{stalls}, {stalls}, {{0, "A", 0, seat_count}}, {}};
  for (std::uint32_t seat = 0; seat < seat_count; ++seat)
    plan.seats.push_back({std::to_string(seat + 1), 0, 0, 0, 0, seat > 0});
  return {Show::Create{seller, details, {{stalls, seat_price, {}, ""}}},
          Show::StorePlanPiece{seller, "plan", {{stalls, seat_count, {}}}, 0, 1, encode_plan(plan)},
          Show::MoveTo{seller, Show::Stage::published}};
}

}  // namespace

// The disk never fails here. So a request can only fail if another writer has come between its
// read and its append, which is what the locks must prevent.
template <class T>
Callback<T> Crowd::expect_answer(const std::string& request, std::function<bool()> is_durable) {
  trace_.note(request, {}, [&] { return "request: " + request; });
  ++unanswered_;
  return [=, this](const Answered<T>& answer) {
    --unanswered_;
    if (market_ == nullptr) return;
    const std::string outcome = request + ": " + (answer ? "done" : sim::describe(answer.error()));
    trace_.note(outcome, {}, [&] { return "answer: " + outcome; });
    if (!answer && std::holds_alternative<Failure>(answer.error().why))
      findings_.report("isolation", "a request failed on a healthy node: " + outcome);
    if (answer && is_durable && !is_durable())
      findings_.report("durability", "the journal does not have what was answered: " + outcome);
  };
}

AskOptions Crowd::options() const { return {market_->now() + day_ms, std::nullopt}; }

void Crowd::publish_show(const std::function<void()>& settle) {
  const auto must_succeed = [this](const auto& answer) {
    if (!answer) findings_.report("setup", sim::describe(answer.error()));
  };
  const auto onboard = [&](const UserId& user) {
    market_->payments.record_payout_account(user, "acct_" + user.text, true, options().deadline)
        .start(must_succeed);
  };
  onboard(seller);
  for (const UserId& buyer : buyers) onboard(buyer);
  show_ = aligned_show_id(ShowId::mint(market_->now(), 0, 0).bytes());
  for (const Show::Command& command : publication(market_->now())) {
    market_->shows.ask(show_, command, options()).start(must_succeed);
    settle();
  }
}

void Crowd::act(test::Dice& dice) {
  const TicketId seat = ticket_at(show_, dice.below(seat_count));
  const auto found = hall_.tickets.find(seat);
  if (found == hall_.tickets.end() || found->second.is_unsold())
    return order(dice, seat, /*is_resale=*/false);
  const Ticket::State& ticket = found->second;
  if (ticket.sale() != nullptr && dice.one_in(3)) return refund(dice, ticket.sale()->order, seat);
  if (!ticket.hold) return order(dice, seat, /*is_resale=*/true);
  if (!ticket.hold->sold) return pay_or_cancel(dice, ticket.hold->order);
  offer(ticket.hold->order, seat);
}

void Crowd::order(test::Dice& dice, const TicketId& seat, bool is_resale) {
  const auto id = OrderId::mint(show_.made_at(), show_.slot(), dice.bits());
  const WantedItem item =
      is_resale ? WantedItem{{}, 1, false, seat} : WantedItem{stalls, 1 + dice.below(3)};
  const std::string request = is_resale ? "reserve resale " + brief(seat)
                                        : "hold " + std::to_string(item.quantity) + " seats";
  market_->allocation
      .allocate(show_, Allocator::Hold{id, dice.any_of(buyers), {item}, hold_ms},
                options().deadline)
      .start(expect_answer<Seen<Allocator>>(request + " for " + brief(id),
                                            [this, id] { return hall_.orders.contains(id); }));
}

void Crowd::pay_or_cancel(test::Dice& dice, const OrderId& id) {
  const UserId& buyer = hall_.orders.at(id).buyer;
  const auto has_ended = [this, id] { return hall_.orders.at(id).has_ended(); };
  if (dice.one_in(4))
    return market_->orders.ask(id, Order::Cancel{buyer}, options())
        .start(expect_answer<Seen<Order>>("cancel " + brief(id), has_ended));
  const auto payment = PaymentId::mint(show_.made_at(), show_.slot(), dice.bits());
  market_->orders.pay(id, {payment, buyer, "tok_visa"}, options())
      .start(expect_answer<Seen<Order>>("pay " + brief(id), has_ended));
}

void Crowd::refund(test::Dice& dice, const OrderId& id, const TicketId& seat) {
  const Order::RequestRefund request{
      .refund = RefundId::mint(show_.made_at(), show_.slot(), dice.bits()),
      .by_operator = true,
      .tickets = {seat},
      .relist = true};
  market_->allocation.allocate(show_, Allocator::Refund{id, request}, options().deadline)
      .start(expect_answer<Seen<Allocator>>("refund " + brief(seat)));
}

// This goes to the ticket's own actor, and so competes with the transactions.
void Crowd::offer(const OrderId& id, const TicketId& seat) {
  const Ticket::OfferResale command{
      {hall_.orders.at(id).buyer, id}, seat_price, /*by_payout=*/true};
  market_->tickets.ask(seat, command, options())
      .start(expect_answer<Seen<Ticket>>("offer " + brief(seat)));
}

}  // namespace usher::explore::slot
