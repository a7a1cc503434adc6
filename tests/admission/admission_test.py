"""Codes, check-in, transfer, resale, withdrawal and takedown, against the real program."""
import base64
import contextlib
import http.client
import os
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from person import Person, outcome
from program import OPERATOR, SMALL, TIMEOUT_S, Program, eventually
from shared_shop import SharedShop

SETTINGS = SMALL


def program_in(folder):
    return Program(Path(os.environ["USHER_BIN"]).resolve(), Path(folder))


@contextlib.contextmanager
def event_stream(node, query=""):
    """Yields a function that reads on to the first line with some text."""
    connection = http.client.HTTPConnection("127.0.0.1", node.port, timeout=TIMEOUT_S)
    with contextlib.closing(connection):
        connection.request("GET", f"/api/events{query}", headers={"Accept": "text/event-stream"})
        lines = (line.decode() for line in connection.getresponse())
        yield lambda text: next(line for line in lines if text in line)


class OneShop(SharedShop):
    sends_mail = True

    def setUp(self):
        super().setUp()
        self.ticket = self.ann.buy(self.seller.sell())
        self.path = f"tickets/{self.ticket['id']}"
        self.order = f"orders/{self.ticket['orderId']}"

    def test_only_the_holder_ever_sees_the_code(self):
        operator = Person(self.node, OPERATOR)
        for other in (self.seller, self.ben, operator, self.seller.hire()[0]):
            for path in (f"{self.order}/tickets", f"{self.path}/code"):
                self.assertEqual(other.tries("GET", path), "401 not_authorized")
        unpaid = self.ben.does("POST", "orders", ticketId=self.seller.sell())
        self.assertEqual(self.ben.does("GET", f"orders/{unpaid['id']}/tickets"), [])
        self.assertEqual(self.ann.does("GET", "wallet/bought"), [self.ticket])
        self.seller.scan(self.ticket)
        events = operator.does("GET", "events?limit=1000")
        shown = [events, self.node.log(), self.seller.does("GET", "door/lists/standalone"),
                 *(self.ann.does("GET", f"{path}/history") for path in (self.path, self.order))]
        self.assertNotIn(self.ticket["code"][-40:], str(shown))
        own = [each["data"] for each in events if each["data"].get("id") == self.ticket["id"]]
        self.assertEqual([each["version"] for each in own], [0, 1, 2, 3])
        self.assertEqual(own[3], own[2] | {"version": 3})

    def test_one_of_many_scans_admits_and_the_others_learn_its_time(self):
        with ThreadPoolExecutor(8) as pool:
            answers = list(pool.map(
                lambda _: self.seller.call("POST", "check-ins", code=self.ticket["code"]),
                range(8)))
        self.assertEqual(sorted(map(outcome, answers)), ["201"] + ["409 already_admitted"] * 7)
        self.assertEqual(len({each.json["admittedAt"] for each in answers}), 1)
        self.assertEqual(self.seller.scan(self.ticket, scanId=answers[0].json["scanId"]), "201")
        self.assertEqual(self.ann.tries("POST", f"{self.path}/resale", price=5), "409 ticket_used")
        undo = f"check-ins/{self.ticket['id']}"
        self.assertEqual(self.ann.tries("DELETE", undo), "403 wrong_door")
        self.seller.does("DELETE", undo)
        self.assertEqual(self.seller.scan({"code": self.ticket["code"].lower() + "\r\n"}), "201")

    def test_a_bad_code_or_field_is_refused_with_its_reason(self):
        code = self.ticket["code"]
        for text in ("", None, 7, {"a": 1}, code[:-1], code + "A", "é" * 73, self.ticket["id"]):
            self.assertEqual(self.seller.scan({"code": text}), "400 code_malformed")
        for at, reason in ((2, "foreign"), (10, "forged"), (30, "forged"), (145, "forged")):
            changed = code[:at] + ("B" if code[at] == "A" else "A") + code[at + 1:]
            self.assertEqual(self.seller.scan({"code": changed}), f"400 code_{reason}")
        for field in ({"device": "x" * 61}, {"ageMs": -1}, {"scanId": "x"}, {"showId": 1}):
            self.assertEqual(self.seller.scan(self.ticket, **field), "400 invalid_parameter")
        self.assertEqual(self.ann.scan(self.ticket), "403 wrong_door")
        self.assertEqual(self.seller.scan(self.ticket, device="é" * 60), "201")

    def test_a_staff_link_only_works_the_door_until_it_is_revoked(self):
        staff, link = self.seller.hire()
        for method, path in (("GET", "tickets/mine"), ("POST", "staff-links"), ("GET", "orders"),
                             ("POST", f"{self.order}/refunds"), ("DELETE", self.path)):
            self.assertEqual(staff.call(method, path).status, 401)
        self.ann.buy(self.ben.sell())
        [found] = staff.does("POST", "door/look-up", email=self.ann.email.upper())
        self.assertEqual(staff.does("POST", "check-ins", ticketId=found["id"])["device"], "Gate")
        self.assertEqual(self.ben.tries("DELETE", f"staff-links/{link['id']}"), "404 not_found")
        self.seller.does("DELETE", f"staff-links/{link['id']}")
        self.assertEqual(staff.scan(self.ticket), "401 not_authorized")

    def test_a_new_code_a_transfer_and_a_refund_each_void_the_code(self):
        replaced = self.ann.does("POST", f"{self.path}/code")
        transfer = f"{self.path}/transfer"
        self.assertEqual(self.ann.tries("POST", transfer, email="no@example.com"),
                         "400 unknown_account")
        self.assertNotIn("code", self.ann.does("POST", transfer, email=self.ben.email))
        self.assertNotIn("code", self.ann.does("GET", f"{self.order}/tickets")[0])
        self.assertEqual(self.ann.does("GET", "wallet/bought"), [])
        self.assertEqual(self.ann.tries("POST", f"{self.path}/code"), "401 not_authorized")
        [received] = self.ben.does("GET", "wallet/received")
        self.assertEqual(self.ben.does("GET", f"{self.order}/tickets"), [received])
        for old in (self.ticket, replaced):
            self.assertEqual(self.seller.scan(old), "410 code_replaced")
        self.seller.does("POST", f"{self.order}/refunds")
        self.assertEqual(self.seller.scan(received), "410 ticket_void")
        self.assertEqual(self.seller.does("GET", "tickets/mine")[0]["status"], "void")

    def test_a_resale_respects_the_cap_and_refunds_the_reseller(self):
        resale = f"{self.path}/resale"
        self.seller.does("PUT", f"{resale}-cap", price=15)
        self.assertEqual(self.ann.tries("POST", resale, price=15.01), "400 resale_price_too_high")
        self.ann.does("POST", resale, price=9)
        self.assertEqual(self.ann.does("DELETE", resale)["price"], 20)
        self.ann.does("POST", resale, price=15)
        self.assertIn(self.ticket["id"], self.ben.call("GET", "tickets?q=concert").text)
        order = self.ben.does("POST", "orders", ticketId=self.ticket["id"])
        self.assertEqual(self.seller.scan(self.ticket), "409 resale_in_progress")
        [bought] = self.ben.pay(order)
        self.assertEqual(self.seller.scan(self.ticket), "410 code_replaced")
        eventually("the refund", lambda: self.ann.refunded(self.ticket) == 15)
        self.assertEqual(self.ann.does("GET", f"{self.order}/tickets")[0]["status"], "resold")
        self.assertEqual(self.seller.scan(bought), "201")
        history = self.ben.does("GET", f"{self.path}/history")
        for after in range(len(history)):
            self.assertEqual(self.ben.does("GET", f"{self.path}/history?after={after}"),
                             history[after + 1:])

    def test_the_tickets_of_one_show_order_go_their_own_ways(self):
        show = self.seller.does(
            "POST", "shows", title="Opera", venue="Hall", startsAt="2099-06-14T19:30",
            timeZone="Europe/Berlin", resaleCapPercent=50,
            categories=[{"name": "Floor", "price": 20, "capacity": 5}])["id"]
        self.seller.does("POST", f"shows/{show}/publish")
        kept, given, resold, refunded, offered = self.ann.pay(self.ann.does(
            "POST", "orders", showId=show, items=[{"category": "Floor", "quantity": 5}]))
        self.assertEqual((kept["category"], kept["resaleLimit"]), ("Floor", 10))
        self.seller.does("PUT", f"shows/{show}", title="Tosca")
        self.assertEqual(self.ann.does("GET", f"tickets/{kept['id']}/code")["title"], "Tosca")
        self.ann.does("POST", f"tickets/{given['id']}/transfer", email=self.ben.email)
        for each in (resold, offered):
            self.ann.does("POST", f"tickets/{each['id']}/resale", price=10)
        bought = self.ben.buy(resold["id"])
        self.seller.does("POST", f"orders/{kept['orderId']}/refunds", ticketIds=[refunded["id"]])
        [received] = self.ben.does("GET", f"orders/{kept['orderId']}/tickets")
        staff = self.seller.hire(showId=show)[0]
        self.assertEqual(
            [staff.scan(each) for each in (kept, bought, given, resold, refunded, self.ticket)],
            ["201", "201", *["410 code_replaced"] * 2, "410 ticket_void", "403 wrong_door"])
        self.assertEqual(len(staff.does("GET", f"door/lists/{show}")), 4)
        self.assertEqual(self.ben.tries("GET", f"door/lists/{show}"), "401 not_authorized")
        eventually("both refunds", lambda: self.ann.refunded(kept) == 30)
        self.seller.does("POST", f"shows/{show}/cancel")
        eventually("all money to go back",
                   lambda: (self.ann.refunded(kept), self.ben.refunded(bought)) == (100, 10))
        self.assertEqual(staff.scan(received), "410 ticket_void")
        self.assertNotIn(offered["id"], self.ben.call("GET", "tickets").text)

    def test_a_seller_withdraws_only_an_unsold_listing(self):
        ticket = self.seller.sell()
        path = f"tickets/{ticket}"
        self.assertEqual(self.seller.tries("DELETE", self.path), "400 ticket_reserved")
        self.assertEqual(self.ann.tries("DELETE", path), "401 not_authorized")
        self.node.call("DELETE", f"/api/{path}", None,
                       self.seller.headers | {"If-Match": '"3"'}, 412)
        self.assertEqual([self.seller.tries("DELETE", path) for _ in range(2)], ["204"] * 2)
        self.assertEqual(self.ann.tries("GET", path), "404 not_found")
        self.assertEqual(self.ann.tries("POST", "orders", ticketId=ticket), "400 ticket_withdrawn")
        self.assertNotIn(ticket, self.ann.call("GET", "tickets?q=concert").text)


