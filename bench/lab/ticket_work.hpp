// What happens to a ticket, whatever protects it: the marketplace's own rules
// (actors/market/domain, unchanged), and on top as much busy work as the workload asks for.
// Strategies differ only in who may do this when.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "actors/market/domain/tickets/ticket.hpp"

namespace usher::lab {

std::int64_t now_ns();  // of one monotonic clock

// The version is the number of the ticket's events.
struct VersionedTicket {
  Ticket::State state;
  Version version = 0;
  bool operator==(const VersionedTicket&) const = default;
};

inline constexpr std::size_t order_tickets_max = 8;  // of one order

// What a client asks of one ticket, or of all tickets of an order: a command, or to read them.
struct Call {
  std::size_t client = 0;                  // one client asks one thing at a time
  std::size_t ticket = 0;                  // the first one
  std::optional<Ticket::Command> command;  // none: read
  TimeMs now = 0;                          // made up: the domain knows no clock, nor does the lab
  bool is_timed = false;                   // whoever serves it says when he began
  // All of them, each once, as the client names them. More than one only for strategies that take
  // whole orders (StrategyKind::takes_orders).
  std::span<const std::uint32_t> tickets{};

  [[nodiscard]] bool is_read() const { return !command; }
};

struct Answer {
  // Of the ticket when it was read or decided about; behind the own events, if there are any.
  Version version = 0;
  std::vector<Ticket::Event> events;
  std::optional<Rejection> rejection;
  bool is_aborted = false;  // the strategy gave up: nothing happened
  // How often decide() ran for this answer. All but the last were thrown away (all, if aborted).
  std::uint32_t decides = 0;
  std::int64_t begun_ns = 0;   // of a timed call that could have to wait: when it was its turn
  std::uint32_t messages = 0;  // between actors, for this call
  // What a read saw.
  Money price;
  std::optional<OrderId> holder;
  // Of an order: what became of its second ticket, its third one ... If it was refused, nothing
  // became of any, and this is the answer of the one that refused.
  std::vector<Answer> further{};
  std::uint32_t refused_by = 0;
};

// Busy work of a known length: a chain of additions and shifts that no compiler shortens and no
// core runs in parallel. Its unit is measured once per process (best of several, so that other
// processes do not lengthen it).
class Spin {
 public:
  explicit Spin(std::uint64_t ns = 0);
  void operator()() const;
  [[nodiscard]] std::uint64_t ns() const { return ns_; }

  static double turns_per_ns();

 private:
  std::uint64_t ns_ = 0, turns_ = 0;
};

class Work {
 public:
  // `hold_ns`: inside each decide; `read_hold_ns`: inside each read.
  Work(std::uint64_t hold_ns, std::uint64_t read_hold_ns)
      : hold_(hold_ns), read_hold_(read_hold_ns) {}
  Work() = default;

  [[nodiscard]] std::uint64_t hold_ns() const { return hold_.ns(); }
  [[nodiscard]] std::uint64_t read_hold_ns() const { return read_hold_.ns(); }

  [[nodiscard]] Ticket::Decision decide(const VersionedTicket& ticket, const Call& call) const;
  [[nodiscard]] Answer read(const VersionedTicket& ticket) const;
  // Reads, or decides and changes the ticket. Nobody else may touch it meanwhile.
  [[nodiscard]] Answer serve(VersionedTicket& ticket, const Call& call) const;
  // The same for all tickets of the call: all of them change or, if one refuses, none.
  // `tickets[number]` is a VersionedTicket, in a vector or in a map.
  template <class Tickets>
  [[nodiscard]] Answer serve_all(Tickets& tickets, const Call& call) const {
    if (call.tickets.size() < 2) return serve(tickets[call.ticket], call);
    std::vector<VersionedTicket*> wanted;
    for (const std::uint32_t number : call.tickets) wanted.push_back(&tickets[number]);
    return serve_order(wanted, call);
  }

  [[nodiscard]] static VersionedTicket after(const VersionedTicket& ticket,
                                             const std::vector<Ticket::Event>& events);

 private:
  [[nodiscard]] Answer serve_order(const std::vector<VersionedTicket*>& tickets,
                                   const Call& call) const;

  Spin hold_, read_hold_;
};

}  // namespace usher::lab
