"""Four nodes are upgraded one by one during a sale, and lose no order and no mail.

Without USHER_FORMER, this program at cluster version 13 stands in for release 0.4.0.
"""
import email
import http.client
import itertools
import os
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from grown_test import start
from loopback import BINARY, ROOT, eventually
from outage_test import Client, shard_of
from placement_test import SHARDS, PlacementCase, settle
from recovery_test import metric

BUYERS = 2
PARTY = 2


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
        return placed | {"address": address, "codes": self.codes(placed)}

    def codes(self, placed):
        tickets = self.ask("GET", f"/orders/{placed['orderId']}/tickets", placed["token"])
        return {each["code"] for each in tickets}

    def mailed_addresses(self):
        mails = (email.message_from_bytes(file.read_bytes())
                 for file in (self.folder / "mail").glob("*.eml"))
        return sorted(mail["To"] for mail in mails if any(
            part.get_content_type() == "application/pdf" for part in mail.walk()))

    def former_cluster(self):
        nodes = self.prepared(4, replicas=3)
        for node in nodes:
            node.config = ROOT / "tests/compat/releases/0.4.0/course.toml"
            node.settings |= {"mail.enabled": "true", "mail.folder": self.folder / "mail"}
            if former := os.environ.get("USHER_FORMER"):
                node.program = former
            else:
                node.settings["cluster.version_max"] = 13
        start(*nodes)
        settle(*nodes)
        self.assertEqual(nodes[0].status()["version"], 13)
        return nodes

    def test_every_buyer_keeps_the_tickets_and_gets_the_mail(self):
        nodes = self.former_cluster()
        self.turns = itertools.cycle(nodes)
        seller, shows = Client(nodes[0].http).sign_up(), {}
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
                    self.assertEqual(node.process.stop(), 0)
                    node.program = BINARY
                    node.settings.pop("cluster.version_max", None)
                    node.start()
                    settle(*nodes)
                eventually(lambda: all(node.status()["version"] > 13 for node in nodes))
                eventually(lambda: all(metric(node, "usher_mail_sent_total") for node in nodes))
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


if __name__ == "__main__":
    unittest.main()
