"""Do the figures of a report belong together? Ratios are taken within a round."""
import random
import re
import sys
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
HERE = Path(__file__).parent
sys.path[:0] = [str(HERE)]

from harness import machine, svg  # noqa: E402
from harness.report import Results, stolen_line  # noqa: E402
from harness.statistics import interval, is_different, ratios  # noqa: E402


def entry(system: str, round_number: int, speed: float, failures: tuple[str, ...] = ()) -> dict:
    return {"workload": "read_one", "system": system, "connections": 64, "rate": 0,
            "round": round_number,
            "result": {"operations_per_second": speed, "failures": list(failures)}}


class Stolen(unittest.TestCase):
    def test_it_is_a_share_of_the_time_with_work_and_much_of_it_is_warned_of(self):
        share = machine.stolen_between("cpu 100 0 50 9000 7 0 0 10 0 0", "cpu 150 5 65 9900 9 0 5 35 0 0")
        self.assertEqual(share, 0.25)
        self.assertIn("disturbed", stolen_line(share))
        self.assertNotIn("disturbed", stolen_line(0.01))


class Ratios(unittest.TestCase):
    def test_a_ratio_pairs_what_was_measured_in_the_same_round(self):
        # Given a machine that becomes ten times as fast, and a peer that fails once before that,
        results = Results({"entries": [
            entry("peer", 0, 10, failures=("refused",)), entry("usher", 0, 20),
            entry("peer", 1, 100), entry("usher", 1, 300)]})
        # when we are compared with the peer, then only the round that both have counts.
        ratio = results.times_as_fast("read_one", "peer", 64)
        self.assertEqual(ratio["median"], 3)
        self.assertEqual(ratio["rounds"], 1)

    def test_rounds_need_not_be_in_order(self):
        results = Results({"entries": [entry("usher", 1, 30), entry("usher", 0, 2),
                                       entry("peer", 0, 1), entry("peer", 1, 10)]})
        ratio = results.times_as_fast("read_one", "peer", 64)
        self.assertEqual((ratio["min"], ratio["max"]), (2, 3))

    def test_without_a_common_round_there_is_no_ratio(self):
        self.assertIsNone(ratios({0: 1.0}, {1: 1.0}))

    def test_we_are_not_compared_with_ourselves(self):
        results = Results({"entries": [entry("usher", 0, 2)]})
        self.assertIsNone(results.times_as_fast("read_one", "usher", 64))


class Intervals(unittest.TestCase):
    @staticmethod
    def rounds(chance: random.Random, truth: float) -> list[float]:
        """Ten ratios that scatter by a tenth, and now and then one that was disturbed."""
        return [truth * chance.lognormvariate(0, 0.1 if chance.random() < 0.9 else 0.5)
                for _ in range(10)]

    def test_what_is_the_same_is_seldom_called_different(self):
        chance = random.Random(26)
        found = sum(is_different(self.rounds(chance, truth=1)) for _ in range(200))
        self.assertLessEqual(found, 16)  # 8 %

    def test_what_differs_by_a_third_is_called_different(self):
        chance = random.Random(26)
        found = sum(is_different(self.rounds(chance, truth=1.33)) for _ in range(50))
        self.assertGreaterEqual(found, 47)

    def test_a_few_rounds_say_nothing(self):
        self.assertFalse(is_different([2.0] * 5))
        self.assertTrue(is_different([2.0] * 6))

    def test_the_same_values_have_the_same_interval(self):
        values = self.rounds(random.Random(1), truth=1)
        low, high = interval(values)
        self.assertEqual((low, high), interval(values))
        self.assertTrue(min(values) <= low < high <= max(values))


class Plots(unittest.TestCase):
    def test_twelve_lines_can_be_told_apart(self):
        names = [f"strategy {i}" for i in range(12)]
        plot = svg.lines("title", "subtitle", "x", "y",
                         {name: [(1, 2, 1, 3), (10, 200, 100, 300)] for name in names}, log_y=True)
        styles = re.findall('style="(fill: none; [^"]*stroke-width: 1.5[^"]*)"', plot)
        self.assertEqual(len(set(styles)), 12)
        for name in names:
            self.assertIn(f">{name}</text>", plot)

    def test_a_log_axis_around_one_power_of_ten_has_several_numbers(self) -> None:
        plot = svg.lines("title", "subtitle", "x", "y", {"a": [(1, 30), (2, 600)]}, log_y=True)
        self.assertEqual(re.findall(r">(\d\d+)</text>", plot), ["50", "100", "200", "500"])


if __name__ == "__main__":
    unittest.main()
