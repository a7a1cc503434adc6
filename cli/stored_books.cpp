#include "cli/stored_books.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>
#include <vector>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/domain/ledger/treasury.hpp"
#include "actors/market/invoices/invoicers.hpp"
#include "actors/market/invoices/seller_zone.hpp"
#include "actors/runtime/projections/stored_state.hpp"
#include "actors/runtime/projections/view_page.hpp"
#include "actors/runtime/shard_map.hpp"

namespace usher::cli {
namespace stored_books {
namespace {

using Journals = std::span<const Journal* const>;

template <class A>
std::expected<Seen<A>, StorageError> aggregate_in(Journals journals, const typename A::Key& key) {
  const ShardNumber shard = ShardMap{journals.front()->shard_count()}.shard_of(key.slot());
  return stored_aggregate<A>(*journals[shard], shard, key);
}

// The first page of a view over all shards, as a running node gives it.
template <class A>
std::optional<std::vector<AggregateRow<A>>> first_rows(Journals journals, View view,
                                                       const std::string& prefix,
                                                       Direction direction) {
  const RowQuery query{static_cast<std::uint8_t>(view), prefix, {}, direction};
  const PageRequest first{zone_rows_max, {}};
  std::map<std::string, AggregateRow<A>> by_key;
  for (std::size_t shard = 0; shard < journals.size(); ++shard) {
    const ShardSet only{static_cast<ShardNumber>(shard)};
    std::vector<ShardScan::Entry> entries;
    auto page = read_view_page<A, AggregateRow<A>>(*journals[shard], query, first, {only, entries});
    if (!page) return std::nullopt;
    for (auto&& [entry, row] : std::views::zip(entries, page->rows))
      by_key.emplace(std::move(entry.key), std::move(row));
  }
  std::vector<AggregateRow<A>> rows;
  rows.reserve(by_key.size());
  for (auto& [key, row] : by_key) rows.push_back(std::move(row));
  if (direction == Direction::descending) std::ranges::reverse(rows);
  if (rows.size() > zone_rows_max) rows.resize(zone_rows_max);
  return rows;
}

}  // namespace
}  // namespace stored_books

std::optional<StoredBooks> read_stored_books(std::span<const Journal* const> journals) {
  using stored_books::aggregate_in, stored_books::first_rows;
  StoredBooks books;
  if (journals.empty()) return books;
  const auto treasury = aggregate_in<Treasury>(journals, the_treasury);
  const auto listed = first_rows<Show>(journals, View::shows_by_start, {}, Direction::ascending);
  const auto organisations =
      first_rows<Organisation>(journals, View::organisations, {}, Direction::descending);
  if (!treasury || !listed || !organisations) return std::nullopt;
  books.is_venue = treasury->state && treasury->state->is_venue;
  const auto seller = main_seller_from(*listed, *organisations);
  if (!seller) return books;
  const auto invoicer = aggregate_in<Invoicer>(journals, invoicer_of(*seller));
  const auto shows = first_rows<Show>(journals, View::shows_by_seller, owner_prefix(*seller),
                                      Direction::ascending);
  if (!invoicer || !shows) return std::nullopt;
  if (auto zone = seller_zone_from(invoicer->state.get(), *shows))
    books.time_zone = *std::move(zone);
  return books;
}

}  // namespace usher::cli
