"""A stub of Stripe on loopback that can leave a payment or a refund undecided.

It has PaymentIntents, refunds and Connect, and the Charges API that releases up to 0.5.0 paid with.
`objects` is all that it stores, so a fixture can keep Stripe's side of its payments.
"""
import contextlib
import http.server
import json
import re
import ssl
import threading
import time
import urllib.parse
from typing import Any, Iterator

Form = dict[str, str]
Reply = tuple[int, Any]

UNAVAILABLE = 503, {"error": {"type": "api_error"}}
MISSING = 404, {"error": {"type": "invalid_request_error", "code": "resource_missing"}}
DECLINED = 402, {"error": {"type": "card_error", "code": "card_declined",
                           "message": "Your card was declined."}}
LISTS = {"/v1/refunds": "refund", "/v1/disputes": "dispute", "/v1/transfers": "transfer",
         "/v1/balance_transactions": "balance_transaction", "/v1/charges": "charge",
         "/v1/payment_intents": "payment_intent", "/v1/webhook_endpoints": "webhook_endpoint"}
ACTIVE = {"recipient": {"capabilities": {"stripe_balance": {
    "stripe_transfers": {"status": "active"}}}}}


def metadata_of(form: Form) -> Form:
    return {name[len("metadata["):-1]: value for name, value in form.items()
            if name.startswith("metadata[")}


def listing(data: list[Any]) -> Reply:
    return 200, {"object": "list", "data": data[::-1], "has_more": False}


class Stripe:
    def __init__(self) -> None:
        self.settings: dict[str, str] = {}  # point a node at this stub
        self.objects: dict[str, Any] = {}  # by ID. The charge of a payment is ch_PAYMENT.
        self.replies: dict[str, Reply] = {}  # by idempotency key
        self.lock = threading.RLock()
        self.is_live = False
        self.is_down = False
        # Until this is set, a search finds only the payments in `found`, only the charges in
        # `refund_status` are refunded, and the card `unanswered` gets no reply.
        self.is_decisive = False
        self.found: set[str] = set()
        self.refund_status: dict[str, str] = {}

    def all(self, kind: str, **fields: Any) -> list[Any]:
        with self.lock:
            return [each for each in self.objects.values()
                    if each["object"] == kind and fields.items() <= each.items()]

    def add(self, kind: str, **fields: Any) -> Any:
        with self.lock:
            made: dict[str, Any] = {
                "id": f"{kind[:2]}_{len(self.objects)}", "object": kind, "livemode": self.is_live,
                "created": int(time.time())} | fields
            self.objects[made["id"]] = made
            return made

    def add_charge(self, payment: str, amount: int, currency: str = "usd", **fields: Any) -> Any:
        return self.add("charge", **{
            "id": f"ch_{payment}", "amount": amount, "currency": currency, "paid": True,
            "captured": True, "status": "succeeded", "refunded": False, "amount_refunded": 0,
            "metadata": {"payment": payment}} | fields)

    def succeed(self, intent: Any) -> None:
        """With `transfer_data`, this is a destination charge: a direct payout."""
        charge = self.add_charge(intent["metadata"]["payment"], intent["amount"],
                                 intent["currency"], metadata=intent["metadata"],
                                 payment_intent=intent["id"])
        if destination := intent["destination"]:
            transfer = self.add("transfer", amount=intent["amount"], amount_reversed=0,
                                currency=intent["currency"], destination=destination,
                                source_transaction=charge["id"])
            charge |= {"transfer": transfer["id"], "transfer_data": {"destination": destination},
                       "application_fee_amount": intent["fee"]}
        intent |= {"status": "succeeded", "amount_received": intent["amount"],
                   "latest_charge": charge["id"]}

    def get(self, path: str, query: Form) -> Reply:
        if self.is_down:
            return UNAVAILABLE
        if path == "/v1/charges/search":
            [payment] = re.findall(r"[0-9a-f]{24}", query["query"])
            is_known = self.is_decisive or payment in self.found
            return listing(self.all("charge", id=f"ch_{payment}")) if is_known else UNAVAILABLE
        if path in LISTS:
            return listing(self.all(LISTS[path], **{
                name: query[name] for name in ("charge", "transfer_group") if name in query}))
        found = self.objects.get(path.split("/")[-1])
        return (200, found) if found else MISSING

    def post(self, path: str, form: Form, key: str) -> Reply:
        if self.is_down:
            return UNAVAILABLE
        if key in self.replies:
            return self.replies[key]
        reply = self.perform(path.split("/")[2:], form)
        if key and reply != UNAVAILABLE:
            self.replies[key] = reply
        return reply

    def perform(self, path: list[str], form: Form) -> Reply:
        match path:
            case ["charges"]:
                return self.charge(form)
            case ["refunds"]:
                return self.refund(form)
            case ["payment_methods"]:
                return 200, {"id": form["card[token]"].replace("tok_", "pm_card_")}
            case ["payment_intents"]:
                return 200, self.add(
                    "payment_intent", amount=int(form["amount"]), currency=form["currency"],
                    status="requires_payment_method", metadata=metadata_of(form),
                    client_secret="pi_secret", destination=form.get("transfer_data[destination]"),
                    fee=int(form.get("application_fee_amount", 0)))
            case ["payment_intents", intent, "confirm"]:
                return self.confirm(self.objects[intent], form["payment_method"])
            case ["payment_intents", intent, "cancel"]:
                if self.objects[intent]["status"] != "succeeded":
                    self.objects[intent]["status"] = "canceled"
                return 200, self.objects[intent]
            case ["transfers", transfer, "reversals"]:
                self.objects[transfer]["amount_reversed"] += int(form["amount"])
                return 200, self.add("transfer_reversal", amount=int(form["amount"]),
                                     currency=self.objects[transfer]["currency"])
            case ["core", "accounts"]:
                return 200, self.add("account", configuration=ACTIVE)
            case ["core", "account_links"]:
                return 200, {"url": "https://connect.example/onboarding"}
        return MISSING

    def charge(self, form: Form) -> Reply:
        """The card `tok_lost` is charged, but the reply does not arrive."""
        if form["source"] == "tok_chargeDeclined":
            return DECLINED
        if form["source"] not in ("tok_visa", "tok_lost"):
            return UNAVAILABLE
        made = self.add_charge(form["metadata[payment]"], int(form["amount"]), form["currency"])
        return (200, made) if form["source"] == "tok_visa" else UNAVAILABLE

    def confirm(self, intent: Any, method: str) -> Reply:
        if method == "pm_card_unanswered" and not self.is_decisive:
            return UNAVAILABLE
        if method == "pm_card_threeDSecure2Required":
            intent["status"] = "requires_action"
        else:
            self.succeed(intent)
        return 200, intent

    def refund(self, form: Form) -> Reply:
        status = self.refund_status.get(form["charge"], "succeeded" if self.is_decisive else "")
        if not status:
            return UNAVAILABLE
        charge, amount = self.objects[form["charge"]], int(form["amount"])
        if status == "succeeded":
            charge["amount_refunded"] += amount
            charge["refunded"] = charge["amount_refunded"] >= charge["amount"]
            if form.get("reverse_transfer"):
                self.objects[charge["transfer"]]["amount_reversed"] += amount
        return 200, self.add("refund", charge=charge["id"], amount=amount, status=status,
                             currency=charge["currency"], metadata=metadata_of(form))


