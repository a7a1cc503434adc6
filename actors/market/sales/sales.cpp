#include "actors/market/sales/sales.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

#include "actors/market/core/event_codec.hpp"
#include "actors/market/core/order_rows.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/runtime/projections/view_page.hpp"
#include "actors/runtime/shard_map.hpp"

namespace usher {
namespace {

// Created, reserved, released: a ticket with fewer events was never relisted.
constexpr Version relisted_version_min = 3;

// In descending key order. The cursor is the last key, in hex.
template <class A, class R>
Answered<Page<R>> read_view(const Journal& journal, View view, std::string prefix,
                            const PageRequest& request, const ShardScan& scan = {}) {
  RowQuery query;
  query.view = static_cast<std::uint8_t>(view);
  query.prefix = std::move(prefix);
  query.direction = Direction::descending;
  return read_view_page<A, R>(journal, std::move(query), request, scan);
}

// Returns false if they cannot be read.
bool add_sales(const Journal& journal, const TicketRow& ticket, std::vector<OrderRow>& out) {
  std::optional<OrderId> holder;
  const auto hold = ticket.state.resale ? ticket.state.resale->sale : ticket.state.hold;
  if (hold) {
    const ShardNumber shard = ShardMap{journal.shard_count()}.shard_of(ticket.id.slot());
    const auto order = stored_aggregate<Order>(journal, shard, hold->order);
    if (!order || !order->state) return false;
    holder = hold->order;
    if (order->state->status == Order::Status::complete && !order->state->payee())
      out.push_back({hold->order, order->version, *order->state});
  }
  if (ticket.version < relisted_version_min) return true;
  auto earlier =
      read_view<Order, OrderRow>(journal, View::relisted_orders, reference_prefix(ticket.id.hex()),
                                 {std::numeric_limits<std::size_t>::max(), {}});
  if (!earlier) return false;
  for (OrderRow& row : earlier->rows)
    if (row.id != holder) out.push_back(std::move(row));
  return true;
}

}  // namespace

Answered<Page<OrderRow>> find_order_by_reference(const Journal& journal,
                                                 const std::string& reference,
                                                 const ShardScan& scan) {
  return read_view<Order, OrderRow>(journal, View::orders_by_reference, reference_prefix(reference),
                                    {1, {}}, scan);
}

Answered<PaymentLocation> locate_payment(const Answered<Page<OrderRow>>& found,
                                         const std::string& reference) {
  if (!found) return tl::unexpected(found.error());
  for (const OrderRow& row : found->rows)
    for (const Order::Payment& payment : row.state.payments) {
      const auto references = references_of(payment);
      if (std::find(references.begin(), references.end(), reference) != references.end())
        return PaymentLocation{row.id, payment.id};
    }
  return tl::unexpected(Refusal{Rejection::not_found, 0, {}});
}

Answered<Page<OrderRow>> list_sales_of(const Journal& journal, const UserId& seller,
                                       const PageRequest& request, const ShardScan& scan) {
  // Standalone sales are found by their tickets, and the others directly. The two views have the
  // same key layout, so one cursor serves both.
  RowQuery query{0, owner_prefix(seller), std::nullopt, Direction::descending};
  if (request.after) {
    query.after = from_hex(*request.after);
    if (!query.after || !query.after->starts_with(query.prefix)) return Page<OrderRow>{};
  }
  std::map<std::string, std::vector<OrderRow>, std::greater<>> entries;
  std::vector<std::pair<std::string, TicketRow>> tickets;
  query.view = static_cast<std::uint8_t>(View::tickets_by_owner);
  const auto more_tickets = read_page_of<Ticket>(
      journal, query, [&] { return tickets.size() >= request.limit; },
      [&](const Row& row, RowState<Ticket>&& found) {
        tickets.emplace_back(row.key, TicketRow{found.key, found.version, std::move(found.state)});
      },
      scan);
  query.view = static_cast<std::uint8_t>(orders_by_payee);
  const auto more_orders = read_page_of<Order>(
      journal, query, [&] { return entries.size() >= request.limit; },
      [&](const Row& row, RowState<Order>&& found) {
        entries[row.key].push_back({found.key, found.version, std::move(found.state)});
      },
      scan);
  if (!more_tickets || !more_orders) return failed_with(Failure::unavailable);
  for (const auto& [key, ticket] : tickets)
    if (!add_sales(journal, ticket, entries[key])) return failed_with(Failure::unavailable);

  const bool has_more = *more_tickets || *more_orders || entries.size() > request.limit;
  Page<OrderRow> page;
  std::size_t taken = 0;
  for (auto& [key, rows] : entries) {
    if (taken++ == request.limit) break;
    scan.add_entry(key, rows.size());
    for (OrderRow& row : rows) page.rows.push_back(std::move(row));
    if (has_more) page.next = to_hex(key);
  }
  return page;
}

Answered<Page<OrderRow>> list_all_orders(const Journal& journal, const PageRequest& request,
                                         const ShardScan& scan) {
  return read_view<Order, OrderRow>(journal, View::orders_by_buyer, {}, request, scan);
}

}  // namespace usher
