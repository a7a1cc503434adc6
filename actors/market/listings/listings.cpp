#include "actors/market/listings/listings.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "actors/market/core/event_codec.hpp"
#include "actors/market/search/query.hpp"
#include "actors/runtime/projections/stored_state.hpp"
#include "actors/runtime/projections/view_page.hpp"
#include "actors/runtime/shard_map.hpp"
#include "base/bytes.hpp"
#include "base/hex.hpp"
#include "base/text.hpp"

namespace usher {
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

Answered<Page<TicketRow>> list_tickets_of(const Journal& journal, const UserId& owner,
                                          const PageRequest& page, const ShardScan& scan) {
  RowQuery query;
  query.view = static_cast<std::uint8_t>(View::tickets_by_owner);
  query.prefix = owner_prefix(owner);
  return read_view_page<Ticket, TicketRow>(journal, std::move(query), page, scan);
}

Answered<Page<OrderRow>> list_orders_of(const Journal& journal, const UserId& buyer,
                                        const PageRequest& page, const ShardScan& scan) {
  RowQuery query;
  query.view = static_cast<std::uint8_t>(View::orders_by_buyer);
  query.prefix = owner_prefix(buyer);
  return read_view_page<Order, OrderRow>(journal, std::move(query), page, scan);
}

// Each order as it is now, not at one moment: whoever counts hears of those that end meanwhile.
std::optional<std::vector<OrderId>> live_orders_of(const Journal& journal, const UserId& buyer,
                                                   Reach reach, const ShardSet* shards) {
  constexpr std::size_t page_rows = 32;  // all that who must not wait has time for
  RowQuery query;
  query.view = static_cast<std::uint8_t>(View::orders_by_buyer);
  query.prefix = owner_prefix(buyer);
  query.shards = shards;
  for (std::vector<OrderId> live;;) {
    const auto rows = journal.read_rows(query, page_rows, reach);
    if (!rows || (reach == Reach::memory && rows->size() == page_rows)) return std::nullopt;
    for (const Row& row : *rows) {
      const auto id = key_of<Order>(row.value);
      if (!id) return std::nullopt;
      const auto order = stored_aggregate<Order>(journal, row.shard, *id, reach);
      if (!order || !order->state) return std::nullopt;
      const bool is_allocated = order->state->show && !order->state->resale;  // limited per show
      if (!order->state->has_ended() && !is_allocated) live.push_back(*id);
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

bool is_ticket_behind(const Journal& journal, const OrderId& id, const Order::State& order,
                      TimeMs since) {
  if (!order.has_ended() || order.ended_at < since) return false;
  const ShardNumber shard = ShardMap{journal.shard_count()}.shard_of(order.ticket.id.slot());
  const auto ticket = stored_aggregate<Ticket>(journal, shard, order.ticket.id);
  if (!ticket || !ticket->state) return false;
  const auto& hold = ticket->state->hold;
  return hold && hold->order == id && !hold->sold;
}

namespace {

constexpr std::size_t reminder_page = 512;

std::string unsettled_key(const ReminderKey& key) {
  return ByteWriter{}.sorted_i64(key.due).u8(key.name).raw(key.stream).take();
}
std::optional<ReminderKey> reminder_at(std::string_view bytes) {
  ByteReader in{bytes};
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

bool unsettled_precedes(std::string_view a, std::string_view b) {
  return reminder_at(a) < reminder_at(b);
}

Answered<Page<UnsettledRow>> list_unsettled(const Journal& journal, const PageRequest& request,
                                            TimeMs now, const ShardScan& scan) {
  std::optional<ReminderKey> after;
  if (request.after && !(after = reminder_at(from_hex(*request.after).value_or(""))))
    return Page<UnsettledRow>{};
  std::vector<std::pair<ReminderKey, ShardNumber>> found;
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard)
    if (scan.covers(shard) &&
        !collect_unsettled(journal, shard, after, now, request.limit + 1, found))
      return failed_with(Failure::unavailable);
  std::sort(found.begin(), found.end());
  Page<UnsettledRow> page;
  for (const auto& [key, shard] : found) {
    if (page.rows.size() == request.limit) {
      page.next = to_hex(unsettled_key(after.value()));
      break;
    }
    after = key;
    const auto id = key_of<Order>(key.stream);
    if (!id) return failed_with(Failure::unavailable);
    const auto order = stored_aggregate<Order>(journal, shard, *id);
    if (!order || !order->state) return failed_with(Failure::unavailable);
    page.rows.push_back({*id, key.due, static_cast<ReminderName>(key.name), *order->state});
    if (scan.is_partial()) scan.add_entry(unsettled_key(key));
  }
  return page;
}

}  // namespace usher
