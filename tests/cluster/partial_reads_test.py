"""With three replicas on five or six nodes, every node answers every read in full, or with 503."""
import http.client
import http.server
import json
import re
import socket
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from urllib.parse import quote

from grown_test import kill, start
from loopback import BINARY, TOKEN, eventually
from node_process import NodeProcess
from outage_test import shard_of
from placement_test import SHARDS, WAIT, PlacementCase, holdings, load, settle
from show_orders_test import in_seconds

OPERATOR = {"Authorization": f"Bearer {TOKEN}"}
POLL = {"Accept": "application/json"}
SUBSCRIPTIONS = "/api/subscriptions"


def ok(node, method, path, body=None, **options):
    status, answer, _ = node.ask(method, path, body, **options)
    assert 200 <= status < 300, (node.number, method, path, status, answer)
    return answer


def admin(node, method, path, body=None):
    return ok(node, method, path, body, headers=OPERATOR)


def sign_up(node, address):
    account = {"email": address, "password": "a pass word"}
    headers = node.ask("POST", "/api/users/signup", account)[2]
    return {"Cookie": headers["Set-Cookie"].split(";")[0]}


def pages(nodes, path, **options):
    """Follows the Link headers, asking the next node for each page. Returns rows and last link."""
    rows, turn = [], 0
    while path:
        status, page, headers = nodes[turn % len(nodes)].ask("GET", path, **options)
        assert status == 200, (path, status, page)
        for row in page:
            row.get("order", row).pop("expiresInMs", None)  # depends on the time of the request
        rows, turn = rows + page, turn + 1
        link = re.match("<(.*?)>", headers.get("Link", ""))
        path = link and link[1]
        if not page and "/api/events" in (path or ""):
            break
    return rows, path


def ids(events):
    return sorted(event["data"]["id"] for event in events)


def consume(nodes, name, count):
    events = []

    def step():
        for node in nodes:
            batch = admin(node, "POST", f"{SUBSCRIPTIONS}/{name}/next", {"limit": 20})["events"]
            if batch:
                admin(node, "POST", f"{SUBSCRIPTIONS}/{name}/ack",
                      {"leases": [event["lease"] for event in batch]})
            events.extend(batch)
        return len(events) >= count

    eventually(step)
    return events


class Stream:
    """Collects server-sent events, and never reconnects."""

    def __init__(self, node, path="/api/events?subject=ticket:created", headers=()):
        connection = http.client.HTTPConnection(*node.http.pair, timeout=300)
        connection.request("GET", path, headers={"Accept": "text/event-stream", **dict(headers)})
        self.socket = node.stack.enter_context(connection.sock.dup())
        self.response = connection.getresponse()
        assert self.response.status == 200
        self.events, self.has_ended = [], False
        node.stack.callback(self.close)
        threading.Thread(target=self.read, daemon=True).start()

    def read(self):
        fields = {}
        with suppress(OSError), self.response:
            for line in self.response:
                name, _, value = line.decode().rstrip("\n").partition(": ")
                fields[name] = value
                if name == "data":
                    self.events.append({**fields, "data": json.loads(value)})
        self.has_ended = True

    def take(self, count):
        eventually(lambda: len(self.events) >= count or self.has_ended)
        return list(self.events)

    def close(self):
        with suppress(OSError):
            self.socket.shutdown(socket.SHUT_RDWR)


class Hook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.server.tickets.add(event["data"]["id"])
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_):
        pass


