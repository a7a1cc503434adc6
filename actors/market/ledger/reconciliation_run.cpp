#include "actors/market/ledger/reconciliation_run.hpp"

#include <algorithm>
#include <chrono>
#include <future>
#include <memory>
#include <set>
#include <thread>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "actors/market/invoices/seller_zone.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/ledger/reconciliation_payouts.hpp"
#include "actors/market/ledger/reconciliation_restore.hpp"
#include "actors/market/ledger/restore_notices.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/paced_call.hpp"

namespace usher {
namespace reconciliation_run {
namespace {

constexpr DurationMs step_ms_max = 60'000;
constexpr int attempts_per_step = 3;

// The error is for the operator.
template <class T>
using Step = std::expected<T, std::string>;

std::string reason_of(const AdminFailure& failure) { return failure.why; }
std::string reason_of(const Refusal& refusal) {
  return std::visit([](auto reason) { return std::string{name_of(reason)}; }, refusal.why);
}

void append(PaymentDifferences& all, const PaymentDifferences& more) {
  all.insert(all.end(), more.begin(), more.end());
}

// False if the command has to wait for the end of a rolling upgrade.
Task<bool> write_treasury(Invocation call, Treasury::Command command) {
  const auto answer =
      co_await attempt(call.market.ledger.ask_treasury(command, call.ask_options()));
  if (!answer && answer.error().code != awaits_upgrade_code)
    co_return std::unexpected{answer.error()};
  co_return answer.has_value();
}

// An order reads its charge only when it owes something, and its transfer only to reverse it.
std::vector<Order::Observe> unread_news(const GatewayLedger& ledger, const Order::State& order,
                                        const Order::Payment& payment) {
  std::vector<Order::Observe> news;
  const GatewayRecord* charge = ledger.find(payment.detail);
  const Money noted = charge && charge->origin ? charge->origin->other_refunds : Money{};
  if (noted > other_refunds_of(order, payment) && noted <= order.total())
    news.push_back({payment.id, GatewayEndpoint::note_other_refunds,
                    RefundsReport{{}, noted, charge->origin->other_lines}});
  const GatewayRecord* transfer = ledger.transfer_of(payment.detail);
  if (!transfer || !transfer->anomaly.empty() || transfer->destination != payment.terms.destination)
    return news;
  const Money reversed = transfer->reversed_of(order.total());
  if (reversed > reversed_of(payment) && reversed <= order.total())
    news.push_back({payment.id, GatewayEndpoint::reverse_transfer, ReversalReport{reversed}});
  return news;
}

// Whether another reading could still give the order news. One that never can must not keep a
// restored shop waiting.
bool can_catch_up(const GatewayLedger& ledger, const Order::State& order,
                  const PaymentDifferences& left) {
  const auto is_anomaly = [](const PaymentDifference& each) { return each.kind == "anomaly"; };
  const auto is_news = [&](const PaymentDifference& each) {
    const Order::Payment* payment = order.find_payment(each.payment);
    if (payment && payment->books && !unread_news(ledger, order, *payment).empty()) return true;
    return (each.kind == "refund_mismatch" || each.kind == "dispute_mismatch" ||
            each.kind == "charge_without_sale") &&
           ledger.find(each.gateway_id);
  };
  return std::none_of(left.begin(), left.end(), is_anomaly) &&
         std::any_of(left.begin(), left.end(), is_news);
}

class Run {
 public:
  explicit Run(const ReconciliationRun& run) : run_(run), market_(run.market) {
    status_.state = ReconciliationStatus::State::running;
  }

  ReconciliationStatus finish() {
    const auto ran = find_differences();
    status_.state = ran ? ReconciliationStatus::State::done : ReconciliationStatus::State::failed;
    if (!ran) status_.error = ran.error();
    return std::move(status_);
  }

