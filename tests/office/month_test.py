"""What a theatre needs to close its month."""
import unittest
from datetime import datetime, timedelta, timezone

from office_shop import OfficeShop, picked
from person import places
from program import eventually


class Month(OfficeShop):
    def test_added_tax_is_rounded_once_so_the_net_price_stays_as_typed(self):
        for price, total, tax in (12.50, 133.75, 8.75), (12.30, 131.61, 8.61):
            show = self.seller.publish(price=price, taxRate=7, taxIncluded=False)
            [category] = self.ann.does("GET", f"shows/{show}")["categories"]
            self.assertEqual(category["netPrice"], price)
            order = self.ann.book(show, 10)[0]["orderId"]
            [invoice] = self.documents(order, 1)
            self.assertEqual([self.sale(order)["total"], invoice["tax"]], [total, tax])

    def test_a_kept_fee_stays_on_the_invoice_with_its_tax(self):
        show = self.seller.publish(price=20, bookingFee=2, taxRate=10)
        ticket, _ = self.ann.book(show, 2)
        order = ticket["orderId"]
        self.documents(order, 1)
        self.seller.does("POST", f"orders/{order}/refunds", ticketIds=[ticket["id"]], amount=20)
        self.assertEqual([each["tax"] for each in self.documents(order, 2)], [4, -1.82])
        self.assertEqual(self.ann.refunded(ticket), 20)

    def test_an_address_after_the_payment_brings_a_credit_note_and_a_new_invoice(self):
        show = self.seller.publish(price=150, taxRate=7, addressAbove=250)
        self.assertNotIn("needsAddress", self.sale(self.ben.hold(show)["id"]))
        order = self.ann.book(show, 2)[0]["orderId"]
        self.documents(order, 1)
        self.assertTrue(self.sale(order)["needsAddress"])
        path, firm = f"orders/{order}/contact", {"name": "Firm", "address": "Vienna"}
        self.assert_refused(self.ann.call("PUT", path, **firm, country="Austria"),
                            "invalid_contact", "country")
        for _ in range(2):
            self.ann.does("PUT", path, **firm, country="AT")
            documents = self.documents(order, 3)
        self.assertEqual([picked(each, "kind", "total", "buyerName") for each in documents],
                         [["invoice", 300, ""], ["credit_note", -300, ""],
                          ["invoice", 300, "Firm"]])
        self.assertIn("Austria", self.printed(documents[2]))
        self.assertNotIn("needsAddress", self.sale(order))
        self.seller.does("POST", f"orders/{order}/refunds")
        self.assertEqual(picked(self.documents(order, 4)[3], "corrects", "total", "buyerName"),
                         [documents[2]["number"], -300, "Firm"])

    def test_the_seller_keeps_a_resale_fee_until_the_show_is_cancelled(self):
        show = self.seller.publish(price=30, taxRate=7, resaleFee=2)
        [ticket] = self.ann.book(show)
        self.ann.resell(ticket, 30)
        bought = self.ben.buy(ticket["id"])
        eventually("the refund", lambda: self.ann.refunded(ticket) == 28)
        self.assertEqual([each["total"] for each in self.documents(ticket["orderId"], 2)],
                         [30, -28])
        self.seller.does("POST", f"shows/{show}/cancel")
        eventually("both refunds",
                   lambda: [self.ann.refunded(ticket), self.ben.refunded(bought)] == [30, 30])

    def test_the_doors_cash_can_be_entered_for_31_days_after_the_show(self):
        show = self.seller.publish()
        for days, answer in (1, "201"), (31, "201"), (32, "400 not_on_sale"):
            start = datetime.now(timezone.utc) - timedelta(days=days)
            self.seller.does("PUT", f"shows/{show}", timeZone="UTC",
                             startsAt=start.strftime("%Y-%m-%dT%H:%M"))
            self.assertEqual(self.seller.tries("POST", "box-office/sales", payment="cash",
                                               **places(show)), answer, days)
        self.assertEqual(self.ann.tries_to_hold(show), "400 not_on_sale")


if __name__ == "__main__":
    unittest.main()
