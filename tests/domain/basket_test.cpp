// A basket and its parts, with each message between them delivered by the test.
#include <doctest/doctest.h>

#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "tests/domain/booked_sale.hpp"

namespace basket_test {

using namespace usher;
using namespace usher::test;
using namespace usher::test::booked_sale;
using Kind = BasketPart::Kind;

const UserId seller{"seller"};
const OrderId basket_id = OrderId::mint(0, 1, 1), new_id = OrderId::mint(0, 2, 2),
              old_id = OrderId::mint(0, 3, 3), card_id = OrderId::mint(0, 4, 4);

// It starts without an order.
struct Part : Sale {
  Part() : Sale(booked_sale::Payouts::none) { posted = {}; }

  void make(const Order::Command& first) {
    const auto decided = Order::decide(nullptr, first, now);
    REQUIRE(decided.has_value());
    order = {};
    for (const Order::Event& event : decided->events) order = Order::evolve(&order, event);
  }
  void charge() {
    Order::StartPayment start{payment(1), bob, "pm", {PaymentMode::live, true}, Books{seller}};
    if (order.basket) start.has_parts_prepared = true;
    run(start);
  }
  void capture() { run(Order::SettlePayment{payment(1), Order::Captured{"ch"}}); }
};

std::optional<Rejection> refusal_of(const Sale& sale, const Order::Command& command) {
  const auto decided = Order::decide(&sale.order, command, sale.now);
  return decided ? std::nullopt : std::optional{decided.error()};
}

// A ticket of 24 and 10 of a gift card pay for a ticket of 40, and 6 is charged.
struct Exchange {
  Exchange() {
    card.make(Order::Open{card_id, bob, "Gift card", {2'500}, deadline, {}, GiftCard{seller, "A"}});
    card.charge();
    card.capture();
    bought.make(Order::Place{
        {seat(7), "Gala", {4'000}, 1}, bob, deadline, {{}, seller, {{seat(7), {4'000}}}}});
    const Basket plan{seller,
                      {{Kind::order, new_id, {4'000}},
                       {Kind::tickets, old_id, {2'400}},
                       {Kind::gift_card, card_id, {1'000}}}};
    basket.make(Order::Open{basket_id, bob, "Gala", {600}, deadline, plan});

    Books books{seller};
    books.basket = BasketPayment{basket_id};
    bought.run(Order::StartPayment{payment(1), bob, "basket", {PaymentMode::live}, books});
    Contribution tickets = value_of_tickets(old.order, {seat(0)}, {});
    tickets.basket = basket_id;
    old.run(Order::Contribute{tickets});
    card.run(Order::Contribute{{basket_id, {1'000}}});
  }
  void conclude(bool is_paid) {
    for (Sale* part : std::initializer_list<Sale*>{&bought, &old, &card})
      part->run(Order::Conclude{basket_id, is_paid});
  }
  void commit() {
    basket.charge();
    basket.capture();
    conclude(true);
  }
  void pass_money_back() {
    for (const ReturnTotal& total : unconfirmed_returns(bought.order)) {
      basket.run(Order::NoteReturn{{new_id, total.amount}});
      bought.run(Order::ConfirmReturn{total});
    }
    for (const ReturnTotal& total : unconfirmed_returns(basket.order)) {
      (total.order == card_id ? card : old).run(Order::NoteReturn{{basket_id, total.amount}});
      basket.run(Order::ConfirmReturn{total});
    }
  }
  void refund(std::int64_t amount) {
    Order::RequestRefund request = bought.request();
    request.amount = Money{amount};
    bought.run(request);
    pass_money_back();
  }
  [[nodiscard]] std::int64_t sum(LedgerAccount account) const {
    return old.posted[account] + card.posted[account] + bought.posted[account] +
           basket.posted[account];
  }

  Sale old{booked_sale::Payouts::none, {2'400, 2'400}};
  Part card, bought, basket;
};

TEST_CASE_FIXTURE(Exchange, "a prepared part changes only by its basket's decision") {
  CHECK(refusal_of(bought, Order::Cancel{bob}) == Rejection::payment_in_flight);
  bought.now = deadline + hour_ms;
  bought.run(Order::Remind{ReminderName::expire});
  CHECK(bought.order.status == Order::Status::awaiting_payment);
  CHECK(awaited_baskets(bought.order) == std::vector{basket_id});
  CHECK(restriction_of(old.order, seat(0)) == Ticket::Restriction::refund);
  old.run(old.request());
  CHECK(old.last().tickets == std::vector{seat(1)});
  CHECK(old.last().amount == Money{2'400});
  CHECK(refusal_of(card, Order::Contribute{{new_id, {1'501}}}) == Rejection::refund_too_large);
  CHECK(!refusal_of(card, Order::Contribute{{new_id, {1'500}}}));
}

TEST_CASE_FIXTURE(Exchange, "only the use case that has prepared its parts can pay a basket") {
  CHECK(refusal_of(basket, Order::StartPayment{payment(1), bob, "pm"}) ==
        Rejection::basket_refused);
}

TEST_CASE_FIXTURE(Exchange, "a decline ends the basket, and an abort only lifts the locks") {
  basket.charge();
  basket.run(Order::SettlePayment{payment(1), Order::Refused{"No", "card_declined"}});
  CHECK(basket.order.status == Order::Status::cancelled);
  conclude(false);
  CHECK(bought.order.status == Order::Status::created);
  CHECK(!restriction_of(old.order, seat(0)));
  CHECK(free_value_of(card.order) == Money{2'500});
  CHECK(sum(basket_payments) == 0);
}

TEST_CASE_FIXTURE(Exchange,
                  "a commit moves the value once, and the clearing accounts end at zero") {
  commit();
  conclude(true);
  card.run(Order::Contribute{{basket_id, {1'000}}});
  CHECK(bought.order.status == Order::Status::complete);
  CHECK(old.order.find_return(seat(0))->relisted);
  CHECK(free_value_of(card.order) == Money{1'500});
  CHECK(sum(basket_payments) == 0);
  CHECK(sum(basket_refunds) == 0);
  CHECK(sum(takings) == -6'400);
  CHECK(sum(gift_cards) == -1'500);
}

TEST_CASE_FIXTURE(Exchange, "a refund goes to the gift card, then the charge, then the old order") {
  commit();
  refund(1'200);
  CHECK(free_value_of(card.order) == Money{2'500});
  CHECK(basket.credit(owed) == 200);
  CHECK(old.credit(owed) == 0);
  refund(2'800);
  CHECK(basket.credit(owed) == 600);
  CHECK(old.credit(owed) == 2'400);
  CHECK(old.last().amount == Money{2'400});
  CHECK(sum(basket_payments) == 0);
  CHECK(sum(basket_refunds) == 0);
  CHECK(sum(takings) == -2'400);
}

TEST_CASE_FIXTURE(Exchange, "a chargeback of a basket voids nothing, and is not paid twice") {
  commit();
  basket.dispute_is(Dispute::Status::lost, 600);
  CHECK(bought.order.returns.empty());
  CHECK(sum(takings) == -5'800);
  refund(4'000);
  CHECK(basket.credit(owed) == 0);
  CHECK(sum(takings) == -2'400);
}

TEST_CASE_FIXTURE(Exchange, "a cancellation refunds an offered ticket only after an abort") {
  old.run(Order::CallOff{});
  const auto asked_back = [&] {
    Money total;
    for (const Refund& each : old.paid().refunds) total.minor += each.amount.minor;
    return total;
  };
  CHECK(asked_back() == Money{2'400});
  SUBCASE("after a commit") {
    commit();
    CHECK(asked_back() == Money{2'400});
  }
  SUBCASE("after an abort") {
    conclude(false);
    CHECK(asked_back() == Money{4'800});
  }
}

TEST_CASE_FIXTURE(Exchange, "a recovered refund that a gift card cannot hold is the gateway's") {
  commit();
  RefundReport report{"re_1", RefundId::mint(0, 4, 9), Refund::Status::succeeded, {1'501}};
  report.purpose = RefundPurpose{};
  card.run(Order::Observe{payment(1), Endpoint::create_refund, RefundsReport{{report}}});
  CHECK(card.last().origin == Refund::Origin::dashboard);
  CHECK(free_value_of(card.order) == Money{});
}

TEST_CASE("the recovered refund of a lost exchange is unexplained until staff repeat it") {
  Sale sale{booked_sale::Payouts::none, {2'400}};
  RefundReport report{"re_1", RefundId::mint(0, 4, 9), Refund::Status::succeeded, {400}};
  report.purpose = RefundPurpose{.attempt = 1};
  sale.run(Order::Observe{payment(1), Endpoint::create_refund, RefundsReport{{report}}});
  CHECK(unexplained_refunds(sale.order) == Money{400});

  Order::RequestRefund again = sale.request();
  again.amount = Money{400};
  sale.run(again);
  CHECK(unexplained_refunds(sale.order) == Money{});
  CHECK(accepted_refunds(sale.paid()) == Money{400});
}

TEST_CASE_FIXTURE(Exchange,
                  "a bounced refund of an order's rest is owed without what it exchanged") {
  commit();
  Order::RequestRefund rest = old.request();
  rest.amount = Money{2'400};
  old.run(rest);
  old.refund_is(Refund::Status::succeeded);
  REQUIRE(old.order.find_return(seat(1)));
  old.refund_is(Refund::Status::failed);
  CHECK(old.credit(owed) == 2'400);
}

TEST_CASE_FIXTURE(Exchange, "a ticket that recovered refunds have voided is refunded in full") {
  commit();
  RefundReport report{"re_1", RefundId::mint(0, 3, 9), Refund::Status::succeeded, {4'600}};
  report.purpose = RefundPurpose{.attempt = 1};
  old.run(Order::Observe{payment(1), Endpoint::create_refund, RefundsReport{{report}}});
  REQUIRE(old.order.find_return(seat(1)));
  CHECK(old.credit(owed) == 0);
  refund(4'000);
  CHECK(old.credit(owed) == 200);
}

TEST_CASE("each exchanged ticket bears its share of an earlier refund, and its fee") {
  Sale sale{booked_sale::Payouts::none, {2'400, 2'400}};
  Order::RequestRefund goodwill = sale.request();
  goodwill.amount = Money{1'000};
  sale.run(goodwill);
  sale.refund_is(Refund::Status::succeeded);
  for (const std::uint64_t line : {0U, 1U}) {
    Contribution given = value_of_tickets(sale.order, {seat(line)}, {200});
    CHECK(given.amount == Money{1'700});
    given.basket = OrderId::mint(0, 0, line);
    sale.run(Order::Contribute{given});
    sale.run(Order::Conclude{given.basket, true});
  }
  CHECK(sale.credit(takings) == 400);
  CHECK(sale.credit(owed) == 0);
}

TEST_CASE("a gift card can be used 200 times") {
  Part card;
  card.make(Order::Open{card_id, bob, "Gift card", {2'500}, deadline, {}, GiftCard{seller, "A"}});
  card.charge();
  card.capture();
  for (std::uint64_t use = 0; use < 200; ++use)
    card.run(Order::Contribute{{OrderId::mint(0, 0, use), {1}}});
  CHECK(refusal_of(card, Order::Contribute{{basket_id, {1}}}) == Rejection::basket_refused);
}

}  // namespace basket_test
