// The command line itself: what it prints is checked to the last byte, what is wrong is said in
// words with status 2, and everything has a help text.
#include <doctest/doctest.h>
#include <httplib.h>

#include <fstream>
#include <regex>
#include <set>
#include <sstream>
#include <thread>

#include "tests/integration/support/client.hpp"
#include "tests/integration/support/server_process.hpp"
#include "tests/integration/support/taken_port.hpp"
#include "tests/support/source_folder.hpp"

namespace operator_command_test {

using namespace usher::integration;
namespace fs = std::filesystem;

namespace {

using Strings = std::vector<std::string>;

Strings lines_of(const std::string& text) {
  Strings lines;
  std::istringstream in{text};
  for (std::string line; std::getline(in, line);) lines.push_back(line);
  return lines;
}

Strings completed(Arguments words) {
  words.insert(words.begin(), "complete");
  const auto done = run_usher(words);
  CHECK(done.status == 0);
  return lines_of(done.out);
}

// Every command that there is, as the words that name it: {}, {"backup"}, {"backup", "list"}, ...
std::vector<Arguments> all_commands() {
  std::vector<Arguments> found{{}};
  for (std::size_t i = 0; i < found.size(); ++i) {
    auto words = found[i];
    words.emplace_back("");
    for (const auto& name : completed(words)) {
      words.back() = name;
      found.push_back(words);
    }
  }
  return found;
}

std::string content_of(const fs::path& file) {
  std::ifstream in{file, std::ios::binary};
  std::ostringstream text;
  text << in.rdbuf();
  return text.str();
}

}  // namespace

TEST_CASE("what can't be written to standard output fails the command") {
  const TempDir folder;
  const auto data = folder / "data", backups = folder / "backups";
  ServerProcess server{data};
  Client seller{server.port(), "seller"};
  REQUIRE_FALSE(seller.offer().empty());
  const auto full = [&](const Arguments& command) {
    CAPTURE(command[0]);
    const auto done = run_usher(command, test_secrets(), "/dev/full");
    CHECK(done.status == 1);
    CHECK_MESSAGE(done.err.find("standard output") != std::string::npos, done.err);
  };
  full({"backup", "--node", server.address()});
  server.terminate();
  REQUIRE(server.wait() == 0);
  full({"version"});
  full({"--version"});
  full({"--help"});
  full({"serve", "--help"});
  full({"backup", "list", "--help"});
  full({"complete", ""});
  full({"verify", data});
  full({"verify", data, "--json"});
  full({"export", data});
  full({"rebuild", data});
  full({"backup", data, "--to", backups});
  full({"backup", "list", backups});
  full({"backup", "list", backups, "--json"});
  full({"restore", backups, folder / "restored"});
  full({"backup", "remove", backups, "1"});
}

TEST_CASE("a node whose standard output takes nothing says so, and serves") {
  const TempDir folder;
  const auto log = folder / "log";
  std::ofstream{folder / "script"} << R"(set -e
"$1" serve --data "$2/data" --listen 127.0.0.1:0 > /dev/full 2> "$2/log" &
node=$!
for i in $(seq 1200); do grep -q 'ready address=' "$2/log" && break; sleep 0.05; done
address=$(sed -n 's/.* ready address=//p' "$2/log")
curl -fsS "$address/healthz" > "$2/answer"
kill $node
wait $node
)";
  const std::string command = "bash '" + (folder / "script").string() + "' '" + usher_program() +
                              "' '" + folder.path().string() + "'";
  CHECK(std::system(command.c_str()) == 0);
  CHECK(content_of(folder / "answer").find("ok") != std::string::npos);
  CHECK(content_of(log).find("can't write to standard output") != std::string::npos);
}

