"""The requests of one guest's browser, which are those of a buyer in bench/visitors."""
import http.client
import itertools
import json
from typing import Any

from .processes import BenchError, wait_for
from .shows import CATEGORY

PARTY = 4
COMPRESSED = {"Accept-Encoding": "gzip, br"}
_numbers = itertools.count(1)


def connect(port: int) -> http.client.HTTPConnection:
    return http.client.HTTPConnection("127.0.0.1", port, timeout=120)


class Guest:
    def __init__(self, line: http.client.HTTPConnection, show: str) -> None:
        self.line, self.show, self.number = line, show, next(_numbers)
        self.path = f"/api/shows/{show}"
        self.order = self.cursor = ""
        self.credentials: dict[str, str] = {}
        # Each guest has a network address, so the limits for one client stay on.
        self.address = "10." + ".".join(map(str, self.number.to_bytes(3, "big")))

    def send(self, method: str, path: str, headers: dict[str, str], body: object = None,
             is_refused: bool = False) -> bytes:
        headers = {"X-Forwarded-For": self.address, **headers}
        if body is not None:
            headers["Content-Type"] = "application/json"
        self.line.request(method, path, None if body is None else json.dumps(body).encode(),
                          headers)
        response = self.line.getresponse()
        answer = response.read()
        if (response.status >= 300) != is_refused:
            raise BenchError(f"{method} {path}: {response.status} {answer[:400]!r}")
        return answer

    def ask(self, method: str, path: str, body: object = None) -> Any:
        return json.loads(self.send(method, path, self.credentials, body))

    def once(self, key: str) -> dict[str, str]:
        return {**self.credentials, "Idempotency-Key": f"{key}-{self.number}"}

    def open_page(self) -> None:
        self.send("GET", f"/shows/{self.show}", {**COMPRESSED, "Accept": "text/html"})
        self.send("GET", self.path, COMPRESSED)
        self.send("GET", f"{self.path}/plan", COMPRESSED)

    def get_token(self) -> None:
        self.credentials["Authorization"] = "Bearer " + self.ask("POST", "/api/guests", {})["token"]

    def poll_map(self) -> None:
        answer = self.send("GET", f"{self.path}/availability?since={self.cursor}", {})
        self.cursor = json.loads(answer)["cursor"]

    def poll_queue(self, method: str = "GET") -> bool:
        """Returns whether it is this guest's turn."""
        place = self.ask(method, f"{self.path}/queue", {} if method == "POST" else None)
        if place.get("token"):
            self.credentials["Usher-Queue-Token"] = place["token"]
        return bool(place["status"] != "waiting")

    def queue_and_choose(self) -> None:
        self.poll_map()
        self.send("GET", f"{self.path}/resales", COMPRESSED)
        self.get_token()
        self.poll_queue("POST")
        wait_for("a turn in the queue", self.poll_queue)
        self.poll_map()
        self.poll_map()
        self.poll_queue()

    def ask_for_seats(self, is_refused: bool = False) -> Any:
        return json.loads(self.send("POST", "/api/guests/orders", self.once("order"), {
            "showId": self.show, "name": "Guest", "email": f"guest{self.number}@bench.test",
            "items": [{"category": CATEGORY, "quantity": PARTY}]}, is_refused))

    def place_order(self) -> None:
        placed = self.ask_for_seats()
        self.order = placed["orderId"]
        self.credentials["Authorization"] = f"Bearer {placed['token']}"
        self.ask("GET", f"/api/orders/{self.order}")

    def find_sold_out(self) -> None:
        if (error := self.ask_for_seats(is_refused=True)["errors"][0])["code"] != "sold_out":
            raise BenchError(f"a sold-out show answered {error}")

    def pay(self) -> None:
        self.send("POST", "/api/payments", self.once("payment"),
                  {"orderId": self.order, "paymentMethod": "pm_card_visa"})

    def fetch_tickets(self) -> None:
        tickets = self.ask("GET", f"/api/orders/{self.order}/tickets")
        if len({each["code"] for each in tickets}) != PARTY:
            raise BenchError(f"order {self.order} has the tickets {tickets}")

    def has_invoice(self) -> bool:
        return bool(self.ask("GET", f"/api/orders/{self.order}/payment").get("invoices"))
