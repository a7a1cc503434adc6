#include "actors/market/tickets/buyer_queries.hpp"

#include <algorithm>
#include <limits>
#include <string>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/domain/shows/waiter.hpp"
#include "actors/market/tickets/listings.hpp"
#include "actors/runtime/codec/members.hpp"
#include "actors/runtime/queries/query_codec.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/tasks/task_group.hpp"
#include "persistence/journal/record_codec.hpp"

namespace usher {
namespace buyer_query {
namespace {

struct LiveOrder {
  std::uint64_t buyer = 0;  // index in the request
  OrderId order;
};

struct LiveOrders {
  static constexpr QueryId id = QueryNumber::live_orders;
  std::vector<UserId> buyers;
  DurationMs lag_ms_max = 0;

  std::optional<std::string> read(const Runtime& runtime, const ShardSet& shards,
                                  Reach reach) const {
    std::vector<LiveOrder> found;
    for (std::size_t i = 0; i < buyers.size(); ++i) {
      const auto orders = live_orders_of(runtime.journal, buyers[i], reach, &shards);
      if (!orders) return std::nullopt;
      for (const OrderId& order : *orders) found.push_back({i, order});
    }
    return query_bytes(found);
  }
};

struct EndedOrders {
  static constexpr QueryId id = QueryNumber::ended_orders;
  UserId buyer;
  std::vector<OrderId> orders;

  Answered<std::string> read(const Runtime& runtime, const ShardSet& shards) const {
    std::vector<OrderId> ended;
    for (const OrderId& order : orders) {
      const ShardNumber shard = runtime.shards.shard_of(order.slot());
      if (!has_shard(shards, shard)) continue;
      const auto stored = stored_aggregate<Order>(runtime.journal, shard, order);
      if (!stored) return failed_with(Failure::unavailable);
      if (stored->state && stored->state->has_ended()) ended.push_back(order);
    }
    return query_bytes(ended);
  }
};

struct Waiters {
  static constexpr QueryId id = QueryNumber::waiters;
  static constexpr std::size_t page_rows = 5'000;
  using Item = AggregateRow<Waiter>;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const { return paged(runtime.lists, page); }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const RowQuery query{static_cast<std::uint8_t>(View::waiters_by_buyer), {}, {}};
    return read_view_page<Waiter, Item>(runtime.journal, query, page, scan);
  }
};

// Goes back through one shard's journal.
struct UnpaidOrders {
  static constexpr QueryId id = QueryNumber::unpaid_orders;
  static constexpr Offset page_records = 10'000;
  // Each page waits for its turn among the readers' clients. Until all are read, those include
  // every buyer, so one shard after another would take seconds when a sale opens.
  static constexpr std::uint64_t shards_at_once = 8;
  static constexpr Offset records_at_once = 100;  // a record can be as large as a picture
  struct Item {
    std::vector<CountedHold> holds;
    Offset next = 0;  // the `before` of the next page; 0: there is none
  };
  std::uint64_t shard = 0;
  TimeMs since = 0;
  Offset before = std::numeric_limits<Offset>::max();

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const {
    return {runtime.lists, "holds " + std::to_string(shard % shards_at_once), 1, keys_ascending,
            static_cast<ShardNumber>(shard)};
  }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const auto number = static_cast<ShardNumber>(shard);
    if (!scan.covers(number)) return failed_with(Failure::unavailable);
    Item found{{}, std::min(before, runtime.journal.shard_end(number))};
    for (Offset read = 0; found.next > 0 && read < page_records; read += records_at_once) {
      const Offset until = found.next;
      Offset offset = found.next = until - std::min(until, records_at_once);
      // Unlike read_shard(), this does not wait for newer records to be written.
      const auto records = runtime.journal.read_bytes(number, offset, until, SIZE_MAX);
      if (!records || records->size() != until - offset) return failed_with(Failure::unavailable);
      for (const std::string& bytes : *records) {
        const auto record = decode_record(bytes, number, offset++);
        if (record && record->time / 1'000 < since)
          found.next = 0;
        else if (!record || !add_order(runtime.journal, *record, found.holds))
          return failed_with(Failure::unavailable);
      }
    }
    scan.add_entry({});
    return Page<Item>{{std::move(found)}, {}};
  }

