"""The archive with a bucket that is busy, strict or lacks a feature."""
import unittest

from archived_shop import ArchiveCase, metric
from node_process import clock_ahead
from program import eventually
from s3_stand_in import Bucket, error
from seaweed import KEYS

PASSING = [error(503, "SlowDown"), error(500, "InternalError"), error(400, "RequestTimeout"),
           error(409, "ConditionalRequestConflict"), (502, b"<html>Bad Gateway</html>")]


class Faults(ArchiveCase):
    def setUp(self):
        super().setUp()
        self.bucket = self.enterContext(Bucket())
        self.addCleanup(self.bucket.shutdown)
        self.program.environment |= KEYS
        self.url = self.bucket.url

    def archive_two_tickets(self):
        with self.serving():
            self.sell("a")
            self.sell("b")

    def test_a_restore_outlasts_one_passing_error_of_every_request(self):
        self.archive_two_tickets()
        for failure in PASSING:
            failed = set()

            def once(_, name):
                if name not in failed:
                    failed.add(name)
                    return failure if name else (200, b"<ListBucketResult><IsTruncated>")

            self.bucket.fault = once
            self.assertEqual(self.titles(), ["a", "b"], failure)

    def test_an_object_that_cannot_be_read_is_not_taken_for_damage(self):
        self.archive_two_tickets()
        for failure, advice in ((error(403, "AccessDenied"), "rights"),
                                (error(403, "InvalidObjectState"), "cold storage"),
                                (error(301, "PermanentRedirect"), "AWS_REGION"),
                                ((404, b"<html>No such page</html>"), "status 404")):
            self.bucket.fault = lambda _, name: name.endswith("/0000000002") and failure
            for said in self.refused_restore(), self.refusal("archive", "check", self.url):
                self.assertIn(advice, said)
                self.assertNotIn("restorable", said)

    def test_a_bucket_with_object_lock_takes_the_archive(self):
        self.bucket.has_object_lock = True
        self.archive_two_tickets()
        self.assertEqual(self.titles(), ["a", "b"])

    def test_a_bucket_without_conditional_writes_gets_one_refusal_and_no_chain(self):
        self.bucket.conditions = "refused"
        with self.serving():
            eventually("several rounds", lambda: metric(self.node, "failures_total") >= 5)
            self.assertEqual(self.node.log().count("does not support conditional writes"), 1)
        self.assertEqual(self.bucket.objects, {})

    def test_a_bucket_that_ignores_the_condition_is_used_with_a_warning(self):
        self.bucket.conditions = "ignored"
        with self.serving():
            self.sell("a")
            self.node.wait_for_log("ignores conditional writes")
        self.assertEqual(self.titles(), ["a"])

    def test_a_check_says_how_far_the_archive_is_behind_and_fails_past_its_limit(self):
        self.archive_two_tickets()
        check = ("archive", "check", self.url)
        self.assertNotIn("lacks", self.program.run(*check, "--max-age", "5m"))
        self.program.environment |= clock_ahead(18 * 60)
        self.assertIn("lacks the last 18 minutes", self.program.run(*check))
        self.assertIn("lacks the last 18 minutes", self.refusal(*check, "--max-age", "5m"))
        self.assertIn("a duration", self.refusal(*check, "--max-age", "5"))


if __name__ == "__main__":
    unittest.main()
