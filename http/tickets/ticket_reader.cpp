#include "http/tickets/ticket_reader.hpp"

#include <string>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/admission/ticket_code.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/sales/order_access.hpp"
#include "http/core/problem.hpp"
#include "http/core/sessions.hpp"
#include "http/events/services.hpp"
#include "http/front/bearer.hpp"

namespace usher::http {
namespace ticket_readers {
namespace {

// A rejection is a no, and a failure ends the route.
template <class T>
RouteTask<bool> is_granted(Task<T> check) {
  const auto answer = co_await attempt(std::move(check));
  if (!answer && std::holds_alternative<Failure>(answer.error().why))
    co_return std::unexpected{problem(answer.error())};
  co_return answer.has_value();
}

RouteTask<TicketReader> identify(Context& context, const Request& request,
                                 const Ticket::State& ticket) {
  if (const std::string token{bearer_token(request).value_or("")}; door_staff_in(token)) {
    const auto link = co_await context.market.admission.staff_link(token, context.deadline());
    co_return TicketReader{ticket.is_checked_by(link.staff)};
  }
  const auto service = co_await attempt(service_of(context, request, Scope::events));
  if (service && *service) co_return TicketReader{true};
  const auto caller = co_await any_caller(context, request);
  if (caller.is_operator) co_return TicketReader{true};
  const Invocation call = context.call_by(caller);
  for (const Action action : {Action::view_sale, Action::admit}) {
    const bool is_staff = co_await is_granted(authorise(call, action, ticket.listing.owner));
    if (is_staff) co_return TicketReader{true};
  }
  const auto& sale = ticket.hold;
  if (!sale || !caller.user) co_return TicketReader{};
  if (sale->holder == caller.user) co_return TicketReader{false, sale->order};
  const bool is_buyer = co_await is_granted(read_own_order(call, sale->order));
  co_return is_buyer ? TicketReader{false, sale->order} : TicketReader{};
}

}  // namespace
}  // namespace ticket_readers

RouteTask<TicketReader> ticket_reader(Context& context, const Request& request,
                                      const Ticket::State& ticket) {
  const auto found = co_await attempt(ticket_readers::identify(context, request, ticket));
  if (!found && found.error().status == 503) co_return std::unexpected{found.error()};
  const TicketReader reader = found.value_or(TicketReader{});
  if (!reader.sees(ticket)) co_return std::unexpected{not_found()};
  co_return reader;
}

}  // namespace usher::http
