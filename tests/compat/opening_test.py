"""The shops of release 0.3.0 get opening balances that equal the money that really moved."""
import csv
import gzip
import io
import json
import os
import tempfile
import unittest
from collections import Counter
from pathlib import Path

from market import Client, serve_fixture
from opening import wait_until_opened
from program import Program, eventually

BINARY = Path(os.environ["USHER_BIN"]).resolve()
RELEASE = Path(__file__).parent / "releases/0.3.0"
needs_raft = unittest.skipUnless((BINARY.parent / "libusher_raft.so").exists(), "no Raft core")


def cents(amount):
    return round(float(amount) * 100)


def total(rows, *statuses):
    return sum(cents(row["amount"]) for row in rows if row["status"] in statuses)


def without_zeros(sums):
    return {name: amount for name, amount in sums.items() if amount}


class OpeningCase(unittest.TestCase):
    maxDiff = None

    def unpack(self, name, facts):
        self.recorded = json.loads(facts)
        self.program = Program(BINARY, Path(self.enterContext(tempfile.TemporaryDirectory())))
        self.program.unpack(RELEASE / f"{name}.tar.xz", self.recorded["time"])

    def connect(self, node):
        self.client = Client(node, self.recorded["names"], self.recorded["callers"])

    def call(self, who, request, body=None):
        answer = self.client.send(who, request, body)
        self.assertLess(answer.status, 300, answer.text)
        return answer.json if answer.text else None

    def debts(self):
        names = {value: name for name, value in self.recorded["names"].items()}
        return {names[row["orderId"]]: (row["owed"], row["needsReview"])
                for row in self.call("operator", "GET /admin/ledger/debts")}

    def instruct(self, order, instruction):
        self.call("operator", f"POST /admin/orders/$order_{order}/instructions",
                  {"instruction": instruction, "reason": "reviewed"})


class RecordedShops(OpeningCase):
    def unpack_market(self, name):
        self.unpack(name, gzip.decompress((RELEASE / f"{name}.json.gz").read_bytes()))
        self.has_payouts = name != "market"

    def recorded_bodies(self, ending):
        return {(old["request"][0], old["request"][1]): old["response"]["body"]
                for old in self.recorded["reads"]
                if old["request"][1].endswith(ending) and old["response"]["status"] == 200}

    def moved(self):
        """In cents, from the sales as the release itself showed them to the operator."""
        sums = Counter()
        for (who, _), sale in self.recorded_bodies("/payment").items():
            if who != "operator" or sale["orderStatus"] != "complete":
                continue
            sums.update({"charges": cents(sale["total"]),
                         "refunds": -total(sale["refunds"], "succeeded"),
                         "disputes": -total(sale["disputes"], "open", "lost"),
                         "disputed": total(sale["disputes"], "open"),
                         "owed": -cents(sale["owed"]), "commission": -cents(sale["fee"]),
                         "transfers" if self.has_payouts else "takings": -cents(sale["net"])})
        self.assertEqual(sum(sums.values()), 0)
        return without_zeros(sums)

    def exported(self, *directories):
        sums = Counter()
        text = self.program.run("ledger", "export", *directories, "--format", "csv")
        for row in csv.DictReader(io.StringIO(text)):
            mode, _, *path = row["account"].split(":")
            self.assertEqual([mode, row["cause"]], ["sandbox", "opening"])
            sums[path[1] if path[0] == "gateway" else path[0]] += cents(row["amount"])
        return without_zeros(sums)

    def assert_totals_as_recorded(self):
        for (who, request), old in self.recorded_bodies("/seller/totals").items():
            self.assertEqual(self.call(who, request), old, who)

    def is_opened(self):
        """Also checks the totals, which must be right at every stage."""
        self.assert_totals_as_recorded()
        ledger = self.call("operator", "GET /admin/ledger")
        self.assertEqual({(books["mode"], each["account"]): each["amountMinor"]
                          for books in ledger["books"] for each in books["accounts"]},
                         {("sandbox", account): amount for account, amount in self.moved().items()})
        return not ledger["hasUnopenedBooks"]

    def assert_opens(self, node):
        self.connect(node)
        eventually("the opened books", self.is_opened)
        self.assertEqual(self.debts(), {"order_owed": (19.99, True)})

    def test_a_standalone_shop_has_the_same_balances_before_during_and_after_the_opening(self):
        for name in ("market", "payouts"):
            self.unpack_market(name)
            self.assertEqual(self.exported("data"), self.moved())
            with serve_fixture(self.program, name) as [node]:
                self.assert_opens(node)
            self.assertEqual(self.exported("data"), self.moved())
            self.program.run("verify", "data")

    def test_an_old_debt_is_paid_on_the_operators_instruction(self):
        self.unpack_market("payouts")
        with serve_fixture(self.program, "payouts") as [node]:
            self.assert_opens(node)
            self.instruct("owed", "pay")
            eventually("the refund", lambda: self.debts() == {})
            sale = self.call("buyer", "GET /orders/$order_owed/payment")
            self.assertEqual([sale["refunded"], sale["owed"]], [19.99, 0])
        self.program.run("verify", "data")

    @needs_raft
    def test_a_cluster_opens_its_books_on_every_node(self):
        self.unpack_market("partial")
        with serve_fixture(self.program, "partial") as nodes:
            for node in nodes:
                self.connect(node)
                eventually("the ledger",
                           lambda: self.client.send("operator", "GET /admin/ledger").status == 200)
                self.assert_opens(node)
        directories = [each.name for each in self.program.folder.glob("node?")]
        self.assertEqual(self.exported(*directories), self.moved())
        for directory in directories:
            self.program.run("verify", directory)


class WrongResales(OpeningCase):
    """Three tickets were bought at 100 and resold at 60; see record_resales.py."""

    def setUp(self):
        self.unpack("resales", (RELEASE / "resales.json").read_text())
        self.addCleanup(self.program.run, "verify", "data")
        [node] = self.enterContext(serve_fixture(self.program, "payouts"))
        self.connect(node)
        wait_until_opened(node)

    def paid(self):
        self.call("operator", "POST /admin/payouts")
        return [self.call(who, "GET /seller/balance")["test"]["paid"]
                for who in ("seller", "buyer")]

    def test_a_reseller_without_ticket_or_money_is_owed_the_price(self):
        self.assertEqual(self.debts(),
                         {"order_refunded": (100, True), "order_refunded_resale": (0, True)})
        self.assertEqual(self.paid(), [285, 114])
        for order in ("refunded", "refunded_resale"):
            self.instruct(order, "accept")
        eventually("the refund", lambda: self.debts() == {})
        self.assertEqual(self.paid(), [190, 114])
        self.assertEqual(self.call("buyer", "GET /orders/$order_refunded/payment")["refunded"], 100)

    def test_an_old_resale_that_is_refunded_now_returns_its_ticket(self):
        self.call("operator", "POST /orders/$order_sound_resale/refunds", {})
        code = "GET /tickets/$ticket_sound/code"
        eventually("the ticket", lambda: self.client.send("buyer", code).status == 200)
        # The order reverses its transfer in a later call to the gateway.
        eventually("the reversal", lambda: self.paid() != [285, 114])
        self.assertEqual(self.paid(), [285, 57])

    def test_an_old_resale_is_frozen_while_the_sale_before_it_is_disputed(self):
        sale = self.call("operator", "GET /orders/$order_disputed_resale/payment")
        self.assertIs(sale["payout"]["frozen"], True)


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    raise SystemExit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
