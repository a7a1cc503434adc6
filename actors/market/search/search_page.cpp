#include "actors/market/search/search_page.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/search/query.hpp"
#include "actors/runtime/projections/stored_state.hpp"
#include "actors/runtime/projections/view_page.hpp"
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

namespace {

// To fold so much of a title that is not ASCII may take as long as to read a row: one letter can
// become eighteen.
constexpr std::size_t folded_bytes_of_row = 16;

}  // namespace

Answered<Page<TicketRow>> list_tickets_for_sale(const Journal& journal, const TicketSearch& search,
                                                std::size_t rows_max, const ShardScan& scan) {
  const bool by_price = search.sort == TicketSort::cheapest || search.sort == TicketSort::dearest;
  const bool descending = search.sort == TicketSort::newest || search.sort == TicketSort::dearest;
  RowQuery query;
  query.view =
      static_cast<std::uint8_t>(by_price ? View::for_sale_by_price : View::for_sale_by_time);
  query.direction = descending ? Direction::descending : Direction::ascending;
  const usher::search::Query wanted{search.text};
  std::size_t spent = 0;  // rows, and what their titles cost
  return read_view_page<Ticket, TicketRow>(
      journal, std::move(query), search.page, scan, [&] { return spent >= rows_max; },
      [&](const TicketRow& row) {
        if (wanted.words().empty()) return true;
        const std::string& title = row.state.listing.title;
        spent += 1 + (is_ascii(title) ? 0 : title.size() / folded_bytes_of_row);
        return wanted.matches(title);
      });
}

}  // namespace usher::search
