#include "http/routes/sessions.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "actors/market/accounts/registration.hpp"
#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/admission/guest_links.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/sales/order_service.hpp"
#include "http/front/bearer.hpp"
#include "http/front/errors.hpp"
#include "http/requests/error_codes.hpp"
#include "http/requests/validation.hpp"
#include "http/routes/partial_node.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace {

// Of the time in which a sign-out has to be noticed, so much may go to a journal that lags. In a
// sale each request is of somebody else, and asking the leaders for each costs a third of it.
DurationMs lag_ms_max(const SessionVersions& versions) {
  constexpr DurationMs lag_ms = 250;
  return std::min(lag_ms, versions.age_ms_max() / 2);
}

asio::awaitable<Answered<Seen<Account>>> recent_account(Context& context, AccountKey name) {
  return result_of(context.market.accounts, &AccountService::get_recent, std::move(name),
                   lag_ms_max(*context.session_versions), context.deadline());
}

// 0 for an id that never had an account.
asio::awaitable<Answered<std::uint64_t>> look_up_version(Context& context, const Session& session) {
  std::uint64_t version = 0;
  for (const auto& name : accounts_of(session)) {
    auto looking = recent_account(context, name);
    const auto account = co_await std::move(looking);
    // A restore can bring back an erased account without the end of its sessions.
    if (account && account->state->user == session.user)
      co_return account->state->closed ? std::numeric_limits<std::uint64_t>::max()
                                       : account->state->session_version;
    // The address has a new user, and closing the old account ended its sessions.
    if (account && account->state->was_closed) version = account->state->session_version;
    if (!account && !is(account.error(), Rejection::not_found))
      co_return tl::unexpected{account.error()};
  }
  co_return version;
}

bool bears(const Request& request, TokenKind kind) {
  return has_kind(bearer_token(request).value_or(""), kind);
}

asio::awaitable<tl::expected<Session, Response>> guest_session(Context& context,
                                                               const Request& request) {
  auto checking =
      result_of(read_guest_token(context.call_by({}), std::string{bearer_token(request).value()}));
  const auto link = co_await std::move(checking);
  if (!link) co_return tl::unexpected{problem(link.error())};
  auto reading = result_of(context.market.orders, &OrderService::get, link->id, context.deadline());
  const auto order = co_await std::move(reading);
  if (!order) co_return tl::unexpected{problem(order.error())};
  const Order::State& state = *order->state;
  // An order that a restore has lost does not know its link, and has no tickets to protect.
  if (!state.is_lost && (!state.guest || state.guest->link_at != link->epoch))
    co_return tl::unexpected{not_authorized()};
  if (state.buyer != guest_of(link->id))
    co_return tl::unexpected{error_response(
        401, code::order_has_account, "This order was added to an account. Sign in to see it")};
  co_return Session{state.buyer, std::nullopt, std::nullopt};
}

asio::awaitable<tl::expected<Session, Response>> visitor_session(Context& context,
                                                                 const Request& request) {
  const auto visitor =
      read_signed_id(context.options.auth.key, TokenKind::visitor, bearer_token(request).value());
  if (!visitor || context.market.now() >= visitor->epoch + visitor_token_ms)
    co_return tl::unexpected{not_authorized()};
  const UserId user{std::string{visitor_prefix} + visitor->id.hex()};
  co_return Session{user, std::nullopt, std::nullopt};
}

asio::awaitable<tl::expected<Principal, Response>> guest_caller(Context& context,
                                                                const Request& request) {
  auto asking = guest_session(context, request);
  const auto session = co_await std::move(asking);
  if (!session) co_return tl::unexpected{session.error()};
  co_return Principal{session->user};
}

}  // namespace

std::vector<AccountKey> accounts_of(const Session& session) {
  if (!session.email || session.email->find('@') == std::string::npos) return {};
  std::vector<Email> names{account_name(*session.email)};
  if (auto former = former_account_name(*session.email); former != names.front())
    names.push_back(std::move(former));
  return keys_of(session.user, names);
}

asio::awaitable<Answered<std::optional<Session>>> current_session(Context& context,
                                                                  const Request& request) {
  auto session = context.claimed_session(request);
  SessionVersions& versions = *context.session_versions;
  if (!session || !versions.is_on()) co_return session;
  const TimeMs began = context.steady_now();
  auto version = versions.find(session->user, began);
  if (!version) {
    if (versions.has_ended(session->user, session->version)) co_return std::optional<Session>{};
    auto looking = look_up_version(context, *session);
    const auto looked_up = co_await std::move(looking);
    if (!looked_up) co_return tl::unexpected{looked_up.error()};
    versions.learn(session->user, *looked_up, began - lag_ms_max(versions));
    version = *looked_up;
  }
  if (session->version < *version) co_return std::optional<Session>{};
  co_return session;
}

