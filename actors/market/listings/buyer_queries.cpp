#include "actors/market/listings/buyer_queries.hpp"

#include <utility>

#include "actors/market/core/event_codec.hpp"
#include "actors/market/core/shared_fields.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/listings/listings.hpp"
#include "actors/runtime/queries/query_codec.hpp"
#include "actors/runtime/queries/remote_queries.hpp"

namespace usher {
namespace buyer_query {
namespace {

// The ids and fields below are part of the peer protocol: never reuse an id.

struct LiveOrder {
  std::uint64_t buyer = 0;  // index in the request
  OrderId order;
};
auto fields(As<LiveOrder> auto& x) { return std::tie(x.buyer, x.order); }

struct LiveOrders {
  static constexpr QueryId id = 0x1000;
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
auto fields(As<LiveOrders> auto& x) { return std::tie(x.buyers, x.lag_ms_max); }

struct StoredAccount {
  Version version = 0;  // 0: there is none
  std::string state;
};
auto fields(As<StoredAccount> auto& x) { return std::tie(x.version, x.state); }

struct RecentAccount {
  static constexpr QueryId id = 0x1001;
  std::string stream;
  DurationMs lag_ms_max = 0;

  std::optional<std::string> read(const Runtime& runtime, const ShardSet& shards,
                                  Reach reach) const {
    const auto key = key_of<Account>(stream);
    if (!key || shards.front() != runtime.shards.shard_of(slot_of(*key))) return std::nullopt;
    const auto account = stored_aggregate<Account>(runtime.journal, shards.front(), *key, reach);
    if (!account) return std::nullopt;
    if (!account->state) return query_bytes(StoredAccount{});
    return query_bytes(StoredAccount{account->version, encode_state(*account->state)});
  }
};
auto fields(As<RecentAccount> auto& x) { return std::tie(x.stream, x.lag_ms_max); }

struct EndedOrders {
  static constexpr QueryId id = 0x1002;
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
auto fields(As<EndedOrders> auto& x) { return std::tie(x.buyer, x.orders); }

template <class Q>
void define_recent(RemoteQueries& queries) {
  queries.define(Q::id, [&queries](std::string_view bytes) -> std::optional<RemoteQueries::Task> {
    auto parsed = read_all<Q>(bytes);
    if (!parsed) return std::nullopt;
    const auto query = std::make_shared<const Q>(*std::move(parsed));
    const Runtime& runtime = queries.runtime();
    RemoteQueries::Task task{runtime.readers, {}, {}, !queries.door().may_peek(query->lag_ms_max)};
    task.peek = [&runtime, query](const ShardSet& shards) {
      return query->read(runtime, shards, Reach::memory);
    };
    task.read = [&runtime, query](const ShardSet& shards) -> Answered<std::string> {
      auto result = query->read(runtime, shards, Reach::disk);
      if (!result) return failed_with(Failure::unavailable);
      return *std::move(result);
    };
    return task;
  });
}

}  // namespace
}  // namespace buyer_query

void define_buyer_queries(RemoteQueries& queries) {
  buyer_query::define_recent<buyer_query::LiveOrders>(queries);
  buyer_query::define_recent<buyer_query::RecentAccount>(queries);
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

void find_live_orders(RemoteQueries& queries, const std::vector<UserId>& buyers,
                      DurationMs lag_ms_max, Callback<std::vector<std::vector<OrderId>>> done) {
  using buyer_query::LiveOrder, buyer_query::LiveOrders;
  auto by_buyer = [count = buyers.size(),
                   done = std::move(done)](const Answered<std::vector<LiveOrder>>& found) {
    if (!found) return done(tl::unexpected(found.error()));
    std::vector<std::vector<OrderId>> orders(count);
    for (const LiveOrder& each : *found) {
      if (each.buyer >= count) return done(failed_with(Failure::unavailable));
      orders[each.buyer].push_back(each.order);
    }
    done(std::move(orders));
  };
  queries.gather(
      {LiveOrders::id, queries.all_shards(), query_bytes(LiveOrders{buyers, lag_ms_max})},
      concatenating<LiveOrder>(std::move(by_buyer)));
}

void find_ended_orders(RemoteQueries& queries, const UserId& buyer,
                       const std::vector<OrderId>& orders, Callback<std::vector<OrderId>> done) {
  using buyer_query::EndedOrders;
  ShardSet shards;
  for (const OrderId& order : orders)
    add_shard(shards, queries.runtime().shards.shard_of(order.slot()));
  queries.gather({EndedOrders::id, std::move(shards), query_bytes(EndedOrders{buyer, orders})},
                 concatenating(std::move(done)));
}

// Asks the leader's replica, so that the check depends on no node that get() would not need.
void get_recent_account(RemoteQueries& queries, Email id, DurationMs lag_ms_max, TimeMs deadline,
                        Callback<Seen<Account>> done) {
  using buyer_query::RecentAccount;
  Door& door = queries.door();
  const ShardNumber shard = queries.runtime().shards.shard_of(slot_of(id));
  const NodeNumber leader = queries.runtime().leaders[shard];
  if (queries.holds(shard) || leader == 0)
    return door.get_recent<Account>(std::move(id), lag_ms_max, deadline, std::move(done));
  const QueryRequest request{
      RecentAccount::id, {shard}, query_bytes(RecentAccount{stream_of(id), lag_ms_max})};
  queries.ask_node(leader, request,
                   [&door, id = std::move(id), deadline,
                    done = std::move(done)](const Answered<std::string>& bytes) {
                     auto stored = read_all<buyer_query::StoredAccount>(bytes.value_or(""));
                     if (!stored) return door.get<Account>(id, deadline, done);
                     if (stored->version == 0)
                       return done(tl::unexpected(Refusal{Rejection::not_found, 0, {}}));
                     done(seen_in<Account>(Told{stored->version, std::move(stored->state)}));
                   });
}

}  // namespace usher
