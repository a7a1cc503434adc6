#include "actors/market/admission/entry.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/admission/test_sales.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/local_time.hpp"
#include "actors/market/tickets/ticket_service.hpp"

namespace usher {
namespace entry_rules {
namespace {

constexpr std::size_t holders_orders_max = 50;  // the newest, and as many received tickets

Ticket::Period day_around(TimeMs time, const std::string& zone) {
  constexpr DurationMs offset_ms = DurationMs{EntryRule::day_starts_at_hour} * 3'600'000;
  const std::string date = local_date_text(time - offset_ms, zone);
  return {start_of_day(date, zone).value_or(time) + offset_ms,
          start_of_day(date, zone, 1).value_or(time) + offset_ms};
}

}  // namespace
}  // namespace entry_rules

std::vector<Ticket::EntryTimes> entry_times(const ShowSummary& show, TimeMs at) {
  const Occasion& when = show.occasion;
  const auto day = [&](TimeMs time) { return entry_rules::day_around(time, when.time_zone); };
  std::vector<Ticket::EntryTimes> times;
  for (const auto& [category, rule] : show.entry_rules)
    if (rule.is_daily)
      times.push_back({category, {day(when.starts_at).from, day(when.end() - 1).until}, day(at)});
    else
      times.push_back(
          {category,
           {when.starts_at - rule.opens_before_ms, when.starts_at + rule.closes_after_ms}});
  return times;
}

std::vector<Ticket::EntryTimes> door_times(const ShowSummary& show, TimeMs at, DoorKind door) {
  const Occasion& when = show.occasion;
  Ticket::Period open{
      std::min(when.starts_at - early_entry_ms, when.doors_at.value_or(when.starts_at)),
      when.end()};
  if (door == DoorKind::one_show)
    open = {std::min(open.from, entry_rules::day_around(when.starts_at, when.time_zone).from),
            std::max(open.until, entry_rules::day_around(when.end() - 1, when.time_zone).until)};
  std::vector<Ticket::EntryTimes> times = entry_times(show, at);
  for (std::uint64_t category = 0; category < show.categories.size(); ++category)
    if (!show.entry_rules.contains(category)) times.push_back({category, open});
  return times;
}

Task<Seen<Ticket>> admit_ticket(Invocation call, TicketId id, Ticket::CheckIn scan) {
  if (takes_real_money(call.market)) {
    const auto ticket = co_await call.market.tickets.get(id, call.deadline());
    // A code belongs to one sale, so a resale after this read cannot make it valid. The ticket's
    // own refusals come first, so that a stranger learns nothing about the sale.
    if (ticket.state->is_checked_by(scan.staff) && ticket.state->valid_code() == scan.code) {
      const bool is_test = co_await is_test_sale(call, ticket.state->sale()->order);
      if (is_test)
        co_return rejected_as(Rejection::ticket_void,
                              phrase("This is a test ticket. No real money was paid for it"));
    }
  }
  const Ticket::Command command = std::move(scan);
  co_return co_await call.market.tickets.ask(id, command, call.ask_options());
}

bool are_neighbouring_slots(const ShowSummary& door, const ShowSummary& other) {
  return door.production && door.production == other.production &&
         std::abs(door.occasion.starts_at - other.occasion.starts_at) <= other_slot_ms_max;
}

Task<HolderDetails> holder_details(Invocation call, TicketId id, Ticket::State ticket) {
  using Kind = TicketSelection::Kind;
  const Ticket::Hold sale = *ticket.sale();
  HolderDetails details;
  details.order = co_await call.market.orders.get(sale.order, call.deadline());
  const UserId holder = sale.holder.value_or(details.order.state->buyer);
  std::vector<TicketSelection> selections;
  selections.push_back({Kind::bought_by, holder, ticket.listing.show});
  if (sale.transferred) selections.push_back({Kind::received_by, holder});
  const PageRequest newest{entry_rules::holders_orders_max, {}, ticket.listing.owner.text};
  for (const TicketSelection& selection : selections) {
    const auto page = co_await call.market.admission.tickets(selection, newest);
    for (const TicketRow& row : page.rows)
      if (row.id != id && row.state.listing.show == ticket.listing.show && row.state.valid_code() &&
          !std::ranges::contains(details.others, row.id, &TicketRow::id))
        details.others.push_back(row);
  }
  co_return details;
}

}  // namespace usher
