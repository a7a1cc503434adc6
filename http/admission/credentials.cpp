// Signing keys (/api/ticket-keys) and staff links (/api/staff-links).
#include <algorithm>
#include <array>
#include <utility>

#include "actors/market/admission/staff_links.hpp"
#include "actors/market/admission/ticket_code.hpp"
#include "actors/market/shows/show_summary.hpp"
#include "base/hex.hpp"
#include "http/admission/access.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/core/repeats.hpp"
#include "http/core/sessions.hpp"
#include "http/front/base64.hpp"
#include "http/front/json.hpp"

namespace usher::http {
namespace credential_routes {
namespace {

// A JSON Web Key Set (RFC 8037) of the keys that are not revoked.
Response key_set(int status, const TicketKeys::State& ring) {
  auto body = json_of([&](JsonWriter& json) {
    json.begin_object().key("keys").begin_array();
    for (const SigningKey& key : ring.keys) {
      if (key.revoked) continue;
      const std::string bytes{key.public_key.begin(), key.public_key.end()};
      json.begin_object().field("kid", to_hex(bytes.substr(0, key.number().size())));
      json.field("kty", "OKP").field("crv", "Ed25519").field("x", base64_url(bytes));
      json.field("signsFrom", iso_time(key.signs_from)).end_object();
    }
    json.end_array().end_object();
  });
  return json_response(status, std::move(body));
}

// GET /api/ticket-keys  ->  200 | 503
Reply list_keys(Context& context, const Request&) {
  const auto keys = co_await ticket_keys(context);
  co_return key_set(200, *keys.state);
}

Reply change_keys(Context& context, TicketKeys::Command command, int status) {
  const auto keys = co_await context.market.admission.keys().change(command, context.deadline());
  co_await outlast_admission_caches();
  co_return key_set(status, *keys.state);
}

// POST /api/admin/ticket-keys  ->  201 | 401 | 409 | 503
Reply add_key(Context& context, const Request& request) {
  const auto attempt = co_await attempt_of(context, request);
  std::array<std::uint8_t, 32> seed{};
  std::copy_n(attempt.secret.begin(), seed.size(), seed.begin());
  TicketKeys::Add add{signing_key_from(seed)};
  add.key.signs_from = context.market.now() + AdmissionService::lag_ms_max;
  co_return co_await change_keys(context, add, 201);
}

// DELETE /api/admin/ticket-keys/:id  ->  200 | 401 | 404 | 409 | 503
Reply revoke_key(Context& context, const Request& request) {
  TicketKeys::Revoke revoke;
  const auto number = from_hex(request.path_param("id"));
  if (!number || number->size() != revoke.number.size()) co_return not_found();
  std::copy_n(number->begin(), revoke.number.size(), revoke.number.begin());
  co_return co_await change_keys(context, revoke, 200);
}

void write_link(JsonWriter& json, const StaffLink& link, const std::string& token = {}) {
  json.begin_object().field("id", link.id.hex()).field("label", link.label);
  if (link.staff.show) json.field("showId", link.staff.show->hex());
  json.field("createdAt", iso_time(link.created_at));
  if (!token.empty()) {
    // Browsers do not send the fragment, so the token reaches no log.
    const std::string query = link.staff.show ? "?show=" + link.staff.show->hex() : "";
    json.field("token", token).field("path", "/door" + query + '#' + token);
  }
  json.end_object();
}

// GET /api/staff-links  ->  200 | 401 | 503
Reply list_links(Context& context, const Request&, const UserId& seller) {
  const auto staff = co_await attempt(context.market.admission.staff(seller, context.deadline()));
  if (!staff && is(staff.error(), Rejection::not_found)) co_return private_json(200, "[]");
  if (!staff) co_return problem(staff.error());
  std::string body;
  JsonWriter{body}.array(staff->state->links,
                         [](JsonWriter& json, const StaffLink& link) { write_link(json, link); });
  co_return private_json(200, std::move(body));
}

struct WantedLink {
  std::string label;
  std::optional<ShowId> show;
};

const Form<WantedLink> link_form{code::invalid_parameter,
                                 {{"label", {}, DoorLabel{}, &WantedLink::label},
                                  {"showId", {}, DoorId<ShowId>{}, &WantedLink::show}},
                                 Reports::first};

// POST /api/staff-links {label?, showId?}  ->  201 | 400 | 401 | 404 | 409 | 503
Reply add_link(bool is_replay, Context& context, const Request& request, const Body& body,
               const UserId& seller) {
  const auto asked = co_await link_form.read(body);
  const std::optional<ShowId>& show_id = asked.show;
  if (show_id) co_await show_summary_for(context.call_by(seller), Action::admit, *show_id);
  const auto caller = co_await user_or_key(context, request);
  const auto attempt = co_await attempt_of(context, request);
  const Ticket::Staff wanted{seller, show_id};
  const DoorStaffId record = record_for(wanted);
  const std::string token = staff_token(record, attempt.secret);
  const StaffLink granted{.id = StaffLinkId{attempt.id},
                          .label = asked.label,
                          .staff = wanted,
                          .digest = staff_token_digest(token),
                          .created_at = context.market.now(),
                          .by = caller.user};
  auto asking = is_replay ? context.market.admission.staff(seller, context.deadline())
                          : grant_staff_link(context.call_by(seller), record, granted);
  const auto staff = co_await std::move(asking);
  // A removal since the first check may not have found this link. Its token is then never told.
  co_await seller_for(context, request, Action::manage_staff_links);
  for (const StaffLink& link : staff.state->links) {
    if (link.id != granted.id) continue;
    co_return private_json(201, json_of([&](JsonWriter& json) { write_link(json, link, token); }));
  }
  co_return error_response(404, phrase("The link that this request created has been revoked"));
}

// DELETE /api/staff-links/:id  ->  204 | 401 | 404 | 503
Reply revoke_link(Context& context, const Request&, const UserId& seller, const StaffLinkId& id) {
  co_await revoke_staff_link(context.call_by(seller), seller, id);
  co_await outlast_admission_caches();
  co_return no_content();
}

}  // namespace
}  // namespace credential_routes

void add_door_credential_routes(Routes& routes) {
  routes.on("GET", "/api/ticket-keys", credential_routes::list_keys)
      .on("POST", "/api/admin/ticket-keys", {credential_routes::add_key, operator_only},
          replayed_by(credential_routes::list_keys))
      .on("DELETE", "/api/admin/ticket-keys/:id", {credential_routes::revoke_key, operator_only},
          replayed_by(credential_routes::list_keys))
      .on("GET", "/api/staff-links",
          {credential_routes::list_links, allowed_to(Action::manage_staff_links, seller_for)})
      .on("POST", "/api/staff-links", takes(credential_routes::link_form),
          {std::bind_front(credential_routes::add_link, false), json_body,
           allowed_to(Action::manage_staff_links, seller_for)},
          replayed_by({std::bind_front(credential_routes::add_link, true), json_body,
                       allowed_to(Action::manage_staff_links, seller_for)}))
      .on("DELETE", "/api/staff-links/:id",
          {credential_routes::revoke_link, allowed_to(Action::manage_staff_links, seller_for),
           path_id<StaffLinkId>});
}

}  // namespace usher::http
