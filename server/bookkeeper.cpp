#include "server/bookkeeper.hpp"

#include <algorithm>
#include <atomic>
#include <mutex>
#include <optional>

#include "actors/market/core/codec.hpp"
#include "actors/market/invoices/invoicers.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/ledger/payouts.hpp"
#include "actors/market/migration/migration.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "base/log/log.hpp"
#include "server/ledger_figures.hpp"
#include "server/settings.hpp"

namespace usher::cli {
namespace bookkeeper {
namespace {

bool has_passed(const std::optional<JobTime>& since, DurationMs ms, JobTime now) {
  return !since || now - *since >= std::chrono::milliseconds{ms};
}

struct State {
  State(Market& market, const Config& config)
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

  // Only rounds use these, and they do not overlap.
  bool is_venue_noted = false;
  bool is_payout_due = false;  // until a round gets as far as the payouts
  int searches = 0;            // of the migration, that have succeeded
  std::optional<JobTime> took_charge;
  std::optional<JobTime> payout_fell_due;

  std::atomic<std::size_t> refused_payees{0};
  std::mutex mutex;  // guards the member below
  LedgerFigures figures;

  void show(const LedgerFigures& read) {
    const std::lock_guard lock{mutex};
    figures = read;
  }

  void advance_to(JobTime now) {
    if (!took_charge) took_charge = now;
    if (payout_every_ms == 0 || !has_passed(payout_fell_due, payout_every_ms, now)) return;
    payout_fell_due = now;
    is_payout_due = true;
  }

  // The search is repeated once, and then also covers the books that were opened meanwhile.
  [[nodiscard]] bool is_search_due(JobTime now) const {
    return searches < (has_passed(took_charge, ledger_round_every_ms, now) ? 2 : 1);
  }
};

// Fails if any step does. An order that cannot be migrated does not stop the payouts.
Task<> run_round(std::shared_ptr<State> state, JobRun run, bool was_restored) {
  const Invocation& call = state->call;
  state->advance_to(run.started);
  bool is_done = true;
  if (!state->is_venue_noted) {
    const auto noted = co_await attempt(
        call.market.ledger.note_venue(call.market.rules.is_venue, call.ask_options()));
    state->is_venue_noted = noted.has_value();
    is_done = noted || noted.error().code == awaits_upgrade_code;
  }
  const LedgerFigures read = co_await read_ledger_figures(call, state->limit, was_restored);
  state->show(read);

  const Migrations wanted{.search = state->is_search_due(run.started),
                          .opening_balances = read.unopened > 0};
  const Migrations migrated = co_await migrate(call, wanted, run.stop);
  if (migrated.search) ++state->searches;
  is_done = is_done && migrated == wanted;

  const bool settles = !read.awaits_reconciliation && std::exchange(state->is_payout_due, false);
  if (settles && !run.stop.stop_requested()) {
    Invocation patient = call;
    patient.step_ms = state->gateway_step_ms;
    const auto settled = co_await attempt(settle_with_all(patient));
    if (!settled && !run.stop.stop_requested())
      log::warn("a payout run did not finish; the next one continues it");
    is_done = is_done && settled;
  }
  if (state->has_payees && !run.stop.stop_requested()) {
    const auto refused = co_await attempt(count_refused_payees(call));
    if (refused) state->refused_payees = *refused;
    is_done = is_done && refused;
  }
  if ((wanted.opening_balances || settles) && !run.stop.stop_requested()) {
    const LedgerFigures changed = co_await read_ledger_figures(call, state->limit, was_restored);
    state->show(changed);
  }
  if (!is_done) co_return failed_with(Failure::unavailable);
  co_return {};
}

void add_round_figures(State& state, std::vector<http::Figure>& figures, JobCounts rounds) {
  const std::lock_guard lock{state.mutex};
  add_ledger_figures(figures, state.figures, state.limit, state.currency);
  figures.push_back({"usher_payouts_refused",
                     "Payees whose last transfer or reversal the gateway refused",
                     static_cast<double>(state.refused_payees.load())});
  figures.push_back({"usher_ledger_rounds_total", "Rounds of the ledger's periodic work that ended",
                     static_cast<double>(rounds.runs), http::Figure::Kind::counter});
  figures.push_back({"usher_ledger_round_failures_total",
                     "Rounds of the ledger's periodic work in which a step failed",
                     static_cast<double>(rounds.failures), http::Figure::Kind::counter});
}

void add_invoice_figures(std::vector<http::Figure>& figures, JobCounts counts) {
  figures.push_back({"usher_invoice_run_failures_total",
                     "Runs that could not issue all waiting invoices and credit notes",
                     static_cast<double>(counts.failures), http::Figure::Kind::counter});
}

}  // namespace
}  // namespace bookkeeper

void add_ledger_job(JobRunner& jobs, Market& market, const Config& config,
                    std::function<bool()> is_in_charge, std::function<bool()> was_restored) {
  const auto state = std::make_shared<bookkeeper::State>(market, config);
  Job job{.name = "ledger",
          .every_ms = ledger_round_every_ms,
          .retry_ms = ledger_retry_ms,
          .condition = std::move(is_in_charge),
          .warning = "the ledger's periodic work keeps failing, so payouts may be late"};
  if (state->payout_every_ms != 0) job.every_ms = std::min(job.every_ms, state->payout_every_ms);
  job.otherwise = [state] {
    state->show({});
    state->refused_payees = 0;
  };
  job.add_figures = [state](std::vector<http::Figure>& figures, JobCounts rounds) {
    bookkeeper::add_round_figures(*state, figures, rounds);
  };
  jobs.add_task(std::move(job), [state, was_restored = std::move(was_restored)](const JobRun& run) {
    return bookkeeper::run_round(state, run, was_restored());
  });
}

void add_invoice_job(JobRunner& jobs, Market& market, const Config& config,
                     std::function<bool()> is_in_charge, std::function<std::uint64_t()> history) {
  const Invocation call{market, Principal::the_operator(), config.actors.ask_deadline_ms};
  Job job{.name = "invoices",
          .every_ms = config.payments.invoice_every_ms,
          .condition = std::move(is_in_charge),
          .add_figures = bookkeeper::add_invoice_figures};
  if (job.every_ms == 0) job.condition = [] { return false; };  // switched off, but with its metric
  jobs.add_task(std::move(job), [call, history = std::move(history)](const JobRun&) {
    return issue_documents(call, history());
  });
}

}  // namespace usher::cli
