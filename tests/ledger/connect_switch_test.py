"""Money that is due stays listed and is paid, whenever Connect is switched on or off."""
import unittest

from ledger_shop import HELD, LedgerShop

OFF = {"payments.connect": "false", "payments.platform_fee_basis_points": "0"}


class Switching(LedgerShop):
    settings = HELD

    def setUp(self):
        self.people = []
        self.restart()
        super().setUp()

    def held(self, ticket):
        return [(row["payeeId"], row["held"]) for row in self.listed("held", ticket)]

    def assert_paid_out(self, ticket, payee, amount):
        self.settles_at(lambda: self.held(ticket), [(payee.id, amount)])
        before = self.balance(payee).get("paid", 0)
        self.instruct(ticket, "release")
        self.run_payouts()
        self.assertEqual(self.balance(payee)["paid"], before + amount)

    def test_an_earlier_offer_pays_its_reseller(self):
        tickets = [self.book(self.ann)[0], self.buy_listing(self.ann), self.book(self.ann)[0]]
        for ticket in tickets:
            self.ann.resell(ticket, 100)
        reserved_before = self.ben.reserve(tickets[2]["id"])
        self.restart(OFF)
        for order in [*(self.ben.reserve(each["id"]) for each in tickets[:2]), reserved_before]:
            self.assert_paid_out(self.pay(self.ben, order)[0], self.ann, 100)
        self.assertEqual(self.balance(self.seller), {"held": 285})

    def test_the_refund_of_such_a_resale_takes_back_its_proceeds(self):
        [first] = self.book(self.ann)
        self.ann.resell(first, 60)
        self.restart(OFF)
        [second] = self.pay(self.ben, self.ben.reserve(first["id"]))
        self.assertEqual(self.balance(self.ann), {"held": 60})
        self.operator.refund(second)
        self.settles_at(lambda: self.balance(self.ann), {})
        self.assert_holder(first, self.ann)

    def test_a_later_resale_replaces_the_proceeds_that_refund_its_reseller(self):
        [first] = self.book(self.ann)
        self.restart(OFF)
        second = self.resell(first, self.ann, self.ben, 100)
        self.settles_at(lambda: self.ann.refunded(first), 100)
        third = self.resell(second, self.ben, self.ann, 100)
        self.settles_at(lambda: self.balance(self.seller), {"held": 100})
        self.assert_paid_out(third, self.seller, 100)

    def test_a_resellers_proceeds_never_refund_the_next_reseller(self):
        [first] = self.book(self.ann)
        second = self.resell(first, self.ann, self.ben, 60)
        self.restart(OFF)
        self.assertEqual(self.ben.tries("POST", f"tickets/{second['id']}/resale", price=60),
                         "400 ticket_withdrawn")
        self.assert_paid_out(second, self.ann, 57)

    def test_an_offer_from_before_connect_refunds_its_reseller_and_pays_the_seller(self):
        self.restart(OFF)
        [first] = self.book(self.ann)
        self.assertEqual(self.held(first), [])
        self.ann.resell(first, 100)
        self.restart()
        [second] = self.pay(self.ben, self.ben.reserve(first["id"]))
        self.settles_at(lambda: self.ann.refunded(first), 100)
        self.assert_paid_out(second, self.seller, 95)


if __name__ == "__main__":
    unittest.main()