class Shop(PlacementCase):
    def test_every_node_answers_everything(self):
        self.all = self.prepared(6)
        for node in self.all:
            node.settings.update({
                "auth.sign_out_delay_max": "1s", "orders.live_per_buyer_max": 4,
                "payments.declines_per_buyer_max": 2, "webhooks.http": "true",
                "webhooks.private_addresses": "true", "mail.enabled": "true",
                "mail.folder": self.folder / "mail"})
        start(*self.all)
        settle(*self.all)
        self.switch_from_all_and_drain_a_node()
        for check in (self.feed, self.buyer_limit, self.lists, self.idempotent_retries,
                      self.subscriptions, self.sign_out_and_revocation, self.decline_limit,
                      self.passed_challenges, self.show_code_and_mail, self.takedown,
                      self.unreachable_shard):
            with self.subTest(check.__name__):
                check()

    def switch_from_all_and_drain_a_node(self):
        one = self.all[0]
        hook = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Hook))
        hook.tickets = set()
        threading.Thread(target=hook.serve_forever, daemon=True).start()
        self.addCleanup(hook.shutdown)
        admin(one, "PUT", f"{SUBSCRIPTIONS}/hook", {
            "subjects": ["ticket:created"], "url": f"http://127.0.0.1:{hook.server_port}/"})
        streams = [Stream(node) for node in self.all]
        self.operas = [one.offer("Opera") for _ in range(24)]
        self.old_id = streams[0].take(24)[-1]["id"]
        self.old_link = pages([one], "/api/events?limit=50", headers=POLL)[1]

        def move():
            self.expect(one.cluster("replicas", 3, *WAIT), 0)
            self.expect(one.cluster("drain", 6, *WAIT), 0)
            settle(*self.all)

        with load(self.all) as self.concerts, ThreadPoolExecutor(1) as pool:
            moving = pool.submit(move)

            def read_while_moving():
                for node in self.all:
                    found = ok(node, "GET", "/api/tickets?q=opera&limit=100")
                    self.assertCountEqual([ticket["id"] for ticket in found], self.operas)
                    ok(node, "GET", f"/api/tickets/{self.operas[0]}?consistency=stale")
                return moving.done()

            eventually(read_while_moving, 300)
            moving.result()
        self.assertEqual(holdings(one)[5], 0)
        self.concerts += [node.offer() for node in self.all]
        self.tickets = sorted(self.operas + self.concerts)
        for stream in streams:
            self.assertEqual(ids(stream.take(len(self.tickets))), self.tickets)
            stream.close()
        eventually(lambda: hook.tickets == set(self.tickets))

    def feed(self):
        self.assertEqual(ids(pages(self.all, "/api/events?limit=17", headers=POLL)[0]),
                         self.tickets)
        for node, other in zip(self.all, self.all[::-1]):
            events = pages([node], self.old_link, headers=POLL)[0]
            self.assertEqual(ids(events), sorted(self.concerts))
            first = Stream(node, headers={"Last-Event-ID": self.old_id})
            head = first.take(3)[:3]
            second = Stream(other, headers={"Last-Event-ID": head[-1]["id"]})
            self.concerts.append(node.offer())
            self.assertEqual(ids(head + second.take(len(self.concerts) - 3)), sorted(self.concerts))
            newer = ok(node, "GET", f"/api/events?after={events[-1]['seq']}", headers=POLL)
            self.assertEqual(ids(newer), self.concerts[-1:])
            for cursor in ("6", "00000000" + quote(self.old_id[8:])):
                self.assertEqual(node.ask("GET", f"/api/events?after={cursor}", headers=POLL)[0],
                                 410)
            lost = Stream(node, headers={"Last-Event-ID": "6"})
            self.assertEqual(lost.take(1)[0]["event"], "reset")
            for stream in (first, second, lost):
                stream.close()

    def buyer_limit(self):
        def reserve(turn):
            return self.all[turn % 6].ask("POST", "/api/orders", {"ticketId": self.operas[turn]},
                                          user="buyer")

        with ThreadPoolExecutor(12) as pool:
            answers = list(pool.map(reserve, range(12)))
        self.orders = [body["id"] for status, body, _ in answers if status == 201]
        self.assertEqual(len(self.orders), 4)
        self.assertLess(max(answer[0] for answer in answers), 500)
        ok(self.all[5], "POST", "/api/payments", {"orderId": self.orders[0], "token": "tok_visa"},
           user="buyer")
        self.orders.append(reserve(12)[1]["id"])
        self.assertIn(reserve(13)[0], range(400, 500))

    def lists(self):
        count = len(self.operas + self.concerts)
        for path, user, rows in (
                ("/api/tickets?limit=50", "buyer", count - 5),
                ("/api/tickets?limit=50&consistency=stale", "buyer", count - 5),
                ("/api/tickets?limit=7&q=opera", "buyer", 19),
                ("/api/tickets/mine?limit=50", "seller", count),
                ("/api/orders?limit=2", "buyer", 5),
                ("/api/seller/sales", "seller", 1),
                (f"/api/tickets/{self.operas[12]}/history", "buyer", 2),
                (f"/api/orders/{self.orders[1]}/history", "buyer", 1)):
            expected = pages(self.all, path, user=user)[0]
            self.assertEqual(len(expected), rows, path)
            for node in self.all:
                self.assertEqual(pages([node], path, user=user)[0], expected, path)
        for node in self.all:
            self.assertEqual(ok(node, "GET", "/api/seller/totals"),
                             ok(self.all[0], "GET", "/api/seller/totals"))
            self.assertEqual(admin(node, "GET", "/api/admin/payments/unsettled"), [])

    def idempotent_retries(self):
        def create(node):
            return ok(node, "POST", "/api/tickets", {"title": "Once", "price": 5},
                      headers={"Idempotency-Key": "one-key-for-all-nodes"})

        first = create(self.all[0])
        ok(self.all[1], "PUT", f"/api/tickets/{first['id']}", {"title": "Edited", "price": 6})
        for node in self.all:
            self.assertEqual(create(node), first)

    def subscriptions(self):
        empty = self.all[5]
        for name, start_at in (("old", self.old_id), ("new", "now"), ("dead", "now")):
            admin(empty, "PUT", f"{SUBSCRIPTIONS}/{name}", {
                "subjects": ["ticket:*" if name == "new" else "ticket:created"], "from": start_at,
                "ackWaitMs": 60000, "deliveriesMax": 1})
        self.assertLess(set(self.concerts),
                        set(ids(consume(self.all, "old", len(self.concerts) + 1))))
        tickets = [node.offer() for node in self.all]
        for ticket in tickets * 2:
            ok(empty, "PUT", f"/api/tickets/{ticket}", {"title": "Edited", "price": 9 + ok(
                empty, "GET", f"/api/tickets/{ticket}")["version"]})
        events = [event["data"] for event in consume(self.all, "new", 18)]
        for ticket in tickets:
            self.assertEqual([each["version"] for each in events if each["id"] == ticket],
                             [0, 1, 2])

        dead = f"{SUBSCRIPTIONS}/dead"
        for _ in tickets:
            event, = admin(empty, "POST", f"{dead}/next", {"waitMs": 20000})["events"]
            admin(empty, "POST", f"{dead}/nack", {"leases": [event["lease"]]})
        eventually(lambda: len(admin(empty, "GET", f"{dead}/letters")) == 6)
        for node in self.all:
            self.assertEqual(ids(admin(node, "GET", f"{dead}/letters")), sorted(tickets))
            self.assertEqual(len(admin(node, "GET", SUBSCRIPTIONS)), 4)
        for letter in admin(empty, "GET", f"{dead}/letters"):
            admin(empty, "POST", f"{dead}/letters/resend", {"event": letter["id"]})
        self.assertEqual(ids(consume(self.all, "dead", 6)), sorted(tickets))

    def sign_out_and_revocation(self):
        one = self.all[0]
        session = sign_up(one, "leaver@example.com")
        token = admin(one, "POST", "/api/admin/tokens", {"service": "audit", "scopes": ["events"]})
        service = {"Authorization": f"Bearer {token['token']}"}
        streams = [Stream(node, headers=who) for node in self.all for who in (session, service)]
        for node in self.all:
            ok(node, "GET", "/api/orders", headers=session)
            self.assertEqual(len(admin(node, "GET", "/api/admin/tokens")), 1)
        self.assertFalse(any(stream.has_ended for stream in streams))
        ok(one, "POST", "/api/users/signout", headers=session)
        admin(one, "DELETE", f"/api/admin/tokens/{token['id']}")
        eventually(lambda: all(stream.has_ended for stream in streams))
        self.all[5].kill()  # it forgets what it was told, and has to look the account up
        self.all[5].start()
        settle(*self.all)
        for node in self.all:
            self.assertEqual(node.ask("GET", "/api/orders", headers=session)[0], 401)
            self.assertEqual(node.ask("GET", "/api/events", headers={**service, **POLL})[0], 401)

    def decline_limit(self):
        order = self.all[0].create("/api/orders", {"ticketId": self.operas[20]}, "tester")

        def pay(node, order_id):
            body = {"orderId": order_id, "token": "tok_chargeDeclined"}
            return node.ask("POST", "/api/payments", body, user="tester")[0]

        for _ in range(2):
            self.assertIn(pay(self.all[0], order), (400, 402))
        for node in self.all:  # another buyer's order adds no decline of its own
            eventually(lambda: pay(node, self.orders[1]) == 429)

    def passed_challenges(self):
        """Open challenges count as declines at the node that began them, which has no replica."""
        empty = self.all[5]
        for _ in range(3):
            order = empty.create("/api/orders", {"ticketId": empty.offer()}, "careful")
            body = {"orderId": order, "token": "tok_threeDSecure2Required"}
            eventually(lambda: empty.ask("POST", "/api/payments", body, "careful")[0] == 202)
            status, sale, _ = empty.ask("POST", f"/api/orders/{order}/payment/sync",
                                        {"challenge": "pass"}, "careful")
            self.assertEqual(status, 200, sale)

    def show_code_and_mail(self):
        empty = self.all[5]
        fan = sign_up(empty, "fan@example.com")
        show = ok(empty, "POST", "/api/shows", {
            "title": "Gala", "venue": "Hall", "startsAt": in_seconds(86400), "timeZone": "UTC",
            "categories": [{"name": "Adult", "price": 20, "capacity": 10}]})["id"]
        ok(empty, "POST", f"/api/shows/{show}/publish")
        order = ok(empty, "POST", "/api/orders", {
            "showId": show, "items": [{"category": "Adult", "quantity": 6}]}, headers=fan)["id"]
        ok(empty, "POST", "/api/payments", {"orderId": order, "token": "tok_visa"}, headers=fan)
        tickets = ok(empty, "GET", f"/api/orders/{order}/tickets", headers=fan)
        for node, other, ticket in zip(self.all, self.all[::-1], tickets, strict=True):
            for path in ("/api/shows?q=gala", "/api/shows/mine"):
                self.assertEqual([each["id"] for each in ok(node, "GET", path)], [show])
            for path in (f"/api/shows/{show}/sales", f"/api/door/lists/{show}"):
                ok(node, "GET", path)
            for path in (f"/api/seller/orders?showId={show}", f"/api/door/lists/{show}/names"):
                [row] = ok(node, "GET", path)
                self.assertEqual(row["orderId"], order)
            found = ok(node, "POST", "/api/seller/orders/search", {"text": row["orderNumber"]})
            self.assertEqual([each["orderId"] for each in found], [order])
            [date] = ok(node, "GET", "/api/seller/dates")
            self.assertEqual(date["sales"]["sold"], 6)
            days = ok(node, "GET", "/api/seller/daily-sales")
            self.assertGreaterEqual(sum(day["tickets"] for day in days), 6)
            self.assertEqual(len(ok(node, "GET", "/api/wallet/bought", headers=fan)), 6)
            self.assertIn(order, str(ok(node, "GET", "/api/users/me/export", headers=fan)))
            scan = {"code": ticket["code"], "late": True}
            ok(node, "POST", "/api/check-ins", scan)
            self.assertEqual(other.ask("POST", "/api/check-ins", scan)[0], 409)
            events = pages([node], self.old_link, headers={**OPERATOR, **POLL})[0]
            self.assertNotIn(ticket["code"][-40:], str(events))
        eventually(lambda: any(
            b"fan@example.com" in text and b"application/pdf" in text
            for text in (mail.read_bytes() for mail in (self.folder / "mail").glob("*.eml"))))

    def takedown(self):
        ticket = self.all[0].offer("Fraud")
        admin(self.all[5], "DELETE", f"/api/admin/tickets/{ticket}", {"reason": "reported"})
        for node in self.all:
            eventually(lambda: "Fraud" not in str(pages([node], self.old_link, headers=POLL)[0]))
            self.assertNotIn("Fraud", str(ok(node, "GET", f"/api/tickets/{ticket}/history")))

    def unreachable_shard(self):
        empty = self.all[5]
        # A ticket on a shard that keeps its quorum would still be sold.
        ticket = eventually(lambda: shard_of(offered := empty.offer()) == SHARDS - 1 and offered)
        before = pages([empty], "/api/tickets?limit=100")[0]
        stream = Stream(empty)
        voters = empty.status()["placement"][-1]["voters"]
        lost = [self.all[number - 1] for number in voters[:2]]
        kill(lost[0])
        eventually(lambda: empty.ask("GET", "/api/tickets")[0] == 200)
        self.assertEqual(pages([empty], "/api/tickets?limit=100")[0], before)

        kill(lost[1])
        requests = [("GET", path, None) for path in (
            "/api/tickets", "/api/tickets?q=opera", "/api/tickets?consistency=stale",
            "/api/shows", "/api/shows/mine", "/api/wallet/bought",
            "/api/tickets/mine", "/api/orders", "/api/seller/sales", "/api/seller/totals",
            "/api/events", "/api/admin/tokens", "/api/admin/payments/unsettled", SUBSCRIPTIONS)]
        requests += [("POST", f"{SUBSCRIPTIONS}/dead/next", {"limit": 1}),
                     ("POST", "/api/orders", {"ticketId": ticket})]
        with ThreadPoolExecutor(64) as pool:
            answers = {(node.number, *request[:2]): pool.submit(
                node.ask, *request, user="newcomer", headers={**OPERATOR, **POLL})
                for node in self.all if node not in lost for request in requests}
        self.assertEqual({request: answer.result()[:2] for request, answer in answers.items()
                          if answer.result()[0] != 503}, {})
        eventually(lambda: stream.has_ended)

        start(*lost)
        settle(*self.all)
        for node in self.all:
            self.assertEqual(pages([node], "/api/tickets?limit=100")[0], before)


