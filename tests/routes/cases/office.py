"""Codes, the box office, invoices and the audience."""
import datetime
import functools

from call import Call, has, includes
from route_case import NUMBERS, OPERATOR, TITLE, WIDE, category, eventually, longest_address

TODAY = datetime.datetime.now(datetime.UTC).date()
PERIOD = f"?from={TODAY - datetime.timedelta(364)}&to={TODAY + datetime.timedelta(1)}"
PARTY = {"name": TITLE, "address": WIDE * 300, "taxId": WIDE * 50}
DETAILS = PARTY | {"prefix": "P" * 16, "note": WIDE * 500, "timeZone": "UTC"}
MESSAGE = {"subject": WIDE * 150, "text": WIDE * 2000}


def code_form(shop):
    return {"code": f"{next(NUMBERS)}".ljust(40, WIDE), "showId": shop.common_show,
            "percentOff": 50, "maxUses": 1_000_000_000, "maxTickets": 100, "presale": True,
            "categories": [category(number) for number in range(100)],
            "validFrom": "2020-01-01T00:00", "validUntil": "2047-01-01T00:00", "timeZone": "UTC"}


def code(shop):
    return shop.node.post("/api/codes", code_form(shop), shop.seller.session).json


def create_code(shop):
    body = code_form(shop)
    return Call(shop, shop.seller.session, 201, body=body, other={"percentOff": 1},
                wanted={"code": body["code"], "categories": body["categories"]})


def list_codes(shop):
    return Call(shop, shop.seller.session, query="?limit=200",
                wanted=includes({"id": code(shop)["id"]}))


def get_code(shop):
    return Call(shop, shop.seller.session, args=(code(shop)["id"],), wanted={"used": 0})


def edit_code(shop):
    made, session = code(shop), shop.seller.session
    path = f"/api/codes/{made['id']}"
    return Call(shop, session, args=(made["id"],), other={"percentOff": 1}, resource=path,
                body=code_form(shop) | {"code": made["code"], "percentOff": 60},
                read=shop.reader(path, session), wanted={"percentOff": 60},
                undo=lambda: shop.node.call("PUT", path, {"percentOff": 5}, session, 200))


def try_code(shop):
    return Call(shop, {}, args=(shop.common_show,), body={"code": code(shop)["code"]},
                wanted={"categories": [{"codePrice": 4999.99}] * 100})


def sale_form(shop, show):
    items = [{"category": category(number), "quantity": 1} for number in range(shop.most(100))]
    return PARTY | {"showId": show, "items": items, "payment": "cash", "email": longest_address()}


def cash_sale(shop, show=None):
    body = sale_form(shop, show or shop.common_show)
    return shop.node.post("/api/box-office/sales", body, shop.seller.session).json["orderId"]


def sell_at_box_office(shop):
    show = shop.show()
    body = sale_form(shop, show)
    return Call(shop, shop.seller.session, 201, body=body, other={"payment": "terminal"},
                read=shop.reader(f"/api/shows/{show}"), address=body["email"],
                wanted={"available": 250_000 - shop.most(100)})


def get_cash_report(shop):
    cash_sale(shop)
    return Call(shop, shop.seller.session, query=PERIOD,
                wanted={"test": includes({"payment": "cash"})})


def list_owed_at_box_office(shop):
    show, session = shop.show(), shop.seller.session
    order = cash_sale(shop, show)
    shop.node.post(f"/api/shows/{show}/cancel", {}, session, 200)
    owed = includes({"orderId": order})
    eventually("the debt", lambda: owed(shop.get("/api/box-office/owed?limit=200", session)))
    return Call(shop, session, query="?limit=200", wanted=owed)


def sale_write(shop, order, wanted, **fields):
    session = shop.seller.session
    return Call(shop, session, args=(order,), wanted=wanted,
                read=shop.reader(f"/api/orders/{order}/payment", session), **fields)


def move_buyer(shop):
    count, session = shop.most(100), shop.seller.session
    show = shop.show(2 * count, categories=[{"name": category(0), "price": 20}])
    first = int(shop.get(f"/api/shows/{show}/plan")["firstTicketId"], 16)
    seats = [f"{first + place:024x}" for place in range(2 * count)]
    order = shop.node.post("/api/box-office/sales", {"ticketIds": seats[:count], "payment": "cash"},
                           session).json["orderId"]
    moves = [{"from": old, "to": new} for old, new in zip(seats, seats[count:])]
    back = [{"from": each["to"], "to": each["from"]} for each in moves]
    return sale_write(
        shop, order, {"items": [{"ticketId": seat} for seat in seats[count:]]},
        body={"moves": moves}, other={"moves": back},
        undo=lambda: shop.node.post(f"/api/orders/{order}/move", {"moves": back}, session, 200))


