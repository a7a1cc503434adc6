#include "service/serving.hpp"

#include <chrono>
#include <utility>

namespace usher {
namespace {

bool has_failed(const Gauges& gauges) { return gauges.journal_failed || gauges.actor_failed; }

// A disk that hangs may hold the thread that looks after a node, and the journal's actor, which
// would have noticed it. As long as this lives, the node ends all the same.
class Watchdog {
 public:
  Watchdog(Signals& signals, Gauges& gauges) : signals_(signals), gauges_(gauges) {
    signals_.stop_when([this] { return is_over(); }, exit_needs_restart);
  }
  ~Watchdog() { signals_.stop_when({}, 0); }
  Watchdog(const Watchdog&) = delete;
  Watchdog& operator=(const Watchdog&) = delete;

 private:
  // 30 s, as a sync may take. Counted, as a process that was stopped has not hung meanwhile.
  static constexpr int still_looks_max = 300;
  static constexpr int failed_looks_max = 20;  // for the other thread to write down why, if it can

  bool is_over() {
    const std::uint64_t ticks = gauges_.core_ticks;
    still_looks_ = ticks != 0 && std::exchange(ticks_, ticks) == ticks ? still_looks_ + 1 : 0;
    if (still_looks_ > still_looks_max && !gauges_.journal_failed.exchange(true))
      log::error("the journal is stalled; the disk may be unresponsive");
    return has_failed(gauges_) && ++failed_looks_ > failed_looks_max;
  }

  Signals& signals_;
  Gauges& gauges_;
  std::uint64_t ticks_ = 0;
  int still_looks_ = 0, failed_looks_ = 0;
};

}  // namespace

std::string why_failed(const Store& store) {
  const FailedReads reads = store.failed_reads();
  return store.failure().value_or(reads.count > 0 ? reads.first : "see the preceding log lines");
}

int wait_until_over(Signals& signals, const RocksdbStore& store, Gauges& gauges,
                    const std::function<bool()>& look, const std::function<void()>& reload) {
  constexpr std::chrono::milliseconds poll{200};
  const Watchdog watchdog{signals, gauges};
  bool has_told_of_read = false;
  for (;;) {
    // Before the look, so that there is one behind whatever has failed.
    const bool has_store_failed = store.failure().has_value();
    const bool is_over = has_failed(gauges);
    if (const auto reads = store.failed_reads();
        reads.count > 0 && !std::exchange(has_told_of_read, true))
      log::error("some data can't be read: run `usher verify` to assess the damage",
                 {{"why", reads.first}});
    const bool goes_on = look() && !has_store_failed;
    if (!goes_on) gauges.journal_failed.store(true);
    if (!goes_on || is_over) return exit_needs_restart;
    const auto event = signals.wait(poll);
    if (event == Signals::Event::stop && !has_failed(gauges)) return 0;
    if (event == Signals::Event::reload && reload) reload();
    store.check_place();
  }
}

}  // namespace usher
