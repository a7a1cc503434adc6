"""Clients who ask any node, and remember every answer."""
import base64
import hashlib
import hmac
import http.client
import json
import random
import re
import threading
import time
from collections import Counter
from contextlib import closing, suppress
from dataclasses import dataclass, field

from hosts import HTTP_PORT, NETWORK

JWT_KEY = "the signing key of the chaos test"
ANSWER_SECONDS_MAX = 8
TRIES_MAX = 8  # of one request with a key
KEYED = "key-"  # a title or a buyer that begins so is the key of the request that made it
NEWEST_TICKETS = 6  # what buyers fight for
HOT_TICKETS, HOT_OPERATIONS_MAX = 3, 60  # a history is judged by a search, which must end


def cookie(user: str) -> str:
    def text(part: bytes) -> bytes:
        return base64.urlsafe_b64encode(part).rstrip(b"=")

    session = {"id": user, "email": f"{user}@example.com", "iat": int(time.time()),
               "confirmed": True}
    token = text(b'{"alg":"HS256","typ":"JWT"}') + b"." + text(json.dumps(session).encode())
    token += b"." + text(hmac.new(JWT_KEY.encode(), token, hashlib.sha256).digest())
    return "express:sess=" + base64.b64encode(b'{"jwt":"' + token + b'"}').decode()


@dataclass
class Sighting:
    """What an answer said of a ticket."""
    asked: int  # nanoseconds of one clock for all clients
    answered: int
    node: int
    ticket: str
    version: int
    price: int
    order: str | None  # None: the answer does not say


@dataclass
class Memory:
    """All that was acknowledged."""
    lock: threading.Lock = field(default_factory=threading.Lock)
    newest: list[str] = field(default_factory=list)
    sightings: list[Sighting] = field(default_factory=list)
    orders: dict[str, tuple[str, str]] = field(default_factory=dict)  # buyer, ticket
    paid: set[str] = field(default_factory=set)
    cancelled: set[str] = field(default_factory=set)
    answers: Counter = field(default_factory=Counter)
    surprises: list[str] = field(default_factory=list)
    history: list[dict] = field(default_factory=list)  # docs/lab/history_format.md
    polled: Counter = field(default_factory=Counter)  # tickets' events, by id and version
    streamed: Counter | None = None  # likewise, if somebody listens
    serving: list[int] = field(default_factory=list)  # the nodes behind the balancer; empty: all
    failures: list[str] = field(default_factory=list)  # 503 or no answer


class Client(threading.Thread):
    def __init__(self, number: int, seed: int, nodes: int, memory: Memory, stop: threading.Event,
                 pause: float):
        super().__init__(daemon=True)
        self.number, self.nodes, self.memory, self.stop_event = number, nodes, memory, stop
        self.dice = random.Random(f"{seed} {number}")
        self.pause = pause
        self.connections: dict[int, http.client.HTTPConnection] = {}
        self.link = ""  # of the last answer

    def any_node(self) -> int:
        return self.dice.choice(self.memory.serving or range(1, self.nodes + 1))

    def ask(self, expected: tuple[int, ...], method: str, path: str, body: dict | None = None,
            user: str = "seller", headers: dict | None = None, node: int = 0):
        """Status 0: no answer, so nobody knows whether it was done."""
        node = node or self.any_node()
        headers = {"Cookie": cookie(user), "Content-Type": "application/json", **(headers or {})}
        connection = self.connections.get(node) or http.client.HTTPConnection(
            f"{NETWORK}.{node}", HTTP_PORT, timeout=ANSWER_SECONDS_MAX)
        self.connections[node] = connection
        asked = time.monotonic_ns()
        try:
            connection.request(method, path, json.dumps(body) if body else None, headers)
            answer = connection.getresponse()
            text = answer.read()
            status, said = answer.status, json.loads(text) if text else None
            self.link = answer.getheader("Link", "")
        except (OSError, http.client.HTTPException):
            connection.close()
            self.connections.pop(node)
            status, said = 0, None
        answered = time.monotonic_ns()
        kind = f"{method} {'/'.join(path.partition('?')[0].split('/')[:3])}"
        with self.memory.lock:
            self.memory.answers[f"{kind} {status}"] += 1
            if status in (0, 503):
                self.memory.failures.append(
                    f"{time.strftime('%H:%M:%S')} {kind} at node {node}: {status} {said}")
            if status not in (*expected, 0, 503):
                self.memory.surprises.append(f"{method} {path} {body} at node {node}: {status} {said}")
            if status in (200, 201) and path.startswith("/api/tickets"):
                self.memory.sightings.append(Sighting(
                    asked, answered, node, said["id"], said["version"], said["price"],
                    said.get("orderId", "")))
        return status, said, asked, answered

    def new_key(self) -> str:
        return f"{KEYED}{self.number}-{self.dice.getrandbits(64):x}"

    def insist(self, expected: tuple[int, ...], path: str, body: dict, user: str, key: str):
        """Repeats a POST, at any node, until somebody knows what became of it."""
        headers = {"Idempotency-Key": key}
        for _ in range(TRIES_MAX):
            status, said, *_ = self.ask(expected, "POST", path, body, user, headers)
            if status not in (0, 503) or self.stop_event.is_set():
                return status, said
            time.sleep(self.dice.uniform(0.05, 0.5))  # as Retry-After says, impatiently
        return 0, None

    def run(self) -> None:
        while not self.stop_event.is_set():
            try:
                self.turn()
            except Exception as error:  # of an answer that is none: it must not end this client
                self.memory.surprises.append(f"client {self.number}: {error!r}")
            time.sleep(self.dice.uniform(0, 2 * self.pause))  # a client that thinks


