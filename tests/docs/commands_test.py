#!/usr/bin/env python3
"""Runs the `sh` blocks of the README, the runbook and the pages on features against real nodes.

Usage: commands_test.py USHER [PART OF A TITLE]

Every command must succeed, and a line that ends in `# prints TEXT` must print that text. A line
that ends in `# fails with TEXT` must instead get an HTTP error with that text. Each runbook section
gets a new cluster, which must have its data and accept writes afterwards.

The blocks run in a scratch checkout with free ports and four shards. Its ./dev neither builds nor
starts nginx, so node 1 stands in for the balancer. `./dev test` is the one command that is skipped.
"""
import contextlib
import os
import random
import re
import shlex
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SCENARIO_SECONDS_MAX = 240

HELPERS = r"""
set -euxo pipefail
curl() { command curl --fail-with-body --noproxy '*' "$@"; }
prints() { tee -a printed | grep -F -- "$1"; }
fails_with() { if "${@:2}" >refusal; then false; else prints "$1" <refusal; fi; }
ready() { until curl -s "$1/readyz"; do sleep 0.2; done; }
cluster_ready() { until [ -s data-cluster/port ]; do kill -0 $!; sleep 0.2; done; }
"""

# These use the variables and the function that the README's purchase defines.
HEALTHY = r"""
members=$(ready $node >&2; usher cluster status --json --node $node | jq '.nodes[].node')
[ $(wc -w <<<$members) = 3 ]
for k in $members; do
  url=http://127.0.0.1:$((3001 + k - 1))
  ready $url
  api=$url/api
  curl -s --retry 5 -b $jars/buyer $api/orders/$order | jq .status | prints complete
  curl -s --retry 5 -b $jars/seller $api/tickets --json '{"title":"After","price":5}'
done
"""
PRECONDITIONS = {"Resolve a payment": r"""
ticket=$(post seller tickets '{"title":"Unresolved","price":5}' | jq -r .id)
order=$(post buyer orders '{"ticketId":"'$ticket'"}' | jq -r .id)
post buyer payments '{"orderId":"'$order'","token":"tok_hang"}' &
until usher payments --node $node | grep $order; do sleep 0.2; done
"""}


def blocks(text):
    return re.findall(r"(?ms)^ *```sh\n(.*?)^ *```", text)


def examples(page):
    found = blocks((ROOT / "docs" / page).read_text(encoding="utf-8"))
    assert found, page
    return "".join(found)


def scenarios():
    launch, purchase, failover = blocks((ROOT / "README.md").read_text(encoding="utf-8"))
    demo, run, cluster, test = [line.split("#")[0].strip() for line in launch.splitlines()]
    assert (demo, test) == (f"{run} --demo", "./dev test")  # tests/tooling runs the demo
    node = f"{run} --listen 127.0.0.1:3000 &\nready http://127.0.0.1:3000\n"
    yield "README, one node", node + purchase
    for page in ["show-orders.md", "tickets.md", "waiting-room.md", "organisations.md",
                 "codes.md", "box-office.md", "invoices.md", "audience.md",
                 "productions.md", "pictures.md", "guests.md"]:
        yield page, node + examples("reference/shows.md") + examples(f"reference/{page}")
    yield "archive.md", examples("operating/archive.md")
    start, *steps = blocks((ROOT / "docs/reference/ledger.md").read_text(encoding="utf-8"))
    yield "ledger.md", node.replace(run, start.strip()) + "".join(steps)

    runbook = (ROOT / "docs/operating/runbook.md").read_text(encoding="utf-8")
    introduction, *sections = runbook.split("\n## ")
    shop = (f"{cluster} --port 3001 &\ncluster_ready\n" + purchase.replace(":3000", ":3001")
            + "".join(blocks(introduction)))
    yield "README, cluster", shop + failover + HEALTHY
    procedures = {text.split("\n")[0]: "".join(blocks(text)) for text in sections if blocks(text)}
    assert procedures.keys() > PRECONDITIONS.keys()
    for title, commands in procedures.items():
        yield title, shop + PRECONDITIONS.get(title, "") + commands + HEALTHY