class Blog(PlacementCase):
    def test_every_node_shows_all_posts_comments_and_events(self):
        nodes = self.nodes(5)
        peers = ",".join(node.proxy.target.address for node in nodes)
        for node in nodes:
            node.process = NodeProcess(
                [BINARY.with_name("usher-blog"), "serve", "--data", node.data,
                 "--listen", node.http.address, "--first-nodes", peers,
                 "--node", node.number, "--moderation", "off"], node.env, node.log)
        settle(*nodes)
        stream = Stream(nodes[0], "/events")
        posts = [ok(node, "POST", "/posts", {"title": "Post"})["id"] for node in nodes * 2]
        self.expect(nodes[0].cluster("replicas", 3, *WAIT), 0)
        for node, post in zip(nodes * 2, posts):
            self.assertEqual(len(ok(node, "POST", f"/posts/{post}/comments", {"content": "Hi"})), 1)
        live = stream.take(20)
        for node in nodes:
            shown = ok(node, "GET", "/posts")
            self.assertEqual(list(shown), posts)
            for post in posts:
                self.assertEqual(ok(node, "GET", f"/posts/{post}/comments"),
                                 shown[post]["comments"])
            self.assertCountEqual(ok(node, "GET", "/events"), [event["data"] for event in live])
            resumed = Stream(node, "/events", {"Last-Event-ID": live[14]["id"]}).take(5)
            self.assertCountEqual([event["data"] for event in resumed],
                                  [event["data"] for event in live[15:]])

        voters = nodes[0].status()["placement"][-1]["voters"]
        kill(*(nodes[number - 1] for number in voters[:2]))
        with ThreadPoolExecutor(2) as pool:
            statuses = pool.map(lambda path: nodes[voters[2] - 1].ask("GET", path)[0],
                                ("/posts", "/events"))
        self.assertEqual(list(statuses), [503, 503])


if __name__ == "__main__":
    unittest.main()
