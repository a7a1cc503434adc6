"""A cluster that grew from one node is as safe as one that was bootstrapped with all of them."""
import os
import shutil
import tempfile
import time
import unittest
from contextlib import ExitStack
from datetime import datetime
from pathlib import Path

from loopback import Node, eventually, usher
from node_process import clock_ahead


def start(*nodes):
    for node in nodes:
        node.start()


def kill(*nodes):
    for node in nodes:
        node.kill()


def wait_until_healthy(*nodes):
    eventually(lambda: all(node.sees_healthy(len(nodes)) for node in nodes))


def grow(first, *others):
    start(*others)
    for node in others:
        eventually(lambda: first.cluster("add", node.proxy.address)[0] == 0)
    wait_until_healthy(first, *others)


class Case(unittest.TestCase):
    def setUp(self):
        self.stack = self.enterContext(ExitStack())
        self.folder = Path(self.stack.enter_context(tempfile.TemporaryDirectory()))

    def tearDown(self):
        for log in sorted(self.folder.glob("*.log")):  # shown only after a failure
            print(log.name, *log.read_text().splitlines()[-15:], sep="\n")

    def nodes(self, count):
        nodes = [Node(self.stack, self.folder, number + 1) for number in range(count)]
        for node in nodes:
            node.take_new_address()
            role = "cluster.first_nodes" if node.number == 1 else "cluster.join"
            node.settings[role] = nodes[0].proxy.address
        nodes[0].settings["cluster.node"] = 1
        return nodes

    def grown(self, count=3, replicas="auto"):
        nodes = self.nodes(count)
        nodes[0].settings["cluster.replicas"] = replicas
        nodes[0].start()
        grow(*nodes)
        return nodes

    def expect(self, result, status, text=""):
        self.assertEqual(result[0], status, result[1])
        self.assertIn(text, result[1])

    def back_up(self, node):
        self.expect(usher("backup", "--node", node.url), 0)

    def restore(self, node):
        node.kill()
        shutil.rmtree(node.data)
        self.expect(usher("restore", f"{node.data}.backups", node.data), 0)
        node.start()

    def expect_refusal_to_serve(self, node, hint):
        eventually(lambda: hint in node.hint())
        time.sleep(3)  # it would have bootstrapped by now
        self.assertIn(hint, node.hint())
        self.assertEqual(node.ask("GET", "/api/tickets")[0], 503)


