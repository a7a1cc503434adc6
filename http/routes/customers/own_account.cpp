// Viewing, downloading and closing one's own account: /api/users/me.
#include <utility>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/accounts/customer_codec.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/requests/error_codes.hpp"
#include "http/routes/customers/holdings.hpp"
#include "http/routes/sales/payment_access.hpp"
#include "http/routes/queries.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace own_account_routes {
namespace {

constexpr const char* reserved_ticket =
    "A buyer has reserved one of your tickets. Try again when that order has ended";

// GET /api/users/me  ->  200 | 401
asio::awaitable<Response> view(Context& context, const Request& request) {
  auto looking = own_account(context, request);
  const auto account = co_await std::move(looking);
  if (!account) co_return account.error();
  auto text = json_of([&](JsonWriter& json) {
    write_account_fields(json.begin_object(), account->state);
    json.end_object();
  });
  co_return private_json(200, std::move(text));
}

// GET /api/users/me/export  ->  200 | 401 | 429
asio::awaitable<Response> download(Context& context, const Request& request) {
  auto looking = own_account(context, request);
  const auto account = co_await std::move(looking);
  if (!account) co_return account.error();
  const UserId& user = account->state.user;
  if (const auto wait_s =
          context.services.customers->downloads.refuse(user.text, context.steady_now()))
    co_return too_many_requests(*wait_s);
  auto reading = holdings_of(context, user);
  const auto holdings = co_await std::move(reading);
  if (!holdings) co_return problem(holdings.error());
  auto asking = ask_payments<PayoutAccount>(context, &PaymentService::payout_account, user,
                                            context.deadline());
  const auto payouts = co_await std::move(asking);
  if (!payouts && !is(payouts.error(), Rejection::not_found)) co_return problem(payouts.error());

  auto text = json_of([&](JsonWriter& json) {
    write_account_fields(json.begin_object().key("account").begin_object(), account->state);
    write_holdings_fields(json.end_object(), context, *holdings);
    if (payouts) json.field("payoutAccount", payouts->id);
    json.end_object();
  });
  auto response = private_json(200, std::move(text));
  response.header("Content-Disposition", "attachment; filename=\"usher-account.json\"");
  co_return response;
}

// What other people still need this account for; empty if nothing.
std::string obstacle_to_closing(const Holdings& holdings, TimeMs now) {
  for (const OrderRow& order : holdings.orders)
    if (!order.state.has_ended()) return "Pay or cancel your open orders first";
  for (const TicketRow& ticket : holdings.listings)
    if (ticket.state.hold && !ticket.state.sale()) return reserved_ticket;
  for (const ShowRow& show : holdings.shows)
    if (show.state.was_published && show.state.stage != Show::Stage::cancelled &&
        now < std::max(show.state.details.starts_at, show.state.sale_closes_at()))
      return "Cancel your upcoming shows first, or wait until they have taken place";
  return {};
}

asio::awaitable<std::optional<Response>> withdraw_listings(Context& context, UserId user) {
  PageRequest page{context.options.pages.rows_max, {}, user.text};
  do {
    auto reading = tickets_of(context.market, user, page);
    const auto listings = co_await std::move(reading);
    if (!listings) co_return problem(listings.error());
    for (const TicketRow& ticket : listings->rows) {
      if (!ticket.state.is_unsold() || ticket.state.listing.show) continue;
      Ticket::Command command = Ticket::Withdraw{user};
      auto asking =
          ask<Ticket>(context.market, ticket.id, std::move(command), context.ask_options());
      const auto withdrawn = co_await std::move(asking);
      if (!withdrawn) co_return problem(withdrawn.error());
    }
    page.after = listings->next;
  } while (page.after);
  co_return std::nullopt;
}

asio::awaitable<std::optional<Response>> end_resales(Context& context, UserId user,
                                                     std::vector<TicketRow> held) {
  const TicketSelection purchases{TicketSelection::Kind::bought_by, user};
  const PageRequest page{Holdings::rows_max, {}, user.text};
  auto reading = call_service<Page<TicketRow>>(*context.market.admission(),
                                               &AdmissionService::tickets, purchases, page);
  const auto bought = co_await std::move(reading);
  if (!bought) co_return problem(bought.error());
  held.insert(held.end(), bought->rows.begin(), bought->rows.end());
  for (const TicketRow& ticket : held) {
    if (!ticket.state.resale || ticket.state.resale->sale.holder != user) continue;
    if (ticket.state.hold) co_return error_response(409, code::account_in_use, reserved_ticket);
    Ticket::Command command = Ticket::EndResale{user};
    auto asking = ask<Ticket>(context.market, ticket.id, std::move(command), context.ask_options());
    const auto ended = co_await std::move(asking);
    if (!ended) co_return problem(ended.error());
  }
  co_return std::nullopt;
}

// DELETE /api/users/me {password}  ->  204 | 400 | 401 | 409 | 429
// Closing is the last step, so an interrupted request can be repeated.
asio::awaitable<Response> close_account(Context& context, const Request& request) {
  const auto body = customer_body(context, request);
  if (!body) co_return problem(body.error());
  auto looking = own_account(context, request);
  const auto account = co_await std::move(looking);
  if (!account) co_return account.error();
  auto checking = require_password(context, request, *body, "password", *account);
  const auto refusal = co_await std::move(checking);
  if (refusal) co_return *refusal;
  if (!all_nodes_read_customer_records())
    co_return problem(failed_with(Failure::unavailable).value());

  auto reading = holdings_of(context, account->state.user);
  const auto holdings = co_await std::move(reading);
  if (!holdings) co_return problem(holdings.error());
  const std::string obstacle = obstacle_to_closing(*holdings, context.market.now());
  if (!obstacle.empty()) co_return error_response(409, code::account_in_use, obstacle);
  auto ending = end_resales(context, account->state.user, holdings->received);
  const auto unended = co_await std::move(ending);
  if (unended) co_return *unended;
  auto withdrawing = withdraw_listings(context, account->state.user);
  const auto failure = co_await std::move(withdrawing);
  if (failure) co_return *failure;

  auto closing = update_account(context, *account, Account::Change::close);
  const auto closed = co_await std::move(closing);
  if (!closed && std::holds_alternative<Rejection>(closed.error().why)) co_return not_authorized();
  if (!closed) co_return problem(closed.error());
  context.sign_in_guard->closed(account->id.text);
  Response response;
  response.status = 204;
  set_cookie(response, context.options.auth, clearing_cookie(context.options.auth));
  co_return response;
}

}  // namespace
}  // namespace own_account_routes

void add_own_account_routes(Routes& routes) {
  routes.on("GET", "/api/users/me", with_customers(own_account_routes::view))
      .on("DELETE", "/api/users/me", with_customers(own_account_routes::close_account))
      .on("GET", "/api/users/me/export", with_customers(own_account_routes::download));
}

}  // namespace usher::http
