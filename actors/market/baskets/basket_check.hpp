// P12, for `usher verify`. A basket and its parts lie in different shards, so this keeps what it
// needs of each, and compares two as soon as it has seen both. Pure.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "actors/market/domain/sales/order.hpp"
#include "actors/runtime/projections/replay.hpp"

namespace usher {

class BasketCheck {
 public:
  void see(const OrderId& id, const Order::State& order, const ReplayReport& report);
  // Call it after the last shard: what is paid or committed, and has no counterpart in a held
  // shard.
  [[nodiscard]] std::vector<std::string> missing_orders(ShardNumber shard_count,
                                                        const ShardSet& held) const;

 private:
  // What one side knows of a part.
  struct Side {
    bool is_basket = false;
    bool is_committed = false;
    bool is_prepared = false;
    Money amount;
    Money returned;          // to the source of the value
    bool is_sender = false;  // of `returned`, and so ahead of the other side
  };
  using Link = std::pair<OrderId, OrderId>;  // basket, part

  void add(const Link& link, const Side& side, const ReplayReport& report);

  std::map<Link, Side> unmatched_;
};

}  // namespace usher
