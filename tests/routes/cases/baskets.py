"""Baskets, returns, seasons and gift cards."""
import functools
from typing import Any

from call import Call, has, includes
from route_case import NUMBERS, TITLE, WIDE, RouteCase, User, category, longest_address

NIGHTS_MAX, CARDS_MAX, SEASONS_MAX = 30, 5, 50
SETTING = "/api/seller/gift-cards"
FLOOR = {"name": category(0), "price": 20, "capacity": 250_000}


class BasketShop(RouteCase):
    """A shop of its own, because its shows and orders would push others off their pages."""

    def publish_nights(self, seller: User) -> list[str]:
        return [self.publish(seller, title=TITLE, categories=[FLOOR], returnHoursBefore=0)
                for _ in range(self.most(NIGHTS_MAX))]

    @functools.cached_property
    def nights(self) -> list[str]:
        return self.publish_nights(self.seller)

    @functools.cached_property
    def seller_of_many_seasons(self) -> User:
        seller: User = self.user()
        shows = self.publish_nights(seller)
        for _ in range(SEASONS_MAX):
            save(self, seller, shows)
        return seller


@functools.cache
def own_shop(shop: RouteCase) -> BasketShop:
    other = BasketShop()
    other.setUp()
    shop.addCleanup(other.doCleanups)
    other.is_full_size = shop.is_full_size
    other.start_without_mail()
    other.node.call("PUT", SETTING, {"onSale": True}, other.seller.session, 200)
    return other


def card_of(shop: RouteCase, buyer: User, amount: int = 10) -> Any:
    order = shop.node.post(f"/api/sellers/{shop.seller.id}/gift-cards", {"amount": amount},
                           buyer.session).json["orderId"]
    shop.node.post("/api/payments", {"orderId": order, "token": "tok_visa"}, buyer.session)
    return shop.get(f"/api/orders/{order}/payment", buyer.session)


def basket_call(shop: RouteCase, **fields: Any) -> Call:
    shop = own_shop(shop)
    buyer = shop.user()
    body = {"orders": [{"id": shop.hold(buyer, shop.most(100), show)} for show in shop.nights],
            "giftCards": [{"code": card_of(shop, buyer)["giftCard"]["code"]}
                          for _ in range(shop.most(CARDS_MAX))],
            "paymentMethod": "pm_card_visa"}
    return Call(shop, buyer.session, body=body, other={"due": 1}, cpu_s=5, **fields)


def quote_basket(shop: RouteCase) -> Call:
    return basket_call(shop, wanted={"total": 20 * shop.most(100) * shop.most(NIGHTS_MAX)})


def pay_basket(shop: RouteCase) -> Call:
    call = basket_call(shop, status=201, wanted={"status": "complete"})
    call.read = call.shop.reader(f"/api/orders/{call.body['orders'][-1]['id']}", call.headers)
    return call


def refund_basket(shop: RouteCase) -> Call:
    call = basket_call(shop)
    shop, session = call.shop, call.shop.seller.session
    # A refund to a card would go on after the answer, and a repeat would show more of it.
    sale = shop.node.post("/api/baskets", call.body | {"payment": "cash"}, session).json
    path = f"/api/orders/{sale['orderId']}/payment"
    return Call(shop, session, args=(sale["orderId"],), cpu_s=5,
                read=lambda: shop.get(path, session)["owed"], wanted=sale["total"])


def return_tickets(shop: RouteCase) -> Call:
    shop = own_shop(shop)
    buyer = shop.user()
    order, passes = shop.purchase(buyer, shop.most(100), shop.nights[0])
    return Call(shop, buyer.session, 201, (order,), other={"giftCard": False}, cpu_s=1,
                body={"ticketIds": [each["id"] for each in passes], "giftCard": True},
                read=shop.reader("/api/gift-cards", buyer.session),
                wanted=[{"giftCard": {"balance": 20 * len(passes)}}])


def quote_return(shop: RouteCase) -> Call:
    call = return_tickets(shop)
    count = len(call.body["ticketIds"])
    return Call(call.shop, call.headers, args=call.args, body=call.body, cpu_s=1,
                wanted={"amount": 20 * count, "tickets": count})


def season_form(shows: list[str]) -> dict[str, Any]:
    return {"name": TITLE, "description": WIDE * 2000, "showIds": sorted(shows),
            "prices": [{"category": category(0), "price": 500}]}


def save(shop: RouteCase, seller: User, shows: list[str], season: str = "", **more: Any) -> str:
    season = season or f"{next(NUMBERS):024x}"
    shop.node.call("PUT", f"/api/seasons/{season}", season_form(shows) | more, seller.session, 200)
    return season


def list_seasons(shop: RouteCase) -> Call:
    shop = own_shop(shop)
    return Call(shop, shop.seller_of_many_seasons.session, wanted=[...] * SEASONS_MAX)


