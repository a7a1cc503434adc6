#include "http/routes/standing.hpp"

#include <utility>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/domain/accounts/mailbox.hpp"
#include "actors/market/organisations/membership.hpp"
#include "base/bytes.hpp"
#include "base/hex.hpp"
#include "base/text.hpp"
#include "http/front/bearer.hpp"
#include "http/requests/error_codes.hpp"
#include "http/routes/sessions.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace standings {
namespace {

// Orders keep these hashes. Those of a network and a mailbox are too short to identify one.
constexpr std::size_t network_hash_bytes = 3, mailbox_hash_bytes = 4, visitor_hash_bytes = 8;

std::string hash_of(const Context& context, const std::string& text) {
  return hmac_of(key_for_signing(context.options.auth.key), text);
}

UserId pool_of(const Context& context, const std::string& prefix, const std::string& text,
               std::size_t bytes) {
  return {prefix + to_hex(hash_of(context, text).substr(0, bytes))};
}

std::string mailbox_key(const std::string& email) {
  return "mailbox " + without_alias(mailbox_name(email));
}

// Empty if the request has none.
std::string credentials_key(const Context& context, const Request& request) {
  if (const auto session = context.claimed_session(request)) return "staff " + session->user.text;
  const auto token = bearer_token(request);
  return token ? "staff " + to_hex(hash_of(context, std::string{*token})) : "";
}

// The address may have been confirmed since the token was issued. An account that cannot be read
// counts as unconfirmed, so that a missing shard stops no sale.
Task<bool> is_confirmed(Invocation call, Session session) {
  if (session.is_confirmed) co_return true;
  for (const AccountKey& key : accounts_of(session)) {
    const auto account = co_await attempt(call.market.accounts.get_recent(key, 0, call.deadline()));
    if (account && account->state->user == session.user) co_return account->state->confirmed;
  }
  co_return false;
}

}  // namespace
}  // namespace standings

bool counts_by_proof(const Context& context) {
  return context.market.rules.counts_by_proof && all_nodes_read_release_0_5();
}

UserId network_pool(const Context& context, const Request& request) {
  return standings::pool_of(context, "network-", "network " + client_key(request.client),
                            standings::network_hash_bytes);
}

RouteTask<CallerStanding> standing_of(Context& context, const Request& request, UserId caller) {
  using namespace standings;
  if (!counts_by_proof(context)) co_return CallerStanding{};
  if (is_visitor(caller))
    caller = pool_of(context, std::string{visitor_prefix}, caller.text, visitor_hash_bytes);
  const auto found = co_await attempt(current_session(context, request));
  const std::optional<Session> session = found.value_or(std::nullopt);
  bool is_proved = false;
  if (session && session->email) is_proved = co_await is_confirmed(context.call_by({}), *session);
  if (!is_proved)
    co_return CallerStanding{CallerStanding::Kind::unproved, network_pool(context, request),
                             caller};
  co_return CallerStanding{
      CallerStanding::Kind::proved,
      pool_of(context, "mailbox-", mailbox_key(*session->email), mailbox_hash_bytes), caller};
}

std::vector<std::uint64_t> ties_of(const Context& context, const Request& request,
                                   const CallerStanding& standing,
                                   const std::optional<UserId>& visitor,
                                   const std::string& typed_address) {
  using namespace standings;
  std::vector<std::uint64_t> ties;
  if (standing.kind == CallerStanding::Kind::unjudged) return ties;
  const auto add = [&](const std::string& text) {
    const std::string hash = hash_of(context, "tie " + text);
    ties.push_back(ByteReader{hash}.u64());
  };
  if (visitor) add(visitor->text);
  // A typed address has a tie of its own, or a stranger could use up its owner's limit for good.
  if (!typed_address.empty()) add("typed " + mailbox_key(typed_address));
  if (standing.is_proved())
    add(mailbox_key(context.claimed_session(request).value_or(Session{}).email.value_or("")));
  return ties;
}

std::string caller_key(const Context& context, const Request& request) {
  const auto session = counts_by_proof(context) ? context.claimed_session(request) : std::nullopt;
  if (session && session->is_confirmed && session->email)
    return standings::mailbox_key(*session->email);
  return request.client;
}

std::optional<int> refuse_request(Context& context, const Request& request) {
  if (context.options.requests.per_second <= 0) return std::nullopt;
  RateLimiter& requests = context.allowances[Allowance::requests];
  const TimeMs now = context.market.now();
  const auto wait_s = requests.refuse(caller_key(context, request), now);
  if (!wait_s || !counts_by_proof(context)) return wait_s;
  const std::string own = standings::credentials_key(context, request);
  const bool is_staff = is_operator(context.options.auth, request) || requests.remembers(own);
  return is_staff ? requests.refuse(own, now) : wait_s;
}

void note_staff(Context& context, const Request& request) {
  if (context.options.requests.per_second <= 0 || !counts_by_proof(context)) return;
  static_cast<void>(context.allowances[Allowance::requests].refuse(
      standings::credentials_key(context, request), context.market.now(), /*cost=*/0));
}

RouteTask<> charge_unapproved(Context& context, const Request& request, UserId seller,
                              Allowance allowance, std::size_t cost) {
  const bool is_venue = context.market.rules.is_venue;  // its strangers have no allowance
  if (!is_venue && limit_of(allowance, context.options).per_second <= 0) co_return {};
  const auto approved = co_await attempt(require_approval(context.call_by({}), seller, {}));
  if (approved) co_return {};
  if (is_venue || !is(approved.error(), Rejection::seller_not_approved))
    co_return tl::unexpected{problem(approved.error())};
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
  co_return tl::unexpected{std::move(refusal)};
}

}  // namespace usher::http
