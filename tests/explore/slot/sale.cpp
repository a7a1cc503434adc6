#include "tests/explore/slot/sale.hpp"

#include <memory>
#include <optional>

#include "actors/market/wiring/all_aggregates.hpp"
#include "actors/market/wiring/node.hpp"
#include "tests/explore/slot/crowd.hpp"
#include "tests/explore/slot/mutations.hpp"
#include "tests/sim/describe.hpp"
#include "tests/sim/disk_checks.hpp"
#include "tests/sim/world.hpp"
#include "tests/support/memory_store.hpp"

namespace usher::explore::slot {
namespace {

constexpr std::size_t steps_per_request = 10, steps_per_tick = 100, steps_per_crash = 500;
constexpr DurationMs tick_ms = 1'000;
constexpr DurationMs ending_ms = 4 * Crowd::hold_ms;
constexpr std::size_t records_max = 10'000;  // of one turn

MarketOptions options_of(Seed seed) {
  MarketOptions options;
  options.simulated = options.payouts = true;
  options.shard_count = 1;
  options.gateway_workers = 2;
  options.recover_from_memory = seed % 2 == 0;  // otherwise a worker reads for the transaction
  return options;
}

// Adds requests, answers, ticks and crashes to the story. The world adds the turns.
sim::Trace::Sink sink_of(const sim::Plan& plan) {
  if (plan.story == nullptr) return plan.sink;
  return [&plan](const std::string& line) {
    const bool is_turn = line.starts_with(' ');
    if (!is_turn) plan.story->push_back({"outside", line});
    if (plan.sink) plan.sink(line);
  };
}

class Sale {
 public:
  explicit Sale(const sim::Plan& plan)
      : plan_(plan),
        guide_(plan.script != nullptr ? Guide{*plan.script, plan.seed}
                                      : Guide{plan.schedule.value(), plan.seed,
                                              static_cast<std::uint32_t>(plan.steps), plan.steps}),
        trace_(sink_of(plan)) {}

  sim::Outcome run() {
    set_up();
    while (!findings_.any() && guide_.next_step()) step(guide_.dice_of_step());
    finish();
    crash();
    sim::check_disk(disk_, findings_);
    return {findings_.first(), {.steps = turns_}, trace_.hash()};
  }

 private:
  // These turns are not explored.
  void set_up() {
    start();
    test::Dice dice{0};
    crowd_.publish_show([&] {
      while (world_.run_one(dice)) continue;
    });
    guide_.record(plan_.tape);
    world_.tell(plan_.story);
    world_.tap([this](const caf::actor&, caf::mailbox_element& message) {
      mutate(static_cast<Mutation>(plan_.mutation), message);
    });
  }

  void start() {
    const MarketOptions options = options_of(plan_.seed);
    JournalOptions journal_options;
    journal_options.application = TicketShop::application();
    journal_options.shard_count = options.shard_count;
    journal_options.clock_us = [this] { return world_.clock().now_us(); };
    journal_ = Journal::open(store_.emplace(disk_), std::move(journal_options)).value();
    node_.emplace(world_.actors(), NodeParts{.clock = world_.clock(),
                                             .journal = *journal_,
                                             .gateway = *gateway_,
                                             .options = options,
                                             .scrypt = {.n = 16, .r = 1, .p = 1},
                                             .on_committed = {},
                                             .log = {}});
    node_->start();
    crowd_.connect(&node_->market());
    observe();
  }

  void crash() {
    crowd_.connect(nullptr);
    world_.crash();
    node_.reset();
    journal_.reset();
    store_.reset();
  }

  void step(test::Dice dice) {
    if (dice.one_in(steps_per_crash)) {
      trace_.note("crash", {}, [] { return "crash and restart"; });
      crash();
      return start();
    }
    if (dice.one_in(steps_per_tick)) return tick();
    if (dice.one_in(steps_per_request) || !take_turn()) crowd_.act(dice);
  }

  void tick() {
    trace_.note("tick", {}, [] { return "a second passes"; });
    world_.pass(tick_ms);
  }

  bool take_turn() {
    if (findings_.any() || !world_.run_one(guide_)) return false;
    ++turns_;
    observe();
    return true;
  }

  void observe() {
    if (journal_->feed_end() == observed_) return;
    const auto records = journal_->read_feed(observed_, records_max);
    for (const FeedRecord& fed : records.value()) {
      hall_.apply(fed.record);
      observed_ = fed.seq;
    }
    hall_.check(findings_);
  }

  void finish() {
    for (DurationMs ms = 0; ms < ending_ms && !findings_.any(); ms += tick_ms) {
      tick();
      while (take_turn()) continue;
    }
    if (crowd_.unanswered() > 0) findings_.report("progress", "a request is never answered");
    for (const auto& [id, ticket] : hall_.tickets)
      if (ticket.hold && !ticket.hold->sold)
        findings_.report("progress", sim::brief(id) + " is neither sold nor released");
  }

  const sim::Plan& plan_;
  Guide guide_;
  sim::Trace trace_;
  sim::Findings findings_;
  sim::World world_{trace_, sim::describe};
  Hall hall_;
  Crowd crowd_{hall_, trace_, findings_};
  const std::unique_ptr<PaymentGateway> gateway_ = make_sandbox_gateway({});
  const std::shared_ptr<MemoryDisk> disk_ = std::make_shared<MemoryDisk>();
  std::optional<MemoryStore> store_;
  std::unique_ptr<Journal> journal_;
  std::optional<Node> node_;
  FeedSeq observed_ = 0;
  std::uint64_t turns_ = 0;
};

}  // namespace

sim::Outcome simulate_sale(const sim::Plan& plan) { return Sale{plan}.run(); }

}  // namespace usher::explore::slot
