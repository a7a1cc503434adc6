#include "actors/market/payments/gateway_pacer.hpp"

#include <doctest/doctest.h>

#include <deque>
#include <numeric>

namespace gateway_pacer_test {

using namespace usher;
using std::chrono::milliseconds;

constexpr auto confirm = GatewayEndpoint::confirm_intent;
constexpr GatewayPacer::Instant begin{std::chrono::hours{1}};

// The calls of each node in ten seconds, if all always have one waiting.
std::vector<int> calls_of(std::size_t nodes, const std::vector<GatewayEndpoint>& endpoints) {
  std::vector<std::pair<std::size_t, std::string>> announced;
  std::deque<GatewayPacer> pacers;
  for (std::size_t node = 0; node < nodes; ++node)
    pacers.emplace_back(GatewayRates{25, 100}, [&announced, node](const std::string& call) {
      announced.emplace_back(node, call);
    });
  std::vector<int> calls(nodes);
  for (auto now = begin; now < begin + milliseconds{10'000}; now += milliseconds{1}) {
    const auto arriving = std::exchange(announced, {});
    for (std::size_t node = 0; node < nodes; ++node) {
      for (const auto& [from, call] : arriving)
        if (from != node) pacers[node].hear(call, now);
      for (const auto endpoint : endpoints) {
        if (pacers[node].ready_at(endpoint) > now) continue;
        pacers[node].note_call(endpoint, 1, now);
        ++calls[node];
      }
    }
  }
  return calls;
}

TEST_CASE("busy nodes share an endpoint's rate evenly, and one alone gets all of it") {
  for (const int nodes : {1, 2, 3, 5})
    for (const int calls : calls_of(static_cast<std::size_t>(nodes), {confirm})) {
      CHECK(calls * nodes >= 225);
      CHECK(calls * nodes <= 250);
    }
}

TEST_CASE("all endpoints together stay within the account's rate") {
  const auto calls =
      calls_of(3, {confirm, GatewayEndpoint::create_intent, GatewayEndpoint::retrieve_intent,
                   GatewayEndpoint::cancel_intent, GatewayEndpoint::create_refund});
  const int total = std::accumulate(calls.begin(), calls.end(), 0);
  CHECK(total >= 900);
  CHECK(total <= 1'000);
}

TEST_CASE("a 429 pauses only its endpoint, also without configured rates") {
  GatewayPacer pacer{{}};
  pacer.back_off(confirm, begin);
  CHECK((pacer.ready_at(confirm) == begin + GatewayPacer::back_off_time));
  CHECK((pacer.ready_at(GatewayEndpoint::create_intent) <= begin));
}

TEST_CASE("other messages between nodes are not taken for announcements") {
  GatewayPacer pacer{{25, 100}};
  CHECK_FALSE(pacer.hear("", begin));
  CHECK_FALSE(pacer.hear("fifteen bytes..", begin));
}

}  // namespace gateway_pacer_test
