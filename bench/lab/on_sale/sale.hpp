// What all C++ strategies share during a run: the arrivals, the work of a decision, and the way to
// the answer. lab_on_sale.erl does the same in Erlang, so change both together.
#pragma once

#include <atomic>
#include <chrono>
#include <optional>

#include "bench/lab/on_sale/commit_log.hpp"
#include "bench/lab/on_sale/history.hpp"
#include "bench/lab/on_sale/plan.hpp"

namespace usher::lab::on_sale {

// Between open() and finish(), any thread may call it.
class Sale {
 public:
  // The plan must outlive the sale. A strategy that has its own log uses answer() alone.
  explicit Sale(const Plan& plan, bool has_own_log = false);

  void open() { opened_ = std::chrono::steady_clock::now(); }
  [[nodiscard]] Nanoseconds now_ns() const;

  // Takes the next party if it is due and there is room for it. It never waits.
  [[nodiscard]] std::optional<PartyIndex> poll();
  // Every party has been taken, or the strategy is overloaded.
  [[nodiscard]] bool is_closed() const { return is_closed_; }

  // Keeps the processor busy for the time that a decision takes.
  void work() const;
  // Answers as soon as the holds that were concluded so far are durable, and does not wait for
  // that. Conclude a hold before another decision can see it.
  void conclude(PartyIndex party, Verdict verdict);
  void answer(PartyIndex party, Verdict verdict);

  // Waits for the answers. Call it once nobody polls any more.
  [[nodiscard]] History finish();

 private:
  static constexpr std::size_t cache_line = 64;

  const Plan& plan_;
  History history_;
  std::chrono::steady_clock::time_point opened_;
  std::atomic<bool> is_closed_ = false;
  alignas(cache_line) std::atomic<PartyIndex> started_ = 0;
  alignas(cache_line) std::atomic<PartyIndex> answered_ = 0;
  alignas(cache_line) std::optional<CommitLog> log_;
};

}  // namespace usher::lab::on_sale
