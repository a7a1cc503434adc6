// What the routes of codes, check-ins and resales share.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/domain/accounts/account.hpp"
#include "base/json_writer.hpp"
#include "http/front/json_body.hpp"
#include "http/routes/context.hpp"
#include "service/ask.hpp"

namespace usher::http {

// For commands that nodes of an older version do not know.
[[nodiscard]] asio::awaitable<Answered<Seen<Ticket>>> amend_ticket(
    Context& context, TicketId id, Ticket::Command command, std::optional<Version> if_version = {});
// The same under the request's If-Match.
[[nodiscard]] asio::awaitable<tl::expected<Seen<Ticket>, Response>> amend_as_asked(
    Context& context, const Request& request, TicketId id, Ticket::Command command);
[[nodiscard]] asio::awaitable<Answered<Seen<TicketKeys>>> ticket_keys(Context& context,
                                                                      bool may_be_cached = true);
[[nodiscard]] asio::awaitable<Answered<Seen<TicketKeys>>> signing_keys(Context& context);
[[nodiscard]] asio::awaitable<Answered<Page<TicketRow>>> sold_tickets(Context& context,
                                                                      TicketSelection selection,
                                                                      PageRequest page);
// The active account with the body's `email`; otherwise 400 or 503.
[[nodiscard]] asio::awaitable<tl::expected<Seen<Account>, Response>> account_named_in(
    Context& context, const JsonBody& body);
// Returns once no node can still use what it cached before the call.
[[nodiscard]] asio::awaitable<void> outlast_admission_caches();

[[nodiscard]] tl::expected<JsonBody, BodyError> parse_admission_body(const Context& context,
                                                                     const Request& request);
[[nodiscard]] Response invalid_admission_field(std::string field, std::string_view rule);
// A name for a link or a device; empty if the field is absent.
[[nodiscard]] tl::expected<std::string, Response> door_label_in(const JsonBody& body,
                                                                const std::string& field);

template <class AnId>
tl::expected<std::optional<AnId>, Response> optional_id(std::optional<std::string_view> text,
                                                        const std::string& field) {
  if (!text) return std::optional<AnId>{};
  if (const auto id = AnId::parse(*text)) return id;
  return tl::unexpected{invalid_admission_field(field, "24 hexadecimal digits")};
}
template <class AnId>
tl::expected<std::optional<AnId>, Response> optional_id(const JsonBody& body,
                                                        const std::string& field) {
  const JsonField* found = body.find(field);
  if (!found || found->kind == JsonField::Kind::null) return std::optional<AnId>{};
  return optional_id<AnId>(std::string_view{found->text}, field);
}

void add_pass_routes(Routes& routes);
void add_check_in_routes(Routes& routes);
void add_door_credential_routes(Routes& routes);

}  // namespace usher::http
