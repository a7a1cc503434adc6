"""A resale obeys the rules of its show, and its holder can always get the ticket back."""
import unittest
from datetime import datetime, timedelta, timezone

from mail_server import codes_in
from program import eventually
from shared_shop import SharedShop

PAST = "2020-01-01T20:00"


class ResaleCase(SharedShop):
    """Ann offers two tickets of a show for 10 each."""

    def setUp(self):
        super().setUp()
        self.show = self.seller.publish(capacity=6, limitPerBuyer=2)
        self.ticket, self.other = self.ann.book(self.show, 2)
        self.id, self.resale = self.ticket["id"], f"tickets/{self.ticket['id']}/resale"
        for ticket in (self.ticket, self.other):
            self.ann.resell(ticket)

    def edit(self, **fields):
        return self.seller.does("PUT", f"shows/{self.show}", **fields)

    def wait_until_off_sale(self):
        eventually("the end of the offer", lambda: not self.visitor.sees_for_sale(self.id))


class Withdrawal(ResaleCase):
    def test_it_takes_effect_when_the_hold_ends_also_after_a_restart(self):
        standalone = self.ann.buy(self.seller.sell())
        self.ann.resell(standalone)
        tickets = [self.ticket, standalone]
        orders = [self.ben.reserve(ticket["id"]) for ticket in tickets]
        for ticket in tickets * 2:
            answer = self.ann.call("DELETE", f"tickets/{ticket['id']}/resale")
            self.assertEqual((answer.status, answer.json["withdrawalPending"]), (202, True))
            self.assertEqual(self.seller.scan(ticket), "409 resale_in_progress")
        self.restart()
        for ticket, order in zip(tickets, orders):
            self.ben.cancel(order)
            self.assertEqual(self.ben.tries_to_reserve(ticket["id"]), "400 ticket_reserved")
            self.assertEqual(self.ann.pass_of(ticket), ticket)
            self.assertEqual(self.seller.scan(ticket), "201")

    def test_the_pass_and_the_door_say_while_a_buyer_holds_the_resale(self):
        def flags():
            rows = self.seller.does("POST", "door/look-up", email=self.ann.email)
            [row] = [row for row in rows if row["id"] == self.id]
            return [each.get("beingResold") for each in (self.ann.pass_of(self.ticket), row)]
        self.assertEqual(flags(), [None, None])
        order = self.ben.reserve(self.id)
        self.assertEqual(flags(), [True, True])
        self.ben.cancel(order)
        self.assertEqual(flags(), [None, None])

    def test_the_offer_and_its_order_have_the_category(self):
        self.assertEqual(self.visitor.does("GET", f"tickets/{self.id}")["categoryIndex"], 0)
        self.assertEqual(self.ben.reserve(self.id)["tickets"][0]["category"], "Floor")

    def test_deleting_the_ticket_is_a_withdrawal_too(self):
        order = self.ben.reserve(self.id)
        self.assertEqual(self.ann.tries("DELETE", f"tickets/{self.id}"), "202")
        self.ben.cancel(order)
        self.assertEqual(self.ann.pass_of(self.ticket), self.ticket)

    def test_the_current_buyer_can_still_pay_and_then_resell(self):
        order = self.ben.reserve(self.id)
        self.ann.does("DELETE", self.resale, key="withdraw")
        [bought] = self.ben.pay(order)
        eventually("the reseller's refund", lambda: self.ann.refunded(self.ticket) == 10)
        self.assertNotIn("withdrawalPending", self.ben.resell(bought, 5))
        self.assertNotIn("code", self.ann.does("DELETE", self.resale, key="withdraw"))
        self.assertTrue(self.visitor.sees_for_sale(self.id))

    def test_the_ticket_can_be_offered_again(self):
        order = self.ben.reserve(self.id)
        self.ann.does("DELETE", self.resale)
        self.ben.cancel(order)
        self.ann.resell(self.ticket)
        self.ben.cancel(self.ben.reserve(self.id))
        self.assertEqual(self.ann.pass_of(self.ticket)["status"], "on_resale")

    def test_only_the_holder_can_withdraw(self):
        self.ben.reserve(self.id)
        self.assertEqual([person.tries("DELETE", path) for person in (self.ben, self.seller)
                          for path in (self.resale, f"tickets/{self.id}")],
                         ["401 not_authorized"] * 3 + ["400 ticket_reserved"])
        self.assertNotIn("withdrawalPending", self.ann.pass_of(self.ticket))

    def test_a_cancelled_show_ends_the_hold_and_refunds_the_holder(self):
        order = self.ben.reserve(self.id)
        self.ann.does("DELETE", self.resale)
        self.seller.does("POST", f"shows/{self.show}/cancel")
        eventually("the refund", lambda: self.ann.refunded(self.ticket) == 40)
        self.assertEqual(self.ben.why_cancelled(order), "show_cancelled")


