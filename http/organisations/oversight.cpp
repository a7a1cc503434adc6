// What surrounds the writes of an organisation's members: a recent sign-in for those that grant
// access or concern payouts, a mail to the owners, and the organisation's log.
#include "actors/market/organisations/oversight.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "actors/market/audience/order_search.hpp"
#include "actors/market/codes/vouchers.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/shows/productions/production_lists.hpp"
#include "actors/market/shows/show_summary.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "http/accounts/access.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/idempotency.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/sessions.hpp"
#include "http/front/bearer.hpp"
#include "http/front/errors.hpp"
#include "http/organisations/access.hpp"

namespace usher::http {
namespace oversight {
namespace {

// Where a write names its seller. Most have the id of something that the seller owns in their path.
enum class Owner : std::uint8_t {
  organisation,
  header,
  listing,
  ticket,
  show,
  production,
  order,
  code
};

using What = OwnerNotice::What;
constexpr bool grants = true;

struct Write {
  std::string_view method, pattern;
  std::string_view name;  // in the log
  Owner owner;
  bool needs_recent_sign_in = false;
  std::optional<What> notice = {};  // a change of the organisation's record has its own
};

// Scans and sales at the box office are left out, because their tickets and orders record them.
constexpr std::array writes{
    Write{"PUT", "/api/organisations/:id", "rename", Owner::organisation},
    Write{"PUT", "/api/organisations/:id/second-factor", "set_second_factor_rule",
          Owner::organisation, grants},
    Write{"POST", "/api/organisations/:id/invitations", "invite", Owner::organisation, grants},
    Write{"DELETE", "/api/organisations/:id/invitations/:invitationId", "withdraw_invitation",
          Owner::organisation},
    Write{"PUT", "/api/organisations/:id/members/:userId", "set_role", Owner::organisation, grants},
    Write{"DELETE", "/api/organisations/:id/members/:userId", "remove_member", Owner::organisation,
          grants},
    Write{"POST", "/api/organisations/:id/keys", "add_key", Owner::organisation, grants},
    Write{"DELETE", "/api/organisations/:id/keys/:keyId", "revoke_key", Owner::organisation},
    Write{"POST", "/api/staff-links", "add_staff_link", Owner::header, grants,
          What::staff_link_added},
    Write{"DELETE", "/api/staff-links/:id", "revoke_staff_link", Owner::header},
    Write{"POST", "/api/seller/onboarding", "open_payouts", Owner::header, grants,
          What::payouts_opened},
    Write{"POST", "/api/seller/dashboard", "open_payouts", Owner::header, grants,
          What::payouts_opened},
    Write{"PUT", "/api/seller/invoice-details", "set_invoice_details", Owner::header, grants,
          What::invoice_details_changed},
    Write{"PUT", "/api/seller/bank-account", "set_bank_account", Owner::header, grants,
          What::bank_account_changed},
    Write{"DELETE", "/api/seller/bank-account", "set_bank_account", Owner::header, grants,
          What::bank_account_changed},
    Write{"POST", "/api/codes", "add_code", Owner::header},
    Write{"PUT", "/api/codes/:id", "edit_code", Owner::code},
    Write{"PUT", "/api/halls/:id", "save_hall", Owner::header},
    Write{"DELETE", "/api/halls/:id", "delete_hall", Owner::header},
    Write{"PUT", "/api/seasons/:id", "save_season", Owner::header},
    Write{"DELETE", "/api/seasons/:id", "delete_season", Owner::header},
    Write{"POST", "/api/seasons/:id/renewals", "reserve_renewals", Owner::header},
    Write{"PUT", "/api/seller/gift-cards", "set_gift_cards", Owner::header},
    Write{"PUT", "/api/seller/sites", "set_sites", Owner::header},
    Write{"POST", "/api/tickets", "add_listing", Owner::listing},
    Write{"PUT", "/api/tickets/:id", "edit_listing", Owner::ticket},
    Write{"DELETE", "/api/tickets/:id", "withdraw_listing", Owner::ticket},
    Write{"PUT", "/api/tickets/:id/resale-cap", "edit_listing", Owner::ticket},
    Write{"DELETE", "/api/check-ins/:id", "undo_check_in", Owner::header},
    Write{"POST", "/api/shows", "add_show", Owner::header},
    Write{"POST", "/api/productions", "add_production", Owner::header},
    Write{"PUT", "/api/shows/:id", "edit_show", Owner::show},
    Write{"POST", "/api/shows/:id/publish", "publish_show", Owner::show},
    Write{"POST", "/api/shows/:id/stop", "stop_show", Owner::show},
    Write{"POST", "/api/shows/:id/cancel", "cancel_show", Owner::show},
    Write{"PUT", "/api/shows/:id/seats", "edit_show", Owner::show},
    Write{"PUT", "/api/shows/:id/picture", "edit_show", Owner::show},
    Write{"DELETE", "/api/shows/:id/picture", "edit_show", Owner::show},
    Write{"POST", "/api/shows/:id/holds", "edit_show", Owner::show},
    Write{"POST", "/api/shows/:id/holds/release", "edit_show", Owner::show},
    Write{"POST", "/api/shows/:id/seat-kinds", "edit_show", Owner::show},
    Write{"PUT", "/api/productions/:id", "edit_production", Owner::production},
    Write{"POST", "/api/productions/:id/publish", "publish_production", Owner::production},
    Write{"POST", "/api/productions/:id/stop", "stop_production", Owner::production},
    Write{"POST", "/api/productions/:id/cancel", "cancel_production", Owner::production},
    Write{"PUT", "/api/productions/:id/seats", "edit_production", Owner::production},
    Write{"PUT", "/api/productions/:id/picture", "edit_production", Owner::production},
    Write{"DELETE", "/api/productions/:id/picture", "edit_production", Owner::production},
    Write{"POST", "/api/productions/:id/holds", "edit_production", Owner::production},
    Write{"POST", "/api/productions/:id/holds/release", "edit_production", Owner::production},
    Write{"POST", "/api/productions/:id/seat-kinds", "edit_production", Owner::production},
    Write{"POST", "/api/productions/:id/dates", "edit_production", Owner::production},
    Write{"POST", "/api/shows/:id/copy", "copy_show", Owner::show},
    Write{"POST", "/api/shows/:id/messages", "send_message", Owner::show},
    Write{"POST", "/api/orders/:id/refunds", "refund", Owner::order},
    Write{"POST", "/api/orders/:id/returns", "refund", Owner::order},
    Write{"POST", "/api/baskets/:id/refunds", "refund", Owner::order},
    Write{"POST", "/api/orders/:id/void", "void_tickets", Owner::order},
    Write{"POST", "/api/orders/:id/relist", "relist", Owner::order},
    Write{"POST", "/api/orders/:id/receipts", "record_receipt", Owner::order},
    Write{"POST", "/api/orders/:id/paybacks", "record_payback", Owner::order},
    Write{"PUT", "/api/orders/:id/pay-by", "move_deadline", Owner::order},
    Write{"PUT", "/api/orders/:id/answers", "set_answers", Owner::order},
    Write{"POST", "/api/orders/:id/move", "move_seats", Owner::order},
    Write{"DELETE", "/api/orders/:id/hold", "end_hold", Owner::order},
    Write{"POST", "/api/orders/:id/address", "correct_address", Owner::order},
    Write{"POST", "/api/orders/:id/mail", "resend_tickets", Owner::order},
    Write{"PUT", "/api/orders/:id/contact", "set_contact", Owner::order},
    Write{"DELETE", "/api/orders/:id/contact", "erase_contact", Owner::order},
};

// An operator's writes that grant access, take it from other operators, or decide who has money.
constexpr std::array<std::string_view, 13> operator_grants{"/api/admin/accounts/:id/block",
                                                           "/api/admin/accounts/:id/close",
                                                           "/api/admin/accounts/:id/second-factor",
                                                           "/api/admin/accounts/:id/unblock",
                                                           "/api/admin/operators",
                                                           "/api/admin/operators/:id",
                                                           "/api/admin/orders/:id/instructions",
                                                           "/api/admin/organisations/:id/approve",
                                                           "/api/admin/organisations/:id/owner",
                                                           "/api/admin/organisations/:id/unblock",
                                                           "/api/admin/payments/:id/settle",
                                                           "/api/admin/shows/:id/instructions",
                                                           "/api/admin/ticket-keys/:id"};

Task<UserId> owner_of(Invocation call, Owner owner, OrderId id) {
  Market& market = call.market;
  if (owner == Owner::order) {
    const auto sale = co_await read_sale(market, id, call.deadline());
    co_return sale.first_seller();
  }
  if (owner == Owner::ticket) {
    const auto ticket = co_await market.tickets.get(TicketId{id.bytes()}, call.deadline());
    co_return ticket.state->listing.owner;
  }
  if (owner == Owner::code) {
    const auto voucher = co_await read_voucher(call, VoucherId{id.bytes()});
    co_return voucher.state->seller;
  }
  if (owner == Owner::production) {
    const auto production =
        co_await market.get<Production>(ProductionId{id.bytes()}, call.deadline());
    co_return production.state->show.seller;
  }
  const auto show = co_await show_summary(call, ShowId{id.bytes()});
  co_return show.seller;
}

RouteTask<UserId> seller_of(Context& context, const Request& request, Owner owner,
                            Principal caller) {
  if (owner == Owner::organisation) co_return UserId{std::string{request.path_param("id")}};
  if (owner == Owner::header || owner == Owner::listing) co_return named_seller(request, caller);
  const auto id = co_await path_id<OrderId>(context, request);
  co_return co_await owner_of(context.call_by({}), owner, id);
}

// The last id in the path. If that is none or the organisation's, what the request has created.
std::string target_of(const Write& write, const Request& request, const Response& response) {
  const bool has_id = !request.path_params.empty();
  if (response.status != 201 || (has_id && write.owner != Owner::organisation))
    return has_id ? request.path_params.back().second : "";
  const auto created = nlohmann::json::parse(response.body, nullptr, /*allow_exceptions=*/false);
  return created.is_object() ? created.value("id", "") : "";
}

RouteTask<> record(const Write& write, Context& context, const Request& request,
                   const Response& response) {
  const auto caller = co_await user_or_key(context, request);
  // A user who sells single tickets alone pays for no further read.
  const bool is_listing = write.owner == Owner::listing || write.owner == Owner::ticket;
  if (write.owner == Owner::listing && caller.user == named_seller(request, caller)) co_return {};
  const auto seller = co_await seller_of(context, request, write.owner, caller);
  if (is_listing && caller.user == seller) co_return {};
  const Invocation call = context.call_by(caller);
  if (write.notice) {
    const OwnerNotice notice{seller, *write.notice};
    co_await notify_owners(call, notice);
  }
  const auto found = co_await attempt(read_organisation(call, seller));
  if (!found) co_return {};
  const Organisation::State& organisation = *found->state;
  // A buyer can change an order too. A member who has just left is no member any more.
  if (caller.user && !organisation.member(*caller.user) && write.owner != Owner::organisation)
    co_return {};

  MemberAction action{seller, std::string{write.name}, caller.user.value_or(UserId{})};
  const std::string digest = caller.user ? "" : api_key_digest(bearer_token(request).value_or(""));
  for (const Organisation::ApiKey& key : organisation.keys)
    if (key.digest == digest) action.key = key.id.hex();
  // Other bodies are not parsed: a plan can be large, and this is a network thread.
  if (write.owner == Owner::organisation && write.needs_recent_sign_in &&
      request.method != "DELETE")
    if (const auto role = role_form.read(json_body(context, request).value_or(Body{})))
      action.role = *role;
  const std::string target = target_of(write, request, response);
  const auto key = co_await key_of(request, context.options.idempotency_key_length_max);
  std::optional<OnceKey> once;
  // The routes with a notice may ignore the key, and act again.
  if (key && !write.notice)
    once = OnceKey{
        request_key_id(seller.text + action.user.text + action.key,
                       "log " + std::string{request.method} + std::string{write.pattern} + target,
                       *key),
        {}};
  co_await attempt(log_action(call, action, target, once));
  co_return {};
}

// A session is checked against its account, so that one which has just ended on another node grants
// nothing. An API key is nobody's sign-in, and lies in other programs' files.
RouteTask<> require_fresh_session(Context& context, const Request& request, Owner owner) {
  if (owner == Owner::header && is_api_key(bearer_token(request).value_or(""))) {
    co_await seller_for(context, request, Action::view_draft);  // 401 for a key that is not valid
    co_return std::unexpected{error_response(403, code::recent_sign_in_required,
                                             phrase("An API key cannot do this. Sign in instead"))};
  }
  co_await own_account(context, request);
  co_await require_recent_sign_in(context, request, context.options.recent_sign_in_ms);
  co_return {};
}

// The operator token has no sign-in: it is the server's command line.
Reply serve_to_recent_operator(const Route& route, Context& context, const Request& request) {
  if (!request.verified_as.empty())
    co_await require_recent_sign_in(context, request, context.options.recent_sign_in_ms);
  co_return co_await route(context, request);
}

bool is_preview(const Request& request) {
  return request.query_param("preview") == "true" || request.query_param("columnsOnly") == "true";
}

Reply serve_overseen(const Write& write, const Route& route, Context& context,
                     const Request& request) {
  if (write.needs_recent_sign_in) co_await require_fresh_session(context, request, write.owner);
  Response response = co_await route(context, request);
  if (response.status / 100 != 2 || is_preview(request) ||
      is_operator(context.options.auth, request))
    co_return response;
  const auto recorded = co_await attempt(record(write, context, request, response));
  // The response has the link or the token, so nobody gets one of which the owners are not told.
  if (!recorded && write.notice) co_return problem(failed_with(Failure::unknown).error());
  co_return response;
}

// GET /api/organisations/:id/log?limit&after  ->  200 | 400 | 401 | 403 | 503
Reply list_log(Context& context, const Request& request, const OrganisationRequest& asked) {
  const Invocation call = context.call_by(asked.user);
  co_await authorise(call, Action::view_members, asked.seller);
  const auto id = co_await path_id<OrganisationId>(context, request);
  const std::string path = "/api/organisations/" + id.hex() + "/log";
  const auto paging = co_await Paged{.has_large_rows = true}.at(path, context, request);
  const auto page = co_await page_from(context.market.list(MemberActions{id, paging.wanted}));
  std::set<UserId> users;
  for (const AuditRow& row : page.rows)
    users.insert({row.state.member.value().user, {row.state.target}});
  const auto addresses = co_await addresses_of(call, users);
  const auto write_row = [&](JsonWriter& json, const AuditRow& row) {
    const MemberAction& action = row.state.member.value();
    const auto write_unless_empty = [&json](std::string_view name, const std::string& text) {
      if (!text.empty()) json.field(name, text);
    };
    const auto email_of = [&](const UserId& user) {
      return addresses.contains(user) ? addresses.at(user) : "";
    };
    json.begin_object()
        .field("id", row.id.hex())
        .field("at", iso_time(row.state.at))
        .field("action", action.name);
    write_unless_empty("userId", action.user.text);
    write_unless_empty("email", email_of(action.user));
    write_unless_empty("keyId", action.key);
    write_unless_empty("target", row.state.target);
    if (row.state.target != asked.seller.text)
      write_unless_empty("targetEmail", email_of({row.state.target}));
    if (action.role) json.field("role", name_of(*action.role));
    json.end_object();
  };
  co_return paging.response(request, page, write_row);
}

}  // namespace
}  // namespace oversight

Route with_oversight(std::string_view method, std::string_view pattern, Route route) {
  using namespace oversight;
  if (method != "GET" && std::ranges::contains(operator_grants, pattern))
    return [inner = std::move(route)](Context& context, const Request& request) {
      return serve_to_recent_operator(inner, context, request);
    };
  const auto* write = std::ranges::find_if(
      writes, [&](const Write& each) { return each.method == method && each.pattern == pattern; });
  if (write == writes.end()) return route;
  return [write, inner = std::move(route)](Context& context, const Request& request) {
    return serve_overseen(*write, inner, context, request);
  };
}

void add_oversight_routes(Routes& routes) {
  routes.on("GET", "/api/organisations/:id/log", {oversight::list_log, organisation_request});
}

}  // namespace usher::http