// With its standard output closed a command wrote what it said into the first file that it opened.
TEST_CASE("what a node and its commands say is never written into the data") {
  const TempDir folder;
  std::ofstream{folder / "script"} << R"(cd "$2"
"$1" serve --data data --listen 127.0.0.1:0 --set log.format=json <&- >&- 2>&- &
node=$!
for i in $(seq 1200); do [ -e data.made ] && break; sleep 0.05; done
kill $node
wait $node || exit 1
"$1" backup data --to backups <&- >&- 2>&-
[ $? = 1 ] || exit 2
"$1" verify data > report || exit 3
! grep -rqE '"message"|Usher serves|backed up' data backups
)";
  const std::string command = "bash '" + (folder / "script").string() + "' '" + usher_program() +
                              "' '" + folder.path().string() + "'";
  CHECK(std::system(command.c_str()) == 0);
}

TEST_CASE("the address of a node may be typed as people do, and what is none is said") {
  const TempDir folder;
  const ServerProcess server{folder / "data"};
  const std::string place = "127.0.0.1:" + std::to_string(server.port());
  for (const auto& node : {"http://" + place, "http://" + place + "/", "HTTP://" + place, place}) {
    const auto asked = run_usher({"payments", "--node", node});
    CHECK_MESSAGE(asked.status == 0, asked.err);
  }
  for (const std::string& node :
       {"ftp://" + place, "htpp:/" + place, "http://" + place + "/api", std::string{"/"}}) {
    const auto refused = run_usher({"payments", "--node", node});  // it was an abort
    CHECK(refused.status == 2);
    CHECK_MESSAGE(refused.err.find("must be the address of a node") != std::string::npos,
                  refused.err);
  }
  CHECK(run_usher({"backup", "--node", "ftp://" + place}).status == 2);
  CHECK(run_usher({"payments", "--node", "https://" + place}).err.find("try http://") !=
        std::string::npos);
}

// Where nodes have such addresses, no command reached any.
TEST_CASE("a node may be named by an IPv6 address with letters in it") {
  const TempDir folder;
  ServerProcess server{folder / "data"};
  const auto asked =
      run_usher({"payments", "--node", "http://[::ffff:7f00:1]:" + std::to_string(server.port())});
  CHECK_MESSAGE(asked.status == 0, asked.err);
}

TEST_CASE("whoever answers instead of a node is not taken for one, and ends no command") {
  httplib::Server other;
  std::string says;
  other.Get(".*", [&](const auto&, auto& response) { response.set_content(says, "text/json"); });
  const int port = other.bind_to_any_port("127.0.0.1");
  std::thread listening{[&] { other.listen_after_bind(); }};
  const std::string node = "127.0.0.1:" + std::to_string(port);
  for (const char* answer :
       {"{}", R"({"nodes":[1]})", R"({"nodes":[{"address":7}]})", "ok", "[]"}) {
    says = answer;
    CAPTURE(says);
    const auto asked = run_usher({"cluster", "status", "--node", node});  // it was an abort
    CHECK(asked.status == 1);
    CHECK_MESSAGE(asked.err.find("no cluster") != std::string::npos, asked.err);
  }
  other.stop();
  listening.join();
  const TempDir folder;
  const ServerProcess alone{folder / "data"};
  for (const Arguments& of_cluster : {Arguments{"status"}, Arguments{"add", "10.0.0.4:4100"}}) {
    Arguments all{"cluster", "--node", alone.address()};
    all.insert(all.begin() + 1, of_cluster.begin(), of_cluster.end());
    CHECK(run_usher(all).err.find("not in a cluster") != std::string::npos);  // "404: Not Found"
  }
}

// As a proxy does that has no node behind it. "No answer: Write" told nobody so.
TEST_CASE("a node that hangs up at once is said to do so") {
  const TakenPort port;
  for (int i = 0; i < 10; ++i) {
    std::thread hanging_up{[&] { port.hang_up(); }};
    const auto asked = run_usher({"settle", "--node", port.address(), "--order", "a", "--payment",
                                  "b", "--verdict", "not_charged", "--note", "x"});
    hanging_up.join();
    CHECK(asked.status == 1);
    CHECK_MESSAGE(asked.err.find("no answer from") != std::string::npos, asked.err);
    CHECK_MESSAGE(asked.err.find(": Write") == std::string::npos, asked.err);
  }
}

