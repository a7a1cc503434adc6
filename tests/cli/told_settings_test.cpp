#include "server/told_settings.hpp"

#include <doctest/doctest.h>

#include <string>

#include "actors/cluster/membership/greeting.hpp"
#include "config/settings.hpp"

namespace told_settings_test {

using namespace usher;

namespace {

// What a node of a cluster hears of another one that has this value, and else the defaults.
Settings heard_of(const std::string& key, const RawValue& value) {
  Config other;
  REQUIRE(assign(other, *find_setting(key), value));
  return other_settings(cli::settings_of(Config{}), cli::settings_of(other));
}

}  // namespace

// A page of 100 tickets was a 400 at one node, and nobody was told why.
TEST_CASE("a node tells what its answers depend on, and not how large its machine is") {
  CHECK(heard_of("readers.page_limit_max", 50) == Settings{{"readers.page_limit_max", "50"}});
  CHECK(heard_of("limits.body_bytes_max", "1KiB") == Settings{{"limits.body_bytes_max", "1KiB"}});
  CHECK(heard_of("server.profile", "course") == Settings{{"server.profile", "course"}});
  CHECK(heard_of("mail.from", "a@example.com") == Settings{{"mail.from", "a@example.com"}});
  for (const char* key : {"readers.threads", "readers.queue_max", "payments.workers"})
    CHECK(heard_of(key, 3).empty());
  CHECK(heard_of("limits.connections_max", 300).empty());
}

}  // namespace told_settings_test
