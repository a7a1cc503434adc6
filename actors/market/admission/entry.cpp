#include "actors/market/admission/entry.hpp"

#include <cstdlib>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/local_time.hpp"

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
