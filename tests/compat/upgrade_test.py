"""What a release stored opens whole, and gives the answers that the release gave."""
import json
import os
import shutil
import tempfile
import tomllib
import unittest
from pathlib import Path

from changes import STRONG_PASSWORD, config_now, signed_again
from opening import WITHOUT_LEDGER, Opening, wait_until_opened
from program import JWT_KEY, OPERATOR, SMALL, Program, cluster_settings, eventually, serve_cluster
from record import PASSWORD
from settings_files import upgrade_file
from stripe_stub import serve_stripe

BINARY = Path(os.environ["USHER_BIN"])
RELEASES = sorted((Path(__file__).parent / "releases").iterdir())
needs_raft = unittest.skipUnless((BINARY.parent / "libusher_raft.so").exists(), "no Raft core")
SOURCE = Path(__file__).resolve().parents[2]
UNSETTLED = "/api/admin/payments/unsettled"

# The settings that 0.6.0 removed, and those whose value in a shipped file it refuses.
REMOVED = {"accounts.invitation_needs_address", "accounts.refuse_common_passwords",
           "accounts.sellers_need_approval", "api.metrics_public", "api.strict",
           "auth.check_origin", "auth.cookie_secure", "journal.append_queue_max",
           "payments.amounts", "payments.gateway_key_life", "payments.hold_payouts",
           "payments.look_up_after", "payments.look_up_lag", "rate.count_by_proof",
           "tickets.titles", "tickets.transfer_needs_confirmation"}
RATES = {"rate.signins_per_minute_per_client", "rate.signups_per_minute_per_client"}
WEAKER = {
    "production": {"payments.gateway"},
    "usher": RATES | {
        "accounts.password_length_max", "accounts.password_length_min", "accounts.recent_sign_in",
        "accounts.scrypt_n", "accounts.unapproved_bytes_max", "accounts.unapproved_invitations_max",
        "health.every", "orders.repeated_holds_max", "orders.unpaid_places_max", "payments.gateway",
        "rate.requests_per_second_per_client", "shows.per_account_max"},
    "course": RATES | {
        "auth.cookie_samesite", "auth.sign_out_delay_max", "auth.token_ttl",
        "orders.live_per_buyer_max", "payments.declines_per_address_max",
        "payments.declines_per_buyer_max", "rate.signin_failures_free"}}


def settings_in(file):
    return {f"{section}.{name}" for section, values in tomllib.loads(file.read_text()).items()
            for name in values}


def known_fields(new, old):
    """`new` without the object fields that were added since `old` was recorded."""
    if isinstance(new, dict) and isinstance(old, dict):
        return {name: known_fields(new[name], old[name]) for name in new if name in old}
    if isinstance(new, list) and isinstance(old, list) and len(new) == len(old):
        return list(map(known_fields, new, old))
    return new


