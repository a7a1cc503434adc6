"""The three ways to buy: with an account, as a guest, and at the box office."""
from typing import Any

from person import Person, places
from program import Answer

# Its `id` and a guest's `token`, as a basket names it.
Order = dict[str, str]


def accepted(answer: Answer) -> Any:
    assert answer.status < 300, f"{answer.status} {answer.text}"
    return answer.json if answer.text else None


def order_in(answer: Answer) -> Order:
    body = accepted(answer)
    return {"id": body.get("orderId") or body["id"]} | (
        {"token": body["token"]} if "token" in body else {})


def cards(*codes: str) -> list[dict[str, str]]:
    return [{"code": code} for code in codes]


class Buyer:
    """Has an account. The methods that begin with `try_` return the whole answer."""
    orders_path = "orders"
    ledger = "gateway"  # where the money arrives
    form: dict[str, str] = {}
    payment = {"paymentMethod": "pm_card_visa"}

    def __init__(self, person: Person, seller: str) -> None:
        self.person, self.seller, self.email = person, seller, person.email

    def owner_of(self, order: Order) -> Person:
        return self.person

    def call(self, method: str, order: Order, path: str = "", **body: Any) -> Answer:
        answer: Answer = self.owner_of(order).call(method, f"orders/{order['id']}{path}", **body)
        return answer

    def sale(self, order: Order) -> Any:
        return accepted(self.call("GET", order, "/payment"))

    def try_order(self, **body: Any) -> Answer:
        answer: Answer = self.person.call("POST", self.orders_path, **self.form | body)
        return answer

    def hold(self, show: str, quantity: int = 1, **more: Any) -> Order:
        return order_in(self.try_order(**places(show, quantity) | more))

    def try_quote(self, *orders: Order, **more: Any) -> Answer:
        answer: Answer = self.owner_of(orders[0]).call(
            "POST", "baskets/quotes", orders=orders, **self.payment | more)
        return answer

    def quote(self, *orders: Order, **more: Any) -> Any:
        return accepted(self.try_quote(*orders, **more))

    def try_pay(self, *orders: Order, card: str = "", **more: Any) -> Answer:
        payment = {"paymentMethod": f"pm_card_{card}"} if card else self.payment
        answer: Answer = self.owner_of(orders[0]).call(
            "POST", "baskets", orders=orders, **payment | more)
        return answer

    def pay(self, *orders: Order, **more: Any) -> Order:
        """Returns the basket."""
        return orders[0] | order_in(self.try_pay(*orders, **more))

    def pay_alone(self, order: Order, card: str = "visa") -> Order:
        self.owner_of(order).does("POST", "payments", orderId=order["id"],
                                  paymentMethod=f"pm_card_{card}")
        return order

    def buy(self, show: str, quantity: int = 1, **more: Any) -> Order:
        """A plain purchase, without a basket."""
        return self.pay_alone(self.hold(show, quantity, **more))

    def ticket_ids(self, order: Order) -> list[str]:
        return [each["ticketId"] for each in self.sale(order)["items"] if each["status"] == "valid"]

    def tickets(self, order: Order) -> Any:
        return accepted(self.call("GET", order, "/tickets"))

    def try_exchange(self, old: Order, wanted: dict[str, Any], count: int = 1,
                     **terms: Any) -> Answer:
        """Gives the first `count` valid tickets of the old order."""
        exchange = {"orderId": old["id"], "ticketIds": self.ticket_ids(old)[:count]} | (
            {"token": old["token"]} if "token" in old else {})
        return self.try_order(**wanted, exchange=exchange | terms)

    def exchange(self, old: Order, show: str, count: int = 1, **terms: Any) -> Order:
        """Returns the new order, which is not paid yet."""
        return order_in(self.try_exchange(old, places(show, count), count, **terms))

    def try_season(self, season: str, quantity: int = 1, seats: list[str] | None = None,
                   **more: Any) -> Answer:
        item = {"category": "Floor"} | ({"ticketIds": seats} if seats else {"quantity": quantity})
        answer: Answer = self.person.call(
            "POST", f"sellers/{self.seller}/seasons/{season}/orders", items=[item],
            **self.form | more)
        return answer

    def hold_season(self, season: str, quantity: int = 1, seats: list[str] | None = None) -> Order:
        return order_in(self.try_season(season, quantity, seats))

    def try_gift_card(self, amount: Any, **more: Any) -> Answer:
        answer: Answer = self.person.call("POST", f"sellers/{self.seller}/gift-cards",
                                          amount=amount, **self.form | more)
        return answer

    def buy_gift_card(self, amount: float) -> Order:
        return self.pay_alone(order_in(self.try_gift_card(amount)))

    def code_of(self, card: Order) -> str:
        return str(self.sale(card)["giftCard"]["code"])


class GuestBuyer(Buyer):
    """Orders with a visitor's token, and does the rest with each order's token."""
    orders_path = "guests/orders"

    def __init__(self, person: Person, seller: str) -> None:
        super().__init__(person, seller)
        person.headers = {"Authorization": f"Bearer {person.does('POST', 'guests')['token']}"}
        self.form = {"name": "Käthe Gast", "email": self.email}

    def owner_of(self, order: Order) -> Person:
        return Person(self.person.node, {"Authorization": f"Bearer {order['token']}"})


class Clerk(Buyer):
    """Sells for cash to a customer with the address `email`."""
    orders_path = "box-office/sales"
    ledger = "counter"
    payment = {"payment": "cash"}

    def __init__(self, person: Person, seller: str) -> None:
        super().__init__(person, seller)
        self.email = f"customer.{person.email}"
        self.form = {"payment": "basket", "name": "Kim Lee", "email": self.email}

    def buy(self, show: str, quantity: int = 1, **more: Any) -> Order:
        return self.hold(show, quantity, **self.payment | more)

    def buy_gift_card(self, amount: float) -> Order:
        return order_in(self.try_gift_card(amount, **self.payment))
