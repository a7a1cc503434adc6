"""When a show changes, whoever holds its tickets is told once, with a new PDF."""
import unittest

from mail_server import codes_in, text_in
from person import floor
from program import eventually
from shared_shop import SharedShop

NEXT_DAY = "2037-06-15T19:30"


class Changes(SharedShop):
    sends_mail = True

    def setUp(self):
        super().setUp()
        self.show = self.seller.publish()

    def edit(self, **fields):
        self.seller.does("PUT", f"shows/{self.show}", **fields)

    def test_a_move_names_both_dates_and_keeps_the_codes(self):
        tickets = self.ann.book(self.show, 2)
        self.edit(startsAt=NEXT_DAY)
        mail = self.only_mail(self.ann, "Changed")
        self.assertEqual(mail.subject, "Changed: Gala, Mon 15 Jun 2037, 19:30, Town Hall")
        self.assertRegex(mail.text, r"(?s)Now:.*Mon 15 Jun 2037, 19:30 \(Asia/Kolkata\)"
                                    r".*Before.*Sun 14 Jun 2037, 19:30")
        self.assertEqual(codes_in(mail.pdf), [each["code"] for each in tickets])
        self.assertEqual(text_in(mail.pdf).count("15 Jun 2037, 19:30"), 2)
        self.assertNotIn("14 Jun", text_in(mail.pdf))
        self.assertEqual(self.seller.scan(tickets[0]), "201")

    def test_each_fact_on_the_ticket_is_worth_a_mail(self):
        self.ann.book(self.show)
        changes = [("title", "Ball", "Ball"), ("venue", "Arena", "Arena"),
                   ("address", "1 High Street", "1 High Street"),
                   ("doorsAt", "2037-06-14T18:15", "18:15"),
                   ("endsAt", "2037-06-14T23:45", "23:45"),
                   ("timeZone", "Europe/Berlin", "Europe/Berlin")]
        for count, (field, value, shown) in enumerate(changes, 1):
            self.edit(**{field: value})
            eventually(f"a mail about {field}",
                       lambda: len(self.received(self.ann, "Changed")) == count)
            mail = self.received(self.ann, "Changed")[-1]
            self.assertIn(shown, mail.text)
            self.assertIn(shown, text_in(mail.pdf))

    def test_other_edits_and_repeats_send_nothing(self):
        self.ann.book(self.show)
        self.edit(startsAt=NEXT_DAY, key="move")
        self.only_mail(self.ann, "Changed")
        self.edit(startsAt=NEXT_DAY, key="move")
        self.edit(**self.seller.does("GET", f"shows/{self.show}"))
        self.edit(description="With an interval", categories=floor(60, 25), limitPerBuyer=4,
                  resaleCapPercent=80, saleClosesAt="2037-06-01T12:00")
        for step in ("stop", "publish"):
            self.seller.does("POST", f"shows/{self.show}/{step}")
        self.ben.book(self.show)  # too late to need the news
        self.assertEqual([len(self.mails(each, "Changed")) for each in (self.ann, self.ben)],
                         [1, 0])

    def test_only_current_holders_are_told_and_each_gets_only_their_own_codes(self):
        friend, giver, reseller, refunded, gone = (self.person() for _ in range(5))
        kept, given = self.ann.book(self.show, 2)
        gift = self.ann.transfer(given, friend)
        other_gift = giver.transfer(giver.book(self.show)[0], recipient := self.person())
        [resold] = reseller.book(self.show)
        reseller.resell(resold)
        bought = self.ben.buy(resold["id"])
        self.seller.refund(refunded.book(self.show)[0])
        gone.cancel(gone.hold(self.show))
        self.edit(startsAt=NEXT_DAY)
        for holder, ticket in [(self.ann, kept), (friend, gift), (recipient, other_gift),
                               (self.ben, bought)]:
            self.assertEqual(codes_in(self.only_mail(holder, "Changed").pdf), [ticket["code"]])
        for person in (giver, reseller, refunded, gone, self.seller):
            self.assertEqual(self.mails(person, "Changed"), [])

    def test_a_buyer_who_has_not_paid_yet_is_told_without_a_pdf(self):
        [ticket] = self.ann.book(self.show)
        self.ann.resell(ticket)
        buyers = [self.ben, self.person()]
        order = buyers[0].hold(self.show)
        buyers[1].reserve(ticket["id"])
        self.edit(startsAt=NEXT_DAY)
        self.assertEqual([self.only_mail(each, "Changed").pdf for each in buyers], [b"", b""])
        self.assertEqual(codes_in(self.only_mail(self.ann, "Changed").pdf), [ticket["code"]])
        self.ben.pay(order)
        self.assertIn("15 Jun 2037", text_in(self.only_mail(self.ben, "Your ticket").pdf))

    def test_a_crash_neither_loses_nor_repeats_the_mail(self):
        self.ann.book(self.show)
        self.mails(self.ann, "")
        self.restart({"mail.starttls": "always"})
        self.edit(startsAt=NEXT_DAY)  # this node queues mail, but the server offers it no TLS
        self.restart()
        self.only_mail(self.ann, "Changed")
        self.restart()
        self.ben.book(self.show)
        self.assertEqual(len(self.mails(self.ann, "Changed")), 1)

    def test_a_closed_account_does_not_hold_up_the_others(self):
        for person in (self.ann, self.ben):
            person.book(self.show)
        self.ann.close_account()
        self.edit(startsAt=NEXT_DAY)
        self.only_mail(self.ben, "Changed")
        self.assertEqual(self.mails(self.ann, "Changed"), [])

    def test_a_new_title_reaches_tickets_resales_and_the_door(self):
        kept, offered = self.ann.book(self.show, 2)
        self.ann.resell(offered)
        self.edit(title="Masquerade")
        eventually("the search", lambda: [each["id"] for each in self.visitor.does(
            "GET", "tickets?q=masquerade")] == [offered["id"]])
        self.assertEqual(self.ann.does("GET", f"tickets/{kept['id']}")["title"], "Masquerade")
        self.assertEqual(self.ben.reserve(offered["id"])["ticket"]["title"], "Masquerade")
        admitted = self.seller.does("POST", "check-ins", code=kept["code"], late=True)
        self.assertEqual(admitted["title"], "Masquerade")

    def test_a_cancellation_after_a_move_names_the_new_date(self):
        self.ann.transfer(self.ann.book(self.show, 2)[0], self.ben)
        self.edit(startsAt=NEXT_DAY)
        self.seller.does("POST", f"shows/{self.show}/cancel")
        for person in (self.ann, self.ben):
            self.assertEqual(self.only_mail(person, "Cancelled").subject,
                             "Cancelled: Gala, Mon 15 Jun 2037, 19:30, Town Hall")
        self.assertEqual(self.mails(self.ben, "Ticket no longer valid"), [])


if __name__ == "__main__":
    unittest.main()
