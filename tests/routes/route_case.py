"""A shop that makes the users, shows and orders that the cases of the routes need."""
import itertools
import sys
from functools import cached_property
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "customers"))

from shop_case import PASSWORD, PUBLIC_URL, ShopCase, User  # noqa: E402
from program import OPERATOR, Answer, eventually, serve_cluster  # noqa: E402
from stand_in import stand_in_url  # noqa: E402
from tiers import IS_SANITIZED  # noqa: E402

__all__ = ["OPERATOR", "PASSWORD", "PUBLIC_URL", "Answer", "RouteCase", "User", "eventually"]

WIDE = "\ufdfa"  # three bytes that become 18 characters when they are folded for comparison
TITLE = WIDE * 200
REASON = WIDE * 333
PRICE_MAX = 1_000_000
WEBHOOK_SECRET = "whsec_of_the_route_tests"
SETTINGS = {"log.access": "false", "shows.per_account_max": "1000000",
            "orders.live_per_buyer_max": "1000000", "subscriptions.count_max": "1000",
            "webhooks.http": "true", "webhooks.private_addresses": "true",
            "orders.guest_places_max": "10000", "journal.erase_delay": "100ms"}
if IS_SANITIZED:  # the largest requests would get 503 for waiting too long
    SETTINGS["actors.ask_deadline"] = "1m"
NUMBERS = itertools.count(1)


def category(number):
    """A name of the greatest length: 100 bytes."""
    return f"{WIDE * 32}c{number:03}"


def largest_show(**fields):
    """All categories share the places of the last one, and name it in another letter case."""
    categories = [{"name": category(number), "price": 9999.99, "sharesWith": category(99).upper()}
                  for number in range(99)]
    categories.append({"name": category(99), "price": 9999.99, "capacity": 250_000})
    return {"title": TITLE, "venue": TITLE, "organizer": TITLE, "address": TITLE,
            "description": WIDE * 5000, "timeZone": "America/Argentina/Buenos_Aires",
            "startsAt": "2047-06-14T19:30", "doorsAt": "2047-06-14T18:00",
            "endsAt": "2047-06-15T04:00", "limitPerBuyer": 250_000, "offerMinutes": 10_080,
            "resaleCapPercent": 1000, "categories": categories, **fields}


def seat_file(seats):
    return ("section,row,seat,category\n" + "".join(
        f"{WIDE * 30}{seat // 1000},{seat // 100},{seat % 100},{category(0)}\n"
        for seat in range(seats))).encode()


def longest_address(prefix="user"):
    local = f"{prefix}{next(NUMBERS)}x".ljust(64, "x")
    return f"{local}@{'a' * 63}.{'b' * 63}.{'c' * 53}.example"


