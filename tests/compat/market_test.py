"""Replays the fixtures of record_market.py: the same mail, responses and refusals."""
import gzip
import json
import os
import re
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

from changes import Changes, before_confirmation, without_test_notices
from former import FormerProgram
from market import SETTINGS, Client, differences, response_of, serve_fixture
from market_data import MarketData
from opening import Opening, wait_until_opened
from program import TIMEOUT_S, Program, eventually
from traces import files_with

BINARY = Path(os.environ["USHER_BIN"]).resolve()
RELEASES = sorted(file.parent for file in Path(__file__).parent.glob("releases/*/market.json.gz"))
WITH_UNERASABLE_ACCOUNTS = [release for release in RELEASES if release.name == "0.3.0"]
needs_raft = unittest.skipUnless((BINARY.parent / "libusher_raft.so").exists(), "no Raft core")


def without_tokens(mails):
    """A link's token has a random nonce. The recorded changes use the tokens of the release."""
    return [mail | {"text": re.sub(r"#token=\w+", "#token", mail["text"])} for mail in mails]


# Wrong results of release 0.3.0 that CHANGELOG.md lists. Each request must now get
# the response that was recorded for another one.
CORRECTED = {(caller, f"GET /shows/$show_draft/{path}"): (caller, "GET /shows/$show_draft")
             for caller in ("stranger", "buyer") for path in ("queue", "waiting-list")}
DRAFT_LINK = ["POST /staff-links", {"label": "Gate", "showId": "$show_draft"}]
START, END = "DTSTART:20470614T173000Z\r\n", "DTEND:20470614T203000Z\r\n"
OTHER_NIGHT = ["show_staff", "POST /check-ins", {"code": "$code_floor"}]
USED_RESALE = ["operator", "POST /orders/$order_second_hand/refunds"]
NAMED_NIGHT = ("The ticket is for another show: general, Fri 14 Jun 2047, 19:30 (Europe/Berlin), "
               "Town Hall")
# The opening sends these, because the release had no such mail.
LATE_NOTICES = [("Payment disputed", "seller", "order_disputed"),
                ("Payment charged back", "seller", "order_lost"),
                ("Your payment was charged back", "buyer", "order_lost"),
                ("Your refund is delayed", "buyer", "order_owed")]
LATE_REVERSALS = [("Payout taken back", "seller", order)
                  for order in ("order_lost", "order_relisted")]


def with_date_and_venue(mail):
    """Release 0.3.0 named a show by its title alone, and gave the end of an offer in UTC."""
    if not mail["Subject"].endswith((": general", ": full", ": cancelled")):
        return mail
    facts = "When: Fri 14 Jun 2047, 19:30 (Europe/Berlin)\r\nWhere: Town Hall\r\n\r\n"
    text = mail["text"].replace("https://", facts + "https://")
    text = text.replace("19:55 (UTC)", "20:55 (Europe/Berlin)")
    return mail | {"Subject": mail["Subject"] + ", Fri 14 Jun 2047, 19:30, Town Hall", "text": text}


def with_valid_tickets(mail):
    """Release 0.3.0 did not say which tickets a refund leaves."""
    left = {"Refund: full": "1 of the 2 tickets stays valid. The order shows which.\r\n",
            "Refund: cancelled": "The show is cancelled, and its tickets are no longer valid.\r\n"
            }.get(mail["Subject"].split(",")[0], "")
    return mail | {"text": mail["text"].replace("to show it.\r\n", f"to show it.\r\n{left}")}


def with_sales_page(mail):
    """In release 0.3.0, a seller's sales were on the page that now has the tickets they bought."""
    return mail | {"text": mail["text"].replace("/my-tickets", "/sales")}


def with_resale_and_test(sales):
    """The two new columns of sales.csv. Nothing is resold, and all money is the sandbox's."""
    header, *rows = sales.splitlines()

    def is_test(row):
        return "" if ",held," in row else "no" if ",0,usd," in row else "yes"
    lines = [f"{header},resale,test", *(f"{row},no,{is_test(row)}" for row in rows)]
    return "".join(f"{line}\r\n" for line in lines)


