"""The reads that are recorded on the data of venue_data.py. venue_test.py has the changes."""
import datetime
from typing import Any

from market_requests import MarketRequests
from venue_data import PUPIL


class VenueRequests(MarketRequests):
    def record(self, with_feed: bool) -> dict[str, list[dict[str, Any]]]:
        self.totals()
        self.lists()
        self.resources()
        return self.exchanges

    def show_to(self, who: str, *paths: str) -> None:
        for path in paths:
            self.accept(who, f"GET {path}")

    def named(self, kind: str) -> list[str]:
        return [f"${name}" for name in self.client.names if name.startswith(f"{kind}_")]

    def totals(self) -> None:
        """What a node answers from its checkpoints."""
        today, day = datetime.date.today(), datetime.timedelta(1)
        self.show_to("seller", "/seller/totals", "/seller/balance", "/seller/gift-cards",
                     *(f"/{report}?from={today - day}&to={today + day}"
                       for report in ("seller/tax-report", "box-office/report")))
        self.show_to("chief", "/admin/ledger", "/admin/ledger/entries")
        self.accept("seller", "POST /seller/orders/search", {"text": PUPIL})

    def lists(self) -> None:
        self.show_to("seller", "/seasons", "/halls", "/halls/$hall", "/seller/bank-account",
                     "/seller/sites", "/seller/gift-cards/sold", "/seller/orders?limit=200",
                     "/box-office/reservations", "/box-office/owed",
                     "/organisations/$user_seller/log?limit=200", "/door/lists/$show_camp/names",
                     "/shows/$show_camp/extras.csv", "/shows/$show_camp/sales.csv",
                     "/orders/$order_answered/people")
        self.show_to("anonymous", "/sellers/$user_seller/offers",
                     *(f"/sellers/$user_seller/seasons/{each}" for each in self.named("season")))
        self.show_to("chief", "/admin/operators", "/admin/audit")
        for who in ("buyer", "friend", "guarded"):
            self.show_to(who, "/users/me", "/orders", "/wallet/bought", "/gift-cards")
        for card in self.named("card"):
            self.accept("buyer", "POST /gift-cards/balances", {"code": card})

    def resources(self) -> None:
        for order in self.named("order"):
            self.show_to("seller", f"/orders/{order}/payment")
            for who in ("buyer", "friend", "guarded"):
                if self.client.send(who, f"GET /orders/{order}/payment").status == 200:
                    for part in ("", "/payment", "/history", "/tickets"):
                        self.read(f"/orders/{order}{part}", (who,))
        for show in self.named("show"):
            self.show_to("seller", *(f"/shows/{show}{part}"
                                     for part in ("", "/plan", "/availability", "/sales")))
