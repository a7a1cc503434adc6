// What the account, moderation, PDF and waiting room routes share.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/accounts/customer_service.hpp"
#include "actors/market/mail/printing/ticket_pdf.hpp"
#include "base/json_writer.hpp"
#include "http/routes/context.hpp"
#include "service/ask.hpp"

namespace usher::http {

struct CustomerParts {
  const CustomerService& service;
  std::string_view mail_transport;  // "smtp", "folder" or "off"
  WaitingRoom::Rules room_rules;    // without those that each show sets
  std::function<void(std::vector<PrintedTicket>, Callback<std::string>)> print;
  RateLimiter downloads{{.per_second = 1, .burst = 30}, 65'536};  // PDFs and exports, per user

  [[nodiscard]] bool sends_mail() const { return mail_transport != "off"; }
};

// Only inside a route that with_customers() wraps.
[[nodiscard]] inline const CustomerService& customers(const Context& context) {
  return context.services.customers->service;
}
// Answers 503 if the node has no CustomerParts.
[[nodiscard]] Route with_customers(Route route);

// Awaits a service's method: `arguments`, then the callback.
template <class T, class Service, class Method, class... Arguments>
asio::awaitable<Answered<T>> call_service(Service& service, Method method, Arguments... arguments) {
  std::function<void(Callback<T>)> start = [&service, method, arguments...](Callback<T> done) {
    (service.*method)(arguments..., std::move(done));
  };
  return answer_of<T>(std::move(start));
}

// The open account with this address, or not_found. With `user`, only if it is that user's.
[[nodiscard]] asio::awaitable<Answered<AccountRow>> account_by_address(
    Context& context, std::string address, std::optional<UserId> user = {});
// It may be closed.
[[nodiscard]] asio::awaitable<Answered<AccountRow>> account_by_id(Context& context, UserId user);
// The signed-in user's account; otherwise 401 or 503.
[[nodiscard]] asio::awaitable<tl::expected<AccountRow, Response>> own_account(
    Context& context, const Request& request);
[[nodiscard]] asio::awaitable<Answered<Seen<Account>>> update_account(Context& context,
                                                                      AccountRow account,
                                                                      Account::Change change,
                                                                      std::string new_hash = {});
// 400 or 429 unless the body's `field` is the account's password.
[[nodiscard]] asio::awaitable<std::optional<Response>> require_password(Context& context,
                                                                        const Request& request,
                                                                        const JsonBody& body,
                                                                        std::string field,
                                                                        AccountRow account);

// The body's `field` in the form that the sign-up and sign-in validators take.
[[nodiscard]] JsonBody as_credentials(const JsonBody& body, std::string_view field);
[[nodiscard]] tl::expected<JsonBody, BodyError> customer_body(const Context& context,
                                                              const Request& request);
[[nodiscard]] Response field_error(ErrorCode code, std::string message, std::string field);
void write_account_fields(JsonWriter& json, const Account::State& account);

// Records an operator's action with the request's `reason`; otherwise 400, 401 or 503.
[[nodiscard]] asio::awaitable<std::optional<Response>> refuse_unless_audited(Context& context,
                                                                             const Request& request,
                                                                             AuditAction action,
                                                                             std::string target);

// One per file.
void add_password_routes(Routes& routes);
void add_own_account_routes(Routes& routes);
void add_moderation_routes(Routes& routes);
void add_pdf_routes(Routes& routes);
void add_waiting_room_routes(Routes& routes);

}  // namespace usher::http
