"""Three nodes of one shop: started together, asked each by itself, and killed."""
import copy
import http.client
import json
import os
import signal
import time
import urllib.request
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

from . import loader
from .processes import BenchError, kept_port, run_once
from .systems import Context, System, Usher

NODES = 3
SLOT_DIGITS = slice(8, 12)  # of a ticket's id; the slot decides the shard
PAUSE_SECONDS = 0.01        # between tries to write
WRITE_SECONDS_MAX = 60
IDLE_CORES = 0.2            # one compaction takes a quarter
SETTLE_SECONDS_MAX = 300
READS = 3                   # more than what nodes ask each other of their own accord meanwhile


class UsherCluster(System):
    name = "usher-cluster"

    def __init__(self, context: Context, size: int = NODES):
        super().__init__(context)
        self.size = size
        self.links = ",".join(f"127.0.0.1:{kept_port()}" for _ in range(self.size))
        self.nodes = [self.node_with(first_nodes=self.links, node=number)
                      for number in range(1, self.size + 1)]
        self.asked = list(self.nodes)

    def node_with(self, **settings) -> Usher:
        return Usher(replace(self.context, usher_options=[
            *self.context.usher_options,
            *(f"--set=cluster.{name}={value}" for name, value in settings.items())]))

    def missing(self) -> str | None:
        if (missing := self.nodes[0].missing()) is not None:
            return missing
        core = self.context.build / "libusher_raft.so"
        return None if core.exists() else f"{core} is not built: see ./dev build"

    def fill(self, folder: Path, tickets: int) -> Path:
        """Before the start: all nodes begin with one backup. Gives the file of the tickets' ids."""
        scratch = self.context.scratch
        alone, ids = Usher(self.context), scratch / "ids"
        with alone.start(scratch):
            loader.fill(self.context, alone, tickets, ids)
        usher, backups = str(alone.program), str(scratch / "backups")
        run_once([usher, "backup", str(scratch / "data"), "--to", backups])
        for number in range(1, self.size + 1):
            run_once([usher, "restore", backups, str(folder / f"node-{number}" / "data")])
        return ids

    def launch(self, folder: Path) -> None:
        self.start_nodes(self.nodes)
        self.wait_until_placed()

    def wait_until_placed(self) -> None:
        """Founders start with every shard, and then drop those that are not theirs."""
        given = [option.rpartition("=")[2] for option in self.context.usher_options
                 if "cluster.replicas=" in option]
        if not given or not given[-1].isdigit():
            return
        replicas = min(int(given[-1]), self.size) * figure(self.ports[0], "usher_shards")
        until = time.monotonic() + SETTLE_SECONDS_MAX
        while (self.figure("usher_shards_held") != replicas or self.figure("usher_shards_moving")
               or self.figure("usher_shards_purging")):
            if time.monotonic() > until:
                raise BenchError(f"replicas are still moving after {SETTLE_SECONDS_MAX} s")
            time.sleep(0.5)

    def start_nodes(self, nodes: list[Usher]) -> None:
        """All at once, as none is ready without the others."""
        with ThreadPoolExecutor(self.size) as pool:
            list(pool.map(lambda node: node.start(self.folder / f"node-{self.nodes.index(node) + 1}"),
                          nodes))

    def change(self, command: str, *words: str) -> None:
        """`usher cluster ...`, until it is done. Nodes and this have one USHER_OPERATOR_TOKEN."""
        first = self.nodes[0]
        run_once([str(first.program), "cluster", command, "--wait", "20m",
                  "--node", f"127.0.0.1:{first.port}", *words])

    def add_node(self) -> None:
        """Until it votes in its shards. It is not asked."""
        address = f"127.0.0.1:{kept_port()}"
        node = self.node_with(join=self.links, listen=address)
        self.nodes.append(node)
        with ThreadPoolExecutor(1) as pool:
            started = pool.submit(self.start_nodes, [node])
            log = self.folder / f"node-{len(self.nodes)}" / "usher.log"
            while not (started.done() or log.exists() and "usher cluster add" in log.read_text()):
                time.sleep(PAUSE_SECONDS)
            self.change("add", address)
            started.result()

    def kill(self, nodes: list[Usher]) -> None:
        for node in nodes:
            os.kill(node.pids[0], signal.SIGKILL)
        for node in nodes:
            node.stop()

    def stop(self) -> None:
        with ThreadPoolExecutor(self.size) as pool:
            list(pool.map(lambda node: node.stop(), self.nodes))

    def verify(self) -> None:
        for node in self.nodes:
            node.verify()

    def at(self, node: int) -> "UsherCluster":
        """The same cluster, asked at this node alone."""
        one = copy.copy(self)
        one.asked = [self.nodes[node]]
        return one

    @property
    def ports(self) -> list[int]:
        return [node.port for node in self.asked]

    @property
    def pids(self) -> list[int]:
        return [pid for node in self.nodes for pid in node.pids]

    def figure(self, name: str) -> float:
        """Of /metrics, all asked nodes together."""
        return sum(figure(port, name) for port in self.ports)


def figure(port: int, name: str) -> float:
    request = urllib.request.Request(f"http://127.0.0.1:{port}/metrics")
    if token := os.environ.get("USHER_OPERATOR_TOKEN"):
        request.add_header("Authorization", f"Bearer {token}")
    with urllib.request.urlopen(request, timeout=10) as reply:
        found = [float(line.split()[-1]) for line in reply.read().decode().splitlines()
                 if line.startswith((f"{name} ", f"{name}{{"))]  # one, or one for each label
    if not found:
        raise BenchError(f"/metrics has no {name}")
    return sum(found)


