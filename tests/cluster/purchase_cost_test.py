"""Bounds the work of each step of a purchase, so that no feature adds to it unnoticed.

`./dev bench cost --parts orders` counts in the same way, with many buyers at once.
"""
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "bench"))

from harness import scenario  # noqa: E402
from harness.callgrind import ALLOCATIONS, COMMITS, KEYS, MESSAGES  # noqa: E402
from harness.paced_orders import ORDER, PAY, READ, SOLD_OUT, order_costs  # noqa: E402
from node_process import usher_binary  # noqa: E402

COUNTERS = ALLOCATIONS, MESSAGES, COMMITS, KEYS
# For a party of 3.5 that shares nothing with another. Lower a bound when its step gets cheaper.
BOUNDS = {
    SOLD_OUT: (270, 11.5, 0.1, 0.1),
    ORDER: (505, 15.5, 1.1, 18.5),
    PAY: (805, 35.5, 4.1, 32.0),
    READ: (147, 8.5, 0.1, 0.1),
}


class Purchase(unittest.TestCase):
    def test_no_step_does_more_work_than_its_bound(self):
        arguments = scenario.options(None).parse_args([
            f"--build={usher_binary()}", f"--scratch={tempfile.gettempdir()}"])
        lowest = {}

        def excess():
            return {(step, counter): round(lowest[step, counter], 1)
                    for step, bounds in BOUNDS.items()
                    for counter, bound in zip(COUNTERS, bounds, strict=True)
                    if lowest[step, counter] > bound}

        # Periodic work can fall into a step, but work that a feature adds shows in every round.
        for _ in range(3):
            costs = order_costs(arguments, buyers=60, connections=1)
            print(costs)
            for step, counts in costs.items():
                for counter, count in counts.items():
                    lowest[step, counter] = min(count, lowest.get((step, counter), count))
            if not excess():
                break
        self.assertEqual(excess(), {}, "these counts exceed BOUNDS")
        for counter in COUNTERS:
            self.assertGreater(lowest[ORDER, counter], 0.9, f"nothing counts {counter}")


if __name__ == "__main__":
    unittest.main()
