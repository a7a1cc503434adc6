"""Bounds the requests that nodes send to each other for a purchase, so that a fan-out is noticed.

`./dev bench cost` makes the same purchase and counts in the same way.
"""
import sys
import tempfile
import time
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "bench"))

from harness import scenario  # noqa: E402
from harness.purchase import INVOICE, open_purchases  # noqa: E402
from harness.step_cost import (PEER_REQUESTS, READ_ROUNDS, StepCost,  # noqa: E402
                               peer_requests, read_rounds)
from harness.theatre import WEB  # noqa: E402
from node_process import ROOT, usher_binary  # noqa: E402

# Peer requests and ReadIndex rounds per purchase. Lower a bound when its step gets cheaper.
# They allow for a machine so slow that each cached show, key and seat map has expired.
BOUNDS = {
    "Page": (3.6, 9),
    "Queue and map": (5.5, 7),
    "Order": (6.0, 5),
    "Payment": (5.2, 7),  # also reads the seller's payout account and address
    "Webhook": (2.2, 4),
    "Tickets": (2.8, 4),
    "Mail": (3.2, 11),
    "Invoice": (3.5, 14),  # ten invoices share a few lists of all shards
    "Sold out": (3.4, 4),
}

# Each shard has three replicas, so no node holds all shards.
NODES, SHARDS = 5, 10
BUYERS = 2 * NODES
# Periodic work and repeated reads only add requests, but a fan-out shows in every round.
# So one round within its bound is enough for a step.
ROUNDS_MAX = 6


class Purchase(unittest.TestCase):
    def test_no_step_makes_more_peer_requests_than_its_bound(self):
        arguments = scenario.options(None).parse_args([
            f"--build={usher_binary()}", f"--config={ROOT / 'config/production.toml'}",
            f"--scratch={tempfile.gettempdir()}", f"--set=journal.shard_count={SHARDS}"])
        lowest = {}

        def note(step, counts):
            # The show's leader also reports its gateway calls to every peer once a second.
            reports = (NODES - 1) * min(counts["seconds"], 1) if step == "Payment" else 0
            found = round(counts[PEER_REQUESTS] - reports, 1), round(counts[READ_ROUNDS], 1)
            lowest[step] = tuple(map(min, lowest.get(step, found), found))

        def excess():
            return {step: counts for step, counts in lowest.items()
                    if any(count > bound for count, bound in zip(counts, BOUNDS[step]))}

        with open_purchases(arguments, seats=400, size=NODES) as purchases:
            def totals():
                return (peer_requests(purchases) | read_rounds(purchases) |
                        {"seconds": time.monotonic()})

            cost = StepCost(purchases, totals, tail_s=0.1, idle_s=10)
            cost.idle_per_second["seconds"] = 0
            for _ in range(ROUNDS_MAX):
                for step, counts in cost.of_steps(BUYERS).items():
                    note(step, counts)
                if not excess():
                    break
            for _ in range(ROUNDS_MAX):
                if counts := cost.of_invoice():
                    note(INVOICE, counts)
                    if INVOICE not in excess():
                        break
        print({step: lowest.get(step, "the machine was too slow to count it") for step in BOUNDS})
        self.assertEqual(excess(), {}, "these steps exceed BOUNDS")
        self.assertTrue(all(map(sum, zip(*lowest.values()))), "a metric counts nothing")


if __name__ == "__main__":
    if not (WEB / "dist").exists():
        print("skipped: the web page is not built")
        sys.exit(77)
    unittest.main()
