"""Fills a shop with the data of the market fixtures.

An order called NAME defines $order_NAME and $ticket_NAME, and $code_NAME once it is paid.
"""
import re
from typing import Any

from market import Client
from program import eventually

PASSWORD = "password"
USERS = ("seller", "buyer", "friend", "second", "stranger", "waiter", "later", "promoter",
         "lister", "reseller", "leaver", "blocked", "closed")
SEATS = "section,row,seat,category,price\n" + "".join(
    f"Stalls,{row},{seat},Stalls,40\n" for row in "AB" for seat in range(1, 5))
FLOOR = {"name": "Floor", "price": 20, "capacity": 10}
SHOW = {"venue": "Town Hall", "startsAt": "2047-06-14T19:30", "timeZone": "Europe/Berlin",
        "categories": [FLOOR]}
REASON = {"reason": "reported by a buyer"}


def address(user: str) -> dict[str, str]:
    return {"email": f"{user}@example.com"}


def places(show: str, quantity: int = 1, category: str = "Floor") -> dict[str, Any]:
    return {"showId": f"$show_{show}", "items": [{"category": category, "quantity": quantity}]}


def payment(order: str, card: str = "visa") -> dict[str, str]:
    return {"orderId": f"$order_{order}", "paymentMethod": f"pm_card_{card}"}


