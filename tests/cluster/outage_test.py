"""Six real nodes: healthy shows sell through an outage, and a backup is one consistent cut."""
import email
import http.client
import json
import os
import re
import signal
import subprocess
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from grown_test import kill, start
from loopback import ROOT, TOKEN, Port, eventually, usher
from placement_test import SHARDS, settle
from recovery_test import PartialCase, metric
from tiers import IS_LONG

PARTIAL = {"Prefer": "partial"}
SHOW = {"title": "Concert", "venue": "Hall", "startsAt": "2047-06-14T19:30", "timeZone": "UTC",
        "categories": [{"name": "Floor", "price": 20, "capacity": 5000}]}


def shard_of(some_id):
    return int(some_id[8:12], 16) * SHARDS >> 16


class Client:
    def __init__(self, port, headers=()):
        self.port, self.headers = port, dict(headers)

    def ask(self, method, path, body=None, headers=()):
        connection = http.client.HTTPConnection(*self.port.pair, timeout=30)
        try:
            connection.request(method, "/api" + path, body and json.dumps(body), {
                "Content-Type": "application/json", **self.headers, **dict(headers)})
            response = connection.getresponse()
            return response.status, json.loads(response.read() or "{}"), response.headers
        finally:
            connection.close()

    def does(self, method, path, body=None, headers=()):
        status, answer, _ = self.ask(method, path, body, headers)
        assert status < 300, (method, path, status, answer)
        return answer

    def sign_up(self):
        self.email = f"{os.urandom(6).hex()}@example.com"
        status, user, headers = self.ask(
            "POST", "/users/signup", {"email": self.email, "password": "a pass word"})
        assert status == 201, user
        self.id, self.headers["Cookie"] = user["id"], headers["Set-Cookie"].split(";")[0]
        return self

    def once(self, path, body):
        """Sends it twice under one key, as the page does after a lost answer."""
        key = {"Idempotency-Key": f"scoped:{os.urandom(8).hex()}"}
        made = self.does("POST", path, body, key)["id"]
        assert self.does("POST", path, body, key)["id"] == made
        return made

    def pay(self, wanted):
        order = self.once("/orders", wanted)
        self.once("/payments", {"orderId": order, "token": "tok_visa"})
        return order

    def book(self, show):
        order = self.pay({"showId": show, "items": [{"category": "Floor", "quantity": 1}]})
        return self.does("GET", f"/orders/{order}/tickets")[0]

    def publish(self):
        show = self.does("POST", "/shows", SHOW)["id"]
        self.does("POST", f"/shows/{show}/publish")
        return show


class SixNodes(PartialCase):
    def prepared(self, *arguments, **more):
        nodes = super().prepared(*arguments, **more)
        for node in nodes:
            node.env["USHER_DATA_KEY"] = "the data key of the outage tests"
            node.settings |= {
                "auth.sign_out_delay_max": "1s",
                "orders.live_per_buyer_max": 20, "orders.unpaid_places_max": 50,
                "payments.connect": "true",
                "mail.enabled": "true", "mail.folder": self.folder / "mail",
                "mail.per_address_max": 1000}
        return nodes

    def mails_to(self, client):
        mails = (email.message_from_bytes(file.read_bytes())
                 for file in (self.folder / "mail").glob("*.eml"))
        return [mail for mail in mails if client.email in mail["To"]]

    def new_seller(self, port):
        seller = Client(port).sign_up()
        [token] = eventually(lambda: [
            found for mail in self.mails_to(seller) for part in mail.walk()
            if part.get_content_type() == "text/plain"
            for found in re.findall(r"#token=(\w+)", part.get_payload(decode=True).decode())][:1])
        seller.does("POST", "/users/confirmation/complete", {"token": token})
        seller.does("POST", "/seller/onboarding", {"returnUrl": f"http://{port.address}/sales"})
        return seller


