"""A buyer without an account."""
import re

from person import Person, places


def bearer(token):
    return {"Authorization": f"Bearer {token}"}


def link_in(mail):
    return re.findall(r"#guest=(\w+)", mail.text)[0]


class Guest(Person):
    """A visitor at first. Once it has ordered, it has only that order's token."""

    def __init__(self, node, headers=None):
        super().__init__(node, headers or {}, "guest")
        self.use(self.does("POST", "guests")["token"])

    def use(self, token):
        self.token = token
        self.headers = self.headers | bearer(token)

    def form(self, show, quantity=1, **more):
        return places(show, quantity) | {"name": "Käthe Gast", "email": self.email} | more

    def tries_to_hold(self, show, quantity=1, **more):
        return self.tries("POST", "guests/orders", **self.form(show, quantity, **more))

    def hold(self, show, quantity=1, **more):
        placed = self.does("POST", "guests/orders", **self.form(show, quantity, **more))
        self.use(placed["token"])
        self.order = f"orders/{placed['orderId']}"
        return self.does("GET", self.order)
