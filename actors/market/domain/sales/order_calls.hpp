// The calls to the gateway that follow from an order's state.
#pragma once

#include <vector>

#include "actors/market/domain/sales/order.hpp"

namespace usher {

// The first try of each write that the events make due.
void add_new_writes(const Order::State& before, const Order::State& after, TimeMs now,
                    std::vector<Order::Effect>& out);
// A reversal may be executed without an answer, and then cease to be due, as after an appeal.
[[nodiscard]] std::vector<Order::Event> doubt_dropped_reversals(const Order::State& before,
                                                                const Order::State& after,
                                                                TimeMs now);
// A write that moves money may have been executed, so its retry starts with a read.
void add_retries(const Order::State& order, TimeMs now, std::vector<Order::Effect>& out);

}  // namespace usher
