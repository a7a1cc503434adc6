#include "actors/market/tickets/buyer_queries.hpp"

#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/tickets/listings.hpp"
#include "actors/runtime/codec/members.hpp"
#include "actors/runtime/queries/query_codec.hpp"
#include "actors/runtime/queries/remote_queries.hpp"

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
    std::vector<OrderId> here;
    for (const OrderId& order : orders)
      if (has_shard(shards, runtime.shards.shard_of(order.slot()))) here.push_back(order);
    const auto ended = ended_among(runtime.journal, here);
    if (!ended) return failed_with(Failure::unavailable);
    return query_bytes(*ended);
  }
};

}  // namespace
}  // namespace buyer_query

void define_buyer_queries(RemoteQueries& queries) {
  define_recent<buyer_query::LiveOrders>(queries);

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

}  // namespace usher