class RouteCase(ShopCase):
    is_full_size = False  # whether `most` gives the limits
    description = WIDE * 5000  # of the shows that are prepared for a case

    def setUp(self):
        super().setUp()
        self.settings |= SETTINGS

    def start_without_mail(self, settings=None):
        """Mail is printed in the background, which would be charged to the next request."""
        self.start({"mail.enabled": "false"} | (settings or {}))

    def another_shop(self):
        other = RouteCase()
        other.setUp()
        self.addCleanup(other.doCleanups)
        return other

    @cached_property
    def with_mail(self):
        """A second shop, which sends mail and pays its sellers through payout accounts."""
        other = self.another_shop()
        other.start({"payments.connect": "true"})
        other.confirm(other.seller)
        return other

    @cached_property
    def with_ticket_mail(self):
        """A shop that sends mail and has sales, which would wake the webhooks of `with_mail`."""
        other = self.another_shop()
        other.start()
        return other

    @cached_property
    def with_payouts(self):
        """A shop that holds its seller's proceeds, and pays out only on request."""
        other = self.another_shop()
        other.is_full_size = self.is_full_size
        other.start_without_mail({"payments.connect": "true", "payments.payout_every": "0s"})
        other.onboard(other.seller)
        return other

    @cached_property
    def with_few_shows(self):
        """A new show counts its seller's others. Here they are within the default limit."""
        other = self.another_shop()
        other.is_full_size = self.is_full_size
        other.start_without_mail()
        return other

    @cached_property
    def with_stripe(self):
        other = self.another_shop()
        other.program.environment["STRIPE_WEBHOOK_SECRET"] = WEBHOOK_SECRET
        other.start_without_mail({"payments.stripe_publishable_key": "pk_test_routes",
                                  "payments.connect": "true",
                                  "payments.stripe_base_url": stand_in_url()})
        return other

    @cached_property
    def clustered(self):
        other = self.another_shop()
        if not other.program.binary.with_name("libusher_raft.so").exists():
            self.skipTest("this build has no Raft library")
        settings = other.settings | {"mail.enabled": "false"}
        other.node = other.enterContext(serve_cluster([other.program] * 3, settings))[0]
        return other

    def most(self, limit):
        return limit if self.is_full_size else 2

    def get(self, path, headers=None):
        return self.node.get(path, headers).json

    def pages(self, path, headers):
        """Yields the content of each page of a list."""
        while path:
            answer = self.node.get(path, headers)
            yield answer.json
            path = "Link" in answer.headers and answer.next_path

    def reader(self, path, headers=None):
        return lambda: self.get(path, headers)

    def status_reader(self, path, headers=None):
        return lambda: self.node.call("GET", path, None, headers).status

    def user(self):
        return self.sign_up(longest_address())

    @cached_property
    def seller(self):
        return self.user()

    def onboard(self, seller):
        body = {"returnUrl": f"http://127.0.0.1:{self.node.port}/"}
        self.node.post("/api/seller/onboarding", body, seller.session)
        self.get("/api/seller/account", seller.session)

    def listing(self, seller):
        """It has been edited once, so its version 0 is stale."""
        ticket = self.offer(seller)
        self.node.call("PUT", f"/api/tickets/{ticket}", {"title": TITLE, "price": 20},
                       seller.session, 200)
        return ticket

    def draft(self, **fields):
        """It has been edited once, so its version 0 is stale."""
        body = largest_show(description=self.description) | fields
        show = self.node.post("/api/shows", body | {"title": "Draft"}, self.seller.session).json
        self.node.call("PUT", f"/api/shows/{show['id']}", {"title": TITLE}, self.seller.session,
                       200)
        return show["id"]

    def show(self, seats=0, **fields):
        show = self.draft(**fields)
        if seats:
            self.node.call("PUT", f"/api/shows/{show}/seats", seat_file(seats),
                           self.seller.session | {"Content-Type": "text/csv"}, 200)
        self.node.post(f"/api/shows/{show}/publish", {}, self.seller.session, 200)
        return show

    @cached_property
    def common_show(self):
        return self.show()

    def hold(self, buyer, quantity, show=None):
        body = {"showId": show or self.common_show,
                "items": [{"category": category(0), "quantity": quantity}]}
        return self.node.post("/api/orders", body, buyer.session).json["id"]

    def purchase(self, buyer, quantity, show=None):
        order = self.buy(buyer, showId=show or self.common_show,
                         items=[{"category": category(0), "quantity": quantity}])
        return order, eventually("the codes", lambda: self.passes(buyer, order))

    def passes(self, buyer, order):
        passes = self.get(f"/api/orders/{order}/tickets", buyer.session)
        return passes if all("code" in each for each in passes) else None

    def held_ticket(self):
        holder = self.user()
        return holder, self.purchase(holder, 1)[1][0]

    @cached_property
    def large_sale(self):
        """A buyer, a show, a paid order of the most tickets, and its passes."""
        buyer, show = self.user(), self.show()
        return buyer, show, *self.purchase(buyer, self.most(100), show)

    @cached_property
    def busy_seller(self):
        """Has more listings than fit a page, and enough events for the largest batch."""
        seller = self.user()
        for _ in range(self.most(500)):
            self.offer(seller, TITLE)
        return seller

    def audit_reader(self, target):
        def read():
            pages = self.pages("/api/admin/audit?limit=200", OPERATOR)
            return [row for page in pages for row in page if row["target"] == target]
        return read
