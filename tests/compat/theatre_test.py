"""The `theatre` fixture of each release opens whole, and its links, keys and limits still work."""
import re
import subprocess
import unittest

from market import DATA_KEY, archive_url, serve_fixture
from market_data import payment, places
from program import eventually
from recorded_case import RecordedCase, at_door, for_releases
from theatre_data import TheatreData


class TheatreCase(RecordedCase):
    @classmethod
    def unpack_theatre(cls):
        cls.unpack("theatre")
        cls.program.environment |= DATA_KEY

    @classmethod
    def connect(cls, node):
        cls.shop = TheatreData(node, cls.recorded["names"], cls.recorded["callers"],
                               cls.program.folder)

    def assert_admitted(self, name):
        self.assert_admits_once(name, "general", "door")

    def document(self, order, index):
        def issued():
            sale = self.shop.do("manager", f"GET /orders/$order_{order}/payment")
            return sale.get("invoices", [])[index:]
        return eventually("the document", issued)[0]


class Copies(TheatreCase):
    """Each test has its own copy of the data directory, the backup and the archive."""

    def setUp(self):
        self.unpack_theatre()
        self.archive = archive_url(self.program)

    def lose_data(self):
        (self.program.folder / "data").rename(self.program.folder / "lost")

    def assert_as_recorded(self, node, restored=False):
        self.connect(node)
        # A reader with a language is no longer told the zone of the venue's own times.
        zone = re.compile(r"^((?:Wann|Einlass|Ende): .*) \(Europe/Berlin\)", re.MULTILINE)
        mails = [mail | {"text": zone.sub(r"\1", mail["text"])} for mail in self.recorded["mail"]]
        self.assert_mail(mails)
        self.assertEqual(self.shop.logo().hex(), self.shop.names["logo"])
        self.assert_reads([old for old in self.recorded["reads"]  # a restore voids cursors
                           if not (restored and "/events" in old["request"][1])])

    def assert_archive_has_all_events(self):
        self.program.run("restore", "--from", self.archive, "copy")
        self.program.run("verify", "copy", "--against", "data")
        self.assertIn(self.shop.names["order_new"], self.program.run("export", "copy"))

    def chains(self):
        return {head.parent.name for head in self.program.folder.glob("archive/*/head")}

    def test_the_directory_gives_the_same_mail_responses_and_pictures(self):
        self.program.run("verify", "data")
        with serve_fixture(self.program, "theatre") as [node]:
            self.assert_as_recorded(node)

    def test_the_backup_restores_and_rebuilds(self):
        self.lose_data()
        self.program.run("restore", "data.backups", "data")
        self.program.run("verify", "data")
        self.program.run("rebuild", "data")
        with serve_fixture(self.program, "theatre") as [node]:
            self.assert_as_recorded(node, restored=True)

    def test_the_archive_is_continued_in_the_same_chain(self):
        [chain] = self.chains()
        with serve_fixture(self.program, "theatre") as [node]:
            self.connect(node)
            self.shop.buy("new", places("general"))
        self.assertEqual(self.chains(), {chain})
        self.assert_archive_has_all_events()

    def test_the_archive_restores_a_shop_that_sells_and_archives_again(self):
        self.lose_data()
        self.assertIn("intact", self.program.run("archive", "check", self.archive))
        self.program.run("restore", "--from", self.archive, "data")
        with serve_fixture(self.program, "theatre") as [node]:
            self.assert_as_recorded(node, restored=True)
            self.assert_admitted("guest")
            self.shop.buy("new", places("taxed"))
            self.assertRegex(self.document("new", 0)["number"], r"^TEST-TT-\d+-000001$")
        self.assert_archive_has_all_events()

    def test_another_data_key_opens_neither_the_archive_nor_the_signing_key(self):
        self.program.environment["USHER_DATA_KEY"] = "another data key that is just as long"
        with self.assertRaisesRegex(AssertionError, "a key that USHER_DATA_KEY lacks"):
            self.program.run("restore", "--from", self.archive, "copy")
        self.assertFalse((self.program.folder / "copy").exists())
        with self.assertRaisesRegex(AssertionError, "USHER_DATA_KEY does not have the key"):
            self.enterContext(serve_fixture(self.program, "theatre"))
        self.program.run("announce", "data", "--new-key", "USHER_DATA_KEY")
        with serve_fixture(self.program, "theatre") as [node]:
            self.connect(node)
            self.assertEqual(self.shop.send("buyer", "GET /wallet/bought").status, 503)
            node.wait_for_log("USHER_DATA_KEY does not decrypt")
            self.assert_admitted("guest")


