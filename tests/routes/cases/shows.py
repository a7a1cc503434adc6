"""Shows, their seats, waiting rooms and waiting lists."""
import functools
from urllib.parse import quote

from call import Call, has, includes
from route_case import REASON, WIDE, category, largest_show, seat_file
from tiers import IS_LONG

SEATS = 250_000 if IS_LONG else 10_000
SEATS_CPU_S = SEATS / 20_000
SEATED = {"categories": [{"name": category(0), "price": 20}]}
AS_SENT = {name: value for name, value in largest_show().items() if not name.endswith("At")}
AS_SENT["categories"] = [{"name": category(number)} for number in range(100)]


@functools.cache
def seated_show(shop):
    return shop.show(SEATS, **SEATED)


@functools.cache
def prolific_seller(shop):
    seller = shop.user()
    for _ in range(200 if IS_LONG else 10):
        shop.publish(seller, **largest_show())
    return seller


def show_write(shop, show, wanted, **fields):
    path, session = f"/api/shows/{show}", shop.seller.session
    return Call(shop, session, args=(show,), resource=path, read=shop.reader(path, session),
                wanted=wanted, **fields)


def mover(shop, show, action):
    return lambda: shop.node.post(f"/api/shows/{show}/{action}", {}, shop.seller.session, 200)


def list_shows(shop):
    prolific_seller(shop)
    return Call(shop, {}, query=f"?limit=200&from=2047-06-14&to=2047-06-14&q={quote(WIDE * 100)}",
                wanted=includes(AS_SENT), cpu_s=15 if IS_LONG else 1)  # it loads the index


def list_my_shows(shop):
    return Call(shop, prolific_seller(shop).session, query="?limit=200", wanted=includes(AS_SENT))


def create_show(shop):
    session = shop.user().session
    return Call(shop, session, 201, body=largest_show(), other={"title": "Another"},
                read=shop.reader("/api/shows/mine", session), wanted=[AS_SENT])


def get_show(shop):
    return Call(shop, {}, args=(shop.common_show,), wanted=AS_SENT)


def edit_show(shop):
    show = shop.show(venue="Hall")
    return show_write(shop, show, AS_SENT, body=largest_show(), other={"title": "Another"},
                      undo=lambda: shop.node.call("PUT", f"/api/shows/{show}", {"venue": "Hall"},
                                                  shop.seller.session, 200))


def publish_show(shop):
    show = shop.draft()
    return show_write(shop, show, {"status": "on_sale"}, undo=mover(shop, show, "stop"))


def stop_show(shop):
    show = shop.show()
    return show_write(shop, show, {"status": "stopped"}, undo=mover(shop, show, "publish"))


def cancel_show(shop):
    return show_write(shop, shop.show(), {"status": "cancelled", "cancellationFinished": True},
                      body={"reason": REASON})


def import_seats(shop):
    seats, show = shop.most(SEATS), shop.draft(**SEATED)
    call = show_write(shop, show, {"seats": seats}, body=seat_file(seats), cpu_s=SEATS_CPU_S)
    call.headers = call.headers | {"Content-Type": "text/csv"}
    call.undo = lambda: shop.node.call("PUT", call.resource + "/seats", seat_file(1), call.headers,
                                       200)
    return call


def list_seats(shop):
    return Call(shop, {}, args=(seated_show(shop),), query=f"?after={SEATS - 10_000}",
                wanted=[{"category": category(0), "available": True}] * 10_000, cpu_s=SEATS_CPU_S)


def get_seat_plan(shop):
    return Call(shop, {}, args=(seated_show(shop),), wanted={"rows": [...] * (SEATS // 100)},
                cpu_s=SEATS_CPU_S)


def get_availability(shop):
    return Call(shop, {}, args=(seated_show(shop),), wanted={"available": SEATS})


def list_show_resales(shop):
    show, buyer = shop.show(), shop.user()
    for ticket in shop.purchase(buyer, 100, show)[1]:
        shop.node.post(f"/api/tickets/{ticket['id']}/resale", {"price": 1}, buyer.session, 200)
    return Call(shop, {}, args=(show,), wanted=[{"price": 1}] * 100)


def get_show_calendar(shop):
    return Call(shop, {}, args=(shop.common_show,),
                wanted=lambda text: WIDE * 5000 in text.replace("\r\n ", ""))


def get_show_sales(shop):
    return Call(shop, shop.seller.session, args=(shop.large_sale[1],),
                wanted={"sold": 100, "categories": [...] * 100})


def export_show_sales(shop):
    _, show, _, passes = shop.large_sale
    return Call(shop, shop.seller.session, args=(show,), query="?separator=semicolon",
                wanted=has(passes[-1]["id"]))


def list_holds(shop):
    show, buyer = shop.show(), shop.user()
    for _ in range(201):
        shop.hold(buyer, 1, show)
    return Call(shop, shop.seller.session, args=(show,), query="?limit=200",
                wanted=[{"userId": buyer.id}] * 200)


@functools.cache
def queued_show(shop):
    return shop.show(waitingRoom=250_000)


def join_queue(shop):
    return Call(shop, shop.user().session, args=(queued_show(shop),), wanted={"token": bool})


def poll_queue(shop):
    session, show = shop.user().session, queued_show(shop)
    token = shop.node.post(f"/api/shows/{show}/queue", {}, session, 200).json["token"]
    return Call(shop, session | {"Usher-Queue-Token": token}, args=(show,), wanted={"token": bool})


def leave_queue(shop):
    call = poll_queue(shop)
    call.wanted = {"status": "outside"}
    call.resource = f"/api/shows/{call.args[0]}/queue"
    return call


@functools.cache
def sold_out_show(shop):
    show = shop.show(categories=[{"name": category(0), "price": 20, "capacity": 100}])
    shop.hold(shop.user(), 100, show)
    return show


def join_waiting_list(shop):
    session, show = shop.user().session, sold_out_show(shop)
    path, wish = f"/api/shows/{show}/waiting-list", {"category": category(0), "quantity": 100}
    return Call(shop, session, 201, (show,), body=wish, other={"quantity": 1},
                read=shop.reader(path, session), wanted=wish | {"status": "waiting"},
                undo=lambda: shop.node.call("DELETE", path, None, session, 204))


def leave_waiting_list(shop):
    joining = join_waiting_list(shop)
    path = f"/api/shows/{joining.args[0]}/waiting-list"
    join = functools.partial(shop.node.post, path, joining.body, joining.headers)
    join()
    return Call(shop, joining.headers, 204, joining.args, read=joining.read,
                wanted={"status": "none"}, undo=join, resource=path)


def get_waiting_list_place(shop):
    joining = join_waiting_list(shop)
    shop.node.post(f"/api/shows/{joining.args[0]}/waiting-list", joining.body, joining.headers)
    return Call(shop, joining.headers, args=joining.args, wanted=joining.wanted)
