"""What the archive's tests share."""
import itertools
import json
import os
import re
import subprocess
import tempfile
import time
import unittest
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path

from person import Person
from program import OPERATOR, SECRETS, SMALL, Program, eventually

KEY = "the data key of the archive's tests"
NUMBERS = itertools.count()


def now():
    time.sleep(0.005)
    moment = datetime.now(UTC).isoformat(timespec="milliseconds")
    time.sleep(0.005)
    return moment


def metric(node, name):
    text = node.get("/metrics", OPERATOR).text
    return float(re.search(rf"^usher_archive_{name} (\S+)$", text, re.M)[1])


class ArchiveCase(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.program = Program(Path(os.environ["USHER_BIN"]).resolve(), self.folder,
                               {"USHER_DATA_KEY": KEY})
        self.url = f"file://{self.folder}/archive"

    def settings(self, **archive):
        archive = {"url": self.url, "every": "100ms"} | archive
        return SMALL | {f"archive.{name}": value for name, value in archive.items()}

    @contextmanager
    def serving(self, data="data", **archive):
        with self.program.serve(data, self.settings(**archive)) as self.node:
            self.nodes, self.seller = [self.node], Person(self.node)
            yield

    def wait_until_archived(self):
        def is_archived():
            elapsed = time.monotonic() - since
            return 0 < max(metric(node, "age_seconds") for node in self.nodes) < elapsed

        for _ in range(2):  # a node that takes over begins with an age of zero
            since = time.monotonic()
            eventually("the archive", is_archived)

    def sell(self, title):
        """Lists a ticket, and returns a time after it that the archive covers."""
        self.seller.sell(title)
        moment = now()
        self.wait_until_archived()
        return moment

    def events(self, data):
        return [json.loads(line) for line in self.program.run("export", data).splitlines()]

    def restore(self, *flags):
        data = f"restored{next(NUMBERS)}"
        self.program.run("restore", "--from", self.url, *flags, data)
        self.program.run("verify", data)
        return data

    def titles(self, *flags):
        """Of the tickets in a restored shop."""
        return sorted(each["data"]["title"] for each in self.events(self.restore(*flags))
                      if each["subject"] == "ticket:created")

    def refusal(self, *arguments):
        before = set(self.folder.glob("[!.]*"))
        done = subprocess.run([self.program.binary, *arguments], cwd=self.folder, text=True,
                              env=SECRETS | self.program.environment, capture_output=True)
        self.assertIn(done.returncode, (1, 2), done.stdout + done.stderr)
        self.assertEqual(set(self.folder.glob("[!.]*")), before)
        return done.stderr

    def refused_restore(self, *flags):
        return self.refusal("restore", "--from", self.url, *flags, "refused")

    def chains(self):
        return sorted(each for each in (self.folder / "archive").iterdir() if each.is_dir())
