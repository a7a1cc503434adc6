"""One node that a script calls itself, and the CPU time that it uses for those calls."""
import contextlib
import http.client
import json
import re
import subprocess
import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from . import scenario
from .processes import run_once

CONNECTIONS = 8
# One account makes all calls.
ALLOWANCES = [*scenario.ALLOWANCES, "orders.live_per_buyer_max=1000000",
              "orders.guest_places_max=1000000"]
Call = tuple[str, str, Any]


class Shop:
    def __init__(self, pid: int, port: int) -> None:
        self.pid, self.port = pid, port
        self.session: dict[str, str] = {}

    def send(self, calls: list[Call], headers: dict[str, str] | None = None) -> list[Any]:
        def run(part: int) -> list[Any]:
            answers = []
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port)) as line:
                for method, path, body in calls[part::CONNECTIONS]:
                    line.request(method, f"/api/{path}", body and json.dumps(body),
                                 {"Content-Type": "application/json", **(headers or self.session)})
                    response = line.getresponse()
                    answers.append(json.load(response))
                    if response.status >= 300:
                        raise SystemExit(f"{method} {path}: {answers[-1]}")
                    if cookie := response.getheader("Set-Cookie"):
                        self.session = {"Cookie": cookie.split(";")[0]}
            return answers
        with ThreadPoolExecutor(CONNECTIONS) as pool:
            return [answer for part in pool.map(run, range(CONNECTIONS)) for answer in part]

    def sign_up(self) -> None:
        account = {"email": "ada@example.com", "password": "a pass word"}
        self.send([("POST", "users/signup", account)])

    def cpu_us(self) -> float:
        threads = Path(f"/proc/{self.pid}/task").glob("*/schedstat")
        return sum(int(each.read_text().split()[0]) for each in threads) / 1e3

    def cost_us(self, calls: list[Call], headers: dict[str, str] | None = None) -> float:
        before = self.cpu_us()
        self.send(calls, headers)
        return (self.cpu_us() - before) / len(calls)


@contextlib.contextmanager
def run_node(usher: Path, folder: str, *settings: str) -> Iterator[Shop]:
    """Runs a node with these KEY=VALUE settings on the data in the folder."""
    command = [str(usher.resolve()), "serve", "--data", "data", "--web", "",
               "--listen", "127.0.0.1:0", *(f"--set={each}" for each in (*ALLOWANCES, *settings))]
    with (Path(folder, "log").open("w") as log,
          subprocess.Popen(command, cwd=folder, stdout=log, stderr=log) as node):
        try:
            while not (port := re.search(r"serves \S+:(\d+)\s", Path(log.name).read_text())):
                if node.poll() is not None:
                    raise SystemExit(Path(log.name).read_text())
                time.sleep(0.1)
            yield Shop(node.pid, int(port[1]))
        finally:
            node.terminate()


@contextlib.contextmanager
def open_shop(usher: Path, *settings: str) -> Iterator[Shop]:
    """Starts a node with these KEY=VALUE settings, and signs a user in."""
    with tempfile.TemporaryDirectory() as folder:
        with run_node(usher, folder, *settings) as shop:
            shop.sign_up()
            yield shop
        run_once([str(usher.resolve()), "verify", str(Path(folder, "data"))])
