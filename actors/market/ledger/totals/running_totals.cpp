#include "actors/market/ledger/totals/running_totals.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/domain/shows/show_ids.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/runtime/projections/view_page.hpp"
#include "actors/runtime/shard_map.hpp"

namespace usher {

RunningTotals::RunningTotals(const Journal& journal, bool counts_tests)
    : journal_(journal),
      counts_tests_(counts_tests),
      shards_(std::make_unique<Shard[]>(journal.shard_count())) {}

template <class Read>
Answered<std::invoke_result_t<Read, RunningTotals::Followed&>> RunningTotals::read(
    ShardNumber shard, Read reader) {
  Shard& own = shards_[shard];
  const std::lock_guard lock{own.mutex};
  Followed& followed = own.followed;
  if (!journal_.holds(shard)) {
    followed = Followed{};
    own.bytes = 0;
    return failed_with(Failure::unavailable);
  }
  const Offset before = followed.next;
  auto caught_up = read_log(shard, followed);
  // A snapshot can show books as opened before their entry was read from the log.
  if (caught_up && !followed.stale.empty())
    caught_up = count_unopened(shard, followed).and_then([&] { return read_log(shard, followed); });
  constexpr std::size_t unopened_bytes = 320, offer_bytes = 48;
  if (followed.next != before)
    own.bytes = followed.totals.bytes() + followed.contacts.bytes() +
                followed.unopened.size() * unopened_bytes + followed.offered.size() * offer_bytes;
  if (!caught_up) return tl::unexpected{caught_up.error()};
  return reader(followed);
}

Answered<void> RunningTotals::read_log(ShardNumber shard, Followed& followed) const {
  constexpr std::size_t page = 1'024;
  const std::uint64_t holdings = journal_.holdings_version();
  const Offset end = journal_.shard_end(shard);
  if (followed.next > 0 && followed.holdings != holdings) {
    const auto last = journal_.read_shard(shard, followed.next - 1, 1);
    if (!last) return failed_with(Failure::unavailable);
    if (last->empty() || last->front().time != followed.last_time) followed = Followed{};
  }
  followed.holdings = holdings;
  for (std::size_t read = 0; followed.next < end; read += page) {
    if (read >= records_per_read_max) return failed_with(Failure::overloaded);
    const auto records = journal_.read_shard(shard, followed.next, page);
    if (!records || records->empty()) return failed_with(Failure::unavailable);
    for (const Record& record : *records) {
      if (auto seen = see(record, followed); !seen) return seen;
      followed.next = record.offset + 1;
      followed.last_time = record.time;
    }
  }
  return {};
}

Answered<void> RunningTotals::see(const Record& record, Followed& followed) const {
  if (record.type == static_cast<std::uint16_t>(RecordType::ticket_amended)) {
    const auto event = decode_event<Ticket>(record.type, record.schema, record.payload);
    if (!event) return failed_with(Failure::unavailable);
    const auto& show = Ticket::listing_in(*event).show;
    if (show && Ticket::change_in<Ticket::Admitted>(*event))
      followed.totals.add_admissions(*show, 1);
    if (show && Ticket::change_in<Ticket::AdmissionUndone>(*event))
      followed.totals.add_admissions(*show, -1);
    if (show && Ticket::change_in<Ticket::ResaleOffered>(*event))
      followed.offered.insert(key_of<Ticket>(record.stream).value());
    return {};
  }
  if (record.type == static_cast<std::uint16_t>(RecordType::order_contact_set) ||
      record.type == static_cast<std::uint16_t>(RecordType::order_contact_erased)) {
    const auto event = decode_event<Order>(record.type, record.schema, record.payload);
    const auto order = key_of<Order>(record.stream);
    if (!event || !order) return failed_with(Failure::unavailable);
    if (const auto* set = std::get_if<Order::ContactSet>(&*event))
      followed.contacts.set(*order, set->seller, set->contact);
    else
      followed.contacts.erase(*order);
    return {};
  }
  const auto line = line_in(journal_, record);
  if (!line) return tl::unexpected{line.error()};
  if (*line) followed.totals.add((*line)->entry, 1);
  const bool is_unbooked = is_unbooked_charge(record, *line);
  if (!is_unbooked && followed.unopened.empty()) return {};
  const auto id = key_of<Order>(record.stream);
  if (!id) return {};
  if (is_unbooked && followed.unopened.try_emplace(*id).second) followed.stale.push_back(*id);
  const auto known = followed.unopened.find(*id);
  if (known == followed.unopened.end()) return {};
  if (*line && (*line)->cause == EntryCause::opening) {  // one append opens all its payments
    for (const Entry& entry : known->second.counted) followed.totals.add(entry, -1);
    followed.unopened.erase(known);
  } else if (!std::exchange(known->second.is_stale, true)) {
    followed.stale.push_back(*id);
  }
  return {};
}

Answered<void> RunningTotals::count_unopened(ShardNumber shard, Followed& followed) const {
  for (; !followed.stale.empty(); followed.stale.pop_back()) {
    const auto known = followed.unopened.find(followed.stale.back());
    if (known == followed.unopened.end()) continue;
    const auto lines = opening_lines(journal_, shard, known->first);
    if (!lines) return tl::unexpected{lines.error()};
    Unopened& order = known->second;
    for (const Entry& entry : std::exchange(order.counted, {})) followed.totals.add(entry, -1);
    for (const LedgerLine& line : *lines)
      followed.totals.add(order.counted.emplace_back(line.entry), 1);
    order.is_stale = false;
  }
  followed.stale.shrink_to_fit();
  return {};
}

Answered<std::vector<MonthTotals>> RunningTotals::months_of(ShardNumber shard,
                                                            const UserId* payee) {
  return read(shard, [&](const Followed& followed) { return followed.totals.months_of(payee); });
}

Answered<std::vector<PayeeBalance>> RunningTotals::unpaid_payees(ShardNumber shard,
                                                                 PaymentMode mode,
                                                                 const std::string& after,
                                                                 std::size_t limit) {
  return read(shard, [&](const Followed& followed) {
    return followed.totals.unpaid_payees(mode, after, limit);
  });
}

Answered<std::vector<OrderId>> RunningTotals::unopened_orders(ShardNumber shard,
                                                              std::size_t limit) {
  return read(shard, [&](const Followed& followed) {
    std::vector<OrderId> found;
    for (auto each = followed.unopened.begin();
         each != followed.unopened.end() && found.size() < limit; ++each)
      found.push_back(each->first);
    return found;
  });
}

Answered<ShowSales> RunningTotals::sales_of(const ShowId& show) {
  return read(
      ShardMap{journal_.shard_count()}.shard_of(show.slot()),
      [&](const Followed& followed) { return followed.totals.sales_of(show, counts_tests_); });
}

Answered<std::set<OrderId>> RunningTotals::find_contacts(ShardNumber shard,
                                                         const ContactSearch& search) {
  return read(shard, [&](const Followed& followed) { return followed.contacts.find(search); });
}

// A snapshot is at least as new as the log that was read, so a later offer adds its ticket again.
Answered<std::vector<TicketRow>> RunningTotals::resales_of(const ShowId& show,
                                                           std::size_t examined_max) {
  const ShardNumber shard = ShardMap{journal_.shard_count()}.shard_of(show.slot());
  const auto collect = [&](Followed& followed) -> Answered<std::vector<TicketRow>> {
    std::vector<TicketRow> rows;
    auto each = followed.offered.lower_bound(ticket_at(show, 0));
    for (; each != followed.offered.end() && show_of(*each) == show && examined_max > 0;
         --examined_max) {
      const auto ticket = stored_aggregate<Ticket>(journal_, shard, *each);
      if (!ticket || !ticket->state) return failed_with(Failure::unavailable);
      if (ticket->state->is_for_sale()) rows.push_back({*each, ticket->version, *ticket->state});
      each = ticket->state->resale ? std::next(each) : followed.offered.erase(each);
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
