#!/usr/bin/env python3
"""Records a release's fixtures into releases/VERSION by running its real binary.

Each NAME.tar.xz holds data directories. NAME.json holds the requests that the release answered on
them, with its answers. upgrade_test.py repeats those requests against the current program.
record_market.py describes the fixtures for shows, ticket codes and mail, and record_stripe.py those
for Stripe's charges and direct payouts.
"""
import argparse
import json
import shutil
import tempfile
import time
from dataclasses import replace
from pathlib import Path
from typing import Any

import surface
from former import program_of
from market import SETTINGS
from program import JWT_KEY, OPERATOR, SMALL, Answer, Node, Program, eventually, pack, serve_cluster
from record_market import record_market
from record_stripe import GATEWAYS, record_stripe
from stripe_stub import Stripe, serve_stripe

# Fields that differ between two identical requests.
VOLATILE = {"expiresInMs", "serverTime", "ageMs"}
# In 0.1.0 these are five accounts. Later releases refuse the second spelling of an address.
ADDRESSES = ["M\u00dcLLER@example.com", "jose\u0301@example.com", "anna@xn--bcher-kva.example",
             "\u00d6Z@example.com", "\u00f6z@example.com"]
PASSWORD = "cafe\u0301-secret"


class Recording:
    def __init__(self, node: Node) -> None:
        self.node = node
        self.exchanges: list[dict[str, Any]] = []
        self.orders: dict[str, str] = {}
        self.payments: dict[str, str] = {}
        self.user = node.post("/api/users/signup",
                              {"email": "ada@example.com", "password": PASSWORD}).session

    def keep(self, method: str, path: str, body: Any = None,
             headers: dict[str, str] | None = None) -> Answer:
        """Sends a request that must get the same answer after an upgrade."""
        answer = self.node.call(method, path, body, self.user | (headers or {}))
        assert answer.status < 300 or answer.status == 402, f"{path}: {answer}"
        stable = json.loads(answer.text, object_hook=lambda fields: {
            name: value for name, value in fields.items() if name not in VOLATILE})
        self.exchanges.append({"method": method, "path": path, "body": body,
                               "headers": headers or {}, "status": answer.status, "answer": stable})
        return answer

    def create(self, path: str, body: Any) -> Any:
        return self.keep("POST", path, body, {"Idempotency-Key": f"k{len(self.exchanges)}"}).json

    def order(self, name: str, token: str | None = None) -> str:
        ticket = self.create("/api/tickets", {"title": name, "price": 1500})
        self.orders[name] = self.create("/api/orders", {"ticketId": ticket["id"]})["id"]
        payment = {"orderId": self.orders[name], "token": token}
        if token in ("tok_visa", "tok_chargeDeclined"):
            self.create("/api/payments", payment)
        elif token:
            self.node.post("/api/payments", payment, self.user, expect=503)
        return f"/api/orders/{self.orders[name]}"

    def accounts(self) -> None:
        for email in ADDRESSES:
            credentials = {"email": email, "password": PASSWORD}
            if self.node.call("POST", "/api/users/signup", credentials).status == 201:
                self.keep("POST", "/api/users/signin", credentials)

    def sales(self, price: str = "19.99") -> None:
        for title in ("Cafe\u0301", "\u212b Quartet", "Quartet"):
            ticket = self.create("/api/tickets", {"title": title, "price": price})
        self.node.call("PUT", f"/api/tickets/{ticket['id']}",
                       {"title": "Harbour Quartet", "price": 60}, self.user, 200)
        self.keep("GET", f"/api/tickets/{ticket['id']}/history")
        self.order("reserved")
        self.order("paid", "tok_visa")

    def unfinished_sales(self) -> None:
        self.order("declined", "tok_chargeDeclined")
        self.node.call("DELETE", self.order("cancelled"), None, self.user, 204)
        self.order("started", "tok_started")

    def unsettled(self, name: str) -> dict[str, Any]:
        rows = self.node.get("/api/admin/payments/unsettled", OPERATOR).json
        return next((row for row in rows if row["orderId"] == self.orders[name]), {})

    def settlements(self, stripe: Stripe) -> None:
        """Payments that the operator wrote off, some of which turn out to have been charged."""
        for name, refund in {"written_off": None, "refund_due": None, "refunded": "succeeded",
                             "refund_refused": "failed"}.items():
            self.order(name, "tok_unanswered")
            payment = self.payments[name] = self.unsettled(name)["paymentId"]
            verdict = {"orderId": self.orders[name], "verdict": "not_charged", "note": "checked"}
            self.node.post(f"/api/admin/payments/{payment}/settle", verdict, OPERATOR, 200)
            if refund:
                stripe.refund_status[f"ch_{payment}"] = refund
            if name != "written_off":
                stripe.add_charge(payment, 150_000)
                stripe.found.add(payment)
            eventually(name, lambda: self.unsettled(name).get("paymentStatus", "refunded") == name)
        self.keep("GET", "/api/admin/payments/unsettled", None, OPERATOR)

    def subscription(self) -> None:
        token = self.node.post("/api/admin/tokens", {"service": "mailer"}, OPERATOR).json["token"]
        service = {"Authorization": f"Bearer {token}"}
        self.node.call("PUT", "/api/subscriptions/sales", {"subjects": ["*"]}, service, 201)
        self.keep("GET", "/api/subscriptions/sales/letters", None, service)

    def reads(self) -> None:
        time.sleep(1)  # tickets record the end of their orders asynchronously
        for path in ("/api/users/currentuser", "/api/tickets/mine", "/api/orders"):
            self.keep("GET", path)
        for order in self.orders.values():
            self.keep("GET", f"/api/orders/{order}/history")
        for path in ("tickets?", "tickets?sort=-price&", "tickets?q=quartet&", "tickets/mine?",
                     "orders?"):
            self.keep("GET", self.keep("GET", f"/api/{path}limit=1").next_path)

    def save(self, target: Path, folder: Path, directories: list[str]) -> None:
        facts = {"time": int(time.time()), "user": self.user, "orders": self.orders,
                 "payments": self.payments}
        lines = ",\n".join(json.dumps(exchange) for exchange in self.exchanges)
        target.with_suffix(".json").write_text(
            f'{json.dumps(facts)[:-1]}, "exchanges": [\n{lines}\n]}}\n')
        pack(target.with_suffix(".tar.xz"), folder, directories)


