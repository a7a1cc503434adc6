"""A test that starts from a shop in old_shops/, which record_old_shops.py has recorded."""
import json
import os
import unittest
from pathlib import Path
from typing import Any, Iterator

from ledger_shop import HELD, LedgerShop
from person import Person
from program import OPERATOR, cluster_settings, eventually

OLD_SHOPS = Path(__file__).parent / "old_shops"


@unittest.skipUnless(Path(os.environ["USHER_BIN"]).with_name("libusher_raft.so").exists(),
                     "built without Raft")
class OldShop(LedgerShop):
    """The data is converted only once, so each subclass has one test."""
    sends_mail = True
    name: str
    days_later = 0  # than the recording, whatever today's date is

    @classmethod
    def setUpClass(cls) -> None:
        cls.settings = cluster_settings(1)[0] | HELD
        cls.recorded = json.loads((OLD_SHOPS / f"{cls.name}.json").read_text())
        super().setUpClass()

    @classmethod
    def start(cls, settings: dict[str, str] | None = None) -> None:
        if not (cls.program.folder / "data").exists():
            cls.program.unpack(OLD_SHOPS / f"{cls.name}.tar.xz",
                               cls.recorded["time"] + cls.days_later * 86_400)
        super().start(settings)

    def setUp(self) -> None:
        self.people: list[Person] = []
        self.operator, self.visitor = self.person(OPERATOR), self.person({})
        self.named = {name: self.recorded_person(each)
                      for name, each in self.recorded["people"].items()}
        self.seller, self.ann, self.ben = (self.named[name] for name in ("seller", "ann", "ben"))
        self.orders = [(self.named[buyer], order) for buyer, order in self.recorded["orders"]]
        self.show, self.facts = self.recorded["show"], self.recorded["facts"]
        self.commission_before = 0
        self.wait_until_opened()

    def recorded_person(self, recorded: dict[str, Any]) -> Person:
        person: Person = self.person(recorded["headers"])
        person.id, person.email = recorded["id"], recorded["email"]
        return person

    def wait_until_opened(self) -> None:
        eventually("the opening balances", lambda: self.operator.call(
            "GET", "admin/ledger").json.get("hasUnopenedBooks") is False)

    def before_and_after_a_restart(self) -> Iterator[None]:
        yield
        self.restart()
        self.wait_until_opened()
        yield
