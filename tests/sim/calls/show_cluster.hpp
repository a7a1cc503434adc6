// Three simulated nodes with one show on sale in each shard.
#pragma once

#include <algorithm>
#include <vector>

#include "actors/market/sales/checkout.hpp"
#include "actors/market/shows/show_service.hpp"
#include "tests/sim/payments/shop_cluster.hpp"

namespace usher::sim {

struct ShowCluster : ShopCluster {
  static constexpr DurationMs step_ms = 5'000, hold_ms = 900'000;

  explicit ShowCluster(Seed seed = 1) : ShopCluster(seed, 3) {}

  void open(std::uint64_t capacity = 100) {
    start_all();
    pass(3'000);
    Show::Create create{the_seller, {}, {{"Floor", Money{2'000}, capacity, ""}}};
    create.details.title = create.details.venue = "Concert";
    create.details.time_zone = "UTC";
    create.details.starts_at = market().now() + 1'000 * hold_ms;
    for (ShardNumber shard = 0; shard < options.shard_count; ++shard) {
      const Slot slot = ShardMap{options.shard_count}.first_slot_of(shard);
      const ShowId id =
          shows.emplace_back(aligned_show_id(market().ids.new_order_id(slot).bytes()));
      change(id, create);
      change(id, Show::MoveTo{the_seller, Show::Stage::published});
    }
  }
  void change(const ShowId& id, const Show::Command& command) {
    const auto changed = await(market().shows.ask(id, command, {deadline(), {}}));
    INVARIANT(changed.has_value());
  }

  [[nodiscard]] Member& leader_of(Slot slot) const {
    const auto leader = std::ranges::find_if(members, [slot](const auto& each) {
      return each->node &&
             each->node->runtime().epochs[each->node->runtime().shards.shard_of(slot)] != 0;
    });
    INVARIANT(leader != members.end());
    return **leader;
  }
  [[nodiscard]] Member& next_to(const Member& member) const {
    return *members[member.number % members.size()];
  }
  [[nodiscard]] std::uint64_t total(std::atomic<std::uint64_t> Gauges::* counter) const {
    std::uint64_t sum = 0;
    for (const auto& each : members)
      if (each->node) sum += each->node->gauges().*counter;
    return sum;
  }

  static Invocation at(const Member& member, const UserId& user = the_buyer) {
    return {member.node->market(), user, step_ms};
  }
  static Task<PlacedOrder> order(const Invocation& call, const ShowId& show, std::uint64_t places,
                                 std::optional<OnceKey> key = {}) {
    return place_order(call, {{show, {{"Floor", places}}}, hold_ms, {key, call.deadline()}});
  }
  static Task<PaymentResult> pay(const Invocation& call, const OrderId& id,
                                 std::optional<OnceKey> key = {}) {
    return pay_once(
        call, {id, call.market.ids.new_payment_id(id.slot()), "pm_visa", "address", step_ms}, key);
  }

  std::vector<ShowId> shows;  // by shard
};

}  // namespace usher::sim
