"""SeaweedFS on loopback, with one bucket. As a program, it prints its URL and runs until EOF."""
import contextlib
import json
import random
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

WEED = Path(__file__).resolve().parents[2] / "build/seaweedfs/bin/weed"
KEYS = {"AWS_ACCESS_KEY_ID": "usher", "AWS_SECRET_ACCESS_KEY": "the secret of the tests"}
PORTS = [f"{part}.port{kind}" for part in ("s3", "master", "volume", "filer")
         for kind in ("", ".grpc")]


def free_ports():
    """Below the range that the system gives to connections."""
    while True:
        first = random.randrange(11_000, 30_000)
        ports = range(first, first + len(PORTS))
        with contextlib.suppress(OSError), contextlib.ExitStack() as stack:
            for port in ports:
                stack.enter_context(socket.create_server(("127.0.0.1", port)))
            return ports


def put(url):
    return subprocess.run(
        ["curl", "-sf", "--noproxy", "*", "-m", "20", "--aws-sigv4", "aws:amz:us-east-1:s3",
         "-u", ":".join(KEYS.values()), "-X", "PUT", "-d", "", url],
        capture_output=True).returncode == 0


@contextlib.contextmanager
def seaweed():
    """Yields the URL of the bucket, and the process."""
    ports = free_ports()
    with tempfile.TemporaryDirectory() as folder, Path(folder, "log").open("w") as log:
        key, secret = KEYS.values()
        Path(folder, "keys").write_text(json.dumps({"identities": [{
            "name": key, "credentials": [{"accessKey": key, "secretKey": secret}],
            "actions": ["Admin", "Read", "Write", "List"]}]}))
        command = [WEED, "server", "-s3", "-s3.config=keys", "-ip=127.0.0.1", "-ip.bind=127.0.0.1",
                   f"-dir={folder}", "-s3.port.iceberg=0", "-master.volumeSizeLimitMB=64",
                   "-volume.max=100", *(f"-{name}={port}" for name, port in zip(PORTS, ports))]
        with subprocess.Popen(command, cwd=folder, stdout=log, stderr=log) as server:
            try:
                url, deadline = f"http://127.0.0.1:{ports[0]}/archive", time.monotonic() + 120
                for made in url, f"{url}/ready":
                    while not put(made):
                        assert server.poll() is None and time.monotonic() < deadline, \
                            Path(log.name).read_text()[-3000:]
                        time.sleep(0.2)
                yield url, server
            finally:
                server.kill()


if __name__ == "__main__":
    with seaweed() as (bucket, _):
        print(json.dumps({"url": bucket, "keys": KEYS}), flush=True)
        sys.stdin.read()
