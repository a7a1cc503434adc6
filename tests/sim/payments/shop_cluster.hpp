// One or three simulated nodes of the shop in front of a ModelGateway.
#pragma once

#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/runtime/tasks/task.hpp"
#include "tests/sim/cluster_parts.hpp"
#include "tests/sim/payments/model_gateway.hpp"

namespace usher::sim {

inline const UserId the_seller{"seller"}, the_buyer{"buyer"};

class ShopCluster {
 public:
  static constexpr DurationMs tick_ms = 50;

  // Set `options` and `gateway`, then call start_all().
  ShopCluster(Seed seed, NodeNumber nodes);
  ~ShopCluster();
  ShopCluster(const ShopCluster&) = delete;
  ShopCluster& operator=(const ShopCluster&) = delete;

  void start_all();  // those that are down
  void crash(Member& member);
  void isolate(const Member& member);
  void reconnect() { network_.cuts.clear(); }

  // Delivers messages and frames, at most `turns_max` to each node.
  void run(std::size_t turns_max = SIZE_MAX);
  void advance_clocks(DurationMs ms);
  void pass(DurationMs ms, DurationMs step_ms = tick_ms);

  [[nodiscard]] Market& market();  // of any node that is up
  [[nodiscard]] PaymentService& payments() { return market().payments; }
  [[nodiscard]] TimeMs deadline() const { return members[0]->world.clock().now_ms() + 3'000; }

  // Runs until the request is answered.
  template <class T, class Start>
  Answered<T> await(Start request) {
    const auto answer = std::make_shared<std::optional<Answered<T>>>();
    request(Callback<T>{[answer](Answered<T> value) { answer->emplace(std::move(value)); }});
    run();
    for (int tick = 0; tick < 1'000 && !*answer; ++tick) pass(tick_ms);
    return answer->value();
  }
  template <class T>
  Answered<T> await(Task<T> task) {
    return await<T>([&](Callback<T> done) { std::move(task).start(std::move(done)); });
  }
  [[nodiscard]] TicketId list_ticket(Money price);
  [[nodiscard]] Ticket::State ticket(TicketId id);
  [[nodiscard]] std::vector<OrderRow> orders();
  void onboard_seller(bool ready = true);
  Answered<Seen<Order>> sync(PaymentLocation payment, SyncTopic topic);
  [[nodiscard]] RefundId new_refund_id() {
    return RefundId{market().ids.new_payment_id(0).bytes()};
  }
  // Stops every node and replays its journal. Returns the first finding, or nothing.
  [[nodiscard]] std::string verify();

  Dice dice;
  ModelGateway gateway{dice};
  MarketOptions options;
  std::size_t live_per_buyer_max = 0;
  MailAllowances mail_limits;
  Trace trace;
  Members members;

 private:
  void start(Member& member);
  void set_sessions(Member& member, bool are_open);

  Network network_{dice};
  std::vector<Replica> replicas_;
};

}  // namespace usher::sim
