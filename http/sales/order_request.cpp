#include "http/sales/order_request.hpp"

#include <algorithm>
#include <format>

#include "actors/market/domain/shows/show_ids.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/office_forms.hpp"

namespace usher::http {
namespace {

using OrderCheck = std::expected<void, Complaint>;

constexpr std::size_t wanted_category_bytes_max = 1'000;

std::unexpected<Complaint> order_error(Phrase message, const char* field) {
  return std::unexpected{complaint_of(code::invalid_order, std::move(message), field)};
}

std::unexpected<Complaint> wrong_order_size(const char* field) {
  return order_error(phrase("An order must have 1 to {0} tickets", Order::tickets_max), field);
}

template <class AnId>
std::optional<AnId> id_in_order(const JsonValue& value) {
  return value.is_string() ? AnId::parse(value.text) : std::nullopt;
}

OrderCheck add_chosen(const JsonValue& list, const std::string& category,
                      std::vector<WantedItem>& items) {
  if (!list.is_array())
    return order_error(phrase("TicketIds must be a list of ticket ids"), "ticketIds");
  const auto ids = list.children();
  if (items.size() + ids.size() > Order::tickets_max) return wrong_order_size("ticketIds");
  for (const auto& value : ids) {
    const auto id = id_in_order<TicketId>(value);
    if (!id) return order_error(phrase("TicketIds must be a list of ticket ids"), "ticketIds");
    if (std::any_of(items.begin(), items.end(),
                    [&](const auto& item) { return item.ticket == id; }))
      return order_error(phrase("Ticket {0} is listed twice", id->hex()), "ticketIds");
    items.push_back({category, 1, false, id});
  }
  return {};
}

OrderCheck add_items(const JsonValue& list, std::vector<WantedItem>& items) {
  if (!list.is_array()) return order_error(phrase("Items must be a list"), "items");
  const auto objects = list.children();
  if (objects.size() > Order::tickets_max) return wrong_order_size("items");
  for (const auto& object : objects) {
    auto item = read_wish(object);
    if (!item) return std::unexpected{item.error()};
    const auto ids = object.find("ticketIds");
    if (ids.has_value() == object.contains("quantity"))
      return order_error(phrase("Each item must have either quantity or ticketIds"), "items");
    if (ids) {
      if (auto added = add_chosen(*ids, item->category, items); !added) return added;
    } else if (item->quantity > 0) {
      items.push_back(*std::move(item));
    }
  }
  return {};
}

OrderCheck check_whole_order(const OrderRequest& order) {
  std::uint64_t count = 0;
  std::optional<ShowId> show = order.show;
  for (const WantedItem& item : order.items) {
    count += item.quantity;
    if (!item.ticket && !order.show)
      return order_error(phrase("ShowId must be provided"), "showId");
    if (!item.ticket) continue;
    if (show && show != show_of(*item.ticket))
      return order_error(phrase("All tickets of an order must belong to one show"), "ticketIds");
    show = show_of(*item.ticket);
  }
  if (count == 0 || count > Order::tickets_max) return wrong_order_size("items");
  return {};
}

}  // namespace

std::expected<OrderRequest, Complaint> read_order_request(const JsonValue& body,
                                                          std::optional<ShowId> default_show) {
  OrderRequest order{default_show, {}};
  if (const auto show = body.find("showId")) {
    order.show = id_in_order<ShowId>(*show);
    if (!order.show) return order_error(phrase("ShowId must be the id of a show"), "showId");
  }
  OrderCheck check;
  if (const auto ids = body.find("ticketIds")) check = add_chosen(*ids, {}, order.items);
  if (const auto items = body.find("items"); items && check) check = add_items(*items, order.items);
  if (check) check = check_whole_order(order);
  if (!check) return std::unexpected{check.error()};
  if (!body.contains("code")) return order;
  const auto typed = read_typed_code(body);
  if (!typed) return std::unexpected{typed.error().front()};
  order.code = *typed;
  if (!order.code.empty()) order.show = order.show_id();
  return order;
}

std::vector<std::string> order_fingerprint(const OrderRequest& wanted) {
  if (wanted.names_one_ticket()) return {wanted.items.front().ticket->hex()};
  std::vector<std::string> parts{wanted.show ? wanted.show->hex() : ""};
  for (const WantedItem& item : wanted.items) {
    parts.push_back(item.category);
    parts.push_back(item.ticket
                        ? item.ticket->hex()
                        : std::to_string(item.quantity) + (item.together ? " together" : ""));
  }
  if (!wanted.code.empty()) parts.push_back(wanted.code);
  for (const WantedExtra& extra : wanted.additions.extras)
    parts.push_back(std::format("{} of {} {}", extra.quantity, extra.amount.value_or(Money{}).minor,
                                extra.name));
  if (const auto& later = wanted.additions.pay_later)
    parts.emplace_back(later->wants_invoice ? "later, by invoice" : "later");
  if (const auto& terms = wanted.additions.basket_terms) {
    parts.emplace_back("by basket");
    if (terms->replaces)
      for (const TicketId& ticket : terms->replaces->tickets) parts.push_back(ticket.hex());
  }
  return parts;
}

std::expected<WantedItem, Complaint> read_wish(const JsonValue& body) {
  if (!body.is_object())
    return order_error(phrase("Expected an object with category and quantity"), "items");
  WantedItem item;
  if (const auto category = body.find("category")) {
    if (category->is_string()) item.category = category->text;
    if (!category->is_string() || item.category.size() > wanted_category_bytes_max)
      return order_error(phrase("Category must be the name of one of the show's categories"),
                         "category");
  }
  if (const auto quantity = body.find("quantity")) {
    const auto count = quantity->as_unsigned();
    if (!count) return order_error(phrase("Quantity must be a positive whole number"), "quantity");
    item.quantity = *count;
    if (item.quantity > Order::tickets_max) return wrong_order_size("quantity");
  }
  if (const auto together = body.find("together")) {
    if (!together->is_boolean())
      return order_error(phrase("Together must be true or false"), "together");
    item.together = together->text == "true";
  }
  return item;
}

}  // namespace usher::http