 private:
  Step<void> find_differences() {
    if (!run_.gateway.admin())
      return std::unexpected{std::string{"this gateway cannot list its payments"}};
    auto ran = read_restore().and_then([this] { return read_both_sides(); });
    if (ran && restore_) ran = recover_lost_payments();
    if (ran) ran = repair_orders();
    if (ran) ran = reconcile_payouts_and_costs();
    if (ran && restore_) ran = finish_restore();
    return ran;
  }

  // ---- waiting

  Invocation call() const { return {market_, Principal::the_operator(), step_ms_max}; }

  // Calls `start(callback)` and blocks for its result, with a few attempts.
  template <class Result, class Start>
  Step<typename Result::value_type> await(const char* what, const Start& start,
                                          int attempts = attempts_per_step) const {
    const std::chrono::milliseconds pause{run_.advance ? 0 : 100};
    while (!run_.stopping) {
      const auto promise = std::make_shared<std::promise<Result>>();
      auto future = promise->get_future();
      start([promise](Result answer) { promise->set_value(std::move(answer)); });
      while (!run_.stopping && future.wait_for(pause) != std::future_status::ready)
        if (run_.advance) run_.advance();
      if (run_.stopping) break;
      Result result = future.get();
      if (result) return *std::move(result);
      if (--attempts == 0)
        return std::unexpected{"cannot " + std::string{what} + ": " + reason_of(result.error())};
      std::this_thread::sleep_for(pause);
    }
    return std::unexpected{std::string{"the node is stopping"}};
  }

  // The same for a task. Each attempt calls `make_task` for a new one.
  template <class T, class MakeTask>
  Step<T> await_task(const char* what, const MakeTask& make_task,
                     int attempts = attempts_per_step) const {
    return await<Answered<T>>(what, [&](auto done) { make_task().start(done); }, attempts);
  }

  template <class T>
  Step<T> read_page(const std::function<AdminResult<T>()>& list) const {
    return await<AdminResult<T>>("read the gateway", [&](auto done) {
      call_paced<T>(market_.payments, GatewayEndpoint::reports, list, call().deadline(), done);
    });
  }

  Step<bool> tell_treasury(const Treasury::Command& command) const {
    return await_task<bool>("write the ledger", [&] { return write_treasury(call(), command); });
  }

  // ---- reading

  Step<void> for_each_order(const std::function<void(const OrderRow&)>& visit) {
    constexpr std::size_t orders_per_page = 500;
    PageRequest request{orders_per_page, std::nullopt, "reconciliation"};
    std::size_t count = 0;
    do {
      const auto page = await_task<Page<OrderRow>>(
          "read the orders", [&] { return market_.payments.all_orders(request); });
      if (!page) return std::unexpected{page.error()};
      for (const OrderRow& row : page->rows) visit(row);
      request.after = page->next;
      count += page->rows.size();
      status_.orders = std::max(status_.orders, count);
      run_.on_progress(status_);
    } while (request.after);
    return {};
  }

  Step<void> read_restore() {
    const auto treasury = await_task<Seen<Treasury>>(
        "read the ledger", [&] { return market_.ledger.treasury(call().deadline()); });
    if (!treasury) return std::unexpected{treasury.error()};
    posted_costs_ = treasury->state->costs;
    if (!treasury->state->restored_at) return {};
    status_.restore_pending = true;
    restore_ = RestoreTimes{0, *treasury->state->restored_at};
    restore_->backup_end = treasury->state->backup_end.value_or(restore_->restored_at);
    return for_each_order([&](const OrderRow& row) { restore_->note(row.state); });
  }

