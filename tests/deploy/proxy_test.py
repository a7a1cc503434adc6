#!/usr/bin/env python3
"""The supplied nginx files in front of a real node.  Usage: proxy_test.py USHER_BINARY"""
import contextlib
import http.client
import json
import os
import re
import resource
import shutil
import socket
import sys
import tempfile
import unittest
from pathlib import Path

from deploy_test import (DEPLOY, SOURCE, Shopper, child, fetch, free_port, node, skip, use,
                         wait_for)
from node_process import usher_binary

BINARY = usher_binary(sys.argv.pop(1))
NGINX = shutil.which("nginx", path=f"{os.environ['PATH']}:/usr/sbin:{SOURCE}/build/nginx/usr/sbin")
PAGES = 5000
DEBIAN_DEFAULTS = "events { worker_connections 768; }\nhttp {\ninclude site.conf;\n}\n"
EVENT_SOURCE = {"Accept": "text/event-stream"}


def site_file(port, upstream):
    """deploy/nginx.conf without TLS, on loopback."""
    text = (DEPLOY / "nginx.conf").read_text().replace("127.0.0.1:3000", upstream)
    text = text.replace("listen 80;", f"listen 127.0.0.1:{free_port()};")
    text = text.replace("listen 443 ssl http2;", f"listen 127.0.0.1:{port};")
    return re.sub(r"\n *(listen \[::\]|ssl_).*;", "", text)


def main_file(setup, port, upstream):
    if setup == "debian":
        return DEBIAN_DEFAULTS
    if setup == "compose":
        text = (DEPLOY / "compose/nginx.conf").read_text().replace("nodes:3000", upstream)
        text = text.replace("listen 80;", f"listen 127.0.0.1:{port};")
    else:
        text = (DEPLOY / "nginx-main.conf").read_text()
        text = text.replace("/etc/nginx/conf.d/*.conf", "site.conf")
    return re.sub(r"\n *(user|pid|error_log|access_log|include /)[^;\n]*;", "", text)


class ProxyTest(unittest.TestCase):
    @contextlib.contextmanager
    def proxy(self, setup):
        with tempfile.TemporaryDirectory() as name, self.subTest(setup):
            self.folder, self.port = Path(name), free_port()
            self.folder.chmod(0o711)  # workers drop root, and buffer large bodies here
            self.upstream = f"127.0.0.1:{free_port()}"
            self.front = f"http://127.0.0.1:{self.port}"
            paths = "".join(f"{kind}_temp_path {kind};"
                            for kind in ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"])
            main = main_file(setup, self.port, self.upstream)
            (self.folder / "nginx.conf").write_text(
                main.replace("\nhttp {", "\nhttp { access_log off;" + paths))
            (self.folder / "site.conf").write_text(site_file(self.port, self.upstream))
            with child([NGINX, "-p", name, "-e", "log", "-c", "nginx.conf", "-g",
                        "daemon off; pid pid; error_log log;"]):
                wait_for("nginx responds", lambda: fetch(self.front, "/healthz")[0])
                yield

    def node(self, *more):
        return node(BINARY, self.folder, "--set", "server.trusted_proxies=127.0.0.1", *more,
                    listen=self.upstream)

    def get(self, path, headers):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
        self.addCleanup(connection.close)
        connection.request("GET", path, headers=headers)
        return connection.getresponse()

    def open_pages(self, stack, count):
        """Returns how many got a live stream."""
        live = 0
        for batch in range(count // 50):
            pages = [stack.enter_context(socket.create_connection(
                ("127.0.0.1", self.port), 60, (f"127.0.1.{batch + 1}", 0))) for _ in range(50)]
            for page in pages:
                page.sendall(b"GET /api/events HTTP/1.1\r\nHost: shop\r\n"
                             b"Accept: text/event-stream\r\n\r\n")
            for page in pages:
                head = page.recv(4096)
                self.assertTrue(head.startswith(b"HTTP/1.1 200"), head)
                live += b"Retry-After" not in head
        return live

    def assert_told_to_retry(self, response):
        self.assertEqual(response.status, 200)
        self.assertEqual(response.getheader("Content-Type"), "text/event-stream")
        self.assertRegex(response.read(), rb"^retry: \d{4}\n\n$")

    def test_purchases_work_beside_5000_open_pages(self):
        for setup in ["main", "compose"]:
            with self.proxy(setup), self.node(), contextlib.ExitStack() as stack:
                self.assertEqual(self.open_pages(stack, PAGES), PAGES)
                use(self.front)

    def test_with_debians_defaults_streams_leave_room_for_purchases_and_polls(self):
        with self.proxy("debian"), self.node(), contextlib.ExitStack() as stack:
            self.assertEqual(self.open_pages(stack, 1000), 256)
            use(self.front)
            self.assertTrue(json.load(self.get("/api/events", {"Accept": "application/json"})))
            self.assertEqual(self.get("/API/events/", {}).status, 503)

    def test_an_event_source_resumes_after_a_restart(self):
        for setup in ["main", "compose"]:
            with self.proxy(setup):
                with self.node():
                    stream = self.get("/api/events", EVENT_SOURCE)
                    last_id = next(line for line in stream if line.startswith(b"id: "))[4:-1]
                resume = {**EVENT_SOURCE, "Last-Event-ID": last_id}
                self.assert_told_to_retry(self.get("/api/events", resume))
                self.assert_told_to_retry(self.get("/api/subscriptions/a/next", EVENT_SOURCE))
                self.assertEqual(self.get("/api/tickets", {}).status, 503)
                with self.node():
                    Shopper(self.front).post("/api/tickets", {"title": "Missed", "price": 5}, 201)
                    stream = self.get("/api/events", resume)
                    self.assertIn(b"Missed", next(x for x in stream if x.startswith(b"data: ")))

    def test_an_event_source_retries_when_the_node_refuses_it(self):
        for setup in ["main", "compose"]:
            with self.proxy(setup), self.node("--set", "limits.streams_max=0"):
                self.assert_told_to_retry(self.get("/api/events", EVENT_SOURCE))

    def test_only_seating_plans_may_be_large(self):
        for setup in ["main", "compose"]:
            with self.proxy(setup), self.node("--set", "limits.body_bytes_max=4MiB"):
                for suffix, status in [("/seats", 401), ("", 413)]:
                    connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
                    self.addCleanup(connection.close)
                    connection.request("PUT", f"/api/shows/{'0' * 24}{suffix}", b" " * (2 << 20))
                    self.assertEqual(connection.getresponse().status, status)

    def test_links_and_the_origin_check_keep_the_public_port(self):
        for setup in ["main", "compose"]:
            with self.proxy(setup):
                (self.folder / "page").mkdir()
                shutil.copy(SOURCE / "web/index.html", self.folder / "page")
                with self.node("--web", self.folder / "page"):
                    self.assertIn(f'content="{self.front}/', fetch(self.front, "/")[1])
                    status, _ = fetch(self.front, "/api/users/signout", {"Origin": self.front}, {})
                    self.assertEqual(status, 200)


if __name__ == "__main__":
    open_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    if not NGINX or open_files < 3 * PAGES:
        skip(f"needs nginx and a limit of {3 * PAGES} open files")
    resource.setrlimit(resource.RLIMIT_NOFILE, (open_files, open_files))
    unittest.main(warnings="ignore")