def get_offers(shop: RouteCase) -> Call:
    shop = own_shop(shop)
    return Call(shop, {}, args=(shop.seller_of_many_seasons.id,),
                wanted={"seasons": [...] * SEASONS_MAX})


def get_season(shop: RouteCase) -> Call:
    shop = own_shop(shop)
    return Call(shop, {}, args=(shop.seller.id, save(shop, shop.seller, shop.nights)), cpu_s=1,
                wanted={"nights": [{"title": TITLE}] * len(shop.nights)})


def save_season(shop: RouteCase) -> Call:
    shop = own_shop(shop)
    seller, season = shop.user(), f"{next(NUMBERS):024x}"
    shows = shop.publish_nights(seller)
    return Call(shop, seller.session, args=(season,), body=season_form(shows),
                other={"name": "Another"}, read=shop.reader("/api/seasons", seller.session),
                wanted=[season_form(shows)],
                undo=lambda: save(shop, seller, shows, season, onSale=False))


def delete_season(shop: RouteCase) -> Call:
    shop = own_shop(shop)
    seller = shop.user()
    shows = shop.publish_nights(seller)
    season = save(shop, seller, shows)
    return Call(shop, seller.session, 204, (season,), wanted=[],
                read=shop.reader("/api/seasons", seller.session),
                undo=lambda: save(shop, seller, shows, season))


def order_season(shop: RouteCase) -> Call:
    shop = own_shop(shop)
    seller, quantity = shop.user(), shop.most(100)
    shows = shop.publish_nights(seller)
    body = {"items": [{"category": category(0), "quantity": quantity}], "payment": "basket",
            "name": TITLE, "email": longest_address()}
    return Call(shop, seller.session, 201, (seller.id, save(shop, seller, shows)), body=body,
                other={"name": "Another"}, address=body["email"], cpu_s=5,
                read=shop.reader(f"/api/shows/{shows[-1]}"),
                wanted={"available": 250_000 - quantity})


def renew_season(shop: RouteCase) -> Call:
    shop = own_shop(shop)
    seller, buyer, quantity = shop.user(), shop.user(), shop.most(100)
    shows = shop.publish_nights(seller)
    old, new = save(shop, seller, shop.publish_nights(seller)), save(shop, seller, shows)
    placed = shop.node.post(f"/api/sellers/{seller.id}/seasons/{old}/orders",
                            {"items": [{"category": category(0), "quantity": quantity}]},
                            buyer.session).json
    shop.node.post("/api/baskets", {"orders": [{"id": placed["orderId"]}], "token": "tok_visa"},
                   buyer.session)
    return Call(shop, seller.session, args=(new,), body={"from": old, "payBy": "2037-06-01"},
                other={"payBy": "2037-06-02"}, read=shop.reader(f"/api/shows/{shows[-1]}"),
                wanted={"available": 250_000 - quantity}, cpu_s=5)


def get_gift_card_settings(shop: RouteCase) -> Call:
    shop = own_shop(shop)
    return Call(shop, shop.seller.session, wanted={"onSale": True})


def set_gift_card_settings(shop: RouteCase) -> Call:
    session = shop.user().session
    return Call(shop, session, body={"onSale": True}, other={"onSale": False},
                read=shop.reader(SETTING, session), wanted={"onSale": True},
                undo=lambda: shop.node.call("PUT", SETTING, {"onSale": False}, session, 200))


def order_gift_card(shop: RouteCase) -> Call:
    shop = own_shop(shop)
    body = {"amount": 10_000, "payment": "cash", "name": TITLE, "email": longest_address()}
    return Call(shop, shop.seller.session, 201, (shop.seller.id,), body=body, other={"amount": 1},
                address=body["email"], wanted={"orderId": bool})


def list_sold_gift_cards(shop: RouteCase) -> Call:
    shop = own_shop(shop)
    card = card_of(shop, shop.user())["orderId"]
    return Call(shop, shop.seller.session, query="?limit=200",
                read=lambda: sum(shop.pages(f"{SETTING}/sold?limit=200", shop.seller.session), []),
                wanted=includes({"orderId": card}))


def list_gift_cards(shop: RouteCase) -> Call:
    shop = own_shop(shop)
    buyer = shop.user()
    cards = [card_of(shop, buyer) for _ in range(shop.most(200))]
    return Call(shop, buyer.session, query="?limit=200",
                wanted=[{"giftCard": {"balance": 10}}] * len(cards))


def print_gift_card(shop: RouteCase) -> Call:
    shop = own_shop(shop)
    buyer = shop.user()
    return Call(shop, buyer.session, args=(card_of(shop, buyer)["orderId"],), cpu_s=3,
                wanted=has("%PDF"))


def get_gift_card_balance(shop: RouteCase) -> Call:
    shop = own_shop(shop)
    buyer = shop.user()
    return Call(shop, buyer.session, body={"code": card_of(shop, buyer)["giftCard"]["code"]},
                wanted={"balance": 10})
