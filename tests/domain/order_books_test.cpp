// The books of a sale (O9): postings, held proceeds, debts and the chain of a ticket's sales.
#include <doctest/doctest.h>

#include "actors/market/domain/sales/chain.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "tests/domain/booked_sale.hpp"
#include "tests/support/dice.hpp"

namespace order_books_test {

using namespace usher;
using namespace usher::test;
using namespace usher::test::booked_sale;
using booked_sale::Payouts;  // not usher::Payouts

TEST_CASE("a sale is posted to whoever has its money") {
  CHECK(Sale{Payouts::none}.posted.postings() ==
        std::vector<Posting>{{charges, {10'000}}, {takings, {-10'000}}});
  CHECK(Sale{Payouts::direct}.posted.postings() ==
        std::vector<Posting>{{charges, {10'000}}, {transfers, {-9'500}}, {commission, {-500}}});
  CHECK(Sale{Payouts::held}.posted.postings() ==
        std::vector<Posting>{{charges, {10'000}}, {held, {-9'500}}, {commission, {-500}}});
}

TEST_CASE("the lines share the fee to the cent") {
  const auto lines = Sale{Payouts::held, {333, 333, 0, 334}}.order.items();
  std::vector<std::int64_t> parts;
  parts.reserve(lines.size());
  for (const LineItem& line : lines) parts.push_back(line.commission.minor);
  CHECK(parts == std::vector<std::int64_t>{16, 17, 0, 17});
}

TEST_CASE("held proceeds are released after the show, less an open dispute") {
  Sale sale{Payouts::held, {10'000, 10'000}};
  sale.run(Order::FollowShowEnd{50'000'000});
  CHECK(sale.order.release_at() == 50'000'000 + delay_ms);
  sale.now = 50'000'000 + delay_ms - 1;
  sale.dispute_is(Dispute::Status::open, 10'000);
  sale.run(Order::FinishClearing{});
  CHECK(sale.credit(payable) == 0);
  sale.release();
  CHECK(sale.credit(payable) == 9'000);
  CHECK(sale.credit(held) == 10'000);
  sale.dispute_is(Dispute::Status::won, 10'000);
  sale.run(Order::FinishClearing{});
  CHECK(sale.credit(payable) == 19'000);
  CHECK(sale.posted.at_gateway() == 20'000);
}

TEST_CASE("a dispute after the release puts the payee's money at risk") {
  Sale sale{Payouts::held};
  sale.release();
  sale.dispute_is(Dispute::Status::open, 10'000);
  CHECK(share_at_risk(sale.order, sale.paid()).minor == 9'500);
  sale.dispute_is(Dispute::Status::lost, 10'000);
  CHECK(share_at_risk(sale.order, sale.paid()).minor == 0);
  CHECK(sale.posted[receivable] == 9'500);
}

TEST_CASE("a refund is owed until it is sent") {
  Sale sale{Payouts::held};
  CHECK(is_only(sale.run(sale.request()), Endpoint::create_refund, 10'000));
  sale.refund_is(Refund::Status::pending);
  CHECK(sale.order.amounts() == SaleAmounts{.gross = {10'000}, .owed = {10'000}});
  sale.refund_is(Refund::Status::succeeded);
  CHECK(sale.order.amounts() == SaleAmounts{.gross = {10'000}, .refunded = {10'000}});
  CHECK(sale.tickets == 0);
}

TEST_CASE("a refund that waits for funds is read rarely, and no longer polled") {
  Sale sale{Payouts::held};
  sale.run(sale.request());
  sale.refund_is(Refund::Status::pending);
  const auto has = [&sale](ReminderName name) {
    const auto wanted = Order::reminders(sale.order);
    return std::ranges::any_of(wanted, [name](const auto& each) { return each.name == name; });
  };
  CHECK(has(ReminderName::poll));
  RefundReport report{sale.last().reference, sale.last().id, Refund::Status::pending,
                      sale.last().amount};
  report.awaits_funds = true;
  sale.run(Order::Observe{payment(1), Endpoint::create_refund, RefundsReport{{report}}});
  CHECK(has(ReminderName::await_funds));
  CHECK_FALSE(has(ReminderName::poll));
  CHECK_FALSE(has(ReminderName::refund));
  sale.refund_is(Refund::Status::succeeded);
  CHECK_FALSE(has(ReminderName::await_funds));
}

TEST_CASE("a cancelled show owes what a chargeback has left") {
  Sale sale{Payouts::held, {10'000, 10'000, 10'000, 10'000}};
  sale.dispute_is(Dispute::Status::lost, 10'000);
  CHECK(is_only(sale.run(Order::CallOff{}), Endpoint::create_refund, 30'000));
  sale.gateway_refuses();
  CHECK(sale.credit(owed) == 30'000);
  CHECK(sale.order.is_unsettled(sale.paid(), ReminderName::refund));
  sale.run(Order::SettleByOperator{payment(1), Order::Verdict::refunded, {}, "by bank transfer"});
  CHECK(sale.credit(owed) == 0);
  CHECK(sale.credit(other_refunds) == 30'000);
}

TEST_CASE("a refund that was paid in another way is noted at the gateway until that has it") {
  Sale sale{Payouts::none};
  sale.run(Order::CallOff{});
  sale.gateway_refuses();
  const Order::SettleByOperator verdict{payment(1), Order::Verdict::refunded, {}, "by bank"};
  CHECK(is_only(sale.run(verdict), Endpoint::note_other_refunds, 10'000));
  CHECK(is_only(sale.remind(hour_ms), Endpoint::note_other_refunds, 10'000));
  sale.run(
      Order::Observe{payment(1), Endpoint::note_other_refunds, RefundsReport{{}, Money{10'000}}});
  CHECK_FALSE(sale.order.is_unsettled(sale.paid(), ReminderName::refund));
  CHECK(sale.credit(other_refunds) == 10'000);
}

TEST_CASE("a buyer is paid by hand during a dispute only if the operator insists") {
  for (const auto status : {Dispute::Status::inquiry, Dispute::Status::open}) {
    Sale sale{Payouts::none};
    sale.run(Order::CallOff{});
    sale.gateway_refuses();
    sale.dispute_is(status, 10'000);
    Order::SettleByOperator verdict{payment(1), Order::Verdict::refunded, {}, "by bank"};
    const auto refused = Order::decide(&sale.order, verdict, sale.now);
    REQUIRE_FALSE(refused.has_value());
    CHECK(refused.error() == Rejection::payment_disputed);
    verdict.despite_dispute = true;
    sale.run(verdict);
    CHECK(sale.credit(other_refunds) == 10'000);
  }
}

TEST_CASE("a restored order does not pay for a resold ticket that was refunded later") {
  Sale sale{Payouts::none, {10'000, 10'000}};
  sale.unknown = {{"re_lost", RefundId::mint(0, slot, 99), Refund::Status::succeeded, Money{10'000},
                   "", RefundPurpose{{0}}}};
  TicketResale resale;
  resale.ticket = seat(0);
  resale.to = OrderId::mint(0, slot, 7);
  resale.price = Money{8'000};
  CHECK(sale.run(Order::NoteResale{resale}).empty());
  CHECK(sale.remind(hour_ms).empty());
  CHECK(sale.credit(refunds) == 10'000);
  CHECK(sale.credit(owed) == 0);
}

TEST_CASE("a restored order gives up exactly the tickets that the payment of a debt names") {
  const RefundReport sent{"re", RefundId::mint(0, slot, 7), Refund::Status::succeeded, Money{8'000},
                          "",   RefundPurpose{{0}, true, 1}};
  const RefundsReport by_hand{{}, Money{8'000}, std::vector<std::uint64_t>{0}};
  for (const RefundsReport& listed : {RefundsReport{{sent}}, by_hand})
    for (const std::int64_t other_price : {0, 10'000})
      for (const bool has_chargeback : {false, true}) {
        INFO(listed.refunds.size() << " refunds, " << other_price << ", " << has_chargeback);
        Sale sale{Payouts::held, {8'000, other_price}};
        if (has_chargeback) sale.dispute_is(Dispute::Status::lost, 8'000 + other_price);
        sale.dispute_is(Dispute::Status::won, 8'000 + other_price);
        sale.run(Order::Observe{payment(1), Endpoint::list_refunds, listed});
        for (const TicketId& ticket : {seat(0), seat(1)}) sale.run(Order::Reinstate{ticket});
        CHECK(sale.order.find_return(seat(0)) != nullptr);
        CHECK(sale.order.find_return(seat(1)) == nullptr);
        CHECK(sale.credit(owed) == 0);
      }
}

TEST_CASE("the refund of a lost resale promises the whole price only if the ticket goes on sale") {
  TicketResale resale;
  resale.ticket = seat(0);
  resale.to = OrderId::mint(0, slot, 7);
  resale.price = Money{8'000};
  const auto sent = Sale{Payouts::none}.run(Order::NoteResale{resale}).at(0);
  Sale sale{Payouts::none};
  sale.unknown = {{"re", sent.refund, Refund::Status::succeeded, sent.amount, "", sent.purpose}};
  const Order::Observe listed{payment(1), Endpoint::list_refunds, RefundsReport{sale.unknown}};
  SUBCASE("the restored order still has the ticket") {
    CHECK(sale.run(listed).empty());
    CHECK(is_only(sale.run(Order::FinishClearing{}), Endpoint::create_refund, 2'000));
    CHECK(is_passed_on(sale.order, seat(0)));
  }
  SUBCASE("the resale is completed after its refund is recorded") {
    CHECK(sale.run(listed).empty());
    CHECK(sale.run(Order::NoteResale{resale}).empty());
    CHECK(sale.run(Order::FinishClearing{}).empty());
    CHECK(sale.credit(owed) == 0);
  }
  SUBCASE("the ticket is resold again") {
    resale.to = OrderId::mint(0, slot, 8);
    CHECK(sale.run(Order::NoteResale{resale}).empty());
    CHECK(sale.credit(refunds) == 8'000);
    CHECK(sale.credit(owed) == 0);
  }
}

TEST_CASE("a debt's refund does not reverse what a separate reversal is taking back") {
  Sale sale{Payouts::direct, {10'000, 10'000}};
  sale.dispute_is(Dispute::Status::lost, 20'000);
  auto relist = sale.request({seat(0)});
  relist.only_relists = true;
  sale.run(relist);
  sale.dispute_is(Dispute::Status::won, 20'000);
  REQUIRE(sale.run(Order::FinishClearing{}).at(0).endpoint == Endpoint::reverse_transfer);
  CHECK(sale.run(Order::Observe{payment(1), Endpoint::list_refunds, RefundsReport{}}).empty());
  REQUIRE(sale.paid().refunds.size() == 1);
  CHECK_FALSE(sale.last().reverses_transfer);
  const Order::Observe reversed{payment(1), Endpoint::reverse_transfer, ReversalReport{{10'000}}};
  CHECK(is_only(sale.run(reversed), Endpoint::create_refund, 10'000));
}

TEST_CASE("a ticket does not come back while a returned refund is requested again") {
  Sale sale{Payouts::none, {10'000, 10'000}};
  sale.dispute_is(Dispute::Status::won, 20'000);
  auto most = sale.request();
  most.amount = Money{19'000};
  sale.run(most);
  sale.refund_is(Refund::Status::succeeded);
  sale.run(sale.request({seat(1)}));
  sale.refund_is(Refund::Status::failed);
  REQUIRE(sale.order.find_return(seat(0)));
  CHECK(is_only(sale.run(sale.request({seat(1)})), Endpoint::create_refund, 1'000));
  CHECK_FALSE(is_paid_again(sale.order, seat(0)));
}

TEST_CASE("a reseller who was paid in another way does not keep the ticket after a restore") {
  Sale sale{Payouts::none, {10'000, 10'000}};
  const RefundsReport noted{{}, Money{8'000}, std::vector<std::uint64_t>{1}};
  sale.dispute_is(Dispute::Status::lost, 30);
  sale.run(Order::Observe{payment(1), Endpoint::list_refunds, noted});
  CHECK_FALSE(sale.order.find_return(seat(0)));
  CHECK(is_passed_on(sale.order, seat(1)));
  CHECK(sale.credit(owed) == 2'000);
}

TEST_CASE("a restored order reverses the transfer that the original refund did not") {
  Sale sale{Payouts::direct};
  sale.run(Order::CallOff{});
  REQUIRE(sale.last().reverses_transfer);
  const RefundReport sent{"re", sale.last().id, Refund::Status::succeeded, Money{10'000},
                          "",   RefundPurpose{}};
  CHECK(is_only(sale.run(Order::Observe{payment(1), Endpoint::list_refunds, RefundsReport{{sent}}}),
                Endpoint::reverse_transfer, 10'000));
}

TEST_CASE("an order that a restore has set back learns of that refund before it sends money") {
  Sale sale{Payouts::none};
  const Order::Observe listed{payment(1), Endpoint::list_refunds, RefundsReport{{}, Money{10'000}}};
  SUBCASE("its own refund is still requested") { sale.run(Order::CallOff{}); }
  SUBCASE("its own refund was refused") {
    sale.run(Order::CallOff{});
    sale.gateway_refuses();
  }
  SUBCASE("it does not know of the debt") {}
  sale.now += hour_ms;
  CHECK(sale.run(listed).empty());
  CHECK(sale.run(listed).empty());
  CHECK(sale.run(Order::CallOff{}).empty());
  CHECK(sale.credit(owed) == 0);
  CHECK(sale.credit(other_refunds) == 10'000);
  CHECK_FALSE(sale.order.is_unsettled(sale.paid(), ReminderName::refund));
}

TEST_CASE("a refused debt is tried again under new keys, less and less often") {
  Sale sale{Payouts::none};
  sale.run(Order::CallOff{});
  std::vector<RefundId> ids;
  for (const DurationMs wait_ms : {1'000, 4'000, 16'000, 64'000}) {
    ids.push_back(sale.last().id);
    sale.gateway_refuses();
    CHECK(sale.remind(wait_ms - 1).empty());
    CHECK(is_only(sale.remind(1), Endpoint::create_refund, 10'000));
    CHECK(!std::ranges::contains(ids, sale.last().id));
  }
  CHECK(sale.paid().refunds.size() == 2);
  CHECK(delay_after_refusals(1'000) == hour_ms);
  sale.refund_is(Refund::Status::succeeded);
  CHECK(sale.remind(hour_ms).empty());
  CHECK(sale.credit(owed) == 0);
}

TEST_CASE("a debt that was paid before a restore is not paid again") {
  Sale sale{Payouts::none, {10'000, 10'000}};
  sale.run(sale.request({seat(0)}));
  sale.refund_is(Refund::Status::failed);
  CHECK(sale.order.returns.size() == 1);
  sale.unknown.push_back(
      {"re_7", RefundId::mint(0, slot, 77), Refund::Status::succeeded, {10'000}});
  sale.unknown.back().purpose = RefundPurpose{.attempt = 7};
  CHECK(sale.remind(100 * hour_ms).empty());
  CHECK(sale.credit(refunds) == 10'000);
  CHECK(sale.credit(owed) == 0);
}

TEST_CASE("late money whose refund comes back is owed again") {
  Sale sale{Payouts::none};
  sale.run(Order::AdoptPayment{payment(2), {PaymentMode::live, true}, {}, "pi", "ch_2"});
  for (const auto status : {Refund::Status::succeeded, Refund::Status::failed}) {
    const RefundReport report{"re", sale.order.payments[1].refunds.at(0).id, status, {10'000}};
    sale.run(Order::Observe{payment(2), Endpoint::list_refunds, RefundsReport{{report}}});
  }
  CHECK(sale.credit(owed) == 10'000);
  CHECK(sale.credit(other_refunds) == 0);

  sale.run(Order::SettleByOperator{payment(2), Order::Verdict::refunded, {}, "By bank transfer"});
  sale.run(
      Order::Observe{payment(2), Endpoint::note_other_refunds, RefundsReport{{}, Money{10'000}}});
  CHECK(sale.credit(owed) == 0);
  CHECK(sale.credit(other_refunds) == 10'000);
}

TEST_CASE("late money that was paid in another way stays paid when other money comes back") {
  Sale sale{Payouts::none};
  sale.run(Order::AdoptPayment{payment(2), {PaymentMode::live, true}, {}, "pi", "ch_2"});
  const auto dispute_is = [&](Dispute::Status status, Money amount) {
    sale.run(Order::Observe{payment(2), Endpoint::list_disputes,
                            DisputesReport{{{"dp", status, amount}}}});
  };
  const auto refund_is = [&](Refund::Status status) {
    sale.run(Order::Observe{payment(2), Endpoint::list_refunds,
                            RefundsReport{{{"re", {}, status, {3'000}}}}});
  };
  const Order::SettleByOperator verdict{payment(2), Order::Verdict::refunded, {}, "By bank"};
  std::int64_t paid = 7'000;
  SUBCASE("a partial chargeback is reversed") {
    dispute_is(Dispute::Status::lost, {3'000});
    sale.run(verdict);
    dispute_is(Dispute::Status::won, {3'000});
  }
  SUBCASE("a partial refund fails") {
    refund_is(Refund::Status::succeeded);
    sale.run(verdict);
    refund_is(Refund::Status::failed);
  }
  SUBCASE("a later chargeback is reversed") {
    paid = 10'000;
    sale.run(verdict);
    dispute_is(Dispute::Status::lost, {10'000});
    CHECK(sale.credit(other_refunds) == paid);
    dispute_is(Dispute::Status::won, {10'000});
  }
  CHECK(sale.credit(other_refunds) == paid);
  CHECK(sale.credit(owed) == 10'000 - paid);
}

TEST_CASE("the operator's advance for one debt does not pay for the seller's next refund") {
  Sale sale{Payouts::held, {10'000, 10'000}};
  sale.release();
  sale.run(sale.request({seat(0)}));
  CHECK(
      is_only(sale.run(Order::Instruct{Order::Instruction::pay}), Endpoint::create_refund, 10'000));
  sale.refund_is(Refund::Status::pending);
  CHECK(sale.run(sale.request({seat(1)})).empty());
  CHECK(sale.last().awaits_cover.has_value());
}

TEST_CASE("a refund that waits for cover ends when a chargeback has paid the buyer") {
  Sale sale{Payouts::held};
  sale.release();
  sale.run(Order::CallOff{});
  sale.dispute_is(Dispute::Status::lost, 10'000);
  CHECK(sale.last().status == Refund::Status::failed);
  CHECK_FALSE(sale.order.is_unsettled(sale.paid(), ReminderName::refund));
}

TEST_CASE(
    "a request that a partial chargeback ends frees its ticket and the money that covered it") {
  Sale sale{Payouts::held};
  sale.release();
  sale.run(sale.request());
  sale.run(Order::Offset{payment(1), Money{9'500}, Money{5'000}, false});
  sale.dispute_is(Dispute::Status::lost, 2'000);
  CHECK(sale.last().status == Refund::Status::failed);
  REQUIRE(sale.order.awaits_clearing());
  sale.run(Order::FinishClearing{});
  CHECK(sale.credit(held) == 0);
  CHECK(sale.credit(payable) == 7'600);
}

TEST_CASE("moving a show earlier does not release its proceeds earlier") {
  Sale sale{Payouts::held};
  sale.run(Order::FollowShowEnd{50'000'000});
  sale.run(Order::FollowShowEnd{1});
  CHECK(sale.order.release_at() == 50'000'000 + delay_ms);
}

TEST_CASE("a refund that the bank returns is sent again after a day, three times in all") {
  Sale sale{Payouts::none};
  sale.run(sale.request());
  for (int bounce = 1; bounce <= 3; ++bounce) {
    sale.refund_is(Refund::Status::succeeded);
    sale.refund_is(Refund::Status::failed);
    CHECK(sale.remind(23 * hour_ms).empty());
    CHECK(sale.remind(hour_ms).size() == (bounce < 3 ? 1 : 0));
  }
  CHECK(sale.credit(owed) == 10'000);
  CHECK(
      is_only(sale.run(Order::Instruct{Order::Instruction::pay}), Endpoint::create_refund, 10'000));
}

TEST_CASE("after a payout a cancellation is refunded once the payee's money covers it") {
  Sale sale{Payouts::held};
  sale.release();
  CHECK(sale.run(Order::CallOff{}).empty());
  CHECK(sale.posted[receivable] == 9'500);
  const Order::Offset part{payment(1), {9'500}, {9'000}, /*is_last=*/true};
  CHECK(sale.run(part).empty());
  CHECK(sale.run(part).empty());  // a repeat
  CHECK(sale.posted[receivable] == 500);
  SUBCASE("by the payee") {
    CHECK(is_only(sale.run(Order::Offset{payment(1), {500}, {500}}), Endpoint::create_refund,
                  10'000));
  }
  SUBCASE("by the shop, if the operator says so") {
    CHECK(is_only(sale.run(Order::Instruct{Order::Instruction::pay}), Endpoint::create_refund,
                  10'000));
    CHECK(sale.posted[receivable] == 500);
  }
}

TEST_CASE("only the operator can start a refund that the seller's money does not cover") {
  SUBCASE("after a held payout") {
    Sale sale{Payouts::held};
    sale.release();
    CHECK(sale.run(sale.request()).empty());
    CHECK(sale.run(Order::Offset{payment(1), {9'500}, {}, /*is_last=*/true}).empty());
    CHECK(sale.last().failure == refund_not_covered);
    CHECK(sale.credit(owed) == 0);
    CHECK(is_only(sale.run(sale.request({}, true)), Endpoint::create_refund, 10'000));
  }
  SUBCASE("after the gateway's own transfer") {
    Sale sale{Payouts::direct};
    sale.run(sale.request());
    sale.gateway_refuses();
    sale.run(Order::FinishClearing{});
    CHECK(is_only(sale.run(sale.request()), Endpoint::reverse_transfer, 10'000));
    CHECK(sale.gateway_refuses(Endpoint::reverse_transfer).empty());
    CHECK(sale.last().failure == refund_not_covered);
    CHECK(sale.posted == Sale{Payouts::direct}.posted);
  }
}

TEST_CASE("after a refused reversal, the order learns what an unanswered one took") {
  Sale sale{Payouts::direct};
  for (const std::int64_t amount : {4'000, 2'000}) {
    auto request = sale.request({}, /*by_operator=*/true);
    request.amount = Money{amount};
    sale.run(request);
    sale.refund_is(Refund::Status::succeeded);
  }
  CHECK(is_only(sale.gateway_refuses(Endpoint::reverse_transfer), Endpoint::reverse_transfer, 0));
  CHECK(sale.run(Order::Observe{payment(1), Endpoint::reverse_transfer, ReversalReport{{4'000}}})
            .empty());
  CHECK(sale.posted[receivable] == 1'900);
  CHECK(sale.paid().books.value().reverse_again_at > sale.now);
}

TEST_CASE("a seller's refund whose reversal got no answer does not wait out earlier refusals") {
  Sale sale{Payouts::direct};
  auto advance = sale.request({}, /*by_operator=*/true);
  advance.amount = Money{4'000};
  sale.run(sale.request());
  sale.gateway_refuses();
  sale.run(Order::FinishClearing{});
  sale.run(advance);
  sale.refund_is(Refund::Status::succeeded);
  for (int refusals = 0; refusals < 8; ++refusals) sale.gateway_refuses(Endpoint::reverse_transfer);
  CHECK(sale.remind(1'000).empty());

  CHECK(is_only(sale.run(sale.request()), Endpoint::reverse_transfer, 10'000));
  CHECK(is_only(sale.remind(1'000), Endpoint::reverse_transfer, 10'000));
  sale.gateway_refuses(Endpoint::reverse_transfer);
  CHECK(sale.last().failure == refund_not_covered);
}

TEST_CASE("a refund that is sent again after a bounce does not void a free ticket") {
  Sale sale{Payouts::held, {10'000, 0}};
  sale.run(sale.request({seat(0)}));
  sale.refund_is(Refund::Status::failed);
  sale.run(Order::Instruct{Order::Instruction::pay});
  sale.refund_is(Refund::Status::succeeded);
  CHECK(sale.credit(refunds) == 10'000);
  CHECK(sale.order.find_return(seat(1)) == nullptr);
}

TEST_CASE("a refund by amount voids nothing until all of the payment has gone back") {
  Sale sale{Payouts::held, {6'000, 4'000}};
  auto request = sale.request();
  request.amount = Money{10'001};
  CHECK(Order::decide(&sale.order, request, sale.now).error() == Rejection::refund_too_large);
  request.amount = Money{2'000};
  sale.run(request);
  CHECK_FALSE(restriction_of(sale.order, seat(0)));
  sale.refund_is(Refund::Status::succeeded);
  CHECK(sale.order.amounts() ==
        SaleAmounts{.gross = {10'000}, .refunded = {2'000}, .fee = {400}, .net = {7'600}});
  request = sale.request();
  request.amount = Money{8'000};
  sale.run(request);
  CHECK(restriction_of(sale.order, seat(1)) == Ticket::Restriction::refund);
  sale.refund_is(Refund::Status::succeeded);
  CHECK(sale.order.returns.size() == 2);
}

TEST_CASE("a voided ticket keeps its money and its reason, and can still be refunded") {
  Sale sale{Payouts::held, {6'000, 4'000}};
  auto request = sale.request({seat(1)});
  request.void_reason = "fraud";
  CHECK(sale.run(request).empty());
  CHECK(sale.order.find_return(seat(1))->void_reason.value() == "fraud");
  CHECK(sale.credit(held) == 9'500);
  CHECK(sale.tickets == 1);
  CHECK(is_only(sale.run(sale.request({seat(1)})), Endpoint::create_refund, 4'000));
}

// Buyer 1 bought at 100 and resold. This does what clearing does with the two orders.
struct Resold {
  explicit Resold(std::int64_t amount) : second{Payouts::held, {amount}, /*is_resale=*/true} {
    first.run(Order::NoteResale{seat(0), OrderId::mint(5'000, slot, 1), {amount}, true, 9});
  }
  void clear() {
    const Money covered = cover_between(seat(0), first.order, second.order);
    first.run(Order::NoteCover{{seat(0), covered}});
    second.run(Order::NoteStanding{{covered, freezes_resales(first.order)}});
    CHECK(first.posted[cover] + second.posted[cover] == 0);
  }
  // The seller, the reseller and the shop.
  [[nodiscard]] std::vector<std::int64_t> shares() const {
    return {first.credit(held), second.credit(held),
            first.credit(commission) + second.credit(commission)};
  }
  Sale first{Payouts::held};
  Sale second;
};

TEST_CASE("a resale's proceeds cover a chargeback of the sale before it") {
  using Shares = std::vector<std::int64_t>;
  Resold cheap{6'000};
  cheap.first.dispute_is(Dispute::Status::open, 10'000);
  CHECK(cheap.first.order.awaits_clearing());
  cheap.clear();
  cheap.second.release();
  CHECK(cheap.shares() == Shares{9'500, 5'700, 800});
  cheap.first.dispute_is(Dispute::Status::lost, 10'000);
  cheap.clear();
  CHECK(cheap.shares() == Shares{5'415, 0, 585});
  cheap.first.dispute_is(Dispute::Status::won, 10'000);
  cheap.clear();
  CHECK(cheap.first.credit(held) == 9'500);
  CHECK(cheap.second.credit(payable) == 5'700);

  Resold dear{15'000};
  dear.first.dispute_is(Dispute::Status::lost, 10'000);
  dear.clear();
  CHECK(dear.shares() == Shares{9'500, 4'250, 1'250});
  dear.first.run(Order::CallOff{});
  dear.second.run(Order::CallOff{});
  CHECK(dear.shares() == Shares{0, 0, 0});
  CHECK(dear.first.credit(owed) == 0);
  CHECK(dear.second.credit(owed) == 15'000);
}

TEST_CASE("a ticket goes back to the seller if the earlier sale is not paid either") {
  Resold chain{6'000};
  chain.first.dispute_is(Dispute::Status::lost, 10'000);
  chain.second.run(chain.second.request({}, true));
  chain.second.refund_is(Refund::Status::succeeded);
  CHECK(chain.second.order.returns.at(0).to_reseller.has_value());
  CHECK(chain.second.order.awaits_clearing());
  chain.first.run(Order::UndoResale{seat(0)});
  CHECK(chain.first.order.returns.at(0).relisted);
  // The seat may be sold again, so a late win is the buyer's.
  chain.first.dispute_is(Dispute::Status::won, 10'000);
  CHECK(is_only(chain.first.run(Order::FinishClearing{}), Endpoint::create_refund, 10'000));
}

TEST_CASE("a seller cannot refund by amount what a resale has paid") {
  Resold chain{6'000};
  auto request = chain.first.request();
  request.amount = Money{1};
  CHECK(Order::decide(&chain.first.order, request, 0).error() == Rejection::refund_too_large);
}

TEST_CASE("a voided resale is undone once it is charged back") {
  Resold chain{6'000};
  auto request = chain.second.request({}, true);
  request.void_reason = "fraud";
  chain.second.run(request);
  chain.second.dispute_is(Dispute::Status::lost, 6'000);
  CHECK(chain.second.order.returns.at(0).to_reseller.has_value());
  CHECK(chain.second.order.awaits_clearing());
}

TEST_CASE("a late win goes to the payee who bore the loss") {
  Sale sale{Payouts::direct};
  sale.dispute_is(Dispute::Status::lost, 10'000);
  CHECK(is_only(sale.run(Order::FinishClearing{}), Endpoint::reverse_transfer, 10'000));
  sale.run(Order::Observe{payment(1), Endpoint::reverse_transfer, ReversalReport{{10'000}}});
  CHECK(sale.posted.at_gateway() == 0);
  sale.dispute_is(Dispute::Status::won, 10'000);
  sale.run(Order::FinishClearing{});
  CHECK(sale.credit(payable) == 9'500);
  CHECK(sale.credit(commission) == 500);
}

TEST_CASE("a late win gives back the tickets that only the chargeback had taken") {
  Sale sale{Payouts::direct, {6'000, 4'000}};
  sale.run(sale.request({seat(1)}));
  sale.refund_is(Refund::Status::succeeded);
  sale.dispute_is(Dispute::Status::lost, 6'000);
  sale.run(Order::FinishClearing{});
  sale.run(Order::Reinstate{seat(0)});
  CHECK(sale.tickets == 0);
  sale.dispute_is(Dispute::Status::won, 6'000);
  CHECK(sale.order.awaits_clearing());
  for (const TicketId& ticket : {seat(0), seat(1)}) sale.run(Order::Reinstate{ticket});
  CHECK(sale.order.find_return(seat(0)) == nullptr);
  CHECK(sale.order.find_return(seat(1)) != nullptr);
  CHECK(sale.tickets == 1);
}

TEST_CASE("after a late win, the refund for a relisted ticket does not name a voided one") {
  Sale sale{Payouts::held, {6'000, 4'000}};
  sale.dispute_is(Dispute::Status::lost, 10'000);
  auto voiding = sale.request({seat(1)}, true);
  voiding.void_reason = "fraud";
  sale.run(voiding);
  auto relisting = sale.request({seat(0), seat(1)}, true);
  relisting.only_relists = true;
  sale.run(relisting);
  sale.dispute_is(Dispute::Status::won, 10'000);
  sale.run(Order::FinishClearing{});
  CHECK(sale.paid().refunds.at(0).amount.minor == 6'000);
  CHECK(sale.paid().refunds.at(0).tickets == std::vector{seat(0)});
}

TEST_CASE("a refund that also pays for a relisted ticket names it, for a restored order") {
  Sale sale{Payouts::none, {6'000, 4'000}};
  sale.dispute_is(Dispute::Status::lost, 10'000);
  auto relisting = sale.request({seat(0)}, true);
  relisting.only_relists = true;
  sale.run(relisting);
  sale.dispute_is(Dispute::Status::won, 10'000);
  sale.run(Order::Reinstate{seat(1)});
  sale.run(Order::FinishClearing{});
  sale.refund_is(Refund::Status::failed);
  sale.run(sale.request({seat(1)}, true));
  CHECK(sale.paid().refunds.back().amount.minor == 10'000);
  CHECK(sale.paid().refunds.back().tickets == std::vector{seat(1), seat(0)});
}

TEST_CASE("a ticket that was voided during a lost dispute stays void after a late win") {
  Sale sale{Payouts::direct};
  sale.dispute_is(Dispute::Status::lost, 10'000);
  auto request = sale.request({}, true);
  request.void_reason = "fraud";
  sale.run(request);
  sale.dispute_is(Dispute::Status::won, 10'000);
  sale.run(Order::Reinstate{seat(0)});
  CHECK(sale.order.returns.at(0).void_reason.value_or("") == "fraud");
}

TEST_CASE("a reseller's refund that is sent again names its ticket, for a restored order") {
  Sale sale{Payouts::none};
  sale.run(Order::NoteResale{seat(0), OrderId::mint(1'000, 0, 9), Money{6'000}, false, 1});
  sale.refund_is(Refund::Status::failed);
  sale.run(Order::Instruct{Order::Instruction::pay});
  const Refund& again = sale.order.payments.back().refunds.back();
  CHECK(again.attempt.has_value());
  CHECK(again.tickets == std::vector{seat(0)});
  CHECK(again.relist);
}

TEST_CASE("a payment that a restore lost completes its order, or else is refunded") {
  const Order::AdoptPayment lost{payment(7), {PaymentMode::live, true}, {}, "pi", "ch_7"};
  const auto adopted = [&lost](const Order::State& order) {
    const auto decided = Order::decide(&order, lost, 5'000);
    Order::State after = *evolved<Order>(order, decided.value().events);
    CHECK(Order::decide(&after, lost, 5'000).value().events.empty());
    return after;
  };
  CHECK(adopted(order_created.state()).amounts().gross == price);
  for (const auto& given : {order_paid, order_cancelled, order_awaiting}) {
    const Order::State order = adopted(given.state());
    CHECK(order.status == given.state().status);
    CHECK(unsent_debt(order, *order.find_payment(payment(7))) == price);
  }
}

TEST_CASE("a payment whose order is lost too makes a cancelled order that owes it") {
  Order::AdoptPayment adopt{payment(7), {PaymentMode::live, true}, {}, "pi", "ch_7"};
  CHECK(Order::decide(nullptr, adopt, 5'000).error() == Rejection::not_found);
  adopt.lost = LostOrder{seat(0), bob, "Gala", price, 1'000, price};
  const auto decided = Order::decide(nullptr, adopt, 5'000);
  std::optional<Order::State> order;
  for (const Order::Event& event : decided.value().events)
    order = Order::evolve(order ? &*order : nullptr, event);
  const Order::State& lost = order.value();
  CHECK(lost.status == Order::Status::cancelled);
  CHECK(balances_of(lost, lost.payments.at(0))[owed] == -price.minor);
  REQUIRE(decided->effects.size() == 1);
  CHECK(std::get<Order::GatewayCall>(decided->effects.at(0)).endpoint == Endpoint::list_refunds);
  for (const Money paid : {Money{}, Money{1}, price}) {  // in another way, before the restore
    const Order::Observe listed{payment(7), Endpoint::list_refunds, RefundsReport{{}, paid}};
    const auto read = Order::decide(&lost, listed, 6'000);
    Money sent;
    for (const Order::Effect& effect : read.value().effects)
      if (const auto& call = std::get<Order::GatewayCall>(effect);
          call.endpoint == Endpoint::create_refund)
        sent = call.amount;
    CHECK(sent.minor == price.minor - paid.minor);
  }
  CHECK(Order::reminders(lost).size() == 1);  // of the refund, and none for a ticket
  CHECK(Order::decide(&lost, adopt, 6'000).value().events.empty());
  const Order::State other = order_created.state();
  CHECK(Order::decide(&other, adopt, 5'000).error() == Rejection::payment_mismatch);
}

TEST_CASE("an adopted payment that is disputed or wholly charged back asks for no refund") {
  for (const auto status : {Dispute::Status::open, Dispute::Status::lost}) {
    Order::AdoptPayment adopt{payment(7), {PaymentMode::live, true}, {}, "pi", "ch_7"};
    adopt.disputes = std::vector<Dispute>{{"dp_1", status, price}};
    const Order::State cancelled = order_cancelled.state();
    const auto decided = Order::decide(&cancelled, adopt, 5'000);
    const Order::State order = *evolved<Order>(cancelled, decided.value().events);
    const Order::Payment& adopted = *order.find_payment(payment(7));
    CHECK(adopted.has_dispute_in(status));
    CHECK(balances_of(order, adopted)[owed] ==
          (status == Dispute::Status::open ? -price.minor : 0));
    for (const Order::Effect& effect : decided->effects)
      CHECK_FALSE(std::holds_alternative<Order::GatewayCall>(effect));
  }
}

TEST_CASE("whatever happens to a sale, its postings add up to its position") {
  for (Seed seed = 1; seed <= 300; ++seed) {
    CAPTURE(seed);
    Dice dice{seed};
    Sale sale{static_cast<Payouts>(seed % 3), {dice.between(1, 9'999), 0, dice.between(1, 9'999)}};
    const std::int64_t total = sale.order.total().minor;
    for (int step = 0; step < 12; ++step) {
      auto request = sale.request({seat(dice.below(3))}, dice.one_in(2));
      if (dice.one_in(3)) request.amount = Money{dice.between(1, total)};
      const bool is_sent = !sale.paid().refunds.empty() && !sale.last().awaits_cover &&
                           sale.last().amount != Money{} && !sale.last().is_refused();
      const auto choice = dice.below(8);
      if (choice < 2 && Order::decide(&sale.order, request, sale.now)) sale.run(request);
      if (choice == 2 && is_sent) sale.refund_is(static_cast<Refund::Status>(dice.between(2, 4)));
      if (choice == 3 && is_sent) sale.gateway_refuses();
      if (choice == 4) sale.dispute_is(static_cast<Dispute::Status>(dice.between(1, 4)), total / 2);
      if (choice == 5) sale.remind(delay_ms);
      if (choice == 6) sale.run(Order::FinishClearing{});
      if (choice == 7 && dice.one_in(4)) sale.run(Order::CallOff{});
      REQUIRE(sale.posted == position_of(sale.order, sale.paid()));
      REQUIRE(sale.tickets == tickets_sold(sale.order));
    }
  }
}

}  // namespace order_books_test
