// Backups survive typing errors: nothing but `serve` and `restore` makes a directory, retention
// never removes what no newer backup holds, and a start or restore that fails leaves nothing
// behind.
#include <doctest/doctest.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <iterator>
#include <numeric>

#include "tests/integration/support/client.hpp"
#include "tests/integration/support/server_process.hpp"
#include "tests/integration/support/taken_port.hpp"
#include "tests/support/damaged_tables.hpp"

namespace operator_backup_test {

using namespace usher::integration;
namespace fs = std::filesystem;

namespace {

void sell(const fs::path& data, int tickets) {
  ServerProcess server{data};
  Client seller{server.port(), "seller"};
  for (int i = 0; i < tickets; ++i) REQUIRE_FALSE(seller.offer().empty());
  server.terminate();
  REQUIRE(server.wait() == 0);
}

std::string exported(const fs::path& data) {
  const auto done = run_usher({"export", data});
  CHECK(done.status == 0);
  return done.out;
}

Json listed(const fs::path& backups) {
  const auto done = run_usher({"backup", "list", backups, "--json"});
  CHECK_MESSAGE(done.status == 0, done.err);
  return Json::parse(done.out);
}

std::vector<int> numbers(const fs::path& backups) {
  std::vector<int> all;
  for (const auto& each : listed(backups)) all.push_back(each.at("number"));
  return all;
}

std::size_t entries(const fs::path& folder) {
  return static_cast<std::size_t>(
      std::distance(fs::recursive_directory_iterator{folder}, fs::recursive_directory_iterator{}));
}

// The commands that are told a data directory, apart from those that make one.
std::vector<Arguments> commands_on(const fs::path& data, const fs::path& backups) {
  return {{"verify", data},
          {"verify", data, "--json"},
          {"export", data},
          {"rebuild", data},
          {"backup", data, "--to", backups}};
}

}  // namespace

TEST_CASE("a directory that is not there is a mistake, in words, and nothing is made") {
  const TempDir folder;
  for (const auto& command : commands_on(folder / "typo", folder / "backups")) {
    CAPTURE(command[0]);
    const auto refused = run_usher(command);
    CHECK(refused.status == 1);
    CHECK(refused.err.find("there is no data directory") != std::string::npos);
    CHECK_FALSE(fs::exists(folder / "typo"));
    CHECK_FALSE(fs::exists(folder / "backups"));
  }
}

TEST_CASE("backups are not put where they would be lost with the data") {
  const TempDir folder;
  const auto data = folder / "data";
  {
    ServerProcess server{data};
    server.terminate();
    REQUIRE(server.wait() == 0);
  }
  const auto before = entries(data);
  for (const auto& inside :
       {data, data / "backups", data / "db", data / "." / "x", folder.path()}) {
    CAPTURE(inside);
    const auto refused = run_usher({"backup", data, "--to", inside});
    CHECK(refused.status == 1);
    CHECK_MESSAGE(refused.err.find("inside") != std::string::npos, refused.err);
  }
  CHECK(entries(data) == before);
  const auto backups = folder / "backups";
  REQUIRE(run_usher({"backup", data, "--to", backups}).status == 0);
  // Nor into another node's data, nor where there is a file.
  REQUIRE(run_usher({"restore", backups, folder / "other"}).status == 0);
  std::ofstream{folder / "file"} << "x";
  for (const auto& wrong : {folder / "other", folder / "file"}) {
    const auto there = fs::is_directory(wrong) ? entries(wrong) : decltype(before){};
    CHECK(run_usher({"backup", data, "--to", wrong}).status == 1);
    CHECK(run_usher({"serve", "--data", data, "--listen", "127.0.0.1:0", "--backups", wrong})
              .status == 2);
    if (fs::is_directory(wrong)) CHECK(entries(wrong) == there);
  }
  CHECK(run_usher({"restore", backups, backups / "data"}).status == 1);
  CHECK_FALSE(fs::exists(backups / "data"));
  // The words named the other argument.
  const auto swapped = run_usher({"restore", data, folder / "new"});
  CHECK(swapped.status == 1);
  CHECK_MESSAGE(
      swapped.err.find(data.string() + ": is a node's data directory") != std::string::npos,
      swapped.err);
}

TEST_CASE("a directory of something else is left as it is") {
  const TempDir folder;
  fs::create_directories(folder / "photos" / "db");
  std::ofstream{folder / "photos" / "holiday.jpg"} << "sun";
  std::ofstream{folder / "file"} << "no directory";
  const auto before = entries(folder / "photos");
  for (const std::string name : {"photos", "file"})
    for (const auto& command : commands_on(folder / name, folder / "backups")) {
      CAPTURE(command[0]);
      CAPTURE(name);
      const auto refused = run_usher(command);
      CHECK(refused.status == 1);
      CHECK(refused.err.find("usher: ") == 0);
      CHECK(refused.err.find("IO error") == std::string::npos);
      CHECK(entries(folder / "photos") == before);
      CHECK_FALSE(fs::exists(folder / "backups"));
    }
  for (const auto& command : {Arguments{"backup", "list", folder / "photos"},
                              Arguments{"backup", "remove", folder / "photos", "1"},
                              Arguments{"restore", folder / "photos", folder / "restored"},
                              Arguments{"backup", "list", folder / "typo"},
                              Arguments{"backup", "remove", folder / "typo", "1"},
                              Arguments{"restore", folder / "typo", folder / "restored"}}) {
    CAPTURE(command[1]);
    const auto refused = run_usher(command);
    CHECK(refused.status == 1);
    CHECK(refused.err.find("there are no backups") != std::string::npos);
    CHECK(entries(folder / "photos") == before);
    CHECK_FALSE(fs::exists(folder / "restored"));
    CHECK_FALSE(fs::exists(folder / "typo"));
  }
}

// Each shop took the other's for its own old ones.
TEST_CASE("two shops may back up into one folder") {
  const TempDir folder;
  const auto small = folder / "small", large = folder / "large", backups = folder / "backups";
  sell(small, 2);
  sell(large, 20);
  for (const auto& data : {small, small, large, large, large, small, small})
    REQUIRE(run_usher({"backup", data, "--to", backups, "--keep", "2"}).status == 0);
  CHECK(numbers(backups) == std::vector<int>{4, 5, 6, 7});
  const auto list = listed(backups);
  CHECK(list[0].at("shop") == list[1].at("shop"));
  CHECK(list[1].at("shop") != list[2].at("shop"));
  const auto either = run_usher({"restore", backups, folder / "restored"});
  CHECK(either.status == 1);
  CHECK_MESSAGE(either.err.find("belong to several shops") != std::string::npos, either.err);
  REQUIRE(run_usher({"restore", backups, folder / "restored", "--backup", "5"}).status == 0);
  CHECK(exported(folder / "restored") == exported(large));
}

TEST_CASE("a link that leads nowhere is said to be one") {
  const TempDir folder;
  sell(folder / "data", 1);
  REQUIRE(run_usher({"backup", folder / "data", "--to", folder / "backups"}).status == 0);
  fs::create_symlink(folder / "disk", folder / "link");
  for (const auto& to : {folder / "link", folder / "link" / "deeper"})
    for (const auto& command :
         {Arguments{"restore", folder / "backups", to},
          Arguments{"backup", folder / "data", "--to", to},
          Arguments{"rebuild", folder / "data", "--shards", "8", "--to", to}}) {
      CAPTURE(command[0]);
      const auto refused = run_usher(command);
      CHECK(refused.status == 1);
      CHECK_MESSAGE(refused.err.find("Is the disk mounted?") != std::string::npos, refused.err);
    }
}

TEST_CASE("retention never removes a backup that holds more than every newer one") {
  const TempDir folder;
  const auto full = folder / "full", reset = folder / "reset", backups = folder / "backups";
  sell(reset, 2);
  REQUIRE(run_usher({"backup", reset, "--to", folder / "before"}).status == 0);
  REQUIRE(run_usher({"restore", folder / "before", full}).status == 0);
  sell(full, 18);
  for (int i = 0; i < 3; ++i)
    REQUIRE(run_usher({"backup", full, "--to", backups, "--keep", "3"}).status == 0);
  std::string said;
  for (int i = 0; i < 5; ++i) {  // the shop as it once was, again and again
    const auto done = run_usher({"backup", reset, "--to", backups, "--keep", "3"});
    REQUIRE_MESSAGE(done.status == 0, done.err);
    said = done.out;
  }
  CHECK(numbers(backups) == std::vector<int>{3, 6, 7, 8});
  CHECK(said.find("kept backup 3") != std::string::npos);
  const auto done = run_usher({"restore", backups, folder / "restored", "--backup", "3"});
  CHECK_MESSAGE(done.status == 0, done.err);
  CHECK(exported(folder / "restored") == exported(full));
  CHECK(run_usher({"verify", folder / "restored"}).status == 0);

  // Being told so it removes that one, too; and when a newer one holds as much it goes by itself.
  REQUIRE(run_usher({"backup", full, "--to", backups, "--keep", "3"}).status == 0);
  CHECK(numbers(backups) == std::vector<int>{7, 8, 9});
  CHECK(run_usher({"backup", "remove", backups, "9"}).status == 0);
  CHECK(numbers(backups) == std::vector<int>{7, 8});
  CHECK(run_usher({"backup", "remove", backups, "9"}).status == 1);
  CHECK(run_usher({"backup", "remove", backups, "010"}).status == 1);  // it was taken for eight
  CHECK(numbers(backups) == std::vector<int>{7, 8});
}

// Each took the other's files for what an interrupted backup had left, and removed them.
TEST_CASE("only one command at a time changes a folder of backups") {
  const TempDir folder;
  const auto data = folder / "data", backups = folder / "backups";
  sell(data, 2);
  REQUIRE(run_usher({"backup", data, "--to", backups}).status == 0);
  const int file = ::open((backups / "lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  struct flock whole{};
  whole.l_type = F_WRLCK;
  REQUIRE(::fcntl(file, F_SETLK, &whole) == 0);
  for (const auto& command :
       {Arguments{"backup", data, "--to", backups}, Arguments{"backup", "remove", backups, "1"}}) {
    const auto refused = run_usher(command);
    CHECK(refused.status == 1);
    CHECK_MESSAGE(refused.err.find("another backup is being made") != std::string::npos,
                  refused.err);
  }
  CHECK(run_usher({"restore", backups, folder / "restored"}).status == 0);
  ::close(file);
  CHECK(run_usher({"backup", data, "--to", backups}).status == 0);
  CHECK(numbers(backups) == std::vector<int>{1, 2});
}

TEST_CASE("each listed backup can be restored") {
  const TempDir folder;
  const auto data = folder / "data", backups = folder / "backups";
  std::vector<std::string> states;
  for (int i = 0; i < 3; ++i) {
    sell(data, 3);
    states.push_back(exported(data));
    REQUIRE(run_usher({"backup", data, "--to", backups}).status == 0);
  }
  const auto list = listed(backups);
  REQUIRE(list.size() == 3);
  for (std::size_t i = 0; i < 3; ++i) {
    CHECK(list[i].at("number") == i + 1);
    CHECK(list[i].at("events").get<int>() >= 3 * static_cast<int>(i + 1));
    const std::vector<int> ends = list[i].at("shardEnds");
    CHECK(list[i].at("events") == std::accumulate(ends.begin(), ends.end(), 0));
    const auto restored = folder / ("restored" + std::to_string(i + 1));
    const auto done = run_usher({"restore", backups, restored, "--backup", std::to_string(i + 1)});
    CHECK_MESSAGE(done.status == 0, done.err);
    CHECK(exported(restored) == states[i]);
  }
  const auto text = run_usher({"backup", "list", backups});
  CHECK(std::count(text.out.begin(), text.out.end(), '\n') == 1 + 3);
  const auto newest = run_usher({"restore", backups, folder / "newest"});
  CHECK(newest.out.find("backup 3") != std::string::npos);
  CHECK(exported(folder / "newest") == states[2]);

  const auto missing = run_usher({"restore", backups, folder / "a" / "b", "--backup", "99"});
  CHECK(missing.status == 1);
  CHECK(missing.err.find("no backup 99") != std::string::npos);
  CHECK_FALSE(fs::exists(folder / "a"));
}

// `usher serve` took it, and the restore after a disk was lost did not.
TEST_CASE("a fresh disk is where a backup may be restored, with the key that was put there") {
  const TempDir folder;
  sell(folder / "data", 3);
  REQUIRE(run_usher({"backup", folder / "data", "--to", folder / "backups"}).status == 0);
  const auto disk = folder / "disk";
  fs::create_directories(disk / "lost+found");
  std::ofstream{disk / "jwt_key"} << "a key\n";
  const auto done = run_usher({"restore", folder / "backups", disk});
  CHECK_MESSAGE(done.status == 0, done.err);
  CHECK(exported(disk) == exported(folder / "data"));
  CHECK(fs::file_size(disk / "jwt_key") == 6);
}

// Versions are given again: the copy of a page from before would have passed for what is there now.
TEST_CASE("what a browser has kept from before a restore is not taken for the present") {
  const TempDir folder;
  const auto data = folder / "data", backups = folder / "backups";
  const std::string list = "/api/tickets";
  std::string ticket;
  const auto edit = [&](const ServerProcess& server, const std::string& title) {
    Client seller{server.port(), "seller"};
    const auto edited = seller.put(ticket, {{"title", title}, {"price", 20}});
    REQUIRE(edited.status == 200);
    CHECK(edited.json().at("version") == 1);
  };
  sell(data, 1);
  {
    const ServerProcess server{data};
    Client seller{server.port(), "seller"};
    ticket = list + "/" + seller.get(list).json().at(0).at("id").get<std::string>();
  }
  REQUIRE(run_usher({"backup", data, "--to", backups}).status == 0);
  HeaderList kept, kept_list;
  // httplib waits for the body of a 304 until the connection ends.
  const auto copy_of = [](const ServerProcess& server, const std::string& path) {
    const auto tag = Client{server.port()}.get(path).header("etag");
    return HeaderList{{"If-None-Match", tag}, {"Connection", "close"}};
  };
  {
    const ServerProcess server{data};
    edit(server, "Lost");
    kept = copy_of(server, ticket);
    kept_list = copy_of(server, list);
    CHECK(kept.front().second == "\"1\"");
  }
  for (const std::string restored : {"first", "second"}) {
    REQUIRE(run_usher({"restore", backups, folder / restored}).status == 0);
    const ServerProcess server{folder / restored};
    edit(server, restored);
    Client client{server.port(), "seller"};
    const auto now = client.get(ticket, kept);
    CHECK(now.status == 200);
    CHECK(client.get(list, kept_list).status == 200);
    kept = copy_of(server, ticket);
    kept_list = copy_of(server, list);
    CHECK(client.get(ticket, kept).status == 304);
    CHECK(client.get(list, kept_list).status == 304);
    const auto change = [&](const std::string& tag) {
      return client.put(ticket, {{"title", restored}, {"price", 30}}, {{"If-Match", tag}}).status;
    };
    CHECK(change("\"1-00000000\"") == 412);  // of another past
    CHECK(change("\"1\"") == 412);           // the tag of the edit that the restore discarded
    CHECK(change(now.header("etag")) == 200);
    CHECK(change("\"2\"") == 412);
  }
}

// "Must be empty", it said of what it had left itself.
TEST_CASE("a restore that was interrupted can be repeated") {
  const TempDir folder;
  const auto data = folder / "data", backups = folder / "backups", restored = folder / "restored";
  sell(data, 3);
  REQUIRE(run_usher({"backup", data, "--to", backups}).status == 0);
  fs::create_directories(restored / "unfinished" / "db");
  std::ofstream{restored / "unfinished" / "db" / "000004.sst"} << "half of it";
  const auto done = run_usher({"restore", backups, restored});
  CHECK_MESSAGE(done.status == 0, done.err);
  CHECK(exported(restored) == exported(data));
  CHECK_FALSE(fs::exists(restored / "unfinished"));
}

// The second took what the first had copied so far for the remains of a dead one.
TEST_CASE("only one command at a time makes a store in a folder") {
  const TempDir folder;
  const auto data = folder / "data", backups = folder / "backups", made = folder / "made";
  sell(data, 3);
  REQUIRE(run_usher({"backup", data, "--to", backups}).status == 0);
  fs::create_directories(made / "unfinished" / "db");
  const int another = ::open(made.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  REQUIRE(::flock(another, LOCK_EX | LOCK_NB) == 0);
  for (const auto& command : {Arguments{"restore", backups, made},
                              Arguments{"rebuild", data, "--shards", "7", "--to", made}}) {
    const auto refused = run_usher(command);
    CHECK(refused.status == 1);
    CHECK_MESSAGE(refused.err.find("another command is creating") != std::string::npos,
                  refused.err);
    CHECK(fs::exists(made / "unfinished" / "db"));
  }
  ::close(another);
  CHECK(run_usher({"restore", backups, made}).status == 0);
}

// It said "backed up", and removed the backup that could be read.
TEST_CASE("damaged data is not backed up, and pushes out no backup that is whole") {
  const TempDir folder;
  const auto data = folder / "data", backups = folder / "backups", made = folder / "made";
  sell(data, 3);
  REQUIRE(run_usher({"backup", data, "--to", backups}).status == 0);
  sell(data, 3);
  REQUIRE(usher::testing::flip_tables_of(data, "journal") > 0);

  for (int night = 0; night < 2; ++night) {
    const auto failed = run_usher({"backup", data, "--to", backups, "--keep", "1"});
    CHECK(failed.status == 1);
    CHECK_MESSAGE(failed.err.find("a table is damaged") != std::string::npos, failed.err);
  }
  CHECK(listed(backups).size() == 1);
  CHECK(run_usher({"restore", backups, made}).status == 0);
  CHECK(run_usher({"verify", made}).status == 0);
}

// Night after night it said "backed up", and none of these could be restored.
TEST_CASE("damage in the log of a node that runs is in no backup") {
  const TempDir folder;
  const auto data = folder / "data", made = folder / "made";
  ServerProcess server{data};
  for (int i = 0; i < 20; ++i) (void)Client{server.port(), "seller"}.offer();
  for (const auto& file : fs::directory_iterator{data / "db"})
    if (file.path().extension() == ".log" && file.file_size() > 0)
      std::fstream{file.path(), std::ios::in | std::ios::out}.seekp(200) << "damage";
  REQUIRE(run_usher({"backup", "--node", server.address()}).status == 0);
  const auto restored = run_usher({"restore", folder / "data.backups", made});
  REQUIRE_MESSAGE(restored.status == 0, restored.err);
  CHECK(run_usher({"verify", made}).status == 0);
}

// The next backup of the shop counted them as its newest, and removed all of its earlier ones.
TEST_CASE("backups of an empty shop take the place of no other's") {
  const TempDir folder;
  const auto data = folder / "data", empty = folder / "empty", backups = folder / "backups";
  sell(data, 2);
  sell(empty, 0);
  for (const auto& each : {data, empty, empty, data})
    REQUIRE(run_usher({"backup", each, "--to", backups, "--keep", "2"}).status == 0);
  CHECK(numbers(backups) == std::vector<int>{1, 2, 3, 4});
}

// Every later backup shared it, said "backed up", and could not be restored.
TEST_CASE("a table that was damaged among the backups is copied anew by the next one") {
  const TempDir folder;
  const auto data = folder / "data", backups = folder / "backups";
  sell(data, 3);
  for (int i = 0; i < 2; ++i) REQUIRE(run_usher({"backup", data, "--to", backups}).status == 0);
  const std::vector<fs::path> tables{fs::directory_iterator{backups / "shared_checksum"}, {}};
  SUBCASE("a byte is another") {
    for (const auto& table : tables)
      std::fstream{table, std::ios::in | std::ios::out | std::ios::binary}.seekp(5).write("xyz", 3);
  }
  SUBCASE("it is cut short") {
    for (const auto& table : tables) fs::resize_file(table, fs::file_size(table) / 2);
    CHECK(listed(backups).back() == Json{{"number", 2}, {"isDamaged", true}});
  }
  REQUIRE(run_usher({"restore", backups, folder / "not"}).status == 1);
  const auto next = run_usher({"backup", data, "--to", backups});
  CHECK_MESSAGE(next.out.find("has been copied again") != std::string::npos, next.out, next.err);
  REQUIRE(run_usher({"restore", backups, folder / "made"}).status == 0);
  CHECK(exported(folder / "made") == exported(data));
  CHECK(run_usher({"restore", backups, folder / "earlier", "--backup", "2"}).status == 0);
}

// The first backup that pushed out an older one took them with it.
TEST_CASE("no backup is begun in a folder whose files would be taken for those of backups") {
  const TempDir folder;
  sell(folder / "data", 1);
  for (const fs::path own : {"shared/contract.pdf", "private/2024/return.pdf"}) {
    const TempDir disk;
    fs::create_directories((disk / "nas" / own).parent_path());
    std::ofstream{disk / "nas" / own} << "mine";
    const auto refused = run_usher({"backup", folder / "data", "--to", disk / "nas"});
    CHECK(refused.status == 1);
    CHECK_MESSAGE(refused.err.find("choose an empty folder") != std::string::npos, refused.err);
  }
}

// It said "rebuilt", and the damage was still there.
TEST_CASE("where only what is derived is damaged, the way that rebuild names loses nothing") {
  for (const std::string family : {"views", "snapshots", "streams", "feed"}) {
    CAPTURE(family);
    const TempDir folder;
    const auto data = folder / "data", made = folder / "made";
    sell(data, 3);
    const auto events = exported(data);
    REQUIRE(usher::testing::flip_tables_of(data, family) > 0);

    const auto refused = run_usher({"rebuild", data});
    CHECK(refused.status == 1);
    CHECK_MESSAGE(refused.err.find("--shards N --to NEW") != std::string::npos, refused.err);
    const auto rebuilt = run_usher({"rebuild", data, "--shards", "64", "--to", made});
    CHECK_MESSAGE(rebuilt.status == 0, rebuilt.err);
    CHECK(run_usher({"verify", made}).status == 0);
    CHECK(exported(made) == events);
  }
}

// A folder that was copied half gave yesterday's shop, with status 0.
TEST_CASE("where the newest backup is damaged no older one is taken without a word") {
  const TempDir folder;
  const auto data = folder / "data", backups = folder / "backups", made = folder / "made";
  for (int i = 0; i < 2; ++i) {
    sell(data, 3);
    REQUIRE(run_usher({"backup", data, "--to", backups}).status == 0);
  }
  fs::remove_all(backups / "private" / "2");
  const auto refused = run_usher({"restore", backups, made});
  CHECK(refused.status == 1);
  CHECK_MESSAGE(refused.err.find("backup 2 in") != std::string::npos, refused.err);
  CHECK_FALSE(fs::exists(made));
  const auto list = listed(backups);
  REQUIRE(list.size() == 2);
  CHECK(list[1] == Json{{"number", 2}, {"isDamaged", true}});
  CHECK(run_usher({"backup", "list", backups}).out.find("damaged") != std::string::npos);
  CHECK(run_usher({"restore", backups, made, "--backup", "1"}).status == 0);
  CHECK(run_usher({"backup", "remove", backups, "2"}).status == 0);
  CHECK(run_usher({"restore", backups, folder / "again"}).status == 0);
}

TEST_CASE("who restores the newest backup hears when an older one holds more") {
  const TempDir folder;
  const auto data = folder / "data", backups = folder / "backups", behind = folder / "behind";
  sell(data, 1);
  REQUIRE(run_usher({"backup", data, "--to", folder / "early"}).status == 0);
  REQUIRE(run_usher({"restore", folder / "early", behind}).status == 0);
  sell(data, 3);
  REQUIRE(run_usher({"backup", data, "--to", backups}).status == 0);
  const auto only = run_usher({"restore", backups, folder / "only"});
  CHECK(only.out.find("holds more") == std::string::npos);
  REQUIRE(run_usher({"backup", behind, "--to", backups}).status == 0);
  const auto newest = run_usher({"restore", backups, folder / "newest"});
  CHECK(newest.status == 0);
  CHECK_MESSAGE(newest.out.find("holds more events: --backup 1") != std::string::npos, newest.out);
}

// They were removed before anybody looked whether the folder was empty.
TEST_CASE("what is called as the remains of a restore may be somebody's work") {
  const TempDir folder;
  const auto data = folder / "data", backups = folder / "backups", work = folder / "work";
  sell(data, 1);
  REQUIRE(run_usher({"backup", data, "--to", backups}).status == 0);
  SUBCASE("beside other files") {
    fs::create_directories(work / "unfinished" / "db");
    fs::create_directories(work / "db" / "migrations");
    std::ofstream{work / "README"} << "Read me\n";
  }
  SUBCASE("alone") {
    fs::create_directories(work / "unfinished");
    std::ofstream{work / "unfinished" / "novel"} << "It was a dark and stormy night\n";
  }
  const auto before = entries(work);
  const auto refused = run_usher({"restore", backups, work});
  CHECK(refused.status == 1);
  CHECK_MESSAGE(refused.err.find("must be empty") != std::string::npos, refused.err);
  CHECK(entries(work) == before);
}

TEST_CASE("a running node keeps as many backups as its setting says") {
  const TempDir folder;
  const auto data = folder / "data";
  ServerProcess server{data, {"--set", "backup.kept_max=2"}};
  for (int i = 0; i < 4; ++i) CHECK(run_usher({"backup", "--node", server.address()}).status == 0);
  CHECK(numbers(data.string() + ".backups") == std::vector<int>{3, 4});
}

TEST_CASE("a node says when its newest backup was taken, also after a start") {
  const TempDir folder;
  const auto data = folder / "data";
  const auto says = [](const ServerProcess& server, const std::string& time) {
    const auto metrics = Client{server.port()}.get("/metrics").text;
    return metrics.find("\nusher_backup_taken_seconds " + time) != std::string::npos;
  };
  {
    const ServerProcess server{data};
    CHECK(says(server, "0\n"));
    REQUIRE(run_usher({"backup", "--node", server.address()}).status == 0);
    CHECK(says(server, "1"));  // until 2033
  }
  const ServerProcess server{data};
  CHECK(eventually([&] { return says(server, "1"); }));
}

TEST_CASE("a start that fails leaves nothing behind, neither files nor folders") {
  const TempDir folder;
  const TakenPort taken;
  const auto data = folder / "new" / "deeper" / "data";
  const auto fails = [&](const Arguments& more, int status) {
    Arguments all{"serve", "--data", data, "--listen", "127.0.0.1:0"};
    all.insert(all.end(), more.begin(), more.end());
    auto secrets = test_secrets();
    secrets[0].second = "";  // so that a development key is made
    const auto refused = run_usher(all, secrets);
    CAPTURE(refused.err);
    CHECK(refused.status == status);
    CHECK(refused.err.find("usher: ") != std::string::npos);
    CHECK_FALSE(fs::exists(folder / "new"));
  };
  fails({"--listen", taken.address()}, 1);
  fails({"--tls-cert", folder / "none.pem", "--tls-key", folder / "none.pem"}, 2);
  fails({"--set", "server.listen=no-such-host.invalid:3000"}, 2);
  fails({"--production"}, 2);
  fails({"--set", "payments.amount_minor_min=9007199254740991"}, 2);  // no price is left

  // An empty directory that was there stays, and so does what others have in it.
  fs::create_directories(data);
  std::ofstream{data / "lost+found"} << "";
  const auto refused = run_usher({"serve", "--data", data, "--listen", taken.address()});
  CHECK(refused.status == 1);
  CHECK(entries(data) == 1);
}

TEST_CASE("a start that fails takes nothing from a directory that was used") {
  const TempDir folder;
  const TakenPort taken;
  sell(folder / "data", 3);
  const auto before = exported(folder / "data");
  CHECK(run_usher({"serve", "--data", folder / "data", "--listen", taken.address()}).status == 1);
  CHECK(exported(folder / "data") == before);
}

}  // namespace operator_backup_test
