"""A transferred ticket has no code until its address is proved."""
import unittest

from mail_server import codes_in
from shared_shop import SharedShop


class WithMail(SharedShop):
    sends_mail = True
    confirms_people = False

    def setUp(self):
        super().setUp()
        self.confirm(self.ann)
        self.show = self.seller.publish(price=0)
        [self.ticket] = self.ann.book(self.show)
        self.path, self.order = f"tickets/{self.ticket['id']}", f"orders/{self.ticket['orderId']}"
        self.ann.transfer(self.ticket, self.ben)

    def test_no_route_shows_the_code_or_the_reference_also_after_a_restart(self):
        self.restart()
        for shown in (self.ben.pass_of(self.ticket), *self.ben.does("GET", "wallet/received"),
                      *self.ben.does("GET", f"{self.order}/tickets")):
            self.assertEqual(shown["status"], "unconfirmed")
            self.assertFalse({"code", "reference"} & set(shown))
        for path in (f"{self.path}/ticket.pdf", f"{self.order}/tickets.pdf"):
            self.assertEqual(self.ben.tries("GET", path), "409 nothing_to_print")
        self.assertEqual(self.seller.scan(self.ticket), "410 code_replaced")

    def test_the_ticket_cannot_be_renewed_passed_on_sold_or_given_back(self):
        for path, body in [(f"{self.path}/code", {}), (f"{self.path}/resale", {"price": 1}),
                           (f"{self.path}/transfer", {"email": self.seller.email}),
                           (f"{self.order}/refunds", {})]:
            self.assertEqual(self.ben.tries("POST", path, **body), "403 address_unconfirmed", path)

    def test_mail_has_no_pdf_until_the_address_is_confirmed(self):
        self.seller.does("PUT", f"shows/{self.show}", title="Ball")
        self.assertEqual(self.only_mail(self.ben, "Changed").pdf, b"")
        mail = self.only_mail(self.ben, "You received")
        self.assertEqual(mail.pdf, b"")
        self.assertIn("once you have confirmed your address", mail.text)
        self.assertRegex(mail.text, r"(?m)/account\r?$")
        self.confirm(self.ben)
        self.assertEqual(self.seller.scan(self.ben.pass_of(self.ticket)), "201")

    def test_the_owner_of_the_address_takes_the_ticket_over_with_a_reset(self):
        self.visitor.does("POST", "users/password-reset", email=self.ben.email)
        answer = self.visitor.call("POST", "users/password-reset/complete", password="the owner's",
                                   token=self.link_token(self.ben, "Reset"))
        self.assertEqual(self.ben.tries("GET", f"{self.path}/code"), "401 not_authorized")
        self.assertEqual(self.seller.scan(self.person(answer.session).pass_of(self.ticket)), "201")

    def test_a_confirmed_recipient_and_an_unconfirmed_buyer_get_their_codes_at_once(self):
        friend = self.person()
        self.confirm(friend)
        [bought] = self.ben.book(self.seller.publish())
        self.assertIn("code", self.ben.does("POST", f"tickets/{bought['id']}/code"))
        gift = self.ben.transfer(bought, friend)
        self.assertEqual(codes_in(self.only_mail(friend, "You received").pdf), [gift["code"]])


class WithoutMail(SharedShop):
    settings = {"mail.enabled": "false"}

    def test_a_transfer_is_refused_because_nobody_could_confirm(self):
        ticket = self.ann.buy(self.seller.sell())
        self.assertEqual(
            self.ann.tries("POST", f"tickets/{ticket['id']}/transfer", email=self.ben.email),
            "400 address_unconfirmed")
        self.assertEqual(self.seller.scan(ticket), "201")


if __name__ == "__main__":
    unittest.main()
