// Sold tickets as their holders and door staff see them.
#pragma once

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/admission/test_sales.hpp"
#include "actors/market/domain/sales/card_cost.hpp"
#include "actors/market/shows/show_summary.hpp"
#include "base/json_writer.hpp"

namespace usher::http {

// What a public ticket shows beyond the fields of a plain listing. Nothing for most tickets.
void write_listing_extras(JsonWriter& json, const Ticket::State& ticket, const Currency& currency);
// The status that the change gives a public ticket. Empty if it is private or gives none.
[[nodiscard]] std::string_view public_status(const Ticket::Change& change);
// `show` is empty for a standalone ticket.
void write_pass(JsonWriter& json, const Pass& pass, const std::optional<ShowSummary>& show,
                bool by_payout, const Currency& currency, bool is_season = false,
                bool is_test = false, const std::optional<CardCost>& resale_cost = {});
// Fields only. They never include the code or the holder. A ticket that admits once a day is shown
// as it is on the day in `times`.
void write_door_ticket(JsonWriter& json, const TicketId& id, const Ticket::State& ticket,
                       const TicketKeys::State& keys, const Occasions& shows,
                       const std::vector<Ticket::EntryTimes>& times, const TestSales& tests);

// For whoever has the link of a gift, and so without its price.
void write_gift_ticket(JsonWriter& json, const TicketId& id, const Ticket::State& ticket,
                       const Occasions& shows, bool is_test);

}  // namespace usher::http