@contextlib.contextmanager
def reserved_ports():
    """Yields the port that replaces 3000; ./dev derives the other ports from it.

    The sockets are bound but do not listen, which keeps other tests away and still lets nodes bind.
    """
    while True:
        base = random.randrange(10_000, 30_000)
        with contextlib.ExitStack() as stack:
            try:
                for offset in [*range(5), *range(101, 105)]:
                    held = stack.enter_context(socket.socket())
                    held.bind(("127.0.0.1", base + offset))
                    held.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            except OSError:
                continue
            yield base
            return


def make_checkout(folder, usher):
    definitions, dispatch, rest = (ROOT / "dev").read_text().partition('\ncase "${1:-help}"')
    assert dispatch
    stubs = "\nbuild_shop() { :; }\nhas_cluster() { :; }\nstart_balancer() { false; }"
    (folder / "dev").write_text(definitions + stubs + dispatch + rest)
    (folder / "dev").chmod(0o755)
    (folder / "scripts").symlink_to(ROOT / "scripts")
    (folder / "docs").symlink_to(ROOT / "docs")
    (folder / "config").mkdir()
    (folder / "config/usher.toml").write_text("[journal]\nshard_count = 4\n")
    (folder / "build/release").mkdir(parents=True)
    (folder / "build/release/usher").symlink_to(usher)


def stop(shell, folder):
    with contextlib.suppress(ProcessLookupError):
        os.killpg(shell.pid, signal.SIGKILL)
    shell.wait()
    for file in folder.glob("data-cluster/node-*/pid"):  # nodes have their own sessions
        with contextlib.suppress(OSError, ValueError):
            pid = int(file.read_text())
            if bytes(folder) in Path(f"/proc/{pid}/cmdline").read_bytes():
                os.kill(pid, signal.SIGKILL)


def passes(usher, title, script):
    scratch = tempfile.TemporaryDirectory(prefix="usher-docs-", ignore_cleanup_errors=True)
    with scratch, reserved_ports() as base:
        folder = Path(scratch.name).resolve()
        make_checkout(folder, usher)
        script = re.sub(r"\b300(\d)\b", lambda port: str(base + int(port[1])), script)
        script = re.sub(r"# prints (.*)", lambda text: "| prints " + shlex.quote(text[1]), script)
        script = re.sub(r"(?m)^(.*)# fails with (\w+)$", r"fails_with \2 \1", script)
        environment = {name: value for name, value in os.environ.items()
                       if not name.startswith(("JWT_", "STRIPE_", "USHER_"))}
        with (folder / "log").open("a") as log:
            shell = subprocess.Popen(["bash", "-c", HELPERS + script], cwd=folder,
                                     env={**environment, "TMPDIR": str(folder)},
                                     stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                     start_new_session=True)
        try:
            status = shell.wait(SCENARIO_SECONDS_MAX)
        except subprocess.TimeoutExpired:
            status = "timeout"
        finally:
            stop(shell, folder)
        report = [f"ok: {title}" if status == 0 else f"FAILED ({status}): {title}"]
        if status != 0:
            for file in [*folder.glob("data-cluster/node-*/log"), *folder.glob("printed"),
                         folder / "log"]:
                report += [f"--- {file}", *file.read_text(errors="replace").splitlines()[-15:]]
        print("\n".join(report), flush=True)
        return status == 0


def main(program, wanted=""):
    usher = Path(program).resolve()
    has_raft = usher.with_name("libusher_raft.so").exists()
    if not (has_raft and all(map(shutil.which, ["curl", "jq", "hledger"]))):
        print("skipped: needs curl, jq, hledger and the Raft library")
        return 77
    selected = [(title, script) for title, script in scenarios() if wanted in title]
    with ThreadPoolExecutor(4) as pool:  # the scenarios mostly wait
        results = list(pool.map(lambda scenario: passes(usher, *scenario), selected))
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
