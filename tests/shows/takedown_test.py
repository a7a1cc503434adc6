"""The operator takes a fraudulent show down: it is cancelled, and its text is no longer public."""
import unittest

from person import SHOW
from program import eventually
from shared_shop import SharedShop

TEXTS = {name: f"Fraud {name}" for name in ("title", "venue", "address", "description",
                                            "organizer")}


class Takedown(SharedShop):
    sends_mail = True

    def setUp(self):
        super().setUp()
        self.show = self.seller.publish(**TEXTS)

    def tearDown(self):
        self.take_down()  # the next test reads the same public lists

    def take_down(self, **more):
        return self.operator.tries("DELETE", f"admin/shows/{self.show}", reason="reported", **more)

    def assert_hidden(self, tickets):
        for path in ("", "/seats", "/plan", "/availability", "/calendar.ics", "/queue",
                     "/waiting-list"):
            self.assertEqual(self.ben.tries("GET", f"shows/{self.show}{path}"), "404 not_found",
                             path)
        paths = ["shows", "shows?q=fraud", "tickets", "tickets?q=fraud"]
        paths += [f"tickets/{each['id']}{path}" for each in tickets for path in ("", "/history")]
        for path in paths:
            self.assertNotIn("Fraud", self.visitor.call("GET", path).text, path)
        self.assertNotIn("Fraud", self.visitor.call("GET", "events?after=0&limit=1000").text)

    def test_no_public_route_shows_any_text_that_the_show_had_also_after_a_restart(self):
        tickets = self.ann.book(self.show, 3)
        self.ann.resell(tickets[0])
        self.seller.refund(tickets[1])
        self.seller.does("PUT", f"shows/{self.show}", title="Fraud again")
        self.assertEqual(self.take_down(), "204")
        self.assert_hidden(tickets)
        self.restart()
        self.assert_hidden(tickets)

    def test_a_show_that_was_cancelled_before_is_hidden_too(self):
        tickets = self.ann.book(self.show)
        self.seller.does("POST", f"shows/{self.show}/cancel")
        eventually("the refund", lambda: self.ann.refunded(tickets[0]) == 20)
        self.assertEqual(self.take_down(), "204")
        self.assert_hidden(tickets)
        self.assertEqual(self.ann.refunded(tickets[0]), 20)

    def test_buyers_are_refunded_and_told_by_the_title_that_they_know(self):
        kept, resold = self.ann.book(self.show, 2)
        self.ann.resell(resold)
        bought, order = self.ben.buy(resold["id"]), self.ben.hold(self.show)
        self.take_down()
        eventually("all money to go back",
                   lambda: (self.ann.refunded(kept), self.ben.refunded(bought)) == (40, 10))
        self.assertEqual(self.ben.why_cancelled(order), "show_cancelled")
        self.assertEqual(self.seller.scan(kept), "410 ticket_void")
        mail = self.only_mail(self.ann, "Cancelled")
        self.assertEqual(mail.subject, "Cancelled: Fraud title, Sun 14 Jun 2037, 19:30")
        self.assertTrue(mail.text.rstrip().endswith("/orders"), "the show has no page any more")
        self.assertEqual(self.mails(self.ann, "Changed"), [])

    def test_the_seller_sees_what_happened_and_cannot_undo_it(self):
        self.take_down()
        show = self.seller.does("GET", f"shows/{self.show}")
        self.assertEqual((show["title"], show["status"], show["takenDown"]),
                         ("Removed by the operator", "cancelled", True))
        self.assertNotIn("Fraud", str(show))
        self.assertEqual([self.seller.tries("PUT", f"shows/{self.show}", **SHOW),
                          self.seller.tries("POST", f"shows/{self.show}/publish")],
                         ["400 invalid_show"] * 2)

    def test_it_needs_the_operator_and_a_reason_and_is_recorded_once(self):
        path = f"admin/shows/{self.show}"
        for person in (self.seller, self.visitor):
            self.assertEqual(person.tries("DELETE", path, reason="x"), "401 not_authorized")
        self.assertEqual(self.operator.call("DELETE", path).status, 400)
        self.assertEqual(self.operator.tries("DELETE", f"admin/shows/{'0' * 24}", reason="x"),
                         "404 not_found")
        self.assertEqual(self.visitor.does("GET", f"shows/{self.show}")["status"], "on_sale")
        self.assertEqual([self.take_down(key=self.show) for _ in range(2)], ["204"] * 2)
        self.assertEqual(self.audit_of(self.show), [("take_down_show", "reported")])


if __name__ == "__main__":
    unittest.main()
