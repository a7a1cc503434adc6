#include "actors/market/shows/allocation/allocation_batch.hpp"

#include <algorithm>

#include "actors/market/core/hosting.hpp"
#include "actors/market/domain/sales/purchase.hpp"
#include "actors/market/shows/allocation/order_terms.hpp"
#include "actors/market/shows/show_hosting.hpp"

namespace usher {
namespace allocation_steps {
namespace {

// The ticket remembers an order that has left a fee with the seller, so that a cancellation of the
// show finds that order and refunds the fee.
Ticket::Command command_for(const OrderId& order, const Order::TellTicket& tell,
                            const Ticket::State* ticket) {
  Ticket::Command command = ticket_command(order, tell);
  if (!tell.relist || !tell.voids || !ticket) return command;
  const bool is_full = ticket->void_sales && ticket->void_sales->size() >= Ticket::void_sales_max;
  const bool is_void = ticket->sale() && ticket->sale()->voided;
  if (!is_full && !is_void) std::get<Ticket::Relist>(command).was_void = true;
  return command;
}

}  // namespace
}  // namespace allocation_steps

std::size_t AllocationBatch::tickets_in(const Allocator::Command& command) {
  if (const auto* settle = std::get_if<Allocator::Settle>(&command))
    return settle->outcome.tickets.size();
  const auto* hold = std::get_if<Allocator::Hold>(&command);
  return std::clamp<std::size_t>(hold ? hold->tickets() + hold->extras() : 0, 1, Order::lines_max);
}

void AllocationBatch::run(Transaction::Done done) {
  if (!stock_) {
    for (Request& request : requests_) request.answer.emplace(rejected_as(Rejection::not_found));
    return transaction_.commit(std::move(done));
  }
  done_ = std::move(done);
  for (const Request& request : requests_) {
    if (const auto* hold = std::get_if<Allocator::Hold>(&request.ask.command)) {
      transaction_.include<Order>(hold->order);
      if (const auto ticket = sold_ticket_in(*hold)) {
        sold_tickets_.insert(*ticket);
        transaction_.include<Ticket>(*ticket);
      }
    }
    if (std::holds_alternative<Allocator::Replan>(request.ask.command))
      transaction_.include<Show>(stock_->inventory.id());
    const auto* settle = std::get_if<Allocator::Settle>(&request.ask.command);
    if (!settle || is_settled(*settle)) continue;
    // The order and the request that ended it both send one.
    if (!settles_.empty() && settles_.back()->order == settle->order &&
        settles_.back()->outcome == settle->outcome)
      continue;
    settles_.push_back(settle);
    for (const auto& tell : settle->outcome.tickets) transaction_.include<Ticket>(tell.ticket);
  }
  include_cancelled_tickets();
  include_followed_tickets();
  acquire_then(&AllocationBatch::settle_and_plan);
}

void AllocationBatch::acquire_then(void (AllocationBatch::*step)()) {
  transaction_.acquire([this, step](std::optional<Failure> failure) {
    if (!failure) return (this->*step)();
    transaction_.abort();
    std::exchange(done_, {})(failure);
  });
}

// Every read of an order that has just ended repeats its Settle, which must therefore be cheap.
bool AllocationBatch::is_settled(const Allocator::Settle& settle) const {
  const auto& tickets = settle.outcome.tickets;
  const bool has_returns = !tickets.empty() && (tickets.back().relist || tickets.back().voids);
  return !has_returns && !settle.outcome.is_resale && !stock_->inventory.held_until(settle.order);
}

// A rejection means that a repeat has come after the ticket moved on.
void AllocationBatch::stage_ticket(const TicketId& id, const Ticket::Command& command) {
  const auto before = transaction_.seen<Ticket>(id);
  if (!transaction_.stage<Ticket>(id, command, now_)) return;
  const auto after = transaction_.seen<Ticket>(id);
  if (after.version == before.version) return;
  const Ticket::State& ticket = *after.state;
  stock_->inventory.observe(ticket.seat.index, &ticket);
  if (ticket.is_unsold() && before.state && before.state->hold && !before.state->sale())
    released_.emplace(ticket.buyer.text, stock_->inventory.quota_of(ticket.seat.category));
}

void AllocationBatch::settle_and_plan() {
  now_ = clock_.now_ms();
  for (const Allocator::Settle* settle : settles_)
    for (const auto& tell : settle->outcome.tickets)
      stage_ticket(tell.ticket,
                   allocation_steps::command_for(
                       settle->order, tell, transaction_.seen<Ticket>(tell.ticket).state.get()));
  call_off_tickets();
  follow_tickets();
  plan_offers();
  for (Request& request : requests_) {
    if (has_replanned_) break;
    if (!request.ask.done) continue;
    const Allocator::Command& command = request.ask.command;
    if (now_ > request.ask.options.deadline &&
        !std::holds_alternative<Allocator::Settle>(command)) {
      request.answer.emplace(failed_with(Failure::timed_out));
    } else if (const auto* hold = std::get_if<Allocator::Hold>(&command)) {
      plan_hold(request, *hold);
    } else if (const auto* join = std::get_if<Allocator::JoinList>(&command)) {
      if (owes_offers_) continue;
      request.answer.emplace(
          plan_join(*join).transform([&] { return answer_from_stock(command); }));
    } else if (const auto* wanted = std::get_if<Allocator::Replan>(&command)) {
      request.answer.emplace(replan(*wanted).transform([&] { return answer_from_stock(command); }));
    } else {
      if (const auto* leave = std::get_if<Allocator::LeaveList>(&command)) plan_leave(leave->buyer);
      request.answer.emplace(answer_from_stock(command));
    }
  }
  plan_progress();
  acquire_then(&AllocationBatch::stage_and_commit);
}

void AllocationBatch::stage_and_commit() {
  for (const auto& [order, command] : order_changes_)
    static_cast<void>(transaction_.stage<Order>(order, command, now_));
  if (progress_) {
    const ShowId& show = stock_->inventory.id();
    stock_->progress = *progress_;
    static_cast<void>(transaction_.stage<SaleProgress>(
        SaleProgressId{show.bytes()}, SaleProgress::Record{show, *progress_}, now_));
  }
  for (const Placement& placement : placements_) {
    const bool is_placed = stage_order(placement);
    if (placement.request) {
      if (is_placed) placement.request->answer.emplace(answer_with_order(placement.order));
    } else if (is_placed) {
      list_changes_.emplace_back(placement.waiter->id, Waiter::End{Waiter::Status::offered});
    } else {
      stock_->waiting.add(*placement.waiter);
      has_more_ = true;
    }
  }
  for (const auto& [waiter, command] : list_changes_)
    static_cast<void>(transaction_.stage<Waiter>(waiter, command, now_));
  transaction_.commit(std::exchange(done_, {}));
}

// The places of earlier requests are claimed already, and later requests wait for the next batch.
Answered<void> AllocationBatch::replan(const Allocator::Replan& wanted) {
  const Inventory& inventory = stock_->inventory;
  const auto show = transaction_.seen<Show>(inventory.id()).state;
  if (!inventory.show().was_published || show->plan.digest != inventory.show().plan.digest)
    return rejected_as(Rejection::stale_version);
  if (auto free = inventory.check_changeable(wanted.changed); !free || !wanted.change) return free;
  const Show::Command change = *wanted.change;
  if (const auto staged = transaction_.stage<Show>(inventory.id(), change, now_); !staged)
    return rejected_as(staged.error(), Show::objection(show.get(), change));
  has_replanned_ = true;
  return {};
}

// ---- a cancelled show

void AllocationBatch::include_cancelled_tickets() {
  const Inventory& inventory = stock_->inventory;
  const Show::State& show = inventory.show();
  if (show.stage != Show::Stage::cancelled || show.cancellation_finished) return;
  std::uint64_t& place = stock_->called_off;
  for (; place < inventory.places() && cancelled_tickets_.size() < tickets_max; ++place)
    if (inventory.has_ticket(place))
      transaction_.include<Ticket>(
          cancelled_tickets_.emplace_back(ticket_at(inventory.id(), place)));
  has_more_ = place < inventory.places();
}

// The ticket is locked, so no resale can add an order to those found here.
void AllocationBatch::call_off_tickets() {
  const auto call_off = [this](const OrderId& order) {
    transaction_.include<Order>(order);
    order_changes_.emplace_back(order, Order::CallOff{});
  };
  for (const TicketId& id : cancelled_tickets_) {
    const auto ticket = transaction_.seen<Ticket>(id).state;
    if (!ticket) continue;
    if (ticket->hold) call_off(ticket->hold->order);
    if (ticket->resale) call_off(ticket->resale->sale.order);
    for (const Ticket::Resold& resold : ticket->resales) call_off(resold.from);
    if (ticket->void_sales) std::ranges::for_each(*ticket->void_sales, call_off);
    stage_ticket(id, Ticket::CallOff{});
  }
}

// ---- the waiting list

void AllocationBatch::plan_offers() {
  Inventory& inventory = stock_->inventory;
  const Show::State& show = inventory.show();
  if (show.status(now_) != Show::Status::on_sale) return;
  const DurationMs hold_ms = std::min(show.details.offer_ms, show.sale_closes_at() - now_);
  std::size_t offered = 0;
  while (const auto* next = stock_->waiting.next_to_serve(inventory, now_)) {
    if (offered >= tickets_max) {
      has_more_ = owes_offers_ = true;
      return;
    }
    const WaitingList::Entry waiter = *next;
    const Waiter::Wish& wish = waiter.wish;
    offered += wish.quantity;
    const std::size_t category = *WaitingList::category_for(wish, inventory, now_);
    // Otherwise a buyer could turn a short hold into a long offer by cancelling it.
    if (released_.contains({wish.buyer.text, inventory.quota_of(category)})) {
      plan_leave(wish.buyer);
      continue;
    }
    const WantedItem item{show.categories[category].name, wish.quantity, /*together=*/false};
    const OrderId order{waiter.id.bytes()};
    auto picks = inventory.claim({order, wish.buyer, {item}, hold_ms}, now_);
    if (!picks) {  // the buyer has reached the limit since joining
      plan_leave(wish.buyer);
      continue;
    }
    stock_->waiting.remove(wish.buyer);
    stock_->waiting.note_offer(waiter);
    transaction_.include<Waiter>(waiter.id);
    transaction_.include<Order>(order, /*is_new=*/true);
    plan({order, wish.buyer, now_ + hold_ms, *std::move(picks), nullptr, waiter});
  }
}

Answered<void> AllocationBatch::plan_join(const Allocator::JoinList& join) {
  const Inventory& inventory = stock_->inventory;
  WaitingList& list = stock_->waiting;
  if (auto open = inventory.check_on_sale(now_); !open) return open;
  if (list.place_for(join.buyer, inventory).offer) return {};
  if (auto within = inventory.check_limit(join.buyer, join.quantity); !within) return within;
  Waiter::Wish wish{inventory.id(), join.buyer, std::nullopt, join.quantity, list.next_rank()};
  wish.joined_at = now_;
  if (!join.category.empty()) {
    const auto category = inventory.category_named(join.category);
    if (!category) return at_field(category.error(), "category");
    if (inventory.show().categories[*category].is_hidden) {
      const Phrase why = phrase("A hidden category has no waiting list");
      return at_field(rejected_as(Rejection::invalid_order, why).error(), "category");
    }
    wish.category = *category;
  }
  const auto* known = list.find(join.buyer);
  if (known && known->wish.category == wish.category && known->wish.quantity == wish.quantity)
    return {};
  if (WaitingList::category_for(wish, inventory, now_)) return rejected_as(Rejection::not_sold_out);
  if (!list.has_room_for(join.buyer))
    return rejected_as(Rejection::sold_out, phrase("The waiting list is full"));
  plan_leave(join.buyer);
  transaction_.include<Waiter>(join.id, /*is_new=*/true);
  list_changes_.emplace_back(join.id, Waiter::Join{wish});
  list.add({join.id, std::move(wish)});
  return {};
}

void AllocationBatch::plan_leave(const UserId& buyer) {
  const auto* entry = stock_->waiting.find(buyer);
  if (!entry) return;
  transaction_.include<Waiter>(entry->id);
  list_changes_.emplace_back(entry->id, Waiter::End{Waiter::Status::left});
  stock_->waiting.remove(buyer);
}

// ---- new orders

void AllocationBatch::plan_hold(Request& request, const Allocator::Hold& hold) {
  if (const auto existing = transaction_.seen<Order>(hold.order).state) {
    if (existing->buyer == hold.buyer)
      request.answer.emplace(answer_with_order(hold.order));
    else
      request.answer.emplace(rejected_as(Rejection::already_exists));
    return;
  }
  if (hold.grant && now_ > hold.grant->place_by) {  // its use of the code may be released by now
    request.answer.emplace(failed_with(Failure::timed_out));
    return;
  }
  if (stock_->inventory.show().details.needs_account && !hold.is_confirmed && !hold.counter) {
    request.answer.emplace(rejected_as(Rejection::account_required));
    return;
  }
  const bool repeats_one_of_this_batch = stock_->inventory.held_until(hold.order).has_value();
  if (owes_offers_ || repeats_one_of_this_batch) return;
  if (const auto id = sold_ticket_in(hold); id && sold_tickets_.contains(*id))
    if (const auto ticket = transaction_.seen<Ticket>(*id).state; ticket && ticket->resale)
      return hold_resale(request, hold, *id);
  const Show::State& show = stock_->inventory.show();
  Answered<Answers> answers;
  if (show.details.questions || hold.additions) answers = answers_for(show, hold);
  auto picks = answers ? stock_->inventory.claim(hold, now_) : std::unexpected{answers.error()};
  if (!picks) {
    request.answer.emplace(std::unexpected(std::move(picks.error())));
    return;
  }
  stock_->inventory.note_ties(hold);
  plan({hold.order, hold.buyer, deadline_for(show, hold, now_), *std::move(picks), &request,
        std::nullopt, *std::move(answers)});
}

std::optional<TicketId> AllocationBatch::sold_ticket_in(const Allocator::Hold& hold) const {
  if (hold.items.size() != 1 || !hold.items.front().ticket || !hold.items.front().category.empty())
    return std::nullopt;
  const Inventory& inventory = stock_->inventory;
  const auto place = place_of(inventory.id(), *hold.items.front().ticket);
  return place && inventory.is_sold(*place) ? hold.items.front().ticket : std::nullopt;
}

// The ticket's event gives birth to the order, as it does for a standalone ticket.
void AllocationBatch::hold_resale(Request& request, const Allocator::Hold& hold,
                                  const TicketId& id) {
  const Inventory& inventory = stock_->inventory;
  const auto ticket = transaction_.seen<Ticket>(id);
  if (hold.guest) {
    request.answer.emplace(
        rejected_as(Rejection::account_required, phrase("Sign in to buy a resold ticket")));
    return;
  }
  if (auto allowed = inventory.check_resale(hold, *ticket.state, now_); !allowed) {
    request.answer.emplace(std::unexpected(std::move(allowed.error())));
    return;
  }
  const Show::State& show = inventory.show();
  Ticket::ReserveResale wanted{hold.order, hold.buyer,
                               std::min(now_ + hold.hold_ms, show.trade_ends_at())};
  wanted.category = show.categories.at(ticket.state->seat.category).name;
  if (show.details.tax) wanted.tax_rate = show.details.tax->rate;
  if (hold.counting && !hold.counting->pool.text.empty()) wanted.pool = hold.counting->pool;
  const Ticket::Command reserve = std::move(wanted);
  const auto decided = Ticket::decide(ticket.state.get(), reserve, now_);
  if (!decided) {
    request.answer.emplace(rejected_as(decided.error()));
    return;
  }
  stage_ticket(id, reserve);
  stock_->inventory.note_ties(hold);
  const Ticket::Event written = as_written<Ticket>(decided->events.front());
  const auto& reserved = std::get<Ticket::ResaleReserved>(written);
  auto answer = std::make_shared<Allocator::State>();
  answer->order = Order::evolve(nullptr, placed_by(id, reserved, ticket.version));
  request.answer.emplace(Seen<Allocator>{1, std::move(answer)});
}

void AllocationBatch::plan(Placement placement) {
  const Inventory& inventory = stock_->inventory;
  for (const Inventory::Pick& pick : placement.picks)
    transaction_.include<Ticket>(ticket_at(inventory.id(), pick.place),
                                 !inventory.has_ticket(pick.place));
  placements_.push_back(std::move(placement));
}

// The tickets decide. If one is not free, as after a takedown, the inventory is corrected.
bool AllocationBatch::stage_order(const Placement& placement) {
  Inventory& inventory = stock_->inventory;
  const Show::State& show = inventory.show();
  const std::string& title = show.details.title;
  const Allocator::Hold* hold =
      placement.request ? &std::get<Allocator::Hold>(placement.request->ask.command) : nullptr;
  OrderedShow ordered = priced_order(inventory, hold, placement.picks);
  std::vector<Ticket::Command> holds;
  bool are_free = true;
  for (const Inventory::Pick& pick : placement.picks) {
    const OrderedSeat& seat = ordered.seats[holds.size()];
    // A ticket's price is public, which the amount of a donation must not be.
    holds.emplace_back(
        Ticket::HoldSeat{{show.seller, title, seat.extra ? Money{} : seat.price, inventory.id()},
                         {pick.place, pick.category, seat.section, seat.row, seat.number},
                         placement.order,
                         placement.buyer,
                         placement.deadline});
    if (hold && hold->guest)
      std::get<Ticket::HoldSeat>(holds.back()).counted_as = hold->counted_as();
    const auto ticket = transaction_.seen<Ticket>(seat.ticket).state;
    are_free = are_free && (!ticket || Ticket::decide(ticket.get(), holds.back(), now_));
  }
  if (!are_free) {
    for (std::size_t i = 0; i < holds.size(); ++i)
      inventory.observe(placement.picks[i].place,
                        transaction_.seen<Ticket>(ordered.seats[i].ticket).state.get());
    return false;
  }

  const OrderedSeat& first = ordered.seats.front();
  const Version version = std::max<Version>(transaction_.seen<Ticket>(first.ticket).version, 1);
  Order::Bought bought{first.ticket, title, first.price, version};
  bool is_accepted = true;
  for (std::size_t i = 0; i < holds.size(); ++i) {
    is_accepted &= transaction_.stage<Ticket>(ordered.seats[i].ticket, holds[i], now_).has_value();
    inventory.note_ticket(placement.picks[i].place);
  }
  const OrderId& id = placement.order;
  Order::Place place{std::move(bought), placement.buyer, placement.deadline, std::move(ordered)};
  is_accepted &= transaction_.stage<Order>(id, std::move(place), now_).has_value();
  if (hold) is_accepted &= stage_records(placement, *hold);
  INVARIANT(is_accepted);

  const auto placed = transaction_.seen<Order>(id).state;
  if (placed->basket_terms()) return true;
  const AtCounter* sale = hold && hold->counter && !hold->pay_later() ? &*hold->counter : nullptr;
  if (sale || (hold && placed->is_free() && !placed->awaits_proof()))
    complete_at_once(placement, *hold, sale);
  return true;
}

// Whoever has reserved through the box office gets a guest's link, to pay by card.
bool AllocationBatch::stage_records(const Placement& placement, const Allocator::Hold& hold) {
  bool is_accepted = true;
  const auto stage = [&](const Order::Command& command) {
    is_accepted &= transaction_.stage<Order>(placement.order, command, now_).has_value();
  };
  if (hold.guest) {
    stage(Order::SetContact{hold.guest->contact});
    stage(Order::SetGuest{hold.guest->guest});
  } else if (hold.pay_later() || hold.basket_terms()) {
    stage(Order::SetContact{hold.counter ? hold.counter->contact : hold.additions->contact});
    if (hold.counter && order_of_guest(hold.buyer))
      stage(Order::SetGuest{{hold.additions->language}});
  }
  if (hold.terms) stage(Order::AcceptTerms{hold.buyer, *hold.terms});
  if (!placement.answers.given.empty()) stage(Order::SetAnswers{placement.answers});
  return is_accepted;
}

void AllocationBatch::complete_at_once(const Placement& placement, const Allocator::Hold& hold,
                                       const AtCounter* counter) {
  const Inventory& inventory = stock_->inventory;
  const OrderId& id = placement.order;
  Order::StartPayment payment{PaymentId{id.bytes()}, placement.buyer, {}};
  payment.books = Books{};
  if (hold.test_mode) payment.terms.mode = *hold.test_mode;
  if (counter) {
    payment.terms.mode = counter->mode;
    payment.books = Books{.payee = inventory.show().seller, .counter = counter->sale};
    if (counter->contact != Contact{})  // an empty one would erase the answers
      static_cast<void>(transaction_.stage<Order>(id, Order::SetContact{counter->contact}, now_));
  }
  if (transaction_.stage<Order>(id, payment, now_))
    for (const Inventory::Pick& pick : placement.picks)
      stage_ticket(ticket_at(inventory.id(), pick.place), Ticket::Sell{id, now_});
}

// ---- answers

Seen<Allocator> AllocationBatch::answer_with_order(const OrderId& id) const {
  const auto order = transaction_.seen<Order>(id);
  auto answer = std::make_shared<Allocator::State>();
  answer->order = *order.state;
  return {order.version, std::move(answer)};
}

Seen<Allocator> AllocationBatch::answer_from_stock(const Allocator::Command& command) const {
  auto answer = std::make_shared<Allocator::State>();
  const auto* read = std::get_if<Allocator::ReadAvailability>(&command);
  if (read || std::holds_alternative<Allocator::ReadSales>(command)) {
    answer->availability = stock_->inventory.availability(read && read->with_seats);
    answer->availability.waiting = stock_->waiting.size();
  }
  if (const auto* join = std::get_if<Allocator::JoinList>(&command))
    answer->place = stock_->waiting.place_for(join->buyer, stock_->inventory);
  if (const auto* look = std::get_if<Allocator::ReadPlace>(&command))
    answer->place = stock_->waiting.place_for(look->buyer, stock_->inventory);
  if (const auto* wanted = std::get_if<Allocator::ReadHolds>(&command))
    answer->holds = stock_->inventory.holds(*wanted);
  return {1, std::move(answer)};
}

}  // namespace usher
