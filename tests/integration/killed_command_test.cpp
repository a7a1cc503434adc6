// A command that makes a data directory is killed while it writes: there is no store then, and the
// same command again makes a whole one.
#include <doctest/doctest.h>

#include <fstream>

#include "tests/integration/support/client.hpp"
#include "tests/integration/support/faults.hpp"

namespace killed_command_test {

using namespace usher::integration;
namespace fs = std::filesystem;

namespace {

std::string exported(const fs::path& data) {
  const auto done = run_usher({"export", data});
  CHECK_MESSAGE(done.status == 0, done.err);
  return done.out;
}

}  // namespace

// It was there before it was whole: the mark of a restore, or the key of a rebuild, were missing
// for good, and whoever repeated it heard that the directory must be empty.
TEST_CASE("a restore or a rebuild that is killed can be repeated, whatever it was writing") {
  const TempDir folder;
  const auto data = folder / "data", backups = folder / "backups", made = folder / "made";
  {
    const ServerProcess server{data};
    Client seller{server.port(), "seller"};
    for (int i = 0; i < 5; ++i) REQUIRE_FALSE(seller.offer().empty());
  }
  std::ofstream{data / "jwt_key"} << "the key\n";
  REQUIRE(run_usher({"backup", data, "--to", backups}).status == 0);
  const auto events = exported(data);
  int killed = 0;
  for (const Arguments& command : {Arguments{"restore", backups, made},
                                   Arguments{"rebuild", data, "--shards", "7", "--to", made}})
    for (const std::string files :
         {"made/db/", "made/acked", "made/jwt_key", "unfinished/acked", "unfinished/db/",
          "unfinished/db/*.log", "unfinished/jwt_key"}) {
      CAPTURE(command.front());
      CAPTURE(files);
      const Faults disk{folder / "faults"};
      disk.set({{"write_killed", files, 0, 1}});
      const auto first = run_usher(command, disk.environment());
      if (first.status != 0) {
        ++killed;
        const auto again = run_usher(command);
        CHECK_MESSAGE(again.status == 0, again.err);
      }
      CHECK(exported(made) == events);
      CHECK(fs::exists(made / "jwt_key") == (command.front() == "rebuild"));
      CHECK_FALSE(fs::exists(made / "unfinished"));
      fs::remove_all(made);
    }
  CHECK(killed >= 6);
}

}  // namespace killed_command_test
