"""The seated on-sale as its user runs it. No test depends on the speed of the machine."""
import csv
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

RUN = Path(__file__).resolve().parents[2] / "bench/lab/on_sale/run"
PROGRAM = os.environ["USHER_LAB_ON_SALE"]
STRATEGIES = os.environ["USHER_LAB_STRATEGIES"]
PLOTS = [f"{sweep}-{mode}.svg"
         for sweep in ("load", "contention") for mode in ("memory", "durable")]


class OnSale(unittest.TestCase):
    def setUp(self):
        self.out = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def call(self, *command):
        return subprocess.run(command, cwd=self.out, capture_output=True, text=True)

    def experiment(self, *options):
        return self.call(sys.executable, RUN, "--lab", PROGRAM, "--out", self.out, *options)

    def once(self, *options):
        done = self.call(PROGRAM, *options)
        return done.returncode, next(csv.DictReader(done.stdout.splitlines()))

    def test_all_strategies_meet_the_same_parties_and_the_figures_can_be_regenerated(self):
        done = self.experiment("--rounds=1", "--seconds=0.02", "--rates=20000", "--shows=1,3",
                               "--base-rate=20000", f"--strategies={STRATEGIES}")
        self.assertEqual(done.returncode, 0, done.stderr)
        rows = list(csv.DictReader((self.out / "runs.csv").read_text().splitlines()))
        self.assertEqual(len(rows), 5 * len(STRATEGIES.split(",")) - 1)
        self.assertEqual(len({row["parties"] for row in rows}), 1)
        for row in rows:
            self.assertEqual(row["check"], "none" if row["strategy"] == "control" else "correct")
        self.assertCountEqual(os.listdir(self.out), ["runs.csv", "tables.md", *PLOTS])
        written = {name: (self.out / name).read_text() for name in ("tables.md", *PLOTS)}
        for name in written:
            (self.out / name).unlink()
        self.assertEqual(self.experiment("--report").returncode, 0)
        self.assertEqual({name: (self.out / name).read_text() for name in written}, written)
        for name in PLOTS:
            self.assertIn("control", "".join(ElementTree.fromstring(written[name]).itertext()))

    def test_one_thread_gives_the_same_holds_under_every_strategy(self):
        holds = set()
        for strategy in set(STRATEGIES.split(",")) - {"control"}:
            status, row = self.once("--strategy", strategy, "--threads=1", "--seconds=0.05",
                                    "--durable", "--lag-ms-max=200000")
            self.assertEqual((status, row["answered"]), (0, row["parties"]), strategy)
            holds.add(row["held"])
        self.assertEqual(len(holds), 1)

    def test_an_overloaded_run_stops_with_an_infinite_p99(self):
        status, row = self.once("--strategy=show_lock", "--work-ns=1000000")
        self.assertEqual((status, row["check"], row["p99_us"]), (0, "correct", "inf"))
        self.assertLess(int(row["answered"]), int(row["parties"]))

    def test_a_wrong_history_fails_the_experiment_and_is_published(self):
        done = self.experiment("--strategies=broken", "--threads=4", "--rounds=2", "--seconds=0.1",
                               "--rates=70000", "--shows=1", "--work-ns=200000")
        self.assertEqual(done.returncode, 1)
        self.assertIn("shares a seat with another", done.stderr)
        self.assertRegex(done.stdout, r"[1-9] are wrong")

    def test_a_cell_has_the_median_and_range_of_all_its_rounds(self):
        _, row = self.once("--strategy=control", "--seconds=0.01")
        row |= {"sweeps": "load", "date": "", "machine": "", "stolen_percent": "0"}
        with (self.out / "runs.csv").open("w") as file:
            table = csv.DictWriter(file, row.keys())
            table.writeheader()
            for seed, p99, others in ((1, "inf", 50), (2, "20", 0), (3, "1500", 0)):
                table.writerow(row | {"seed": seed, "p99_us": p99, "others_percent": others})
        tables = self.experiment("--report").stdout
        self.assertIn("| `control` | 1,500 (20 to overloaded) |", tables)
        self.assertIn("In 1, other processes", tables)

    def test_bad_input_is_refused_with_its_reason(self):
        for done, reason in ((self.experiment("--rates=5,x"), "--rates: 'x' is not"),
                             (self.experiment("--report"), "runs.csv is missing"),
                             (self.call(PROGRAM, "--strategy=nobody"), "--strategy"),
                             (self.call(PROGRAM, "--strategy=actor", "--shows=0"), "--shows"),
                             (self.call(PROGRAM, "--strategy=actor", "--rate=1e8"), "--rate")):
            self.assertNotEqual(done.returncode, 0)
            self.assertIn(reason, done.stderr)


if __name__ == "__main__":
    unittest.main()
