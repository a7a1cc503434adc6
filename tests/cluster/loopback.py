"""Real nodes on loopback, each behind a proxy that can cut or throttle its peer port.

Of two nodes the higher-numbered one dials, so the proxy of node 2 in a cluster of three carries
exactly the link between nodes 2 and 3.
"""
import http.client
import json
import os
import shutil
import socket
import subprocess
import sys
import threading
import time
from contextlib import suppress
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))

import node_process  # noqa: E402
from clients import JWT_KEY, cookie  # noqa: E402
from node_process import (ROOT, TIMEOUT_S, NodeProcess, reserved_socket, set_flags,  # noqa: E402
                          usher_binary, why_not_ready)

BINARY = usher_binary()
TOKEN = "the operator token of the cluster tests"
ENV = {**os.environ, "JWT_KEY": JWT_KEY, "USHER_OPERATOR_TOKEN": TOKEN}


def eventually(condition, seconds=1.5 * TIMEOUT_S):
    return node_process.eventually("a condition", condition, seconds, pause_s=0.1)


def usher(*arguments):
    """Returns the exit status and all output."""
    done = subprocess.run([BINARY, *map(str, arguments)], env=ENV, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=240)
    return done.returncode, done.stdout


class Port:
    """Stays bound, so that no other test gets it between two starts of a node."""

    def __init__(self, stack):
        self.socket = stack.enter_context(reserved_socket())
        self.pair = self.socket.getsockname()
        self.address = "%s:%d" % self.pair


class Proxy(Port):
    def __init__(self, stack, target):
        super().__init__(stack)
        self.target, self.is_cut, self.bytes_per_second, self.returned_bytes = target, False, 0, 0
        self.socket.listen()
        stack.callback(self.socket.shutdown, socket.SHUT_RDWR)
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        with suppress(OSError):
            while True:
                threading.Thread(target=self.serve, args=self.socket.accept()[:1],
                                 daemon=True).start()

    def serve(self, caller):
        with suppress(OSError), caller, socket.create_connection(self.target.pair) as node:
            back = threading.Thread(target=self.pump, args=(node, caller, True), daemon=True)
            back.start()
            self.pump(caller, node, False)
            back.join()

    def pump(self, source, sink, is_return):
        with suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(16384):
                if self.is_cut:
                    continue
                sink.sendall(data)
                if is_return and self.bytes_per_second:
                    self.returned_bytes += len(data)
                    time.sleep(len(data) / self.bytes_per_second)  # the slow link
        with suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)


class Node:
    def __init__(self, stack, folder, number):
        self.stack, self.number, self.process = stack, number, None
        self.data, self.log = folder / f"node-{number}", folder / f"node-{number}.log"
        self.http = Port(stack)
        self.url = f"http://{self.http.address}"
        self.program, self.env = BINARY, dict(ENV)
        self.config = ROOT / "config" / "course.toml"
        self.settings = {"journal.shard_count": 4, "accounts.scrypt_n": 1024, "log.access": "false"}
        stack.callback(self.kill)

    def take_new_address(self):
        self.proxy = Proxy(self.stack, Port(self.stack))
        self.settings["cluster.listen"] = self.proxy.target.address
        self.settings["cluster.advertise"] = self.proxy.address

    def start(self):
        self.process = NodeProcess(
            [self.program, "serve", "--config", self.config, "--data", self.data,
             "--listen", self.http.address, *set_flags(self.settings)], self.env, self.log)

    def kill(self):
        if self.process:
            self.process.crash()

    def lose_disk(self):
        shutil.rmtree(self.data)
        status, output = usher("announce", self.data, "--empty")
        assert status == 0, output

    def ask(self, method, path, body=None, user="seller", headers=()):
        """Returns status, JSON body and headers; status 0 if the node does not answer."""
        connection = http.client.HTTPConnection(*self.http.pair, timeout=30)
        try:
            connection.request(method, path, body and json.dumps(body), {
                "Content-Type": "application/json", "Cookie": cookie(user), **dict(headers)})
            response = connection.getresponse()
            return response.status, json.loads(response.read() or "{}"), response.headers
        except (OSError, http.client.HTTPException):
            return 0, {}, {}
        finally:
            connection.close()

    def create(self, path, body, user):
        key = {"Idempotency-Key": os.urandom(8).hex()}
        return eventually(lambda: self.ask("POST", path, body, user, key)[1].get("id"))

    def offer(self, title="Concert"):
        return self.create("/api/tickets", {"title": title, "price": 20}, "seller")

    def is_ready(self):
        return not why_not_ready(self.http.pair[1])

    def hint(self):
        return str(self.ask("GET", "/readyz")[1])

    def status(self):
        operator = {"Authorization": f"Bearer {TOKEN}"}
        return self.ask("GET", "/api/admin/cluster", headers=operator)[1]

    def sees_healthy(self, count):
        status = self.status()
        return self.is_ready() and not status.get("brokenLinks") and count == sum(
            node["isConnected"] and node["state"] == "member"
            and node["votesIn"] == status["shards"] for node in status.get("nodes", []))

    def cluster(self, command, *arguments):
        return usher("cluster", command, "--node", self.url, *arguments)
