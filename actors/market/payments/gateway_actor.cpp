#include "actors/market/payments/gateway_actor.hpp"

#include <algorithm>
#include <caf/actor_clock.hpp>
#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/stateful_actor.hpp>
#include <deque>
#include <map>
#include <memory>
#include <set>
#include <unordered_map>
#include <utility>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/domain/sales/decline.hpp"
#include "actors/runtime/failures.hpp"
#include "actors/runtime/messages.hpp"
#include "actors/runtime/outbox.hpp"
#include "actors/runtime/scheduling/worker_pool.hpp"

namespace usher {
namespace {

// What a job found out, by charging or by looking.
struct ChargeAnswer {
  std::variant<Order::Captured, Order::Refused, NothingKnown, Misconfigured, Unknown> outcome;
  caf::actor_clock::time_point asked_at = {};  // not before that is "nothing known" true
};
struct RefundAnswer {
  RefundOutcome outcome;
};
struct RestIsOver {};

}  // namespace
}  // namespace usher

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::ChargeAnswer)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::RefundAnswer)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::RestIsOver)

namespace usher {
namespace {

// How far a clock may have been set back before nothing is charged any more on its word.
constexpr DurationMs clock_error_ms = 10 * 60'000;
constexpr std::size_t tried_max = 100'000;       // payments whose last attempt is remembered
constexpr std::size_t told_max = 100'000;        // payments whose outcome is
constexpr DurationMs told_ms_min = 10 * 60'000;  // longer than any message is under way

template <class Outcome>
ChargeAnswer widened(Outcome outcome) {
  return std::visit([](auto& known) { return ChargeAnswer{std::move(known)}; }, outcome);
}

// While it does, asking twice charges once. A clock that was set back further than clocks are set
// back says nothing.
bool key_lives(DurationMs age, DurationMs life_ms) {
  return -clock_error_ms < age && age < life_ms;
}

// Order of the two questions. What is known of a charge settles it; what is not known may be
// charged while the key lives, because then one that exists after all is not made twice.
ChargeAnswer ask(PaymentGateway& gateway, const Order::ChargeCard& charge, bool look_up,
                 bool may_charge) {
  if (!look_up && may_charge) return widened(gateway.charge(charge));
  auto found = widened(gateway.look_up(charge));
  const bool is_open = std::holds_alternative<NothingKnown>(found.outcome) ||
                       std::holds_alternative<Unknown>(found.outcome);
  return is_open && may_charge ? widened(gateway.charge(charge)) : found;
}

class Gateway {
 public:
  using Self = caf::stateful_actor<Gateway>;

  static caf::behavior make(Self* self, const Runtime* runtime, const MarketOptions* options,
                            MarketGauges* gauges, PaymentGateway* gateway,
                            std::function<void(const std::string&)> log, GatewayPacer* pacer,
                            caf::actor scheduler) {
    auto& here = self->state;
    here.pacer_ = pacer;
    here.scheduler_ = std::move(scheduler);
    here.self_ = self;
    here.runtime_ = runtime;
    here.options_ = options;
    here.gauges_ = gauges;
    here.gateway_ = gateway;
    here.log_ = std::move(log);
    here.line_ = GatewayLine{options->gateway_queue_max};
    here.forgotten_at_ = self->clock().now();
    needs_a_restart(self, *runtime, "the payment gateway's actor");
    here.workers_ = spawn_worker_pool(self->system(), *options, *gauges,
                                      {.name = "gateway workers",
                                       .workers = options->gateway_workers,
                                       .queue_max = options->gateway_workers},
                                      &gauges->gateway_queue, here.log_);
    return {
        [&here](const AskGateway& ask) { here.take(ask); },
        [&here](RestIsOver) {
          here.is_resting_ = false;
          here.serve_line();
        },
        [self, &here](Stop) {
          here.line_ = GatewayLine{0};  // reminders have all of them
          here.show_figures();
          auto stopped = self->make_response_promise();
          auto end = [self, stopped]() mutable {
            stopped.deliver(Stopped{});
            self->quit();
          };
          self->request(here.workers_, caf::infinite, Stop{})
              .then([end](Stopped) mutable { end(); }, [end](const caf::error&) mutable { end(); });
        },
    };
  }

