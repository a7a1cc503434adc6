"""What a cluster cannot mail below version 13, it mails once when the version has risen."""
import unittest

from mail_server import codes_in
from pinned_shop import PinnedShop
from program import eventually

LATE = "This notice is about something that happened earlier."
VOID = "Ticket no longer valid"


class NoticeCase(PinnedShop):
    def edit(self, **fields):
        self.seller.does("PUT", f"shows/{self.show}", **fields)

    def late_mail(self, person, subject):
        text = self.only_mail(person, subject).text
        self.assertIn(LATE, text)
        return text


class Money(NoticeCase):
    def test_chargebacks_returned_refunds_and_undone_resales_are_told_however_old(self):
        lost = self.buy_listing(self.ann, "laterDispute")
        self.charge_back(lost)
        owed, repaid = (self.buy_listing(buyer, "refundFail") for buyer in (self.ann, self.ben))
        for ticket in (owed, repaid):
            self.seller.refund(ticket)
            self.settles_at(lambda t=ticket: self.sale(t)["refunds"][0]["status"], "failed")
        self.operator.refund(repaid)
        self.settles_at(lambda: self.ben.refunded(repaid), 100)
        resold = self.resell(self.book(self.ann)[0], self.ann, self.ben, 60)
        undone, _ = (self.resell(self.buy_listing(self.ben), self.ben, self.ann, 60)
                     for _ in range(2))
        self.operator.refund(undone)
        self.cancel_show()
        self.settles_at(lambda: self.ben.refunded(resold), 60)

        self.let_days_pass(200)
        for _ in range(2):
            self.upgrade()
            self.assertIn(lost["orderId"], self.late_mail(self.seller, "Payment charged back"))
            self.assertIn("no longer valid", self.late_mail(self.ann, "Your payment was charged"))
            self.assertIn("57.00", self.late_mail(self.ben, "Payout taken back"))
            self.assertIn("Unless the shop has paid you in another way",
                          self.late_mail(self.ann, "Your refund is delayed"))
            self.assertIn("The show is cancelled", self.late_mail(self.ann, "Resale undone"))
            self.assertNotIn("cancelled", self.late_mail(self.ben, "Resale undone"))
            self.assertEqual(self.mails(self.ben, "Your refund is delayed"), [])


class Tickets(NoticeCase):
    def give_away(self, ticket):
        recipient = self.person()
        self.ann.transfer(ticket, recipient)
        return recipient

    def test_the_last_holder_is_told_even_if_the_ticket_was_sold_again(self):
        voided, kept = self.book(self.ann, 2)
        relisted, lost = self.buy_listing(self.ann), self.buy_listing(self.ann, "laterDispute")
        self.show = self.seller.publish(price=0)
        [free] = self.ann.book(self.show)
        self.show = self.seller.publish(price=100)
        [past] = self.book(self.ann)
        told = [self.ben, *map(self.give_away, (relisted, lost, free))]
        passer, keeper, too_late = map(self.give_away, (voided, kept, past))
        passer.transfer(voided, self.ben)
        for ticket in (voided, free, past):
            self.seller.refund(ticket)
        self.edit(startsAt="2020-01-01T19:30")
        self.charge_back(lost)
        self.seller.does("POST", f"orders/{relisted['orderId']}/refunds", relist=True)
        eventually("the listing", lambda: self.visitor.sees_for_sale(relisted["id"]))
        self.ann.transfer(self.ann.buy(relisted["id"]), keeper)

        self.upgrade()
        for person in told:
            self.late_mail(person, VOID)
        for person in (self.ann, passer, keeper, too_late):
            self.assertEqual(self.mails(person, VOID), [])


class Offers(NoticeCase):
    def test_a_reseller_is_told_of_a_withdrawn_offer_unless_there_is_a_new_one(self):
        for reseller in (self.ann, self.ben):
            ticket = self.buy_listing(reseller)
            reseller.resell(ticket, 90)
            self.seller.does("PUT", f"tickets/{ticket['id']}/resale-cap", price=50)
        self.ben.resell(ticket, 50)
        capped = self.person()
        [seat] = self.book(capped)
        capped.resell(seat, 90)
        self.edit(resaleCapPercent=50)

        self.upgrade()
        self.late_mail(self.ann, "Resale ended")
        self.only_mail(capped, "Resale ended")
        self.assertEqual(capped.pass_of(seat)["status"], "valid")
        self.assertEqual(self.mails(self.ben, "Resale ended") + self.mails(capped, "Changed"), [])


