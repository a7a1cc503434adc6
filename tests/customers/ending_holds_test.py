"""Who can end a hold, and who is offered its places afterwards."""
import unittest

from program import eventually
from shared_shop import SharedShop


class EndingHolds(SharedShop):
    sends_mail = True

    def setUp(self):
        super().setUp()
        self.show = self.seller.publish(capacity=3)
        self.order = self.ann.hold(self.show, 3)
        self.hold = f"orders/{self.order['id']}/hold"

    def test_the_seller_and_the_operator_list_the_unpaid_orders(self):
        path = f"shows/{self.show}/holds"
        for person in (self.seller, self.operator):
            self.assertEqual(person.does("GET", path),
                             [{"orderId": self.order["id"], "userId": self.ann.id, "quantity": 3,
                               "expiresAt": self.order["expiresAt"]}])
        for person in (self.ann, self.visitor, self.seller.hire()[0]):
            self.assertEqual(person.tries("GET", path), "401 not_authorized")
        self.ann.pay(self.order)
        self.assertEqual(self.seller.does("GET", path), [])

    def test_the_list_comes_in_pages(self):
        show = self.seller.publish()
        orders = sorted(self.ben.hold(show)["id"] for _ in range(3))
        first = self.seller.call("GET", f"shows/{show}/holds?limit=2")
        rest = self.node.get(first.next_path, self.seller.headers)
        self.assertEqual([row["orderId"] for row in first.json + rest.json], orders)

    def test_the_seller_ends_a_hold_and_its_buyer_is_told_once(self):
        self.assertEqual([self.seller.tries("DELETE", self.hold) for _ in range(2)], ["204"] * 2)
        self.assertEqual(self.ann.why_cancelled(self.order), "by_seller")
        self.assertEqual(self.available(self.show), 3)
        self.assertEqual(self.ann.tries_to_pay(self.order), "400 order_cancelled")
        mail = self.only_mail(self.ann, "Reservation cancelled")
        self.assertIn("Gala, Sun 14 Jun 2037, 19:30, Town Hall", mail.subject)
        self.assertIn("The seller has cancelled your reservation of 3 tickets", mail.text)

    def test_the_operator_ends_a_hold_with_a_reason_that_is_recorded_once(self):
        self.assertEqual(self.operator.call("DELETE", self.hold).status, 400)
        self.assertIsNone(self.ann.why_cancelled(self.order))
        for _ in range(2):
            self.operator.does("DELETE", self.hold, key=self.order["id"], reason="hoarding")
        self.assertEqual(self.ann.why_cancelled(self.order), "by_operator")
        self.assertEqual(self.audit_of(self.order["id"]), [("end_hold", "hoarding")])

    def test_nobody_else_can_end_a_hold(self):
        self.ben.publish()  # being a seller is not enough
        for person in (self.ann, self.ben, self.visitor, self.seller.hire()[0]):
            self.assertEqual(person.tries("DELETE", self.hold), "401 not_authorized")
        self.assertEqual(self.seller.tries("DELETE", f"orders/{'0' * 24}/hold"), "404 not_found")
        self.assertIsNone(self.ann.why_cancelled(self.order))

    def test_a_paid_order_stays(self):
        ticket = self.ann.pay(self.order)[0]
        self.assertEqual(self.seller.tries("DELETE", self.hold), "400 order_complete")
        self.assertEqual(self.seller.scan(ticket), "201")

    def test_the_seller_ends_the_hold_on_a_listing(self):
        listing = self.seller.sell()
        self.seller.does("DELETE", f"orders/{self.ann.reserve(listing)['id']}/hold")
        self.ben.reserve(listing)

    def test_the_hold_on_a_resale_is_ended_by_the_seller_and_not_by_the_reseller(self):
        for ticket in (self.ann.pay(self.order)[0], self.ann.buy(self.seller.sell())):
            self.ann.resell(ticket)
            hold = f"orders/{self.ben.reserve(ticket['id'])['id']}/hold"
            self.assertEqual(self.ann.tries("DELETE", hold), "401 not_authorized")
            self.seller.does("DELETE", hold)
            self.assertEqual(self.seller.scan(ticket), "201")

    def test_the_places_go_to_the_waiting_list_and_an_offer_can_be_ended_too(self):
        self.ben.wait_for(self.show, 2)
        self.seller.does("DELETE", self.hold)
        offer = self.ben.place_on_list(self.show)["orderId"]
        self.assertEqual(self.available(self.show), 1)
        self.seller.does("DELETE", f"orders/{offer}/hold")
        self.assertEqual(self.available(self.show), 3)


class OwnPlaces(SharedShop):
    def assert_not_offered(self, show, person, available):
        self.assertEqual(self.available(show), available)
        self.assertEqual(person.place_on_list(show), {"status": "none"})

    def test_cancelled_places_go_to_the_next_person_and_not_back_to_their_buyer(self):
        show = self.seller.publish(capacity=3)
        order = self.ann.hold(show, 3)
        self.assertEqual([self.ann.wait_for(show, 3)["position"],
                          self.ben.wait_for(show)["position"]], [1, 2])
        self.restart()
        self.ann.cancel(order)
        self.assert_not_offered(show, self.ann, available=2)
        self.assertEqual(self.ben.place_on_list(show)["status"], "offered")

    def test_places_that_are_released_one_by_one_do_not_come_back(self):
        show = self.seller.publish(capacity=2)
        orders = [self.ann.hold(show) for _ in range(2)]
        self.ann.wait_for(show, 2)
        for order in orders:
            self.ann.cancel(order)
        self.assert_not_offered(show, self.ann, available=2)

    def test_places_of_a_hold_that_the_seller_ends_do_not_come_back(self):
        show = self.seller.publish(capacity=2)
        order = self.ann.hold(show, 2)
        self.ann.wait_for(show, 2)
        self.seller.does("DELETE", f"orders/{order['id']}/hold")
        self.assert_not_offered(show, self.ann, available=2)

    def test_an_offer_cannot_be_renewed(self):
        show = self.seller.publish(capacity=1)
        order = self.ben.hold(show)
        self.ann.wait_for(show)
        self.ben.cancel(order)
        self.ann.cancel({"id": self.ann.wait_for(show)["orderId"]})
        self.assert_not_offered(show, self.ann, available=1)

    def test_a_buyer_with_a_hold_is_still_offered_the_places_of_others(self):
        show = self.seller.publish(capacity=2)
        self.ann.hold(show)
        [ticket] = self.ben.book(show)
        self.ann.wait_for(show)
        self.seller.refund(ticket)
        eventually("the offer", lambda: self.ann.place_on_list(show)["status"] == "offered")


if __name__ == "__main__":
    unittest.main()
