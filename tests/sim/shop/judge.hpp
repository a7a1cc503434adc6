// The checks. Each compares the shop, or the bank, with the judge's books.
#pragma once

#include "tests/sim/shop/shop.hpp"

namespace usher::sim::shop {

// ---- judge_tickets.cpp
// Waits until every ticket of the first sale is with its holder, and clearing has ended.
Story compare_holders(Shop& shop, Sale& first);
Story try_every_code(Shop& shop);
Story compare_orders(Shop& shop);
Story compare_availability(Shop& shop);
Story compare_stranded_tickets(Shop& shop);
void compare_mail(Shop& shop);
void expect_no_reminders(Shop& shop);

// ---- judge_door.cpp
Story compare_shown_answers(Shop& shop);
// Admits every unused ticket of a show, and leaves the books as they are.
Story try_entry_times(Shop& shop);
// In a live shop that has sold all its tickets for test money.
Story try_test_tickets(Shop& shop);
Story try_real_ticket(Shop& shop);

// ---- judge_money.cpp; each reports its first difference, because the shop may still be at work
// The ledger's totals and lists, which must be right even while debts and disputes are open.
Story compare_ledger(Shop& shop, Finding& difference);
// What every party has at the bank, once all debts can be paid.
void compare_parties(Shop& shop, Finding& difference);
Story find_unsettled_orders(Shop& shop, Finding& difference);
// Adds the orders whose money the shop and the bank do not have at rest.
Story explain(Shop& shop, Finding& difference);

// ---- judge_restore.cpp
// Takes out of the books what a restore to that time has lost for good.
Story forget_lost_sales(Shop& shop, TimeMs until);
void watch_restored_refunds(Shop& shop);
Story compare_restored_tickets(Shop& shop);
// `unreturned` are the charges that had not gone back in full before the restore.
void expect_mail_for_lost_sales(Shop& shop, const std::set<PaymentId>& unreturned);
void expect_mail_for_later_appeals(Shop& shop, TimeMs until);

// ---- judge_payouts.cpp
// Checks every refund and transfer at the moment when its money moves.
void watch_payouts(Shop& shop);

}  // namespace usher::sim::shop
