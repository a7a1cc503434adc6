// The seeded simulation of a show's sale (P10): three nodes that crash and are partitioned while
// buyers order, pay, abandon, resell and wait, and the seller refunds, edits and maybe cancels.
// USHER_SHOW_SEEDS sets the number of seeds.
#include <doctest/doctest.h>

#include <cstdlib>
#include <map>
#include <set>

#include "actors/market/core/hosting.hpp"
#include "actors/market/listings/ticket_service.hpp"
#include "actors/market/sales/checkout.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/allocation/allocator_hosting.hpp"
#include "actors/market/shows/seating/seat_plan.hpp"
#include "actors/market/shows/show_service.hpp"
#include "actors/runtime/messages.hpp"
#include "tests/sim/payments/shop_cluster.hpp"
#include "tests/sim/taps.hpp"
#include "tests/support/long_run.hpp"

namespace on_sale_test {

using namespace usher;
using namespace usher::sim;
using Bug = std::function<void(caf::mailbox_element&)>;

constexpr auto ignored = [](const auto&) {};
constexpr std::uint32_t seats = 24;
constexpr std::uint64_t limit = 5;

SeatPlan hall() {
  constexpr std::uint32_t width = 6;
  SeatPlan plan{{"Adult"}, {"Stalls"}, {}, {}};
  for (std::uint32_t row = 0; row < seats / width; ++row) {
    plan.rows.push_back({0, std::to_string(row), row * width, width});
    for (std::uint32_t seat = 0; seat < width; ++seat)
      plan.seats.push_back({std::to_string(seat), row, 0, 0, 0, seat > 0});
  }
  return plan;
}

class OnSale {
 public:
  explicit OnSale(Seed seed, const Bug& bug = {}) : is_cancelled_(seed % 3 == 0), shop_(seed, 3) {
    shop_.options.recover_from_memory = seed % 2 == 0;
    if (seed % 3 == 0) shop_.options.idle_actors_max = 1;
    if (seed % 4 == 0) shop_.options.active_aggregates_max = 9;
    if (!bug) return;
    for (auto& member : shop_.members)
      member->world.tap([bug](const caf::actor&, caf::mailbox_element& message) { bug(message); });
  }

