"""Every node finds a ticket at once, however its records got there. Usage: PROGRAM BUILD_FOLDER"""
import json
import os
import signal
import sys
import tempfile
import time
import unittest
import urllib.error
import urllib.request
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.dont_write_bytecode = True
sys.path.insert(0, str(ROOT / "bench"))

from harness.cluster import UsherCluster, figure  # noqa: E402
from harness.processes import run_once  # noqa: E402
from harness.systems import Context, Usher  # noqa: E402

BUILD = Path(sys.argv.pop(1)).resolve()


class ClusterSearch(unittest.TestCase):
    cookie = ""

    def ask(self, node, method, path, body=None, **headers):
        """Repeats only after 503, which an election may cause: never after a stale answer."""
        request = urllib.request.Request(
            f"http://127.0.0.1:{node.port}{path}", body and json.dumps(body).encode(),
            {"Content-Type": "application/json", "Cookie": self.cookie, **headers}, method=method)
        deadline = time.monotonic() + 60
        while True:
            try:
                with urllib.request.urlopen(request, timeout=60) as reply:
                    if cookies := reply.headers.get_all("Set-Cookie"):
                        self.cookie = "; ".join(each.split(";")[0] for each in cookies)
                    return json.load(reply)
            except urllib.error.HTTPError as error:
                if error.code != 503 or time.monotonic() > deadline:
                    raise
                time.sleep(0.1)

    def create(self, node, title):
        return self.ask(node, "POST", "/api/tickets", {"title": title, "price": 5},
                        **{"Idempotency-Key": title.encode().hex()})["id"]

    def edit(self, node, ticket, title):
        self.ask(node, "PUT", f"/api/tickets/{ticket}", {"title": title, "price": 5})

    def expect(self, cluster, query, ids):
        for node in reversed(cluster.nodes):
            found = self.ask(node, "GET", f"/api/tickets?limit=20&q={query}")
            self.assertEqual([ticket["id"] for ticket in found], ids, query)
            self.assertEqual(figure(node.port, "usher_search_scans_total"), 0)

    def test_after_restore_replication_crash_and_snapshot_transfer(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        context = Context(BUILD, folder, "0123456789abcdef" * 4, ROOT / "config" / "course.toml",
                          ["--set=journal.shard_count=4"])
        with Usher(context).start(folder) as alone:
            self.ask(alone, "POST", "/api/users/signup",
                     {"email": "seller@example.com", "password": "a long password"})
            quartet = self.create(alone, "Harbour Quartet, 14 June")
        usher, backups = str(BUILD / "usher"), str(folder / "backups")
        run_once([usher, "backup", str(folder / "data"), "--to", backups])
        for number in (1, 2, 3):
            run_once([usher, "restore", backups, str(folder / f"node-{number}" / "data")])

        cluster = self.enterContext(UsherCluster(context).start(folder))
        first, second, third = cluster.nodes
        self.expect(cluster, "quartet+harbour", [quartet])
        yak = self.create(second, "Yak parade")
        self.expect(cluster, "yak", [yak])
        for day in range(9):
            self.edit(cluster.nodes[day % 3], yak, f"Yak parade, day {day}")
            self.expect(cluster, f"{day}+yak", [yak])

        # The third node keeps its index. The others restart, and so lose the log that it misses.
        transfers = figure(third.port, "usher_shard_copies_total")
        os.kill(third.pids[0], signal.SIGSTOP)
        try:
            for title in ("Harbour Trio", "Harbour Quintet"):
                self.edit(first, quartet, title)
                cluster.kill([first, second])
                cluster.start_nodes([first, second])
        finally:
            os.kill(third.pids[0], signal.SIGCONT)
        self.expect(cluster, "quintet", [quartet])
        self.expect(cluster, "quartet", [])
        self.assertGreater(figure(third.port, "usher_shard_copies_total"), transfers)


if __name__ == "__main__":
    unittest.main()
