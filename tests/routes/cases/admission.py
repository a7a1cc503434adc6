"""Passes, resale, the door and its credentials."""
from call import Call, includes
from route_case import OPERATOR, TITLE, WIDE, longest_address

LABEL = WIDE * 60


def is_pdf(text):
    return text.startswith("%PDF") and text.rstrip().endswith("%%EOF")


def print_order(shop):
    buyer, _, order, _ = shop.large_sale
    return Call(shop, buyer.session, args=(order,), wanted=is_pdf, cpu_s=8)


def print_ticket(shop):
    buyer, _, _, passes = shop.large_sale
    return Call(shop, buyer.session, args=(passes[-1]["id"],), wanted=is_pdf, cpu_s=1)


def list_order_tickets(shop):
    buyer, _, order, _ = shop.large_sale
    return Call(shop, buyer.session, args=(order,), wanted=[{"title": TITLE, "code": bool}] * 100)


def list_wallet(shop):
    return Call(shop, shop.large_sale[0].session, args=("bought",), query="?limit=200",
                wanted=includes({"title": TITLE}))


def get_ticket_code(shop):
    buyer, _, _, passes = shop.large_sale
    return Call(shop, buyer.session, args=(passes[-1]["id"],), wanted=passes[-1])


def pass_write(shop, wanted):
    """A request by the holder of a new ticket. `wanted` makes the result from the present pass."""
    holder, held = shop.held_ticket()
    path = f"/api/tickets/{held['id']}"
    return Call(shop, holder.session, args=(held["id"],), resource=path,
                read=shop.reader(path + "/code", holder.session), wanted=wanted(held))


def replace_ticket_code(shop):
    return pass_write(shop, lambda held: {"code": lambda code: code not in (None, held["code"])})


def transfer_ticket(shop):
    shop = shop.with_ticket_mail
    to = shop.confirm(shop.user())
    call = pass_write(shop, lambda held: [{"id": held["id"], "code": bool}])
    call.body, call.other = {"email": to.email}, {"email": longest_address()}
    call.address = to.email
    call.read = shop.reader("/api/wallet/received", to.session)
    return call


def offer_resale(shop):
    call = pass_write(shop, lambda _: {"status": "on_resale"})
    call.body, call.other = {"price": 9999.99}, {"price": 1}
    call.undo = lambda: shop.node.call("DELETE", call.resource + "/resale", None, call.headers, 200)
    return call


def end_resale(shop):
    call = pass_write(shop, lambda _: {"status": "valid"})
    call.undo = lambda: shop.node.post(call.resource + "/resale", {"price": 20}, call.headers, 200)
    call.undo()
    return call


def cap_resale(shop):
    ticket, session = shop.listing(shop.seller), shop.seller.session
    path = f"/api/tickets/{ticket}"
    return Call(shop, session, 204, (ticket,), body={"price": 999_999.99}, other={"price": None},
                resource=path, read=shop.reader(path), wanted={"resaleCap": 999_999.99},
                undo=lambda: shop.node.call("PUT", path + "/resale-cap", {"price": 0}, session))


def check_in(shop):
    (holder, held), session = shop.held_ticket(), shop.seller.session
    body = {"code": held["code"], "showId": shop.common_show, "ageMs": 2**53, "device": LABEL,
            "late": True}
    return Call(shop, session, 201, body=body, other={"device": "Another"},
                read=shop.reader(f"/api/tickets/{held['id']}/code", holder.session),
                wanted={"status": "admitted"}, undo=lambda: shop.node.call(
                    "DELETE", f"/api/check-ins/{held['id']}", None, session, 204))


def undo_check_in(shop):
    scan = check_in(shop)

    def admit():
        return shop.node.post("/api/check-ins", scan.body, scan.headers).json["id"]

    ticket = admit()
    return Call(shop, scan.headers, 204, (ticket,), resource=f"/api/tickets/{ticket}",
                read=scan.read, wanted={"status": "valid"}, undo=admit)


def list_door_tickets(shop):
    return Call(shop, shop.seller.session, args=(shop.large_sale[1],), wanted=[...] * 100)


def look_up_tickets(shop):
    buyer, _, _, passes = shop.large_sale
    return Call(shop, shop.seller.session, body={"email": buyer.email},
                wanted=[{"show": {"title": TITLE}}] * len(passes))


def list_staff_links(shop):
    session = shop.user().session
    for _ in range(100):
        shop.node.post("/api/staff-links", {"label": LABEL}, session)
    return Call(shop, session, wanted=[{"label": LABEL}] * 100)


def create_staff_link(shop):
    seller = shop.user()
    body = {"label": LABEL, "showId": shop.publish(seller)}
    return Call(shop, seller.session, 201, body=body, other={"label": "Another"},
                read=shop.reader("/api/staff-links", seller.session), wanted=[body])


def revoke_staff_link(shop):
    session = shop.user().session
    link = shop.node.post("/api/staff-links", {"label": LABEL}, session).json["id"]
    return Call(shop, session, 204, (link,), read=shop.reader("/api/staff-links", session),
                wanted=[])


def list_ticket_keys(shop):
    return Call(shop, {}, wanted={"keys": includes({"crv": "Ed25519"})})


def rotate_ticket_key(shop):
    shop = shop.with_mail  # it has sold no ticket whose key could be revoked
    read = shop.reader("/api/ticket-keys")
    return Call(shop, OPERATOR, 201, read=read, wanted={"keys": [...] * (len(read()["keys"]) + 1)})


def revoke_ticket_key(shop):
    shop = shop.with_mail
    keys = shop.node.post("/api/admin/ticket-keys", {}, OPERATOR).json["keys"]
    return Call(shop, OPERATOR, args=(keys[0]["kid"],), read=shop.reader("/api/ticket-keys"),
                wanted={"keys": keys[1:]})