TEST_CASE("what a node refuses is said in its words, and what was typed stays in its place") {
  const TempDir folder;
  const ServerProcess server{folder / "data"};
  const auto settled = [&](const std::string& payment) {
    return run_usher({"settle", "--node", server.address(), "--order", std::string(24, 'a'),
                      "--payment", payment, "--verdict", "not_charged", "--note", "x"});
  };
  for (const char* typed : {"a b", "../unsettled?x=", "", "65a1f0c2b3d4e5f60718293a"}) {
    CAPTURE(typed);
    const auto refused = settled(typed);
    CHECK(refused.status == 1);
    CHECK_MESSAGE(refused.err.find("answered 404: Not Found\n") != std::string::npos, refused.err);
  }
}

// As when /var/lib/usher is a link to a disk that is not mounted: it was "File exists".
TEST_CASE("a data directory that is a link to nowhere is said to be one") {
  const TempDir folder;
  fs::create_symlink(folder / "disk", folder / "data");
  const auto refused = run_usher({"serve", "--data", folder / "data", "--listen", "127.0.0.1:0"});
  CHECK(refused.status == 1);
  CHECK_MESSAGE(refused.err.find("Is the disk mounted?") != std::string::npos, refused.err);
}

// Its id is not what somebody has who found a token in a chat. As an id it was written into the
// node's log, and went on to work.
// With the environment of the service, but not its rights, nothing could be asked.
TEST_CASE("whoever asks a node needs the operator's token, and no other secret") {
  const TempDir folder;
  const ServerProcess server{folder / "data"};
  auto secrets = test_secrets();
  secrets[0].second.clear();
  secrets.emplace_back("JWT_KEY_FILE", (folder / "closed").string());
  const auto listed = run_usher({"payments", "--node", server.address()}, secrets);
  CHECK_MESSAGE(listed.status == 0, listed.err);
}

TEST_CASE("a token is revoked by itself, too, and stands in no log for that") {
  const TempDir folder;
  const ServerProcess server{folder / "data",
                             {"--set", "log.access=true", "--set", "readers.page_limit_max=50"}};
  const auto made =
      run_usher({"token", "create", "--node", server.address(), "--service", "mailer"});
  REQUIRE_MESSAGE(made.status == 0, made.err);
  const std::string token = Json::parse(made.out).at("token");
  std::string pasted = token;
  SUBCASE("as it is") {}
  SUBCASE("as it stood in a header") { pasted = "Bearer " + token + "\r"; }
  const auto revoked = run_usher({"token", "revoke", "--node", server.address(), pasted});
  CHECK_MESSAGE(revoked.status == 0, revoked.err);
  const auto listed = run_usher({"token", "list", "--node", server.address()});
  CHECK_MESSAGE(listed.status == 0, listed.err);  // it insisted on pages of a hundred
  CHECK(listed.out.empty());
  CHECK(server.log().find(token) == std::string::npos);
}

// They are the service's. But whoever had found the token may have made one.
TEST_CASE("whoever revokes a token hears which webhooks of its service have stopped") {
  const TempDir folder;
  const ServerProcess server{folder / "data"};
  const auto token = [&] {
    const auto made =
        run_usher({"token", "create", "--node", server.address(), "--service", "mailer"});
    REQUIRE_MESSAGE(made.status == 0, made.err);
    return Json::parse(made.out).at("token").get<std::string>();
  };
  const auto revoke = [&](const std::string& which) {
    const auto revoked = run_usher({"token", "revoke", "--node", server.address(), which});
    CHECK_MESSAGE(revoked.status == 0, revoked.err);
    return revoked.out;
  };
  const auto first = token(), second = token();
  CHECK(revoke(first).empty());
  const Json hook{{"subjects", {"order:created"}}, {"url", "https://example.com/hook"}};
  REQUIRE(Client{server.port()}
              .put("/api/subscriptions/sales", hook, {{"Authorization", "Bearer " + second}})
              .status == 201);
  const auto said = revoke(second);
  CHECK_MESSAGE(said.contains("sales to https://example.com/hook: stopped"), said);
}

