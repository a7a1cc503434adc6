"""Records old_shops/: small shops whose data a later release has to convert.

Each is a cluster of one that is pinned to version 12, so it stores what release 0.3.0 stored.
NAME.tar.xz has its data directory, and NAME.json what the tests need to know about it.

USHER_BIN must accept that pin, as the program of commit 9b87c671 does. With tests/support,
tests/compat and tests/customers in PYTHONPATH, run: record_old_shops.py [CLASS...]
"""
import json
import time
import unittest
from typing import Any

from ledger_shop import HELD, LedgerShop
from old_shop import OLD_SHOPS
from person import Person
from program import cluster_settings, pack


class Recording(LedgerShop):
    sends_mail = True
    version = "12"

    @classmethod
    def setUpClass(cls) -> None:
        cls.settings = cluster_settings(1)[0] | HELD | {"cluster.version_max": cls.version}
        super().setUpClass()

    def setUp(self) -> None:
        self.orders: list[tuple[Person, str]] = []
        super(LedgerShop, self).setUp()  # there are no books to read
        self.named = {"seller": self.seller, "ann": self.ann, "ben": self.ben}
        self.show = self.seller.publish(price=100)

    def sign_up(self, name: str) -> Person:
        self.named[name] = self.person()
        return self.named[name]

    def edit(self, **fields: Any) -> None:
        self.seller.does("PUT", f"shows/{self.show}", **fields)

    def show_version(self) -> Any:
        return self.visitor.does("GET", f"shows/{self.show}")["version"]

    def save(self, name: str, **facts: Any) -> None:
        time.sleep(1)  # refunds and reversals finish in the background
        self.mails(self.seller, "")  # waits for an empty outbox
        self.node.process.stop()
        names = {person: name for name, person in self.named.items()}
        people = {name: {"id": person.id, "email": person.email, "headers": person.headers}
                  for name, person in self.named.items()}
        recorded = {"time": int(time.time()), "show": self.show, "people": people, "facts": facts,
                    "orders": [[names[buyer], order] for buyer, order in self.orders]}
        (OLD_SHOPS / f"{name}.json").write_text(json.dumps(recorded) + "\n")
        pack(OLD_SHOPS / f"{name}.tar.xz", self.program.folder, ["data"])


class FailedResales(Recording):
    def runTest(self) -> None:
        *offered, kept = self.book(self.ann, 5)
        sound, refunded, relisted, used = (self.resell(each, self.ann, self.ben, 60)
                                           for each in offered)
        self.assertEqual(self.seller.scan(used), "201")
        for ticket in (refunded, relisted, used):
            self.operator.does("POST", f"orders/{ticket['orderId']}/refunds",
                               relist=ticket is relisted)
        self.save("failed_resales", kept=kept, sound=sound, refunded=refunded, used=used)


class ResaleChain(Recording):
    def runTest(self) -> None:
        first = self.buy_listing(self.ann)
        second = self.resell(first, self.ann, self.ben, 60)
        third = self.resell(second, self.ben, self.sign_up("third"), 80, "laterDispute")
        self.charge_back(third)
        self.save("resale_chain", sales=[first, second, third])


class Reversals(Recording):
    def runTest(self) -> None:
        lost = self.buy_listing(self.ann, "laterDispute")
        self.charge_back(lost)
        owed, repaid = (self.buy_listing(buyer, "refundFail") for buyer in (self.ann, self.ben))
        for ticket in (owed, repaid):
            self.seller.refund(ticket)
            self.settles_at(lambda t=ticket: self.sale(t)["refunds"][0]["status"], "failed")
        self.operator.refund(repaid)
        self.settles_at(lambda: self.ben.refunded(repaid), 100)
        resold = self.resell(self.book(self.ann)[0], self.ann, self.ben, 60)
        undone, _ = (self.resell(self.buy_listing(self.ben), self.ben, self.ann, 60)
                     for _ in range(2))
        self.operator.refund(undone)
        self.cancel_show()
        self.settles_at(lambda: self.ben.refunded(resold), 60)
        self.save("reversals", lost=lost)


class Edits(Recording):
    def runTest(self) -> None:
        own, given = self.book(self.ann, 2)
        given = self.ann.transfer(given, self.ben)
        unpaid = self.sign_up("unpaid").hold(self.show)
        self.edit(title="Ball", startsAt="2037-06-15T19:30")
        self.book(self.sign_up("later"))
        self.show = self.seller.publish()
        self.book(self.sign_up("twice"))
        self.edit(startsAt="2037-06-16T19:30")
        self.edit(venue="Arena")
        self.show = self.seller.publish()
        self.book(self.sign_up("untouched"))
        self.edit(description="With an interval")
        self.save("edits", own=own, given=given, unpaid=unpaid, version=self.show_version())


class Offers(Recording):
    def runTest(self) -> None:
        [capped] = self.book(self.ben)
        self.ben.resell(capped, 90)
        self.edit(resaleCapPercent=50)
        self.show = self.seller.publish(price=100)
        [stopped] = self.book(self.ann)
        self.ann.resell(stopped, 90)
        self.seller.does("POST", f"shows/{self.show}/stop")
        self.save("offers", capped=capped, stopped=stopped, version=self.show_version())


class BeforeBaskets(Recording):
    version = "13"  # release 0.4.0

    def runTest(self) -> None:
        dearer = self.seller.publish(price=130)
        [paid] = self.book(self.ann)
        unpaid = [self.ann.hold(show)["id"] for show in (self.show, dearer)]
        self.save("before_baskets", dearer=dearer, paid=paid, unpaid=unpaid)


if __name__ == "__main__":
    unittest.main()
