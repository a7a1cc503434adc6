// The ledger's periodic work, over a whole node and with the test's own schedule.
#include "server/bookkeeper.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "actors/market/ledger/payouts.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "http/ledger/overview.hpp"
#include "tests/support/test_node.hpp"

namespace bookkeeper_test {

using namespace usher;
using namespace usher::testing;

namespace {

constexpr DurationMs day = 86'400'000;

Config holding_for(DurationMs delay_ms) {
  Config config;
  config.payments.connect = true;
  config.payments.payout_delay_ms = delay_ms;
  return config;
}

struct KeptShop {
  explicit KeptShop(Config settings) : config(std::move(settings)) {
    cli::add_ledger_job(
        jobs, node.market(), config, [this] { return leads; }, [] { return false; });
  }

  static MarketOptions options_of(const Config& config) {
    MarketOptions options;
    options.payouts = config.payments.connect;
    options.payout_delay_ms = config.payments.payout_delay_ms;
    return options;
  }

  OrderId reserve() {
    Market& market = node.market();
    REQUIRE(node.wait(market.payments.record_payout_account(ada, "acct_1", true, call.deadline())));
    const auto ticket = market.ids.new_ticket_id();
    const auto order = market.ids.new_order_id(ticket.slot());
    REQUIRE(node.ask(ticket, Ticket::Create{{ada, "Jazz", Money{2'000}}}));
    REQUIRE(node.ask(ticket, Ticket::Reserve{order, {"bob"}, patience_ms}));
    return order;
  }
  void sell() { REQUIRE(node.pay(reserve(), "bob", "tok_visa")); }
  void look_after(DurationMs ms, bool is_in_charge = true) {
    now += std::chrono::milliseconds{ms};
    leads = is_in_charge;
    jobs.tick(now);
    REQUIRE(node.eventually([&] { return jobs.is_idle(); }));
  }
  std::int64_t balance(LedgerAccount account) {
    return node.wait(sums_of(call, ada, PaymentMode::sandbox)).value().all[account];
  }
  [[nodiscard]] double figure(std::string_view name) const {
    std::vector<http::Figure> all;
    jobs.add_figures(all);
    const auto found = std::find_if(all.begin(), all.end(),
                                    [&](const http::Figure& each) { return each.name == name; });
    REQUIRE(found != all.end());
    return found->value;
  }

  const UserId ada{"ada"};
  const Config config;
  TestNode node{options_of(config)};
  const Invocation call{node.market(), Principal::the_operator(), patience_ms};
  bool leads = true;
  cli::JobRunner jobs;
  cli::JobTime now;
};

}  // namespace

TEST_CASE("a shop without such work gets no record") {
  KeptShop shop{holding_for(0)};
  shop.look_after(0);
  CHECK(shop.figure("usher_ledger_round_failures_total") == 0);
  CHECK(shop.node.journal().feed_end() == 0);
}

TEST_CASE("only the node in charge pays out, at its interval and until it stops") {
  KeptShop shop{holding_for(0)};
  const DurationMs interval = shop.config.payments.payout_every_ms;
  const auto sell_and_release = [&] {
    shop.sell();
    REQUIRE(shop.node.eventually([&] { return shop.balance(LedgerAccount::payable) == -2'000; }));
  };
  sell_and_release();
  shop.look_after(0, /*is_in_charge=*/false);
  CHECK(shop.balance(LedgerAccount::transfers) == 0);
  shop.look_after(0);
  CHECK(shop.balance(LedgerAccount::transfers) == -2'000);
  sell_and_release();
  shop.look_after(interval - cli::ledger_round_every_ms);
  CHECK(shop.balance(LedgerAccount::transfers) == -2'000);
  shop.look_after(cli::ledger_round_every_ms);
  CHECK(shop.balance(LedgerAccount::transfers) == -4'000);
  sell_and_release();
  shop.jobs.stop();
  shop.look_after(interval);
  CHECK(shop.balance(LedgerAccount::transfers) == -4'000);
}

TEST_CASE("the books of earlier orders are opened as soon as a node takes charge") {
  KeptShop shop{Config{}};
  const OrderId order = shop.reserve();
  const Order::StartPayment without_books{
      shop.node.market().ids.new_payment_id(order.slot()),
      {"bob"},
      "tok_visa",
      {PaymentMode::sandbox, /*uses_intent=*/true, patience_ms}};
  REQUIRE(shop.node.ask(order, without_books));
  const auto unopened = [&] {
    return shop.node.wait(http::read_overview(shop.call, false)).value().unopened_orders;
  };
  REQUIRE(shop.node.eventually([&] { return unopened() == 1; }));
  shop.look_after(0, /*is_in_charge=*/false);
  CHECK(unopened() == 1);
  shop.look_after(1);
  CHECK(unopened() == 0);
  CHECK(shop.figure("usher_ledger_orders_unopened") == 0);
}

TEST_CASE("the figures warn of the holding limit, on the node in charge only") {
  KeptShop shop{holding_for(100 * day)};
  shop.sell();
  shop.sell();
  shop.look_after(0);
  CHECK(shop.figure("usher_held_near_limit") == 0);
  shop.node.clock().advance_ms(76 * day);
  shop.look_after(cli::ledger_round_every_ms - 1);
  CHECK(shop.figure("usher_held_near_limit") == 0);
  shop.look_after(1);
  CHECK(shop.figure("usher_held_near_limit") == 2);
  CHECK(shop.figure("usher_held_oldest_age_seconds") >= 76 * 86'400);
  shop.look_after(0, /*is_in_charge=*/false);
  CHECK(shop.figure("usher_held_near_limit") == 0);

  const auto reads_all = [&](std::size_t orders_max) {
    const auto go_on = [](const Order::State&) { return true; };
    return shop.node.wait(http::visit_money_list(shop.call, MoneyList::held, go_on, orders_max))
        .value();
  };
  CHECK_FALSE(reads_all(1));
  CHECK(reads_all(3));
}

TEST_CASE("a round that fails is counted, and tried again sooner") {
  KeptShop shop{holding_for(0)};
  REQUIRE(shop.node.stop());
  shop.look_after(0);
  shop.look_after(cli::ledger_retry_ms - 1);
  CHECK(shop.figure("usher_ledger_round_failures_total") == 1);
  shop.look_after(1);
  CHECK(shop.figure("usher_ledger_round_failures_total") == 2);
}

}  // namespace bookkeeper_test
