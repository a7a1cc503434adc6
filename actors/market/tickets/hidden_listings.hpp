// The tickets and shows that the operator took down. Stored events never change, so feed_entry()
// replaces their titles whenever it decodes one. The set belongs to the process and only grows. Any
// thread may call.
#pragma once

#include <optional>

#include "actors/market/domain/ids.hpp"
#include "persistence/journal.hpp"

namespace usher {

void hide_listing(const TicketId& id);
void hide_show(const ShowId& id);
[[nodiscard]] bool is_listing_hidden(const TicketId& id, const std::optional<ShowId>& show = {});
[[nodiscard]] std::size_t hidden_listing_count();

// The show of a row in View::shows_taken_down.
[[nodiscard]] std::optional<ShowId> show_in(const Row& row);
// Adds the ticket or show if the record is its takedown.
void note_takedown(const Record& record);
// Adds those of the journal. Blocks on the disk; false if it cannot be read.
[[nodiscard]] bool load_takedowns(const Journal& journal);

}  // namespace usher