class LimitPerBuyer(ResaleCase):
    sends_mail = True

    def test_a_buyer_at_the_limit_gets_no_resale_by_any_way_of_ordering(self):
        self.ben.book(self.show, 2)
        for body in ({"ticketId": self.id}, {"ticketIds": [self.id]},
                     {"showId": self.show, "ticketIds": [self.id]}):
            self.assertEqual(self.ben.tries("POST", "orders", **body), "400 buyer_limit")

    def test_held_and_bought_resales_count_also_after_a_transfer_and_a_restart(self):
        self.ben.transfer(self.ben.buy(self.id), self.person())
        order = self.ben.reserve(self.other["id"])
        self.assertEqual(self.ben.tries_to_hold(self.show), "400 buyer_limit")
        self.restart()
        self.assertEqual(self.ben.tries_to_hold(self.show), "400 buyer_limit")
        self.ben.cancel(order)
        self.assertEqual([self.ben.tries_to_hold(self.show) for _ in range(2)],
                         ["201", "400 buyer_limit"])

    def test_a_refunded_resale_no_longer_counts(self):
        self.seller.refund(self.ben.buy(self.id))
        eventually("room for two", lambda: self.ben.tries_to_hold(self.show, 2) == "201")

    def test_a_repeated_request_gets_its_order_at_the_limit(self):
        self.ben.book(self.show)
        orders = [self.ben.does("POST", "orders", key="once", ticketId=self.id) for _ in range(2)]
        self.assertEqual(orders[0]["id"], orders[1]["id"])
        self.assertEqual(self.ben.tries_to_hold(self.show), "400 buyer_limit")


