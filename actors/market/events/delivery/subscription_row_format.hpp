// How a row of the list of subscriptions travels between nodes.
#pragma once

#include "actors/market/core/list_query.hpp"
#include "actors/market/events/delivery/subscription_door.hpp"

namespace usher {

inline void put(ByteWriter& out, const SubscriptionRow& row) {
  put_aggregate_row(out, row);
  out.i64(row.oldest_at).varint(row.unsettled).varint(row.behind);
}
inline void get(ByteReader& in, SubscriptionRow& row) {
  get_aggregate_row<Subscription>(in, row);
  row.oldest_at = in.i64();
  row.unsettled = in.varint();
  row.behind = in.varint();
}

}  // namespace usher