 private:
  using Instant = caf::actor_clock::time_point;
  // By the steady clock: what the wall clock says may have been set meanwhile.
  struct Tried {
    Instant first;            // by this process
    Instant last;             // when an attempt may last have been under way
    bool began_here = false;  // the first of all was this process's
    bool key_is_spent = false;
    // Expired when no job of it runs any more, be it one that was given up.
    std::weak_ptr<void> under_way = {};
  };
  // Of a shard, by this node: before it began another one may have asked for its payments, and that
  // one may not have known for a while that it leads no longer.
  struct Lead {
    Epoch epoch = 0;
    Instant since;
  };
  struct Question {
    OrderId order;
    Order::ChargeCard charge;
    bool look_up = false;
    bool may_charge = false;
    bool holds_its_order = false;  // which waits for the answer
    Epoch epoch = 0;               // of the lead under which it is asked
    Trace trace = current_trace();
  };
  using Outcome = std::variant<Order::Captured, Order::Refused>;
  struct Told {
    Outcome outcome;
    Instant at;
    bool is_record = true;  // of the gateway, which tells it to whoever asks; else see deny()
  };

  // ---- whose turn it is

  void take(const AskGateway& ask) {
    gauges_->gateway_asked.fetch_add(1, std::memory_order_relaxed);
    const Epoch epoch = lead_of(ask.order).epoch;
    if (epoch == 0) return;  // it was on its way; who leads now is reminded of it
    if (std::holds_alternative<Order::GatewayCall>(ask.request))
      return self_->send(scheduler_, ask);
    const PaymentId& payment = ask.payment();
    if (std::holds_alternative<Order::LookUp>(ask.request)) open_since_.erase(payment);
    const bool is_known =
        told_.contains(payment) && !std::holds_alternative<Order::GiveBack>(ask.request);
    rest_for_pacer();
    if (has_free_worker() || is_known || asking_.contains(payment)) return serve(ask);
    line_.put({ask, epoch, /*was_tried=*/tried_.contains(payment)});
    show_figures();
    const auto* charge = std::get_if<Order::ChargeCard>(&ask.request);
    if (!charge) return;
    const Tracing tracing{ask.trace};
    // Time in a queue that moves does not count against the buyer.
    if (last_outcome_at_ && !tried_.contains(payment) &&
        ms_of(self_->clock().now() - *last_outcome_at_) < options_->let_go_after_ms)
      open_since_.erase(payment);
    note_open(payment);
    let_go_if_late(ask.order, *charge, epoch, /*at_once=*/false);
  }

  // Not for a lead that is over: behind `overlap` the next leader counts on that.
  void serve_line() {
    rest_if_wanted();
    rest_for_pacer();
    while (has_free_worker()) {
      const auto next = line_.next();
      if (!next) break;
      if (next->epoch == lead_of(next->ask.order).epoch) serve(next->ask);
      rest_for_pacer();
    }
    show_figures();
  }

  void serve(const AskGateway& ask) {
    const Tracing tracing{ask.trace};
    std::visit([&](const auto& effect) { on(ask.order, effect); }, ask.request);
  }

  // Else all who wait would be told at once that nothing is known, and lose their places.
  void rest_if_wanted() { rest_for(gateway_->rest_ms()); }
  void rest_for_pacer() {
    if (!pacer_) return;
    const auto wait = pacer_->ready_at(GatewayEndpoint::charges) - self_->clock().now();
    rest_for(std::chrono::ceil<std::chrono::milliseconds>(wait).count());
  }
  void rest_for(DurationMs rest_ms) {
    if (rest_ms > 0 && !std::exchange(is_resting_, true))
      self_->delayed_send(self_, std::chrono::milliseconds(rest_ms), RestIsOver{});
  }

  bool has_free_worker() const {
    return !is_resting_ && asking_.size() < options_->gateway_workers;
  }

  // ---- charges

  void on(const OrderId& order, const Order::ChargeCard& charge) {
    Question question{order, charge};
    question.holds_its_order = true;
    question.may_charge = true;
    if (charge.again) {
      const DurationMs age = age_of(charge);
      question.may_charge =
          key_lives(age, options_->gateway_key_life_ms) && !key_is_spent(charge.payment);
      question.look_up = !question.may_charge || age >= options_->look_up_after_ms;
    }
    ask_for(std::move(question));
  }

