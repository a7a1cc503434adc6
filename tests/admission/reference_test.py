"""The door looks guests up by a reference that only it and the holder know."""
import unittest

from mail_server import text_in
from shared_shop import SharedShop


class Reference(SharedShop):
    sends_mail = True

    def setUp(self):
        super().setUp()
        self.show = self.seller.publish()
        self.tickets = self.ann.book(self.show, 2)
        self.ticket = self.tickets[0]
        self.path = f"tickets/{self.ticket['id']}"

    def at_the_door(self):
        rows = self.seller.does("GET", f"door/lists/{self.show}")
        return {row["id"]: row.get("reference") for row in rows}

    def test_each_ticket_has_its_own_on_the_pass_the_pdf_and_at_the_door(self):
        references = {each["id"]: each["reference"] for each in self.tickets}
        self.assertEqual(len(set(references.values())), 2)
        self.assertRegex(self.ticket["reference"], r"^[2-9A-HJ-NP-Z]{4}-[2-9A-HJ-NP-Z]{4}$")
        pdf = self.ann.call("GET", f"{self.path}/ticket.pdf").text.encode("latin-1")
        self.assertIn(self.ticket["reference"], text_in(pdf))
        self.restart()
        self.assertEqual(self.at_the_door(), references)
        staff = self.seller.hire(showId=self.show)[0]
        found = staff.does("POST", "door/look-up", email=self.ann.email)
        self.assertEqual({row["id"]: row["reference"] for row in found}, references)
        self.assertEqual(staff.does("POST", "check-ins", ticketId=self.ticket["id"],
                                    late=True)["reference"],
                         self.ticket["reference"])

    def test_a_standalone_ticket_has_one_too(self):
        ticket = self.ann.buy(self.seller.sell())
        [row] = self.seller.does("GET", "door/lists/standalone")
        self.assertEqual(row["reference"], ticket["reference"])

    def test_the_public_never_sees_the_reference(self):
        self.ann.resell(self.ticket)
        order = self.ben.reserve(self.ticket["id"])
        shown = [self.ben.does("GET", path) for path in (
            self.path, f"{self.path}/history", "events?after=0&limit=1000", f"orders/{order['id']}",
            f"orders/{order['id']}/tickets", f"shows/{self.show}/seats")]
        self.assertNotIn(self.ticket["reference"], str(shown) + self.node.log())

    def test_it_changes_with_the_code_and_ends_with_it(self):
        renewed = self.ann.does("POST", f"{self.path}/code")
        gift = self.ann.transfer(self.ticket, self.ben)
        self.assertNotIn("reference", self.ann.does("GET", f"orders/{gift['orderId']}/tickets")[0])
        resold = self.tickets[1]
        self.ann.resell(resold)
        bought = self.ben.buy(resold["id"])
        self.assertEqual(len({each["reference"]
                              for each in (self.ticket, renewed, gift, resold, bought)}), 5)
        self.assertEqual(self.at_the_door(),
                         {each["id"]: each["reference"] for each in (gift, bought)})
        self.seller.refund(bought)
        self.assertIsNone(self.at_the_door().get(bought["id"]))

    def test_a_move_of_the_show_keeps_it(self):
        self.seller.does("PUT", f"shows/{self.show}", title="Ball", startsAt="2037-06-15T19:30")
        self.assertEqual(self.ann.pass_of(self.ticket)["reference"], self.ticket["reference"])


if __name__ == "__main__":
    unittest.main()
