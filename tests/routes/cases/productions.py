"""Productions, copies of shows, and held and marked seats."""
import datetime
import functools

from call import Call, includes, matches
from route_case import TITLE, category, eventually, largest_show, seat_file
from tiers import IS_LONG

FORM = {name: value for name, value in largest_show().items() if not name.endswith("At")}
SEATED = {"categories": [{"name": category(0), "price": 20}]}
DATES = 366 if IS_LONG else 12
DATES_CPU_S = DATES / 12


def starts(count, first=0):
    return [f"{datetime.date(2047, 1, 1) + datetime.timedelta(first + day)}T19:30"
            for day in range(count)]


def production(shop, seats=0, dates=DATES):
    form = FORM | {"dates": starts(shop.most(dates)), "description": shop.description}
    form |= SEATED if seats else {}
    made = shop.node.post("/api/productions", form, shop.seller.session).json["id"]
    if seats:
        shop.node.call("PUT", f"/api/productions/{made}/seats", seat_file(seats),
                       shop.seller.session | {"Content-Type": "text/csv"}, 200)
    return made


@functools.cache
def common_production(shop):
    return production(shop, 2000)


def write(shop, made, wanted, **fields):
    path, session = f"/api/productions/{made}", shop.seller.session
    return Call(shop, session, args=(made,), read=shop.reader(path, session), wanted=wanted,
                cpu_s=DATES_CPU_S, **fields)


def all_dates(**wanted):
    return {"dates": lambda dates: dates and all(
        not date["pending"] and wanted.items() <= date.items() for date in dates)}


def create_production(shop):
    session, count = shop.user().session, shop.most(DATES)
    return Call(shop, session, 201, body=FORM | {"dates": starts(count)},
                other={"title": "Another"},
                read=shop.reader("/api/productions/mine", session), cpu_s=DATES_CPU_S,
                wanted=[{"title": TITLE, "dateCount": count}])


def list_my_productions(shop):
    return Call(shop, shop.seller.session, query="?limit=200",
                wanted=includes({"id": production(shop, dates=1)}))


def get_production(shop):
    return Call(shop, shop.seller.session, args=(common_production(shop),),
                wanted={"dates": [...] * shop.most(DATES)})


def edit_production(shop):
    made = production(shop)
    body = {"categories": [{"name": category(0), "price": 20, "capacity": 10}]}
    return write(shop, made, all_dates(lowestPrice=20), body=body, other={"title": "Another"},
                 resource=f"/api/productions/{made}")


def add_dates(shop):
    count = shop.most(DATES - 2)
    made = shop.node.post("/api/productions", FORM | {"dates": starts(1)}, shop.seller.session)
    return write(shop, made.json["id"], {"dates": [...] * (count + 1)},
                 body={"dates": starts(count, 1)}, other={"dates": starts(1, 400)})


def mover(shop, made, action):
    return lambda: shop.node.post(f"/api/productions/{made}/{action}", {}, shop.seller.session, 200)


def publish_production(shop):
    made = production(shop)
    return write(shop, made, all_dates(status="on_sale"), undo=mover(shop, made, "stop"))


def stop_production(shop):
    made = production(shop)
    mover(shop, made, "publish")()
    # A date that is stopped before it was published stays a draft.
    read = shop.reader(f"/api/productions/{made}", shop.seller.session)
    eventually("all dates on sale", lambda: matches(read(), all_dates(status="on_sale")))
    return write(shop, made, all_dates(status="stopped"), undo=mover(shop, made, "publish"))


def cancel_production(shop):
    return write(shop, production(shop), all_dates(status="cancelled"))


def import_production_seats(shop):
    seats = shop.most(10_000)
    call = write(shop, production(shop, 1), all_dates() | {"seats": seats}, body=seat_file(seats))
    call.headers = call.headers | {"Content-Type": "text/csv"}
    return call


def get_production_plan(shop):
    return Call(shop, shop.seller.session, args=(common_production(shop),),
                wanted={"rows": [...] * 20})


def copy_show(shop):
    shop = shop.with_few_shows
    source = shop.show(shop.most(10_000), **SEATED)
    return Call(shop, shop.seller.session, 201, (source,), body={"startsAt": "2048-01-01T19:30"},
                other={"title": "Another"}, wanted={"seats": shop.most(10_000), "status": "draft"})


def seated_show(shop):
    return "shows", shop.show(shop.most(2000), **SEATED)


def seated_production(shop):
    return "productions", production(shop, shop.most(2000))


def marking(shop, seated, wanted, first=None, **body):
    """Of all seats of the plan. `first` is a request that comes before it."""
    kind, made = seated(shop)
    path, session = f"/api/{kind}/{made}", shop.seller.session
    start = int(shop.get(f"{path}/plan", session)["firstTicketId"], 16)
    seats = [f"{start + place:024x}" for place in range(shop.most(2000))]
    if first:
        shop.node.post(f"{path}/{first}", {"ticketIds": seats}, session, 200)
    return Call(shop, session, args=(made,), body={"ticketIds": seats} | body, cpu_s=DATES_CPU_S,
                other={"ticketIds": seats[:1]}, read=shop.reader(f"{path}/seat-marks", session),
                wanted=wanted(seats))


def hold_seats(shop, seated=seated_show):
    return marking(shop, seated, lambda seats: {"held": seats})


def release_seats(shop, seated=seated_show):
    return marking(shop, seated, lambda _: {"held": []}, "holds")


def set_seat_kind(shop, seated=seated_show):
    return marking(shop, seated, lambda seats: {"seatKinds": [{"count": len(seats)}]},
                   kind="wheelchair")


def get_seat_marks(shop, seated=seated_show):
    held = marking(shop, seated, lambda seats: {"held": seats}, "holds")
    return Call(shop, held.headers, args=held.args, wanted=held.wanted)


hold_production_seats = functools.partial(hold_seats, seated=seated_production)
release_production_seats = functools.partial(release_seats, seated=seated_production)
set_production_seat_kind = functools.partial(set_seat_kind, seated=seated_production)
get_production_seat_marks = functools.partial(get_seat_marks, seated=seated_production)