def cores_used(system: System, seconds: float) -> float:
    """By all asked nodes together, from now on for so long."""
    def cpu_seconds() -> float:
        return sum(figure(port, "process_cpu_seconds_total") for port in system.ports)

    before, began = cpu_seconds(), time.monotonic()
    time.sleep(seconds)
    return (cpu_seconds() - before) / (time.monotonic() - began)


def settle(system: System, seconds: float) -> None:
    """Until flushes and compactions have ended; each look takes so long."""
    until = time.monotonic() + SETTLE_SECONDS_MAX
    while (cores := cores_used(system, seconds)) >= IDLE_CORES:
        if time.monotonic() > until:
            raise BenchError(f"after {SETTLE_SECONDS_MAX} s without load {system.name} still uses "
                             f"{cores:.2f} cores")


class Seller:
    """Has one ticket in each shard, and edits it to see whether the shard takes writes."""

    def __init__(self, cluster: UsherCluster):
        self.cluster = cluster
        port = cluster.ports[0]
        self.shards = int(figure(port, "usher_shards"))
        account = {"email": "seller@bench.test", "password": "of the bench"}
        self.headers = {"Content-Type": "application/json"}
        _, cookie, _ = self.ask(port, "POST", "/api/users/signup", account)
        self.headers["Cookie"] = cookie.split(";")[0]
        self.tickets: dict[int, str] = {}
        with ThreadPoolExecutor(self.shards) as pool:
            while len(self.tickets) < self.shards:
                for status, _, ticket in pool.map(
                        lambda _: self.write(port, "POST", "/api/tickets"), range(self.shards)):
                    if status != 201:
                        raise BenchError(f"a ticket could not be made: {status} {ticket}")
                    self.tickets[self.shard_of(ticket["id"])] = ticket["id"]

    def shard_of(self, ticket: str) -> int:
        return int(ticket[SLOT_DIGITS], 16) * self.shards >> 16

    def ask(self, port: int, method: str, path: str, body: dict | None = None) -> tuple:
        """Status, cookie, and what the body says."""
        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=10)
        try:
            connection.request(method, path, body and json.dumps(body), self.headers)
            answer = connection.getresponse()
            return answer.status, answer.getheader("Set-Cookie"), json.loads(answer.read())
        finally:
            connection.close()

    def write(self, port: int, method: str, path: str) -> tuple:
        return self.ask(port, method, path, {"title": "Concert at the harbour", "price": 20})

    def leaders(self) -> list[list[int]]:
        """The shards that each node leads. Reads go there, and it counts those that others sent."""
        first, *others = self.cluster.ports
        led: list[list[int]] = [[] for _ in self.cluster.ports]
        counts = [figure(port, "usher_asks_of_peers_total") for port in others]
        for shard, ticket in self.tickets.items():
            for _ in range(READS):
                self.ask(first, "GET", f"/api/tickets/{ticket}")
            before, counts = counts, [figure(port, "usher_asks_of_peers_total") for port in others]
            grown = [after - count >= READS for count, after in zip(before, counts)]
            led[grown.index(True) + 1 if any(grown) else 0].append(shard)
        return led

    def first_writes(self, port: int, shards: Iterable[int], since: float) -> list[float]:
        """Seconds until each shard has acknowledged a write, through that node."""
        def first_write(shard: int) -> float:
            while time.monotonic() < since + WRITE_SECONDS_MAX:
                try:
                    if self.write(port, "PUT", f"/api/tickets/{self.tickets[shard]}")[0] == 200:
                        return time.monotonic() - since
                except (OSError, http.client.HTTPException):
                    pass  # nobody there yet
                time.sleep(PAUSE_SECONDS)
            raise BenchError(f"shard {shard} takes no writes")
        with ThreadPoolExecutor(self.shards) as pool:
            return list(pool.map(first_write, shards))


def outage(seller: Seller, victims: list[int], ids: Path, tickets: int, rate: float,
           seconds: float) -> dict:
    """kill -9 of these nodes under load. When nobody is left, all are started again at once."""
    cluster = seller.cluster
    killed = [cluster.nodes[node] for node in victims]
    left = [node for node in cluster.nodes if node not in killed]
    led = seller.leaders()
    placed = cluster.figure("usher_asks_total")
    with ThreadPoolExecutor(1) as pool:
        load = pool.submit(loader.load, cluster.context, cluster, "reserve_surely", connections=64,
                           rate=rate, seconds=seconds, warm_up=0, tickets=tickets, ids=ids)
        while cluster.figure("usher_asks_total") < placed + rate * seconds / 8 and not load.done():
            time.sleep(0.05)
        since = time.monotonic()
        cluster.kill(killed)
        if not left:
            since = time.monotonic()
            cluster.start_nodes(killed)
        times = seller.first_writes((left or killed)[0].port,
                                    [shard for node in victims for shard in led[node]], since)
        result = load.result()
    if left:
        cluster.start_nodes(killed)
    if not result.get("operations"):
        raise BenchError(f"no load when {len(killed)} nodes were killed: {result['failures'][0]}")
    return {"killed": victims, "first_write_seconds": times, "load": result}
