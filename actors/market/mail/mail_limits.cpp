#include "actors/market/mail/mail_limits.hpp"

#include <caf/actor_clock.hpp>
#include <caf/actor_system.hpp>
#include <chrono>
#include <utility>

#include "actors/market/core/leader_calls.hpp"
#include "actors/market/core/serial_actor.hpp"
#include "actors/runtime/exactly_once.hpp"

namespace usher {

struct MailLimits::State {
  MailBudget budget;
  SharedMailRate rate;
  const caf::actor_clock& clock;

  [[nodiscard]] TimeMs now() const {
    return clock.now().time_since_epoch() / std::chrono::milliseconds{1};
  }
};

template <class T, class Step>
Task<T> MailLimits::on_actor(const Market& market, Step step) {
  return from_callback<T>([&market, step = std::move(step)](Callback<T> done) {
    run_on(
        market.mail_limits.actor_,
        [state = market.mail_limits.state_, step,
         once = exactly_once(market.leaders.runtime(), std::move(done))] { once(step(*state)); });
  });
}

// After a lost reply, the second run of these two calls counts on the sender's node.
struct MailLimits::UseBudget {
  static constexpr CallNumber number = CallNumber::use_mail_budget;
  static constexpr CallKind kind = CallKind::writes;
  using Result = bool;
  BudgetedMail mail;
  bool gives_back = false;

  [[nodiscard]] Slot slot() const {
    return slot_of_text(MailBudget::mailbox_of(mail.account_name));
  }
  static Task<Result> run(const Invocation& call, UseBudget request) {
    return on_actor<Result>(call.market, [use = std::move(request)](State& state) {
      if (!use.gives_back)
        return state.budget.take(use.mail.account_name, use.mail.is_confirmed, use.mail.kind,
                                 state.now(), use.mail.is_repeat);
      state.budget.give_back(use.mail.account_name, use.mail.kind, use.mail.is_repeat);
      return true;
    });
  }
};

struct MailLimits::UseRate {
  static constexpr CallNumber number = CallNumber::use_mail_rate;
  static constexpr CallKind kind = CallKind::writes;
  using Result = std::uint64_t;
  std::uint64_t home = 0;  // a slot
  std::uint64_t sender = 0;
  std::uint64_t wanted = 0;

  [[nodiscard]] Slot slot() const { return static_cast<Slot>(home); }
  static Task<Result> run(const Invocation& call, UseRate request) {
    return on_actor<Result>(call.market, [request](State& state) {
      return state.rate.take(request.sender, request.wanted, state.now());
    });
  }
};

MailLimits::MailLimits(caf::actor_system& system, LeaderCalls& calls, MailAllowances allowances)
    : has_rate_(allowances.per_minute_max != 0),
      state_(std::make_shared<State>(State{MailBudget{allowances.per_address_max},
                                           SharedMailRate{allowances.per_minute_max},
                                           system.clock()})),
      actor_(spawn_serial_actor(system, calls.runtime(), "the limits on mail")) {
  calls.define<UseBudget, UseRate>();
}

Task<bool> MailLimits::use_budget(Invocation call, UseBudget request) {
  if (MailBudget::is_exempt(request.mail.is_confirmed, request.mail.kind)) co_return true;
  const auto at_home = co_await attempt(at_leader(call, request));
  if (at_home) co_return at_home;
  co_return co_await UseBudget::run(call, std::move(request));
}

Task<bool> MailLimits::take(Invocation call, BudgetedMail mail) {
  return use_budget(std::move(call), {std::move(mail)});
}

Task<bool> MailLimits::give_back(Invocation call, BudgetedMail mail) {
  return use_budget(std::move(call), {std::move(mail), /*gives_back=*/true});
}

Task<std::uint64_t> MailLimits::take_turn(Invocation call, std::uint64_t wanted) const {
  if (!has_rate_ || wanted == 0) return answered<std::uint64_t>(wanted);
  const Runtime& runtime = call.market.leaders.runtime();
  const Slot home = runtime.shards.first_slot_of(runtime.live_shards().front());
  return at_leader(std::move(call), UseRate{home, runtime.cluster.self, wanted});
}

}  // namespace usher
