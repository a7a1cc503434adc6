"""Strangers learn nothing about a sale or a person."""
import unittest

from fair_shop import PASSWORD, FairShop, Person, link_of, outcome

CATEGORIES = [{"name": "Floor", "price": 20, "capacity": 5},
              {"name": "Sponsors", "price": 7.77, "capacity": 5, "hidden": True}]
SECRET = r"Sponsors|7\.77"


class Sales(FairShop):
    def setUp(self):
        super().setUp()
        self.show, self.buyer = self.seller.publish(categories=CATEGORIES), self.member()
        self.seller.does("POST", "codes", code="FRIENDS", categories=["Sponsors"])
        self.order = self.buyer.does("POST", "orders", showId=self.show, code="FRIENDS",
                                     items=[{"category": "Sponsors", "quantity": 1}])
        self.path = f"tickets/{self.order['ticket']['id']}"

    def reads(self, reader):
        return {reader.tries("GET", self.path + part) for part in ("", "/history")}

    def assert_nothing_is_public(self, secret):
        show = f"shows/{self.show}"
        for path in (self.path, f"{self.path}/history", "tickets", "shows", "events", show,
                     *(f"{show}/{part}" for part in ("seats", "plan", "resales", "availability",
                                                     "calendar.ics"))):
            answer = self.browser().call("GET", path, headers={"Accept": "application/json"})
            self.assertNotRegex(answer.text, secret, path)

    def test_a_shows_ticket_is_read_only_by_its_buyer_its_holder_and_staff(self):
        friend, rival = self.member(), self.approved_seller()
        strangers = [self.browser(), friend, rival, rival.hire()[0]]
        for step in (lambda: None, lambda: self.buyer.pay(self.order)):
            step()
            self.assert_nothing_is_public(f"{SECRET}|{self.order['id']}")
            self.assertEqual([self.reads(each) for each in strangers], [{"404 not_found"}] * 4)
            self.assertEqual([self.reads(each) for each in
                              (self.buyer, self.seller, self.seller.hire()[0], self.operator)],
                             [{"200"}] * 4)
        [ticket] = self.buyer.does("GET", f"orders/{self.order['id']}/tickets")
        self.buyer.transfer(ticket, friend)
        self.assertEqual(self.reads(friend), {"200"})
        self.seller.refund(ticket)
        self.assert_nothing_is_public(SECRET)

    def test_a_guest_reads_the_own_ticket(self):
        order = self.browser().buy_as_guest(self.show)
        guest = Person(self.node, link_of(order))
        [ticket] = guest.does("GET", f"orders/{order['orderId']}/tickets")
        self.assertEqual(guest.tries("GET", f"tickets/{ticket['id']}"), "200")
        self.assertEqual(self.reads(guest), {"404 not_found"})

    def test_a_resale_shows_its_offer_and_not_the_first_sale(self):
        [ticket] = self.buyer.pay(self.order)
        self.buyer.resell(ticket, 5)
        self.assertEqual(self.browser().does("GET", self.path)["price"], 5)
        self.assert_nothing_is_public(f"{SECRET}|{self.order['id']}")
        second = self.member()
        second.buy(ticket["id"])
        self.assertEqual(self.reads(self.browser()), {"404 not_found"})
        self.assertNotRegex(second.call("GET", f"{self.path}/history").text, SECRET)

    def test_the_next_buyer_of_a_place_does_not_see_the_order_before(self):
        self.buyer.cancel(self.order)
        later = self.member()
        order = later.does("POST", "orders", showId=self.show, code="FRIENDS",
                           items=[{"category": "Sponsors", "quantity": 1}])
        history = later.does("GET", f"tickets/{order['ticket']['id']}/history")
        self.assertEqual({each["ticket"]["orderId"] for each in history}, {order["id"]})


class TypedAddresses(FairShop):
    def test_no_answer_depends_on_what_an_address_holds(self):
        show = self.seller.publish(capacity=500, limitPerBuyer=4)
        paid, unpaid, account = self.browser(), self.browser(), self.member()
        paid.buy_as_guest(show, 4)
        self.assertEqual(outcome(unpaid.order_as_guest(show, 4)), "201")
        account.book(show, 4)
        for email in (paid.email, paid.email.replace("@", "+1@"), unpaid.email, account.email,
                      "nobody@example.com"):
            curious = self.browser()
            self.assertEqual([outcome(curious.order_as_guest(show, 4, email)) for _ in range(2)],
                             ["201", "400 buyer_limit"], email)

    def test_the_unpaid_orders_of_strangers_do_not_lock_an_address_out(self):
        for limit, quantity, orders in (4, 4, 1), (None, 50, 1), (None, 1, 10):
            show, owner = self.seller.publish(capacity=500, limitPerBuyer=limit), self.browser()
            stranger = self.browser()
            for _ in range(orders):
                self.assertEqual(outcome(stranger.order_as_guest(show, quantity, owner.email)),
                                 "201")
            owner.buy_as_guest(show, 4)

    def test_a_change_of_address_does_not_tell_whether_it_has_an_account(self):
        other = self.member()
        for email, links in (other.email, 0), ("free@example.com", 1):
            curious, mailbox = self.member(), self.browser(email=email)
            before = len(self.mails(mailbox, ""))
            self.assertEqual(curious.tries("POST", "users/address", email=email, password=PASSWORD),
                             "202")
            self.only_mail(curious, "Your e-mail address is being changed")
            self.assertEqual(len(self.mails(mailbox, "")) - before, links)

    def test_a_holder_cannot_try_address_after_address(self):
        holder = self.member()
        [ticket] = holder.book(self.seller.publish())
        self.assertEqual([holder.tries("POST", f"tickets/{ticket['id']}/transfer",
                                       email=f"guess{n}@example.com") for n in range(31)],
                         ["400 unknown_account"] * 30 + ["429 too_many_requests"])


if __name__ == "__main__":
    unittest.main()
