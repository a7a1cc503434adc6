// The registered queries behind OrderService and PaymentService.
#pragma once

#include "actors/market/core/hosting.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/sales/sales.hpp"
#include "actors/market/search/list_readers.hpp"
#include "actors/runtime/codec/members.hpp"
#include "actors/runtime/queries/remote_queries.hpp"

namespace usher {

// A row about an order, checked against the order's ticket on the same replica.
template <class R>
struct TicketChecked {
  R row;
  bool is_ticket_behind = false;  // the order has ended, and the ticket has not recorded that yet
};

inline void put(ByteWriter& out, const UnsettledRow& row) {
  put(out, row.order);
  out.i64(row.since).u8(static_cast<std::uint8_t>(row.kind)).text(encode_state(row.state));
}
inline void get(ByteReader& in, UnsettledRow& row) {
  get(in, row.order);
  row.since = in.i64();
  row.kind = static_cast<ReminderName>(in.u8());
  if (!is_about_money(row.kind)) in.fail();
  assign_or_fail(in, row.state, decode_state<Order>(in.text()));
}

namespace order_query {

template <class R, class IsBehind>
Answered<Page<TicketChecked<R>>> check_tickets(Answered<Page<R>> page, IsBehind is_behind) {
  if (!page) return std::unexpected(std::move(page.error()));
  Page<TicketChecked<R>> checked{{}, std::move(page->next)};
  checked.rows.reserve(page->rows.size());
  for (R& row : page->rows) {
    const bool behind = is_behind(row, /*is_last=*/&row == &page->rows.back());
    checked.rows.push_back({std::move(row), behind});
  }
  return checked;
}

// This query and the next check the tickets of orders that ended at `since` or later.
struct OrdersOf {
  static constexpr QueryId id = QueryNumber::orders_of;
  using Item = TicketChecked<OrderRow>;
  UserId buyer;
  PageRequest page;
  TimeMs since = 0;

  ListPlan plan(const ListReaders& node) const { return paged(node.queue_for(page), page); }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    const auto is_behind = [&](const OrderRow& row, bool) {
      return is_ticket_behind(node.journal(), row.id, row.state, since);
    };
    return check_tickets(list_orders_of(node.journal(), buyer, page, scan), is_behind);
  }
};

struct OrderHistory {
  static constexpr QueryId id = QueryNumber::order_history;
  using Item = TicketChecked<HistoryEntry<Order>>;
  OrderId order;
  Piece piece;
  TimeMs since = 0;

  ListPlan plan(const ListReaders& node) const {
    return history_plan(node.runtime(), order.slot(), piece);
  }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    const auto is_behind = [&](const HistoryEntry<Order>& entry, bool is_last) {
      return is_last && is_ticket_behind(node.journal(), order, entry.state, since);
    };
    return check_tickets(history_page<Order>(node.runtime(), order, piece, scan), is_behind);
  }
};

struct UnsettledOrders {
  static constexpr QueryId id = QueryNumber::unsettled_orders;
  using Item = UnsettledRow;
  PageRequest page;
  TimeMs now = 0;

  ListPlan plan(const ListReaders& node) const {
    const Runtime& runtime = node.runtime();
    ListPlan result{runtime.readers, {}, page.limit, unsettled_precedes};
    result.start_by = runtime.clock.now_ms() + runtime.options.stalled_append_ms;
    return result;
  }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    const TimeMs due_by = std::max(now, node.journal().newest_stamp() / 1000);
    return list_unsettled(node.journal(), page, due_by, scan);
  }
};

struct SalesOf {
  static constexpr QueryId id = QueryNumber::sales_of;
  using Item = OrderRow;
  UserId seller;
  PageRequest page;

  ListPlan plan(const ListReaders& node) const {
    return paged(node.queue_for(page), page, keys_descending);
  }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    return list_sales_of(node.journal(), seller, page, scan);
  }
};

struct AllOrders {
  static constexpr QueryId id = QueryNumber::all_orders;
  using Item = OrderRow;
  PageRequest page;

  ListPlan plan(const ListReaders& node) const {
    return paged(node.queue_for(page), page, keys_descending);
  }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    return list_all_orders(node.journal(), page, scan);
  }
};

struct OrderByReference {
  static constexpr QueryId id = QueryNumber::order_by_reference;
  using Item = OrderRow;
  std::string reference;
  TimeMs deadline = 0;                    // by the local clock, so it is not sent
  std::optional<ShardNumber> shard = {};  // the only one to search; the request's shards carry it

  ListPlan plan(const ListReaders& node) const {
    ListPlan result{node.runtime().readers, {}, 1, keys_descending, shard};
    result.start_by = deadline;
    return result;
  }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    return find_order_by_reference(node.journal(), reference, scan);
  }
};
auto fields(As<OrderByReference> auto& x) { return std::tie(x.reference); }
auto unlisted(As<OrderByReference> auto& x) { return std::tie(x.deadline, x.shard); }

}  // namespace order_query

}  // namespace usher
