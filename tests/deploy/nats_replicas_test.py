#!/usr/bin/env python3
"""usher-nats --replicas with real brokers.  Usage: nats_replicas_test.py USHER USHER_NATS"""
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from deploy_test import OPERATOR, SOURCE, Shopper, child, fetch, free_port, node, skip, wait_for
from node_process import usher_binary

USHER, BRIDGE = usher_binary(sys.argv.pop(1)), sys.argv.pop(1)
SERVER = shutil.which("nats-server", path=f"{os.environ['PATH']}:{SOURCE}/build/nats/usr/sbin")


class ReplicasTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.shop = self.enterContext(node(USHER, self.folder))
        Shopper(self.shop).post("/api/tickets", {"title": "Concert", "price": 20}, 201)

    def start_brokers(self, count):
        routes = [f"nats://127.0.0.1:{free_port()}" for _ in range(count)]
        self.monitors = []
        for k, route in enumerate(routes):
            self.port, monitor = free_port(), free_port()
            self.monitors.append(f"http://127.0.0.1:{monitor}")
            cluster = ["--cluster_name", "c", "--cluster", route, "--routes", ",".join(routes)]
            self.enterContext(child(
                [SERVER, "-js", "-n", f"n{k}", "-a", "127.0.0.1", "-p", self.port, "-m", monitor,
                 "-sd", self.folder / f"n{k}", *(cluster if count > 1 else [])],
                stderr=subprocess.DEVNULL))
        for monitor in self.monitors:
            wait_for("the broker is healthy", lambda: fetch(monitor, "/healthz")[0] == 200)

    def bridge(self, name, *more):
        return subprocess.run(
            [BRIDGE, "--once", "--shop", self.shop, "--nats", f"nats://127.0.0.1:{self.port}",
             "--stream", name, "--prefix", name, "--subscription", name, *more],
            env={**os.environ, "USHER_TOKEN": OPERATOR}, capture_output=True, text=True,
            timeout=120)

    def wait_for_messages(self, per_broker):
        wait_for(f"the brokers hold {per_broker} messages", lambda: per_broker == sorted(
            json.loads(fetch(monitor, "/jsz")[1])["messages"] for monitor in self.monitors))

    def test_new_and_existing_streams_get_the_requested_replicas(self):
        self.start_brokers(3)
        self.assertEqual(self.bridge("first", "--replicas", "3").returncode, 0)
        self.wait_for_messages([1, 1, 1])
        self.assertEqual(self.bridge("second").returncode, 0)
        self.wait_for_messages([1, 1, 2])
        self.assertEqual(self.bridge("second", "--replicas", "3").returncode, 0)
        self.wait_for_messages([2, 2, 2])

    def test_a_single_broker_refuses_replicas_with_the_reason(self):
        self.start_brokers(1)
        self.assertEqual(self.bridge("existing").returncode, 0)
        for name in ["new", "existing"]:
            refused = self.bridge(name, "--replicas", "3")
            self.assertEqual(refused.returncode, 1)
            self.assertIn("needs a cluster of NATS servers", refused.stderr)


if __name__ == "__main__":
    if not SERVER:
        skip("needs nats-server")
    unittest.main(warnings="ignore")
