"""Tax, booking fees, invoices and credit notes."""
import unittest

from office_shop import PERIOD, OfficeShop, picked
from person import SHOW, floor
from program import eventually
from shared_shop import together


class Prices(OfficeShop):
    def test_every_price_that_a_buyer_sees_includes_the_fee(self):
        show, _ = self.seated_show(taxRate=7, bookingFee=1.5, title="Feeshow")
        [category] = self.visitor.does("GET", f"shows/{show}")["categories"]
        self.assertEqual(picked(category, "price", "totalPrice"), [20, 21.5])
        self.assertEqual(self.visitor.does("GET", f"shows/{show}/seats")[0]["totalPrice"], 21.5)
        order = self.ann.hold(show, 2)
        self.assertEqual(picked(order, "total", "bookingFee", "tax"), [43, 3, 2.81])

    def test_tax_and_fee_can_each_be_included_or_added(self):
        for tax_included, fee_included, total in ((True, True, 100), (True, False, 110),
                                                  (False, True, 119), (False, False, 130.9)):
            show = self.seller.publish(price=100, taxRate="19%", bookingFee=10,
                                       taxIncluded=tax_included, feeIncluded=fee_included)
            self.assertEqual(self.person().hold(show)["total"], total)

    def test_a_free_ticket_has_no_fee_and_no_invoice(self):
        [ticket] = self.ann.book(self.seller.publish(price=0, taxRate=7, bookingFee=2))
        self.assertEqual(picked(self.sale(ticket["orderId"]), "total", "invoicePending"), [0, None])

    def test_a_bad_rate_or_fee_is_refused_at_its_field(self):
        form = SHOW | {"categories": floor()}
        for field, value in (("taxRate", 101), ("taxRate", -1), ("taxRate", "seven"),
                             ("taxRate", 7.0001), ("bookingFee", -1), ("taxIncluded", "maybe")):
            self.assert_refused(self.seller.call("POST", "shows", **form | {field: value}),
                                "invalid_show", field)
        self.assertEqual(self.seller.does("POST", "shows", **form, taxRate="7,5")["taxRate"], 7.5)

    def test_a_rate_needs_invoice_details(self):
        self.assert_refused(self.ann.call("POST", "shows", **SHOW, categories=floor(), taxRate=7),
                            "invalid_invoice_details", "taxRate")


class Documents(OfficeShop):
    settings = OfficeShop.settings | {"orders.live_per_buyer_max": "1000000"}

    def test_tax_is_rounded_once_and_refunds_return_exactly_that(self):
        show = self.seller.publish(price=99, taxRate=22)
        tickets = self.ann.book(show, 5)
        order = tickets[0]["orderId"]
        [invoice] = self.documents(order, 1)
        self.assertEqual(picked(invoice, "total", "tax", "net"), [495, 89.26, 405.74])
        self.assertRegex(self.printed(invoice, self.ann), r"Total 405.74 USD 89.26 USD 495.00 USD")
        exported = self.rows(f"shows/{show}/sales.csv")
        self.assertAlmostEqual(sum(float(row["tax"]) for row in exported), 89.26)
        self.seller.refund(tickets[0])
        self.documents(order, 2)
        for ticket in tickets[1:]:
            self.seller.refund(ticket)
        eventually("the credit notes", lambda: "invoicePending" not in self.sale(order))
        notes = self.sale(order)["invoices"][1:]
        self.assertAlmostEqual(sum(each["tax"] for each in notes), -89.26)

    def test_a_credit_note_corrects_an_invoice_that_never_changes(self):
        show = self.seller.publish(price=11.9, taxRate=19)
        order = self.ann.hold(show, 3)
        self.ann.does("PUT", f"orders/{order['id']}/contact", name="Łucja Ltd", address="2 Lane")
        ticket = self.ann.pay(order)[0]
        [invoice] = self.documents(order["id"], 1)
        before = self.pdf(invoice["url"])
        self.seller.does("PUT", f"shows/{show}", taxRate=7)
        self.seller.does("PUT", "seller/invoice-details", address="9 New Road")
        for _ in range(2):
            self.seller.call("POST", f"orders/{order['id']}/refunds", key="once",
                             ticketIds=[ticket["id"]])
        same, note = self.documents(order["id"], 2)
        self.assertEqual((same, self.pdf(same["url"])), (invoice, before))
        self.assertEqual(picked(invoice, "number", "net", "tax"), ["TEST-TT-000001", 30, 5.7])
        self.assertEqual(picked(note, "number", "corrects", "net", "tax", "taxRate"),
                         ["TEST-TT-000002", invoice["number"], -10, -1.9, 19])
        for part in ("1 Market Square", "Łucja Ltd", "DE123"):
            self.assertIn(part, self.printed(invoice))
        self.assertRegex(self.printed(note), "Credit note TEST-TT-000002.*9 New Road")
        self.assertEqual(self.ben.call("GET", invoice["url"].removeprefix("/api/")).status, 401)

    def test_numbers_have_no_gaps_after_a_crash_and_the_report_adds_them_up(self):
        low, high = (self.seller.publish(price=price, taxRate=rate)
                     for price, rate in ((10.7, 7), (11.9, 19)))
        self.restart({"payments.invoice_every": "0s"})
        tickets = together(*[lambda show=show: self.ann.book(show)[0]
                             for show in [low, high] * 6])
        self.ben.cancel(self.ben.hold(low))
        self.assertEqual(picked(self.seller.does("GET", f"seller/tax-report?{PERIOD}"),
                                "pending", "test"), [True, []])
        self.restart()
        for ticket in tickets:
            self.documents(ticket["orderId"], 1)
        self.seller.does("POST", f"shows/{high}/cancel")
        for ticket in tickets[1::2]:
            self.documents(ticket["orderId"], 2)
        numbers = [f"TEST-TT-{number:06}" for number in range(1, 19)]
        self.assertEqual([row["number"] for row in self.rows(f"seller/invoices.csv?{PERIOD}")],
                         numbers)
        first_page = self.seller.call("GET", f"seller/invoices?{PERIOD}&limit=10")
        both = first_page.json + self.node.get(first_page.next_path, self.seller.headers).json
        self.assertEqual([each["number"] for each in both], numbers)
        report = self.seller.does("GET", f"seller/tax-report?{PERIOD}")
        self.assertEqual([picked(line, "taxRate", "net", "tax", "invoices", "creditNotes")
                          for line in report["test"]], [[7, 60, 4.2, 6, 0], [19, 0, 0, 6, 6]])
        self.assertEqual(picked(report, "live", "pending"), [[], False])

    def test_a_bad_period_is_refused_at_its_field(self):
        for query, field in (("from=2027-02-30&to=2027-03-01", "from"),
                             ("from=2027-03-02&to=2027-03-01", "to"),
                             ("from=2027-01-01&to=2028-01-02", "to"),
                             (f"{PERIOD}&timeZone=Mars", "timeZone")):
            self.assert_refused(self.seller.call("GET", f"seller/tax-report?{query}"),
                                "invalid_parameter", field)


if __name__ == "__main__":
    unittest.main()
