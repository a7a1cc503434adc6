// A disk that neither works nor fails: a sync that never returns keeps no node from ending within
// server.shutdown_time, whether it serves or still starts.
#include <doctest/doctest.h>
#include <sys/wait.h>

#include <cstdlib>
#include <fstream>
#include <thread>

#include "tests/http/raw_client.hpp"
#include "tests/integration/support/client.hpp"
#include "tests/integration/support/faults.hpp"
#include "tests/support/built_files.hpp"

namespace hanging_disk_test {

using namespace usher::integration;
using usher::http::testing::RawClient;

TEST_CASE("a disk that hangs keeps no node from ending") {
  const TempDir folder;
  const Faults faults{folder / "faults"};
  faults.set({});
  ServerProcess server{folder / "data", {"--set", "server.shutdown_time=2s"}, faults.environment()};
  Client seller{server.port(), "seller"};
  REQUIRE_FALSE(seller.offer().empty());
  faults.set({{"sync_hangs", "db/"}});
  std::thread waiting{[port = server.port()] {
    static_cast<void>(Client{port, "seller"}.offer());  // nobody knows what becomes of it
  }};
  while (faults.fired("sync_hangs") == 0) std::this_thread::yield();
  server.terminate();
  CHECK(server.wait() == 0);
  server.kill();
  waiting.join();
  faults.set({});
  ServerProcess again{folder / "data"};
  CHECK(Client{again.port()}.get("/api/tickets").json().size() >= 1);
}

// They were made first, one after the other.
TEST_CASE("backups that wait for another one are given up when the node ends") {
  const TempDir folder;
  const Faults faults{folder / "faults"};
  faults.set({});
  ServerProcess server{folder / "data", {"--set", "server.io_threads=1"}, faults.environment()};
  REQUIRE_FALSE(Client{server.port(), "seller"}.offer().empty());
  faults.set({{"sync_takes_500ms", "data.backups/"}});
  std::vector<RawClient> operators;
  for (int i = 0; i < 3; ++i) {
    operators.emplace_back(static_cast<std::uint16_t>(server.port()));
    operators.back().send("POST /api/admin/backup HTTP/1.1\r\nHost: h\r\nAuthorization: Bearer " +
                          std::string{operator_token} + "\r\nContent-Length: 0\r\n\r\n");
    REQUIRE(Client{server.port()}.get("/healthz").status == 200);  // so it has read that
  }
  while (faults.fired("sync_takes_500ms") == 0) std::this_thread::yield();
  server.terminate();
  CHECK(server.wait() == 0);
  const auto log = server.log();
  const auto first = log.find("the node is shutting down");
  REQUIRE(first != std::string::npos);
  CHECK(log.find("the node is shutting down", first + 1) != std::string::npos);
}

TEST_CASE("nor one that is still starting") {
  const TempDir folder;
  const Faults faults{folder / "faults"};
  faults.set({{"sync_hangs", "db/"}});
  std::ofstream{folder / "script"} << R"(
LD_PRELOAD="$2" USHER_TEST_FAULTS="$3/faults" ASAN_OPTIONS=verify_asan_link_order=0:detect_leaks=0 \
  "$1" serve --data "$3/data" --listen 127.0.0.1:0 --set server.shutdown_time=2s > /dev/null 2>&1 &
node=$!
for i in $(seq 1200); do grep -q sync_hangs "$3/faults.fired" 2> /dev/null && break; sleep 0.05; done
kill $node
for i in $(seq 1200); do kill -0 $node 2> /dev/null || break; sleep 0.05; done
kill -9 $node 2> /dev/null
wait $node
)";
  const std::string command = "bash '" + (folder / "script").string() + "' '" + usher_program() +
                              "' '" + std::string{usher::testing::built::faulty_io} + "' '" +
                              folder.path().string() + "'";
  CHECK(WEXITSTATUS(std::system(command.c_str())) == 0);
  CHECK(faults.fired("sync_hangs") > 0);
}

// Each is a connection and a copy of the store: an operator's script that asks in a loop, while the
// disk of the backups hangs, would fill both.
TEST_CASE("few backups wait for another one, the next is told to come again") {
  const TempDir folder;
  const Faults faults{folder / "faults"};
  faults.set({});
  ServerProcess server{folder / "data", {"--set", "server.io_threads=1"}, faults.environment()};
  REQUIRE_FALSE(Client{server.port(), "seller"}.offer().empty());
  faults.set({{"sync_hangs", "data.backups/"}});
  std::vector<RawClient> operators;
  for (int i = 0; i < 4; ++i) {
    operators.emplace_back(static_cast<std::uint16_t>(server.port()));
    operators.back().send("POST /api/admin/backup HTTP/1.1\r\nHost: h\r\nAuthorization: Bearer " +
                          std::string{operator_token} + "\r\nContent-Length: 0\r\n\r\n");
    REQUIRE(Client{server.port()}.get("/healthz").status == 200);  // so it has read that
  }
  const auto answer = Client{server.port()}.call(
      "POST", "/api/admin/backup", {{"Authorization", "Bearer " + std::string{operator_token}}});
  CHECK(answer.status == 503);
  CHECK(answer.header("retry-after") != "");
  server.kill();
}

}  // namespace hanging_disk_test
