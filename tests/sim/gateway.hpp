// A payment gateway with a ledger of its own, which no crash of the node touches. It keeps one
// intent for each payment, and is otherwise as bad as the dice say: it declines, hangs with or
// without taking the money or giving it back, answers what nobody can read (the call throws),
// answers later by itself or twice, captures after it has refused, turns us away, and refuses
// refunds for good.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "actors/market/payments/payment_gateway.hpp"
#include "tests/sim/oracle.hpp"
#include "tests/sim/trace.hpp"
#include "tests/support/dice.hpp"

namespace usher::sim {

// One in so many; 0: never.
struct GatewayMoods {
  std::size_t refuses = 5;
  std::size_t hangs = 5;           // Unknown, and nothing happened
  std::size_t hangs_but_took = 6;  // Unknown, and the money is taken (or the card is refused)
  std::size_t calls_back = 4;      // the outcome comes once more by itself, later
  std::size_t captures_after_refusal = 6;
  std::size_t refuses_after_capture = 6;  // a false message; the true one follows
  std::size_t refund_hangs = 4;           // Unknown, and the money went back
  std::size_t refund_is_lost = 4;         // Unknown, and nothing happened
  std::size_t refund_refuses = 4;         // for good: somebody has to give it back by hand
  std::size_t throws = 6;                 // a poisonous answer, with or without taking the money
  std::size_t turns_away = 6;             // our key is wrong, for now
  std::size_t cannot_look = 3;            // reading or cancelling an intent fails
};

class LedgerGateway final : public PaymentGateway {
 public:
  struct Entry {
    Money amount;
    bool is_refused = false;
    bool is_cancelled = false;
    bool is_captured = false;
    bool is_contradicted = false;  // it was refused, or written off, before it was captured
    bool refund_is_refused = false;
    int refunds = 0;
    std::vector<RefundReport> listed = {};  // without what went back by hand
    [[nodiscard]] bool keeps_money() const { return is_captured && refunds == 0; }
  };
  // What the gateway says by itself, as a web hook would; repeated until it was taken.
  struct Message {
    PaymentId payment;
    IntentReport intent;
  };

  LedgerGateway(Oracle& oracle, Trace& trace, test::Dice& dice, GatewayMoods moods)
      : oracle_(oracle), trace_(trace), dice_(dice), moods_(moods) {}

  GatewayReply perform(const Order::GatewayCall& call) override;
  AmountLimits limits() const override { return {}; }

  // ---- what an operator sees in its books, and does there by hand

  [[nodiscard]] const Entry* find(const PaymentId& payment) const {
    const auto found = ledger_.find(payment);
    return found == ledger_.end() ? nullptr : &found->second;
  }
  // He says that it was not charged; what is captured for it from now on has to go back.
  void write_off(const PaymentId& payment) { written_off_.insert(payment); }
  void give_back_by_hand(const PaymentId& payment) { ledger_.at(payment).refunds = 1; }

  // The books of another one, as far as the oracle knows of them.
  void take_over(const LedgerGateway& other);

  // From now on every answer is prompt and true.
  void heal() {
    moods_ = {.refuses = moods_.refuses,
              .hangs = 0,
              .hangs_but_took = 0,
              .calls_back = 0,
              .captures_after_refusal = 0,
              .refuses_after_capture = 0,
              .refund_hangs = 0,
              .refund_is_lost = 0,
              .refund_refuses = 0,
              .throws = 0,
              .turns_away = 0,
              .cannot_look = 0};
  }

  // The oldest message of each payment comes before its later ones.
  [[nodiscard]] std::deque<Message>& outbox() { return outbox_; }
  [[nodiscard]] const std::map<PaymentId, Entry>& ledger() const { return ledger_; }

  // P3, when everything is over: each capture belongs to one complete order, or went back.
  void check_books() const;

 private:
  bool happens(std::size_t one_in) { return one_in > 0 && dice_.one_in(one_in); }
  GatewayReply create(const Order::GatewayCall& call);
  GatewayReply confirm(const Order::GatewayCall& call, Entry& entry);
  GatewayReply decide(const Order::GatewayCall& call, Entry& entry);
  GatewayReply refund(const Order::GatewayCall& call, Entry& entry);
  void note(const char* what, const PaymentId& payment);
  void capture(const PaymentId& payment, Entry& entry);
  void report(std::string what) const { oracle_.findings().report("P3", std::move(what)); }

  Oracle& oracle_;
  Trace& trace_;
  test::Dice& dice_;
  GatewayMoods moods_;
  std::map<PaymentId, Entry> ledger_;
  std::set<PaymentId> written_off_;
  std::deque<Message> outbox_;
};

}  // namespace usher::sim
