#include "actors/market/payments/call_scheduler.hpp"

#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <caf/stateful_actor.hpp>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/runtime/failures.hpp"
#include "actors/runtime/outbox.hpp"
#include "actors/runtime/scheduling/worker_pool.hpp"

namespace usher {
namespace {

struct CallFinished {
  GatewayReply reply;
};
struct CallsMayStart {};

}  // namespace
}  // namespace usher

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::CallFinished)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::CallsMayStart)

namespace usher {
namespace {

// After this many 429s a call waits for its reminder, so that a locked object blocks no queue.
constexpr int throttled_tries_max = 3;
constexpr std::size_t joined_reads_max = 256;  // per queued read

std::uint8_t requests_of(const Order::GatewayCall& call) {
  if (call.endpoint == GatewayEndpoint::reverse_transfer) return 3;  // charge, transfer, reversal
  const bool converts_token =
      call.endpoint == GatewayEndpoint::confirm_intent && is_card_token(call.payment.token);
  return converts_token ? 2 : 1;
}

// Whether the reply brings a started payment nearer to its outcome.
bool is_progress(const Order::GatewayCall& call, const GatewayReport* report) {
  const auto* intent = std::get_if<IntentReport>(report);
  if (!intent || call.endpoint == GatewayEndpoint::create_intent) return report != nullptr;
  switch (intent->status) {
    case IntentReport::Status::succeeded:
    case IntentReport::Status::cancelled:
      return true;
    case IntentReport::Status::requires_action:
    case IntentReport::Status::declined:
      return call.endpoint != GatewayEndpoint::cancel_intent;
    case IntentReport::Status::unconfirmed:
    case IntentReport::Status::processing:
      break;
  }
  return false;
}

class CallScheduler {
 public:
  using Self = caf::stateful_actor<CallScheduler>;

  static caf::behavior make(Self* self, const Runtime* runtime, const MarketOptions* options,
                            MarketGauges* gauges, PaymentGateway* gateway, GatewayPacer* pacer,
                            AddAddresses add_addresses) {
    auto& here = self->state;
    here.self_ = self;
    here.runtime_ = runtime;
    here.options_ = options;
    here.gauges_ = gauges;
    here.gateway_ = gateway;
    here.pacer_ = pacer;
    here.add_addresses_ = std::move(add_addresses);
    needs_a_restart(self, *runtime, "the gateway call scheduler");
    here.workers_ = spawn_worker_pool(self->system(), *options, *gauges,
                                      {.name = "gateway call workers",
                                       .workers = options->gateway_workers,
                                       .queue_max = options->gateway_workers},
                                      &gauges->gateway_queue, runtime->log);
    return {
        [&here](AskGateway& ask) { here.take(std::move(ask.call), ask.trace); },
        [&here](PacedWork& work) { here.take(std::move(work)); },
        [&here](CallsMayStart) { here.start_calls(); },
        [&here](Stop) { here.stop(); },
    };
  }

 private:
  using Instant = GatewayPacer::Instant;
  using Rank = std::pair<TimeMs, std::uint64_t>;

  struct Task {
    PacedWork paced;                         // of an order's call: only endpoint and trace
    std::optional<Order::GatewayCall> call;  // nullopt: a request waits for `paced`
    Rank rank;
    Instant expires_at = Instant::max();
    int tries = 0;
    std::vector<PacedWork> joined = {};  // reads that share this call
  };
  using TaskPtr = std::shared_ptr<Task>;
  using Queue = std::map<Rank, TaskPtr>;

  Instant now() const { return self_->clock().now(); }
  bool leads(const OrderId& order) const {
    return runtime_->epochs[runtime_->shards.shard_of(order.slot())] != 0;
  }
  Queue& queue_of(GatewayEndpoint endpoint, bool of_orders) {
    return queues_[endpoint_index(endpoint) + (of_orders ? gateway_endpoint_count : 0)];
  }

