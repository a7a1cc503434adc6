// The shop's rules hold for any caller of its use cases, without the routes.
#include <doctest/doctest.h>

#include "actors/market/admission/resale.hpp"
#include "actors/market/customers/closing.hpp"
#include "actors/market/migration/missed_edits.hpp"
#include "actors/market/sales/checkout.hpp"
#include "actors/market/sales/clearing.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/market/shows/show_hosting.hpp"
#include "actors/market/shows/show_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "tests/support/test_node.hpp"

namespace use_cases_test {

using namespace usher;
using namespace usher::testing;

namespace {

const UserId ada{"ada"}, bob{"bob"}, eve{"eve"};
constexpr DurationMs hour_ms = 3'600'000;

struct Theatre {
  TestNode node{{},
                std::make_shared<MemoryDisk>(),
                std::make_shared<ShiftedClock>(),
                0,
                nullptr,
                {.per_buyer_max = 1}};
  Market& market = node.market();

  Invocation as(const Principal& caller) { return {market, caller, patience_ms}; }
  template <class T>
  Answered<T> run(Task<T> task) {
    return node.wait(std::move(task));
  }

  void change(ShowId show, const Show::Command& command) {
    REQUIRE(run(market.shows.ask(show, command, as(ada).ask_options())));
  }
  ShowId publish(std::uint64_t shoppers_max = 0) {
    const ShowId show = aligned_show_id(market.ids.new_ticket_id().bytes());
    Show::Details details;
    details.title = "Hamlet";
    details.time_zone = "UTC";
    details.starts_at = market.now() + hour_ms;
    details.waiting_room = shoppers_max;
    change(show, Show::Create{ada, details, {{"Stalls", Money{2'000}, 10, {}}}});
    change(show, Show::MoveTo{ada, Show::Stage::published});
    return show;
  }
  Answered<PlacedOrder> order(const UserId& buyer, ShowId show, std::optional<OnceKey> key = {}) {
    return run(
        place_order(as(buyer), {{show, {{"Stalls"}}}, hour_ms, {key, as(buyer).deadline()}}));
  }
  Answered<Seen<Order>> pay(const UserId& buyer, OrderId id, const std::string& card = "tok_visa") {
    const PaymentAttempt wanted{id, market.ids.new_payment_id(id.slot()), card, "address",
                                patience_ms};
    return run(pay_once(as(buyer), wanted, std::nullopt)).transform([](const PaymentResult& paid) {
      return paid.order;
    });
  }
  // Stores a payment as releases up to 0.3.0 did, and waits until the tickets are sold.
  Order::State pay_without_books(const UserId& buyer, OrderId id) {
    REQUIRE(node.ask(id, Order::StartPayment{market.ids.new_payment_id(id.slot()),
                                             buyer,
                                             "tok_visa",
                                             {PaymentMode::sandbox, /*uses_intent=*/true}}));
    REQUIRE(
        eventually([&] { return node.get(id).value().state->status == Order::Status::complete; }));
    const Order::State paid = *node.get(id).value().state;
    for (const LineItem& item : paid.items())
      REQUIRE(eventually([&] {
        const auto ticket = node.get(item.ticket).value().state;
        return ticket->sale() && ticket->sale()->order == id;
      }));
    return paid;
  }
};

}  // namespace

TEST_CASE_FIXTURE(Theatre, "only admitted visitors order or join the waiting list") {
  const ShowId show = publish(/*shoppers_max=*/1);
  CHECK(rejection_of(order(bob, show)) == Rejection::waiting_room);
  CHECK(rejection_of(run(join_waiting_list(as(bob), {show, ""}))) == Rejection::waiting_room);
  const auto visit = [&](WaitingRoom::Action action) {
    return run(market.rooms.visit(as(bob), show, action, "", {})).value().room->place;
  };
  REQUIRE(eventually([&] { return visit(WaitingRoom::Action::join).may_order(); }));
  const OrderId placed = order(bob, show, OnceKey{}).value().id;

  visit(WaitingRoom::Action::leave);
  CHECK(rejection_of(order(bob, show)) == Rejection::waiting_room);
  CHECK(order(bob, show, OnceKey{}).value().id == placed);
}

TEST_CASE_FIXTURE(Theatre,
                  "a buyer past the decline limit cannot try another card, and others can") {
  const ShowId show = publish();
  const OrderId id = order(bob, show).value().id;
  CHECK(rejection_of(pay(bob, id, "tok_chargeDeclined")) == Rejection::payment_declined);
  CHECK(rejection_of(pay(bob, id)) == Rejection::too_many_declines);
  CHECK(node.gauges().payments_limited == 1);
  CHECK(pay(eve, order(eve, show).value().id));
}

TEST_CASE_FIXTURE(Theatre,
                  "buyer and seller see a sale, and of the two only the seller refunds it") {
  const OrderId id = order(bob, publish()).value().id;
  REQUIRE(pay(bob, id));
  CHECK(run(view_sale(as(bob), id)));
  CHECK(run(view_sale(as(ada), id)));
  CHECK(rejection_of(run(view_sale(as(eve), id))) == Rejection::not_owner);
  CHECK(rejection_of(run(read_own_order(as(ada), id))) == Rejection::not_owner);
  const auto refund = [&](const UserId& by) {
    const RefundRequest request{RefundId{market.ids.new_payment_id(id.slot()).bytes()}, by, {}};
    return run(market.payments.refund(id, request, as(by).deadline()));
  };
  CHECK(rejection_of(refund(bob)) == Rejection::not_owner);
  CHECK(refund(ada));
}

TEST_CASE_FIXTURE(Theatre, "a ticket can be offered again until its show begins") {
  const OrderId id = order(bob, publish()).value().id;
  const TicketId ticket = pay(bob, id).value().state->ticket.id;
  const Pass pass = run(market.admission.pass_of(ticket, bob, as(bob).deadline())).value();
  CHECK(run(resale_offer(as(bob), pass, Money{1'000}, false)));
  node.clock().advance_ms(hour_ms);
  CHECK(rejection_of(run(resale_offer(as(bob), pass, Money{1'000}, false))) ==
        Rejection::resale_closed);
}

TEST_CASE_FIXTURE(Theatre,
                  "an order that is opened through a resale clears its other tickets too") {
  const ShowId show = publish();
  const auto place = [&](const UserId& buyer, const OrderRequest& wanted) {
    return run(place_order(as(buyer), {wanted, hour_ms, {{}, as(buyer).deadline()}})).value().id;
  };
  const OrderId pair = place(bob, {show, {{"Stalls", 2}}});
  const Order::State paid = pay_without_books(bob, pair);
  const TicketId resold = paid.items().at(0).ticket, kept = paid.items().at(1).ticket;
  const Pass pass = run(market.admission.pass_of(resold, bob, as(bob).deadline())).value();
  REQUIRE(node.ask(resold, run(resale_offer(as(bob), pass, Money{1'000}, false)).value()));
  const OrderId resale = place(eve, {{}, {{"", 1, true, resold}}});
  pay_without_books(eve, resale);
  REQUIRE(
      eventually([&] { return node.get(pair).value().state->amounts().refunded == Money{1'000}; }));
  const DisputesReport disputes{{{"dp_1", Dispute::Status::open, Money{1'000}}}};
  REQUIRE(node.ask(
      pair, Order::Observe{paid.captured_payment()->id, GatewayEndpoint::list_disputes, disputes}));

  REQUIRE(run(clear_order(market, show, resale, as(eve).deadline())));
  CHECK(eventually([&] { return node.get(kept).value().state->restriction.has_value(); }));
}

TEST_CASE_FIXTURE(Theatre, "each stored edit without a follow-up is caught up once") {
  std::vector<ShowId> shows(20);  // more than a page
  for (ShowId& show : shows) REQUIRE(order(bob, show = publish()));
  const auto read = [&](ShowId show) {
    return *run(market.shows.get(show, as(ada).deadline())).value().state;
  };
  for (const char* title : {"Macbeth", "Othello"}) {
    const Version before = read(shows.front()).version;
    for (const ShowId& show : shows) {
      Show::Edit edit{ada, read(show).details, read(show).categories};
      edit.details.title = title;
      // ShowService::ask would request the follow-up.
      REQUIRE(run(market.ask<Show>(show, edit, as(ada).ask_options())));
    }
    for (int pass = 0; pass < 2; ++pass) REQUIRE(run(catch_up_shows(as(ada))));
    for (const ShowId& show : shows) {
      CHECK(read(show).version == before + 2);
      CHECK(eventually(
          [&] { return node.get(ticket_at(show, 0)).value().state->listing.title == title; }));
    }
  }
}

TEST_CASE_FIXTURE(Theatre,
                  "an account closes once its show is cancelled, and its listings go with it") {
  const Email name{"ada@example.com"};
  const AccountRow account{name, 1,
                           *node.ask(name, Account::SignUp{ada, name.text, "hash"}).value().state};
  const TicketId listed = market.ids.new_ticket_id();
  REQUIRE(node.ask(listed, Ticket::Create{{ada, "Concert", Money{2'000}}}));
  const ShowId show = publish();
  CHECK(rejection_of(run(close_account(as(ada), account, hour_ms))) == Rejection::account_in_use);
  CHECK_FALSE(node.get(listed).value().state->withdrawn);

  change(show, Show::MoveTo{ada, Show::Stage::cancelled});
  CHECK(rejection_of(run(close_account(as(eve), account, hour_ms))) == Rejection::not_owner);
  CHECK(run(close_account(as(ada), account, hour_ms)).value().state->closed);
  CHECK(node.get(listed).value().state->withdrawn);
}

TEST_CASE("what a request lists after its account has closed is stopped, also after a restart") {
  const auto disk = std::make_shared<MemoryDisk>();
  const auto clock = std::make_shared<ShiftedClock>();
  const Email name{"ada@example.com"};
  TicketId late;
  {
    TestNode node{{}, disk, clock};
    const Invocation call{node.market(), ada, patience_ms};
    const auto opened = node.ask(name, Account::SignUp{ada, name.text, "hash"}).value();
    REQUIRE(node.wait(close_account(call, {name, 1, *opened.state}, hour_ms)));
    late = node.market().ids.new_ticket_id();
    REQUIRE(node.ask(late, Ticket::Create{{ada, "Late", Money{2'000}}}));
  }
  clock->advance_ms(hour_ms);
  TestNode node{{}, disk, clock};
  REQUIRE(eventually([&] { return !node.get(name).value().state->closing; }));
  CHECK(node.get(late).value().state->is_suspended);
}

}  // namespace use_cases_test