// As after a deployment under one's feet: it was an abort.
TEST_CASE("a node whose working directory is gone says so") {
  const TempDir folder;
  std::ofstream{folder / "script"} << R"(mkdir "$2/gone" && cd "$2/gone" && rmdir "$2/gone"
"$1" serve --listen 127.0.0.1:0 2> "$2/words"
[ $? = 2 ] && grep -q 'working directory does not exist' "$2/words"
)";
  const std::string command = "bash '" + (folder / "script").string() + "' '" + usher_program() +
                              "' '" + folder.path().string() + "'";
  CHECK(std::system(command.c_str()) == 0);
}

TEST_CASE("a directory is compared with another one, not with itself") {
  const TempDir folder;
  const auto data = folder / "data";
  {
    ServerProcess server{data};
    server.terminate();
    REQUIRE(server.wait() == 0);
  }
  const auto refused = run_usher({"verify", data, "--against", folder / "data" / "."});
  CHECK(refused.status == 1);
  CHECK_MESSAGE(refused.err.find("the same directory") != std::string::npos, refused.err);
}

// What a node wrote meanwhile was acknowledged, and missing.
TEST_CASE("a directory that is being served is not looked at") {
  const TempDir folder;
  const auto data = folder / "data";
  const ServerProcess server{data};
  REQUIRE_FALSE(Client{server.port(), "seller"}.offer().empty());
  for (const std::string command : {"verify", "export"}) {
    const auto refused = run_usher({command, data});
    CHECK(refused.status == 1);
    CHECK(refused.out.empty());
    CHECK_MESSAGE(refused.err.find("is in use") != std::string::npos, refused.err);
  }
}

TEST_CASE("the version, as a command and as a flag") {
  const auto command = run_usher({"version"}), flag = run_usher({"--version"});
  CHECK(command.status == 0);
  CHECK(std::regex_match(command.out, std::regex{R"(usher \d+\.\d+\.\d+\n)"}));
  CHECK(flag.status == 0);
  CHECK(flag.out == command.out);
}

TEST_CASE("help is a command, too") {
  const auto all = run_usher({"help"}), one = run_usher({"help", "backup", "list"});
  CHECK(all.status == 0);
  CHECK(all.out == run_usher({"--help"}).out);
  CHECK(one.status == 0);
  CHECK(one.out == run_usher({"backup", "list", "--help"}).out);
  CHECK(run_usher({"help", "nonsense"}).status == 2);
}

TEST_CASE("a command line that is wrong says what is wrong, with status 2") {
  const TempDir folder;
  const auto wrong = [&](const Arguments& arguments, const Strings& words) {
    const auto refused = run_usher(arguments);
    CAPTURE(refused.err);
    CHECK(refused.status == 2);
    CHECK(refused.out.empty());
    CHECK(refused.err.find("usher: ") == 0);
    for (const auto& word : words) CHECK(refused.err.find(word) != std::string::npos);
  };
  wrong({"nonsense"}, {"no command 'nonsense'", "serve, announce, verify, export"});
  wrong({"exprot", folder / "data"}, {"no command 'exprot'", "did you mean 'export'?"});
  wrong({}, {"missing command", "serve"});
  wrong({"verify"}, {"data"});
  wrong({"verify", "a", "b"}, {"b"});
  wrong({"serve", "--nonsense"}, {"no option '--nonsense'", "--listen"});
  wrong({"serve", "--port", "3000"}, {"no option '--port'", "--listen"});
  wrong({"serve", "--lisen=x"}, {"did you mean '--listen'?"});
  wrong({"backup", "list", "--jsn", "x"}, {"did you mean '--json'?"});
  wrong({"cluster"}, {"missing command", "`usher cluster --help`"});
  wrong({"cluster", "status"}, {"--node is required", "`usher cluster status --help`"});
  wrong({"VERFIY", "x"}, {"did you mean 'verify'?"});
  wrong({"cluster", "stauts"},
        {"did you mean 'status'?", "`usher cluster --help`"});  // "which command?"
  wrong({"token", "lits", "--node", "x"}, {"did you mean 'list'?"});
  wrong({"serve", "--set", "nonsense"}, {"KEY=VALUE"});
  wrong({"--nonsense"}, {"--nonsense"});
  wrong({"backup", "--keep", "0"}, {"--keep"});
  wrong({"backup", folder / "data", "--node", "http://127.0.0.1:1"}, {"--node"});
  wrong({"restore", "backups", folder / "data", "--backup", "newest"},
        {"--backup", "must be a whole number"});
  wrong({"backup", "remove", "backups", "-1"}, {"number", "must be a whole number"});
  // It was no wait at all.
  wrong({"cluster", "roll", "--node", "127.0.0.1:1", "--wait", "200000d", "--", "true"},
        {"--wait 200000d", "at most 1d"});
  wrong({"backup", "remove", "backups", "0x10"}, {"0x10", "must be a whole number"});
  wrong({"backup", "remove", "backups", ""}, {"number", "must be a whole number"});
  wrong({"backup", "remove", "backups", "99999999999"}, {"99999999999: number out of range"});
  wrong({"serve", "--data"}, {"--data: its value is missing"});
  CHECK_FALSE(fs::exists(folder / "data"));
}