@functools.cache
def erasing_shop(shop):
    """An erasure compacts the store in the background, which would be charged to later requests."""
    other = shop.another_shop()
    other.is_full_size = shop.is_full_size
    other.start_without_mail()
    return other


def set_order_contact(shop):
    shop = erasing_shop(shop)
    body = PARTY | {"email": longest_address()}
    return sale_write(shop, cash_sale(shop), {"contact": body}, body=body,
                      other={"name": "Another"}, address=body["email"])


def erase_order_contact(shop):
    shop = erasing_shop(shop)
    return sale_write(shop, cash_sale(shop), {"contact": None})


def set_invoice_details(shop):
    session, path = shop.user().session, "/api/seller/invoice-details"
    shop.node.call("PUT", path, DETAILS | {"prefix": ""}, session, 200)
    return Call(shop, session, body=DETAILS, other={"name": "Another"}, resource=path,
                read=shop.reader(path, session), wanted=DETAILS)


@functools.cache
def invoice(shop):
    session = shop.seller.session
    shop.node.call("PUT", "/api/seller/invoice-details", DETAILS, session, 200)
    order = cash_sale(shop, shop.show(taxRate=99.999, bookingFee=99.99))
    return eventually("the invoice", lambda: shop.get(f"/api/orders/{order}/payment",
                                                      session).get("invoices"))[0]


def get_invoice_details(shop):
    invoice(shop)
    return Call(shop, shop.seller.session, wanted=DETAILS)


def list_invoices(shop):
    return Call(shop, shop.seller.session, query=PERIOD, wanted=[invoice(shop)])


def export_invoices(shop):
    return Call(shop, shop.seller.session, query=PERIOD, wanted=has(invoice(shop)["number"]))


def get_tax_report(shop):
    return Call(shop, shop.seller.session, query=PERIOD,
                wanted={"test": [{"tax": invoice(shop)["tax"]}]})


def print_invoice(shop):
    return Call(shop, shop.seller.session, args=(invoice(shop)["orderId"], "1"), cpu_s=3,
                wanted=has("%PDF"))


def search_orders(shop):
    order = cash_sale(shop)
    return Call(shop, shop.seller.session, body={"text": TITLE, "showId": shop.common_show},
                wanted=includes({"orderId": order}))


def list_seller_orders(shop):
    order = cash_sale(shop)
    return Call(shop, shop.seller.session, query=f"{PERIOD}&channel=box_office&limit=200",
                wanted=includes({"orderId": order}))


def list_all_orders(shop):
    order = cash_sale(shop)
    return Call(shop, OPERATOR, query=f"{PERIOD}&standing=paid&limit=200",
                wanted=includes({"orderId": order}))


def get_order_people(shop):
    return Call(shop, shop.seller.session, args=(shop.large_sale[2],),
                wanted={"holders": [...] * 100})


def list_door_names(shop):
    order = cash_sale(shop)
    return Call(shop, shop.seller.session, args=(shop.common_show,),
                wanted=includes({"orderId": order, "name": TITLE}))


def list_seller_dates(shop):
    assert shop.common_show
    return Call(shop, shop.seller.session, query="?limit=200", cpu_s=3,
                wanted=includes({"show": {"title": TITLE}}))


def list_daily_sales(shop):
    assert shop.large_sale
    return Call(shop, shop.seller.session, query="?timeZone=America/Argentina/Buenos_Aires",
                wanted=[...] * 30)


def message_call(shop, **fields):
    other = shop.with_mail
    other.onboard(other.seller)
    return Call(other, other.seller.session, args=(other.show(),), **fields)


def send_message(shop):
    call = message_call(shop, status=201, body=MESSAGE, other={"subject": "Another"},
                        wanted={"messages": [MESSAGE]})
    call.read = call.shop.reader(f"/api/shows/{call.args[0]}/messages", call.headers)
    return call


def list_messages(shop):
    call = message_call(shop, wanted={"messages": [MESSAGE] * 3, "left": 0})
    for _ in range(3):
        call.shop.node.post(f"/api/shows/{call.args[0]}/messages", MESSAGE, call.headers)
    return call


def preview_message(shop):
    return message_call(shop, body=MESSAGE, wanted={"text": has(MESSAGE["text"])})
