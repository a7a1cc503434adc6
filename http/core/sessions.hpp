// Who is asking, now: by a token with a good signature whose account has not signed out since. The
// look-up of an account counts for some seconds, so an account may live on another node.
#pragma once

#include "actors/market/domain/accounts/account.hpp"
#include "actors/market/sales/buyer_calls.hpp"
#include "http/core/context.hpp"

namespace usher::http {

// The keys that the session's account may have, in the order in which to try them.
[[nodiscard]] std::vector<AccountKey> accounts_of(const Session& session);

// nullopt: only a look-up of the account can tell.
[[nodiscard]] std::optional<bool> is_signed_in(const Context& context, const Request& request);
// nullopt: nobody. A failure: nobody knows, as the account can't be asked.
Task<std::optional<Session>> current_session(Context& context, const Request& request);

// Of whoever must be somebody; else 401, or 503 when nobody knows.
RouteTask<Session> signed_in(Context& context, const Request& request);

// Like signed_in(), or the guest whose order's token is the bearer token. A guest owns that order
// and nothing else.
RouteTask<Session> user_or_guest(Context& context, const Request& request);
// Like user_or_guest(), and then reads the order in the path, which may be somebody else's. One
// read serves both the check of a guest's link and the route.
template <class T>
struct RequestedOrder {
  UserId user;
  OrderId id;
  T found;
};
RouteTask<RequestedOrder<Seen<Order>>> requested_order(Context& context, const Request& request);
RouteTask<RequestedOrder<OrderWithTickets>> requested_tickets(Context& context,
                                                              const Request& request);
// Like signed_in(), or a visitor's token.
RouteTask<Session> user_or_visitor(Context& context, const Request& request);
// The visitor in the header Usher-Visitor-Token, whose turn a buyer keeps after signing in.
[[nodiscard]] std::optional<UserId> queued_visitor(const Context& context, const Request& request);
inline constexpr DurationMs visitor_token_ms = DurationMs{2} * 86'400'000;

// Whether the shop has signed the request's session or API key, which may have been revoked, or it
// is the operator's.
[[nodiscard]] bool has_signed_credentials(const Context& context, const Request& request);

// Like signed_in(), or an organisation's API key.
RouteTask<Principal> user_or_key(Context& context, const Request& request);
// The same, or the operator.
RouteTask<Principal> caller_or_operator(Context& context, const Request& request);

// The same, or a guest.
RouteTask<Principal> any_caller(Context& context, const Request& request);

// Ends the session and all others of its account. Who has none (its id was only ever signed for)
// stays: there is nothing that could say so.
Task<> end_sessions(Context& context, Session session);

// Runs a change of the user's account, and tells this node the session version that results.
Task<Seen<Account>> learning_session_version(const Context& context, UserId user,
                                             Task<Seen<Account>> change);

// For a stream that this session opens: whether it has ended since.
[[nodiscard]] std::function<bool()> end_of_session(const Context& context, const Session& session);

// A node that is not ready may hear nothing of what happens at the others, such as sign-outs and
// revocations. So it opens no stream, and those that it has end: their clients go on at another.
[[nodiscard]] Response not_ready(const std::string& why);
void end_when_not_ready(const Context& context, OpenStream& stream);

}  // namespace usher::http
