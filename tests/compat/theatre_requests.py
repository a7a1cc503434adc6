"""The reads that are recorded on the data of theatre_data.py. theatre_test.py has the changes."""
import datetime
from typing import Any

from market_requests import MarketRequests
from theatre_data import MEMBERS

TEAM = ("seller", *MEMBERS, "removed", "key", "revoked_key")


class TheatreRequests(MarketRequests):
    def record(self, with_feed: bool) -> dict[str, list[dict[str, Any]]]:
        if with_feed:
            self.read("/events?after=0&limit=200", ("operator",))
        self.lists()
        self.resources()
        self.files()
        return self.exchanges

    def lists(self) -> None:
        today, day = datetime.date.today(), datetime.timedelta(1)
        for report in ("seller/invoices", "seller/invoices.csv", "seller/tax-report",
                       "box-office/report"):
            self.read(f"/{report}?from={today - day}&to={today + day}", ("manager",))
        for path in ("/organisations", "/organisations/$theatre", "/productions/mine", "/codes",
                     "/seller/balance", "/seller/statements", "/seller/invoice-details",
                     "/door/lists/$show_general"):
            self.read(path, TEAM)
        for path in ("/shop", "/shop/pages/terms", "/shop/pages/terms?version=$old_terms",
                     "/shows", "/ticket-keys"):
            self.read(path, ("anonymous",))
        for path in ("/users/me", "/orders", "/wallet/bought", "/wallet/received"):
            self.read(path, ("buyer", "friend"))
        for path in ("organisations", "audit", "ledger", "ledger/entries", "ledger/held"):
            self.read(f"/admin/{path}", ("operator",))
        self.accept("box_office", "POST /seller/orders/search", {"text": "Guest"})
        self.accept("stranger", "POST /invitations/look-up", {"token": "$invitation_stranger"})
        self.accept("anonymous", "POST /gifts/preview", {"token": "$link_open_gift"})

    def resources(self) -> None:
        for order in self.every("order"):
            owner = order.removeprefix("$order_") if order.endswith("guest") else "buyer"
            for part in ("", "/history", "/tickets"):
                self.read(f"/orders/{order}{part}", (owner,))
            self.read(f"/orders/{order}/payment", ("manager",))
        for show in self.every("show"):
            self.read(f"/shows/{show}", ("anonymous",))
            for part in ("", "/seats", "/seat-marks", "/sales.csv", "/messages"):
                self.read(f"/shows/{show}{part}", ("manager",))
        for part in ("", "/plan", "/seat-marks"):
            self.read(f"/productions/$production{part}", ("anonymous", "editor"))
        self.read("/codes/$THREE", ("editor",))

    def files(self) -> None:
        """A picture is recorded with all its bytes."""
        def get(path: str) -> Any:
            return self.client.send("manager", f"GET {path}").json

        urls = [each["url"] for each in get("/orders/$order_invoiced/payment")["invoices"]]
        for path in ("/shows/$show_general", "/shows/$show_premiere", "/productions/$production"):
            urls += [get(path)["picture"][size] for size in ("large", "small")]
        for url in urls:
            self.accept("manager", f"GET {url.removeprefix('/api')}")
