// Reads what the operator's page and the metrics say about the whole ledger. It writes nothing,
// except that it opens the treasury of a restored shop.
#pragma once

#include <cstddef>
#include <functional>

#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"
#include "http/ledger/ledger_view.hpp"

namespace usher::http {

// The most orders that are read from one list, and the most unopened ones that are counted.
inline constexpr std::size_t surveyed_orders_max = 10'000;

// Visits the orders of a list until `visit` returns false. Answers false if it reached the limit
// first.
Task<bool> visit_money_list(Invocation call, MoneyList list,
                            std::function<bool(const Order::State&)> visit,
                            std::size_t orders_max = surveyed_orders_max);

// Without a zone, its months are in UTC.
Task<LedgerOverview> read_overview(Invocation call, bool was_restored, std::string zone = {});

}  // namespace usher::http
