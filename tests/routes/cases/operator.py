"""Moderation, the outbox, settlements and the state of a node."""
import contextlib
import http.client

from call import Call, encode, has, includes
from route_case import OPERATOR, REASON, eventually, longest_address

WITH_REASON = {"body": {"reason": REASON}, "other": {"reason": "Another"}}


def look_up(shop):
    buyer, _, order, _ = shop.large_sale
    return Call(shop, OPERATOR, body={"query": buyer.email, "reason": REASON},
                wanted={"orders": [{"id": order}]})


def block_account(shop):
    user = shop.user()
    shop.publish(user)
    return Call(shop, OPERATOR, args=(user.id,), **WITH_REASON, address=user.email,
                read=shop.audit_reader(user.id), wanted=[{"action": "block", "reason": REASON}])


def close_account_as_operator(shop):
    user = shop.user()
    return Call(shop, OPERATOR, args=(user.id,), **WITH_REASON, read=shop.audit_reader(user.id),
                wanted=[{"action": "close_account", "reason": REASON}])


def unblock_account(shop):
    call = block_account(shop)
    shop.admin("POST", f"accounts/{call.args[0]}/block", reason="Fraud")
    call.wanted = lambda rows: [row["reason"] for row in rows].count(REASON) == 1
    return call


def add_operator(shop):
    for each in shop.admin("GET", "operators").json:
        shop.admin("DELETE", f"operators/{each['id']}", 204, reason="Room")
    user = shop.user()
    return Call(shop, OPERATOR, 204, body={"email": user.email, "reason": REASON},
                other={"email": user.email, "reason": "Another"}, address=user.email,
                read=shop.reader("/api/admin/operators", OPERATOR),
                wanted=lambda rows: [row["id"] for row in rows].count(user.id) == 1)


def list_operators(shop):
    added = add_operator(shop)
    shop.admin("POST", "operators", 204, **added.body)
    return Call(shop, OPERATOR, wanted=added.wanted)


def remove_operator(shop):
    list_operators(shop)
    [operator] = shop.admin("GET", "operators").json
    return Call(shop, OPERATOR, 204, (operator["id"],), **WITH_REASON,
                read=shop.reader("/api/admin/operators", OPERATOR), wanted=lambda rows: not rows)


def take_down_ticket(shop):
    ticket = shop.listing(shop.seller)
    return Call(shop, OPERATOR, 204, (ticket,), **WITH_REASON, resource=f"/api/tickets/{ticket}",
                read=shop.audit_reader(ticket), wanted=[{"reason": REASON}])


def take_down_show(shop):
    show = shop.show()
    return Call(shop, OPERATOR, 204, (show,), **WITH_REASON, resource=f"/api/shows/{show}",
                read=shop.audit_reader(show), wanted=[{"reason": REASON}])


def list_audit(shop):
    user = shop.user()
    for _ in range(200):
        shop.admin("POST", "lookups", query=user.id, reason=REASON)
    return Call(shop, OPERATOR, query="?limit=200", wanted=[...] * 200)


def failed_mail(shop):
    user = shop.sign_up(longest_address("unknown"))
    shop.drain()
    failed = shop.reader("/api/admin/mail/failed", OPERATOR)
    return user, eventually("the failure", lambda: [
        mail for mail in failed() if mail["userId"] == user.id])[0]


def get_outbox(shop):
    user, _ = failed_mail(shop.with_mail)
    return Call(shop.with_mail, OPERATOR, wanted={"failed": includes({"userId": user.id})})


def list_failed_mail(shop):
    user, _ = failed_mail(shop.with_mail)
    return Call(shop.with_mail, OPERATOR, query="?limit=200", wanted=includes({"userId": user.id}))


def resend_mail(shop):
    shop = shop.with_mail
    user, mail = failed_mail(shop)

    def attempts():
        shop.drain()
        return shop.server.recipients.count(user.email)

    return Call(shop, OPERATOR, 204, (mail["id"],), read=attempts, wanted=2)


def unsettled_payment(shop):
    """The gateway never answers for this card, so the test does not wait for the response."""
    buyer = shop.user()
    order = shop.hold(buyer, shop.most(100))
    sale = shop.reader(f"/api/orders/{order}/payment", buyer.session)
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", shop.node.port)) as connection:
        connection.request("POST", "/api/payments", encode({"orderId": order, "token": "tok_hang"}),
                           buyer.session | {"Content-Type": "application/json"})
        return order, eventually("the payment", lambda: sale().get("payment"))["id"], sale


def list_unsettled_payments(shop):
    order, _, _ = unsettled_payment(shop)
    return Call(shop, OPERATOR, query="?limit=200", wanted=includes({"orderId": order}))


def settle_payment(shop):
    order, payment, sale = unsettled_payment(shop)
    body = {"orderId": order, "verdict": "captured", "charge": f"ch_{order}".ljust(255, "x"),
            "note": REASON}
    return Call(shop, OPERATOR, args=(payment,), body=body, other={"verdict": "not_charged"},
                read=sale, wanted={"orderStatus": "complete"})


def get_reconciliation(shop):
    return Call(shop, OPERATOR, wanted={"state": bool})


def start_reconciliation(shop):
    shop = shop.with_stripe
    return Call(shop, OPERATOR, 202, wanted={"state": "done"},
                read=shop.reader("/api/admin/payments/reconciliation", OPERATOR))


def make_backup(shop):
    return Call(shop.with_mail, OPERATOR, 201, wanted={"number": bool}, cpu_s=2)


def get_config(shop):
    return Call(shop, {}, wanted={"titleLengthMax": 200, "pageLimitMax": 200})


def list_health(shop):
    return Call(shop, OPERATOR, wanted=lambda items: "disk" in [each["name"] for each in items])


def get_stats(shop):
    return Call(shop, OPERATOR, wanted={"routes": bool})


def get_metrics(shop):
    return Call(shop, OPERATOR, wanted=has("usher_inventory_bytes"))


def get_open_api(shop):
    return Call(shop, {}, wanted=has("operationId"))


def get_docs(shop):
    return Call(shop, {}, wanted=has("html"))


def get_health(shop):
    return Call(shop, {}, wanted={"status": "ok"})


def get_readiness(shop):
    return Call(shop, {}, wanted={"status": "ready"})
