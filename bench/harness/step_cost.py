"""What each step of a purchase adds to some counters, without what an idle shop adds."""
import time
from collections.abc import Callable
from dataclasses import dataclass

from .cluster import figure
from .processes import wait_for
from .purchase import Purchases

Counts = dict[str, float]
PEER_REQUESTS, READ_ROUNDS = "Peer requests", "Read rounds"
INVOICES_PER_RUN = 10
INVOICE_MARGIN_S = 2  # around the expected start of a run, which the node checks once a second


@dataclass
class Reading:
    counts: Counts
    seconds: float


def peer_requests(purchases: Purchases) -> Counts:
    return {PEER_REQUESTS: sum(figure(port, "usher_asks_of_peers_total")
                               for port in purchases.theatre.shop.ports)}


def read_rounds(purchases: Purchases) -> Counts:
    return {READ_ROUNDS: sum(figure(port, "usher_read_rounds_total")
                             for port in purchases.theatre.shop.ports)}


class StepCost:
    """`count` returns the counters' totals. `tail_s` is left for work that follows a response."""

    def __init__(self, purchases: Purchases, count: Callable[[], Counts], tail_s: float,
                 idle_s: float) -> None:
        self.purchases, self.count, self.tail_s = purchases, count, tail_s
        before = self.read()
        time.sleep(idle_s)
        after = self.read()
        self.idle_per_second = {
            name: (after.counts[name] - earlier) / (after.seconds - before.seconds)
            for name, earlier in before.counts.items()}

    def read(self) -> Reading:
        time.sleep(self.tail_s)
        return Reading(self.count(), time.monotonic())

    def share(self, before: Reading, after: Reading, guests: int) -> Counts:
        seconds = after.seconds - before.seconds
        return {name: (after.counts[name] - before.counts[name] - rate * seconds) / guests
                for name, rate in self.idle_per_second.items()}

    def of_steps(self, count: int) -> dict[str, Counts]:
        """Guests take each step one after another, so that no two share a commit or a read."""
        costs = {}
        steps = self.purchases.steps(count)
        before = self.read()
        for name, action, guests in steps:
            for guest in guests:
                action(guest)
            after = self.read()
            costs[name], before = self.share(before, after, count), after
        return costs

    def of_invoice(self) -> Counts | None:
        """Nothing holds invoices back, so this waits for one run and pays orders for the next.

        Returns None if the machine was too slow for that run to issue exactly those invoices.
        """
        first, *buyers = self.purchases.orders_with_tax(1 + INVOICES_PER_RUN)
        first.pay()
        wait_for("an invoice", first.has_invoice, 0.2)
        due = time.monotonic() + self.purchases.invoice_every_s
        time.sleep(self.tail_s)  # The run ends with another search for paid orders.
        for guest in buyers:
            guest.pay()
        if any(guest.has_invoice() for guest in buyers):
            return None
        time.sleep(max(0, due - INVOICE_MARGIN_S - self.tail_s - time.monotonic()))
        before = self.read()
        if before.seconds > due - INVOICE_MARGIN_S / 2:
            return None
        time.sleep(due + INVOICE_MARGIN_S - before.seconds)
        after = self.read()
        if not all(guest.has_invoice() for guest in buyers):
            return None
        return self.share(before, after, len(buyers))
