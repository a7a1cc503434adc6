#include "actors/market/ledger/totals/running_totals.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/log_batch.hpp"
#include "actors/market/domain/shows/show_ids.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/runtime/projections/view_page.hpp"
#include "actors/runtime/shard_map.hpp"

namespace usher {

static bool may_change_totals(std::uint16_t type, std::string_view stream) {
  return !stream.starts_with(stream_kind<Ticket>) ||
         type == static_cast<std::uint16_t>(RecordType::ticket_amended);
}

RunningTotals::RunningTotals(const Journal& journal, bool counts_tests,
                             std::filesystem::path folder)
    : journal_(journal),
      counts_tests_(counts_tests),
      folder_(std::move(folder)),
      shards_(std::make_unique<Shard[]>(journal.shard_count())) {}

template <class Read>
Answered<std::invoke_result_t<Read, RunningTotals::Followed&>> RunningTotals::read(
    ShardNumber shard, Read reader, Reading reading) {
  Shard& own = shards_[shard];
  const std::lock_guard lock{own.mutex};
  const auto caught_up = catch_up(shard, own.followed, reading, records_per_read_max);
  if (!caught_up) return std::unexpected{caught_up.error()};
  return reader(own.followed);
}

Answered<void> RunningTotals::catch_up(ShardNumber shard, Followed& followed, Reading reading,
                                       std::size_t records_max) {
  if (!journal_.holds(shard)) {
    followed = Followed{};
    shards_[shard].bytes = 0;
    return failed_with(Failure::unavailable);
  }
  ShardBooks& books = followed.books.value;
  const ReadPosition& position =
      reading == Reading::books ? followed.books.position : followed.names.position;
  const Offset before = position.next;
  const auto read_on = [&] { return read_log(shard, followed, position, records_max); };
  auto caught_up = resume(shard, followed, reading).and_then(read_on);
  // A snapshot can show books as opened before their entry was read from the log.
  if (caught_up && reading == Reading::books && !books.stale.empty())
    caught_up = count_unopened(shard, books).and_then(read_on);
  constexpr std::size_t unopened_bytes = 320, offer_bytes = 48;
  if (position.next != before)
    shards_[shard].bytes = books.totals.bytes() + followed.names.value.bytes() +
                           books.unopened.size() * unopened_bytes +
                           books.offered.size() * offer_bytes;
  return caught_up;
}

// `position` belongs to one of the two parts. The other follows too, from where they meet.
Answered<void> RunningTotals::read_log(ShardNumber shard, Followed& followed,
                                       const ReadPosition& position, std::size_t records_max) {
  constexpr std::size_t page = 1'024;
  const Offset end = journal_.shard_end(shard);
  for (std::size_t read = 0; position.next < end;) {
    if (read >= records_max) return failed_with(Failure::overloaded);
    const Offset from = position.next;
    const auto records = read_log_batch(journal_, shard, from, page, may_change_totals);
    if (!records || records->empty()) return failed_with(Failure::unavailable);
    const std::size_t passed = records->back().offset + 1 - from;
    read += passed;
    records_read_ += passed;
    for (const Record& record : *records) {
      const auto is_next_for = [&](const auto& part) {
        return part.is_loaded && part.position.next >= from && part.position.next <= record.offset;
      };
      if (is_next_for(followed.books)) {
        if (auto seen = see(record, followed.books.value); !seen) return seen;
        followed.books.position = ReadPosition::after(record);
      }
      if (is_next_for(followed.names)) {
        if (auto seen = see_contact(record, followed); !seen) return seen;
        followed.names.position = ReadPosition::after(record);
      }
    }
  }
  return {};
}

Answered<void> RunningTotals::see_contact(const Record& record, Followed& followed) {
  if (record.type != static_cast<std::uint16_t>(RecordType::order_contact_set) &&
      record.type != static_cast<std::uint16_t>(RecordType::order_contact_erased))
    return {};
  const auto event = decode_event<Order>(record.type, record.schema, record.payload);
  const auto order = key_of<Order>(record.stream);
  if (!event || !order) return failed_with(Failure::unavailable);
  if (const auto* set = std::get_if<Order::ContactSet>(&*event)) {
    followed.names.value.set(*order, set->seller, set->contact);
  } else {
    followed.names.value.erase(*order);
    followed.last_erasure = record.offset;
  }
  return {};
}

Answered<void> RunningTotals::see(const Record& record, ShardBooks& books) const {
  if (record.type == static_cast<std::uint16_t>(RecordType::ticket_amended)) {
    const auto event = decode_event<Ticket>(record.type, record.schema, record.payload);
    if (!event) return failed_with(Failure::unavailable);
    const auto& show = Ticket::listing_in(*event).show;
    const auto* admitted = Ticket::change_in<Ticket::Admitted>(*event);
    const auto* undone = Ticket::change_in<Ticket::AdmissionUndone>(*event);
    if (show && admitted && !admitted->further_day) books.totals.add_admissions(*show, 1);
    if (show && undone && !undone->leaves_another) books.totals.add_admissions(*show, -1);
    if (show && Ticket::change_in<Ticket::ResaleOffered>(*event))
      books.offered.insert(key_of<Ticket>(record.stream).value());
    return {};
  }
  const auto lines = lines_in(journal_, record, LedgerScope::venue);
  if (!lines) return std::unexpected{lines.error()};
  const auto& [line, for_venue] = *lines;
  if (line) books.totals.add(line->entry, 1, time_in_books(*line));
  if (for_venue) books.totals.add_for_venue(for_venue->entry, 1, time_in_books(*for_venue));
  const bool is_unbooked = is_unbooked_charge(record, line);
  if (!is_unbooked && books.unopened.empty()) return {};
  const auto id = key_of<Order>(record.stream);
  if (!id) return {};
  if (is_unbooked && books.unopened.try_emplace(*id).second) books.stale.push_back(*id);
  const auto known = books.unopened.find(*id);
  if (known == books.unopened.end()) return {};
  if (line && line->cause == EntryCause::opening) {  // one append opens all its payments
    for (const Entry& entry : known->second.counted) books.totals.add(entry, -1);
    books.unopened.erase(known);
  } else if (!std::exchange(known->second.is_stale, true)) {
    books.stale.push_back(*id);
  }
  return {};
}

Answered<void> RunningTotals::count_unopened(ShardNumber shard, ShardBooks& books) const {
  for (; !books.stale.empty(); books.stale.pop_back()) {
    const auto known = books.unopened.find(books.stale.back());
    if (known == books.unopened.end()) continue;
    const auto lines = opening_lines(journal_, shard, known->first);
    if (!lines) return std::unexpected{lines.error()};
    ShardBooks::Unopened& order = known->second;
    for (const Entry& entry : std::exchange(order.counted, {})) books.totals.add(entry, -1);
    for (const LedgerLine& line : *lines)
      books.totals.add(order.counted.emplace_back(line.entry), 1);
    order.is_stale = false;
  }
  books.stale.shrink_to_fit();
  return {};
}

Answered<std::vector<MonthTotals>> RunningTotals::months_of(ShardNumber shard,
                                                            const UserId* payee) {
  return read(shard, [&](const Followed& followed) {
    return followed.books.value.totals.months_of(payee);
  });
}

Answered<std::vector<MonthTotals>> RunningTotals::local_months_of(ShardNumber shard,
                                                                  const UserId* payee,
                                                                  const std::string& zone) {
  return read(shard, [&](const Followed& followed) {
    return followed.books.value.totals.local_months_of(payee, zone);
  });
}

Answered<std::vector<PayeeBalance>> RunningTotals::unpaid_payees(ShardNumber shard,
                                                                 PaymentMode mode,
                                                                 const std::string& after,
                                                                 std::size_t limit) {
  return read(shard, [&](const Followed& followed) {
    return followed.books.value.totals.unpaid_payees(mode, after, limit);
  });
}

Answered<std::vector<OrderId>> RunningTotals::unopened_orders(ShardNumber shard,
                                                              std::size_t limit) {
  return read(shard, [&](const Followed& followed) {
    const auto& unopened = followed.books.value.unopened;
    std::vector<OrderId> found;
    for (auto each = unopened.begin(); each != unopened.end() && found.size() < limit; ++each)
      found.push_back(each->first);
    return found;
  });
}

Answered<ShowSales> RunningTotals::sales_of(const ShowId& show) {
  return read(ShardMap{journal_.shard_count()}.shard_of(show.slot()),
              [&](const Followed& followed) {
                return followed.books.value.totals.sales_of(show, counts_tests_);
              });
}

Answered<std::vector<SalesBucket>> RunningTotals::recent_sales_of(ShardNumber shard,
                                                                  const UserId& payee,
                                                                  std::span<const TimeMs> starts) {
  return read(shard, [&](const Followed& followed) {
    return followed.books.value.totals.recent_sales_of(payee, starts, counts_tests_);
  });
}

Answered<std::set<OrderId>> RunningTotals::find_contacts(ShardNumber shard,
                                                         const ContactSearch& search) {
  return read(
      shard, [&](const Followed& followed) { return followed.names.value.find(search); },
      Reading::names);
}

// A snapshot is at least as new as the log that was read, so a later offer adds its ticket again.
Answered<std::vector<TicketRow>> RunningTotals::resales_of(const ShowId& show,
                                                           std::size_t examined_max) {
  const ShardNumber shard = ShardMap{journal_.shard_count()}.shard_of(show.slot());
  const auto collect = [&](Followed& followed) -> Answered<std::vector<TicketRow>> {
    auto& offered = followed.books.value.offered;
    std::vector<TicketRow> rows;
    auto each = offered.lower_bound(ticket_at(show, 0));
    for (; each != offered.end() && show_of(*each) == show && examined_max > 0; --examined_max) {
      const auto ticket = stored_aggregate<Ticket>(journal_, shard, *each);
      if (!ticket || !ticket->state) return failed_with(Failure::unavailable);
      if (ticket->state->is_for_sale()) rows.push_back({*each, ticket->version, *ticket->state});
      each = ticket->state->resale ? std::next(each) : offered.erase(each);
    }
    return rows;
  };
  return read(shard, collect).and_then([](auto rows) { return rows; });
}

std::size_t RunningTotals::bytes() {
  std::size_t sum = 0;
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard) sum += shards_[shard].bytes;
  return sum;
}

}  // namespace usher
