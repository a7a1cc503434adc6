#include "tests/sim/shop/run.hpp"

#include <array>
#include <span>

#include "consensus/factory.hpp"
#include "tests/sim/shop/judge.hpp"
#include "tests/sim/shop/people.hpp"
#include "tests/sim/shop/theatre/patrons.hpp"
#include "tests/support/built_files.hpp"

namespace usher::sim::shop {
namespace {

constexpr int trading_ticks = 600;
constexpr int ticks_before_restart = 160;
constexpr int ticks_after_restart = 240;
constexpr DurationMs patience_ms = 90'000;
constexpr DurationMs retry_round_ms = 2'500;  // every reminder is repeated within this time
constexpr DurationMs day_ms = 86'400'000;

struct Activity {
  Story (*story)(Shop&);
  std::size_t one_in;  // ticks
};

// A feature joins the simulation with a line here, or with an episode (episodes.cpp).
constexpr std::array activities{Activity{go_shopping, 3},
                                Activity{play_episode, 1},
                                Activity{list_ticket, 20},
                                Activity{use_waiting_list, 12},
                                Activity{deliver_webhook, 3},
                                Activity{send_mail, 15},
                                Activity{pay_payees, 25},
                                Activity{block_somebody, 120},
                                Activity{shop_as_guest, 12},
                                Activity{change_an_address, 120},
                                Activity{close_an_account, 250},
                                Activity{take_ticket_down, 200},
                                Activity{instruct_about_show, 900},
                                Activity{manage_season, 100},
                                Activity{hold_seat, 150},
                                Activity{redraw_hall, 80},
                                Activity{work_in_team, 40},
                                Activity{sell_at_box_office, 40},
                                Activity{reserve_for_later, 25},
                                Activity{issue_invoices, 30},
                                Activity{message_holders, 200},
                                Activity{use_a_code_twice, 100},
                                Activity{open_first_operator_links, 50}};
constexpr std::array theatre_activities{Activity{theatre::visit, 2},
                                        Activity{theatre::cancel_any_night, 900}};

bool has_ended(const Shop& shop) { return shop.cluster.findings.any(); }

void pass(Shop& shop, DurationMs ms) {
  for (; ms > 0 && !has_ended(shop); ms -= MovingCluster::tick_ms) shop.tick();
}

void await_stories(Shop& shop, bool are_shows_left_on = false) {
  const auto is_busy = [&] {
    return shop.client.stories() > (are_shows_left_on ? shop.managed_shows : 0) ||
           shop.bank.unfinished() > 0;
  };
  const TimeMs end = shop.now() + patience_ms;
  while (!has_ended(shop) && is_busy()) {
    if (shop.now() > end) {
      Finding stall{"progress", "somebody never got an answer"};
      for (const Sale* sale : shop.first_sales)
        if (sale->is_busy) stall.what += shop.notes[sale->id];
      for (const theatre::Patron& patron : shop.theatre.patrons)
        if (patron.is_busy) stall.what += patron.story;
      shop.client.start(explain(shop, stall));
      pass(shop, retry_round_ms);
      return shop.expect(false, stall.check, stall.what);
    }
    shop.tick();
  }
}

void await(Shop& shop, Story story) {
  if (has_ended(shop)) return;
  shop.client.start(std::move(story));
  await_stories(shop);
}

void disturb(Shop& shop) {
  Dice& dice = shop.dice;
  MovingCluster& cluster = shop.cluster;
  cluster.heal();
  const auto shard = static_cast<ShardNumber>(dice.below(MovingCluster::shard_count));
  const NodeNumber leader = cluster.leader_of(shard);
  if (leader == 0) return;
  const std::size_t choice = dice.below(6);
  if (choice < 2) {
    cluster.crash(ReplicaSet{}.set(leader), dice.between(0, 2'000));
    shop.count("leader crashed");
  } else if (choice == 2) {
    cluster.partition(ReplicaSet{}.set(leader));
    shop.count("leader isolated");
  } else if (choice == 3) {
    const auto what = dice.one_in(2) ? NodeChange::What::drain : NodeChange::What::undrain;
    cluster.submit(leader, {what, 2});
  } else if (choice == 4 && dice.one_in(2)) {
    const auto other = static_cast<NodeNumber>(leader % cluster.running().count() + 1);
    cluster.crash(ReplicaSet{}.set(leader).set(other), dice.between(1'000, 3'000));
    shop.count("two nodes down");
  } else if (choice == 5 && dice.one_in(2)) {
    cluster.lose_frames(100);
    shop.count("messages lost");
  }
}

Story manage_show(Shop& shop, bool is_seated) {
  ++shop.managed_shows;
  co_await put_on_show(shop, is_seated);
  --shop.managed_shows;
  co_return Done{};
}

void start_some(Shop& shop, std::span<const Activity> among) {
  for (const Activity& activity : among)
    if (shop.dice.one_in(activity.one_in)) shop.client.start(activity.story(shop));
}

void trade_under_faults(Shop& shop, int ticks, bool has_theatre) {
  Dice& dice = shop.dice;
  const bool withdraws_balance = shop.seed % 10 == 0;  // so that refunds have to wait for funds
  shop.bank.faults_one_in = 3 + dice.below(6);
  for (; ticks > 0 && !has_ended(shop); --ticks) {
    if (dice.one_in(60)) disturb(shop);
    start_some(shop, activities);
    if (has_theatre) start_some(shop, theatre_activities);
    const UserId payee =
        shop.people[dice.below(dice.one_in(2) ? seller_count : shop.people.size())].id;
    if (dice.one_in(15)) shop.bank.pay_out(payee);
    if (dice.one_in(60)) shop.bank.pay_back(payee);
    if (dice.one_in(20) && shop.bank.lacks_funds()) shop.bank.top_up(5'000);
    if (withdraws_balance && dice.one_in(50)) shop.bank.withdraw_balance();
    shop.tick();
  }
  shop.bank.faults_one_in = 0;
  shop.bank.top_up(10'000'000);
  shop.cluster.heal();
}

void restart_all_nodes(Shop& shop) {
  shop.cluster.crash(shop.cluster.running(), 200);
  pass(shop, 500);
  shop.awaits_restart = false;
}

void trade(Shop& shop, SettingsChange change) {
  shop.client.start(manage_show(shop, /*is_seated=*/true));
  shop.client.start(manage_show(shop, /*is_seated=*/false));
  for (int i = 0; i < 6; ++i) shop.client.start(list_ticket(shop));
  pass(shop, 500);
  shop.awaits_restart = change != SettingsChange::none;
  trade_under_faults(shop, shop.awaits_restart ? ticks_before_restart : trading_ticks,
                     !shop.awaits_restart);
  if (shop.awaits_restart) {
    // Buyers finish first, so that the judge knows the settings of each payment.
    await_stories(shop, /*are_shows_left_on=*/true);
    if (!has_ended(shop)) play_with_all(shop, leave_offer);
    await_stories(shop, /*are_shows_left_on=*/true);
  }
  if (change == SettingsChange::connect && !has_ended(shop)) {
    shop.switch_connect();
    restart_all_nodes(shop);
    play_with_all(shop, resell);
    trade_under_faults(shop, ticks_after_restart, /*has_theatre=*/false);
  }
  shop.is_open = false;
  await_stories(shop);
}

// The shop learns all that it has missed, as it does by reconciliation.
void catch_up(Shop& shop) {
  for (const auto& [payment, at] : shop.bank.captured_at) {
    const Bank::Entry& charge = shop.bank.ledger.at(payment);
    if (const auto known = shop.theatre.purchases.find(charge.order);
        known != shop.theatre.purchases.end()) {
      if (known->second.charge == payment && !charge.refunds.empty())
        shop.client.start(theatre::tell_of_charge(shop, known->second, SyncTopic::refunds));
      continue;
    }
    Sale& sale = shop.books.sales.at(charge.order);
    if (sale.payment != payment)
      shop.count("late money");
    else if (!charge.refunds.empty())
      shop.client.start(tell_shop(shop, sale, SyncTopic::refunds));
  }
  await_stories(shop);
}

// Debts are paid in several steps, so the shop has a few rounds to come to rest.
void audit(Shop& shop, bool is_final) {
  Finding difference;
  for (int round = 0; round < 5 && !has_ended(shop); ++round) {
    if (is_final) shop.jump(day_ms);
    pass(shop, retry_round_ms);
    if (is_final) await(shop, theatre::settle_debts(shop));
    await(shop, pay_payees(shop));
    difference = {};
    await(shop, compare_ledger(shop, difference));
    if (is_final) {
      compare_parties(shop, difference);
      await(shop, find_unsettled_orders(shop, difference));
    }
    if (difference.check.empty()) return;
  }
  await(shop, explain(shop, difference));
  shop.expect(false, difference.check,
              (shop.restored ? "after the restore, " : "") + difference.what);
}

// Disputes are decided, blocks are lifted, and payees have money again.
void remove_obstacles(Shop& shop) {
  for (auto& [id, sale] : shop.books.sales) {
    if (!sale.payment || shop.books.owed_to_buyer(sale) <= 0 || !shop.dice.one_in(4)) continue;
    await(shop, pay_debt_by_hand(shop, sale));
  }
  for (bool has_decided = true; std::exchange(has_decided, false) && !has_ended(shop);) {
    for (auto& [id, sale] : shop.books.sales) {
      const Dispute* dispute = latest_dispute(shop, sale);
      if (!dispute || dispute->status > Dispute::Status::open || sale.first().is_busy) continue;
      shop.client.start(play(shop, sale, decide_dispute));
      has_decided = true;
    }
    await_stories(shop);
  }
  shop.client.start(theatre::decide_disputes(shop));
  for (auto& [id, sale] : shop.books.sales) shop.client.start(resume_refunds(shop, sale));
  for (Person& person : shop.people) {
    shop.bank.pay_back(person.id);
    shop.client.start(unblock(shop, person));
  }
  await_stories(shop);
}

void judge_office(Shop& shop) {
  await(shop, compare_code_uses(shop));
  await(shop, compare_cash_report(shop));
  await(shop, compare_invoices(shop));
  await(shop, search_for_sales(shop));
  await(shop, theatre::compare_documents(shop));
  await(shop, theatre::compare_till(shop));
}

void judge_tickets(Shop& shop) {
  shop.client.start(send_mail(shop));
  for (Sale* first : shop.first_sales) shop.client.start(compare_holders(shop, *first));
  await_stories(shop);
  await(shop, compare_orders(shop));
  await(shop, compare_availability(shop));
  await(shop, compare_stranded_tickets(shop));
  await(shop, compare_season(shop));
  await(shop, compare_festival(shop));
  await(shop, compare_team(shop));
  await(shop, compare_shown_answers(shop));
  await(shop, try_entry_times(shop));
  await(shop, try_every_code(shop));
  await(shop, theatre::compare_purchases(shop));
  await(shop, theatre::compare_places(shop));
  await(shop, theatre::admit_everybody(shop));
  theatre::compare_basket_mail(shop);
  compare_mail(shop);
  compare_messages(shop);
  judge_office(shop);
  pass(shop, retry_round_ms);
  expect_no_reminders(shop);
}

// Offers to the waiting list follow each other until the sale has ended.
void close_sales(Shop& shop) {
  shop.jump(60'000);
  pass(shop, 1'000);
  await(shop, send_mail(shop));
  catch_up(shop);
}

// Nobody repeats a dashboard refund that the bank has returned, so it stays listed.
bool is_returned_refund(const Shop& shop, const PaymentDifference& difference) {
  const auto is_that = [&](const RefundReport& refund) {
    return refund.reference == difference.gateway_id && refund.is_failed_dashboard_refund();
  };
  return difference.kind == std::string_view{"refund_returned"} &&
         std::ranges::any_of(shop.bank.ledger.at(difference.payment).refunds, is_that);
}

std::string first_difference(const Shop& shop, const ReconciliationStatus& status) {
  if (status.state != ReconciliationStatus::State::done) return status.error;
  if (status.restore_pending) return "refunds and payouts still wait";
  for (const PaymentDifference& each : status.differences)
    if (!is_returned_refund(shop, each))
      return std::string{each.kind} + " of " + each.gateway_id + ": " + each.detail;
  return {};
}

// The first reconciliation meets the gateway's faults, so it may have to be repeated.
void recover(Shop& shop) {
  shop.bank.faults_one_in = shop.dice.one_in(2) ? 8 : 0;
  const bool cancels_first = !shop.dice.one_in(4);
  for (int i = 0; i < 20; ++i) shop.client.start(deliver_webhook(shop));
  pass(shop, shop.dice.between(0, 3'000));
  if (cancels_first) await(shop, repeat_cancellations(shop));
  const ReconciliationStatus first = reconcile_restored_shop(shop);
  shop.bank.faults_one_in = 0;
  if (first.restore_pending) shop.count("reconciliation repeated");
  if (first.restore_pending || first.state != ReconciliationStatus::State::done) {
    const ReconciliationStatus second = reconcile_restored_shop(shop);
    shop.expect(second.state == ReconciliationStatus::State::done && !second.restore_pending,
                "restore", first_difference(shop, second));
  }
  if (!cancels_first) await(shop, repeat_cancellations(shop));
  await(shop, lift_restored_blocks(shop));
  await(shop, look_up_moved_seats(shop));
  await(shop, undo_restored_scans(shop));
}

// Every disk is lost, and one node goes on from a moment of the trading.
void survive_disaster(Shop& shop, std::shared_ptr<MemoryDisk> disk, TimeMs until, TimeMs now) {
  std::set<PaymentId> unreturned;
  for (const auto& [id, sale] : shop.books.sales)
    if (sale.payment && shop.bank.paid_with_card(id) > sale.paid_by_hand)
      unreturned.insert(*sale.payment);
  watch_restored_refunds(shop);
  shop.bank.forget_refusals();
  shop.restored.emplace(shop.seed, std::move(disk), MovingCluster::Tenant{&shop.bank, shop.options},
                        now);
  shop.client.run_what_is_due();
  recover(shop);
  await(shop, forget_lost_sales(shop, until));
  await(shop, theatre::follow_restore(shop, until));
  await(shop, repeat_cash_refunds(shop));
  await(shop, look_up_receipts(shop));
  for (auto& [id, sale] : shop.books.sales) shop.client.start(resume_refunds(shop, sale));
  await_stories(shop);
  if (!has_ended(shop)) catch_up(shop);
  audit(shop, /*is_final=*/true);
  await(shop, compare_restored_tickets(shop));
  await(shop, theatre::compare_purchases(shop));
  judge_office(shop);
  shop.sent_mails.clear();
  await(shop, send_mail(shop));
  expect_mail_for_lost_sales(shop, unreturned);
  expect_mail_for_later_appeals(shop, until);
  if (has_ended(shop)) return;
  Finding left{"restore", first_difference(shop, reconcile_restored_shop(shop))};
  if (!left.what.empty()) await(shop, explain(shop, left));
  shop.expect(left.what.empty(), left.check, "a later reconciliation finds: " + left.what);
  pass(shop, retry_round_ms);
  expect_no_reminders(shop);
  shop.restored->stop_and_verify(shop.cluster.findings);
}

// The judge's books do not tell test money from real money, so they are not compared.
void go_live(Shop& shop) {
  shop.bank.current_mode = PaymentMode::live;
  restart_all_nodes(shop);
  for (Person& person : shop.people) shop.client.start(unblock(shop, person));
  await_stories(shop);
  // A payout account belongs to one mode.
  for (const Person& person : shop.people)
    if (person.is_active) shop.client.start(sign_up(shop, person));
  await_stories(shop);
  await(shop, compare_shown_answers(shop));
  await(shop, try_test_tickets(shop));
  await(shop, try_real_ticket(shop));
}

Outcome play_seed(Seed seed, SettingsChange change) {
  Shop shop{seed};
  if (change == SettingsChange::live_key) shop.bank.current_mode = PaymentMode::test;
  watch_payouts(shop);
  shop.client.run_what_is_due();
  await(shop, sign_everybody_up(shop));
  await(shop, invite_team(shop));
  await(shop, enter_invoice_details(shop));
  await(shop, theatre::open_theatre(shop));
  const TimeMs until =
      shop.now() + shop.dice.between(3'000, trading_ticks * MovingCluster::tick_ms);
  if (!has_ended(shop)) trade(shop, change);
  if (change == SettingsChange::live_key) {
    go_live(shop);
    return {shop.cluster.findings.first(), shop.counts, shop.cluster.trace_hash(), {}};
  }
  close_sales(shop);
  audit(shop, /*is_final=*/false);
  remove_obstacles(shop);
  audit(shop, /*is_final=*/true);
  if (!has_ended(shop)) judge_tickets(shop);

  const auto nodes = nodes_in(shop.cluster.running());
  const auto backup = has_ended(shop) ? nullptr : restore_until(shop.cluster, until);
  if (!has_ended(shop)) shop.cluster.finish();
  if (!has_ended(shop)) survive_disaster(shop, backup, until, shop.now() + 1'000);
  if (shop.cluster.oracle.returns > 0) shop.count("shard moved back");
  Outcome outcome{shop.cluster.findings.first(), shop.counts, shop.cluster.trace_hash(), {}};
  for (const NodeNumber node : nodes) outcome.disks.push_back(shop.cluster.at(node).disk);
  return outcome;
}

}  // namespace

Outcome run_shop(Seed seed, SettingsChange change) {
  Outcome outcome;
  consensus::run_within_raft(usher::testing::built::raft_for_simulations,
                             [&] { outcome = play_seed(seed, change); });
  return outcome;
}

}  // namespace usher::sim::shop
