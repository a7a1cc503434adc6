"""Backup, restore, verify, export and force in a cluster in which no node holds every shard."""
import json
import re
import shutil
import unittest
import urllib.request

from grown_test import kill, start
from loopback import eventually, usher
from placement_test import SHARDS, PlacementCase, holdings, load, settle


def metric(node, name):
    with urllib.request.urlopen(f"{node.url}/metrics", timeout=30) as answer:
        return float(re.search(f"^{re.escape(name)} (.*)$", answer.read().decode(), re.M)[1])


def offers(nodes, count):
    return [nodes[i % len(nodes)].offer() for i in range(count)]


class PartialCase(PlacementCase):
    def six_nodes(self):
        """Returns all nodes, the three that hold shard 0, and the other three."""
        nodes = self.prepared(6, replicas=3)
        start(*nodes)
        settle(*nodes)
        self.assertEqual(holdings(nodes[0]), [SHARDS // 2] * 6)
        voters = nodes[0].status()["placement"][0]["voters"]
        left = [node for node in nodes if node.number in voters]
        return nodes, left, [node for node in nodes if node not in left]

    def exported_ids(self, *directories):
        status, text = usher("export", *directories)
        self.assertEqual(status, 0, text)
        return [json.loads(line)["data"]["id"] for line in text.splitlines()]

    def force(self, node, text):
        eventually(lambda: "--accept-loss" in node.cluster("force")[1])
        self.expect(node.cluster("force", "--accept-loss"), 0, text)
        self.assertEqual(node.process.wait(60), 3)


class Backup(PartialCase):
    def test_one_backup_holds_every_shard_and_restores_the_cluster(self):
        nodes, left, right = self.six_nodes()
        one, backups = left[0], f"{left[0].data}.backups"
        tickets = offers(nodes, 40)
        offered = 'usher_leader_events_total{event="ticket_offered"}'
        eventually(lambda: 30 <= sum(metric(node, offered) for node in nodes) <= 40)
        self.assertEqual(metric(one, "usher_shards_held"), SHARDS // 2)
        for some, status, text in (nodes, 0, "on 6 nodes"), (left, 1, "were not compared"):
            urls = ",".join(node.url for node in some)
            self.expect(usher("cluster", "verify", "--node", urls), status, text)

        with load(nodes) as more:
            self.back_up(one)
        right[0].kill()
        eventually(lambda: metric(one, "usher_shards_under_replicated") == SHARDS // 2)
        tickets += more + offers(left, 10)
        self.back_up(one)  # incremental, and one replica is down
        right[1].kill()
        self.expect(usher("backup", "--node", one.url), 1, "no quorum confirms shards")
        kill(*nodes)

        self.expect(usher("verify", one.data), 0, f"of {SHARDS} shards, this node holds 0-5")
        self.expect(usher("rebuild", one.data), 0)
        self.expect(usher("verify", one.data, "--against", left[1].data), 0, "both replicas")
        self.expect(usher("verify", one.data, "--against", right[2].data), 1, "no shard in common")
        self.expect(usher("backup", one.data, "--to", self.folder / "part"), 1, "backup --node")
        self.expect(usher("export", one.data), 1, "shards 6-11 are stored on other nodes")
        self.assertCountEqual(self.exported_ids(*(node.data for node in nodes)), tickets)

        for node in nodes:
            shutil.rmtree(node.data)
            self.expect(usher("restore", backups, node.data), 0)
        self.expect(usher("verify", one.data), 0, f"in {SHARDS} shards; {len(tickets)} tickets")
        self.assertCountEqual(self.exported_ids(one.data), tickets)
        start(*nodes)
        settle(*nodes)
        self.assertEqual(holdings(one), [SHARDS // 2] * 6)
        self.expect_tickets(right[0], tickets + offers(nodes, 6))
        self.back_up(one)


class Force(PartialCase):
    def test_force_joins_the_shards_of_all_survivors(self):
        nodes, left, right = self.six_nodes()
        tickets = offers(nodes, 40)
        for node in left[0], right[0]:
            self.expect_tickets(node, tickets)  # the list makes its replicas catch up
        kill(*nodes)
        start(left[0], right[0])  # neither knows now that its last entries were committed
        self.force(right[0], "the reachable nodes have")
        right[0].start()
        eventually(right[0].is_ready)
        self.expect_tickets(right[0], tickets)

        for node in left + right[1:]:
            node.kill()
            node.lose_disk()
            node.start()
            eventually(lambda: right[0].cluster("replace", node.number)[0] == 0)
        settle(*nodes)
        self.assertEqual(holdings(left[0]), [SHARDS // 2] * 6)
        self.expect_tickets(left[0], tickets + offers(nodes, 6))


class ForceFromBackup(PartialCase):
    def test_shards_without_a_survivor_come_from_a_backup_and_are_never_empty(self):
        nodes, left, right = self.six_nodes()
        one = left[0]
        saved = offers(nodes, 30)
        self.back_up(left[1])
        later = offers(nodes, 40)
        kill(*right)
        eventually(lambda: "no reachable node has shards 6-11"
                   in one.cluster("force", "--accept-loss")[1])
        shutil.copytree(f"{left[1].data}.backups", f"{one.data}.backups", dirs_exist_ok=True)
        self.force(one, "Shards 6-11 have no replica left and go back to backup 1")
        kill(*left)
        one.start()
        eventually(one.is_ready)
        self.expect_tickets(one, saved)
        self.assertEqual({one.ask("GET", f"/api/tickets/{each}")[0] for each in later}, {200, 404})
        one.kill()
        self.expect(usher("verify", one.data), 0, f"in {SHARDS} shards")

    def test_a_backup_wins_over_a_survivor_that_is_older(self):
        nodes, left, right = self.six_nodes()
        right[0].kill()
        tickets = offers(left, 30)
        self.back_up(left[0])
        kill(*right)
        right[0].start()
        eventually(lambda: "older than it" in left[0].cluster("force")[1])
        self.force(left[0], "Backup 1 replaces")
        kill(*nodes)
        left[0].start()
        eventually(left[0].is_ready)
        self.expect_tickets(left[0], tickets)


if __name__ == "__main__":
    unittest.main()
