"""A payment gateway as bad as gateways are, in the form of Stripe's PaymentIntents. It takes money
at most once for each intent, and answers a good part of the time with poison: wrong types,
half an answer, nothing at all, errors of every kind. From heal() on it tells the truth."""
import http.server
import json
import random
import threading
import time
import urllib.parse

SECRET_KEY = "sk_test_of_the_soak"
HANG_SECONDS = 1.0  # beyond the node's payments.stripe_timeout

POISON = ['{"id":"pi_9","status":null}', '{"id":9,"status":"succeeded"}', "[]", "null", "\xff{",
          '{"id":"pi_9","latest_charge":{}}', '{"id":"pi_9","amount":"much"}', "{" * 10_000,
          '{"id":"pi_9","status":' + "[" * 400_000 + "]" * 400_000 + "}", '{"id":"pi_9"',
          '{"id":"pi_9","metadata":{"payment":"000000000000000000000000"}}',
          '{"id":"pi_9","status":"canceled","amount":1}', '{"id":"pi_9","error":{}}',
          '{"data":[],"has_more":"true"}', '{"data":[7]}', '{"id":"pi_\\u202e9"}']
# Each says that nothing was charged.
REFUSALS = [(402, {"type": "card_error", "code": "card_declined", "message": "Declined."}),
            (402, {"type": "card_error", "code": "authentication_required"}),
            (400, {"type": "invalid_request_error", "code": "amount_too_small"}),
            (400, {"type": "invalid_request_error", "param": "payment_method"})]
UNCLEAR = [(500, {"type": "api_error"}), (503, None), (409, {"type": "idempotency_error",
                                                           "code": "idempotency_key_in_use"}),
           (429, {"type": "rate_limit_error"}), (302, None), (204, None)]


class Books:
    def __init__(self):
        self.lock = threading.Lock()
        self.intents: dict[str, dict] = {}  # by id
        self.charges: dict[str, str] = {}  # by payment
        self.refused: dict[str, tuple] = {}  # by intent
        self.refunds: dict[str, dict] = {}  # by charge
        self.poisonous = 0
        self.dice = random.Random(1)
        self.is_ill = True

    @property
    def refunded(self) -> set[str]:
        """The charges."""
        return set(self.refunds)

    def answer(self, path: str, form: dict[str, str]) -> tuple[int, str]:
        """Status 0: nothing."""
        with self.lock:
            if not self.is_ill or self.dice.random() >= 0.15:
                status, body = self._execute(path, form)
                return status, json.dumps(body)
            self.poisonous += 1
            if self.dice.random() < 0.5:
                self._execute(path, form)
            status, error = self.dice.choice(UNCLEAR)
            return self.dice.choice([(200, self.dice.choice(POISON)), (0, ""),
                                     (status, json.dumps({"error": error}) if error else "")])

    def _execute(self, path: str, form: dict[str, str]) -> tuple[int, dict]:
        metadata = {name[9:-1]: value for name, value in form.items()
                    if name.startswith("metadata[")}
        match path.split("/")[2:]:
            case ["payment_methods"]:
                return 200, {"id": "pm_" + form["card[token]"], "object": "payment_method"}
            case ["payment_intents"] if "payment" in metadata:
                name = "pi_" + metadata["payment"]
                return 200, self.intents.setdefault(name, {
                    "id": name, "object": "payment_intent", "amount": int(form["amount"]),
                    "currency": form["currency"], "metadata": metadata,
                    "status": "requires_payment_method"})
            case ["payment_intents", name, "confirm"]:
                return self._confirm(self.intents[name], form["payment_method"])
            case ["payment_intents", name, *action]:
                if action == ["cancel"] and self.intents[name]["status"] != "succeeded":
                    self.intents[name]["status"] = "canceled"
                return 200, self.intents[name]
            case ["refunds"] if "amount" in form:
                return 200, self.refunds.setdefault(form["charge"], {
                    "id": "re_" + form["charge"], "object": "refund", "charge": form["charge"],
                    "amount": int(form["amount"]), "currency": "usd", "status": "succeeded",
                    "metadata": metadata})
            case ["refunds"] if form.get("charge") in self.refunds:
                return 200, {"data": [self.refunds[form["charge"]]], "has_more": False}
            case ["charges", name]:
                return 200, {"id": name, "object": "charge"}
        return 200, {"data": [], "has_more": False}

    def _confirm(self, intent: dict, method: str) -> tuple[int, dict]:
        if intent["status"] != "requires_payment_method":
            return 200, intent
        if method == "pm_tok_chargeDeclined":
            status, error = self.refused.setdefault(intent["id"], self.dice.choice(REFUSALS))
            return status, {"error": error}
        charge = self.charges[intent["metadata"]["payment"]] = f"ch_{len(self.charges) + 1}"
        intent |= {"status": "succeeded", "amount_received": intent["amount"],
                   "latest_charge": charge}
        return 200, intent


class Gateway:
    def __init__(self, host: str = "127.0.0.1"):
        self.books = books = Books()

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"
            disable_nagle_algorithm = True

            def log_message(self, *_):
                pass

            def say(self, status: int, text: str) -> None:
                if status == 0:  # too late for whoever asked
                    time.sleep(HANG_SECONDS)
                    status, text = 200, "{}"
                body = text.encode("latin-1")
                try:
                    self.send_response(status)
                    self.send_header("Content-Type", "application/json")
                    self.send_header("Content-Length", str(len(body)))
                    self.end_headers()
                    self.wfile.write(body)
                except OSError:
                    self.close_connection = True

            def serve(self, path: str, form: str) -> None:
                if self.headers.get("Authorization") != f"Bearer {SECRET_KEY}":
                    return self.say(401, "{}")
                self.say(*books.answer(path, dict(urllib.parse.parse_qsl(form))))

            def do_POST(self):
                length = int(self.headers.get("Content-Length", 0))
                self.serve(self.path, self.rfile.read(length).decode())

            def do_GET(self):
                path, _, query = self.path.partition("?")
                self.serve(path, query)

        self.server = http.server.ThreadingHTTPServer((host, 0), Handler)
        self.server.daemon_threads = True
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    @property
    def address(self) -> str:
        return "http://{}:{}".format(*self.server.server_address)

    def heal(self) -> None:
        with self.books.lock:
            self.books.is_ill = False

    def close(self) -> None:
        self.server.shutdown()
        self.server.server_close()