  void take(PacedWork work) {
    Queue& queue = queue_of(work.endpoint, /*of_orders=*/false);
    if (is_stopping_) return work.done(failed_with(Failure::unavailable));
    if (queue.size() >= options_->gateway_queue_max)
      return work.done(failed_with(Failure::overloaded));
    const Rank rank{0, ++sequence_};
    const Instant expires_at = now() + std::chrono::milliseconds{work.wait_ms_max};
    const std::pair key{work.payment, work.endpoint};
    if (const auto same = queued_reads_.find(key); work.reply && same != queued_reads_.end()) {
      auto& joined = same->second->joined;
      if (joined.size() >= joined_reads_max) return work.done(failed_with(Failure::overloaded));
      return joined.push_back(std::move(work));
    }
    const auto task = std::make_shared<Task>(Task{std::move(work), {}, rank, expires_at});
    if (task->paced.reply) queued_reads_.emplace(key, task);
    queue.emplace(rank, task);
    start_calls();
  }

  void take(Order::GatewayCall call, const Trace& trace) {
    const GatewayEndpoint endpoint = call.endpoint;
    const PaymentId payment = call.payment.id;
    if (!call.buyer_address) ++gauges_->gateway_asked;  // it comes a second time with the address
    if (is_stopping_ || !leads(call.order)) return;
    if (endpoint == GatewayEndpoint::cancel_intent) withdraw_confirmation(payment);
    Queue& queue = queue_of(endpoint, /*of_orders=*/true);
    const auto covering = covering_call(call);
    if (covering || queue.size() >= options_->gateway_queue_max) {
      const auto& failing_since = failing_since_[endpoint_index(covering.value_or(endpoint))];
      const bool is_old = runtime_->clock.now_ms() - call.payment.at >= options_->let_go_after_ms;
      if (failing_since && is_old) let_go_if_late(call, *failing_since);
      return;
    }
    if (lacks_address(call)) return add_address(std::move(call), trace);
    if (pacer_->ready_at(endpoint) <= now() && gateway_->answers_at_once(call))
      return call_here(call, trace);
    const bool keeps_place =
        call.payment.status == Order::PaymentStatus::started && !call.payment.is_challenged();
    const Rank rank{keeps_place ? call.payment.at : runtime_->clock.now_ms(), ++sequence_};
    pending_.emplace(std::pair{payment, endpoint}, rank);
    queue.emplace(
        rank, std::make_shared<Task>(Task{{endpoint, {}, 0, {}, trace}, std::move(call), rank}));
    start_calls();
  }

  void call_here(const Order::GatewayCall& call, const Trace& trace) {
    const Tracing tracing{trace};
    pacer_->note_call(call.endpoint, requests_of(call), now());
    const GatewayReply reply = checked_call(*gateway_, call, *gauges_, runtime_->log);
    tell_order(call, std::get_if<GatewayReport>(&reply));
  }

  // The gateway keeps it, so that anyone whose account a restore has lost can still be mailed.
  static bool lacks_address(const Order::GatewayCall& call) {
    const PaymentMode mode = call.payment.terms.mode;
    return call.endpoint == GatewayEndpoint::create_intent && !call.buyer_address &&
           call.payment.books && (mode == PaymentMode::live || mode == PaymentMode::test);
  }

  void add_address(Order::GatewayCall call, const Trace& trace) const {
    add_addresses_(std::move(call), [scheduler = caf::actor{self_},
                                     trace](const Answered<Order::GatewayCall>& whole) {
      if (whole) caf::anon_send(scheduler, AskGateway{*whole, trace});
    });
  }

  // The queued or running call that makes this one unnecessary.
  std::optional<GatewayEndpoint> covering_call(const Order::GatewayCall& call) const {
    GatewayEndpoint write = call.endpoint;
    if (write == GatewayEndpoint::retrieve_intent) write = GatewayEndpoint::confirm_intent;
    if (write == GatewayEndpoint::list_refunds) write = GatewayEndpoint::create_refund;
    for (const GatewayEndpoint endpoint : {write, call.endpoint})
      if (pending_.contains({call.payment.id, endpoint})) return endpoint;
    return std::nullopt;
  }

