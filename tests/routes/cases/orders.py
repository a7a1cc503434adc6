"""Orders, payments, refunds and payouts."""
import hashlib
import hmac
import time

from call import Call, encode, includes
from route_case import TITLE, WEBHOOK_SECRET, category


def sale_read(shop, wanted, **fields):
    buyer, _, order, _ = shop.large_sale
    return Call(shop, buyer.session, args=(order,), wanted=wanted, **fields)


def list_orders(shop):
    return Call(shop, shop.large_sale[0].session, wanted=[{"tickets": [...] * 100}])


def create_order(shop):
    session, count = shop.user().session, shop.most(100)
    items = [{"category": category(number).upper(), "quantity": 1} for number in range(count)]
    tickets = [{"category": category(number)} for number in range(count)]
    return Call(shop, session, 201, body={"showId": shop.common_show, "items": items},
                other={"items": items[:1]}, read=shop.reader("/api/orders", session),
                wanted=[{"tickets": tickets}])


def get_order(shop):
    return sale_read(shop, {"show": {"title": TITLE}, "tickets": [...] * 100})


def get_order_history(shop):
    return sale_read(shop, includes({"event": "paid"}), query="?limit=200")


def cancel_order(shop):
    buyer = shop.user()
    order = shop.hold(buyer, shop.most(100))
    path = f"/api/orders/{order}"
    return Call(shop, buyer.session, 204, (order,), resource=path, owner=buyer.session,
                read=shop.reader(path, buyer.session), wanted={"status": "cancelled"})


def end_hold(shop):
    call = cancel_order(shop)
    call.headers = shop.seller.session
    return call


def create_payment(shop):
    buyer = shop.user()
    order = shop.hold(buyer, shop.most(100))
    history = shop.reader(f"/api/orders/{order}/history", buyer.session)
    return Call(shop, buyer.session, 201, body={"orderId": order, "token": "tok_visa"},
                other={"token": "tok_amex"}, wanted=1,
                read=lambda: [entry["event"] for entry in history()].count("paid"))


def receive_stripe_event(shop):
    now = int(time.time())
    intent = {"id": "pi_unknown", "description": "x" * 200_000, "metadata": [{}] * 20_000}
    body = encode({"type": "payment_intent.succeeded", "data": {"object": intent}})
    digest = hmac.new(WEBHOOK_SECRET.encode(), b"%d.%s" % (now, body), hashlib.sha256).hexdigest()
    signature = f"t={now}," + f"v1={'0' * 64}," * 3 + f"v1={digest}"
    return Call(shop.with_stripe, {"Stripe-Signature": signature}, body=body,
                wanted={"received": True})


def get_sale(shop):
    return sale_read(shop, {"items": [...] * 100})


def sync_sale(shop):
    buyer = shop.user()
    order = shop.hold(buyer, shop.most(100))
    shop.node.post("/api/payments", {"orderId": order, "token": "tok_threeDSecure2Required"},
                   buyer.session, 202)
    return Call(shop, buyer.session, args=(order,), body={"challenge": "pass"},
                read=shop.reader(f"/api/orders/{order}", buyer.session),
                wanted={"status": "complete"})


def create_refund(shop):
    order, passes = shop.purchase(shop.user(), shop.most(100))
    tickets, session = [each["id"] for each in passes], shop.seller.session
    return Call(shop, session, 201, (order,), body={"ticketIds": tickets, "relist": True},
                other={"relist": False}, other_args=(shop.large_sale[2],),
                read=shop.reader(f"/api/orders/{order}/refunds", session),
                wanted=[{"status": "succeeded", "ticketIds": [...] * len(tickets)}])


def list_refunds(shop):
    refund = create_refund(shop)
    shop.node.post(f"/api/orders/{refund.args[0]}/refunds", refund.body, refund.headers)
    return Call(shop, refund.headers, args=refund.args, wanted=[{"ticketIds": [...] * 100}])


def list_sales(shop):
    order = shop.large_sale[2]
    return Call(shop, shop.seller.session, wanted=includes({"orderId": order}))


def get_seller_totals(shop):
    assert shop.large_sale
    return Call(shop, shop.seller.session, wanted={"test": {"sales": lambda sum: sum >= 999_999}})


def get_seller_account(shop):
    return Call(shop.with_mail, shop.with_mail.user().session, wanted={"status": "none"})


def start_onboarding(shop):
    shop = shop.with_mail
    session = shop.confirm(shop.user()).session
    url = f"http://127.0.0.1:{shop.node.port}/".ljust(2000, "x")
    return Call(shop, session, 201, body={"returnUrl": url, "country": "US"},
                read=shop.reader("/api/seller/account", session),
                wanted={"status": lambda status: status != "none"})
