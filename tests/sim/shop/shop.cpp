#include "tests/sim/shop/shop.hpp"

#include <algorithm>

namespace usher::sim::shop {
namespace {

constexpr NodeNumber node_count = 4;  // and three replicas of each shard

PayoutMode payout_mode_of(Seed seed) { return seed % 4 == 0 ? PayoutMode::off : PayoutMode::held; }

// Only without them can a resale refund the whole of its reseller's payment.
bool has_card_fees(Seed seed) { return seed % 16 != 12; }

void set_payouts(MarketOptions& options, PayoutMode mode) {
  options.payouts = mode != PayoutMode::off;
  options.fee_basis_points = options.payouts ? JudgesBooks::fee_basis_points : 0;
}

MarketOptions options_of(Seed seed) {
  MarketOptions options;
  options.attaches = true;  // mail
  options.reminder_tick_ms = 250;
  options.settle_retry_ms_max = options.reminder_retry_ms_max = 2'000;
  options.let_go_after_ms = 2'000;
  options.challenge_ms = 3'000;
  options.rules.answers_kept_ms = 0;  // a run ends long before such a period
  if (has_card_fees(seed)) options.rules.resale_cost = CardCost{Money{smallest_charge}};
  set_payouts(options, payout_mode_of(seed));
  options.payout_delay_ms = payout_delay_ms;
  options.recover_from_memory = seed % 3 != 1;
  if (seed % 5 == 0) options.idle_actors_max = 1;
  if (seed % 7 == 0) options.active_aggregates_max = 24;
  return options;
}

MovingCluster::Tenant tenant_of(Seed seed, Bank& bank, const MarketOptions& options) {
  if (seed % 3 == 2) bank.rate_limits = {25, 100};
  return {&bank, options};
}

}  // namespace

Shop::Shop(Seed from)
    : seed(from),
      has_webhooks(seed % 3 != 0),
      dice(~seed),
      bank(dice, [this] { return now(); }),
      books(bank, payout_mode_of(seed), has_card_fees(seed)),
      client({[this] { return now(); }, [this] { return market(); },
              [this](const std::string& what) { count(what); }}),
      options(options_of(seed)),
      cluster(seed, node_count, MoveMutant::none, tenant_of(seed, bank, options)) {
  bank.steady_ms = [this] { return now(); };
  bank.count = [this](const std::string& what) { count(what); };
}

void Shop::jump(DurationMs ms) { restored ? restored->jump(ms) : cluster.jump(ms); }

void Shop::tick() {
  if (dice.below(12) < bank.unfinished()) bank.finish_something();
  client.run_what_is_due();
  restored ? restored->pass(MovingCluster::tick_ms) : cluster.pass(MovingCluster::tick_ms);
}

void Shop::switch_connect() {
  books.mode = books.mode == PayoutMode::off ? PayoutMode::held : PayoutMode::off;
  set_payouts(options, books.mode);
  set_payouts(cluster.options(), books.mode);
}

Person& Shop::person(const UserId& id) {
  return *std::find_if(people.begin(), people.end(),
                       [&](const Person& each) { return each.id == id; });
}

OnceKey Shop::new_key() {
  OnceKey key;
  for (std::uint8_t& byte : key.id.bytes) byte = static_cast<std::uint8_t>(dice.bits());
  return key;
}

void Shop::expect(bool holds, const std::string& check, const std::string& otherwise) {
  if (!holds) cluster.findings.report(check, otherwise);
}

void Shop::note(Sale& sale, const std::string& what) {
  notes[sale.first().id] +=
      "\n  " + std::to_string(now() % 1'000'000) + " ms, order " + sale.id.hex() + ": " + what;
}

}  // namespace usher::sim::shop
