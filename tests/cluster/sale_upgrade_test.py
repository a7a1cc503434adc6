"""Four nodes are upgraded one by one during a sale, and lose no order and no mail.

Each node has a settings file of release 0.5.0, and its upgrade follows only the changelog's steps.
Without USHER_FORMER, this program at cluster version 14 stands in for that release.
"""
import email
import http.client
import itertools
import os
import re
import sys
import threading
import unittest
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from grown_test import start
from loopback import BINARY, ROOT, TOKEN, eventually
from node_process import ROOMY
from outage_test import Client, shard_of
from placement_test import SHARDS, PlacementCase, settle

sys.path.append(str(ROOT / "tests/compat"))

from settings_files import upgrade_file  # noqa: E402
from stripe_stub import serve_stripe  # noqa: E402

FORMER = os.environ.get("USHER_FORMER")
FORMER_FILES, FORMER_VERSION = ROOT / "tests/compat/releases/0.5.0", 14
needs_former = unittest.skipUnless(FORMER, "USHER_FORMER is not set")
BUYERS = 2
PARTY = 2


def has_sent_mail(node):
    request = urllib.request.Request(f"{node.url}/metrics",
                                     headers={"Authorization": f"Bearer {TOKEN}"})
    with urllib.request.urlopen(request, timeout=30) as answer:
        return re.search(r"^usher_mail_sent_total [1-9]", answer.read().decode(), re.M)


