"""Oversized input, and bodies and secret files as real clients and editors produce them."""
import base64
import hmac
import json
import os
import tempfile
import unittest
from pathlib import Path

from program import JWT_KEY, OPERATOR, SECRETS, SMALL, Program, serve_cluster

BINARY = Path(os.environ["USHER_BIN"])
ADA = {"email": "ada@example.com", "password": "blue tram river"}
MARKS = "a" + "\u0301" * 60_000 + "\u0316" * 60_000


class Requests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.program = Program(BINARY, Path(cls.enterClassContext(tempfile.TemporaryDirectory())))
        cls.node = cls.enterClassContext(cls.program.serve("data", SMALL))
        cls.user = cls.node.post("/api/users/signup", ADA).session

    def error(self, path, body):
        (error,) = self.node.post(path, body, self.user, 400).json["errors"]
        return error["message"]

    def price_error(self, price):
        return self.error("/api/tickets", {"title": "Concert", "price": price})

    def test_oversized_fields_are_refused(self):
        for path, body, message in [
                ("users/signup", ADA | {"password": MARKS}, "between 10 and 128 characters"),
                ("users/signup", ADA | {"email": MARKS + "@example.com"}, "Email must be valid"),
                ("users/signin", ADA | {"password": MARKS}, "Invalid credentials"),
                ("tickets", {"title": MARKS, "price": 5}, "at most 200 characters")]:
            self.assertIn(message, self.error(f"/api/{path}", body))

    def test_length_limits_count_normalized_characters(self):
        letter = "\u03b1\u0313\u0300\u0345"  # composes to U+1F82
        ticket = self.node.post("/api/tickets", {"title": letter * 200, "price": 5}, self.user)
        self.assertEqual(ticket.json["title"], "\u1f82" * 200)
        self.node.post("/api/users/signup", {"email": "b@example.com", "password": letter * 20})

    def test_a_long_unknown_parameter_is_reported_truncated(self):
        answer = self.node.call("GET", "/api/tickets?" + "x" * 5000, expect=400)
        self.assertEqual(answer.json["errors"][0]["field"], "x" * 100)

    def test_a_price_in_a_local_notation_names_the_cause(self):
        for price in ("19,99", "1,234.50", "1.234,50", "20,-"):
            self.assertIn("must not contain a comma", self.price_error(price))
        for price in ("$19.99", "19.99 \u20ac", "1 234", "1'234", "1.234.567", "\uff11\uff19"):
            self.assertIn("must be a plain number", self.price_error(price))
        for price in ("", "0", "-5", "abc", "0x10", " 5"):
            self.assertEqual(self.price_error(price), "Price must be greater than 0")

    def test_a_body_in_another_encoding_names_the_cause(self):
        body = '{"title":"Caf\u00e9","price":5}'
        self.assertIn("not valid UTF-8 (byte 0xe9 at offset 13)",
                      self.error("/api/tickets", body.encode("latin-1")))
        for encoding in ("utf-16", "utf-16-le", "utf-16-be"):
            self.assertIn("is UTF-16", self.error("/api/tickets", body.encode(encoding)))
        self.node.post("/api/tickets", body.encode("utf-8-sig"), self.user)

    def test_the_course_profile_keeps_its_messages(self):
        with self.program.serve("course", SMALL | {"server.profile": "course"}) as self.node:
            self.assertEqual(self.price_error("19,99"), "Price must be greater than 0")
            self.assertEqual(self.error("/api/tickets", b'{"title":"\xe9"}'), "Malformed JSON")


class SecretFiles(unittest.TestCase):
    def setUp(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.clean, self.marked = Program(BINARY, folder), Program(BINARY, folder)
        for name, secret in SECRETS.items():
            (folder / name).write_bytes(f"\ufeff{secret}\r\n\r\n".encode())
            self.marked.environment |= {name: "", f"{name}_FILE": name}

    def test_files_from_a_windows_editor_are_read_like_clean_ones(self):
        with self.marked.serve("data", SMALL) as node:
            node.get("/api/admin/stats", OPERATOR)
            session = node.post("/api/users/signup", ADA).session
            node.get("/api/orders", session)
            node.wait_for_log("byte order mark")
        token = json.loads(base64.b64decode(session["Cookie"].split("=", 1)[1]))["jwt"]
        signed, signature = token.rsplit(".", 1)
        self.assertEqual(base64.urlsafe_b64decode(signature + "="),
                         hmac.digest(JWT_KEY.encode(), signed.encode(), "sha256"))

    @unittest.skipUnless((BINARY.parent / "libusher_raft.so").exists(), "no Raft core")
    def test_nodes_with_and_without_a_byte_order_mark_form_one_cluster(self):
        with serve_cluster([self.clean, self.marked, self.clean], SMALL) as nodes:
            session = nodes[1].post("/api/users/signup", ADA).session
            for node in nodes:
                node.get("/api/orders", session)


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    raise SystemExit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
