#include "http/admission/access.hpp"

#include <array>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "base/text.hpp"
#include "http/accounts/access.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/preconditions.hpp"
#include "http/core/problem.hpp"
#include "http/core/validation.hpp"
#include "http/front/text.hpp"

namespace usher::http {

RouteTask<Seen<Ticket>> amend_as_asked(Context& context, const Request& request, TicketId id,
                                       Ticket::Command command) {
  const auto version =
      co_await required_version<Ticket>(context, request, context.market.tickets, id);
  co_return co_await context.market.tickets.ask(id, std::move(command),
                                                {context.deadline(), version});
}

Task<Seen<TicketKeys>> ticket_keys(Context& context, bool may_be_cached) {
  return context.market.admission.keys().get(may_be_cached, context.deadline());
}

Task<Seen<TicketKeys>> signing_keys(Context& context) {
  return context.market.admission.keys().get(/*may_be_cached=*/true, context.deadline());
}

RouteTask<Seen<Account>> account_named_in(Context& context, const Body& body) {
  const auto email = co_await address_form.read(body);
  // In the order that sign-in tries them.
  const std::array<Email, 2> names{former_account_name(email), account_name(email)};
  for (const Email& name : names) {
    const auto account = co_await attempt(account_named(context, name));
    if (account && account->state.is_active())
      co_return Seen<Account>{account->version,
                              std::make_shared<const Account::State>(account->state)};
    if (!account && !is(account.error(), Rejection::not_found))
      co_return std::unexpected{problem(account.error())};
  }
  co_return std::unexpected{
      field_error(code::unknown_account, phrase("No account has this email address"), "email")};
}

RouteTask<> outlast_admission_caches() { return pause_for(AdmissionService::lag_ms_max); }

Response invalid_admission_field(std::string field, const Phrase& rule) {
  Phrase message = phrase("{0} must be {1}", field, rule);
  return field_error(code::invalid_parameter, std::move(message), std::move(field));
}

void DoorLabel::read(const FormField& field, Value& value) const {
  const auto text = field.as_text();
  if (text && count_code_points(*text) <= length_max && (text->empty() || !fault_of_line(*text)))
    value = *text;
  else
    field.report(phrase("{0} must be {1}", field.name(),
                        phrase("one line of at most {0} characters", length_max)));
}

void add_admission_routes(Routes& routes) {
  add_pass_routes(routes);
  add_check_in_routes(routes);
  add_door_credential_routes(routes);
}

}  // namespace usher::http
