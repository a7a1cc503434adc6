// SIGTERM ends a node within server.shutdown_time, whatever hangs; a second one ends it at once.
// Nothing here measures: without the bound each of these waits for ever.
#include <doctest/doctest.h>
#include <fcntl.h>
#include <pty.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <thread>

#include "tests/http/raw_client.hpp"
#include "tests/integration/support/client.hpp"
#include "tests/integration/support/program.hpp"
#include "tests/integration/support/server_process.hpp"
#include "tests/integration/support/taken_port.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/kept_port.hpp"

namespace operator_stop_test {

using namespace usher::integration;
using usher::http::testing::RawClient;

namespace {

constexpr int exit_by_signal = 128;

// A pipe that is full and that nobody reads.
class FullPipe {
 public:
  FullPipe() {
    REQUIRE(pipe2(ends_, O_CLOEXEC) == 0);
    REQUIRE(fcntl(ends_[1], F_SETFL, O_NONBLOCK) == 0);
    const std::string bytes(4096, '.');
    while (::write(ends_[1], bytes.data(), bytes.size()) > 0) {
    }
    while (::write(ends_[1], bytes.data(), 1) > 0) {
    }
    REQUIRE(fcntl(ends_[1], F_SETFL, 0) == 0);  // whoever writes now waits
  }
  ~FullPipe() {
    ::close(ends_[0]);
    ::close(ends_[1]);
  }
  FullPipe(const FullPipe&) = delete;
  FullPipe& operator=(const FullPipe&) = delete;
  [[nodiscard]] int end() const { return ends_[1]; }

