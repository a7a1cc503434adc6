"""Records two shops with Stripe, in ways of paying that ended with release 0.5.0.

`charges` used the Charges API, and `direct` paid its seller with each sale. Both have finished and
open payments. NAME.json.gz holds the sales as the release showed them, and Stripe's objects.
"""
import gzip
import json
import tempfile
import time
from pathlib import Path
from typing import Any

from former import program_of
from market import COMMON, PAYOUTS, response_of
from market_data import FLOOR, MarketData, payment, places
from program import Node, eventually, pack
from stripe_stub import Stripe, serve_stripe

SETTINGS = {"charges": COMMON, "direct": PAYOUTS}
GATEWAYS = {"charges": "stripe", "direct": "stripe_intents"}


class StripeData(MarketData):
    """Each order has two tickets at 20, and defines $payment_NAME."""

    def __init__(self, node: Node, stripe: Stripe) -> None:
        super().__init__(node)
        self.stripe = stripe

    def sale(self, name: str) -> Any:
        return self.do("operator", f"GET /orders/$order_{name}/payment")

    def charge_of(self, name: str) -> str:
        return f"ch_{self.names[f'payment_{name}']}"

    def unsettled(self) -> dict[str, str]:
        """The status of each payment that the operator is shown, by its order's name."""
        orders = {value: name.removeprefix("order_") for name, value in self.names.items()}
        return {orders[row["orderId"]]: row["paymentStatus"]
                for row in self.do("operator", "GET /admin/payments/unsettled")}

    def open_shop(self, has_payouts: bool) -> None:
        for user in ("seller", "buyer"):
            self.sign_up(user)
        if has_payouts:
            self.do("seller", "POST /seller/onboarding",
                    {"returnUrl": f"http://127.0.0.1:{self.node.port}/sales"})
            self.wait_for("seller", "GET /seller/account", '"active"')
        self.show("general", categories=[FLOOR | {"capacity": 50}])
        self.order("reserved", places("general", 2))

    def pay(self, name: str, card: str, status: int) -> None:
        self.order(name, places("general", 2))
        body = ({"orderId": f"$order_{name}", "token": card} if card.startswith("tok_")
                else payment(name, card))
        answer = self.send("buyer", "POST /payments", body, name)
        assert answer.status == status, answer.text
        self.names[f"payment_{name}"] = self.sale(name)["payment"]["id"]

    def finished_sales(self, card: str) -> None:
        for name in ("captured", "half_refunded", "refunding"):
            self.pay(name, card, 201)
            self.keep_code(name, name, "buyer")
        self.stripe.refund_status[self.charge_of("half_refunded")] = "succeeded"
        self.refund("half_refunded", {"ticketIds": ["$ticket_half_refunded"]})
        self.refund("refunding", {}, status="requested")

    def charges(self) -> None:
        self.open_shop(has_payouts=False)
        self.finished_sales("tok_visa")
        for name, card in {"undecided": "tok_lost", "never_charged": "tok_unanswered",
                           "written_off": "tok_unanswered", "wrongly_written_off": "tok_lost",
                           "refund_due": "tok_lost"}.items():
            self.pay(name, card, 503)
        for name in ("written_off", "wrongly_written_off", "refund_due"):
            self.do("operator", f"POST /admin/payments/$payment_{name}/settle",
                    {"orderId": f"$order_{name}", "verdict": "not_charged", "note": "checked"})
        self.stripe.found.add(self.names["payment_refund_due"])
        eventually("the due refund", lambda: self.unsettled()["refund_due"] == "refund_due")

    def direct(self) -> None:
        self.open_shop(has_payouts=True)
        self.finished_sales("visa")
        self.pay("challenged", "threeDSecure2Required", 202)
        self.pay("undecided", "unanswered", 503)

    def reads(self) -> list[dict[str, Any]]:
        requests = [("operator", "GET /admin/payments/unsettled"),
                    ("operator", "GET /admin/ledger"),
                    ("seller", "GET /seller/totals"), ("seller", "GET /seller/balance")]
        for order in (name for name in self.names if name.startswith("order_")):
            requests += [("seller", f"GET /orders/${order}/payment"),
                         *(("buyer", f"GET /orders/${order}{part}")
                           for part in ("", "/history", "/tickets", "/refunds"))]
        return [{"request": request, "response": response_of(self.send(*request)), "varies": []}
                for request in requests]


def record_stripe(binary: Path, out: Path, name: str) -> None:
    with tempfile.TemporaryDirectory() as folder, serve_stripe() as stripe:
        program = program_of(binary, Path(folder))
        settings = SETTINGS[name] | stripe.settings | {
            "payments.gateway": GATEWAYS[name], "payments.wait": "2s"}
        with program.serve("data", settings) as node:
            data = StripeData(node, stripe)
            (data.charges if name == "charges" else data.direct)()
            data.sent_mail(program.folder)
            time.sleep(1)  # for messages between aggregates
            facts = {"time": int(time.time()), "names": data.names, "callers": data.callers,
                     "reads": data.reads()}
        pack(out / f"{name}.tar.xz", program.folder, ["data"])
    facts["stripe"] = stripe.objects
    (out / f"{name}.json.gz").write_bytes(gzip.compress(json.dumps(facts).encode()))
