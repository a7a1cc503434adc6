#!/usr/bin/env python3
"""Does the runner find what fails now and then, and count what it has run? Takes a doctest program."""
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

RUN = Path(__file__).with_name("run")
PROGRAM = Path(sys.argv.pop(1)).resolve()


class Repeat(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def given(self, name, script, properties=""):
        (self.folder / name).write_text(f"cd {self.folder}\n{script}")
        self.listed(f"add_test({name} /bin/sh {self.folder / name})")
        if properties:
            self.listed(f"set_tests_properties({name} PROPERTIES {properties})")

    def listed(self, line):
        with (self.folder / "CTestTestfile.cmake").open("a") as tests:
            print(line, file=tests)

    def repeat(self, *arguments):
        return subprocess.run([sys.executable, RUN, *arguments, "--build", self.folder,
                               "--out", self.folder / "out"], capture_output=True, text=True, check=False)

    def lines_of(self, name):
        return len((self.folder / name).read_text().splitlines())

    def test_one_failure_among_many_runs_is_found_and_shown(self):
        self.given("flaky", "if mkdir once; then echo 'it broke'; exit 1; fi")
        ran = self.repeat("20")
        self.assertEqual(ran.returncode, 1)
        self.assertIn("20 runs in all, 1 failed", ran.stdout)
        self.assertIn("it broke", ran.stderr)

    def test_a_failure_counts_until_the_count_begins_anew_and_is_kept_even_then(self):
        self.given("flaky", "if mkdir once; then echo 'it broke'; exit 1; fi")
        self.assertEqual(self.repeat("2").returncode, 1)
        self.assertEqual(self.repeat("4", "--go-on").returncode, 1)
        self.assertEqual(self.repeat("4").returncode, 0)
        [kept] = (self.folder / "out" / "earlier").iterdir()
        self.assertIn("it broke", kept.read_text())

    def test_a_test_that_hangs_fails(self):
        self.given("hangs", "sleep 100", "TIMEOUT 1")
        self.assertEqual(self.repeat("1").returncode, 1)

    def test_each_runs_as_often_as_was_asked_also_over_two_calls(self):
        self.given("counted", "echo >>runs")
        self.assertEqual(self.repeat("7").returncode, 0)
        self.assertEqual(self.lines_of("runs"), 7)
        self.assertEqual(self.repeat("10", "--go-on").returncode, 0)
        self.assertEqual(self.lines_of("runs"), 10)

    def test_too_little_time_is_no_success(self):
        self.given("any", "true")
        ran = self.repeat("5", "--minutes", "0")
        self.assertEqual(ran.returncode, 3)
        self.assertIn("0 of 1 cases", ran.stdout)

    def test_what_is_skipped_has_not_run(self):
        self.given("absent", "exit 77", "SKIP_RETURN_CODE 77")
        self.assertIn("0 runs in all, 0 failed\nskipped: absent", self.repeat("5").stdout)

    def test_the_ledger_counts_the_cases_that_the_program_says_it_has_run(self):
        told = self.folder / "told_tests"
        told.write_text(f'''#!/bin/sh
            case $1 in --list*) exec {PROGRAM} "$@" ;; esac
            {PROGRAM} --reporters=xml "$@" | grep '<TestCase ' | grep -v 'skipped="true"' >>{told}.runs''')
        told.chmod(0o755)
        self.listed(f"add_test(told {told})")
        self.assertEqual(self.repeat("6").returncode, 0)
        ledger = json.loads((self.folder / "out" / "ledger.json").read_text())
        ran = (self.folder / "told_tests.runs").read_text().splitlines()
        self.assertEqual({runs for runs, _ in ledger.values()}, {6})
        self.assertEqual([ran.count(case) for case in set(ran)], [6] * len(ledger))

    def test_a_name_that_nobody_has_is_refused(self):
        self.given("any", "true")
        self.assertIn("no test and no case is called 'typo'", self.repeat("5", "typo").stderr)


if __name__ == "__main__":
    unittest.main()
