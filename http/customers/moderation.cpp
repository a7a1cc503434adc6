// The operator's look-ups, blocks and takedowns, and their audit log.
#include <algorithm>
#include <array>
#include <chrono>
#include <set>
#include <utility>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/audience/order_search.hpp"
#include "actors/market/customers/blocking.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/preconditions.hpp"
#include "http/core/problem.hpp"
#include "http/core/validation.hpp"
#include "http/customers/access.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/front/text.hpp"

namespace usher::http {
namespace moderation_routes {
namespace {

constexpr std::size_t looked_up_rows_max = 200;

struct Action {
  Body body;
  std::string reason;
};

// The reason may also be in the query, because some clients cannot send a body with DELETE.
std::expected<Action, Response> read_action(const Context& context, const Request& request) {
  if (!is_operator(context.options.auth, request)) return std::unexpected{not_authorized()};
  auto body = json_body(context, request);
  if (!body) return std::unexpected{problem(body.error())};
  auto reason = reason_form.read(*body, std::string{request.query_param("reason").value_or("")});
  if (!reason) return std::unexpected{problem(std::move(reason.error()))};
  return Action{*body, *std::move(reason)};
}

const Form<std::string> query_form{
    code::invalid_parameter,
    {{"query", [](const FormField& field, std::string& query) {
        query = without_blanks(field.as_text().value_or(""));
        if (!OrderId::parse(query) && !is_email(query))
          field.report(phrase("Enter an order ID, a user ID or an e-mail address"));
      }}}};

// POST /api/admin/lookups {query, reason}  ->  200 | 400 | 401 | 404
// The query is an order id, a user id or an address. A body keeps it out of access logs.
Reply look_up(Context& context, const Request& request, const Action& action) {
  const auto query = co_await query_form.read(action.body);
  const auto id = OrderId::parse(query);
  Holdings holdings;
  UserId user;
  if (id) {
    const auto order = co_await attempt(context.market.orders.get(*id, context.deadline()));
    if (!order && !is(order.error(), Rejection::not_found)) co_return problem(order.error());
    user.text = order ? order->state->buyer.text : id->hex();
    if (order) holdings.orders.push_back({*id, order->version, *order->state});
  }
  const bool is_order = !holdings.orders.empty();
  auto looking = id ? account_by_id(context, user) : account_by_address(context, query);
  const auto account = co_await attempt(std::move(looking));
  if (!account && !(is_order && is(account.error(), Rejection::not_found)))
    co_return problem(account.error());
  if (!is_order) {
    const PageRequest page{looked_up_rows_max, {}, account->state.user.text};
    holdings =
        co_await holdings_of(context.call_by(Principal::the_operator()), account->state.user, page);
  }
  const auto viewing = is_order ? AuditAction::view_order : AuditAction::view_account;
  const std::string target = is_order ? id->hex() : account->state.user.text;
  co_await record_audit(context, request, viewing, target, action.reason);

  AccountDocument document{std::nullopt, std::move(holdings)};
  if (account) document.account = account->state;
  co_return co_await document_response(context, request, std::move(document));
}

Response account_response(const Account::State& account) {
  return private_json(200, json_of([&](JsonWriter& json) {
                        write_account_fields(json.begin_object(), account);
                        json.end_object();
                      }));
}

// Whoever acts stays an operator, so the shop always keeps one.
Response own_operator_account() {
  return error_response(400, code::invalid_parameter,
                        phrase("You cannot block or close your own account. Ask another operator"));
}

// Other nodes accept the account's sessions a little longer, so a cluster stops it a second time.
RouteTask<> stop_everything(Context& context, UserId user) {
  using namespace std::chrono;
  const Invocation call = context.call_by(Principal::the_operator());
  const auto sessions_end =
      steady_clock::now() + milliseconds{context.options.auth.sign_out_delay_ms_max};
  co_await stop_activity(call, user);
  const bool has_peers = context.services.tell_of_guess != nullptr;
  if (!has_peers) co_return {};
  const DurationMs left_ms = ceil<milliseconds>(sessions_end - steady_clock::now()).count();
  co_await pause_for(std::max<DurationMs>(left_ms, 0));
  co_return co_await stop_activity(call, user);
}

Reply replay_account(Context& context, const Request& request) {
  const UserId user{std::string{request.path_param("id")}};
  const auto account = co_await account_by_id(context, user);
  co_return account_response(account.state);
}

// POST /api/admin/accounts/:id/block {reason}, and .../unblock  ->  200 | 400 | 401 | 404
Reply set_blocked(bool blocked, Context& context, const Request& request, const Action& action) {
  const UserId user{std::string{request.path_param("id")}};
  const auto account = co_await account_by_id(context, user);
  if (account.state.closed && (blocked || !account.state.blocked)) co_return not_found();
  if (account.state.user.text == request.verified_as) co_return own_operator_account();
  const auto ruling = blocked ? AuditAction::block : AuditAction::unblock;
  co_await record_audit(context, request, ruling, account.state.user.text, action.reason);
  const auto change = blocked ? Account::Change::block : Account::Change::unblock;
  const auto updated = co_await update_account(context, account, change);
  if (account.state.closed) co_return account_response(*updated.state);
  const UserId& target = account.state.user;
  const Invocation call = context.call_by(Principal::the_operator());
  bool followed = false;
  if (blocked)
    followed = (co_await attempt(stop_everything(context, target))).has_value();
  else
    followed = (co_await attempt(resume_listings(call, target))).has_value();
  if (!followed) co_return problem(failed_with(Failure::unknown).error());  // a repeat finishes it
  co_return account_response(*updated.state);
}

// POST /api/admin/accounts/:id/close {reason}  ->  200 | 400 | 401 | 404 | 409
Reply close(Context& context, const Request& request, const Action& action) {
  const UserId user{std::string{request.path_param("id")}};
  const auto account = co_await account_by_id(context, user);
  if (account.state.closed) co_return account_response(account.state);
  if (account.state.user.text == request.verified_as) co_return own_operator_account();
  co_await record_audit(context, request, AuditAction::close_account, account.state.user.text,
                        action.reason);
  const auto closed = co_await close_as(context, Principal::the_operator(), account);
  co_return account_response(*closed.state);
}

// DELETE /api/admin/tickets/:id {reason}  ->  204 | 400 | 401 | 404
Reply take_down(Context& context, const Request& request, const Action& action,
                const TicketId& id) {
  const auto ticket = co_await context.market.tickets.get(id, context.deadline());
  const auto version =
      co_await required_version<Ticket>(context, request, context.market.tickets, id);
  if (version && *version != ticket.version) {
    const Refusal stale{Rejection::stale_version, ticket.version, {}};
    co_return problem(stale);
  }
  co_await record_audit(context, request, AuditAction::take_down, id.hex(), action.reason);
  co_await context.market.admission.take_down(id, context.deadline());
  co_return no_content();
}

bool is_about_operator(const AuditRow& row) {
  using enum AuditAction;
  const AuditAction action = row.state.action;
  return action == add_operator || action == remove_operator || action == operator_link;
}

void write_audit_row(JsonWriter& json, const AuditRow& row, const Addresses& addresses) {
  constexpr std::array<std::string_view, static_cast<std::size_t>(last_of(AuditAction::block))>
      names = {"view_order",
               "view_account",
               "block",
               "unblock",
               "take_down",
               "cancel_show",
               "take_down_show",
               "end_hold",
               "pay_debt",
               "release_payout",
               "accept_opening",
               "close_account",
               "approve_organisation",
               "refund",
               "void_tickets",
               "relist",
               "correct_address",
               "resend_tickets",
               "erase_contact",
               "search_orders",
               "change_identity",
               "remove_second_factor",
               "give_back_organisation",
               "by_member",
               "add_operator",
               "remove_operator",
               "operator_link"};
  json.begin_object().field("id", row.id.hex()).field("at", iso_time(row.state.at));
  json.field("action", names.at(static_cast<std::size_t>(row.state.action) - 1));
  json.field("target", row.state.target).field("reason", row.state.reason);
  if (const UserId target{row.state.target}; is_about_operator(row) && addresses.contains(target))
    json.field("targetEmail", addresses.at(target));
  if (const auto& by = row.state.by) {
    json.field("operatorId", by->text);
    if (addresses.contains(*by)) json.field("operatorEmail", addresses.at(*by));
  }
  json.field("client", row.state.client).end_object();
}

// GET /api/admin/audit?limit&after  ->  200 | 400 | 401
Reply list_audit(Context& context, const Request& request, const Paging& paging) {
  const auto page = co_await page_from(context.market.list(OperatorActions{paging.wanted}));
  std::set<UserId> operators;
  for (const AuditRow& row : page.rows) {
    if (row.state.by) operators.insert(*row.state.by);
    if (is_about_operator(row)) operators.insert(UserId{row.state.target});
  }
  const auto addresses = co_await addresses_of(context.call_by({}), operators);
  const auto write = [&](JsonWriter& json, const AuditRow& row) {
    write_audit_row(json, row, addresses);
  };
  co_return paging.response(request, page, write);
}

}  // namespace
}  // namespace moderation_routes

Task<Seen<AuditEntry>> record_audit(Context& context, const Request& request, AuditAction action,
                                    std::string target, std::string reason) {
  AuditEntry::State entry{action, std::move(target), std::move(reason), request.client,
                          context.market.now()};
  if (!request.verified_as.empty()) entry.by = UserId{request.verified_as};
  return context.market.ask<AuditEntry>(AuditId{context.market.ids.new_ticket_id().bytes()},
                                        AuditEntry::Record{std::move(entry)},
                                        context.ask_options());
}

RouteTask<> refuse_unless_audited(Context& context, const Request& request, AuditAction action,
                                  std::string target) {
  const auto given = co_await moderation_routes::read_action(context, request);
  co_await record_audit(context, request, action, std::move(target), given.reason);
  co_return {};
}

RouteTask<> audit_operator(Context& context, const Request& request, AuditAction action,
                           std::string target) {
  if (!is_operator(context.options.auth, request)) co_return {};
  const auto given = moderation_routes::read_action(context, request);
  const std::string reason = given ? given->reason : "";
  co_await record_audit(context, request, action, std::move(target), reason);
  co_return {};
}

void add_moderation_routes(Routes& routes) {
  const auto blocking = [](bool blocked) {
    return Route{std::bind_front(moderation_routes::set_blocked, blocked),
                 moderation_routes::read_action};
  };
  routes
      .on("POST", "/api/admin/lookups", takes(moderation_routes::query_form, reason_form),
          {moderation_routes::look_up, moderation_routes::read_action}, harmless_repeats)
      .on("POST", "/api/admin/accounts/:id/block", takes(reason_form), blocking(true),
          replayed_by(moderation_routes::replay_account))
      .on("POST", "/api/admin/accounts/:id/unblock", takes(reason_form), blocking(false),
          replayed_by(moderation_routes::replay_account))
      .on("POST", "/api/admin/accounts/:id/close", takes(reason_form),
          {moderation_routes::close, moderation_routes::read_action},
          replayed_by(moderation_routes::replay_account))
      .on("DELETE", "/api/admin/tickets/:id", takes(reason_form),
          {moderation_routes::take_down, moderation_routes::read_action, path_id<TicketId>},
          Conditions::judged)
      .on("GET", "/api/admin/audit",
          {moderation_routes::list_audit, operator_only, Paged{.cursor_scope = "audit"}});
}

}  // namespace usher::http
