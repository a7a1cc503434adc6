// Refunds, resales and cancellation of an order for several tickets (O7, O8).
#include <doctest/doctest.h>

#include "tests/domain/order_examples.hpp"

namespace order_show_test {

using namespace usher;
using namespace usher::test;

TicketId seat(std::uint64_t number) { return TicketId::mint(1'000'000, slot, number); }

struct Party {
  explicit Party(const std::vector<std::int64_t>& prices) {
    OrderedShow show;
    for (const std::int64_t each : prices) show.seats.push_back({seat(show.seats.size()), {each}});
    order = Order::evolve(
        nullptr,
        Order::Placed{{seat(0), "Concert", {prices[0]}, 1}, bob, placed_at, deadline, show});
    run(Order::StartPayment{payment(1), bob, "tok"});
  }
  void run(const Order::Command& command) {
    const auto decided = Order::decide(&order, command, paid_at);
    REQUIRE(decided.has_value());
    order = *evolved<Order>(order, decided->events);
  }
  void capture() { run(Order::SettlePayment{payment(1), Order::Captured{"ch"}}); }
  [[nodiscard]] const Refund& last() const { return order.payments[0].refunds.back(); }
  void gateway_says(Refund::Status status) {
    const RefundReport report{last().id.hex(), last().id, status, last().amount};
    run(Order::Observe{payment(1), GatewayEndpoint::list_refunds, RefundsReport{{report}}});
  }
  void gateway_refuses() {
    run(Order::Observe{payment(1), GatewayEndpoint::create_refund, RefusalReport{"No"}, last().id});
  }
  void refund(std::vector<TicketId> tickets) {
    run(Order::RequestRefund{RefundId::mint(0, slot, ++requests), false, std::move(tickets), true});
    if (last().status == Refund::Status::requested) gateway_says(Refund::Status::succeeded);
  }
  void resell(std::uint64_t number, std::int64_t amount) {
    run(Order::NoteResale{seat(number), OrderId::mint(5'000, slot, number), {amount}, false, 9});
  }

  Order::State order;
  std::uint64_t requests = 0;
};

TEST_CASE("refunding the only paid ticket leaves a free one valid") {
  Party party{{2'000, 0}};
  party.capture();
  party.refund({seat(0)});
  CHECK(party.order.returns.size() == 1);
  party.refund({});
  CHECK(party.order.returns.size() == 2);
  CHECK(party.order.amounts().refunded.minor == 2'000);
}

TEST_CASE("a holder can give back a free ticket, and no other") {
  Party party{{2'000, 0}};
  party.capture();
  const auto giving_back = [](std::vector<TicketId> tickets) {
    return Order::RequestRefund{RefundId::mint(0, slot, 1), false, std::move(tickets), true, true};
  };
  for (const auto& tickets : {std::vector<TicketId>{}, {seat(0)}, {seat(0), seat(1)}})
    CHECK(Order::decide(&party.order, giving_back(tickets), paid_at).error() ==
          Rejection::not_owner);
  party.run(giving_back({seat(1)}));
  CHECK(party.order.returns.size() == 1);
  CHECK(party.order.amounts().refunded.minor == 0);
}

TEST_CASE("each holder is told once of each change that came after the order") {
  Party party{{2'000, 2'000}};
  party.capture();
  const auto is_told = [&](TimeMs changed_at, const UserId& holder) {
    const Order::State before = party.order;
    party.run(Order::TellOfChange{changed_at, holder});
    return party.order != before;
  };
  CHECK_FALSE(is_told(placed_at - 1, bob));
  CHECK(is_told(5'000, bob));
  CHECK(is_told(5'000, eve));
  CHECK_FALSE(is_told(5'000, bob));
  CHECK(is_told(6'000, bob));
}

TEST_CASE("the seller or the operator ends a hold, but not one that is being paid or is paid") {
  order_created.when(Order::EndHold{false}, 4'000)
      .then({cancelled(Order::Reason::by_seller, 4'000)});
  order_created.when(Order::EndHold{true}, 4'000)
      .then({cancelled(Order::Reason::by_operator, 4'000)});
  order_awaiting.when(Order::EndHold{}, 4'000).then_rejected(Rejection::payment_in_flight);
  order_paid.when(Order::EndHold{}, 4'000).then_rejected(Rejection::order_complete);
  order_cancelled.when(Order::EndHold{}, 5'000).then_nothing();
}

TEST_CASE("every ticket of the largest order can be refunded on its own") {
  Party party{std::vector<std::int64_t>(Order::tickets_max, 100)};
  party.capture();
  for (std::size_t i = 0; i < Order::tickets_max; ++i) party.refund({seat(i)});
  CHECK(party.order.returns.size() == Order::tickets_max);
}

TEST_CASE("a bounced refund is repaid once, however the later refunds are split") {
  Party party{{3'000, 2'000, 5'000}};
  party.capture();
  party.refund({seat(0)});
  party.gateway_says(Refund::Status::failed);
  party.refund({seat(1)});
  party.refund({seat(0)});
  CHECK(party.order.amounts().refunded.minor == 5'000);
  CHECK(party.order.amounts().owed.minor == 0);
}

TEST_CASE("a reseller gets the resale price, and the rest only if the show is cancelled") {
  Party party{{2'000, 2'000}};
  party.capture();
  party.resell(0, 1'500);
  party.resell(0, 1'500);
  party.gateway_says(Refund::Status::succeeded);
  CHECK(party.order.returns.empty());
  party.refund({});
  CHECK(party.order.amounts().refunded.minor == 3'500);
  party.run(Order::CallOff{});
  CHECK(party.last().amount.minor == 500);
}

TEST_CASE("a refused refund is owed if the ticket is gone") {
  Party party{{2'000, 2'000}};
  party.capture();
  party.resell(0, 1'500);
  party.gateway_refuses();
  CHECK(party.order.amounts().owed.minor == 1'500);
  party.run(Order::CallOff{});
  party.gateway_refuses();
  CHECK(party.order.amounts().owed.minor == 4'000);
  party.refund({});
  CHECK(party.order.amounts().refunded.minor == 4'000);
}

TEST_CASE("a show that is cancelled during a payment waits for its outcome") {
  Party party{{2'000, 700}};
  party.run(Order::CallOff{});
  CHECK_FALSE(party.order.has_ended());
  SUBCASE("money that was taken is refunded") {
    party.capture();
    CHECK(party.last().amount.minor == 2'700);
  }
  SUBCASE("a decline cancels the order") {
    party.run(Order::SettlePayment{payment(1), Order::Refused{"No", "card_declined"}});
    CHECK((party.order.status == Order::Status::cancelled));
  }
}

}  // namespace order_show_test
