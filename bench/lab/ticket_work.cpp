#include "bench/lab/ticket_work.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

namespace usher::lab {
namespace {

void turn(std::uint64_t turns) {
  std::uint64_t x = turns;
  for (std::uint64_t i = 0; i < turns; ++i) {
    x += i ^ (x >> 3);
    asm volatile("" : "+r"(x));  // the compiler must believe that somebody looks at it
  }
}

double measure_turns_per_ns() {
  constexpr std::uint64_t turns = 200'000;
  constexpr int attempts = 7;
  auto best = std::chrono::nanoseconds::max();
  for (int i = 0; i < attempts; ++i) {
    const auto start = std::chrono::steady_clock::now();
    turn(turns);
    best = std::min<std::chrono::nanoseconds>(best, std::chrono::steady_clock::now() - start);
  }
  return static_cast<double>(turns) / static_cast<double>(std::max<std::int64_t>(1, best.count()));
}

Answer carry_out(VersionedTicket& ticket, Ticket::Decision decision) {
  Answer answer;
  answer.decides = 1;
  if (decision) {
    for (const auto& event : decision->events) {
      ticket.state = Ticket::evolve(&ticket.state, event);
      ++ticket.version;
    }
    answer.events = std::move(decision->events);
  } else {
    answer.rejection = decision.error();
  }
  answer.version = ticket.version;
  return answer;
}

}  // namespace

std::int64_t now_ns() {
  return std::chrono::duration_cast<std::chrono::nanoseconds>(
             std::chrono::steady_clock::now().time_since_epoch())
      .count();
}

double Spin::turns_per_ns() {
  static const double measured = measure_turns_per_ns();
  return measured;
}

Spin::Spin(std::uint64_t ns)
    : ns_(ns),
      turns_(ns == 0 ? 0 : static_cast<std::uint64_t>(static_cast<double>(ns) * turns_per_ns())) {}

void Spin::operator()() const { turn(turns_); }

Ticket::Decision Work::decide(const VersionedTicket& ticket, const Call& call) const {
  hold_();
  return Ticket::decide(&ticket.state, *call.command, call.now);
}

Answer Work::read(const VersionedTicket& ticket) const {
  read_hold_();
  Answer answer;
  answer.version = ticket.version;
  answer.price = ticket.state.listing.price;
  if (ticket.state.hold) answer.holder = ticket.state.hold->order;
  return answer;
}

Answer Work::serve(VersionedTicket& ticket, const Call& call) const {
  const std::int64_t begun_ns = call.is_timed ? now_ns() : 0;
  Answer answer = call.is_read() ? read(ticket) : carry_out(ticket, decide(ticket, call));
  answer.begun_ns = begun_ns;
  return answer;
}

Answer Work::serve_order(const std::vector<VersionedTicket*>& tickets, const Call& call) const {
  const std::int64_t begun_ns = call.is_timed ? now_ns() : 0;
  std::vector<Answer> answers;
  if (call.is_read()) {
    for (const VersionedTicket* ticket : tickets) answers.push_back(read(*ticket));
  } else {
    // Nothing is changed before all have agreed.
    std::vector<Ticket::Decision> decisions;
    for (std::size_t i = 0; i < tickets.size(); ++i) {
      decisions.push_back(decide(*tickets[i], call));
      if (decisions.back()) continue;
      Answer refusal = carry_out(*tickets[i], std::move(decisions.back()));
      refusal.refused_by = call.tickets[i];
      refusal.begun_ns = begun_ns;
      return refusal;
    }
    for (std::size_t i = 0; i < tickets.size(); ++i)
      answers.push_back(carry_out(*tickets[i], std::move(decisions[i])));
  }
  Answer answer = std::move(answers.front());
  answer.begun_ns = begun_ns;
  answer.further.assign(std::make_move_iterator(answers.begin() + 1),
                        std::make_move_iterator(answers.end()));
  return answer;
}

VersionedTicket Work::after(const VersionedTicket& ticket,
                            const std::vector<Ticket::Event>& events) {
  VersionedTicket next{{}, ticket.version + events.size()};
  const Ticket::State* state = &ticket.state;
  for (const auto& event : events) {
    next.state = Ticket::evolve(state, event);
    state = &next.state;
  }
  return next;
}

}  // namespace usher::lab
