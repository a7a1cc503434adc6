// What is for sale: /api/tickets.
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <variant>

#include "actors/market/organisations/membership.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "base/shared_calls.hpp"
#include "http/admission/access.hpp"
#include "http/core/conditional.hpp"
#include "http/core/context.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/form.hpp"
#include "http/core/idempotency.hpp"
#include "http/core/inputs.hpp"
#include "http/core/json_views.hpp"
#include "http/core/paging.hpp"
#include "http/core/partial_lists.hpp"
#include "http/core/preconditions.hpp"
#include "http/core/problem.hpp"
#include "http/core/validation.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/sales/payment_access.hpp"
#include "http/tickets/ticket_forms.hpp"
#include "http/tickets/ticket_reader.hpp"

namespace usher::http {
namespace {

Response ticket_response(const Context& context, int status, const TicketId& id, Version version,
                         const Ticket::State& ticket) {
  auto response =
      json_response(status, json_of([&](JsonWriter& json) {
                      write_ticket(json, id, version, ticket, context.options.currency());
                    }));
  response.header("ETag", version_etag(version));
  return response;
}

Response ticket_list(const Currency& currency, const Page<TicketRow>& page) {
  auto response = json_response(200, json_array(page.rows, currency));
  response.header("ETag", list_etag(page));
  return response;
}

// Of an answer to ?consistency=stale, in whole seconds: nullopt where that was not asked for.
using Age = std::optional<std::int64_t>;

std::expected<Age, Response> age_for(const Context& context, const Request& request) {
  constexpr DurationMs second_ms = 1'000;
  const auto wanted = request.query_param("consistency").value_or("linearizable");
  if (wanted == "linearizable") return Age{};
  if (wanted != "stale")
    return std::unexpected{field_error(code::invalid_parameter,
                                       phrase("Consistency must be linearizable or stale"),
                                       "consistency")};
  const auto lag_ms = context.market.tickets.lag_ms();
  if (!lag_ms) return std::unexpected{problem(Refusal{Failure::unavailable, 0, {}})};
  return (*lag_ms + second_ms - 1) / second_ms;
}

Response of_age(Age age, Response response) {
  if (age) response.header("Age", std::to_string(*age));
  return response;
}

constexpr std::size_t shared_rows_max = 50;  // bounds the number of distinct shared reads

struct RenderedPage {
  Response response;
  std::optional<std::string> next;
};
using FirstPages = SharedCalls<Answered<RenderedPage>>;

// In a rush everybody opens the first page, so concurrent requests for it share one read and one
// encoding. Shared reads queue as a client of their own: nobody waits behind another's backlog.
Task<RenderedPage> page_for_sale(Context& context, FirstPages& first_pages, TicketSearch search) {
  std::string key;
  if (search.text.empty() && !search.page.after && !search.may_be_stale &&
      search.page.limit <= shared_rows_max) {
    key = std::to_string(static_cast<int>(search.sort)) + ':' + std::to_string(search.page.limit);
    if (search.page.may_be_partial) key += ":partial";
    search.page.client = "first pages";
  }
  auto read = [&market = context.market, currency = context.options.currency(),
               search = std::move(search)](Callback<RenderedPage> done) {
    market.tickets.tickets_for_sale(search).start(
        [currency, done = std::move(done)](Answered<Page<TicketRow>> page) {
          if (!page) return done(std::unexpected{std::move(page.error())});
          done(RenderedPage{ticket_list(currency, *page), page->next});
        });
  };
  auto start = [&first_pages, key = std::move(key),
                read = std::move(read)](Callback<RenderedPage> done) {
    key.empty() ? read(std::move(done)) : first_pages.call(key, read, std::move(done));
  };
  return from_callback<RenderedPage>(std::move(start));
}

// GET /api/tickets?limit&after&q&sort&consistency  ->  200 | 400 | 410 | 503
Reply list_tickets(FirstPages& first_pages, Context& context, const Request& request,
                   bool may_be_partial) {
  const auto& limits = context.options.pages;
  const auto scope = scope_of(context.history(), request, "/api/tickets");
  auto search = co_await read_search(request, limits, scope);
  const auto age = co_await age_for(context, request);
  search.may_be_stale = age.has_value();
  search.page.may_be_partial = may_be_partial;
  auto page = co_await page_from(page_for_sale(context, first_pages, std::move(search)));
  auto response = std::move(page.response);
  add_next_link(response, request, "/api/tickets", scope, page.next, limits);
  co_return of_age(age, std::move(response));
}

// GET /api/tickets/mine?limit&after  ->  200 | 400 | 401 | 410 | 503
Reply list_my_tickets(Context& context, const Request& request, const UserId& seller,
                      const Paging& paging) {
  const auto page = co_await page_from(context.market.tickets.tickets_of(seller, paging.wanted));
  auto response = ticket_list(context.options.currency(), page);
  response.header("Cache-Control", "private, no-cache");
  paging.link(response, request, page.next);
  co_return response;
}

// GET /api/tickets/:id?consistency  ->  200 | 400 | 404 | 503
Reply get_ticket(Context& context, const Request& request, const TicketId& id) {
  const auto age = co_await age_for(context, request);
  Answered<Seen<Ticket>> ticket;
  if (auto known = context.market.tickets.peek(id)) {
    ticket = *std::move(known);
  } else {
    auto asking = age ? context.market.tickets.get_stale(id, context.deadline())
                      : context.market.tickets.get(id, context.deadline());
    ticket = co_await attempt(std::move(asking));
  }
  if (!ticket) co_return of_age(age, problem(ticket.error()));
  if (ticket->state->withdrawn && !ticket->state->hold) co_return of_age(age, not_found());
  if (ticket->state->listing.show) co_await ticket_reader(context, request, *ticket->state);
  auto response = ticket_response(context, 200, id, ticket->version, *ticket->state);
  if (ticket->state->listing.show) response.header("Cache-Control", "private, no-cache");
  co_return of_age(age, std::move(response));
}

// GET /api/tickets/:id/history?limit&after  ->  200 | 400 | 404 | 503
Reply get_ticket_history(Context& context, const Request& request, const TicketId& id,
                         const HistoryPage& page) {
  const Piece piece{page.after, page.limit, client_key(request.client)};
  auto entries = co_await context.market.tickets.history(id, piece);
  const auto ticket = co_await context.market.tickets.get(id, context.deadline());
  const bool has_more = entries.size() == page.limit;
  const Version last = entries.empty() ? 0 : entries.back().version;
  if (ticket.state->listing.show) {
    const auto reader = co_await ticket_reader(context, request, *ticket.state);
    std::erase_if(entries, [&](const auto& entry) { return !reader.sees(entry.state); });
  }
  if (ticket.state->taken_down)
    for (auto& entry : entries) entry.state.listing.title = Ticket::removed_title;
  const auto write_one = [&](JsonWriter& json, const HistoryEntry<Ticket>& entry) {
    write_entry(json, id, entry, context.options.currency());
  };
  auto response =
      json_response(200, json_of([&](JsonWriter& json) { json.array(entries, write_one); }));
  if (ticket.state->listing.show) response.header("Cache-Control", "private, no-cache");
  if (has_more)
    response.header("Link", next_link("/api/tickets/" + id.hex() + "/history",
                                      {{"limit", std::to_string(page.limit)},
                                       {"after", std::to_string(outside(last))}}));
  co_return response;
}

// POST /api/tickets {title, price}  ->  201 | 400 | 401 | 422 | 503
Reply post_ticket(Context& context, const Request& request, const Body& body,
                  const UserId& seller) {
  const auto offered = co_await new_ticket_form.read(body);
  if (context.options.sellers_need_approval)
    co_await require_approval(context.call_by(seller), seller, "");
  if (context.options.connect) co_await refuse_unready_seller(context, seller);
  auto key = co_await key_of(request, context.options.idempotency_key_length_max);

  const std::string price = to_decimal(offered.price, context.options.currency());
  auto once =
      once_of(key, seller.text, "POST /api/tickets", {offered.title, price}, context.deadline());
  Ticket::Listing listing{seller, offered.title, offered.price};
  const auto ticket = co_await offer_ticket(context.market, std::move(listing), std::move(once));
  auto response = ticket_response(context, 201, ticket.id, 1, ticket.state);
  response.header("Location", "/api/tickets/" + ticket.id.hex());
  co_return response;
}

// ---- edits under an Idempotency-Key

constexpr int races_max = 10;  // that one edit may lose

// What a key remembers of an edit: the version that it is made on. What was drawn stays behind
// that: a repeat may come to the same version, and must not be taken for the first.
RequestKey::AnyId bytes_of(Version version, RequestKey::AnyId drawn) {
  for (std::size_t i = 0; i < sizeof version; ++i)
    drawn[i] = static_cast<std::uint8_t>(version >> (8 * i));
  return drawn;
}
Version version_in(const RequestKey::AnyId& bytes) {
  Version version = 0;
  for (std::size_t i = 0; i < sizeof version; ++i) version |= Version{bytes[i]} << (8 * i);
  return version;
}

// Makes it on that version or not at all. Then the event behind that version says whether an
// earlier request has made it, however far the ticket has moved on. When it is somebody else's, the
// next try is made on the newest version, and remembered by itself; so is one that names another
// version than a request before it, which was refused.
// The edit's own refusal is given as a value, because the caller looks at its reason.
RouteTask<Answered<Seen<Ticket>>> edit_once(Context& context, const Request& request,
                                            std::string key, TicketId id, Ticket::Edit edit,
                                            std::optional<Version> if_version) {
  Market& market = context.market;
  const Ticket::Listing wanted{edit.editor, edit.title, edit.price};
  const Parts parts{id.hex(), edit.title, to_decimal(edit.price, context.options.currency())};
  for (int race = 0;; ++race) {
    Version newest = if_version.value_or(0);
    if (!if_version) {
      const auto ticket = co_await market.tickets.get(id, context.deadline());
      newest = ticket.version;
    }
    const auto once = once_of(key, edit.editor.text, "PUT /api/tickets/:id " + std::to_string(race),
                              parts, context.deadline());
    const auto claim =
        co_await usher::claim(market, once, bytes_of(newest, market.ids.new_ticket_id().bytes()));
    const Version version = version_in(claim.id);

    // Not on the version that an earlier request has named, when this one names another.
    const bool may_make_it = !if_version || version == newest;
    const AskOptions options{.deadline = context.deadline(),
                             .if_version = may_make_it ? version : never};
    auto answer = co_await attempt(market.tickets.ask(id, edit, options));
    if (answer || std::holds_alternative<Failure>(answer.error().why)) co_return answer;

    // Also for the first to claim: its twin may have come to the ticket before it.
    bool has_moved_on = false;
    if (claim.is_repeat || !if_version) {
      const Piece piece{version, 1, client_key(request.client)};
      const auto behind = co_await market.tickets.history(id, piece);
      const auto* made =
          behind.empty() ? nullptr : std::get_if<Ticket::Edited>(&behind.front().event);
      if (made && made->listing == wanted)
        co_return Seen<Ticket>{behind.front().version,
                               std::make_shared<const Ticket::State>(behind.front().state)};
      has_moved_on = !behind.empty();
    }
    const bool was_for_another = claim.is_repeat && (!may_make_it || newest == never);
    const bool is_stale = is(answer.error(), Rejection::stale_version);
    // Whatever is said of the ticket now, the first request may have made it in a later try.
    const bool may_go_on =
        if_version ? is_stale && was_for_another : is_stale || (claim.is_repeat && has_moved_on);
    if (!may_go_on || race == races_max) co_return answer;
  }
}

// PUT /api/tickets/:id {title, price}  ->  200 | 400 | 401 | 404 | 412 | 422 | 503
Reply put_ticket(Context& context, const Request& request, const Body& body, const UserId& seller) {
  const auto offer = co_await edited_ticket_form.read(body);
  const auto conditions = co_await write_conditions(context, request);
  auto key = co_await key_where(context.options.keys_on_every_write, request,
                                context.options.idempotency_key_length_max);
  const auto id = co_await path_id<TicketId>(context, request);
  const auto version =
      co_await attempt(version_to_write<Ticket>(context, context.market.tickets, id, conditions));
  // A repeat is not to be judged by what the first request has made of the ticket.
  const bool may_be_repeat = !version && key && version.error().status == 412;
  if (!version && !may_be_repeat) co_return version.error();

  Ticket::Edit edit{seller, offer.title, offer.price};
  const AskOptions options{.deadline = context.deadline(),
                           .if_version = version ? *version : std::optional{never}};
  Answered<Seen<Ticket>> ticket;
  if (key)
    ticket = co_await edit_once(context, request, *key, id, std::move(edit), options.if_version);
  else
    ticket = co_await attempt(context.market.tickets.ask(id, std::move(edit), options));
  if (!ticket && may_be_repeat && is(ticket.error(), Rejection::stale_version))
    co_return version.error();
  if (!ticket) co_return problem(ticket.error());
  co_return ticket_response(context, 200, id, ticket->version, *ticket->state);
}

// DELETE /api/tickets/:id  ->  202 | 204 | 400 | 401 | 404 | 409 | 412 | 503
Reply delete_ticket(Context& context, const Request&, const UserId& seller,
                    const WriteConditions& conditions, const TicketId& id) {
  const auto version =
      co_await version_to_write<Ticket>(context, context.market.tickets, id, conditions);
  const Ticket::Command withdraw = Ticket::Withdraw{seller};
  auto ticket =
      co_await attempt(context.market.tickets.ask(id, withdraw, {context.deadline(), version}));
  if (!ticket && is(ticket.error(), Rejection::resale_in_progress)) {
    const Ticket::Command end_resale = Ticket::WithdrawResale{seller};
    ticket =
        co_await attempt(context.market.tickets.ask(id, end_resale, {context.deadline(), version}));
    if (ticket && ticket->state->resale) co_return json_response(202, "{}");
  }
  if (!ticket && is(ticket.error(), Rejection::ticket_reserved))
    co_return error_response(400, code::ticket_reserved,
                             phrase("Cannot withdraw a reserved or sold ticket"));
  if (!ticket) co_return problem(ticket.error());
  co_return no_content();
}

}  // namespace

void add_ticket_routes(Routes& routes) {
  routes.on("GET", "/api/tickets", {std::bind_front(list_tickets, FirstPages{}), PartialAllowed{}})
      .on("POST", "/api/tickets", takes(new_ticket_form),
          {post_ticket, json_body, allowed_to(Action::manage_listing, seller_for)}, claims_key)
      .on("GET", "/api/tickets/mine",
          {list_my_tickets, allowed_to(Action::view_draft, seller_for),
           Paged{.may_be_partial = true}})
      .on("GET", "/api/tickets/:id", {get_ticket, path_id<TicketId>})
      .on("PUT", "/api/tickets/:id", takes(edited_ticket_form),
          {put_ticket, json_body, allowed_to(Action::manage_listing, seller_for)},
          Conditions::judged, claims_key)
      .on("DELETE", "/api/tickets/:id",
          {delete_ticket, allowed_to(Action::manage_listing, seller_for), write_conditions,
           path_id<TicketId>},
          Conditions::judged)
      .on("GET", "/api/tickets/:id/history", {get_ticket_history, path_id<TicketId>, history_page});
}

}  // namespace usher::http
