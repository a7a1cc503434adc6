#include "actors/market/search/show_entry.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/shows/show.hpp"
#include "actors/market/search/ticket_index.hpp"
#include "actors/runtime/projections/stored_state.hpp"
#include "base/bytes.hpp"

namespace usher::search {

std::string show_row_key(const ShowId& id, TimeMs starts_at) {
  const auto bytes = id.by_time();
  return ByteWriter{}.sorted_i64(starts_at).raw(std::string{bytes.begin(), bytes.end()}).take();
}

ShowId show_id_of(const SortKey& key) { return ShowId{ticket_id_of(key).bytes()}; }

bool index_stored_show(const Journal& journal, ShardNumber shard, const ShowId& id,
                       TitleIndex& shows) {
  const auto stored = stored_aggregate<Show>(journal, shard, id);
  if (!stored || !stored->state) return stored.has_value();
  const Show::State& show = *stored->state;
  const SortKey key{
      ByteWriter{}.sorted_i64(0).raw(show_row_key(id, show.details.starts_at)).take()};
  std::string text = show.details.searchable_text();
  if (show.details.lasts_days()) text.append(" ").append(long_show_word);
  if (show.is_listed())
    shows.put(key, text);
  else
    shows.erase(key.by(SortBy::id));
  return true;
}

}  // namespace usher::search