  // It was written off: nothing is charged any more.
  void on(const OrderId& order, const Order::LookUp& look) {
    Question question{order, look.charge};
    question.look_up = true;
    ask_for(std::move(question));
  }

  void on(const OrderId&, const Order::TellTicket&) {}  // not the gateway's
  void on(const OrderId&, const Order::TellSeats&) {}
  void on(const OrderId&, const Order::AskClearing&) {}
  void on(const OrderId&, const Order::CheckHolder&) {}
  void on(const OrderId&, const Order::TellVoucher&) {}
  void on(const OrderId&, const Order::TellParts&) {}
  void on(const OrderId&, const Order::FollowBaskets&) {}
  void on(const OrderId&, const Order::DropSeason&) {}
  void on(const OrderId&, const Order::GatewayCall&) {}  // the scheduler's

  void ask_for(Question question) {
    const auto& charge = question.charge;
    const bool may_charge = question.may_charge;
    question.epoch = lead_of(question.order).epoch;
    if (const auto told = told_.find(charge.payment); told != told_.end())
      return repeat(question, told->second);
    if (!begin(charge.payment)) return;
    if (question.holds_its_order) note_open(charge.payment);
    // One that hangs, and was given up, may still charge when it comes to itself.
    if (is_under_way(charge.payment)) note_attempt(charge.payment, false);
    std::shared_ptr<void> running;
    if (may_charge) {
      auto& tried = note_attempt(charge.payment, !charge.again);
      running = tried.under_way.lock();
      if (!running) running = std::make_shared<char>();
      tried.under_way = running;
    }
    auto& clock = self_->clock();
    Job job{[gateway = gateway_, &clock, asked_at = clock.now(), age = age_of(charge),
             life_ms = options_->gateway_key_life_ms, charge, look_up = question.look_up,
             may_charge, running] {
      // It may have waited for a worker.
      const auto begins_at = clock.now();
      const bool may_still = may_charge && key_lives(age + ms_of(begins_at - asked_at), life_ms);
      auto answer = ask(*gateway, charge, look_up, may_still);
      answer.asked_at = begins_at;
      return caf::make_message(std::move(answer));
    }};
    self_->request(workers_, caf::infinite, std::move(job))
        .then(
            [this, question](const ChargeAnswer& answer) {
              const Tracing tracing{question.trace};
              over(question);
              settle(question, answer);
              serve_line();
            },
            // Refused by the pool, thrown or given up: the reminder asks again.
            [this, question](const caf::error&) {
              const Tracing tracing{question.trace};
              over(question);
              let_go_if_late(question, /*at_once=*/false);
              serve_line();
            });
  }
  void over(const Question& question) {
    end(question.charge.payment);
    if (question.may_charge) note_attempt(question.charge.payment, false);
  }

  void settle(const Question& question, const ChargeAnswer& answer) {
    const OrderId& order = question.order;
    const auto& charge = question.charge;
    auto& gauges = *gauges_;
    if (const auto* captured = std::get_if<Order::Captured>(&answer.outcome))
      return tell(order, charge.payment, *captured);
    if (const auto* refused = std::get_if<Order::Refused>(&answer.outcome))
      return tell(order, charge.payment, *refused);
    if (const auto* wrong = std::get_if<Misconfigured>(&answer.outcome)) {
      gauges.gateway_misconfigured.fetch_add(1, std::memory_order_relaxed);
      log("NO PAYMENT CAN BE TAKEN: " + wrong->why + " (payment " + charge.payment.hex() +
          " of order " + order.hex() + " was refused, nothing was charged)");
      return deny(order, charge.payment, question.epoch,
                  {"Payments cannot be taken at the moment. Nothing was charged.",
                   std::string{decline::payment_unavailable}});
    }
    const auto* unknown = std::get_if<Unknown>(&answer.outcome);
    if (!question.may_charge && is_over(order, charge, answer))
      return deny(
          order, charge.payment, question.epoch,
          {std::string{Order::written_off_reason}, std::string{decline::payment_not_charged}});
    // Nothing known, and too early to believe it.
    if (!unknown) return let_go_if_late(question, /*at_once=*/true);
    gauges.gateway_unknown.fetch_add(1, std::memory_order_relaxed);
    if (unknown->misconfigured)
      gauges.gateway_misconfigured.fetch_add(1, std::memory_order_relaxed);
    const auto tried = tried_.find(charge.payment);
    if (unknown->key_is_spent && tried != tried_.end()) tried->second.key_is_spent = true;
    log("payment " + charge.payment.hex() + " of order " + order.hex() + ": " + unknown->why +
        "; will retry");
    // The time in line does not count here: that it answers so has not been seen for long.
    const bool is_lasting =
        tried != tried_.end() &&
        ms_of(self_->clock().now() - tried->second.first) >= options_->let_go_after_ms;
    let_go_if_late(question, unknown->is_answer && is_lasting);
  }