  // Returns the checks that failed, one per line.
  std::string run() {
    shop_.start_all();
    shop_.pass(3'000);
    publish();
    shop_.gateway.faults_one_in = 6;
    for (int tick = 0; tick < 400; ++tick) {
      disturb();
      shop();
      if (!placed_.empty()) follow_up();
      shop_.advance_clocks(ShopCluster::tick_ms);
      shop_.run(shop_.dice.below(250));  // stops in the middle of any exchange
    }
    end_sale();
    check();
    return failed_ + shop_.verify();
  }

  std::set<std::string> seen;

 private:
  struct Placed {
    Allocator::Hold hold;
    Order::State order;
  };

  bool change_show(const Show::Command& command) {
    return shop_
        .await<Seen<Show>>([&](auto done) {
          shop_.market().shows.ask(show_, command, {shop_.deadline(), {}}, done);
        })
        .has_value();
  }

  static std::vector<Show::Category> categories(std::uint64_t standing) {
    return {{"Adult", Money{2'000}, {}, ""},
            {"Child", Money{700}, {}, "Adult"},
            {"Standing", Money{1'100}, standing, ""},
            {"Guest", Money{0}, {}, "Standing"}};
  }

  void publish() {
    show_ = aligned_show_id(shop_.market().ids.new_ticket_id().bytes());
    details_.title = details_.venue = "Concert";
    details_.time_zone = "UTC";
    details_.starts_at = shop_.deadline() + 86'400'000;
    details_.limit_per_buyer = limit;
    details_.offer_ms = 1'500;
    REQUIRE(change_show(Show::Create{the_seller, details_, categories(8)}));
    REQUIRE(change_show(Show::StorePlanPiece{
        the_seller, "plan", {{"Adult", seats, {}}}, 0, 1, encode_plan(hall())}));
    REQUIRE(change_show(Show::MoveTo{the_seller, Show::Stage::published}));
  }

  Member& leader() {
    for (auto& member : shop_.members) {
      const Runtime& runtime = member->node->runtime();
      if (runtime.epochs[runtime.shards.shard_of(show_.slot())] != 0) return *member;
    }
    return *shop_.members.front();
  }

  void heal() {
    shop_.start_all();
    shop_.reconnect();
  }

  void disturb() {
    if (!shop_.dice.one_in(50)) return;
    heal();
    if (shop_.dice.one_in(3)) return;
    shop_.dice.one_in(2) ? shop_.isolate(leader()) : shop_.crash(leader());
  }

  UserId any_buyer() { return {"buyer " + std::to_string(shop_.dice.below(14))}; }
  TicketId any_ticket() { return ticket_at(show_, shop_.dice.below(seats + 8)); }
  OrderId new_order() { return shop_.market().ids.new_order_id(show_.slot()); }

  WantedItem any_item() {
    Dice& dice = shop_.dice;
    if (dice.one_in(4)) return {{}, 1, false, any_ticket()};
    return {categories(0)[dice.below(4)].name, 1 + dice.below(3), !dice.one_in(3)};
  }

  void order(const Allocator::Hold& hold) {
    shop_.market().allocation.allocate(
        show_, hold, shop_.deadline(), [this, hold](const auto& answer) {
          if (answer) return placed_.push_back({hold, *answer->state->order});
          if (const auto* why = std::get_if<Rejection>(&answer.error().why)) {
            seen.emplace(name_of(*why));
            refused_.insert(hold.order);
          }
        });
  }

  void shop() {
    Dice& dice = shop_.dice;
    Market& market = shop_.market();
    if (dice.one_in(2)) {
      Allocator::Hold hold{new_order(), any_buyer(), {any_item()}, 2'000};
      if (dice.one_in(2)) hold.items.push_back(any_item());
      order(hold);
    }
    if (dice.one_in(8)) {
      const WantedItem wish = any_item();
      const Allocator::JoinList join{WaiterId{new_order().bytes()}, any_buyer(), wish.category,
                                     wish.quantity};
      market.allocation.allocate(show_, join, shop_.deadline(), ignored);
    }
    if (dice.one_in(40))
      market.allocation.allocate(show_, Allocator::LeaveList{any_buyer()}, shop_.deadline(),
                                 ignored);
    // These start the tickets' own actors, which a transaction must then lock out.
    market.tickets.get(any_ticket(), shop_.deadline(), ignored);
    if (dice.one_in(150))
      market.tickets.ask(any_ticket(), Ticket::TakeDown{}, {shop_.deadline(), {}}, ignored);
    if (dice.one_in(80))
      market.shows.ask(show_, Show::Edit{the_seller, details_, categories(4 + dice.below(9))},
                       {shop_.deadline(), {}}, ignored);
  }

  void pay(OrderId id, const UserId& buyer) {
    const std::vector<std::string> cards{"pm_visa", "pm_visa", "pm_declined", "pm_processing"};
    const Order::StartPayment start{PaymentId{new_order().bytes()}, buyer,
                                    shop_.dice.any_of(cards)};
    shop_.market().orders.pay(id, start, {shop_.deadline(), {}}, ignored);
  }

  void follow_up() {
    Dice& dice = shop_.dice;
    Market& market = shop_.market();
    const AskOptions options{shop_.deadline(), {}};
    const auto recent =
        placed_[placed_.size() - 1 - dice.below(std::min<std::size_t>(placed_.size(), 4))].hold;
    if (dice.one_in(6)) pay(recent.order, recent.buyer);
    if (dice.one_in(15))
      market.orders.ask(recent.order, Order::Cancel{recent.buyer}, options, ignored);
    if (dice.one_in(20)) shop_.gateway.finish_something();

    const Placed old = dice.any_of(placed_);
    const OrderedSeat& seat = dice.any_of(old.order.show->seats);
    if (dice.one_in(30)) order(old.hold);
    if (dice.one_in(10))
      shop_.payments().refund(old.hold.order,
                              {shop_.new_refund_id(), the_seller, {seat.ticket}, !dice.one_in(5)},
                              shop_.deadline(), ignored);
    if (dice.one_in(10) && seat.price != Money{}) {
      offered_.emplace_back(seat.ticket, old.hold.buyer);
      market.tickets.ask(seat.ticket, Ticket::OfferResale{{old.hold.buyer}, seat.price}, options,
                         ignored);
      reserve_ticket(market, seat.ticket, the_buyer, 2'000, {{}, shop_.deadline()},
                     [this](const Answered<Reservation>& made) {
                       if (made) resales_.push_back(made->order);
                     });
    }
    for (const OrderId& id : std::exchange(resales_, {})) pay(id, the_buyer);
  }

  void end_sale() {
    heal();
    const Show::MoveTo end{the_seller,
                           is_cancelled_ ? Show::Stage::cancelled : Show::Stage::stopped};
    shop_.market().shows.ask(show_, end, {shop_.deadline(), {}}, ignored);
    shop_.run(shop_.dice.below(80));
    shop_.crash(leader());
    heal();
    shop_.gateway.faults_one_in = 0;
    shop_.pass(5'000);
    REQUIRE(change_show(end));
    while (shop_.gateway.finish_something()) continue;
    shop_.pass(5'000);
    for (const OrderRow& row : shop_.orders())
      if (const auto* paid = row.state.captured_payment())
        static_cast<void>(shop_.sync({row.id, paid->id}, SyncTopic::refunds));
    shop_.pass(3'000);
    withdraw_offers();
  }

  // An open offer has a reminder for the start of the show, which this run does not reach.
  void withdraw_offers() {
    for (const auto& [ticket, holder] : offered_)
      shop_.market().tickets.ask(ticket, Ticket::EndResale{holder}, {shop_.deadline(), {}},
                                 ignored);
    shop_.pass(1'000);
  }

  void expect(bool holds, const std::string& otherwise) {
    if (!holds) failed_ += otherwise + "\n";
  }

  void check() {
    std::map<OrderId, std::int64_t> kept;
    for (const auto& [payment, entry] : shop_.gateway.ledger) kept[entry.order] += entry.kept();
    std::map<OrderId, Order::State> orders;
    std::set<TicketId> sold;
    for (const OrderRow& row : shop_.orders()) {
      const Order::State& state = orders[row.id] = row.state;
      expect(state.has_ended(), "an order has not ended");
      expect(!refused_.contains(row.id), "a refused order exists");
      std::int64_t due = state.amounts().owed.minor;
      std::int64_t discounts = 0;  // of resales: the seller keeps them unless a refund came first
      for (const OrderedSeat& seat : state.show->seats) {
        if (const auto* resale = state.find_resale(seat.ticket); resale && !is_cancelled_)
          discounts += seat.price.minor - resale->price.minor;
        if (!state.captured_payment() || is_cancelled_ || state.find_return(seat.ticket) ||
            state.find_resale(seat.ticket))
          continue;
        expect(sold.insert(seat.ticket).second, "a seat is sold twice");
        due += seat.price.minor;
      }
      expect(kept[row.id] >= due && kept[row.id] <= due + discounts,
             "money does not equal tickets: kept " + std::to_string(kept[row.id]) + ", due " +
                 std::to_string(due) + ", resold " + std::to_string(state.resold.size()));
      if (state.show->is_offer) seen.emplace("offer");
      if (state.is_free()) seen.emplace("free");
      if (state.is_called_off) seen.emplace("called off");
      if (!state.resold.empty()) seen.emplace("resold");
      if (!state.returns.empty()) seen.emplace("returned");
    }
    for (const Placed& placed : placed_)
      expect(orders[placed.hold.order].show == placed.order.show, "an acknowledged order is lost");
    const auto counts = shop_.await<Seen<Allocator>>([&](auto done) {
      shop_.market().allocation.allocate(show_, Allocator::ReadAvailability{}, shop_.deadline(),
                                         done);
    });
    const QuotaCounts& total = counts.value().state->availability.total;
    expect(total.held == 0, "a seat is stranded");
    expect(is_cancelled_ || total.sold == sold.size(), "the allocator miscounts");
    for (const auto& member : shop_.members)
      for (ShardNumber shard = 0; shard < shop_.options.shard_count; ++shard) {
        const auto reminders = member->journal->read_reminders(shard, {}, INT64_MAX, 1'000).value();
        for (const ReminderKey& key : reminders)  // only money that is owed may be left
          expect(ReminderName{key.name} == ReminderName::refund,
                 "reminder " + std::to_string(key.name) + " is left");
      }
  }

  bool is_cancelled_;
  ShowId show_;
  Show::Details details_;
  std::vector<Placed> placed_;
  std::vector<std::pair<TicketId, UserId>> offered_;
  std::vector<OrderId> resales_;
  std::set<OrderId> refused_;
  std::string failed_;
  ShopCluster shop_;  // last: its callbacks use the members above
};

bool is_caught(const std::string& finding, const Bug& bug) {
  for (Seed seed = 1; seed <= 10; ++seed)
    if (OnSale{seed, bug}.run().find(finding) != std::string::npos) return true;
  return false;
}

// Changes the first event of each order on its way to the journal.
Bug misplacing(const std::function<void(Order::Placed&)>& change) {
  return [change](caf::mailbox_element& message) {
    auto* request = get_if<AppendRequest>(message);
    if (!request) return;
    for (StreamAppend& part : request->append.streams) {
      if (part.expected != 0 || !key_of<Order>(part.stream)) continue;
      NewRecord& record = part.records.front();
      auto event = decode_event<Order>(record.type, record.schema, record.payload).value();
      change(std::get<Order::Placed>(event));
      record = encode(event);
    }
  };
}

TEST_CASE("no seat is sold twice or stranded, no limit is exceeded, and money equals tickets") {
  const char* wanted = std::getenv("USHER_SHOW_SEEDS");
  const Seed seeds = wanted ? std::stoull(wanted) : testing::quick_or_long<Seed>(24, 500);
  std::set<std::string> seen;
  for (Seed seed = 1; seed <= seeds; ++seed) {
    CAPTURE(seed);
    OnSale sale{seed};
    CHECK(sale.run() == "");
    seen.merge(sale.seen);
  }
  for (const std::string what : {"sold_out", "no_seats_together", "buyer_limit", "ticket_reserved",
                                 "offer", "free", "called off", "resold", "returned"}) {
    CAPTURE(what);
    CHECK(seen.contains(what));
  }
}

TEST_CASE("seeded bug: an order lists a ticket that it did not hold") {
  CHECK(is_caught("does not hold its ticket", misplacing([](Order::Placed& placed) {
                    placed.show->seats.back().ticket = ticket_at(placed.show->id, 999);
                  })));
}

TEST_CASE("seeded bug: a quota admits twice its capacity") {
  CHECK(is_caught(": quota Adult has", misplacing([](Order::Placed& placed) {
                    for (OrderedSeat& seat : placed.show->seats)
                      if (seat.capacity == seats) seat.capacity = seats / 2;
                  })));
}

TEST_CASE("seeded bug: one buyer is counted under several names") {
  CHECK(is_caught(": buyer buyer has",
                  misplacing([](Order::Placed& placed) { placed.buyer = the_buyer; })));
}

TEST_CASE("seeded bug: an order that ends tells only its first ticket") {
  CHECK(is_caught("a seat is stranded", [](caf::mailbox_element& message) {
    auto* ask = get_if<Ask<Allocator>>(message);
    if (auto* settle = ask ? std::get_if<Allocator::Settle>(&ask->command) : nullptr)
      settle->outcome.tickets.resize(1);
  }));
}

}  // namespace on_sale_test
