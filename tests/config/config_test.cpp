#include "config/config.hpp"

#include <doctest/doctest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <string>
#include <vector>

namespace config_test {

using namespace usher;

namespace {

// The only error of this text, as its reader sees it.
std::string complaint(std::string_view toml, std::vector<Override> overrides = {}) {
  const Loaded loaded = parse_config(toml, "usher.toml", overrides);
  return loaded ? "accepted" : to_text(loaded.error());
}

Config parsed(std::string_view toml, std::vector<Override> overrides = {}) {
  const Loaded loaded = parse_config(toml, "usher.toml", overrides);
  INFO(complaint(toml, overrides));
  REQUIRE(loaded);
  return *loaded;
}

using FoundSecrets = std::expected<Secrets, std::vector<ConfigError>>;
FoundSecrets find_secrets(std::map<std::string, std::string> environment) {
  return secrets_from([&](const char* variable) -> const char* {
    const auto found = environment.find(variable);
    return found == environment.end() ? nullptr : found->second.c_str();
  });
}
Secrets secrets_of(std::map<std::string, std::string> environment) {
  const FoundSecrets found = find_secrets(std::move(environment));
  REQUIRE(found);
  return *found;
}

// A file that is gone when the test is.
class SecretFile {
 public:
  explicit SecretFile(const std::string& text) { std::ofstream{path_} << text; }
  ~SecretFile() { std::filesystem::remove(path_); }
  SecretFile(const SecretFile&) = delete;
  SecretFile& operator=(const SecretFile&) = delete;
  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  const std::string path_ =
      std::filesystem::temp_directory_path() / ("usher-secret-" + std::to_string(::getpid()));
};

}  // namespace

TEST_CASE("an empty file gives the defaults") {
  const Config config = parsed("");
  CHECK(config.server.listen == "127.0.0.1:3000");
  CHECK(config.limits.connections_max == 20'000);
  CHECK(config.orders.lifetime_ms == 900'000);
  CHECK(config.auth.token_ttl_ms == 2'592'000'000);
  CHECK(config.payments.gateway == "auto");
}

TEST_CASE("each kind of value can be set") {
  const Config config = parsed(R"(
    [server]
    listen = "[::1]:8080"
    trusted_proxies = ["10.0.0.0/8", "::1"]
    [limits]
    connections_max = 1_000
    body_bytes_max = "64KiB"
    head_bytes_max = 16384
    head_time_max = "2s"
    [auth]
    token_ttl = "1h"
    [log]
    access = false
    level = "debug"
  )");
  CHECK(config.server.listen == "[::1]:8080");
  CHECK(config.server.trusted_proxies == std::vector<std::string>{"10.0.0.0/8", "::1"});
  CHECK(config.limits.connections_max == 1'000);
  CHECK(config.limits.body_bytes_max == 65'536);
  CHECK(config.limits.head_bytes_max == 16'384);
  CHECK(config.limits.head_time_ms_max == 2'000);
  CHECK_FALSE(config.log.access);
  CHECK(config.auth.token_ttl_ms == 3'600'000);
  CHECK(config.log.level == "debug");
}

TEST_CASE("an unknown key is an error that names it, its line, and the key that was meant") {
  CHECK(complaint("[limits]\nbody_byte_max = \"1MiB\"") ==
        "usher.toml:2: limits.body_byte_max = '1MiB': there is no such setting; did you mean "
        "limits.body_bytes_max?");
  CHECK(complaint("[server]\nlifetime = \"1m\"") ==
        "usher.toml:2: server.lifetime = '1m': there is no such setting; did you mean "
        "orders.lifetime?");
  CHECK(complaint("[order]\nlifetime = \"1m\"") ==
        "usher.toml:2: order.lifetime = '1m': there is no such setting; did you mean "
        "orders.lifetime?");
  CHECK(complaint("colour = 3") == "usher.toml:1: colour = 3: there is no such setting");
  CHECK(complaint("[colours]") == "usher.toml:1: colours: there is no such section");
  CHECK(complaint("[log.level]\nx = 1").find("log.level") != std::string::npos);
}

TEST_CASE("a secret in the file is an unknown key") {
  CHECK(complaint("JWT_KEY = \"hush\"").find("there is no such setting") != std::string::npos);
}

TEST_CASE("an impossible value is an error that names key, value and what is allowed") {
  CHECK(complaint("[limits]\nconnections_max = 0") ==
        "usher.toml:2: limits.connections_max = 0: allowed: a whole number from 1 to 1000000");
  CHECK(complaint("[limits]\nbody_bytes_max = \"65MiB\"") ==
        "usher.toml:2: limits.body_bytes_max = '65MiB': allowed: a size from 1KiB to 64MiB");
  CHECK(complaint("[orders]\nlifetime = \"15 minutes\"") ==
        "usher.toml:2: orders.lifetime = '15 minutes': allowed: a duration from 100ms to 30d");
  CHECK(complaint("[payments]\ngateway = \"paypal\"") ==
        "usher.toml:2: payments.gateway = 'paypal': allowed: auto, sandbox or stripe_intents");
  CHECK(complaint("[auth]\ncookie_samesite = \"none\"") ==
        "usher.toml:2: auth.cookie_samesite = 'none': allowed: lax or strict");
}

TEST_CASE("the smallest and the largest value are allowed, one beyond is not") {
  CHECK(parsed("[limits]\nconnections_max = 1").limits.connections_max == 1);
  CHECK(parsed("[limits]\nconnections_max = 1000000").limits.connections_max == 1'000'000);
  CHECK(complaint("[limits]\nconnections_max = 1000001") != "accepted");
  CHECK(complaint("[limits]\nconnections_max = -1") != "accepted");
  CHECK(parsed("[orders]\nlifetime = \"100ms\"").orders.lifetime_ms == 100);
  CHECK(complaint("[orders]\nlifetime = \"99ms\"") != "accepted");
}

TEST_CASE("a value of another kind is refused, not converted") {
  for (const std::string& wrong : std::vector<std::string>{
           "[limits]\nconnections_max = \"20000\"",
           "[limits]\nconnections_max = 1.0",
           "[limits]\nconnections_max = true",
           "[log]\naccess = 1",
           "[log]\naccess = \"true\"",
           "[orders]\nlifetime = 900000",  // of what unit?
           "[server]\nlisten = 3000",
           "[server]\ntrusted_proxies = \"10.0.0.1\"",
           "[server]\ntrusted_proxies = [1]",
           "[web]\nfolder = 1979-05-27",
           "server = 3",
       }) {
    CAPTURE(wrong);
    CHECK(complaint(wrong) != "accepted");
  }
}

TEST_CASE("addresses, networks, names and URLs are checked before anything starts") {
  for (const std::string& wrong : std::vector<std::string>{
           "[server]\nlisten = \"3000\"",
           "[server]\nlisten = \"127.0.0.1\"",
           "[server]\nlisten = \"127.0.0.1:65536\"",
           "[server]\nlisten = \"::1:3000\"",
           "[server]\nlisten = \"a b:1\"",
           "[server]\ntrusted_proxies = [\"10.0.0.0/33\"]",
           "[server]\ntrusted_proxies = [\"localhost\"]",
           "[auth]\ncookie_name = \"a=b\"",
           "[auth]\ncookie_name = \"\"",
           "[auth]\norigins = [\"https://shop.example/\"]",
           "[auth]\norigins = [\"https://shop.example:443\"]",  // no browser says so
           "[payments]\ncurrency = \"USD\"",
           "[payments]\ncurrency = \"abc\"",
           "[payments]\ncurrency = \"clf\"",
           "[payments]\nstripe_base_url = \"api.stripe.com\"",
           "[payments]\nstripe_base_url = \"https://api.stripe.com/v1\"",
           "[payments]\nstripe_publishable_key = \"sk_live_secret\"",
           "[payments]\nstripe_publishable_key = \"pk_live<script>\"",
           "[tls]\ncert = \"a\\nb\"\nkey = \"c\"",
       }) {
    CAPTURE(wrong);
    CHECK(complaint(wrong) != "accepted");
  }
  CHECK(parsed("[server]\nlisten = \"localhost:0\"").server.listen == "localhost:0");
  CHECK(parsed("[payments]\nstripe_base_url = \"http://127.0.0.1:9\"").payments.stripe_base_url ==
        "http://127.0.0.1:9");
  CHECK(parsed("[payments]\nstripe_publishable_key = \"pk_test_1aB\"")
            .payments.stripe_publishable_key == "pk_test_1aB");
}

TEST_CASE("every mistake is reported, not only the first") {
  const Loaded loaded =
      parse_config("[limits]\nconnections_max = 0\n[log]\nlevl = \"info\"", "f",
                   std::vector<Override>{{"--order-ttl", "orders.lifetime", "x"}});
  REQUIRE_FALSE(loaded);
  REQUIRE(loaded.error().size() == 3);
  CHECK(loaded.error()[0].key == "limits.connections_max");
  CHECK(loaded.error()[1].key == "log.levl");
  CHECK(loaded.error()[2].where == "--order-ttl");
}

TEST_CASE("broken TOML says on which line") {
  const Loaded loaded = parse_config("[limits]\nconnections_max = = 3", "usher.toml");
  REQUIRE_FALSE(loaded);
  CHECK(loaded.error().front().where == "usher.toml:2");
  CHECK_FALSE(loaded.error().front().allowed.empty());
  CHECK(complaint("[log]\nlevel = \"info\"\nlevel = \"warn\"") != "accepted");
}

// "Error while parsing decimal integer" was all that it said.
TEST_CASE("a text without its quotes is shown with them") {
  const auto refused = [](std::string_view toml, std::string_view right) {
    CAPTURE(toml);
    const Loaded loaded = parse_config(toml, "usher.toml");
    REQUIRE_FALSE(loaded);
    CHECK_MESSAGE(to_text(loaded.error()).find(right) != std::string::npos,
                  to_text(loaded.error()));
  };
  refused("[orders]\nlifetime = 15m  # a quarter", "quotes: lifetime = \"15m\"");
  refused("[server]\r\n\r\nlisten=localhost:3000\r\n", "quotes: listen = \"localhost:3000\"");
  refused("[log]\nlevel = info", "quotes: level = \"info\"");
  CHECK(complaint("[limits]\nconnections_max = = 3").find("quotes") == std::string::npos);
  CHECK(complaint("[log]\nlevel = \"info").find("quotes") == std::string::npos);
}

TEST_CASE("a file that is not there is an error that names it") {
  const Loaded loaded = load_config("no/such/usher.toml");
  REQUIRE_FALSE(loaded);
  CHECK(to_text(loaded.error()) == "no/such/usher.toml: No such file or directory");
}

TEST_CASE("a flag is stronger than the file") {
  const Config config =
      parsed("[orders]\nlifetime = \"1m\"", {{"--order-ttl", "orders.lifetime", "2s"},
                                             {"--listen", "server.listen", "127.0.0.1:0"},
                                             {"--set", "log.access", "false"},
                                             {"--set", "limits.body_bytes_max", "4096"},
                                             {"--set", "limits.streams_max", "7"},
                                             {"--set", "server.trusted_proxies", "::1,10.0.0.1"}});
  CHECK(config.orders.lifetime_ms == 2'000);
  CHECK(config.server.listen == "127.0.0.1:0");
  CHECK_FALSE(config.log.access);
  CHECK(config.limits.body_bytes_max == 4'096);
  CHECK(config.limits.streams_max == 7);
  CHECK(config.server.trusted_proxies == std::vector<std::string>{"::1", "10.0.0.1"});
  const auto as_people_type = parsed("", {{"--set", "server.trusted_proxies", "::1, 10.0.0.1"}});
  CHECK(as_people_type.server.trusted_proxies == config.server.trusted_proxies);
}

TEST_CASE("a wrong flag is an error that names the flag, and changes nothing") {
  Config config;
  const auto refused = apply_override(config, {"--order-ttl", "orders.lifetime", "soon"});
  REQUIRE_FALSE(refused);
  CHECK(to_text(refused.error()) ==
        "--order-ttl: orders.lifetime = \"soon\": allowed: a duration from 100ms to 30d");
  CHECK(config.orders.lifetime_ms == Config{}.orders.lifetime_ms);
  CHECK_FALSE(apply_override(config, {"--set", "orders.lifetimes", "1m"}));
  CHECK_FALSE(apply_override(config, {"--set", "log.access", "yes"}));
  CHECK_FALSE(apply_override(config, {"--set", "limits.streams_max", "7 "}));
}

TEST_CASE("rules over two settings hold for the file and the flags together") {
  CHECK(complaint("[tls]\ncert = \"a.pem\"").find("must be set together") != std::string::npos);
  CHECK(complaint("[tls]\ncert = \"a.pem\"", {{"--tls-key", "tls.key", "b.pem"}}) == "accepted");
  CHECK(complaint("[accounts]\npassword_length_min = 21\npassword_length_max = 20") ==
        "settings: accounts.password_length_min = 21: at most accounts.password_length_max");
  CHECK(complaint("[accounts]\npassword_length_min = 128") == "accepted");
  CHECK(complaint("[auth]\ncookie_name = \"__Host-usher\"") ==
        "settings: auth.cookie_name = \"__Host-usher\": the prefixes __Host- and __Secure- require "
        "a server.public_url with https");
  CHECK(complaint(
            "[auth]\ncookie_name = \"__Host-usher\"\n[server]\npublic_url = 'https://a.example'") ==
        "accepted");
  CHECK(complaint("[accounts]\nscrypt_n = 16383") != "accepted");
  CHECK(complaint("[accounts]\nscrypt_n = 1048576") == "accepted");
  CHECK(complaint("[accounts]\nscrypt_n = 65536\nscrypt_r = 1") != "accepted");
  CHECK(complaint("[accounts]\nscrypt_n = 32768\nscrypt_r = 1") == "accepted");
  CHECK(complaint("[accounts]\nscrypt_n = 1048576\nscrypt_r = 9") != "accepted");
  CHECK(complaint("[payments]\nsettle_retry_min = \"2m\"") != "accepted");
  CHECK(complaint("[readers]\npage_limit_default = 201") != "accepted");
  CHECK(complaint("[limits]\nhead_bytes_max = \"4KiB\"") != "accepted");
}

TEST_CASE("a list of first nodes makes a cluster, and what can't be one is refused") {
  CHECK_FALSE(parsed("").cluster.is_on());
  const std::string list = "[cluster]\nfirst_nodes = ";
  const Config three = parsed(list + R"(["a:4100", "b:4100", "10.0.0.3:4100"])");
  CHECK(three.cluster.is_on());
  CHECK(three.cluster.first_nodes.size() == 3);
  const std::vector<Override> flag{{"--set", "cluster.first_nodes", "a:1,b:1"}};
  CHECK(parsed("", flag).cluster.first_nodes == std::vector<std::string>{"a:1", "b:1"});
  CHECK(parsed(list + R"(["a:4100"])").cluster.is_on());  // that others can join
  for (const std::string wrong :
       {R"(["a:4100", "a:4100"])", R"(["a", "b"])", R"(["a:0", "b:0"])",
        R"(["a:1", "b:1"]
            node = 3)",
        R"(["a:1","a:2","a:3","a:4","a:5","a:6","a:7","a:8","a:9","a:10"])"}) {
    CAPTURE(wrong);
    CHECK(complaint(list + wrong) != "accepted");
  }
  CHECK(complaint("[cluster]\nname = \"my shop\"") != "accepted");
  CHECK(complaint("[cluster]\nheartbeat = \"75ms\"") ==
        "settings: cluster.heartbeat = \"75ms\": a multiple of 50ms");
  CHECK(complaint("[cluster]\nheartbeat = \"200ms\"") != "accepted");
  CHECK(complaint("[cluster]\nheartbeat = \"200ms\"\nelection = \"400ms\"") == "accepted");
  CHECK(complaint("[cluster]\nelection = \"2s\"\nleader_wait = \"2s\"") == "accepted");
  CHECK(complaint("[cluster]\nelection = \"2s\"\nleader_wait = \"1999ms\"") ==
        "settings: cluster.leader_wait = \"1999ms\": at least cluster.election, or requests fail "
        "during every election");
  CHECK(complaint("[cluster]\npeer_asks_max = 0") != "accepted");
  // Who had forgotten `join` got a second shop, which was ready.
  for (const std::string half : {"node = 2", "listen = \"a:1\"", "advertise = \"a:1\""})
    CHECK(complaint("[cluster]\n" + half).ends_with("cluster.first_nodes or cluster.join"));
}

TEST_CASE("secrets come from the environment; an empty one is absent") {
  CHECK(secrets_of({{"STRIPE_KEY", "sk\n"}}).stripe_key == "sk");
  CHECK(secrets_of({{"USHER_OPERATOR_TOKEN", "t\r\n"}}).operator_token == "t");
  CHECK_FALSE(secrets_of({{"USHER_OPERATOR_TOKEN", "\n"}}).operator_token);
  // Nobody can send the blanks around a header's value.
  CHECK(secrets_of({{"USHER_OPERATOR_TOKEN", " t "}}).operator_token == "t");
  CHECK(secrets_of({{"USHER_OPERATOR_TOKEN", "\"t\""}}).operator_token == "t");
  CHECK(secrets_of({{"STRIPE_KEY", "'sk'"}}).stripe_key == "sk");
  CHECK(secrets_of({{"JWT_KEY", " k "}}).jwt_key == " k ");
  const Secrets secrets = secrets_of({{"JWT_KEY", "k"}, {"STRIPE_KEY", ""}});
  CHECK(secrets.jwt_key == "k");
  CHECK_FALSE(secrets.stripe_key);
  CHECK_FALSE(secrets.operator_token);
}

// What `echo $UNSET | base64` makes of it.
TEST_CASE("the end of a line is no key") {
  CHECK_FALSE(secrets_from([](const char* name) -> const char* {
                return std::string_view{name} == "JWT_KEY" ? "\n" : nullptr;
              }).has_value());
}

TEST_CASE("a secret may lie in a file that the environment names; the end of its line is no part") {
  for (const std::string end : {"", "\n", "\r\n"}) {
    const SecretFile file{"hush" + end};
    CHECK(secrets_of({{"JWT_KEY_FILE", file.path()}}).jwt_key == "hush");
    CHECK(secrets_of({{"STRIPE_KEY_FILE", file.path()}}).stripe_key == "hush");
    CHECK(secrets_of({{"USHER_OPERATOR_TOKEN_FILE", file.path()}}).operator_token == "hush");
  }
}

TEST_CASE("a file that holds no secret is refused by its name, without what is in it") {
  const auto refusal = [](std::map<std::string, std::string> environment) {
    const FoundSecrets found = find_secrets(std::move(environment));
    return found ? "accepted" : to_text(found.error());
  };
  const auto starts = [](const std::string& text) { return "environment: JWT_KEY_FILE = " + text; };
  CHECK(refusal({{"JWT_KEY_FILE", "/no/such/file"}}) ==
        starts("/no/such/file: can't be read, or is empty"));
  CHECK(refusal({{"JWT_KEY_FILE", "/"}}) == starts("/: can't be read, or is empty"));
  for (const std::string text : {"\n", "JWT_KEY=hush\nSTRIPE_KEY=hush\n"}) {
    const SecretFile file{text};
    CHECK(refusal({{"JWT_KEY_FILE", file.path()}}) ==
          starts(file.path() + ": must hold the secret on one line, and nothing else"));
  }
  CHECK(refusal({{"JWT_KEY_FILE", "/dev/zero"}}) ==  // which has no end
        starts("/dev/zero: must hold the secret on one line, and nothing else"));
  const SecretFile file{"hush"};
  CHECK(refusal({{"JWT_KEY_FILE", file.path()}, {"JWT_KEY", "hush"}}) ==
        starts(file.path() + ": must not be set together with JWT_KEY"));
}

TEST_CASE(
    "characters other than ASCII stand in comments and texts only: toml++ 3.3 trips on them") {
  const std::string refusal =
      "non-ASCII character outside a string or comment, or right after a line continuation; look "
      "for curly quotes and non-breaking spaces";
  for (const std::string text :
       {"[log]\nlevel = \"info\" \u00a7", "[log]\n\u00e9 = 1", "[log]\nlevel = 1.\u054d",
        "[web]\nfolder = \"\"\"\\\n\u00a7\"\"\"", "# ok\n[web]\u00a7",
        "[web] # '\nfolder = \"\\\"\" \u00e9\n", "[web]\nfolder = \"C:\\\\\" \u00e9\n"}) {
    CAPTURE(text);
    const auto refused = complaint(text);
    CHECK(refused.find(refusal) != std::string::npos);
  }
  CHECK(complaint("# one\n\n\u00e9") == "usher.toml:3: " + refusal);
  CHECK(parsed("# caf\u00e9 \"\n[web]\nfolder = \"/srv/jos\u00e9\" # \u00e9\n").web.folder ==
        "/srv/jos\u00e9");
  CHECK(parsed("[web]\nfolder = '/srv/jos\u00e9'\n").web.folder == "/srv/jos\u00e9");
  CHECK(parsed("\xef\xbb\xbf[log]\nlevel = \"warn\"\n").log.level == "warn");
  CHECK(complaint("\xff\xfe[").find("UTF-16") != std::string::npos);
}

TEST_CASE("a quoted letter that is not ASCII, right after a number, is a syntax error") {
  for (const std::string value : {"1\"\u00e9\"", "-'\u00e4'", "2027-01-01 1\"\u3001\""})
    CHECK(complaint("[log]\nlevel = " + value).starts_with("usher.toml:2: "));
}

TEST_CASE("a file of a megabyte that goes as deep as it can is an error, not a crash") {
  const std::size_t size = 1 << 20;
  std::string dotted, arrays, tables, dotted_table = "[a";
  while (dotted.size() < size) dotted += "a.";
  while (arrays.size() < size) arrays += '[';
  while (tables.size() < size) tables += "{a=";
  while (dotted_table.size() < size) dotted_table += ".a";
  for (const std::string& text : {dotted + "a=1", "a=" + arrays, "a=" + tables, dotted_table + "]"})
    CHECK_FALSE(parse_config(text, "deep.toml").has_value());
}

TEST_CASE("multi-line strings do not affect how the rest of a file is read") {
  std::string proxies = "\n# " + std::string(40, '.') + "\n[server]\ntrusted_proxies = [";
  for (int i = 1; i <= 8; ++i) proxies += "\"10.0.0." + std::to_string(i) + "\", ";
  const std::map<std::string, std::string> values = {
      {"\"\"\"dist\"\"\"", "dist"},
      {"'''\njos\u00e9\\'''", "jos\u00e9\\"},
      {"\"\"\"a\\\n  b # \u00e9\\\"\"\"\"\"", "ab # \u00e9\"\""},
      {"'\u00e9' # \"\"\"", "\u00e9"},
      {"\"\"", ""}};
  for (const auto& value : values) {
    CAPTURE(value.first);
    const std::string start = "[web]\nfolder = " + value.first;
    const Config config = parsed(start + proxies + "]");
    CHECK(config.web.folder == value.second);
    CHECK(config.server.trusted_proxies.size() == 8);
    CHECK(complaint(start + "\na" + std::string(17, '.')).find("too many dots") !=
          std::string::npos);
  }
}

TEST_CASE("a quoted number or boolean is refused with the fix") {
  CHECK(complaint("[limits]\nconnections_max = '12000'").ends_with("; remove the quotes"));
  CHECK(complaint("[log]\naccess = 'true'").ends_with("; remove the quotes"));
}

TEST_CASE("at most 50 errors of a file are reported") {
  std::string toml;
  for (int i = 0; i < 60; ++i) toml += "k" + std::to_string(i) + " = 1\n";
  CHECK(parse_config(toml, "f").error().size() == 50);
}

TEST_CASE("blank lines and a byte order mark do not change a secret") {
  for (const std::string text :
       {"hush\n\n", "hush\r\n\r\n", "\nhush\n \t\n", "\xef\xbb\xbfhush\r\n"}) {
    CAPTURE(text);
    const SecretFile file{text};
    CHECK(secrets_of({{"STRIPE_KEY_FILE", file.path()}}).stripe_key == "hush");
    CHECK(secrets_of({{"USHER_OPERATOR_TOKEN_FILE", file.path()}}).operator_token == "hush");
    // Peers of release 0.2.0 need the mark.
    const bool has_bom = text.front() == '\xef';
    const Secrets secrets = secrets_of({{"JWT_KEY_FILE", file.path()}});
    CHECK(secrets.jwt_key.value() == std::string{has_bom ? "\xef\xbb\xbfhush" : "hush"});
    CHECK(jwt_key_warning(secrets).has_value() == has_bom);
  }
  CHECK_FALSE(find_secrets({{"JWT_KEY", "\xef\xbb\xbf"}}));
  CHECK(jwt_key_warning(secrets_of({{"JWT_KEY", "hush "}})));
}

TEST_CASE("a secret file in UTF-16 is refused with the cause") {
  const SecretFile file{std::string{"\xff\xfeh\0i\0\r\0\n\0", 10}};
  for (const char* variable : {"JWT_KEY_FILE", "STRIPE_KEY_FILE"}) {
    const FoundSecrets found = find_secrets({{variable, file.path()}});
    REQUIRE_FALSE(found);
    CHECK(found.error().front().allowed == "the file is UTF-16: save it as UTF-8");
  }
}

}  // namespace config_test
