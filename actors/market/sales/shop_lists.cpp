#include "actors/market/sales/shop_lists.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/core/hosting.hpp"
#include "actors/market/core/list_codec.hpp"
#include "actors/market/listings/listings.hpp"
#include "actors/market/sales/sales.hpp"
#include "actors/market/events/subscription_lists.hpp"
#include "actors/market/search/list_readers.hpp"
#include "actors/runtime/queries/list_query.hpp"

namespace usher {
namespace shop_query {
namespace {

ListPlan paged(const caf::actor& queue, const PageRequest& page, KeyOrder order = keys_ascending) {
  return {queue, page.client, page.limit, order};
}

ListPlan history_plan(const Runtime& runtime, Slot slot, const Piece& piece) {
  return {runtime.lists, piece.client, piece.limit, keys_ascending, runtime.shards.shard_of(slot)};
}

// A history lies in one shard, so it travels as a single entry.
template <class A>
Answered<Page<HistoryEntry<A>>> history_page(const Runtime& runtime, const typename A::Key& key,
                                             const Piece& piece, const ShardScan& scan) {
  const ShardNumber shard = runtime.shards.shard_of(slot_of(key));
  if (!scan.covers(shard)) return failed_with(Failure::unavailable);
  auto entries = read_history<A>(runtime.journal, shard, key, piece.after, piece.limit);
  if (!entries) return tl::unexpected(std::move(entries.error()));
  scan.add_entry({}, entries->size());
  return Page<HistoryEntry<A>>{*std::move(entries), {}};
}

template <class R, class IsBehind>
Answered<Page<TicketChecked<R>>> check_tickets(Answered<Page<R>> page, IsBehind is_behind) {
  if (!page) return tl::unexpected(std::move(page.error()));
  Page<TicketChecked<R>> checked{{}, std::move(page->next)};
  checked.rows.reserve(page->rows.size());
  for (R& row : page->rows) {
    const bool behind = is_behind(row, /*is_last=*/&row == &page->rows.back());
    checked.rows.push_back({std::move(row), behind});
  }
  return checked;
}

template <class R>
Callback<Page<R>> rows_only(Callback<std::vector<R>> done) {
  return [done = std::move(done)](Answered<Page<R>> page) {
    if (!page) return done(tl::unexpected(std::move(page.error())));
    done(std::move(page->rows));
  };
}

// The ids and fields below are part of the peer protocol: never reuse an id. Those from 0x1000 on
// belong to buyer_queries.cpp and delivery/remote_log.cpp.

struct ForSale {
  static constexpr QueryId id = 1;
  using Item = TicketRow;
  TicketSearch search;

  ListPlan plan(const ListReaders& node) const {
    ListPlan result = paged(node.queue_for(search), search.page);
    if (search.sort == TicketSort::newest || search.sort == TicketSort::dearest)
      result.order = keys_descending;
    result.may_be_stale = search.may_be_stale;
    return result;
  }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    return node.read_for_sale(search, scan);
  }
  std::string share_key() const {
    return query_bytes(search.sort, search.text, search.page.limit, search.page.after);
  }
};
auto fields(As<ForSale> auto& x) { return std::tie(x.search.sort, x.search.text, x.search.page); }

struct TicketsOf {
  static constexpr QueryId id = 2;
  using Item = TicketRow;
  UserId owner;
  PageRequest page;

  ListPlan plan(const ListReaders& node) const { return paged(node.queue_for(page), page); }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    return list_tickets_of(node.journal(), owner, page, scan);
  }
};
auto fields(As<TicketsOf> auto& x) { return std::tie(x.owner, x.page); }

struct TicketHistory {
  static constexpr QueryId id = 3;
  using Item = HistoryEntry<Ticket>;
  TicketId ticket;
  Piece piece;

  ListPlan plan(const ListReaders& node) const {
    return history_plan(node.runtime(), ticket.slot(), piece);
  }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    return history_page<Ticket>(node.runtime(), ticket, piece, scan);
  }
};
auto fields(As<TicketHistory> auto& x) { return std::tie(x.ticket, x.piece); }

struct OrdersOf {
  static constexpr QueryId id = 4;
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
auto fields(As<OrdersOf> auto& x) { return std::tie(x.buyer, x.page, x.since); }

struct OrderHistory {
  static constexpr QueryId id = 5;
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
auto fields(As<OrderHistory> auto& x) { return std::tie(x.order, x.piece, x.since); }

struct UnsettledOrders {
  static constexpr QueryId id = 6;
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
auto fields(As<UnsettledOrders> auto& x) { return std::tie(x.page, x.now); }

struct SalesOf {
  static constexpr QueryId id = 7;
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
auto fields(As<SalesOf> auto& x) { return std::tie(x.seller, x.page); }

struct AllOrders {
  static constexpr QueryId id = 8;
  using Item = OrderRow;
  PageRequest page;

  ListPlan plan(const ListReaders& node) const {
    return paged(node.queue_for(page), page, keys_descending);
  }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    return list_all_orders(node.journal(), page, scan);
  }
};
auto fields(As<AllOrders> auto& x) { return std::tie(x.page); }

struct OrderByReference {
  static constexpr QueryId id = 9;
  using Item = OrderRow;
  std::string reference;
  TimeMs deadline = 0;  // by the local clock, so it is not sent

  ListPlan plan(const ListReaders& node) const {
    ListPlan result{node.runtime().readers, {}, 1, keys_descending};
    result.start_by = deadline;
    return result;
  }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    return find_order_by_reference(node.journal(), reference, scan);
  }
};
auto fields(As<OrderByReference> auto& x) { return std::tie(x.reference); }

struct Tokens {
  static constexpr QueryId id = 10;
  using Item = TokenRow;
  PageRequest page;

