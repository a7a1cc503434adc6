"""A cluster pinned to a version serves what it served before, and the rest once it has risen."""
import os
import unittest
from pathlib import Path

from drawing import hall, row
from person import SHOW, floor, outcome, places
from program import cluster_settings, eventually
from shared_shop import SharedShop


@unittest.skipUnless(Path(os.environ["USHER_BIN"]).with_name("libusher_raft.so").exists(),
                     "built without Raft")
class PinnedVersion(SharedShop):
    sends_mail = True

    @classmethod
    def setUpClass(cls):
        cls.settings = cluster_settings(1)[0] | {"cluster.version_max": "12",
                                                 "orders.unpaid_places_max": "4"}
        super().setUpClass()

    def released_requests_work(self):
        show = self.seller.publish(capacity=4, limitPerBuyer=4)
        given, resold, withdrawn, refunded = self.ann.book(show, 4)
        self.assertEqual(self.seller.scan(self.ann.transfer(given, self.ben)), "201")
        for ticket in (resold, withdrawn):
            self.ann.resell(ticket)
        self.assertEqual(self.seller.scan(self.ben.buy(resold["id"])), "201")
        self.assertEqual(self.ann.tries("DELETE", f"tickets/{withdrawn['id']}/resale"), "200")
        self.ben.wait_for(show)
        self.seller.refund(refunded)
        self.only_mail(self.ben, "Offer from the waiting list")
        read = self.seller.does("GET", f"shows/{show}")
        self.seller.does("PUT", f"shows/{show}", **read | {"startsAt": "2037-06-15T19:30"})
        for step in ("stop", "publish", "cancel"):
            self.seller.does("POST", f"shows/{show}/{step}")
        eventually("all money to go back", lambda: self.ann.refunded(given) == 80)

        listing = self.seller.sell()
        order = self.ann.reserve(listing)
        self.operator.does("DELETE", f"admin/tickets/{listing}", reason="reported")
        self.assertEqual(self.ann.does("GET", f"orders/{order['id']}")["status"], "cancelled")
        self.block(self.ben)
        self.unblock(self.ben)
        self.person().close_account()
        self.assertEqual(self.mails(self.person(name="unknown", confirmed=False), ""), [])
        self.assertEqual(self.operator.does("GET", "admin/mail/failed"), [])

    def refunds_wait_for_resales(self):
        offered, reserved = self.ann.book(self.seller.publish(), 2)
        for ticket in (offered, reserved):
            self.ann.resell(ticket)
        order = self.ben.reserve(reserved["id"])
        refunds = f"orders/{offered['orderId']}/refunds"
        self.assertEqual(self.seller.tries("POST", refunds), "409 resale_in_progress")
        self.assertEqual(self.ben.does("GET", f"tickets/{offered['id']}")["status"], "on_resale")
        self.seller.refund(offered)
        self.assertEqual(self.ann.refunded(offered), 20)
        self.ben.does("DELETE", f"orders/{order['id']}")
        eventually("the other refund", lambda: self.seller.tries("POST", refunds) == "201")
        self.assertEqual(self.ann.refunded(offered), 40)

    def disputed_ticket(self, card):
        order = self.ann.reserve(self.seller.sell())["id"]
        self.ann.does("POST", "payments", orderId=order, paymentMethod=f"pm_card_{card}")
        self.assertTrue(self.seller.does("POST", f"orders/{order}/payment/sync")["disputes"])
        return self.ann.does("GET", f"orders/{order}/tickets")[0]

    def test_new_requests_are_refused_until_the_version_has_risen(self):
        self.refunds_wait_for_resales()
        self.released_requests_work()
        lost = self.disputed_ticket("lostDispute")
        disputed = self.disputed_ticket("createDispute")
        self.assertEqual(self.ann.tries("POST", f"tickets/{disputed['id']}/resale", price=1),
                         "400 payment_disputed")

        show, free, fraud = (self.seller.publish(price=price) for price in (20, 0, 20))
        [ticket], [gift] = self.ann.book(show), self.ann.book(free)
        self.ann.resell(ticket)
        self.ben.reserve(ticket["id"])
        hoarder = self.person()
        orders = [hoarder.hold(show, 5) for _ in range(2)]  # the limit does not apply yet
        requests = [
            (self.seller, "POST", "shows", SHOW | {"endsAt": "2037-06-14T23:00"}, "201"),
            (self.seller, "POST", "organisations", {"name": "Theatre"}, "201"),
            (self.seller, "POST", "productions", {"title": "A", "venue": "B", "timeZone": "UTC",
                                                  "dates": [SHOW["startsAt"]]}, "201"),
            (self.seller, "PUT", f"shows/{show}", {"address": "1 Park Street"}, "200"),
            (self.seller, "GET", f"shows/{show}/holds", {}, "200"),
            (self.seller, "DELETE", f"orders/{orders[0]['id']}/hold", {}, "204"),
            (self.operator, "DELETE", f"orders/{orders[1]['id']}/hold", {"reason": "x"}, "204"),
            (self.operator, "DELETE", f"admin/shows/{fraud}", {"reason": "x"}, "204"),
            (self.ann, "POST", f"orders/{gift['orderId']}/refunds", {}, "201")]
        for number, (person, method, path, body, _) in enumerate(requests):
            with self.subTest(f"{method} {path}"):
                answer = person.call(method, path, key=f"request{number}", **body)
                self.assertEqual(answer.status, 503)
                self.assertRegex(answer.json["errors"][0]["message"], "upgrade")
        withdrawal = f"tickets/{ticket['id']}/resale"
        self.assertEqual(self.ann.tries("DELETE", withdrawal), "409 resale_in_progress")
        self.assertEqual([hoarder.why_cancelled(order) for order in orders], [None, None])
        self.assertEqual(self.audit_of(fraud), [])

        self.restart({"cluster.version_max": "0"})
        eventually("the version to rise",
                   lambda: self.seller.call("GET", f"shows/{show}/holds").status == 200)
        for number, (person, method, path, body, expected) in enumerate(requests):
            with self.subTest(f"{method} {path}"):
                self.assertEqual(outcome(person.call(method, path, key=f"request{number}", **body)),
                                 expected)
        self.assertEqual(self.ann.tries("DELETE", withdrawal), "202")
        self.assertEqual(hoarder.tries_to_hold(show, 5), "400 too_many_unpaid_places")
        self.assertIn("1 Park Street", self.only_mail(self.ann, "Changed").text)
        eventually("the opening balances",
                   lambda: not self.operator.does("GET", "admin/ledger")["hasUnopenedBooks"])
        self.assertIn(disputed["orderId"], self.only_mail(self.seller, "Payment disputed").text)
        self.assertIn(lost["orderId"], self.only_mail(self.seller, "Payment charged back").text)


