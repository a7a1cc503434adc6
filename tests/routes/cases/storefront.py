"""Guests, gifts, support, changes of address and the shop's identity."""
from call import Call, includes
from cases.office import PARTY, cash_sale
from cases.pictures import UPLOAD_BYTES_MAX
from png import png
from route_case import OPERATOR, PASSWORD, REASON, TITLE, WIDE, category, longest_address
from shop_case import User

LEGAL_WIDE_MAX = 65_535 // len(WIDE.encode())


def bearer(answer):
    return {"Authorization": f"Bearer {answer['token']}"}


def guest_form(shop, show):
    items = [{"category": category(number), "quantity": 1} for number in range(shop.most(100))]
    return PARTY | {"showId": show, "items": items, "email": longest_address()}


def visitor(shop):
    return bearer(shop.node.post("/api/guests", {}).json)


def guest_purchase(shop):
    order = shop.node.post("/api/guests/orders", guest_form(shop, shop.common_show),
                           visitor(shop)).json
    shop.node.post("/api/payments", {"orderId": order["orderId"], "token": "tok_visa"},
                   bearer(order))
    return order


def create_visitor(shop):
    return Call(shop, {}, 201, wanted={"token": bool})


def create_guest_order(shop):
    show = shop.show()
    body = guest_form(shop, show)
    return Call(shop, visitor(shop), 201, body=body, other={"name": "Another"},
                read=shop.reader(f"/api/shows/{show}"), address=body["email"],
                wanted={"available": 250_000 - shop.most(100)})


def claim_order(shop):
    order, session = guest_purchase(shop), shop.user().session
    return Call(shop, session, args=(order["orderId"],), body={"token": order["token"]},
                read=shop.status_reader(f"/api/orders/{order['orderId']}", session), wanted=200)


def correct_address(shop):
    shop = shop.with_ticket_mail
    order, email = guest_purchase(shop)["orderId"], longest_address()
    return Call(shop, OPERATOR, args=(order,), body={"email": email, "reason": REASON}, cpu_s=3,
                read=shop.reader(f"/api/orders/{order}/payment", OPERATOR), address=email,
                wanted={"contact": {"email": email}})


def list_order_mail(shop):
    shop = shop.with_ticket_mail
    order, _ = shop.purchase(shop.user(), 1)
    return Call(shop, OPERATOR, args=(order,), wanted={"mail": [{"kind": "confirmation"}]}, cpu_s=3)


def resend_tickets(shop):
    shop = shop.with_ticket_mail
    order, _ = shop.purchase(shop.user(), 1)
    return Call(shop, OPERATOR, 202, args=(order,), body={"reason": REASON}, wanted=2, cpu_s=3,
                read=lambda: len(shop.get(f"/api/orders/{order}/mail", OPERATOR)["mail"]))


def search_all_orders(shop):
    return Call(shop, OPERATOR, body={"text": TITLE, "showId": shop.common_show, "reason": REASON},
                wanted=includes({"orderId": cash_sale(shop)}))


def relist_tickets(shop):
    order, passes = shop.purchase(shop.user(), shop.most(100))
    session = shop.seller.session
    shop.node.post(f"/api/orders/{order}/void", {"reason": REASON}, session, 200)
    return Call(shop, session, args=(order,), body={"ticketIds": [each["id"] for each in passes]},
                read=shop.reader(f"/api/orders/{order}/payment", session),
                wanted={"items": [{"status": "relisted"}] * len(passes)})


def create_gift(shop):
    giver = shop.user()
    order, passes = shop.purchase(giver, shop.most(100))
    return Call(shop, giver.session, 201, body={"ticketIds": [each["id"] for each in passes]},
                read=shop.reader(f"/api/orders/{order}/tickets", giver.session),
                wanted=[{"offeredAsGift": True}] * len(passes))


def offered(shop):
    call = create_gift(shop)
    return call, shop.node.post("/api/gifts", call.body, call.headers).json


def preview_gift(shop):
    return Call(shop, {}, body=offered(shop)[1], wanted=[{"id": bool}] * shop.most(100))


def accept_gift(shop):
    call, gift = offered(shop)
    return Call(shop, shop.user().session, 204, body=gift, read=call.read,
                wanted=[{"status": "transferred"}] * shop.most(100))


def withdraw_gift(shop):
    call, _ = offered(shop)
    ticket = call.body["ticketIds"][0]
    return Call(shop, call.headers, args=(ticket,), resource=f"/api/tickets/{ticket}",
                read=shop.reader(f"/api/tickets/{ticket}/code", call.headers),
                wanted=lambda held: "offeredAsGift" not in held,
                undo=lambda: shop.node.post("/api/gifts", call.body, call.headers))


def request_address_change(shop):
    shop = shop.with_mail
    user, email = shop.user(), longest_address()
    return Call(shop, user.session, 202, body={"email": email, "password": PASSWORD}, address=email,
                read=lambda: len(shop.mails(user, "Your e-mail address")), wanted=1)


def change_address(shop):
    call = request_address_change(shop)
    call.shop.node.post("/api/users/address", call.body, call.headers, 202)
    token = call.shop.token(User(call.address, "", {}), "Confirm your new")
    return Call(call.shop, {}, body={"token": token, "password": PASSWORD}, address=call.address,
                wanted={"email": call.address})


def set_language(shop):
    session = shop.user().session
    return Call(shop, session, 204, body={"language": "de-CH"},
                read=shop.reader("/api/users/me", session), wanted={"language": "de-CH"})


def identity_write(shop, path, before, **fields):
    def reset():
        return shop.node.call("PUT", f"/api/admin/shop{path}", before, OPERATOR, 200).json

    versions = reset()["versions"]
    fields.setdefault("wanted", {"versions": lambda now: now != versions})
    return Call(shop, OPERATOR, read=shop.reader("/api/shop"), undo=reset, **fields)


def set_shop(shop):
    body = {"name": WIDE * 60, "phone": WIDE * 60, "colour": "#ffffff", "email": longest_address()}
    return identity_write(shop, "", {"name": "Before"}, body=body, wanted=body)


def set_legal_page(shop):
    return identity_write(shop, "/pages/terms", {"text": "Before"}, args=("terms",),
                          body={"text": WIDE * shop.most(LEGAL_WIDE_MAX)})


def set_logo(shop):
    return identity_write(shop, "/logo", png(), cpu_s=1,
                          body=png(grey=200).ljust(shop.most(UPLOAD_BYTES_MAX), b"\0"))


def remove_logo(shop):
    return identity_write(shop, "/logo", png())


def get_shop(shop):
    return Call(shop, {}, wanted={"guestCheckout": True})


def get_logo(shop):
    remove_logo(shop)
    return Call(shop, {}, wanted=lambda text: text.startswith("\x89PNG"))


def get_legal_page(shop):
    body = {"text": WIDE * LEGAL_WIDE_MAX}
    shop.node.call("PUT", "/api/admin/shop/pages/imprint", body, OPERATOR, 200)
    return Call(shop, {}, args=("imprint",), wanted=body)
