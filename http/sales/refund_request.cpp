#include "http/sales/refund_request.hpp"

#include <algorithm>
#include <set>

#include "actors/market/domain/price_text.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/validation.hpp"

namespace usher::http {
namespace {

// Empty if the value is not a valid list.
std::set<TicketId> refund_tickets(const JsonValue& list) {
  const auto items = list.children();
  if (!list.is_array() || items.size() > refund_tickets_max) return {};
  std::set<TicketId> tickets;
  for (const auto& item : items) {
    const auto id = TicketId::parse(item.is_string() ? item.text : "");
    if (!id) return {};
    tickets.insert(*id);
  }
  return tickets;
}

std::unexpected<Complaint> refund_error(Phrase message, const char* field) {
  return std::unexpected{complaint_of(code::invalid_refund, std::move(message), field)};
}

bool has_only(const JsonValue& body, std::initializer_list<std::string_view> fields) {
  return body.is_object() && std::ranges::all_of(body.children(), [&](const JsonValue& member) {
           return std::ranges::contains(fields, member.key);
         });
}

// Empty if the body names none.
std::expected<std::vector<TicketId>, Complaint> named_tickets(const JsonValue& body) {
  const auto list = body.find("ticketIds");
  if (!list) return {};
  const auto tickets = refund_tickets(*list);
  if (tickets.empty())
    return refund_error(
        phrase("TicketIds must be a list of 1 to {0} ticket ids", refund_tickets_max), "ticketIds");
  return std::vector<TicketId>{tickets.begin(), tickets.end()};
}

std::expected<Money, Complaint> refund_amount(const JsonValue& field,
                                              const ValidationLimits& limits) {
  const Money amount = parse_money(field.text, limits.currency).value_or(Money{});
  if (amount.minor > 0 && amount.minor % limits.price_minor_step == 0) return amount;
  return refund_error(phrase("Amount must be a positive multiple of {0}",
                             price_phrase({limits.price_minor_step}, limits.currency)),
                      "amount");
}

}  // namespace

std::expected<RefundRequest, Complaint> read_refund_request(const JsonValue& body,
                                                            bool relists_by_default,
                                                            const ValidationLimits& limits) {
  RefundRequest refund;
  refund.relist = relists_by_default;
  if (!has_only(body, {"ticketIds", "relist", "amount"}))
    return refund_error(
        phrase("The body must be an object with no fields other than ticketIds, relist and amount"),
        "");
  const auto relist = body.find("relist");
  if (relist) {
    if (!relist->is_boolean())
      return refund_error(phrase("Relist must be true or false"), "relist");
    refund.relist = relist->text == "true";
  }
  auto tickets = named_tickets(body);
  if (!tickets) return std::unexpected{tickets.error()};
  refund.tickets = *std::move(tickets);
  if (const auto field = body.find("amount")) {
    const auto amount = refund_amount(*field, limits);
    if (!amount) return std::unexpected{amount.error()};
    refund.amount = *amount;
    if (!relist && refund.tickets.empty()) refund.relist = false;
  }
  return refund;
}

std::expected<RefundRequest, Complaint> read_void_request(const JsonValue& body) {
  if (!has_only(body, {"ticketIds", "reason"}))
    return refund_error(
        phrase("The body must be an object with no fields other than ticketIds and reason"), "");
  auto tickets = named_tickets(body);
  if (!tickets) return std::unexpected{tickets.error()};
  const auto given = body.find("reason");
  auto reason = read_reason(given && given->is_string() ? std::string{given->text} : "");
  if (!reason) return std::unexpected{reason.error()};
  RefundRequest voiding;
  voiding.tickets = *std::move(tickets);
  voiding.void_reason = *std::move(reason);
  return voiding;
}

std::expected<RefundRequest, Complaint> read_relist_request(const JsonValue& body) {
  if (!has_only(body, {"ticketIds"}))
    return refund_error(phrase("The body must be an object with no fields other than ticketIds"),
                        "");
  auto tickets = named_tickets(body);
  if (!tickets) return std::unexpected{tickets.error()};
  RefundRequest relisting;
  relisting.tickets = *std::move(tickets);
  relisting.only_relists = true;
  return relisting;
}

}  // namespace usher::http
