"""A block stops everything that an account has under way."""
import unittest

from program import eventually
from shared_shop import SharedShop


class Blocking(SharedShop):
    def status_of(self, show):
        return self.visitor.does("GET", f"shows/{show}")["status"]

    def test_a_blocked_seller_sells_nothing_also_after_a_restart(self):
        show, listing, reserved = self.seller.publish(), self.seller.sell(), self.seller.sell()
        scheduled = self.seller.publish(saleOpensAt="2037-01-01T10:00")
        orders = [self.ann.hold(show, 2), self.ann.reserve(reserved)]
        self.block(self.seller)
        self.restart()
        self.assertEqual([self.status_of(show), self.status_of(scheduled)], ["stopped"] * 2)
        self.assertEqual(self.ben.tries_to_hold(show), "400 not_on_sale")
        for ticket in (listing, reserved):
            self.assertEqual(self.ben.tries_to_reserve(ticket), "400 ticket_withdrawn")
            self.assertFalse(self.ben.sees_for_sale(ticket))
            self.assertEqual(self.ben.does("GET", f"tickets/{ticket}")["status"], "suspended")
        for order in orders:
            self.assertEqual(self.ann.why_cancelled(order), "by_operator")
            self.assertEqual(self.ann.tries_to_pay(order), "400 order_cancelled")

    def test_an_unblock_resumes_listings_and_leaves_shows_to_their_seller(self):
        show, listing, withdrawn = self.seller.publish(), self.seller.sell(), self.seller.sell()
        self.seller.does("DELETE", f"tickets/{withdrawn}")
        self.block(self.seller)
        self.unblock(self.seller)
        self.assertEqual([self.ann.sees_for_sale(each) for each in (listing, withdrawn)],
                         [True, False])
        self.ann.buy(listing)
        self.assertEqual(self.status_of(show), "stopped")
        self.seller.does("POST", f"shows/{show}/publish")
        self.ann.book(show)

    def test_sold_tickets_stay_valid_but_staff_links_end(self):
        tickets = [*self.ann.book(self.seller.publish()), self.ann.buy(self.seller.sell())]
        staff = self.seller.hire()[0]
        self.block(self.seller)
        self.assertEqual([self.ann.pass_of(each)["status"] for each in tickets], ["valid"] * 2)
        self.assertEqual(staff.scan(tickets[0]), "401 not_authorized")
        self.unblock(self.seller)
        self.assertEqual(staff.scan(tickets[0]), "401 not_authorized")
        self.assertEqual([self.seller.scan(each) for each in tickets], ["201"] * 2)

    def test_the_tickets_of_a_blocked_seller_are_not_resold(self):
        show = self.seller.publish()
        standalone = [self.ann.buy(self.seller.sell()) for _ in range(3)]
        kept, offered, reserved = zip(self.ann.book(show, 3), standalone)
        for ticket in offered + reserved:
            self.ann.resell(ticket)
        orders = [self.ben.reserve(ticket["id"]) for ticket in reserved]
        self.block(self.seller)
        self.assertEqual([self.ben.why_cancelled(order) for order in orders], ["by_operator"] * 2)
        self.assertEqual([self.ben.tries_to_reserve(each["id"]) for each in offered],
                         ["400 not_on_sale", "400 ticket_withdrawn"])
        for ticket in kept:
            self.assertEqual(self.ann.tries("POST", f"tickets/{ticket['id']}/resale", price=10),
                             "400 ticket_withdrawn")
        self.unblock(self.seller)
        self.seller.does("POST", f"shows/{show}/publish")
        for ticket in offered:
            self.ben.buy(ticket["id"])

    def test_a_refund_does_not_put_the_listing_of_a_blocked_seller_on_sale(self):
        ticket = self.ann.buy(self.seller.sell())
        self.block(self.seller)
        self.operator.does("POST", f"orders/{ticket['orderId']}/refunds", relist=True)
        eventually("the return", lambda: "orderId" not in
                   self.visitor.does("GET", f"tickets/{ticket['id']}"))
        self.assertEqual(self.ben.tries_to_reserve(ticket["id"]), "400 ticket_withdrawn")
        self.unblock(self.seller)
        self.ben.reserve(ticket["id"])

    def test_a_blocked_buyer_holds_nothing(self):
        show, listing = self.seller.publish(capacity=3), self.seller.sell()
        [resale] = self.ben.book(show)
        self.ben.resell(resale)
        orders = [self.ann.hold(show, 2), self.ann.reserve(listing), self.ann.reserve(resale["id"])]
        self.block(self.ann)
        self.assertEqual(self.available(show), 2)
        self.assertEqual(self.seller.scan(resale), "201")
        self.ben.reserve(listing)
        self.unblock(self.ann)
        self.assertEqual([self.ann.why_cancelled(order) for order in orders], ["by_operator"] * 3)

    def test_a_blocked_buyer_loses_offers_and_places_on_waiting_lists(self):
        offered, awaited = (self.seller.publish(capacity=1) for _ in range(2))
        orders = [self.ben.hold(show) for show in (offered, awaited)]
        for show in (offered, awaited):
            self.ann.wait_for(show)
        self.ben.cancel(orders[0])
        self.block(self.ann)
        self.ben.cancel(orders[1])
        self.assertEqual([self.available(offered), self.available(awaited)], [1, 1])

    def test_a_closed_account_leaves_its_waiting_lists_too(self):
        show = self.seller.publish(capacity=1)
        order = self.ben.hold(show)
        self.ann.wait_for(show)
        self.ann.close_account()
        self.ben.cancel(order)
        self.assertEqual(self.available(show), 1)

    def test_a_blocked_reseller_resells_nothing_and_keeps_the_tickets(self):
        offered, reserved = self.ann.book(self.seller.publish(), 2)
        standalone = self.ann.buy(self.seller.sell())
        tickets = [offered, reserved, standalone]
        for ticket in tickets:
            self.ann.resell(ticket)
        order = self.ben.reserve(reserved["id"])
        self.block(self.ann)
        self.assertEqual(self.ben.why_cancelled(order), "by_operator")
        self.assertEqual([self.ben.sees_for_sale(each["id"]) for each in tickets], [False] * 3)
        self.unblock(self.ann)
        self.assertEqual([self.ann.pass_of(each) for each in tickets], tickets)

    def test_a_block_can_be_repeated_and_passes_over_what_has_ended(self):
        cancelled, past = self.seller.publish(), self.seller.publish()
        self.seller.does("POST", f"shows/{cancelled}/cancel")
        self.seller.does("PUT", f"shows/{past}", startsAt="2020-01-01T20:00")
        draft = self.seller.does("POST", "shows", title="Draft", venue="Hall", timeZone="UTC",
                                 startsAt="2037-06-14T19:30")["id"]
        self.block(self.seller)
        self.block(self.seller)
        self.unblock(self.seller)
        self.assertEqual([self.seller.does("GET", f"shows/{show}")["status"]
                          for show in (cancelled, past, draft)], ["cancelled", "ended", "draft"])


if __name__ == "__main__":
    unittest.main()
