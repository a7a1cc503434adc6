"""Fills the `venue` fixture, a shop without payouts that uses what release 0.5.0 added.

It has baskets, seasons, exchanges, gift cards, extras, answers, part payments, halls and second
factors, each in a finished and in an open state. Baskets and gift cards are also $order_NAME.
"""
import base64
import hmac
import time
from typing import Any

from market_data import FLOOR, SEATS, SHOW, MarketData, address, payment, places
from program import eventually

AUTUMN, SPRING = ("friday", "saturday", "sunday"), ("march", "april")
RETURNS: dict[str, Any] = {"exchangeHoursBefore": 24, "exchangeFee": 2, "returnHoursBefore": 48}
EXTRAS = [{"name": "T-shirt", "price": 15, "capacity": 3}, {"name": "Roof fund", "donation": True}]
QUESTIONS = [{"id": "name", "kind": "name", "text": "Name", "required": True},
             {"id": "meal", "kind": "choice", "text": "Meal", "options": ["Fish", "Lentils"],
              "perTicket": True},
             {"id": "news", "kind": "consent", "text": "Send me news"}]
PUPIL = "Qvxzjk Wyfbgm"  # compression does not split a text that repeats nothing
VISA, CHALLENGE = ({"paymentMethod": f"pm_card_{card}"}
                   for card in ("visa", "threeDSecure2Required"))


