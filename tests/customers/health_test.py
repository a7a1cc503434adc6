"""Each secret and each address is made wrong in turn, and the health list names it."""
import contextlib
import hmac
import json
import logging
import os
import subprocess
import threading
import time
import unittest
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

from aiosmtpd.smtp import AuthResult
from node_process import reserved_port
from shop_case import ShopCase
from program import OPERATOR, SECRETS, eventually

RIGHT = {"STRIPE_KEY": "sk_test_the_right_one", "STRIPE_WEBHOOK_SECRET": "whsec_the_right_one",
         "SMTP_PASSWORD": "the right password",
         "USHER_DATA_KEY": "the-right-data-key-of-32-bytes-or-more"}
PAGE_KEY = "pk_test_one"
WRONG = {name: value.replace("right", "wrong") for name, value in RIGHT.items()}


class Stripe(BaseHTTPRequestHandler):
    """It has one intent, and sends its event when that is cancelled."""

    def do_GET(self):
        rows = self.server.endpoints if "webhook_endpoints" in self.path else []
        key = PAGE_KEY if "client_secret=" in self.path else self.server.secret_key
        self.reply(key, {"object": "list", "data": rows, "has_more": False})

    def do_POST(self):
        form = parse_qs(self.rfile.read(int(self.headers["Content-Length"])).decode())
        if form:
            self.server.intents.append({"id": "pi_1", "client_secret": "pi_1_secret",
                                        "metadata": {"probe": form["metadata[probe]"][0]}})
        self.reply(RIGHT["STRIPE_KEY"], self.server.intents[-1])
        if self.path.endswith("/cancel") and self.server.endpoints[0]["status"] == "enabled":
            self.send_event({"type": "payment_intent.canceled",
                             "data": {"object": self.server.intents[-1]}})

    def reply(self, key, body):
        given = self.headers["Authorization"]
        is_right = given == f"Bearer {key}"
        refusal = {"error": {"type": "invalid_request_error",
                             "message": f"Invalid API Key provided: {given}"}}
        self.send_response(200 if is_right else 401)
        self.end_headers()
        self.wfile.write(json.dumps(body if is_right else refusal).encode())

    def send_event(self, event):
        body, now = json.dumps(event), int(time.time())
        signature = hmac.new(RIGHT["STRIPE_WEBHOOK_SECRET"].encode(), f"{now}.{body}".encode(),
                             "sha256").hexdigest()
        url = urlsplit(self.server.endpoints[0]["url"])
        with contextlib.closing(HTTPConnection(url.netloc)) as shop:
            shop.request("POST", url.path, body, {"Stripe-Signature": f"t={now},v1={signature}"})
            shop.getresponse().read()

    def log_message(self, *_):
        pass


logging.getLogger("mail.log").disabled = True  # it warns of its own code at each login


def log_in(_server, _session, _envelope, _mechanism, login):
    return AuthResult(success=login.password.decode() == RIGHT["SMTP_PASSWORD"], handled=False)


