#include "http/core/standing.hpp"

#include <utility>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/admission/admission_service.hpp"
#include "actors/market/admission/ticket_code.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/domain/accounts/mailbox.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/shows/show_service.hpp"
#include "base/byte_order_mark.hpp"
#include "base/bytes.hpp"
#include "base/hex.hpp"
#include "base/text.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/core/sessions.hpp"
#include "http/front/bearer.hpp"

namespace usher::http {
namespace standings {
namespace {

// Orders keep these hashes. Those of a network and a mailbox are too short to identify one.
constexpr std::size_t network_hash_bytes = 3, mailbox_hash_bytes = 4, visitor_hash_bytes = 8;

std::string hash_of(const Context& context, const std::string& text) {
  return hmac_of(without_bom(context.options.auth.key), text);
}

UserId pool_of(const Context& context, const std::string& prefix, const std::string& text,
               std::size_t bytes) {
  return {prefix + to_hex(hash_of(context, text).substr(0, bytes))};
}

std::string mailbox_key(const std::string& email) {
  return "mailbox " + without_alias(mailbox_name(email));
}

// The address may have been confirmed since the token was issued. An account that cannot be read
// counts as unconfirmed, so that a missing shard stops no sale.
Task<bool> is_confirmed(Invocation call, Session session) {
  if (session.is_confirmed || !call.market.rules.can_prove) co_return session.is_confirmed;
  for (const AccountKey& key : accounts_of(session)) {
    const auto account = co_await attempt(call.market.accounts.get_recent(key, 0, call.deadline()));
    if (account && account->state->user == session.user) co_return account->state->confirmed;
  }
  co_return false;
}

// The seller whose staff link, API key or member has sent the request, or else empty. An account
// is its own seller.
RouteTask<UserId> employer_of(Context& context, const Request& request) {
  if (const std::string token{bearer_token(request).value_or("")}; door_staff_in(token)) {
    const auto link = co_await context.market.admission.staff_link(token, context.deadline());
    co_return link.staff.seller;
  }
  const auto caller = co_await user_or_key(context, request);
  const UserId seller = named_seller(request, caller);
  const Invocation call = context.call_by(caller);
  if (caller.user != seller) {
    const auto member = co_await caller_at(call, seller);
    co_return member.membership&& member.membership->seller == seller ? seller : UserId{};
  }
  if (context.market.rules.sellers_need_approval) co_return seller;
  const auto shows = co_await context.market.shows.shows_of(seller, {1, {}, seller.text});
  co_return shows.rows.empty() ? UserId{} : seller;
}

// For a caller whose token does not set it apart from its network. Empty if nothing else does.
RouteTask<std::string> own_key(Context& context, const Request& request) {
  if (has_operator_token(context.options.auth, request)) co_return std::string{"operator"};
  const auto session = co_await current_session(context, request);
  if (session && session->email) {
    const bool is_proved = co_await is_confirmed(context.call_by({}), *session);
    if (is_proved) co_return mailbox_key(*session->email);
  }
  const auto seller = co_await employer_of(context, request);
  if (seller.text.empty()) co_return std::string{};
  // Where anybody can be a seller, more accounts and links must not give more allowances.
  if (!context.market.rules.sellers_need_approval)
    co_return "staff at " + client_key(request.client);
  co_await require_approval(context.call_by({}), seller, {});
  const std::string token{bearer_token(request).value_or("")};
  const bool is_person = session && !door_staff_in(token) && !is_api_key(token);
  co_return "staff " + (is_person ? session->user.text : api_key_digest(token));
}

}  // namespace
}  // namespace standings

UserId network_pool(const Context& context, const Request& request) {
  const std::string network = client_key(request.client);
  return context.network_pools.find_or_add(network, [&] {
    return standings::pool_of(context, "network-", "network " + network,
                              standings::network_hash_bytes);
  });
}

namespace standings {
namespace {

// `session` has a confirmed address, or is null.
CallerStanding standing_with(const Context& context, const Request& request, UserId caller,
                             const Session* session) {
  if (is_visitor(caller))
    caller = pool_of(context, std::string{visitor_prefix}, caller.text, visitor_hash_bytes);
  if (!session)
    return {CallerStanding::Kind::unproved, network_pool(context, request), std::move(caller)};
  return {CallerStanding::Kind::proved,
          pool_of(context, "mailbox-", mailbox_key(session->email.value()), mailbox_hash_bytes),
          std::move(caller)};
}

RouteTask<CallerStanding> looked_up_standing(Context& context, const Request& request,
                                             UserId caller) {
  auto found = co_await attempt(current_session(context, request));
  const std::optional<Session> session = std::move(found).value_or(std::nullopt);
  bool is_proved = false;
  if (session && session->email) is_proved = co_await is_confirmed(context.call_by({}), *session);
  co_return standing_with(context, request, std::move(caller), is_proved ? &*session : nullptr);
}

}  // namespace
}  // namespace standings

RouteTask<CallerStanding> standing_of(Context& context, const Request& request, UserId caller) {
  const ShopRules& rules = context.market.rules;
  if (!rules.limits_holds()) return known_now<CallerStanding>({});
  const auto& session = context.claimed_session(request);
  if (session && session->email && (session->is_confirmed || rules.can_prove))
    return standings::looked_up_standing(context, request, std::move(caller));
  return known_now<CallerStanding>(
      standings::standing_with(context, request, std::move(caller), nullptr));
}

std::vector<std::uint64_t> ties_of(const Context& context, const Request& request,
                                   const CallerStanding& standing,
                                   const std::optional<UserId>& visitor) {
  using namespace standings;
  std::vector<std::uint64_t> ties;
  if (standing.kind == CallerStanding::Kind::unjudged) return ties;
  const auto add = [&](const std::string& text) {
    const std::string hash = hash_of(context, "tie " + text);
    ties.push_back(ByteReader{hash}.u64());
  };
  if (visitor) add(visitor->text);
  if (standing.is_proved())
    add(mailbox_key(context.claimed_session(request).value_or(Session{}).email.value_or("")));
  return ties;
}

static RouteTask<std::string> charge_own_key(Context& context, const Request& request,
                                             RateLimiter& limiter, TimeMs now, int network_wait_s) {
  const auto own = co_await attempt(standings::own_key(context, request));
  std::string key = own.value_or("");
  const auto wait_s = key.empty() ? network_wait_s : limiter.refuse(key, now);
  if (wait_s) co_return std::unexpected{too_many_requests(*wait_s)};
  co_return key;
}

RouteTask<std::string> charge_caller(Context& context, const Request& request, Allowance allowance,
                                     TimeMs now) {
  RateLimiter& limiter = context.allowances[allowance];
  const auto& session = context.claimed_session(request);
  const bool has_mailbox = session && session->is_confirmed && session->email;
  std::string key = has_mailbox ? standings::mailbox_key(*session->email) : request.client;
  const auto wait_s = limiter.refuse(key, now);
  if (!wait_s) return known_now<std::string>(std::move(key));
  if (has_mailbox) return known_now<std::string>(std::unexpected{too_many_requests(*wait_s)});
  return charge_own_key(context, request, limiter, now, *wait_s);
}

RouteTask<> charge_unapproved(Context& context, const Request& request, UserId seller,
                              Allowance allowance, std::size_t cost) {
  const bool is_venue = context.market.rules.is_venue;  // its strangers have no allowance
  if (!is_venue && limit_of(allowance, context.options).per_second <= 0) co_return {};
  const auto approved = co_await attempt(require_approval(context.call_by({}), seller, {}));
  if (approved) co_return {};
  if (is_venue || !is(approved.error(), Rejection::seller_not_approved))
    co_return std::unexpected{problem(approved.error())};
  const auto standing = co_await standing_of(context, request, seller);
  const std::string& caller = standing.pool.text.empty() ? request.client : standing.pool.text;
  const auto wait_s =
      context.allowances[allowance].refuse(caller, context.steady_now(), static_cast<double>(cost));
  if (!wait_s) co_return {};
  Response refusal = error_response(
      429, code::allowance_used_up,
      allowance == Allowance::unapproved_bytes
          ? phrase("Until the shop has approved your organisation, you can store only a limited "
                   "amount a day. Use fewer dates or a smaller file, or wait")
          : phrase("Until the shop has approved your organisation, you can invite only a few "
                   "people a day"));
  refusal.header("Retry-After", std::to_string(*wait_s));
  co_return std::unexpected{std::move(refusal)};
}

}  // namespace usher::http
