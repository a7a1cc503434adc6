// The door: /api/check-ins, for a seller's session or a staff link.
#include <charconv>
#include <utility>

#include "actors/market/admission/entry.hpp"
#include "actors/market/admission/own_answers.hpp"
#include "actors/market/admission/test_sales.hpp"
#include "actors/market/admission/ticket_code.hpp"
#include "actors/market/audience/order_search.hpp"
#include "actors/market/domain/sales/order_number.hpp"
#include "actors/market/domain/shows/show_ids.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/shows/local_time.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "http/admission/access.hpp"
#include "http/admission/admission_view.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/preconditions.hpp"
#include "http/core/problem.hpp"
#include "http/core/reader.hpp"
#include "http/core/repeats.hpp"
#include "http/front/bearer.hpp"
#include "http/front/json.hpp"
#include "http/sales/sale_view.hpp"
#include "http/shows/occasions.hpp"

namespace usher::http {
namespace check_in_routes {
namespace {

constexpr DurationMs scan_age_ms_max = DurationMs{30} * 86'400'000;
constexpr std::size_t looked_up_max = 200;  // newest orders, and newest received tickets

// The seller's or a member's session counts as a link without a label or a show.
RouteTask<StaffLink> link_of(Context& context, const Request& request) {
  const std::string token{bearer_token(request).value_or("")};
  if (door_staff_in(token)) {
    auto link = co_await attempt(context.market.admission.staff_link(token, context.deadline()));
    if (link) co_return *std::move(link);
    if (!is(link.error(), Rejection::not_found)) co_return std::unexpected{problem(link.error())};
    co_return std::unexpected{
        error_response(401, phrase("This staff link is revoked or incomplete"))};
  }
  const auto seller = co_await seller_for(context, request, Action::admit);
  StaffLink link;
  link.staff.seller = seller;
  co_return link;
}

struct Attempt {
  TicketId ticket;
  std::optional<TicketCode> scanned;  // nullopt: looked up
  std::optional<CodeId> code_id;
  Ticket::Staff staff;
  Ticket::Scan scan;
  bool has_scan_id = false;  // from the client
  bool is_late = false;
  bool wants_details = false;
  std::optional<ShowSummary> show = {};  // the ticket's