  Step<GatewayLedger> read_gateway() {
    using Kind = GatewayRecord::Kind;
    constexpr DurationMs dispute_life_ms = DurationMs{180} * 24 * 3'600'000;
    const TimeMs now = market_.now();
    const TimeMs since = (restore_ ? std::min(restore_->backup_at, now) : now) - run_.window_ms;
    GatewayLedger ledger{{run_.currency, run_.gateway.mode(), since, now}};
    // Costs are posted for whole days.
    const TimeMs first_day = BalanceHistory::day_of(since - ReconciliationScope::grace_ms);
    for (const Kind kind :
         {Kind::intent, Kind::charge, Kind::refund, Kind::dispute, Kind::transfer}) {
      const TimeMs from = first_day - (kind == Kind::dispute ? dispute_life_ms : 0);
      std::string cursor;
      do {
        auto page = read_page<GatewayPage>([admin = run_.gateway.admin(), kind, from, cursor] {
          return admin->list(kind, from, cursor);
        });
        if (!page) return std::unexpected{page.error()};
        for (auto& record : page->records) ledger.add(std::move(record));
        cursor = page->next;
        status_.gateway_objects += page->records.size();
        status_.gateway_payments = std::max(status_.gateway_payments, ledger.payment_count());
        run_.on_progress(status_);
      } while (!cursor.empty());
    }
    if (const auto read = read_balance(ledger, std::min(first_day, last_posted_day(now))); !read)
      return std::unexpected{read.error()};
    return ledger;
  }

  // After a pause that is longer than the window, the balance is read from here, so no fee is lost.
  [[nodiscard]] TimeMs last_posted_day(TimeMs now) const {
    const PaymentMode mode = books_of(run_.gateway.mode());
    const auto last = std::ranges::find_last(posted_costs_, mode, &Treasury::DayCosts::mode);
    if (last.empty()) return now;
    const TimeMs oldest = now - static_cast<DurationMs>(Treasury::days_max - 1) * Treasury::day_ms;
    return BalanceHistory::day_of(std::max(oldest, last.front().booked_at()));
  }

  Step<void> read_balance(GatewayLedger& ledger, TimeMs from) {
    std::string cursor;
    do {
      auto page = read_page<BalancePage>([admin = run_.gateway.admin(), from, cursor] {
        return admin->list_balance(from, cursor);
      });
      if (!page) return std::unexpected{page.error()};
      status_.compared_balances = page->is_readable;
      if (!page->is_readable) return {};
      if (cursor.empty()) ledger.begin_history();
      for (auto& change : page->changes) ledger.add(std::move(change));
      cursor = page->next;
      status_.gateway_objects += page->changes.size();
      run_.on_progress(status_);
    } while (!cursor.empty());
    return {};
  }

  // A payment is durable before the gateway is called, so with the journal read last, a payment
  // that it lacks is really unknown.
  Step<void> read_both_sides() {
    ledger_.reset();
    suspects_.clear();
    auto read = read_gateway();
    if (!read) return std::unexpected{read.error()};
    ledger_.emplace(*std::move(read));
    return for_each_order([this](const OrderRow& row) {
      if (auto found = ledger_->compare(row.id, row.state); !found.empty())
        suspects_.push_back(std::move(found));
    });
  }

  // ---- orders

  Step<Seen<Order>> read_order(const OrderId& id) const {
    return await_task<Seen<Order>>("read the orders",
                                   [&] { return market_.orders.get(id, call().deadline()); });
  }

  // The shop keeps selling during a run, so a difference counts only if a second reading of both
  // sides shows it too.
  Step<void> repair_orders() {
    for (const PaymentDifference& unknown : ledger_->unknown_payments())
      if (!unknown.is_in(recovered_)) status_.differences.push_back(unknown);
    append(status_.differences, recovered_);
    if (suspects_.empty()) return {};
    auto again = read_gateway();
    if (!again) return std::unexpected{again.error()};
    // A resale that is undone passes its ticket back, so the earlier sale must have its news by
    // then.
    std::sort(suspects_.begin(), suspects_.end(), [](const auto& a, const auto& b) {
      return a.front().order.value().by_time() < b.front().order.value().by_time();
    });
    for (const PaymentDifferences& suspected : suspects_)
      if (auto done = confirm_and_repair(*again, suspected); !done) return done;
    return {};
  }

