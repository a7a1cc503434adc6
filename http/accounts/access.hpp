// What the account and moderation routes share.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/accounts/audit_log.hpp"
#include "actors/market/domain/outbox/mail.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "base/json_writer.hpp"
#include "http/accounts/account_forms.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/context.hpp"

namespace usher::http {

// The open account with this address, or not_found.
Task<AccountRow> account_by_address(Context& context, std::string address);
// The same for exactly this normalised address.
Task<AccountRow> account_named(Context& context, Email name);
// It may be closed.
Task<AccountRow> account_by_id(Context& context, UserId user);
// The signed-in user's account; otherwise 401 or 503.
RouteTask<AccountRow> own_account(Context& context, const Request& request);
Task<Seen<Account>> update_account(Context& context, AccountRow account, Account::Change change,
                                   std::string new_hash = {});
// 400 or 429 unless the field of `password` has the account's password.
RouteTask<> require_password(Context& context, const Request& request, const Body& body,
                             const Form<Credentials>& password, AccountRow account);
// If the account has a second factor: 400, 403 or 429 unless the body's `secondFactor` is one of
// its codes, which is then used up.
RouteTask<> require_code(Context& context, const Body& body, AccountRow account);
// Both of these. An account without a password needs a recent sign-in instead.
RouteTask<> require_credentials(Context& context, const Request& request, const Body& body,
                                const Form<Credentials>& password, AccountRow account);
// 403 unless the request's session began within `age_ms_max`.
[[nodiscard]] std::expected<void, Response> require_recent_sign_in(const Context& context,
                                                                   const Request& request,
                                                                   DurationMs age_ms_max);
// Whether the request has a live session of this account.
[[nodiscard]] bool has_session_of(const Context& context, const Request& request,
                                  const Account::State& account);

void write_account_fields(JsonWriter& json, const Account::State& account);

// It comes before the action, so that nothing happens unrecorded.
Task<Seen<AuditEntry>> record_audit(Context& context, const Request& request, AuditAction action,
                                    std::string target, std::string reason);
// Records an operator's action with the request's `reason`; otherwise 400, 401 or 503.
RouteTask<> refuse_unless_audited(Context& context, const Request& request, AuditAction action,
                                  std::string target);

// For an action that others may take too, or that needs no reason. It records nothing for them.
RouteTask<> audit_operator(Context& context, const Request& request, AuditAction action,
                           std::string target);

[[nodiscard]] Response mail_is_off();
[[nodiscard]] Response link_is_invalid();
[[nodiscard]] Response address_is_unproved();

// Mails the link that completes a free order, once for each order.
Task<Seen<Mail>> mail_link_for(Context& context, const Request& request, std::string email,
                               OrderId id, const Order::State& order);

// The request has shown a mailed link, and the account's password or session. This records that,
// and adds the address's orders to the account.
RouteTask<> note_proof(Context& context, AccountRow account);

// Failures count as failed sign-ins. `field` is named in the error.
RouteTask<> refuse_wrong_password(Context& context, const Request& request, Email name,
                                  std::string hash, Credentials typed, std::string field);

// Sets the session cookie, unless the account is blocked. The caller has checked its second factor.
[[nodiscard]] Response begin_session(const Context& context, int status,
                                     const Account::State& account);
// `issued_at` is when its user has last shown a password or a link.
void set_session_cookie(const Context& context, Response& response, const Account::State& account,
                        TimeMs issued_at);
[[nodiscard]] Response account_blocked();

}  // namespace usher::http
