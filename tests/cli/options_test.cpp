// The settings are the one source of defaults: what tests and the simulation run by default is what
// a server runs.
#include <doctest/doctest.h>

#include "server/settings.hpp"

namespace options_test {

using namespace usher;

TEST_CASE("the options' defaults are those of the settings") {
  const MarketOptions made = cli::runtime_options(Config{});
  MarketOptions expected;
  // By the machine, where the setting is 0.
  expected.scheduler_threads = made.scheduler_threads;
  CHECK(Config{}.actors.active_aggregates_max == 0);
  expected.password_workers = expected.reader_threads = 0;
  expected.active_aggregates_max = 0;
  expected.replicated_log_bytes_max = 0;
  expected.search_index_bytes_max = 0;
  expected.hold_ms_max = Config{}.orders.lifetime_ms;
  expected.rules = {
      .unpaid_places_max = 50, .repeated_holds_max = 20, .shows_per_account_max = 1'000};
  CHECK((made == expected));
}

TEST_CASE("the longest wait for the gateway is the wait for nothing else") {
  Config config;
  config.payments.settle_retry_ms_max = 5'000;
  const auto options = cli::runtime_options(config);
  CHECK(options.settle_retry_ms_max == 5'000);
  CHECK(options.reminder_retry_ms_max == MarketOptions{}.reminder_retry_ms_max);
}

TEST_CASE("the metrics are the operator's, except in the course's profile") {
  Config config;
  CHECK_FALSE(cli::route_options(config, Secrets{}, "key", {}).metrics_are_public);
  config.server.profile = "course";
  CHECK(cli::route_options(config, Secrets{}, "key", {}).metrics_are_public);
}

}  // namespace options_test
