#include "actors/market/projections/sales.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "actors/market/codec/event_codec.hpp"
#include "actors/market/projections/rows.hpp"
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
  if (const auto& hold = ticket.state.hold) {
    const ShardNumber shard = ShardMap{journal.shard_count()}.shard_of(ticket.id.slot());
    const auto order = stored_aggregate<Order>(journal, shard, hold->order);
    if (!order || !order->state) return false;
    holder = hold->order;
    if (order->state->status == Order::Status::complete)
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
  const auto tickets = read_view<Ticket, TicketRow>(journal, View::tickets_by_owner,
                                                    owner_prefix(seller), request, scan);
  if (!tickets) return tl::unexpected(tickets.error());
  Page<OrderRow> page{{}, tickets->next};
  for (std::size_t i = 0; i < tickets->rows.size(); ++i) {
    const std::size_t before = page.rows.size();
    if (!add_sales(journal, tickets->rows[i], page.rows)) return failed_with(Failure::unavailable);
    scan.set_rows(i, page.rows.size() - before);
  }
  return page;
}

Answered<Page<OrderRow>> list_all_orders(const Journal& journal, const PageRequest& request,
                                         const ShardScan& scan) {
  return read_view<Order, OrderRow>(journal, View::orders_by_buyer, {}, request, scan);
}

}  // namespace usher
