// Signing in by a mailed link, which proves the address and opens its orders: /api/users/link.
#include <utility>

#include "actors/market/accounts/registration.hpp"
#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/audience/contacts.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/customers/recovery.hpp"
#include "actors/market/identity/identity_service.hpp"
#include "actors/market/outbox/mail_outbox.hpp"
#include "actors/market/sales/order_service.hpp"
#include "http/accounts/access.hpp"
#include "http/accounts/operators.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/idempotency.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/core/reader.hpp"
#include "http/core/repeats.hpp"
#include "http/core/sessions.hpp"
#include "http/front/json.hpp"

namespace usher::http {
namespace link_routes {
namespace {

constexpr DurationMs link_ms = 3'600'000;

MailRequest link_mail(const Context& context, const Request& request) {
  return {.kind = MailKind::sign_in_link,
          .until = context.market.now() + link_ms,
          .language = language_of(request).tag()};
}

// POST /api/users/link {email}  ->  202 | 400 | 409 | 429 | 503
// It reads nothing about the address, so the answer is the same for all.
Reply request_link(Context& context, const Request& request, const Body& body) {
  const auto email = co_await email_form.read(body);
  if (!can_name_account(email))
    co_return field_error(code::invalid_email, phrase("Email must be valid"), "email");
  if (!context.options.sends_mail()) co_return mail_is_off();
  const auto claimed = co_await attempt_of(context, request);
  const Mail::Command queue = Mail::Queue{link_mail(context, request), email};
  co_await context.market.outbox.ask(MailId{claimed.id}, queue, context.ask_options());
  co_return json_response(202, "{}");
}

// Only a repeat under the same Idempotency-Key can use the link again.
RouteTask<> use_up(Context& context, const Request& request, const AccountLink& link) {
  const auto key = co_await key_of(request, context.options.idempotency_key_length_max);
  const TicketId drawn = context.market.ids.new_ticket_id();
  const Parts use(1, key.value_or(drawn.hex()));
  const MadeOnce once{
      OnceKey{request_key_id({}, "sign-in link", link.password_mark), fingerprint_of(use)},
      context.deadline()};
  const auto used = co_await attempt(claim(context.market, once, drawn.bytes()));
  if (used) co_return {};
  co_return std::unexpected{is(used.error(), Rejection::key_reused) ? link_is_invalid()
                                                                    : problem(used.error())};
}

RouteTask<AccountRow> open_passwordless(Context& context, const Request& request,
                                        std::string email) {
  const Email name = account_name(email);
  const UserId user{context.market.ids.new_order_id(slot_of_text(name.text)).hex()};
  Account::SignUp wanted{user, std::move(email), {}};
  wanted.is_proved = true;
  if (const Language language = language_of(request); !language.tag().empty())
    wanted.language = language.tag();
  const auto opened = co_await open_account(context.call_by({}), name, wanted);
  AccountRow account{user, opened.version, *opened.state};
  co_return account;
}

// Only `true` counts.
const Form<bool> removal_form{std::nullopt,
                              {{"removePassword", [](const FormField& field, bool& removes) {
                                  removes = field.is_boolean() && field.text() == "true";
                                }}}};

// Whether the password has to go. Whoever chose it may not be the reader of the mail.
RouteTask<bool> takes_account_over(Context& context, const Request& request, const Body& body,
                                   AccountRow account) {
  if (account.state.is_proved || has_session_of(context, request, account.state)) co_return false;
  if (removal_form.read(body).value()) co_return true;
  if (!body["password"].is_given())
    co_return std::unexpected{error_response(409, code::account_has_password,
                                             phrase("This address has an account with a password. "
                                                    "Enter the password, or have it removed"))};
  co_await require_password(context, request, body, password_form, std::move(account));
  co_return false;
}

// An account's own free orders wait for the same proof as a guest's.
Task<std::vector<OrderId>> open_orders(Invocation call, std::string address) {
  constexpr std::size_t newest_max = 20;
  auto opened = co_await claim_orders_of(call, std::move(address));
  const PageRequest newest{newest_max, {}, call.user().text};
  const auto own = co_await call.market.orders.orders_of(call.user(), newest);
  for (const OrderRow& row : own.rows) {
    if (!row.state.awaits_proof()) continue;
    const auto accepted = co_await attempt(accept_free_order(call, row));
    if (accepted) opened.push_back(row.id);
  }
  co_return opened;
}

Task<std::vector<OrderId>> open_orders_of(Context& context, const AccountRow& account) {
  return open_orders(context.call_by(account.state.user), address_of(account).text);
}

void write_orders(JsonWriter& json, const std::vector<OrderId>& orders) {
  json.key("orderIds").array(orders, [](JsonWriter& out, const OrderId& id) {
    out.text(id.hex());
  });
}

// POST /api/users/link/complete {token, secondFactor?, password?, removePassword?}
//   ->  200 | 400 | 403 | 409 | 429 | 503
Reply complete_link(Context& context, const Request& request, const Body& body) {
  const auto link = read_link_token(context.options.auth.key, MailKind::sign_in_link,
                                    token_in(body), context.market.now());
  if (!link || !can_name_account(link->new_address)) co_return link_is_invalid();
  const auto known = co_await attempt(account_by_address(context, link->new_address));
  if (!known && !is(known.error(), Rejection::not_found)) co_return problem(known.error());
  const auto operator_link = operator_link_in(*link);
  if (operator_link) {
    const auto shop = co_await context.market.identity.current(context.call_by({}));
    if (operator_link == OperatorLink::first && shop.operators) co_return link_is_invalid();
    if (operator_link == OperatorLink::recovery && !(known && shop.has_operator(known->state.user)))
      co_return field_error(code::invalid_link,
                            phrase("No operator has the address that this link was made for"),
                            "token");
  }
  AccountRow account;
  if (known) {
    if (known->state.blocked) co_return account_blocked();
    const bool takes_over = co_await takes_account_over(context, request, body, *known);
    if (operator_link != OperatorLink::recovery) co_await require_code(context, body, *known);
    co_await use_up(context, request, *link);
    const auto proved = co_await attempt(learning_session_version(
        context, known->state.user, prove_account(context.call_by({}), *known, takes_over)));
    if (!proved)
      co_return is(proved.error(), Rejection::stale_version) ? link_is_invalid()
                                                             : problem(proved.error());
    account = {known->id, proved->version, *proved->state};
  } else {
    co_await use_up(context, request, *link);
    account = co_await open_passwordless(context, request, link->new_address);
  }
  if (operator_link)
    account = co_await follow_operator_link(context, request, *operator_link, account);
  // If this fails, the page of the account's tickets asks again.
  const auto orders = co_await attempt(open_orders_of(context, account));
  Response response = private_json(200, json_of([&](JsonWriter& json) {
                                     json.begin_object()
                                         .field("email", account.state.email)
                                         .field("id", account.state.user.text);
                                     write_orders(json, orders.value_or(std::vector<OrderId>{}));
                                     if (operator_link) json.field("operator", true);
                                     json.end_object();
                                   }));
  set_session_cookie(context, response, account.state, context.market.now());
  co_return response;
}

// POST /api/users/me/guest-orders  ->  200 | 401 | 403 | 503
Reply add_guest_orders(Context& context, const Request&, const AccountRow& account) {
  if (!account.state.is_proved) co_return address_is_unproved();
  const auto orders = co_await open_orders_of(context, account);
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           write_orders(json.begin_object(), orders);
                           json.end_object();
                         }));
}

}  // namespace
}  // namespace link_routes

Task<Seen<Mail>> mail_link_for(Context& context, const Request& request, std::string email,
                               OrderId id, const Order::State& order) {
  MailRequest mail = link_routes::link_mail(context, request);
  mail.about = id.hex();
  mail.title = order.ticket.title;
  mail.quantity = order.places();
  mail.answer_by = order.deadline;
  return context.market.outbox.ask(MailId{id.bytes()},
                                   Mail::Queue{std::move(mail), std::move(email), id},
                                   context.ask_options());
}

RouteTask<> note_proof(Context& context, AccountRow account) {
  co_await prove_account(context.call_by({}), account, /*removes_password=*/false);
  co_await attempt(link_routes::open_orders_of(context, account));
  co_return {};
}

void add_link_routes(Routes& routes) {
  using namespace link_routes;
  routes.on("POST", "/api/users/link", takes(email_form), {request_link, link_limit, form_body})
      .on("POST", "/api/users/link/complete",
          takes(token_form, password_form, removal_form, second_factor_form),
          {complete_link, json_body}, claims_key)
      .on("POST", "/api/users/me/guest-orders", {add_guest_orders, own_account}, harmless_repeats);
}

}  // namespace usher::http
