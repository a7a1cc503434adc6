// Folders as operators name them, and whose the files in them are: a node runs as a user of its
// own, and who looks after it works as root.
#include <doctest/doctest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <fstream>

#include "tests/integration/support/client.hpp"
#include "tests/integration/support/server_process.hpp"

namespace operator_folders_test {

using namespace usher::integration;
namespace fs = std::filesystem;

namespace {

constexpr uid_t service = 65'534;  // nobody

void give_to_service(const fs::path& folder) {
  REQUIRE(::lchown(folder.c_str(), service, service) == 0);
  for (const auto& entry : fs::recursive_directory_iterator{folder})
    REQUIRE(::lchown(entry.path().c_str(), service, service) == 0);
}

// The first that the service could not open; empty: all are its own.
std::string foreign_in(const fs::path& folder) {
  for (const auto& entry : fs::recursive_directory_iterator{folder}) {
    struct stat found{};
    REQUIRE(::lstat(entry.path().c_str(), &found) == 0);
    if (found.st_uid != service) return entry.path().string();
  }
  return {};
}

void sell(const fs::path& data) {
  ServerProcess server{data};
  Client seller{server.port(), "seller"};
  REQUIRE_FALSE(seller.offer().empty());
  server.terminate();
  REQUIRE(server.wait() == 0);
}

}  // namespace

// Its next start said that the mark of what was acknowledged is missing, and to restore a backup.
TEST_CASE("what root does to the data of a service leaves every file to the service") {
  if (::geteuid() != 0) {
    MESSAGE("skipped: changing the owner of files needs root");
    return;
  }
  const TempDir folder;
  const auto data = folder / "data", backups = folder / "backups";
  sell(data);
  fs::create_directory(backups);
  give_to_service(data);
  give_to_service(backups);
  for (const Arguments& command :
       {Arguments{"backup", data, "--to", backups}, Arguments{"backup", data, "--to", backups},
        Arguments{"backup", "remove", backups, "1"}, Arguments{"rebuild", data},
        Arguments{"verify", data}}) {
    CAPTURE(command[0]);
    const auto done = run_usher(command);
    REQUIRE_MESSAGE(done.status == 0, done.err);
    CHECK(foreign_in(data).empty());
    CHECK(foreign_in(backups).empty());
  }
  sell(data);
  CHECK(foreign_in(data).empty());
}

// A node of a cluster was to be started with an empty directory then.
TEST_CASE("a file that can't be read is not taken for a lost disk") {
  const TempDir folder;
  const auto data = folder / "data";
  sell(data);
  fs::create_symlink("cluster", data / "cluster");  // to itself: not even root can read it
  const auto refused = run_usher({"serve", "--data", data, "--listen", "127.0.0.1:0"});
  CHECK(refused.status == 1);
  CHECK_MESSAGE(refused.err.find("can't read") != std::string::npos, refused.err);
  CHECK_MESSAGE(refused.err.find("empty data directory") == std::string::npos, refused.err);
}

// Who was not root heard that there were none.
TEST_CASE("backups that can't be looked at are not taken for none") {
  const TempDir folder;
  const auto backups = folder / "backups";
  fs::create_directory(backups);
  fs::create_directory_symlink("meta", backups / "meta");  // to itself, as above
  for (const Arguments& command :
       {Arguments{"backup", "list", backups}, Arguments{"backup", "remove", backups, "1"},
        Arguments{"restore", backups, folder / "new"}}) {
    CAPTURE(command[1]);
    const auto refused = run_usher(command);
    CHECK(refused.status == 1);
    CHECK_MESSAGE(refused.err.find("can't look for backups") != std::string::npos, refused.err);
  }
}

TEST_CASE("a data directory may be named with a slash at its end, or from within") {
  const TempDir folder;
  const auto data = folder / "data";
  sell(data.string() + "/");
  sell(data / ".");
  CHECK(fs::exists(folder / "data.made"));
  CHECK(run_usher({"verify", data.string() + "/"}).status == 0);
}

TEST_CASE("no folder is made of what no folder was meant by") {
  const TempDir folder;
  const auto data = folder / "data", backups = folder / "backups";
  sell(data);
  REQUIRE(run_usher({"backup", data, "--to", backups}).status == 0);
  for (const std::string typed : {"~/usher-test", "s3://usher-test/x", "nas:/usher-test"}) {
    CAPTURE(typed);
    for (const auto& command :
         {Arguments{"backup", data, "--to=" + typed}, Arguments{"restore", backups, typed},
          Arguments{"rebuild", data, "--shards", "8", "--to=" + typed},
          Arguments{"serve", "--listen=127.0.0.1:0", "--data=" + typed}}) {
      CAPTURE(command[0]);
      const auto refused = run_usher(command);
      CHECK(refused.status == 1);
      CHECK_MESSAGE(refused.err.find(typed) != std::string::npos, refused.err);
      CHECK_FALSE(fs::exists(typed.substr(0, typed.find('/'))));
    }
  }
}

// A service may write nowhere beside its data but there.
TEST_CASE("that a store was served is remembered among its backups, where it can't be beside it") {
  const TempDir folder;
  const auto data = folder / "data";
  fs::create_symlink(folder / "nowhere" / "made", folder / "data.made");
  fs::create_directory(folder / "data.backups");
  sell(data);
  fs::remove_all(data);
  const auto refused =
      run_usher({"serve", "--data", data, "--listen", "127.0.0.1:0", "--expect-data"});
  CHECK(refused.status == 1);
  CHECK_MESSAGE(refused.err.find("one was served from there before") != std::string::npos,
                refused.err);
}

// A nightly script ran before the disk was there, filled the one below, and said that all was well.
TEST_CASE("nothing is begun where a disk is to be mounted and is not") {
  const TempDir folder;
  const auto data = folder / "data", backups = folder / "backups", disk = folder / "disk";
  fs::create_directory(disk);
  std::ofstream{folder / "fstab"} << "/dev/sdz1 " << disk.string() << "/ ext4 defaults 0 2\n";
  const auto run = [&](const Arguments& command) {
    auto environment = test_secrets();
    environment.emplace_back(program_variable, "/usr/bin/unshare");
    Arguments words{
        "--mount",        "sh",           "-c", "mount --bind \"$0\" /etc/fstab && exec \"$@\"",
        folder / "fstab", usher_program()};
    words.insert(words.end(), command.begin(), command.end());
    return run_usher(words, environment);
  };
  if (run({"--version"}).status != 0) {
    MESSAGE("skipped: another /etc/fstab needs root");
    return;
  }
  sell(data);
  REQUIRE(run({"backup", data, "--to", backups}).status == 0);
  for (const auto& command :
       {Arguments{"backup", data, "--to", disk}, Arguments{"restore", backups, disk / "data"},
        Arguments{"rebuild", data, "--shards", "8", "--to", disk / "data"},
        Arguments{"serve", "--listen=127.0.0.1:0", "--data", disk / "data"}}) {
    CAPTURE(command[0]);
    const auto refused = run(command);
    CHECK(refused.status == 1);
    CHECK_MESSAGE(refused.err.find("no disk is mounted at " + disk.string()) != std::string::npos,
                  refused.err);
    REQUIRE(fs::is_empty(disk));
  }
}

// A backup on one node of a cluster would be refused by the others.
TEST_CASE("a node of a cluster that has lost its store is told how to get it from the others") {
  const TempDir folder;
  const auto data = folder / "data";
  sell(data);
  fs::remove_all(data);
  const auto refused = run_usher({"serve", "--data", data, "--listen", "127.0.0.1:0",
                                  "--expect-data", "--set", "cluster.first_nodes=127.0.0.1:4100"});
  CHECK(refused.status == 1);
  CHECK_MESSAGE(refused.err.find("usher cluster replace") != std::string::npos, refused.err);
  CHECK_MESSAGE(refused.err.find("usher restore") == std::string::npos, refused.err);
}

}  // namespace operator_folders_test
