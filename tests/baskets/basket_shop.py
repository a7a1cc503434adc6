"""A shop whose tests follow value between orders. Each ends with empty clearing accounts."""
import secrets
import time
from collections import Counter
from datetime import UTC, datetime, timedelta
from typing import Any, Callable

from buyers import Buyer, Clerk, GuestBuyer, Order
from office_shop import PERIOD, OfficeShop, picked
from person import outcome
from program import TIMEOUT_S, Answer

REFUSED = "409 basket_refused"
CHALLENGE = "threeDSecure2Required"
# The ledger's accounts by what the tests call their sum, and the sign that makes it positive.
SUMS = {"gateway": (1, ["charges", "refunds", "disputes"]),
        "counter": (1, ["counter_sales", "counter_refunds"]),
        "being_paid": (1, ["basket_payments"]),
        "being_refunded": (1, ["basket_refunds"]),
        "owed": (-1, ["owed", "counter_owed"]),
        "gift_cards": (-1, ["gift_cards"])}


def in_hours(hours: int) -> dict[str, str]:
    start = datetime.now(UTC) + timedelta(hours=hours)
    return {"timeZone": "UTC", "startsAt": start.strftime("%Y-%m-%dT%H:%M")}


class BasketShop(OfficeShop):
    settings = OfficeShop.settings | {"orders.live_per_buyer_max": "1000000"}
    way: type[Buyer] = Buyer  # how `buyer` buys

    def setUp(self) -> None:
        super().setUp()
        self.member, self.other = Buyer(self.ann, self.seller.id), Buyer(self.ben, self.seller.id)
        self.guest, self.clerk = self.new_guest(), Clerk(self.seller, self.seller.id)
        self.buyer = {Buyer: self.member, GuestBuyer: self.guest, Clerk: self.clerk}[self.way]

    def tearDown(self) -> None:
        self.settles_at(lambda: picked(self.money(), "being_paid", "being_refunded"), [None, None])

    def new_guest(self) -> GuestBuyer:
        return GuestBuyer(self.person({}, name="guest"), self.seller.id)

    def settles_at(self, probe: Callable[[], Any], expected: Any) -> None:
        deadline = time.monotonic() + TIMEOUT_S / 3
        while (found := probe()) != expected and time.monotonic() < deadline:
            time.sleep(0.02)
        self.assertEqual(found, expected)

    # The seller's steps.

    def edit(self, show: str, **fields: Any) -> Any:
        return self.seller.does("PUT", f"shows/{show}", **fields)

    def cancel(self, *shows: str) -> None:
        for show in shows:
            self.seller.does("POST", f"shows/{show}/cancel")

    def nights(self, count: int = 3, month: str = "2037-06", **fields: Any) -> list[str]:
        """From the 14th on. Each has the seats A1 to A4 at 40."""
        form = {"categories": [{"name": "Floor", "price": 40}]} | fields
        return [self.seated_show(startsAt=f"{month}-{14 + day}T19:30", **form)[0]
                for day in range(count)]

    def seats(self, show: str) -> list[str]:
        return [seat["id"] for seat in self.seller.does("GET", f"shows/{show}/seats")]

    def try_season(self, shows: list[str], price: float = 100, season: str = "",
                   **fields: Any) -> Answer:
        form = {"name": "Summer", "showIds": shows,
                "prices": [{"category": "Floor", "price": price}]}
        answer: Answer = self.seller.call("PUT", f"seasons/{season or secrets.token_hex(12)}",
                                          **form | fields)
        return answer

    def save_season(self, shows: list[str], price: float = 100, **fields: Any) -> str:
        answer = self.try_season(shows, price, **fields)
        self.assertEqual(answer.status, 200, answer.text)
        return str(answer.json["id"])

    def season_page(self, season: str) -> Any:
        return self.seller.does("GET", f"sellers/{self.seller.id}/seasons/{season}")

    def season_seats(self, season: str) -> list[str]:
        return self.seats(self.season_page(season)["planShowId"])

    def sell_gift_cards(self) -> None:
        self.seller.does("PUT", "seller/gift-cards", onSale=True)

    def gift_card(self, amount: float) -> str:
        """The code of a card that somebody else has bought online."""
        self.sell_gift_cards()
        return self.other.code_of(self.other.buy_gift_card(amount))

    def pay_back(self, order: Order) -> None:
        """Pays out what the box office owes for a basket or an order, as soon as it is listed."""
        self.settles_at(lambda: [each["orderId"] for each in
                                 self.seller.does("GET", "box-office/owed")], [order["id"]])
        self.seller.does("POST", f"orders/{order['id']}/paybacks")

    def charge_back(self, order: Order) -> None:
        """It was paid with the card `laterDispute`."""
        sale = self.operator.does("POST", f"orders/{order['id']}/payment/sync")
        self.assertEqual([dispute["status"] for dispute in sale["disputes"]], ["lost"])

    # Readings.

    def status(self, *orders: Order) -> list[str]:
        return [self.sale(order["id"])["orderStatus"] for order in orders]

    def valid(self, *orders: Order) -> list[int]:
        return [len(self.clerk.ticket_ids(order)) for order in orders]

    def orders_of(self, season_order: Order) -> list[Order]:
        """One for each night, by date."""
        sales = map(self.sale, self.sale(season_order["id"])["season"]["orderIds"])
        return [{"id": sale["orderId"]}
                for sale in sorted(sales, key=lambda sale: sale["show"]["startsAt"])]

    def balance(self, code: str) -> float:
        return float(self.seller.does("POST", "gift-cards/balances", code=code)["balance"])

    def takings(self, *shows: str) -> list[float]:
        return [self.seller.does("GET", f"shows/{show}/sales")["takings"] for show in shows]

    def cash_report(self) -> dict[str, Any]:
        lines = self.seller.does("GET", f"box-office/report?{PERIOD}")["test"]
        return {line["payment"]: picked(line, "sales", "refunds", "net") for line in lines}

    def money(self, order: Order | None = None) -> dict[str, float]:
        """The seller's or one order's `SUMS` that are not zero."""
        cents: Counter[str] = Counter()
        path = "/api/admin/ledger/entries"
        while path:
            page = self.node.get(path, self.operator.headers)
            for entry in page.json:
                if (entry.get("orderId") == order["id"] if order
                        else entry.get("payeeId") == self.seller.id):
                    cents.update({each["account"]: each["amountMinor"]
                                  for each in entry["postings"]})
            path = page.next_path if "Link" in page.headers else ""
        sums = {name: sign * sum(cents[account] for account in accounts) / 100
                for name, (sign, accounts) in SUMS.items()}
        return {name: amount for name, amount in sums.items() if amount}

    def assert_money(self, **expected: float) -> None:
        self.settles_at(self.money, expected)

    def assert_paid(self, amount: float, **others: float) -> None:
        """`buyer` has paid so much, online or at the counter."""
        sums = Counter(others)
        sums.update({self.buyer.ledger: amount})
        self.assert_money(**{name: round(each, 2) for name, each in sums.items() if each})

    def assert_error(self, answer: Answer, expected: str, field: str | None = None,
                     naming: str = "") -> None:
        self.assertEqual(outcome(answer), expected, answer.text)
        error = answer.json["errors"][0]
        if field:
            self.assertEqual(error.get("field"), field, answer.text)
        self.assertIn(naming, error["message"])
