"""What a buyer has answered does not describe the next holder of the ticket."""
import unittest

from mail_server import text_in
from office_shop import OfficeShop
from person import places

QUESTIONS = [{"id": "name", "kind": "name", "text": "Name"},
             {"id": "diet", "text": "Diet", "perTicket": True},
             {"id": "note", "text": "Anything else?"}]
ANSWERS = {"answers": {"note": "wheelchair"},
           "ticketAnswers": [{"name": "Ida First", "diet": "nut allergy"},
                             {"name": "Kim Second", "diet": "vegan"}]}
FIRST, SECOND, ORDER = {"Ida First", "nut allergy"}, {"Kim Second", "vegan"}, {"wheelchair"}


def found_in(text):
    return {word for word in FIRST | SECOND | ORDER if word in text}


class OwnAnswers(OfficeShop):
    sends_mail = True

    def give(self, ticket):
        gift = self.ann.does("POST", "gifts", ticketIds=[ticket["id"]])
        self.ben.does("POST", "gifts/accept", **gift)
        return self.ben.pass_of(ticket)

    def resell(self, ticket):
        self.ann.resell(ticket)
        return self.ben.buy(ticket["id"])

    def book(self, **show_fields):
        show = self.seller.publish(questions=QUESTIONS, **show_fields)
        extras = {"extras": [{"name": "Wine", "quantity": 1}]} if show_fields else {}
        order = self.ann.does("POST", "orders", **places(show, 2), **ANSWERS, **extras)
        tickets = self.ann.pay(order)
        self.ann.does("PUT", f"orders/{order['id']}/contact", name="Ann Buyer")
        return show, order["id"], tickets

    def names(self, show):
        return {row["name"] for row in self.seller.does("GET", f"door/lists/{show}/names")} - {""}

    def test_answers_leave_every_view_of_the_seller_with_their_ticket(self):
        for name, pass_on in {"transfer": lambda ticket: self.ann.transfer(ticket, self.ben),
                              "gift": self.give, "resale": self.resell}.items():
            with self.subTest(name):
                show, order, tickets = self.book()
                for ticket, left, names in zip(tickets, (SECOND | ORDER, set()),
                                               ({"Ann Buyer"}, set()), strict=True):
                    held = pass_on(ticket)
                    for path in (f"door/lists/{show}/names", f"shows/{show}/sales.csv",
                                 f"orders/{order}/payment", "seller/sales"):
                        self.assertEqual(found_in(self.seller.call("GET", path).text), left, path)
                    self.assertEqual(self.names(show), names)
                    printed = text_in(self.pdf(f"/api/tickets/{held['id']}/ticket.pdf", self.ben))
                    scan = self.seller.does("POST", "check-ins", code=held["code"], details=True,
                                            late=True)
                    [row] = [row for row in self.rows(f"shows/{show}/sales.csv")
                             if row["ticket"] == held["id"] and row["holder"] == self.ben.id]
                    self.assertEqual(found_in(f"{printed} {scan} {row}"), set())
                self.assertEqual(found_in(self.ann.call("GET", f"orders/{order}/payment").text),
                                 FIRST | SECOND | ORDER)

    def test_a_refunded_ticket_has_no_answers_at_the_door(self):
        show, _, [first, _] = self.book()
        self.seller.refund(first)
        self.assertEqual(found_in(self.seller.call("GET", f"door/lists/{show}/names").text),
                         SECOND | ORDER)

    def test_the_door_keeps_the_name_of_a_buyer_who_has_an_extra_to_collect(self):
        show, _, tickets = self.book(extras=[{"name": "Wine", "price": 4}])
        for ticket in tickets:
            self.give(ticket)
        self.assertEqual(self.names(show), {"Ann Buyer"})


if __name__ == "__main__":
    unittest.main()
