"""Reserve now, and pay at the counter, by a link or by bank transfer."""
import re
import unittest
from datetime import UTC, datetime, timedelta

from office_shop import PERIOD, OfficeShop, picked
from person import SHOW, places
from program import eventually
from shared_shop import SharedShop, together

BANK = {"holder": "Town Theatre", "iban": "de89 3704 0044 0532 0130 00"}
SCHOOL = {"name": "Hill School", "address": "2 Hill Road\nBonn", "country": "de"}


class PayLater(OfficeShop):
    sends_mail = True
    settings = OfficeShop.settings | {"orders.live_per_buyer_max": "1"}

    def setUp(self):
        super().setUp()
        self.seller.does("PUT", "seller/bank-account", **BANK)
        self.show = self.seller.publish(capacity=100, price=10.70, taxRate=7, payLaterDays=7,
                                        payLaterPlaces=3)

    def reserve(self, quantity=2, **more):
        return self.sell(self.show, quantity, "later", **more)["orderId"]

    def receive(self, order, payment="transfer", **more):
        return self.seller.does("POST", f"orders/{order}/receipts", payment=payment, **more)

    def takings(self):
        lines = self.seller.does("GET", f"box-office/report?{PERIOD}")["test"]
        return {each["payment"]: each["net"] for each in lines}

    def books(self):
        [month] = self.seller.does("GET", "seller/books")["test"]
        return picked(month, "income", "tax", "openInvoices")

    def test_a_school_gets_an_invoice_and_its_codes_only_after_its_transfer(self):
        order = self.reserve(60, invoice=True, email=self.ann.email, **SCHOOL)
        [invoice] = self.documents(order, 1)
        terms = self.sale(order)["payLater"]
        digits = terms["reference"][4:] + "2715" + terms["reference"][2:4]
        self.assertEqual([int(digits) % 97, terms["due"]], [1, 642])
        mail = self.only_mail(self.ann, "Your reservation")
        for text in mail.text, self.printed(invoice):
            self.assertIn("DE89 3704 0044 0532 0130 00", text)
            self.assertIn(terms["reference"], text.replace(" ", ""))
        for text in "Germany", "60 ×", self.sale(order)["orderNumber"]:
            self.assertIn(text, self.printed(invoice))
        self.assertEqual([mail.pdf, self.books()], [b"", [600, 42, 642]])
        self.assertGreaterEqual(self.seller.call("GET", f"orders/{order}/tickets.pdf").status, 400)
        [found] = self.seller.does("POST", "seller/orders/search", text=terms["reference"])
        [listed] = self.seller.does("GET", "box-office/reservations")
        self.assertEqual([found["orderId"], listed["orderId"]], [order] * 2)

        self.assertEqual(self.receive(order)["orderStatus"], "complete")
        self.assertTrue(self.only_mail(self.ann, "Your tickets").pdf)
        self.assertEqual([self.takings(), self.books()], [{"transfer": 642}, [600, 42, 0]])
        self.assertEqual(self.documents(order, 1), [invoice])
        self.assertEqual(self.seller.does("GET", "box-office/reservations"), [])

    def test_staff_reserve_beyond_the_limit_on_unpaid_orders_and_a_caller_pays_on_collection(self):
        _, order = (self.reserve(name="Kim") for _ in range(2))
        self.assertEqual(len(self.seller.does("POST", "seller/orders/search", text="Kim")), 2)
        self.restart()
        self.receive(order, "cash")
        self.assertTrue(self.pdf(f"/api/orders/{order}/tickets.pdf").startswith(b"%PDF"))
        self.assertEqual([self.takings(), self.available(self.show)], [{"cash": 21.40}, 96])

    def test_the_mailed_link_pays_by_card(self):
        order = self.reserve(email=self.ann.email)
        [token] = set(re.findall(r"#guest=([\w.-]+)",
                                 self.only_mail(self.ann, "Your reservation").text))
        guest = self.person({"Authorization": f"Bearer {token}"})
        self.assertEqual(len(guest.pay({"id": order, "status": "created"})), 2)
        self.documents(order, 1)
        self.assertEqual([self.takings(), self.books()[0]], [{}, 20])

    def test_instalments_add_up_and_too_much_is_owed_until_it_is_paid_back(self):
        order = self.reserve()
        part = self.receive(order, amount=20)
        self.assertEqual([part["orderStatus"], part["payLater"]["due"]], ["created", 1.40])
        paid = self.receive(order, amount=5)
        self.assertEqual(picked(paid, "orderStatus", "owed", "refunds"), ["complete", 3.60, []])
        self.assertEqual(self.takings(), {"transfer": 25})
        self.assertEqual(self.seller.does("POST", f"orders/{order}/paybacks")["owed"], 0)
        self.assertEqual(self.takings(), {"transfer": 21.40})

    def test_a_deposit_in_cash_and_the_rest_by_transfer_pay_the_order_without_a_refund(self):
        order = self.reserve(email=self.ann.email)
        self.only_mail(self.ann, "Your reservation")
        self.assertEqual(self.receive(order, "cash", amount=5)["payLater"]["due"], 16.40)
        self.assertEqual(self.seller.does("GET", "box-office/owed"), [])
        eventually("a mail with the rest", lambda: any(
            re.search(r"16\.40.* is still due", mail.text) for mail in self.mails(self.ann, "")))
        self.assertEqual(picked(self.receive(order), "orderStatus", "owed"), ["complete", 0])
        lines = self.seller.does("GET", f"box-office/report?{PERIOD}")["test"]
        self.assertEqual({each["payment"]: picked(each, "net", "refunds") for each in lines},
                         {"cash": [5, 0], "transfer": [16.40, 0]})

    def test_an_invoice_needs_a_name_and_an_address(self):
        for field in "name", "address":
            refused = self.seller.call("POST", "box-office/sales", payment="later", invoice=True,
                                       **places(self.show), **SCHOOL | {field: " "})
            self.assert_refused(refused, "invalid_order", field)

    def test_two_clerks_and_a_repeated_request_record_one_payment(self):
        order = self.reserve()
        answers = together(*[lambda: self.seller.tries("POST", f"orders/{order}/receipts",
                                                       payment="cash")] * 4)
        self.assertEqual(answers.count("200"), 1)
        other = self.reserve()
        for _ in range(2):
            self.receive(other, "cash", key="part", amount=1)
        self.assertEqual(self.takings(), {"cash": 22.40})

    def test_a_reservation_is_reminded_once_then_ends_and_a_late_transfer_is_owed(self):
        order = self.reserve(invoice=True, email=self.ann.email, **SCHOOL)
        self.documents(order, 1)
        soon = (datetime.now(UTC) + timedelta(seconds=3)).strftime("%Y-%m-%dT%H:%M:%S")
        self.seller.does("PUT", f"shows/{self.show}", timeZone="UTC", startsAt="2037-06-14T19:30")
        self.seller.does("PUT", f"orders/{order}/pay-by", payBy=soon)
        self.only_mail(self.ann, "Your reservation has ended")
        self.only_mail(self.ann, "Your reservation is not paid yet")
        self.assertEqual([each["total"] for each in self.documents(order, 2)], [21.40, -21.40])
        self.assertEqual([self.available(self.show), self.books()], [100, [0, 0, 0]])
        late = self.receive(order, amount=21.40)
        self.assertEqual(picked(late, "orderStatus", "owed"), ["cancelled", 21.40])
        self.assertEqual(len(self.seller.does("GET", "box-office/owed")), 1)

    def test_a_cancelled_show_ends_reservations_and_owes_what_has_arrived(self):
        unpaid, part, paid = (self.reserve() for _ in range(3))
        self.receive(part, amount=5)
        self.receive(paid)
        self.seller.does("POST", f"shows/{self.show}/cancel")
        eventually("the debts", lambda: [self.sale(each)["owed"] for each in (part, paid)]
                   == [5, 21.40] and self.sale(unpaid)["orderStatus"] == "cancelled")
        for each in part, paid:
            self.seller.does("POST", f"orders/{each}/paybacks")
        self.assertEqual(self.takings(), {"transfer": 0})

    def test_online_it_needs_the_sellers_offer_a_proved_address_and_room_under_the_cap(self):
        def tries(person, quantity, show=self.show):
            return person.tries("POST", "orders", **places(show, quantity), payLater=True)

        self.assertEqual(tries(self.person(confirmed=False), 1), "403 account_required")
        self.assertEqual(tries(self.ann, 1, self.seller.publish()),
                         "409 not_payable_later")
        self.reserve(10)
        self.assertEqual(tries(self.ann, 2), "201")
        self.restart()
        self.assertEqual(tries(self.ben, 2), "409 not_payable_later")
        [order] = self.ann.does("GET", "orders")
        self.assertGreater(order["expiresInMs"], 6 * 86_400_000)
        self.assertEqual(self.ann.call("POST", f"orders/{order['id']}/receipts",
                                       payment="cash").status, 401)
        self.receive(order["id"])
        self.assertEqual(tries(self.ben, 3), "201")
        ticket, _ = self.ann.does("GET", f"orders/{order['id']}/tickets")
        self.assertEqual(self.seller.scan(ticket), "201")

    def test_a_bad_amount_deadline_or_iban_is_refused_at_its_field(self):
        order = self.reserve()
        for amount in 0, -1, "much", 1.234:
            self.assert_refused(self.seller.call("POST", f"orders/{order}/receipts", amount=amount,
                                                 payment="cash"), "invalid_receipt", "amount")
        for day in "2020-01-01", "2037-06-15", "soon":
            self.assert_refused(self.seller.call("POST", "box-office/sales", payment="later",
                                                 payBy=day, **places(self.show)),
                                "invalid_order", "payBy")
        for field, value in ("iban", "DE89 3704 0044 0532 0130 01"), ("iban", ""), ("bic", "X"):
            self.assert_refused(self.seller.call("PUT", "seller/bank-account",
                                                 **BANK | {field: value}),
                                "invalid_bank_account", field)
        self.assertEqual(self.available(self.show), 98)

    def test_a_new_iban_is_told_to_the_owner_and_earlier_orders_keep_theirs(self):
        order = self.reserve()
        self.seller.does("PUT", "seller/bank-account", holder="X", iban="GB33BUKB20201555555555")
        self.assertEqual([self.sale(each)["payLater"]["bank"]["iban"][:2]
                          for each in (order, self.reserve())], ["DE", "GB"])
        eventually("the notice", lambda: any("bank account" in mail.text
                                             for mail in self.mails(self.seller, "")))


class WithPayouts(SharedShop):
    settings = {"payments.connect": "true"}

    def test_a_shop_with_payouts_has_no_paying_later_online_and_no_resale_fee(self):
        for fields in {"payLaterDays": 7, "payLaterPlaces": 3}, {"resaleFee": 1}:
            refused = self.seller.call("POST", "shows", **SHOW, **fields)
            self.assertEqual([each["field"] for each in refused.json["errors"]], [[*fields][0]])


if __name__ == "__main__":
    unittest.main()
