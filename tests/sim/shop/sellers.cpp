// Shows, their edits and their cancellation, and standalone tickets.
#include <utility>

#include "actors/market/shows/seating/seat_plan.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

constexpr DurationMs pause_ms = 100;

std::vector<Show::Category> categories_of(const ShowFacts& show, std::uint64_t standing) {
  const auto price = [&](const char* name) { return Money{show.prices.at(name)}; };
  std::vector<Show::Category> all{{"Standing", price("Standing"), standing, ""},
                                  {"Guest", price("Guest"), {}, "Standing"}};
  if (show.is_festival) {
    add_festival_categories(show, all);
    return all;
  }
  all.push_back({"Adult", price("Adult"), {}, ""});
  all.push_back({"Child", price("Child"), {}, "Adult"});
  all.push_back({"Member", price("Member"), {}, "Standing", true});
  return all;
}

Show::Details details_of(Shop& shop, bool is_seated) {
  Show::Details details;
  details.title = details.venue = "Concert";
  details.time_zone = "UTC";
  details.starts_at = shop.now() + shop.dice.between(6'000, 10'000) * (is_seated ? 3 : 1);
  details.ends_at = details.starts_at + 500;
  details.limit_per_buyer = 5;
  details.offer_ms = 2'500;
  return details;
}

void add_tax_and_fee(Dice& dice, ShowFacts& show, Show::Details& details) {
  show.tax_percent = dice.one_in(2) ? 7 : 19;
  show.adds_tax = dice.one_in(2);
  show.fee = dice.between(50, 200);
  details.tax = SalesTax{static_cast<std::uint64_t>(show.tax_percent) * 1'000, show.adds_tax};
  details.fee = BookingFee{{show.fee}};
  details.grid = PriceGrid{};
}

void revise(Dice& dice, Show::Details& details) {
  if (dice.one_in(3)) details.title += "!";
  if (dice.one_in(3)) details.resale_cap_percent = 100 + dice.below(100);
  if (!dice.one_in(4)) return;
  details.starts_at += 1'500;
  details.ends_at = details.starts_at + 500;
}

Task<Seen<Show>> change(Shop& shop, const ShowFacts& show, const Show::Command& command) {
  return shop.client.call(show.seller, request::change_show, show.id, command);
}

Task<Seen<Show>> move_to(Shop& shop, const ShowFacts& show, Show::Stage stage) {
  return change(shop, show, Show::MoveTo{show.seller, stage});
}

Story edit(Shop& shop, ShowFacts& show, Show::Details& details) {
  revise(shop.dice, details);
  const Show::Command command =
      Show::Edit{show.seller, details, categories_of(show, 8 + shop.dice.below(9))};
  const auto edited = co_await attempt(change(shop, show, command));
  // A postponement comes too late for proceeds that may have been released already.
  if (edited && shop.now() < show.ends_at + payout_delay_ms) show.ends_at = *details.ends_at;
  if (edited) shop.count("show edited");
  co_await attempt(move_to(shop, show, Show::Stage::published));  // a block may have stopped it
  co_return Done{};
}

// Sales pause meanwhile, so that the time of an order tells the judge its price.
Story change_prices(Shop& shop, ShowFacts& show, Show::Details& details) {
  if (std::exchange(show.are_prices_in_use, true)) co_return Done{};
  const auto stopped = co_await attempt(move_to(shop, show, Show::Stage::stopped));
  show.are_prices_in_use = stopped.has_value();
  if (!stopped) co_return Done{};
  co_await shop.client.sleep(pause_ms);
  ShowFacts next = show;
  for (auto& [category, price] : next.prices)
    if (price != 0) price += shop.dice.between(1, 99);
  const Show::Command command = Show::Edit{show.seller, details, categories_of(next, 16)};
  const auto edited = co_await attempt(change(shop, show, command));
  if (edited) {
    show.former_prices[shop.now()] = std::exchange(show.prices, next.prices);
    shop.count("prices changed");
  }
  co_await shop.client.sleep(pause_ms);
  show.are_prices_in_use = false;
  co_await attempt(move_to(shop, show, Show::Stage::published));
  co_return Done{};
}

Story crash_leader_soon(Shop& shop, Slot slot) {
  co_await shop.client.sleep(MovingCluster::tick_ms);
  const NodeNumber leader =
      shop.cluster.leader_of(ShardMap{MovingCluster::shard_count}.shard_of(slot));
  if (leader != 0) shop.cluster.crash(ReplicaSet{}.set(leader), 500);
  co_return Done{};
}

Story cancel_show(Shop& shop, ShowFacts& show) {
  show.is_cancelled = true;
  shop.count(shop.now() > show.ends_at + payout_delay_ms ? "cancelled after its release"
                                                         : "cancelled before its release");
  if (shop.dice.one_in(2)) shop.client.start(crash_leader_soon(shop, show.id.slot()));
  const auto cancelled = co_await attempt(move_to(shop, show, Show::Stage::cancelled));
  shop.expect(cancelled.has_value(), "shows", "a cancellation was rejected");
  co_return Done{};
}

TicketId any_ticket(Shop& shop) {
  return ticket_at(shop.books.shows.front().id, shop.dice.below(seat_count + 8));
}

}  // namespace

