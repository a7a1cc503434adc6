"""Converting an old shop updates its tickets and tells those concerned, once."""
import unittest

from mail_server import codes_in
from old_shop import OldShop
from person import places

LATE = "This notice is about something that happened earlier."


class Reversals(OldShop):
    name = "reversals"
    days_later = 200

    def late_mail(self, person, subject):
        text = self.only_mail(person, subject).text
        self.assertIn(LATE, text)
        return text

    def test_chargebacks_returned_refunds_and_undone_resales_are_told_however_old(self):
        for _ in self.before_and_after_a_restart():
            self.assertIn(self.facts["lost"]["orderId"],
                          self.late_mail(self.seller, "Payment charged back"))
            self.assertIn("no longer valid", self.late_mail(self.ann, "Your payment was charged"))
            self.assertIn("57.00", self.late_mail(self.ben, "Payout taken back"))
            self.assertIn("Unless the shop has paid you in another way",
                          self.late_mail(self.ann, "Your refund is delayed"))
            self.assertIn("The show is cancelled", self.late_mail(self.ann, "Resale undone"))
            self.assertNotIn("cancelled", self.late_mail(self.ben, "Resale undone"))
            self.assertEqual(self.mails(self.ben, "Your refund is delayed"), [])


class Edits(OldShop):
    name = "edits"

    def assert_retitled(self, holder, ticket):
        self.assertEqual(holder.does("GET", f"tickets/{ticket['id']}")["title"], "Ball")

    def test_an_edit_reaches_the_tickets_and_those_who_ordered_before_it(self):
        later, twice, untouched, unpaid = map(self.named.get,
                                              ("later", "twice", "untouched", "unpaid"))
        for _ in self.before_and_after_a_restart():
            for holder, ticket in ((self.ann, self.facts["own"]), (self.ben, self.facts["given"])):
                mail = self.only_mail(holder, "Changed: Ball, Mon 15 Jun 2037")
                self.assertRegex(mail.text, r"Before the latest change:\s+Gala\s+When: Sun 14 Jun")
                self.assertEqual(codes_in(mail.pdf), [ticket["code"]])
                self.assert_retitled(holder, ticket)
            self.assertIn(f"/orders/{self.facts['unpaid']['id']}",
                          self.only_mail(unpaid, "Changed: Ball, Mon 15 Jun 2037").text)
            self.assert_retitled(unpaid, self.facts["unpaid"]["ticket"])
            mail = self.only_mail(twice, "Changed: Gala, Tue 16 Jun 2037, 19:30, Arena")
            self.assertNotIn("Before", mail.text)  # which would hide that the date has moved
            self.assertEqual(self.mails(later, "Changed") + self.mails(untouched, "Changed"), [])
        self.assertEqual(self.visitor.does("GET", f"shows/{self.show}")["version"],
                         self.facts["version"])


class Offers(OldShop):
    name = "offers"

    def test_a_lower_cap_ends_a_resale_offer_and_a_stopped_sale_suspends_one(self):
        stopped = f"tickets/{self.facts['stopped']['id']}"
        for _ in self.before_and_after_a_restart():
            self.only_mail(self.ben, "Resale ended")
            self.assertEqual(self.ben.pass_of(self.facts["capped"])["status"], "valid")
            self.settles_at(lambda: self.ann.does("GET", stopped)["status"], "suspended")
            self.assertEqual(self.visitor.does("GET", f"shows/{self.show}")["version"],
                             self.facts["version"] + 1)
        self.assertEqual(self.mails(self.ann, "Changed") + self.mails(self.ben, "Changed"), [])


class BeforeBaskets(OldShop):
    name = "before_baskets"

    def pay_together(self, *orders):
        self.ann.does("POST", "baskets", orders=[{"id": order} for order in orders],
                      paymentMethod="pm_card_visa")

    def test_old_orders_are_exchanged_and_paid_in_a_basket(self):
        self.seller.does("PUT", f"shows/{self.show}", exchangeHoursBefore=24)
        self.pay_together(*self.facts["unpaid"])
        paid = self.facts["paid"]
        order = self.ann.does("POST", "orders", **places(self.facts["dearer"]),
                              exchange={"orderId": paid["orderId"], "ticketIds": [paid["id"]]})
        self.pay_together(order["id"])
        self.settles_at(self.money_of_buyers, {"charges": 36_000})

    def money_of_buyers(self):
        names = ("charges", "refunds", "owed", "basket_payments", "basket_refunds")
        return {each["account"]: each["amountMinor"] for each in self.books()["accounts"]
                if each["account"] in names and each["amountMinor"]}


if __name__ == "__main__":
    unittest.main()
