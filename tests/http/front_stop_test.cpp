// Starting and stopping: nothing that was asked is left without its answer.
#include <doctest/doctest.h>
#include <fcntl.h>

#include <cstdlib>

#include "tests/http/test_front.hpp"

namespace usher::http::front_stop_test {
namespace {

using testing::get_wait;
using testing::RawClient;
using testing::TestFront;
using testing::with_limits;

TEST_CASE("stop answers what is in flight, closes what is idle, and returns when that is done") {
  TestFront server;
  auto idle = server.connect();
  CHECK(idle.get("/hello").status == 200);
  auto fresh = server.connect();
  auto half = server.connect();
  half.send("GET /hello HTTP/1.1\r\nHo");
  auto busy = server.connect();
  busy.send(get_wait);
  TestFront::wait_until([&] { return server.gate->waiting == 1; });
  TestFront::wait_until([&] { return server.front->stats().connections == 4; });

  std::thread stopping([&] { server.front->stop(); });
  CHECK(idle.is_closed());
  CHECK(fresh.is_closed());
  half.send("st: h\r\n\r\n");
  const auto last = half.read_response();
  CHECK(last.body == "hello");
  CHECK(last.header("connection") == "close");
  half.close();
  server.gate->open = true;
  const auto answered = busy.read_response();
  CHECK(answered.body == "waited");
  CHECK(answered.header("connection") == "close");
  CHECK(busy.is_closed());
  busy.close();
  stopping.join();
  CHECK(server.front->stats().connections == 0);
}

TEST_CASE("what a proxy sends while the front stops is answered, as the last on its connection") {
  FrontOptions options = with_limits({.proxy_grace_ms = 60'000});
  options.trusted_proxies = {"127.0.0.1"};
  options.stop_time_ms_max = 240'000;
  TestFront server(options);
  auto kept = server.connect();
  CHECK(kept.get("/hello").status == 200);
  auto stranger = server.connect("127.0.0.2");
  CHECK(stranger.get("/hello").status == 200);
  std::thread stopping([&] { server.front->stop(); });
  CHECK(stranger.is_closed());
  const auto last = kept.get("/hello");
  CHECK(last.status == 200);
  CHECK(last.header("connection") == "close");
  kept.close();
  stopping.join();
}

TEST_CASE("proxy_grace_ms: a proxy that sends nothing more is not waited for") {
  FrontOptions options;
  options.trusted_proxies = {"127.0.0.1"};
  options.stop_time_ms_max = 3'600'000;
  TestFront server(options);
  auto kept = server.connect();
  CHECK(kept.get("/hello").status == 200);
  const std::jthread stopping([&] { server.front->stop(); });
  CHECK(kept.is_closed());
  kept.close();
}

TEST_CASE("a stopped front listens no more, and can be stopped again") {
  TestFront server;
  server.front->stop();
  server.front->stop();
  const int socket = ::socket(AF_INET, SOCK_STREAM, 0);
  sockaddr_in target{};
  target.sin_family = AF_INET;
  target.sin_port = htons(server.port);
  target.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  CHECK(connect(socket, reinterpret_cast<sockaddr*>(&target), sizeof(target)) != 0);
  close(socket);
}

TEST_CASE("stop_time_ms_max: what takes longer is cut off") {
  FrontOptions options;
  options.stop_time_ms_max = 50;
  TestFront server(options);
  auto busy = server.connect();
  busy.send(get_wait);
  auto half = server.connect();
  half.send("POST /echo HTTP/1.1\r\nHost: h\r\nContent-Length: 5\r\n\r\n");
  TestFront::wait_until([&] { return server.gate->waiting == 1; });
  TestFront::wait_until([&] { return server.front->stats().connections == 2; });
  server.front->stop();
  CHECK(half.is_closed());
  server.front.reset();
  CHECK(busy.read_all().find("waited") == std::string::npos);
}

// Found in use: a payment whose gateway was slow was reset by a restart, and the buyer read
// nothing.
TEST_CASE("who waits for an answer that does not come in time is told so before the front stops") {
  FrontOptions options;
  options.stop_time_ms_max = 4'000;  // of which the last words have one
  TestFront server(options);
  auto buyer = server.connect();
  auto other = server.connect();
  buyer.send("POST /ask HTTP/1.1\r\nHost: h\r\nContent-Length: 0\r\n\r\n");
  other.send("POST /ask HTTP/1.1\r\nHost: h\r\nContent-Length: 0\r\n\r\n");
  TestFront::wait_until([&] { return server.gate->waiting == 2; });
  std::thread stopping([&] { server.front->stop(); });
  for (auto* client : {&buyer, &other}) {
    const auto told = client->read_response();
    CHECK(told.status == 503);
    CHECK(told.header("connection") == "close");
    CHECK_FALSE(told.header("retry-after").empty());
    CHECK(told.body.find("not known yet") != std::string::npos);
    CHECK(told.body.find("\"code\":\"outcome_unknown\"") != std::string::npos);
    client->close();
  }
  stopping.join();
  CHECK(server.requests_seen().size() == 2);
  // The answers that come now are nobody's.
  for (const auto& done : server.gate->asked) done("late");
  server.gate->asked.clear();
}

TEST_CASE("a front that cannot listen says why") {
  TestFront taken;
  const auto error_of = [](FrontOptions options) {
    Front front(std::move(options), Router{}, nullptr);
    const auto started = front.start();
    return started ? std::string() : started.error();
  };
  FrontOptions options;
  options.listen = {{.address = "127.0.0.1", .port = taken.port}};
  CHECK(error_of(options).find("cannot listen on 127.0.0.1:") != std::string::npos);
  options.listen = {{.address = "localhost"}};
  CHECK(error_of(options) == "not an IP address: localhost");
  options.listen = {{.tls = true}};
  options.tls = {.certificate = "/missing.pem", .key = "/missing.pem"};
  CHECK(error_of(options).starts_with("certificate /missing.pem"));
  options = {};
  for (const std::string network : {"10.0.0.0/33", "10.0.0.0/", "ten", "::/129", "10.0.0.0/-1"}) {
    options.trusted_proxies = {network};
    CHECK(error_of(options) == "trusted proxy is not a network: " + network);
  }
}

TEST_CASE("several addresses are served, IPv6 too") {
  FrontOptions options;
  options.listen = {{.address = "127.0.0.1"}, {.address = "::"}};
  TestFront server(options);
  const auto ports = server.front->ports();
  REQUIRE(ports.size() == 2);
  CHECK(ports[0] != ports[1]);
  CHECK(RawClient(ports[0]).get("/hello").body == "hello");
  // The IPv6 socket takes IPv4 as well, and names it as such.
  CHECK(RawClient(ports[1]).get("/echo").body.find("client 127.0.0.1\n") != std::string::npos);
}

// What a service manager does before it starts the process.
struct Inheritance {
  static constexpr int first = 3;
  std::vector<int> kept;  // what the test process has there
  explicit Inheritance(const std::vector<int>& sockets, const std::string& pid) {
    for (const int socket : sockets) {
      const int place = first + static_cast<int>(kept.size());
      kept.push_back(fcntl(place, F_DUPFD, 100));
      REQUIRE(dup2(socket, place) == place);
    }
    setenv("LISTEN_PID", pid.c_str(), 1);
    setenv("LISTEN_FDS", std::to_string(sockets.size()).c_str(), 1);
  }
  ~Inheritance() {
    for (std::size_t i = 0; i < kept.size(); ++i) {
      if (kept[i] < 0) continue;
      dup2(kept[i], first + static_cast<int>(i));
      close(kept[i]);
    }
  }
};

// Listens where the system says: on a port, or as a Unix socket (AF_UNIX).
struct OpenSocket {
  explicit OpenSocket(sa_family_t family = AF_INET) {
    const int opened = ::socket(family, SOCK_STREAM, 0);
    number = fcntl(opened, F_DUPFD, 100);  // not a number that is inherited
    close(opened);
    sockaddr_in any{};
    any.sin_family = family;
    any.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = family == AF_INET ? sizeof any : sizeof family;
    REQUIRE(bind(number, reinterpret_cast<sockaddr*>(&any), size) == 0);
    REQUIRE(listen(number, 8) == 0);
    getsockname(number, reinterpret_cast<sockaddr*>(&any), &size);
    port = ntohs(any.sin_port);
  }
  ~OpenSocket() { close(number); }
  OpenSocket(const OpenSocket&) = delete;
  OpenSocket& operator=(const OpenSocket&) = delete;

  int number = -1;
  std::uint16_t port = 0;
};

TEST_CASE("a listening socket of the service manager is taken over") {
  const OpenSocket socket;
  FrontOptions options;
  options.inherit_sockets = true;
  {
    const Inheritance inheritance({socket.number}, std::to_string(getpid()));
    TestFront server(options);
    CHECK(server.port == socket.port);
    CHECK(server.connect().get("/hello").body == "hello");
    CHECK(std::getenv("LISTEN_FDS") == nullptr);
    CHECK((fcntl(Inheritance::first, F_GETFD) & FD_CLOEXEC) != 0);
  }
  {
    const Inheritance for_another({socket.number}, "1");
    TestFront server(options);
    CHECK(server.port != socket.port);
    close(Inheritance::first);
  }
}

// With one address to listen on, whoever came by the second socket was never answered.
TEST_CASE("all sockets of the service manager are served, and say where they are") {
  const OpenSocket one, other;
  FrontOptions options;
  options.listen = {{.address = "0.0.0.0", .port = 1}};
  options.inherit_sockets = true;
  const Inheritance inheritance({one.number, other.number}, std::to_string(getpid()));
  TestFront server(options);
  CHECK(server.front->addresses() ==
        std::vector<HostPort>{{"127.0.0.1", one.port}, {"127.0.0.1", other.port}});
  CHECK(server.connect().get("/hello").body == "hello");
  CHECK(RawClient(other.port).get("/hello").body == "hello");
}

TEST_CASE("a socket of the service manager without addresses is refused in words") {
  const OpenSocket socket{AF_UNIX};
  FrontOptions options;
  options.inherit_sockets = true;
  const Inheritance inheritance({socket.number}, std::to_string(getpid()));
  Front front(options, Router{}, nullptr);
  const auto started = front.start();
  REQUIRE(!started);
  CHECK(started.error().find("must have an address and a port") != std::string::npos);
}

}  // namespace
}  // namespace usher::http::front_stop_test