class Shopper(Client):
    """Sells, and fights with others for what is new."""

    def turn(self) -> None:
        key = self.new_key()
        if self.dice.random() < 0.4 or not self.memory.newest:
            status, ticket = self.insist((201,), "/api/tickets", {
                "title": key, "price": self.dice.randint(1, 500)}, "seller", key)
            if status == 201:
                with self.memory.lock:
                    self.memory.newest = [*self.memory.newest[1 - NEWEST_TICKETS:], ticket["id"]]
            return
        buyer = key
        ticket = self.dice.choice(self.memory.newest)
        status, order = self.insist((201, 400), "/api/orders", {"ticketId": ticket}, buyer, key)
        if status != 201:
            return
        with self.memory.lock:
            self.memory.orders[order["id"]] = (buyer, ticket)
        fate = self.dice.randrange(4)  # one of four just waits
        if fate < 2:
            payment = {"orderId": order["id"], "token": "tok_visa"}
            status, _ = self.insist((201,), "/api/payments", payment, buyer, self.new_key())
            if status == 201:
                self.memory.paid.add(order["id"])
        elif fate == 2:
            status, *_ = self.ask((204,), "DELETE", f"/api/orders/{order['id']}", None, buyer)
            if status == 204:
                self.memory.cancelled.add(order["id"])


class Follower(Client):
    """Polls the feed, each time at any node, from where the last answer has led."""
    next = "/api/events?subject=ticket:*&after=0"

    def turn(self) -> bool:
        """Whether there may be more."""
        status, events, *_ = self.ask((200,), "GET", self.next, headers={"Accept": "application/json"})
        if status != 200:
            return True
        self.next = re.search(r'<([^>]*)>; rel="next"', self.link)[1]
        self.memory.polled.update((event["data"]["id"], event["data"]["version"]) for event in events)
        return bool(events)


class Listener(Client):
    """Reads the event stream, and resumes it at another node every few seconds."""
    last_id = ""

    def turn(self) -> None:
        node, before = self.any_node(), self.last_id
        connection = http.client.HTTPConnection(f"{NETWORK}.{node}", HTTP_PORT, timeout=2)
        headers = {"Accept": "text/event-stream", **({"Last-Event-ID": before} if before else {})}
        until, fields = time.monotonic() + 3, {}
        with suppress(OSError, http.client.HTTPException), closing(connection):
            connection.request("GET", "/api/events?subject=ticket:*" + ("" if before else "&after=0"),
                               headers=headers)
            stream = connection.getresponse()
            while time.monotonic() < until and (line := stream.readline().decode()):
                if line == "\n":
                    self.take(fields)
                    fields = {}
                name, _, value = line.partition(":")
                fields[name] = value.strip()

    def take(self, fields: dict) -> None:
        if fields.get("event") == "reset":
            self.memory.surprises.append(f"the stream was reset after {self.last_id}")
        elif fields.get("event", "").startswith("ticket:"):
            ticket = json.loads(fields["data"])
            self.memory.streamed[ticket["id"], ticket["version"]] += 1
        self.last_id = fields.get("id", self.last_id)


