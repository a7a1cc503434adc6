"""Proceeds are held until they are due, and a payee's debts are collected before any transfer."""
import re
import unittest

from ledger_shop import HELD, LedgerShop
from shared_shop import together

PAST = "2020-01-01T20:00"


class Holding(LedgerShop):
    settings, sends_mail = HELD, True

    def transfers(self, payee):
        return [(each["amount"], each["reversed"])
                for each in payee.does("GET", "seller/balance")["transfers"]]

    def release_of(self, ticket):
        return self.sale(ticket)["payout"]["releaseAt"]

    def test_proceeds_are_held_until_three_days_after_the_show(self):
        ticket, _ = self.book(self.ann, 2)
        self.run_payouts()
        self.assertEqual(self.balance(self.seller), {"held": 190})
        [row] = self.listed("held", ticket)
        self.assertEqual([row["held"], row["payeeId"], row["releaseAt"], row["nearsLimit"]],
                         [190, self.seller.id, "2037-06-17T17:00:00.000Z", False])

    def test_a_moved_show_moves_the_release_of_sales_and_resales(self):
        [first] = self.book(self.ann)
        second = self.resell(first, self.ann, self.ben, 60)
        self.seller.does("PUT", f"shows/{self.show}", startsAt="2037-07-14T19:30")
        self.settles_at(lambda: [self.release_of(first), self.release_of(second)],
                        ["2037-07-17T17:00:00.000Z"] * 2)

    def test_a_seller_cannot_get_the_money_sooner_by_moving_the_show_into_the_past(self):
        [ticket] = self.book(self.ann)
        self.seller.does("PUT", f"shows/{self.show}", startsAt=PAST)
        self.only_mail(self.ann, "Changed")
        self.assertEqual(self.release_of(ticket), "2037-06-17T17:00:00.000Z")

    def test_held_money_refunds_every_buyer_of_a_cancelled_show(self):
        self.book(self.ann, 3)
        self.book(self.ben)
        self.cancel_show()
        self.assert_results(0, 0, 0, 0)
        self.assertEqual([self.balance(self.seller), self.transfers(self.seller)], [{}, []])

    def test_only_the_operator_releases_early_and_the_reason_is_recorded(self):
        [ticket] = self.book(self.ann)
        self.book(self.ben)
        for path in (f"orders/{ticket['orderId']}", f"shows/{self.show}"):
            path = f"admin/{path}/instructions"
            self.assertEqual([self.seller.tries("POST", path, instruction="release", reason="mine"),
                              self.operator.tries("POST", path, instruction="release"),
                              self.operator.tries("POST", path, instruction="keep", reason="no")],
                             ["401 not_authorized", "400 reason_required",
                              "400 invalid_instruction"])
        self.instruct(ticket, "release")
        self.assertEqual(self.balance(self.seller), {"held": 95, "due": 95})
        self.assertEqual(self.audit_of(ticket["orderId"]), [("release_payout", "agreed")])
        self.assertEqual(self.listed("held", ticket), [])

    def test_concurrent_runs_make_one_transfer_for_all_orders(self):
        for buyer in (self.ann, self.ben):
            self.instruct(self.book(buyer)[0], "release")
        self.instruct(self.buy_listing(self.ann), "release")
        together(*[lambda: self.operator.call("POST", "admin/payouts")] * 4)
        self.restart()
        self.run_payouts()
        self.assertEqual([self.balance(self.seller), self.transfers(self.seller)],
                         [{"paid": 285}, [(285, 0)]])

    def test_a_block_freezes_the_payout(self):
        self.book(self.ann)
        self.block(self.seller)
        self.pay_out_show()
        self.unblock(self.seller)
        self.assertEqual(self.balance(self.seller), {"due": 95})
        self.run_payouts()
        self.assertEqual(self.balance(self.seller), {"paid": 95})

    def test_disputed_money_stays_held(self):
        [ticket] = self.book(self.ann, card="createDispute")
        self.book(self.ben)
        self.pay_out_show()
        self.assertEqual(self.balance(self.seller), {"held": 95, "paid": 95})
        self.assertEqual([row["frozen"] for row in self.listed("held", ticket)], [True])

    def test_a_refund_is_taken_from_what_is_due(self):
        ticket, _ = self.book(self.ann, 2)
        self.instruct(ticket, "release")
        self.assertEqual(self.seller.refund(ticket)["status"], "succeeded")
        self.run_payouts()
        self.assertEqual([self.balance(self.seller), self.transfers(self.seller)],
                         [{"paid": 95}, [(95, 0)]])

    def test_a_refund_after_the_payout_reverses_the_transfer_first(self):
        ticket, _ = self.book(self.ann, 2)
        self.pay_out_show()
        self.assertEqual(self.seller.refund(ticket)["status"], "succeeded")
        self.assertEqual(self.transfers(self.seller), [(190, 95)])
        self.assertRegex(self.only_mail(self.seller, "Payout taken back").text,
                         r"(?s)95\.00 USD.*Stripe's transfer is \w+")
        self.assert_results(-100, 0, 95, 5)

    def cancel_after_the_payout(self):
        [ticket] = self.book(self.ann)
        self.pay_out_show()
        self.cancel_show()
        self.settles_at(lambda: self.debts(ticket, "owed", "payeeDebt", "awaitsCover"),
                        [[100, 95, True]])
        self.assertEqual(self.ann.refunded(ticket), 0)
        return ticket

    def test_a_show_that_is_cancelled_after_the_payout_owes_until_the_money_is_back(self):
        ticket = self.cancel_after_the_payout()
        self.restart()
        self.run_payouts()
        self.assert_results(0, 0, 0, 0)
        self.assertEqual([self.transfers(self.seller), self.listed("debts", ticket)],
                         [[(95, 95)], []])

    def test_a_seller_in_debt_cannot_close_the_account_until_that_is_paid(self):
        self.cancel_after_the_payout()
        with self.assertRaisesRegex(AssertionError, "You owe the shop money"):
            self.seller.close_account()
        self.run_payouts()
        self.assert_results(0, 0, 0, 0)
        self.seller.close_account()

    def test_later_proceeds_pay_a_debt_without_a_reversal(self):
        self.cancel_after_the_payout()
        self.instruct(self.buy_listing(self.ben), "release")
        self.run_payouts()
        self.assert_results(0, -100, 95, 5)
        self.assertEqual(self.transfers(self.seller), [(95, 0)])

    def test_the_operator_can_advance_a_refund_and_the_seller_still_owes_it(self):
        ticket = self.cancel_after_the_payout()
        self.instruct(ticket, "pay")
        self.settles_at(lambda: self.debts(ticket, "owed", "advanced"), [[0, 95]])
        self.assertEqual(self.balance(self.seller), {"paid": 95, "debt": 95})
        self.run_payouts()
        self.assertEqual(self.balance(self.seller), {})

    def test_a_chargeback_after_the_payout_is_collected_from_the_seller(self):
        [ticket] = self.book(self.ann, card="laterDispute")
        self.pay_out_show()
        self.charge_back(ticket)
        self.assertEqual(self.balance(self.seller), {"paid": 95, "debt": 95})
        self.run_payouts()
        self.assertEqual([self.balance(self.seller), self.transfers(self.seller)], [{}, [(95, 95)]])

    def test_a_reseller_who_was_paid_gives_back_what_covers_the_chargeback(self):
        [first] = self.book(self.ann, card="laterDispute")
        self.resell(first, self.ann, self.ben, 60)
        self.pay_out_show()
        self.charge_back(first)
        self.assert_results(0, -60, 54.15, 5.85)
        self.run_payouts()
        self.assertEqual([self.balance(self.ann), self.balance(self.seller)], [{}, {"paid": 54.15}])


