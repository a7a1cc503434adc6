// The read models as rows: for each aggregate's state, the rows it has in the views. A row is a
// place in an order and the name of the aggregate's stream; what it shows is the stream's snapshot.
// Pure, like Order::reminders: the host writes the difference between before and after into the
// batch of the events, and rebuilding replays the same functions (docs/decisions/0002).
#pragma once

#include <string>
#include <vector>

#include "actors/market/core/numbers.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

[[nodiscard]] std::vector<ViewRow> rows_of(const TicketId& id, const Ticket::State& state);
[[nodiscard]] std::vector<ViewRow> rows_of(const OrderId& id, const Order::State& state);
// The prefix that all rows of one person have in tickets_by_owner and orders_by_buyer.
[[nodiscard]] std::string owner_prefix(const UserId& user);
[[nodiscard]] std::string show_prefix(const ShowId& show);
// Likewise in orders_by_reference and relisted_orders.
[[nodiscard]] std::string reference_prefix(const std::string& reference);
// The ids by which a gateway names the payment. A payment without terms has none, so that the rows
// of orders stored by earlier releases stay as they are.
[[nodiscard]] std::vector<std::string> references_of(const Order::Payment& payment);

template <class Tag>
std::string raw_key(const Id<Tag>& id) {
  return {id.bytes().begin(), id.bytes().end()};
}

}  // namespace usher
