#include "actors/market/tickets/hidden_listings.hpp"

#include <atomic>
#include <mutex>
#include <unordered_set>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/rows.hpp"

namespace usher {
namespace {

struct HiddenListings {
  std::mutex mutex;  // guards ids
  std::unordered_set<TicketId> ids;
  std::atomic<std::size_t> count{0};
};

HiddenListings& hidden_listings() {
  static HiddenListings listings;
  return listings;
}

}  // namespace

void hide_listing(const TicketId& id) {
  HiddenListings& hidden = hidden_listings();
  const std::lock_guard lock{hidden.mutex};
  hidden.ids.insert(id);
  hidden.count = hidden.ids.size();
}

// No ticket of a show has the bytes of its id, so one set holds both.
void hide_show(const ShowId& id) { hide_listing(TicketId{id.bytes()}); }

bool is_listing_hidden(const TicketId& id, const std::optional<ShowId>& show) {
  HiddenListings& hidden = hidden_listings();
  if (hidden.count == 0) return false;
  const std::lock_guard lock{hidden.mutex};
  return hidden.ids.contains(id) || (show && hidden.ids.contains(TicketId{show->bytes()}));
}

std::size_t hidden_listing_count() { return hidden_listings().count; }

std::optional<ShowId> show_in(const Row& row) {
  return id_of_stream<ShowId>(stream_kind<Show>, row.value);
}

void note_takedown(const Record& record) {
  if (record.type == static_cast<std::uint16_t>(RecordType::show_taken_down))
    if (const auto show = id_of_stream<ShowId>(stream_kind<Show>, record.stream)) hide_show(*show);
  if (record.type != static_cast<std::uint16_t>(RecordType::ticket_amended)) return;
  const auto id = key_of<Ticket>(record.stream);
  const auto event = decode_event<Ticket>(record.type, record.schema, record.payload);
  if (id && event && Ticket::change_in<Ticket::TakenDown>(*event)) hide_listing(*id);
}

bool load_takedowns(const Journal& journal) {
  const auto hide = [](const Row& row, const Journal::SnapshotAt&) {
    if (const auto id = key_of<Ticket>(row.value)) hide_listing(*id);
    if (const auto show = show_in(row)) hide_show(*show);
    return true;
  };
  for (const View view : {View::tickets_taken_down, View::shows_taken_down}) {
    RowQuery query;
    query.view = static_cast<std::uint8_t>(view);
    if (!journal.scan_rows(query, hide)) return false;
  }
  return true;
}

}  // namespace usher
