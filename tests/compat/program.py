"""Runs an usher binary of any release and talks to it over HTTP."""
import contextlib
import http.client
import json
import os
import re
import subprocess
import sys
import tarfile
import tempfile
import time
from dataclasses import dataclass, field
from email.message import Message
from pathlib import Path
from typing import Any, Iterator

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))

from node_process import (ROOMY, TIMEOUT_S, NodeProcess, clock_ahead, eventually,  # noqa: E402
                          reserved_port, set_flags, why_not_ready)

JWT_KEY = "the-key-of-the-compatibility-fixtures"
OPERATOR = {"Authorization": "Bearer operator-of-the-fixtures"}
SECRETS = {"JWT_KEY": JWT_KEY, "USHER_OPERATOR_TOKEN": "operator-of-the-fixtures"}
STRIPE_KEY = "sk_test_fixtures"  # only for a node whose settings name a stand-in for Stripe
SMALL = ROOMY | {"journal.shard_count": "4", "accounts.scrypt_n": "1024", "orders.lifetime": "1d"}
CHEAP = SMALL | {"accounts.scrypt_r": "1"}  # for tests that sign up many people


@dataclass
class Answer:
    status: int
    headers: Message
    text: str

    @property
    def json(self) -> Any:
        return json.loads(self.text)

    @property
    def session(self) -> dict[str, str]:
        return {"Cookie": self.headers["Set-Cookie"].split(";")[0]}

    @property
    def next_path(self) -> str:
        return str(re.findall(r"<(?:http://[^/]+)?([^>]+)>", self.headers["Link"])[0])


class Node:
    def __init__(self, process: NodeProcess) -> None:
        self.process = process
        self.port = process.wait_for_port()

    def log(self) -> str:
        return self.process.log()

    def wait_for_log(self, text: str) -> None:
        """The log is written in the background, so a line may follow the answer."""
        eventually(f"{text!r} in the log", lambda: text in self.log())

    def call(self, method: str, path: str, body: Any = None,
             headers: dict[str, str] | None = None, expect: int | None = None) -> Answer:
        if body is not None and not isinstance(body, bytes):
            body = json.dumps(body, ensure_ascii=False).encode()
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=TIMEOUT_S)
        with contextlib.closing(connection):
            connection.request(method, path, body, {
                "Content-Type": "application/json", "Accept": "application/json",
                **(headers or {})})
            response = connection.getresponse()
            is_binary = response.headers.get_content_type() in ("application/pdf", "image/jpeg")
            text = response.read().decode("latin-1" if is_binary else "utf-8")
            answer = Answer(response.status, response.headers, text)
        assert expect in (None, answer.status), f"{method} {path}: {answer.status} {answer.text}"
        return answer

    def get(self, path: str, headers: dict[str, str] | None = None) -> Answer:
        return self.call("GET", path, None, headers, 200)

    def post(self, path: str, body: Any, headers: dict[str, str] | None = None,
             expect: int = 201) -> Answer:
        return self.call("POST", path, body, headers, expect)

    def wait_until_ready(self) -> None:
        eventually("/readyz", lambda: not why_not_ready(self.port))


@dataclass
class Program:
    binary: Path
    folder: Path  # the working directory
    environment: dict[str, str] = field(default_factory=dict)

    def _full_environment(self) -> dict[str, str]:
        return {"PATH": os.environ["PATH"], **SECRETS, **self.environment}

    def unpack(self, file: Path, recorded_at: int) -> None:
        """Also sets the program's clock to the time of the recording, so fixtures never expire."""
        with tarfile.open(file) as archive:
            archive.extractall(self.folder)
        self.environment = clock_ahead(recorded_at + 2 - int(time.time()))

    def run(self, *arguments: str) -> str:
        done = subprocess.run([str(self.binary), *arguments], cwd=self.folder, text=True,
                              env=self._full_environment(), capture_output=True, timeout=TIMEOUT_S)
        assert done.returncode == 0, f"{arguments}: {done.stdout}{done.stderr}"
        return done.stdout

    @contextlib.contextmanager
    def serve(self, data: str, settings: dict[str, str], *arguments: str) -> Iterator[Node]:
        command = [str(self.binary), "serve", "--data", data, "--listen", "127.0.0.1:0",
                   "--web", "", *arguments, *set_flags(settings)]
        key = {"STRIPE_KEY": STRIPE_KEY} if "payments.stripe_base_url" in settings else {}
        with tempfile.NamedTemporaryFile() as log, NodeProcess(
                command, key | self._full_environment(), Path(log.name),
                cwd=self.folder) as process:
            yield Node(process)


def without_machine_details(entry: tarfile.TarInfo) -> tarfile.TarInfo | None:
    entry.uid, entry.gid, entry.uname, entry.gname = 0, 0, "", ""
    return None if Path(entry.name).name.startswith("LOG") else entry


def pack(file: Path, folder: Path, directories: list[str]) -> None:
    with tarfile.open(file, "w:xz") as archive:
        for name in directories:
            archive.add(folder / name, name, filter=without_machine_details)


def cluster_settings(size: int) -> list[dict[str, str]]:
    """One set of settings per node, with free peer ports and timers that tolerate load."""
    peers = ",".join(f"127.0.0.1:{reserved_port()}" for _ in range(size))
    return [{"cluster.first_nodes": peers, "cluster.node": str(number), "cluster.election": "1s",
             "cluster.leader_wait": "10s"} for number in range(1, size + 1)]


@contextlib.contextmanager
def serve_cluster(programs: list[Program], settings: dict[str, str],
                  *arguments: str) -> Iterator[list[Node]]:
    """Runs one node per program, on the directories node1, node2 and so on."""
    with contextlib.ExitStack() as stack:
        nodes = [stack.enter_context(
                     program.serve(f"node{own['cluster.node']}", settings | own, *arguments))
                 for program, own in zip(programs, cluster_settings(len(programs)))]
        for node in nodes:
            node.wait_until_ready()
        yield nodes
