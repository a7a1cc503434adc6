#include "server/bookkeeper.hpp"

#include <algorithm>
#include <atomic>
#include <mutex>
#include <optional>

#include "actors/market/admission/missed_takedowns.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/ledger/books.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/ledger/payouts.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/shows/missed_edits.hpp"
#include "base/log/log.hpp"
#include "server/ledger_figures.hpp"
#include "server/settings.hpp"

namespace usher::cli {

struct Bookkeeper::Work {
  Work(Market& market, const Config& config)
      : call{market, Principal::the_operator(), config.actors.ask_deadline_ms},
        gateway_step_ms(std::max(config.payments.wait_ms, call.step_ms)),
        currency(currency_of(config)),
        limit{config.payments.holding_limit_ms},
        has_payees(config.payments.connect || market.ledger.gateway().admin()),
        payout_every_ms(has_payees ? config.payments.payout_every_ms : 0) {}

  const Invocation call;
  const DurationMs gateway_step_ms;
  const Currency currency;
  const http::HoldingLimit limit;
  const bool has_payees;             // also those from before Connect was switched off
  const DurationMs payout_every_ms;  // 0: never

  std::atomic<bool> is_running{false};
  std::atomic<bool> is_stopped{false};
  std::atomic<bool> is_payout_due{false};  // until a round gets as far as the payouts
  std::atomic<std::uint64_t> rounds{0};    // that have ended
  std::atomic<std::uint64_t> failures{0};
  std::atomic<std::uint64_t> failures_in_row{0};
  std::atomic<std::size_t> refused_payees{0};
  std::atomic<int> catch_ups{0};  // that have succeeded
  std::atomic<bool> is_venue_noted{false};
  // Only look() uses these three.
  std::optional<Time> took_charge;
  std::optional<Time> round_began;
  std::optional<Time> payout_fell_due;

  std::mutex mutex;  // guards the member below
  LedgerFigures figures;

  void show(const LedgerFigures& read) {
    const std::lock_guard lock{mutex};
    figures = read;
  }

  [[nodiscard]] DurationMs pause_ms() const {
    const DurationMs usual = failures_in_row > 0 ? retry_after_ms : round_every_ms;
    return payout_every_ms == 0 ? usual : std::min(usual, payout_every_ms);
  }

  // Whether all that earlier releases have missed is under way now.
  static Task<bool> catch_up(Invocation call) {
    const auto shows = co_await attempt(catch_up_shows(call));
    const auto takedowns = co_await attempt(tell_of_missed_takedowns(call));
    const auto resales = co_await attempt(review_unpaid_resales(call));
    co_return shows.has_value() && takedowns.has_value() && resales.has_value();
  }

  // Whether all steps succeeded. An order that cannot be opened does not stop the payouts.
  static Task<bool> run_round(std::shared_ptr<Work> work, bool was_restored, bool catches_up) {
    bool is_done = true;
    if (!work->is_venue_noted && all_nodes_read_release_0_6()) {
      const Market& market = work->call.market;
      const auto noted = co_await attempt(
          market.ledger.note_venue(market.rules.is_venue, work->call.ask_options()));
      work->is_venue_noted = is_done = noted.has_value();
    }
    auto read = co_await attempt(read_ledger_figures(work->call, work->limit, was_restored));
    if (!read) co_return false;
    work->show(*read);
    if (catches_up && !work->is_stopped) {
      const bool has_caught_up = (co_await attempt(catch_up(work->call))).value_or(false);
      if (has_caught_up) ++work->catch_ups;
      is_done = is_done && has_caught_up;
    }
    const bool opens = read->unopened > 0;
    if (opens && !work->is_stopped) {
      const auto opened = co_await attempt(open_old_books(work->call));
      if (opened) log::info("opened the books of earlier orders", {{"orders", *opened}});
      is_done = is_done && opened;
    }
    const bool settles = !read->awaits_reconciliation && work->is_payout_due.exchange(false);
    if (settles && !work->is_stopped) {
      Invocation patient = work->call;
      patient.step_ms = work->gateway_step_ms;
      const auto settled = co_await attempt(settle_with_all(patient));
      if (!settled && !work->is_stopped)
        log::warn("a payout run did not finish; the next one continues it");
      is_done = is_done && settled;
    }
    if (work->has_payees && !work->is_stopped) {
      const auto refused = co_await attempt(count_refused_payees(work->call));
      if (refused) work->refused_payees = *refused;
      is_done = is_done && refused;
    }
    if ((!opens && !settles) || work->is_stopped) co_return is_done;
    read = co_await attempt(read_ledger_figures(work->call, work->limit, was_restored));
    if (read) work->show(*read);
    co_return is_done&& read;
  }

  void finish_round(bool is_done) {
    // One failure is normal while the leaders of shards change.
    constexpr std::uint64_t warned_in_row = 3;
    if (is_done) {
      failures_in_row = 0;
    } else if (!is_stopped) {
      ++failures;
      if (++failures_in_row == warned_in_row)
        log::warn("the ledger's periodic work keeps failing, so payouts may be late");
    }
    ++rounds;
    is_running = false;
  }
};

Bookkeeper::Bookkeeper(Market& market, const Config& config)
    : work_(std::make_shared<Work>(market, config)) {}

void Bookkeeper::look(bool is_in_charge, bool was_restored, Time now) {
  Work& work = *work_;
  if (!is_in_charge || !all_nodes_read_release_0_4()) {
    work.show({});
    work.refused_payees = 0;
    work.round_began.reset();
    return;
  }
  const auto has_passed = [now](const std::optional<Time>& since, DurationMs ms) {
    return !since || now - *since >= std::chrono::milliseconds{ms};
  };
  if (work.is_stopped || work.is_running || !has_passed(work.round_began, work.pause_ms())) return;
  work.round_began = now;
  if (!work.took_charge) work.took_charge = now;
  // It is repeated once, because another node may learn of version 13 a little later.
  const bool catches_up = work.catch_ups < (has_passed(work.took_charge, round_every_ms) ? 2 : 1);
  if (work.payout_every_ms != 0 && has_passed(work.payout_fell_due, work.payout_every_ms)) {
    work.payout_fell_due = now;
    work.is_payout_due = true;
  }
  work.is_running = true;
  Work::run_round(work_, was_restored, catches_up)
      .start([kept = work_](const Answered<bool>& is_done) {
        kept->finish_round(is_done.value_or(false));
      });
}

void Bookkeeper::stop() { work_->is_stopped = true; }

bool Bookkeeper::is_running() const { return work_->is_running; }

void Bookkeeper::add_figures(std::vector<http::Figure>& figures) const {
  const std::lock_guard lock{work_->mutex};
  add_ledger_figures(figures, work_->figures, work_->limit, work_->currency);
  figures.push_back({"usher_payouts_refused",
                     "Payees whose last transfer or reversal the gateway refused",
                     static_cast<double>(work_->refused_payees.load())});
  figures.push_back({"usher_ledger_rounds_total", "Rounds of the ledger's periodic work that ended",
                     static_cast<double>(work_->rounds.load()), http::Figure::Kind::counter});
  figures.push_back({"usher_ledger_round_failures_total",
                     "Rounds of the ledger's periodic work in which a step failed",
                     static_cast<double>(work_->failures.load()), http::Figure::Kind::counter});
}

}  // namespace usher::cli