TEST_CASE("every command and every argument has a help text") {
  const auto commands = all_commands();
  CHECK(commands.size() >= 10);
  // A name, what it takes, two blanks or more, and what it is for.
  const std::regex described{R"(^  (-\S.*\S|\S+)( \S+)*\s{2,}\S.*\S$)"};
  const std::regex named{R"(^  (-|[a-z])\S*.*$)"};
  for (auto words : commands) {
    words.emplace_back("--help");
    CAPTURE(words[0]);
    const auto help = run_usher(words);
    CHECK(help.status == 0);
    const auto lines = lines_of(help.out);
    for (std::size_t i = 0; i < lines.size(); ++i) {
      if (!std::regex_match(lines[i], named)) continue;
      CAPTURE(lines[i]);
      // A long name has its text on the next line.
      const bool is_below = i + 1 < lines.size() && lines[i + 1].starts_with("          ");
      CHECK((std::regex_match(lines[i], described) || is_below));
    }
  }
}

TEST_CASE("the manual page names every command and every option") {
  const auto page = content_of(usher::testing::source_folder() / "deploy/usher.1");
  for (auto words : all_commands()) {
    if (words.empty()) continue;
    CAPTURE(words.back());
    CHECK(page.find(words.back()) != std::string::npos);
    words.emplace_back("--");
    for (const auto& option : completed(words)) {
      CAPTURE(option);
      const auto as_written = std::regex_replace(option, std::regex{"-"}, "\\-");
      if (option != "--help") CHECK(page.find(as_written) != std::string::npos);
    }
  }
}

TEST_CASE("the shell completes commands, options and the names of settings") {
  CHECK(completed({"ver"}) == Strings{"verify", "version"});
  CHECK(completed({"backup", "l"}) == Strings{"list"});
  const auto options = completed({"serve", "--"});
  CHECK(std::count(options.begin(), options.end(), "--listen") == 1);
  CHECK(completed({"serve", "--set", "server.shut"}) == Strings{"server.shutdown_time="});
  CHECK(completed({"serve", "--data", ""}).empty());  // a path: the shell's own work

  const std::string script =
      (usher::testing::source_folder() / "deploy/usher.bash-completion").string();
  const std::string command = "bash -c 'usher() { \"" + usher_program() + "\" \"$@\"; }; . \"" +
                              script +
                              "\"; COMP_WORDS=(usher backup l); COMP_CWORD=2; _usher; "
                              "[ \"${COMPREPLY[*]}\" = list ]'";
  CHECK(std::system(command.c_str()) == 0);
}

