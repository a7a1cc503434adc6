"""Standalone tickets."""
from urllib.parse import quote

from call import Call, includes
from route_case import PRICE_MAX, TITLE, WIDE


def list_tickets(shop):
    assert shop.busy_seller
    return Call(shop, {}, query=f"?limit=200&sort=-price&q={quote(WIDE * 100)}",
                wanted=[{"title": TITLE}] * 200, cpu_s=1.5)  # it loads the index


def list_my_tickets(shop):
    return Call(shop, shop.busy_seller.session, wanted=[{"title": TITLE}] * 500)


def create_ticket(shop):
    seller, body = shop.user(), {"title": TITLE, "price": PRICE_MAX}
    return Call(shop, seller.session, 201, body=body, other={"price": 1},
                read=shop.reader("/api/tickets/mine", seller.session), wanted=[body])


def get_ticket(shop):
    return Call(shop, {}, args=(shop.listing(shop.seller),), wanted={"title": TITLE})


def update_ticket(shop):
    ticket, body = shop.listing(shop.seller), {"title": TITLE, "price": PRICE_MAX}
    path, session = f"/api/tickets/{ticket}", shop.seller.session
    return Call(shop, session, args=(ticket,), body=body, other={"price": 1}, resource=path,
                other_args=(shop.offer(shop.seller),),
                read=shop.reader(path), wanted=body | {"version": 2},
                undo=lambda: shop.node.call("PUT", path, body | {"price": 5}, session, 200))


def withdraw_ticket(shop):
    ticket = shop.listing(shop.seller)
    path = f"/api/tickets/{ticket}"
    return Call(shop, shop.seller.session, 204, (ticket,), resource=path,
                read=shop.status_reader(path), wanted=404)


def get_ticket_history(shop):
    return Call(shop, {}, args=(shop.listing(shop.seller),), query="?limit=200",
                wanted=includes({"event": "edited", "ticket": {"title": TITLE}}))