class Outage(SixNodes):
    def balancer(self, nodes):
        """The supplied nginx, as `./dev cluster` starts it."""
        port = Port(self.stack)
        script = '. scripts/common.sh; . scripts/balancer.sh; start_balancer "$@"'
        done = subprocess.run(
            ["bash", "-c", script, "-", self.folder, str(port.pair[1]),
             *(node.http.address for node in nodes)], cwd=ROOT, check=False)
        if done.returncode == 77:
            self.skipTest("nginx is unavailable")
        pid = int(eventually((self.folder / "balancer/pid").read_text))
        self.stack.callback(os.kill, pid, signal.SIGTERM)
        return port

    def confirmations_to(self, buyer):
        return len({mail["Message-ID"] for mail in self.mails_to(buyer)
                    if mail["Subject"].startswith("Your ticket: ")})

    def in_each_set(self, make, id_of=lambda made: made):
        """One of what `make` gives for each of the two replica sets."""
        found = {}
        while len(found) < 2:
            made = make()
            found.setdefault(shard_of(id_of(made)) in self.shards_of_left, made)
        return found[True], found[False]

    def sell_and_admit(self, side):
        buyer, show, door = self.buyers[side], self.shows[side], self.doors[side]
        mails = self.confirmations_to(buyer)
        for _ in range(8):  # enough for the balancer to reach every node
            door.does("POST", "/check-ins", {"code": buyer.book(show)["code"], "late": True})
        buyer.pay({"ticketId": self.listings[side].pop()})
        eventually(lambda: self.confirmations_to(buyer) >= mails + 9)

    def expect_degraded(self, survivors, side):
        for node in survivors:
            eventually(lambda: node.ask("GET", "/readyz")[:2]
                       == (200, {"status": "ready", "shardsDown": SHARDS // 2}))
            self.assertEqual(metric(node, "usher_shards_down"), SHARDS // 2)
            buyer = Client(node.http, self.buyers[side].headers)
            for path in "/shows", "/tickets", "/orders", "/wallet/bought":
                self.assertEqual(buyer.ask("GET", path)[0], 503, path)
                status, rows, headers = buyer.ask("GET", path, headers=PARTIAL)
                self.assertEqual((status, headers["Preference-Applied"]), (200, "partial"), path)
                self.assertEqual({shard_of(row["id"]) in self.shards_of_left for row in rows},
                                 {side == 0}, path)
        self.sell_and_admit(side)

    def test_healthy_shows_sell_and_admit_whichever_replica_set_is_down(self):
        nodes, left, right = self.six_nodes()
        self.shards_of_left = [number for number, shard in enumerate(nodes[0].status()["placement"])
                               if left[0].number in shard["voters"]]
        port = self.balancer(nodes)
        seller = self.new_seller(nodes[0].http)
        self.buyers = self.in_each_set(lambda: Client(port).sign_up(), lambda buyer: buyer.id)
        self.shows = self.in_each_set(seller.publish)
        pairs = [self.in_each_set(lambda: seller.once("/tickets", {"title": "Gala", "price": 20}))
                 for _ in range(7)]
        self.listings = [list(each) for each in zip(*pairs)]
        links = [seller.does("POST", "/staff-links", {"label": "Gate", "showId": show})
                 for show in self.shows]
        self.doors = [Client(port, {"Authorization": f"Bearer {link['token']}"}) for link in links]
        for buyer in self.buyers:
            for show in self.shows:
                buyer.book(show)
            eventually(lambda: self.confirmations_to(buyer) == 2)

        outages = [(1, left, right), (0, right, left)]
        for side, dying, healthy in outages if IS_LONG else outages[:1]:
            kill(*dying[:2])
            survivors = dying[2:] + healthy
            self.expect_degraded(survivors, side)
            kill(*survivors)  # so that the signing keys come from one replica's disk at most
            start(*survivors)
            self.expect_degraded(survivors, side)
            if side == 1:
                dying[2].kill()  # half of all nodes, and every replica of the signing keys
                healthy[0].kill()
                healthy[0].start()
                self.expect_degraded(healthy, side)
                dying[2].start()
            start(*dying[:2])
            settle(*nodes)
            for node in nodes:
                eventually(lambda: node.ask("GET", "/readyz")[1] == {"status": "ready"})
                status, _, headers = node.ask("GET", "/api/shows", headers=PARTIAL)
                self.assertEqual((status, headers["Preference-Applied"]), (200, None))
            self.sell_and_admit(1 - side)

        code = self.buyers[0].book(self.shows[0])["code"]
        seller.does("DELETE", f"/staff-links/{links[0]['id']}")
        self.assertEqual(self.doors[0].ask("POST", "/check-ins", {"code": code})[0], 401)
        operator = Client(port, {"Authorization": f"Bearer {TOKEN}"})
        operator.does("POST", f"/admin/accounts/{seller.id}/block", {"reason": "Fraud"})
        eventually(lambda: self.doors[1].ask("POST", "/check-ins", {"code": code})[0] == 401)
        kill(*nodes)
        for node in left[0], right[0]:
            self.expect(usher("verify", node.data), 0)


class Cut(SixNodes):
    def test_no_backup_holds_an_order_without_its_account_although_a_node_stalls(self):
        nodes, left, right = self.six_nodes()
        seller = self.new_seller(nodes[0].http)
        shows = [seller.publish() for _ in range(8)]
        is_over, acknowledged = threading.Event(), []

        def shop(number):
            while not is_over.is_set():
                with suppress(AssertionError):
                    buyer = Client(right[number % 3].http).sign_up()
                    show = shows[(number + len(acknowledged)) % len(shows)]
                    acknowledged.append(buyer.book(show)["orderId"])

        def stall(node):
            node.process.send_signal(signal.SIGSTOP)
            time.sleep(0.9)
            node.process.send_signal(signal.SIGCONT)

        sold_before = []
        with ThreadPoolExecutor(7) as pool:
            shoppers = [pool.submit(shop, number) for number in range(6)]
            self.stack.callback(is_over.set)
            try:
                for node in left:
                    eventually(lambda: len(acknowledged) > sum(sold_before[-1:]) + 10)
                    sold_before.append(len(acknowledged))
                    stalled = pool.submit(stall, node)
                    self.back_up(right[0])
                    stalled.result()
            finally:
                is_over.set()
            for each in shoppers:
                each.result()
        kill(*nodes)
        for number, sold in enumerate(sold_before, 1):
            restored = self.folder / f"restored-{number}"
            backups = f"{right[0].data}.backups"
            self.expect(usher("restore", backups, restored, "--backup", number), 0)
            status, text = usher("verify", restored, "--json")
            self.assertEqual(status, 0, text)
            self.assertGreaterEqual(json.loads(text)["orders"]["complete"], sold)


if __name__ == "__main__":
    unittest.main()
