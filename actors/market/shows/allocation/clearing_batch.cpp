#include "actors/market/shows/allocation/clearing_batch.hpp"

#include <algorithm>

#include "actors/market/core/hosting.hpp"
#include "actors/market/domain/sales/chain.hpp"
#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "actors/market/shows/local_time.hpp"

namespace usher {
namespace {

// A restored order may learn of a resale's refund before that resale is completed again.
bool debt_depends_on_resale(const OrderId& id, const Order::State& order, const TicketId& ticket_id,
                            const Ticket::State& ticket) {
  const Order::Payment* payment = order.captured_payment();
  return payment && ticket.is_being_resold() && ticket.sale()->order == id &&
         has_left_unnamed(order, *payment, ticket_id);
}

}  // namespace

const OrderId* ClearingBatch::order_in(const Allocator::Command& command) {
  if (const auto* clear = std::get_if<Allocator::Clear>(&command)) return &clear->order;
  if (const auto* move = std::get_if<Allocator::Move>(&command)) return &move->order;
  if (const auto* wanted = std::get_if<Allocator::Assign>(&command)) return &wanted->order;
  if (const auto* offer = std::get_if<Allocator::Offer>(&command)) return &offer->tickets.order;
  const auto* refund = std::get_if<Allocator::Refund>(&command);
  return refund ? &refund->order : nullptr;
}

void ClearingBatch::run(Transaction::Done done) {
  done_ = std::move(done);
  for (Request& request : requests_) {
    const OrderId& id = *order_in(request.ask.command);
    if (id.slot() == clearer_.slot())
      include(id);
    else
      request.answer.emplace(rejected_as(Rejection::not_found));
  }
  acquire_then(&ClearingBatch::include_tickets);
}

void ClearingBatch::include(const OrderId& id) {
  transaction_.include<Order>(id);
  orders_.insert(id);
}

void ClearingBatch::acquire_then(void (ClearingBatch::*step)()) {
  transaction_.acquire([this, step](std::optional<Failure> failure) {
    if (failure) return fail(*failure);
    (this->*step)();
  });
}

void ClearingBatch::fail(Failure failure) {
  transaction_.abort();
  std::exchange(done_, {})(failure);
}

void ClearingBatch::include_tickets() {
  for (Request& request : requests_) {
    if (request.answer) continue;
    const OrderState found = order(*order_in(request.ask.command));
    if (!found || found->clearer() != clearer_) {
      request.answer.emplace(rejected_as(Rejection::not_found));
      continue;
    }
    for (const LineItem& line : found->items()) {
      transaction_.include<Ticket>(line.ticket);
      tickets_.insert(line.ticket);
    }
    if (const auto* move = std::get_if<Allocator::Move>(&request.ask.command))
      for (const WantedMove& each : move->moves)
        if (place_of(clearer_, each.to)) transaction_.include<Ticket>(each.to);
  }
  acquire_then(&ClearingBatch::include_other_orders);
}

// The tickets are locked, so no resale can add an order to those found here.
void ClearingBatch::include_other_orders() {
  for (const TicketId& id : tickets_) {
    const TicketState found = ticket(id);
    INVARIANT(found != nullptr);
    if (const Ticket::Hold* sale = found->sale()) include(sale->order);
    for (const Ticket::Resold& link : found->resales) {
      include(link.from);
      include(link.to);
    }
  }
  acquire_then(&ClearingBatch::clear_and_commit);
}

void ClearingBatch::clear_and_commit() {
  now_ = runtime_.clock.now_ms();
  for (Request& request : requests_) {
    if (request.answer || !request.ask.done) continue;
    const OrderId& id = *order_in(request.ask.command);
    if (!std::holds_alternative<Allocator::Clear>(request.ask.command) &&
        now_ > request.ask.options.deadline) {
      request.answer.emplace(failed_with(Failure::timed_out));
      continue;
    }
    request.answer.emplace(decide(id, request.ask.command).transform([&](Order::State decided) {
      auto answer = std::make_shared<Allocator::State>();
      answer->order = std::move(decided);
      return Seen<Allocator>{transaction_.seen<Order>(id).version, std::move(answer)};
    }));
  }
  transaction_.commit(std::exchange(done_, {}));
}

Answered<Order::State> ClearingBatch::decide(const OrderId& id, const Allocator::Command& command) {
  if (const auto* offered = std::get_if<Allocator::Offer>(&command)) return offer(*offered);
  const auto* refund = std::get_if<Allocator::Refund>(&command);
  const auto* move = std::get_if<Allocator::Move>(&command);
  const auto* owner = std::get_if<Allocator::Assign>(&command);
  const auto done = owner  ? assign(*owner)
                    : move ? move_seats(*move)
                           : clear(id, refund ? &refund->request : nullptr);
  return done.transform([&] { return *order(id); });
}

Answered<void> ClearingBatch::clear(const OrderId& id, const Order::RequestRefund* refund) {
  const auto lines = order(id)->items();
  const bool is_paid = order(id)->status == Order::Status::complete;
  if (is_paid)
    for (const LineItem& line : lines) catch_up(id, line.ticket);
  if (!refund || !has_books(*order(id))) open_books(id);
  if (refund)
    if (auto requested = request_refund(id, *refund); !requested) return requested;
  if (!is_paid) return {};

  bool is_finished = true;
  for (const LineItem& line : lines) {
    is_finished = undo_unpaid_resales(line.ticket) && is_finished;
    is_finished = reinstate(line.ticket) && is_finished;
    if (debt_depends_on_resale(id, *order(id), line.ticket, *ticket(line.ticket)))
      is_finished = false;
    pass_on_proceeds(line.ticket);
    restrict(line.ticket);
  }
  if (stock_) {
    const Show::State& show = stock_->inventory.show();
    // Nothing is released while the cancellation is still on its way to this order.
    if (show.stage == Show::Stage::cancelled && !show.cancellation_finished &&
        !order(id)->is_called_off)
      return {};
    stage(id, Order::FollowShowEnd{show.details.occasion().end()});
  }
  if (is_finished) stage(id, Order::FinishClearing{});
  return {};
}

// The messages between the ticket and its orders may still be on their way.
void ClearingBatch::catch_up(const OrderId& id, const TicketId& ticket_id) {
  if (const auto hold = ticket(ticket_id)->hold; hold && hold->order == id && !hold->sold)
    stage(ticket_id, Ticket::Sell{id, order(id)->ended_at});
  const TicketState sold = ticket(ticket_id);
  for (const Ticket::Resold& link : sold->resales)
    stage(link.from,
          Order::NoteResale{ticket_id, link.to, link.price, link.by_payout, link.at, {}, link.fee});
  open_resales(ticket_id, *sold);
}

void ClearingBatch::open_resales(const TicketId& id, const Ticket::State& sold) {
  std::set<OrderId> unopened;
  for (const Ticket::Resold& link : sold.resales)
    for (const OrderId& each : {link.from, link.to})
      if (const auto* paid = order(each)->captured_payment(); paid && !paid->books)
        unopened.insert(each);
  const auto is_included = [this](const LineItem& line) { return tickets_.contains(line.ticket); };
  // From the last one, because a reseller's claim takes the proceeds of the reseller before.
  for (auto link = sold.resales.rbegin(); link != sold.resales.rend(); ++link) {
    // By today's rules too, a reseller bears the loss of a used ticket until its scan is undone.
    const bool is_used = sold.admission && sold.sale()->order == link->to;
    const bool forfeits =
        !is_used && is_forfeiting_resale(*order(link->to)) && !is_forfeited(*order(link->from), id);
    if (!forfeits && !unopened.contains(link->from) && !unopened.contains(link->to)) continue;
    const bool is_broken = is_broken_resale(id, *link, *order(link->from), *order(link->to));
    for (const OrderId& each : {link->from, link->to}) {
      const UserId* payee = order(each)->payee();
      Order::OpenBooks open{payee ? *payee : sold.listing.owner,
                            is_broken || has_uncovered_resale(*order(each))};
      if (forfeits && each == link->from) open.forfeited = id;
      if (!std::ranges::all_of(order(each)->items(), is_included)) open.needs_clearing = true;
      stage(each, open);
    }
  }
}

void ClearingBatch::open_books(const OrderId& id) {
  const OrderState opened = order(id);
  const UserId* payee = opened->payee();
  stage(id, Order::OpenBooks{payee ? *payee : ticket(opened->ticket.id)->listing.owner});
}

Answered<void> ClearingBatch::request_refund(const OrderId& id, Order::RequestRefund request) {
  request.is_cleared = true;
  if (request.only_relists) return relist(id, std::move(request));
  const OrderState before = order(id);
  const Show::State* show = request.by_holder && stock_ ? &stock_->inventory.show() : nullptr;
  const auto closes_at = show ? show->returns_close_at() : std::nullopt;
  if (closes_at && now_ < *closes_at) request.return_fee = show->details.returns.value().fee;
  const auto after = after_command(*before, request, now_);
  if (!after && after.error() == Rejection::not_owner && closes_at)
    return rejected_as(Rejection::not_returnable,
                       phrase("Tickets could be returned until {0}",
                              time_phrase(*closes_at, show->details.time_zone)));
  const Order::Payment* paid = before->captured_payment();
  if (!after && after.error() == Rejection::not_returnable && paid->basket() &&
      paid->basket()->is_season)
    return rejected_as(after.error(), phrase("A season can only be returned whole"));
  if (!after) return rejected_as(after.error());
  for (const LineItem& line : before->items())
    if (const auto why = why_not_taken_back(id, *before, *after, line.ticket, *ticket(line.ticket),
                                            request.by_holder.has_value()))
      return rejected_as(*why);
  stage(id, request);
  return {};
}

// Without named tickets, it takes all that can go back on sale. A repeat changes nothing.
Answered<void> ClearingBatch::relist(const OrderId& id, Order::RequestRefund request) {
  const OrderState sale = order(id);
  const std::set<TicketId> named(request.tickets.begin(), request.tickets.end());
  std::size_t on_sale = 0;
  request.tickets.clear();
  for (const LineItem& line : sale->items()) {
    if (!named.empty() && !named.contains(line.ticket)) continue;
    const TicketState now = ticket(line.ticket);
    const TicketReturn* returned = sale->find_return(line.ticket);
    const bool is_used = now->admission && now->sale()->order == id;
    if (is_relistable(id, *sale, line.ticket, *now))
      request.tickets.push_back(line.ticket);
    else if (returned && returned->relisted && !is_used && !sale->find_resale(line.ticket))
      ++on_sale;
  }
  if (request.tickets.size() + on_sale < std::max<std::size_t>(named.size(), 1))
    return rejected_as(Rejection::not_relistable);
  // In this order, because the first sets the reminders that the tickets' events clear.
  stage(id, request);
  for (const TicketId& each : request.tickets)
    stage(each, Ticket::Relist{id, order(id)->find_return(each)->at, {}, /*was_void=*/true});
  return {};
}

bool ClearingBatch::undo_unpaid_resales(const TicketId& id) {
  for (;;) {
    const TicketState now = ticket(id);
    if (!now->sale() || now->called_off || now->resales.empty() ||
        now->resales.back().to != now->sale()->order)
      return true;
    const Ticket::Resold link = now->resales.back();
    const OrderState last = order(link.to);
    const TicketReturn* returned = last->find_return(id);
    if (!returned || !returned->to_reseller) return true;
    if (now->is_being_resold()) return false;  // that buyer may have been charged already
    if (now->admission) {
      stage(id, Ticket::Void{link.to, returned->at});
      return true;
    }
    stage(link.to, Order::NoteStanding{{.is_undone = true}});
    stage(link.from, Order::NoteCover{{id, {}}});
    stage(link.from, Order::UndoResale{id});
    const OrderState earlier = order(link.from);
    const UserId& reseller = last->resale.value().reseller;
    stage(id,
          Ticket::UndoResale{reseller, reseller != earlier->buyer, restriction_of(*earlier, id)});
    INVARIANT(ticket(id)->resales.size() < now->resales.size());
    if (!earlier->find_return(id)) stage(link.from, Order::NoteHandback{id, reseller});
  }
}

bool ClearingBatch::reinstate(const TicketId& id) {
  const TicketState now = ticket(id);
  if (!now->sale() || now->called_off) return true;
  const OrderId sale = now->sale()->order;
  const OrderState paid = order(sale);
  if (!is_paid_again(*paid, id)) return true;
  if (now->is_being_resold()) return false;  // that purchase decides who has the ticket
  // In this order, because the first sets a reminder that the second clears.
  stage(sale, Order::Reinstate{id});
  stage(id, Ticket::Reinstate{paid->buyer, paid->ended_at, paid->find_return(id)->at});
  if (!now->admission)
    stage(sale, Order::NoteHandback{id, now->sale()->holder.value_or(paid->buyer)});
  return true;
}

// A sale's proceeds include its own cover, so that is passed back from the last sale. A dispute
// freezes the sales after it, so that is passed forward.
void ClearingBatch::pass_on_proceeds(const TicketId& id) {
  const TicketState sold = ticket(id);
  if (sold->called_off) return;
  const auto& links = sold->resales;
  for (auto link = links.rbegin(); link != links.rend(); ++link)
    if (link->by_payout)
      stage(link->from,
            Order::NoteCover{{id, cover_between(id, *order(link->from), *order(link->to))}});
  for (const Ticket::Resold& link : links)
    if (link.by_payout)
      stage(link.to, Order::NoteStanding{{cover_between(id, *order(link.from), *order(link.to)),
                                          freezes_resales(*order(link.from)),
                                          is_forfeited(*order(link.from), id)}});
}

void ClearingBatch::restrict(const TicketId& id) {
  const TicketState sold = ticket(id);
  if (const Ticket::Hold* sale = sold->sale())
    stage(id, Ticket::Restrict{restriction_of(*order(sale->order), id)});
}

void ClearingBatch::stage(const OrderId& id, const Order::Command& command) {
  static_cast<void>(transaction_.stage<Order>(id, command, now_));
}

void ClearingBatch::stage(const TicketId& id, const Ticket::Command& command) {
  const Version before = transaction_.seen<Ticket>(id).version;
  static_cast<void>(transaction_.stage<Ticket>(id, command, now_));
  const auto after = transaction_.seen<Ticket>(id);
  if (!stock_ || after.version == before) return;
  const Ticket::Hold* sale = after.state->sale();
  const OrderState buyer = sale ? order(sale->order) : nullptr;
  stock_->inventory.observe(after.state->seat.index, after.state.get(),
                            buyer ? &buyer->buyer : nullptr);
}

}  // namespace usher