  [[nodiscard]] std::vector<Ticket::EntryTimes> times() const {
    const DoorKind door = staff.show ? DoorKind::one_show : DoorKind::any_show;
    return show ? door_times(*show, scan.at, door) : std::vector<Ticket::EntryTimes>{};
  }
};

struct ScanForm {
  std::optional<ScanId> id;
  std::string device;
  DurationMs age_ms = 0;  // instead of a time, because a scanner's clock may be wrong
  std::optional<ShowId> show;
  std::optional<TicketId> ticket;
  std::optional<CodeId> code_id;
  std::optional<TicketCode> scanned;
  bool is_late = false;
  bool wants_details = false;
};

void read_age(const FormField& field, ScanForm& scan) {
  if (!field.is_given()) return;
  const std::string_view text = field.text();
  const char* end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, scan.age_ms);
  if (read.ec != std::errc{} || read.ptr != end || scan.age_ms < 0)
    field.report(phrase("{0} must be {1}", field.name(), phrase("a whole number, 0 or more")));
}

void read_code(const FormField& field, ScanForm& scan) {
  if (scan.ticket && !field.is_given()) return;
  scan.scanned = TicketCode::parse(field.as_text().value_or(""));
  if (!scan.scanned)
    return field.report(code::code_malformed,
                        phrase("This is not a ticket code, or it is incomplete"));
  scan.ticket = scan.scanned->ticket;
  scan.code_id = scan.scanned->id;
}

Form<ScanForm>::Row true_or_else(std::string_view name, bool ScanForm::* flag) {
  return {name,
          [flag](const FormField& field, ScanForm& scan) { scan.*flag = field.text() == "true"; }};
}

const Form<ScanForm> scan_form{
    code::invalid_parameter,
    {{"scanId", {}, DoorId<ScanId>{}, &ScanForm::id},
     {"device", {}, DoorLabel{}, &ScanForm::device},
     {"ageMs", {}, as::described(FieldShape::Type::number, 0), read_age},
     {"showId", {}, DoorId<ShowId>{}, &ScanForm::show},
     {"ticketId", {}, DoorId<TicketId>{}, &ScanForm::ticket},
     {"code", read_code},
     Form<ScanForm>::Row{"codeId", {}, DoorId<CodeId>{}, &ScanForm::code_id}.when(
         [](const ScanForm& scan) { return !scan.scanned; }),
     true_or_else("late", &ScanForm::is_late),
     true_or_else("details", &ScanForm::wants_details)},
    Reports::first};

Attempt attempt_by(Context& context, const ScanForm& form, const StaffLink& link) {
  return {.ticket = form.ticket.value(),
          .scanned = form.scanned,
          .code_id = form.code_id,
          .staff = {link.staff.seller, link.staff.show ? link.staff.show : form.show},
          .scan = {form.id ? *form.id : ScanId{context.market.ids.new_ticket_id().bytes()},
                   context.market.now() - std::min(form.age_ms, scan_age_ms_max),
                   form.device.empty() ? link.label : form.device},
          .has_scan_id = form.id.has_value(),
          .is_late = form.is_late,
          .wants_details = form.wants_details};
}

RouteTask<std::optional<ShowSummary>> show_if_any(Context& context, ShowId id) {
  auto show = co_await attempt(cached_show_summary(context.call_by({}), id));
  if (show) co_return std::optional{*std::move(show)};
  if (is(show.error(), Rejection::not_found)) co_return std::nullopt;
  co_return std::unexpected{problem(show.error())};
}

RouteTask<Attempt> read_attempt(Context& context, const Request& request) {
  const auto body = co_await json_body(context, request);
  const auto link = co_await link_of(context, request);
  const auto form = co_await scan_form.read(body);
  Attempt attempt = attempt_by(context, form, link);
  attempt.show = co_await show_if_any(context, show_of(attempt.ticket));
  co_return attempt;
}

RouteTask<> refuse_signature(const TicketCode& scanned, const SigningKey* key) {
  if (!key)
    co_return std::unexpected{
        error_response(400, code::code_foreign, phrase("This shop did not issue this code"))};
  if (!scanned.is_signed_by(*key))
    co_return std::unexpected{
        error_response(400, code::code_forged, phrase("The code's signature is not valid"))};
  if (key->revoked)
    co_return std::unexpected{
        error_response(410, code::code_key_revoked,
                       phrase("The code's signing key was revoked. The holder "
                              "gets a new code by opening the ticket again"))};
  co_return {};
}

// The buyer's name and answers are not about somebody who was given the ticket.
void write_details(JsonWriter& json, const Attempt& asked, const Ticket::State& ticket,
                   const HolderDetails& details, const TicketKeys::State& keys,
                   const TestSales& tests) {
  const Order::State& order = *details.order.state;
  if (const auto position = order.position_of(asked.ticket);
      position && !ticket.sale()->transferred) {
    const std::string own = order.answers ? order.answers->name_at(*position) : "";
    json.field("name", own.empty() ? order.contact.value_or(Contact{}).name : own);
    write_door_notes(json, order, position);
  }
  const auto times = asked.times();
  json.key("others").array(details.others, [&](JsonWriter& out, const TicketRow& row) {
    write_door_ticket(out.begin_object(), row.id, row.state, keys, {}, times, tests);
    out.end_object();
  });
}

// A scan that comes after another one does not admit.
Reply verdict(Context& context, const Request& request, const Attempt& asked,
              const Ticket::State& ticket, bool admits) {
  const auto times = asked.times();
  const Ticket::EntryTimes* rule = ticket.find_own(times);
  // The ticket has admitted, so the door gets its verdict even if this read fails.
  Answered<HolderDetails> details = rejected_as(Rejection::not_found);
  if (asked.wants_details && ticket.listing.show && ticket.sale() &&
      ticket.is_checked_by(asked.staff))
    details = co_await attempt(holder_details(context.call_by({}), asked.ticket, ticket));
  const auto keys = co_await attempt(ticket_keys(context));
  std::vector<TicketRow> shown(1, {asked.ticket, 0, ticket});
  if (details) shown.insert(shown.end(), details->others.begin(), details->others.end());
  const auto tests = co_await attempt(test_sales_of(context.call_by({}), shown));
  if (!keys || !tests) co_return problem(failed_with(Failure::unknown).error());
  std::vector<std::optional<ShowId>> wanted(1, ticket.listing.show);
  const Occasions shows = co_await read_occasions(context, std::move(wanted));
  auto body = json_of([&](JsonWriter& json) {
    json.begin_object();
    if (!admits) {
      json.key("errors").begin_array().begin_object();
      const auto used =
          complaint_of(code::already_admitted,
                       phrase("Already admitted at {0}",
                              iso_time(ticket.admission_on(rule ? rule->day : std::nullopt)->at)));
      json.field("message", error_text(request, used));
      json.field("code", used.code.text).end_object().end_array();
    }
    write_door_ticket(json, asked.ticket, ticket, *keys->state, shows, times, *tests);
    if (details) write_details(json, asked, ticket, *details, *keys->state, *tests);
    json.end_object();
  });
  co_return json_response(admits ? 201 : 409, std::move(body));
}

Response refused_at_door(const Refusal& refusal) {
  if (is(refusal, Rejection::not_found))
    return error_response(404, phrase("This ticket does not exist"));
  return problem(refusal);
}

// A link for one show must not reach the tickets of others by their IDs alone.
RouteTask<bool> is_of_another_slot(Context& context, const Attempt& asked) {
  if (!asked.show || !asked.staff.show || asked.staff.show == asked.show->id || !asked.code_id)
    co_return false;
  const auto door = co_await show_if_any(context, *asked.staff.show);
  if (!door) co_return false;
  co_return are_neighbouring_slots(*door, *asked.show);
}

// The field of a refusal that staff can override names the flag that does so.
Response overridable(int status, ErrorCode code, const Phrase& message) {
  Response response = field_error(code, message, "late");
  response.status = status;
  return response;
}

Reply outside_its_time(Context& context, const Attempt& asked) {
  const auto ticket = co_await context.market.tickets.get(asked.ticket, context.deadline());
  const auto times = asked.times();
  const Ticket::Period allowed = ticket.state->find_own(times)->allowed;
  const std::string& zone = asked.show.value().occasion.time_zone;
  co_return overridable(
      409, code::outside_entry_time,
      asked.scan.at < allowed.from
          ? phrase("Too early: the ticket admits from {0}", time_phrase(allowed.from, zone))
          : phrase("Too late: the ticket admitted until {0}", time_phrase(allowed.until, zone)));
}

// The seller's staff learn which show the ticket is for, so that they can tell its holder.
Reply at_wrong_door(Context& context, TicketId id, UserId seller, bool is_overridable) {
  const auto show =
      co_await attempt(show_summary_for(context.call_by(seller), Action::admit, show_of(id)));
  if (!show) co_return problem(rejected_as(Rejection::wrong_door).error());
  const Occasion& right = show->occasion;
  const Phrase message = phrase("The ticket is for another show: {0}, {1}{2}", right.title,
                                time_phrase(right.starts_at, right.time_zone),
                                right.venue.empty() ? "" : ", " + right.venue);
  co_return is_overridable ? overridable(403, code::wrong_door, message)
                           : error_response(403, code::wrong_door, message);
}

Reply replay_check_in(Context& context, const Request& request, const Attempt& asked) {
  const auto found = co_await attempt(context.market.tickets.get(asked.ticket, context.deadline()));
  if (!found) co_return refused_at_door(found.error());
  co_return co_await verdict(context, request, asked, *found->state, /*admits=*/true);
}

// POST /api/check-ins {code | ticketId}  ->  201 | 400 | 401 | 403 | 404 | 409 | 410 | 503
Reply check_in(Context& context, const Request& request, Attempt& asked) {
  if (!asked.has_scan_id && request.headers.find("Idempotency-Key")) {
    const auto claimed = co_await attempt_of(context, request);
    asked.scan.id = ScanId{claimed.id};
  }
  const bool is_other_slot = co_await is_of_another_slot(context, asked);
  if (is_other_slot && asked.is_late) asked.staff.show = asked.show.value().id;
  if (asked.scanned) {
    auto keys = co_await ticket_keys(context);
    if (!keys.state->find(asked.scanned->key))  // it may be newer than the cache
      keys = co_await ticket_keys(context, /*may_be_cached=*/false);
    co_await refuse_signature(*asked.scanned, keys.state->find(asked.scanned->key));
  } else if (!asked.code_id) {
    const auto found =
        co_await attempt(context.market.tickets.get(asked.ticket, context.deadline()));
    if (!found) co_return refused_at_door(found.error());
    asked.code_id = found->state->valid_code().value_or(CodeId{});
  }
  Ticket::CheckIn command{asked.staff, *asked.code_id, asked.scan};
  if (auto times = asked.times(); !times.empty()) command.times = std::move(times);
  if (command.times && asked.is_late) command.is_late = true;
  const auto ticket =
      co_await attempt(admit_ticket(context.call_by({}), asked.ticket, std::move(command)));
  if (!ticket && is(ticket.error(), Rejection::wrong_door))
    co_return co_await at_wrong_door(context, asked.ticket, asked.staff.seller, is_other_slot);
  if (!ticket && is(ticket.error(), Rejection::outside_entry_time))
    co_return co_await outside_its_time(context, asked);
  if (!ticket) co_return refused_at_door(ticket.error());
  co_return co_await verdict(context, request, asked, *ticket->state,
                             ticket->state->was_admitted_by(asked.scan.id));
}

// DELETE /api/check-ins/:id?scanId  ->  204 | 400 | 401 | 403 | 404 | 503
Reply undo(Context& context, const Request& request, const StaffLink& link) {
  const auto named = request.query_param("scanId");
  const auto scan = named.and_then(ScanId::parse);
  if (named && !scan) co_return invalid_admission_field("scanId", phrase("24 hexadecimal digits"));
  const auto id = co_await path_id<TicketId>(context, request);
  const Ticket::UndoCheckIn command{link.staff, scan};
  const auto version =
      co_await required_version<Ticket>(context, request, context.market.tickets, id);
  const auto ticket =
      co_await attempt(undo_admission(context.call_by(link.staff.seller), id, command, version));
  if (!ticket && is(ticket.error(), Rejection::not_found))
    co_return refused_at_door(ticket.error());
  co_return ticket ? no_content() : problem(ticket.error());
}

// The list of one show leaves its facts out of the rows.
Reply list_for(Context& context, const Ticket::Staff& staff, std::vector<TicketRow> rows,
               bool names_shows) {
  std::erase_if(rows, [&](const TicketRow& row) { return !row.state.is_checked_by(staff); });
  if (rows.empty()) co_return private_json(200, "[]");
  const auto keys = co_await ticket_keys(context);
  Occasions shows;
  if (names_shows) shows = co_await occasions_for(context, rows);
  std::map<std::optional<ShowId>, std::vector<Ticket::EntryTimes>> times;
  for (const TicketRow& row : rows) {
    const std::optional<ShowId> id = row.state.listing.show;
    if (!times.try_emplace(id).second || !id) continue;
    const auto show = co_await show_if_any(context, *id);
    if (show) times[id] = door_times(*show, context.market.now(), DoorKind::one_show);
  }
  const auto tests = co_await test_sales_of(context.call_by({}), rows);
  const auto write_row = [&](JsonWriter& json, const TicketRow& row) {
    write_door_ticket(json.begin_object(), row.id, row.state, *keys.state, shows,
                      times.at(row.state.listing.show), tests);
    json.end_object();
  };
  co_return private_json(200, json_of([&](JsonWriter& json) { json.array(rows, write_row); }));
}

// Without `show`, the list is that of the seller's standalone tickets.
RouteTask<> refuse_other_door(Context& context, const StaffLink& link, std::optional<ShowId> show) {
  if (link.staff.show && link.staff.show != show) co_return std::unexpected{not_authorized()};
  if (show && !link.staff.show)
    co_await show_summary_for(context.call_by(link.staff.seller), Action::admit, *show);
  co_return {};
}

// GET /api/door/lists/:id/names?limit&after  ->  200 | 400 | 401 | 404 | 410 | 503
Reply list_names(Context& context, const Request& request, const StaffLink& link,
                 const ShowId& show) {
  co_await refuse_other_door(context, link, show);
  const std::string path = "/api/door/lists/" + show.hex() + "/names";
  const auto paging = co_await Paged{}.at(path, context, request, link.staff.seller.text);
  auto page = co_await page_from(context.market.ledger.paid_orders_of(show, paging.wanted));
  page.rows = co_await as_seen_at_door(context.call_by({}), std::move(page.rows));
  const auto write = [](JsonWriter& json, const OrderRow& row) {
    json.begin_object().field("orderId", row.id.hex());
    json.field("orderNumber", OrderNumber::of(row.id).text());
    json.field("name", row.state.contact.value_or(Contact{}).name);
    write_door_notes(json, row.state, std::nullopt);
    json.end_object();
  };
  co_return paging.response(request, page, write);
}

// GET /api/door/lists/:id?limit&after  ->  200 | 400 | 401 | 404 | 410 | 503
Reply list_tickets(Context& context, const Request& request, const StaffLink& link) {
  const std::string name{request.path_param("id")};
  const TicketSelection selection{TicketSelection::Kind::sold_by, link.staff.seller,
                                  ShowId::parse(name)};
  if (!selection.show && name != "standalone") co_return not_found();
  co_await refuse_other_door(context, link, selection.show);
  const std::string path = "/api/door/lists/" + name;
  const auto paging = co_await Paged{}.at(path, context, request, selection.user.text);
  auto page = co_await page_from(context.market.admission.tickets(selection, paging.wanted));
  auto response =
      co_await list_for(context, link.staff, std::move(page.rows), /*names_shows=*/false);
  paging.link(response, request, page.next);
  co_return response;
}

// POST /api/door/look-up {email}  ->  200 | 400 | 401 | 503. A POST keeps the address out of logs.
Reply look_up(Context& context, const Request& request, const Body& body, const StaffLink& link) {
  const auto user = co_await attempt(account_named_in(context, body));
  // An unknown address looks like one without tickets.
  if (!user && user.error().status != 400) co_return user.error();
  const auto guests = co_await guests_with(context.call_by({}), link.staff.seller,
                                           address_form.read(body).value_or(""), link.staff.show);
  std::vector<TicketSelection> selections;
  for (const UserId& guest : guests)
    selections.push_back({TicketSelection::Kind::bought_by, guest});
  if (user) {
    selections.push_back({TicketSelection::Kind::bought_by, user->state->user});
    selections.push_back({TicketSelection::Kind::received_by, user->state->user});
  }
  std::vector<TicketRow> rows;
  const PageRequest newest{looked_up_max, {}, client_key(request.client)};
  for (const TicketSelection& selection : selections) {
    const auto page = co_await context.market.admission.tickets(selection, newest);
    rows.insert(rows.end(), page.rows.begin(), page.rows.end());
  }
  co_return co_await list_for(context, link.staff, std::move(rows), /*names_shows=*/true);
}

}  // namespace
}  // namespace check_in_routes

void add_check_in_routes(Routes& routes) {
  routes
      .on("POST", "/api/check-ins", takes(check_in_routes::scan_form),
          {check_in_routes::check_in, check_in_routes::read_attempt},
          replayed_by({check_in_routes::replay_check_in, check_in_routes::read_attempt}))
      .on("DELETE", "/api/check-ins/:id", {check_in_routes::undo, check_in_routes::link_of},
          Conditions::judged)
      .on("GET", "/api/door/lists/:id", {check_in_routes::list_tickets, check_in_routes::link_of})
      .on("GET", "/api/door/lists/:id/names",
          {check_in_routes::list_names, check_in_routes::link_of, path_id<ShowId>})
      .on("POST", "/api/door/look-up", takes(address_form),
          {check_in_routes::look_up, json_body, check_in_routes::link_of}, harmless_repeats);
}

}  // namespace usher::http
