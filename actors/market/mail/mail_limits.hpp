// The limits on mail, for the whole cluster. A mailbox's budget is kept by the leader of its home
// slot, and the sending rate by the leader of the first live shard. mail_budget.hpp has the rules.
#pragma once

#include <caf/actor.hpp>
#include <cstdint>
#include <memory>
#include <string>

#include "actors/market/domain/outbox/mail.hpp"
#include "actors/market/mail/mail_budget.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

struct MailAllowances {
  std::size_t per_address_max = 0;
  std::size_t per_minute_max = 0;  // 0: no limit
};

class MailLimits {
 public:
  // Defines its calls. Stop actor() with the node's other actors.
  MailLimits(caf::actor_system& system, LeaderCalls& calls, MailAllowances allowances);

  [[nodiscard]] const caf::actor& actor() const { return actor_; }

  // Counts the mail, and gives whether it may be sent. While the mailbox's home cannot be reached,
  // each node counts for itself.
  static Task<bool> take(Invocation call, BudgetedMail mail);
  // Undoes take() for a mail that was not delivered.
  static Task<bool> give_back(Invocation call, BudgetedMail mail);
  // Counts and gives as many of the wanted mails as this node may send now.
  Task<std::uint64_t> take_turn(Invocation call, std::uint64_t wanted) const;

 private:
  struct State;
  struct UseBudget;
  struct UseRate;

  template <class T, class Step>
  static Task<T> on_actor(const Market& market, Step step);
  static Task<bool> use_budget(Invocation call, UseBudget request);

  const bool has_rate_;
  const std::shared_ptr<State> state_;  // only the actor uses it
  const caf::actor actor_;
};

}  // namespace usher