class AcrossRestarts(unittest.TestCase):
    def setUp(self):
        self.program = program_in(self.enterContext(tempfile.TemporaryDirectory()))

    def test_keys_survive_rotation_and_a_restore_until_they_are_revoked(self):
        with self.program.serve("data", SETTINGS) as node:
            seller, ann = Person(node), Person(node)
            old = ann.buy(seller.sell())
            keys = node.post("/api/admin/ticket-keys", None, OPERATOR).json["keys"]
            new = ann.buy(seller.sell())
            self.assertEqual([base64.b32decode(each["code"][2:])[:2].hex() for each in (old, new)],
                             [key["kid"] for key in keys])
        self.program.run("backup", "data", "--to", "backups")
        self.program.run("restore", "backups", "restored")
        with self.program.serve("restored", SETTINGS) as node:
            seller.node = ann.node = node
            self.assertEqual(node.get("/api/ticket-keys").json["keys"], keys)
            self.assertEqual(ann.does("GET", "wallet/bought"), [new, old])
            self.assertEqual(seller.scan(old), "201")
            seller.does("DELETE", f"check-ins/{old['id']}")
            revoke = f"admin/ticket-keys/{keys[0]['kid']}"
            self.assertEqual(seller.tries("DELETE", revoke), "401 not_authorized")
            Person(node, OPERATOR).does("DELETE", revoke)
            self.assertEqual(seller.scan(old), "410 code_key_revoked")
            self.assertEqual(list(map(seller.scan, ann.does("GET", "wallet/bought"))), ["201"] * 2)

    def assert_hidden(self, node, ticket):
        for path in ("tickets", "tickets?q=fraud", f"tickets/{ticket}", "events?after=0",
                     f"tickets/{ticket}/history", f"tickets/{ticket}/history?limit=1"):
            self.assertNotIn("Fraud", node.call("GET", f"/api/{path}").text, path)
        for _ in range(4):  # each I/O thread has its own cache of recent events
            with event_stream(node, "?after=0") as read_to:
                self.assertIn("Removed by the operator", read_to(ticket))

    def test_a_takedown_hides_every_title_that_the_listing_had(self):
        with self.program.serve("data", SETTINGS) as node, event_stream(node) as read_to:
            seller, ann = Person(node), Person(node)
            ticket = seller.sell("Fraud one")
            seller.does("PUT", f"tickets/{ticket}", title="Fraud two", price=5)
            order = ann.does("POST", "orders", ticketId=ticket)["id"]
            Person(node, OPERATOR).does("DELETE", f"admin/tickets/{ticket}", reason="reported")
            read_to("taken_down")
            self.assertEqual(ann.does("GET", f"orders/{order}")["status"], "cancelled")
            self.assertEqual(seller.tries("PUT", f"tickets/{ticket}", title="Fraud", price=5),
                             "400 ticket_withdrawn")
            self.assert_hidden(node, ticket)
        exported = self.program.run("export", "data")
        self.assertIn(ticket, exported)
        self.assertNotIn("Fraud", exported)
        with self.program.serve("data", SETTINGS) as node:
            self.assert_hidden(node, ticket)


if __name__ == "__main__":
    unittest.main()