class SaleRules(ResaleCase):
    sends_mail = True

    def test_a_stopped_sale_pauses_resales(self):
        order = self.ben.reserve(self.other["id"])
        [kept] = (holder := self.person()).book(self.show)
        self.seller.does("POST", f"shows/{self.show}/stop")
        self.assertEqual(self.ben.tries_to_reserve(self.id), "400 not_on_sale")
        self.assertEqual(holder.tries("POST", f"tickets/{kept['id']}/resale", price=10),
                         "400 ticket_withdrawn")
        self.wait_until_off_sale()
        self.ben.pay(order)  # like every order that was placed before the stop
        self.seller.does("POST", f"shows/{self.show}/publish")
        eventually("the offer to return", lambda: self.visitor.sees_for_sale(self.id))
        self.ben.buy(self.id)

    def test_a_paused_offer_can_be_withdrawn_and_its_ticket_admits(self):
        self.seller.does("POST", f"shows/{self.show}/stop")
        self.wait_until_off_sale()
        self.assertEqual(self.ann.does("DELETE", self.resale), self.ticket)
        self.assertEqual(self.seller.scan(self.other), "201")
        self.seller.does("POST", f"shows/{self.show}/publish")
        self.ann.resell(self.ticket)
        self.assertTrue(self.visitor.sees_for_sale(self.id))

    def test_a_lowered_cap_ends_the_offers_above_it_and_tells_their_holder(self):
        self.ann.resell(self.other, 8)
        self.edit(resaleCapPercent=40)
        self.assertEqual(self.ben.call("POST", "orders", ticketId=self.id).status, 400)
        self.assertIn("Gala, Sun 14 Jun 2037", self.only_mail(self.ann, "Resale ended").subject)
        self.assertEqual(self.ann.pass_of(self.ticket), self.ticket | {"resaleLimit": 8})
        self.assertEqual(self.ann.tries("POST", self.resale, price=8.01),
                         "400 resale_price_too_high")
        self.ben.buy(self.other["id"])

    def test_a_reserved_offer_above_the_cap_ends_with_its_hold(self):
        order = self.ben.reserve(self.id)
        self.ann.does("DELETE", f"tickets/{self.other['id']}/resale")
        self.edit(resaleCapPercent=40)
        self.only_mail(self.ann, "Resale ended")
        self.ben.cancel(order)
        self.assertEqual(self.ann.pass_of(self.ticket)["status"], "valid")

    def test_a_listings_own_cap_tells_the_holder_of_a_reserved_offer_once(self):
        ticket = self.ann.buy(self.seller.sell())
        self.ann.resell(ticket)
        order = self.ben.reserve(ticket["id"])
        for cap in (9, 8):
            self.seller.does("PUT", f"tickets/{ticket['id']}/resale-cap", price=cap)
        self.ben.cancel(order)
        eventually("the offer to end", lambda: self.ann.pass_of(ticket)["status"] == "valid")
        self.only_mail(self.ann, "Resale ended")

    def test_a_cap_of_zero_ends_every_offer_but_allows_transfers(self):
        self.edit(resaleCapPercent=0)
        self.wait_until_off_sale()
        self.assertEqual(self.ann.pass_of(self.other)["status"], "valid")
        self.assertEqual(self.ann.tries("POST", self.resale, price=0.5),
                         "400 resale_price_too_high")
        gift = self.ann.transfer(self.ticket, self.ben)
        self.assertEqual(codes_in(self.only_mail(self.ben, "You received").pdf), [gift["code"]])


class EarlierStart(ResaleCase):
    def test_once_the_show_has_begun_no_resale_is_offered_reserved_or_paid(self):
        order = self.ben.reserve(self.other["id"])
        self.edit(startsAt=PAST)
        self.assertIn(self.ben.tries_to_pay(order), ("400 order_expired", "400 order_cancelled"))
        self.assertEqual(self.ben.call("POST", "orders", ticketId=self.id).status, 400)
        self.wait_until_off_sale()
        self.assertEqual(eventually("the expiry", lambda: self.ben.why_cancelled(order)), "expired")
        eventually("the holder to be admitted", lambda: self.seller.scan(self.other) == "201")
        self.assertEqual(self.ann.tries("POST", self.resale, price=10), "400 ticket_withdrawn")

    def test_holds_on_resales_and_offers_from_the_waiting_list_end_at_the_new_start(self):
        waiter = self.person()
        released = self.ben.hold(self.show)
        for count in (2, 1):
            self.person().hold(self.show, count)
        waiter.wait_for(self.show)
        self.ben.cancel(released)
        earlier = self.ben.reserve(self.id)
        soon = datetime.now(timezone.utc) + timedelta(hours=1)
        start = self.edit(startsAt=soon.isoformat(timespec="minutes"))["startsAtUtc"]
        self.restart()
        offer = waiter.place_on_list(self.show)
        self.assertEqual([self.ben.reserve(self.other["id"])["expiresAt"], offer["expiresAt"],
                          self.ben.does("GET", f"orders/{earlier['id']}")["expiresAt"],
                          waiter.does("GET", f"orders/{offer['orderId']}")["expiresAt"]],
                         [start] * 4)

    def test_a_sale_that_stays_open_after_the_start_keeps_its_resales(self):
        self.edit(startsAt=PAST, saleClosesAt="2037-06-14T19:30")
        self.ben.buy(self.id)

    def test_an_offer_outlasts_the_old_start_if_the_show_is_postponed(self):
        soon = datetime.now(timezone.utc) + timedelta(hours=1)
        start = self.edit(startsAt=soon.isoformat(timespec="minutes"))["startsAtUtc"]
        self.edit(startsAt="2037-06-15T19:30")
        self.assertGreater(self.ben.reserve(self.id)["expiresAt"], start)


if __name__ == "__main__":
    unittest.main()
