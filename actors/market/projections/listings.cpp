#include "actors/market/projections/listings.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "actors/market/codec/event_codec.hpp"
#include "actors/market/search/query.hpp"
#include "actors/runtime/projections/page_of_rows.hpp"
#include "actors/runtime/projections/stored_state.hpp"
#include "actors/runtime/shard_map.hpp"
#include "base/bytes.hpp"
#include "base/hex.hpp"
#include "base/text.hpp"

namespace usher {
namespace {

// To fold so much of a title that is not ASCII may take as long as to read a row: one letter can
// become eighteen.
constexpr std::size_t folded_bytes_of_row = 16;

// A cursor is the key of the last row, in hex: opaque outside, and good in a URL.
// Reads rows until the page is full, one more row was seen, or enough was looked at.
// A cursor that is none of ours starts nowhere: an empty page.
template <class A, class R, class IsSpent, class Accept>
Answered<Page<R>> read_page(const Journal& journal, RowQuery query, const PageRequest& request,
                            IsSpent is_spent, Accept accept) {
  if (request.after) {
    query.after = from_hex(*request.after);
    if (!query.after || !query.after->starts_with(query.prefix)) return Page<R>{};
  }
  Page<R> page;
  const auto is_full = [&] { return page.rows.size() >= request.limit || is_spent(); };
  const auto last = read_page_of<A>(journal, query, is_full, [&](const Row&, RowState<A>&& found) {
    R row{found.key, found.version, std::move(found.state)};
    if (accept(row)) page.rows.push_back(std::move(row));
  });
  if (!last) return failed_with(Failure::unavailable);
  if (*last) page.next = to_hex(**last);
  return page;
}

}  // namespace

Answered<Page<TicketRow>> list_tickets_for_sale(const Journal& journal, const TicketSearch& search,
                                                std::size_t rows_max) {
  const bool by_price = search.sort == TicketSort::cheapest || search.sort == TicketSort::dearest;
  const bool descending = search.sort == TicketSort::newest || search.sort == TicketSort::dearest;
  RowQuery query;
  query.view =
      static_cast<std::uint8_t>(by_price ? View::for_sale_by_price : View::for_sale_by_time);
  query.direction = descending ? Direction::descending : Direction::ascending;
  const usher::search::Query wanted{search.text};
  std::size_t spent = 0;  // rows, and what their titles cost
  return read_page<Ticket, TicketRow>(
      journal, std::move(query), search.page, [&] { return spent >= rows_max; },
      [&](const TicketRow& row) {
        if (wanted.words().empty()) return true;
        const std::string& title = row.state.listing.title;
        spent += 1 + (is_ascii(title) ? 0 : title.size() / folded_bytes_of_row);
        return wanted.matches(title);
      });
}

Answered<Page<TicketRow>> list_tickets_of(const Journal& journal, const UserId& owner,
                                          const PageRequest& page) {
  RowQuery query;
  query.view = static_cast<std::uint8_t>(View::tickets_by_owner);
  query.prefix = owner_prefix(owner);
  return read_page<Ticket, TicketRow>(
      journal, std::move(query), page, [] { return false; }, [](const TicketRow&) { return true; });
}

Answered<Page<OrderRow>> list_orders_of(const Journal& journal, const UserId& buyer,
                                        const PageRequest& page) {
  RowQuery query;
  query.view = static_cast<std::uint8_t>(View::orders_by_buyer);
  query.prefix = owner_prefix(buyer);
  return read_page<Order, OrderRow>(
      journal, std::move(query), page, [] { return false; }, [](const OrderRow&) { return true; });
}

// Each order as it is now, not at one moment: whoever counts hears of those that end meanwhile.
std::optional<std::vector<OrderId>> live_orders_of(const Journal& journal, const UserId& buyer,
                                                   Reach reach) {
  constexpr std::size_t page_rows = 32;  // all that who must not wait has time for
  RowQuery query;
  query.view = static_cast<std::uint8_t>(View::orders_by_buyer);
  query.prefix = owner_prefix(buyer);
  for (std::vector<OrderId> live;;) {
    const auto rows = journal.read_rows(query, page_rows, reach);
    if (!rows || (reach == Reach::memory && rows->size() == page_rows)) return std::nullopt;
    for (const Row& row : *rows) {
      const auto id = key_of<Order>(row.value);
      if (!id) return std::nullopt;
      const auto order = stored_aggregate<Order>(journal, row.shard, *id, reach);
      if (!order || !order->state) return std::nullopt;
      if (!order->state->has_ended()) live.push_back(*id);
    }
    if (rows->size() < page_rows) return live;
    query.after = rows->back().key;
  }
}

std::optional<std::vector<OrderId>> ended_among(const Journal& journal,
                                                const std::vector<OrderId>& orders) {
  const ShardMap shards{journal.shard_count()};
  std::vector<OrderId> ended;
  for (const OrderId& id : orders) {
    const auto order = stored_aggregate<Order>(journal, shards.shard_of(id.slot()), id);
    if (!order) return std::nullopt;
    if (order->state && order->state->has_ended()) ended.push_back(id);
  }
  return ended;
}

std::vector<OrderRow> untold_among(const Journal& journal, const std::vector<OrderRow>& orders,
                                   TimeMs since) {
  const ShardMap shards{journal.shard_count()};
  std::vector<OrderRow> untold;
  for (const OrderRow& row : orders) {
    if (!row.state.has_ended() || row.state.ended_at < since) continue;
    const TicketId& id = row.state.ticket.id;
    const auto ticket = stored_aggregate<Ticket>(journal, shards.shard_of(id.slot()), id);
    if (!ticket || !ticket->state) continue;
    const auto& hold = ticket->state->hold;
    if (hold && hold->order == row.id && !hold->sold) untold.push_back(row);
  }
  return untold;
}

namespace {

constexpr std::size_t reminder_page = 512;

std::string cursor_of(const ReminderKey& key) {
  return to_hex(ByteWriter{}.sorted_i64(key.due).u8(key.name).raw(key.stream).view());
}
std::optional<ReminderKey> reminder_at(std::string_view cursor) {
  const auto bytes = from_hex(cursor);
  if (!bytes) return std::nullopt;
  ByteReader in{*bytes};
  ReminderKey key;
  key.due = in.sorted_i64();
  key.name = in.u8();
  key.stream = std::string{in.rest()};
  return in.ok() ? std::optional{std::move(key)} : std::nullopt;
}

// At most `limit` of one shard, behind `after`. false: they cannot be read.
bool collect_unsettled(const Journal& journal, ShardNumber shard, std::optional<ReminderKey> after,
                       TimeMs now, std::size_t limit,
                       std::vector<std::pair<ReminderKey, ShardNumber>>& out) {
  for (std::size_t found = 0; found < limit;) {
    const auto reminders = journal.read_reminders(shard, after, now, reminder_page);
    if (!reminders) return false;
    for (const auto& key : *reminders) {
      if (!is_about_money(static_cast<ReminderName>(key.name))) continue;
      out.emplace_back(key, shard);
      if (++found == limit) return true;
    }
    if (reminders->size() < reminder_page) return true;
    after = reminders->back();
  }
  return true;
}

}  // namespace

Answered<Page<UnsettledRow>> list_unsettled(const Journal& journal, const PageRequest& request,
                                            TimeMs now) {
  std::optional<ReminderKey> after;
  if (request.after && !(after = reminder_at(*request.after))) return Page<UnsettledRow>{};
  std::vector<std::pair<ReminderKey, ShardNumber>> found;
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard)
    if (!collect_unsettled(journal, shard, after, now, request.limit + 1, found))
      return failed_with(Failure::unavailable);
  std::sort(found.begin(), found.end());
  Page<UnsettledRow> page;
  for (const auto& [key, shard] : found) {
    if (page.rows.size() == request.limit) {
      page.next = cursor_of(after.value());
      break;
    }
    after = key;
    const auto id = key_of<Order>(key.stream);
    if (!id) return failed_with(Failure::unavailable);
    const auto order = stored_aggregate<Order>(journal, shard, *id);
    if (!order || !order->state) return failed_with(Failure::unavailable);
    page.rows.push_back({*id, key.due, static_cast<ReminderName>(key.name), *order->state});
  }
  return page;
}

}  // namespace usher