class Restore(Case):
    def test_a_backup_of_the_cluster_serves_alone_only_when_forced(self):
        one, two, three = self.grown()
        ticket = one.offer()
        self.back_up(one)
        self.restore(one)
        eventually(lambda: "running cluster" in one.hint())
        self.assertIn("stop all previous nodes and restart this one", one.hint())
        self.expect(one.cluster("force", "--accept-loss"), 1, "has contacted this node")
        kill(one, two, three)
        one.start()
        self.expect_refusal_to_serve(one, "larger cluster")
        self.expect(one.cluster("force"), 1, "--accept-loss")
        self.expect(one.cluster("force", "--accept-loss"), 0, "bootstrap")
        eventually(lambda: one.ask("GET", f"/api/tickets/{ticket}")[0] == 200)

        two.start()  # one old node has no quorum
        eventually(lambda: two.ask("GET", "/readyz")[0] == 503)
        time.sleep(2)  # it has called by now
        self.assertIsNone(one.process.poll())
        newer = one.offer()
        three.start()
        self.assertEqual(one.process.wait(60), 3)
        self.assertIn("Keep a copy", (one.data / "old-copy").read_text())
        kill(two, three)
        (one.data / "old-copy").unlink()
        one.start()
        eventually(lambda: one.ask("GET", f"/api/tickets/{newer}")[0] == 200)

    def test_a_lone_restore_yields_to_a_cluster_that_three_nodes_bootstrapped(self):
        nodes = one, _, _ = self.nodes(3)
        for node in nodes:
            node.settings.pop("cluster.join", None)
            node.settings["cluster.node"] = node.number
            node.settings["cluster.first_nodes"] = ",".join(n.proxy.address for n in nodes)
        start(*nodes)
        wait_until_healthy(*nodes)
        one.offer()
        self.back_up(one)
        one.proxy.is_cut = True
        one.settings["cluster.first_nodes"] = one.proxy.address
        self.restore(one)
        eventually(one.is_ready)
        one.proxy.is_cut = False
        self.assertEqual(one.process.wait(60), 3)

    def test_a_backup_from_before_the_growth_yields_to_the_cluster(self):
        one, two, three = self.nodes(3)
        one.start()
        eventually(one.is_ready)
        one.offer()
        self.back_up(one)
        grow(one, two, three)
        self.restore(one)
        self.expect_refusal_to_serve(one, "usher cluster replace 1")

        one.proxy.is_cut = True  # now nothing can tell it that the cluster exists
        self.restore(one)
        eventually(one.is_ready)
        one.proxy.is_cut = False
        self.assertEqual(one.process.wait(60), 3)
        one.start()
        self.assertEqual(one.process.wait(60), 1)

        one.lose_disk()
        one.start()
        eventually(lambda: "To rejoin, run `usher cluster replace 1`" in one.hint())
        eventually(lambda: two.cluster("replace", 1)[0] == 0)
        wait_until_healthy(one, two, three)

    def test_a_version_number_that_a_restore_reused_matches_nothing(self):
        node = Node(self.stack, self.folder, 1)

        def edit(ticket, title, tag):
            return node.ask("PUT", f"/api/tickets/{ticket}", {"title": title, "price": 20},
                            headers={"If-Match": tag})

        node.start()
        old = node.offer()
        self.back_up(node)
        self.assertEqual(edit(old, "Lost", '"0"')[2]["ETag"], '"1"')
        self.restore(node)
        new = node.offer()
        self.assertEqual(edit(old, "Kept", '"0"')[0], 200)
        for tag in ('"1"', 'W/"1"', '"0", "1"', '"01"'):
            status, _, headers = edit(old, "Overwritten", tag)
            self.assertEqual(status, 412, tag)
        self.assertIn("ETag header", str(edit(old, "Overwritten", '"1"')[1]))
        self.assertEqual(edit(old, "Merged", '"1", ' + headers["ETag"])[0], 200)
        for version in range(3):
            self.assertEqual(edit(new, f"Edit {version}", f'"{version}"')[0], 200)


class Links(Case):
    def test_new_addresses_are_shared_and_stored(self):
        one, two, three = self.grown()
        kill(two, three)
        for node in (two, three):
            node.take_new_address()
            node.start()
        wait_until_healthy(one, two, three)
        kill(one, two, three)
        start(two, three)
        eventually(lambda: two.is_ready() and three.is_ready())

        kill(two, three)
        for node in (one, two, three):
            node.take_new_address()
        two.settings["cluster.join"] = three.settings["cluster.join"] = one.proxy.address
        start(one, two, three)
        wait_until_healthy(one, two, three)

    def test_commands_name_a_broken_link_between_other_nodes(self):
        one, two, three = self.grown()
        two.proxy.is_cut = True
        link = "the link between node 2 and node 3 is down"
        eventually(lambda: one.status()["brokenLinks"] == [[2, 3]])
        restart = ("--", "touch", self.folder / "restarted-{node}")
        self.expect(one.cluster("roll", "--wait", "1s", *restart), 1, link)
        self.assertEqual(list(self.folder.glob("restarted-*")), [])
        self.expect(one.cluster("status"), 0, link)
        self.expect(one.cluster("drain", 1), 1, link)
        self.expect(one.cluster("remove", 1), 1, link)
        two.proxy.is_cut = False
        wait_until_healthy(one, two, three)
        self.expect(one.cluster("drain", 1), 0)


