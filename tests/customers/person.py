"""A user of a running shop, with the steps that many tests take."""
import itertools

NUMBERS = itertools.count()
PASSWORD = "a pass word"
SHOW = {"title": "Gala", "venue": "Town Hall", "startsAt": "2037-06-14T19:30",
        "timeZone": "Asia/Kolkata"}


def floor(capacity=50, price=20):
    return [{"name": "Floor", "price": price, "capacity": capacity}]


def places(show, quantity=1):
    """The body of an order."""
    return {"showId": show, "items": [{"category": "Floor", "quantity": quantity}]}


def outcome(answer):
    if answer.status < 300:
        return str(answer.status)
    return f"{answer.status} {answer.json['errors'][0]['code']}"


class Person:
    """Signs up unless it is given `headers`. Paths are relative to /api/."""

    def __init__(self, node, headers=None, name="person"):
        self.node, self.headers, self.email = node, headers, f"{name}{next(NUMBERS)}@example.com"
        if headers is None:
            answer = node.post("/api/users/signup", {"email": self.email, "password": PASSWORD})
            self.id, self.headers = answer.json["id"], answer.session

    def call(self, method, path, key=None, **body):
        headers = self.headers | ({"Idempotency-Key": key} if key else {})
        return self.node.call(method, f"/api/{path}", body or None, headers)

    def tries(self, method, path, **body):
        return outcome(self.call(method, path, **body))

    def does(self, method, path, **body):
        answer = self.call(method, path, **body)
        assert answer.status < 300, f"{method} {path}: {answer.status} {answer.text}"
        return answer.json if answer.text else None

    def sign_in(self):
        body = {"email": self.email, "password": PASSWORD}
        self.headers = self.node.post("/api/users/signin", body, expect=200).session

    def close_account(self):
        self.does("DELETE", "users/me", password=PASSWORD)

    # As a seller.

    def sell(self, title="Concert"):
        return self.does("POST", "tickets", title=title, price=20)["id"]

    def publish(self, capacity=50, price=20, **fields):
        show = self.does("POST", "shows", **SHOW | {"categories": floor(capacity, price)} | fields)
        self.does("POST", f"shows/{show['id']}/publish")
        return show["id"]

    def scan(self, ticket, late=True, **more):
        """Most shows of the tests are years away, so by default staff press "Admit anyway"."""
        return self.tries("POST", "check-ins", code=ticket["code"], late=late, **more)

    def hire(self, **body):
        link = self.does("POST", "staff-links", label="Gate", **body)
        return Person(self.node, {"Authorization": f"Bearer {link['token']}"}), link

    def refund(self, ticket):
        return self.does("POST", f"orders/{ticket['orderId']}/refunds", ticketIds=[ticket["id"]])

    # As a buyer. An order and a ticket are passed as the API returned them.

    def hold(self, show, quantity=1):
        return self.does("POST", "orders", **places(show, quantity))

    def tries_to_hold(self, show, quantity=1):
        return self.tries("POST", "orders", **places(show, quantity))

    def reserve(self, ticket_id):
        return self.does("POST", "orders", ticketId=ticket_id)

    def tries_to_reserve(self, ticket_id):
        return self.tries("POST", "orders", ticketId=ticket_id)

    def cancel(self, order):
        self.does("DELETE", f"orders/{order['id']}")

    def tries_to_pay(self, order):
        return self.tries("POST", "payments", orderId=order["id"], token="tok_visa")

    def pay(self, order):
        if order["status"] != "complete":  # a free order needs no payment
            self.does("POST", "payments", orderId=order["id"], token="tok_visa")
        return self.does("GET", f"orders/{order['id']}/tickets")

    def buy(self, ticket_id):
        return self.pay(self.reserve(ticket_id))[0]

    def book(self, show, quantity=1):
        return self.pay(self.hold(show, quantity))

    def why_cancelled(self, order):
        """None unless the order is cancelled."""
        history = self.does("GET", f"orders/{order['id']}/history")
        return next((each["reason"] for each in history if each["event"] == "cancelled"), None)

    def wait_for(self, show, quantity=1):
        return self.does("POST", f"shows/{show}/waiting-list", quantity=quantity)

    def place_on_list(self, show):
        return self.does("GET", f"shows/{show}/waiting-list")

    def refunded(self, ticket):
        refunds = self.does("GET", f"orders/{ticket['orderId']}/refunds")
        return sum(each["amount"] for each in refunds if each["status"] == "succeeded")

    # As a holder.

    def pass_of(self, ticket):
        return self.does("GET", f"tickets/{ticket['id']}/code")

    def transfer(self, ticket, to):
        """Returns the ticket as its new holder sees it."""
        self.does("POST", f"tickets/{ticket['id']}/transfer", email=to.email)
        return to.pass_of(ticket)

    def resell(self, ticket, price=10):
        return self.does("POST", f"tickets/{ticket['id']}/resale", price=price)

    def sees_for_sale(self, ticket_id):
        return ticket_id in (each["id"] for each in self.does("GET", "tickets?limit=200"))
