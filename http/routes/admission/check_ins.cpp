// The door: /api/check-ins, for a seller's session or a staff link.
#include <charconv>
#include <utility>

#include "actors/market/admission/ticket_code.hpp"
#include "actors/market/admission/undo_admission.hpp"
#include "actors/market/audience/order_search.hpp"
#include "actors/market/domain/shows/show_ids.hpp"
#include "actors/market/listings/ticket_service.hpp"
#include "actors/market/shows/local_time.hpp"
#include "http/front/bearer.hpp"
#include "http/front/json.hpp"
#include "http/requests/error_codes.hpp"
#include "http/routes/admission/access.hpp"
#include "http/routes/listing.hpp"
#include "http/routes/occasions.hpp"
#include "http/routes/preconditions.hpp"
#include "http/routes/repeats.hpp"
#include "http/routes/sellers.hpp"
#include "http/views/admission_view.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace check_in_routes {
namespace {

constexpr DurationMs scan_age_ms_max = DurationMs{30} * 86'400'000;
constexpr std::size_t looked_up_max = 200;  // newest orders, and newest received tickets

// The seller's or a member's session counts as a link without a label or a show.
asio::awaitable<tl::expected<StaffLink, Response>> link_of(Context& context,
                                                           const Request& request) {
  const std::string token{bearer_token(request).value_or("")};
  if (door_staff_in(token)) {
    auto reading = result_of(context.market.admission, &AdmissionService::staff_link, token,
                             context.deadline());
    auto link = co_await std::move(reading);
    if (link) co_return *std::move(link);
    if (!is(link.error(), Rejection::not_found)) co_return tl::unexpected{problem(link.error())};
    co_return tl::unexpected{error_response(401, "This staff link is revoked or incomplete")};
  }
  auto asking_who = seller_for(context, request, Action::admit);
  const auto seller = co_await std::move(asking_who);
  if (!seller) co_return tl::unexpected{seller.error()};
  StaffLink link;
  link.staff.seller = *seller;
  co_return link;
}

struct Attempt {
  TicketId ticket;
  std::optional<TicketCode> scanned;  // nullopt: looked up
  std::optional<CodeId> code_id;
  Ticket::Staff staff;
  Ticket::Scan scan;
  bool has_scan_id = false;  // from the client
};

tl::expected<Ticket::Scan, Response> scan_in(Context& context, const JsonBody& body) {
  const auto id = optional_id<ScanId>(body, "scanId");
  if (!id) return tl::unexpected{id.error()};
  auto device = door_label_in(body, "device");
  if (!device) return tl::unexpected{device.error()};
  // An age instead of a time, because a scanner's clock may be wrong.
  DurationMs age = 0;
  if (const JsonField* field = body.find("ageMs")) {
    const char* end = field->text.data() + field->text.size();
    const auto read = std::from_chars(field->text.data(), end, age);
    if (read.ec != std::errc{} || read.ptr != end || age < 0)
      return tl::unexpected{invalid_admission_field("ageMs", "a whole number, 0 or more")};
  }
  return Ticket::Scan{*id ? **id : ScanId{context.market.ids.new_ticket_id().bytes()},
                      context.market.now() - std::min(age, scan_age_ms_max), *std::move(device)};
}

tl::expected<Attempt, Response> attempt_in(Context& context, const JsonBody& body,
                                           const StaffLink& link) {
  auto scan = scan_in(context, body);
  if (!scan) return tl::unexpected{scan.error()};
  if (scan->device.empty()) scan->device = link.label;
  const auto show = optional_id<ShowId>(body, "showId");
  if (!show) return tl::unexpected{show.error()};
  Ticket::Staff staff{link.staff.seller, link.staff.show ? link.staff.show : *show};
  const auto ticket = optional_id<TicketId>(body, "ticketId");
  if (!ticket) return tl::unexpected{ticket.error()};
  if (*ticket && !body.find("code")) {
    const auto code_id = optional_id<CodeId>(body, "codeId");
    if (!code_id) return tl::unexpected{code_id.error()};
    return Attempt{**ticket, std::nullopt, *code_id, std::move(staff), *std::move(scan)};
  }
  const auto scanned = TicketCode::parse(body.text("code").value_or(""));
  if (!scanned)
    return tl::unexpected{problem(Complaints{
        {code::code_malformed, "This is not a ticket code, or it is incomplete", "code"}})};
  return Attempt{scanned->ticket, scanned, scanned->id, std::move(staff), *std::move(scan)};
}

asio::awaitable<tl::expected<Attempt, Response>> read_attempt(Context& context,
                                                              const Request& request) {
  const auto body = parse_admission_body(context, request);
  if (!body) co_return tl::unexpected{problem(body.error())};
  auto asking_who = link_of(context, request);
  const auto link = co_await std::move(asking_who);
  if (!link) co_return tl::unexpected{link.error()};
  auto attempt = attempt_in(context, *body, *link);
  if (attempt) attempt->has_scan_id = !body->text("scanId").value_or("").empty();
  co_return attempt;
}

std::optional<Response> refuse_signature(const TicketCode& scanned, const SigningKey* key) {
  if (!key) return error_response(400, code::code_foreign, "This shop did not issue this code");
  if (!scanned.is_signed_by(*key))
    return error_response(400, code::code_forged, "The code's signature is not valid");
  if (key->revoked)
    return error_response(410, code::code_key_revoked,
                          "The code's signing key was revoked. The holder gets a new code by "
                          "opening the ticket again");
  return std::nullopt;
}

// A scan that comes after another one does not admit.
asio::awaitable<Response> verdict(Context& context, TicketId id, const Ticket::State& ticket,
                                  bool admits) {
  auto reading = ticket_keys(context);
  const auto keys = co_await std::move(reading);
  if (!keys) co_return problem(failed_with(Failure::unknown).value());
  std::vector<std::optional<ShowId>> wanted(1, ticket.listing.show);
  auto dating = read_occasions(context, std::move(wanted));
  const Occasions shows = co_await std::move(dating);
  auto body = json_of([&](JsonWriter& json) {
    json.begin_object();
    if (!admits) {
      json.key("errors").begin_array().begin_object();
      json.field("message", "Already admitted at " + iso_time(ticket.admission.value().at));
      json.field("code", code::already_admitted.text).end_object().end_array();
    }
    write_door_ticket(json, id, ticket, *keys->state, shows);
    json.end_object();
  });
  co_return json_response(admits ? 201 : 409, std::move(body));
}

Response refused_at_door(const Refusal& refusal) {
  if (is(refusal, Rejection::not_found)) return error_response(404, "This ticket does not exist");
  return problem(refusal);
}

// The seller's staff learn which show the ticket is for, so that they can tell its holder.
asio::awaitable<Response> at_wrong_door(Context& context, TicketId id, UserId seller) {
  auto reading = result_of(show_summary_for(context.call_by(seller), Action::admit, show_of(id)));
  const auto show = co_await std::move(reading);
  if (!show) co_return problem(rejected_as(Rejection::wrong_door).value());
  const Occasion& right = show->occasion;
  std::string message = "The ticket is for another show: " + right.title + ", " +
                        readable_time(right.starts_at, right.time_zone);
  if (!right.venue.empty()) message += ", " + right.venue;
  co_return error_response(403, code::wrong_door, message);
}

asio::awaitable<Response> replay_check_in(Context& context, const Request& request) {
  auto parsing = read_attempt(context, request);
  const auto attempt = co_await std::move(parsing);
  if (!attempt) co_return attempt.error();
  auto reading = get<Ticket>(context.market.tickets, attempt->ticket, context.deadline());
  const auto found = co_await std::move(reading);
  if (!found) co_return refused_at_door(found.error());
  auto answering = verdict(context, attempt->ticket, *found->state, /*admits=*/true);
  co_return co_await std::move(answering);
}

// POST /api/check-ins {code | ticketId}  ->  201 | 400 | 401 | 403 | 404 | 409 | 410 | 503
asio::awaitable<Response> check_in(Context& context, const Request& request) {
  auto parsing = read_attempt(context, request);
  auto attempt = co_await std::move(parsing);
  if (!attempt) co_return attempt.error();
  if (!attempt->has_scan_id && request.headers.find("Idempotency-Key")) {
    auto claiming = attempt_of(context, request);
    const auto claimed = co_await std::move(claiming);
    if (!claimed) co_return claimed.error();
    attempt->scan.id = ScanId{claimed->id};
  }
  if (attempt->scanned) {
    auto reading = ticket_keys(context);
    auto keys = co_await std::move(reading);
    if (keys && !keys->state->find(attempt->scanned->key)) {  // it may be newer than the cache
      auto rereading = ticket_keys(context, /*may_be_cached=*/false);
      keys = co_await std::move(rereading);
    }
    if (!keys) co_return problem(keys.error());
    auto refusal = refuse_signature(*attempt->scanned, keys->state->find(attempt->scanned->key));
    if (refusal) co_return *std::move(refusal);
  } else if (!attempt->code_id) {
    auto reading = get<Ticket>(context.market.tickets, attempt->ticket, context.deadline());
    const auto found = co_await std::move(reading);
    if (!found) co_return refused_at_door(found.error());
    attempt->code_id = found->state->valid_code().value_or(CodeId{});
  }
  Ticket::CheckIn command{attempt->staff, *attempt->code_id, attempt->scan};
  auto asking = amend_ticket(context, attempt->ticket, std::move(command));
  const auto ticket = co_await std::move(asking);
  if (!ticket && is(ticket.error(), Rejection::wrong_door)) {
    auto explaining = at_wrong_door(context, attempt->ticket, attempt->staff.seller);
    co_return co_await std::move(explaining);
  }
  if (!ticket) co_return refused_at_door(ticket.error());
  auto answering = verdict(context, attempt->ticket, *ticket->state,
                           ticket->state->admission.value().id == attempt->scan.id);
  co_return co_await std::move(answering);
}

// DELETE /api/check-ins/:id?scanId  ->  204 | 400 | 401 | 403 | 404 | 503
asio::awaitable<Response> undo(Context& context, const Request& request) {
  auto asking_who = link_of(context, request);
  const auto link = co_await std::move(asking_who);
  if (!link) co_return link.error();
  const auto scan = optional_id<ScanId>(request.query_param("scanId"), "scanId");
  if (!scan) co_return scan.error();
  const auto id = TicketId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  const Ticket::UndoCheckIn command{link->staff, *scan};
  auto judging = required_version<Ticket>(context, request, context.market.tickets, *id);
  const auto version = co_await std::move(judging);
  if (!version) co_return version.error();
  auto asking =
      result_of(undo_admission(context.call_by(link->staff.seller), *id, command, *version));
  const auto ticket = co_await std::move(asking);
  if (!ticket && is(ticket.error(), Rejection::not_found))
    co_return refused_at_door(ticket.error());
  co_return ticket ? no_content() : problem(ticket.error());
}

// The list of one show leaves its facts out of the rows.
asio::awaitable<Response> list_for(Context& context, const Ticket::Staff& staff,
                                   std::vector<TicketRow> rows, bool names_shows) {
  std::erase_if(rows, [&](const TicketRow& row) { return !row.state.is_checked_by(staff); });
  if (rows.empty()) co_return private_json(200, "[]");
  auto reading = ticket_keys(context);
  const auto keys = co_await std::move(reading);
  if (!keys) co_return problem(keys.error());
  Occasions shows;
  if (names_shows) {
    auto dating = occasions_for(context, rows);
    shows = co_await std::move(dating);
  }
  const auto write_row = [&](JsonWriter& json, const TicketRow& row) {
    write_door_ticket(json.begin_object(), row.id, row.state, *keys->state, shows);
    json.end_object();
  };
  co_return private_json(200, json_of([&](JsonWriter& json) { json.array(rows, write_row); }));
}

// GET /api/door/lists/:id?limit&after  ->  200 | 400 | 401 | 404 | 410 | 503
asio::awaitable<Response> list_tickets(Context& context, const Request& request) {
  auto asking_who = link_of(context, request);
  const auto link = co_await std::move(asking_who);
  if (!link) co_return link.error();
  const std::string name{request.path_param("id")};
  const TicketSelection selection{TicketSelection::Kind::sold_by, link->staff.seller,
                                  ShowId::parse(name)};
  if (!selection.show && name != "standalone") co_return not_found();
  if (link->staff.show && link->staff.show != selection.show) co_return not_authorized();
  if (selection.show && !link->staff.show) {
    auto reading = result_of(
        show_summary_for(context.call_by(selection.user), Action::admit, *selection.show));
    const auto show = co_await std::move(reading);
    if (!show) co_return problem(show.error());
  }
  const std::string path = "/api/door/lists/" + name;
  const auto scope = scope_of(context.history(), request, path, selection.user.text);
  const auto wanted = read_page(request, context.options.pages, scope);
  if (!wanted) co_return list_problem(wanted.error());
  auto listing = sold_tickets(context, selection, *wanted);
  auto page = co_await std::move(listing);
  if (!page) co_return list_problem(page.error());
  auto rendering = list_for(context, link->staff, std::move(page->rows), /*names_shows=*/false);
  auto response = co_await std::move(rendering);
  if (response.status == 200)
    add_next_link(response, request, path, scope, page->next, context.options.pages);
  co_return response;
}

// POST /api/door/look-up {email}  ->  200 | 400 | 401 | 503. A POST keeps the address out of logs.
asio::awaitable<Response> look_up(Context& context, const Request& request) {
  const auto body = parse_admission_body(context, request);
  if (!body) co_return problem(body.error());
  auto asking_who = link_of(context, request);
  const auto link = co_await std::move(asking_who);
  if (!link) co_return link.error();
  auto finding = account_named_in(context, *body);
  const auto user = co_await std::move(finding);
  // An unknown address looks like one without tickets.
  if (!user && user.error().status != 400) co_return user.error();
  auto searching = result_of(guests_with(context.call_by({}), link->staff.seller,
                                         body->text("email").value_or(""), link->staff.show));
  const auto guests = co_await std::move(searching);
  if (!guests) co_return problem(guests.error());
  std::vector<TicketSelection> selections;
  for (const UserId& guest : *guests)
    selections.push_back({TicketSelection::Kind::bought_by, guest});
  if (user) {
    selections.push_back({TicketSelection::Kind::bought_by, user->state->user});
    selections.push_back({TicketSelection::Kind::received_by, user->state->user});
  }
  std::vector<TicketRow> rows;
  const PageRequest newest{looked_up_max, {}, client_key(request.client)};
  for (const TicketSelection& selection : selections) {
    auto listing = sold_tickets(context, selection, newest);
    const auto page = co_await std::move(listing);
    if (!page) co_return problem(page.error());
    rows.insert(rows.end(), page->rows.begin(), page->rows.end());
  }
  auto rendering = list_for(context, link->staff, std::move(rows), /*names_shows=*/true);
  co_return co_await std::move(rendering);
}

}  // namespace
}  // namespace check_in_routes

void add_check_in_routes(Routes& routes) {
  routes
      .on("POST", "/api/check-ins", check_in_routes::check_in,
          replayed_by(check_in_routes::replay_check_in))
      .on("DELETE", "/api/check-ins/:id", check_in_routes::undo, Conditions::judged)
      .on("GET", "/api/door/lists/:id", check_in_routes::list_tickets)
      .on("POST", "/api/door/look-up", check_in_routes::look_up, harmless_repeats);
}

}  // namespace usher::http