class Sale(PlacementCase):
    def ask(self, method, path, token=None, body=None):
        """Tries the nodes in turn under one key, as the page does behind a balancer."""
        headers = {"Authorization": f"Bearer {token}"} if token else {}
        if body:
            headers["Idempotency-Key"] = f"scoped:{os.urandom(8).hex()}"

        def attempt():
            with suppress(OSError, http.client.HTTPException):
                answer = Client(next(self.turns).http).ask(method, path, body, headers)
                return answer[0] != 503 and answer
            return False

        status, answer, _ = eventually(attempt)
        self.assertLess(status, 300, (path, answer))
        return answer

    def buy(self, show):
        address = f"{os.urandom(6).hex()}@example.com"
        placed = self.ask("POST", "/guests/orders", self.ask("POST", "/guests")["token"], {
            "showId": show, "name": "Guest", "email": address,
            "items": [{"category": "Floor", "quantity": PARTY}]})
        self.ask("POST", "/payments", placed["token"],
                 {"orderId": placed["orderId"], "token": "tok_visa"})
        return placed | {"address": address, "show": show, "codes": self.codes(placed)}

    def codes(self, placed):
        tickets = self.ask("GET", f"/orders/{placed['orderId']}/tickets", placed["token"])
        return {each["code"] for each in tickets}

    def mailed_addresses(self):
        mails = (email.message_from_bytes(file.read_bytes())
                 for file in (self.folder / "mail").glob("*.eml"))
        return sorted(mail["To"] for mail in mails if any(
            part.get_content_type() == "application/pdf" for part in mail.walk()))

    def former_cluster(self, file, gateway):
        """`gateway` goes into the file. All buyers share one address, so they need ROOMY."""
        nodes = self.prepared(4, replicas=3)
        self.stripe = self.enterContext(serve_stripe())
        self.stripe.is_decisive = True
        for node in nodes:
            node.config = self.folder / f"{node.number}.toml"
            node.config.write_text((FORMER_FILES / file).read_text().replace(
                '\ngateway = "sandbox"', f'\ngateway = "{gateway}"'))
            node.settings |= ROOMY | {"mail.folder": self.folder / "mail"}
            if gateway != "sandbox":
                node.env["STRIPE_KEY"] = "sk_test_of_the_upgrade"
                node.settings |= self.stripe.settings
            if FORMER:
                node.program = FORMER
            else:
                upgrade_file(BINARY, node.config)
                node.settings["cluster.version_max"] = FORMER_VERSION
        start(*nodes)
        settle(*nodes)
        self.assertEqual(nodes[0].status()["version"], FORMER_VERSION)
        return nodes

    def upgrade(self, node):
        """It also gets a data key and an archive, which a live shop did not need before.
        Returns what a way back needs."""
        former = node.program, node.config.read_text(), node.settings, node.env
        upgrade_file(BINARY, node.config)
        self.assertEqual(node.process.stop(), 0)
        node.program = BINARY
        node.settings = node.settings | {"archive.url": f"file://{self.folder}/archive"}
        node.settings.pop("cluster.version_max", None)
        node.env = node.env | {"USHER_DATA_KEY": "the data key of the upgrade during a sale"}
        node.start()
        return former

    def go_back(self, node, former):
        self.assertEqual(node.process.stop(), 0)
        node.program, text, node.settings, node.env = former
        node.config.write_text(text)
        node.start()

    def approved_seller(self, node):
        seller = Client(node.http).sign_up()
        seller.does("PUT", f"/organisations/{seller.id}", {"name": "Town Theatre"})
        self.ask("POST", f"/admin/organisations/{seller.id}/approve", TOKEN, {"reason": "known"})
        return seller

    def sell_through_an_upgrade(self, file, gateway):
        nodes = self.former_cluster(file, gateway)
        self.turns = itertools.cycle(nodes)
        seller, shows = self.approved_seller(nodes[0]), {}
        while len(shows) < SHARDS:
            show = seller.publish()
            shows[shard_of(show)] = show
        bought, is_over = [], threading.Event()

        def keep_buying():
            for show in itertools.cycle(shows.values()):
                if is_over.wait(0.1):
                    return
                bought.append(self.buy(show))

        def await_orders(count):
            wanted = len(bought) + count
            eventually(lambda: len(bought) >= wanted or any(each.done() for each in buyers))

        with ThreadPoolExecutor(BUYERS) as pool:
            buyers = [pool.submit(keep_buying) for _ in range(BUYERS)]
            try:
                for node in nodes:
                    await_orders(SHARDS)
                    former = self.upgrade(node)
                    settle(*nodes)
                    if FORMER and node is nodes[-2]:  # the last chance to go back
                        await_orders(SHARDS)
                        self.go_back(node, former)
                        settle(*nodes)
                        await_orders(SHARDS)
                        self.upgrade(node)
                        settle(*nodes)
                eventually(lambda: all(node.status()["version"] > FORMER_VERSION
                                       for node in nodes))
                eventually(lambda: all(has_sent_mail(node) for node in nodes))
                await_orders(SHARDS)
            finally:
                is_over.set()
                for each in buyers:
                    each.result()

        for placed in bought:
            self.assertEqual(len(placed["codes"]), PARTY)
            self.assertEqual(self.codes(placed), placed["codes"])
        sales = [seller.does("GET", f"/shows/{show}/sales") for show in shows.values()]
        self.assertEqual(sum(each["sold"] for each in sales), PARTY * len(bought))
        self.assertEqual(sum(each["held"] for each in sales), 0)
        eventually(lambda: len(self.mailed_addresses()) >= len(bought))
        self.assertEqual(self.mailed_addresses(), sorted(each["address"] for each in bought))
        if gateway != "sandbox":
            self.assertEqual([each["amount"] for each in self.stripe.all("charge")],
                             [PARTY * 2000] * len(bought))

        admitted, refunded = bought[:2]  # of the former release
        seller.does("POST", "/check-ins",
                    {"code": min(admitted["codes"]), "showId": admitted["show"], "late": True})
        order = f"/orders/{refunded['orderId']}"
        seller.does("POST", f"{order}/refunds", {"relist": False})
        eventually(lambda: seller.does("GET", f"{order}/payment")["refunded"] == PARTY * 20)

    def test_a_shop_with_the_production_settings_and_stripe(self):
        self.sell_through_an_upgrade("production.toml", "stripe_intents")

    @needs_former
    def test_a_shop_with_the_former_defaults_and_the_charges_api(self):
        self.sell_through_an_upgrade("usher.toml", "stripe")

    @needs_former
    def test_a_shop_with_the_former_defaults_and_the_sandbox(self):
        self.sell_through_an_upgrade("usher.toml", "sandbox")


if __name__ == "__main__":
    unittest.main()