class ReleaseCase(unittest.TestCase):
    maxDiff = None
    release = RELEASES[0]

    def setUp(self):
        self.program = Program(BINARY, Path(self.enterContext(tempfile.TemporaryDirectory())))
        self.stripe = self.enterContext(serve_stripe())
        self.stripe.is_down = True  # so that unfinished payments stay as they were recorded
        self.settings = SMALL | self.stripe.settings

    def unpack(self, name):
        self.name = name
        self.recorded = json.loads((self.release / f"{name}.json").read_text())
        self.user, self.orders = self.recorded["user"], self.recorded["orders"]
        self.program.unpack(self.release / f"{name}.tar.xz", self.recorded["time"])

    def opening(self):
        return Opening({event["order"]["id"]: event["paymentId"]
                        for old in self.recorded["exchanges"] if old["path"].endswith("/history")
                        for event in old["answer"] if event["event"] in ("paid", "refund_due")})

    def replay(self, node, restored=False):
        wait_until_opened(node)
        closed = self.recorded["payments"].get("refund_due") if self.refunds_by_itself else None
        if closed:
            eventually("the refund", lambda: closed not in node.get(UNSETTLED, OPERATOR).text)
        for old in self.recorded["exchanges"]:
            with self.subTest(path=old["path"], body=old["body"]):
                new = node.call(old["method"], old["path"], old["body"], self.user | old["headers"])
                if restored and "after=" in old["path"] and new.status == 410:
                    continue  # a restore invalidates cursors
                if self.cannot_be_charged(old):
                    self.assertEqual(new.json["errors"][0]["code"], "invalid_price")
                    continue
                if status := self.refusal_of_first_release(old):
                    self.assertEqual(new.status, status, new.text)
                    continue
                self.assertEqual(new.status, old["status"], new.text)
                expected = old["answer"]
                # A repeated write shows the order as it was placed.
                if old["method"] == "GET" and self.release.name in WITHOUT_LEDGER:
                    expected = self.opening().applied_to(old["path"], expected)
                if old["path"] == "/api/config":
                    expected = config_now(expected)
                    if self.release.name == "0.1.0":  # which did not know Stripe's limits
                        expected |= {"priceMax": 999_999.99}
                found = new.json
                if closed:
                    expected, found = self.with_closed_refund(old, expected, found)
                self.assertEqual(known_fields(found, expected), expected)

    @property
    def refunds_by_itself(self):
        """Release 0.2.0 stored no mode, and its stub gave charges the sandbox's IDs. So the refund
        that is due counts as a test, which is closed without the gateway."""
        return self.release.name == "0.2.0"

    def with_closed_refund(self, old, expected, found):
        order = self.orders["refund_due"]
        if old["path"] == UNSETTLED:
            return [row for row in expected if row["orderId"] != order], found
        if (old["method"], old["path"]) == ("GET", "/api/orders"):  # requested, sent and refunded
            return [each | {"version": each["version"] + 3} if each["id"] == order else each
                    for each in expected], found
        if old["path"] == f"/api/orders/{order}/history":
            return old["answer"], found[:len(old["answer"])]
        return expected, found

    def refusal_of_first_release(self, old):
        """The list cursors and the fingerprints of idempotency keys of 0.1.0 are not read."""
        if self.release.name != "0.1.0":
            return None
        if "Idempotency-Key" in old["headers"]:
            return 422
        return 400 if "after=" in old["path"] and "/events" not in old["path"] else None

    def cannot_be_charged(self, old):
        """Release 0.1.0 listed fractions of a yen or a krona. Such a request is now refused, also
        as a repeat, and its listing still reads as recorded."""
        return (self.release.name == "0.1.0" and self.name in ("jpy", "isk")
                and old["path"] == "/api/tickets" and old["body"]["price"] == "99.99")

    def pay(self, node, order):
        self.stripe.is_down = False
        body = {"orderId": self.orders[order], "token": "tok_visa"}
        return node.post("/api/payments", body, self.user).json["id"]


class EveryRelease(ReleaseCase):
    def id(self):
        return f"{super().id()} [{self.release.name}]"

    __str__ = id

    def test_the_version_number_is_not_lower(self):
        numbers = [list(map(int, version.split(".")))
                   for version in (self.program.run("version").split()[1], self.release.name)]
        self.assertGreaterEqual(*numbers)

    def test_a_data_directory_gives_the_same_answers(self):
        self.unpack("shop")
        self.program.run("verify", "data")
        with self.program.serve("data", self.settings) as node:
            self.replay(node)
        self.program.run("verify", "data")

    def test_a_paid_order_gets_a_code_that_admits_once(self):
        self.unpack("shop")
        with self.program.serve("data", self.settings) as node:
            [ticket] = node.get(f"/api/orders/{self.orders['paid']}/tickets", self.user).json
            for status in (201, 409):
                node.post("/api/check-ins", {"code": ticket["code"]}, self.user, status)
        self.program.run("verify", "data")

    def test_a_backup_restores_and_rebuilds(self):
        self.unpack("shop")
        self.program.run("restore", "data.backups", "restored")
        self.program.run("verify", "restored")
        self.program.run("rebuild", "restored")
        with self.program.serve("restored", self.settings) as node:
            self.replay(node, restored=True)

    def test_an_address_stays_taken_and_its_sessions_stay_valid_through_a_rewrite(self):
        self.unpack("shop")
        self.program.run("rebuild", "data", "--shards", "4", "--to", "rewritten")
        self.assertNotIn("erasable", self.program.run("verify", "rewritten"))
        ada = {"email": "ADA@example.com", "password": PASSWORD}
        for data in ("data", "rewritten"):
            with self.program.serve(data, self.settings) as node:
                user = node.get("/api/users/me", self.user).json["id"]
                self.assertEqual(node.post("/api/users/signin", ada, expect=200).json["id"], user)
                node.post("/api/users/signup", ada, expect=400)

    def test_unfinished_orders_and_refunds_finish(self):
        self.unpack("shop")
        [started] = [event["paymentId"] for old in self.recorded["exchanges"]
                     if old["path"] == f"/api/orders/{self.orders['started']}/history"
                     for event in old["answer"] if event["event"] == "payment_started"]
        refund = None if self.refunds_by_itself else self.recorded["payments"].get("refund_due")
        for payment in filter(None, (started, refund)):
            self.stripe.add_charge(payment, 150_000)
        self.stripe.is_down, self.stripe.is_decisive = False, True
        with self.program.serve("data", self.settings) as node:
            self.pay(node, "reserved")
            self.pay(node, "declined")
            path = f"/api/orders/{self.orders['started']}"
            eventually("payment", lambda: node.get(path, self.user).json["status"] == "complete")
            eventually("refund", lambda: "refund_due" not in node.get(UNSETTLED, OPERATOR).text)
        kept = [each["amount"] - each["amount_refunded"] for each in self.stripe.all("charge")]
        self.assertEqual([amount for amount in kept if amount], [150_000] * 3)
        self.program.run("verify", "data")

    def test_prices_keep_their_value_in_currencies_without_two_decimals(self):
        for currency, at_stripe in {"jpy": 1500, "kwd": 1_500_000, "isk": 150_000}.items():
            self.unpack(currency)
            settings = self.settings | {"payments.currency": currency}
            with self.program.serve(currency, settings) as node:
                self.replay(node)
            with self.program.serve(currency, settings) as node:
                charge = self.stripe.objects[f"ch_{self.pay(node, 'reserved')}"]
                self.assertEqual(charge["amount"], at_stripe)
            exported = self.program.run("export", currency)
            self.assertIn('"title":"paid","price":1500,', exported)
            self.assertIn(f'"currency":"{currency}"', exported)

    @needs_raft
    def test_a_cluster_gives_the_same_answers_on_every_node(self):
        self.unpack("cluster")
        if self.release.name == "0.2.0":  # which signed with the key's byte order mark
            self.user = signed_again(self.user, JWT_KEY)
        with serve_cluster([self.program] * 3, SMALL) as nodes:
            for node in nodes:
                self.replay(node)
            self.pay(nodes[2], "reserved")
        self.program.run("verify", "node1", "--against", "node2")


