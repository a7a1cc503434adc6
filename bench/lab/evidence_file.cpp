#include "bench/lab/evidence_file.hpp"

#include <algorithm>
#include <array>
#include <type_traits>

namespace usher::lab {
namespace {

static_assert(std::is_trivially_copyable_v<Record>);

// More than any run has, and less than a machine: a damaged number must not ask for all memory.
constexpr std::uint64_t tickets_max = 100'000'000, records_max = 2'000'000'000;
constexpr std::uint64_t records_at_once = 1 << 20;

// What a ticket can have become. All else stays as make_tickets() made it.
struct Left {
  std::uint64_t version = 0;
  std::int64_t price = 0;
  std::int64_t deadline = 0;
  OrderId order;
  std::uint8_t is_held = 0;
  std::uint8_t is_sold = 0;
  std::uint8_t is_changed = 0;  // something else: no right run does that
};
static_assert(std::is_trivially_copyable_v<Left>);

Left left_of(const VersionedTicket& ticket, const VersionedTicket& before) {
  Left left;
  left.version = ticket.version;
  left.price = ticket.state.listing.price.minor;
  if (ticket.state.hold) {
    left.is_held = 1;
    left.is_sold = ticket.state.hold->sold ? 1 : 0;
    left.order = ticket.state.hold->order;
    left.deadline = ticket.state.hold->deadline;
  }
  auto same = ticket.state;
  same.listing.price = before.state.listing.price;
  same.hold = before.state.hold;
  left.is_changed = same == before.state ? 0 : 1;
  return left;
}

VersionedTicket ticket_of(const Left& left, VersionedTicket ticket) {
  ticket.version = left.version;
  ticket.state.listing.price = Money{left.price};
  ticket.state.hold.reset();
  if (left.is_held != 0)
    ticket.state.hold = Ticket::Hold{left.order, left.deadline, left.is_sold != 0};
  if (left.is_changed != 0) ticket.state.listing.title += " (changed)";
  return ticket;
}

template <class T>
void write(std::ostream& out, const T* from, std::size_t count) {
  out.write(reinterpret_cast<const char*>(from), static_cast<std::streamsize>(count * sizeof(T)));
}
template <class T>
bool read(std::istream& in, T* to, std::size_t count) {
  in.read(reinterpret_cast<char*>(to), static_cast<std::streamsize>(count * sizeof(T)));
  return static_cast<bool>(in);
}

}  // namespace

void write_evidence(const Evidence& evidence, const std::string& about, std::ostream& out) {
  out << about << '\n';
  std::array<std::uint64_t, 3> counts{evidence.after.size(), 0, sizeof(Record)};
  for (const Records& records : evidence.records) counts[1] += records.size();
  write(out, counts.data(), counts.size());
  for (std::size_t i = 0; i < evidence.after.size(); ++i) {
    const Left left = left_of(evidence.after[i], evidence.before[i]);
    write(out, &left, 1);
  }
  for (const Records& records : evidence.records) write(out, records.data(), records.size());
}

std::expected<Evidence, std::string> read_evidence(std::istream& in) {
  const auto fail = [](const char* why) { return std::unexpected(std::string{why}); };
  std::array<std::uint64_t, 3> counts{};
  if (!read(in, counts.data(), counts.size())) return fail("it ends before its records");
  const auto [tickets, calls, record_size] = counts;
  if (record_size != sizeof(Record)) return fail("another version of the lab has written it");
  if (tickets > tickets_max || calls > records_max)
    return fail("it is damaged: nobody had so many");
  Evidence evidence;
  for (std::uint64_t i = 0; i < tickets; ++i) {
    Left left;
    if (!read(in, &left, 1)) return fail("it ends within its tickets");
    if (i == 0) evidence.before = make_tickets(tickets);
    evidence.after.push_back(ticket_of(left, evidence.before[i]));
  }
  for (std::uint64_t rest = calls; rest > 0;) {
    Records records(std::min(rest, records_at_once));
    if (!read(in, records.data(), records.size())) return fail("it ends within its records");
    for (const Record& record : records) {
      if (record.ticket >= tickets) return fail("a record is of no ticket");
      if (record.deed > Deed::pay_late) return fail("a record is of no deed");
      if (record.end_ns < record.start_ns) return fail("a record ends before it starts");
    }
    rest -= records.size();
    evidence.records.push_back(std::move(records));
  }
  return evidence;
}

}  // namespace usher::lab
