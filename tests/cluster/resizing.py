"""An operator who takes a cluster from 3 to 6 to 9 to 3 nodes during a chaos run."""
import http.client
import json
import subprocess
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import faults
from clients import Client, Historian
from hosts import HTTP_PORT, LINK_PORT

FAULTS = [faults.killed, faults.killed, faults.power_cut, faults.all_killed, faults.paused,
          faults.partition, faults.partition, faults.one_way]
STEP_SECONDS_MAX = 240
# Evenly spread tickets must outweigh the few hot ones, or chance would decide the fullest node.
BALLAST_SECONDS = 75  # of the run's request rate
HOT_OPERATIONS_MAX = 20
FULLEST_SHARE_MAX = 0.4
DISK_SHARE_MAX = 0.5  # tables have a fixed overhead, which is large in so small a shop


def url(host):
    return f"http://{host.address}:{HTTP_PORT}"


def admin(host, path=""):
    request = urllib.request.Request(f"{url(host)}/api/admin/cluster{path}", headers={
        "Authorization": f"Bearer {host.env['USHER_OPERATOR_TOKEN']}"})
    try:
        with urllib.request.urlopen(request, timeout=10) as answer:
            return json.load(answer)
    except (OSError, http.client.HTTPException):
        return {}


def table_bytes(store):
    return sum(table.stat().st_size for table in store.glob("db/*.sst"))


class Operator:
    def __init__(self, run, has_faults):
        self.run, self.cluster, self.dice = run, run.cluster, run.dice
        self.has_faults = has_faults
        self.spare = [self.cluster.hosts.pop(number) for number in range(4, 10)]
        self.run.memory.serving = [1, 2, 3]
        self.figures = {}
        Historian.operations_max = HOT_OPERATIONS_MAX

    def command(self, *arguments, node=0):
        """Returns the output of a failure, or nothing."""
        host = self.cluster.hosts[node or self.dice.choice(self.run.memory.serving)]
        done = subprocess.run([self.cluster.program, *map(str, arguments), "--node", url(host)],
                              env=host.env, capture_output=True, text=True)
        return f"{arguments}: {done.stdout}{done.stderr}" if done.returncode else ""

    def wait_for(self, obstacle):
        deadline = time.monotonic() + STEP_SECONDS_MAX
        while why := obstacle():
            if time.monotonic() > deadline:
                raise TimeoutError(why)
            for host in self.cluster.hosts.values():
                if not (host.is_running() or host.has_left):
                    host.start()
            time.sleep(0.3)

    def status(self):
        return admin(self.cluster.hosts[self.dice.choice(self.run.memory.serving)])

    def unsettled(self, members):
        status = self.status()
        status.pop("placement", None)
        nodes = status.get("nodes", [])
        is_settled = ([each["node"] for each in nodes] == members
                      and status["shardsMoving"] == status["shardsUnderReplicated"] == 0
                      and all(each["holds"] == each["assigned"] and each["state"] == "member"
                              for each in nodes))
        return "" if is_settled else f"not settled on {members}: {status}"

    def disturb(self):
        """Faults strike while the replicas of the last change are moving."""
        for _ in range(2 if self.has_faults else 0):
            time.sleep(self.dice.uniform(0, 1.5))
            with ExitStack() as stack:
                for kind in self.dice.sample(FAULTS, self.dice.choice([1, 1, 2])):
                    self.run.injected[kind.__name__] += 1
                    where = stack.enter_context(kind(self.cluster, self.dice))
                    self.run.say(f"{kind.__name__} ({where})")
                    time.sleep(self.dice.choice([0.2, 1, 3]))

    def grow(self):
        joiners, self.spare = self.spare[:3], self.spare[3:]
        for host in joiners:
            self.cluster.hosts[host.number] = host
            host.start()
        self.cluster.apply_cuts()
        for host in joiners:
            self.wait_for(lambda: self.command("cluster", "add", f"{host.address}:{LINK_PORT}"))
            self.disturb()
        members = sorted(self.cluster.hosts)
        self.wait_for(lambda: self.unsettled(members))
        self.run.wait_until_ready(STEP_SECONDS_MAX)
        self.run.memory.serving = members
        self.run.say(f"grown to {len(members)} nodes")

    def remove(self, number):
        members = self.run.memory.serving = [n for n in sorted(self.cluster.hosts) if n != number]
        host = self.cluster.hosts[number]
        host.is_leaving = True
        self.wait_for(lambda: self.command("cluster", "remove", number) and self.unsettled(members))
        self.disturb()
        self.wait_for(lambda: self.unsettled(members))
        if not self.has_faults:
            self.wait_for(lambda: host.is_running() and f"the removed node {number} still runs")
        host.kill()
        self.run.complaints += self.cluster.hosts.pop(number).strange_ends
        self.run.say(f"removed node {number}")

    def record_counts(self):
        """In the cluster, and on its fullest node."""
        by_node = [admin(host, "/records")["records"] for host in self.cluster.hosts.values()]
        return sum(map(max, zip(*by_node))), max(map(sum, by_node))

    def add_ballast(self, workers=16):
        def offer(number):
            client = Client(200 + number, self.run.a.seed, 3, self.run.memory, self.run.stop, 0)
            for _ in range(BALLAST_SECONDS * self.run.a.rate // workers):
                title = client.dice.randbytes(50).hex()
                client.ask((201,), "POST", "/api/tickets", {"title": title, "price": 1})

        with ThreadPoolExecutor(workers) as pool:
            list(pool.map(offer, range(workers)))

    def expect_at_most(self, name, value, limit):
        self.figures[name] = round(value, 3)
        if value > limit:
            self.run.complaints.append(f"{name} is {value:.3f}, above {limit}")

    def resize(self):
        founder = self.cluster.hosts[1]
        self.add_ballast()
        self.wait_for(lambda: self.command("backup", node=1))
        whole = founder.data.with_suffix(".backups") / "collected"  # with everything in tables
        bytes_per_record = table_bytes(whole) / self.record_counts()[0]
        self.grow()
        self.grow()
        total, fullest = self.record_counts()
        self.expect_at_most("fullest_of_nine", fullest / total, FULLEST_SHARE_MAX)
        self.expect_at_most("founder_disk_share",
                            table_bytes(founder.data) / total / bytes_per_record, DISK_SHARE_MAX)
        failures = self.command("cluster", "verify"), self.command("backup")
        self.run.complaints += filter(None, failures)
        for number in self.dice.sample(range(1, 10), 6):
            self.remove(number)
