// What a holder does with a ticket: show it, give it away, replace its code, sell it again.
#include <map>
#include <set>
#include <utility>

#include "actors/market/admission/resale.hpp"
#include "actors/market/admission/test_sales.hpp"
#include "actors/market/domain/price_text.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "http/admission/access.hpp"
#include "http/admission/admission_view.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/json_views.hpp"
#include "http/core/paging.hpp"
#include "http/core/partial_lists.hpp"
#include "http/core/problem.hpp"
#include "http/core/repeats.hpp"
#include "http/core/sessions.hpp"
#include "http/front/json.hpp"
#include "http/sales/payment_access.hpp"
#include "http/tickets/ticket_forms.hpp"

namespace usher::http {
namespace pass_routes {
namespace {

// Each row costs a signature.
constexpr std::size_t wallet_page_max = 20;

enum class Shape { one, list };

Reply render(Context& context, std::vector<Pass> passes, Shape shape) {
  std::map<std::optional<ShowId>, std::optional<ShowSummary>> shows;
  for (const Pass& pass : passes) {
    const auto id = pass.ticket.listing.show;
    if (!id || shows.contains(id)) continue;
    shows[id] = co_await show_summary(context.call_by({}), *id);
  }
  // The tickets of a season are not returned singly, which only their order knows.
  std::map<OrderId, bool> is_season;
  for (const Pass& pass : passes) {
    const auto& show = shows[pass.ticket.listing.show];
    if (pass.code.empty() || !show || !show->returns || is_season.contains(pass.order)) continue;
    const auto order = co_await attempt(context.market.orders.get(pass.order, context.deadline()));
    const Order::Payment* paid = order ? order->state->captured_payment() : nullptr;
    is_season[pass.order] = paid && paid->basket() && paid->basket()->is_season;
  }
  std::set<OrderId> orders;
  for (const Pass& pass : passes)
    if (pass.ticket.sale()) orders.insert(pass.order);
  const auto tests = co_await test_sales_among(context.call_by({}), std::move(orders));
  std::string body;
  JsonWriter json{body};
  if (shape == Shape::list) json.begin_array();
  for (const Pass& pass : passes)
    write_pass(json, pass, shows[pass.ticket.listing.show], context.options.connect,
               context.options.currency(), is_season[pass.order], tests.has(pass.ticket),
               context.market.rules.resale_cost);
  if (shape == Shape::list) json.end_array();
  co_return private_json(200, std::move(body));
}

// GET /api/orders/:id/tickets  ->  200 | 401 | 404 | 503
Reply list_of_order(Context& context, const Request&, RequestedOrder<OrderWithTickets>& order) {
  auto passes = co_await context.market.admission.passes_of(order.id, std::move(order.found),
                                                            order.user, context.deadline());
  co_return co_await render(context, std::move(passes), Shape::list);
}

// GET /api/wallet/:id?limit&after  ->  200 | 400 | 401 | 404 | 410 | 503
Reply list_wallet(Context& context, const Request& request, const Session& session,
                  bool may_be_partial) {
  const std::string source{request.path_param("id")};
  if (source != "bought" && source != "received") co_return not_found();
  const std::string path = "/api/wallet/" + source;
  auto paging = co_await Paged{}.at(path, context, request, session.user.text);
  paging.wanted.limit = std::min(paging.wanted.limit, wallet_page_max);
  paging.wanted.may_be_partial = may_be_partial;
  TicketSelection selection{TicketSelection::Kind::bought_by, session.user};
  if (source == "received") selection.kind = TicketSelection::Kind::received_by;
  const auto page = co_await page_from(context.market.admission.tickets(selection, paging.wanted));
  const auto keys = co_await signing_keys(context);
  std::vector<Pass> passes;
  passes.reserve(page.rows.size());
  for (const TicketRow& row : page.rows)
    passes.push_back(co_await holders_pass(row.id, row.state, *keys.state));
  auto shown = co_await context.market.admission.withhold_codes(session.user, std::move(passes));
  auto response = co_await render(context, std::move(shown), Shape::list);
  paging.link(response, request, page.next);
  co_return response;
}

// The ticket in the path, for its holder. The ticket's actor checks the claim again.
struct Holding {
  Body body;
  Ticket::Claimant claimant;
  Pass pass;
};

RouteTask<Holding> holding_of(Context& context, const Request& request) {
  auto body = co_await json_body(context, request);
  const auto session = co_await user_or_guest(context, request);
  const auto id = co_await path_id<TicketId>(context, request);
  const auto pass = co_await context.market.admission.pass_of(id, session.user, context.deadline());
  if (pass.status == Pass::Status::unconfirmed && request.method != "GET" &&
      request.method != "HEAD")
    co_return std::unexpected{problem(rejected_as(Rejection::address_unconfirmed).error())};
  Holding holding{body, {session.user, pass.order}, pass};
  co_return holding;
}

// It shows nothing of what later holders have done.
Pass passed_on(const TicketId& id, const Ticket::State& ticket) {
  Pass pass{
      id, {}, {}, Pass::Status::transferred, ticket.sale() ? ticket.sale()->order : OrderId{}};
  pass.ticket.listing = ticket.listing;
  pass.ticket.seat = ticket.seat;
  return pass;
}

// Runs the command, and answers with what its sender holds afterwards.
Reply change(Context& context, const Request& request, const Holding& holding,
             Ticket::Command command) {
  const auto keys = co_await signing_keys(context);
  const auto ticket =
      co_await amend_as_asked(context, request, holding.pass.id, std::move(command));
  const Ticket::State& now = *ticket.state;
  const Refusal done_but_unread{Failure::unknown, 0, {}};
  Answered<Pass> pass = passed_on(holding.pass.id, now);
  if (now.belongs_to(holding.claimant)) pass = holders_pass(holding.pass.id, now, *keys.state);
  if (!pass) co_return problem(done_but_unread);
  std::vector<Pass> after(1, *std::move(pass));
  auto response = co_await response_of(render(context, std::move(after), Shape::one));
  if (response.status != 200) co_return problem(done_but_unread);
  if (request.method == "DELETE" && now.resale) response.status = 202;
  co_return response;
}

Reply reissue(Context& context, const Request& request, const Holding& holding, UserId to) {
  const auto attempt = co_await attempt_of(context, request);
  const Ticket::Command command =
      Ticket::Reissue{holding.claimant, std::move(to), CodeId{attempt.id}};
  co_return co_await change(context, request, holding, command);
}

// For a repeat: what the caller has of the ticket now. With `code`, only if that is its current
// one.
Reply replay_pass(std::optional<CodeId> code, Context& context, const Request& request) {
  const auto session = co_await user_or_guest(context, request);
  const auto id = co_await path_id<TicketId>(context, request);
  auto pass =
      co_await attempt(context.market.admission.pass_of(id, session.user, context.deadline()));
  if (!pass && is(pass.error(), Rejection::not_owner)) {
    const auto ticket = co_await context.market.tickets.get(id, context.deadline());
    if (!code || ticket.state->valid_code() == code) pass = passed_on(id, *ticket.state);
  }
  if (!pass) co_return problem(pass.error());
  co_return co_await render(context, std::vector<Pass>(1, *pass), Shape::one);
}

// The first request may have transferred the ticket without recording its success yet.
Reply unless_transferred(Context& context, const Request& request, Response refusal) {
  if (refusal.status != 401 || !request.headers.find("Idempotency-Key") ||
      !context.claimed_session(request))
    co_return refusal;
  const auto attempt = co_await attempt_of(context, request);
  if (!attempt.is_repeat || !TicketId::parse(request.path_param("id"))) co_return refusal;
  co_return co_await replay_pass(CodeId{attempt.id}, context, request);
}

// GET /api/tickets/:id/code  ->  200 | 401 | 404 | 503
Reply get_code(Context& context, const Request&, const Holding& holding) {
  co_return co_await render(context, std::vector<Pass>(1, holding.pass), Shape::one);
}

// POST /api/tickets/:id/code  ->  200 | 401 | 404 | 409 | 410 | 503
Reply replace_code(Context& context, const Request& request, const Holding& holding) {
  co_return co_await reissue(context, request, holding, holding.claimant.user);
}

// POST /api/tickets/:id/transfer {email}  ->  200 | 400 | 401 | 404 | 409 | 410 | 503
Reply transfer(Context& context, const Request& request) {
  const auto holding = co_await attempt(holding_of(context, request));
  if (!holding) co_return co_await unless_transferred(context, request, holding.error());
  // The answer tells whether an address has an account, so misses are limited.
  RateLimiter& misses = context.allowances[Allowance::buyers_mails];
  if (const auto wait_s = misses.refuse(holding->claimant.user.text, context.steady_now()))
    co_return too_many_requests(*wait_s);
  const auto recipient = co_await account_named_in(context, holding->body);
  misses.give_back(holding->claimant.user.text);
  if (recipient.state->user == holding->claimant.user)
    co_return invalid_admission_field("email", phrase("the address of another account"));
  if (context.options.refuses_unconfirmed_recipients && !recipient.state->confirmed)
    co_return error_response(
        400, code::address_unconfirmed,
        phrase(
            "The recipient's address is not confirmed, and this shop sends no mail to confirm it"));
  co_return co_await reissue(context, request, *holding, recipient.state->user);
}

// DELETE /api/tickets/:id/gift  ->  200 | 401 | 404 | 503
Reply withdraw_gift(Context& context, const Request& request, const Holding& holding) {
  const Ticket::Command withdraw = Ticket::OfferGift{holding.claimant, std::nullopt};
  co_return co_await change(context, request, holding, withdraw);
}

Response above_limit(Money limit, const Currency& currency) {
  Phrase message = phrase("Price must be at most {0}", price_phrase(limit, currency));
  if (limit == Money{}) message = phrase("This ticket cannot be resold, but you can transfer it");
  return field_error(code::resale_price_too_high, std::move(message), "price");
}

// POST /api/tickets/:id/resale {price}  ->  200 | 400 | 401 | 404 | 409 | 410 | 503
Reply offer_resale(Context& context, const Request& request, const Holding& holding) {
  const auto price = co_await resale_form.read(holding.body);
  const Ticket::OfferResale offer = co_await resale_offer(
      context.call_by(holding.claimant.user), holding.pass, price, context.options.connect);
  const Ticket::State& ticket = holding.pass.ticket;
  // The ticket's actor refuses this too, but cannot name the limit in the shop's currency.
  const auto limit = ticket.resale_limit(offer.by_payout, offer.cap_percent);
  if (limit && price > *limit && ticket.valid_code() && !ticket.admission)
    co_return above_limit(*limit, context.options.currency());
  if (offer.by_payout) co_await refuse_unready_seller(context, offer.by.user);
  co_return co_await change(context, request, holding, offer);
}

// DELETE /api/tickets/:id/resale  ->  200 | 202 | 401 | 404 | 409 | 503
Reply end_resale(Context& context, const Request& request, const Holding& holding) {
  const bool is_conditional =
      request.headers.find("If-Match") || request.headers.find("If-None-Match");
  const Ticket::State& ticket = holding.pass.ticket;
  // A standalone ticket that was never offered does not know its holder.
  const Ticket::Command end = Ticket::WithdrawResale{holding.claimant.user};
  auto answering = ticket.resale || (is_conditional && ticket.sale()->holder)
                       ? change(context, request, holding, end)
                       : render(context, std::vector<Pass>(1, holding.pass), Shape::one);
  co_return co_await std::move(answering);
}

// PUT /api/tickets/:id/resale-cap {price}  ->  204 | 400 | 401 | 404 | 503
Reply put_cap(Context& context, const Request& request, const Body& body, const UserId& seller) {
  const auto cap = co_await resale_cap_form.read(body);
  const Ticket::CapResale command{seller, cap};
  const auto id = co_await path_id<TicketId>(context, request);
  co_await amend_as_asked(context, request, id, command);
  co_return no_content();
}

}  // namespace
}  // namespace pass_routes

void add_pass_routes(Routes& routes) {
  const Repeats as_held_now = replayed_by(std::bind_front(pass_routes::replay_pass, std::nullopt));
  routes.on("GET", "/api/orders/:id/tickets", {pass_routes::list_of_order, requested_tickets})
      .on("GET", "/api/wallet/:id", {pass_routes::list_wallet, signed_in, PartialAllowed{}})
      .on("GET", "/api/tickets/:id/code", {pass_routes::get_code, pass_routes::holding_of})
      .on("POST", "/api/tickets/:id/code", {pass_routes::replace_code, pass_routes::holding_of},
          Conditions::judged, as_held_now)
      .on("POST", "/api/tickets/:id/transfer", takes(address_form), pass_routes::transfer,
          Conditions::judged, as_held_now)
      .on("POST", "/api/tickets/:id/resale", takes(resale_form),
          {pass_routes::offer_resale, pass_routes::holding_of}, Conditions::judged, as_held_now)
      .on("DELETE", "/api/tickets/:id/resale", {pass_routes::end_resale, pass_routes::holding_of},
          Conditions::judged, as_held_now)
      .on("DELETE", "/api/tickets/:id/gift", {pass_routes::withdraw_gift, pass_routes::holding_of},
          Conditions::judged, as_held_now)
      .on("PUT", "/api/tickets/:id/resale-cap", takes(resale_cap_form),
          {pass_routes::put_cap, json_body, allowed_to(Action::manage_listing, seller_for)},
          Conditions::judged);
}

}  // namespace usher::http
