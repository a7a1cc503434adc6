"""Tickets that go back for less than their price: a buyer's return, and a seller's refund."""
import unittest
from datetime import datetime, timedelta, timezone
from functools import partial

from ledger_shop import HELD, LedgerShop
from shared_shop import together

REFUSED = "401 not_authorized"


def send_back(person, *tickets, **more):
    return person.tries("POST", f"orders/{tickets[0]['orderId']}/refunds",
                        ticketIds=[each["id"] for each in tickets], **more)


class Returns(LedgerShop):
    settings, sends_mail = HELD, True

    def setUp(self):
        super().setUp()
        self.edit(returnHoursBefore=48, returnFee=20)

    def edit(self, **fields):
        return self.seller.does("PUT", f"shows/{self.show}", **fields)

    def test_a_buyer_gets_the_price_less_the_fee_once_and_the_place_is_free(self):
        first, second = self.book(self.ann, 2)
        self.assertEqual([first["returnTerms"][name] for name in ("refund", "fee")], [80, 20])
        self.assertEqual([send_back(self.ann, first, key="once") for _ in range(2)], ["201"] * 2)
        self.restart()
        self.assertEqual([send_back(person, first) for person in (self.ann, self.seller)],
                         ["400 already_refunded"] * 2)
        [refund] = self.sale(first)["refunds"]
        self.assertEqual([refund[name] for name in ("amount", "kept", "source")],
                         [80, 20, "holder"])
        self.assert_results(-120, 0, 114, 6)
        self.assertIn("80.00", self.only_mail(self.ann, "Refund").text)
        self.assertEqual([self.seller.scan(each) for each in (first, second)],
                         ["410 ticket_void", "201"])
        self.assertEqual(self.available(self.show), 49)

    def test_a_cancellation_returns_the_fee_too(self):
        [ticket] = self.book(self.ann)
        self.assertEqual(send_back(self.ann, ticket), "201")
        self.cancel_show()
        self.assert_results(0, 0, 0, 0)

    def test_a_fee_above_the_price_keeps_only_the_price(self):
        self.edit(returnFee=150)
        [ticket] = self.book(self.ann)
        self.assertEqual([ticket["returnTerms"]["refund"], send_back(self.ann, ticket)], [0, "201"])
        self.assert_results(-100, 0, 95, 5)
        self.settles_at(lambda: self.seller.scan(ticket), "410 ticket_void")

    def test_the_deadline_moves_with_the_show(self):
        [ticket] = self.book(self.ann)

        def starts_in(hours):
            start = datetime.now(timezone.utc) + timedelta(hours=hours)
            self.edit(timeZone="UTC", startsAt=start.strftime("%Y-%m-%dT%H:%M"))

        starts_in(47)
        self.assertEqual(send_back(self.ann, ticket), "409 not_returnable")
        self.assertNotIn("returnTerms", self.ann.pass_of(ticket))
        starts_in(49)
        self.assertEqual(send_back(self.ann, ticket), "201")

    def test_without_terms_a_buyer_returns_nothing(self):
        [ticket] = self.book(self.ann)
        self.assertNotIn("returnFee", self.edit(returnHoursBefore=None))
        self.assertEqual(send_back(self.ann, ticket), REFUSED)

    def test_only_an_unused_ticket_that_the_buyer_still_holds_is_returned(self):
        used, given, resold, kept = self.book(self.ann, 4)
        self.seller.scan(used)
        gift = self.ann.transfer(given, self.ben)
        bought = self.resell(resold, self.ann, self.ben, 100)
        self.assertEqual([send_back(self.ann, used), send_back(self.ann, given, kept),
                          send_back(self.ann, resold), send_back(self.ann, kept, amount=100),
                          send_back(self.ben, gift), send_back(self.ben, bought)],
                         ["409 ticket_used", *[REFUSED] * 4, "409 not_returnable"])
        self.assertEqual([self.ben.pass_of(each).get("returnTerms") for each in (gift, bought)],
                         [None, None])
        self.assertEqual(self.sale(kept)["refunds"], [])

    def test_a_ticket_is_either_given_away_or_returned(self):
        for ticket in self.book(self.ann, 8):
            give = partial(self.ann.tries, "POST", f"tickets/{ticket['id']}/transfer",
                           email=self.ben.email)
            answers = together(partial(send_back, self.ann, ticket), give)
            self.assertEqual(sum(each.startswith("2") for each in answers), 1, answers)

    def test_after_an_amount_only_the_seller_refunds_and_only_what_is_left_of_the_ticket(self):
        first, _ = self.book(self.ann, 2)
        self.seller.does("POST", f"orders/{first['orderId']}/refunds", amount=100)
        self.assertEqual([send_back(self.ann, first), send_back(self.seller, first, amount=50.01),
                          send_back(self.seller, first, amount=50)],
                         ["409 not_returnable", "400 refund_too_large", "201"])
        self.assert_results(-50, 0, 47.5, 2.5)

    def test_a_seller_refunds_a_ticket_less_a_fee_once(self):
        first, second = self.book(self.ann, 2)
        self.assertEqual([send_back(self.seller, first, amount=98),
                          send_back(self.seller, first, amount=98),
                          send_back(self.seller, first, second, amount=98)],
                         ["201", "400 already_refunded", "400 already_refunded"])
        self.assertEqual(self.available(self.show), 49)
        self.assertEqual(self.seller.does("POST", f"orders/{first['orderId']}/refunds")["amount"],
                         100)
        self.assert_results(-2, 0, 1.9, 0.1)

    def test_bad_terms_get_an_error_at_their_field(self):
        self.edit(returnHoursBefore=8760)
        self.edit(returnHoursBefore="", returnFee="")
        for field, body in (("returnHoursBefore", {"returnHoursBefore": 8761}),
                            ("returnHoursBefore", {"returnHoursBefore": "soon"}),
                            ("returnHoursBefore", {"returnFee": 2}),
                            ("returnFee", {"returnHoursBefore": 0, "returnFee": -1})):
            errors = self.seller.call("PUT", f"shows/{self.show}", **body).json["errors"]
            self.assertEqual([each["field"] for each in errors], [field], body)


if __name__ == "__main__":
    unittest.main()