class Edits(NoticeCase):
    def test_an_edit_reaches_the_tickets_and_those_who_bought_before_it(self):
        later, twice, untouched = (self.person() for _ in range(3))
        own, given = self.book(self.ann, 2)
        given = self.ann.transfer(given, self.ben)
        self.edit(title="Ball", startsAt="2037-06-15T19:30")
        self.book(later)
        self.show = self.seller.publish()
        self.book(twice)
        self.edit(startsAt="2037-06-16T19:30")
        self.edit(venue="Arena")
        self.show = self.seller.publish()
        self.book(untouched)
        self.edit(description="With an interval")
        version = self.visitor.does("GET", f"shows/{self.show}")["version"]

        for _ in range(2):
            self.upgrade()
            for holder, ticket in ((self.ann, own), (self.ben, given)):
                mail = self.only_mail(holder, "Changed: Ball, Mon 15 Jun 2037")
                self.assertRegex(mail.text, r"Before the latest change:\s+Gala\s+When: Sun 14 Jun")
                self.assertEqual(codes_in(mail.pdf), [ticket["code"]])
                self.assertEqual(holder.does("GET", f"tickets/{ticket['id']}")["title"], "Ball")
            mail = self.only_mail(twice, "Changed: Gala, Tue 16 Jun 2037, 19:30, Arena")
            self.assertNotIn("Before", mail.text)  # which would hide that the date has moved
            self.assertEqual(self.mails(later, "Changed") + self.mails(untouched, "Changed"), [])
        self.assertEqual(self.visitor.does("GET", f"shows/{self.show}")["version"], version)


class UnpaidHolds(NoticeCase):
    def test_an_edit_and_a_takedown_reach_buyers_who_have_not_paid(self):
        order = self.ann.hold(self.show)
        self.edit(title="Ball", startsAt="2037-06-15T19:30")
        taken, left, later = (self.seller.does("POST", "tickets", title="Concert", price=100)["id"]
                              for _ in range(3))
        ended = self.ben.reserve(taken)
        self.ann.does("DELETE", f"orders/{self.ann.reserve(left)['id']}")
        for listing in (taken, left):
            self.operator.does("DELETE", f"admin/tickets/{listing}", reason="fraud")
        self.upgrade()
        told_at_once = self.person()
        told_at_once.reserve(later)
        self.operator.does("DELETE", f"admin/tickets/{later}", reason="fraud")
        # A mail that is being sent when the node is killed is sent again.
        self.only_mail(self.ann, "Changed: Ball")
        for person in (self.ben, told_at_once):
            self.only_mail(person, "Reservation cancelled")

        self.upgrade()
        self.assertIn(f"/orders/{order['id']}",
                      self.only_mail(self.ann, "Changed: Ball, Mon 15 Jun 2037").text)
        self.assertEqual(self.ann.does("GET", f"tickets/{order['ticket']['id']}")["title"], "Ball")
        self.assertIn(ended["id"], self.late_mail(self.ben, "Reservation cancelled"))
        self.assertNotIn(LATE, self.only_mail(told_at_once, "Reservation cancelled").text)
        self.assertEqual(self.mails(self.ann, "Reservation cancelled"), [])


class Stops(NoticeCase):
    def test_a_stopped_sale_suspends_its_resale_offers_once(self):
        [seat] = self.book(self.ann)
        self.ann.resell(seat, 90)
        self.seller.does("POST", f"shows/{self.show}/stop")
        version = self.visitor.does("GET", f"shows/{self.show}")["version"]
        for _ in range(2):
            self.upgrade()
            self.settles_at(lambda: self.ann.does("GET", f"tickets/{seat['id']}")["status"],
                            "suspended")
            self.assertEqual(self.visitor.does("GET", f"shows/{self.show}")["version"], version + 1)
        self.assertEqual(self.mails(self.ann, "Changed"), [])


class Outage(NoticeCase):
    def test_mail_does_not_expire_while_it_could_not_be_listed_as_failed(self):
        self.mail_server.refusals = ["451 try again"] * 1_000
        self.book(self.ann)
        self.let_days_pass(6)
        self.restart()
        self.mail_server.refusals = []
        self.only_mail(self.ann, "Your ticket")


if __name__ == "__main__":
    unittest.main()