def with_refunded_sale(path, sales):
    """The release left out a sale whose ticket went back on sale. Two shows have one, and it is
    from the order of their last row."""
    rows = [line.split(",") for line in sales.splitlines()]
    if "$show_full" in path:
        row = [rows[1][0], *rows[-1][1:]]
    elif "$show_seated" in path:
        row = [rows[-1][0][:-2] + '3"', *rows[-1][1:6], '"3"', *rows[-1][7:]]
    else:
        return sales
    return sales + ",".join(row).replace(",sold,", ",refunded,") + "\r\n"


def up_to_column_test(sales):
    """tests/office covers the later columns. No cell of these shops has a comma."""
    return "".join(",".join(line.split(",")[:13]) + "\r\n" for line in sales.splitlines())


class Replaying(unittest.TestCase):
    maxDiff = None
    is_mixed = False  # some nodes run the last release, and answer as recorded

    def releases(self, name, releases=RELEASES):
        self.assertTrue(releases)
        for release in releases:
            self.is_0_3 = release.name == "0.3.0"  # later recordings need no corrections
            self.label = f"{release.name}/{name}"
            has_payouts = "payments.connect" in SETTINGS[name]
            self.late_notices = LATE_NOTICES + (LATE_REVERSALS if has_payouts else [])
            self.recorded = json.loads(gzip.decompress((release / f"{name}.json.gz").read_bytes()))
            self.program = Program(BINARY, Path(self.enterContext(tempfile.TemporaryDirectory())))
            self.program.unpack(release / f"{name}.tar.xz", self.recorded["time"])
            self.opening, self.changes = self.recorded_opening(), Changes(self.recorded)
            yield self.program

    def recorded_opening(self):
        bodies = {old["request"][1]: old["response"]["body"] for old in self.recorded["reads"]
                  if old["response"]["status"] == 200}
        sales = [sale for request, sale in bodies.items() if request.endswith("/payment")]
        return Opening({sale["orderId"]: sale["payment"]["id"]
                        for sale in sales if sale["orderStatus"] == "complete"},
                       bodies["GET /tickets/$ticket_disputed"])

    def client(self, node):
        return Client(node, self.recorded["names"], self.recorded["callers"])

    def corrected(self, old):
        """The right response where the release's was wrong, or else the recorded one."""
        request, response = old["request"], old["response"]
        if isinstance(response["body"], str) and START in response["body"]:  # it had no end
            body = response["body"].replace(START, START + END)
            return old | {"response": response | {"body": body}}
        if request[1].endswith("/sales.csv") and response["status"] == 200:
            body = with_refunded_sale(request[1], with_resale_and_test(response["body"]))
            return old | {"response": response | {"body": body}}
        if response["status"] < 300:
            body = self.opening.applied_to(request[1].split()[1], response["body"])
            old = old | {"response": response | {"body": body}}
        if request[:3] == OTHER_NIGHT and response["status"] == 403:
            errors = [response["body"]["errors"][0] | {"message": NAMED_NIGHT}]
            return old | {"response": response | {"body": {"errors": errors}}}
        model = CORRECTED.get(tuple(request[:2]))
        if request[0] in ("stranger", "buyer") and request[1:3] == DRAFT_LINK:
            model = (request[0], "GET /shows/$show_draft")
        if not model:
            return old
        right = next(each for each in self.recorded["reads"] if tuple(each["request"][:2]) == model)
        self.assertEqual(right["response"]["status"], 404)
        kept = {name: value for name, value in response["headers"].items()
                if name == "Cache-Control" and request[1].startswith("POST")}
        headers = right["response"]["headers"] | kept
        return right | {"request": request, "response": right["response"] | {"headers": headers}}

    def changed(self, node, old):
        new = response_of(self.client(node).send(*self.changes.request(old)))
        if self.is_mixed and not differences(old["response"], new, old["varies"]):
            return []
        if self.is_0_3:
            if old["request"][1].endswith("/sales.csv") and new["status"] == 200:
                new |= {"body": up_to_column_test(new["body"])}
            old = self.corrected(old)
        expected = self.changes.response(old)
        return [f"{old['request']} {path}: was {was!r}, is {now!r}"
                for path, (was, now) in differences(expected, new, old["varies"]).items()]

    def assert_corrected_mail(self, sent):
        for subject, to, order in self.late_notices:
            [notice] = [mail for mail in sent if mail["Subject"].startswith(subject)
                        and self.recorded["names"][order] in mail["text"]]
            self.assertRegex(notice["To"], f"^{to}@")
            sent.remove(notice)
        expected = [with_sales_page(with_valid_tickets(with_date_and_venue(old)))
                    for old in self.recorded["mail"]]
        self.assert_mail(sent, expected)

    def assert_mail(self, sent, recorded):
        sent = without_tokens(sent)
        expected = [old if self.is_mixed and old in sent else before_confirmation(old)
                    for old in without_tokens(recorded)]
        self.assertEqual(sent, expected, self.label)

    def replay_mail_and_reads(self, nodes, restored=False):
        wait_until_opened(nodes[0])
        sent = without_test_notices(self.client(nodes[0]).sent_mail(self.program.folder))
        if self.is_0_3:
            self.assert_corrected_mail(sent)
        else:
            self.assert_mail(sent, self.recorded["mail"])
        found = [line for turn, old in enumerate(self.recorded["reads"])
                 if not (restored and "/events" in old["request"][1])  # a restore voids cursors
                 for line in self.changed(nodes[turn % len(nodes)], old)]
        self.assertEqual(len(found), 0, "\n".join([self.label, *found]))

    def undo_check_in_before_refund(self, node, old):
        """The release left this reseller with neither the ticket nor the money."""
        refusal = self.client(node).send(*old["request"])
        self.assertEqual((refusal.status, refusal.json["errors"][0]["code"]), (409, "ticket_used"))
        undone = self.client(node).send("seller", "DELETE /check-ins/$ticket_resold")
        self.assertLess(undone.status, 300, undone.text)

    def replay(self, name, members=None):
        with serve_fixture(self.program, name, members=members) as nodes:
            self.replay_mail_and_reads(nodes)
            for old in self.recorded["changes"]:
                if (old["request"][:2] == USED_RESALE and old["response"]["status"] == 201
                        and self.is_0_3):
                    self.undo_check_in_before_refund(nodes[0], old)
                is_read = old["request"][1].startswith("GET")
                deadline = time.monotonic() + (TIMEOUT_S if is_read else 0)
                while found := self.changed(nodes[0], old):
                    self.assertLess(time.monotonic(), deadline, "\n".join([self.label, *found]))
                    time.sleep(0.05)

    def replay_standalone(self, name):
        for program in self.releases(name):
            program.run("verify", "data")
            self.replay(name)
            program.run("verify", "data")

    def replay_backup(self, name, backups):
        for program in self.releases(name):
            program.run("restore", backups, "restored")
            program.run("verify", "restored")
            program.run("rebuild", "restored")
            with program.serve("restored", SETTINGS["payouts"]) as node:
                self.replay_mail_and_reads([node], restored=True)


