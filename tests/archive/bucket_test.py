"""One node with SeaweedFS as its archive."""
import re
import signal
import sys
import unittest

from archived_shop import ArchiveCase, metric
from person import Person
from program import eventually
from seaweed import KEYS, WEED, seaweed


class Bucket(ArchiveCase):
    @classmethod
    def setUpClass(cls):
        cls.bucket, cls.server = cls.enterClassContext(seaweed())

    def setUp(self):
        super().setUp()
        self.program.environment |= KEYS
        self.url = f"{self.bucket}/shops/{self._testMethodName}"

    def test_chains_are_renewed_deleted_and_restored(self):
        with self.serving(renew_every="1s", keep="1s"):
            early = self.sell("a")
            expired = eventually("a chain to expire", lambda: re.search(
                r"deleted an expired chain.*(\d{13}-\w{8})", self.node.log()))[1]
            self.sell("b")
        self.assertNotIn(expired, self.program.run("archive", "check", self.url))
        self.assertEqual(self.titles("--until", early), ["a"])
        self.program.environment["AWS_ENDPOINT_URL"] = self.bucket.removesuffix("/archive")
        self.url = self.url.replace(self.bucket, "s3://archive")
        self.assertEqual(self.titles(), ["a", "b"])

    def test_sales_go_on_while_the_bucket_hangs_and_are_archived_afterwards(self):
        with self.serving():
            ann, show = Person(self.node), self.seller.publish()
            self.wait_until_archived()
            self.server.send_signal(signal.SIGSTOP)
            try:
                for _ in range(20):
                    ann.book(show)
                eventually("an alarm", lambda: metric(self.node, "age_seconds") > 1)
            finally:
                self.server.send_signal(signal.SIGCONT)
            self.wait_until_archived()
            self.node.process.kill()
        self.assertEqual(self.events(self.restore()), self.events("data"))

    def test_a_wrong_secret_or_bucket_is_named_and_the_shop_still_sells(self):
        self.program.environment["AWS_SECRET_ACCESS_KEY"] = "wrong"
        self.assertIn("SignatureDoesNotMatch", self.refused_restore())
        with self.serving():
            self.seller.sell()
            self.node.wait_for_log("SignatureDoesNotMatch")
        self.program.environment |= KEYS
        self.url = f"{self.bucket}-missing"
        self.assertIn("NoSuchBucket", self.refused_restore())


if __name__ == "__main__":
    if not WEED.exists():
        print("skipped: SeaweedFS is not installed")
        sys.exit(77)
    unittest.main()
