// What the routes of codes, check-ins and resales share.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/domain/accounts/account.hpp"
#include "base/json_writer.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/context.hpp"
#include "http/core/form.hpp"

namespace usher::http {

// Sends the command under the request's If-Match.
RouteTask<Seen<Ticket>> amend_as_asked(Context& context, const Request& request, TicketId id,
                                       Ticket::Command command);
Task<Seen<TicketKeys>> ticket_keys(Context& context, bool may_be_cached = true);
Task<Seen<TicketKeys>> signing_keys(Context& context);
// The active account with the body's `email`; otherwise 400 or 503.
RouteTask<Seen<Account>> account_named_in(Context& context, const Body& body);
// Ends once no node can still use what it cached before the call.
RouteTask<> outlast_admission_caches();

[[nodiscard]] Response invalid_admission_field(std::string field, const Phrase& rule);
// The types of the door's fields (field_types.hpp).

// A name for a link or a device, as it was sent.
struct DoorLabel {
  using Value = std::string;
  static constexpr std::size_t length_max = 60;
  void read(const FormField& field, Value& value) const;
  [[nodiscard]] FieldShape shape() const {
    return {.type = FieldShape::Type::text, .max = length_max};
  }
};

// nullopt if it is absent or null.
template <class AnId>
struct DoorId {
  using Value = std::optional<AnId>;
  void read(const FormField& field, Value& id) const {
    id = AnId::parse(field.text());
    if (!id && field.is_given() && !field.is_null())
      field.report(phrase("{0} must be {1}", field.name(), phrase("24 hexadecimal digits")));
  }
  [[nodiscard]] FieldShape shape() const { return {.type = FieldShape::Type::text}; }
};

void add_pass_routes(Routes& routes);
void add_check_in_routes(Routes& routes);
void add_door_credential_routes(Routes& routes);

}  // namespace usher::http
