// Sellers and buyers at the market's door: draws operations, and holds every answer against the
// oracle. An answer is a promise: what it says is durable must be in the journal by then, what it
// says was not done must never come into it, and a read is never older than an answered write.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "actors/market/market.hpp"
#include "tests/sim/gateway.hpp"
#include "tests/sim/oracle.hpp"
#include "tests/sim/trace.hpp"
#include "tests/support/dice.hpp"

namespace usher::sim {

class Clients {
 public:
  static constexpr DurationMs patience_ms_max = 120'000;  // of an ask

  struct Options {
    std::size_t tickets_max = 4;  // few, so that they are hot
    std::size_t buyers = 4;
    std::size_t slots = 2;  // tickets in one slot share a shard
    DurationMs hold_ms_max = 60'000;
    // Lists and histories are read by a node that may not have heard yet of what was committed
    // since it was asked: they are as old as that at most.
    bool reads_lag = false;
    bool sells_on = false;  // sold tickets are followed by others, all day long
  };
  struct Counts {
    std::uint64_t asked = 0, accepted = 0, rejected = 0, failed = 0, cut_off = 0;
    std::uint64_t turned_away = 0;  // of those that failed: certainly not done
  };

  Clients(Oracle& oracle, Trace& trace, test::Dice& dice, Options options);

  // One operation of somebody, through `market`.
  void act(Market& market);
  // The gateway's own messages, through the same door: one of them, if there is any.
  void deliver(Market& market, LedgerGateway& gateway);
  // An operator looks at one payment that is in doubt, in the gateway's books, and says what he has
  // seen; now and then something that does not fit. `all_refunds`: only refunds that the gateway
  // refuses, and all of them.
  void settle_by_hand(Market& market, LedgerGateway& gateway, bool all_refunds = false);
  // Of a ticket or an order.
  void read_one(Market& market);
  // For the end: every ticket and order is read; some list is.
  void read_everything(Market& market);
  void list(Market& market);

  // For the end, when every order has ended: each buyer may have as many live orders as the limit
  // says, and not one more, whatever became of those before. `finish`: until all is answered.
  void reserve_as_many(Market& market, std::size_t live_max, const std::function<void()>& finish);

  // By an answer, or by the feed of any node: nothing older is right from now on.
  void was_shown(const std::string& stream, Version version);

  // While the node is being killed answers mean nothing: connections break.
  void cut(bool is_cut) { is_cut_ = is_cut; }
  // P8: while all nodes work, nobody waits for much longer than he has said.
  void pass(DurationMs ms);
  // Likewise: call when every ask must have been answered.
  void check_none_waits(const std::string& when);
  [[nodiscard]] std::size_t waiting() const { return waiting_.size(); }
  [[nodiscard]] const Counts& counts() const { return counts_; }

 private:
  using Number = std::uint64_t;
  template <class T>
  using Check = std::function<void(const Answered<T>&)>;

  // Registers the ask; the callback notes the answer and hands it to `check`.
  template <class T>
  Callback<T> ask(std::string text, Check<T> check);
  // For commands: checks what every answer claims about `key`, then `check_accepted` if accepted.
  template <class A>
  Check<Seen<A>> judge(typename A::Key key, Mark mark,
                       std::function<void(const Seen<A>&)> check_accepted);
  template <class A>
  void check_seen(const typename A::Key& key, const Seen<A>& seen);
  template <class A>
  void read(Market& market, const typename A::Key& key);
  template <class A>
  void read_history(Market& market, const typename A::Key& key);

  void create(Market& market);
  void edit(Market& market);
  void reserve(Market& market);
  void reserve_once(Market& market);
  void pay(Market& market);
  void cancel(Market& market);
  void claim(Market& market);
  void sign_up(Market& market);
  void say(Market& market, LedgerGateway& gateway, OrderId order, const Order::Payment& payment);

  // What is durable, to compare an answer with that may lag.
  template <class A>
  [[nodiscard]] std::map<typename A::Key, Version> versions() const;
  template <class A, class Rows, class Which>
  void check_rows(const std::string& name, const Rows& rows, Which which,
                  const std::map<typename A::Key, Version>& asked_at);

  AskOptions options(Market& market, std::optional<Version> if_version = {});
  TicketId some_ticket();
  OrderId some_order();
  UserId buyer() { return {"b" + std::to_string(dice_.below(options_.buyers))}; }
  UserId seller() { return {"s" + std::to_string(dice_.below(2))}; }
  std::string title(char letter) { return letter + std::to_string(++titles_); }
  void report(std::string check, std::string what) {
    oracle_.findings().report(std::move(check), std::move(what));
  }

  Oracle& oracle_;
  Trace& trace_;
  test::Dice& dice_;
  Options options_;
  std::vector<TicketId> tickets_;
  std::vector<TicketId> offered_;  // of them; who sells on looks which are sold
  std::vector<OrderId> orders_;    // that were asked for, born or not
  struct Keyed {
    TicketId ticket;
    UserId buyer;  // of this one request
    std::optional<OrderId> order = {};
  };
  std::vector<Keyed> keyed_;
  struct Attempt {
    OrderId order;
    PaymentId payment;
    UserId payer;
  };
  std::vector<Attempt> attempts_;
  struct Waiting {
    std::string text;
    DurationMs waited_ms = 0;
  };
  std::map<Number, Waiting> waiting_;
  // The newest version that an answer has shown, by stream.
  std::map<std::string, Version> shown_;
  std::set<PaymentId> delivering_;
  Counts counts_;
  Number asked_ = 0;
  std::uint64_t titles_ = 0;
  std::uint64_t ids_ = 0;
  bool is_cut_ = false;
};

}  // namespace usher::sim
