// After a show has changed, its tickets and orders follow, a bounded number in each batch (S4).
// Every step may be repeated, so no position is stored until the end.
#include "actors/market/core/hosting.hpp"
#include "actors/market/shows/allocation/allocation_batch.hpp"

namespace usher {

void AllocationBatch::include_followed_tickets() {
  const Inventory& inventory = stock_->inventory;
  const TimeMs due = inventory.show().follow_up_at.value_or(0);
  if (due <= stock_->progress.followed_up_at) return;
  FollowUp& work = stock_->follow_up;
  if (work.at != due) work = {due, inventory.places_being_resold(), 0};
  const auto include = [&](std::uint64_t place) {
    transaction_.include<Ticket>(followed_tickets_.emplace_back(ticket_at(inventory.id(), place)));
  };
  for (; !work.urgent.empty() && followed_tickets_.size() < tickets_max; work.urgent.pop_back())
    include(work.urgent.back());
  for (; work.next_place < inventory.places() && followed_tickets_.size() < tickets_max;
       ++work.next_place)
    if (inventory.has_ticket(work.next_place)) include(work.next_place);
  ends_follow_up_ = work.urgent.empty() && work.next_place == inventory.places();
  has_more_ = has_more_ || !ends_follow_up_;
}

void AllocationBatch::follow_tickets() {
  if (followed_tickets_.empty()) return;
  const Show::State& show = stock_->inventory.show();
  const Ticket::Command follow =
      Ticket::FollowShow{show.details.title, show.trade_ends_at(), show.details.resale_cap_percent,
                         show.stage == Show::Stage::stopped, show.is_taken_down.has_value()};
  const bool has_notice = show.notice && show.notice->at > stock_->progress.followed_up_at;
  const TimeMs edited_at = has_notice ? show.notice->edited_at.value_or(show.notice->at) : 0;
  const auto is_new = [this](const ShowMessage& message) {
    return message.at > stock_->progress.followed_up_at;
  };
  const bool has_message = show.messages && is_new(show.messages->back());
  const auto change = [this](const OrderId& order, Order::Command command) {
    transaction_.include<Order>(order);
    order_changes_.emplace_back(order, std::move(command));
  };
  for (const TicketId& id : followed_tickets_) {
    const auto ticket = transaction_.seen<Ticket>(id).state;
    if (!ticket) continue;
    stage_ticket(id, follow);
    if (show.stage == Show::Stage::cancelled) continue;
    if (const auto& hold = ticket->hold; hold && !hold->sold) {
      change(hold->order,
             Order::LimitDeadline{ticket->resale ? show.trade_ends_at() : show.sale_closes_at()});
      if (has_notice) change(hold->order, Order::TellOfChange{edited_at, *hold->holder});
    }
    if (has_notice) {
      const Order::FollowShowEnd ends{show.details.occasion().end()};
      if (const Ticket::Hold* sale = ticket->sale())
        change(sale->order, ends);
      else if (ticket->hold)
        change(ticket->hold->order, ends);
      for (const Ticket::Resold& resold : ticket->resales) change(resold.from, ends);
    }
    if (has_notice && ticket->valid_code())
      change(ticket->sale()->order, Order::TellOfChange{edited_at, *ticket->sale()->holder});
    if (has_message && ticket->valid_code() &&
        stock_->follow_up.told.insert(ticket->sale()->holder.value().text).second)
      for (std::size_t i = 0; i < show.messages->size(); ++i)
        if (is_new((*show.messages)[i]))
          change(ticket->sale()->order,
                 Order::SendMessage{{i + 1, ticket->sale()->holder.value()}});
  }
  if (ends_follow_up_) stock_->follow_up.told = {};
}

void AllocationBatch::plan_progress() {
  const Inventory& inventory = stock_->inventory;
  if (!inventory.show().was_published) return;
  SaleProgress::State progress = stock_->progress;
  progress.is_sold_out = inventory.is_sold_out();
  if (ends_follow_up_) progress.followed_up_at = stock_->follow_up.at;
  if (progress == stock_->progress) return;
  transaction_.include<SaleProgress>(SaleProgressId{inventory.id().bytes()});
  progress_ = progress;
}

}  // namespace usher
