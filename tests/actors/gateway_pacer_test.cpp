#include "actors/market/payments/gateway_pacer.hpp"

#include <doctest/doctest.h>

#include <deque>
#include <map>
#include <numeric>

namespace gateway_pacer_test {

using namespace usher;
using std::chrono::milliseconds;

constexpr auto confirm = GatewayEndpoint::confirm_intent;
constexpr GatewayPacer::Instant begin{std::chrono::hours{1}};

struct Load {
  std::vector<int> calls;  // of each node
  int throttled = 0;       // by a limit of 25 per endpoint in any second
  [[nodiscard]] int total() const { return std::accumulate(calls.begin(), calls.end(), 0); }
};

// Twenty seconds in which every node always has a call waiting.
Load load_of(std::size_t nodes, int delay_ms, const std::vector<GatewayEndpoint>& endpoints) {
  struct Announcement {
    GatewayPacer::Instant due;
    std::size_t from;
    std::string text;
  };
  auto now = begin;
  std::deque<Announcement> announced;
  std::deque<GatewayPacer> pacers;
  for (std::size_t node = 0; node < nodes; ++node)
    pacers.emplace_back(GatewayRates{25, 100}, static_cast<std::uint8_t>(node),
                        [&, node](const std::string& text) {
                          announced.push_back({now + milliseconds{delay_ms}, node, text});
                        });
  Load load{std::vector<int>(nodes)};
  std::map<GatewayEndpoint, std::vector<GatewayPacer::Instant>> admitted;
  for (; now < begin + milliseconds{20'000}; now += milliseconds{2}) {
    for (; !announced.empty() && announced.front().due <= now; announced.pop_front())
      for (std::size_t node = 0; node < nodes; ++node)
        if (announced.front().from != node) pacers[node].hear(announced.front().text, now);
    for (std::size_t node = 0; node < nodes; ++node)
      for (const auto endpoint : endpoints) {
        if (pacers[node].ready_at(endpoint) > now) continue;
        pacers[node].note_call(endpoint, 1, now);
        auto& times = admitted[endpoint];
        if (times.size() >= 25 && now - times[times.size() - 25] < milliseconds{1'000}) {
          ++load.throttled;
          pacers[node].back_off(endpoint, now);
          continue;
        }
        times.push_back(now);
        ++load.calls[node];
      }
  }
  return load;
}

TEST_CASE("busy nodes share an endpoint's rate, also when announcements are slow") {
  for (const int nodes : {1, 2, 3, 5})
    for (const int delay_ms : {2, 20, 100}) {
      INFO(nodes, " nodes, ", delay_ms, " ms");
      const Load load = load_of(static_cast<std::size_t>(nodes), delay_ms, {confirm});
      CHECK(load.total() >= 450);
      CHECK(load.throttled < 10);
      for (const int calls : load.calls) CHECK(calls * nodes >= 350);
    }
}

TEST_CASE("all endpoints together stay within the account's rate") {
  const Load load =
      load_of(3, 2,
              {confirm, GatewayEndpoint::create_intent, GatewayEndpoint::retrieve_intent,
               GatewayEndpoint::cancel_intent, GatewayEndpoint::create_refund});
  CHECK(load.total() >= 1'800);
  CHECK(load.total() <= 2'000);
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
  CHECK_FALSE(pacer.hear("sixteen bytes...", begin));
}

}  // namespace gateway_pacer_test
