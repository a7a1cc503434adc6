#include "actors/market/payments/gateway_pacer.hpp"

#include <doctest/doctest.h>

#include <deque>
#include <functional>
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
  int reports = 0;
  [[nodiscard]] int total() const { return std::accumulate(calls.begin(), calls.end(), 0); }
};

// How many calls a node has wanted to make by a time.
using Wanted = std::function<std::int64_t(std::size_t node, milliseconds elapsed)>;
std::int64_t without_end(std::size_t, milliseconds) { return INT64_MAX; }

// Twenty seconds of calls.
Load load_of(std::size_t nodes, int delay_ms, const std::vector<GatewayEndpoint>& endpoints,
             const Wanted& wanted = without_end) {
  struct Announcement {
    GatewayPacer::Instant due;
    std::size_t from;
    std::string text;
  };
  auto now = begin;
  std::deque<Announcement> announced;
  std::deque<GatewayPacer> pacers;
  Load load{std::vector<int>(nodes)};
  for (std::size_t node = 0; node < nodes; ++node)
    pacers.emplace_back(GatewayRates{25, 100}, static_cast<std::uint8_t>(node),
                        [&, node](const std::string& text) {
                          announced.push_back({now + milliseconds{delay_ms}, node, text});
                          ++load.reports;
                        });
  std::map<GatewayEndpoint, std::vector<GatewayPacer::Instant>> admitted;
  for (; now < begin + milliseconds{20'000}; now += milliseconds{2}) {
    for (; !announced.empty() && announced.front().due <= now; announced.pop_front())
      for (std::size_t node = 0; node < nodes; ++node)
        if (announced.front().from != node) pacers[node].hear(announced.front().text, now);
    for (std::size_t node = 0; node < nodes; ++node)
      for (const auto endpoint : endpoints) {
        const auto elapsed = std::chrono::duration_cast<milliseconds>(now - begin);
        if (load.calls[node] >= wanted(node, elapsed)) continue;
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

TEST_CASE("a node reports at most once a second, however many calls it makes") {
  const Load load = load_of(3, 2, {confirm, GatewayEndpoint::create_intent});
  CHECK(load.total() >= 900);
  CHECK(load.reports <= 3 * 20);
}

TEST_CASE("a busy node gets the rate that the others leave, and they get all that they want") {
  const Load load = load_of(4, 20, {confirm}, [](std::size_t node, milliseconds elapsed) {
    return node == 0 ? INT64_MAX : elapsed.count() / 1'000 + 1;
  });
  CHECK(load.calls[0] >= 340);
  for (std::size_t node = 1; node < 4; ++node) CHECK(load.calls[node] == 20);
  CHECK(load.throttled < 10);
}

TEST_CASE("a node that becomes busy has its half within two seconds, and returns it later") {
  const Load load = load_of(2, 20, {confirm}, [](std::size_t node, milliseconds elapsed) {
    if (node == 0) return INT64_MAX;
    return elapsed >= milliseconds{5'000} && elapsed < milliseconds{15'000} ? INT64_MAX : 0;
  });
  CHECK(load.calls[1] >= 8 * 25 * GatewayPacer::used_percent / 100 / 2);
  CHECK(load.total() >= 440);
  CHECK(load.throttled < 10);
}

TEST_CASE("nodes that start one after another lose no time") {
  for (const int gap_ms : {4, 100, 240, 500, 900, 1'100}) {
    INFO(gap_ms, " ms apart");
    const Load load = load_of(3, 20, {confirm}, [gap_ms](std::size_t node, milliseconds elapsed) {
      return elapsed.count() >= static_cast<int>(node) * gap_ms ? INT64_MAX : 0;
    });
    CHECK(load.total() >= 450);
    for (const int calls : load.calls) CHECK(calls >= 120);
    CHECK(load.throttled < 10);
  }
}

TEST_CASE("a node that reports an unlimited demand is left an equal share") {
  const auto calls_made = [](bool has_heard) {
    GatewayPacer pacer{{10, 0}};
    const std::string demands(2 * (1 + gateway_endpoint_count), '\xff');
    if (has_heard) CHECK(pacer.hear("\xffgateway demand\x02" + demands, begin));
    int calls = 0;
    for (auto now = begin; now < begin + milliseconds{1'400}; now += milliseconds{2})
      if (pacer.ready_at(confirm) <= now) {
        pacer.note_call(confirm, 1, now);
        ++calls;
      }
    return calls;
  };
  CHECK(calls_made(false) == 14);
  CHECK(calls_made(true) <= 7);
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
  CHECK_FALSE(pacer.hear("\xffgateway demand", begin));
}

}  // namespace gateway_pacer_test
