"""A shop with the default allowances and approval, and people on networks of their own."""
import itertools
import re
import subprocess
import sys
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tests/customers"), str(ROOT / "tests/compat")]

from person import SHOW, Person, outcome, places  # noqa: E402
from program import OPERATOR, eventually, serve_cluster  # noqa: E402
from shared_shop import SharedShop, together  # noqa: E402
from team import Team  # noqa: E402

__all__ = ["SHOW", "Team", "eventually", "outcome", "places", "together"]

PASSWORD = "blue tram river"
NUMBERS = itertools.count(1)


def new_network():
    number = next(NUMBERS)
    return f"10.0.{number // 250}.{number % 250 + 1}"


def totp(secret, steps_ahead=0):
    at = int(time.time()) + 30 * steps_ahead
    return subprocess.check_output(["oathtool", "--totp", "--base32", f"--now=@{at}", secret],
                                   text=True).strip()


class Browser(Person):
    """It keeps the session cookie, and one visitor's token."""

    def __init__(self, case, network=None, email=None, node=None):
        super().__init__(node or case.node, {"X-Forwarded-For": network or new_network()})
        self.case, self.email, self.visitor = case, email or self.email, None

    def call(self, method, path, key=None, headers=None, **body):
        more = (headers or {}) | ({"Idempotency-Key": key} if key else {})
        answer = self.node.call(method, f"/api/{path}", body or None, self.headers | more)
        if answer.headers.get("Set-Cookie", "").startswith("express:sess="):
            self.headers |= answer.session
        return answer

    def sign_up(self):
        self.id = self.does("POST", "users/signup", email=self.email, password=PASSWORD)["id"]
        return self

    def tries_to_sign_in(self, **more):
        return self.tries("POST", "users/signin", email=self.email, password=PASSWORD, **more)

    def mailed_token(self, subject, request):
        """The token in the mail that `request` causes."""
        before = len(self.case.received(self, subject))
        request()
        mails = eventually(f"the mail '{subject}'",
                           lambda: self.case.received(self, subject)[before:])
        return re.findall(r"#token=(\w+)", mails[0].text)[0]

    def link(self):
        return self.mailed_token("Your sign-in link",
                                 lambda: self.does("POST", "users/link", email=self.email))

    def reset_link(self):
        return self.mailed_token(
            "Reset", lambda: self.does("POST", "users/password-reset", email=self.email))

    def prove(self, **more):
        opened = self.does("POST", "users/link/complete", token=self.link(), **more)
        self.id, self.opened = opened["id"], opened["orderIds"]
        return self

    def set_second_factor(self):
        """Uses up the code of the present time step."""
        made = self.does("POST", "users/second-factor/secret")
        self.secret = made["secret"]
        self.recovery_codes = self.does("POST", "users/second-factor", token=made["token"],
                                        code=totp(self.secret), password=PASSWORD)["recoveryCodes"]
        return self

    def as_visitor(self):
        self.visitor = self.visitor or self.does("POST", "guests")["token"]
        return {"Authorization": f"Bearer {self.visitor}"}

    def order_as_guest(self, show, quantity=1, email=None):
        return self.call("POST", "guests/orders", headers=self.as_visitor(), name="Ann Lee",
                         email=email or self.email, **places(show, quantity))

    def pay_as_guest(self, order, card="tok_visa"):
        return self.call("POST", "payments", headers=link_of(order), orderId=order["orderId"],
                         token=card)

    def buy_as_guest(self, show, quantity=1, email=None):
        answer = self.order_as_guest(show, quantity, email)
        assert answer.status == 201, answer.text
        paid = self.pay_as_guest(answer.json)
        assert paid.status == 201, paid.text
        return answer.json

    def queue(self, show, method="POST"):
        return self.does(method, f"shows/{show}/queue", headers=self.as_visitor())

    def order_ids(self):
        return [order["id"] for order in self.does("GET", "orders")]


class PatientBrowser(Browser):
    """Like the page, it waits when its network has sent too many requests."""

    def call(self, *arguments, **more):
        while outcome(answer := super().call(*arguments, **more)) == "429 too_many_requests":
            time.sleep(int(answer.headers["Retry-After"]))
        return answer


def link_of(order):
    return {"Authorization": f"Bearer {order['token']}"}


class FairShop(SharedShop):
    sends_mail = True
    arguments = ("--config", str(ROOT / "config/production.toml"))
    allowances = {}
    settings = {"server.profile": "rehearsal", "log.access": "false"}

    def setUp(self):
        self.people = []
        self.operator = self.visitor = Person(self.node, OPERATOR)
        self.seller = self.approved_seller()

    def person(self, headers=None):
        return Person(self.node, headers) if headers else self.member()

    def browser(self, *arguments, **more):
        return Browser(self, *arguments, **more)

    def member(self):
        """An account with a password and a proved address."""
        return self.browser().sign_up().prove()

    def approve(self, seller_id):
        self.operator.does("POST", f"admin/organisations/{seller_id}/approve", reason="Known")

    def approved_seller(self):
        seller = self.member()
        seller.does("PUT", f"organisations/{seller.id}", name="Town Theatre")
        self.approve(seller.id)
        return seller


class FairCluster(FairShop):
    data = "node1"

    @classmethod
    def start(cls, settings=None):
        cls.nodes = cls.enterClassContext(
            serve_cluster([cls.program] * 3, cls.settings, *cls.arguments))
        cls.node = cls.nodes[0]
        eventually("the cluster to serve", lambda: cls.node.call(
            "POST", "/api/users/link", {"email": "first@example.com"}).status == 202)
