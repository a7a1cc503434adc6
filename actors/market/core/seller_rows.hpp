// A seller's documents and box office movements by time, and the orders that need a document.
#pragma once

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"

namespace usher {

// An order's sale at the box office is its movement 0, and its refunds follow. From this index on,
// each of its payments has two: a receipt that could not pay the order, and the paying back of it.
inline constexpr std::size_t first_unapplied_movement = 1'000;

// For an order of a show that is paid, or is to be paid later.
void add_seller_rows(const OrderId& id, const Order::State& order, std::vector<ViewRow>& rows);
// The prefix of the order with this document in View::orders_by_reference.
[[nodiscard]] std::string document_prefix(const UserId& seller, const std::string& number);

// One page of a seller's rows in a period, oldest first. `make` gets an order and a row's index.
template <class Item, class Make>
Answered<Page<Item>> read_period(const Journal& journal, View view, const SellerPeriod& period,
                                 const PageRequest& request, const ShardScan& scan, Make make) {
  const std::string prefix = owner_prefix(period.seller);
  RowQuery query{static_cast<std::uint8_t>(view), prefix,
                 ByteWriter{}.raw(prefix).sorted_i64(period.from).take()};
  if (request.after) query.after = std::max(query.after, from_hex(*request.after));
  const std::string end = ByteWriter{}.raw(prefix).sorted_i64(period.until).take();
  Page<Item> page;
  bool is_past = false;
  const auto take = [&](const Row& row, const RowState<Order>& found) {
    is_past = row.key >= end;
    if (is_past) return;
    ByteReader index{std::string_view{row.key}.substr(row.key.size() - 2)};
    page.rows.push_back(make(found.key, found.state, std::size_t{index.u16()}));
    scan.add_entry(row.key);
  };
  const auto last = read_page_of<Order>(
      journal, query, [&] { return is_past || page.rows.size() >= request.limit; }, take, scan);
  if (!last) return failed_with(Failure::unavailable);
  if (*last && !is_past) page.next = to_hex(**last);
  return page;
}

}  // namespace usher
