// What a holder does with a ticket: show it, give it away, replace its code, sell it again.
#include <map>
#include <utility>

#include "actors/market/admission/resale.hpp"
#include "actors/market/domain/price_text.hpp"
#include "actors/market/listings/ticket_service.hpp"
#include "http/front/json.hpp"
#include "http/requests/error_codes.hpp"
#include "http/routes/admission/access.hpp"
#include "http/routes/listing.hpp"
#include "http/routes/partial_lists.hpp"
#include "http/routes/repeats.hpp"
#include "http/routes/sales/seller_account.hpp"
#include "http/routes/sellers.hpp"
#include "http/routes/sessions.hpp"
#include "http/views/admission_view.hpp"
#include "http/views/json_views.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace pass_routes {
namespace {

// Each row costs a signature.
constexpr std::size_t wallet_page_max = 20;

enum class Shape { one, list };

asio::awaitable<Response> render(Context& context, std::vector<Pass> passes, Shape shape) {
  std::map<std::optional<ShowId>, std::optional<ShowSummary>> shows;
  for (const Pass& pass : passes) {
    const auto id = pass.ticket.listing.show;
    if (!id || shows.contains(id)) continue;
    auto reading = result_of(show_summary(context.call_by({}), *id));
    const auto show = co_await std::move(reading);
    if (!show) co_return problem(show.error());
    shows[id] = *show;
  }
  std::string body;
  JsonWriter json{body};
  if (shape == Shape::list) json.begin_array();
  for (const Pass& pass : passes)
    write_pass(json, pass, shows[pass.ticket.listing.show], context.options.connect,
               context.options.currency());
  if (shape == Shape::list) json.end_array();
  co_return private_json(200, std::move(body));
}

// GET /api/orders/:id/tickets  ->  200 | 401 | 404 | 503
asio::awaitable<Response> list_of_order(Context& context, const Request& request) {
  auto asking_who = user_or_guest(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return session.error();
  const auto id = OrderId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  auto reading = result_of(context.market.admission, &AdmissionService::passes_of, *id,
                           session->user, context.deadline());
  auto passes = co_await std::move(reading);
  if (!passes) co_return problem(passes.error());
  auto rendering = render(context, *std::move(passes), Shape::list);
  co_return co_await std::move(rendering);
}

// GET /api/wallet/:id?limit&after  ->  200 | 400 | 401 | 404 | 410 | 503
asio::awaitable<Response> list_wallet(Context& context, const Request& request) {
  auto asking_who = signed_in(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return session.error();
  const std::string source{request.path_param("id")};
  if (source != "bought" && source != "received") co_return not_found();
  const std::string path = "/api/wallet/" + source;
  const auto scope = scope_of(context.history(), request, path, session->user.text);
  auto wanted = read_page(request, context.options.pages, scope);
  if (!wanted) co_return list_problem(wanted.error());
  wanted->limit = std::min(wanted->limit, wallet_page_max);
  wanted->may_be_partial = prefers_partial(request);
  TicketSelection selection{TicketSelection::Kind::bought_by, session->user};
  if (source == "received") selection.kind = TicketSelection::Kind::received_by;
  auto listing = sold_tickets(context, selection, *wanted);
  const auto page = co_await std::move(listing);
  if (!page) co_return list_problem(page.error());
  auto reading = signing_keys(context);
  const auto keys = co_await std::move(reading);
  if (!keys) co_return problem(keys.error());
  std::vector<Pass> passes;
  for (const TicketRow& row : page->rows) {
    auto pass = holders_pass(row.id, row.state, *keys->state);
    if (!pass) co_return problem(pass.error());
    passes.push_back(*std::move(pass));
  }
  auto checking = result_of(context.market.admission, &AdmissionService::withhold_codes,
                            session->user, std::move(passes));
  auto shown = co_await std::move(checking);
  if (!shown) co_return problem(shown.error());
  auto rendering = render(context, *std::move(shown), Shape::list);
  auto response = co_await std::move(rendering);
  if (response.status == 200)
    add_next_link(response, request, path, scope, page->next, context.options.pages);
  co_return response;
}

// The ticket in the path, for its holder. The ticket's actor checks the claim again.
struct Holding {
  JsonBody body;
  Ticket::Claimant claimant;
  Pass pass;
};

asio::awaitable<tl::expected<Holding, Response>> holding_of(Context& context,
                                                            const Request& request) {
  auto body = parse_admission_body(context, request);
  if (!body) co_return tl::unexpected{problem(body.error())};
  auto asking_who = user_or_guest(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return tl::unexpected{session.error()};
  const auto id = TicketId::parse(request.path_param("id"));
  if (!id) co_return tl::unexpected{not_found()};
  auto reading = result_of(context.market.admission, &AdmissionService::pass_of, *id, session->user,
                           context.deadline());
  const auto pass = co_await std::move(reading);
  if (!pass) co_return tl::unexpected{problem(pass.error())};
  if (pass->status == Pass::Status::unconfirmed && request.method != "GET" &&
      request.method != "HEAD")
    co_return tl::unexpected{problem(rejected_as(Rejection::address_unconfirmed).value())};
  Holding holding{*std::move(body), {session->user, pass->order}, *pass};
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
asio::awaitable<Response> change(Context& context, const Request& request, const Holding& holding,
                                 Ticket::Command command) {
  auto reading = signing_keys(context);
  const auto keys = co_await std::move(reading);
  if (!keys) co_return problem(keys.error());
  auto asking = amend_as_asked(context, request, holding.pass.id, std::move(command));
  const auto ticket = co_await std::move(asking);
  if (!ticket) co_return ticket.error();
  const Ticket::State& now = *ticket->state;
  const Refusal done_but_unread{Failure::unknown, 0, {}};
  Answered<Pass> pass = passed_on(holding.pass.id, now);
  if (now.belongs_to(holding.claimant)) pass = holders_pass(holding.pass.id, now, *keys->state);
  if (!pass) co_return problem(done_but_unread);
  std::vector<Pass> after(1, *std::move(pass));
  auto rendering = render(context, std::move(after), Shape::one);
  auto response = co_await std::move(rendering);
  if (response.status != 200) co_return problem(done_but_unread);
  if (request.method == "DELETE" && now.resale) response.status = 202;
  co_return response;
}

asio::awaitable<Response> reissue(Context& context, const Request& request, const Holding& holding,
                                  UserId to) {
  auto claiming = attempt_of(context, request);
  const auto attempt = co_await std::move(claiming);
  if (!attempt) co_return attempt.error();
  const Ticket::Command command =
      Ticket::Reissue{holding.claimant, std::move(to), CodeId{attempt->id}};
  auto changing = change(context, request, holding, command);
  co_return co_await std::move(changing);
}

// For a repeat: what the caller has of the ticket now. With `code`, only if that is its current
// one.
asio::awaitable<Response> replay_pass(std::optional<CodeId> code, Context& context,
                                      const Request& request) {
  auto asking_who = user_or_guest(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return session.error();
  const TicketId id = TicketId::parse(request.path_param("id")).value();
  auto reading = result_of(context.market.admission, &AdmissionService::pass_of, id, session->user,
                           context.deadline());
  auto pass = co_await std::move(reading);
  if (!pass && is(pass.error(), Rejection::not_owner)) {
    auto looking = get<Ticket>(context.market.tickets, id, context.deadline());
    const auto ticket = co_await std::move(looking);
    if (!ticket) co_return problem(ticket.error());
    if (!code || ticket->state->valid_code() == code) pass = passed_on(id, *ticket->state);
  }
  if (!pass) co_return problem(pass.error());
  auto rendering = render(context, std::vector<Pass>(1, *pass), Shape::one);
  co_return co_await std::move(rendering);
}

// The first request may have transferred the ticket without recording its success yet.
asio::awaitable<Response> unless_transferred(Context& context, const Request& request,
                                             Response refusal) {
  if (refusal.status != 401 || !request.headers.find("Idempotency-Key") ||
      !context.claimed_session(request))
    co_return refusal;
  auto claiming = attempt_of(context, request);
  const auto attempt = co_await std::move(claiming);
  if (!attempt) co_return attempt.error();
  if (!attempt->is_repeat || !TicketId::parse(request.path_param("id"))) co_return refusal;
  auto replaying = replay_pass(CodeId{attempt->id}, context, request);
  co_return co_await std::move(replaying);
}

// GET /api/tickets/:id/code  ->  200 | 401 | 404 | 503
asio::awaitable<Response> get_code(Context& context, const Request& request) {
  auto checking = holding_of(context, request);
  const auto holding = co_await std::move(checking);
  if (!holding) co_return holding.error();
  auto rendering = render(context, std::vector<Pass>(1, holding->pass), Shape::one);
  co_return co_await std::move(rendering);
}

// POST /api/tickets/:id/code  ->  200 | 401 | 404 | 409 | 410 | 503
asio::awaitable<Response> replace_code(Context& context, const Request& request) {
  auto checking = holding_of(context, request);
  const auto holding = co_await std::move(checking);
  if (!holding) co_return holding.error();
  auto changing = reissue(context, request, *holding, holding->claimant.user);
  co_return co_await std::move(changing);
}

// POST /api/tickets/:id/transfer {email}  ->  200 | 400 | 401 | 404 | 409 | 410 | 503
asio::awaitable<Response> transfer(Context& context, const Request& request) {
  auto checking = holding_of(context, request);
  const auto holding = co_await std::move(checking);
  if (!holding) {
    auto answering = unless_transferred(context, request, holding.error());
    co_return co_await std::move(answering);
  }
  auto finding = account_named_in(context, holding->body);
  const auto recipient = co_await std::move(finding);
  if (!recipient) co_return recipient.error();
  if (recipient->state->user == holding->claimant.user)
    co_return invalid_admission_field("email", "the address of another account");
  if (context.options.refuses_unconfirmed_recipients && !recipient->state->confirmed)
    co_return error_response(
        400, code::address_unconfirmed,
        "The recipient's address is not confirmed, and this shop sends no mail to confirm it");
  auto changing = reissue(context, request, *holding, recipient->state->user);
  co_return co_await std::move(changing);
}

// DELETE /api/tickets/:id/gift  ->  200 | 401 | 404 | 503
asio::awaitable<Response> withdraw_gift(Context& context, const Request& request) {
  auto checking = holding_of(context, request);
  const auto holding = co_await std::move(checking);
  if (!holding) co_return holding.error();
  auto changing =
      change(context, request, *holding, Ticket::OfferGift{holding->claimant, std::nullopt});
  co_return co_await std::move(changing);
}

Response above_limit(Money limit, const Currency& currency) {
  std::string message = "Price must be at most " + price_text(limit, currency);
  if (limit == Money{}) message = "This ticket cannot be resold, but you can transfer it";
  return problem(Complaints{{code::resale_price_too_high, std::move(message), "price"}});
}

// POST /api/tickets/:id/resale {price}  ->  200 | 400 | 401 | 404 | 409 | 410 | 503
asio::awaitable<Response> offer_resale(Context& context, const Request& request) {
  auto checking = holding_of(context, request);
  const auto holding = co_await std::move(checking);
  if (!holding) co_return holding.error();
  const auto price = validate_price(holding->body, context.options.validation);
  if (!price) co_return problem(price.error());
  auto preparing = result_of(resale_offer(context.call_by(holding->claimant.user), holding->pass,
                                          *price, context.options.connect));
  const auto prepared = co_await std::move(preparing);
  if (!prepared) co_return problem(prepared.error());
  const Ticket::OfferResale& offer = *prepared;
  const Ticket::State& ticket = holding->pass.ticket;
  // The ticket's actor refuses this too, but cannot name the limit in the shop's currency.
  const auto limit = ticket.resale_limit(offer.by_payout, offer.cap_percent);
  if (limit && *price > *limit && ticket.valid_code() && !ticket.admission)
    co_return above_limit(*limit, context.options.currency());
  if (offer.by_payout) {
    auto asking = refuse_unready_seller(context, offer.by.user);
    const auto refusal = co_await std::move(asking);
    if (refusal) co_return *refusal;
  }
  auto changing = change(context, request, *holding, offer);
  co_return co_await std::move(changing);
}

// DELETE /api/tickets/:id/resale  ->  200 | 202 | 401 | 404 | 409 | 503
asio::awaitable<Response> end_resale(Context& context, const Request& request) {
  auto checking = holding_of(context, request);
  const auto holding = co_await std::move(checking);
  if (!holding) co_return holding.error();
  const bool is_conditional =
      request.headers.find("If-Match") || request.headers.find("If-None-Match");
  const Ticket::State& ticket = holding->pass.ticket;
  // A standalone ticket that was never offered does not know its holder.
  const Ticket::Command end = resale_withdrawal(holding->claimant.user);
  auto answering = ticket.resale || (is_conditional && ticket.sale()->holder)
                       ? change(context, request, *holding, end)
                       : render(context, std::vector<Pass>(1, holding->pass), Shape::one);
  co_return co_await std::move(answering);
}

// PUT /api/tickets/:id/resale-cap {price}  ->  204 | 400 | 401 | 404 | 503
asio::awaitable<Response> put_cap(Context& context, const Request& request) {
  const auto body = parse_admission_body(context, request);
  if (!body) co_return problem(body.error());
  auto asking_who = seller_for(context, request, Action::manage_listing);
  const auto seller = co_await std::move(asking_who);
  if (!seller) co_return seller.error();
  Ticket::CapResale command{*seller, {}};
  const JsonField* field = body->find("price");
  if (field && parse_money(field->text, context.options.currency()) == Money{}) {
    command.cap = Money{};
  } else if (!field || field->kind != JsonField::Kind::null) {
    const auto price = validate_price(*body, context.options.validation);
    if (!price) co_return problem(price.error());
    command.cap = *price;
  }
  const auto id = TicketId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  auto asking = amend_as_asked(context, request, *id, command);
  const auto ticket = co_await std::move(asking);
  co_return ticket ? no_content() : ticket.error();
}

}  // namespace
}  // namespace pass_routes

void add_pass_routes(Routes& routes) {
  const Repeats as_held_now = replayed_by(std::bind_front(pass_routes::replay_pass, std::nullopt));
  routes.on("GET", "/api/orders/:id/tickets", pass_routes::list_of_order)
      .on("GET", "/api/wallet/:id", marking_partial_answers(pass_routes::list_wallet))
      .on("GET", "/api/tickets/:id/code", pass_routes::get_code)
      .on("POST", "/api/tickets/:id/code", pass_routes::replace_code, Conditions::judged,
          as_held_now)
      .on("POST", "/api/tickets/:id/transfer", pass_routes::transfer, Conditions::judged,
          as_held_now)
      .on("POST", "/api/tickets/:id/resale", pass_routes::offer_resale, Conditions::judged,
          as_held_now)
      .on("DELETE", "/api/tickets/:id/resale", pass_routes::end_resale, Conditions::judged,
          as_held_now)
      .on("DELETE", "/api/tickets/:id/gift", pass_routes::withdraw_gift, Conditions::judged,
          as_held_now)
      .on("PUT", "/api/tickets/:id/resale-cap", pass_routes::put_cap, Conditions::judged);
}

}  // namespace usher::http
