"""A shop with payouts whose cluster stays at version 12 until a test upgrades it."""
import os
import unittest
from pathlib import Path

from ledger_shop import HELD, LedgerShop
from node_process import clock_ahead
from program import cluster_settings, eventually


@unittest.skipUnless(Path(os.environ["USHER_BIN"]).with_name("libusher_raft.so").exists(),
                     "built without Raft")
class PinnedShop(LedgerShop):
    """The version rises only once, so each subclass has one test."""
    sends_mail = True

    @classmethod
    def setUpClass(cls):
        cls.settings = cluster_settings(1)[0] | HELD | {"cluster.version_max": "12"}
        super().setUpClass()

    def setUp(self):
        self.orders, self.commission_before = [], 0
        super(LedgerShop, self).setUp()  # there are no books to read yet
        self.show = self.seller.publish(price=100)

    def let_days_pass(self, days):
        """From the next restart on."""
        self.program.environment = clock_ahead(days * 86_400)

    def upgrade(self):
        self.restart({"cluster.version_max": "0"})
        eventually("the opening balances", lambda: self.operator.call(
            "GET", "admin/ledger").json.get("hasUnopenedBooks") is False)