class WhenDue(LedgerShop):
    settings = HELD | {"payments.payout_delay": "1s", "payments.payout_every": "1s",
                       "payments.holding_limit": "2s"}

    def metric(self, name):
        text = self.node.get("/metrics", self.operator.headers).text
        return float(re.search(rf"(?m)^usher_{name} (\S+)", text)[1])

    def test_the_operator_is_warned_of_disputes_debts_and_the_holding_limit(self):
        [ticket] = self.book(self.ann, card="createDispute")
        self.settles_at(lambda: [row["nearsLimit"] for row in self.listed("held", ticket)], [True])
        self.settles_at(lambda: self.metric("held_near_limit") > 0, True)
        health = {each["name"]: each["status"]
                  for each in self.operator.does("GET", "admin/health")}
        self.assertEqual(health["holding_limit"], "failed")
        self.assertEqual(self.balance(self.seller), {"held": 95})
        self.cancel_show()
        self.settles_at(lambda: self.metric("ledger_owed"), 100)
        self.assertEqual(self.metric("disputes_open"), 1)

    def test_a_standalone_sale_is_paid_out_after_the_delay_also_after_a_crash(self):
        self.buy_listing(self.ann)
        self.book(self.ben)
        self.restart()
        self.settles_at(lambda: self.balance(self.seller), {"held": 95, "paid": 95})

    def test_a_show_is_paid_out_once_it_is_over(self):
        self.show = self.seller.publish(price=100, startsAt=PAST, saleClosesAt="2037-06-14T19:30")
        [first] = self.book(self.ann)
        self.resell(first, self.ann, self.ben, 60)
        self.settles_at(lambda: [self.balance(self.seller), self.balance(self.ann)],
                        [{"paid": 95}, {"paid": 57}])


if __name__ == "__main__":
    unittest.main()
