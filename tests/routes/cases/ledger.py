"""Voiding, balances, statements, the operator's ledger and payouts."""
from call import Call, has, includes
from route_case import OPERATOR, REASON, eventually

RELEASE = {"body": {"instruction": "release", "reason": REASON}, "other": {"instruction": "pay"}}


def void_tickets(shop):
    order, passes = shop.purchase(shop.user(), shop.most(100))
    session = shop.seller.session
    body = {"ticketIds": [each["id"] for each in passes], "reason": REASON}
    return Call(shop, session, args=(order,), body=body, other={"reason": "Another"},
                read=shop.reader(f"/api/orders/{order}/payment", session),
                wanted={"refunded": 0,
                        "items": [{"status": "void", "voidReason": REASON}] * len(passes)})


def get_seller_balance(shop):
    shop = shop.with_payouts
    assert shop.large_sale
    return Call(shop, shop.seller.session,
                wanted={"payouts": "held", "live": {"held": 0}, "test": {"held": bool}})


def get_seller_statements(shop):
    assert shop.large_sale
    return Call(shop, shop.seller.session, wanted={"live": [], "test": includes({"sales": bool})})


def get_account_statements(shop):
    return Call(shop, OPERATOR, args=(shop.seller.id,), wanted=get_seller_statements(shop).wanted)


def create_dashboard_link(shop):
    shop = shop.with_stripe
    seller = shop.user()
    shop.onboard(seller)
    return Call(shop, seller.session, 201, wanted={"url": has("connect.example")})


def get_ledger(shop):
    assert shop.large_sale
    return Call(shop, OPERATOR, wanted={"books": [{"mode": "sandbox", "gateway": bool}]})


def paid_with(shop, token):
    buyer = shop.user()
    order = shop.hold(buyer, shop.most(100))
    shop.node.post("/api/payments", {"orderId": order, "token": token}, buyer.session)
    return order


def list_with(shop, name, row):
    rows = shop.reader(f"/api/admin/ledger/{name}", OPERATOR)
    eventually("the row", lambda: includes(row)(rows()))
    return Call(shop, OPERATOR, query="?limit=200", wanted=includes(row))


def list_debts(shop):
    order = paid_with(shop, "tok_refundFail")
    refund = shop.node.post(f"/api/orders/{order}/refunds", {}, shop.seller.session).json
    return list_with(shop, "debts", {"orderId": order, "owed": refund["amount"]})


def list_disputes(shop):
    order = paid_with(shop, "tok_createDispute")
    return list_with(shop, "disputes", {"orderId": order, "status": "open"})


def list_held_proceeds(shop):
    shop = shop.with_payouts
    return list_with(shop, "held", {"orderId": shop.large_sale[2], "nearsLimit": False})


def list_stranded_tickets(shop):
    shop = shop.with_payouts
    reseller, ticket = shop.held_ticket()
    shop.onboard(reseller)
    shop.node.post(f"/api/tickets/{ticket['id']}/resale", {"price": 20}, reseller.session, 200)
    resale = shop.buy(shop.user(), ticketId=ticket["id"])
    shop.admin("POST", f"accounts/{reseller.id}/close", reason=REASON)
    shop.node.post(f"/api/orders/{resale}/refunds", {}, OPERATOR)
    return list_with(shop, "stranded", {"ticketId": ticket["id"], "holderId": reseller.id})


def list_ledger_entries(shop):
    order = shop.large_sale[2]
    return Call(shop, OPERATOR,
                read=lambda: sum(shop.pages("/api/admin/ledger/entries", OPERATOR), []),
                wanted=includes({"orderId": order, "cause": "payment"}))


def instruct_order(shop):
    shop = shop.with_payouts
    order, _ = shop.purchase(shop.user(), shop.most(100))
    sale, audit = shop.reader(f"/api/orders/{order}/payment", OPERATOR), shop.audit_reader(order)
    return Call(shop, OPERATOR, args=(order,), **RELEASE, read=lambda: [sale(), audit()],
                wanted=[{"payout": {"held": 0, "released": bool}},
                        [{"action": "release_payout", "reason": REASON}]])


def instruct_show(shop):
    shop = shop.with_payouts
    show = shop.show()
    order, _ = shop.purchase(shop.user(), shop.most(100), show)
    sale, audit = shop.reader(f"/api/orders/{order}/payment", OPERATOR), shop.audit_reader(show)
    return Call(shop, OPERATOR, args=(show,), **RELEASE, read=lambda: [sale(), audit()],
                wanted=[{"payout": {"held": 0}}, [{"action": "release_payout"}]])


def run_payouts(shop):
    release = instruct_order(shop)
    shop = release.shop
    shop.admin("POST", f"orders/{release.args[0]}/instructions", **release.body)
    return Call(shop, OPERATOR, 204, read=shop.reader("/api/seller/balance", shop.seller.session),
                wanted={"test": {"due": 0, "paid": bool}, "transfers": bool})