class Replay(Replaying):
    def test_a_shop_without_payouts_behaves_as_recorded(self):
        self.replay_standalone("market")

    def test_a_shop_with_payouts_behaves_as_recorded(self):
        self.replay_standalone("payouts")

    def test_a_received_ticket_has_its_recorded_code_once_the_address_is_confirmed(self):
        for program in self.releases("market"):
            with serve_fixture(program, "market") as [node]:
                shop = MarketData(node, self.recorded["names"], self.recorded["callers"],
                                  program.folder)
                shop.prove("friend")
                self.assertEqual(shop.do("friend", "GET /tickets/$ticket_given/code")["code"],
                                 shop.names["code_received"])

    def test_a_rewritten_shop_behaves_as_recorded_and_has_nothing_of_a_closed_account(self):
        for program in self.releases("payouts", WITH_UNERASABLE_ACCOUNTS):
            old, new = program.folder / "data", program.folder / "rewritten"
            self.assertIn("14 accounts, 14 of them not erasable", program.run("verify", "data"))
            program.run("rebuild", "data", "--shards", "4", "--to", "rewritten")
            self.assertNotIn("erasable", program.run("verify", "rewritten"))
            self.assertTrue(files_with(old, b"closed@"))
            self.assertEqual(files_with(new, b"closed@"), [])
            with program.serve("rewritten", SETTINGS["payouts"]) as node:
                self.replay_mail_and_reads([node], restored=True)
                self.assertTrue(files_with(new, b"stranger@"))
                closing = self.client(node).send("stranger", "DELETE /users/me",
                                                 {"password": "password"})
                self.assertEqual(closing.status, 204, closing.text)
            self.assertEqual(files_with(new, b"stranger@"), [])
            program.run("verify", "rewritten")

    def test_a_rewritten_shop_is_not_restored_to_a_time_before_its_rewrite(self):
        for program in self.releases("payouts", WITH_UNERASABLE_ACCOUNTS):
            program.run("rebuild", "data", "--shards", "4", "--to", "rewritten")
            url = f"file://{program.folder}/archive"
            settings = SETTINGS["payouts"] | {"archive.url": url, "archive.every": "100ms"}
            with program.serve("rewritten", settings):
                eventually("the archive", lambda url=url: not subprocess.run(
                    [BINARY, "archive", "check", url], capture_output=True).returncode)
            before = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(self.recorded["time"] - 2))
            with self.assertRaisesRegex(AssertionError, "converted the accounts after that time"):
                program.run("restore", "--from", url, "--until", before, "restored")
            self.assertFalse((program.folder / "restored").exists())
            program.run("restore", "--from", url, "restored")

    def test_a_backup_restores_and_rebuilds(self):
        self.replay_backup("payouts", "data.backups")

    def test_a_backup_of_a_partly_replicated_cluster_restores_whole(self):
        self.replay_backup("partial", "node1.backups")

    @needs_raft
    def test_a_partly_replicated_cluster_behaves_as_recorded(self):
        for program in self.releases("partial"):
            self.replay("partial")
            for directory in program.folder.glob("node?"):
                program.run("verify", directory.name)


