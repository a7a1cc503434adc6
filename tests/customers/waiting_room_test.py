"""The waiting room through the API. visitor_line_test.cpp covers its rules in virtual time."""
import unittest

from shop_case import OPERATOR, ShopCase, eventually


class WaitingRoom(ShopCase):
    def setUp(self):
        super().setUp()
        self.settings["waiting_room.grace"] = "10m"  # these visitors do not poll

    def open_room(self, visitors, **fields):
        self.show = self.publish(self.sign_up("seller@example.com"), waitingRoom=1, **fields)
        self.one_ticket = {"showId": self.show, "items": [{"category": "Floor", "quantity": 1}]}
        return [self.confirm(self.sign_up(f"visitor{number}@example.com"))
                for number in range(visitors)]

    def visit(self, user, method="POST"):
        """Repeats after 503 and keeps the token, as a client would."""
        def attempt():
            answer = self.node.call(method, f"/api/shows/{self.show}/queue", None, user.session)
            return answer.status != 503 and answer.json

        place = eventually("a place", attempt)
        user.session["Usher-Queue-Token"] = place.get("token", "")
        return place.get("position", place["status"])

    def test_no_way_of_ordering_bypasses_the_room(self):
        self.start()
        first, second, third, outsider = self.open_room(4)
        self.assertEqual([self.visit(user) for user in (first, second, third)], ["admitted", 1, 2])
        order = self.node.post("/api/orders", self.one_ticket, first.session).json
        self.node.call("DELETE", f"/api/orders/{order['id']}", None, first.session, 204)
        eventually("the next turn", lambda: self.visit(second) == "admitted")

        ticket = order["ticket"]["id"]
        open_show = self.publish(outsider)
        outsider.session["Usher-Queue-Token"] = second.session["Usher-Queue-Token"]
        for user in (third, outsider):
            for body in (self.one_ticket, {"ticketId": ticket}, {"ticketIds": [ticket]}):
                answer = self.node.post("/api/orders", body, user.session, 403)
                self.assertEqual(answer.json["errors"][0]["code"], "waiting_room")
            self.node.post("/api/orders", {"showId": open_show, "ticketIds": [ticket]},
                           user.session, 400)
            self.node.post(f"/api/shows/{self.show}/waiting-list", {}, user.session, 403)
        self.assertEqual(self.visit(second, "DELETE"), "outside")
        self.node.post("/api/orders", self.one_ticket, third.session)

    def test_a_repeated_order_gets_the_same_answer_without_admission(self):
        self.start()
        [buyer] = self.open_room(1)

        def order(body, key, expect=201):
            headers = buyer.session | {"Idempotency-Key": key}
            return self.node.post("/api/orders", body, headers, expect).json | {"expiresInMs": 0}

        tickets = [f"{int(self.show, 16) + place:024x}" for place in (1, 2)]
        bodies = {"one": {"ticketId": tickets[0]}, "list": {"ticketIds": [tickets[1]]},
                  "best": self.one_ticket}
        order(self.one_ticket, "one", 403)  # does not use up the key
        self.assertEqual(self.visit(buyer), "admitted")
        placed = {key: order(body, key) for key, body in bodies.items()}
        too_many = {"showId": self.show, "items": [{"category": "Floor", "quantity": 50}]}
        order(too_many, "refused", 400)
        self.assertEqual(self.visit(buyer, "DELETE"), "outside")

        self.assertEqual({key: order(body, key) for key, body in bodies.items()}, placed)
        order(too_many, "refused", 403)
        order(too_many, "best", 422)
        for _ in range(2):
            order(self.one_ticket, "new", 403)

    def test_before_the_opening_nobody_has_a_position(self):
        self.start()
        [early] = self.open_room(1, saleOpensAt="2037-03-01T10:00")
        self.assertEqual(self.visit(early), "waiting")
        self.assertIn("10:00", self.node.post("/api/orders", self.one_ticket, early.session,
                                              403).text)

    def test_places_survive_a_crash(self):
        self.start()
        users = self.open_room(4)
        places = [self.visit(user) for user in users]
        self.kill()
        self.start()
        for user in reversed(users):
            self.visit(user)
        self.assertEqual([self.visit(user) for user in users], places)

    def test_a_cluster_has_one_line_and_sends_each_mail_once(self):
        nodes = self.start_cluster({"journal.shard_count": "1"})
        users = self.open_room(3)
        for self.node, user, place in zip(nodes, users, ["admitted", 1, 2]):
            self.assertEqual(self.visit(user), place)
        self.drain()
        [self.node] = [node for node in nodes
                       if "\nusher_shards_led 1" in node.get("/metrics", OPERATOR).text]
        self.kill()
        self.node = next(node for node in nodes if node is not self.node)
        for user in reversed(users):
            self.visit(user)
        self.assertEqual([self.visit(user) for user in users], ["admitted", 1, 2])
        self.buy(users[0], **self.one_ticket)
        self.assertEqual([mail.subject[:11] for mail in self.mails(users[0])],
                         ["Confirm you", "Your ticket"])


if __name__ == "__main__":
    unittest.main()