asio::awaitable<tl::expected<Session, Response>> signed_in(Context& context,
                                                           const Request& request) {
  auto asking = current_session(context, request);
  auto session = co_await std::move(asking);
  if (!session) co_return tl::unexpected{problem(session.error())};
  if (!*session) co_return tl::unexpected{not_authorized()};
  co_return **std::move(session);
}

asio::awaitable<tl::expected<Session, Response>> user_or_guest(Context& context,
                                                               const Request& request) {
  return bears(request, TokenKind::guest) ? guest_session(context, request)
                                          : signed_in(context, request);
}

asio::awaitable<tl::expected<Session, Response>> user_or_visitor(Context& context,
                                                                 const Request& request) {
  return bears(request, TokenKind::visitor) ? visitor_session(context, request)
                                            : signed_in(context, request);
}

asio::awaitable<tl::expected<Principal, Response>> any_caller(Context& context,
                                                              const Request& request) {
  return bears(request, TokenKind::guest) ? guest_caller(context, request)
                                          : caller_or_operator(context, request);
}

bool has_signed_credentials(const Context& context, const Request& request) {
  const auto token = bearer_token(request);
  return is_operator(context.options.auth, request) ||
         (token && was_issued_as_api_key(context.options.auth.key, *token)) ||
         session_of(context.options.auth, request, context.market.now()).has_value();
}

asio::awaitable<tl::expected<Principal, Response>> user_or_key(Context& context,
                                                               const Request& request) {
  if (const auto token = bearer_token(request); token && is_api_key(*token)) {
    auto reading = result_of(holder_of_api_key(context.call_by({}), std::string{*token}));
    auto holder = co_await std::move(reading);
    if (!holder) co_return tl::unexpected{problem(holder.error())};
    co_return *std::move(holder);
  }
  auto asking = signed_in(context, request);
  const auto session = co_await std::move(asking);
  if (!session) co_return tl::unexpected{session.error()};
  co_return Principal{session->user};
}

asio::awaitable<tl::expected<Principal, Response>> caller_or_operator(Context& context,
                                                                      const Request& request) {
  if (is_operator(context.options.auth, request)) co_return Principal::the_operator();
  auto asking = user_or_key(context, request);
  co_return co_await std::move(asking);
}

asio::awaitable<Answered<std::monostate>> end_sessions(Context& context, Session session) {
  if (!context.session_versions->is_on()) co_return std::monostate{};
  for (const auto& name : accounts_of(session)) {
    Account::Command command = Account::SignOut{session.user, session.version};
    const TimeMs began = context.steady_now();
    auto asking =
        ask<Account>(context.market.accounts, name, std::move(command), context.ask_options());
    const auto account = co_await std::move(asking);
    if (account) {
      context.session_versions->learn(session.user, account->state->session_version, began);
      co_return std::monostate{};
    }
    if (!is(account.error(), Rejection::not_found)) co_return tl::unexpected{account.error()};
  }
  co_return std::monostate{};
}

std::function<bool()> end_of_session(const Context& context, const Session& session) {
  if (!context.session_versions->is_on()) return {};
  auto has_ended = [versions = context.session_versions, user = session.user,
                    version = session.version] { return versions->has_ended(user, version); };
  return rechecking(context, std::move(has_ended), [&context, session] {
    const auto& known = context.session_versions;
    const DurationMs lag_ms = lag_ms_max(*known);
    for (const AccountKey& name : accounts_of(session))
      context.market.accounts.get_recent(
          name, lag_ms, context.deadline(),
          [known, as_of = context.steady_now() - lag_ms](const Answered<Seen<Account>>& account) {
            if (account) known->learn(account->state->user, account->state->session_version, as_of);
          });
  });
}

void end_when_not_ready(const Context& context, OpenStream& stream) {
  if (!context.services.not_ready_because) return;
  stream.has_ended = [why_not = context.services.not_ready_because,
                      has_ended = std::move(stream.has_ended)] {
    return why_not().has_value() || (has_ended && has_ended());
  };
}

Response not_ready(const std::string& why) {
  auto response = error_response(503, code::not_ready, why);
  response.header("Retry-After", "2");
  return response;
}

void hear_of_sign_out(Context& context, const Account::SignedOut& sign_out) {
  SessionVersions& versions = *context.session_versions;
  // This node may lag, and there may be a later one: so it spares no look-up.
  const TimeMs long_ago = context.steady_now() - versions.age_ms_max();
  if (versions.is_on()) versions.learn(sign_out.user, sign_out.session_version, long_ago);
}

}  // namespace usher::http