@contextlib.contextmanager
def serve_stripe(live_tls: ssl.SSLContext | None = None) -> Iterator[Stripe]:
    """A live account needs TLS. It refuses every key that has the word `revoked`."""
    stripe = Stripe()
    stripe.is_live = live_tls is not None

    class Handler(http.server.BaseHTTPRequestHandler):
        def log_message(self, format: str, *args: Any) -> None:
            pass

        def answer(self, status: int, body: Any) -> None:
            with contextlib.suppress(OSError):  # the node may have stopped
                self.send_response(status)
                self.send_header("Content-Type", "application/json")
                self.end_headers()
                self.wfile.write(json.dumps(body).encode())

        def do_GET(self) -> None:
            if "revoked" in self.headers.get("Authorization", ""):
                return self.answer(401, {"error": {"type": "invalid_request_error"}})
            path, _, query = self.path.partition("?")
            with stripe.lock:
                self.answer(*stripe.get(path, dict(urllib.parse.parse_qsl(query))))

        def do_POST(self) -> None:
            form = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
            with stripe.lock:
                self.answer(*stripe.post(self.path, dict(urllib.parse.parse_qsl(form)),
                                         self.headers.get("Idempotency-Key", "")))

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        if live_tls:
            server.socket = live_tls.wrap_socket(server.socket, server_side=True)
        scheme = "https" if live_tls else "http"
        threading.Thread(target=server.serve_forever, args=[0.02], daemon=True).start()
        stripe.settings = {
            "payments.stripe_base_url": f"{scheme}://127.0.0.1:{server.server_port}",
            "payments.settle_retry_min": "200ms", "payments.settle_retry_max": "200ms"}
        try:
            yield stripe
        finally:
            server.shutdown()