class Continued(TheatreCase):
    """The tests share one node, and each changes another part of the shop."""

    @classmethod
    def setUpClass(cls):
        cls.unpack_theatre()
        cls.addClassCleanup(cls.program.run, "verify", "data")
        cls.connect(*cls.enterClassContext(serve_fixture(cls.program, "theatre")))
        cls.shop.prove("stranger")  # who accepts an invitation and a gift

    def test_members_and_api_keys_keep_their_roles(self):
        sale = ("POST /box-office/sales", places("general") | {"payment": "cash"})
        for who in ("seller", "manager", "box_office", "key"):
            self.assertEqual(self.shop.send(who, *sale).status, 201, who)
        for who in ("editor", "door"):
            self.assert_refused("role_forbids", who, *sale)
        for who in ("removed", "revoked_key"):
            self.assert_refused("not_authorized", who, *sale)
        self.assert_refused("role_forbids", "key", "POST /shows/$show_general/stop")

    def test_only_the_open_invitation_can_be_accepted(self):
        accept = "POST /invitations/accept"
        self.assert_refused("invalid_link", "stranger", accept, {"token": "$invitation_removed"})
        joined = self.shop.do("stranger", accept, {"token": "$invitation_stranger"})
        self.assertEqual(joined["role"], "editor")

    def test_valid_ticket_codes_admit_once_and_ended_ones_do_not(self):
        for name in ("mailed_guest", "claimed_guest", "erased_guest", "received", "reduced"):
            self.assert_admitted(name)
        for name, code in [("claimed_gift", "code_replaced"), ("corrected_guest", "code_replaced"),
                           ("voided", "ticket_void")]:
            self.assert_refused(code, "door", "POST /check-ins",
                                {"code": f"$code_{name}"} | at_door("general"))

    def test_a_guest_pays_with_the_link_of_an_open_order(self):
        self.shop.do("unpaid_guest", "POST /payments", payment("unpaid_guest"))
        self.shop.keep_code("late", "unpaid_guest", "unpaid_guest")
        self.assert_admitted("late")

    def test_a_guests_link_adds_the_order_to_an_account(self):
        self.shop.do("friend", "POST /orders/$order_guest/claim", {"token": "$link_guest"})
        [ticket] = self.shop.do("friend", "GET /orders/$order_guest/tickets")
        self.assertEqual(ticket["code"], self.shop.names["code_guest"])

    def test_only_the_open_gift_can_be_accepted(self):
        accept = ("stranger", "POST /gifts/accept")
        for name in ("claimed_gift", "withdrawn_gift"):
            self.assert_refused("invalid_link", *accept, {"token": f"$link_{name}"})
        self.shop.do(*accept, {"token": "$link_open_gift"})
        self.shop.keep_code("accepted", "open_gift", "stranger")
        self.assert_admitted("accepted")

    def test_a_limited_code_counts_its_paid_and_its_reserved_use(self):
        order = ("friend", "POST /orders", places("general") | {"code": "three"})
        self.assertEqual(self.shop.do(*order)["total"], 15)
        self.assert_refused("code_used_up", *order)
        self.shop.do("buyer", "DELETE /orders/$order_reduced_unpaid")
        eventually("the returned use", lambda: self.shop.send(*order).status == 201)
        self.assert_refused("code_used_up", *order)

    def test_codes_open_a_hidden_category_and_reduce_a_production(self):
        for wanted, total in [(places("general", 1, "Press") | {"code": "PRESS"}, 5),
                              (places("premiere", 1, "Stalls") | {"code": "SEASON"}, 46)]:
            self.assertEqual(self.shop.do("stranger", "POST /orders", wanted)["total"], total)

    def test_invoices_and_credit_notes_continue_their_numbers(self):
        self.shop.buy("next", places("taxed"))
        self.assertEqual(self.document("next", 0)["number"], "TEST-TT-000003")
        self.shop.do("manager", "POST /orders/$order_invoiced/refunds", {})
        note = self.document("invoiced", 2)
        self.assertEqual([note[field] for field in ("number", "corrects", "total", "tax")],
                         ["TEST-TT-000004", "TEST-TT-000001", -21.4, -1.4])

    def test_an_invoice_prints_the_stored_seller_and_buyer(self):
        pdf = self.shop.node.get(self.document("invoiced", 0)["url"], self.shop.callers["buyer"])
        printed = subprocess.check_output(["pdftotext", "-", "-"], input=pdf.text.encode("latin-1"))
        for text in ("TT-000001", "1 Market Square", "DE123", "Buyer Ltd", "2 Park Lane", "42.80"):
            self.assertIn(text, printed.decode())

    def test_a_date_follows_its_production_except_in_its_own_price(self):
        path = "/productions/$production"
        self.shop.do("editor", f"PUT {path}", {"categories": [{"name": "Stalls", "price": 35}]})
        self.shop.do("editor", f"POST {path}/dates", {"dates": ["2047-09-03T19:30"]})

        def prices():
            dates = self.shop.do("editor", f"GET {path}")["dates"]
            return [date.get("lowestPrice") for date in dates]
        eventually("the prices", lambda: prices() == [50, 35, 35])


def load_tests(loader, _tests, _pattern):
    return for_releases(loader, "theatre", Copies, Continued)


if __name__ == "__main__":
    unittest.main()
