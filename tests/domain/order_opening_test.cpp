// The opening of the books of a sale that an earlier release made.
#include <doctest/doctest.h>

#include "actors/market/domain/sales/chain.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "tests/domain/booked_sale.hpp"

namespace order_opening_test {

using namespace usher;
using namespace usher::test;
using namespace usher::test::booked_sale;
using booked_sale::Payouts;  // not usher::Payouts

TEST_CASE("opening the books of an earlier release posts what has moved") {
  Sale sale{Payouts::of_earlier_release, {6'000, 4'000}};
  sale.run(sale.request({seat(1)}));
  sale.refund_is(Refund::Status::succeeded);
  CHECK(sale.posted == Balances{});
  SUBCASE("and goes on as usual") {
    sale.run(Order::OpenBooks{UserId{"seller"}});
    CHECK(sale.posted.postings() == std::vector<Posting>{{charges, {10'000}},
                                                         {refunds, {-4'000}},
                                                         {transfers, {-5'700}},
                                                         {commission, {-300}}});
    CHECK(sale.tickets == 1);
    CHECK_FALSE(sale.paid().books->needs_review);
  }
  SUBCASE("and moves no money for an order that had gone wrong") {
    sale.refund_is(Refund::Status::failed);
    sale.run(Order::OpenBooks{UserId{"seller"}});
    CHECK(sale.credit(owed) == 4'000);
    CHECK(sale.remind(100 * hour_ms).empty());
    CHECK(is_only(sale.run(Order::Instruct{Order::Instruction::accept}), Endpoint::create_refund,
                  4'000));
  }
}

TEST_CASE("a chargeback counts towards the price of a forfeited ticket, until it is reversed") {
  for (const std::int64_t amount : {3'000, 10'000}) {
    Sale sale{Payouts::of_earlier_release, {10'000, 10'000}};
    sale.run(Order::NoteResale{seat(0), OrderId::mint(1'000, 0, 9), {6'000}, true, 1});
    sale.run(Order::OpenBooks{UserId{"seller"}, /*has_broken_chain=*/true, seat(0)});
    CHECK(sale.credit(owed) == 10'000);
    CHECK(sale.remind(100 * hour_ms).empty());
    sale.dispute_is(Dispute::Status::lost, amount);
    CHECK(sale.credit(owed) == 10'000 - amount);
    CHECK(sale.order.returns.empty());
    CHECK(shortfalls_of(sale.order) == std::vector<Money>(2));
    sale.dispute_is(Dispute::Status::won, amount);
    CHECK(sale.credit(owed) == 10'000);
  }
}

TEST_CASE("a ticket that an earlier release both refunded and resold needs a review") {
  for (const bool by_payout : {false, true})
    for (const std::uint64_t refunded : {0U, 1U}) {
      Sale first{Payouts::of_earlier_release, {10'000, 10'000}};
      const Sale second{Payouts::of_earlier_release, {6'000}};
      first.run(first.request({seat(refunded)}));
      first.refund_is(Refund::Status::succeeded);
      const Ticket::Resold link{{}, OrderId::mint(1'000, 0, 9), {10'000}, {6'000}, by_payout, 1};
      first.run(Order::NoteResale{seat(0), link.to, link.price, by_payout, link.at});
      CHECK(is_broken_resale(seat(0), link, first.order, second.order) == (refunded == 0));
    }
}

TEST_CASE("a dispute that was stored as won can be lost, but not by a late report") {
  Sale sale{Payouts::of_earlier_release};
  Dispute closed{"dp", Dispute::Status::won, {10'000}};
  SUBCASE("without a deadline") {}
  SUBCASE("with one") { closed.answer_by = 5 * hour_ms; }
  sale.run(Order::Observe{payment(1), Endpoint::list_disputes, DisputesReport{{closed}}});
  sale.run(Order::OpenBooks{UserId{"seller"}});
  sale.dispute_is(Dispute::Status::lost, 10'000);
  CHECK(sale.posted[receivable] == 0);
  Dispute read_again = sale.paid().disputes.at(0);
  read_again.status = Dispute::Status::lost;
  sale.run(Order::Observe{payment(1), Endpoint::list_disputes, DisputesReport{{read_again}}});
  CHECK(sale.posted[receivable] == 9'500);
  CHECK(sale.order.returns.size() == 1);
}

TEST_CASE("an open dispute takes its first deadline and later ones") {
  Sale sale{Payouts::of_earlier_release};
  sale.dispute_is(Dispute::Status::open, 10'000);
  sale.run(Order::OpenBooks{UserId{"seller"}});
  const auto deadline_after = [&](TimeMs reported) {
    Dispute dispute = sale.paid().disputes.at(0);
    dispute.answer_by = reported;
    sale.run(Order::Observe{payment(1), Endpoint::list_disputes, DisputesReport{{dispute}}});
    return sale.paid().disputes.at(0).answer_by.value();
  };
  CHECK(deadline_after(5 * hour_ms) == 5 * hour_ms);
  CHECK(deadline_after(7 * hour_ms) == 7 * hour_ms);
  CHECK(deadline_after(5 * hour_ms) == 7 * hour_ms);
}

TEST_CASE("an appeal moves no money, and a late report neither starts nor ends one") {
  Sale sale{Payouts::of_earlier_release};
  sale.dispute_is(Dispute::Status::lost, 10'000);
  const auto is_appealed_after = [&](Dispute::Status status, bool is_late) {
    const Dispute& known = sale.paid().disputes.at(0);
    const Dispute report{known.reference, status, known.amount, {}, is_late ? 0 : known.changed_at};
    sale.run(Order::Observe{payment(1), Endpoint::list_disputes, DisputesReport{{report}}});
    return sale.paid().disputes.at(0).is_undecided();
  };
  CHECK_FALSE(is_appealed_after(Dispute::Status::open, /*is_late=*/false));
  sale.run(Order::OpenBooks{UserId{"seller"}});
  CHECK_FALSE(is_appealed_after(Dispute::Status::open, /*is_late=*/true));
  CHECK(is_appealed_after(Dispute::Status::open, /*is_late=*/false));
  CHECK(sale.posted[receivable] == 9'500);
  CHECK(is_appealed_after(Dispute::Status::lost, /*is_late=*/true));
  CHECK_FALSE(is_appealed_after(Dispute::Status::lost, /*is_late=*/false));
  CHECK(sale.posted[receivable] == 9'500);
  CHECK(sale.order.returns.size() == 1);
}

TEST_CASE("a stored resale that lacks its payout is held for review, and is then due") {
  Sale sale{Payouts::none, {10'000}, /*is_resale=*/true};
  REQUIRE(sale.credit(takings) == 10'000);
  const Order::OpenBooks open{UserId{"reseller"}};
  sale.run(open);
  sale.release();
  CHECK(sale.paid().books->needs_review);
  CHECK(sale.credit(held) == 10'000);
  sale.run(Order::Instruct{Order::Instruction::accept});
  sale.run(open);
  sale.run(Order::FinishClearing{});
  CHECK_FALSE(sale.paid().books->needs_review);
  CHECK(sale.credit(payable) == 10'000);
  CHECK(sale.credit(takings) == 0);
}

}  // namespace order_opening_test