  void withdraw_confirmation(const PaymentId& payment) {
    const auto found = pending_.find({payment, GatewayEndpoint::confirm_intent});
    if (found == pending_.end()) return;
    if (queue_of(GatewayEndpoint::confirm_intent, /*of_orders=*/true).erase(found->second) > 0)
      pending_.erase(found);
  }

  void start_calls() {
    Instant wake_at = Instant::max();
    for (;;) {
      Queue* next = nullptr;
      for (Queue& queue : queues_) {
        drop_obsolete(queue);
        if (queue.empty()) continue;
        const Task& first = *queue.begin()->second;
        const Instant ready_at = running_ < options_->gateway_workers
                                     ? pacer_->ready_at(first.paced.endpoint)
                                     : Instant::max();
        if (ready_at > now())
          wake_at = std::min({wake_at, ready_at, first.expires_at});
        else if (!next || last_turn(queue) < last_turn(*next))
          next = &queue;
      }
      if (!next) break;
      last_turn(*next) = ++sequence_;
      start(next->extract(next->begin()).mapped());
    }
    show_queued();
    const bool has_timer = timer_at_ > now() && timer_at_ <= wake_at;
    if (wake_at == Instant::max() || has_timer) return;
    timer_at_ = wake_at;
    const auto wait = std::max(wake_at - now(), Instant::duration{1});
    self_->delayed_send(self_, std::chrono::ceil<std::chrono::milliseconds>(wait), CallsMayStart{});
  }

  std::uint64_t& last_turn(const Queue& queue) {
    return last_turns_[static_cast<std::size_t>(&queue - queues_.data())];
  }

  void drop_obsolete(Queue& queue) {
    while (!queue.empty()) {
      const TaskPtr task = queue.begin()->second;
      const bool is_wanted = task->call ? leads(task->call->order) : now() < task->expires_at;
      if (is_wanted && !is_stopping_) return;
      queue.erase(queue.begin());
      close_to_joiners(*task);
      if (task->call)
        pending_.erase({task->call->payment.id, task->call->endpoint});
      else
        answer(*task, failed_with(Failure::timed_out));
    }
  }

  // A read that has started may miss what a later request wants to see.
  void close_to_joiners(const Task& task) {
    if (task.paced.reply && task.tries == 0)
      queued_reads_.erase({task.paced.payment, task.paced.endpoint});
  }

  static void answer(const Task& task, const Answered<std::monostate>& outcome) {
    task.paced.done(outcome);
    for (const PacedWork& other : task.joined) {
      if (outcome) *other.reply = *task.paced.reply;
      other.done(outcome);
    }
  }

  void start(const TaskPtr& task) {
    const Tracing tracing{task->paced.trace};
    ++running_;
    close_to_joiners(*task);
    ++task->tries;
    pacer_->note_call(task->paced.endpoint, task->call ? requests_of(*task->call) : std::uint8_t{1},
                      now());
    Job job{[task, gateway = gateway_, gauges = gauges_, runtime = runtime_] {
      CallFinished finished{GatewayReport{}};
      if (task->call)
        finished.reply = checked_call(*gateway, *task->call, *gauges, runtime->log);
      else if (!task->paced.work())
        finished.reply = Throttled{};
      return caf::make_message(std::move(finished));
    }};
    self_->request(workers_, caf::infinite, std::move(job))
        .then([this, task](const CallFinished& finished) { finish(task, finished.reply); },
              [this, task](const caf::error&) { finish(task, Unknown{}); });
  }

  void finish(const TaskPtr& task, const GatewayReply& reply) {
    const Tracing tracing{task->paced.trace};
    const GatewayEndpoint endpoint = task->paced.endpoint;
    const auto* report = std::get_if<GatewayReport>(&reply);
    const bool is_throttled = std::holds_alternative<Throttled>(reply);
    --running_;
    if (is_throttled) {
      ++gauges_->gateway_throttled;
      pacer_->back_off(endpoint, now());
    }
    if (is_throttled && task->tries < throttled_tries_max)
      queue_of(endpoint, task->call.has_value()).emplace(task->rank, task);
    else if (task->call)
      tell_order(*task->call, report);
    else if (report)
      answer(*task, std::monostate{});
    else
      answer(*task, failed_with(is_throttled ? Failure::overloaded : Failure::unknown));
    start_calls();
  }

