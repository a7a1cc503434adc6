"""A cluster that is pinned to the previous release's version serves what that release served."""
import os
import time
import unittest
from pathlib import Path

from person import SHOW, outcome
from program import cluster_settings, eventually
from shared_shop import SharedShop
from stripe_stub import serve_stripe

needs_raft = unittest.skipUnless(
    Path(os.environ["USHER_BIN"]).with_name("libusher_raft.so").exists(), "built without Raft")


@needs_raft
class PinnedVersion(SharedShop):
    sends_mail = True

    @classmethod
    def setUpClass(cls):
        cls.settings = cluster_settings(1)[0] | {"cluster.version_max": "14",
                                                 "orders.unpaid_places_max": "4"}
        super().setUpClass()

    def test_a_show_is_sold_edited_and_cancelled(self):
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

    def test_holds_are_ended_and_shows_taken_down(self):
        show, free, fraud = (self.seller.publish(price=price) for price in (20, 0, 20))
        [ticket], [gift] = self.ann.book(show), self.ann.book(free)
        self.ann.resell(ticket)
        self.ben.reserve(ticket["id"])
        hoarder = self.person()
        orders = [hoarder.hold(show, 2) for _ in range(2)]
        self.assertEqual(hoarder.tries_to_hold(show), "400 too_many_unpaid_places")
        for person, method, path, body, expected in [
                (self.seller, "POST", "shows", SHOW | {"endsAt": "2037-06-14T23:00"}, "201"),
                (self.seller, "POST", "organisations", {"name": "Theatre"}, "201"),
                (self.seller, "POST", "productions", {"title": "A", "venue": "B", "timeZone": "UTC",
                                                      "dates": [SHOW["startsAt"]]}, "201"),
                (self.seller, "PUT", f"shows/{show}", {"address": "1 Park Street"}, "200"),
                (self.seller, "GET", f"shows/{show}/holds", {}, "200"),
                (self.seller, "DELETE", f"orders/{orders[0]['id']}/hold", {}, "204"),
                (self.operator, "DELETE", f"orders/{orders[1]['id']}/hold", {"reason": "x"}, "204"),
                (self.operator, "DELETE", f"admin/shows/{fraud}", {"reason": "x"}, "204"),
                (self.ann, "POST", f"orders/{gift['orderId']}/refunds", {}, "201"),
                (self.ann, "DELETE", f"tickets/{ticket['id']}/resale", {}, "202")]:
            with self.subTest(f"{method} {path}"):
                self.assertEqual(outcome(person.call(method, path, **body)), expected)
        self.assertIn("1 Park Street", self.only_mail(self.ann, "Changed").text)

    def test_invoice_details_need_a_time_zone(self):
        details = {"name": "Theatre", "address": "Bonn"}
        self.assertEqual(self.seller.call("PUT", "seller/invoice-details", **details).status, 503)
        self.seller.does("PUT", "seller/invoice-details", timeZone="UTC", **details)


@needs_raft
class GatewayFees(SharedShop):
    @classmethod
    def setUpClass(cls):
        cls.stripe = cls.enterClassContext(serve_stripe())
        cls.settings = cluster_settings(1)[0] | cls.stripe.settings | {"cluster.version_max": "14"}
        super().setUpClass()

    def reconciled_fees(self):
        path = "admin/payments/reconciliation"
        self.operator.does("POST", path)
        eventually("the run's end", lambda: self.operator.does("GET", path)["state"] != "running")
        self.assertEqual(self.operator.does("GET", path)["state"], "done")
        return self.operator.does("GET", "admin/ledger")["books"][0]["gatewayCosts"]

    def test_they_are_posted_once_the_upgrade_is_complete(self):
        self.stripe.add("balance_transaction", amount=-300, fee=0, currency="usd",
                        reporting_category="fee", created=int(time.time()) - 2 * 86_400)
        self.assertEqual(self.reconciled_fees(), 0)
        self.restart({"cluster.version_max": "0"})
        eventually("the fee", lambda: self.reconciled_fees() == 3)
        self.assertEqual(self.reconciled_fees(), 3)


if __name__ == "__main__":
    unittest.main()
