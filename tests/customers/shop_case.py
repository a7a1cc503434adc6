"""A test case with a mail server and a working directory for real nodes."""
import os
import re
import sys
import tempfile
import unittest
import urllib.request
from dataclasses import dataclass
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/compat"))

from mail_server import Mail, MailServer  # noqa: E402
from program import CHEAP, OPERATOR, Program, eventually, serve_cluster  # noqa: E402

PASSWORD = "a pass word"
PUBLIC_URL = "https://tickets.example"


@dataclass
class User:
    email: str
    id: str
    session: dict[str, str]


class ShopCase(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.program = Program(Path(os.environ["USHER_BIN"]).resolve(), self.folder)
        self.start_mail_server()

    def start_mail_server(self, **options: Any) -> None:
        self.server = MailServer(**options)
        self.addCleanup(self.server.close)
        self.settings = CHEAP | {"mail.smtp_url": f"smtp://127.0.0.1:{self.server.port}",
                                 "server.public_url": PUBLIC_URL}

    def start(self, settings: dict[str, str] | None = None, *arguments: str) -> None:
        self.node = self.enterContext(
            self.program.serve("data", self.settings | (settings or {}), *arguments))

    def start_cluster(self, settings: dict[str, str]) -> list[Any]:
        if not self.program.binary.with_name("libusher_raft.so").exists():
            self.skipTest("this build has no Raft library")
        nodes = self.enterContext(serve_cluster([self.program] * 3, self.settings | settings))
        self.node = nodes[0]
        return list(nodes)

    def kill(self) -> None:
        self.node.process.crash()

    def sign_up(self, email: str) -> User:
        answer = self.node.post("/api/users/signup", {"email": email, "password": PASSWORD})
        return User(email, answer.json["id"], answer.session)

    def confirm(self, user: User) -> User:
        body = {"token": self.token(user, "Confirm")}
        user.session = self.node.post("/api/users/confirmation/complete", body, user.session,
                                      200).session
        return user

    def offer(self, seller: User, title: str = "Jazz") -> Any:
        body = {"title": title, "price": 12.5}
        return self.node.post("/api/tickets", body, seller.session).json["id"]

    def publish(self, seller: User, **fields: Any) -> Any:
        body = {"title": "Gala", "venue": "Town Hall", "startsAt": "2037-06-14T19:30",
                "timeZone": "Asia/Kolkata",
                "categories": [{"name": "Floor", "price": 20, "capacity": 50}], **fields}
        show = self.node.post("/api/shows", body, seller.session).json["id"]
        self.node.post(f"/api/shows/{show}/publish", {}, seller.session, 200)
        return show

    def buy(self, buyer: User, **wanted: Any) -> Any:
        order = self.node.post("/api/orders", wanted, buyer.session).json["id"]
        self.node.post("/api/payments", {"orderId": order, "token": "tok_visa"}, buyer.session)
        return order

    def download(self, path: str, user: User) -> bytes:
        request = urllib.request.Request(f"http://127.0.0.1:{self.node.port}{path}",
                                         headers=user.session)
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as answer:
            return bytes(answer.read())

    def admin(self, method: str, path: str, expect: int = 200, **body: str) -> Any:
        return self.node.call(method, f"/api/admin/{path}", body or None, OPERATOR, expect)

    def outbox(self) -> Any:
        return self.admin("GET", "mail").json

    def drain(self) -> None:
        eventually("an empty outbox", lambda: self.outbox()["waiting"] == 0)

    def mails(self, user: User, subject: str = "") -> list[Mail]:
        """All that the user has received once the outbox is empty."""
        self.drain()
        return [mail for mail in self.server.mails
                if mail.to == user.email and mail.subject.startswith(subject)]

    def token(self, user: User, subject: str) -> str:
        text = self.mails(user, subject)[-1].text
        return str(re.findall(rf"{PUBLIC_URL}/auth/\w+#token=(\w+)", text)[0])
