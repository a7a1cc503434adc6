// The simulation of the whole shop. USHER_SHOP_SEEDS=FIRST-LAST replays or extends the seeds, and
// USHER_SHOP_BUG=NAME plays them with a seeded bug.
#include <doctest/doctest.h>

#include <cstdlib>
#include <functional>
#include <string>

#include "actors/market/wiring/all_aggregates.hpp"
#include "persistence/journal/verify.hpp"
#include "tests/sim/shop/run.hpp"
#include "tests/sim/shop/seeded_bug.hpp"
#include "tests/support/long_run.hpp"

namespace shop_sim_test {

using namespace usher;
using namespace usher::sim::shop;
using test::Seed;

// Those with underscores are rejections.
const std::vector<std::string> counted_cases{
    // the cluster
    "leader crashed", "leader isolated", "two nodes down", "shard moved back", "sale lost",
    "resale lost", "messages lost", "basket lost",
    // orders and payments
    "sold", "free", "sold_out", "no_seats_together", "buyer_limit", "ticket_reserved",
    "mail waiting_list_offer", "challenge abandoned", "paid in another way", "late money",
    // shows and accounts
    "show edited", "prices changed", "mail show_changed", "called off",
    "cancelled before its release", "cancelled after its release", "blocked", "account closed",
    "production changed", "picture", "seat held", "hall redrawn", "sold seat kept",
    "added seat sold", "member removed", "role_forbids", "second factor used", "operator added",
    "order found by its address",
    // codes, the box office, invoices and messages
    "code MEMBERS used", "code SEVEN used", "code_used_up", "sold at the counter",
    "refunded at the counter", "mail seats_moved", "invoice", "credit note", "mail message",
    // extras, entry and paying later
    "ordered Wine", "ordered Fund", "admitted on two days", "new invoice requested",
    "reserved by staff", "reserved online", "paid by transfer", "receipt paid back",
    "mail payment_reminder", "mail reservation_lapsed",
    // refunds
    "ordered by a guest", "order claimed", "gift accepted", "gift withdrawn", "address changed",
    "void ticket relisted", "whole refund", "ticket refunded", "amount refunded", "voided",
    "relisted", "not relisted", "refund_too_large", "refund bounced", "refund waits for funds",
    "refund not covered", "ticket returned", "ticket refunded in part", "debt advanced",
    "paid by hand",
    // disputes
    "dispute lost", "dispute partly lost", "dispute won", "won on appeal", "payment_disputed",
    "appeal lost", "mail tickets_restated", "mail resale_restated", "late win owed to the buyer",
    "covered by a resale", "dashboard refund", "dashboard refund failed",
    // holders
    "admitted", "code_replaced", "ticket_void", "mail transfer_received", "resold",
    "resale_in_progress", "refund_in_progress", "refund races a resale", "mail resale_undone",
    "mail ticket_reinstated", "resale listed", "resale not listed", "card cost kept",
    "resale of a gift refused",
    // the door
    "outside_entry_time", "admitted late", "admitted just in time", "holder's answer shown",
    "reseller's answer withheld",
    // payouts
    "transfer", "payout reversed", "reversal refused", "released early",
    // baskets
    "basket charged", "basket paid in cash", "basket without a charge", "basket abandoned",
    "basket repeated", "basket sent twice at once", "second basket during a challenge",
    "basket: payment_declined", "basket: payment_in_flight", "basket: payment_disputed",
    // seasons, exchanges and gift cards
    "season sold", "season raced", "season returned", "exchanged for a dearer ticket",
    "exchanged for a cheaper ticket", "exchanged again", "exchange raced",
    "cancellation races an exchange", "returned for credit", "gift card used", "gift card raced",
    // what follows them
    "part of a basket refunded", "part of a basket resold", "released part not covered",
    "gift card refunded", "basket refunded", "disputed basket refunded", "gift card disputed",
    "exchanged order disputed"};

constexpr Seed kept_seeds = 8;  // several cases read their outcomes

const Outcome& outcome_of(Seed seed) {
  static std::map<Seed, Outcome> played;
  if (!played.contains(seed)) played.emplace(seed, run_shop(seed));
  return played.at(seed);
}

// What `usher verify` reports if this had been recorded instead of each event.
template <class A>
std::string verify_with(const std::function<void(typename A::Event&)>& change,
                        const Outcome& outcome = outcome_of(1)) {
  std::string all;
  for (const auto& disk : outcome.disks) {
    const MemoryStore store{disk};
    Replay replay{100'000};
    VerifyOptions options;
    options.visit = [&](Record record) {
      if (key_of<A>(record.stream)) {
        auto event = decode_event<A>(record.type, record.schema, record.payload).value();
        change(event);
        record.payload = encode(event).payload;
      }
      replay.see(record);
    };
    options.shard_done = [&](ShardNumber shard) { replay.finish_shard(store, shard); };
    const auto report = verify(store, options);
    for (const auto& fault :
         replay.counts().baskets.missing_orders(report.shard_count, report.held))
      all += fault + '\n';
    for (const auto& finding : replay.findings()) all += finding.what + '\n';
  }
  return all;
}

// A run may admit no ticket that has changed hands.
template <class Lost>
std::string verify_without() {
  const auto lose = [](Ticket::Event& event) {
    if (Ticket::change_in<Lost>(event))
      std::get<Ticket::Amended>(event).change = Ticket::ResaleCapped{};
  };
  return verify_with<Ticket>(lose) + verify_with<Ticket>(lose, outcome_of(2));
}

// An admission takes the place of each one's undoing, so no seed has to admit a ticket again.
std::string verify_with_repeated_admissions() {
  return verify_with<Ticket>(
      [last = std::optional<Ticket::Admitted>{}](Ticket::Event& event) mutable {
        if (const auto* admitted = Ticket::change_in<Ticket::Admitted>(event)) last = *admitted;
        if (Ticket::change_in<Ticket::AdmissionUndone>(event))
          std::get<Ticket::Amended>(event).change = last.value();
      });
}

// A run may end with every show cancelled, and then `verify` has no seats to count.
bool verify_finds(const char* fault, const std::function<void(Order::Placed&)>& change) {
  const auto change_show = [&](Order::Event& event) {
    if (auto* placed = std::get_if<Order::Placed>(&event); placed && placed->show) change(*placed);
  };
  for (Seed seed = 1; seed <= kept_seeds; ++seed)
    if (verify_with<Order>(change_show, outcome_of(seed)).contains(fault)) return true;
  return false;
}

void play_seeds(Seed last, SettingsChange change, const std::vector<std::string>& cases) {
  Seed first = 1;
  const char* range = std::getenv("USHER_SHOP_SEEDS");
  if (range != nullptr) {
    const std::string text = range;
    first = std::stoull(text);
    last = std::stoull(text.substr(text.find('-') + 1));
  }
  if (const char* bug = std::getenv("USHER_SHOP_BUG")) seeded_bug = bug;
  std::map<std::string, int> counts;
  for (Seed seed = first; seed <= last; ++seed) {
    const Outcome outcome = change == SettingsChange::none && seed <= kept_seeds
                                ? outcome_of(seed)
                                : run_shop(seed, change);
    const sim::Finding& found = outcome.finding;
    CHECK_MESSAGE(found.check.empty(),
                  "seed " << seed << ": " << found.check << ": " << found.what);
    for (const auto& [what, times] : outcome.counts) counts[what] += times;
  }
  std::string summary;
  for (const auto& [what, times] : counts) summary += what + ": " + std::to_string(times) + "; ";
  MESSAGE(summary);
  if (range != nullptr) return;
  for (const std::string& what : cases) CHECK_MESSAGE(counts.contains(what), what);
}

TEST_CASE("every party has its money to the cent, and every ticket is with its holder") {
  play_seeds(testing::quick_or_long<Seed>(16, 400), SettingsChange::none, counted_cases);
}

TEST_CASE("every party has its money after Connect is switched off or on") {
  play_seeds(
      testing::quick_or_long<Seed>(8, 40), SettingsChange::connect,
      {"offer by payout sold without Connect", "offer by refund sold with Connect",
       "payout replaced without Connect", "resale by refund after one by payout refused",
       "payout without Connect", "giver's answer withheld", "former holder's name withheld"});
}

TEST_CASE("a ticket for test money neither admits nor is resold once the shop is live") {
  play_seeds(testing::quick_or_long<Seed>(4, 40), SettingsChange::live_key,
             {"test ticket refused", "test ticket of the box office refused",
              "free test ticket refused", "offer of a test ticket refused",
              "payment for a test ticket refused", "real ticket admitted"});
}

TEST_CASE("a seed replays exactly") {
  const Outcome again = run_shop(1);
  CHECK(again.trace_hash == outcome_of(1).trace_hash);
  CHECK(again.counts == outcome_of(1).counts);
}

TEST_CASE("verify finds a journal that breaks the rules of the door or of a show") {
  CHECK(verify_without<Ticket::Withdrawn>().find("P9") == std::string::npos);
  CHECK(verify_with_repeated_admissions().contains("was admitted twice"));
  CHECK(verify_without<Ticket::Reissued>().contains("was admitted with a void code"));
  CHECK(verify_finds("does not hold its ticket", [](Order::Placed& placed) {
    placed.show->seats.back().ticket = ticket_at(placed.show->id, 999);
  }));
  const auto crowd = [](Order::Placed& placed) {
    placed.buyer = {"one"};
    placed.show->limit_per_buyer = 1;
    for (OrderedSeat& seat : placed.show->seats) seat.capacity = 1;
  };
  CHECK(verify_finds(": quota ", crowd));
  CHECK(verify_finds(": buyer one has", crowd));
}

TEST_CASE("verify finds a basket that disagrees with its parts") {
  const auto verify_with_parts = [](const std::function<void(BasketPart&)>& change) {
    return verify_with<Order>([&](Order::Event& event) {
      auto* placed = std::get_if<Order::Placed>(&event);
      if (placed && placed->basket && placed->basket->tickets > 0)
        change(placed->basket->parts.front());
    });
  };
  CHECK_FALSE(verify_with_parts([](BasketPart&) {}).contains("P12"));
  CHECK(verify_with_parts([](BasketPart& part) {
          ++part.amount.minor;
        }).contains("disagree about the amount"));
  const auto lose = [](BasketPart& part) { part.order = OrderId::mint(0, part.order.slot(), 1); };
  CHECK(verify_with_parts(lose).contains("are not both recorded"));
}

TEST_CASE("each bug in the product's rules is caught by the check that it breaks") {
  struct Bug {
    std::string name;  // in seeded_bugs.cmake
    std::string check;
    Seed first_seed;  // the search keeps its kind of payouts
  };
  const std::vector<Bug> bugs{{"challenge_is_success", "charges", 1},
                              {"intent_stays_payable", "orders", 44},
                              {"only_first_ticket_told", "places", 4},
                              {"commission_is_a_cent_short", "ledger", 14},
                              {"disputes_are_ignored", "resales", 29},
                              {"debt_is_not_retried", "parties", 1},
                              {"resale_covers_nothing", "ledger", 1},
                              {"reseller_loses_ticket", "holders", 1},
                              {"shop_advances_refunds", "advances", 14},
                              {"release_ignores_show", "payouts", 1},
                              {"blocked_payee_is_paid", "blocks", 21},
                              {"any_code_admits", "door", 1},
                              {"first_scan_is_ignored", "door", 1},
                              {"any_time_admits", "entry times", 1},
                              {"dispute_allows_resale", "resales", 1},
                              {"used_resale_is_refunded", "used resales", 13},
                              {"resale_fee_is_refunded", "ledger", 12},
                              {"refund_has_no_credit_note", "invoices", 1},
                              // the two-phase commit of a basket
                              {"abort_ends_any_attempt", "baskets", 17},
                              {"refusal_of_a_part_is_ignored", "baskets", 41},
                              {"part_gives_up_alone", "baskets", 1},
                              {"source_gives_what_is_gone", "gift cards", 4},
                              {"cancellation_takes_prepared_part", "sources", 21},
                              {"refused_season_keeps_nights", "seasons", 1},
                              // the way back of a basket's money
                              {"charge_is_refunded_before_cards", "sources", 4},
                              {"totals_are_added_up", "sources", 4},
                              {"part_is_refunded_without_cover", "advances", 1},
                              {"basket_owes_what_was_charged_back", "sources", 1},
                              {"dispute_blocks_refund_of_basket", "refunds of baskets", 5},
                              {"disputes_behind_are_ignored", "disputed sources", 13},
                              {"disputed_basket_is_paid_out", "payouts", 13}};
  for (const Bug& bug : bugs) SUBCASE(bug.name.c_str()) {
      seeded_bug = bug.name;
      std::string found;
      bool is_caught = false;
      for (Seed seed = bug.first_seed; seed < bug.first_seed + 40 && !is_caught; seed += 4) {
        const std::string check = run_shop(seed).finding.check;
        found += " " + std::to_string(seed) + ":" + check;
        is_caught = check == bug.check;
      }
      seeded_bug = {};
      MESSAGE("seeds and findings:" << found);
      CHECK(is_caught);
    }
}

}  // namespace shop_sim_test
