#include "http/admission/admission_view.hpp"

#include <algorithm>

#include "actors/market/admission/entry.hpp"
#include "actors/market/admission/ticket_code.hpp"
#include "actors/market/shows/local_time.hpp"
#include "http/front/json.hpp"
#include "http/shows/occasion_view.hpp"

namespace usher::http {
namespace {

std::string_view pass_status_name(Pass::Status status) {
  switch (status) {
    case Pass::Status::valid:
      return "valid";
    case Pass::Status::admitted:
      return "admitted";
    case Pass::Status::on_resale:
      return "on_resale";
    case Pass::Status::refunded:
      return "void";
    case Pass::Status::transferred:
      return "transferred";
    case Pass::Status::unconfirmed:
      return "unconfirmed";
    case Pass::Status::resold:
      break;
  }
  return "resold";
}

std::string_view listing_status_name(const Ticket::State& ticket) {
  if (ticket.taken_down) return "taken_down";
  if (ticket.sale() && !ticket.valid_code()) return "void";
  if (ticket.withdrawn) return "withdrawn";
  const bool is_hidden = ticket.is_suspended || (ticket.resale && ticket.restriction);
  if (is_hidden && !ticket.hold) return "suspended";
  return ticket.resale ? "on_resale" : "";
}

bool is_restricted_by(const Ticket::State& ticket, Ticket::Restriction cause) {
  return ticket.valid_code() && ticket.restriction.as_optional() == cause;
}

// A gift and a resold ticket are not returned.
void write_return_terms(JsonWriter& json, const Pass& pass, const ShowSummary::Returns& terms,
                        const Currency& currency) {
  const Ticket::State& ticket = pass.ticket;
  const Money price = ticket.listing.price;
  const bool is_resold = !ticket.resales.empty() && ticket.resales.back().to == pass.order;
  if (!terms.is_open || pass.status != Pass::Status::valid || price == Money{} || is_resold ||
      ticket.sale()->transferred)
    return;
  const Money fee = std::min(terms.fee, price);
  json.key("returnTerms").begin_object().field("until", iso_time(terms.until));
  json.key("refund").raw(to_decimal({price.minor - fee.minor}, currency));
  json.key("fee").raw(to_decimal(fee, currency)).end_object();
}

void write_ticket_seat(JsonWriter& json, const Ticket::State& ticket) {
  if (!ticket.listing.show) return;
  json.field("showId", ticket.listing.show->hex());
  if (!ticket.seat.section.empty()) json.field("section", ticket.seat.section);
  if (!ticket.seat.row.empty()) json.field("row", ticket.seat.row);
  if (!ticket.seat.number.empty()) json.field("seat", ticket.seat.number);
}

void write_entry_times(JsonWriter& json, const Ticket::EntryTimes& times) {
  json.key("entry").begin_object().field("from", iso_time(times.allowed.from));
  json.field("until", iso_time(times.allowed.until)).field("daily", times.day.has_value());
  if (times.day) json.field("dayEndsAt", iso_time(times.day->until));
  json.end_object();
}

}  // namespace

std::string_view public_status(const Ticket::Change& change) {
  if (std::holds_alternative<Ticket::TakenDown>(change) ||
      std::holds_alternative<Ticket::ShowTakenDown>(change))
    return "taken_down";
  if (const auto* paused = std::get_if<Ticket::Suspended>(&change))
    return paused->is_suspended ? "suspended" : "";
  if (const auto* limited = std::get_if<Ticket::Restricted>(&change);
      limited && limited->is_on_resale)
    return limited->restriction ? "suspended" : "on_resale";
  if (std::holds_alternative<Ticket::Withdrawn>(change)) return "withdrawn";
  if (std::holds_alternative<Ticket::Voided>(change)) return "void";
  return std::holds_alternative<Ticket::ResaleOffered>(change) ? "on_resale" : "";
}

void write_listing_extras(JsonWriter& json, const Ticket::State& ticket, const Currency& currency) {
  if (const auto status = listing_status_name(ticket); !status.empty())
    json.field("status", status);
  if (ticket.resale_cap) json.key("resaleCap").raw(to_decimal(*ticket.resale_cap, currency));
  if (ticket.taken_down) return;
  write_ticket_seat(json, ticket);
  if (ticket.resale && ticket.listing.show) json.field("categoryIndex", ticket.seat.category);
}

void write_pass(JsonWriter& json, const Pass& pass, const std::optional<ShowSummary>& show,
                bool by_payout, const Currency& currency, bool is_season, bool is_test,
                const std::optional<CardCost>& resale_cost) {
  const Ticket::State& ticket = pass.ticket;
  json.begin_object().field("id", pass.id.hex());
  if (!pass.code.empty()) json.field("code", pass.code).field("reference", pass.reference);
  json.field("status", pass_status_name(pass.status)).field("orderId", pass.order.hex());
  if (is_test) json.field("test", true);
  json.field("title", show ? show->occasion.title : ticket.listing.title);
  json.key("price").raw(to_decimal(ticket.listing.price, currency));
  write_ticket_seat(json, ticket);
  if (show) {
    json.field("venue", show->occasion.venue);
    json.field("when", readable_time(show->occasion.starts_at, show->occasion.time_zone));
    write_occasion(json, show->id, {{show->id, show->occasion}});
    if (ticket.seat.category < show->categories.size())
      json.field("category", show->categories[ticket.seat.category]);
    const auto times = entry_times(*show, show->occasion.starts_at);
    if (const Ticket::EntryTimes* rule = ticket.find_own(times)) write_entry_times(json, *rule);
  }
  if (ticket.admission) json.field("admittedAt", iso_time(ticket.admission->at));
  if (!pass.void_reason.empty()) json.field("voidReason", pass.void_reason);
  if (!pass.code.empty()) {
    json.field("received", ticket.sale()->transferred);
    if (ticket.is_offered_as_gift()) json.field("offeredAsGift", true);
    if (ticket.is_being_resold()) json.field("beingResold", true);
    if (is_restricted_by(ticket, Ticket::Restriction::refund)) json.field("beingRefunded", true);
    if (is_restricted_by(ticket, Ticket::Restriction::dispute)) json.field("disputed", true);
    if (ticket.resale && ticket.resale->is_closing) json.field("withdrawalPending", true);
    json.field("resalePaidBy", std::string_view{by_payout ? "payout" : "refund"});
    if (show && show->resale_fee && !by_payout)
      json.key("resaleFee").raw(to_decimal(*show->resale_fee, currency));
    if (resale_cost && !by_payout) {
      json.key("resaleCost").begin_object().field("basisPoints", CardCost::basis_points);
      json.key("fixed").raw(to_decimal(resale_cost->fixed, currency)).end_object();
    }
    if (show && show->returns && !is_season)
      write_return_terms(json, pass, *show->returns, currency);
    const auto percent = show ? show->resale_cap_percent : std::nullopt;
    if (const auto limit = ticket.resale_limit(by_payout, percent))
      json.key("resaleLimit").raw(to_decimal(*limit, currency));
  }
  json.end_object();
}

void write_door_ticket(JsonWriter& json, const TicketId& id, const Ticket::State& ticket,
                       const TicketKeys::State& keys, const Occasions& shows,
                       const std::vector<Ticket::EntryTimes>& times, const TestSales& tests) {
  const Ticket::EntryTimes* rule = ticket.find_own(times);
  const Ticket::Scan* scan = ticket.admission_on(rule ? rule->day : std::nullopt);
  auto status = ticket.resale ? Pass::Status::on_resale : Pass::Status::valid;
  if (scan) status = Pass::Status::admitted;
  if (!ticket.valid_code() || tests.bars(ticket)) status = Pass::Status::refunded;
  json.field("id", id.hex()).field("title", ticket.listing.title);
  json.field("status", pass_status_name(status));
  if (tests.has(ticket)) json.field("test", true);
  if (ticket.is_being_resold()) json.field("beingResold", true);
  if (is_restricted_by(ticket, Ticket::Restriction::refund)) json.field("beingRefunded", true);
  if (const Ticket::Hold* sale = ticket.sale())
    json.field("orderId", sale->order.hex()).field("codeId", sale->code_id().hex());
  if (ticket.sale() && ticket.sale()->transferred) json.field("transferred", true);
  if (const std::string reference = door_reference(keys, id, ticket); !reference.empty())
    json.field("reference", reference);
  write_occasion(json, ticket.listing.show, shows);
  write_ticket_seat(json, ticket);
  if (ticket.listing.show) json.field("categoryIndex", ticket.seat.category);
  if (rule) write_entry_times(json, *rule);
  if (scan) {
    json.field("admittedAt", iso_time(scan->at)).field("device", scan->device);
    json.field("scanId", scan->id.hex());
  }
}

void write_gift_ticket(JsonWriter& json, const TicketId& id, const Ticket::State& ticket,
                       const Occasions& shows, bool is_test) {
  json.begin_object().field("id", id.hex()).field("title", ticket.listing.title);
  if (is_test) json.field("test", true);
  write_occasion(json, ticket.listing.show, shows);
  write_ticket_seat(json, ticket);
  json.end_object();
}

}  // namespace usher::http
