// Thousands of event streams on one thread: they get all, and leave time for requests and lists.
#include <doctest/doctest.h>

#include <algorithm>
#include <asio/post.hpp>
#include <set>

#include "tests/http/stream_hub.hpp"

namespace usher::http::event_crowds_test {
namespace {

using namespace stream_testing;

// Each commit was a write to each stream. With 5,000 of them and 500 edits a second at another
// node, this one answered no request any more, and what it had to write piled up without a bound.
struct Crowd {
  static constexpr std::size_t size = 100, step_writes = 10;

  explicit Crowd(std::size_t rest_ms = 0)
      : hub{{.step_writes = step_writes, .step_rest_ms = rest_ms}} {
    for (std::size_t i = 0; i < size; ++i) streams.push_back(hub.open({}));
  }
  [[nodiscard]] std::size_t writes() const {
    std::size_t sum = 0;
    for (const auto& stream : streams) sum += static_cast<std::size_t>(stream->calls);
    return sum;
  }
  [[nodiscard]] bool all_have(std::size_t events) const {
    return std::ranges::all_of(streams, [&](const auto& one) { return one->waiting() == events; });
  }

  Hub hub;
  std::vector<std::shared_ptr<TestStream>> streams;
};

TEST_CASE("events that come faster than a crowd is written to are written together") {
  Crowd crowd;
  for (PublicSeq seq = 1; seq <= 50; ++seq) crowd.hub.publish({event(seq)}, seq);
  crowd.hub.context.run();
  CHECK(crowd.all_have(50));
  CHECK(crowd.writes() <= 2 * Crowd::size);
}

TEST_CASE("a request waits for a few streams of a crowd, not for all") {
  Crowd crowd;
  crowd.hub.publish({event(1)}, 1);
  std::size_t writes_before_request = 0;
  while (crowd.writes() == 0) crowd.hub.context.poll_one();
  asio::post(crowd.hub.context, [&] { writes_before_request = crowd.writes(); });
  crowd.hub.context.run();
  CHECK(writes_before_request <= 2 * Crowd::step_writes);
  CHECK(crowd.all_have(1));
}

// A socket takes megabytes, and 5,000 of them kept the thread for more than ten seconds.
TEST_CASE("a stream that is behind in the ring gets one page in each round") {
  Hub hub{{.replay_page_events = 2}};
  const auto listener = hub.open({});
  hub.publish({event(1), event(2), event(3), event(4), event(5)}, 5);
  hub.run();
  const auto late = hub.open({.filter = {}, .after = at(0)});
  late->read(all);
  hub.lane->advance(late);
  CHECK(late->waiting() == 0);
  hub.run();
  CHECK(late->calls == 1);
  hub.lane->advance(late);
  late->read(all);
  CHECK(late->seen == Seqs{1, 2, 3, 4});
}

TEST_CASE("a long round is followed by a rest") {
  Crowd crowd{/*rest_ms=*/3'600'000};
  for (PublicSeq seq = 1; seq <= 2; ++seq) {
    crowd.hub.publish({event(seq)}, seq);
    crowd.hub.run();
    CHECK(crowd.all_have(1));
  }
}

TEST_CASE("the first event is written at once, and those during the rest share one write") {
  Hub hub{{.round_rest_ms = 1}};
  const auto stream = hub.open({});
  for (PublicSeq seq = 1; seq <= 5; ++seq) hub.publish({event(seq)}, seq);
  while (stream->calls == 0) hub.context.poll_one();
  CHECK(stream->waiting() == 1);
  hub.context.run();
  CHECK(stream->waiting() == 5);
  CHECK(stream->calls == 2);
}

TEST_CASE("a replay does not wait for the rest between rounds") {
  asio::io_context context;
  std::shared_ptr<PacedRounds> rounds;
  int pages = 0;
  const auto visit = [&](std::size_t) -> std::size_t {
    if (++pages < 5) rounds->go_soon();
    return 1;
  };
  rounds = std::make_shared<PacedRounds>(
      PacedRounds::Pace{.step_work = 10, .rest_min = std::chrono::hours{1}},
      PacedRounds::Members{[] { return std::size_t{1}; }, visit}, context.get_executor());
  rounds->go_now();
  context.poll();
  CHECK(pages == 5);
}

TEST_CASE("streams that go or fail during a round cost no other one its turn") {
  Crowd crowd;
  crowd.streams[Crowd::size / 2]->throws = true;
  crowd.hub.publish({event(1)}, 1);
  while (crowd.writes() == 0) crowd.hub.context.poll_one();
  for (const std::ptrdiff_t place : {95, 70, 0}) crowd.streams.erase(crowd.streams.begin() + place);
  CHECK_THROWS_AS(crowd.hub.context.run(), std::bad_alloc);
  crowd.hub.context.run();
  CHECK(crowd.all_have(1));
}

TEST_CASE("who begins during a rest is told its place behind the events that are before it") {
  EventStreamOptions options{.step_writes = 1, .step_rest_ms = 3'600'000};
  options.end_id = [] { return "place.2"; };
  Hub hub{options};
  const auto listener = hub.open({});
  hub.publish({event(1)}, 1);
  hub.run();
  hub.publish({event(2)}, 2);  // on its way to the lane
  const auto stream = hub.open({});
  CHECK(hub.lane->line_of_place(stream).empty());
  hub.run();
  stream->read(all);
  CHECK(stream->bytes == as_sent(event(2))->bytes + "id: place.2\n\n");
}

// 5,000 came from a node that had ended, and lists waited for 27 s behind what was read for them.
TEST_CASE("a crowd that comes back to a lane without a past has that read once") {
  constexpr PublicSeq events = 20;
  constexpr int page = 5, pages = events / page;
  Hub hub{{.replay_page_events = page, .step_rest_ms = 0}};
  for (PublicSeq seq = 1; seq <= events; ++seq) hub.publish({event(seq)}, seq);
  std::vector<std::shared_ptr<TestStream>> crowd;
  while (crowd.size() < 100) crowd.push_back(hub.open({.filter = {}, .after = at(1)}));
  const auto stranger = hub.open({.filter = {}, .after = FeedCursor{1, mark_of(1) + 1}});
  int reads_max = pages + 2;  // the first one's, which did not know of the others; the stranger's
  SUBCASE("the journal can be read") {}
  SUBCASE("it can't, at first: then each reads for itself") {
    hub.waiting_reads.front()();
    hub.waiting_reads.erase(hub.waiting_reads.begin());
    hub.broken = true;
    hub.answer_reads();
    hub.broken = false;
    reads_max += 100 * pages;
  }
  for (int times = 0; times <= 2 * pages; ++times) {
    hub.run();
    hub.lane->advance(stranger);
    for (const auto& stream : crowd) {
      stream->read(all);
      hub.lane->advance(stream);
    }
  }
  CHECK(std::ranges::all_of(crowd, [](const auto& one) { return one->seen.size() == events - 1; }));
  CHECK(hub.reads <= reads_max);
  stranger->read(all);
  CHECK(stranger->bytes.find("event: reset") != std::string::npos);
}

TEST_CASE("a crowd that is far behind has few turns at the readers") {
  Hub hub{{.ring_events = 1}};
  hub.publish({event(1), event(2), event(3)}, 3);
  std::vector<std::shared_ptr<TestStream>> crowd;
  std::set<std::string> readers;
  while (crowd.size() < 100) {
    crowd.push_back(
        hub.open({.filter = {}, .after = at(0), .client = std::to_string(crowd.size())}));
    readers.insert(hub.reader);
  }
  CHECK(hub.reads == 100);
  CHECK(readers.size() <= 8);
}

}  // namespace
}  // namespace usher::http::event_crowds_test
