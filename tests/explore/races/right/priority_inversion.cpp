// Whoever has a lock is as urgent as the most urgent who waits for it (priority inheritance). The
// lab has another answer: hold no lock while somebody else can have the core.
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::right::priority_inversion {
namespace {

constexpr int pages = 6;

struct Core {
  bool is_locked = false, buyer_waits = false, report_runs = false;
  int pages_meanwhile = 0;
};

Part backup(Stage& stage, Core& core) {
  const auto has_core = [&core] { return !core.report_runs || core.buyer_waits; };
  co_await stage.when(has_core, "takes the lock");
  core.is_locked = true;
  co_await stage.when(has_core, "copies the ticket");
  co_await stage.when(has_core, "gives the lock back");
  core.is_locked = false;
}

Part report(Stage& stage, Core& core) {
  const auto has_core = [&core] { return !core.buyer_waits; };
  for (int i = 0; i < 3; ++i) co_await stage.turn("has nothing to do yet");
  for (int page = 1; page <= pages; ++page) {
    co_await stage.when(has_core, "prints a page");
    core.report_runs = page < pages;
    if (core.buyer_waits && ++core.pages_meanwhile == pages - 1)
      stage.fail("the buyer has waited for a report of " + std::to_string(pages) + " pages");
  }
}

Part buy(Stage& stage, Core& core) {
  co_await stage.turn("wants the lock");
  core.buyer_waits = core.is_locked;
  co_await stage.when([&core] { return !core.is_locked; }, "takes the lock, and buys");
  core.buyer_waits = false;
}

void set(Stage& stage) {
  auto& core = stage.share<Core>();
  stage.enter("backup", backup(stage, core));
  stage.enter("report", report(stage, core));
  stage.enter("buyer", buy(stage, core));
}

const RaceRegistration registration{
    {"priority_inversion", "an urgent buyer does not wait for a report", set, /*is_right=*/true}};

}  // namespace
}  // namespace usher::explore::workbook::right::priority_inversion
