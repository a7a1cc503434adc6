// What a payee's actor does with the payee's balance, and the shop's own books.
#include <doctest/doctest.h>

#include "actors/market/domain/ledger/seller.hpp"
#include "actors/market/domain/ledger/treasury.hpp"

namespace payouts_test {

using namespace usher;
using Kind = PayoutStep::Kind;

struct Payee {
  Payee() { run(Seller::RecordAccount{{PaymentMode::live, "acct", true}}); }

  void run(const Seller::Command& command) {
    const auto decided = Seller::decide(&seller, command, now);
    for (const Seller::Event& event : decided.value().events) {
      seller = Seller::evolve(&seller, event);
      if (const auto* changed = std::get_if<Seller::TransferChanged>(&event))
        posted.add(changed->entry.postings);
    }
  }
  std::optional<PayoutStep> start(const PayeeStanding& standing) {
    run(Seller::StartStep{PayoutId::mint(now, 0, ++steps), standing});
    return seller.payouts.value_or(Payouts{}).step;
  }
  void gateway_has(const Transfer& transfer) {
    run(Seller::RecordTransfers{{"seller"}, {transfer}});
  }
  Transfer pay(std::int64_t amount) {
    const PayoutStep step = start({.payable = {amount}}).value();
    Transfer made{"tr_" + step.id.hex(), step.id, step.mode, step.amount, {}, ++now};
    gateway_has(made);
    return made;
  }
  [[nodiscard]] std::int64_t paid() const { return -posted[LedgerAccount::transfers]; }

  Seller::State seller;
  TimeMs now = 1'000'000;
  std::uint64_t steps = 0;
  Balances posted;
};

PayeeDebt debt(std::int64_t amount, bool is_direct = false) {
  return {{}, {}, {}, {amount}, is_direct};
}

TEST_CASE_FIXTURE(Payee, "a transfer is what is payable, less what disputes put at risk") {
  CHECK_FALSE(start({.payable = {9'500}, .is_blocked = true}));
  CHECK_FALSE(start({.payable = {9'500}, .at_risk = {9'500}}));
  CHECK_FALSE(start({.mode = PaymentMode::test, .payable = {9'500}}));
  const auto step = start({.payable = {9'555}, .at_risk = {1'000}, .unit = 10});
  CHECK(step.value().amount.minor == 8'550);
  CHECK(start({.payable = {1}}) == step);  // one step at a time
}

TEST_CASE_FIXTURE(Payee, "a transfer is posted once, however often the gateway reports it") {
  Transfer made = pay(9'500);
  gateway_has(made);
  CHECK(paid() == 9'500);
  CHECK_FALSE(seller.payouts.value().step);
  const Transfer stale = made;
  made.reversed.minor = 500;  // in the gateway's dashboard
  gateway_has(made);
  gateway_has(stale);
  CHECK(paid() == 9'000);
}

TEST_CASE_FIXTURE(Payee, "a transfer that is no longer kept is not posted again") {
  const Transfer first = pay(1);
  for (std::size_t i = 0; i < Seller::transfers_max; ++i) pay(1);
  gateway_has(first);
  CHECK(paid() == Seller::transfers_max + 1);
  CHECK(seller.payouts.value().transfers.size() == Seller::transfers_max);
}

TEST_CASE_FIXTURE(Payee, "debts are paid from the balance first, the oldest first") {
  const auto step =
      start({.payable = {150}, .debts = {debt(100), debt(100), debt(100)}, .is_blocked = true});
  CHECK(step.value().kind == Kind::offset);
  CHECK(step.value().offsets == std::vector{debt(100), debt(50)});
}

TEST_CASE_FIXTURE(Payee, "what is still missing is taken back from the newest transfer") {
  pay(1'000);
  Transfer newest = pay(100);
  CHECK_FALSE(start({.debts = {debt(500, /*is_direct=*/true)}}));
  const PayoutStep step = start({.debts = {debt(500)}}).value();
  CHECK(step.reverses == newest);
  CHECK(step.amount.minor == 100);
  newest.reversed = newest.amount;
  gateway_has(newest);
  CHECK(start({.debts = {debt(400)}}).value().amount.minor == 400);
}

TEST_CASE_FIXTURE(Payee, "a refused reversal is halved until it would pay no debt") {
  pay(950);
  const PayeeStanding standing{.debts = std::vector<PayeeDebt>(10, debt(95))};
  std::vector<std::int64_t> tried;
  while (const auto step = start(standing)) {
    tried.push_back(step->amount.minor);
    run(Seller::FinishStep{step->id, "balance_insufficient"});
  }
  CHECK(tried == std::vector<std::int64_t>{950, 475, 237, 118, 95});
}

TEST_CASE_FIXTURE(Payee, "after a refusal the next try waits, unless somebody asks") {
  run(Seller::FinishStep{start({.payable = {100}}).value().id, "balance_insufficient"});
  CHECK_FALSE(seller.next_step({.payable = {100}}, now + 999));
  CHECK(seller.next_step({.payable = {100}}, now + 1'000));
  CHECK(seller.next_step({.payable = {100}, .is_asked = true}, now));
  CHECK(paid() == 0);
}

TEST_CASE("the gateway's costs of a day are posted as they grow, and never twice") {
  constexpr TimeMs day_ms = 86'400'000;
  Treasury::State treasury;
  const auto record = [&treasury](TimeMs day, std::int64_t total) {
    const Treasury::RecordCosts command{{PaymentMode::live, day * day_ms, {total}}};
    const auto events = Treasury::decide(&treasury, command, 0).value().events;
    if (events.empty()) return std::int64_t{0};
    treasury = Treasury::evolve(&treasury, events[0]);
    return Balances{
        std::get<Treasury::CostsChanged>(events[0]).entry.postings}[LedgerAccount::gateway_costs];
  };
  CHECK(record(1, 300) == 300);
  CHECK(record(1, 300) == 0);
  CHECK(record(1, 450) == 150);
  for (std::size_t day = 0; day < Treasury::days_max; ++day)
    record(static_cast<TimeMs>(day) + 2, 1);
  CHECK(record(1, 450) == 0);
}

TEST_CASE("a day's parts and categories do not shorten the days that the treasury keeps") {
  Treasury::State treasury;
  const auto record = [&treasury](const Treasury::DayCosts& costs) {
    const auto events = Treasury::decide(&treasury, Treasury::RecordCosts{costs}, 0).value().events;
    if (events.empty()) return Balances{};
    treasury = Treasury::evolve(&treasury, events[0]);
    return Balances{std::get<Treasury::CostsChanged>(events[0]).entry.postings};
  };
  for (TimeMs day = 1; day <= static_cast<TimeMs>(Treasury::days_max); ++day) {
    const TimeMs start = day * Treasury::day_ms;
    record({PaymentMode::live, start, {1}});
    record({PaymentMode::live, start + 1, {2}});
    record({PaymentMode::live, start, {-3}, {}, std::string{Treasury::foreign}});
  }
  CHECK(record({PaymentMode::live, Treasury::day_ms, {5}})[LedgerAccount::gateway_costs] == 4);
  CHECK(record({PaymentMode::live,
                Treasury::day_ms,
                {-5},
                {},
                std::string{Treasury::foreign}})[LedgerAccount::foreign_money] == 2);
}

}  // namespace payouts_test
