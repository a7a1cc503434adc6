#include <algorithm>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/search/ticket_index.hpp"
#include "actors/runtime/projections/stored_state.hpp"
#include "actors/runtime/shard_map.hpp"
#include "base/hex.hpp"
#include "base/text.hpp"

namespace usher::search {
namespace {

struct Match {
  SortKey key;
  TicketRow row;
};

Window window_of(const TicketSearch& request) {
  const TicketSort sort = request.sort;
  Window window;
  window.sort =
      sort == TicketSort::cheapest || sort == TicketSort::dearest ? SortBy::price : SortBy::time;
  window.is_descending = sort == TicketSort::newest || sort == TicketSort::dearest;
  if (request.page.after) window.after = from_hex(*request.page.after);
  window.limit = request.page.limit + 1;  // one more tells whether there is a next page
  return window;
}

// A ticket may be reserved or edited after the index lookup, so its stored state decides whether
// it matches and where it stands. Sorted in list order. nullopt: a read failed.
std::optional<std::vector<Match>> read_matches(const Journal& journal, const Query& query,
                                               const Window& window,
                                               const std::vector<SortKey>& keys) {
  const ShardMap shards{journal.shard_count()};
  const bool is_truncated = keys.size() == window.limit;
  std::vector<Match> matches;
  matches.reserve(keys.size());
  for (const SortKey& found : keys) {
    const TicketId id = ticket_id_of(found);
    const auto ticket = stored_aggregate<Ticket>(journal, shards.shard_of(id.slot()), id);
    if (!ticket || !ticket->state) return std::nullopt;
    const auto key = sort_key_of(id, *ticket->state);
    if (!key || !query.matches(ticket->state->listing.title)) continue;
    const std::string_view position = key->by(window.sort);
    if (!window.starts_before(position)) continue;
    if (is_truncated && window.precedes(keys.back().by(window.sort), position)) continue;
    matches.push_back({*key, {id, ticket->version, *ticket->state}});
  }
  std::sort(matches.begin(), matches.end(), [&](const Match& a, const Match& b) {
    return window.precedes(a.key.by(window.sort), b.key.by(window.sort));
  });
  return matches;
}

}  // namespace

std::optional<Page<TicketRow>> search_page(TicketIndex& index, const TicketSearch& request,
                                           const ShardScan& scan) {
  // A lookup is repeated with a larger window if too many of its tickets changed meanwhile.
  constexpr int lookups_max = 4;
  const Query query{request.text};
  Window window = window_of(request);
  if (request.page.after && !window.after) return Page<TicketRow>{};
  for (int lookup = 0; lookup < lookups_max; ++lookup, window.limit *= 2) {
    const auto keys = index.find(query, window, scan);
    if (!keys) break;
    auto matches = read_matches(index.journal(), query, window, *keys);
    if (!matches) break;
    const bool has_next = matches->size() > request.page.limit;
    if (!has_next && keys->size() == window.limit) continue;
    if (has_next) matches->resize(request.page.limit);
    Page<TicketRow> page;
    if (has_next && !matches->empty()) page.next = to_hex(matches->back().key.by(window.sort));
    page.rows.reserve(matches->size());
    for (Match& match : *matches) {
      page.rows.push_back(std::move(match.row));
      scan.add_entry(match.key.by(window.sort));
    }
    return page;
  }
  return std::nullopt;
}

}  // namespace usher::search
