"""The stadium that the benchmarks sell."""
from .client import Client
from .processes import wait_for

CATEGORY, PRICE = "Stands", 50
ROW_SEATS, SECTION_ROWS = 40, 25


def draft_show(seller: Client, **details: object) -> str:
    show: str = seller.ask("POST", "/api/shows", {
        "title": "Stadium concert", "venue": "Stadium", "startsAt": "2035-06-14T19:30",
        "timeZone": "Europe/Berlin", "categories": [{"name": CATEGORY, "price": PRICE}],
        **details})["id"]
    return show


def open_sale(seller: Client, show: str, seats: int) -> None:
    seller.ask("PUT", f"/api/shows/{show}/seats", "section,row,seat,category\n" + "".join(
        f"{1 + n // (ROW_SEATS * SECTION_ROWS)},{1 + n // ROW_SEATS % SECTION_ROWS},"
        f"{1 + n % ROW_SEATS},{CATEGORY}\n" for n in range(seats)))
    seller.ask("POST", f"/api/shows/{show}/publish")
    wait_for("the sale", lambda: seller.ask("GET", f"/api/shows/{show}")["available"] == seats)


def publish_show(seller: Client, seats: int, **details: object) -> str:
    show = draft_show(seller, **details)
    open_sale(seller, show, seats)
    return show
