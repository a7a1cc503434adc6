"""What a theatre needs to close its month."""
import unittest
from datetime import datetime, timedelta, timezone

from office_shop import OfficeShop
from person import places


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