  bool awaits_earlier_sale(const Order::State& order) const {
    return order.resale && unread_tickets_.contains(order.ticket.id);
  }

  Step<void> confirm_and_repair(GatewayLedger& ledger, const PaymentDifferences& suspected) {
    const OrderId id = suspected.front().order.value();
    auto order = read_order(id);
    if (!order) return std::unexpected{order.error()};
    PaymentDifferences confirmed = ledger.compare(id, *order->state);
    std::erase_if(confirmed, [&](const auto& each) { return !each.is_in(suspected); });
    std::set<PaymentId> payments;
    if (!deferred_.contains(id) && !awaits_earlier_sale(*order->state))
      for (const auto& difference : confirmed) payments.insert(difference.payment);
    bool is_read = true;
    for (const PaymentId& payment : payments)
      is_read = repair(ledger, {id, payment}, order->state->find_payment(payment)) && is_read;
    order = read_order(id);
    if (!order) return std::unexpected{order.error()};
    const PaymentDifferences left = ledger.compare(id, *order->state);
    for (auto& difference : confirmed) difference.repaired = !difference.is_in(left);
    if (!is_read && can_catch_up(ledger, *order->state, left)) {
      is_caught_up_ = false;
      for (const LineItem& line : order->state->items()) unread_tickets_.insert(line.ticket);
    }
    append(status_.differences, confirmed);
    return {};
  }

  // False if a step failed. The difference is then reported as not repaired.
  bool repair(const GatewayLedger& ledger, const PaymentLocation& where,
              const Order::Payment* known) const {
    const auto read = [&](SyncTopic topic) {
      const auto sync = [&] { return market_.payments.sync(where, topic, call().deadline()); };
      return await_task<Seen<Order>>("read a payment", sync, /*attempts=*/1);
    };
    // A chargeback may have been won on appeal. Otherwise it would seem to return the whole payment
    // together with a later refund, and the tickets would be taken back.
    if (known && known->has_dispute_in(Dispute::Status::lost) && !read(SyncTopic::disputes))
      return false;
    Step<Seen<Order>> order;
    bool is_read = true;
    for (const auto topic : {SyncTopic::payment, SyncTopic::refunds, SyncTopic::disputes}) {
      order = read(topic);
      is_read = is_read && order;
    }
    if (!is_read) return false;
    const Order::Payment* payment = order->state->find_payment(where.payment);
    if (!payment || !payment->books) return true;
    for (const Order::Observe& news : unread_news(ledger, *order->state, *payment)) {
      const auto observe = [&] {
        return market_.orders.ask(where.order, news, call().ask_options());
      };
      if (!await_task<Seen<Order>>("record what the gateway reports", observe)) return false;
    }
    return true;
  }

  // ---- payouts and the gateway's fees

  Step<void> reconcile_payouts_and_costs() {
    std::set<UserId> known;
    for (const auto& each : ledger_->payouts_by_payee()) {
      PayeeCheck check = restore_ ? PayeeCheck::restored : PayeeCheck::routine;
      // Anybody else may be the payee of another shop on the same account.
      if (may_recover_ && ledger_->is_payee_of_an_order(each.first)) check = PayeeCheck::recovering;
      const auto report = await_task<PayeeReport>("record the transfers", [&] {
        return reconcile_payee(call(), ledger_->scope(), each.first, each.second, check);
      });
      if (!report) return std::unexpected{report.error()};
      if (report->is_known) known.insert(each.first);
      append(status_.differences, report->differences);
    }
    if (!ledger_->history()) return {};
    const auto zone = await_task<std::string>("read the shop's time zone",
                                              [&] { return seller_zone(call(), {}); });
    if (!zone) return std::unexpected{zone.error()};
    for (const auto& costs : costs_to_record(posted_costs_, ledger_->costs_by_day(known, *zone))) {
      const auto recorded = tell_treasury(Treasury::RecordCosts{costs});
      if (!recorded) return std::unexpected{recorded.error()};
      if (!*recorded) break;  // a later run finds the same costs
    }
    return {};
  }

