"""The event feed, subscriptions and service tokens."""
import functools

from call import Call, has, includes
from route_case import NUMBERS, OPERATOR, TITLE, eventually
from stand_in import stand_in_url

SUBJECTS = ["ticket:created"] * 16
DEFINITION = {"subjects": SUBJECTS, "from": "start", "ackWaitMs": 600_000, "inFlightMax": 1000,
              "deliveriesMax": 1_000_000, "behindLetters": "wait"}
AS_DEFINED = {name: DEFINITION[name] for name in ("ackWaitMs", "inFlightMax", "deliveriesMax")}


def receiver_url():
    return f"{stand_in_url()}/".ljust(1000, "x")


def longest_name():
    return f"n{next(NUMBERS)}-".ljust(64, "x")


def tell(shop, name, action, body, expect=200):
    return shop.node.post(f"/api/subscriptions/{name}/{action}", body, OPERATOR, expect)


def subscribe(shop, **fields):
    assert shop.busy_seller
    name = longest_name()
    shop.node.call("PUT", f"/api/subscriptions/{name}", DEFINITION | fields, OPERATOR, 201)
    return name


def idle_webhook():
    """For the shop with mail. It has no listings, so nothing is delivered in the background."""
    return DEFINITION | {"url": receiver_url(), "deliveriesMax": 10}


def take(shop, name, count):
    events = []

    def has_all():
        body = {"limit": count - len(events), "waitMs": 1000}
        events.extend(tell(shop, name, "next", body).json["events"])
        return len(events) == count

    eventually("the events", has_all)
    return events


def state_reader(shop, name):
    return shop.reader(f"/api/subscriptions/{name}", OPERATOR)


def get_events(shop):
    return Call(shop, shop.busy_seller.session,
                query="?after=0&limit=1000&subject=ticket:created",
                wanted=includes({"data": {"title": TITLE}}))


def list_subscriptions(shop):
    return Call(shop, OPERATOR, wanted=includes({"name": subscribe(shop)}))


def get_subscription(shop):
    return Call(shop, OPERATOR, args=(subscribe(shop),), wanted=AS_DEFINED)


def put_subscription(shop):
    body, shop, name = idle_webhook(), shop.with_mail, longest_name()
    path = f"/api/subscriptions/{name}"
    shop.node.call("PUT", path, {"subjects": SUBJECTS, "from": "start"}, OPERATOR, 201)
    return Call(shop, OPERATOR, args=(name,), body=body, other={"inFlightMax": 1}, resource=path,
                read=state_reader(shop, name), wanted={"url": body["url"], "inFlightMax": 1000},
                undo=lambda: shop.node.call("PUT", path, body | {"inFlightMax": 9}, OPERATOR, 200))


def delete_subscription(shop):
    shop, name = shop.with_mail, longest_name()
    path = f"/api/subscriptions/{name}"
    create = functools.partial(shop.node.call, "PUT", path, DEFINITION, OPERATOR, 201)
    create()
    return Call(shop, OPERATOR, 204, (name,), resource=path, undo=create,
                read=shop.status_reader(path, OPERATOR), wanted=404)


def rotate_secret(shop):
    body, shop, name = idle_webhook(), shop.with_mail, longest_name()
    first = shop.node.call("PUT", f"/api/subscriptions/{name}", body, OPERATOR, 201).json["secret"]
    return Call(shop, OPERATOR, args=(name,), body={"overlapMs": 604_800_000},
                other={"overlapMs": 0}, wanted={"secret": lambda new: new not in (None, first)})


def list_attempts(shop):
    name = subscribe(shop, url=receiver_url(), deliveriesMax=10, **{"from": "now"})
    shop.offer(shop.seller, TITLE)
    eventually("an attempt", shop.reader(f"/api/subscriptions/{name}/attempts", OPERATOR))
    return Call(shop, OPERATOR, args=(name,), wanted=includes({"status": 204}))


def stream_events(shop):
    return Call(shop, OPERATOR, args=(subscribe(shop),), query="?limit=500", wanted=has("title"))


def next_events(shop):
    return Call(shop, OPERATOR, args=(subscribe(shop),), body={"limit": 500, "waitMs": 1000},
                wanted={"events": includes({"subject": "ticket:created"})})


def lease_write(shop, **fields):
    name = subscribe(shop)
    leases = [event["lease"] for event in take(shop, name, shop.most(500))]
    return Call(shop, OPERATOR, args=(name,), body={"leases": leases, **fields},
                other={"leases": leases[:1]}, wanted={"ackWaitMs": ...})


def lease_ended(call):
    """Adds a read: a lease that has ended cannot be extended."""
    path = f"/api/subscriptions/{call.args[0]}/extend"
    body = {"leases": call.body["leases"][-1:]}
    call.read, call.wanted = lambda: call.shop.node.call("POST", path, body, OPERATOR).status, 409
    return call


def acknowledge_events(shop):
    return lease_ended(lease_write(shop))


def refuse_events(shop):
    return lease_ended(lease_write(shop, pauseMs=600_000))


def extend_leases(shop):
    call = lease_write(shop)
    call.wanted = {"ackWaitMs": lambda left: 0 < left <= 600_000}
    return call


def replay_events(shop):
    name = subscribe(shop, **{"from": "now"})
    read = state_reader(shop, name)
    return Call(shop, OPERATOR, 204, (name,), body={"from": "start"}, other={"from": "now"},
                read=lambda: read()["from"], wanted="start",
                undo=lambda: tell(shop, name, "replay", {"from": "now"}, 204))


def dead_letters(shop, count):
    name = subscribe(shop, deliveriesMax=1, behindLetters="pass")
    tell(shop, name, "nack", {"leases": [event["lease"] for event in take(shop, name, count)]})
    read = shop.reader(f"/api/subscriptions/{name}/letters", OPERATOR)
    eventually("the dead letters", lambda: len(read()) == count)
    return name, read


def list_dead_letters(shop):
    return Call(shop, OPERATOR, args=(dead_letters(shop, 500)[0],), wanted=[...] * 500)


def settle_dead_letter(shop):
    name, read = dead_letters(shop, 2)
    first, second = read()
    return Call(shop, OPERATOR, 204, (name,), body={"event": first["id"]},
                other={"event": second["id"]}, read=read, wanted=[{"id": second["id"]}])


def resend_dead_letter(shop):
    call = settle_dead_letter(shop)
    delivered = []

    def read():
        events = tell(shop, call.args[0], "next", {"limit": 500}).json["events"]
        delivered.extend(event["id"] for event in events)
        return delivered.count(call.body["event"])

    call.read, call.wanted = read, 1
    return call


def create_service_token(shop):
    body = {"service": longest_name(), "subjects": SUBJECTS, "expiresInMs": 315_360_000_000,
            "scopes": ["subscriptions", "events", "cluster"]}
    tokens = shop.reader("/api/admin/tokens", OPERATOR)
    return Call(shop, OPERATOR, 201, body=body, other={"service": "another"},
                read=lambda: [each for each in tokens() if each["service"] == body["service"]],
                wanted=[{"scopes": body["scopes"]}])


def issue_token(shop):
    return shop.node.post("/api/admin/tokens", create_service_token(shop).body, OPERATOR).json


def list_service_tokens(shop):
    return Call(shop, OPERATOR, wanted=includes({"id": issue_token(shop)["id"], "token": None}))


def revoke_service_token(shop):
    token = issue_token(shop)
    bearer = {"Authorization": f"Bearer {token['token']}"}
    return Call(shop, OPERATOR, 204, (token["id"],),
                read=shop.status_reader("/api/subscriptions", bearer), wanted=401)
