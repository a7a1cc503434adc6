#include "http/audience/found_order.hpp"

#include <array>
#include <utility>

#include "actors/market/admission/test_sales.hpp"
#include "actors/market/domain/sales/order_number.hpp"
#include "http/core/json_views.hpp"
#include "http/front/json.hpp"
#include "http/sales/sale_view.hpp"
#include "http/shows/occasion_view.hpp"

namespace usher::http {
namespace found_order {
namespace {

// In the order of OrderStanding.
constexpr std::array<std::string_view, 9> standing_names{
    "cancelled", "unpaid",          "disputed",   "refund_due", "charged_back",
    "refunded",  "partly_refunded", "no_tickets", "paid"};
static_assert(standing_names.size() == static_cast<std::size_t>(last_of(OrderStanding::paid)));

void write_buyer(JsonWriter& json, const Order::State& order, const Addresses* addresses) {
  std::string_view id;
  Contact contact;
  if (addresses != nullptr) {
    id = order.buyer.text;
    contact = order.contact.value_or(Contact{});
    if (const auto own = addresses->find(order.buyer); own != addresses->end())
      contact.email = own->second;
  }
  json.begin_object().field("id", id).field("name", contact.name).field("email", contact.email);
  json.end_object();
}

}  // namespace
}  // namespace found_order

std::optional<OrderStanding> standing_named(std::string_view name) {
  const auto& names = found_order::standing_names;
  for (auto number = static_cast<std::size_t>(OrderStanding::disputed); number <= names.size();
       ++number)
    if (names.at(number - 1) == name) return static_cast<OrderStanding>(number);
  return std::nullopt;
}

void write_found_order(JsonWriter& json, const OrderRow& row, const Addresses* addresses,
                       const Occasions& shows, const Currency& currency) {
  const Order::State& order = row.state;
  const auto standing = static_cast<std::size_t>(standing_of(order));
  json.begin_object()
      .field("orderId", row.id.hex())
      .field("orderNumber", OrderNumber::of(row.id).text());
  json.field("orderStatus", name_of(order.status));
  json.field("standing", found_order::standing_names.at(standing - 1));
  json.field("createdAt", iso_time(order.placed_at)).field("title", order.ticket.title);
  found_order::write_buyer(json.key("buyer"), order, addresses);
  json.field("resale", order.resale.has_value());
  if (was_paid_as_test(order)) json.field("test", true);
  if (order.resale && order.resale->by_payout) json.field("operatorRefunds", true);
  write_ordered_tickets(json, order, currency);
  write_occasion(json, order.show_id(), shows);
  json.end_object();
}

}  // namespace usher::http
