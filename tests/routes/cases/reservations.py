"""Orders that are paid later, answers, extras and a venue's books."""
from call import Call, has, includes
from cases.office import DETAILS, cash_sale, erasing_shop, sale_form, sale_write
from route_case import WIDE, category

BANK = {"holder": WIDE * 70, "iban": "LC55HEMM000100010012001200023015", "bic": "COBADEFFXXX"}
QUESTIONS = [{"id": f"{number}".ljust(40, "q"), "text": WIDE * 200, "perTicket": True}
             for number in range(10)]
EXTRA = WIDE * 33


def reservation(shop, show=None):
    body = sale_form(shop, show or shop.common_show) | {"payment": "later"}
    return shop.node.post("/api/box-office/sales", body, shop.seller.session).json["orderId"]


def list_reservations(shop):
    return Call(shop, shop.seller.session, query="?limit=200",
                wanted=includes({"orderId": reservation(shop)}))


def record_receipt(shop):
    return sale_write(shop, reservation(shop), {"orderStatus": "complete"},
                      body={"payment": "transfer"}, other={"payment": "cash"})


def record_payback(shop):
    order = reservation(shop)
    shop.node.post(f"/api/orders/{order}/receipts", {"payment": "cash", "amount": 1},
                   shop.seller.session, 200)
    return sale_write(shop, order, {"owed": 0})


def move_deadline(shop):
    return sale_write(shop, reservation(shop), {"holdUntil": "2047-01-01T15:00:00.000Z"},
                      body={"payBy": "2047-01-01T12:00"}, other={"payBy": "2047-01-02"})


def set_answers(shop):
    shop = erasing_shop(shop)
    order = cash_sale(shop, shop.show(questions=QUESTIONS))
    tickets = [{each["id"]: WIDE * 10 for each in QUESTIONS}] * shop.most(100)
    return sale_write(shop, order, {"answers": [...] * 10 * shop.most(100)},
                      body={"ticketAnswers": tickets}, other={"ticketAnswers": []})


def export_show_extras(shop):
    show = shop.show(categories=[{"name": category(0), "price": 1, "capacity": 1}],
                     extras=[{"name": EXTRA, "price": 1}])
    body = {"showId": show, "items": [{"quantity": 1}], "payment": "cash",
            "extras": [{"name": EXTRA, "quantity": shop.most(149)}]}
    shop.node.post("/api/box-office/sales", body, shop.seller.session)
    return Call(shop, shop.seller.session, args=(show,), wanted=has(EXTRA))


def bank_call(shop, stored, **fields):
    session, path = shop.user().session, "/api/seller/bank-account"
    shop.node.call("PUT", "/api/seller/invoice-details", DETAILS, session, 200)
    shop.node.call("PUT", path, stored, session, 200)
    call = Call(shop, session, **fields)
    return call, shop.reader(path, session), path


def get_bank_account(shop):
    return bank_call(shop, BANK, wanted=BANK)[0]


def set_bank_account(shop):
    call, read, path = bank_call(shop, BANK | {"holder": "Former"}, body=BANK, wanted=BANK,
                                 other={"holder": "Another"})
    call.read, call.resource = read, path
    return call


def remove_bank_account(shop):
    call, read, path = bank_call(shop, BANK, wanted={"iban": ""})
    call.read, call.resource = read, path
    return call


def get_books(shop):
    cash_sale(shop)
    return Call(shop, shop.seller.session, query="?timeZone=America/Argentina/Buenos_Aires",
                wanted={"live": [], "test": includes({"boxOffice": bool})})
