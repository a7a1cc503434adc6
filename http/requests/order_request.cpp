#include "http/requests/order_request.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "actors/market/domain/shows/show_ids.hpp"
#include "http/requests/error_codes.hpp"
#include "http/requests/office_forms.hpp"

namespace usher::http {
namespace {

using OrderCheck = tl::expected<void, Complaint>;

constexpr std::size_t wanted_category_bytes_max = 1'000;

tl::unexpected<Complaint> order_error(std::string message, const char* field) {
  return tl::unexpected{Complaint{code::invalid_order, std::move(message), field}};
}

tl::unexpected<Complaint> wrong_order_size(const char* field) {
  return order_error("An order must have 1 to " + std::to_string(Order::tickets_max) + " tickets",
                     field);
}

template <class AnId>
std::optional<AnId> id_in_order(const nlohmann::json& value) {
  return value.is_string() ? AnId::parse(value.get_ref<const std::string&>()) : std::nullopt;
}

tl::expected<WantedItem, Complaint> read_wanted(const nlohmann::json& object) {
  if (!object.is_object())
    return order_error("Expected an object with category and quantity", "items");
  WantedItem item;
  if (const auto category = object.find("category"); category != object.end()) {
    if (category->is_string()) item.category = category->get<std::string>();
    if (!category->is_string() || item.category.size() > wanted_category_bytes_max)
      return order_error("Category must be the name of one of the show's categories", "category");
  }
  if (const auto quantity = object.find("quantity"); quantity != object.end()) {
    if (!quantity->is_number_unsigned())
      return order_error("Quantity must be a positive whole number", "quantity");
    item.quantity = quantity->get<std::uint64_t>();
    if (item.quantity > Order::tickets_max) return wrong_order_size("quantity");
  }
  if (const auto together = object.find("together"); together != object.end()) {
    if (!together->is_boolean()) return order_error("Together must be true or false", "together");
    item.together = together->get<bool>();
  }
  return item;
}

OrderCheck add_chosen(const nlohmann::json& ids, const std::string& category,
                      std::vector<WantedItem>& items) {
  if (!ids.is_array()) return order_error("TicketIds must be a list of ticket ids", "ticketIds");
  if (items.size() + ids.size() > Order::tickets_max) return wrong_order_size("ticketIds");
  for (const auto& value : ids) {
    const auto id = id_in_order<TicketId>(value);
    if (!id) return order_error("TicketIds must be a list of ticket ids", "ticketIds");
    if (std::any_of(items.begin(), items.end(),
                    [&](const auto& item) { return item.ticket == id; }))
      return order_error("Ticket " + id->hex() + " is listed twice", "ticketIds");
    items.push_back({category, 1, false, id});
  }
  return {};
}

OrderCheck add_items(const nlohmann::json& list, std::vector<WantedItem>& items) {
  if (!list.is_array()) return order_error("Items must be a list", "items");
  if (list.size() > Order::tickets_max) return wrong_order_size("items");
  for (const auto& object : list) {
    auto item = read_wanted(object);
    if (!item) return tl::unexpected{item.error()};
    if (object.contains("ticketIds") == object.contains("quantity"))
      return order_error("Each item must have either quantity or ticketIds", "items");
    if (object.contains("ticketIds")) {
      if (auto added = add_chosen(object["ticketIds"], item->category, items); !added) return added;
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
    if (!item.ticket && !order.show) return order_error("ShowId must be provided", "showId");
    if (!item.ticket) continue;
    if (show && show != show_of(*item.ticket))
      return order_error("All tickets of an order must belong to one show", "ticketIds");
    show = show_of(*item.ticket);
  }
  if (count == 0 || count > Order::tickets_max) return wrong_order_size("items");
  return {};
}

}  // namespace

tl::expected<OrderRequest, Complaint> read_order_request(std::string_view body) {
  const auto json = nlohmann::json::parse(body, nullptr, /*allow_exceptions=*/false);
  OrderRequest order;
  if (json.contains("showId")) {
    order.show = id_in_order<ShowId>(json["showId"]);
    if (!order.show) return order_error("ShowId must be the id of a show", "showId");
  }
  OrderCheck check;
  if (json.contains("ticketIds")) check = add_chosen(json["ticketIds"], {}, order.items);
  if (check && json.contains("items")) check = add_items(json["items"], order.items);
  if (check) check = check_whole_order(order);
  if (!check) return tl::unexpected{check.error()};
  if (!json.contains("code")) return order;
  const auto typed = read_typed_code(body);
  if (!typed) return tl::unexpected{typed.error().front()};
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
  return parts;
}

tl::expected<WantedItem, Complaint> read_wish(std::string_view body) {
  if (body.empty()) return WantedItem{};
  return read_wanted(nlohmann::json::parse(body, nullptr, /*allow_exceptions=*/false));
}

}  // namespace usher::http
