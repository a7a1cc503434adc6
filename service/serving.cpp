#include "service/serving.hpp"

#include <chrono>
#include <utility>

namespace usher {

std::string why_failed(const Store& store) {
  const FailedReads reads = store.failed_reads();
  return store.failure().value_or(reads.count > 0 ? reads.first : "not by the disk");
}

int wait_until_over(Signals& signals, const RocksdbStore& store, Gauges& gauges,
                    const std::function<bool()>& look, const std::function<void()>& reload) {
  constexpr std::chrono::milliseconds poll{200};
  bool has_told_of_read = false;
  for (;;) {
    // Before the look, so that there is one behind whatever has failed.
    const bool has_store_failed = store.failure().has_value();
    const bool is_over = gauges.journal_failed.load() || gauges.actor_failed.load();
    if (const auto reads = store.failed_reads();
        reads.count > 0 && !std::exchange(has_told_of_read, true))
      log::error("a part of the data can't be read: `usher verify` says how much it is",
                 {{"why", reads.first}});
    const bool goes_on = look() && !has_store_failed;
    if (!goes_on) gauges.journal_failed.store(true);
    if (!goes_on || is_over) return exit_needs_restart;
    const auto event = signals.wait(poll);
    if (event == Signals::Event::stop) return 0;
    if (event == Signals::Event::reload && reload) reload();
    store.check_place();
  }
}

}  // namespace usher