  // ---- after a restore

  Step<void> recover_lost_payments() {
    std::vector<UnknownPayment> unknown = ledger_->unknown_records();
    for (UnknownPayment& each : unknown) {
      auto identified = await_task<UnknownPayment>("read the orders",
                                                   [&] { return identify_payment(call(), each); });
      if (!identified) return std::unexpected{identified.error()};
      each = *std::move(identified);
    }
    const RecoveryPlan plan = plan_recovery(*restore_, unknown);
    if (!plan.sold_elsewhere.empty())
      return std::unexpected{
          "this shop was restored, but another copy of it made the charge " + plan.sold_elsewhere +
          " afterwards. Nothing was recovered. If that copy is stopped for good, "
          "refund its later charges at the gateway and reconcile again"};
    may_recover_ = run_.starter != RunStarter::schedule;
    // The gateway's records look the same if this is a trial copy of a shop that is still running.
    const bool may_undo = run_.starter == RunStarter::operator_of_only_copy ||
                          run_.gateway.mode() != PaymentMode::live;
    for (const UnknownPayment& lost : plan.lost) {
      const bool completes_order = lost.record.is_paid && lost.is_order_open;
      if (!may_recover_ || !(may_undo || completes_order)) {
        is_caught_up_ = false;
        if (may_recover_) ++status_.awaiting_confirmation;
        if (const auto& resale = lost.record.origin.value().resale; resale && !resale->by_payout)
          deferred_.insert(resale->from);
        continue;
      }
      const auto outcome = await_task<PaymentDifference>("recover a lost payment", [&] {
        return recover_payment(call(), ledger_->scope(), lost, may_undo);
      });
      if (!outcome) return std::unexpected{outcome.error()};
      recovered_.push_back(*outcome);
    }
    return recovered_.empty() ? Step<void>{} : read_both_sides();
  }

  Step<void> queue_notices() {
    std::vector<OrderRow> concerned;
    Step<void> done = for_each_order([&](const OrderRow& row) {
      if (needs_restore_notices(*restore_, row.state)) concerned.push_back(row);
    });
    for (auto row = concerned.begin(); done && row != concerned.end(); ++row) {
      const auto queue = [&] { return queue_restore_notices(call(), *restore_, *row); };
      done = await_task<std::monostate>("queue a mail", queue).transform([](const auto&) {});
    }
    return done;
  }

  // A scheduled run ends the restore only if it found that nothing was lost.
  Step<void> finish_restore() {
    const auto& found = status_.differences;
    const bool has_news = std::any_of(found.begin(), found.end(),
                                      [](const PaymentDifference& each) { return each.repaired; });
    if (!is_caught_up_ || (has_news && !may_recover_)) return {};
    if (auto told = queue_notices(); !told) return told;
    return tell_treasury(Treasury::FinishRestore{}).transform([this](bool is_finished) {
      status_.restore_pending = !is_finished;
    });
  }

  const ReconciliationRun& run_;
  Market& market_;
  ReconciliationStatus status_;
  std::vector<Treasury::DayCosts> posted_costs_;
  std::optional<RestoreTimes> restore_;
  std::optional<GatewayLedger> ledger_;
  std::vector<PaymentDifferences> suspects_;  // one entry for each order that differs
  PaymentDifferences recovered_;
  // Orders that were partly refunded for a lost resale which this run leaves alone. Recording that
  // refund would send the rest of the price.
  std::set<OrderId> deferred_;
  std::set<TicketId> unread_tickets_;  // of orders whose news this run failed to read
  bool may_recover_ = false;
  bool is_caught_up_ = true;  // the journal has everything that this run can give it
};

}  // namespace
}  // namespace reconciliation_run

ReconciliationStatus reconcile(const ReconciliationRun& run) {
  return reconciliation_run::Run{run}.finish();
}

}  // namespace usher