 private:
  int ends_[2] = {-1, -1};
};

// Where a service manager hears of its services (sd_notify(3)): under a name without a file.
class ServiceManager {
 public:
  ServiceManager() {
    sockaddr_un at{};
    at.sun_family = AF_UNIX;
    socklen_t size = sizeof at.sun_family;  // the system gives it a name
    REQUIRE(::bind(socket_, reinterpret_cast<sockaddr*>(&at), size) == 0);
    size = sizeof at;
    REQUIRE(::getsockname(socket_, reinterpret_cast<sockaddr*>(&at), &size) == 0);
    name_ = "@" + std::string{at.sun_path + 1, size - sizeof at.sun_family - 1};
    const timeval patience{.tv_sec = 60, .tv_usec = 0};
    ::setsockopt(socket_, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
  }
  ~ServiceManager() { ::close(socket_); }
  ServiceManager(const ServiceManager&) = delete;
  ServiceManager& operator=(const ServiceManager&) = delete;
  [[nodiscard]] const std::string& name() const { return name_; }
  [[nodiscard]] std::string hears() const {
    std::string word(100, '\0');
    const ssize_t size = ::recv(socket_, word.data(), word.size(), 0);
    return word.substr(0, static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
  }

 private:
  const int socket_ = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  std::string name_;
};

// A node whose payment gateway takes connections and says nothing, and a buyer who waits for it.
class Hanging {
 public:
  Hanging(const TempDir& folder, const std::string& shutdown_time)
      : server_(folder / "data",
                {"--set", "payments.gateway=stripe_intents", "--set",
                 "payments.stripe_base_url=http://" + gateway_.address(), "--set",
                 "payments.stripe_timeout=5m", "--set", "actors.job_time_max=20m", "--set",
                 "payments.wait=10m", "--set", "server.shutdown_time=" + shutdown_time},
                [] {
                  auto secrets = test_secrets();
                  secrets[2].second = "sk_test_hanging";
                  return secrets;
                }()) {
    Client seller{server_.port(), "seller"};
    Client buyer{server_.port(), "buyer"};
    order_ = buyer.reserve(seller.offer());
    REQUIRE_FALSE(order_.empty());
    buying_ = std::thread{[this] {
      Client paying{server_.port(), "buyer"};
      paying.time_out_after(std::chrono::minutes(5));
      answer_ = paying.pay(order_);
    }};
    while (seller.get("/metrics").text.find("usher_gateway_queue 1") == std::string::npos)
      std::this_thread::yield();
  }
  ~Hanging() {
    server_.kill();
    if (buying_.joinable()) buying_.join();
  }
  ServerProcess& server() { return server_; }
  const Answer& what_the_buyer_reads() {
    buying_.join();
    return answer_;
  }

 private:
  TakenPort gateway_;
  ServerProcess server_;
  std::string order_;
  Answer answer_;
  std::thread buying_;
};

// A node that somebody has started in a window.
class InTerminal {
 public:
  explicit InTerminal(const std::filesystem::path& data) {
    const std::string program = usher_program();
    pid_ = ::forkpty(&window_, nullptr, nullptr, nullptr);
    if (pid_ == 0) {
      ::signal(SIGHUP, SIG_DFL);  // `nohup ./dev test` hands on that it is ignored
      ::execl(program.c_str(), program.c_str(), "serve", "--data", data.c_str(), "--listen",
              "127.0.0.1:0", nullptr);
      ::_exit(exit_by_signal);
    }
  }
  ~InTerminal() {
    if (pid_ <= 0) return;
    ::kill(pid_, SIGKILL);
    ::waitpid(pid_, nullptr, 0);
  }
  InTerminal(const InTerminal&) = delete;
  InTerminal& operator=(const InTerminal&) = delete;

  [[nodiscard]] pid_t pid() const { return pid_; }
  // False: the window has ended without it.
  [[nodiscard]] bool shows(const std::string& text) {
    char bytes[512];
    while (shown_.find(text) == std::string::npos) {
      const auto count = ::read(window_, bytes, sizeof bytes);
      if (count <= 0) return false;
      shown_.append(bytes, static_cast<std::size_t>(count));
    }
    return true;
  }
  void close_window() { ::close(window_); }
  [[nodiscard]] bool ends_well() {
    int status = -1;
    const auto has_ended = [&] { return ::waitpid(pid_, &status, WNOHANG) == pid_; };
    if (!usher::testing::eventually(has_ended, std::chrono::seconds{60})) return false;
    pid_ = -1;
    return status == 0;
  }

 private:
  int window_ = -1;
  pid_t pid_ = -1;
  std::string shown_;
};

}  // namespace

TEST_CASE("a reader of the log that does not read keeps no node from ending") {
  const TempDir folder;
  const FullPipe pipe;
  ServerProcess server{folder / "data",
                       {"--set", "log.access=true", "--set", "server.shutdown_time=2s"},
                       test_secrets(),
                       pipe.end()};
  Client client{server.port()};
  for (int i = 0; i < 100; ++i) CHECK(client.get("/healthz").status == 200);
  server.terminate();
  CHECK(server.wait() == 0);
}

TEST_CASE("nor does it keep a start that fails from saying so by its status") {
  const TempDir folder;
  const FullPipe pipe;
  const TakenPort taken;
  const std::string command = "timeout 60 '" + usher_program() + "' serve --data '" +
                              (folder / "data").string() + "' --set log.format=json --listen " +
                              taken.address() + " 2>&" + std::to_string(pipe.end());
  fcntl(pipe.end(), F_SETFD, 0);
  CHECK(WEXITSTATUS(std::system(command.c_str())) == 1);
}

TEST_CASE("a payment gateway that does not answer keeps no node from ending") {
  const TempDir folder;
  Hanging hanging{folder, "6s"};  // of which the last words have one
  hanging.server().terminate();
  CHECK(hanging.server().wait() == 0);
  const auto& answer = hanging.what_the_buyer_reads();
  CHECK(answer.status == 503);
  CHECK(answer.text.find("not known yet") != std::string::npos);
  CHECK_FALSE(answer.header("retry-after").empty());
}

TEST_CASE("a second SIGTERM ends a node at once") {
  const TempDir folder;
  Hanging hanging{folder, "10m"};
  hanging.server().terminate();
  REQUIRE(hanging.server().logs("stopping"));
  CHECK_FALSE(hanging.server().wait(0).has_value());
  hanging.server().terminate();
  CHECK(hanging.server().wait() == exit_by_signal + SIGTERM);
}

TEST_CASE("what rotates the logs of other servers ends no node") {
  const TempDir folder;
  ServerProcess server{folder / "data"};
  for (const int signal : {SIGUSR1, SIGUSR2}) REQUIRE(kill(server.pid(), signal) == 0);
  CHECK(Client{server.port()}.get("/healthz").status == 200);
  server.terminate();
  CHECK(server.wait() == 0);
}

// It went on unseen, and the next start found its port and its data taken.
TEST_CASE("who closes the window of a node ends it, and SIGHUP alone does not") {
  const TempDir folder;
  InTerminal node{folder / "data"};
  REQUIRE(node.shows("Usher serves"));
  REQUIRE(kill(node.pid(), SIGHUP) == 0);
  REQUIRE(node.shows("nothing to reload"));
  node.close_window();
  CHECK(node.ends_well());
}

// It served, and nobody looked after it any more: neither at its disk nor at its cluster.
TEST_CASE(
    "a reader of standard output that does not read keeps no node from looking after itself") {
  const TempDir folder;
  const FullPipe pipe;
  const std::string start =
      "exec timeout -s KILL 60 \"$0\" \"$@\" >/proc/$PPID/fd/" + std::to_string(pipe.end());
  Program node{{"sh", "-c", start, usher_program(), "serve", "--data", folder / "data", "--listen",
                "127.0.0.1:0"},
               {"JWT_KEY=" + jwt_key}};
  REQUIRE(usher::testing::eventually([&] { return exists(folder / "data.made"); }));
  rename(folder / "data", folder / "gone");
  constexpr int needs_restart = 3;
  CHECK(node.wait() == needs_restart);
}

// A reload right behind a start sent SIGHUP to a process that did not wait for it yet. It was gone,
// and by that signal a service ends in order: nothing started it again.
TEST_CASE("a node tells its service manager when it may be reloaded") {
  const TempDir folder;
  const ServiceManager manager;
  auto variables = test_secrets();
  variables.emplace_back("NOTIFY_SOCKET", manager.name());
  ServerProcess server{folder / "data", {"--set", "server.shutdown_time=5m"}, variables};
  CHECK(manager.hears() == "READY=1");
  server.hang_up();
  CHECK(server.logs("nothing to reload"));
  server.terminate();  // and that it may take longer to end than its unit says
  CHECK(manager.hears() == "STOPPING=1\nEXTEND_TIMEOUT_USEC=305000000");
}

TEST_CASE("a node that waits for the others of its cluster has started") {
  const TempDir folder;
  const ServiceManager manager;
  const usher::testing::KeptPort mine, absent;
  const Program node{
      {usher_program(), "serve", "--data", folder / "data", "--listen", "127.0.0.1:0", "--set",
       "cluster.first_nodes=" + mine.address() + "," + absent.address(), "--set", "cluster.node=1"},
      {"JWT_KEY=" + jwt_key, "NOTIFY_SOCKET=" + manager.name()}};
  CHECK(manager.hears() == "READY=1");
}

TEST_CASE("a stream that does not drain keeps no node from ending") {
  const TempDir folder;
  ServerProcess server{folder / "data", {"--set", "server.shutdown_time=2s"}};
  Client seller{server.port(), "seller"};
  constexpr int receive_buffer = 2048;
  RawClient deaf{static_cast<std::uint16_t>(server.port()), "127.0.0.1", receive_buffer};
  REQUIRE(deaf.send("GET /api/events HTTP/1.1\r\nHost: a\r\n\r\n"));
  REQUIRE_FALSE(deaf.read_until("\r\n\r\n").empty());
  const std::string title(200, 'x');
  for (int i = 0; i < 200; ++i) REQUIRE_FALSE(seller.offer(title).empty());
  // And one that has sent half a request, and one that is silent.
  RawClient half{static_cast<std::uint16_t>(server.port())},
      silent{static_cast<std::uint16_t>(server.port())};
  REQUIRE(half.send("POST /api/tickets HTTP/1.1\r\nHost: a\r\nContent-Length: 100\r\n\r\n{"));
  server.terminate();
  CHECK(server.wait() == 0);
}

}  // namespace operator_stop_test
