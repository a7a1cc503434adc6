#include "actors/market/customers/customer.hpp"

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/listings/ticket_service.hpp"
#include "actors/market/sales/order_service.hpp"

namespace usher {

namespace {

constexpr std::size_t withdrawals_per_page = 200;
constexpr const char* reserved_ticket =
    "A buyer has reserved one of your tickets. Try again when that order has ended";

// What other people still need this account for; empty if nothing.
std::string obstacle_to_closing(const Holdings& holdings) {
  for (const OrderRow& order : holdings.orders)
    if (!order.state.has_ended()) return "Pay or cancel your open orders first";
  for (const TicketRow& ticket : holdings.listings)
    if (ticket.state.hold && !ticket.state.sale()) return reserved_ticket;
  for (const ShowSummary& show : holdings.shows)
    if (show.is_upcoming)
      return "Cancel your upcoming shows first, or wait until they have taken place";
  return {};
}

Task<Seen<Ticket>> change_ticket(const Invocation& call, TicketId id,
                                 const Ticket::Command& command) {
  return task_of(call.market.tickets, &TicketService::ask, id, command, call.ask_options());
}

Task<std::monostate> withdraw_listings(Invocation call) {
  const Ticket::Command withdraw = Ticket::Withdraw{call.user()};
  PageRequest page{withdrawals_per_page, {}, call.user().text};
  do {
    const auto listings =
        co_await task_of(call.market.tickets, &TicketService::tickets_of, call.user(), page);
    if (!listings) co_return tl::unexpected{listings.error()};
    for (const TicketRow& ticket : listings->rows) {
      if (!ticket.state.is_unsold() || ticket.state.listing.show) continue;
      const auto withdrawn = co_await change_ticket(call, ticket.id, withdraw);
      if (!withdrawn) co_return tl::unexpected{withdrawn.error()};
    }
    page.after = listings->next;
  } while (page.after);
  co_return std::monostate{};
}

Task<std::monostate> end_resales(Invocation call, std::vector<TicketRow> held) {
  const TicketSelection purchases{TicketSelection::Kind::bought_by, call.user()};
  const PageRequest page{Holdings::rows_max, {}, call.user().text};
  const auto bought =
      co_await task_of(call.market.admission, &AdmissionService::tickets, purchases, page);
  if (!bought) co_return tl::unexpected{bought.error()};
  held.insert(held.end(), bought->rows.begin(), bought->rows.end());
  const Ticket::Command end = Ticket::EndResale{call.user()};
  for (const TicketRow& ticket : held) {
    if (!ticket.state.resale || ticket.state.resale->sale.holder != call.user()) continue;
    if (ticket.state.hold) co_return rejected_as(Rejection::account_in_use, reserved_ticket);
    const auto ended = co_await change_ticket(call, ticket.id, end);
    if (!ended) co_return tl::unexpected{ended.error()};
  }
  co_return std::monostate{};
}

}  // namespace

Task<Holdings> holdings_of(Invocation call, UserId user, std::size_t rows_max) {
  Market& market = call.market;
  const PageRequest page{rows_max, {}, user.text};
  auto orders = co_await task_of(market.orders, &OrderService::orders_of, user, page);
  if (!orders) co_return tl::unexpected{orders.error()};
  auto listings = co_await task_of(market.tickets, &TicketService::tickets_of, user, page);
  if (!listings) co_return tl::unexpected{listings.error()};
  const TicketSelection gifts{TicketSelection::Kind::received_by, user};
  auto received = co_await task_of(market.admission, &AdmissionService::tickets, gifts, page);
  if (!received) co_return tl::unexpected{received.error()};
  auto shows = co_await show_summaries_of(call, user, page);
  if (!shows) co_return tl::unexpected{shows.error()};
  const bool is_truncated = orders->next || listings->next || received->next || shows->next;
  co_return Holdings{std::move(orders->rows), std::move(listings->rows), std::move(received->rows),
                     std::move(shows->rows), is_truncated};
}

Task<Seen<Account>> close_account(Invocation call, AccountRow account) {
  if (!may(call.caller, Action::close_account, account.state.user))
    co_return rejected_as(Rejection::not_owner);
  if (!all_nodes_read_customer_records()) co_return failed_with(Failure::unavailable);
  auto holdings = co_await holdings_of(call, call.user());
  if (!holdings) co_return tl::unexpected{holdings.error()};
  if (auto obstacle = obstacle_to_closing(*holdings); !obstacle.empty())
    co_return rejected_as(Rejection::account_in_use, std::move(obstacle));
  const auto ended = co_await end_resales(call, std::move(holdings->received));
  if (!ended) co_return tl::unexpected{ended.error()};
  const auto withdrawn = co_await withdraw_listings(call);
  if (!withdrawn) co_return tl::unexpected{withdrawn.error()};

  const Account::Command close =
      Account::Update{call.user(), Account::Change::close, account.state.password_hash};
  auto closed = co_await task_of(call.market.accounts, &AccountService::ask, account.id, close,
                                 call.ask_options());
  if (!closed && std::holds_alternative<Rejection>(closed.error().why))
    co_return rejected_as(Rejection::not_owner);
  co_return closed;
}

}  // namespace usher
