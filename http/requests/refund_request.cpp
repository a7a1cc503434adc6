#include "http/requests/refund_request.hpp"

#include <nlohmann/json.hpp>
#include <set>

#include "http/requests/error_codes.hpp"

namespace usher::http {
namespace {

// Empty if the value is not a valid list.
std::set<TicketId> refund_tickets(const nlohmann::json& list) {
  if (!list.is_array() || list.size() > refund_tickets_max) return {};
  std::set<TicketId> tickets;
  for (const auto& item : list) {
    const auto id = TicketId::parse(item.is_string() ? item.get<std::string>() : std::string{});
    if (!id) return {};
    tickets.insert(*id);
  }
  return tickets;
}

tl::unexpected<BodyError> refund_error(std::string message, const char* field) {
  return tl::unexpected{BodyError{400, {code::invalid_refund, std::move(message), field}}};
}

}  // namespace

tl::expected<RefundRequest, BodyError> read_refund_request(const Request& request,
                                                           bool relists_by_default) {
  if (const auto checked = parse_body(request, {}); !checked)
    return tl::unexpected{checked.error()};
  RefundRequest refund;
  refund.relist = relists_by_default;
  if (request.body.empty()) return refund;
  const auto body = nlohmann::json::parse(request.body, nullptr, /*allow_exceptions=*/false);
  if (!body.is_object() || body.size() != body.count("ticketIds") + body.count("relist"))
    return refund_error("The body must be an object with no fields other than ticketIds and relist",
                        "");
  if (const auto relist = body.find("relist"); relist != body.end()) {
    if (!relist->is_boolean()) return refund_error("Relist must be true or false", "relist");
    refund.relist = relist->get<bool>();
  }
  if (const auto list = body.find("ticketIds"); list != body.end()) {
    const auto tickets = refund_tickets(*list);
    if (tickets.empty())
      return refund_error(
          "TicketIds must be a list of 1 to " + std::to_string(refund_tickets_max) + " ticket ids",
          "ticketIds");
    refund.tickets.assign(tickets.begin(), tickets.end());
  }
  return refund;
}

}  // namespace usher::http
