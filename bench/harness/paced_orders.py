"""Counts the steps of show_orders on one node under callgrind, whose clock follows the answers."""
import argparse
import contextlib
import http.client
import itertools
import json
import mmap
import random
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from . import callgrind, scenario, setup
from .client import Client, token_for
from .guest import connect
from .processes import BenchError, cpu_seconds, wait_for
from .shows import CATEGORY, publish_show
from .step_cost import Counts
from .systems import ROOT, System

SOLD_OUT, ORDER, PAY, READ, PURCHASE = "Sold out", "Order", "Pay", "Read", "Order, pay and read"
PARTY_MAX = 6
ANSWER_NS = 83_000  # 12,000 answers a second
SYNC_NS = 100_000_000  # 2 ms, on a node that callgrind makes fifty times slower
# After a step, the clock jumps by these times. The search index and the totals follow the journal
# every ten seconds, and their work belongs to the step.
TAIL_NS = 10_000_000_000, 1_000_000_000
IDLE_S, IDLE_CPU_SHARE_MAX = 0.6, 0.1
CLOCK_LIBRARY = "bench/libusher_paced_clock.so"  # in a build folder


class PacedClock:
    """The other side of bench/paced_clock.cpp."""

    def __init__(self, file: Path, library: Path) -> None:
        self.launcher = ["env", f"LD_PRELOAD={library}", f"USHER_PACED_CLOCK={file}"]
        file.write_bytes(bytes(24))
        with file.open("r+b") as opened:
            self.pace = memoryview(mmap.mmap(opened.fileno(), 0)).cast("q")
        self.lock = threading.Lock()  # guards additions to the time

    def take_over(self, sync_ns: int) -> None:
        self.pace[1], self.pace[2] = time.time_ns() - time.monotonic_ns(), sync_ns
        self.pace[0] = time.monotonic_ns()

    def advance(self, nanoseconds: int) -> None:
        with self.lock:
            self.pace[0] += nanoseconds

    def run_until(self, ended: threading.Event) -> None:
        while not ended.wait(0.01):
            self.advance(10_000_000)


def await_idle(pid: int) -> None:
    def is_idle() -> bool:
        before = cpu_seconds(pid)
        time.sleep(IDLE_S)
        return cpu_seconds(pid) - before < IDLE_S * IDLE_CPU_SHARE_MAX

    wait_for("the node to become idle", is_idle, 0)


@dataclass
class Buyer:
    token: str
    party: int
    order: str = ""


Line = http.client.HTTPConnection
Action = Callable[[Line, Buyer], None]


