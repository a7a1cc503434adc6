"""The search for orders, the export, and messages to holders."""
import re
import types
import unittest

from mail_server import text_in
from office_shop import OfficeShop, picked
from program import eventually

TEST_NOTICE = "This is a test. It is not valid once the shop takes real money. "
MESSAGE = {"subject": "Parking", "text": "The car park is <closed>.\nCome by tram."}


class Audience(OfficeShop):
    sends_mail = True

    def found(self, text, seller=None):
        rows = (seller or self.seller).does("POST", "seller/orders/search", text=text)
        return [row["orderId"] for row in rows]

    def test_an_order_is_found_by_name_address_or_reference_and_only_by_its_seller(self):
        show = self.seller.publish(taxRate=7)
        [ticket] = self.ann.book(show)
        online = ticket["orderId"]
        [invoice] = self.documents(online, 1)
        cash = self.sell(show, name="Zoë Müller", email="zoe@example.com")["orderId"]
        cases = {"zoe muller": cash, "Mül": cash, "ZOE@example.com": cash, self.ann.email: online,
                 online: online, ticket["id"]: online, ticket["code"]: online,
                 ticket["reference"]: online, ticket["reference"].replace("-", "").lower(): online,
                 invoice["number"]: online}
        for text, order in cases.items():
            self.assertEqual((self.found(text), self.found(text, self.ben)), ([order], []), text)
        self.assertEqual(self.found("nobody"), [])

    def test_a_reference_typed_like_a_name_is_not_searched_in_every_later_show(self):
        show = self.seller.publish(capacity=300)
        for _ in range(300):  # a tenth of all references have no digit
            [ticket] = self.ann.book(show)
            if (word := ticket["reference"].replace("-", "")).isalpha():
                break
        order = [ticket["orderId"]]
        self.assertEqual([self.found(text) for text in (word, word.lower(), word.capitalize())],
                         [order, order, []])
        rows = self.seller.does("POST", "seller/orders/search", text=word.capitalize(), showId=show)
        self.assertEqual([row["orderId"] for row in rows], order)

    def test_a_printed_reference_finds_the_cash_sale_of_a_cancelled_show(self):
        show = self.seller.publish()
        order = self.sell(show)["orderId"]
        printed = text_in(self.pdf(f"/api/orders/{order}/tickets.pdf"))
        [reference] = re.findall(r"\b[A-Z2-9]{4}-[A-Z2-9]{4}\b", printed)
        self.seller.does("POST", f"shows/{show}/cancel")
        eventually("the debt", lambda: self.seller.does("GET", "box-office/owed"))
        self.assertEqual(self.found(reference), [order])

    def test_a_common_name_gives_the_newest_orders_and_is_still_found_in_one_show(self):
        quiet, busy = self.seller.publish(), self.seller.publish(capacity=60)
        first = self.sell(quiet, name="Kim Lee")["orderId"]
        later = [self.sell(busy, name="Kim Lee")["orderId"] for _ in range(60)]
        found = self.found("lee")
        self.assertEqual((len(found), found[:49]), (50, later[:10:-1]))
        rows = self.seller.does("POST", "seller/orders/search", text="lee", showId=quiet)
        self.assertEqual([row["orderId"] for row in rows], [first])

    def test_the_export_names_buyer_and_holder_and_keeps_refunded_sales(self):
        show = self.seller.publish(capacity=2)
        given, refunded = self.ann.book(show, 2)
        self.ann.transfer(given, self.ben)
        self.seller.refund(refunded)
        self.sell(show, name="=1+1")
        rows = self.rows(f"shows/{show}/sales.csv")
        self.assertEqual(
            [picked(row, "status", "channel", "buyer name", "buyer email", "holder email")
             for row in rows],
            [["sold", "online", "", self.ann.email, self.ben.email],
             ["sold", "cash", "'=1+1", "", ""],
             ["refunded", "online", "", self.ann.email, ""]])
        for row in rows:
            self.assertRegex(row["purchased at"], r"^\d{4}-\d\d-\d\d \d\d:\d\d")

    def test_a_closed_account_leaves_no_name_or_address(self):
        show = self.seller.publish()
        order = self.ann.hold(show)
        self.ann.does("PUT", f"orders/{order['id']}/contact", name="Ann Abbott")
        self.seller.refund(self.ann.pay(order)[0])
        self.ann.close_account()
        self.assertEqual(self.found("Abbott") + self.found(self.ann.email), [])
        [row] = self.rows(f"shows/{show}/sales.csv")
        self.assertEqual(picked(row, "buyer name", "buyer email"), ["", ""])

    def test_a_message_reaches_each_present_holder_once_as_its_preview_says(self):
        show, gone = self.seller.publish(), self.person()
        guest = types.SimpleNamespace(email="guest@example.com")
        self.ann.book(show)
        self.ann.transfer(self.ann.book(show, 2)[0], self.ben)
        self.seller.refund(gone.book(show)[0])
        self.sell(show, email=guest.email)
        self.sell(show)
        path = f"shows/{show}/messages"
        preview = self.seller.does("POST", f"{path}/preview", **MESSAGE)
        self.assertEqual(picked(preview, "recipients", "unreachable"), [3, 1])
        for _ in range(2):
            self.seller.call("POST", path, key="once", **MESSAGE)
        for holder in (self.ann, self.ben, guest):
            mail = self.only_mail(holder, "Parking")
            self.assertEqual([mail.subject, mail.text.split()],
                             [preview["subject"], (TEST_NOTICE + preview["text"]).split()])
        self.assertEqual(self.mails(gone, "Parking"), [])

    def test_messages_have_a_quota(self):
        path = f"shows/{self.seller.publish()}/messages"
        for field, text in (("subject", "x" * 151), ("subject", ""), ("text", "x" * 2001)):
            self.assert_refused(self.seller.call("POST", path, **MESSAGE | {field: text}),
                                "invalid_message", field)
        self.assertEqual([self.seller.tries("POST", path, **MESSAGE) for _ in range(4)],
                         ["201"] * 3 + ["409 too_many_messages"])


if __name__ == "__main__":
    unittest.main()