  void tell_order(const Order::GatewayCall& call, const GatewayReport* report) {
    const PaymentId& payment = call.payment.id;
    pending_.erase({payment, call.endpoint});
    auto& failing_since = failing_since_[endpoint_index(call.endpoint)];
    if (report) {
      failing_since.reset();
      Outbox{self_, *runtime_}.tell<Order>(
          call.order, Order::Observe{payment, call.endpoint, *report, call.refund});
    } else if (!failing_since) {
      failing_since = now();
    }
    if (call.payment.status != Order::PaymentStatus::started || is_progress(call, report)) {
      stalled_since_.erase(payment);
      return;
    }
    // A payment that a webhook or another leader settles leaves its entry behind.
    const Instant since = stalled_since_.try_emplace(payment, now()).first->second;
    if (stalled_since_.size() > stalled_max) stalled_since_.erase(stalled_since_.begin());
    let_go_if_late(call, since);
  }

  // The order itself also waits for its deadline.
  void let_go_if_late(const Order::GatewayCall& call, Instant since) const {
    if (call.payment.status == Order::PaymentStatus::started &&
        now() - since >= std::chrono::milliseconds{options_->let_go_after_ms})
      Outbox{self_, *runtime_}.tell<Order>(call.order, Order::LetGo{call.payment.id});
  }

  void show_queued() {
    std::int64_t queued = 0;
    for (const Queue& queue : queues_) queued += static_cast<std::int64_t>(queue.size());
    const auto asking = static_cast<std::int64_t>(pending_.size());
    gauges_->gateway_queue += queued - std::exchange(queued_shown_, queued);
    gauges_->gateway_asking += asking - std::exchange(asking_shown_, asking);
  }

  void stop() {
    is_stopping_ = true;
    start_calls();  // empties the queues
    auto end = [self = self_, stopped = self_->make_response_promise()]() mutable {
      stopped.deliver(Stopped{});
      self->quit();
    };
    self_->request(workers_, caf::infinite, Stop{})
        .then([end](Stopped) mutable { end(); }, [end](const caf::error&) mutable { end(); });
  }

  static constexpr std::size_t stalled_max = 1'000'000;

  Self* self_ = nullptr;
  const Runtime* runtime_ = nullptr;
  const MarketOptions* options_ = nullptr;
  MarketGauges* gauges_ = nullptr;
  PaymentGateway* gateway_ = nullptr;
  GatewayPacer* pacer_ = nullptr;
  AddAddresses add_addresses_;
  caf::actor workers_;
  std::array<Queue, 2 * gateway_endpoint_count> queues_;
  std::array<std::uint64_t, 2 * gateway_endpoint_count> last_turns_{};
  std::map<std::pair<PaymentId, GatewayEndpoint>, Rank> pending_;  // queued or running
  std::map<PaymentId, Instant> stalled_since_;                     // first reply without progress
  std::array<std::optional<Instant>, gateway_endpoint_count> failing_since_;
  std::map<std::pair<PaymentId, GatewayEndpoint>, TaskPtr> queued_reads_;
  Instant timer_at_;
  std::uint64_t sequence_ = 0;
  std::size_t running_ = 0;
  std::int64_t queued_shown_ = 0;
  std::int64_t asking_shown_ = 0;
  bool is_stopping_ = false;
};

}  // namespace

caf::actor spawn_call_scheduler(caf::actor_system& system, const Runtime& runtime,
                                const MarketOptions& options, MarketGauges& gauges,
                                PaymentGateway& gateway, GatewayPacer& pacer,
                                AddAddresses add_addresses) {
  return system.spawn(CallScheduler::make, &runtime, &options, &gauges, &gateway, &pacer,
                      std::move(add_addresses));
}

}  // namespace usher
