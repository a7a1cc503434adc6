#include "actors/market/audience/order_table.hpp"

#include <algorithm>
#include <iterator>
#include <limits>
#include <utility>
#include <vector>

#include "actors/market/audience/order_streams.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/money_rows.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/sales/sales.hpp"
#include "actors/runtime/projections/stored_state.hpp"
#include "actors/runtime/shard_map.hpp"
#include "base/bytes.hpp"
#include "base/hex.hpp"

namespace usher {
namespace order_table {
namespace {

// An ID is drawn shortly before its order is placed, and perhaps by another node's clock.
constexpr DurationMs id_time_error_ms = 60'000;

// The smallest index that has every order which a filter can accept.
enum class Index : std::uint8_t { disputes, of_show, of_seller, all };

Index index_for(const OrderFilter& filter) {
  if (filter.standing == OrderStanding::disputed) return Index::disputes;
  if (filter.show) return Index::of_show;
  return filter.seller.text.empty() ? Index::all : Index::of_seller;
}

// The cursor that skips the orders which are too new.
std::optional<std::string> first_cursor(Index index, const OrderFilter& filter) {
  if (index == Index::disputes || filter.until == std::numeric_limits<TimeMs>::max()) return {};
  if (index == Index::of_seller)
    return to_hex(ByteWriter{}.raw(owner_prefix(filter.seller)).sorted_i64(filter.until).view());
  constexpr TimeMs id_time_max = TimeMs{std::numeric_limits<std::uint32_t>::max()} * 1000;
  const TimeMs latest = std::clamp<TimeMs>(filter.until + id_time_error_ms, 0, id_time_max);
  return (filter.show ? filter.show->hex() : "") + OrderId::mint(latest, 0, 0).hex();
}

Answered<Page<OrderRow>> read_index(const Journal& journal, Index index, const OrderFilter& filter,
                                    const PageRequest& request, const ShardScan& scan) {
  if (index == Index::disputes)
    return read_orders(journal, View::money_lists, money_prefix(MoneyList::disputes, {}), request,
                       scan);
  if (filter.show)
    return read_orders(journal, View::orders_by_show, raw_key(*filter.show), request, scan);
  if (index == Index::all) return list_orders_by_id(journal, request, scan);
  return list_sales_of(journal, filter.seller, request, scan);
}

// Whether all orders behind this one in the index are too old.
bool is_past(const Journal& journal, Index index, const OrderFilter& filter, const OrderRow& last) {
  if (index == Index::disputes || last.state.placed_at + id_time_error_ms >= filter.from)
    return false;
  if (index != Index::of_seller) return true;
  // A standalone ticket's sale is sorted by the time of its listing, which can be much earlier.
  const RowQuery listings{
      static_cast<std::uint8_t>(View::tickets_by_owner), owner_prefix(filter.seller), {}};
  const auto rows = journal.read_rows(listings, 1);
  return rows && rows->empty();
}

}  // namespace
}  // namespace order_table

bool is_sale_of(const Journal& journal, const Order::State& order, const UserId& seller) {
  if (order.show && order.show->seller == seller) return true;
  if (const UserId* payee = order.payee()) return *payee == seller;
  const ShardNumber shard = ShardMap{journal.shard_count()}.shard_of(order.ticket.id.slot());
  const auto ticket = stored_aggregate<Ticket>(journal, shard, order.ticket.id);
  return ticket && ticket->state && ticket->state->listing.owner == seller;
}

Answered<Page<OrderRow>> read_order_table(const Journal& journal, const OrderFilter& filter,
                                          const PageRequest& request, const ShardScan& scan) {
  using order_table::Index;
  const Index index = order_table::index_for(filter);
  PageRequest examined = request;
  if (filter.standing || filter.channel || index == Index::all)
    examined.limit = std::max(request.limit, table_examined_max);
  if (!examined.after) examined.after = order_table::first_cursor(index, filter);

  ShardSet shards;
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard)
    if (scan.covers(shard)) shards.push_back(shard);
  std::vector<ShardScan::Entry> entries;
  auto read = order_table::read_index(journal, index, filter, examined, {shards, entries});
  if (!read) return read;

  Page<OrderRow> page{{}, read->next};
  if (!read->rows.empty() && order_table::is_past(journal, index, filter, read->rows.back()))
    page.next.reset();
  const auto is_wanted = [&](const OrderRow& row) {
    const bool may_be_foreign = index == Index::disputes && !filter.seller.text.empty();
    return filter.accepts(row.state) &&
           (!may_be_foreign || is_sale_of(journal, row.state, filter.seller));
  };
  auto row = std::make_move_iterator(read->rows.begin());
  std::size_t taken = 0;
  for (const ShardScan::Entry& entry : entries) {
    const std::size_t before = page.rows.size();
    const auto first = std::exchange(row, row + static_cast<std::ptrdiff_t>(entry.rows));
    std::copy_if(first, row, std::back_inserter(page.rows), is_wanted);
    if (page.rows.size() == before) continue;
    scan.add_entry(entry.key, page.rows.size() - before);
    if (++taken < request.limit || &entry == &entries.back()) continue;
    page.next = to_hex(entry.key);
    break;
  }
  return page;
}

}  // namespace usher
