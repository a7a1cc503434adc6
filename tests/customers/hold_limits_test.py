"""Nobody keeps places without paying: the limits on one buyer's unpaid orders."""
import unittest
from concurrent.futures import ThreadPoolExecutor

from person import outcome, places
from program import eventually
from shared_shop import SharedShop

TOO_MANY_PLACES = "400 too_many_unpaid_places"
TOO_MANY_HOLDS = "429 too_many_holds"


class ByDefault(SharedShop):
    def test_a_buyer_holds_any_number_of_places_any_number_of_times(self):
        show = self.seller.publish(capacity=200)
        for _ in range(25):
            self.ann.cancel(self.ann.hold(show))
        for _ in range(2):
            self.ann.hold(show, 100)
        self.assertEqual(self.available(show), 0)


class UnpaidPlaces(SharedShop):
    settings = {"orders.unpaid_places_max": "4"}

    def test_one_order_cannot_exceed_the_limit(self):
        show = self.seller.publish()
        answer = self.ann.call("POST", "orders", **places(show, 5))
        self.assertEqual(outcome(answer), TOO_MANY_PLACES)
        self.assertIn("at most 4", answer.text)
        self.assertEqual(self.ann.does("GET", "orders"), [])
        self.ann.hold(show, 4)

    def test_shows_listings_and_resales_count_together_also_after_a_restart(self):
        first, second = self.seller.publish(), self.seller.publish()
        resales = self.ben.book(first, 2)
        for ticket in resales:
            self.ben.resell(ticket)
        self.ann.hold(first)
        self.ann.hold(second)
        self.ann.reserve(self.seller.sell())
        self.ann.reserve(resales[0]["id"])
        self.restart()
        self.assertEqual([self.ann.tries_to_hold(first), self.ann.tries_to_hold(second),
                          self.ann.tries_to_reserve(self.seller.sell()),
                          self.ann.tries_to_reserve(resales[1]["id"])], [TOO_MANY_PLACES] * 4)
        self.ben.hold(first, 4)

    def test_every_end_of_an_order_makes_room(self):
        show, other = self.seller.publish(), self.seller.publish()
        self.ann.pay(self.ann.hold(show, 4))
        self.ann.cancel(self.ann.hold(show, 4))
        self.seller.does("DELETE", f"orders/{self.ann.hold(show, 4)['id']}/hold")
        order = self.ann.hold(show, 4)
        self.seller.does("POST", f"shows/{show}/cancel")
        eventually("the end of the order", lambda: self.ann.why_cancelled(order))
        self.ann.hold(other, 4)

    def test_a_repeated_request_gets_its_order_at_the_limit(self):
        bodies = {"show": places(self.seller.publish(), 3),
                  "listing": {"ticketId": self.seller.sell()}}

        def order_ids():
            return [self.ann.does("POST", "orders", key=key, **body)["id"]
                    for key, body in bodies.items()]
        self.assertEqual(order_ids(), order_ids())
        self.assertEqual(self.ann.tries("POST", "orders", key="new", **bodies["show"]),
                         TOO_MANY_PLACES)

    def test_concurrent_orders_cannot_pass_the_limit_together(self):
        shows = [self.seller.publish() for _ in range(4)]
        with ThreadPoolExecutor(8) as pool:
            outcomes = list(pool.map(lambda show: self.ann.tries_to_hold(show, 2), shows * 2))
        self.assertLessEqual(set(outcomes), {"201", TOO_MANY_PLACES})
        self.assertLessEqual(outcomes.count("201"), 2)
        self.assertEqual(sum(50 - self.available(show) for show in shows),
                         2 * outcomes.count("201"))

    def test_a_wish_on_the_waiting_list_must_fit_and_an_offer_counts(self):
        show, other = self.seller.publish(capacity=4), self.seller.publish()
        order = self.ben.hold(show, 4)
        self.ann.hold(other)
        self.assertEqual(self.ann.tries("POST", f"shows/{show}/waiting-list", quantity=4),
                         TOO_MANY_PLACES)
        self.ann.wait_for(show, 3)
        self.ben.cancel(order)
        self.assertEqual(self.ann.place_on_list(show)["status"], "offered")
        self.assertEqual(self.ann.tries_to_hold(other), TOO_MANY_PLACES)

    def sold_out_shows(self, count):
        shows = [self.seller.publish(capacity=4) for _ in range(count)]
        for show in shows:
            self.ben.book(show, 4)
        return shows

    def tries_to_wait(self, show, quantity):
        return self.ann.tries("POST", f"shows/{show}/waiting-list", quantity=quantity)

    def test_wishes_for_several_shows_share_the_limit_also_after_a_restart(self):
        first, second, third = self.sold_out_shows(3)
        self.ann.wait_for(first, 4)
        self.restart()
        self.assertEqual(self.tries_to_wait(second, 1), TOO_MANY_PLACES)
        self.assertEqual([self.tries_to_wait(first, 3), self.tries_to_wait(second, 1)], ["201"] * 2)
        self.ann.does("DELETE", f"shows/{second}/waiting-list")
        self.seller.does("POST", f"shows/{first}/cancel")
        self.assertEqual(self.tries_to_wait(third, 4), "201")
        self.assertEqual(len(self.ann.book(self.seller.publish(), 4)), 4)

    def test_concurrent_wishes_cannot_pass_the_limit(self):
        shows = self.sold_out_shows(4)
        with ThreadPoolExecutor(len(shows)) as pool:
            answers = list(pool.map(lambda show: self.tries_to_wait(show, 3), shows))
        waiting = [self.ann.place_on_list(show)["status"] == "waiting" for show in shows]
        self.assertEqual(waiting, [answer == "201" for answer in answers])
        self.assertLessEqual(sum(waiting), 1)


