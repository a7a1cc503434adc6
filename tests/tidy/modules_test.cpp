// The module rules accept includes that follow the arrows and report the others.
#include "tests/tidy/modules.hpp"

#include <doctest/doctest.h>

namespace modules_test {

using usher::tidy::File;
using usher::tidy::Offences;
using usher::tidy::reaching;

Offences including(const std::string& path, const std::string& header) {
  return usher::tidy::wrong_module_directions({path, "#include \"" + header + "\"\n"});
}

TEST_CASE("a module includes itself, the core of its layer and the modules it uses") {
  for (const char* header :
       {"persistence/journal/verify.hpp", "persistence/store.hpp", "persistence/wal/redo.hpp"})
    CHECK(including("persistence/journal/a.cpp", header).empty());
}

TEST_CASE("an include against a module's arrows is reported with its line") {
  CHECK(including("persistence/wal/a.cpp", "persistence/rocksdb/gaps.hpp") ==
        Offences{"persistence/wal/a.cpp:1: wal may not include persistence/rocksdb/gaps.hpp"});
  CHECK(including("actors/runtime/messages.hpp", "actors/runtime/door.hpp").size() == 1);
  CHECK(including("actors/cluster/membership/a.cpp", "actors/cluster/transport/links.hpp").size() ==
        1);
}

TEST_CASE("a public header follows the rules of the folder that implements it") {
  CHECK(including("http/front/event_streams.hpp", "http/front/sse/event_ring.hpp").empty());
  CHECK(including("http/front/protocol/a.cpp", "http/front/event_streams.hpp").size() == 1);
}

TEST_CASE("permission for one header does not open its folder") {
  const std::string path = "actors/runtime/routing/a.cpp";
  CHECK(including(path, "actors/runtime/replication/comparison.hpp").empty());
  CHECK(including(path, "actors/runtime/replication/replicator.hpp").size() == 1);
}

TEST_CASE("a feature of the shop includes only the features below it") {
  CHECK(including("actors/market/sales/a.cpp", "actors/market/tickets/ticket_service.hpp").empty());
  CHECK(including("actors/market/tickets/a.cpp", "actors/market/sales/order_service.hpp").size() ==
        1);
  CHECK(including("actors/market/core/a.cpp", "actors/market/wiring/node.hpp").size() == 1);
  CHECK(including("actors/market/domain/tickets/a.cpp", "actors/market/domain/sales/order.hpp")
            .size() == 1);
  CHECK(including("actors/market/loose.cpp", "base/hex.hpp").size() == 1);
}

TEST_CASE("a header that is reached through others is reported with the chain") {
  const std::vector<File> files{{"http/a.cpp", "#include \"actors/b.hpp\"\n"},
                                {"http/c.cpp", "#include <string>\n"},
                                {"actors/b.hpp", "#include <caf/actor.hpp>\n"}};
  CHECK(reaching(files, {"http"}, "caf/") == Offences{"http/a.cpp -> actors/b.hpp -> caf/"});
  CHECK(reaching(files, {"cli"}, "caf/").empty());
}

TEST_CASE("a new folder must be given its arrows") {
  CHECK(including("persistence/new/a.cpp", "base/hex.hpp").size() == 1);
}

}  // namespace modules_test