  // Nothing is asked for any more, so nothing new is charged: if the last attempt was so long ago
  // when the gateway was asked that its charge would have been known, there is none. As long as
  // looking up itself fails this is not known, whatever the operator has said: he may be wrong, and
  // the money would be kept.
  bool is_over(const OrderId& order, const Order::ChargeCard& charge, const ChargeAnswer& answer) {
    const auto lag = std::chrono::milliseconds(options_->look_up_lag_ms);
    const Instant last = std::max(last_attempt(charge.payment), lead_of(order).since);
    return std::holds_alternative<NothingKnown>(answer.outcome) && !is_under_way(charge.payment) &&
           answer.asked_at - last >= lag;
  }

  // How long a former leader may go on to charge.
  static constexpr std::chrono::milliseconds overlap{2'000};

  const Lead& lead_of(const OrderId& order) {
    const ShardNumber shard = runtime_->shards.shard_of(order.slot());
    const Epoch epoch = runtime_->epochs[shard].load();
    const auto [found, is_first] = leads_.try_emplace(shard, Lead{epoch, forgotten_at_});
    Lead& lead = found->second;
    const bool is_new = is_first ? runtime_->cluster.peers != nullptr : lead.epoch != epoch;
    if (!is_new) return lead;
    lead = {epoch, self_->clock().now() + overlap};
    const auto is_of_it = [&](const auto& one) {
      return runtime_->shards.shard_of(one.first.slot()) == shard;
    };
    std::erase_if(told_, is_of_it);
    std::erase_if(open_since_, is_of_it);
    std::erase_if(tried_,
                  [&](const auto& one) { return is_of_it(one) && one.second.under_way.expired(); });
    return lead;
  }

  // The gateway has no record of it, so it is true only as long as nobody else asks.
  void deny(const OrderId& order, const PaymentId& payment, Epoch epoch, Order::Refused refused) {
    if (lead_of(order).epoch != epoch) return;
    remember(payment, refused, /*is_record=*/false);
    Order::Command command = Order::ChargeNotFound{payment, options_->look_up_lag_ms};
    if (refused.code != decline::payment_not_charged || !all_nodes_read_payment_terms())
      command = Order::SettlePayment{payment, std::move(refused)};
    Outbox{self_, *runtime_}.tell_here<Order>(order, std::move(command), epoch);
  }

  void repeat(const Question& question, const Told& told) {
    const auto& payment = question.charge.payment;
    if (told.is_record) return tell(question.order, payment, told.outcome);
    deny(question.order, payment, question.epoch, std::get<Order::Refused>(told.outcome));
  }

  // The order waits, and its ticket with it, but not for ever: what is found out after that goes
  // back.
  void let_go_if_late(const OrderId& order, const Order::ChargeCard& charge, Epoch epoch,
                      bool at_once) {
    if (lead_of(order).epoch != epoch) return;
    const auto open = open_since_.find(charge.payment);
    const DurationMs open_ms =
        open == open_since_.end() ? age_of(charge) : ms_of(self_->clock().now() - open->second);
    if (open_ms < options_->let_go_after_ms) return;
    Outbox{self_, *runtime_}.tell_here<Order>(order, Order::LetGo{charge.payment, at_once}, epoch);
  }
  void let_go_if_late(const Question& question, bool at_once) {
    if (question.holds_its_order)
      let_go_if_late(question.order, question.charge, question.epoch, at_once);
  }

  // ---- refunds: of the whole charge, so the key's life does not matter

  void on(const OrderId& order, const Order::GiveBack& refund) {
    if (!begin(refund.payment)) return;
    Job job{[gateway = gateway_, refund] {
      return caf::make_message(RefundAnswer{gateway->refund(refund)});
    }};
    self_->request(workers_, caf::infinite, std::move(job))
        .then(
            [this, order, payment = refund.payment,
             trace = current_trace()](const RefundAnswer& answer) {
              const Tracing tracing{trace};
              end(payment);
              settle(order, payment, answer.outcome);
              serve_line();
            },
            [this, payment = refund.payment](const caf::error&) {
              end(payment);
              serve_line();
            });
  }

  void settle(const OrderId& order, const PaymentId& payment, const RefundOutcome& outcome) const {
    if (const auto* done = std::get_if<RefundDone>(&outcome)) {
      // Asking again would be answered with the same for a day (docs/decisions/0016).
      if (done->is_pending)
        log("the refund of payment " + payment.hex() + " of order " + order.hex() +
            " is under way: if it fails later, the gateway's own pages say so");
      return tell(order, Order::SettleRefund{payment, std::nullopt});
    }
    if (const auto* refused = std::get_if<RefundRefused>(&outcome)) {
      log("A REFUND IS REFUSED, settle it by hand: payment " + payment.hex() + " of order " +
          order.hex() + ": " + refused->why);
      return tell(order, Order::SettleRefund{payment, refused->why});
    }
    const auto& unknown = std::get<Unknown>(outcome);
    gauges_->gateway_unknown.fetch_add(1, std::memory_order_relaxed);
    if (unknown.misconfigured)
      gauges_->gateway_misconfigured.fetch_add(1, std::memory_order_relaxed);
    log("the refund of payment " + payment.hex() + " of order " + order.hex() + ": " + unknown.why +
        "; will retry");
  }

  // ---- what was tried when

  static DurationMs ms_of(Instant::duration length) {
    return std::chrono::duration_cast<std::chrono::milliseconds>(length).count();
  }

  // Of its key. A wall clock that was set back says less than is known of what this process has
  // begun: it must not keep that from being asked for again. One that is ahead may be right.
  DurationMs age_of(const Order::ChargeCard& charge) const {
    const DurationMs by_the_wall = runtime_->clock.now_ms() - charge.started_at;
    const auto found = tried_.find(charge.payment);
    if (found == tried_.end() || !found->second.began_here) return by_the_wall;
    return std::max(by_the_wall, ms_of(self_->clock().now() - found->second.first));
  }

  Instant last_attempt(const PaymentId& payment) const {
    const auto found = tried_.find(payment);
    return found == tried_.end() ? forgotten_at_ : found->second.last;
  }
  // Refused by the gateway, or too old by a clock that nobody sets.
  bool key_is_spent(const PaymentId& payment) const {
    const auto found = tried_.find(payment);
    if (found == tried_.end()) return false;
    const auto life = std::chrono::milliseconds(options_->gateway_key_life_ms);
    const bool is_old = self_->clock().now() - found->second.first >= life;
    return is_old || found->second.key_is_spent;
  }

  bool is_under_way(const PaymentId& payment) const {
    const auto found = tried_.find(payment);
    return found != tried_.end() && !found->second.under_way.expired();
  }

  // From then on it is asked about by this process, which may be long after it was started. Those
  // for which there is no room go by their start.
  void note_open(const PaymentId& payment) {
    if (open_since_.size() < options_->gateway_queue_max + options_->gateway_workers)
      open_since_.try_emplace(payment, self_->clock().now());
  }

  Tried& note_attempt(const PaymentId& payment, bool is_the_first) {
    const Instant now = self_->clock().now();
    if (tried_.size() >= tried_max && !tried_.contains(payment)) {
      tried_.clear();
      forgotten_at_ = now;  // as after a start: any of them may have been tried just now
    }
    auto& tried = tried_.try_emplace(payment, Tried{now, now, is_the_first}).first->second;
    tried.last = now;
    return tried;
  }

  // ---- messages

  void tell(const OrderId& order, const PaymentId& payment, Outcome outcome) {
    last_outcome_at_ = self_->clock().now();
    remember(payment, outcome, /*is_record=*/true);
    tell(order, Order::SettlePayment{payment, std::move(outcome)});
  }

  // A word may be lost (it came too late, a write failed), and a reminder may have asked while it
  // was under way. It is repeated then, and the gateway is not asked: one that has turned us away
  // keeps no record of it under the key, and would charge this time, behind the order's back.
  void remember(const PaymentId& payment, const Outcome& outcome, bool is_record) {
    const Instant now = self_->clock().now();
    tried_.erase(payment);
    open_since_.erase(payment);
    if (told_.try_emplace(payment, Told{outcome, now, is_record}).second)
      told_in_turn_.push_back(payment);
    const auto life = std::chrono::milliseconds(std::max(options_->look_up_lag_ms, told_ms_min));
    while (!told_in_turn_.empty()) {
      const auto oldest = told_.find(told_in_turn_.front());
      if (oldest == told_.end()) {
        told_in_turn_.pop_front();
        continue;
      }
      const bool is_old = now - oldest->second.at > life;
      if (!is_old && told_.size() <= told_max) return;
      if (!is_old) forgotten_at_ = std::max(forgotten_at_, oldest->second.at);
      told_.erase(oldest);
      told_in_turn_.pop_front();
    }
  }

  void tell(const OrderId& order, Order::Command command) const {
    Outbox{self_, *runtime_}.tell<Order>(order, std::move(command));
  }

  void log(const std::string& what) const {
    if (log_) log_(what);
  }

  bool begin(const PaymentId& payment) {
    const bool is_first = asking_.insert(payment).second;
    if (is_first && pacer_) pacer_->note_call(GatewayEndpoint::charges, 1, self_->clock().now());
    show_figures();
    return is_first;
  }
  void end(const PaymentId& payment) { asking_.erase(payment); }
  // The pool counts what runs.
  void show_figures() {
    const auto waiting = static_cast<std::int64_t>(line_.size());
    gauges_->gateway_queue.fetch_add(waiting - std::exchange(waiting_shown_, waiting),
                                     std::memory_order_relaxed);
    const auto asking = static_cast<std::int64_t>(asking_.size()) + waiting;
    gauges_->gateway_asking.fetch_add(asking - std::exchange(asking_shown_, asking),
                                      std::memory_order_relaxed);
  }

  Self* self_ = nullptr;
  const Runtime* runtime_ = nullptr;
  const MarketOptions* options_ = nullptr;
  MarketGauges* gauges_ = nullptr;
  PaymentGateway* gateway_ = nullptr;
  std::function<void(const std::string&)> log_;
  GatewayPacer* pacer_ = nullptr;
  caf::actor scheduler_;
  caf::actor workers_;
  GatewayLine line_{0};      // empty while a worker is free
  bool is_resting_ = false;  // as the gateway wishes: no worker is free
  std::int64_t waiting_shown_ = 0;
  std::int64_t asking_shown_ = 0;
  std::optional<Instant> last_outcome_at_;   // of any charge
  std::set<PaymentId> asking_;               // one request at a time per payment
  std::map<PaymentId, Tried> tried_;         // of payments that are not settled
  std::map<PaymentId, Instant> open_since_;  // asked about since then, and their orders wait
  // Settled payments, whose orders may not know it yet.
  std::unordered_map<PaymentId, Told> told_;
  std::deque<PaymentId> told_in_turn_;  // the oldest first
  std::map<ShardNumber, Lead> leads_;
  Instant forgotten_at_;  // payments that are not in it may have been tried until then
};

}  // namespace

caf::actor spawn_gateway_actor(caf::actor_system& system, const Runtime& runtime,
                               const MarketOptions& options, MarketGauges& gauges,
                               PaymentGateway& gateway, std::function<void(const std::string&)> log,
                               GatewayPacer* pacer, caf::actor scheduler) {
  return system.spawn(Gateway::make, &runtime, &options, &gauges, &gateway, std::move(log), pacer,
                      std::move(scheduler));
}

}  // namespace usher
