"""Orders for shows, against the real program. Each test ends with `usher verify`."""
import email
import email.policy
import tempfile
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from datetime import datetime, timezone
from pathlib import Path

from loopback import Node, eventually, usher
from node_process import ROOMY

FAMILY = [{"name": "Adult", "price": 20}, {"name": "Child", "price": 7.5, "sharesWith": "Adult"}]


def standing(capacity, price=20):
    return [{"name": "Adult", "price": price, "capacity": capacity}, FAMILY[1]]


def plan(**rows):
    """Each row lists its seats from left to right; "." is an aisle."""
    return {"categories": [{"name": "Adult"}], "zones": [{"name": "Stalls", "rows": [
        {"row_number": name, "position": {"x": 0, "y": 30 * y}, "seats": [
            {"seat_number": seat, "category": "Adult", "position": {"x": 30 * x, "y": 0}}
            for x, seat in enumerate(seats) if seat != "."]}
        for y, (name, seats) in enumerate(rows.items())]}]}


def ids(order):
    return [ticket["id"] for ticket in order["tickets"]]


def labels(order):
    return "".join(ticket["row"] + ticket["seat"] for ticket in order["tickets"])


def in_seconds(seconds):
    return datetime.fromtimestamp(time.time() + seconds, timezone.utc).isoformat()[:19]