def record_shop(program: Program, out: Path) -> None:
    with serve_stripe() as stripe:
        settings = SMALL | stripe.settings | {"payments.gateway": "stripe", "payments.wait": "2s"}
        with program.serve("data", settings | {"orders.lifetime": "100ms"}) as node:
            recording = Recording(node)
            path = recording.order("expired")
            eventually("expiry", lambda: "cancelled" in node.get(path, recording.user).text)
        with program.serve("data", settings) as recording.node:
            recording.accounts()
            recording.sales()
            recording.unfinished_sales()
            recording.settlements(stripe)
            recording.subscription()
            recording.reads()
            recording.keep("GET", "/api/config")
            recording.keep("GET", recording.keep("GET", "/api/events?after=0&limit=5").next_path)
            recording.node.post("/api/admin/backup", {}, OPERATOR)
            recording.node.process.kill()  # leaves a redo log to recover
    recording.save(out / "shop", program.folder, ["data", "data.backups"])


def record_currency(program: Program, out: Path, currency: str) -> None:
    with program.serve(currency, SMALL | {"payments.currency": currency}) as node:
        recording = Recording(node)
        has_decimals = node.get("/api/config").json.get("currencyDecimals") != 0
        recording.sales("99.99" if has_decimals else "99")
        recording.reads()
    recording.save(out / currency, program.folder, [currency])


def record_cluster(program: Program, out: Path) -> None:
    """The key has a byte order mark, which 0.2.0 took for part of it."""
    marked = replace(program, environment={"JWT_KEY": "\ufeff" + JWT_KEY})
    with serve_cluster([marked] * 3, SMALL) as nodes:
        recording = Recording(nodes[1])
        recording.sales()
        recording.subscription()
        recording.reads()
    recording.save(out / "cluster", program.folder, ["node1", "node2", "node3"])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("version", help="such as 0.2.0")
    parser.add_argument("checkout", type=Path, help="of the release, with build/release/usher")
    arguments = parser.parse_args()
    out = Path(__file__).parent / "releases" / arguments.version
    out.mkdir(parents=True)  # fails if it exists: a release's fixtures never change
    for file in (arguments.checkout / "config").glob("*.toml"):
        shutil.copy(file, out)  # for rolling upgrades; delete those of the release before
    golden = sorted(surface.golden_files(arguments.checkout))
    (out / "golden.txt").write_text("".join(f"{line}\n" for line in golden))
    with tempfile.TemporaryDirectory() as folder:
        program = program_of(arguments.checkout.resolve() / "build/release/usher", Path(folder))
        record_shop(program, out)
        for currency in ("jpy", "kwd", "isk"):
            record_currency(program, out, currency)
        record_cluster(program, out)
        for name in SETTINGS:
            record_market(program.binary, out, name)
        if arguments.version == "0.5.0":  # the last release that paid in these ways
            for name in GATEWAYS:
                record_stripe(program.binary, out, name)


if __name__ == "__main__":
    main()
