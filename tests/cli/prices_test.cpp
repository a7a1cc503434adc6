// Which prices may be offered: the settings', and what the gateway can charge.
#include <doctest/doctest.h>

#include "actors/market/payments/stripe_amounts.hpp"
#include "server/label.hpp"
#include "server/settings.hpp"
#include "tests/support/memory_store.hpp"
#include "tests/support/source_folder.hpp"

namespace prices_test {

using namespace usher;

namespace {

http::ValidationLimits prices(const Config& config) {
  const auto limits = stripe_limits(*find_currency(config.payments.currency));
  return cli::route_options(config, Secrets{}, "key", limits).validation;
}

}  // namespace

TEST_CASE("a price that the gateway could not charge is not offered") {
  Config config;
  CHECK(prices(config).price_minor_min == 50);
  CHECK(prices(config).price_minor_max == 99'999'999);
  config.payments.amount_minor_min = 75;
  config.tickets.price_minor_max = 1'000;
  CHECK(prices(config).price_minor_min == 75);
  CHECK(prices(config).price_minor_max == 1'000);
  config.payments.currency = "kwd";
  CHECK(prices(config).price_minor_step == 10);
  CHECK(prices(config).currency.decimals == 3);
}

TEST_CASE("the course profile asks no gateway what a price may be") {
  const auto loaded = load_config((testing::source_folder() / "config/course.toml").string());
  REQUIRE(loaded);
  CHECK(prices(*loaded).price_minor_min == 1);
  CHECK(prices(*loaded).price_minor_max == 9'007'199'254'740'991);
  CHECK(prices(*loaded).price_minor_step == 1);
}

TEST_CASE("limits that leave no price are refused at the start") {
  Config config;
  const auto limits = stripe_limits(usd);
  CHECK_FALSE(cli::fault_of_prices(config, limits));
  config.tickets.price_minor_max = 49;
  REQUIRE(cli::fault_of_prices(config, limits));
  CHECK(cli::fault_of_prices(config, limits)->find("50") != std::string::npos);
  config.payments.amount_minor_min = 49;
  CHECK_FALSE(cli::fault_of_prices(config, limits));
  config.payments.amount_minor_min = 0;
  config.server.profile = "course";
  CHECK_FALSE(cli::fault_of_prices(config, limits));
  // No multiple of ten between them.
  config = {};
  config.payments.amount_minor_min = 11;
  config.tickets.price_minor_max = 19;
  CHECK(cli::fault_of_prices(config, stripe_limits(*find_currency("kwd"))));
}

TEST_CASE("a directory from before there were labels holds hundredths in any currency") {
  const auto disk = std::make_shared<MemoryDisk>();
  MemoryStore store{disk};
  const Currency &jpy = *find_currency("jpy"), &kwd = *find_currency("kwd");
  const Currency& eur = *find_currency("eur");
  for (const auto& currency : {jpy, kwd, eur, usd})
    CHECK_FALSE(cli::needs_hundredths(store, currency).value());
  JournalOptions options;
  options.shard_count = 4;
  options.clock_us = [] { return CommitStamp{}; };
  options.application = {"tickets"};
  REQUIRE(Journal::open(store, options));
  CHECK_FALSE(cli::needs_hundredths(store, eur).value());
  CHECK(cli::needs_hundredths(store, jpy).value());
  CHECK(cli::needs_hundredths(store, kwd).value());
  options.label = cli::label_of(in_hundredths(jpy));
  CHECK(cli::currency_of_label(options.label) == &in_hundredths(jpy));
  REQUIRE(Journal::open(store, options));
  CHECK(cli::needs_hundredths(store, jpy).value());
  // From here on the journal compares.
  for (const auto& other : {jpy, eur}) {
    options.label = cli::label_of(other);
    CHECK_FALSE(Journal::open(store, options));
  }
}

TEST_CASE("prices in hundredths are charged in Stripe's unit") {
  const auto legacy = [](const char* code) { return in_hundredths(*find_currency(code)); };
  CHECK(stripe_amount(Money{150'000}, legacy("jpy")) == 1'500);
  CHECK(stripe_amount(Money{150'000}, legacy("isk")) == 150'000);
  CHECK(stripe_amount(Money{1'999}, legacy("kwd")) == 19'990);
  CHECK(stripe_limits(legacy("jpy")).min.minor == 5'000);
  CHECK(stripe_limits(legacy("jpy")).step == 100);
  CHECK(stripe_limits(legacy("isk")).step == 100);
  CHECK(stripe_limits(legacy("kwd")).step == 1);
}

}  // namespace prices_test