class Lister(Client):
    """A buyer's list has every acknowledged order, wherever its shard is."""

    def turn(self) -> None:
        with self.memory.lock:
            orders = [(order, buyer) for order, (buyer, _) in self.memory.orders.items()
                      if buyer.startswith(KEYED)]
        if not orders:
            return
        order, buyer = self.dice.choice([orders[-1], self.dice.choice(orders)])
        status, listed, *_ = self.ask((200,), "GET", "/api/orders", user=buyer)
        if status == 200 and [each["id"] for each in listed] != [order]:
            self.memory.surprises.append(f"the orders of {buyer} are {listed}, not {order}")


class Historian(Client):
    """Hammers a few tickets, and writes down what the checker of linearizability reads."""
    hot: list[list] = []  # [ticket, operations so far], shared by all
    operations_max = HOT_OPERATIONS_MAX

    def record(self, ticket: str, op: str, args: dict, asked: int, answered: int, outcome: str,
               result: dict | None = None) -> None:
        with self.memory.lock:
            self.memory.history.append({
                "start": asked, "end": answered, "process": self.number, "ticket": ticket,
                "op": op, "args": args, "outcome": outcome, "result": result or {}})

    def new_ticket(self) -> None:
        price = self.dice.randint(1, 500)
        status, said, *times = self.ask((201,), "POST", "/api/tickets",
                                        {"title": "hot", "price": price})
        if status == 201:
            self.record(said["id"], "create", {"price": price}, *times, "ok", {"version": 0})
            self.hot.append([said["id"], 0])

    def turn(self) -> None:
        self.hot[:] = [entry for entry in self.hot if entry[1] < self.operations_max]
        if len(self.hot) < HOT_TICKETS:
            return self.new_ticket()
        entry = self.dice.choice(self.hot)
        entry[1] += 1
        deed = self.dice.choice([self.get, self.get, self.edit, self.edit, self.reserve])
        deed(entry[0])

    def get(self, ticket: str) -> dict | None:
        status, said, *times = self.ask((200,), "GET", f"/api/tickets/{ticket}")
        if status != 200:
            return None
        self.record(ticket, "get", {}, *times, "ok", {
            "version": said["version"], "price": said["price"], "order": said.get("orderId", "")})
        if "orderId" in said and self.dice.random() < 0.3:  # or it would be held for ever
            self.cancel(ticket, said["orderId"])
        return said

    def edit(self, ticket: str) -> None:
        args, headers = {"price": self.dice.randint(1, 500)}, {}
        if self.dice.random() < 0.5:
            seen = self.get(ticket)
            if seen is None:
                return
            args["ifVersion"] = seen["version"]
            headers["If-Match"] = f'"{seen["version"]}"'
        status, said, *times = self.ask((200, 400, 412), "PUT", f"/api/tickets/{ticket}",
                                        {"title": "hot", "price": args["price"]}, headers=headers)
        outcome = {200: "ok", 400: "reserved", 412: "stale"}.get(status, "unknown")
        self.record(ticket, "edit", args, *times, outcome,
                    {"version": said["version"]} if status == 200 else None)

    def reserve(self, ticket: str) -> None:
        status, said, *times = self.ask((201, 400), "POST", "/api/orders", {"ticketId": ticket})
        outcome = {201: "ok", 400: "reserved"}.get(status, "unknown")
        self.record(ticket, "reserve", {}, *times, outcome,
                    {"order": said["id"]} if status == 201 else None)
        if status == 201:
            with self.memory.lock:
                self.memory.orders[said["id"]] = ("seller", ticket)
            self.cancel(ticket, said["id"])

    def cancel(self, ticket: str, order: str) -> None:
        status, _, *times = self.ask((204, 400), "DELETE", f"/api/orders/{order}")
        self.record(ticket, "cancel", {"order": order}, *times, "unknown")
        if status == 204:
            self.memory.cancelled.add(order)
