"""Fills a new shop with shows and a season. Reads the output of `usher serve` and passes it on."""
import datetime
import email
import email.policy
import json
import os
import random
import re
import secrets
import signal
import subprocess
import sys
import time
import urllib.error
import urllib.request
from operator import itemgetter
from pathlib import Path
from typing import Any

from demo_posters import logo, poster

SELLER, BUYER, AUDIENCE = "seller@example.com", "buyer@example.com", "audience@example.com"
PASSWORD = "demo-password"
MAIL = Path("data-mail")
ANNOUNCEMENT = "Usher serves "
LAST_STARTUP_LINE = "Try: "
THEATRE = {"venue": "Riverside Theatre", "timeZone": "Europe/London",
           "exchangeHoursBefore": 24, "returnHoursBefore": 48, "returnFee": 2,
           "categories": [{"name": "Front", "price": 58}, {"name": "Stalls", "price": 42},
                          {"name": "Student", "price": 20, "sharesWith": "Stalls"},
                          {"name": "Balcony", "price": 28}]}


class Caller:
    def __init__(self, address: str, token: str = "") -> None:
        self.address = address
        self.opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor())
        if token:
            self.opener.addheaders.append(("Authorization", f"Bearer {token}"))

    def call(self, method: str, path: str, body: Any = None) -> Any:
        """A string is sent as CSV, bytes as a picture, and anything else as JSON."""
        data, kind = body, "image/png"
        if isinstance(body, str):
            data, kind = body.encode(), "text/csv"
        elif not isinstance(body, bytes):
            data, kind = None if body is None else json.dumps(body).encode(), "application/json"
        request = urllib.request.Request(f"{self.address}/api{path}", data, {"Content-Type": kind},
                                         method=method)
        with self.opener.open(request, timeout=60) as response:
            return json.load(response)


class User(Caller):
    def __init__(self, address: str, mailbox: str) -> None:
        super().__init__(address)
        credentials = {"email": mailbox, "password": PASSWORD}
        earlier = set(MAIL.glob("*.eml"))
        try:
            self.call("POST", "/users/signup", credentials)
        except urllib.error.HTTPError:
            self.call("POST", "/users/signin", credentials)
        else:
            self.confirm(mailbox, earlier)

    def confirm(self, mailbox: str, earlier: set[Path]) -> None:
        """Follows the sign-up's link. Gives up if the mail goes elsewhere."""
        for _ in range(30):
            for file in set(MAIL.glob("*.eml")) - earlier:
                mail = email.message_from_bytes(file.read_bytes(), policy=email.policy.default)
                text = b"".join(part.get_payload(decode=True) or b"" for part in mail.walk())
                link = re.search(rb"/auth/confirm#token=(\w+)", text)
                if link and mail["To"] == mailbox:
                    self.call("POST", "/users/confirmation/complete", {"token": link[1].decode()})
                    return
            time.sleep(0.1)


def theatre() -> str:
    """Curved rows with a centre aisle."""
    lines = ["section,row,seat,category,x,y"]
    for number, row in enumerate("ABCDEFGHJKLMNP"):
        half = 8 + number // 2
        section, gap = ("Stalls", 0) if number < 10 else ("Balcony", 5)
        category = "Front" if number < 4 else section
        for seat, x in enumerate([*range(-half, 0), *range(1, half + 1)], 1):
            y = 1.2 * number + gap - x * x / 80
            lines.append(f"{section},{row},{seat},{category},{x},{y:.2f}")
    return "\n".join(lines)


def arena() -> str:
    return "section,row,seat,category\n" + "\n".join(
        f"Block {block},{row},{seat},{'Lower' if block <= 8 else 'Upper'} tier"
        for block in range(1, 17) for row in range(1, 21) for seat in range(1, 32))


def evening_in(days: int) -> str:
    return f"{datetime.date.today() + datetime.timedelta(days)}T19:30"


def programme() -> list[tuple[dict[str, Any], str, str]]:
    """Each has its details, its seats and the motif of its poster."""
    return [
        ({"title": "A Midsummer Night's Dream", **THEATRE,
          "description": "Four lovers lose their way in a wood, and **nobody wakes up as they "
                         "fell asleep**.\n\n- A comedy in five acts, with one interval\n"
                         "- For everyone from ten years up",
          "dates": [evening_in(days) for days in range(14, 20)]}, theatre(), "forest"),
        ({"title": "The Tempest", **THEATRE, "startsAt": evening_in(70)}, theatre(), "waves"),
        ({"title": "The Cherry Orchard", **THEATRE, "startsAt": evening_in(98)},
         theatre(), "blossom"),
        ({"title": "Night at the Planetarium", "venue": "City Observatory",
          "startsAt": evening_in(21), "timeZone": "America/New_York",
          "categories": [{"name": "Adult", "price": 18, "capacity": 120},
                         {"name": "Child", "price": 9, "sharesWith": "Adult"}]}, "", "planets"),
        ({"title": "Open Rehearsal", "venue": "Music School", "limitPerBuyer": 4,
          "startsAt": evening_in(30), "timeZone": "Asia/Kolkata",
          "categories": [{"name": "Entry", "price": 0, "capacity": 4}]}, "", "keys"),
        ({"title": "The Arena Tour", "venue": "North Arena", "limitPerBuyer": 6,
          "startsAt": evening_in(60), "timeZone": "Europe/Berlin", "waitingRoom": True,
          "categories": [{"name": "Lower tier", "price": 89}, {"name": "Upper tier", "price": 59},
                         {"name": "Standing", "price": 69, "capacity": 5000}]}, arena(), "beams"),
    ]


