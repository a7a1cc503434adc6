"""A running shop with a seller and a buyer."""
import os
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/compat"))

from program import OPERATOR, SMALL, Program, eventually, serve_cluster  # noqa: E402

__all__ = ["DETAILS", "OPERATOR", "ROOT", "SMALL", "ShopTest", "eventually", "serve_cluster"]

STALLS = {"name": "Stalls", "price": 20}
DETAILS = {"title": "Concert", "venue": "Hall", "startsAt": "2047-06-14T19:30",
           "timeZone": "Europe/Berlin", "categories": [STALLS]}


class ShopTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.program = Program(Path(os.environ["USHER_BIN"]).resolve(), folder)
        cls.node = cls.enterClassContext(cls.program.serve("data", SMALL))
        cls.seller, cls.buyer = (cls.sign_up(cls.node, name) for name in ("ann", "ben"))

    @staticmethod
    def sign_up(node, name):
        return node.post("/api/users/signup",
                         {"email": f"{name}@example.com", "password": "a pass word"}).session

    def create(self, expect=201, **fields):
        """The following methods are about this show."""
        show = self.node.post("/api/shows", DETAILS | fields, self.seller, expect).json
        self.id = show.get("id")
        return show

    def call(self, method, path="", body=None, expect=200, headers=None):
        return self.node.call(method, f"/api/shows/{self.id}{path}", body,
                              self.seller | (headers or {}), expect)

    def get(self, path=""):
        return self.call("GET", path).json

    def upload(self, file, expect=200, query="", kind="text/csv"):
        headers = {"Content-Type": "application/json" if isinstance(file, dict) else kind}
        body = file.encode() if isinstance(file, str) else file
        return self.call("PUT", "/seats" + query, body, expect, headers).json

    def publish(self, seats=None, **fields):
        self.create(**fields)
        if seats:
            self.upload(seats)
        return self.call("POST", "/publish").json

    def order(self, expect=201, **quantities):
        items = [{"category": name, "quantity": count} for name, count in quantities.items()]
        body = {"showId": self.id, "items": items}
        return self.node.post("/api/orders", body, self.buyer, expect).json

    def pay(self, order):
        self.node.post("/api/payments", {"orderId": order["id"], "token": "tok_visa"}, self.buyer)

    def assert_error(self, answer, pattern):
        self.assertRegex(answer["errors"][0]["message"], pattern)
