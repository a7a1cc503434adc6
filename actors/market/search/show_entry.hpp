// A public show as the search index has it. Its key is its row in View::shows_by_start, in the
// place of a ticket's creation time and id.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "actors/market/domain/ids.hpp"
#include "actors/market/search/title_index.hpp"
#include "persistence/journal.hpp"

namespace usher::search {

// The entry of a show that lasts days has this word too.
inline constexpr std::string_view long_show_word = "~~~";

[[nodiscard]] std::string show_row_key(const ShowId& id, TimeMs starts_at);
[[nodiscard]] ShowId show_id_of(const SortKey& key);
// Reads the show, and adds, replaces or removes its entry. False if it cannot be read.
[[nodiscard]] bool index_stored_show(const Journal& journal, ShardNumber shard, const ShowId& id,
                                     TitleIndex& shows);

}  // namespace usher::search
