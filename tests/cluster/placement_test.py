"""Operators' commands move replicas between real nodes, survive crashes and refuse unsafe moves."""
import os
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

from grown_test import Case, kill, start
from loopback import BINARY, ROOT, TOKEN, eventually
from checksum import crc32c
from tiers import long_only

SHARDS = 12
FORMER_VERSION = 14
WAIT = ("--wait", "1m")


def is_settled(nodes):
    for node in nodes:
        status = node.status()
        if not (node.is_ready() and status.get("metadataVersion")
                and status["shardsMoving"] == status["shardsUnderReplicated"] == 0
                and len(status["nodes"]) == len(nodes)
                and all(each["holds"] == each["assigned"] and each["state"] != "joining"
                        for each in status["nodes"])):
            return False
    return True


def settle(*nodes):
    eventually(lambda: is_settled(nodes))


def holdings(node):
    return [each["holds"] for each in node.status()["nodes"]]


@contextmanager
def load(nodes):
    """Creates tickets as through a balancer. Yields their IDs; a request that fails adds None."""
    tickets, is_over = [], threading.Event()

    def offer(first):
        key = {"Idempotency-Key": os.urandom(8).hex()}
        for node in nodes[first:] + nodes[:first]:
            status, body, _ = node.ask("POST", "/api/tickets", {"title": "Concert", "price": 20},
                                       headers=key)
            if status not in (0, 503):
                return body.get("id")
        return None

    def run():
        while not is_over.wait(0.05):
            tickets.append(offer(len(tickets) % len(nodes)))

    with ThreadPoolExecutor(1) as pool:
        running = pool.submit(run)
        try:
            yield tickets
        finally:
            is_over.set()
            running.result()


class PlacementCase(Case):
    def prepared(self, founders, joiners=0, replicas=None):
        nodes = self.nodes(founders + joiners)
        for node in nodes:
            node.settings["journal.shard_count"] = SHARDS
        for node in nodes[:founders]:
            node.settings.pop("cluster.join", None)
            node.settings["cluster.node"] = node.number
            node.settings["cluster.first_nodes"] = ",".join(
                each.proxy.address for each in nodes[:founders])
            if replicas:
                node.settings["cluster.replicas"] = replicas
        return nodes

    def expect_tickets(self, node, tickets):
        self.assertNotIn(None, tickets)
        for ticket in tickets:
            self.assertEqual(node.ask("GET", f"/api/tickets/{ticket}")[0], 200)
        self.assertEqual(len(node.ask("GET", "/api/tickets?limit=10")[1]), 10)


def start_former(node):
    """Without USHER_FORMER, this program at protocol version 14 stands in for 0.5.0."""
    node.settings["cluster.version_max"] = FORMER_VERSION
    if former := os.environ.get("USHER_FORMER"):
        node.program, node.config = former, ROOT / "tests/compat/releases/0.5.0/course.toml"
    node.start()


def start_current(node):
    node.program, node.config = BINARY, ROOT / "config/course.toml"
    del node.settings["cluster.version_max"]
    node.start()


def upgrade(node):
    assert node.process.stop() == 0
    start_current(node)


def store_version(node, version):
    """Changes the cluster version in the file of a stopped node."""
    file = node.data / "cluster"
    lines = file.read_text().splitlines()[:-1]
    assert lines[1].startswith("version ")
    lines[1] = f"version {version}"
    text = "\n".join(lines) + "\n"
    file.write_text(f"{text}crc32c {crc32c(text.encode()):08x}\n")


class Upgrade(PlacementCase):
    def former_cluster(self):
        nodes = self.prepared(3)
        for node in nodes:
            start_former(node)
        eventually(lambda: all(node.sees_healthy(3) for node in nodes))
        return nodes, [nodes[0].offer() for _ in range(10)]

    def upgraded_but_for_a_lost_node(self):
        (one, two, three), tickets = self.former_cluster()
        three.kill()
        three.lose_disk()
        for node in (one, two):
            upgrade(node)
            eventually(node.is_ready)
        self.assertEqual(one.status()["version"], FORMER_VERSION)
        return one, two, three, tickets

    def test_a_cluster_below_the_oldest_version_serves_only_when_all_nodes_have_started(self):
        nodes = one, two, three = self.prepared(3)
        start(*nodes)
        settle(*nodes)
        tickets = [one.offer() for _ in range(10)]
        kill(*nodes)
        for node in nodes:
            store_version(node, FORMER_VERSION - 1)
        one.start()
        two.start()
        why = f"this release waits for version {FORMER_VERSION}"
        eventually(lambda: why in one.hint() and why in two.hint())
        self.expect(one.cluster("status"), 0, why)
        self.expect(one.cluster("remove", 3), 1, why)
        self.assertEqual(one.ask("GET", f"/api/tickets/{tickets[0]}")[0], 503)
        self.assertEqual(one.status()["shardsWithoutLeader"], SHARDS)
        three.start()
        settle(*nodes)
        self.expect_tickets(two, tickets)

    @long_only
    def test_an_upgrade_finishes_when_a_lost_node_is_removed(self):
        one, two, _, tickets = self.upgraded_but_for_a_lost_node()
        eventually(lambda: one.cluster("remove", 3)[0] == 0)
        settle(one, two)
        eventually(lambda: one.status()["version"] > FORMER_VERSION)
        self.expect_tickets(two, tickets)

    @long_only
    def test_an_upgrade_finishes_when_a_lost_node_is_replaced(self):
        one, two, three, tickets = self.upgraded_but_for_a_lost_node()
        start_current(three)
        eventually(lambda: one.cluster("replace", 3)[0] == 0)
        settle(one, two, three)
        eventually(lambda: one.status()["version"] > FORMER_VERSION)
        self.expect_tickets(three, tickets)

    def test_an_upgraded_cluster_keeps_all_replicas_until_it_is_switched_to_three(self):
        nodes = one, two, _, four = self.prepared(3, joiners=1, replicas="all")
        for node in nodes:
            start_former(node)
        eventually(lambda: one.cluster("add", four.proxy.address)[0] == 0)
        eventually(lambda: all(node.sees_healthy(4) for node in nodes))
        with load(nodes) as tickets:
            for node in nodes:
                if node is four:
                    self.expect(one.cluster("move", 5, "--to", 2), 0)
                upgrade(node)
                eventually(node.is_ready)
            settle(*nodes)
            self.assertEqual(two.status()["replicas"], "all")
            self.assertEqual(two.status()["moved"], [{"shard": 5, "node": 2}])
            self.expect(two.cluster("move", 5, "--undo"), 0)
            self.expect(two.cluster("replicas", 3, *WAIT), 0, "tolerates one failed node")
            self.assertEqual(holdings(two), [9, 9, 9, 9])
        self.expect_tickets(four, tickets)

        self.expect(one.cluster("replicas", "all", *WAIT), 0)
        self.assertEqual(holdings(one), [SHARDS] * 4)
        self.expect_tickets(two, tickets[:30])


