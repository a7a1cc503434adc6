"""What the tests of this folder share: a temporary folder, and skips that ctest can see."""
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
SOURCE = HERE.parents[1]
BUILD = Path(os.environ.get("USHER_BUILD", SOURCE / "build/release"))
GO = Path(os.environ.get("USHER_GO", SOURCE / "build/go"))
SKIPPED = 77


class Sandbox(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def need(self, *programs):
        for program in programs:
            if not shutil.which(program):
                self.skipTest(f"{program} is not installed")

    def write(self, name, text):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def call(self, *command, status=0, **options):
        """Returns the command's output after checking its exit status."""
        done = subprocess.run(command, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              **{"cwd": self.folder, **options})
        self.assertEqual(done.returncode, status, done.stdout[-6000:])
        return done.stdout


def main():
    result = unittest.main(exit=False, verbosity=2).result
    sys.exit(1 if not result.wasSuccessful() else SKIPPED if result.skipped else 0)
