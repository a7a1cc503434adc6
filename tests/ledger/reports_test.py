"""Statements, exports and events all show the same money."""
import csv
import io
import shutil
import subprocess
import unittest
from collections import Counter
from decimal import Decimal

from ledger_shop import HELD, LedgerShop


def rows_of(text):
    return list(csv.DictReader(io.StringIO(text.removeprefix("\ufeff"))))


class WholeBooks(LedgerShop):
    """One test in a shop of its own, so that every sum is known."""
    settings = HELD

    def trade(self):
        first, refunded, _ = self.book(self.ann, 3)
        self.resell(first, self.ann, self.ben, 60)
        self.seller.refund(refunded)
        self.charge_back(self.book(self.ben, card="laterDispute")[0])
        self.pay_out_show()
        self.buy_listing(self.ben, card="createDispute")

    def accounts(self):
        return {"assets:gateway:charges": 560, "assets:gateway:refunds": -100,
                "assets:gateway:disputes": -200, "assets:gateway:transfers": -247,
                "assets:disputed": 100, f"liabilities:held:{self.seller.id}": -95,
                "income:commission": -18}

    def export(self, form, *source):
        return self.program.run("ledger", "export", *source, "--format", form)

    def check_statements(self):
        statements = self.seller.does("GET", "seller/statements")
        self.assertEqual(statements["live"], [])
        sums = Counter()
        for month in statements["test"]:  # two if the test runs at the turn of a month
            sums.update({name: month[name] for name in month.keys() - {"month", "closing"}})
        self.assertEqual(dict(sums), {"count": 3, "sales": 500, "fees": 15, "refunds": 100,
                                      "giftCards": 0, "fromBoxOffice": 0,
                                      "disputes": 100, "owed": 0, "covered": 0, "net": 285,
                                      "boxOffice": 0, "paid": 190})
        self.assertEqual(statements["test"][-1]["closing"],
                         {"held": 95, "due": 0, "paid": 190, "debt": 0})
        self.assertEqual(self.operator.does("GET", f"admin/accounts/{self.seller.id}/statements"),
                         statements)
        books = self.books()
        self.assertEqual([books[name] for name in ("gateway", "held", "disputed", "result")],
                         [13, 95, 100, 18])
        sales = self.seller.does("GET", f"shows/{self.show}/sales")
        self.assertEqual([sales["takings"], sales["refunded"]], [200, 100])

    def check_csv(self, text):
        by_account, by_entry = Counter(), Counter()
        for row in rows_of(text):
            by_account[row["account"]] += Decimal(row["amount"])
            by_entry[row["entry"]] += Decimal(row["amount"])
        self.assertEqual(set(by_entry.values()), {0})
        self.assertEqual({name: amount for name, amount in by_account.items() if amount},
                         {f"sandbox:{name}": amount for name, amount in self.accounts().items()})

    def check_with_hledger(self, journal):
        def check(accounts):
            asserted = "".join(f"    sandbox:{name}  0 USD = {amount} USD\n"
                               for name, amount in accounts.items())
            return subprocess.run(["hledger", "-f", "-", "check"], text=True, capture_output=True,
                                  input=f"{journal}\n2999-01-01 closing\n{asserted}")
        self.assertEqual(check(self.accounts()).stderr, "")
        self.assertNotEqual(check({"income:commission": -18.01}).returncode, 0)

    def test_statements_and_exports_agree_before_and_after_a_crash(self):
        self.trade()
        self.check_statements()
        self.restart()
        self.check_statements()
        node = ("--node", f"http://127.0.0.1:{self.node.port}")
        exports = {form: self.export(form, *node) for form in ("csv", "hledger")}
        self.node.process.stop()
        self.assertEqual({form: self.export(form, "data") for form in exports}, exports)
        self.check_csv(exports["csv"])
        if not shutil.which("hledger"):
            self.skipTest("hledger is not installed")
        self.check_with_hledger(exports["hledger"])


class Reports(LedgerShop):
    settings = HELD

    def events(self, person, subject):
        return [event["data"] for event in person.does("GET", f"events?after=0&subject={subject}")]

    def test_each_row_of_a_shows_sales_is_one_sale(self):
        first, voided = self.book(self.ann, 2)
        second = self.resell(first, self.ann, self.ben, 60)
        self.seller.does("POST", f"orders/{first['orderId']}/void", reason="A tout")
        rows = rows_of(self.seller.call("GET", f"shows/{self.show}/sales.csv").text)
        columns = ("ticket", "order", "buyer", "price", "status", "resale", "test")
        self.assertEqual([[row[name].removeprefix("'") for name in columns] for row in rows], [
            [first["id"], first["orderId"], self.ann.id, "100", "resold", "no", "yes"],
            [first["id"], second["orderId"], self.ben.id, "60", "sold", "yes", "yes"],
            [voided["id"], first["orderId"], self.ann.id, "100", "void", "no", "yes"]])

    def test_a_new_order_is_published_with_its_total_and_lines(self):
        tickets = self.book(self.ann, 3)
        [created] = self.events(self.ann, "order:created")
        self.assertEqual([created["total"], created["showId"]], [300, self.show])
        self.assertEqual(created["lines"],
                         [{"ticketId": each["id"], "price": 100} for each in tickets])

    def test_refunds_disputes_and_payouts_are_published_to_those_concerned(self):
        refunded, _ = self.book(self.ann, 2)
        self.seller.refund(refunded)
        self.book(self.ann, card="createDispute")
        self.pay_out_show()
        self.assertEqual([(each["status"], each["amount"], each["ticketIds"], each["test"])
                          for each in self.events(self.ann, "refund:updated")],
                         [(status, 100, [refunded["id"]], True)
                          for status in ("requested", "succeeded")])
        [dispute] = self.events(self.ann, "dispute:updated")
        self.assertEqual([dispute["status"], dispute["amount"]], ["open", 100])
        [payout] = self.events(self.seller, "payout:updated")
        self.assertEqual([payout["userId"], payout["amount"]], [self.seller.id, 95])
        for person in (self.ben, self.visitor):
            self.assertEqual(self.events(person, "refund:*,dispute:*,payout:*"), [])

    def test_test_money_is_never_live(self):
        self.book(self.ann)
        self.assertEqual(self.seller.does("GET", "seller/balance")["live"],
                         {"held": 0, "due": 0, "paid": 0, "debt": 0})
        [books] = self.operator.does("GET", "admin/ledger")["books"]
        self.assertEqual(books["mode"], "sandbox")

    def test_only_the_operator_reads_the_ledger(self):
        paths = ["ledger", *(f"ledger/{name}" for name in ("debts", "disputes", "held", "entries")),
                 f"accounts/{self.seller.id}/statements"]
        for person in (self.seller, self.visitor):
            self.assertEqual({person.tries("GET", f"admin/{path}") for path in paths}
                             | {person.tries("POST", "admin/payouts")}, {"401 not_authorized"})


if __name__ == "__main__":
    unittest.main()
