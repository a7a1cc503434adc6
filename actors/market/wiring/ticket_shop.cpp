#include "actors/market/wiring/ticket_shop.hpp"

#include <string>

#include "actors/market/admission/admission_check.hpp"
#include "actors/market/ledger/ledger_check.hpp"
#include "actors/market/shows/allocation/allocation_check.hpp"
#include "actors/market/wiring/all_aggregates.hpp"

namespace usher {

std::vector<ReminderRule> TicketShop::reminder_rules(const MarketOptions& options) {
  std::vector<ReminderRule> rules;
  for (const auto name :
       {ReminderName::expire, ReminderName::settle, ReminderName::tell_ticket, ReminderName::refund,
        ReminderName::look_up, ReminderName::show_work, ReminderName::poll, ReminderName::recheck,
        ReminderName::follow_up, ReminderName::clear, ReminderName::release, ReminderName::closing,
        ReminderName::check_holders, ReminderName::invitation, ReminderName::update_dates,
        ReminderName::check_uses, ReminderName::pay_later, ReminderName::erase_answers,
        ReminderName::follow_baskets}) {
    const bool settles = name == ReminderName::settle || name == ReminderName::poll;
    rules.push_back({name, repeats_an_effect(name),
                     settles ? options.settle_retry_ms_min : options.reminder_retry_ms_min,
                     settles ? options.settle_retry_ms_max : options.reminder_retry_ms_max,
                     is_about_money(name)});
    rules.back().is_routine = name == ReminderName::poll || name == ReminderName::recheck;
  }
  rules.push_back({ReminderName::pay_reseller, true, options.reminder_retry_ms_min,
                   options.reminder_retry_ms_max, false});
  constexpr DurationMs funds_retry_ms_max = 3'600'000;
  rules.push_back({ReminderName::await_funds, true, options.settle_retry_ms_min, funds_retry_ms_max,
                   false, /*is_routine=*/true});
  for (ReminderRule& rule : rules)
    if (rule.name == ReminderName::expire) rule.delay_ms_max = options.hold_ms_max;
  return rules;
}

void TicketShop::check(const ReplayedShard<TicketShop>& shard, Tally& tally,
                       const ReplayReport& report) {
  const auto& tickets = shard.of<Ticket>();
  const auto& orders = shard.of<Order>();
  for (const auto& [stream, order] : orders) {
    const auto id = key_of<Order>(stream)->hex();
    const auto& state = order.state;
    tally.orphans.see(key_of<Order>(stream).value(), state);
    tally.baskets.see(key_of<Order>(stream).value(), state, report);
    std::size_t kept = 0;
    for (const auto& payment : state.payments)
      if (payment.status == Order::PaymentStatus::captured) ++kept;
    const bool complete = state.status == Order::Status::complete;
    if (kept != (complete ? 1u : 0u))
      report("P3: order " + id + " kept " + std::to_string(kept) + " charges");
    const auto ticket = tickets.find(stream_of(state.ticket.id));
    const bool holds = ticket != tickets.end() && ticket->second.state.hold &&
                       stream_of(ticket->second.state.hold->order) == stream;
    if (!state.has_ended() && !holds && state.has_tickets())
      report("P1: order " + id + " is live and its ticket is not held by it");
    if (complete)
      ++tally.complete_orders;
    else if (state.has_ended())
      ++tally.cancelled_orders;
    else
      ++tally.live_orders;
  }
  for (const auto& [stream, ticket] : tickets) {
    if (!ticket.state.hold) continue;
    const auto& hold = *ticket.state.hold;
    const auto id = key_of<Ticket>(stream)->hex();
    const auto found = orders.find(stream_of(hold.order));
    if (found == orders.end()) {
      report("P1: ticket " + id + " is held by an order that does not exist");
      continue;
    }
    const auto& order = found->second.state;
    if (hold.sold != (order.status == Order::Status::complete) && (hold.sold || !order.has_ended()))
      report("P1: ticket " + id + " and its order disagree about the sale");
    const TicketReturn* returned = order.find_return(*key_of<Ticket>(stream));
    if (returned && returned->to_reseller) returned = nullptr;  // clearing takes it back
    const ReminderKey tell{returned ? returned->at : order.ended_at, stream_of(hold.order),
                           static_cast<std::uint8_t>(ReminderName::tell_ticket)};
    if (order.has_ended() && (!hold.sold || (returned && !hold.voided)) && !shard.has(tell) &&
        !order.awaits_clearing())
      report("P4: ticket " + id + " is held by an ended order and nothing frees it");
  }
  for (const auto& [stream, account] : shard.of<Account>()) {
    tally.orphans.see(account.state);
    if (!key_of<Account>(stream).value().id()) ++tally.unerasable_accounts;
  }
  check_admission(shard, report);
  check_allocations(shard.of<Show>(), tickets, orders, report);
  check_ledger(tickets, orders, report);
  tally.tickets += tickets.size();
  tally.orders += orders.size();
  for (const auto& each : shard.of<Account>())
    if (!each.second.state.alias_of) ++tally.accounts;
  tally.request_keys += shard.of<RequestKey>().size();
}

template class ReplayOf<TicketShop>;

}  // namespace usher
