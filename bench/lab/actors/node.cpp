// The real node, in this process: the market's door, the actors behind it, and the journal on the
// disk. It runs as `usher serve` does when nothing else is said, but without HTTP, in a folder of
// its own in the working directory. It takes reads and edits, and gives up all else: on a node
// nobody reserves a ticket without an order, which then ends by itself. `--hold-ns` means nothing
// to it, as its rules are its own.
#include <functional>
#include <future>
#include <latch>
#include <memory>
#include <semaphore>
#include <thread>
#include <utility>

#include "actors/market/tickets/ticket_service.hpp"
#include "base/invariant.hpp"
#include "base/scheduler_threads.hpp"
#include "bench/lab/client.hpp"
#include "bench/lab/scratch_folder.hpp"
#include "bench/lab/strategy.hpp"
#include "bench/local_node.hpp"

namespace usher::lab {
namespace {

constexpr DurationMs ask_ms_max = 60'000;

MarketOptions market_options(const ActorSettings& actors) {
  MarketOptions options;
  options.scheduler_threads = actors.workers > 0
                                  ? actors.workers
                                  : scheduler_threads_for(std::thread::hardware_concurrency());
  return options;
}

class RealNode final : public Strategy {
 public:
  explicit RealNode(Setup setup)
      : created_at_(setup.tickets[0].state.created_at),
        node_(folder_.path(), {}, market_options(setup.actors)) {
    offer(setup.tickets);
  }
  ~RealNode() override { INVARIANT(node_.stop()); }

  Answer execute(const Call& call) override {
    if (!is_taken(call)) return given_up();
    return answer_to(call, wait_for(call.ticket, call.command));
  }

  VersionedTicket final_state(std::size_t ticket) override {
    const auto seen = wait_for(ticket, {});
    VersionedTicket left{*seen.state, seen.version};
    left.state.created_at = created_at_;  // by the lab's time; the node has a clock
    return left;
  }

  // Nobody waits for an answer, as behind HTTP; but who sleeps now and then needs a thread.
  void drive(std::span<Client> clients) override {
    if (clients[0].pauses()) return Strategy::drive(clients);
    std::latch all_are_done{static_cast<std::ptrdiff_t>(clients.size())};
    for (Client& client : clients) go_on(client, all_are_done);
    all_are_done.wait();
  }

 private:
  static bool is_taken(const Call& call) {
    return call.is_read() || std::holds_alternative<Ticket::Edit>(*call.command);
  }
  static Answer given_up() {
    Answer answer;
    answer.is_aborted = true;
    return answer;
  }
  static Answer answer_to(const Call& call, const Seen<Ticket>& seen) {
    if (call.is_read()) return Work{}.read({*seen.state, seen.version});
    Answer answer;
    answer.version = seen.version;
    answer.events = {Ticket::Edited{seen.state->listing}};
    answer.decides = 1;
    return answer;
  }

  void offer(const std::vector<VersionedTicket>& tickets) {
    constexpr std::ptrdiff_t at_once = 1'024;
    std::counting_semaphore<at_once> room{at_once};
    for (const VersionedTicket& ticket : tickets) {
      room.acquire();
      ids_.push_back(node_.market().ids.new_ticket_id());
      ask(ids_.size() - 1, Ticket::Create{ticket.state.listing},
          [&room](const Seen<Ticket>&) { room.release(); });
    }
    for (std::ptrdiff_t i = 0; i < at_once; ++i) room.acquire();
  }

  void go_on(Client& client, std::latch& all_are_done) {
    while (const Call* call = client.next()) {
      client.asks();
      if (is_taken(*call))
        return ask(call->ticket, call->command, [&, call](const Seen<Ticket>& seen) {
          client.answered(answer_to(*call, seen));
          go_on(client, all_are_done);
        });
      client.answered(given_up());
    }
    all_are_done.count_down();
  }

  // No command: a read. `done` is called by one of the node's threads.
  void ask(std::size_t ticket, const std::optional<Ticket::Command>& command,
           std::function<void(const Seen<Ticket>&)> done) {
    Market& market = node_.market();
    const TimeMs deadline = market.now() + ask_ms_max;
    const auto hand_on = [done = std::move(done)](const Answered<Seen<Ticket>>& answer) {
      INVARIANT(answer);  // nobody reserves, and all deadlines are far away
      done(*answer);
    };
    if (command)
      market.tickets.ask(ids_[ticket], *command, {.deadline = deadline, .if_version = {}})
          .start(hand_on);
    else
      market.tickets.get(ids_[ticket], deadline).start(hand_on);
  }

  Seen<Ticket> wait_for(std::size_t ticket, const std::optional<Ticket::Command>& command) {
    const auto promise = std::make_shared<std::promise<Seen<Ticket>>>();
    ask(ticket, command, [promise](const Seen<Ticket>& seen) { promise->set_value(seen); });
    return promise->get_future().get();
  }

  const TimeMs created_at_;
  const ScratchFolder folder_;
  bench::LocalNode node_;
  std::vector<TicketId> ids_;
};

const Registration registration{
    {.name = "node",
     .meaning = "the real node with its journal, asked for reads and edits; clients never wait",
     .make = make_strategy<RealNode>,
     .is_durable = true}};

}  // namespace
}  // namespace usher::lab