def sell_some_seats(audience: User, show: str) -> None:
    seats = audience.call("GET", f"/shows/{show}/seats")
    for number, first in enumerate(random.Random(1).sample(range(0, len(seats) - 3, 3), 16)):
        tickets = [seat["id"] for seat in seats[first:first + 3]]
        order = audience.call("POST", "/orders", {"ticketIds": tickets})
        audience.call("POST", "/payments", {"orderId": order["id"], "token": "tok_visa"})
        if number < 3:
            audience.call("GET", f"/orders/{order['id']}/tickets")  # waits until they are issued
            audience.call("POST", f"/tickets/{tickets[0]}/resale", {"price": 20 + 2 * number})


def offer_season(seller: User) -> None:
    """It has the first date of each play in the theatre."""
    shows = sorted(seller.call("GET", "/shows/mine"), key=itemgetter("startsAt"))
    first_dates = {show["title"]: show["id"] for show in reversed(shows)
                   if show["venue"] == THEATRE["venue"] and show["status"] == "on_sale"}
    prices = {"Front": 140, "Stalls": 100, "Student": 48, "Balcony": 68}
    seller.call("PUT", f"/seasons/{secrets.token_hex(12)}", {
        "name": "Three Classics", "showIds": list(first_dates.values()),
        "description": "Your own seat for three plays at the Riverside Theatre.",
        "prices": [{"category": name, "price": price} for name, price in prices.items()]})


def give_identity(operator: Caller) -> None:
    if "colour" in operator.call("GET", "/shop"):
        return  # what the operator has set stays
    operator.call("PUT", "/admin/shop",
                  {"name": "Town Theatre", "colour": "#0b5d52", "email": "tickets@example.com"})
    operator.call("PUT", "/admin/shop/logo", logo())
    for page in ("imprint", "terms", "privacy"):
        text = ("This shop is a **demo**. Its shows do not take place.\n\n"
                f"The operator writes the {page} page in the control room, under Identity.")
        operator.call("PUT", f"/admin/shop/pages/{page}", {"text": text})


def fill(address: str) -> None:
    if token := os.environ.get("USHER_OPERATOR_TOKEN"):
        give_identity(Caller(address, token))
    seller = User(address, SELLER)
    User(address, BUYER)
    selling = {show["title"] for show in seller.call("GET", "/shows/mine")
               if show["status"] == "on_sale"}
    config = seller.call("GET", "/config")
    for details, seats, motif in programme():
        if details["title"] in selling:
            continue
        kind = "/productions" if "dates" in details else "/shows"
        made = seller.call("POST", kind, details)
        path, show = f"{kind}/{made['id']}", made.get("dates", [made])[0]["id"]
        if seats:
            seller.call("PUT", f"{path}/seats", seats)
        seller.call("PUT", f"{path}/picture", poster(motif, details["title"]))
        seller.call("POST", f"{path}/publish")
        if "dates" in details and config["gateway"] == "sandbox":
            sell_some_seats(User(address, AUDIENCE), show)
    if not config.get("connect") and not seller.call("GET", "/seasons"):
        offer_season(seller)
        seller.call("PUT", "/seller/gift-cards", {"onSale": True})


def open_demo(address: str) -> str:
    try:
        fill(address)
    except (OSError, subprocess.CalledProcessError) as error:
        detail = error.read().decode() if isinstance(error, urllib.error.HTTPError) else ""
        return f"The demo shows could not be created: {error} {detail}"
    return (f"\nThe demo is ready: {address}/shows\n"
            f"Buy as a guest, or sign in as {BUYER} or {SELLER} with the password {PASSWORD}")


def main() -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # this ends when the server does
    address = ""
    for line in sys.stdin:
        print(line, end="", flush=True)
        if line.startswith(ANNOUNCEMENT):
            address = line.removeprefix(ANNOUNCEMENT).strip()
        elif line.startswith(LAST_STARTUP_LINE):
            print(open_demo(address), flush=True)


if __name__ == "__main__":
    main()
