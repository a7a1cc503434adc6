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


if __name__ == "__main__":
    unittest.main()
