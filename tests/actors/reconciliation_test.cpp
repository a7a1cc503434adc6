// Every kind of difference between an order and the gateway's records.
#include "actors/market/sales/reconciliation.hpp"

#include <doctest/doctest.h>

#include "actors/market/sales/reconciler.hpp"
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

TEST_CASE_FIXTURE(Sale, "a reversal is a difference if its refund failed and the sale stands") {
  payment.terms.destination = "acct_1";
  add(Kind::transfer, price).destination = "acct_1";
  payment.refunds = {{.amount = price, .at = 6'000}};
  CHECK(differences(7'000) == "");
  add(Kind::refund, price).refund_status = Refund::Status::failed;
  payment.refunds.front().status = Refund::Status::failed;
  payment.refunds.front().reference = records.back().id;
  CHECK(differences(7'000) == "transfer_mismatch");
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
