// A seller and three buyers who use one show through the market's services, and check the answers.
#pragma once

#include <functional>
#include <string>

#include "actors/market/market.hpp"
#include "tests/explore/slot/hall.hpp"
#include "tests/sim/simulation.hpp"

namespace usher::explore::slot {

class Crowd {
 public:
  static constexpr DurationMs hold_ms = 5'000;

  Crowd(const Hall& hall, sim::Trace& trace, sim::Findings& findings)
      : hall_(hall), trace_(trace), findings_(findings) {}

  // Null means that the node is down, so requests may fail.
  void connect(Market* market) { market_ = market; }
  // `settle` runs the node until it is idle.
  void publish_show(const std::function<void()>& settle);
  // Sends a request that suits the state of a random seat, without waiting for its answer.
  void act(test::Dice& dice);

  [[nodiscard]] std::size_t unanswered() const { return unanswered_; }

 private:
  void order(test::Dice& dice, const TicketId& seat, bool is_resale);
  void pay_or_cancel(test::Dice& dice, const OrderId& id);
  void refund(test::Dice& dice, const OrderId& id, const TicketId& seat);
  void offer(const OrderId& id, const TicketId& seat);

  template <class T>
  Callback<T> expect_answer(const std::string& request, std::function<bool()> is_durable = {});
  [[nodiscard]] AskOptions options() const;

  const Hall& hall_;
  sim::Trace& trace_;
  sim::Findings& findings_;
  Market* market_ = nullptr;
  ShowId show_;
  std::size_t unanswered_ = 0;
};

}  // namespace usher::explore::slot