class ShowOrders(unittest.TestCase):
    def setUp(self):
        stack = self.enterContext(ExitStack())
        self.folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.node = Node(stack, self.folder, 1)
        self.node.settings.update(ROOMY | {
            "server.profile": "shop", "orders.live_per_buyer_max": 4,
            "mail.enabled": "true", "mail.folder": self.folder / "mail"})
        self.restart()

    def tearDown(self):
        self.node.kill()
        print(self.node.log.read_text()[-1500:])  # shown only after a failure
        status, output = usher("verify", self.node.data)
        self.assertEqual(status, 0, output)

    def restart(self):
        self.node.kill()
        self.node.start()
        eventually(self.node.is_ready)

    def call(self, method, path, body=None, user="seller", headers=()):
        """Returns the body, or the code of an error."""
        status, answer, _ = self.node.ask(method, "/api" + path, body, user, headers)
        self.assertTrue(200 <= status < 500, (status, answer))
        if status < 300:
            return answer
        self.message = answer["errors"][0]["message"]
        return answer["errors"][0]["code"]

    def publish(self, categories, seats=None, **details):
        self.form = {"title": "Concert", "venue": "Hall", "startsAt": in_seconds(400 * 86400),
                     "timeZone": "UTC", "categories": categories, **details}
        self.id = self.call("POST", "/shows", self.form)["id"]
        self.show = f"/shows/{self.id}"
        if seats:
            self.assertIsInstance(self.call("PUT", self.show + "/seats", seats), dict)
        self.assertEqual(self.order(Adult=1), "not_found")
        self.assertIsInstance(self.call("POST", self.show + "/publish"), dict)

    def edit(self, **changes):
        self.assertIsInstance(self.call("PUT", self.show, {**self.form, **changes}), dict)

    def available(self):
        return self.call("GET", self.show)["available"]

    def order(self, user="buyer", together=True, headers=(), **counts):
        items = [{"category": name, "quantity": count, "together": together}
                 for name, count in counts.items()]
        return self.call("POST", "/orders", {"showId": self.id, "items": items}, user, headers)

    def on(self, order, method="GET", path=""):
        return self.call(method, f"/orders/{order['id']}{path}", user=order["userId"])

    def pay(self, order):
        body = {"orderId": order["id"], "token": "tok_visa"}
        self.assertIsInstance(self.call("POST", "/payments", body, order["userId"]), dict)
        return order

    def refund(self, order, **body):
        return self.call("POST", f"/orders/{order['id']}/refunds", body or None)

    def waiting(self, user, method="GET", **wish):
        return self.call(method, self.show + "/waiting-list", wish or None, user)

    def offer_to(self, user):
        return self.call("GET", "/orders/" + self.waiting(user)["orderId"], user=user)

    def sign_up(self, name):
        body = {"email": f"{name}@example.com", "password": "correct horse"}
        return self.call("POST", "/users/signup", body)["id"]

    def mailed(self, text):
        mails = [email.message_from_bytes(file.read_bytes(), policy=email.policy.default)
                 for file in self.folder.glob("mail/*.eml")]
        return {mail["To"].addresses[0].username for mail in mails
                if text in mail.get_body(("plain",)).get_content()}

    def test_a_shared_quota_counts_once_and_can_be_raised_and_lowered(self):
        self.publish(standing(3))
        self.assertEqual(self.order(Adult=2, Child=2), "sold_out")
        self.assertEqual(self.available(), 3)
        order = self.pay(self.order(Adult=2, Child=1))
        self.assertEqual((order["total"], order["ticket"]["id"]), (47.5, ids(order)[0]))
        self.assertEqual(self.available(), 0)
        self.edit(categories=standing(4))
        self.assertEqual(self.available(), 1)
        self.edit(categories=standing(2))
        self.assertEqual((self.available(), self.order(Child=1)), (0, "sold_out"))
        self.assertEqual([each["status"] for each in self.on(order)["tickets"]], ["valid"] * 3)
        self.edit(categories=standing(9, price=25))
        self.assertEqual(self.order(Adult=6)["total"], 150)

    def test_neighbours_follow_the_plan_and_chosen_seats_are_all_or_none(self):
        self.publish(FAMILY, plan(A="7531.2468", B="123456"))
        row_b = self.order(Adult=6)
        self.on(row_b, "DELETE")
        b1, b2, b3 = ids(row_b)[:3]
        self.assertEqual(labels(self.call("POST", "/orders", {"ticketId": b3})), "B3")
        parties = {labels(self.order(Adult=2, Child=2)) for _ in range(2)}
        self.assertEqual(parties, {"A7A5A3A1", "A2A4A6A8"})
        self.assertEqual(self.order(Adult=4), "no_seats_together")
        self.assertEqual(self.call("POST", "/orders", {"ticketIds": [b2, b3]}), "ticket_reserved")
        self.assertEqual(self.available(), 5)
        mixed = self.call("POST", "/orders", {"showId": self.id, "items": [
            {"category": "adult", "quantity": 4, "together": False},
            {"category": "Child", "ticketIds": [b1]}]})
        self.assertEqual((mixed["total"], self.available()), (87.5, 0))

    def test_a_place_is_given_back_once(self):
        self.publish(standing(3))
        order = self.pay(self.order(Adult=3))
        self.assertEqual(self.refund(order, ticketIds=ids(order)[:1])["amount"], 20)
        self.assertEqual(self.available(), 1)
        self.assertEqual([each["status"] for each in self.on(order)["tickets"]],
                         ["relisted", "valid", "valid"])
        self.assertEqual((self.refund(order)["amount"], self.available()), (40, 3))
        self.assertEqual(self.refund(order, ticketIds=ids(order)[:1]), "already_refunded")
        self.assertEqual(self.available(), 3)
        single = self.pay(self.call("POST", "/orders", {"ticketIds": [self.node.offer()]}))
        again = self.pay(self.order(Adult=1))
        self.refund(again, relist=False)
        self.assertEqual((single["total"], self.available()), (20, 2))
        self.assertEqual([sale["orderId"] for sale in self.call("GET", "/seller/sales")],
                         [again["id"], single["id"], order["id"]])

    def test_limits_hold_under_a_race_and_after_a_restart(self):
        self.publish(standing(50), limitPerBuyer=5)
        with ThreadPoolExecutor(8) as pool:
            answers = list(pool.map(lambda _: self.order(Adult=2), range(8)))
        self.assertEqual(answers.count("buyer_limit"), 6)
        key = {"Idempotency-Key": "last"}
        last = self.order(Adult=1, headers=key)
        self.restart()
        self.assertEqual(self.order(Adult=1, headers=key)["id"], last["id"])
        self.assertEqual((self.order(Child=1), self.available()), ("buyer_limit", 45))
        self.on(last, "DELETE")
        self.assertEqual(self.order(Child=1)["total"], 7.5)
        singles = [self.order("hoarder", Adult=1) for _ in range(5)]
        self.assertEqual(singles.index("too_many_reservations"), 4)

    def test_one_timer_releases_all_tickets_and_free_ones_need_no_payment(self):
        self.node.settings["orders.lifetime"] = "1s"
        self.restart()
        self.publish(standing(5, price=0))
        free = self.order(Adult=2)
        self.assertEqual((free["status"], free["total"]), ("complete", 0))
        self.assertEqual(len({each["code"] for each in self.on(free, path="/tickets")}), 2)
        self.assertEqual(self.order(Adult=1, Child=2)["status"], "created")
        eventually(lambda: self.available() == 3)
        self.assertEqual(self.refund(free, ticketIds=ids(free)[1:])["amount"], 0)
        self.assertEqual(self.available(), 4)

    def test_bad_orders_are_refused_with_their_cause(self):
        self.publish(standing(200))
        for quantity in (0, -1, 1.5, "2", None, 101, 2**64):
            self.assertEqual(self.order(Adult=quantity), "invalid_order", quantity)
        self.assertEqual(self.order(Adult=60, Child=41), "invalid_order")
        self.assertEqual(self.order(Balcony=1), "invalid_order")
        self.assertIn("Balcony", self.message)
        seat = ids(self.order(Adult=100))[0]
        item = {"category": "Adult", "quantity": 1}
        for body in ({"ticketIds": []}, {"ticketIds": [seat, seat]}, {"ticketIds": seat},
                     {"ticketIds": [seat, self.node.offer()]}, {"items": [item]},
                     {"showId": 7, "items": [item]}, {"showId": self.id, "items": [3]}):
            self.assertEqual(self.call("POST", "/orders", body), "invalid_order", body)
        for body in ({"showId": "0" * 24, "items": [item]}, {"ticketId": self.id[:-3] + "fff"}):
            self.assertEqual(self.call("POST", "/orders", body), "not_found", body)
        self.edit(timeZone="Asia/Kolkata", saleOpensAt=in_seconds(9 * 86400)[:10] + "T10:00")
        self.assertEqual(self.order(Adult=1), "not_on_sale")
        self.assertIn("10:00 (Asia/Kolkata)", self.message)

    def test_returned_tickets_are_offered_in_order_until_the_sale_ends(self):
        closes = in_seconds(600)
        self.publish(standing(2), saleClosesAt=closes)
        ann = self.sign_up("ann")
        self.assertEqual(self.waiting(ann, "POST"), "not_sold_out")
        order = self.pay(self.order(Adult=2))
        self.waiting("pair", "POST", quantity=2)
        for user in ("leaver", ann, "ben", "cem", ann):
            self.waiting(user, "POST")
        self.waiting("leaver", "DELETE")
        self.restart()
        self.assertEqual(self.waiting("ben")["position"], 3)
        self.refund(order, ticketIds=ids(order)[:1])
        self.assertEqual(self.order("passer-by", Adult=1), "sold_out")
        offer = self.offer_to(ann)
        self.assertEqual(offer["expiresAt"][:19], closes)
        self.assertEqual(eventually(lambda: self.mailed("/orders/" + offer["id"])), {"ann"})
        self.on(offer, "DELETE")
        self.restart()
        self.pay(self.offer_to("ben"))
        self.edit(saleClosesAt=in_seconds(-5))
        self.refund(order)
        self.assertEqual(self.waiting("cem"), {"status": "waiting", "position": 2, "quantity": 1})

    def test_nobody_is_offered_the_places_of_their_own_hold(self):
        self.publish(standing(2) + [{"name": "Box", "price": 50, "capacity": 1}])
        held, box = self.order("ann", Child=2), self.order("ben", Box=1)
        self.waiting("ann", "POST", category="Adult", quantity=2)
        self.waiting("ben", "POST", category="Adult")
        self.on(box, "DELETE")
        self.assertEqual(self.waiting("ben")["position"], 2)
        self.on(held, "DELETE")
        self.restart()
        self.assertEqual(self.waiting("ann"), self.waiting("nobody"))
        self.assertEqual(len(ids(self.offer_to("ben"))), 1)
        self.assertEqual(self.available(), 2)

    def test_a_cancellation_refunds_and_mails_everyone_despite_a_crash(self):
        self.publish(standing(1000))
        bulk = [self.pay(self.order(Adult=100)) for _ in range(9)]
        first = self.pay(self.order(self.sign_up("ann"), Adult=2))
        self.call("POST", f"/tickets/{ids(first)[0]}/resale", {"price": 15}, first["userId"])
        resale = self.call("POST", "/orders", {"ticketId": ids(first)[0]}, self.sign_up("ben"))
        self.pay(resale)
        unpaid = self.order(Child=2)
        self.call("POST", self.show + "/cancel")
        self.restart()
        eventually(lambda: self.mailed("cancelled") == {"ann", "ben"})
        for order, total in [(first, 40), (resale, 15)] + [(each, 2000) for each in bulk]:
            eventually(lambda: self.on(order, path="/payment")["refunded"] == total)
        self.assertEqual(self.on(unpaid)["status"], "cancelled")
        self.assertEqual(self.order(Adult=1), "not_on_sale")


if __name__ == "__main__":
    unittest.main()
