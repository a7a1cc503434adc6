"""Three nodes with one archive."""
import unittest

from archived_shop import ArchiveCase, metric
from person import Person
from program import eventually, serve_cluster


def archiver(nodes):
    def only_one():
        found = [node for node in nodes if metric(node, "age_seconds") > 0]
        return len(found) == 1 and found[0]
    return eventually("one node to archive", only_one)


class Cluster(ArchiveCase):
    def test_another_node_continues_the_chain_and_a_restored_cluster_begins_its_own(self):
        with serve_cluster([self.program] * 3, self.settings()) as self.nodes:
            self.node = archiver(self.nodes)
            self.seller = Person(self.node)
            early = self.sell("a")
            self.node.process.kill()
            self.nodes.remove(self.node)
            self.node = self.seller.node = archiver(self.nodes)
            self.sell("b")
            for node in self.nodes:
                node.process.kill()
        self.assertEqual(len(self.chains()), 1)
        self.assertEqual(self.titles("--until", early), ["a"])

        for name in "node1", "node2", "node3":
            (self.folder / name).rename(self.folder / f"lost-{name}")
            self.program.run("restore", "--from", self.url, name)
        with serve_cluster([self.program] * 3, self.settings()) as self.nodes:
            self.node = self.seller.node = archiver(self.nodes)
            self.sell("c")
        self.assertEqual(len(self.chains()), 2)
        self.assertEqual(self.titles(), ["a", "b", "c"])


if __name__ == "__main__":
    unittest.main()
