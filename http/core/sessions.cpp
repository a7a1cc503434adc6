#include "http/core/sessions.hpp"

#include <algorithm>
#include <limits>
#include <memory>
#include <utility>

#include "actors/market/accounts/registration.hpp"
#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/admission/guest_links.hpp"
#include "actors/market/organisations/membership.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/partial_node.hpp"
#include "http/core/validation.hpp"
#include "http/front/bearer.hpp"
#include "http/front/errors.hpp"

namespace usher::http {
namespace {

// Of the time in which a sign-out has to be noticed, so much may go to a journal that lags. In a
// sale each request is of somebody else, and asking the leaders for each costs a third of it.
DurationMs lag_ms_max(const SessionVersions& versions) {
  constexpr DurationMs lag_ms = 250;
  return std::min(lag_ms, versions.age_ms_max() / 2);
}

// 0 for an id that never had an account. The awaiting task owns the arguments.
Task<std::uint64_t> look_up_version(const Invocation& call, const Session& session,
                                    DurationMs lag_ms) {
  std::uint64_t version = 0;
  for (const auto& name : accounts_of(session)) {
    const auto account =
        co_await attempt(call.market.accounts.get_recent(name, lag_ms, call.deadline()));
    // A restore can bring back an erased account without the end of its sessions.
    if (account && account->state->user == session.user)
      co_return account->state->closed ? std::numeric_limits<std::uint64_t>::max()
                                       : account->state->session_version;
    // The address has a new user, and closing the old account ended its sessions.
    if (account && account->state->was_closed) version = account->state->session_version;
    if (!account && !is(account.error(), Rejection::not_found))
      co_return std::unexpected{account.error()};
  }
  co_return version;
}

Task<std::optional<Session>> looked_up_session(Invocation call,
                                               std::shared_ptr<SessionVersions> versions,
                                               Session session, TimeMs began) {
  const DurationMs lag_ms = lag_ms_max(*versions);
  const auto version = co_await look_up_version(call, session, lag_ms);
  versions->learn(session.user, version, began - lag_ms);
  if (session.version < version) co_return std::nullopt;
  co_return std::move(session);
}

Task<> sign_out_of_account(Invocation call, std::shared_ptr<SessionVersions> versions,
                           std::function<TimeMs()> steady_now, Session session) {
  if (!versions->is_on()) co_return {};
  for (const auto& name : accounts_of(session)) {
    Account::Command command = Account::SignOut{session.user, session.version};
    const TimeMs began = steady_now();
    const auto account =
        co_await attempt(call.market.accounts.ask(name, std::move(command), call.ask_options()));
    if (account) {
      versions->learn(session.user, account->state->session_version, began);
      co_return {};
    }
    if (!is(account.error(), Rejection::not_found)) co_return std::unexpected{account.error()};
  }
  co_return {};
}

Task<Seen<Account>> learn_version_after(Task<Seen<Account>> change,
                                        std::shared_ptr<SessionVersions> versions, UserId user,
                                        TimeMs began) {
  auto account = co_await std::move(change);
  if (versions->is_on()) versions->learn(user, account.state->session_version, began);
  co_return account;
}

bool bears(const Request& request, TokenKind kind) {
  return has_kind(bearer_token(request).value_or(""), kind);
}

Task<SignedId> guest_link(Context& context, const Request& request) {
  return read_guest_token(context.call_by({}), std::string{bearer_token(request).value()});
}

std::expected<Session, Response> session_of_link(const SignedId& link, const Order::State& state) {
  // An order that a restore has lost does not know its link, and has no tickets to protect.
  if (!state.is_lost && (!state.guest || state.guest->link_at != link.epoch))
    return std::unexpected{not_authorized()};
  if (state.buyer != guest_of(link.id))
    return std::unexpected{
        error_response(401, code::order_has_account,
                       phrase("This order was added to an account. Sign in to see it"))};
  return Session{state.buyer, std::nullopt, std::nullopt};
}

RouteTask<Session> guest_session(Context& context, const Request& request) {
  const auto link = co_await guest_link(context, request);
  const auto order = co_await current_order(context.call_by({}), link.id);
  co_return session_of_link(link, *order.state);
}

const Order::State& order_in(const Seen<Order>& order) { return *order.state; }
const Order::State& order_in(const OrderWithTickets& found) { return *found.order.state; }

template <class T>
RouteTask<RequestedOrder<T>> read_requested(Context& context, const Request& request,
                                            Task<T> (*read)(Invocation, OrderId)) {
  if (bears(request, TokenKind::guest)) {
    const auto link = co_await guest_link(context, request);
    if (path_id<OrderId>(context, request) == link.id) {
      auto found = co_await read(context.call_by({}), link.id);
      auto guest = co_await session_of_link(link, order_in(found));
      co_return RequestedOrder<T>{std::move(guest.user), link.id, std::move(found)};
    }
  }
  auto session = co_await user_or_guest(context, request);
  const auto id = co_await path_id<OrderId>(context, request);
  auto found = co_await read(context.call_by({}), id);
  co_return RequestedOrder<T>{std::move(session.user), id, std::move(found)};
}

std::optional<UserId> visitor_with(const Context& context, std::string_view token) {
  const auto visitor = read_signed_id(context.options.auth.key, TokenKind::visitor, token);
  if (!visitor || context.market.now() >= visitor->epoch + visitor_token_ms) return std::nullopt;
  return UserId{std::string{visitor_prefix} + visitor->id.hex()};
}

RouteTask<Session> visitor_session(Context& context, const Request& request) {
  const auto user = visitor_with(context, bearer_token(request).value());
  if (!user) co_return std::unexpected{not_authorized()};
  co_return Session{*user, std::nullopt, std::nullopt};
}

RouteTask<Principal> guest_caller(Context& context, const Request& request) {
  const auto session = co_await guest_session(context, request);
  co_return Principal{session.user};
}

}  // namespace

std::vector<AccountKey> accounts_of(const Session& session) {
  if (!session.email || session.email->find('@') == std::string::npos) return {};
  std::vector<Email> names{account_name(*session.email)};
  if (auto former = former_account_name(*session.email); former != names.front())
    names.push_back(std::move(former));
  return keys_of(session.user, names);
}

std::optional<bool> is_signed_in(const Context& context, const Request& request) {
  const auto& session = context.claimed_session(request);
  SessionVersions& versions = *context.session_versions;
  if (!session || !versions.is_on()) return session.has_value();
  if (const auto version = versions.find(session->user, context.steady_now()))
    return session->version >= *version;
  return versions.has_ended(session->user, session->version) ? std::optional{false} : std::nullopt;
}

Task<std::optional<Session>> current_session(Context& context, const Request& request) {
  const auto& session = context.claimed_session(request);
  if (const auto is_current = is_signed_in(context, request))
    return answered<std::optional<Session>>(*is_current ? session : std::nullopt);
  return looked_up_session(context.call_by({}), context.session_versions, session.value(),
                           context.steady_now());
}

static RouteTask<Session> session_or_refusal(Task<std::optional<Session>> finding) {
  auto session = co_await std::move(finding);
  if (!session) co_return std::unexpected{not_authorized()};
  co_return *std::move(session);
}

RouteTask<Session> signed_in(Context& context, const Request& request) {
  if (is_signed_in(context, request).value_or(false))
    return known_now<Session>(context.claimed_session(request).value());
  return session_or_refusal(current_session(context, request));
}

RouteTask<Session> user_or_guest(Context& context, const Request& request) {
  return bears(request, TokenKind::guest) ? guest_session(context, request)
                                          : signed_in(context, request);
}

RouteTask<RequestedOrder<Seen<Order>>> requested_order(Context& context, const Request& request) {
  return read_requested(context, request, current_order);
}

RouteTask<RequestedOrder<OrderWithTickets>> requested_tickets(Context& context,
                                                              const Request& request) {
  return read_requested(context, request, order_with_tickets);
}

RouteTask<Session> user_or_visitor(Context& context, const Request& request) {
  return bears(request, TokenKind::visitor) ? visitor_session(context, request)
                                            : signed_in(context, request);
}

std::optional<UserId> queued_visitor(const Context& context, const Request& request) {
  const auto token = request.headers.find("Usher-Visitor-Token");
  return token ? visitor_with(context, *token) : std::nullopt;
}

RouteTask<Principal> any_caller(Context& context, const Request& request) {
  return bears(request, TokenKind::guest) ? guest_caller(context, request)
                                          : caller_or_operator(context, request);
}

bool has_signed_credentials(const Context& context, const Request& request) {
  const auto token = bearer_token(request);
  return is_operator(context.options.auth, request) ||
         (token && was_issued_as_api_key(context.options.auth.key, *token)) ||
         session_of(context.options.auth, request, context.market.now()).has_value();
}

RouteTask<Principal> user_or_key(Context& context, const Request& request) {
  if (const auto token = bearer_token(request); token && is_api_key(*token))
    co_return co_await holder_of_api_key(context.call_by({}), std::string{*token});
  const auto session = co_await signed_in(context, request);
  co_return Principal{session.user};
}

RouteTask<Principal> caller_or_operator(Context& context, const Request& request) {
  if (is_operator(context.options.auth, request)) co_return Principal::the_operator();
  co_return co_await user_or_key(context, request);
}

Task<> end_sessions(Context& context, Session session) {
  return sign_out_of_account(context.call_by({}), context.session_versions,
                             context.services.steady_now_ms, std::move(session));
}

Task<Seen<Account>> learning_session_version(const Context& context, UserId user,
                                             Task<Seen<Account>> change) {
  return learn_version_after(std::move(change), context.session_versions, std::move(user),
                             context.steady_now());
}

std::function<bool()> end_of_session(const Context& context, const Session& session) {
  if (!context.session_versions->is_on()) return {};
  auto has_ended = [versions = context.session_versions, user = session.user,
                    version = session.version] { return versions->has_ended(user, version); };
  return rechecking(context, std::move(has_ended), [&context, session] {
    const auto& known = context.session_versions;
    const DurationMs lag_ms = lag_ms_max(*known);
    for (const AccountKey& name : accounts_of(session))
      context.market.accounts.get_recent(name, lag_ms, context.deadline())
          .start([known,
                  as_of = context.steady_now() - lag_ms](const Answered<Seen<Account>>& account) {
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