class RepeatedHolds(SharedShop):
    settings = {"orders.repeated_holds_max": "3"}

    def test_a_buyer_who_keeps_cancelling_must_wait_also_after_a_restart(self):
        show, listing = self.seller.publish(capacity=2), self.seller.sell()
        self.ann.cancel(self.ann.reserve(listing))
        for _ in range(2):
            self.ann.cancel(self.ann.hold(show, 2))
        self.restart()
        answer = self.ann.call("POST", "orders", **places(show))
        self.assertEqual(outcome(answer), TOO_MANY_HOLDS)
        self.assertAlmostEqual(int(answer.headers["Retry-After"]), 24 * 3600, delta=300)
        self.assertEqual(self.ann.tries_to_reserve(listing), TOO_MANY_HOLDS)
        self.ben.hold(show, 2)
        self.assertEqual(self.ann.tries("POST", f"shows/{show}/waiting-list"), TOO_MANY_HOLDS)

    def test_a_free_order_that_was_given_back_counts(self):
        show = self.seller.publish(price=0)
        for _ in range(3):
            self.ann.refund(self.ann.book(show)[0])
        self.assertEqual(self.ann.tries_to_hold(show), TOO_MANY_HOLDS)

    def test_a_buyer_who_must_wait_can_still_repeat_and_pay_an_open_order(self):
        show = self.seller.publish()
        order = self.ann.does("POST", "orders", key="first", **places(show))
        for _ in range(3):
            self.ann.cancel(self.ann.hold(show))
        self.assertEqual(self.ann.does("POST", "orders", key="first", **places(show))["id"],
                         order["id"])
        self.assertEqual(self.ann.tries_to_pay(order), "201")

    def test_paid_refunded_and_refused_orders_and_a_cancelled_show_do_not_count(self):
        show, cancelled = self.seller.publish(capacity=3), self.seller.publish()
        orders = [self.ann.hold(cancelled) for _ in range(3)]
        self.seller.does("POST", f"shows/{cancelled}/cancel")
        eventually("the end of the orders", lambda: all(map(self.ann.why_cancelled, orders)))
        for _ in range(3):
            self.assertEqual(self.ann.tries_to_hold(show, 4), "400 sold_out")
            self.seller.refund(self.ann.book(show)[0])
        self.ann.hold(show)


class ExpiredHolds(SharedShop):
    settings = {"orders.repeated_holds_max": "1", "orders.lifetime": "100ms"}

    def test_an_expired_hold_counts_until_the_window_has_passed(self):
        show = self.seller.publish()
        order = self.ann.hold(show)
        self.assertEqual(eventually("the expiry", lambda: self.ann.why_cancelled(order)), "expired")
        self.assertEqual(self.ann.tries_to_hold(show), TOO_MANY_HOLDS)
        self.restart({"orders.repeat_window": "1s"})
        eventually("the end of the window", lambda: self.ann.tries_to_hold(show) == "201")


if __name__ == "__main__":
    unittest.main()
