#!/usr/bin/env python3
"""Runs the `sh` blocks of the README and the manual against real nodes.

Usage: commands_test.py USHER [PART OF A TITLE]

Every command must succeed, and a line that ends in `# prints TEXT` must print that text. A line
that ends in `# fails with TEXT` must instead get an HTTP error with that text. Each runbook section
gets a new cluster, which must have its data and accept writes afterwards.

The blocks run in a scratch checkout with free ports and four shards. Its ./dev neither builds nor
starts nginx, so node 1 stands in for the balancer. `./dev test` and the commands for Kubernetes
are skipped. In the recovery checklist, a shell function takes the place of systemctl.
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
import threading
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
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
LOSS_OF_EVERY_DISK = r"""
until rm -rf trial && usher restore --from file://$PWD/data-cluster/archive trial &&
  usher export trial | grep payment:created; do sleep 1; done
kill -9 $(cat data-cluster/node-*/pid)
for dir in data-cluster/node-*; do flock $dir/running rm -r $dir/data; done
"""
REHEARSAL = r"""
backups=data-cluster/node-1/data.backups
archive=file://$PWD/data-cluster/archive
systemctl() {
  case $1 in
    stop) flock -n $dir/running true || kill $(cat $dir/pid); flock $dir/running true ;;
    start) sh $dir/command ;;
    *) false ;;
  esac
}
awaits_reconciliation() {
  curl -s --retry 5 -H "Authorization: Bearer $USHER_OPERATOR_TOKEN" $node/api/admin/ledger |
    jq 'has("restoredAt")'
}
"""
NEW_SETTINGS = r"""
openssl rand -hex 32 >data-cluster/jwt_key
printf '[payments]\ngateway = "stripe_intents"\nstripe_base_url = "%s"\n' $EMPTY_STRIPE_URL \
  >>config/usher.toml
export STRIPE_KEY=sk_test_example
"""
RECOVERED = r"""
awaits_reconciliation | prints false
for user in seller buyer; do
  curl -s -b $jars/$user $api/users/currentuser | jq .currentUser | prints null
  account=$(jq '{email: .currentUser.email, password: "blue tram river"}' $user.json)
  post $user users/signin "$account"
done
"""
REMEMBER_USERS = r"""
for user in seller buyer; do curl -s -b $jars/$user $api/users/currentuser >$user.json; done
"""
PRECONDITIONS = {"Resolve a payment": r"""
ticket=$(post seller tickets '{"title":"Unresolved","price":5}' | jq -r .id)
order=$(post buyer orders '{"ticketId":"'$ticket'"}' | jq -r .id)
post buyer payments '{"orderId":"'$order'","token":"tok_hang"}' &
until usher payments --node $node | grep $order; do sleep 0.2; done
"""}


class EmptyStripeAccount(BaseHTTPRequestHandler):
    """Lets the reconciliation run, which the sandbox cannot. web/e2e tests what it recovers."""

    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'{"object": "list", "data": [], "has_more": false}')

    def log_message(self, *_):
        pass


def blocks(text):
    return re.findall(r"(?ms)^ *```sh\n(.*?)^ *```", text)


def examples(page):
    found = blocks((ROOT / "docs" / page).read_text(encoding="utf-8"))
    assert found, page
    return "".join(found)


def recovery(*skipped):
    """The commands of the checklist's numbered steps, except for the sections with these titles."""
    page = (ROOT / "docs/operating/recovery.md").read_text(encoding="utf-8")
    steps = [step for step in page.split("\n## ") if step[0].isdigit()]
    sections = {text.split("\n")[0]: blocks(text)
                for step in steps for text in step.split("\n### ")}
    sections["4. Update the settings"].append(NEW_SETTINGS)
    sections["7. Reconcile with Stripe"].insert(0, "awaits_reconciliation | prints true\n")
    for title in skipped:
        del sections[title]
    commands = [f"for dir in data-cluster/node-*; do data=$dir/data\n{block}done\n"
                if block.startswith("# On every node") else block
                for section in sections.values() for block in section]
    return REHEARSAL + "".join(commands) + RECOVERED


def scenarios():
    launch, purchase, failover = blocks((ROOT / "README.md").read_text(encoding="utf-8"))
    demo, run, cluster, test = [line.split("#")[0].strip() for line in launch.splitlines()]
    assert (demo, test) == (f"{run} --demo", "./dev test")  # tests/tooling runs the demo
    node = f"{run} --listen 127.0.0.1:3000 &\nready http://127.0.0.1:3000\n"
    yield "README, one node", node + purchase
    for page in ["show-orders.md", "tickets.md", "waiting-room.md", "organisations.md",
                 "extras.md", "pay-later.md", "codes.md", "box-office.md", "invoices.md",
                 "audience.md", "productions.md", "pictures.md", "guests.md", "baskets.md"]:
        yield page, node + examples("reference/shows.md") + examples(f"reference/{page}")
    with_operator = "export USHER_OPERATOR_TOKEN=my-secret\n" + node
    yield "accounts.md", (with_operator + examples("reference/shows.md")
                          + examples("reference/accounts.md"))
    yield "archive.md", examples("operating/archive.md")
    start, *steps = blocks((ROOT / "docs/reference/ledger.md").read_text(encoding="utf-8"))
    yield "ledger.md", node.replace(run, start.strip()) + "".join(steps)

    runbook = (ROOT / "docs/operating/runbook.md").read_text(encoding="utf-8")
    introduction, *sections = runbook.split("\n## ")
    shop = (f"{cluster} --port 3001 &\ncluster_ready\n" + purchase.replace(":3000", ":3001")
            + REMEMBER_USERS + "".join(blocks(introduction)))
    yield "README, cluster", shop + failover + HEALTHY
    procedures = {text.split("\n")[0]: "".join(blocks(text)) for text in sections if blocks(text)}
    assert procedures.keys() > PRECONDITIONS.keys()
    procedures["Recover from quorum loss"] += recovery(
        "2. Move the old data aside", "From the archive", "From a backup")
    procedures["Recovery from a backup"] = (
        "usher backup --node $node\n" + recovery("From the archive"))
    procedures["Recovery from the archive"] = LOSS_OF_EVERY_DISK + recovery("From a backup")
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
    stripe = ThreadingHTTPServer(("127.0.0.1", 0), EmptyStripeAccount)
    threading.Thread(target=stripe.serve_forever, daemon=True).start()
    os.environ["EMPTY_STRIPE_URL"] = f"http://127.0.0.1:{stripe.server_port}"
    selected = [(title, script) for title, script in scenarios() if wanted in title]
    with ThreadPoolExecutor(4) as pool:  # the scenarios mostly wait
        results = list(pool.map(lambda scenario: passes(usher, *scenario), selected))
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