class MarketData(Client):
    password = PASSWORD

    def do(self, who: str, request: str, body: Any = None, key: str | None = None) -> Any:
        answer = self.send(who, request, body, key)
        assert answer.status < 300, f"{who}: {request}: {answer.text}"
        return answer.json if answer.text else None

    def wait_for(self, who: str, request: str, text: str) -> None:
        eventually(f"{text} in {request}", lambda: text in self.send(who, request).text)

    def sign_up(self, user: str) -> None:
        answer = self.node.post("/api/users/signup", address(user) | {"password": self.password})
        self.names[f"user_{user}"], self.callers[user] = answer.json["id"], answer.session

    def prove(self, user: str) -> None:
        self.do(user, "POST /users/link", address(user))
        [mail] = eventually("the link", lambda: [
            mail for mail in self.sent_mail(self.folder)
            if mail["To"].startswith(f"{user}@") and "sign-in link" in mail["Subject"]])
        token = re.findall(r"#token=(\w+)", mail["text"])[0]
        self.renew_session(user, "POST /users/link/complete", {"token": token})

    def renew_session(self, user: str, request: str, body: Any) -> Any:
        answer = self.send(user, request, body)
        assert answer.status < 300, answer.text
        self.callers[user] = answer.session
        return answer.json

    def listing(self, name: str, who: str = "seller") -> dict[str, str]:
        ticket = self.do(who, "POST /tickets", {"title": name, "price": "19.99"})
        self.names[f"ticket_{name}"] = ticket["id"]
        return {"ticketId": ticket["id"]}

    def order(self, name: str, wanted: Any = None, who: str = "buyer") -> None:
        order = self.do(who, "POST /orders", wanted or self.listing(name), name)
        self.names |= {f"order_{name}": order["id"], f"ticket_{name}": order["ticket"]["id"]}

    def buy(self, name: str, wanted: Any = None, who: str = "buyer", card: str = "visa") -> None:
        self.order(name, wanted, who)
        self.do(who, "POST /payments", payment(name, card), name)
        self.keep_code(name, name, who)

    def keep_code(self, name: str, ticket: str, who: str) -> None:
        self.names[f"code_{name}"] = self.do(who, f"GET /tickets/$ticket_{ticket}/code")["code"]

    def refund(self, name: str, body: Any, who: str = "seller", status: str = "succeeded") -> None:
        self.do(who, f"POST /orders/$order_{name}/refunds", body, name)
        self.wait_for(who, f"GET /orders/$order_{name}/refunds", status)

    def offer(self, name: str, who: str = "buyer") -> dict[str, str]:
        self.do(who, f"POST /tickets/$ticket_{name}/resale", {"price": 15})
        return {"ticketId": f"$ticket_{name}"}

    def show(self, name: str, who: str = "seller", **fields: Any) -> None:
        show = self.do(who, "POST /shows", SHOW | {"title": name} | fields, name)
        self.names[f"show_{name}"] = show["id"]
        if name == "seated":
            self.do(who, "PUT /shows/$show_seated/seats", SEATS)
        if name != "draft":
            self.do(who, f"POST /shows/$show_{name}/publish")

    def fill(self) -> None:
        has_payouts = self.do("anonymous", "GET /config").get("connect")
        for user in USERS:
            self.sign_up(user)
            if has_payouts and user not in ("friend", "stranger"):
                self.do(user, "POST /seller/onboarding",
                        {"returnUrl": f"http://127.0.0.1:{self.node.port}/sales"})
        self.keys()
        self.sales()
        self.holdings()
        self.shows()
        self.staff()
        self.moderation()

    def keys(self) -> None:
        self.buy("old_key")
        [first] = self.do("anonymous", "GET /ticket-keys")["keys"]
        self.names["first_key"] = first["kid"]
        self.do("operator", "POST /admin/ticket-keys")
        self.do("operator", "DELETE /admin/ticket-keys/$first_key")

    def sales(self) -> None:
        self.listing("unsold")
        self.order("unpaid", self.listing("unpaid", "lister"))
        for name in ("paid", "refunded", "relisted"):
            self.buy(name)
        self.refund("refunded", {})
        self.refund("relisted", {"relist": True}, "operator")
        self.buy("owed", card="refundFail")
        self.refund("owed", {}, status="failed")
        for name, card, status in [("disputed", "createDispute", "open"),
                                   ("lost", "lostDispute", "lost"),
                                   ("challenged", "threeDSecure2Required", "requires_action")]:
            self.order(name)
            self.do("buyer", "POST /payments", payment(name, card))
            self.wait_for("buyer", f"GET /orders/$order_{name}/payment", f'"status":"{status}"')

    def holdings(self) -> None:
        for name in ("admitted", "given", "replaced", "offered", "resold"):
            self.buy(name)
        self.do("seller", "POST /check-ins", {"code": "$code_admitted", "device": "North gate"})
        self.do("buyer", "POST /tickets/$ticket_given/transfer", address("friend"))
        self.keep_code("received", "given", "friend")
        self.do("buyer", "POST /tickets/$ticket_replaced/code")
        self.keep_code("replacement", "replaced", "buyer")
        self.do("seller", "PUT /tickets/$ticket_paid/resale-cap", {"price": 18})
        self.offer("offered")
        self.buy("second_hand", self.offer("resold"), "second")
        self.buy("promised", who="reseller")
        self.order("resale_unpaid", self.offer("promised", "reseller"), "second")
        self.buy("leavers_offer", who="leaver")
        self.offer("leavers_offer", "leaver")
        self.listing("leavers_listing", "leaver")

    def shows(self) -> None:
        self.show("draft")
        self.show("scheduled", "promoter", saleOpensAt="2047-01-01T10:00", waitingRoom=5)
        self.show("seated", categories=[{"name": "Stalls", "price": 40}], limitPerBuyer=4,
                  resaleCapPercent=50, description="Caf\u00e9 concert", organizer="The Quartet",
                  saleClosesAt="2047-06-14T18:00")
        self.buy("seats", places("seated", 3, "Stalls"))
        last = self.do("buyer", "GET /orders/$order_seats")["tickets"][-1]
        self.refund("seats", {"ticketIds": [last["id"]]})
        self.names["free_seat"] = self.do("buyer", "GET /shows/$show_seated/seats")[-1]["id"]
        self.show("general",
                  categories=[FLOOR, {"name": "Child", "price": 0, "sharesWith": "Floor"}])
        self.buy("floor", places("general", 2))
        self.order("free", places("general", 1, "Child"))
        self.keep_code("free", "free", "buyer")
        self.show("full", categories=[FLOOR | {"capacity": 2}], offerMinutes=600)
        self.buy("full", places("full", 2))
        for user in ("waiter", "later"):
            self.do(user, "POST /shows/$show_full/waiting-list", {})
        self.show("gated")
        self.buy("gated", places("gated"))
        self.offer("gated")
        self.do("seller", "PUT /shows/$show_gated", {"waitingRoom": 1})
        self.show("cancelled")
        self.buy("cancelled", places("cancelled"))

    def staff(self) -> None:
        scopes: dict[str, dict[str, str]] = {
            "staff": {}, "show_staff": {"showId": "$show_seated"}, "revoked": {}}
        for name, scope in scopes.items():
            link = self.do("seller", "POST /staff-links", {"label": name} | scope)
            self.names[f"link_{name}"] = link["id"]
            self.callers[name] = {"Authorization": f"Bearer {link['token']}"}
        self.do("seller", "DELETE /staff-links/$link_revoked")
        wanted = {"service": "feed", "scopes": ["events"]}
        service = self.do("operator", "POST /admin/tokens", wanted)
        self.callers["service"] = {"Authorization": f"Bearer {service['token']}"}

    def moderation(self) -> None:
        self.listing("withdrawn")
        self.do("seller", "DELETE /tickets/$ticket_withdrawn")
        self.listing("taken_down")
        self.do("operator", "DELETE /admin/tickets/$ticket_taken_down", REASON)
        self.do("operator", "POST /admin/accounts/$user_blocked/block", REASON)
        self.do("closed", "DELETE /users/me", {"password": PASSWORD})

    def queue_mail(self) -> None:
        self.sign_up("newcomer")
        self.do("anonymous", "POST /users/password-reset", address("lister"))
        self.buy("mailed", places("general", 2))
        self.buy("sold")
        self.do("buyer", "POST /tickets/$ticket_mailed/transfer", address("friend"))
        self.refund("full", {"ticketIds": ["$ticket_full"]})
        place = "GET /shows/$show_full/waiting-list"
        self.wait_for("waiter", place, "offered")
        self.names["order_offer"] = self.do("waiter", place)["orderId"]
        self.do("operator", "POST /shows/$show_cancelled/cancel", REASON)
        self.wait_for("seller", "GET /orders/$order_cancelled/refunds", "succeeded")
        self.wait_for("seller", "GET /shows/$show_cancelled", '"cancellationFinished":true')
