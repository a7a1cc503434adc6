"""Real nodes keep their totals and names across a stop, a crash and a failover."""
import re
import unittest
from typing import Any

from checksum import crc32c
from program import OPERATOR, eventually
from shop_case import ShopCase
from traces import files_with

QUICK_ROUNDS = {"journal.erase_delay": "100ms"}
NAME = "zqxjkvwy"


class StoredTotals(ShopCase):
    def open_sale(self) -> Any:
        self.seller = self.sign_up("seller@example.com")
        self.show = self.publish(self.seller, categories=[
            {"name": "Floor", "price": 20, "capacity": 500}])
        return self.sell(NAME)

    def sell(self, name: str) -> Any:
        body = {"showId": self.show, "items": [{"category": "Floor", "quantity": 5}],
                "payment": "cash", "name": name}
        return self.node.post("/api/box-office/sales", body, self.seller.session).json["orderId"]

    def takings_and_found(self) -> tuple[int, int]:
        sales = self.node.get(f"/api/shows/{self.show}/sales", self.seller.session)
        found = self.node.post("/api/seller/orders/search", {"text": NAME},
                               self.seller.session, 200)
        return sales.json["takings"], len(found.json)

    def records_read(self) -> int:
        text = self.node.get("/metrics", OPERATOR).text
        return int(re.findall(r"^usher_ledger_totals_records_total (\d+)", text, re.M)[0])

    def test_a_start_after_a_stop_reads_no_record_and_still_erases(self) -> None:
        self.start()
        order = self.open_sale()
        self.drain()
        self.node.process.stop()
        self.start(QUICK_ROUNDS)
        self.assertEqual((self.takings_and_found(), self.records_read()), ((100, 1), 0))
        self.assertTrue(files_with(self.folder / "data/totals", NAME.encode()))
        self.node.call("DELETE", f"/api/orders/{order}/contact", None, self.seller.session, 200)
        eventually("the erasure", lambda: not files_with(self.folder / "data", NAME.encode()))
        self.sell("Kim")
        self.kill()
        self.program.run("verify", "data")
        self.start()
        self.assertEqual(self.takings_and_found(), (200, 0))

    def test_verify_reports_a_wrong_checkpoint_and_rebuild_removes_it(self) -> None:
        self.start()
        self.open_sale()
        self.node.process.stop()
        for file in self.folder.glob("data/totals/*.names"):
            body = file.read_bytes()[:-4].replace(NAME.encode(), NAME[::-1].encode())
            file.write_bytes(body + crc32c(body).to_bytes(4, "big"))
        with self.assertRaisesRegex(AssertionError, "stored totals or names differ"):
            self.program.run("verify", "data")
        self.program.run("rebuild", "data")
        self.program.run("verify", "data")
        self.start()
        self.assertEqual(self.takings_and_found(), (100, 1))

    def test_every_replica_stores_and_erases_without_being_asked(self) -> None:
        nodes = self.start_cluster(QUICK_ROUNDS)
        order = self.open_sale()
        for _ in range(39):
            self.sell("Kim")

        def replicas_with_name() -> int:
            return sum(bool(files_with(folder, NAME.encode()))
                       for folder in self.folder.glob("node?/totals"))

        eventually("the checkpoints", lambda: replicas_with_name() == 3)
        self.node.call("DELETE", f"/api/orders/{order}/contact", None, self.seller.session, 200)
        eventually("the erasure", lambda: replicas_with_name() == 0)
        self.kill()
        self.node = nodes[1]
        before = self.records_read()
        eventually("new leaders", lambda: self.node.call(
            "GET", "/api/seller/totals", None, self.seller.session).status == 200)
        self.assertEqual(self.takings_and_found(), (4000, 0))
        self.assertLess(self.records_read() - before, 40)  # fewer than there are orders
        self.program.run("verify", "node1")


if __name__ == "__main__":
    unittest.main()
