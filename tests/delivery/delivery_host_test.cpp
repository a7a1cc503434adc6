// The host of a subscription by itself, under a shard that is the test.
#include "actors/market/events/delivery/delivery_host.hpp"

#include <doctest/doctest.h>

#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>
#include <chrono>
#include <future>
#include <memory>

#include "actors/runtime/messages.hpp"
#include "actors/runtime/scheduling/actor_threads.hpp"
#include "tests/support/test_node.hpp"

namespace delivery_host_test {

using namespace usher;
using namespace usher::testing;

namespace {

// The test is its shard.
struct HostAlone {
  TestNode node;
  ActorThreads threads{1};
  caf::scoped_actor shard{threads.system()};
  const DeliveryId key{{"mailer", "new"}};
  const caf::actor host = threads.system().spawn(
      AggregateHost<Delivery>::make,
      AggregateHost<Delivery>::Place{&node.runtime(), key, 0, 1, caf::actor{shard}, {}});
};

}  // namespace

// Else whoever asks in that moment is told that the node can't, and a member loses its turn.
TEST_CASE("what a subscription is asked until it has left memory is for its successor") {
  HostAlone alone;
  auto& [node, threads, shard, key, host] = alone;
  const auto ask = [&](std::size_t limit) {
    const AskOptions options{node.market().now() + patience_ms, {}};
    caf::anon_send(host, Ask<Delivery>{key, Delivery::Next{limit, 0, 64}, options, {}, {}});
  };
  ask(1);  // waits for the subscription itself
  caf::anon_send(host, Notice{Passivate{}});
  ask(2);
  shard->receive([](const Get<Subscription>&) {});
  shard->receive([](const Leaving<Delivery>&) {});
  ask(3);
  caf::anon_send(host, Notice{Farewell{}});
  std::vector<std::size_t> limits;
  shard->receive([&](const Gone<Delivery>& gone) {
    for (const auto& unheard : gone.unheard)
      limits.push_back(std::get<Delivery::Next>(std::get<Ask<Delivery>>(unheard).command).limit);
  });
  CHECK(limits == std::vector<std::size_t>{1, 2, 3});
}

// As when the subscription's actor fails: then whatever was asked of its events waited for ever.
TEST_CASE("given nobody says how a subscription stands, then whoever asks hears that it can't be") {
  HostAlone alone;
  auto& [node, threads, shard, key, host] = alone;
  const auto answered = std::make_shared<std::promise<Answered<Seen<Delivery>>>>();
  auto answer = answered->get_future();
  caf::anon_send(host, Ask<Delivery>{key,
                                     Delivery::Next{1, 0, 64},
                                     {node.market().now() + patience_ms, {}},
                                     {},
                                     [answered](auto heard) { answered->set_value(heard); }});
  shard->receive([](const Get<Subscription>&) {});
  CHECK(answer.wait_for(std::chrono::milliseconds{patience_ms}) == std::future_status::ready);
  caf::anon_send(host, Notice{Passivate{}});
  shard->receive([](const Leaving<Delivery>&) {});
  caf::anon_send(host, Notice{Farewell{}});
  shard->receive([](const Gone<Delivery>&) {});
}

}  // namespace delivery_host_test
