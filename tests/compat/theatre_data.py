"""Fills the `theatre` fixture: an organisation with guests, gifts, codes, invoices and pictures.

Only the show `taxed` has invoices, so other sales do not change their numbers.
"""
import contextlib
import http.client
from typing import Any

from market_data import FLOOR, REASON, SEATS, SHOW, MarketData, address, payment, places
from png import png
from program import OPERATOR, TIMEOUT_S

MEMBERS = ("manager", "editor", "box_office", "door")  # each is named after its role
HIDDEN = {"name": "Press", "price": 5, "capacity": 5, "hidden": True}


def bearer(token: str) -> dict[str, str]:
    return {"Authorization": f"Bearer {token}"}


class TheatreData(MarketData):
    def fill(self) -> None:
        for user in ("seller", "buyer", "friend", "stranger", "removed", *MEMBERS):
            self.sign_up(user)
        self.do("friend", "PUT /users/language", {"language": "de"})
        self.identity()
        self.organisation()
        self.show("general", categories=[FLOOR | {"capacity": 50}, HIDDEN])
        self.production()
        self.pictures()
        self.guests()
        self.gifts()
        self.codes()
        self.invoices()
        self.box_office()

    def identity(self) -> None:
        self.do("operator", "PUT /admin/shop",
                {"name": "Town Tickets", "colour": "#0b5d52"} | address("shop"))
        for name in ("old_terms", "terms"):
            shop = self.do("operator", "PUT /admin/shop/pages/terms", {"text": f"The *{name}*."})
            self.names[name] = shop["versions"]["terms"]

    def invite(self, user: str, role: str) -> dict[str, str]:
        invitation = self.do("seller", "POST /organisations/$theatre/invitations",
                             address(user) | {"role": role})
        self.names[f"invitation_{user}"] = invitation["path"].split("=")[1]
        return {"token": f"$invitation_{user}"}

    def organisation(self) -> None:
        theatre = self.do("seller", "POST /organisations", {"name": "Town Theatre"})["id"]
        self.names["theatre"] = theatre
        self.do("operator", "POST /admin/organisations/$theatre/approve", {"reason": "known"})
        for user in (*MEMBERS, "removed"):
            role = user if user in MEMBERS else "manager"
            self.do(user, "POST /invitations/accept", self.invite(user, role))
        for user in (*MEMBERS, "removed", "seller"):
            self.callers[user] |= {"Usher-Organisation": theatre}
        self.do("seller", "DELETE /organisations/$theatre/members/$user_removed")
        for name in ("key", "revoked_key"):
            key = self.do("seller", "POST /organisations/$theatre/keys",
                          {"label": name, "role": "box_office"})
            self.names[name], self.callers[name] = key["id"], bearer(key["token"])
        self.do("seller", "DELETE /organisations/$theatre/keys/$revoked_key")
        self.do("seller", "POST /seller/onboarding",
                {"returnUrl": f"http://127.0.0.1:{self.node.port}/sales"})

    def production(self) -> None:
        self.names["production"] = self.do("editor", "POST /productions", {
            "title": "Hamlet", "venue": SHOW["venue"], "timeZone": SHOW["timeZone"],
            "dates": ["2047-09-01T19:30", "2047-09-02T19:30"], "description": "A **tragedy**",
            "doorsMinutesBefore": 30, "durationMinutes": 170,
            "categories": [{"name": "Stalls", "price": 40}]})["id"]
        path = "/productions/$production"
        self.do("editor", f"PUT {path}/seats", SEATS)
        seat = {"ticketIds": [self.do("editor", f"GET {path}/plan")["firstTicketId"]]}
        self.do("editor", f"POST {path}/holds", seat)
        self.do("editor", f"POST {path}/seat-kinds", seat | {"kind": "wheelchair"})
        first, second = self.do("editor", f"POST {path}/publish")["dates"]
        self.names |= {"show_premiere": first["id"], "show_second_night": second["id"]}
        self.do("editor", "PUT /shows/$show_premiere",
                {"categories": [{"name": "Stalls", "price": 50}]})

    def logo(self) -> bytes:
        connection = http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=TIMEOUT_S)
        with contextlib.closing(connection):
            connection.request("GET", "/api/shop/logo")
            response = connection.getresponse()
            assert response.status == 200, response.status
            return response.read()

    def pictures(self) -> None:
        self.node.call("PUT", "/api/admin/shop/logo", png(), OPERATOR, 200)
        self.names["logo"] = self.logo().hex()
        for kind, name, grey in [("shows", "show_general", 80), ("productions", "production", 160)]:
            self.node.call("PUT", f"/api/{kind}/{self.names[name]}/picture", png(700, 8, grey),
                           self.callers["editor"], 200)

    def guest_order(self, name: str) -> None:
        """Also defines the caller NAME, who has only the order's link, and its token $link_NAME."""
        self.callers[name] = bearer(self.do("anonymous", "POST /guests")["token"])
        placed = self.do(name, "POST /guests/orders",
                         places("general") | {"name": "A. Guest"} | address(name))
        self.callers[name] = bearer(placed["token"])
        self.names |= {f"order_{name}": placed["orderId"], f"link_{name}": placed["token"]}
        self.names[f"ticket_{name}"] = self.do(name, f"GET /orders/$order_{name}")["ticket"]["id"]

    def guest_purchase(self, name: str) -> None:
        self.guest_order(name)
        self.do(name, "POST /payments", payment(name) | {"termsVersion": "$terms"})
        self.keep_code(name, name, name)

    def guests(self) -> None:
        self.guest_order("unpaid_guest")
        for name in ("guest", "claimed_guest", "corrected_guest", "erased_guest"):
            self.guest_purchase(name)
        self.wait_for("operator", "GET /admin/mail", '"waiting":0')
        self.do("buyer", "POST /orders/$order_claimed_guest/claim",
                {"token": "$link_claimed_guest"})
        self.do("box_office", "POST /orders/$order_corrected_guest/address", address("right"))
        self.do("erased_guest", "DELETE /orders/$order_erased_guest/contact")

    def give(self, name: str, **fields: Any) -> None:
        self.buy(name, places("general"))
        gift = self.do("buyer", "POST /gifts", {"ticketIds": [f"$ticket_{name}"]} | fields)
        self.names[f"link_{name}"] = gift["token"]

    def gifts(self) -> None:
        self.give("claimed_gift")
        self.do("friend", "POST /gifts/accept", {"token": "$link_claimed_gift"})
        self.keep_code("received", "claimed_gift", "friend")
        self.give("withdrawn_gift")
        self.do("buyer", "DELETE /tickets/$ticket_withdrawn_gift/gift")

    def codes(self) -> None:
        codes: dict[str, dict[str, Any]] = {
            "THREE": {"percentOff": 25, "maxUses": 3},
            "PRESS": {"showId": "$show_general", "categories": ["Press"], "maxTickets": 2},
            "SEASON": {"productionId": "$production", "amountOff": 4, "presale": True,
                       "validUntil": "2047-08-01T00:00", "timeZone": "Europe/Berlin"}}
        for code, terms in codes.items():
            self.names[code] = self.do("editor", "POST /codes", {"code": code} | terms)["id"]
        self.buy("reduced", places("general") | {"code": "THREE"})
        self.order("reduced_unpaid", places("general") | {"code": "THREE"})
        self.wait_for("editor", "GET /codes/$THREE", '"used":1')

    def invoices(self) -> None:
        self.do("manager", "PUT /seller/invoice-details", {
            "name": "Town Theatre", "address": "1 Market Square\nBonn", "taxId": "DE123",
            "prefix": "TT-", "timeZone": "UTC"})
        self.show("taxed", taxRate=7, bookingFee=1.4)
        self.order("invoiced", places("taxed", 2))
        self.do("buyer", "PUT /orders/$order_invoiced/contact",
                {"name": "Buyer Ltd", "address": "2 Park Lane"})
        self.do("buyer", "POST /payments", payment("invoiced"))
        self.wait_for("buyer", "GET /orders/$order_invoiced/payment", "TT-000001")
        self.refund("invoiced", {"ticketIds": ["$ticket_invoiced"]})
        self.wait_for("buyer", "GET /orders/$order_invoiced/payment", "TT-000002")

    def box_office(self) -> None:
        sale = self.do("box_office", "POST /box-office/sales",
                       places("general") | {"payment": "cash"})
        self.names["order_cash"] = sale["orderId"]
        self.buy("moved", places("premiere", 1, "Stalls"))
        seat = self.do("buyer", "GET /shows/$show_premiere/seats")[-1]["id"]
        self.do("box_office", "POST /orders/$order_moved/move",
                {"moves": [{"from": "$ticket_moved", "to": seat}]})
        self.buy("voided", places("general"))
        self.do("manager", "POST /orders/$order_voided/void", REASON)

    def queue_mail(self) -> None:
        self.invite("stranger", "editor")
        self.guest_purchase("mailed_guest")
        self.give("open_gift", **address("stranger"))
        self.buy("german", places("second_night", 1, "Stalls"), "friend")
        self.do("editor", "POST /shows/$show_premiere/messages",
                {"subject": "Parking", "text": "The car park is closed."})
