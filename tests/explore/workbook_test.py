#!/usr/bin/env python3
"""The workbook's program, its build and its exercises: workbook_test.py PATH/TO/usher-workbook"""
import json
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
ROOT = Path(__file__).resolve().parents[2]
CLEAN, FOUND, USAGE = 0, 1, 2
# The function behind `./dev explore`, which only says what it would install and build.
DEV = """set -euo pipefail; called_from=$PWD
    source "$0/scripts/common.sh"; source "$0/scripts/experiments.sh"
    need() { echo "need $*"; }; build() { echo "build $*"; }
    explore "$@" 2>&1"""


class WorkbookTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for preset, name, program in (("workbook", "usher-workbook", PROGRAM),
                                      ("release", "usher-explore", shutil.which("echo"))):
            link = self.folder / "build" / preset / "tests/explore" / name
            link.parent.mkdir(parents=True)
            link.symlink_to(str(program))

    def call(self, status: int, *command: str | Path) -> str:
        done = subprocess.run(command, cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, status, done.stdout[-2000:] + done.stderr)
        return done.stdout

    def explore(self, status: int, *arguments: str | Path) -> str:
        return self.call(status, "bash", "-c", DEV, ROOT, *arguments)

    def saved_schedule(self, output: str) -> Path:
        [path] = re.findall(r"(?m)^schedule: (.*)", output)
        return Path(path)

    def test_races_and_mistakes_install_and_build_only_the_workbook(self) -> None:
        found = self.explore(FOUND, "--race", "lost_update")
        for output in (found,
                       self.explore(FOUND, "replay", self.saved_schedule(found)),
                       self.explore(CLEAN, "--race=lost_update", "--right"),
                       self.explore(CLEAN, "list"),
                       self.explore(CLEAN, "--help"),
                       self.explore(USAGE, "--race", "misspelt"),
                       self.explore(USAGE, "--rase", "lost_update"),
                       self.explore(USAGE, "replay", "missing.schedule")):
            self.assertEqual(re.findall(r"(?m)^(?:need|build) .*", output),
                             ["need workbook", "build workbook"])

    def test_an_error_names_the_input_that_caused_it(self) -> None:
        self.assertIn("race: 'misspelt' is unknown", self.explore(USAGE, "--race", "misspelt"))
        self.assertIn("a.schedule: cannot be read", self.explore(USAGE, "replay", "a.schedule"))
        for lines, error in (("", "a.schedule: says no seed"),
                             ("seed = abc\n", "seed: 'abc' is not a whole number"),
                             ("seed = 12x\n", "seed: '12x' is not a whole number"),
                             ("seed = -1\n", "seed: '-1' is not a whole number"),
                             (f"seed = {2**64}\n", f"seed: '{2**64}' is not a whole number"),
                             ("seed = 1\nsteps = x\n", "steps: 'x' is not a whole number")):
            (self.folder / "a.schedule").write_text(f"usher schedule 1\nrace = aba\n{lines}")
            self.assertIn(error, self.explore(USAGE, "replay", "a.schedule"))

    def test_a_failed_build_does_not_exit_like_a_finding(self) -> None:
        for preset in ("workbook", "release"):
            failing = DEV.replace('echo "build $*"', f'[ "$1" != {preset} ]')
            self.call(USAGE, "bash", "-c", failing, ROOT, "--slot")

    def test_the_node_is_left_to_the_program_with_the_server(self) -> None:
        (self.folder / "node.schedule").write_text("usher schedule 1\nseed = 1\n")
        for arguments in ("--seeds 3", "--slot", "replay node.schedule"):
            self.assertRegex(self.explore(CLEAN, *arguments.split()),
                             f"need build\nbuild release --target usher-explore\n.* {arguments}\n$")

    def test_the_preset_looks_for_no_library_and_compiles_only_this_folder(self) -> None:
        build = self.folder / "configured"
        self.call(0, "cmake", "-S", ROOT, "--preset", "workbook", "-B", build)
        self.assertNotRegex((build / "CMakeCache.txt").read_text(), "PKG_CONFIG|CAF_CORE|OPENSSL")
        units = json.loads((build / "compile_commands.json").read_text())
        self.assertTrue(units)
        self.assertEqual([unit["file"] for unit in units if "/tests/explore/" not in unit["file"]],
                         [])

    def test_each_kind_of_fault_breaks_the_exchange_on_its_own(self) -> None:
        missing = {("the request is lost", "neither"), ("the answer is lost", "both"),
                   ("timeout", "both"), ("timeout", "neither"), ("crashes", "neither")}
        seed = 0
        while missing and seed < 2_000:
            # Shortening may turn one kind of fault into another.
            found = self.call(FOUND, PROGRAM, "--race", "exchange", "--from", str(seed + 1),
                              "--shrink", "0")
            seed = int(found.split()[1])
            trace = self.call(FOUND, PROGRAM, "replay", self.saved_schedule(found), "--trace")
            self.assertIn("1 of 1 runs were as the file says", trace)
            faults = re.findall(r"the \w+ is lost|timeout|crashes", trace)
            self.assertTrue(faults, trace)
            if len(faults) == 1:
                missing.discard((faults[0], found.splitlines()[1].split()[0]))
        self.assertEqual(missing, set())

    def test_an_exhaustive_search_saves_a_schedule_that_fails_again(self) -> None:
        found = self.explore(FOUND, "--race", "exchange", "--exhaustive")
        replayed = self.explore(FOUND, "replay", self.saved_schedule(found))
        self.assertIn("both tickets are valid\n1 of 1 runs were as the file says", replayed)

    def test_a_race_reports_its_turns_and_labels_its_finding(self) -> None:
        found = self.explore(FOUND, "--race", "exchange", "--exhaustive")
        self.assertRegex(found, r"\nshortened: turns out of order from \d+ to \d+ ")
        trace = self.explore(FOUND, "replay", self.saved_schedule(found), "--trace")
        self.assertIn("\nfinding: both tickets are valid\n", trace)

    def test_an_exhaustive_search_needs_a_race_and_takes_no_policy(self) -> None:
        self.explore(USAGE, "--exhaustive")
        self.explore(USAGE, "--race", "exchange", "--exhaustive", "--schedule", "fifo")

    def test_the_solution_of_the_exchange_passes_all_schedules(self) -> None:
        output = self.explore(CLEAN, "--race", "exchange", "--right", "--exhaustive")
        [count] = re.findall(r"all (\d+) schedules: nothing found", output)
        self.assertIn(f"all {int(count):,} schedules",
                      (ROOT / "docs/lab/workbook_solutions.md").read_text())

    def test_the_solution_exchanges_the_tickets_if_nothing_interferes(self) -> None:
        schedule = self.folder / "quiet.schedule"
        schedule.write_text("usher schedule 1\nrace = exchange\nversion = right\nseed = 1\n1:\n")
        self.assertIn("pays the basket: yes", self.explore(CLEAN, "replay", schedule, "--trace"))


if __name__ == "__main__":
    unittest.main()
