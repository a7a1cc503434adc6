// No look at a clock can help, as the pause may come behind it. Who is written to has to refuse:
// each write carries its leader's epoch (the journal does so, persistence/journal.hpp).
#include "tests/explore/stage.hpp"

namespace usher::explore::workbook::right::stale_lease {
namespace {

constexpr int lease_seconds = 8;

struct Shop {
  int seconds = 0;
  int epoch = 1;
  std::string buyer;
};

void sell(Stage& stage, Shop& shop, int epoch, const char* buyer) {
  if (epoch < shop.epoch) return stage.say("refused, its epoch is over");
  if (!shop.buyer.empty()) stage.fail("the ticket is sold to " + shop.buyer + " and to " + buyer);
  shop.buyer = buyer;
  stage.say("in epoch " + std::to_string(epoch));
}

Part pass_time(Stage& stage, Shop& shop) {
  while (shop.seconds < lease_seconds + 1) {
    co_await stage.turn("a second passes", "shop");
    ++shop.seconds;
  }
}

Part lead_first(Stage& stage, Shop& shop) {
  co_await stage.turn("looks whether the lease is still his, and the ticket for sale", "shop");
  if (shop.seconds >= lease_seconds || !shop.buyer.empty()) co_return;
  co_await stage.turn("sells it to Ann", "shop");
  sell(stage, shop, 1, "Ann");
}

Part lead_next(Stage& stage, Shop& shop) {
  co_await stage.when([&shop] { return shop.seconds >= lease_seconds; }, "takes the lease", "shop");
  shop.epoch = 2;
  co_await stage.turn("looks whether the ticket is for sale", "shop");
  if (!shop.buyer.empty()) co_return;
  co_await stage.turn("sells it to Bob", "shop");
  sell(stage, shop, 2, "Bob");
}

void set(Stage& stage) {
  auto& shop = stage.share<Shop>();
  stage.enter("leader 1", lead_first(stage, shop));
  stage.enter("clock", pass_time(stage, shop));
  stage.enter("leader 2", lead_next(stage, shop));
}

const RaceRegistration registration{
    {"stale_lease", "a ticket is sold once", set, /*is_right=*/true}};

}  // namespace
}  // namespace usher::explore::workbook::right::stale_lease
