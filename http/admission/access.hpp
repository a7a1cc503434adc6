// What the routes of codes, check-ins and resales share.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/domain/accounts/account.hpp"
#include "base/json_writer.hpp"
#include "http/core/context.hpp"
#include "http/front/json_body.hpp"

namespace usher::http {

// Sends the command under the request's If-Match.
RouteTask<Seen<Ticket>> amend_as_asked(Context& context, const Request& request, TicketId id,
                                       Ticket::Command command);
Task<Seen<TicketKeys>> ticket_keys(Context& context, bool may_be_cached = true);
Task<Seen<TicketKeys>> signing_keys(Context& context);
// The active account with the body's `email`; otherwise 400 or 503.
RouteTask<Seen<Account>> account_named_in(Context& context, const JsonValue& body);
// Ends once no node can still use what it cached before the call.
RouteTask<> outlast_admission_caches();

[[nodiscard]] Response invalid_admission_field(std::string field, const Phrase& rule);
// A name for a link or a device; empty if the field is absent.
[[nodiscard]] std::expected<std::string, Response> door_label_in(const JsonValue& body,
                                                                 const std::string& field);

template <class AnId>
std::expected<std::optional<AnId>, Response> optional_id(std::optional<std::string_view> text,
                                                         const std::string& field) {
  if (!text) return std::optional<AnId>{};
  if (const auto id = AnId::parse(*text)) return id;
  return std::unexpected{invalid_admission_field(field, phrase("24 hexadecimal digits"))};
}
template <class AnId>
std::expected<std::optional<AnId>, Response> optional_id(const JsonValue& body,
                                                         const std::string& field) {
  const auto found = body.find(field);
  if (!found || found->is_null()) return std::optional<AnId>{};
  return optional_id<AnId>(found->text, field);
}

void add_pass_routes(Routes& routes);
void add_check_in_routes(Routes& routes);
void add_door_credential_routes(Routes& routes);

}  // namespace usher::http
