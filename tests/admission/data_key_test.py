"""With USHER_DATA_KEY, a copy of the data is not enough to sign a ticket."""
import os
import re
import tempfile
import unittest
from contextlib import contextmanager
from pathlib import Path

from person import Person
from program import OPERATOR, SMALL, Program, eventually

OLD, NEW = "an old data key of at least 32 bytes", "a new data key of at least 32 bytes"


class DataKey(unittest.TestCase):
    def setUp(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.program = Program(Path(os.environ["USHER_BIN"]).resolve(), folder)
        self.people = []

    @contextmanager
    def serving(self, *keys, data="data", drops_a_key=False):
        if drops_a_key:
            self.program.run("announce", data, "--new-key", "USHER_DATA_KEY")
        self.program.environment["USHER_DATA_KEY"] = ",".join(keys)
        with self.program.serve(data, SMALL) as self.node:
            self.operator = Person(self.node, OPERATOR)
            for person in self.people:
                person.node = self.node
            yield
        self.program.run("verify", data)

    def sell_one(self):
        if not self.people:
            self.seller, self.ann = self.people = [Person(self.node), Person(self.node)]
        return self.ann.buy(self.seller.sell())

    def expect_keys(self, unencrypted, unreadable):
        def counts():
            text = self.node.get("/metrics", OPERATOR).text
            return dict(re.findall(r"^usher_signing_keys_(\w+) (\d+)$", text, re.M))
        wanted = {"unencrypted": str(unencrypted), "unreadable": str(unreadable)}
        eventually(f"the keys are {wanted}", lambda: counts() == wanted)

    def replace_signing_key(self):
        old, _ = self.operator.does("POST", "admin/ticket-keys")["keys"]
        self.operator.does("DELETE", f"admin/ticket-keys/{old['kid']}")

    def test_a_backup_without_the_key_admits_but_signs_nothing(self):
        with self.serving(OLD):
            ticket = self.sell_one()
            self.expect_keys(unencrypted=0, unreadable=0)
        self.program.run("backup", "data", "--to", "backups")
        self.program.run("restore", "backups", "stolen")
        for keys in [], [NEW]:
            with self.serving(*keys, data="stolen", drops_a_key=True):
                self.expect_keys(unencrypted=0, unreadable=1)
                self.node.wait_for_log("USHER_DATA_KEY does not decrypt")
                for path in (f"orders/{ticket['orderId']}/tickets", "wallet/bought",
                             f"tickets/{ticket['id']}/ticket.pdf"):
                    self.assertEqual(self.ann.call("GET", path).status, 503, path)
                [row] = self.seller.does("GET", "door/lists/standalone")
                self.assertNotIn("reference", row)
                self.seller.does("POST", "check-ins", code=ticket["code"])
                self.seller.does("DELETE", f"check-ins/{ticket['id']}")
        with self.serving(OLD, data="stolen", drops_a_key=True):
            self.assertEqual(self.ann.pass_of(ticket)["code"], ticket["code"])

    def test_a_signing_key_that_cannot_be_read_holds_up_only_its_own_tickets(self):
        with self.serving(OLD):
            earlier = self.sell_one()
        with self.serving(NEW, OLD):
            self.operator.does("POST", "admin/ticket-keys")
        with self.serving(NEW, drops_a_key=True):
            self.assertEqual(self.seller.scan(self.sell_one()), "201")
            self.assertEqual(self.ann.call("GET", f"tickets/{earlier['id']}/code").status, 503)

    def test_the_key_is_rotated_without_changing_a_code_until_its_signer_is_revoked(self):
        with self.serving(OLD):
            ticket = self.sell_one()
        with self.serving(NEW, OLD):
            self.assertEqual(self.ann.pass_of(ticket)["code"], ticket["code"])
            self.replace_signing_key()
        with self.serving(NEW, drops_a_key=True):
            self.seller.does("POST", "check-ins", code=self.ann.pass_of(ticket)["code"])
            self.expect_keys(unencrypted=0, unreadable=0)

    def test_a_shop_keeps_its_plain_key_until_the_operator_replaces_it(self):
        with self.serving():
            ticket = self.sell_one()
        with self.serving(NEW):
            self.assertEqual(self.ann.pass_of(ticket)["code"], ticket["code"])
            self.expect_keys(unencrypted=1, unreadable=0)
            self.replace_signing_key()
            self.expect_keys(unencrypted=0, unreadable=0)

    def test_a_shop_that_has_lost_the_key_gives_its_buyers_new_codes(self):
        with self.serving(OLD):
            ticket = self.sell_one()
        with self.serving(NEW, drops_a_key=True):
            self.replace_signing_key()
            self.seller.does("POST", "check-ins", code=self.ann.pass_of(ticket)["code"])

    def test_a_short_key_is_refused(self):
        self.program.environment["USHER_DATA_KEY"] = f"{NEW},short"
        with self.assertRaisesRegex(AssertionError, "USHER_DATA_KEY.*32 bytes"):
            self.program.run("serve", "--data", "data", "--listen", "127.0.0.1:0")


if __name__ == "__main__":
    unittest.main()