class Commands(Case):
    def test_a_replacement_can_be_repeated_after_a_restart(self):
        one, two, three = self.grown()
        three.kill()
        three.lose_disk()
        three.start()
        eventually(lambda: "will copy the data" in one.cluster("replace", 3)[1])
        wait_until_healthy(one, two, three)
        one.kill()
        one.start()
        wait_until_healthy(one, two, three)
        self.expect(one.cluster("replace", 3), 0, "nothing was changed")

    def test_a_node_that_loses_its_disk_again_must_be_started_before_it_is_replaced(self):
        one, two, three = self.grown()
        for _ in range(2):
            three.kill()
            three.lose_disk()
            eventually(lambda: not one.status()["nodes"][2]["isConnected"])
            self.expect(one.cluster("replace", 3), 1, "start it with an empty data directory")
            three.start()
            eventually(lambda: "will copy the data" in one.cluster("replace", 3)[1])
            wait_until_healthy(one, two, three)

    def test_commands_report_what_happened(self):
        one, two, _, four, five = self.grown(5, replicas=5)
        self.expect(one.cluster("replace", 2), 0, "nothing was changed")
        eventually(lambda: two.status()["nodes"][0]["leads"] == 4)
        until = time.monotonic() + 3  # several rounds of progress reports
        while time.monotonic() < until:
            one.offer()
            leader = two.status()["nodes"][0]
            self.assertFalse(leader["leads"] == 4 and leader["behind"], leader)
        kill(four, five)
        eventually(lambda: one.sees_healthy(3))
        self.expect(one.cluster("remove", 5, "--wait", "1s"), 1, "start or remove node 4")
        self.expect(one.cluster("status"), 0, "start or remove node 4")
        self.expect(one.cluster("remove", 4, "--wait", "1m"), 0, "done")
        eventually(lambda: len(one.status()["nodes"]) == 3)


class Transfer(Case):
    tickets, shards, bytes_per_second = 200, 4, 500_000

    def fill(self, node):
        eventually(node.is_ready)
        for _ in range(self.tickets):
            node.offer(os.urandom(5_000).hex())
        node.proxy.bytes_per_second = self.bytes_per_second
        return self.tickets * 10_000

    def test_a_join_over_a_slow_link_receives_at_most_twice_the_data(self):
        one, two = self.nodes(2)
        one.settings["journal.shard_count"] = two.settings["journal.shard_count"] = self.shards
        one.start()
        size = self.fill(one)
        grow(one, two)
        print("received", one.proxy.returned_bytes, "for", size)
        self.assertTrue(size <= one.proxy.returned_bytes <= 2 * size)


class LargeTransfer(Transfer):
    tickets, shards = 860, 64


class SlowTransfer(Transfer):
    bytes_per_second = 100_000


class Clock(Case):
    def test_a_hold_never_outlasts_its_lifetime_when_clocks_are_corrected(self):
        nodes = one, two, three = self.nodes(3)
        corrected = self.folder / "corrected"
        for node in nodes:
            node.settings["orders.lifetime"] = "5s"
        for node in (two, three):
            node.env.update(clock_ahead(8 * 3600), USHER_TEST_CLOCK_CORRECTED=str(corrected))
        one.start()
        grow(*nodes)

        def read(order):
            return one.ask("GET", f"/api/orders/{order}", user="buyer")[1]

        def has_expired(order):
            shown = read(order)
            self.assertLessEqual(shown.get("expiresInMs", 0), 5_000)
            return shown.get("status") == "cancelled"

        for by_restart in (False, True):
            corrected.unlink(missing_ok=True)
            time.sleep(1)  # the nodes exchange their clocks
            wanted = {"ticketId": one.offer()}
            key = {"Idempotency-Key": os.urandom(8).hex()}

            def reserve():
                status, body, _ = one.ask("POST", "/api/orders", wanted, "buyer", key)
                return status == 201 and body

            order = eventually(reserve)["id"]
            restarted = nodes if by_restart else ()
            kill(*restarted)
            corrected.touch()
            start(*restarted)
            eventually(lambda: has_expired(order))
            self.assertLessEqual(eventually(reserve)["expiresInMs"], 5_000)
            recorded = eventually(lambda: read(order).get("expiresAt"))
            self.assertGreater(datetime.fromisoformat(recorded).timestamp(), time.time() + 7 * 3600)
            one.create("/api/orders", wanted, "next")


if __name__ == "__main__":
    unittest.main()
