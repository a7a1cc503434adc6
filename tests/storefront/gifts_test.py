"""Giving tickets by a link."""
import unittest

from guest import Guest, link_in
from office_shop import OfficeShop
from shared_shop import SharedShop, together


class Gifts(OfficeShop):
    sends_mail = True

    def setUp(self):
        super().setUp()
        self.show = self.seller.publish()

    def give(self, giver, tickets, **more):
        return giver.does("POST", "gifts", ticketIds=[each["id"] for each in tickets], **more)

    def received_by(self, person):
        return {each["id"] for each in person.does("GET", "wallet/received")}

    def test_the_mail_about_a_ticket_names_its_seat(self):
        [ticket] = self.ann.book(self.seated_show()[0])
        self.ben.does("POST", "gifts/accept", **self.give(self.ann, [ticket]))
        self.seller.refund(ticket)
        self.assertIn(f"Row {ticket['row']}, Seat {ticket['seat']}",
                      self.only_mail(self.ben, "Ticket no longer valid").text)

    def test_several_tickets_go_to_an_address_without_an_account(self):
        tickets = [*self.ann.book(self.show, 2), self.ann.buy(self.seller.sell())]
        gift = self.give(self.ann, tickets, email=self.visitor.email)
        self.assertEqual(self.link_token(self.visitor, "A gift"), gift["token"])
        self.assertEqual(len(self.visitor.does("POST", "gifts/preview", **gift)), 3)
        self.assertEqual(self.ann.pass_of(tickets[0]), tickets[0] | {"offeredAsGift": True})
        self.ben.does("POST", "gifts/accept", **gift)
        self.assertEqual(self.received_by(self.ben), {each["id"] for each in tickets})
        self.assertEqual(self.seller.scan(tickets[0]), "410 code_replaced")
        self.assertEqual(self.seller.tries("POST", "gifts/accept", **gift), "400 invalid_link")

    def test_a_guest_can_give(self):
        guest = Guest(self.node)
        self.ben.does("POST", "gifts/accept", **self.give(guest, guest.book(self.show)))
        self.assertEqual(link_in(self.only_mail(guest, "Ticket transferred")), guest.token)

    def test_the_gift_of_a_guest_whose_details_are_erased_is_mailed(self):
        guest = Guest(self.node)
        tickets = guest.book(self.show)
        self.only_mail(guest, "Your ticket")
        guest.does("DELETE", f"{guest.order}/contact")
        self.give(guest, tickets, email=self.ben.email)
        self.assertIn("Somebody wants", self.only_mail(self.ben, "A gift").text)

    def test_whatever_else_happens_to_a_ticket_takes_it_out_of_the_gift(self):
        tickets = self.ann.book(self.show, 7)
        gift = self.give(self.ann, tickets)
        self.ann.does("DELETE", f"tickets/{tickets[0]['id']}/gift")
        self.ann.resell(tickets[1])
        self.seller.scan(tickets[2])
        self.seller.does("POST", f"orders/{tickets[3]['orderId']}/refunds",
                         ticketIds=[tickets[3]["id"]])
        self.ann.does("POST", f"tickets/{tickets[4]['id']}/code")
        self.give(self.ann, [tickets[5]])
        self.ben.does("POST", "gifts/accept", **gift)
        self.assertEqual(self.received_by(self.ben), {tickets[6]["id"]})

    def test_nothing_is_offered_if_one_ticket_cannot_be(self):
        [own], [other] = self.ann.book(self.show), self.ben.book(self.show)
        self.assertEqual(self.ann.tries("POST", "gifts", ticketIds=[own["id"], other["id"]]),
                         "401 not_authorized")
        self.assertEqual(self.ann.pass_of(own), own)
        too_many = [f"{number:024x}" for number in range(101)]
        self.assertEqual(self.ann.tries("POST", "gifts", ticketIds=too_many), "400 invalid_gift")

    def test_of_two_who_accept_at_once_one_gets_the_ticket(self):
        gift = self.give(self.ann, self.ann.book(self.show))
        answers = together(lambda: self.ben.tries("POST", "gifts/accept", **gift),
                           lambda: self.seller.tries("POST", "gifts/accept", **gift))
        self.assertEqual(sorted(answers), ["204", "400 invalid_link"])

    def test_without_payouts_only_the_buyer_resells_because_the_refund_is_the_buyers(self):
        for ticket in self.ann.buy(self.seller.sell()), self.ann.book(self.seller.publish())[0]:
            resale = f"tickets/{ticket['id']}/resale"
            self.ben.does("POST", "gifts/accept", **self.give(self.ann, [ticket]))
            self.assertEqual(self.ben.tries("POST", resale, price=10), "400 ticket_withdrawn")
            self.ann.does("POST", "gifts/accept", **self.give(self.ben, [ticket]))
            self.assertEqual(self.ann.tries("POST", resale, price=10), "200")

    def test_the_link_of_a_blocked_giver_waits(self):
        gift = self.give(self.ann, self.ann.book(self.show))
        self.block(self.ann)
        self.assertEqual(self.ben.tries("POST", "gifts/accept", **gift), "400 invalid_link")
        self.unblock(self.ann)
        self.assertEqual(self.ben.tries("POST", "gifts/accept", **gift), "204")


class UnconfirmedGiver(SharedShop):
    sends_mail = True
    confirms_people = False

    def test_a_received_ticket_is_passed_on_only_from_a_confirmed_address(self):
        wanted = {"ticketIds": [self.ann.buy(self.seller.sell())["id"]]}
        self.ben.does("POST", "gifts/accept", **self.ann.does("POST", "gifts", **wanted))
        self.assertEqual(self.ben.tries("POST", "gifts", **wanted), "403 address_unconfirmed")
        self.ben.does("POST", "users/confirmation/complete",
                      token=self.link_token(self.ben, "Confirm"))
        self.assertEqual(self.ben.tries("POST", "gifts", **wanted), "201")


if __name__ == "__main__":
    unittest.main()
