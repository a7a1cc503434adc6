// Giving tickets by a link: /api/gifts.
#include "actors/market/admission/gifts.hpp"

#include <utility>

#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/admission/test_sales.hpp"
#include "actors/market/shows/show_summary.hpp"
#include "http/accounts/access.hpp"
#include "http/admission/admission_view.hpp"
#include "http/audience/audience_forms.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/core/repeats.hpp"
#include "http/core/sessions.hpp"
#include "http/front/json.hpp"

namespace usher::http {
namespace gift_routes {
namespace {

Response link_response(const Context& context, const WriteAttempt& attempt) {
  const std::string token =
      signed_id(context.options.auth.key, TokenKind::gift, OrderId{attempt.id});
  return private_json(201, json_of([&](JsonWriter& json) {
                        json.begin_object().field("token", token).end_object();
                      }));
}

// POST /api/gifts {ticketIds, email?}  ->  201 | 400 | 401 | 403 | 404 | 409 | 410 | 429 | 503
Reply post_gift(Context& context, const Request& request, const Body& body,
                const Session& session) {
  const auto gift = co_await gift_form.read(body);
  if (!gift.email.empty() && !context.options.sends_mail()) co_return mail_is_off();
  if (const auto wait_s = context.allowances[Allowance::buyers_mails].refuse(session.user.text,
                                                                             context.steady_now()))
    co_return too_many_requests(*wait_s);
  const auto attempt = co_await attempt_of(context, request);
  co_await offer_gift(context.call_by(session.user), GiftId{attempt.id}, gift.tickets, gift.email);
  co_return link_response(context, attempt);
}

Reply replay_gift(Context& context, const Request& request, const Session&) {
  const auto attempt = co_await attempt_of(context, request);
  co_return link_response(context, attempt);
}

// The token is in a body, which keeps it out of access logs.
std::expected<GiftId, Response> gift_in(const Context& context, const Request& request) {
  const auto body = json_body(context, request);
  if (!body) return std::unexpected{problem(body.error())};
  const auto link = read_signed_id(context.options.auth.key, TokenKind::gift, token_in(*body));
  if (!link) return std::unexpected{link_is_invalid()};
  return GiftId{link->id.bytes()};
}

// POST /api/gifts/preview {token}  ->  200 | 400 | 503
Reply preview_gift(Context& context, const Request&, const GiftId& gift) {
  const auto tickets = co_await tickets_of_gift(context.call_by({}), gift);
  std::vector<ShowId> ids;
  for (const TicketRow& row : tickets)
    if (row.state.listing.show) ids.push_back(*row.state.listing.show);
  const auto shows = co_await occasions_of(context.call_by({}), std::move(ids));
  const auto tests = co_await test_sales_of(context.call_by({}), tickets);
  const auto write = [&](JsonWriter& json, const TicketRow& row) {
    write_gift_ticket(json, row.id, row.state, shows, tests.has(row.state));
  };
  co_return private_json(200, json_of([&](JsonWriter& json) { json.array(tickets, write); }));
}

// POST /api/gifts/accept {token}  ->  204 | 400 | 401 | 403 | 409 | 503
Reply post_acceptance(Context& context, const Request&, const AccountRow& account,
                      const GiftId& gift) {
  co_await accept_gift(context.call_by(account.state.user), gift);
  co_return no_content();
}

}  // namespace
}  // namespace gift_routes

void add_gift_routes(Routes& routes) {
  using namespace gift_routes;
  routes
      .on("POST", "/api/gifts", takes(gift_form), {post_gift, form_body, user_or_guest},
          replayed_by({replay_gift, user_or_guest}))
      .on("POST", "/api/gifts/preview", takes(token_form), {preview_gift, gift_in},
          harmless_repeats)
      .on("POST", "/api/gifts/accept", takes(token_form), {post_acceptance, own_account, gift_in});
}

}  // namespace usher::http
