"""The requests that are recorded on the data of market_data.py."""
import time
from typing import Any

from market import Client, response_of
from market_data import PASSWORD, REASON, SEATS, SHOW, address, payment, places
from program import eventually

ROLES = ("anonymous", "stranger", "buyer", "seller", "operator", "staff")
DOORS = (*ROLES, "show_staff", "revoked")
UNKNOWN = "0123456789abcdef01234567"
EDIT = {"title": "Edited", "price": 25}


class MarketRequests:
    def __init__(self, client: Client) -> None:
        self.client = client
        self.exchanges: dict[str, list[dict[str, Any]]] = {"reads": [], "changes": []}
        self.part = "reads"

    def record(self, with_feed: bool) -> dict[str, list[dict[str, Any]]]:
        """The reads and refusals change nothing. The changes depend on their order."""
        if with_feed:  # the order of a cluster's feed depends on the node
            for after in (0, 200, 400):
                self.read(f"/events?after={after}&limit=200", ("anonymous", "second", "service"))
        self.lists()
        self.resources()
        self.refused_by_role()
        self.refused_by_state()
        self.part = "changes"
        self.payments()
        self.door()
        self.holders()
        self.sellers()
        self.accounts()
        self.waiting_room()
        return self.exchanges

    def keep(self, who: str, request: str, body: Any = None, key: str | None = None) -> int:
        answer = self.client.send(who, request, body, key)
        assert answer.status < 500, f"{who}: {request}: {answer.text}"
        self.exchanges[self.part].append({"request": [who, request, body, key],
                                          "response": response_of(answer), "varies": []})
        return answer.status

    def read(self, path: str, callers: tuple[str, ...] = ROLES) -> None:
        for who in callers:
            self.keep(who, f"GET {path}")

    def refuse(self, who: str, request: str, body: Any = None, key: str | None = None) -> None:
        assert self.keep(who, request, body, key) >= 400, f"{who}: {request} {body} was accepted"

    def accept(self, who: str, request: str, body: Any = None, key: str | None = None) -> None:
        assert self.keep(who, request, body, key) < 300, self.exchanges[self.part][-1]

    def observe(self, who: str, *paths: str) -> None:
        """Reads the effects of a change. The replay waits until it sees the same."""
        time.sleep(1.5)  # for messages between aggregates, and for caches
        for path in paths:
            self.keep(who, f"GET {path}")

    def only(self, allowed: str, request: str, body: Any = None) -> None:
        for who in ROLES:
            if who not in allowed.split():
                self.refuse(who, request, body)

    def every(self, kind: str) -> list[str]:
        return [UNKNOWN, "malformed",
                *(f"${name}" for name in self.client.names if name.startswith(f"{kind}_"))]

    def lists(self) -> None:
        for path in ("/config", "/tickets", "/shows", "/shows?q=seated", "/ticket-keys",
                     "/users/password-reset"):
            self.read(path, ("anonymous",))
        for path in ("/users/me", "/users/me/export", "/orders", "/tickets/mine", "/shows/mine",
                     "/wallet/bought", "/wallet/received", "/seller/sales", "/seller/totals",
                     "/seller/account", "/staff-links"):
            self.read(path, (*ROLES, "friend", "second", "blocked", "closed"))
        for path in ("/admin/audit", "/admin/mail", "/admin/payments/unsettled"):
            self.read(path)
        for name in ("standalone", "$show_seated", "$show_general", UNKNOWN):
            self.read(f"/door/lists/{name}", DOORS)
        for who in DOORS:
            for user in ("buyer", "friend", "nobody"):
                self.keep(who, "POST /door/look-up", address(user))

    def resources(self) -> None:
        for order in self.every("order"):
            by_all = order in ("$order_paid", "$order_seats", "$order_second_hand", UNKNOWN)
            for part in ("", "/history", "/tickets", "/refunds"):
                self.read(f"/orders/{order}{part}", (*ROLES, "second") if by_all else ("buyer",))
            self.read(f"/orders/{order}/payment", (*ROLES, "second"))
        for ticket in self.every("ticket"):
            self.read(f"/tickets/{ticket}", ("anonymous",))
            self.read(f"/tickets/{ticket}/history", ("anonymous",))
            self.read(f"/tickets/{ticket}/code", ("buyer", "friend", "seller"))
        for show in self.every("show"):
            by_all = show in ("$show_draft", "$show_seated")
            for part in ("", "/seats", "/plan", "/availability", "/calendar.ics", "/sales",
                         "/sales.csv", "/waiting-list", "/queue"):
                self.read(f"/shows/{show}{part}", ROLES if by_all else ("seller",))
        self.read("/shows/$show_full/waiting-list", ("waiter", "later"))
        for name in ("paid", "unpaid", "refunded"):
            self.read(f"/orders/$order_{name}/tickets.pdf")
        self.read("/tickets/$ticket_given/ticket.pdf", (*ROLES, "friend"))

    def refused_by_role(self) -> None:
        for name in ("paid", "seats"):
            ticket, order = f"/tickets/$ticket_{name}", f"/orders/$order_{name}"
            self.only("seller operator", f"POST {order}/refunds", {})
            self.only("seller operator buyer", f"POST {order}/payment/sync", {})
            self.only("", f"DELETE {order}")
            self.only("", f"PUT {ticket}", EDIT)
            self.only("", f"DELETE {ticket}")
            self.only("buyer", f"POST {ticket}/code")
            self.only("buyer", f"POST {ticket}/transfer", address("friend"))
            self.only("buyer", f"POST {ticket}/resale", {"price": 10})
            self.only("seller", f"PUT {ticket}/resale-cap", {"price": 10})
            self.only("seller staff", "POST /check-ins", {"code": f"$code_{name}"})
            self.only("seller staff", "POST /check-ins", {"ticketId": f"$ticket_{name}"})
        for show in ("$show_draft", "$show_seated"):
            self.only("seller", f"PUT /shows/{show}", {"title": "Edited"})
            self.only("seller", f"PUT /shows/{show}/seats", SEATS)
            self.only("seller", f"POST /shows/{show}/publish")
            self.only("seller", f"POST /shows/{show}/stop")
            self.only("seller operator", f"POST /shows/{show}/cancel", REASON)
            self.only("seller", "POST /staff-links", {"label": "Gate", "showId": show})
        self.only("seller", "PUT /tickets/$ticket_unsold", EDIT)
        self.only("seller", "DELETE /tickets/$ticket_unsold")
        self.only("seller staff", "DELETE /check-ins/$ticket_admitted")
        self.only("buyer", "DELETE /tickets/$ticket_offered/resale")
        self.only("buyer", "DELETE /orders/$order_unpaid")
        self.only("buyer", "POST /payments", payment("unpaid"))
        for request in ("POST /admin/accounts/$user_buyer/block", "POST /admin/ticket-keys",
                        "POST /admin/accounts/$user_blocked/unblock", "POST /admin/lookups",
                        "DELETE /admin/tickets/$ticket_unsold",
                        "DELETE /admin/ticket-keys/$first_key"):
            self.only("operator", request, REASON)
        for who in ("show_staff", "revoked"):
            self.refuse(who, "POST /check-ins", {"code": "$code_floor"})
            self.refuse(who, "DELETE /check-ins/$ticket_admitted")
        # Invalid bodies show the order of the checks.
        self.only("", "POST /orders/$order_paid/refunds", {"ticketIds": 1})
        self.only("", "PUT /tickets/$ticket_unsold", {})
        self.only("", "PUT /shows/$show_seated", {"title": ""})
        self.only("", "POST /tickets/$ticket_paid/transfer", {})
        self.only("", "POST /check-ins", {"code": "U1"})
        self.only("", "POST /orders", {})
        self.refuse("operator", "POST /shows/$show_seated/cancel", {})

    def refused_by_state(self) -> None:
        for name in ("unpaid", "challenged", "refunded", "disputed", "lost"):
            self.only("", f"POST /orders/$order_{name}/refunds", {})
        self.only("", f"POST /orders/{UNKNOWN}/refunds", {})
        for name in ("admitted", "given", "refunded", "resold", "cancelled"):
            self.refuse("staff", "POST /check-ins", {"code": f"$code_{name}"})
            self.refuse("buyer", f"POST /tickets/$ticket_{name}/transfer", address("second"))
            self.refuse("buyer", f"POST /tickets/$ticket_{name}/resale", {"price": 10})
        for name in ("replaced", "relisted", "promised", "old_key"):
            self.refuse("staff", "POST /check-ins", {"code": f"$code_{name}"})
        for name in ("paid", "seats"):
            self.refuse("buyer", f"POST /tickets/$ticket_{name}/resale", {"price": 21})
        for user in ("buyer", "blocked", "closed", "nobody"):
            self.refuse("buyer", "POST /tickets/$ticket_paid/transfer", address(user))
        for show in ("draft", "scheduled", "full", "gated", "cancelled"):
            self.only("", "POST /orders", places(show))
        for show in ("draft", "scheduled", "general", "gated", "cancelled"):
            self.refuse("stranger", f"POST /shows/$show_{show}/waiting-list", {})
        self.refuse("buyer", "POST /orders", places("seated", 3, "Stalls"))
        for who in ("anonymous", "operator", "buyer", "lister", "promoter", "reseller", "waiter"):
            self.refuse(who, "DELETE /users/me", {"password": PASSWORD})
        # Repeats under a stored Idempotency-Key, which also pass the waiting room.
        self.accept("buyer", "POST /orders", places("gated"), "gated")
        self.refuse("buyer", "POST /orders", places("gated", 2), "gated")
        self.refuse("stranger", "POST /orders", places("gated"), "gated")
        self.accept("buyer", "POST /payments", payment("seats"), "seats")
        self.accept("seller", "POST /orders/$order_refunded/refunds", {}, "refunded")
        self.accept("operator", "POST /orders/$order_relisted/refunds", {"relist": True},
                    "relisted")
        self.accept("seller", "POST /shows", SHOW | {"title": "draft"}, "draft")

    def payments(self) -> None:
        self.accept("buyer", "POST /orders/$order_challenged/payment/sync", {"challenge": "pass"})
        self.accept("waiter", "POST /payments", payment("offer"))
        # The third attempt exceeds the buyer's limit of declines, and the fifth the address's.
        for who, order in [("buyer", "unpaid")] * 3 + [("second", "resale_unpaid")] * 2:
            self.refuse(who, "POST /payments", payment(order, "chargeDeclined"))
        self.accept("buyer", "DELETE /orders/$order_unpaid")
        self.accept("second", "DELETE /orders/$order_resale_unpaid")
        self.accept("stranger", "POST /orders", {"ticketIds": ["$free_seat"]})

    def door(self) -> None:
        for who in ("stranger", "staff"):  # neither revokes the seller's link
            self.keep(who, "DELETE /staff-links/$link_staff")
        for who, name in [("seller", "paid"), ("show_staff", "seats"), ("staff", "floor"),
                          ("staff", "free"), ("staff", "received"), ("staff", "replacement"),
                          ("staff", "second_hand"), ("staff", "offered")]:
            self.accept(who, "POST /check-ins", {"code": f"$code_{name}"})
            self.refuse(who, "POST /check-ins", {"code": f"$code_{name}"})
        self.accept("staff", "DELETE /check-ins/$ticket_admitted")
        self.accept("seller", "DELETE /check-ins/$ticket_paid")
        self.accept("seller", "POST /staff-links", {"label": "Gate", "showId": "$show_general"})
        self.accept("seller", "DELETE /staff-links/$link_show_staff")
        self.read("/door/lists/$show_seated", ("show_staff", "staff"))

    def holders(self) -> None:
        self.accept("buyer", "POST /tickets/$ticket_admitted/code")
        self.accept("buyer", "POST /tickets/$ticket_admitted/resale", {"price": 10})
        self.accept("buyer", "DELETE /tickets/$ticket_admitted/resale")
        self.accept("buyer", "POST /tickets/$ticket_admitted/transfer", address("friend"))
        # With payouts, these need a payout account.
        self.keep("friend", "POST /tickets/$ticket_admitted/resale", {"price": 10})
        self.keep("friend", "POST /tickets", EDIT)
        self.keep("friend", "POST /shows", SHOW | {"title": "New"})

    def sellers(self) -> None:
        for who, name in [("seller", "paid"), ("operator", "floor"), ("seller", "full")]:
            self.accept(who, f"POST /orders/$order_{name}/refunds", {})
            self.observe(who, f"/orders/$order_{name}/payment")
        self.read("/shows/$show_full/waiting-list", ("waiter", "later"))
        for who in ("second", "buyer", "seller", "operator"):  # payouts decide who may
            self.keep(who, "POST /orders/$order_second_hand/refunds", {})
        self.accept("seller", "PUT /tickets/$ticket_unsold", EDIT)
        self.accept("seller", "DELETE /tickets/$ticket_unsold")
        self.accept("seller", "PUT /shows/$show_draft", {"title": "Edited"})
        self.accept("seller", "PUT /shows/$show_draft/seats?preview=true", SEATS)
        self.accept("seller", "POST /shows/$show_draft/publish")
        self.accept("seller", "POST /shows/$show_draft/stop")
        self.accept("promoter", "POST /shows/$show_scheduled/cancel")
        self.observe("seller", "/orders/$order_second_hand/payment", "/seller/totals")
        self.read("/seller/totals", ("buyer",))
        self.accept("seller", "POST /orders/$order_owed/refunds", {})

    def accounts(self) -> None:
        self.accept("anonymous", "POST /users/confirmation/complete", {"token": "$token_newcomer"})
        reset = {"token": "$token_lister", "password": "another"}
        self.accept("anonymous", "POST /users/password-reset/complete", reset)
        self.refuse("anonymous", "POST /users/password-reset/complete", reset)
        self.accept("waiter", "POST /users/password",
                    {"currentPassword": PASSWORD, "password": "another"})
        for who in ("leaver", "promoter"):
            self.refuse(who, "DELETE /users/me", {"password": "wrong"})
            self.accept(who, "DELETE /users/me", {"password": PASSWORD})
        self.observe("leaver", "/users/me", "/tickets/$ticket_leavers_listing",
                     "/tickets/$ticket_leavers_offer")
        self.accept("staff", "POST /check-ins", {"code": "$code_leavers_offer"})
        for user in ("leaver", "closed", "blocked"):
            self.refuse("anonymous", "POST /users/signin", address(user) | {"password": PASSWORD})
            self.accept("operator", "POST /admin/lookups", REASON | {"query": f"$user_{user}"})
        self.accept("operator", "POST /admin/lookups", REASON | {"query": "$order_seats"})
        self.accept("operator", "POST /admin/accounts/$user_blocked/unblock", REASON)
        self.accept("anonymous", "POST /users/signin", address("blocked") | {"password": PASSWORD})
        self.accept("anonymous", "POST /users/signup", address("closed") | {"password": PASSWORD})

    def waiting_room(self) -> None:
        queue = "/shows/$show_gated/queue"
        self.accept("second", "POST /orders", {"ticketId": "$ticket_gated"})  # a resale
        self.accept("friend", f"POST {queue}")
        # A node admits nobody just after its start, so the first place is not compared.
        self.exchanges[self.part][-1]["varies"] = ["/body"]
        eventually("a turn", lambda: "admitted" in self.client.send("friend", f"GET {queue}").text)
        self.read(queue, ("friend",))
        self.accept("stranger", f"POST {queue}")
        self.refuse("stranger", "POST /orders", places("gated"))
        self.accept("friend", "POST /orders", places("gated"))
        self.observe("stranger", queue)
        self.accept("stranger", f"DELETE {queue}")
        self.refuse("stranger", "POST /orders", places("gated"))
