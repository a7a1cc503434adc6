"""One node with a folder as its archive."""
import re
import shutil
import time
import unittest

from archived_shop import KEY, ArchiveCase, metric
from person import Person
from program import eventually
from tiers import IS_LONG
from traces import rare_address, traces_of


class Restore(ArchiveCase):
    def test_a_killed_shop_returns_with_its_events_codes_and_admissions(self):
        with self.serving():
            ann, seller = Person(self.node), self.seller
            used, unused = ann.book(seller.publish(), 2)
            self.assertEqual(seller.scan(used), "201")
            self.wait_until_archived()
            self.node.process.kill()
        restored = self.restore()
        self.assertEqual(self.events(restored), self.events("data"))
        with self.serving(restored):
            ann.node = seller.node = self.node
            self.assertEqual(ann.pass_of(unused)["code"], unused["code"])
            self.assertEqual(seller.scan(used), "409 already_admitted")
            self.assertEqual(seller.scan(unused), "201")

    def test_a_closed_account_leaves_restores_at_once_and_the_archive_with_its_chain(self):
        self.program.environment = {}  # without encryption, so that the files can be searched
        name, archive = rare_address().split("@")[0], self.folder / "archive"
        with self.serving():
            ann = Person(self.node, name=name)
            before = self.sell("a")
            ann.close_account()
            self.wait_until_archived()
        self.assertTrue(traces_of(ann.email, archive))
        self.assertEqual(traces_of(ann.email, self.folder / self.restore()), [])
        with self.serving(renew_every="1s", keep="1s"):
            eventually("the old chain to expire", lambda: not traces_of(ann.email, archive))
        with self.serving(self.restore("--until", before), url=""):
            ann.node = self.node
            self.assertEqual(ann.tries("GET", "orders"), "401 not_authorized")

    def test_a_stopped_shop_loses_nothing_and_continues_its_chain(self):
        for title in "ab":
            with self.serving(every="1h"):
                self.seller.sell(title)
        self.assertEqual(self.titles(), ["a", "b"])
        self.assertEqual(len(self.chains()), 1)

    def test_a_restore_stops_at_a_time_also_from_before_the_archive_began(self):
        with self.serving(url=""):
            self.seller.sell("a")
        with self.serving():
            after_b, after_c = self.sell("b"), self.sell("c")
            self.sell("d")
        self.assertEqual(self.titles("--until", after_b), ["a", "b"])
        self.assertEqual(self.titles("--until", after_c), ["a", "b", "c"])
        self.assertIn("last restorable time", self.refused_restore("--until", "2099-01-01T00:00Z"))
        self.assertIn("no events until", self.refused_restore("--until", "2001-01-01T00:00Z"))
        self.assertIn("with its zone", self.refused_restore("--until", "2027-06-14T19:30"))

    def test_nothing_is_overwritten_and_a_wrong_url_is_named(self):
        self.assertIn("no archive", self.refused_restore())
        with self.serving():
            self.sell("a")
        events = self.events("data")
        self.refusal("restore", "--from", self.url, "data")
        self.assertEqual(self.events("data"), events)
        self.assertIn("must be file:///", self.refusal("archive", "check", "archive"))
        self.assertIn("--from URL", self.refusal("restore", self.url, "new"))
        self.assertIn("inside the data directory", self.refusal(
            "serve", "--data", "data", "--listen=127.0.0.1:0",
            f"--set=archive.url=file://{self.folder}/data/archive"))
        self.assertIn("AWS_ACCESS_KEY_ID", self.refusal("archive", "check", "http://127.0.0.1:1/b"))


class Damage(ArchiveCase):
    def test_a_damaged_object_is_named_with_the_last_restorable_time(self):
        for key in [KEY, ""] if IS_LONG else [KEY]:
            self.program.environment["USHER_DATA_KEY"] = key
            with self.serving(f"data{len(key)}"):
                self.sell("a")
                [chain] = self.chains()
                intact = len(list(chain.glob("0*")))
                self.sell("b")
                self.sell("c")
            segments = sorted(chain.glob("0*"))
            segment, last, head = segments[intact], segments[-1], chain / "head"
            self.expect_damage(segment, None, ["a"])
            self.expect_damage(segment, segment.read_bytes()[:-1], ["a"])
            self.expect_damage(segment, b"", ["a"])
            self.expect_damage(segment, segment.read_bytes()[:-3] + b"xyz", ["a"])
            self.expect_damage(segment, last.read_bytes(), ["a"])
            self.expect_damage(last, None, ["a", "b"])
            self.expect_damage(head, None, ["a", "b", "c"])
            self.assertIn("intact", self.program.run("archive", "check", self.url))
            shutil.rmtree(chain)

    def expect_damage(self, file, content, restorable):
        whole = file.read_bytes()
        file.unlink()
        if content is not None:
            file.write_bytes(content)
        for said in self.refusal("archive", "check", self.url), self.refused_restore():
            self.assertIn(f"/{file.name} is", said)
        until = re.search(r"last restorable time of this chain is (\S+Z)", said)[1]
        self.assertEqual(self.titles("--until", until), restorable)
        file.write_bytes(whole)

    def test_an_emptied_archive_is_written_again(self):
        with self.serving():
            self.sell("a")
            (self.folder / "archive").rename(self.folder / "lost")
            self.sell("b")
            self.node.wait_for_log("has disappeared")
            self.assertEqual(self.titles(), ["a", "b"])

    def test_an_absent_archive_raises_an_alarm_and_catches_up(self):
        with self.serving():
            self.sell("a")
            (self.folder / "archive").rename(self.folder / "lost")
            (self.folder / "archive").touch()
            self.seller.sell("b")
            eventually("an alarm", lambda: metric(self.node, "age_seconds") > 1)
            self.assertGreater(metric(self.node, "failures_total"), 0)
            (self.folder / "archive").unlink()
            self.sell("c")
        self.assertEqual(self.titles(), ["a", "b", "c"])


