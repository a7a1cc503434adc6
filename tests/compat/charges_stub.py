"""A stub of Stripe's Charges API that can hold a payment or a refund in an undecided state."""
import contextlib
import http.server
import json
import threading
import urllib.parse
from typing import Any, Iterator

UNAVAILABLE = 503, {"error": {"type": "api_error"}}


class Charges:
    def __init__(self) -> None:
        self.settings: dict[str, str] = {}  # point a node at this stub
        self.accepted_tokens = {"tok_visa"}
        self.amounts: dict[str, int] = {}  # by payment id
        self.found_later: set[str] = set()  # payment ids that a search reports as charged
        self.refund_status: dict[str, str] = {}  # by charge id; absent: unavailable

    @staticmethod
    def charge(payment: str) -> dict[str, Any]:
        return {"id": f"ch_{payment}", "object": "charge", "paid": True, "captured": True,
                "status": "succeeded", "metadata": {"payment": payment}}

    def get(self, target: str) -> tuple[int, Any]:
        found = [self.charge(payment) for payment in list(self.found_later)
                 if payment in target and target.startswith("/v1/charges/search")]
        if found or target.startswith("/v1/refunds"):
            return 200, {"object": "list", "data": found, "has_more": False}
        return UNAVAILABLE

    def post(self, path: str, form: dict[str, str], key: str) -> tuple[int, Any]:
        if path == "/v1/refunds" and form["charge"] in self.refund_status:
            return 200, {"id": "re_1", "object": "refund", "charge": form["charge"],
                         "amount": int(form["amount"]),
                         "status": self.refund_status[form["charge"]]}
        if form.get("source") == "tok_chargeDeclined":
            return 402, {"error": {"type": "card_error", "code": "card_declined",
                                   "message": "Your card was declined."}}
        if form.get("source") not in self.accepted_tokens:
            return UNAVAILABLE
        payment = key.removeprefix("usher-charge-")
        self.amounts[payment] = int(form["amount"])
        return 200, self.charge(payment)


@contextlib.contextmanager
def serve_charges() -> Iterator[Charges]:
    charges = Charges()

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
            self.answer(*charges.get(self.path))

        def do_POST(self) -> None:
            form = self.rfile.read(int(self.headers["Content-Length"])).decode()
            self.answer(*charges.post(self.path, dict(urllib.parse.parse_qsl(form)),
                                      self.headers["Idempotency-Key"]))

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.02], daemon=True).start()
        charges.settings = {
            "payments.gateway": "stripe",
            "payments.stripe_base_url": f"http://127.0.0.1:{server.server_port}",
            "payments.settle_retry_min": "200ms", "payments.settle_retry_max": "200ms"}
        try:
            yield charges
        finally:
            server.shutdown()
