#include "actors/market/sales/reconciler.hpp"

#include <algorithm>
#include <chrono>
#include <future>
#include <memory>
#include <utility>

#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/paced_call.hpp"
#include "base/log/log.hpp"

namespace usher {
namespace {

// Before the first scheduled run, and after one that failed.
constexpr DurationMs reconcile_delay_ms = 30 * 60'000;

std::string step_error(const AdminFailure& failure) { return failure.why; }
std::string step_error(const Refusal& refusal) {
  const auto why =
      std::visit([](auto reason) { return std::string{name_of(reason)}; }, refusal.why);
  return "cannot read the orders: " + why;
}

// Calls `start(callback)` and blocks for its result, with a few attempts.
template <class Result, class Start>
tl::expected<typename Result::value_type, std::string> blocking_step(
    const std::atomic<bool>& stopping, Start start, int attempts = 3) {
  constexpr std::chrono::milliseconds pause{100};
  while (!stopping) {
    const auto promise = std::make_shared<std::promise<Result>>();
    auto future = promise->get_future();
    start([promise](Result answer) { promise->set_value(std::move(answer)); });
    while (!stopping && future.wait_for(pause) != std::future_status::ready) continue;
    if (stopping) break;
    Result result = future.get();
    if (result) return *std::move(result);
    if (--attempts == 0) return tl::unexpected{step_error(result.error())};
    std::this_thread::sleep_for(pause);
  }
  return tl::unexpected{std::string{"the node is stopping"}};
}

bool has_difference(const std::vector<PaymentDifference>& all, const PaymentDifference& one) {
  return std::any_of(all.begin(), all.end(),
                     [&](const auto& each) { return each.is_same_as(one); });
}

}  // namespace

Reconciler::Reconciler(Market& market, PaymentGateway& gateway, const ReconcilerOptions& options)
    : market_(market),
      gateway_(gateway),
      options_(options),
      due_at_(market.now() + std::min(options.every_ms, reconcile_delay_ms)) {}

void Reconciler::start() {
  const std::lock_guard lock{mutex_};
  if (stopping_ || status_.state == ReconciliationStatus::State::running) return;
  if (thread_.joinable()) thread_.join();  // it has published its result and takes no more locks
  early_run_at_ = 0;
  thread_ = std::thread{[this] { run(); }};
  status_ = {};
  status_.state = ReconciliationStatus::State::running;
}

void Reconciler::request_early_run(TimeMs now) {
  constexpr DurationMs early_run_delay_ms = 10 * 60'000;
  TimeMs none = 0;
  early_run_at_.compare_exchange_strong(none, now + early_run_delay_ms);
}

bool Reconciler::is_due(TimeMs now, bool is_scheduler) const {
  if (options_.every_ms == 0) return false;
  if (const TimeMs early = early_run_at_; early != 0 && now >= early) return true;
  // A node that reports differences runs again, so that its alert can clear.
  return (is_scheduler || gauges_.differences > 0) && now >= due_at_;
}

void Reconciler::stop() {
  std::unique_lock lock{mutex_};
  stopping_ = true;
  std::thread running = std::move(thread_);
  lock.unlock();
  if (running.joinable()) running.join();
}

ReconciliationStatus Reconciler::status() const {
  const std::lock_guard lock{mutex_};
  return status_;
}

TimeMs Reconciler::deadline() const {
  constexpr DurationMs step_ms_max = 60'000;
  return market_.now() + step_ms_max;
}

void Reconciler::run() {
  auto found = find_differences();
  const std::lock_guard lock{mutex_};
  if (!found) {
    if (!stopping_) log::warn("payment reconciliation failed", {{"why", found.error()}});
    ++gauges_.failures;
    due_at_ = market_.now() + std::min(options_.every_ms, reconcile_delay_ms);
    status_.state = ReconciliationStatus::State::failed;
    status_.error = found.error();
    return;
  }
  const auto left =
      std::count_if(found->begin(), found->end(), [](const auto& each) { return !each.repaired; });
  (left > 0 ? log::warn : log::info)("payment reconciliation finished",
                                     {{"differences", found->size()}, {"unrepaired", left}});
  gauges_.differences = static_cast<std::size_t>(left);
  gauges_.completed_at = market_.now();
  due_at_ = market_.now() + options_.every_ms;
  status_.state = ReconciliationStatus::State::done;
  status_.differences = *std::move(found);
}

// The shop keeps selling during a run, so a difference counts only if a second reading of both
// sides shows it too. An unknown payment needs none: a payment is durable before the gateway is
// called, and the journal is read after the gateway.
auto Reconciler::find_differences() -> Step<Differences> {
  if (!gateway_.admin())
    return tl::unexpected{std::string{"this gateway cannot list its payments"}};
  auto ledger = read_gateway();
  if (!ledger) return tl::unexpected{ledger.error()};
  const auto suspects = compare_orders(*ledger);
  if (!suspects) return tl::unexpected{suspects.error()};
  Differences all = ledger->unknown_payments();
  if (suspects->empty()) return all;
  ledger = read_gateway();
  if (!ledger) return tl::unexpected{ledger.error()};
  for (const Differences& suspected : *suspects) {
    const auto confirmed = confirm_and_repair(*ledger, suspected);
    if (!confirmed) return confirmed;
    all.insert(all.end(), confirmed->begin(), confirmed->end());
  }
  return all;
}

auto Reconciler::read_gateway() -> Step<GatewayLedger> {
  using Kind = GatewayRecord::Kind;
  constexpr DurationMs clock_margin_ms = 10 * 60'000;
  constexpr DurationMs dispute_life_ms = DurationMs{180} * 24 * 3'600'000;
  const TimeMs now = market_.now(), since = now - options_.window_ms;
  GatewayLedger ledger{{options_.currency, gateway_.mode(), since, now}};
  for (const Kind kind :
       {Kind::intent, Kind::charge, Kind::refund, Kind::dispute, Kind::transfer}) {
    const TimeMs from = since - (kind == Kind::dispute ? dispute_life_ms : clock_margin_ms);
    std::string cursor;
    do {
      const auto list = [admin = gateway_.admin(), kind, from, cursor] {
        return admin->list(kind, from, cursor);
      };
      auto page = blocking_step<AdminResult<GatewayPage>>(stopping_, [&](auto done) {
        call_paced<GatewayPage>(market_.payments, GatewayEndpoint::reports, list, deadline(), done);
      });
      if (!page) return tl::unexpected{page.error()};
      for (auto& record : page->records) ledger.add(std::move(record));
      cursor = page->next;
      const std::lock_guard lock{mutex_};
      status_.gateway_objects += page->records.size();
      status_.gateway_payments = std::max(status_.gateway_payments, ledger.payment_count());
    } while (!cursor.empty());
  }
  return ledger;
}

// One entry for each order that differs.
auto Reconciler::compare_orders(GatewayLedger& ledger) -> Step<std::vector<Differences>> {
  constexpr std::size_t orders_per_page = 500;
  std::vector<Differences> suspects;
  PageRequest request{orders_per_page, std::nullopt, "reconciliation"};
  do {
    const auto page = blocking_step<Answered<Page<OrderRow>>>(
        stopping_, [&](auto done) { market_.payments.all_orders(request, done); });
    if (!page) return tl::unexpected{page.error()};
    for (const OrderRow& row : page->rows)
      if (auto found = ledger.compare(row.id, row.state); !found.empty())
        suspects.push_back(std::move(found));
    request.after = page->next;
    const std::lock_guard lock{mutex_};
    status_.orders += page->rows.size();
  } while (request.after);
  return suspects;
}

auto Reconciler::compare_again(GatewayLedger& ledger, const OrderId& id) -> Step<Differences> {
  const auto order = blocking_step<Answered<Seen<Order>>>(
      stopping_, [&](auto done) { market_.orders.get(id, deadline(), done); });
  if (!order) return tl::unexpected{order.error()};
  return ledger.compare(id, *order->state);
}

auto Reconciler::confirm_and_repair(GatewayLedger& ledger, const Differences& suspected)
    -> Step<Differences> {
  const OrderId id = *suspected.front().order;
  auto confirmed = compare_again(ledger, id);
  if (!confirmed) return confirmed;
  std::erase_if(*confirmed, [&](const auto& each) { return !has_difference(suspected, each); });
  std::set<PaymentId> payments;
  for (const auto& difference : *confirmed) payments.insert(difference.payment);
  for (const PaymentId& payment : payments) {
    for (const auto topic : {SyncTopic::payment, SyncTopic::refunds, SyncTopic::disputes}) {
      const auto repair = [&](auto done) {
        market_.payments.sync({id, payment}, topic, deadline(), done);
      };
      // If this fails, the difference is reported as not repaired.
      static_cast<void>(blocking_step<Answered<Seen<Order>>>(stopping_, repair, /*attempts=*/1));
    }
  }
  const auto left = compare_again(ledger, id);
  if (!left) return left;
  for (auto& difference : *confirmed) difference.repaired = !has_difference(*left, difference);
  return confirmed;
}

}  // namespace usher
