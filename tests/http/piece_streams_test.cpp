// Streams that a route feeds piece by piece, and answers whose client has left: over sockets.
#include <doctest/doctest.h>

#include <atomic>
#include <deque>

#include "http/front/end_turn.hpp"
#include "tests/http/test_front.hpp"

namespace usher::http::piece_streams_test {
namespace {

using testing::RawClient;
using usher::testing::eventually;

// What a route would hand out, and what came back.
struct Source {
  std::mutex mutex;
  std::deque<std::string> pieces;
  std::function<void(std::optional<StreamPiece>)> waiting;
  std::atomic<int> asked{0}, undelivered{0};

  void ask(std::function<void(std::optional<StreamPiece>)> done) {
    const std::lock_guard lock{mutex};
    ++asked;
    waiting = std::move(done);
    answer();
  }
  void add(std::string piece) {
    const std::lock_guard lock{mutex};
    pieces.push_back(std::move(piece));
    answer();
  }
  void end() {
    const std::lock_guard lock{mutex};
    if (waiting) std::exchange(waiting, nullptr)(std::nullopt);
  }

 private:
  void answer() {
    if (!waiting || pieces.empty()) return;
    StreamPiece piece{pieces.front(), [this] { ++undelivered; }};
    pieces.pop_front();
    std::exchange(waiting, nullptr)(std::move(piece));
  }
};

struct PieceFront {
  explicit PieceFront(FrontLimits limits = {}) {
    Router router;
    router
        .on("GET", "/pieces",
            [this](const Request&) -> asio::awaitable<Response> {
              Response response;
              response.stream = OpenStream{};
              response.stream->next = [this](auto done) { source.ask(std::move(done)); };
              co_return response;
            })
        .on("GET", "/wait", [this](const Request& request) -> asio::awaitable<Response> {
          end_turn(request);
          auto waiting = testing::wait_at(gate);
          auto response = co_await std::move(waiting);
          response.undelivered = [this] { ++source.undelivered; };
          co_return response;
        });
    auto options = testing::with_limits(limits);
    front = std::make_unique<Front>(std::move(options), std::move(router), streams);
    REQUIRE(front->start());
  }
  ~PieceFront() { source.end(); }
  [[nodiscard]] RawClient ask(const std::string& path) const {
    RawClient client{front->ports().at(0)};
    client.send("GET " + path + " HTTP/1.1\r\nHost: h\r\n\r\n");
    return client;
  }

  Source source;
  std::shared_ptr<testing::Gate> gate = std::make_shared<testing::Gate>();
  std::shared_ptr<EventStreams> streams =
      std::make_shared<EventStreams>(EventStreamOptions{}, FeedCursor{}, ReadAfter{});
  std::unique_ptr<Front> front;
};

}  // namespace

// Copies of a service that waited for events kept each other from saying that they were done.
TEST_CASE("requests_in_flight_per_client_max: who waits for others' doing has no turn") {
  PieceFront server{{.requests_in_flight_per_client_max = 2}};
  std::vector<RawClient> patient;
  for (int i = 0; i < 10; ++i) patient.push_back(server.ask("/wait"));
  CHECK(eventually([&] { return server.gate->waiting == 10; }));
  CHECK(server.front->stats().requests_in_flight == 10);
  server.gate->open = true;
  for (auto& client : patient) CHECK(client.read_response().body == "waited");
}

TEST_CASE("a stream is asked for the next piece when the last one was written, until it ends") {
  PieceFront server;
  auto client = server.ask("/pieces");
  CHECK(client.read_response().status == 200);
  CHECK(client.read_until("\n\n").starts_with("retry: "));
  for (const std::string piece : {"data: 1\n\n", "data: 2\n\n"}) {
    server.source.add(piece);
    CHECK(client.read_until("\n\n") == piece);
  }
  CHECK(eventually([&] { return server.source.asked == 3; }));
  server.source.end();
  CHECK(client.read_until("\n\n").starts_with("retry: "));
  CHECK(client.is_closed());
  CHECK(server.source.undelivered == 0);
}

TEST_CASE("a piece whose client has gone is given back") {
  PieceFront server;
  {
    auto client = server.ask("/pieces");
    client.read_until("\n\n");
    REQUIRE(eventually([&] { return server.source.asked == 1; }));
  }
  REQUIRE(eventually([&] { return server.front->stats().streams == 0; }));
  server.source.add("data: 1\n\n");
  CHECK(eventually([&] { return server.source.undelivered == 1; }));
}

// As `nc` does. It was taken for somebody who has left.
TEST_CASE("who sends nothing more still gets the answer that it waits for, and a stream's pieces") {
  PieceFront server;
  auto asker = server.ask("/wait"), reader = server.ask("/pieces");
  reader.read_until("\n\n");
  REQUIRE(eventually([&] { return server.gate->waiting == 1 && server.source.asked == 1; }));
  asker.end_sending();
  reader.end_sending();
  CHECK(reader.read_until("\n\n") == ":\n\n");
  server.gate->open = true;
  CHECK(asker.read_response().body == "waited");
  CHECK(asker.is_closed());
  server.source.add("data: 1\n\n");
  CHECK(reader.read_until("\n\n") == "data: 1\n\n");
  CHECK(server.source.undelivered == 0);
}

TEST_CASE("an answer whose client has gone is given back, any other is not") {
  PieceFront server;
  auto patient = server.ask("/wait");
  {
    auto client = server.ask("/wait");
    REQUIRE(eventually([&] { return server.gate->waiting == 2; }));
  }
  server.gate->open = true;
  CHECK(patient.read_response().body == "waited");
  CHECK(eventually([&] { return server.source.undelivered == 1; }));
}

}  // namespace usher::http::piece_streams_test