class Health(ShopCase):
    def setUp(self):
        super().setUp()
        self.start_mail_server(authenticator=log_in, auth_require_tls=False)
        self.stripe = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), Stripe))
        threading.Thread(target=self.stripe.serve_forever, args=(0.02,), daemon=True).start()
        self.addCleanup(self.stripe.shutdown)
        self.address, self.nowhere = (f"127.0.0.1:{reserved_port()}" for _ in range(2))
        self.stripe.intents, self.stripe.secret_key = [], RIGHT["STRIPE_KEY"]
        self.stripe.endpoints = [{"url": f"http://{self.address}/api/payments/webhook",
                                  "status": "enabled"}]
        self.settings |= {
            "payments.currency": "eur",
            "payments.stripe_base_url": f"http://127.0.0.1:{self.stripe.server_port}",
            "payments.stripe_publishable_key": PAGE_KEY, "mail.smtp_user": "tickets",
            "mail.from": "tickets@example.com", "server.public_url": f"http://{self.address}",
            "archive.url": f"file://{self.folder}/archive", "archive.every": "100ms"}
        self.node = None

    def restart(self, settings=None, **secrets):
        if self.node:
            self.kill()
        self.program.environment = RIGHT | secrets
        self.start(settings, "--listen", self.address)

    def announce_data_key(self):
        self.program.run("announce", "data", "--new-key", "USHER_DATA_KEY")

    def doctor(self):
        """The names of the items that are not ok, by status. The disk is the test machine's."""
        done = subprocess.run([os.environ["USHER_BIN"], "doctor", "--node", self.address],
                              env=SECRETS, text=True, capture_output=True)
        items, _, advice = done.stdout.partition("\n\n")
        rows = [line.split()[:2] for line in items.splitlines() if line[0] != " "]
        self.assertEqual("systemctl restart usher" in advice, "failed" in dict(rows))
        self.assertEqual(done.returncode, int("failed" in dict(rows)), done.stderr)
        for secret in *RIGHT.values(), *WRONG.values():
            self.assertNotIn(secret, done.stdout + self.node.log())
        return {status: sorted(name for each, name in rows if each == status and name != "disk")
                for status in ("failed", "warning")}

    def item(self, name):
        items = self.node.get("/api/admin/health", OPERATOR).json
        return next(each for each in items if each["name"] == name)

    def add_operator(self):
        ann = self.sign_up("ann@example.com")
        token = self.mails(ann, "Confirm")[0].text.split("#token=")[1].split()[0]
        self.node.post("/api/users/confirmation/complete", {"token": token}, ann.session, 200)
        self.admin("POST", "operators", 204, email=ann.email, reason="Hired")
        return ann

    def test_a_right_shop_lacks_only_its_operator(self):
        self.restart()
        self.assertEqual(self.doctor(), {"failed": [], "warning": ["operators"]})
        self.assertEqual(self.server.mails, [])
        self.add_operator()
        self.assertEqual(self.doctor(), {"failed": [], "warning": []})

    def test_a_failure_is_mailed_once_and_refused_events_are_not(self):
        rounds = {"health.every": "100ms"}
        self.restart(rounds)
        ann = self.add_operator()
        self.node.wait_for_log("health: ok item=operators")
        self.node.post("/api/payments/webhook", {"probe": "0" * 64},
                       {"Stripe-Signature": "t=1,v1=00"}, 400)
        self.assertEqual(self.doctor()["failed"], [])
        for _ in range(2):
            self.restart(rounds, STRIPE_WEBHOOK_SECRET=WRONG["STRIPE_WEBHOOK_SECRET"])
            intents = len(self.stripe.intents)
            self.node.wait_for_log("health: failed item=webhook")
            sessions = self.server.connections  # each round opens one
            eventually("three more rounds", lambda: self.server.connections > sessions + 3)
            [mail] = [each for each in self.mails(ann, "The shop has a problem")
                      if "disk" not in each.subject]
            self.assertIn("Set STRIPE_WEBHOOK_SECRET", mail.text)
            self.assertEqual(len(self.stripe.intents), intents + 1)

    def test_each_wrong_or_missing_secret_and_address_is_named(self):
        for item, settings, secrets in (
                ("stripe", {"payments.stripe_base_url": f"http://{self.nowhere}"}, {}),
                ("card_form", {"payments.stripe_publishable_key": ""}, {}),
                ("payments", {"payments.stripe_publishable_key": "pk_test_of_another"}, {}),
                ("webhook", {}, {"STRIPE_WEBHOOK_SECRET": ""}),
                ("webhook", {}, {"STRIPE_WEBHOOK_SECRET": WRONG["STRIPE_WEBHOOK_SECRET"]}),
                ("mail_server", {}, {"SMTP_PASSWORD": WRONG["SMTP_PASSWORD"]}),
                ("mail_server", {}, {"SMTP_PASSWORD": ""}),
                ("mail_server", {"mail.smtp_url": f"smtp://{self.nowhere}"}, {}),
                ("mail_settings", {"mail.smtp_url": ""}, {}),
                ("public_url", {"server.public_url": f"http://{self.nowhere}"}, {}),
                ("public_url", {"server.public_url": self.settings["payments.stripe_base_url"]},
                 {}),
                ("public_url", {"server.public_url": "https://tickets.example.com"}, {})):
            with self.subTest(item, settings=settings, secrets=list(secrets)):
                self.restart(settings, **secrets)
                self.assertEqual(self.doctor()["failed"], [item])

    def test_a_key_that_stripe_revokes_later_is_named(self):
        self.restart()
        self.stripe.secret_key = WRONG["STRIPE_KEY"]
        self.assertEqual(self.doctor()["failed"], ["stripe"])

    def test_an_archive_that_cannot_be_written_is_named(self):
        (self.folder / "file").touch()
        self.restart({"archive.url": f"file://{self.folder}/file/archive"})
        eventually("the failure", lambda: self.item("backup")["status"] == "failed")

    def test_a_missing_currency_backup_or_webhook_is_a_warning(self):
        del self.settings["payments.currency"]
        self.stripe.endpoints[0]["status"] = "disabled"
        self.restart({"archive.url": ""})
        self.assertEqual(self.doctor()["warning"],
                         ["backup", "currency", "operators", "webhook", "webhook_endpoint"])

    def test_refused_events_are_logged_and_listed_but_are_no_failure(self):
        self.restart()
        for _ in range(3):
            self.node.post("/api/payments/webhook", {}, {"Stripe-Signature": "t=1,v1=00"}, 400)
        self.node.wait_for_log("refused an event")
        item = self.item("webhook")
        self.assertEqual((item["status"], item["text"][-10:]), ("warning", "3 refused."))

    def test_mail_that_the_server_refuses_is_named(self):
        self.restart()
        self.server.refusals += ["451 Try later"] * 100
        self.sign_up("ann@example.com")
        eventually("the failure", lambda: self.item("outbox")["status"] == "failed")

    def test_a_node_logs_the_list_once_and_then_each_change(self):
        self.restart({"health.every": "200ms"})
        self.node.wait_for_log("health: ok item=mail_server")
        self.server.close()
        self.node.wait_for_log("health: failed item=mail_server")
        self.assertEqual(self.node.log().count("item=stripe "), 1)

    def test_a_shop_that_cannot_issue_a_ticket_takes_no_money(self):
        no_archive = {"archive.url": ""}
        self.restart(no_archive, STRIPE_KEY="")
        seller, buyer = self.sign_up("seller@example.com"), self.sign_up("buyer@example.com")
        wanted = {"showId": self.publish(seller), "items": [{"category": "Floor", "quantity": 1}]}
        self.node.get(f"/api/orders/{self.buy(buyer, **wanted)}/tickets", buyer.session)
        order = self.node.post("/api/orders", wanted, buyer.session).json["id"]
        payment = {"orderId": order, "token": "tok_visa"}
        for key in WRONG["USHER_DATA_KEY"], "":
            self.announce_data_key()
            self.restart(no_archive, STRIPE_KEY="", USHER_DATA_KEY=key)
            self.node.post("/api/payments", payment, buyer.session, 503)
            self.node.post("/api/box-office/sales", wanted | {"payment": "cash"}, seller.session,
                           503)
            self.assertEqual(self.doctor()["failed"], ["signing_keys"])
        self.restart(no_archive, STRIPE_KEY="")
        self.node.post("/api/payments", payment, buyer.session)

    def test_a_wrong_data_key_begins_no_chain_in_the_archive(self):
        self.restart(STRIPE_KEY="")
        seller, buyer = self.sign_up("seller@example.com"), self.sign_up("buyer@example.com")
        wanted = {"showId": self.publish(seller), "items": [{"category": "Floor", "quantity": 1}]}
        self.node.get(f"/api/orders/{self.buy(buyer, **wanted)}/tickets", buyer.session)
        archive = Path(self.folder) / "archive"
        chains = eventually("a chain", lambda: sorted(archive.glob("*/head")))
        self.announce_data_key()
        self.restart(STRIPE_KEY="", USHER_DATA_KEY=WRONG["USHER_DATA_KEY"])
        eventually("the failure", lambda: self.item("backup")["status"] == "failed")
        self.assertEqual(sorted(archive.glob("*/head")), chains)


if __name__ == "__main__":
    unittest.main()
