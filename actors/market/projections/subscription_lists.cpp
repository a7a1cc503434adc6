#include "actors/market/projections/subscription_lists.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "actors/market/codec/subscription_codec.hpp"
#include "actors/market/projections/subscription_log.hpp"
#include "actors/market/projections/subscription_rows.hpp"
#include "actors/runtime/projections/feed_places.hpp"
#include "actors/runtime/projections/page_of_rows.hpp"
#include "base/hex.hpp"

namespace usher {

Places ends_of(const Journal& journal) {
  Places ends;
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard)
    ends.push_back(2 * journal.shard_end(shard));
  return ends;
}

Answered<Subscription::Start> start_at(const Journal& journal, const BeginAt& begin) {
  if (begin.is_end) return Subscription::Start{begin.from, ends_of(journal)};
  if (!begin.after || *begin.after == 0) return Subscription::Start{begin.from, {}};
  const auto found = journal.read_feed(*begin.after - 1, 1);
  if (!found) return failed_with(Failure::unavailable);
  if (found->empty() || (begin.mark && *begin.mark != feed_entry(found->front()).mark))
    return tl::unexpected(Refusal{Rejection::not_found, 0, {}});
  // The feed is in the order in which this node has heard of things: not in that of time, if it was
  // ever one of several.
  const auto read = places_behind(journal, *begin.after);
  if (!read) return failed_with(Failure::unavailable);
  Places places;
  for (const Offset offset : *read) places.push_back(2 * offset);
  if (!begin.is_second) --places[found->front().record.shard];  // its second event, if it shows one
  return Subscription::Start{begin.from, std::move(places)};
}

Answered<std::vector<SubscriptionRow>> list_subscriptions(
    const Journal& journal, const std::optional<std::string>& service) {
  RowQuery query;
  query.view = static_cast<std::uint8_t>(views::subscriptions);
  if (service) query.prefix = service_prefix(*service);
  std::vector<SubscriptionRow> rows;
  const auto read = read_page_of<Subscription>(
      journal, query, [] { return false; },
      [&](const Row&, RowState<Subscription>&& found) {
        rows.push_back({std::move(found.key), std::move(found.state), found.version});
      });
  if (!read) return failed_with(Failure::unavailable);
  for (auto& row : rows) {
    const auto last = read_position(journal, row.id);
    if (!last) return failed_with(Failure::unavailable);
    const auto position = position_of(row.state, *last, journal.shard_count());
    row.unsettled = position.unsettled.size();
    row.oldest_at = position.oldest_at;
    for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard) {
      const Offset end = journal.shard_end(shard);
      row.behind += end - std::min(end, (position.marks[shard] + 1) / 2);
    }
  }
  return rows;
}

Answered<std::vector<DeadLetter>> read_letters(const Journal& journal,
                                               const Subscription::State& state) {
  std::vector<DeadLetter> letters;
  for (const auto& letter : state.letters) {
    auto records = journal.read_shard(static_cast<ShardNumber>(letter.shard), letter.place / 2, 1);
    if (!records || records->empty()) return failed_with(Failure::unavailable);
    const FeedRecord fed{0, std::move(records->front())};
    letters.push_back({letter,
                       {letter.shard, letter.place, std::make_shared<const Record>(fed.record)},
                       feed_entry(fed)});
  }
  return letters;
}

Answered<Page<TokenRow>> list_tokens(const Journal& journal, const PageRequest& request) {
  RowQuery query;
  query.view = static_cast<std::uint8_t>(views::service_tokens);
  if (request.after && !(query.after = from_hex(*request.after))) return Page<TokenRow>{};
  Page<TokenRow> page;
  const auto last = read_page_of<ServiceToken>(
      journal, query, [&] { return page.rows.size() >= request.limit; },
      [&](const Row&, RowState<ServiceToken>&& found) {
        page.rows.push_back({found.key, found.version, std::move(found.state)});
      });
  if (!last) return failed_with(Failure::unavailable);
  if (*last) page.next = to_hex(**last);
  return page;
}

}  // namespace usher
