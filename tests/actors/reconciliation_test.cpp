// Every kind of difference between the journal and the gateway, and what a restore recovers.
#include "actors/market/ledger/reconciliation.hpp"

#include <doctest/doctest.h>

#include "actors/market/ledger/reconciler.hpp"
#include "actors/market/ledger/reconciliation_payouts.hpp"
#include "actors/market/ledger/reconciliation_restore.hpp"
#include "tests/support/test_node.hpp"

namespace reconciliation_test {

using namespace usher;
using Kind = GatewayRecord::Kind;

namespace {

// A sale on which both sides agree.
struct Sale {
  static constexpr Money price{2'000};
  Order::State order;
  Order::Payment payment{
      PaymentId::mint(1'000, 1, 1), Order::PaymentStatus::captured, "pm_1", "ch_1", 5'000, {},
      {PaymentMode::live}};
  std::vector<GatewayRecord> records{
      {.id = "ch_1", .amount = price, .payment = payment.id, .is_paid = true}};
  std::vector<BalanceChange> changes;  // if there are any, balances are compared

  BalanceChange& move(LedgerAccount account, std::int64_t amount) {
    const auto id = "txn_" + std::to_string(changes.size());
    changes.push_back({.id = id,
                       .account = account,
                       .source = id,
                       .charge = "ch_1",
                       .amount = Money{amount},
                       .currency = "usd"});
    return changes.back();
  }
  GatewayRecord& add(Kind kind, Money amount) {
    records.push_back(
        {.kind = kind, .id = std::to_string(records.size()), .amount = amount, .charge = "ch_1"});
    return records.back();
  }
  std::string differences(TimeMs now = 3'600'000) {
    order.ticket.price = price;
    order.status = Order::Status::complete;
    order.payments = {payment};
    GatewayLedger ledger{{usd, PaymentMode::live, 1'000, now}};
    for (const auto& record : records) ledger.add(record);
    if (!changes.empty()) ledger.begin_history();
    for (const auto& change : changes) ledger.add(change);
    std::string kinds;
    for (const auto& each : ledger.compare({}, order)) kinds += each.kind;
    for (const auto& each : ledger.unknown_payments()) kinds += each.kind;
    return kinds;
  }
};

}  // namespace

TEST_CASE_FIXTURE(Sale, "another charge is a difference only if it names a payment") {
  records.push_back({.id = "ch_2", .amount = price, .is_paid = true});
  CHECK(differences() == "");
  records.back().payment = PaymentId::mint(1'000, 1, 2);
  CHECK(differences() == "unknown_payment");
  records.back().payment = payment.id;
  CHECK(differences() == "charge_without_sale");
}

TEST_CASE_FIXTURE(Sale, "a sale needs its charge, unless it is a test or before the window") {
  records.front().amount = Money{1'999};
  CHECK(differences() == "amount_mismatch");
  records.front().anomaly = "another currency";
  CHECK(differences() == "anomaly");
  records.clear();
  CHECK(differences() == "sale_without_charge");
  SUBCASE("test") { payment.terms.mode = PaymentMode::sandbox; }
  SUBCASE("old") { payment.at = 999; }
  CHECK(differences() == "");
}

TEST_CASE_FIXTURE(Sale, "money for a declined payment is a difference while it is not refunded") {
  payment.status = Order::PaymentStatus::declined;
  CHECK(differences() == "charge_without_sale");
  auto& refund = add(Kind::refund, price);
  CHECK(differences() == "");
  refund.refund_status = Refund::Status::failed;
  CHECK(differences() == "charge_without_sale");
}

TEST_CASE_FIXTURE(Sale, "a payment in flight may lag behind the gateway for ten minutes") {
  payment.status = Order::PaymentStatus::started;
  CHECK(differences(payment.at + 599'999) == "");
  CHECK(differences(payment.at + 600'000) == "charge_without_sale");
}

TEST_CASE_FIXTURE(Sale, "an intent must not stay payable after its payment has ended") {
  records.push_back({.kind = Kind::intent,
                     .id = "pi_1",
                     .amount = price,
                     .payment = payment.id,
                     .is_payable = true});
  CHECK(differences() == "open_intent");
}

TEST_CASE_FIXTURE(Sale, "a refund must be on both sides with the same status") {
  auto& refund = add(Kind::refund, price);
  CHECK(differences() == "refund_mismatch");
  payment.refunds = {
      {.status = Refund::Status::pending, .amount = price, .reference = refund.id, .at = 6'000}};
  CHECK(differences() == "");
  SUBCASE("failed") { refund.refund_status = Refund::Status::failed; }
  SUBCASE("missing") { records.pop_back(); }
  CHECK(differences() == "refund_mismatch");
}

TEST_CASE_FIXTURE(Sale,
                  "a dashboard refund that the bank returned is listed until it is repeated") {
  constexpr Money part{500};
  const auto refund = [&](Refund::Status status, TimeMs at) {
    auto& record = add(Kind::refund, part);
    record.refund_status = status;
    payment.refunds.push_back({.origin = Refund::Origin::dashboard,
                               .status = status,
                               .amount = part,
                               .reference = record.id,
                               .at = at});
  };
  refund(Refund::Status::succeeded, 6'000);
  CHECK(differences() == "");
  refund(Refund::Status::failed, 7'000);
  CHECK(differences() == "refund_returned");
  refund(Refund::Status::pending, 8'000);
  CHECK(differences() == "");
}

TEST_CASE_FIXTURE(Sale, "the seller's transfer must exist, and be reversed after a lost dispute") {
  payment.terms.destination = "acct_1";
  CHECK(differences() == "transfer_mismatch");
  add(Kind::transfer, Money{0}).destination = "acct_1";
  CHECK(differences() == "");
  add(Kind::dispute, price).dispute_status = Dispute::Status::lost;
  CHECK(differences() == "dispute_mismatch");
  payment.disputes = {{records.back().id, Dispute::Status::lost, price}};
  CHECK(differences() == "transfer_mismatch");
  records.at(1).amount = price;
  CHECK(differences() == "");
}

TEST_CASE_FIXTURE(Sale, "an open dispute lacks its deadline once the journal can store one") {
  add(Kind::dispute, price).answer_by = 9'000'000;
  payment.disputes = {{records.back().id, Dispute::Status::open, price}};
  CHECK(differences() == "");
  payment.books = Books{};
  CHECK(differences() == "dispute_mismatch");
  payment.disputes.front().answer_by = 9'000'000;
  CHECK(differences() == "");
}

TEST_CASE("a sale of the restored shop does not make its backup seem newer") {
  RestoreTimes times{.restored_at = 20'000, .backup_end = 10'000};
  for (const TimeMs placed_at : {9'000, 15'000}) {
    Order::State order;
    order.placed_at = placed_at;
    times.note(order);
  }
  CHECK(times.backup_at == 9'000);
}

TEST_CASE_FIXTURE(Sale, "a reversal is a difference unless its money is refunded or owed") {
  payment.terms.destination = "acct_1";
  add(Kind::transfer, price).destination = "acct_1";
  payment.refunds = {{.amount = price, .at = 6'000}};
  CHECK(differences(7'000) == "");
  payment.refunds.front().status = Refund::Status::failed;
  CHECK(differences(7'000) == "transfer_mismatch");
  // A refund that the bank has returned stays owed.
  add(Kind::refund, price).refund_status = Refund::Status::failed;
  payment.refunds.front().reference = records.back().id;
  CHECK(differences(7'000) == "");
}

TEST_CASE_FIXTURE(Sale, "an intent that a failed call left unused is no difference") {
  payment.intent.id = "pi_2";
  records.push_back({.kind = Kind::intent,
                     .id = "pi_1",
                     .amount = price,
                     .payment = payment.id,
                     .is_payable = true,
                     .is_unused = true});
  CHECK(differences() == "");
  payment.intent.id = "pi_1";
  CHECK(differences() == "open_intent");
}

TEST_CASE_FIXTURE(Sale, "a held payment has no fee at the gateway") {
  payment.terms.fee = Money{100};
  payment.books = Books{.payee = {"ada"}, .hold = PayoutHold{}};
  move(LedgerAccount::charges, 2'000);
  CHECK(differences() == "");
}

TEST_CASE_FIXTURE(Sale, "a reversal that the order has missed is found") {
  payment.terms.destination = "acct_1";
  payment.books = Books{};
  add(Kind::transfer, Money{500}).destination = "acct_1";
  SUBCASE("if the transfer is too old to be listed") {
    payment.at = 999;
    move(LedgerAccount::transfers, 500).transfer = records.back();
    records.clear();
  }
  SUBCASE("during a refund that reverses nothing") {
    payment.refunds = {{.amount = price, .at = 6'000}};
    CHECK(differences(7'000) == "transfer_mismatch");
    payment.refunds.front().reverses_transfer = true;
    CHECK(differences(7'000) == "");
    payment.refunds.clear();
  }
  SUBCASE("if the payment came too late and bought nothing") {
    payment.status = Order::PaymentStatus::refunded;
    add(Kind::refund, price);
  }
  CHECK(differences() == "transfer_mismatch");
}

TEST_CASE_FIXTURE(Sale, "with books, the start and the end of an appeal are differences") {
  add(Kind::dispute, price).dispute_status = Dispute::Status::open;
  payment.disputes = {{records.back().id, Dispute::Status::lost, price}};
  CHECK(differences() == "");
  payment.books = Books{};
  CHECK(differences() == "dispute_mismatch");
  payment.disputes.front().is_under_appeal = true;
  CHECK(differences() == "");
  records.back().dispute_status = Dispute::Status::lost;
  CHECK(differences() == "dispute_mismatch");
}

TEST_CASE_FIXTURE(Sale, "the buyer of an unknown payment keeps a chargeback during its appeal") {
  records.push_back(
      {.id = "ch_2", .amount = price, .payment = PaymentId::mint(1'000, 1, 2), .is_paid = true});
  GatewayRecord& dispute = add(Kind::dispute, price);
  dispute.charge = "ch_2";
  CHECK(differences() == "unknown_payment");
  dispute.is_appeal = true;
  CHECK(differences() == "");
}

TEST_CASE_FIXTURE(Sale, "with books, a reversal that is still due is a debt and no difference") {
  payment.terms.destination = "acct_1";
  payment.books = Books{};
  add(Kind::transfer, Money{0}).destination = "acct_1";
  add(Kind::dispute, price).dispute_status = Dispute::Status::lost;
  payment.disputes = {{records.back().id, Dispute::Status::lost, price}};
  CHECK(differences() == "");
  records.at(1).converted = TransferUnits{1'600, 800};
  CHECK(differences() == "transfer_mismatch");
  payment.reversed = Money{1'000};
  CHECK(differences() == "");
}

TEST_CASE_FIXTURE(Sale, "the money that moved must equal the postings to the cent") {
  move(LedgerAccount::charges, 2'000);
  CHECK(differences() == "");
  move(LedgerAccount::refunds, -1);
  CHECK(differences() == "balance_mismatch");
  SUBCASE("unless it is a pending refund") { changes.back().is_pending = true; }
  SUBCASE("unless a refund is in flight") {
    payment.refunds = {{.amount = Money{1}, .at = 3'500'000}};
  }
  SUBCASE("unless another currency is involved") { changes.back().amount.reset(); }
  SUBCASE("unless the charge is older than the window") {
    payment.at = 999;
    records.clear();
  }
  CHECK(differences() == "");
}

TEST_CASE(
    "costs are added up by day, apart from another shop's money, and converted at the last rate") {
  constexpr TimeMs day = 86'400'000;
  BalanceHistory history;
  const auto add = [&](const char* charge, TimeMs at, std::int64_t cost, double rate) {
    BalanceChange change{.id = std::to_string(at), .at = at, .source = charge, .charge = charge};
    if (!change.charge.empty()) change.account = LedgerAccount::charges;
    change.currency = "eur";
    change.cost = cost;
    change.net = 1'000 - cost;
    change.rate = rate;
    history.add(change);
  };
  add("ch_1", day - 1, 80, 0.8);
  add("ch_other", day, 999, 0.5);
  add("", day + 1, 100, 0);
  history.claim("ch_1");
  CHECK(history.costs_by_day(PaymentMode::live, "UTC") ==
        std::vector<Treasury::DayCosts>{{PaymentMode::live, 0, Money{100}},
                                        {PaymentMode::live, day, Money{200}},
                                        {PaymentMode::live, day, Money{-2}, {}, "foreign"}});
}

TEST_CASE("a payout must be on both sides, unless it is under way or no longer kept") {
  const Transfer transfer{"tr_1", PayoutId::mint(1, 1, 1), PaymentMode::live, {950}, {}, 5'000};
  Payouts payouts{.transfers = {transfer}};
  std::vector<ListedPayout> listed{{{{"ada"}, "acct_1", transfer}, Money{-950}}};
  const auto kinds = [&] {
    std::string all;
    for (const auto& each :
         compare_payouts({usd, PaymentMode::live, 1'000, 3'600'000}, {"ada"}, payouts, listed))
      all += each.kind;
    return all;
  };
  CHECK(kinds() == "");
  listed.front().moved = Money{-951};
  CHECK(kinds() == "balance_mismatch");
  listed.front().payout.transfer.reversed = Money{1};
  CHECK(kinds() == "transfer_mismatch");
  payouts.transfers.clear();
  CHECK(kinds() == "transfer_mismatch");
  SUBCASE("under way") { payouts.step = PayoutStep{.id = transfer.step}; }
  SUBCASE("no longer kept") { payouts.forgotten_until = transfer.at; }
  CHECK(kinds() == "");
  listed.clear();
  payouts.transfers = {transfer};
  CHECK(kinds() == "transfer_mismatch");
}

TEST_CASE("a restore undoes a paid resale that was open in the backup and has ended since") {
  const RestoreTimes times{10'000, 20'000};
  Order::State order{};
  order.resale.emplace().by_payout = true;
  order.status = Order::Status::cancelled;
  order.ended_at = times.restored_at;
  Order::Payment& late = order.payments.emplace_back();
  late.token = "pm_card";
  late.status = Order::PaymentStatus::refund_due;
  CHECK(times.has_undone_resale(order));
  SUBCASE("not paid") { late.status = Order::PaymentStatus::declined; }
  SUBCASE("ended before") { order.ended_at = times.backup_at; }
  SUBCASE("placed after") { order.placed_at = times.restored_at; }
  CHECK_FALSE(times.has_undone_resale(order));
}

TEST_CASE("a restore recovers only payments that it can have lost") {
  const RestoreTimes times{10'000'000, 20'000'000};
  std::vector<UnknownPayment> unknown;
  const auto add = [&](const char* id, TimeMs at) -> UnknownPayment& {
    const GatewayRecord charge{
        .id = id, .is_paid = true, .at = at, .origin = PaymentOrigin{OrderId{}}};
    return unknown.emplace_back(UnknownPayment{charge, at, Money{100}});
  };
  const auto lost = [&] {
    std::string ids;
    for (const auto& each : plan_recovery(times, unknown).lost) ids += each.record.id;
    return ids;
  };
  add("a", times.backup_at);
  add("b", times.restored_at).has_buyer = true;
  add("d", times.backup_at - ReconciliationScope::grace_ms - 1).kept = {};
  CHECK(lost() == "ab");
  unknown.back().has_order = true;
  CHECK(lost() == "abd");
  SUBCASE("an earlier payment shows that the account is shared") {
    add("e", times.backup_at - ReconciliationScope::grace_ms - 1).has_payee = true;
    CHECK(lost() == "bd");
  }
  SUBCASE("so does a later one, and one with a known user shows that a copy is running") {
    add("e", times.restored_at + 1);
    CHECK(lost() == "bd");
    unknown.back().has_payee = true;
    CHECK(lost() == "");
    CHECK(plan_recovery(times, unknown).sold_elsewhere == "e");
  }
}

TEST_CASE("requests for an early reconciliation share one run, ten minutes after the first") {
  testing::TestNode node;
  const auto gateway = make_sandbox_gateway({});
  Reconciler reconciler{node.market(), *gateway, {usd, 86'400'000, 86'400'000}};
  const TimeMs now = node.market().now();
  CHECK_FALSE(reconciler.is_due(now + 86'400'000, /*is_scheduler=*/false));
  CHECK(reconciler.is_due(now + 86'400'000, /*is_scheduler=*/true));
  reconciler.request_early_run(now);
  reconciler.request_early_run(now + 1'000);
  CHECK_FALSE(reconciler.is_due(now + 599'999, /*is_scheduler=*/false));
  CHECK(reconciler.is_due(now + 600'000, /*is_scheduler=*/false));
  reconciler.start();
  CHECK_FALSE(reconciler.is_due(now + 600'000, /*is_scheduler=*/false));
  reconciler.stop();
  REQUIRE(node.stop());
}

}  // namespace reconciliation_test