def totp(secret: str, at: float) -> str:
    digest = hmac.digest(base64.b32decode(secret), int(at // 30).to_bytes(8, "big"), "sha1")
    number = int.from_bytes(digest[digest[-1] % 16:][:4], "big") % 2**31
    return f"{number % 10**6:06}"


def drawing(*rows: str) -> dict[str, Any]:
    """A stage, and three seats in each row."""
    stage = {"kind": "stage", "shape": "rectangle", "rectangle": {"width": 60, "height": 20},
             "position": {"x": 0, "y": -40}, "text": {"text": "Stage"}}
    return {"zones": [{"name": "Stalls", "areas": [stage], "rows": [
        {"row_number": row, "seats": [{"seat_number": str(seat + 1), "category": "Floor",
                                       "position": {"x": 10 * seat, "y": 10 * line}}
                                      for seat in range(3)]} for line, row in enumerate(rows)]}]}


def seat(show: str) -> dict[str, Any]:
    return places(show, 1, "Stalls")


class VenueData(MarketData):
    password = "blue tram river"

    def fill(self) -> None:
        for user in ("seller", "buyer", "friend", "guarded", "chief"):
            self.sign_up(user)
            self.prove(user)
        self.settings()
        self.second_factors()
        self.nights()
        self.baskets()
        self.seasons()
        self.exchanges()
        self.gift_cards()
        self.extras()
        self.part_payments()
        self.halls()

    def settings(self) -> None:
        self.do("seller", "PUT /organisations/$user_seller", {"name": "Town Theatre"})
        self.do("seller", "PUT /seller/invoice-details",
                {"name": "Town Theatre", "address": "Bonn", "timeZone": SHOW["timeZone"]})
        self.do("seller", "PUT /seller/bank-account",
                {"holder": "Town Theatre", "iban": "DE89 3704 0044 0532 0130 00"})
        self.do("seller", "PUT /seller/sites", {"origins": ["https://theatre.example"]})
        self.do("seller", "PUT /seller/gift-cards", {"onSale": True})

    def second_factors(self) -> None:
        """`guarded` has used the first of the recovery codes, and `chief` is an operator."""
        for user in ("guarded", "chief"):
            made = self.do(user, "POST /users/second-factor/secret")
            codes = self.renew_session(user, "POST /users/second-factor", {
                "token": made["token"], "code": totp(made["secret"], time.time()),
                "password": self.password})["recoveryCodes"]
            self.names |= {f"secret_{user}": made["secret"], f"used_recovery_{user}": codes[0],
                           f"recovery_{user}": codes[1]}
        self.renew_session("guarded", "POST /users/signin", address("guarded") | {
            "password": self.password, "secondFactor": "$used_recovery_guarded"})
        self.do("operator", "POST /admin/operators", address("chief") | {"reason": "hired"})
        self.callers["chief"] |= {"Usher-Role": "operator"}

    def publish(self, name: str, plan: Any, **fields: Any) -> None:
        self.names[f"show_{name}"] = self.do(
            "seller", "POST /shows", SHOW | {"title": name} | fields)["id"]
        query = "" if isinstance(plan, str) else "?drawn=true"
        self.do("seller", f"PUT /shows/$show_{name}/seats{query}", plan)
        self.do("seller", f"POST /shows/$show_{name}/publish")

    def nights(self) -> None:
        for day, name in enumerate((*AUTUMN, *SPRING)):
            self.publish(name, SEATS, startsAt=f"2047-09-1{day}T19:30",
                         categories=[{"name": "Stalls", "price": 40}], **RETURNS)
        self.show("general", categories=[FLOOR | {"capacity": 100}], **RETURNS)

    def basket(self, name: str, *orders: str, who: str = "buyer", **fields: Any) -> Any:
        basket = self.do(who, "POST /baskets", {
            "orders": [{"id": f"$order_{order}"} for order in orders]} | fields, name)
        self.names[f"order_{name}"] = basket["orderId"]
        if basket["orderStatus"] == "complete":
            for order in orders:
                self.wait_for(who, f"GET /orders/$order_{order}/tickets", '"code"')
                [first, *_] = self.do(who, f"GET /orders/$order_{order}/tickets")
                self.names[f"code_{order}"] = first["code"]
        return basket

    def baskets(self) -> None:
        for name, card in [("paid", VISA), ("open", CHALLENGE)]:
            self.order(f"{name}_seat", seat("friday"))
            self.order(f"{name}_floor", places("general", 2))
            self.basket(f"{name}_basket", f"{name}_seat", f"{name}_floor", **card)

    def season(self, name: str, shows: tuple[str, ...], price: int) -> None:
        self.names[f"season_{name}"] = name.encode().hex().rjust(24, "0")
        self.do("seller", f"PUT /seasons/$season_{name}", {
            "name": name, "showIds": [f"$show_{show}" for show in shows],
            "prices": [{"category": "Stalls", "price": price}]})

    def order_season(self, name: str, who: str) -> None:
        self.names[f"order_{name}"] = self.do(
            who, "POST /sellers/$user_seller/seasons/$season_autumn/orders",
            {"items": seat("friday")["items"]})["orderId"]

    def seasons(self) -> None:
        self.season("autumn", AUTUMN, 90)
        self.order_season("season", "friend")
        self.basket("season_basket", "season", who="friend", **VISA)
        self.season("spring", SPRING, 70)
        batch: dict[str, Any] = {"next": None}
        while "next" in batch:
            after = {"after": batch["next"]} if batch["next"] else {}
            batch = self.do("seller", "POST /seasons/$season_spring/renewals",
                            {"from": "$season_autumn", "payBy": "2047-06-01"} | after)
        [renewal] = self.do("seller", "GET /box-office/reservations")
        self.names["order_renewal"] = renewal["orderId"]
        self.order_season("unpaid_season", "guarded")

    def exchange(self, name: str, old: str) -> None:
        """A place at 20 for a seat at 40, with a fee of 2."""
        self.order(name, seat("saturday") | {
            "exchange": {"orderId": f"$order_{old}", "ticketIds": [f"$ticket_{old}"]}})

    def exchanges(self) -> None:
        for name in ("given_up", "offered"):
            self.buy(name, places("general"))
        self.exchange("exchanged", "given_up")
        self.basket("exchange_basket", "exchanged", **VISA)
        self.exchange("unpaid_exchange", "offered")

    def keep_card(self, name: str, who: str) -> None:
        """Defines the gift card's code, $card_NAME."""
        self.wait_for(who, f"GET /orders/$order_{name}/payment", '"code"')
        self.names[f"card_{name}"] = self.do(
            who, f"GET /orders/$order_{name}/payment")["giftCard"]["code"]

    def gift_cards(self) -> None:
        """Each is worth 50. A place at 20 is paid with `spent`, and 10 of `locked` are locked."""
        for name in ("unused", "spent", "locked"):
            self.names[f"order_{name}"] = self.do(
                "friend", "POST /sellers/$user_seller/gift-cards", {"amount": 50})["orderId"]
            self.do("friend", "POST /payments", payment(name))
            self.keep_card(name, "friend")
        self.order("by_card", places("general"))
        self.basket("card_basket", "by_card", giftCards=[{"code": "$card_spent"}])
        self.order("half_by_card", places("general"))
        self.basket("locking_basket", "half_by_card", **CHALLENGE,
                    giftCards=[{"code": "$card_locked", "amount": 10}])
        self.buy("returned", places("general"))
        self.do("buyer", "POST /orders/$order_returned/returns", {"giftCard": True})
        [card] = eventually("the card", lambda: self.do("buyer", "GET /gift-cards"))
        self.names["order_credit"] = card["orderId"]
        self.keep_card("credit", "buyer")

    def extras(self) -> None:
        self.show("camp", extras=EXTRAS, questions=QUESTIONS, taxRate=7)
        self.buy("answered", places("camp", 2) | {
            "extras": [{"name": "T-shirt", "quantity": 2}, {"name": "Roof fund", "amount": 5}],
            "ticketAnswers": [{"name": "Kim Lee", "meal": "Fish"}, {"name": "Jo Lee"}]})
        self.do("buyer", "PUT /orders/$order_answered/answers", {
            "ticketAnswers": [{"name": "Kim Lee", "meal": "Lentils"}, {"name": "Jo Lee"}],
            "answers": {"news": True}})
        self.wait_for("buyer", "GET /orders/$order_answered/payment", '"invoices":[{')

    def part_payments(self) -> None:
        """Each order costs 100."""
        for name, amounts in {"part_paid": [30, 20], "overpaid": [60, 50]}.items():
            self.names[f"order_{name}"] = self.do(
                "seller", "POST /box-office/sales", places("general", 5) | {
                    "payment": "later", "payBy": "2047-06-01",
                    "name": PUPIL if name == "overpaid" else "Hill School"})["orderId"]
            for way, amount in zip(("transfer", "cash"), amounts):
                self.do("seller", f"POST /orders/$order_{name}/receipts",
                        {"payment": way, "amount": amount}, f"{name}-{way}")

    def halls(self) -> None:
        """The published plan has lost row B and gained row C since a seat in row A was sold."""
        self.names["hall"] = "1" * 24
        self.do("seller", "PUT /halls/$hall?name=Studio", drawing("A", "B"))
        self.publish("drawn", drawing("A", "B"), categories=[{"name": "Floor", "price": 20}])
        self.buy("drawn", places("drawn"))
        self.do("seller", "PUT /shows/$show_drawn/seats?drawn=true", drawing("A", "C"))

    def queue_mail(self) -> None:
        """These records also come after the checkpoints of the totals."""
        self.order("late_seat", seat("sunday"))
        self.order("late_floor", places("general"))
        self.basket("late_basket", "late_seat", "late_floor", **VISA)
        self.names["order_late_card"] = self.do(
            "friend", "POST /sellers/$user_seller/gift-cards", {"amount": 25})["orderId"]
        self.do("friend", "POST /payments", payment("late_card"))