@unittest.skipUnless(Path(os.environ["USHER_BIN"]).with_name("libusher_raft.so").exists(),
                     "built without Raft")
class PinnedToLastRelease(SharedShop):
    @classmethod
    def setUpClass(cls):
        cls.settings = cluster_settings(1)[0] | {"cluster.version_max": "13"}
        super().setUpClass()

    def test_halls_extras_and_reservations_wait_for_the_version_to_rise(self):
        categories = [{"name": "Floor", "price": 20}]
        show = self.seller.does("POST", "shows", **SHOW, categories=categories)["id"]
        self.seller.does("PUT", f"shows/{show}/seats", **hall(row("A", [1, 2, 3])))
        self.seller.does("POST", f"shows/{show}/publish")
        self.seller.does("PUT", f"shows/{show}", startsAt="2037-06-15T19:30")
        self.seller.does("POST", "box-office/sales", payment="cash", **places(show))
        self.seller.does("POST", "codes", code="EARLY", percentOff=5)
        sibling = {"code": "EARLY", "showId": show, "percentOff": 10}
        self.assertEqual(self.seller.call("POST", "codes", **sibling).status, 409)
        requests = [
            ("PUT", f"shows/{show}/seats?drawn=true", hall(row("A", [1, 2, 3, 4]))),
            ("PUT", f"halls/{'1' * 24}?name=Hall", hall(row("A", [1]))),
            ("PUT", "seller/sites", {"origins": ["theatre.example"]}),
            ("POST", "shows",
             SHOW | {"categories": floor(), "extras": [{"name": "Drink", "price": 3}]}),
            ("POST", "box-office/sales", places(show) | {"payment": "later", "name": "Kim"})]

        def statuses():
            return [self.seller.call(method, path, **body).status
                    for method, path, body in requests]

        self.assertEqual(statuses(), [503] * 5)
        self.assertEqual(self.available(show), 2)
        self.restart({"cluster.version_max": "0"})
        eventually("the version to rise",
                   lambda: self.seller.call("POST", "codes", **sibling).status == 201)
        self.assertEqual(statuses(), [200, 200, 200, 201, 201])


if __name__ == "__main__":
    unittest.main()