Story put_on_show(Shop& shop, bool is_seated) {
  Dice& dice = shop.dice;
  Show::Details details = details_of(shop, is_seated);
  ShowFacts& show = shop.books.shows.emplace_back();
  show.id = aligned_show_id(shop.new_id<ShowId>(static_cast<Slot>(dice.bits())).bytes());
  show.seller = shop.people[is_seated ? 0 : 1].id;
  show.ends_at = *details.ends_at;
  show.prices["Standing"] = dice.between(900, 1'300);
  show.prices["Guest"] = 0;
  if (is_seated) show.prices["Adult"] = dice.between(1'900, 2'300);
  if (is_seated) show.prices["Child"] = dice.between(600, 800);
  if (is_seated) show.prices["Member"] = dice.between(400, 600);
  if (is_seated || dice.one_in(2)) add_tax_and_fee(dice, show, details);
  if (!is_seated) make_festival(shop, show, details);
  show.return_fee = 150;
  details.returns = Show::ReturnTerms{0, {show.return_fee}};

  const Show::Create create{show.seller, details, categories_of(show, 12)};
  const std::vector<Show::SeatGroup> groups(1, Show::SeatGroup{"Adult", seat_count, {}});
  const Show::StorePlanPiece plan{show.seller, "plan", groups, 0, 1, encode_plan(hall())};
  const Show::Command alone = create;
  if (is_seated)
    co_await open_season(shop, show, create, plan);
  else
    co_await attempt(change(shop, show, alone));
  const auto published = co_await attempt(move_to(shop, show, Show::Stage::published));
  shop.expect(published.has_value(), "shows", "a show could not be published");
  if (is_seated) co_await make_codes(shop);

  const bool is_doomed = dice.one_in(is_seated ? 3 : 2);
  const TimeMs cancel_at = shop.now() + dice.between(16'000, 26'000);
  while (shop.is_open) {
    co_await shop.client.sleep(dice.between(1'000, 4'000));
    if (is_doomed && shop.now() >= cancel_at) co_return co_await cancel_show(shop, show);
    if (!shop.person(show.seller).is_active || shop.now() >= details.starts_at) continue;
    const auto step = dice.one_in(4) ? change_prices : edit;
    co_await step(shop, show, details);
  }
  co_return Done{};
}

Story list_ticket(Shop& shop) {
  const Person& seller = shop.people[shop.dice.below(seller_count)];
  if (!seller.is_active) co_return Done{};
  const Money price{shop.dice.between(100, 9'999)};
  const OnceKey key = shop.new_key();
  const auto offered =
      co_await attempt(shop.client.call(seller.id, request::list_ticket, price, key));
  shop.listings[offered.value().id] = Listed{seller.id, price.minor};
  co_return Done{};
}

Story take_ticket_down(Shop& shop) {
  const TicketId ticket = any_ticket(shop);
  co_await attempt(shop.client.call(the_operator, request::take_down, ticket));
  co_return Done{};
}

}  // namespace usher::sim::shop