  ListPlan plan(const ListReaders& node) const { return paged(node.runtime().lists, page); }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    return list_tokens(node.journal(), page, scan);
  }
};
auto fields(As<Tokens> auto& x) { return std::tie(x.page); }

struct Subscriptions {
  static constexpr QueryId id = 11;
  using Item = SubscriptionRow;
  std::optional<std::string> service;
  Places ends;  // of all shards; may be empty for a local read

  ListPlan plan(const ListReaders& node) const { return {node.runtime().lists, "subscriptions"}; }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    auto rows = list_subscriptions(node.journal(), service, scan, ends);
    if (!rows) return tl::unexpected(std::move(rows.error()));
    return Page<Item>{*std::move(rows), {}};
  }
};
auto fields(As<Subscriptions> auto& x) { return std::tie(x.service, x.ends); }

struct LogEnds {
  static constexpr QueryId id = 12;
  using Item = Place;

  ListPlan plan(const ListReaders& node) const { return {node.runtime().lists, "subscriptions"}; }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    return Page<Item>{ends_of(node.journal(), scan), {}};
  }
};
auto fields(As<LogEnds> auto&) { return std::tie(); }

}  // namespace
}  // namespace shop_query

ShopLists::ShopLists(RemoteQueries& queries, const ListReaders& readers)
    : queries_(queries), readers_(readers) {
  define_list<shop_query::ForSale>(queries, readers);
  define_list<shop_query::TicketsOf>(queries, readers);
  define_list<shop_query::TicketHistory>(queries, readers);
  define_list<shop_query::OrdersOf>(queries, readers);
  define_list<shop_query::OrderHistory>(queries, readers);
  define_list<shop_query::UnsettledOrders>(queries, readers);
  define_list<shop_query::SalesOf>(queries, readers);
  define_list<shop_query::AllOrders>(queries, readers);
  define_list<shop_query::OrderByReference>(queries, readers);
  define_list<shop_query::Tokens>(queries, readers);
  define_list<shop_query::Subscriptions>(queries, readers);
  define_list<shop_query::LogEnds>(queries, readers);
}

void ShopLists::tickets_for_sale(TicketSearch search, Callback<Page<TicketRow>> done) const {
  run_list(queries_, readers_, shop_query::ForSale{std::move(search)}, std::move(done));
}

void ShopLists::tickets_of(UserId owner, PageRequest page, Callback<Page<TicketRow>> done) const {
  run_list(queries_, readers_, shop_query::TicketsOf{std::move(owner), std::move(page)},
           std::move(done));
}

void ShopLists::history(TicketId id, Piece piece,
                        Callback<std::vector<HistoryEntry<Ticket>>> done) const {
  run_list(queries_, readers_, shop_query::TicketHistory{id, std::move(piece)},
           shop_query::rows_only(std::move(done)));
}

void ShopLists::orders_of(UserId buyer, PageRequest page, TimeMs since,
                          Callback<Page<TicketChecked<OrderRow>>> done) const {
  run_list(queries_, readers_, shop_query::OrdersOf{std::move(buyer), std::move(page), since},
           std::move(done));
}

void ShopLists::history(OrderId id, Piece piece, TimeMs since,
                        Callback<Page<TicketChecked<HistoryEntry<Order>>>> done) const {
  run_list(queries_, readers_, shop_query::OrderHistory{id, std::move(piece), since},
           std::move(done));
}

void ShopLists::unsettled(PageRequest page, Callback<Page<UnsettledRow>> done) const {
  run_list(queries_, readers_,
           shop_query::UnsettledOrders{std::move(page), readers_.runtime().clock.now_ms()},
           std::move(done));
}

void ShopLists::sales_of(UserId seller, PageRequest page, Callback<Page<OrderRow>> done) const {
  run_list(queries_, readers_, shop_query::SalesOf{std::move(seller), std::move(page)},
           std::move(done));
}

void ShopLists::all_orders(PageRequest page, Callback<Page<OrderRow>> done) const {
  run_list(queries_, readers_, shop_query::AllOrders{std::move(page)}, std::move(done));
}

void ShopLists::order_by_reference(std::string reference, TimeMs deadline,
                                   Callback<Page<OrderRow>> done) const {
  run_list(queries_, readers_, shop_query::OrderByReference{std::move(reference), deadline},
           std::move(done));
}

void ShopLists::tokens(PageRequest page, Callback<Page<TokenRow>> done) const {
  run_list(queries_, readers_, shop_query::Tokens{std::move(page)}, std::move(done));
}

void ShopLists::end_of_log(Callback<Places> done) const {
  run_list(queries_, readers_, shop_query::LogEnds{}, shop_query::rows_only(std::move(done)));
}

// A subscription's backlog spans all shards, including those that its replica does not hold.
void ShopLists::subscriptions(std::optional<std::string> service,
                              Callback<std::vector<SubscriptionRow>> done) const {
  auto list = [this, service = std::move(service), done = std::move(done)](Answered<Places> ends) {
    if (!ends) return done(tl::unexpected(std::move(ends.error())));
    run_list(queries_, readers_, shop_query::Subscriptions{service, *std::move(ends)},
             shop_query::rows_only(done));
  };
  if (!readers_.runtime().forwarding) return list(Places{});
  end_of_log(std::move(list));
}

}  // namespace usher