class PacedSale:
    def __init__(self, node: System, clock: PacedClock, buyers: int, connections: int) -> None:
        """It has seats for `buyers` orders."""
        self.node, self.clock = node, clock
        self.lines = [connect(node.port) for _ in range(connections)]
        self.numbers = itertools.count(1_000)
        seller = Client(node.port, node.context.jwt_key)
        self.full_show = publish_show(seller, PARTY_MAX)
        self.show = publish_show(seller, PARTY_MAX * buyers)
        seller.ask("POST", "/api/orders", self.wish(self.full_show, PARTY_MAX))

    @staticmethod
    def wish(show: str, party: int) -> dict[str, object]:
        return {"showId": show, "items": [{"category": CATEGORY, "quantity": party}]}

    def new_buyers(self, count: int) -> list[Buyer]:
        """Parties of one to six, as many of each size as possible."""
        parties = [1 + number % PARTY_MAX for number in range(count)]
        random.Random(count).shuffle(parties)
        return [Buyer(token_for(self.node.context.jwt_key, f"{number:024x}",
                                f"user{number}@bench.test"), party)
                for party, number in zip(parties, self.numbers, strict=False)]

    def ask(self, line: Line, buyer: Buyer, path: str, body: object, status: int) -> Any:
        headers = {"Authorization": f"Bearer {buyer.token}"}
        if body:
            headers["Content-Type"] = "application/json"
        line.request("POST" if body else "GET", path, json.dumps(body).encode() if body else None,
                     headers)
        response = line.getresponse()
        answer = response.read()
        if response.status != status:
            raise BenchError(f"{path}: {response.status} {answer[:400]!r}")
        self.clock.advance(ANSWER_NS)
        return json.loads(answer)

    def find_sold_out(self, line: Line, buyer: Buyer) -> None:
        answer = self.ask(line, buyer, "/api/orders", self.wish(self.full_show, buyer.party), 400)
        if answer["errors"][0]["code"] != "sold_out":
            raise BenchError(f"a sold-out show answered {answer}")

    def order(self, line: Line, buyer: Buyer) -> None:
        wish = self.wish(self.show, buyer.party)
        buyer.order = self.ask(line, buyer, "/api/orders", wish, 201)["id"]

    def pay(self, line: Line, buyer: Buyer) -> None:
        self.ask(line, buyer, "/api/payments", {"token": "tok_visa", "orderId": buyer.order}, 201)

    def read(self, line: Line, buyer: Buyer) -> None:
        order = self.ask(line, buyer, f"/api/orders/{buyer.order}", None, 200)
        if (order["status"], len(order["tickets"])) != ("complete", buyer.party):
            raise BenchError(f"a paid order reads {order}")

    def purchase(self, line: Line, buyer: Buyer) -> None:
        for action in self.order, self.pay, self.read:
            action(line, buyer)

    def run(self, action: Action, buyers: list[Buyer]) -> None:
        waiting = iter(buyers)

        def serve(line: Line) -> None:
            for buyer in waiting:
                action(line, buyer)

        with ThreadPoolExecutor(len(self.lines)) as pool:
            list(pool.map(serve, self.lines))
        for jump in TAIL_NS:
            self.clock.advance(jump)
            await_idle(self.node.pids[0])

    def costs(self, counter: callgrind.Callgrind, count: int) -> dict[str, Counts]:
        """For each buyer. It places two orders for each, and subtracts an idle tail."""
        def added_by(action: Action, buyers: list[Buyer]) -> Counts:
            before = dict(counter.totals)
            self.run(action, buyers)
            return {name: after - before[name] for name, after in counter.count().items()}

        idle, buyers = added_by(self.read, []), self.new_buyers(count)
        steps = ((SOLD_OUT, self.find_sold_out, self.new_buyers(count)),
                 (ORDER, self.order, buyers), (PAY, self.pay, buyers), (READ, self.read, buyers),
                 (PURCHASE, self.purchase, self.new_buyers(count)))
        return {step: {name: (added - idle[name]) / count
                       for name, added in added_by(action, each).items()}
                for step, action, each in steps}


def order_costs(arguments: argparse.Namespace, buyers: int,
                connections: int) -> dict[str, Counts]:
    """The counts of each step. The node is new, so that no flush or compaction falls into one."""
    library = next((folder / CLOCK_LIBRARY for folder in (arguments.build, ROOT / "build/release")
                    if (folder / CLOCK_LIBRARY).exists()), None)
    if not library:
        raise BenchError(f"{CLOCK_LIBRARY} is not built: use ./dev bench cost")
    warm_up = max(connections, 2 * PARTY_MAX)
    with setup.context_of(arguments) as context, contextlib.ExitStack() as running:
        clock = PacedClock(context.scratch / "clock", library.resolve())
        context.launcher = [*clock.launcher, *callgrind.launcher(context.scratch)]
        running.callback((stopped := threading.Event()).set)
        node = running.enter_context(scenario.default_node(
            context, context.build, *scenario.ALLOWANCES, "actors.ask_deadline=1m",
            "limits.idle_time_max=1h").start(context.scratch))
        sale = PacedSale(node, clock, warm_up + 2 * buyers, connections)
        clock.take_over(SYNC_NS if connections > 1 else 0)
        running.callback(threading.Thread(target=clock.run_until, args=[stopped]).start)
        for line in sale.lines:
            running.callback(line.close)
        counter = callgrind.Callgrind(node.pids[0], context.scratch)
        sale.run(sale.purchase, sale.new_buyers(warm_up))
        counter.count()
        costs = sale.costs(counter, buyers)
    return costs