TEST_CASE(
    "a setting that can't work is refused by the check of settings, before anything is made") {
  const TempDir folder;
  const auto refused = [&](const Arguments& more, const std::string& key) {
    Arguments all{"serve", "--data", folder / "data", "--listen", "127.0.0.1:0"};
    all.insert(all.end(), more.begin(), more.end());
    const auto done = run_usher(all);
    CAPTURE(done.err);
    CHECK(done.status == 2);
    CHECK(done.err.find(key) != std::string::npos);
    CHECK_FALSE(fs::exists(folder / "data"));
  };
  refused({"--listen", "no-such-host.invalid:3000"}, "server.listen");
  refused({"--listen", "256.1.1.1:3000"}, "server.listen");
  refused({"--listen", "192.0.2.1:3000"}, "server.listen");  // nobody's: RFC 5737
  refused({"--tls-cert", folder / "none.pem", "--tls-key", folder / "none.pem"}, "tls.cert");
  refused({"--set", "accounts.scrypt_r=1", "--set", "accounts.scrypt_n=65536"},
          "accounts.scrypt_n");
  refused({"--backups", folder / "data" / "db"}, "--backups");
  refused({"--backups", folder / "data"}, "--backups");
  refused({"--backups", folder / "data" / "backups"}, "--backups");
  refused({"--backups", folder.path()}, "--backups");
  refused({"--web", folder / "none"}, "web.folder");
  std::ofstream{folder / "not.pem"} << "no certificate\n";
  refused({"--tls-cert", folder / "not.pem", "--tls-key", folder / "not.pem"}, "tls.cert");
}

TEST_CASE("an empty name is the slip of a script, not a folder") {
  const TempDir folder;
  const std::vector<Arguments> commands = {{"serve", "--data", ""},
                                           {"serve", "--backups", ""},
                                           {"serve", "--config", ""},
                                           {"verify", ""},
                                           {"export", ""},
                                           {"rebuild", ""},
                                           {"backup", ""},
                                           {"backup", "x", "--to", ""},
                                           {"backup", "--node", ""},
                                           {"payments", "--node", ""},
                                           {"backup", "list", ""},
                                           {"backup", "remove", "", "1"},
                                           {"restore", "", folder / "new"},
                                           {"restore", folder.path(), ""},
                                           // it served without TLS
                                           {"serve", "--tls-cert", ""},
                                           {"serve", "--tls-key", ""},
                                           {"serve", "--set", "tls.cert=", "--set", "tls.key="},
                                           {"serve", "--set", "cluster.first_nodes="},
                                           // it took the guard for a folder
                                           {"serve", "--backups=", "--production"},
                                           {"serve", "--data", "--expect-data"},
                                           {"token", "revoke", "--node", "127.0.0.1:1", ""},
                                           {"cluster", "add", "--node", "127.0.0.1:1", ""}};
  for (const auto& command : commands) {
    CAPTURE(command[0]);
    const auto refused = run_usher(command);
    CHECK(refused.status == 2);
    CHECK_MESSAGE(refused.err.find("must not be empty") != std::string::npos, refused.err);
  }
}

TEST_CASE("no store is made among the files of something else") {
  const TempDir folder;
  const auto home = folder / "home";
  fs::create_directories(home);
  std::ofstream{home / "letter"} << "dear\n";
  const auto refused = run_usher({"serve", "--data", home, "--listen", "127.0.0.1:0"});
  CHECK(refused.status == 1);
  CHECK_MESSAGE(refused.err.find("letter") != std::string::npos, refused.err);
  CHECK(std::distance(fs::directory_iterator{home}, {}) == 1);
}

// What goes wrong stood above the lines that had been logged before it.
TEST_CASE("the last line of a start that fails is why") {
  const TempDir folder;
  const auto failed = run_usher({"serve", "--data", folder / "data", "--expect-data"});
  CHECK(failed.status == 1);
  const auto lines = lines_of(failed.err);
  REQUIRE(lines.size() > 1);
  CHECK_MESSAGE(lines.back().find("usher: there is no store in") == 0, failed.err);
}

TEST_CASE("a fresh disk, and a key that was put there before, are where a store may be made") {
  const TempDir folder;
  const auto disk = folder / "disk";
  fs::create_directories(disk / "lost+found");
  std::ofstream{disk / ".bashrc"} << "# a service user's home\n";
  ServerProcess server{disk};
  Client client{server.port()};
  CHECK(client.get("/healthz").status == 200);
}

TEST_CASE("a name to listen on is looked up") {
  const TempDir folder;
  ServerProcess server{folder / "data", {"--listen", "localhost:0"}};
  Client client{server.port()};
  CHECK(client.get("/healthz").status == 200);
}

}  // namespace operator_command_test
