#include "actors/market/events/delivery/subscription_lists.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/events/subscription_log.hpp"
#include "actors/market/events/subscription_rows.hpp"
#include "actors/runtime/projections/feed_places.hpp"
#include "actors/runtime/projections/view_page.hpp"
#include "base/bytes.hpp"

namespace usher {

Places ends_of(const Journal& journal, const ShardScan& scan) {
  Places ends;
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard) {
    if (!scan.covers(shard)) continue;
    ends.push_back(2 * journal.shard_end(shard));
    if (scan.is_partial()) scan.add_entry(ByteWriter{}.u16(shard).view());
  }
  return ends;
}

Answered<Subscription::Start> start_at(const Journal& journal, const BeginAt& begin) {
  if (!begin.after || *begin.after == 0) return Subscription::Start{begin.from, {}};
  if (!journal.has_feed()) return std::unexpected(Refusal{Rejection::not_found, 0, {}});
  const auto found = journal.read_feed(*begin.after - 1, 1);
  if (!found) return failed_with(Failure::unavailable);
  if (found->empty() || (begin.mark && *begin.mark != feed_entry(found->front()).mark))
    return std::unexpected(Refusal{Rejection::not_found, 0, {}});
  // The feed is in the order in which this node has heard of things: not in that of time, if it was
  // ever one of several.
  const auto read = places_behind(journal, *begin.after);
  if (!read) return failed_with(Failure::unavailable);
  Places places;
  for (const Offset offset : *read) places.push_back(2 * offset);
  if (!begin.is_second) --places[found->front().record.shard];  // its second event, if it shows one
  return Subscription::Start{begin.from, std::move(places)};
}

Answered<std::vector<SubscriptionRow>> list_subscriptions(const Journal& journal,
                                                          const std::optional<std::string>& service,
                                                          const ShardScan& scan, Places ends) {
  RowQuery query;
  query.view = static_cast<std::uint8_t>(View::subscriptions);
  if (service) query.prefix = service_prefix(*service);
  std::vector<SubscriptionRow> rows;
  const auto read = read_page_of<Subscription>(
      journal, query, [] { return false; },
      [&](const Row& stored, RowState<Subscription>&& found) {
        rows.push_back({std::move(found.key), std::move(found.state), found.version});
        scan.add_entry(stored.key);
      },
      scan);
  if (!scan.is_partial() && ends.empty()) ends = ends_of(journal);
  if (!read || ends.size() != journal.shard_count()) return failed_with(Failure::unavailable);
  for (auto& row : rows) {
    const auto last = read_position(journal, row.id);
    if (!last) return failed_with(Failure::unavailable);
    const auto position = position_of(row.state, *last, journal.shard_count());
    row.unsettled = position.unsettled.size();
    row.oldest_at = position.oldest_at;
    for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard) {
      const Offset end = ends[shard] / 2;
      row.behind += end - std::min(end, (position.marks[shard] + 1) / 2);
    }
  }
  return rows;
}

Answered<Page<TokenRow>> list_tokens(const Journal& journal, const PageRequest& request,
                                     const ShardScan& scan) {
  RowQuery query;
  query.view = static_cast<std::uint8_t>(View::service_tokens);
  return read_view_page<ServiceToken, TokenRow>(journal, std::move(query), request, scan);
}

}  // namespace usher
