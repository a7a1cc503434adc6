#!/usr/bin/env python3
"""The explorer on the slot transaction and its exercise: command_test.py PATH/TO/usher-explore"""
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = sys.argv.pop(1)
CLEAN, FOUND, USAGE = 0, 1, 2
POLICIES = ("random", "fifo", "delay:3", "pct:3")


class ExplorerTest(unittest.TestCase):
    def setUp(self) -> None:
        self.out = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def explore(self, status: int, *arguments: str) -> str:
        done = subprocess.run([PROGRAM, "--out", str(self.out), "--shrink", "0", *arguments],
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, status, done.stdout[-2000:] + done.stderr)
        return done.stdout

    def check_found_and_replayed(self, finding: str, *arguments: str) -> None:
        self.assertIn(finding, self.explore(FOUND, *arguments))
        [schedule] = self.out.glob("*.schedule")
        replayed = self.explore(FOUND, "replay", str(schedule), "--times", "2")
        self.assertIn(finding, replayed)
        self.assertIn("2 of 2 runs were as the file says", replayed)
        self.assertIn("<svg", schedule.with_suffix(".svg").read_text())

    def test_no_policy_breaks_the_slot_transaction(self) -> None:
        for policy in POLICIES:
            self.explore(CLEAN, "--slot", "--schedule", policy, "--seeds", "50")

    def test_a_sale_completes_every_kind_of_request(self) -> None:
        schedule = self.out / "long.schedule"
        steps = "".join(f"{step}:\n" for step in range(1, 2_000))
        trace = ""
        for seed in range(1, 9):
            schedule.write_text(f"usher schedule 1\nsubject = slot\nseed = {seed}\n{steps}")
            trace += self.explore(CLEAN, "replay", str(schedule), "--trace")
        for request in ("hold 3 seats", "pay", "cancel", "offer", "reserve resale", "refund"):
            self.assertRegex(trace, f"answer: {request} .*: done")
        for event in ("LockRequest", "resale_in_progress", "crash and restart"):
            self.assertIn(event, trace)

    def test_skipped_locks_are_found(self) -> None:
        self.check_found_and_replayed("isolation:", "--slot", "--mutation", "skip_locks")

    def test_kept_locks_are_found(self) -> None:
        self.check_found_and_replayed("isolation:", "--slot", "--mutation", "keep_locks")

    def test_a_torn_append_is_found(self) -> None:
        self.check_found_and_replayed("atomicity:", "--slot", "--mutation", "tear_append")

    def test_a_refund_that_leaves_its_ticket_on_offer_is_found(self) -> None:
        self.check_found_and_replayed("refunded and resold", "--slot", "--mutation",
                                      "forget_restriction")

    def test_findings_of_different_mutations_have_different_files(self) -> None:
        for mutation in ("keep_locks", "tear_append"):
            self.explore(FOUND, "--slot", "--mutation", mutation)
            self.assertEqual(len(list(self.out.glob(f"slot-{mutation}-*.schedule"))), 1)

    def test_a_diagram_shows_requests_and_credits_only_real_senders(self) -> None:
        self.explore(FOUND, "--slot", "--mutation", "forget_restriction")
        [schedule] = self.out.glob("*.schedule")
        for text in (">request: reserve resale ", ">answer: offer "):
            self.assertIn(text, schedule.with_suffix(".svg").read_text())

        log = self.out / "shiviz.log"
        self.explore(FOUND, "replay", str(schedule), "--shiviz", str(log))
        lines = log.read_text().splitlines()
        clocks: dict[str, dict[str, int]] = {}
        learned_from: dict[str, set[str]] = {}
        for head, event in zip(lines[::2], lines[1::2]):
            host, clock = head.split(" ", 1)
            before, clocks[host] = clocks.get(host, {}), json.loads(clock)
            learned_from.setdefault(event, set()).update(
                other.split("#")[0] for other, count in clocks[host].items()
                if other != host and count > before.get(other, 0))
        self.assertEqual(learned_from["Tick"], set())
        self.assertIn("journal", learned_from["AppendAnswer done"])
        self.assertNotIn("outside", set().union(*learned_from.values()))

    def test_options_of_other_subjects_are_refused(self) -> None:
        self.explore(USAGE, "--slot", "--mutation", "sell_twice")
        self.explore(USAGE, "--slot", "--race", "aba")

    def test_the_exercise_pays_the_holder_twice(self) -> None:
        self.check_found_and_replayed("paid 2 times", "--race", "refund_resale")

    def test_no_policy_breaks_the_solution(self) -> None:
        for policy in POLICIES:
            self.explore(CLEAN, "--race", "refund_resale", "--right", "--schedule", policy)


if __name__ == "__main__":
    unittest.main()
