// A guest's order changes its owner or its address.
#include "actors/market/core/hosting.hpp"
#include "actors/market/shows/allocation/clearing_batch.hpp"

namespace usher {

Answered<void> ClearingBatch::assign(const Allocator::Assign& wanted) {
  const OrderId& id = wanted.order;
  const OrderState before = order(id);
  const auto& correction = wanted.correction;
  const bool changes_owner = before->buyer != wanted.to;
  if (!changes_owner && (!correction || before->contact.as_optional() == correction->contact))
    return {};
  if (before->buyer != wanted.from || (changes_owner && !before->guest) ||
      before->guest.value_or(OnlineGuest{}).link_at != wanted.link_at)
    return rejected_as(Rejection::not_owner);
  const bool is_paid = before->status == Order::Status::complete;
  if (changes_owner && !is_paid)
    return rejected_as(Rejection::contact_not_changeable,
                       phrase("Only a paid order can be added to an account"));
  if (correction && before->contact_changes.value_or(0) >= Order::contact_changes_max)
    return rejected_as(Rejection::contact_not_changeable);

  std::vector<TicketId> held;
  for (const LineItem& line : before->items()) {
    if (is_paid) catch_up(id, line.ticket);
    const TicketState now = ticket(line.ticket);
    if (!now->belongs_to({wanted.from}) || now->sale()->order != id) continue;
    held.push_back(line.ticket);
    if (now->is_being_resold()) return rejected_as(Rejection::resale_in_progress);
    if (!correction || !now->valid_code() || now->admission || before->find_return(line.ticket))
      continue;
    const Ticket::Reissue reissue{{wanted.from}, wanted.from, correction->code};
    if (const auto decided = Ticket::decide(now.get(), reissue, now_); !decided)
      return rejected_as(decided.error());
  }
  if (changes_owner) stage(id, Order::Assign{wanted.to});
  if (correction) {
    Order::SetContact set{correction->contact};
    set.may_reissue = true;
    stage(id, set);
  }
  for (const TicketId& each : held) {
    if (changes_owner) stage(each, Ticket::Assign{wanted.to});
    if (correction) stage(each, Ticket::Reissue{{wanted.to}, wanted.to, correction->code});
  }
  return {};
}

}  // namespace usher
