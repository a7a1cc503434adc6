#include "http/requests/refund_request.hpp"

#include <array>
#include <nlohmann/json.hpp>
#include <set>

#include "actors/market/domain/price_text.hpp"
#include "http/requests/error_codes.hpp"
#include "http/requests/reason.hpp"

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

tl::expected<nlohmann::json, BodyError> optional_body(const Request& request) {
  if (const auto checked = parse_body(request, {}); !checked)
    return tl::unexpected{checked.error()};
  if (request.body.empty()) return nlohmann::json::object();
  return nlohmann::json::parse(request.body, nullptr, /*allow_exceptions=*/false);
}

// Empty if the body names none.
tl::expected<std::vector<TicketId>, BodyError> named_tickets(const nlohmann::json& body) {
  const auto list = body.find("ticketIds");
  if (list == body.end()) return {};
  const auto tickets = refund_tickets(*list);
  if (tickets.empty())
    return refund_error(
        "TicketIds must be a list of 1 to " + std::to_string(refund_tickets_max) + " ticket ids",
        "ticketIds");
  return std::vector<TicketId>{tickets.begin(), tickets.end()};
}

tl::expected<Money, BodyError> refund_amount(const JsonField& field,
                                             const ValidationLimits& limits) {
  const Money amount = parse_money(field.text, limits.currency).value_or(Money{});
  if (amount.minor > 0 && amount.minor % limits.price_minor_step == 0) return amount;
  return refund_error("Amount must be a positive multiple of " +
                          price_text({limits.price_minor_step}, limits.currency),
                      "amount");
}

}  // namespace

tl::expected<RefundRequest, BodyError> read_refund_request(const Request& request,
                                                           bool relists_by_default,
                                                           const ValidationLimits& limits) {
  static constexpr std::array<std::string_view, 1> amount_only{"amount"};
  const auto fields = parse_body(request, {.names = amount_only});
  if (!fields) return tl::unexpected{fields.error()};
  RefundRequest refund;
  refund.relist = relists_by_default;
  if (request.body.empty()) return refund;
  const auto body = nlohmann::json::parse(request.body, nullptr, /*allow_exceptions=*/false);
  if (!body.is_object() ||
      body.size() != body.count("ticketIds") + body.count("relist") + body.count("amount"))
    return refund_error(
        "The body must be an object with no fields other than ticketIds, relist and amount", "");
  if (const auto relist = body.find("relist"); relist != body.end()) {
    if (!relist->is_boolean()) return refund_error("Relist must be true or false", "relist");
    refund.relist = relist->get<bool>();
  }
  auto tickets = named_tickets(body);
  if (!tickets) return tl::unexpected{tickets.error()};
  refund.tickets = *std::move(tickets);
  if (const JsonField* field = fields->find("amount")) {
    if (!refund.tickets.empty())
      return refund_error("An amount cannot be combined with ticketIds", "amount");
    const auto amount = refund_amount(*field, limits);
    if (!amount) return tl::unexpected{amount.error()};
    refund.amount = *amount;
    refund.relist = body.value("relist", false);
  }
  return refund;
}

tl::expected<RefundRequest, BodyError> read_void_request(const Request& request) {
  const auto parsed = optional_body(request);
  if (!parsed) return tl::unexpected{parsed.error()};
  const nlohmann::json& body = *parsed;
  if (!body.is_object() || body.size() != body.count("ticketIds") + body.count("reason"))
    return refund_error("The body must be an object with no fields other than ticketIds and reason",
                        "");
  auto tickets = named_tickets(body);
  if (!tickets) return tl::unexpected{tickets.error()};
  const auto given = body.find("reason");
  auto reason =
      read_reason(given != body.end() && given->is_string() ? given->get<std::string>() : "");
  if (!reason) return tl::unexpected{BodyError{400, reason.error()}};
  RefundRequest voiding;
  voiding.tickets = *std::move(tickets);
  voiding.void_reason = *std::move(reason);
  return voiding;
}

tl::expected<RefundRequest, BodyError> read_relist_request(const Request& request) {
  const auto body = optional_body(request);
  if (!body) return tl::unexpected{body.error()};
  if (!body->is_object() || body->size() != body->count("ticketIds"))
    return refund_error("The body must be an object with no fields other than ticketIds", "");
  auto tickets = named_tickets(*body);
  if (!tickets) return tl::unexpected{tickets.error()};
  RefundRequest relisting;
  relisting.tickets = *std::move(tickets);
  relisting.only_relists = true;
  return relisting;
}

}  // namespace usher::http
