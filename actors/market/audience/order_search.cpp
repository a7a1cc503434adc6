#include "actors/market/audience/order_search.hpp"

#include <algorithm>
#include <functional>
#include <limits>
#include <tuple>
#include <utility>

#include "actors/market/accounts/registration.hpp"
#include "actors/market/admission/admission_service.hpp"
#include "actors/market/admission/ticket_code.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/show_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "base/text.hpp"

namespace usher {
namespace order_search {
namespace {

constexpr std::size_t rows_per_page = 2'000;
constexpr DurationMs running_ms_max = DurationMs{31} * 86'400'000;  // since a show began
constexpr DurationMs at_the_door_ms = 86'400'000;                   // before it begins
constexpr TimeMs any_time = std::numeric_limits<TimeMs>::max();

using Ids = std::set<OrderId>;
// Returns whether to go on.
using TicketVisit = std::function<bool(const TicketRow&)>;

template <class T>
bool has_failed(const Answered<T>& answer) {
  return !answer && std::holds_alternative<Failure>(answer.error().why);
}

Task<> each_ticket(Invocation call, ShowId show, TicketVisit visit) {
  PageRequest wanted{rows_per_page, {}, "audience"};
  do {
    const auto page = co_await call.market.shows.tickets_of(show, wanted);
    if (!std::ranges::all_of(page.rows, std::cref(visit))) break;
    wanted.after = page.next;
  } while (wanted.after);
  co_return {};
}

// What the account has bought from this seller, or has been given.
Task<Ids> by_account(Invocation call, UserId seller, std::string address) {
  const Email name{mailbox_name(address)};
  const auto account = co_await attempt(find_account(call, name));
  if (has_failed(account)) co_return std::unexpected{account.error()};
  Ids ids;
  if (!account) co_return ids;
  const UserId user = account->state.user;
  PageRequest wanted{rows_per_page, {}, seller.text};
  do {
    const auto page = co_await call.market.orders.orders_of(user, wanted);
    for (const OrderRow& row : page.rows)
      if (is_searched(row.state, seller, {})) ids.insert(row.id);
    wanted.after = page.next;
  } while (wanted.after);
  const TicketSelection gifts{TicketSelection::Kind::received_by, user};
  const auto received = co_await call.market.admission.tickets(gifts, wanted);
  for (const TicketRow& row : received.rows)
    if (row.state.sale() && (seller.text.empty() || row.state.listing.owner == seller))
      ids.insert(row.state.sale()->order);
  co_return ids;
}

Task<Ids> by_ticket(Invocation call, TicketId id) {
  const auto ticket = co_await attempt(call.market.tickets.get(id, call.deadline()));
  if (has_failed(ticket)) co_return std::unexpected{ticket.error()};
  Ids ids;
  if (!ticket) co_return ids;
  if (ticket->state->hold) ids.insert(ticket->state->hold->order);
  if (const Ticket::Hold* sale = ticket->state->sale()) ids.insert(sale->order);
  for (const Ticket::Resold& each : ticket->state->resales) ids.insert(each.from);
  co_return ids;
}

// The earliest first. Cancelled ones count, because their buyers come for their money.
Task<std::vector<ShowId>> shows_not_over(Invocation call, UserId seller, TimeMs starts_until) {
  std::multimap<TimeMs, ShowId> by_start;
  PageRequest wanted{rows_per_page, {}, seller.text};
  do {
    ShowSearch recent;
    recent.from = call.market.now() - running_ms_max;
    recent.to = starts_until;
    recent.page = wanted;
    auto listing = seller.text.empty() ? call.market.shows.search(recent)
                                       : call.market.shows.shows_of(seller, wanted);
    const auto page = co_await std::move(listing);
    for (const ShowRow& row : page.rows)
      if (row.state.was_published && row.state.details.starts_at <= starts_until &&
          call.market.now() < row.state.details.occasion().end())
        by_start.emplace(row.state.details.starts_at, row.id);
    wanted.after = page.next;
  } while (wanted.after);
  std::vector<ShowId> shows;
  for (const auto& each : by_start) shows.push_back(each.second);
  co_return shows;
}

// Such as "K7Q2-M9XD", or empty. Many names have this form too, at least without the dash, so that
// is added only if the text has found nothing else.
std::string door_reference_in(std::string text, bool is_unknown) {
  if (is_unknown && text.size() == 9 && text[4] == ' ') text[4] = '-';
  if (is_unknown && text.size() == 8) text.insert(4, 1, '-');
  if (text.size() != 9 || text[4] != '-') return {};
  const std::string digits = folded(text.substr(0, 4) + text.substr(5));
  const bool is_possible =
      digits.find_first_not_of(folded(std::string{door_reference_digits})) == std::string::npos;
  return is_possible ? text : std::string{};
}

bool is_capitalised(std::string_view word) {
  const auto is_lower = [](char c) { return c >= 'a' && c <= 'z'; };
  return word.front() >= 'A' && word.front() <= 'Z' &&
         std::ranges::all_of(word.substr(1), is_lower);
}

// The end of a ticket's id, which the page shows as "Nº 36A 500 005" or with "Nr.". Otherwise
// empty.
std::string serial_in(std::string text) {
  for (const std::string_view sign : {".", "º", "°", "№"})
    if (const auto at = text.find(sign); at != std::string::npos) text.erase(0, at + sign.size());
  std::erase(text, ' ');
  const bool is_hex = text.find_first_not_of("0123456789abcdefABCDEF") == std::string::npos;
  return is_hex && text.size() == 9 ? text : std::string{};
}

// As it was printed, also if the show has been cancelled since.
std::string printed_reference(const TicketKeys::State& keys, const TicketRow& row) {
  if (!row.state.called_off) return door_reference(keys, row.id, row.state);
  Ticket::State before = row.state;
  before.called_off = {};
  return door_reference(keys, row.id, before);
}

Task<Ids> by_door_reference(Invocation call, UserId seller, std::string text,
                            std::optional<ShowId> only, TimeMs starts_until, bool& is_truncated) {
  std::vector<ShowId> shows(1, only.value_or(ShowId{}));
  if (!only) shows = co_await shows_not_over(call, seller, starts_until);
  const auto keys =
      co_await call.market.admission.keys().get(/*may_be_cached=*/true, call.deadline());
  Ids ids;
  std::size_t examined = 0;
  const std::string wanted = folded(text);
  const TicketVisit look = [&](const TicketRow& row) {
    const bool is_named = !wanted.contains('-')
                              ? row.state.sale() && row.id.hex().ends_with(wanted)
                              : folded(printed_reference(*keys.state, row)) == wanted;
    if (is_named) ids.insert(row.state.sale()->order);
    return ids.empty() && ++examined < reference_tickets_max;
  };
  for (const ShowId& show : shows) {
    if (!ids.empty() || examined >= reference_tickets_max) break;
    const auto read = co_await attempt(each_ticket(call, show, look));
    if (has_failed(read)) co_return std::unexpected{read.error()};
  }
  is_truncated = examined >= reference_tickets_max;
  co_return ids;
}

// "A 7", or as printed in any language: "Stalls, Row A, Seat 7". A section that is named counts.
Task<Ids> by_seat(Invocation call, ShowId show, std::string text) {
  std::ranges::replace(text, ',', ' ');
  const std::string wanted = ' ' + folded(text);
  Ids anywhere, in_section;
  const TicketVisit look = [&](const TicketRow& row) {
    const Ticket::Seat& seat = row.state.seat;
    const auto is_named = [&](const std::string& label) {
      return label.empty() || wanted.contains(' ' + folded(label) + ' ');
    };
    if (row.state.sale() && wanted.ends_with(' ' + folded(seat.number)) && is_named(seat.row))
      (is_named(seat.section) ? in_section : anywhere).insert(row.state.sale()->order);
    return true;
  };
  const auto read = co_await attempt(each_ticket(call, show, look));
  if (has_failed(read)) co_return std::unexpected{read.error()};
  co_return in_section.empty() ? anywhere : in_section;
}

Task<Ids> by_form_of_text(Invocation call, UserId seller, std::string text,
                          std::optional<ShowId> show, bool is_unknown, bool& is_truncated) {
  if (const auto code = TicketCode::parse(text)) co_return co_await by_ticket(call, code->ticket);
  if (const auto id = TicketId::parse(text)) {
    auto ids = co_await by_ticket(call, *id);
    ids.emplace(id->bytes());
    co_return ids;
  }
  if (text.contains('@')) co_return co_await by_account(call, seller, text);
  const std::string serial = serial_in(text);
  if (!serial.empty())
    co_return co_await by_door_reference(call, seller, serial, show, any_time, is_truncated);
  const std::string reference = door_reference_in(text, is_unknown);
  if (show && is_unknown && text.contains(' ') &&
      text.find_first_of("0123456789") != std::string::npos) {
    auto seated = co_await by_seat(call, *show, text);
    if (!seated.empty()) co_return seated;
  }
  if (reference.empty()) co_return Ids{};
  // A name is not worth a look at every ticket of the season. But a phone at the door may have
  // capitalised a reference.
  const TimeMs starts_until = is_capitalised(text) ? call.market.now() + at_the_door_ms : any_time;
  co_return co_await by_door_reference(call, seller, reference, show, starts_until, is_truncated);
}

}  // namespace
}  // namespace order_search

Task<SearchResult> search_orders(Invocation call, UserId seller, std::string text,
                                 std::optional<ShowId> show) {
  auto indexed = co_await call.market.audience.find(seller, text, show);
  bool is_truncated = false;
  const auto ids = co_await order_search::by_form_of_text(call, seller, text, show,
                                                          indexed.rows.empty(), is_truncated);
  std::vector<OrderRow> rows = std::move(indexed.rows);
  std::size_t added = 0;
  for (auto id = ids.rbegin(); id != ids.rend() && added <= AudienceService::found_max; ++id) {
    if (std::ranges::contains(rows, *id, &OrderRow::id)) continue;
    const auto order = co_await attempt(call.market.orders.get(*id, call.deadline()));
    if (order_search::has_failed(order)) co_return std::unexpected{order.error()};
    if (!order || !is_searched(*order->state, seller, show)) continue;
    rows.push_back({*id, order->version, *order->state});
    ++added;
  }
  std::ranges::sort(rows, std::greater{},
                    [](const OrderRow& row) { return std::tie(row.state.placed_at, row.id); });
  if (rows.size() > AudienceService::found_max) {
    rows.resize(AudienceService::found_max);
    is_truncated = true;
  }
  co_return SearchResult{std::move(rows), is_truncated};
}

Task<std::vector<UserId>> guests_with(Invocation call, UserId seller, std::string email,
                                      std::optional<ShowId> show) {
  constexpr std::size_t address_bytes_max = 1'024;
  std::vector<UserId> guests;
  if (email.size() > address_bytes_max || !email.contains('@')) co_return guests;
  const auto found = co_await call.market.audience.find(seller, email, show);
  for (const OrderRow& row : found.rows)
    if (row.state.contact && mailbox_name(row.state.contact->email) == mailbox_name(trimmed(email)))
      guests.push_back(row.state.buyer);
  co_return guests;
}

Task<Addresses> addresses_of(Invocation call, std::set<UserId> users) {
  Addresses found;
  while (!users.empty()) {
    std::vector<UserId> some;
    while (!users.empty() && some.size() < AudienceService::users_max)
      some.push_back(std::move(users.extract(users.begin()).value()));
    const auto page = co_await call.market.audience.addresses_of(std::move(some));
    for (const UserAddress& each : page.rows) found.emplace(each.user, each.email);
  }
  co_return found;
}

Task<HolderCounts> count_holders(Invocation call, ShowId show) {
  std::set<UserId> holders;
  const order_search::TicketVisit add = [&holders](const TicketRow& row) {
    if (row.state.valid_code()) holders.insert(row.state.sale()->holder.value_or(row.state.buyer));
    return true;
  };
  co_await order_search::each_ticket(call, show, add);
  const auto accounts = co_await addresses_of(call, holders);
  std::size_t reached = accounts.size();
  PageRequest wanted{order_search::rows_per_page, {}, "audience"};
  const auto is_guest = [](const UserId& each) { return order_of_guest(each).has_value(); };
  for (bool has_more = std::ranges::any_of(holders, is_guest); has_more;) {
    const auto page = co_await call.market.ledger.paid_orders_of(show, wanted);
    for (const OrderRow& row : page.rows)
      if (row.state.contact && !row.state.contact->email.empty() &&
          holders.contains(row.state.buyer))
        ++reached;
    wanted.after = page.next;
    has_more = page.next.has_value();
  }
  co_return HolderCounts{reached, holders.size() - reached};
}

}  // namespace usher
