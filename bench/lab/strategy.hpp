// A strategy: what makes sure that calls to one ticket happen one after the other (or as if). To
// add one, write one file in strategies/ that ends with a Registration; docs/lab/usher-lab.md has
// an example.
#pragma once

#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "bench/lab/ticket_work.hpp"

namespace usher::lab {

class Client;

// How the actors of a strategy run, if it has any. What is not said is as in `usher serve`
// (actors/runtime/scheduling/actor_threads.hpp; the self-test compares them).
struct ActorSettings {
  bool steals = false;      // CAF's own default, work stealing, in place of the server's scheduler
  std::size_t workers = 0;  // threads; 0: as many as the server takes
  std::size_t quantum = 0;  // messages that an actor handles in one go; 0: CAF's default, no limit
  bool copies = false;      // calls and answers are copied into their messages
  std::size_t awake = 100;  // of `passivating`: how many tickets have an actor at a time
};

// What a strategy starts with.
struct Setup {
  std::vector<VersionedTicket> tickets;
  std::size_t clients = 1;  // Call::client is below this
  Work work;
  ActorSettings actors{};
};

class Strategy {
 public:
  Strategy() = default;
  Strategy(const Strategy&) = delete;
  Strategy& operator=(const Strategy&) = delete;
  virtual ~Strategy() = default;

  // Does what the call asks, and returns when it is done. Called by many threads at once, by one
  // at a time for each client.
  virtual Answer execute(const Call& call) = 0;

  // Called when no client is at work any more.
  virtual VersionedTicket final_state(std::size_t ticket) = 0;

  // Lets all clients do what they have to, and returns when all are done. By default each has a
  // thread of its own that waits for its answers; a strategy whose clients need not wait (actors)
  // has its own way.
  virtual void drive(std::span<Client> clients);

  // The CPU time so far of a process that the strategy has started. It counts as the lab's own.
  [[nodiscard]] virtual double child_cpu_seconds() const { return 0; }
};

struct StrategyKind {
  std::string_view name;
  std::string_view meaning;
  std::unique_ptr<Strategy> (*make)(Setup);
  bool is_broken = false;   // on purpose, to show that the checks find it
  bool is_durable = false;  // answers only what is on the disk: a call takes milliseconds
  // All tickets of a call change at one moment, or none. Of another strategy the clients want one
  // after the other, and give back what they have when one is refused.
  bool takes_orders = false;
};

// In the order of their names.
const std::vector<StrategyKind>& strategies();
const StrategyKind* find_strategy(std::string_view name);

// At namespace scope in the strategy's file.
struct Registration {
  explicit Registration(const StrategyKind& kind);
};

template <class S>
std::unique_ptr<Strategy> make_strategy(Setup setup) {
  return std::make_unique<S>(std::move(setup));
}

}  // namespace usher::lab
