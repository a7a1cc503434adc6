"""Every node finds a ticket at once, however its records got there. Usage: PROGRAM BUILD_FOLDER"""
import re
import signal
import sys
import tempfile
import unittest
from pathlib import Path

from node_process import ROOT, eventually, usher_binary
from program import SMALL, Program, cluster_settings

BINARY = usher_binary(Path(sys.argv.pop(1), "usher"))
COURSE = f"--config={ROOT}/config/course.toml"


def metric(node, name):
    return float(re.search(rf"^{name} (\S+)$", node.get("/metrics").text, re.M)[1])


class ClusterSearch(unittest.TestCase):
    def setUp(self):
        self.program = Program(BINARY, Path(self.enterContext(tempfile.TemporaryDirectory())))
        self.settings, self.nodes = cluster_settings(3), [None] * 3

    def start(self, *indexes):
        for index in indexes:
            self.nodes[index] = self.enterContext(
                self.program.serve(f"node{index}", SMALL | self.settings[index], COURSE))
        for index in indexes:
            self.nodes[index].wait_until_ready()

    def ask(self, node, method, path, body=None, **headers):
        """Repeats only after 503, which an election may cause: never after a stale answer."""
        def attempt():
            answer = node.call(method, path, body, self.session | headers)
            return answer.status != 503 and answer
        answer = eventually("a leader", attempt)
        self.assertLess(answer.status, 300, answer.text)
        return answer.json

    def create(self, node, title):
        return self.ask(node, "POST", "/api/tickets", {"title": title, "price": 5},
                        **{"Idempotency-Key": title.encode().hex()})["id"]

    def edit(self, node, ticket, title):
        self.ask(node, "PUT", f"/api/tickets/{ticket}", {"title": title, "price": 5})

    def expect(self, query, ids):
        for node in reversed(self.nodes):
            found = self.ask(node, "GET", f"/api/tickets?limit=20&q={query}")
            self.assertEqual([ticket["id"] for ticket in found], ids, query)
            self.assertEqual(metric(node, "usher_search_scans_total"), 0)

    def test_after_restore_replication_crash_and_snapshot_transfer(self):
        with self.program.serve("data", SMALL, COURSE) as alone:
            account = {"email": "seller@example.com", "password": "a long password"}
            self.session = alone.post("/api/users/signup", account).session
            quartet = self.create(alone, "Harbour Quartet, 14 June")
        self.program.run("backup", "data", "--to", "backups")
        for index in range(3):
            self.program.run("restore", "backups", f"node{index}")

        self.start(0, 1, 2)
        _, second, third = self.nodes
        self.expect("quartet+harbour", [quartet])
        yak = self.create(second, "Yak parade")
        self.expect("yak", [yak])
        for day in range(9):
            self.edit(self.nodes[day % 3], yak, f"Yak parade, day {day}")
            self.expect(f"{day}+yak", [yak])

        # The third node keeps its index. The others restart, and so lose the log that it misses.
        transfers = metric(third, "usher_shard_copies_total")
        third.process.send_signal(signal.SIGSTOP)
        try:
            for title in ("Harbour Trio", "Harbour Quintet"):
                self.edit(self.nodes[0], quartet, title)
                for node in self.nodes[:2]:
                    node.process.crash()
                self.start(0, 1)
        finally:
            third.process.send_signal(signal.SIGCONT)
        self.expect("quintet", [quartet])
        self.expect("quartet", [])
        self.assertGreater(metric(third, "usher_shard_copies_total"), transfers)


if __name__ == "__main__":
    unittest.main()