  // A free order is included, because it counts once its tickets are given back.
  static bool add_order(const Journal& journal, const Record& record,
                        std::vector<CountedHold>& holds) {
    const auto key = record.version == 1 ? key_of<Order>(record.stream) : std::nullopt;
    if (!key) return true;
    const auto stored = stored_aggregate<Order>(journal, record.shard, *key);
    if (!stored || !stored->state) return false;
    const Order::State& order = *stored->state;
    const bool is_complete = order.status == Order::Status::complete;
    if ((is_complete && !order.is_free()) || !order.uses_allowance()) return true;
    const auto count = HoldCount::in(record.shard, 1, order.has_ended() ? 0 : order.places());
    const UserId* pool = is_complete ? nullptr : order.pool();
    if (pool) holds.push_back({HolderKey::of(*pool), count});
    if (!pool || !order.guest) holds.push_back({HolderKey::of(order.buyer), count});
    return true;
  }
};

// Of the first shard, and of every `shards_at_once`th after it.
Task<std::vector<CountedHold>> holds_from(RemoteQueries& queries, std::uint64_t first,
                                          TimeMs since) {
  const Runtime& runtime = queries.runtime();
  std::vector<CountedHold> holds;
  for (auto shard = first; shard < runtime.shards.count(); shard += UnpaidOrders::shards_at_once) {
    for (UnpaidOrders orders{shard, since}; orders.before > 0;) {
      const auto page = co_await read_list(queries, runtime, orders);
      holds.append_range(page.rows.at(0).holds);
      orders.before = page.rows.at(0).next;
    }
  }
  co_return holds;
}

}  // namespace
}  // namespace buyer_query

void define_buyer_queries(RemoteQueries& queries) {
  define_recent<buyer_query::LiveOrders>(queries);
  define_lists<buyer_query::Waiters, buyer_query::UnpaidOrders>(queries, queries.runtime());

  queries.define(
      buyer_query::EndedOrders::id,
      [&runtime = queries.runtime()](std::string_view bytes) -> std::optional<RemoteQueries::Task> {
        const auto query = read_all<buyer_query::EndedOrders>(bytes);
        if (!query) return std::nullopt;
        return RemoteQueries::Task{
            runtime.lists, "buyer " + query->buyer.text,
            [&runtime, query](const ShardSet& shards) { return query->read(runtime, shards); }};
      });
}

void find_live_orders(RemoteQueries& queries, const std::vector<UserId>& buyers, ShardSet shards,
                      DurationMs lag_ms_max, Callback<std::vector<std::vector<OrderId>>> done) {
  using buyer_query::LiveOrder, buyer_query::LiveOrders;
  auto by_buyer = [count = buyers.size(),
                   done = std::move(done)](const Answered<std::vector<LiveOrder>>& found) {
    if (!found) return done(std::unexpected(found.error()));
    std::vector<std::vector<OrderId>> orders(count);
    for (const LiveOrder& each : *found) {
      if (each.buyer >= count) return done(failed_with(Failure::unavailable));
      orders[each.buyer].push_back(each.order);
    }
    done(std::move(orders));
  };
  std::erase_if(shards, [&](ShardNumber shard) { return queries.runtime().is_down(shard); });
  queries.gather({LiveOrders::id, std::move(shards), query_bytes(LiveOrders{buyers, lag_ms_max})},
                 concatenating<LiveOrder>(std::move(by_buyer)));
}

void find_ended_orders(RemoteQueries& queries, const UserId& buyer,
                       const std::vector<OrderId>& orders, Callback<std::vector<OrderId>> done) {
  using buyer_query::EndedOrders;
  ShardSet shards;
  for (const OrderId& order : orders)
    if (!queries.runtime().is_slot_down(order.slot()))
      add_shard(shards, queries.runtime().shards.shard_of(order.slot()));
  queries.gather({EndedOrders::id, std::move(shards), query_bytes(EndedOrders{buyer, orders})},
                 concatenating(std::move(done)));
}

// The wishes come first, so that one which becomes an order meanwhile is not missed.
Task<std::vector<CountedHold>> stored_holds(RemoteQueries& queries, std::vector<Epoch> epochs,
                                            TimeMs since) {
  using buyer_query::Waiters, buyer_query::UnpaidOrders;
  const Runtime& runtime = queries.runtime();
  std::vector<CountedHold> holds;
  const auto add = [&](const CountedHold& hold) {
    if (epochs.at(runtime.shards.shard_of(hold.holder.slot())) != 0) holds.push_back(hold);
  };
  Waiters waiters{{Waiters::page_rows, {}, "holds"}};
  do {
    const auto page = co_await read_list(queries, runtime, waiters);
    for (const Waiters::Item& row : page.rows)
      add({HolderKey::of(row.state.wish.buyer),
           HoldCount::in(runtime.shards.shard_of(row.id.slot()), 1, row.state.wish.quantity)});
    waiters.page.after = page.next;
  } while (waiters.page.after);

  std::vector<Task<std::vector<CountedHold>>> reads;
  reads.reserve(UnpaidOrders::shards_at_once);
  for (std::uint64_t first = 0; first < UnpaidOrders::shards_at_once; ++first)
    reads.push_back(buyer_query::holds_from(queries, first, since));
  const auto found = co_await values_of(std::move(reads));
  for (const std::vector<CountedHold>& each : found) std::ranges::for_each(each, add);
  co_return holds;
}

}  // namespace usher
