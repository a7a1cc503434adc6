#include "actors/market/audience/order_streams.hpp"

#include <map>
#include <memory>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/runtime/projections/stored_state.hpp"
#include "base/hex.hpp"
#include "persistence/key_layout.hpp"

namespace usher {
namespace order_streams {
namespace {

// The IDs of one shard's orders, in descending order.
class NewestOrders {
 public:
  // With `before`, only the IDs whose bytes are lower.
  NewestOrders(const Moment& moment, ShardNumber shard, const std::optional<std::string>& before) {
    std::string prefix = keys::stream_prefix(shard, stream_of(OrderId{}));
    prefix.resize(prefix.size() - OrderId::size);
    KeyRange range = keys::all_with(prefix, Direction::descending);
    if (before) range.upper = prefix + *before;
    cursor_ = moment.scan(Family::streams, std::move(range));
  }

  // Gives nullopt at the end, and after a failure.
  std::optional<OrderId> next() {
    for (; cursor_->valid(); cursor_->next()) {
      const auto key = keys::read_stream_key(cursor_->key());
      const auto id = key ? key_of<Order>(key->stream) : std::nullopt;
      is_damaged_ = !id;
      if (is_damaged_) break;
      if (id != last_) return last_ = id;
    }
    return std::nullopt;
  }
  [[nodiscard]] bool has_failed() const { return is_damaged_ || cursor_->error().has_value(); }

 private:
  std::unique_ptr<Cursor> cursor_;
  std::optional<OrderId> last_;
  bool is_damaged_ = false;
};

}  // namespace
}  // namespace order_streams

Answered<Page<OrderRow>> list_orders_by_id(const Journal& journal, const PageRequest& request,
                                           const ShardScan& scan) {
  const auto before = request.after ? from_hex(*request.after) : std::nullopt;
  if (request.after && !before) return Page<OrderRow>{};
  const auto moment = journal.store().moment();
  std::map<ShardNumber, order_streams::NewestOrders> shards;
  std::map<OrderId, ShardNumber, std::greater<>> heads;  // the next order of each shard
  const auto advance = [&](ShardNumber shard) {
    auto& orders = shards.try_emplace(shard, *moment, shard, before).first->second;
    if (const auto id = orders.next()) heads.emplace(*id, shard);
    return !orders.has_failed();
  };
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard)
    if (scan.covers(shard) && !advance(shard)) return failed_with(Failure::unavailable);

  Page<OrderRow> page;
  while (!heads.empty() && page.rows.size() < request.limit) {
    const auto head = heads.extract(heads.begin());
    auto order = stored_aggregate<Order>(journal, head.mapped(), head.key());
    if (!order || !order->state || !advance(head.mapped()))
      return failed_with(Failure::unavailable);
    page.rows.push_back({head.key(), order->version, *std::move(order->state)});
    scan.add_entry(raw_key(head.key()));
  }
  if (!heads.empty()) page.next = page.rows.back().id.hex();
  return page;
}

Answered<std::set<OrderId>> orders_numbered(const Journal& journal, ShardNumber shard,
                                            OrderNumber number) {
  constexpr TimeMs period_s = OrderNumber::period_s;
  const auto moment = journal.store().moment();
  std::set<OrderId> found;
  std::optional<std::string> before;
  while (true) {
    order_streams::NewestOrders orders{*moment, shard, before};
    auto id = orders.next();
    for (; id && OrderNumber::of(*id).second == number.second; id = orders.next())
      if (OrderNumber::of(*id) == number) found.insert(*id);
    if (orders.has_failed()) return failed_with(Failure::unavailable);
    if (!id) return found;
    // Skip to the latest earlier second that has the number's digits.
    const TimeMs reached = id->made_at() / 1000;
    const TimeMs second = reached - (reached + period_s - number.second) % period_s;
    if (second < 0) return found;
    before = ByteWriter{}.u32(static_cast<std::uint32_t>(second + 1)).take();
  }
}

}  // namespace usher
