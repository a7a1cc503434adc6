#include "actors/market/sales/sales.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/runtime/projections/view_page.hpp"
#include "actors/runtime/shard_map.hpp"
#include "base/text.hpp"

namespace usher {
namespace {

// Created, reserved, released: a ticket with fewer events was never relisted.
constexpr Version relisted_version_min = 3;

// A page of orders also ends once it has this many tickets, which bounds its size in bytes.
constexpr std::size_t page_places_max = 20'000;

// Returns false if they cannot be read.
bool add_sales(const Journal& journal, const TicketRow& ticket, std::vector<OrderRow>& out) {
  std::optional<OrderId> holder;
  const auto hold = ticket.state.resale ? ticket.state.resale->sale : ticket.state.hold;
  if (hold) {
    const ShardNumber shard = ShardMap{journal.shard_count()}.shard_of(ticket.id.slot());
    const auto order = stored_aggregate<Order>(journal, shard, hold->order);
    if (!order || !order->state) return false;
    holder = hold->order;
    if (order->state->status == Order::Status::complete && !order->state->payee())
      out.push_back({hold->order, order->version, *order->state});
  }
  if (ticket.version < relisted_version_min) return true;
  auto earlier = read_orders(journal, View::relisted_orders, reference_prefix(ticket.id.hex()),
                             {std::numeric_limits<std::size_t>::max(), {}});
  if (!earlier) return false;
  for (OrderRow& row : earlier->rows)
    if (row.id != holder) out.push_back(std::move(row));
  return true;
}

}  // namespace

Answered<Page<OrderRow>> read_orders(const Journal& journal, View view, std::string prefix,
                                     const PageRequest& request, const ShardScan& scan,
                                     Direction direction) {
  const RowQuery query{static_cast<std::uint8_t>(view), std::move(prefix), {}, direction};
  std::size_t places = 0;
  return read_view_page<Order, OrderRow>(
      journal, query, request, scan,
      [&] { return places >= std::max(page_places_max, request.limit); },
      [&](const OrderRow& row) {
        places += row.state.places();
        return true;
      });
}

Answered<Page<OrderRow>> find_order_by_reference(const Journal& journal,
                                                 const std::string& reference,
                                                 const ShardScan& scan) {
  return read_orders(journal, View::orders_by_reference, reference_prefix(reference), {1, {}},
                     scan);
}

std::optional<PaymentId> payment_with(const Order::State& order, const std::string& reference) {
  for (const Order::Payment& payment : order.payments) {
    const auto references = references_of(payment);
    if (std::ranges::contains(references, reference)) return payment.id;
  }
  return std::nullopt;
}

Answered<Page<OrderRow>> list_sales_of(const Journal& journal, const UserId& seller,
                                       const PageRequest& request, const ShardScan& scan) {
  // Standalone sales are found by their tickets, and the others directly. The two views have the
  // same key layout, so one cursor serves both.
  RowQuery query{0, owner_prefix(seller), std::nullopt, Direction::descending};
  if (request.after) {
    query.after = from_hex(*request.after);
    if (!query.after || !query.after->starts_with(query.prefix)) return Page<OrderRow>{};
  }
  std::map<std::string, std::vector<OrderRow>, std::greater<>> entries;
  std::vector<std::pair<std::string, TicketRow>> tickets;
  query.view = static_cast<std::uint8_t>(View::tickets_by_owner);
  const auto more_tickets = read_page_of<Ticket>(
      journal, query, [&] { return tickets.size() >= request.limit; },
      [&](const Row& row, RowState<Ticket>&& found) {
        tickets.emplace_back(row.key, TicketRow{found.key, found.version, std::move(found.state)});
      },
      scan);
  query.view = static_cast<std::uint8_t>(View::orders_by_payee);
  std::size_t places = 0;
  const auto more_orders = read_page_of<Order>(
      journal, query, [&] { return entries.size() >= request.limit || places >= page_places_max; },
      [&](const Row& row, RowState<Order>&& found) {
        places += found.state.places();
        entries[row.key].push_back({found.key, found.version, std::move(found.state)});
      },
      scan);
  if (!more_tickets || !more_orders) return failed_with(Failure::unavailable);
  // The cursor must not pass orders that were not read.
  if (const auto& last = *more_orders)
    std::erase_if(tickets, [&](const auto& ticket) { return ticket.first < *last; });
  for (const auto& [key, ticket] : tickets)
    if (!add_sales(journal, ticket, entries[key])) return failed_with(Failure::unavailable);

  const bool has_more = *more_tickets || *more_orders || entries.size() > request.limit;
  Page<OrderRow> page;
  std::size_t taken = 0;
  for (auto& [key, rows] : entries) {
    if (taken++ == request.limit) break;
    scan.add_entry(key, rows.size());
    for (OrderRow& row : rows) page.rows.push_back(std::move(row));
    if (has_more) page.next = to_hex(key);
  }
  return page;
}

Answered<Page<OrderRow>> list_all_orders(const Journal& journal, const PageRequest& request,
                                         const ShardScan& scan) {
  return read_orders(journal, View::orders_by_buyer, {}, request, scan);
}

Answered<Page<OrderRow>> list_orders_of(const Journal& journal, const UserId& buyer,
                                        const PageRequest& page, const ShardScan& scan) {
  return read_orders(journal, View::orders_by_buyer, owner_prefix(buyer), page, scan,
                     Direction::ascending);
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
