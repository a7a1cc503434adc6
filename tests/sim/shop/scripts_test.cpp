// Sequences that the seeds reach too rarely, played on the simulated shop.
#include <doctest/doctest.h>

#include "consensus/factory.hpp"
#include "tests/sim/shop/people.hpp"
#include "tests/support/built_files.hpp"

namespace shop_scripts_test {

using namespace usher;
using namespace usher::sim::shop;

void play(Shop& shop, Story story) {
  shop.client.start(std::move(story));
  for (int ticks = 0; ticks < 40 || (shop.client.stories() > 0 && ticks < 2'000); ++ticks)
    shop.tick();
}

Story buy_the_listing(Shop& shop) {
  OrderRequest wanted;
  wanted.items.push_back({{}, 1, false, shop.listings.begin()->first});
  const OnceKey key = shop.new_key();
  const auto placed = co_await attempt(
      shop.client.call(shop.people.back().id, request::order, wanted, Client::step_ms, key));
  if (placed) co_await check_out(shop, placed->id, wanted.code);
  co_return Done{};
}

TEST_CASE("a reversal without an answer is looked up, even if its debt has gone meanwhile") {
  Cents share = 0;
  std::vector<Cents> received;
  consensus::run_within_raft(usher::testing::built::raft_for_simulations, [&] {
    Shop shop{1};
    shop.client.run_what_is_due();
    play(shop, sign_everybody_up(shop));
    play(shop, list_ticket(shop));
    while (shop.first_sales.empty()) play(shop, buy_the_listing(shop));
    Sale& sale = *shop.first_sales.front();
    share = shop.books.entitlements(sale).payee;
    const auto settle = [&] {
      play(shop, pay_payees(shop));
      received.push_back(shop.bank.received_by(sale.payee));
    };
    play(shop, shop.client.sleep(2 * payout_delay_ms));
    settle();

    shop.bank.open_dispute(*sale.payment, Money{sale.total()}, Dispute::Status::lost);
    play(shop, tell_shop(shop, sale, SyncTopic::disputes));
    shop.bank.loses_payout_replies = true;
    settle();

    shop.bank.loses_payout_replies = false;
    shop.bank.decide_dispute(*sale.payment, Dispute::Status::won);
    play(shop, tell_shop(shop, sale, SyncTopic::disputes));
    settle();
  });
  CHECK(share > 0);
  CHECK(received == std::vector<Cents>{share, 0, share});
}

}  // namespace shop_scripts_test
