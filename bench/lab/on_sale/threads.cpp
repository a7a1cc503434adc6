// The strategies on plain threads. An idle worker takes the next party and decides it itself.
#include <atomic>
#include <mutex>
#include <thread>
#include <vector>

#include "bench/lab/on_sale/sale.hpp"
#include "bench/lab/on_sale/strategies.hpp"

namespace usher::lab::on_sale {
namespace {

// A decision is shorter than it takes to sleep and be woken, so a waiter yields and tries again
// before it sleeps.
class AdaptiveMutex {
 public:
  void lock() {
    constexpr int tries_max = 1'000;
    for (int tries = 0; tries < tries_max; ++tries) {
      if (mutex_.try_lock()) return;
      std::this_thread::yield();
    }
    mutex_.lock();
  }
  void unlock() { mutex_.unlock(); }

 private:
  std::mutex mutex_;
};

// Each has its own cache line, so that neighbours do not slow each other down.
struct alignas(64) SharedRow {
  AdaptiveMutex mutex;
  std::atomic<Seats> taken = 0;  // written under a lock; the optimistic strategy reads without one
};
struct alignas(64) ShowLock {
  AdaptiveMutex mutex;
};

template <class Decide>
History run_workers(const Plan& plan, const Decide& decide) {
  std::vector<SharedRow> rows(plan.all_rows());
  Sale sale{plan};
  const auto serve = [&] {
    while (!sale.is_closed())
      if (const auto index = sale.poll())
        decide(sale, *index, rows[plan.row_of(plan.parties[*index])]);
      else
        std::this_thread::yield();
  };
  sale.open();
  std::vector<std::thread> workers(plan.settings.threads);
  for (std::thread& worker : workers) worker = std::thread{serve};
  for (std::thread& worker : workers) worker.join();
  History history = sale.finish();
  for (const SharedRow& row : rows) history.taken.push_back(row.taken);
  return history;
}

// The caller holds a lock that covers the row.
void take_seats(Sale& sale, PartyIndex index, Seats wanted, SharedRow& row) {
  sale.conclude(index, Verdict::held);
  row.taken.store(row.taken | wanted, std::memory_order_release);
}

void decide_under(AdaptiveMutex& mutex, Sale& sale, PartyIndex index, Seats wanted,
                  SharedRow& row) {
  const std::lock_guard lock{mutex};
  sale.work();
  if ((row.taken & wanted) != 0) return sale.conclude(index, Verdict::refused);
  take_seats(sale, index, wanted, row);
}

History decide_on_snapshots(const Plan& plan, bool validates) {
  std::atomic<std::uint64_t> retries = 0;
  History history = run_workers(plan, [&](Sale& sale, PartyIndex index, SharedRow& row) {
    const Seats wanted = plan.parties[index].seats;
    for (;; ++retries) {
      const Seats seen = row.taken;
      sale.work();
      // A seat stays taken, so a refusal needs no validation.
      if ((seen & wanted) != 0) return sale.conclude(index, Verdict::refused);
      const std::lock_guard lock{row.mutex};
      if (!validates || row.taken == seen) return take_seats(sale, index, wanted, row);
    }
  });
  history.retries = retries;
  return history;
}

}  // namespace

History sell_as_control(const Plan& plan) {
  constexpr PartyIndex parties_per_hold = 4;  // about as in a real sale
  return run_workers(plan, [](Sale& sale, PartyIndex index, SharedRow&) {
    sale.work();
    sale.conclude(index, index % parties_per_hold == 0 ? Verdict::held : Verdict::refused);
  });
}

History sell_with_show_locks(const Plan& plan) {
  std::vector<ShowLock> shows(plan.settings.shows);
  return run_workers(plan, [&](Sale& sale, PartyIndex index, SharedRow& row) {
    const Party& party = plan.parties[index];
    decide_under(shows[party.show].mutex, sale, index, party.seats, row);
  });
}

History sell_with_row_locks(const Plan& plan) {
  return run_workers(plan, [&](Sale& sale, PartyIndex index, SharedRow& row) {
    decide_under(row.mutex, sale, index, plan.parties[index].seats, row);
  });
}

History sell_optimistically(const Plan& plan) {
  return decide_on_snapshots(plan, /*validates=*/true);
}

History sell_without_validation(const Plan& plan) {
  return decide_on_snapshots(plan, /*validates=*/false);
}

}  // namespace usher::lab::on_sale