class Keys(ArchiveCase):
    def test_an_archive_is_unreadable_without_its_key(self):
        with self.serving():
            self.sell("A secret gala")
        for file in self.chains()[0].iterdir():
            self.assertNotRegex(file.read_bytes(), b"secret gala|example.com")
        self.program.environment["USHER_DATA_KEY"] = "another key, which is just as long"
        self.assertIn("a key that USHER_DATA_KEY lacks", self.refused_restore())
        self.program.environment.clear()
        self.assertIn("USHER_DATA_KEY is not set", self.refused_restore())
        self.program.run("announce", "data", "--new-key", "USHER_DATA_KEY")
        with self.serving():
            self.node.wait_for_log("the archive is encrypted")
        self.assertEqual(len(self.chains()), 1)

    def test_a_shop_without_a_key_is_warned_and_can_add_and_rotate_one(self):
        self.program.environment.clear()
        with self.serving():
            self.sell("a")
            self.node.wait_for_log("USHER_DATA_KEY is not set")
        self.assertEqual(self.titles(), ["a"])
        self.program.environment["USHER_DATA_KEY"] = KEY
        self.assertIn("not encrypted", self.refused_restore())
        with self.serving():
            self.sell("b")
        new = "the next data key of the archive's tests"
        self.program.environment["USHER_DATA_KEY"] = f"{new},{KEY}"
        with self.serving(keep="1s"):
            self.sell("c")
            self.node.wait_for_log("renewed the archive")
            eventually("the old chains to expire", lambda: len(self.chains()) == 1)
        self.program.environment["USHER_DATA_KEY"] = new
        self.assertEqual(self.titles(), ["a", "b", "c"])


class Chains(ArchiveCase):
    def test_renewed_chains_replace_old_ones_and_keep_every_time_restorable(self):
        with self.serving(renew_every="1s", keep="1s"):
            early, [first] = self.sell("a"), self.chains()[:1]
            self.sell("b")
            eventually("the first chain to expire", lambda: not first.exists())
            self.sell("c")
        self.assertEqual(self.titles(), ["a", "b", "c"])
        self.assertEqual(self.titles("--until", early), ["a"])

    def test_two_histories_never_mix_and_the_longer_is_never_dropped(self):
        with self.serving():
            fork = self.sell("a")
            for title in "bcdefgh":
                self.seller.sell(title)
        with self.serving(self.restore("--until", fork), keep="1s"):
            self.sell("z")
            time.sleep(2.5)
        old, new = (chain.name for chain in self.chains())
        self.assertIn("choose one with --chain", self.refused_restore())
        self.assertIn("needs --chain", self.program.run("archive", "check", self.url))
        self.assertEqual(self.titles("--chain", old), list("abcdefgh"))
        self.assertEqual(self.titles("--chain", new), ["a", "z"])

    def test_chains_from_before_resharding_expire_but_those_of_another_shop_do_not(self):
        with self.serving("other"):
            pass
        with self.serving():
            self.sell("a")
        other, before = self.chains()
        self.program.run("rebuild", "data", "--shards", "2", "--to", "resharded")
        settings = self.settings(keep="1s") | {"journal.shard_count": "2"}
        with self.program.serve("resharded", settings):
            eventually("the chain to expire", lambda: not before.exists())
        self.assertIn("is of another shop", self.refused_restore())
        self.assertIn("intact", self.program.run("archive", "check", self.url, "--chain",
                                                 other.name))

    def test_a_copy_of_the_data_directory_gets_a_chain_of_its_own(self):
        with self.serving():
            self.sell("a")
        shutil.copytree(self.folder / "data", self.folder / "copy")
        for data in "data", "copy":
            with self.serving(data):
                self.sell(data)
        self.assertEqual([self.titles("--chain", chain.name) for chain in self.chains()],
                         [["a", "data"], ["a", "copy"]])


if __name__ == "__main__":
    unittest.main()