class PreviousRelease(ReleaseCase):
    release = RELEASES[-1]

    def test_a_shipped_settings_file_starts_a_node_without_the_lines_that_one_refusal_names(self):
        for name in ("usher", "course", "production"):  # usher.toml lists every setting
            file = Path(shutil.copy(self.release / f"{name}.toml", self.program.folder))
            written, deleted = settings_in(file), upgrade_file(BINARY.resolve(), file)
            self.assertEqual(deleted & REMOVED, written & REMOVED, name)
            self.assertLessEqual(deleted - REMOVED, WEAKER[name], name)
            with self.program.serve(name, self.stripe.settings, "--config", str(file)) as node:
                node.wait_until_ready()

    def test_every_setting_but_the_switches_is_still_documented(self):
        lost = settings_in(self.release / "usher.toml") - settings_in(SOURCE / "config/usher.toml")
        self.assertLessEqual(lost, REMOVED)


class FirstRelease(ReleaseCase):
    def test_an_old_spelling_never_enters_a_newer_account(self):
        self.unpack("shop")
        with self.program.serve("data", self.settings) as node:
            def send(route, email, password, status):
                body = {"email": email, "password": password}
                return node.post(f"/api/users/{route}", body, expect=status).json

            for old, new, password in [
                    ("M\u00dcLLER@example.com", "m\u00fcller@example.com", PASSWORD),
                    ("jose\u0301@example.com", "jos\u00e9@example.com", STRONG_PASSWORD),
                    ("anna@xn--bcher-kva.example", "anna@b\u00fccher.example", STRONG_PASSWORD)]:
                owner = send("signin", old, PASSWORD, 200)
                send("signup", old, password, 400)
                newcomer = send("signup", new, password, 201)
                self.assertEqual(send("signin", old, PASSWORD, 200), owner)
                self.assertEqual(send("signin", new, password, 200), newcomer)
                send("signin", old, STRONG_PASSWORD, 400)

    @needs_raft
    def test_a_node_that_counts_in_yen_cannot_peer_with_one_that_counts_in_hundredths(self):
        self.unpack("jpy")
        one, two = (SMALL | {"payments.currency": "jpy"} | own for own in cluster_settings(2))
        with self.program.serve("jpy", one), self.program.serve("empty", two) as node:
            node.wait_for_log("payments.hundredths")


def load_tests(loader, _tests, _pattern):
    suite = loader.loadTestsFromTestCase(FirstRelease)
    suite.addTests(loader.loadTestsFromTestCase(PreviousRelease))
    for release in RELEASES:
        for test in loader.loadTestsFromTestCase(EveryRelease):
            test.release = release
            if "a_cluster" not in test.id() or (release / "cluster.json").exists():
                suite.addTest(test)
    return suite


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    raise SystemExit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
