// The views of orders for shows and of waiting lists.
#pragma once

#include <string>

#include "actors/market/domain/ids.hpp"
#include "actors/runtime/model/vocabulary.hpp"

namespace usher {

inline constexpr View orders_by_show{50};   // show id, order id; paid orders only
inline constexpr View orders_by_payee{51};  // payee, placed_at, order id; paid orders that name one
inline constexpr View waiters_by_show{52};  // show id, waiter id; except those who left

template <class Tag>
std::string raw_key(const Id<Tag>& id) {
  return {id.bytes().begin(), id.bytes().end()};
}

}  // namespace usher