class Removals(PlacementCase):
    def test_two_interrupted_removals_give_one_membership(self):
        nodes = one, two, three, four, five = self.prepared(5, replicas=3)
        start(*nodes)
        settle(*nodes)
        tickets = [one.offer() for _ in range(30)]
        with ThreadPoolExecutor(2) as pool:
            pool.submit(one.cluster, "remove", 5)
            pool.submit(five.cluster, "remove", 1)
            eventually(lambda: any(each["state"] == "leaving" for each in two.status()["nodes"]))
            kill(*nodes)
        start(*nodes)
        eventually(lambda: len(two.status().get("nodes", nodes)) < 5)  # with no further command
        for node in (one, five):
            eventually(lambda: three.cluster("remove", node.number)[0] == 0)
        for node in (one, five):
            self.assertEqual(node.process.wait(120), 0)
        settle(two, three, four)
        self.assertEqual(holdings(four), [SHARDS] * 3)
        self.expect_tickets(four, tickets)


class Moves(PlacementCase):
    def test_add_drain_and_move_copy_replicas_and_delete_the_old_ones(self):
        nodes = one, two, three, four = self.prepared(3, joiners=1)
        for node, zone in zip(nodes, "abca"):
            node.settings["cluster.zone"] = zone
        four.settings["cluster.disk_reserve"] = "1000000GiB"
        start(*nodes)
        settle(one, two, three)
        self.assertEqual(one.status()["replicas"], 3)
        with load(nodes[:3]) as tickets:
            eventually(lambda: "too little disk space" in two.cluster("add", four.proxy.address)[1])
            four.kill()
            del four.settings["cluster.disk_reserve"]
            four.start()
            eventually(lambda: two.cluster("add", four.proxy.address, *WAIT)[0] == 0)
            self.assertEqual(holdings(two), [6, 12, 12, 6])

            shard = next(each for each in two.status()["placement"] if 4 not in each["voters"])
            self.expect(two.cluster("move", shard["shard"], "--to", 4, *WAIT), 0)
            self.assertEqual(holdings(two), [5, 12, 12, 7])
            self.expect(two.cluster("drain", 1, *WAIT), 0)
            self.assertEqual(holdings(two), [0, 12, 12, 12])
        self.expect(one.cluster("status"), 0, "shards 0-11: nodes 2, 3, 4\n")
        self.expect_tickets(one, tickets)


class Repairs(PlacementCase):
    def test_a_lost_disk_blocks_optional_moves_until_it_is_replaced(self):
        nodes = one, two, three, four = self.prepared(4)
        start(*nodes)
        settle(*nodes)
        self.assertEqual(one.status()["replicas"], 4)
        tickets = [one.offer() for _ in range(30)]
        self.expect(one.cluster("replicas", 2), 2)
        for wrong in (0, 2, 259, "some", None):
            answer = one.ask("POST", "/api/admin/cluster/replicas", {"replicas": wrong},
                             headers={"Authorization": f"Bearer {TOKEN}"})
            self.assertEqual(answer[0], 400, wrong)
        self.expect(one.cluster("replicas", 3, *WAIT), 0)

        three.kill()
        eventually(lambda: one.status()["shardsUnderReplicated"] == 9)
        self.expect(one.cluster("status"), 0, "UNDER-REPLICATED")
        self.expect(one.cluster("drain", 2), 1, "node 3 is not connected")
        self.expect(one.cluster("roll", "--wait", "1s", "--", "true", "{node}"), 1, "node 3")
        (three.data / "cluster").unlink()
        three.start()
        self.assertEqual(three.process.wait(60), 1)
        self.assertIn("holds only some shards", three.log.read_text())
        three.lose_disk()
        three.start()
        eventually(lambda: one.cluster("replace", 3, *WAIT)[0] == 0)
        self.assertEqual(holdings(one), [9, 9, 9, 9])

        one.kill()
        eventually(lambda: two.cluster("remove", 1, *WAIT)[0] == 0)
        settle(two, three, four)
        self.expect_tickets(three, tickets)


if __name__ == "__main__":
    unittest.main()
