"""Saved halls, and the sites that may frame a seller's programme."""
from call import Call
from drawing import hall, row

HALL = "0123456789abcdef01234567"
PATH = f"/api/halls/{HALL}"
SEATS = 20_000
SITES = [f"https://{number:02}{'.'.join(['a' * 60] * 4)}.test" for number in range(20)]


def drawing(seats):
    return hall(*(row(str(y), range(min(seats, 100)), 12 * y) for y in range(-(-seats // 100))))


def save(shop, seller, seats, path=PATH):
    shop.node.call("PUT", f"{path}?name={path[-24:]}", drawing(seats), seller.session, 200)


def list_halls(shop):
    seller = shop.user()
    for number in range(100):
        save(shop, seller, 1, f"/api/halls/{number + 1:024x}")
    return Call(shop, seller.session, wanted=[{"seats": 1}] * 100)


def get_hall(shop):
    seller = shop.user()
    save(shop, seller, SEATS)
    return Call(shop, seller.session, args=(HALL,), wanted={"seats": SEATS})


def save_hall(shop):
    seller, seats = shop.user(), shop.most(SEATS)
    return Call(shop, seller.session, args=(HALL,), query="?name=Hall", body=drawing(seats),
                read=shop.reader("/api/halls", seller.session), wanted=[{"seats": seats}], cpu_s=1,
                undo=lambda: save(shop, seller, 1))


def delete_hall(shop):
    seller = shop.user()
    save(shop, seller, 1)
    return Call(shop, seller.session, 204, (HALL,), read=shop.reader("/api/halls", seller.session),
                wanted=[], undo=lambda: save(shop, seller, 1))


def get_sites(shop):
    seller = shop.user()
    shop.node.call("PUT", "/api/seller/sites", {"origins": SITES}, seller.session, 200)
    return Call(shop, seller.session, wanted={"origins": SITES})


def set_sites(shop):
    session, path, body = shop.user().session, "/api/seller/sites", {"origins": SITES}
    return Call(shop, session, body=body, other={"origins": []}, read=shop.reader(path, session),
                wanted=body, undo=lambda: shop.node.call("PUT", path, {"origins": []}, session))
