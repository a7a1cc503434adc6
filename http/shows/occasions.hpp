// Reads the dates and venues that a response shows beside its orders or tickets.
#pragma once

#include <algorithm>
#include <utility>
#include <vector>

#include "actors/market/shows/show_summary.hpp"
#include "http/core/context.hpp"

namespace usher::http {

inline RouteTask<Occasions> read_occasions(Context& context,
                                           std::vector<std::optional<ShowId>> wanted) {
  std::vector<ShowId> ids;
  for (const auto& id : wanted)
    if (id) ids.push_back(*id);
  if (ids.empty()) co_return Occasions{};
  auto shows = co_await attempt(occasions_of(context.call_by({}), std::move(ids)));
  co_return std::move(shows).value_or(Occasions{});
}

inline RouteTask<Occasions> occasions_for(Context& context, const Order::State& order) {
  return read_occasions(context, {order.show_id()});
}

inline RouteTask<Occasions> occasions_for(Context& context, const std::vector<OrderRow>& orders) {
  std::vector<std::optional<ShowId>> ids(orders.size());
  std::transform(orders.begin(), orders.end(), ids.begin(),
                 [](const OrderRow& row) { return row.state.show_id(); });
  return read_occasions(context, std::move(ids));
}

inline RouteTask<Occasions> occasions_for(Context& context, const std::vector<TicketRow>& tickets) {
  std::vector<std::optional<ShowId>> ids(tickets.size());
  std::transform(tickets.begin(), tickets.end(), ids.begin(),
                 [](const TicketRow& row) { return row.state.listing.show; });
  return read_occasions(context, std::move(ids));
}

}  // namespace usher::http
