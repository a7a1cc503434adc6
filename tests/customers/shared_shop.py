"""A test case whose tests share one node. Each test has new people, so they do not interfere."""
import os
import re
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from mail_server import MailServer
from node_process import ROOMY
from person import Person
from program import CHEAP, OPERATOR, Program, eventually


def together(*actions):
    with ThreadPoolExecutor(len(actions)) as pool:
        return list(pool.map(lambda action: action(), actions))


class SharedShop(unittest.TestCase):
    settings = {}
    allowances = ROOMY
    arguments = ()
    sends_mail = False
    confirms_people = True  # in a shop with mail, where much needs a confirmed address
    data = "data"  # the directory that is verified

    @classmethod
    def setUpClass(cls):
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.program = Program(Path(os.environ["USHER_BIN"]).resolve(), folder)
        cheap = {name: value for name, value in CHEAP.items() if name not in ROOMY}
        cls.settings = cheap | cls.allowances | cls.settings
        if cls.sends_mail:
            cls.mail_server = MailServer()
            cls.addClassCleanup(cls.mail_server.close)
            cls.settings |= {"mail.smtp_url": f"smtp://127.0.0.1:{cls.mail_server.port}",
                             "server.public_url": "https://tickets.example"}
        cls.addClassCleanup(cls.program.run, "verify", cls.data)  # once the node has stopped
        cls.start()

    @classmethod
    def start(cls, settings=None):
        cls.node = cls.enterClassContext(
            cls.program.serve("data", cls.settings | (settings or {}), *cls.arguments))
        cls.node.wait_until_ready()

    def setUp(self):
        self.people = []
        self.seller, self.ann, self.ben = (self.person() for _ in range(3))
        self.operator, self.visitor = self.person(OPERATOR), self.person({})

    def person(self, headers=None, confirmed=True, **more):
        self.people.append(person := Person(self.node, headers, **more))
        if headers is None and confirmed and self.sends_mail and self.confirms_people:
            self.confirm(person)
        return person

    def confirm(self, person):
        [mail] = eventually("the confirmation mail", lambda: self.received(person, "Confirm"))
        answer = person.call("POST", "users/confirmation/complete",
                             token=re.findall(r"#token=(\w+)", mail.text)[0])
        assert answer.status == 200, answer.text
        person.headers = answer.session

    def restart(self, settings=None):
        """Kills the node, so it has no time to finish any work."""
        self.node.process.crash()
        self.start(settings)
        for person in self.people:
            person.node = self.node

    def block(self, person):
        self.operator.does("POST", f"admin/accounts/{person.id}/block", reason="fraud")

    def unblock(self, person):
        """Also signs the person in again."""
        self.operator.does("POST", f"admin/accounts/{person.id}/unblock", reason="mistake")
        person.sign_in()

    def audit_of(self, target):
        return [(row["action"], row["reason"])
                for row in self.operator.does("GET", "admin/audit") if row["target"] == target]

    def available(self, show):
        return self.visitor.does("GET", f"shows/{show}")["available"]

    def received(self, person, subject):
        return [mail for mail in self.mail_server.mails
                if mail.to == person.email and mail.subject.startswith(subject)]

    def mails(self, person, subject):
        """All that the person has received once the outbox is empty."""
        eventually("an empty outbox",
                   lambda: self.operator.does("GET", "admin/mail")["waiting"] == 0)
        return self.received(person, subject)

    def only_mail(self, person, subject):
        """Waits for it, because it may not be in the outbox yet."""
        eventually(f"the mail '{subject}'", lambda: self.received(person, subject))
        [mail] = self.mails(person, subject)
        return mail

    def link_token(self, person, subject):
        return re.findall(r"#token=(\w+)", self.only_mail(person, subject).text)[0]