class Mixed(Replaying):
    is_mixed = True

    @needs_raft
    @unittest.skipUnless("USHER_FORMER" in os.environ, "USHER_FORMER is not set")
    def test_nodes_of_this_and_the_last_release_answer_each_other(self):
        """Replays the recording of the former program, at its cluster version."""
        binary = Path(os.environ["USHER_FORMER"])
        version = subprocess.check_output([binary, "version"], text=True).split()[1]
        own = [release for release in RELEASES if release.name == version]
        for former_first in (True, False):
            for program in self.releases("partial", own):
                former = FormerProgram(binary, program.folder, program.environment)
                first, others = (former, program) if former_first else (program, former)
                self.replay("partial", [first, others, others, others])


class Comparison(unittest.TestCase):
    def test_only_an_added_field_is_no_difference(self):
        old = {"rows": [{"price": 1}]}
        self.assertFalse(differences(old, {"rows": [{"price": 1, "fee": 0}]}, []))
        for rows in ([{"price": 2}], [{"price": "1"}], [{}], [], [{"price": 1}] * 2):
            self.assertTrue(differences(old, {"rows": rows}, []), rows)


if __name__ == "__main__":
    result = unittest.main(exit=False, defaultTest=["Replay", "Comparison"]).result
    raise SystemExit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
