"""The holder of a free ticket gives it back through the refund route."""
import unittest

from program import eventually
from shared_shop import SharedShop


def give_back(person, ticket, **more):
    return person.tries("POST", f"orders/{ticket['orderId']}/refunds", ticketIds=[ticket["id"]],
                        **more)


class GivingBack(SharedShop):
    sends_mail = True

    def setUp(self):
        super().setUp()
        self.show = self.seller.publish(capacity=2, price=0, limitPerBuyer=2)
        self.ticket, self.other = self.ann.book(self.show, 2)
        self.refunds = f"orders/{self.ticket['orderId']}/refunds"

    def test_the_code_becomes_void_and_the_place_is_free_also_after_a_restart(self):
        refund = self.ann.refund(self.ticket)
        self.assertEqual([refund[name] for name in ("amount", "source", "status", "ticketIds")],
                         [0, "holder", "succeeded", [self.ticket["id"]]])
        self.restart()
        self.assertEqual(self.seller.scan(self.ticket), "410 ticket_void")
        self.assertEqual(self.available(self.show), 1)
        [again] = self.ann.book(self.show)  # it no longer counts towards the limit
        self.assertEqual([self.seller.scan(each) for each in (self.ticket, again, self.other)],
                         ["410 code_replaced", "201", "201"])
        self.assertEqual(self.mails(self.ann, "Refund") + self.mails(self.ann, "Ticket taken"), [])

    def test_the_place_goes_to_the_waiting_list_even_if_the_holder_says_otherwise(self):
        self.ben.wait_for(self.show)
        self.assertEqual(give_back(self.ann, self.ticket, relist=False), "201")
        eventually("the offer", lambda: self.ben.does("GET", "orders"))

    def test_giving_back_twice_takes_nothing_from_the_next_holder(self):
        first = self.ann.does("POST", self.refunds, key="once", ticketIds=[self.ticket["id"]])
        [taken] = self.ben.book(self.show)
        self.assertEqual(taken["id"], self.ticket["id"])
        self.assertEqual(
            self.ann.does("POST", self.refunds, key="once", ticketIds=[self.ticket["id"]]), first)
        self.assertEqual(give_back(self.ann, self.ticket), "400 already_refunded")
        self.assertEqual(self.ann.does("GET", self.refunds), [first])
        self.assertEqual(self.seller.scan(taken), "201")

    def test_after_a_transfer_each_gives_back_only_what_they_hold(self):
        gift = self.ann.transfer(self.ticket, self.ben)
        self.assertEqual([give_back(self.ann, gift), give_back(self.ben, self.other)],
                         ["401 not_authorized"] * 2)
        self.assertEqual(self.ann.does("POST", self.refunds)["ticketIds"], [self.other["id"]])
        self.assertEqual(self.ben.pass_of(gift)["status"], "valid")
        self.assertEqual(self.ben.does("POST", self.refunds)["ticketIds"], [gift["id"]])
        self.assertEqual(self.available(self.show), 2)

    def test_a_used_ticket_stays_until_its_check_in_is_undone(self):
        self.seller.scan(self.ticket)
        self.assertEqual([give_back(self.ann, self.ticket), self.ann.tries("POST", self.refunds)],
                         ["409 ticket_used"] * 2)
        self.assertEqual(self.available(self.show), 0)
        self.seller.does("DELETE", f"check-ins/{self.ticket['id']}")
        self.assertEqual(give_back(self.ann, self.ticket), "201")

    def test_a_stranger_gives_nothing_back(self):
        for person in (self.ben, self.visitor, self.seller.hire()[0]):
            self.assertEqual([give_back(person, self.ticket), person.tries("POST", self.refunds)],
                             ["401 not_authorized"] * 2)
        self.assertEqual(self.available(self.show), 0)

    def test_a_paid_ticket_cannot_be_given_back_even_beside_a_free_one(self):
        show = self.seller.publish(categories=[{"name": "Adult", "price": 20, "capacity": 5},
                                               {"name": "Child", "price": 0, "capacity": 5}])
        items = [{"category": name, "quantity": 1} for name in ("Adult", "Child")]
        paid, free = self.ann.pay(self.ann.does("POST", "orders", showId=show, items=items))
        self.assertEqual([give_back(self.ann, paid),
                          self.ann.tries("POST", f"orders/{paid['orderId']}/refunds")],
                         ["401 not_authorized"] * 2)
        self.assertEqual(give_back(self.ann, free), "201")
        self.assertEqual((self.ann.refunded(paid), self.seller.scan(paid)), (0, "201"))

    def test_a_ticket_can_be_given_back_after_a_move_and_while_the_sale_is_stopped(self):
        self.seller.does("PUT", f"shows/{self.show}", startsAt="2037-06-15T19:30")
        self.block(self.seller)
        self.assertEqual(give_back(self.ann, self.ticket), "201")
        self.assertEqual(self.ben.tries_to_hold(self.show), "400 not_on_sale")

    def test_nothing_is_left_to_give_back_once_the_show_is_cancelled(self):
        self.seller.does("POST", f"shows/{self.show}/cancel")
        eventually("the end", lambda: self.seller.does("GET", f"shows/{self.show}")[
            "cancellationFinished"])
        self.assertEqual(give_back(self.ann, self.ticket), "400 already_refunded")

    def test_a_holder_is_told_when_the_seller_takes_a_free_ticket_back(self):
        self.ann.transfer(self.ticket, self.ben)
        self.seller.refund(self.ticket)
        self.only_mail(self.ben, "Ticket no longer valid: Gala")
        self.assertNotIn("card", self.only_mail(self.ann, "Ticket taken back: Gala").text)


if __name__ == "__main__":
    unittest.main()
