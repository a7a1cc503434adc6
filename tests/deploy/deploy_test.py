#!/usr/bin/env python3
"""What is in deploy/, tried with the real programs: Prometheus, nginx, dpkg, Podman, kubectl.

  deploy_test.py metrics | prometheus | nginx | package | containers | kubernetes | api_server
                 --binary usher --build FOLDER

Each needs packages of the group [deploy] of deploy/packages.txt, or programs of Kubernetes; without
them it says in one line that it is skipped, and ends with status 77.
"""
import argparse
import contextlib
import json
import os
import re
import select
import shutil
import ssl
import subprocess
import sys
import tempfile
import threading
import time
import urllib.error
import urllib.parse
import urllib.request
import uuid
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))

from node_process import NodeProcess, usher_binary  # noqa: E402
from node_process import eventually as wait_for, reserved_port as free_port  # noqa: E402

SOURCE = Path(__file__).resolve().parents[2]
DEPLOY = SOURCE / "deploy"
SKIPPED = 77
WAIT_SECONDS_MAX = 60
OPERATOR = "the operator of the deploy tests"


def skip(why):
    print(f"skipped: {why}; ./dev test --deploy installs what it needs")
    sys.exit(SKIPPED)


def need(*programs):
    for program in programs:
        if not shutil.which(program):
            skip(f"there is no {program} here")


def check(holds, what):
    if not holds:
        raise AssertionError(what)


def run(*command, **options):
    done = subprocess.run([str(word) for word in command], text=True, capture_output=True,
                          check=False, **options)
    check(done.returncode == 0, f"{command}: status {done.returncode}\n{done.stdout}{done.stderr}")
    return done.stdout


def fetch(address, path, headers=None, body=None, method=None, context=None):
    """Status and text; an error status is no exception, no answer is (None, '')."""
    request = urllib.request.Request(address + path, headers=headers or {}, method=method,
                                     data=None if body is None else json.dumps(body).encode())
    if body is not None:
        request.add_header("Content-Type", "application/json")
    try:
        with urllib.request.urlopen(request, timeout=30, context=context) as answer:
            return answer.status, answer.read().decode()
    except urllib.error.HTTPError as error:
        return error.code, error.read().decode()
    except OSError:
        return None, ""


@contextlib.contextmanager
def child(command, **options):
    process = subprocess.Popen([str(word) for word in command], **options)
    try:
        yield process
    finally:
        process.terminate()
        try:
            process.wait(20)
        except subprocess.TimeoutExpired:
            process.kill()
            process.wait()


def node(binary, folder, *more, listen="127.0.0.1:0"):
    return serving([binary, "serve", "--data", folder / "data", "--listen", listen,
                    "--set", "log.access=false", *more],
                   {"JWT_KEY": "a key of the deploy tests", "USHER_OPERATOR_TOKEN": OPERATOR})


@contextlib.contextmanager
def serving(command, variables):
    """A running node's address."""
    with tempfile.NamedTemporaryFile() as log, \
            NodeProcess(command, {**os.environ, **variables}, Path(log.name)) as process:
        yield f"http://127.0.0.1:{process.wait_for_port()}"


class Shopper:
    """Somebody who has signed up."""

    def __init__(self, address):
        self.address = address
        account = json.dumps({"email": f"{uuid.uuid4()}@example.com", "password": "a pass word"})
        jar = run("curl", "-fsS", "-c", "-", "-o", "/dev/null", "-H",
                  "Content-Type: application/json", "-d", account, address + "/api/users/signup")
        self.headers = {"Cookie": "express:sess=" + jar.strip().splitlines()[-1].split("\t")[-1]}

    def post(self, path, body, status):
        got, text = fetch(self.address, path, headers=self.headers, body=body)
        check(got == status, f"{path}: {got} {text}")
        return json.loads(text)


def use(address):
    """One sale, one cancellation, one decline, so that nothing that counts them is still at 0."""
    shopper = Shopper(address)
    post = shopper.post

    def order():
        ticket = post("/api/tickets", {"title": "Concert", "price": 20}, 201)
        return post("/api/orders", {"ticketId": ticket["id"]}, 201)["id"]

    post("/api/payments", {"orderId": order(), "token": "tok_visa"}, 201)
    post("/api/payments", {"orderId": order(), "token": "tok_chargeDeclined"}, 402)
    cancelled = order()
    got, text = fetch(address, f"/api/orders/{cancelled}", headers=shopper.headers,
                      method="DELETE")
    check(got == 204, f"DELETE: {got} {text}")


# ---- metrics: what the documents, the dashboard and the rules speak of exists

METRIC = re.compile(r"\b(?:usher|process)_[a-z0-9_]+")
NO_METRICS = {"usher_tests"}


def names_in(text):
    return set(METRIC.findall(text)) - NO_METRICS


def dashboard_expressions():
    dashboard = json.loads((DEPLOY / "grafana.json").read_text())
    return [target["expr"] for panel in dashboard["panels"] for target in panel.get("targets", [])]


def metrics_of(address):
    return fetch(address, "/metrics", headers={"Authorization": f"Bearer {OPERATOR}"})[1]


def value_of(address, name):
    text = metrics_of(address)
    found = re.search("^" + re.escape(name) + r" (\S+)$", text, re.MULTILINE)
    check(found, f"{name} is not there")
    return float(found.group(1))


def metrics_of_a_moment(address):
    """Figures are read one after the other: those of commits belong together when there was none."""
    def between_commits():
        before = value_of(address, "usher_commits_total")
        text = metrics_of(address)
        return text if value_of(address, "usher_commits_total") == before else None
    return wait_for("a moment without commits", between_commits)


def check_failures(binary, folder):
    """What goes wrong is counted: an expiry, an ask that is refused, a reminder that waits."""
    (folder / "expiring").mkdir()
    with node(binary, folder / "expiring", "--order-ttl", "200ms") as address:
        post = Shopper(address).post
        ticket = post("/api/tickets", {"title": "Concert", "price": 20}, 201)
        post("/api/orders", {"ticketId": ticket["id"]}, 201)
        wait_for("the order expires",
                 lambda: value_of(address, "usher_orders_expired_total") == 1)
        check(value_of(address, "usher_orders_cancelled_total") == 0, "nobody gave it back")
    (folder / "narrow").mkdir()  # with the course's profile, an order needs one ask at a time
    with node(binary, folder / "narrow", "--set", "actors.asks_in_flight_max=1",
              "--set", "server.profile=course", "--set", "payments.invoice_every=0s",
              "--set", "server.shutdown_time=1s") as address:
        overloaded = 'usher_asks_failed_total{reason="overloaded"}'
        wait_for("the ledger's first round has freed the only place",
                 lambda: value_of(address, "usher_ledger_rounds_total") == 1)
        shopper = Shopper(address)
        ticket = shopper.post("/api/tickets", {"title": "Concert", "price": 20}, 201)
        order = shopper.post("/api/orders", {"ticketId": ticket["id"]}, 201)
        check(value_of(address, overloaded) == 0, "nothing was refused yet")
        # The gateway never answers this one: its ask stays in flight, and is all there may be.
        paying = threading.Thread(target=lambda: fetch(
            address, "/api/payments", headers=shopper.headers,
            body={"orderId": order["id"], "token": "tok_hang"}), daemon=True)
        paying.start()
        wait_for("the payment is in flight",
                 lambda: value_of(address, "usher_gateway_queue") == 1)
        status, _ = fetch(address, f"/api/tickets/{ticket['id']}")
        check(status == 503, f"there is no room for another ask: {status}")
        check(value_of(address, overloaded) == 1, "and that is counted")
        wait_for("the reminder to settle it is overdue",
                 lambda: value_of(address, "usher_reminders_overdue") == 1)


def metrics_in_cluster(binary, folder):
    """What a node shows that waits for the other one of its cluster."""
    first_nodes = ",".join(f"127.0.0.1:{free_port()}" for _ in range(2))
    with node(binary, folder / "cluster", "--set", f"cluster.first_nodes={first_nodes}",
              "--set", "cluster.node=1") as address:
        # It answers before its links have shown themselves for the first time.
        wait_for("the link to the other node is measured",
                 lambda: "usher_link_dropped_frames_total{" in metrics_of(address))
        return metrics_of(address)


# No other nodes have them.
IN_CLUSTERS = re.compile(r"usher_(node\b|(link|shards?|replicat(ed|ion)|records|clock|vital)_)")


def test_metrics(binary, folder, _):
    check_failures(binary, folder)
    with node(binary, folder) as address:
        use(address)
        status, said = fetch(address, "/api/subscriptions/listener", method="PUT",
                             headers={"Authorization": f"Bearer {OPERATOR}"},
                             body={"subjects": ["ticket:*"]})
        check(status in (200, 201), f"a subscription: {status} {said}")
        wait_for("the subscription is measured",
                 lambda: "usher_subscription_behind{" in metrics_of(address))
        text = metrics_of_a_moment(address)
    lines = [line for line in text.splitlines() if line and not line.startswith("#")]
    has_core = (Path(binary).parent / "libusher_raft.so").exists()
    if has_core:
        lines += [line for line in metrics_in_cluster(binary, folder).splitlines()
                  if IN_CLUSTERS.match(line)]
    else:
        print("without the core of a cluster here: its metrics are not looked for")
    there = {re.match(r"[a-z0-9_]+", line).group(0) for line in lines}
    for file in ["deploy/alerts.yml", "deploy/grafana.json", "docs/reference/metrics.md", "docs/operating/runbook.md"]:
        for name in sorted(names_in((SOURCE / file).read_text())):
            if IN_CLUSTERS.match(name) and not has_core:
                continue
            found = name in there or any(other.startswith(name + "_bucket") for other in there)
            check(found, f"{file} speaks of {name}, which /metrics does not have")

    values = {line.rsplit(" ", 1)[0]: float(line.rsplit(" ", 1)[1]) for line in lines}
    for name, value in {"usher_orders_placed_total": 3, "usher_orders_paid_total": 1,
                        "usher_orders_cancelled_total": 1, "usher_payments_declined_total": 1,
                        "usher_orders_expired_total": 0, "usher_tickets_offered_total": 3,
                        "usher_accounts_created_total": 1,
                        "usher_reminders_overdue": 0}.items():
        check(values[name] == value, f"{name} is {values[name]}, not {value}")
    for histogram, count in {"usher_commit_seconds": "usher_commits_total",
                             "usher_commit_events": "usher_commits_total"}.items():
        check(values[histogram + "_count"] == values[count] > 0, f"{histogram}_count")
        check(values[histogram + '_bucket{le="+Inf"}'] == values[count], f"{histogram} +Inf")
    check(values["usher_commit_events_sum"] == values["usher_committed_records_total"], "events")
    check(any(name.startswith("usher_build_info{version=") for name in values), "build_info")
    check(values['usher_http_requests_total{method="POST",route="/api/payments",status="402"}'] == 1,
          "the decline has its own status")
    check(abs(values["process_start_time_seconds"] - time.time()) < 600, "start time")
    check(0 < values["process_open_fds"] < values["process_max_fds"], "open files")
    check(values["process_resident_memory_bytes"] > 1e6, "memory")
    check(values["process_cpu_seconds_total"] > 0, "processor time")
    if shutil.which("promtool"):
        run("promtool", "check", "metrics", input=text)
    else:
        print("without promtool here: the format is not checked by another program")


# ---- a real Prometheus scrapes a node, evaluates the rules and the dashboard's queries

def test_prometheus(binary, folder, _):
    need("prometheus", "promtool")
    run("promtool", "check", "rules", DEPLOY / "alerts.yml")
    run("promtool", "test", "rules", SOURCE / "tests/deploy/alerts_test.yml")
    # Two of a cluster have all figures that there are; the first is looked at.
    first_nodes = ",".join(f"127.0.0.1:{free_port()}" for _ in range(2))
    first, second = (node(binary, folder / str(k), "--set", f"cluster.first_nodes={first_nodes}",
                          "--set", f"cluster.node={k}") for k in (1, 2))
    with first as address, second:
        wait_for("the cluster is ready", lambda: fetch(address, "/readyz")[0] == 200)
        use(address)
        port = free_port()
        config = (DEPLOY / "prometheus.yml").read_text()
        config = config.replace("127.0.0.1:3000", address.removeprefix("http://"))
        config = config.replace("15s", "1s").replace("alerts.yml", str(DEPLOY / "alerts.yml"))
        (folder / "prometheus.yml").write_text(config)
        (folder / "usher-token").write_text(OPERATOR)
        run("promtool", "check", "config", folder / "prometheus.yml")
        log = open(folder / "prometheus.log", "w")
        with child(["prometheus", f"--config.file={folder}/prometheus.yml",
                    f"--storage.tsdb.path={folder}/tsdb",
                    f"--web.listen-address=127.0.0.1:{port}"], stderr=log, stdout=log):
            prometheus = f"http://127.0.0.1:{port}"

            def ask(expression):
                status, text = fetch(
                    prometheus, "/api/v1/query?query=" + urllib.parse.quote(expression))
                if status in (None, 503):  # it starts
                    return None
                answer = json.loads(text)
                check(answer["status"] == "success", f"{expression}: {text}")
                return answer["data"]["result"]

            wait_for("two scrapes", lambda: (ask('count_over_time(up{job="usher"}[1m])') or
                                             [{"value": [0, "0"]}])[0]["value"][1] >= "3")
            check(ask("up == 1"), "the node is up")
            check(ask("usher_orders_paid_total")[0]["value"][1] == "1", "one sale")
            for expression in dashboard_expressions():
                asked = expression.replace("$__rate_interval", "1m").replace("$instance", ".*")
                check(ask(asked), f"the dashboard asks for what is not there: {expression}")
            _, text = fetch(prometheus, "/api/v1/rules")
            rules = json.loads(text)["data"]["groups"][0]["rules"]
            wait_for("rules are evaluated", lambda: all(
                rule["health"] == "ok" for rule in json.loads(fetch(
                    prometheus, "/api/v1/rules")[1])["data"]["groups"][0]["rules"]))
            check(len(rules) >= 8, "all rules are loaded")
            firing = ask('ALERTS{alertstate="firing"}')
            check(firing == [], f"a healthy node alarms nobody: {firing}")


# ---- nginx: the guard, whatever the spelling, and streams that are not buffered

def test_nginx(binary, folder, _):
    need("nginx", "openssl", "curl")
    run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
        "-days", "1", "-subj", "/CN=tickets.example.com", "-keyout", folder / "key.pem", "-out",
        folder / "cert.pem")
    with node(binary, folder, "--set", "server.trusted_proxies=127.0.0.1") as address:
        port, plain = free_port(), free_port()
        site = (DEPLOY / "nginx.conf").read_text()
        site = site.replace("127.0.0.1:3000", address.removeprefix("http://"))
        site = re.sub(r"/etc/letsencrypt/\S*/fullchain.pem", str(folder / "cert.pem"), site)
        site = re.sub(r"/etc/letsencrypt/\S*/privkey.pem", str(folder / "key.pem"), site)
        site = site.replace("listen 80;", f"listen 127.0.0.1:{plain};")
        site = site.replace("listen 443 ssl", f"listen 127.0.0.1:{port} ssl")
        site = re.sub(r"\n *listen \[::\]:\S+.*;", "", site)
        # Everybody is somebody else here: what only this machine may see, nobody may.
        site = site.replace("allow 127.0.0.1;", "")
        (folder / "site.conf").write_text(site)
        (folder / "nginx.conf").write_text(
            f"daemon off; pid {folder}/nginx.pid; error_log {folder}/nginx.log;\n"
            f"events {{}}\nhttp {{ access_log off; client_body_temp_path {folder}/body;\n"
            f"proxy_temp_path {folder}/proxy; fastcgi_temp_path {folder}/fastcgi;\n"
            f"uwsgi_temp_path {folder}/uwsgi; scgi_temp_path {folder}/scgi;\n"
            f"include {folder}/site.conf; }}\n")
        with child(["nginx", "-p", folder, "-c", folder / "nginx.conf"], stderr=subprocess.DEVNULL):
            front = f"https://127.0.0.1:{port}"
            trusting = ssl.create_default_context(cafile=str(folder / "cert.pem"))
            trusting.check_hostname = False

            def get(path):
                return fetch(front, path, context=trusting)

            wait_for("nginx answers", lambda: get("/healthz")[0] == 200)
            check(get("/api/tickets")[0] == 200, "the API is there")
            for path in ["/metrics", "/Metrics", "/METRICS", "/metrics/", "/%6detrics", "//metrics",
                         "/x/../metrics", "/readyz", "/ReadyZ", "/api/admin/cluster",
                         "/API/Admin/Backup", "/api/admin//cluster/nodes", "/metrics?x=1"]:
                check(get(path)[0] == 403, f"{path} is guarded, not {get(path)[0]}")
            check(get("/metricsx")[0] in (200, 404), "what only begins alike is not")
            status, text = fetch(front, "/api/tickets", body="x" * 300_000, context=trusting)
            check(status == 413 and json.loads(text)["errors"], f"too large: {status} {text}")
            status = subprocess.run(
                ["curl", "-s", "-o", "/dev/null", "-w", "%{http_code}",
                 f"http://127.0.0.1:{plain}/"], capture_output=True, text=True, check=True).stdout
            check(status == "301", "plain HTTP leads to HTTPS")
            for path in ["/api/events?after=0", "/API/Events?after=0", "/api/events/?after=0"]:
                stream = subprocess.Popen(
                    ["curl", "-sN", "--cacert", str(folder / "cert.pem"), "-k", front + path],
                    stdout=subprocess.PIPE)
                try:
                    # The first bytes of an endless answer come while it goes on.
                    check(select.select([stream.stdout], [], [], WAIT_SECONDS_MAX)[0],
                          f"{path}: nothing comes")
                    check(os.read(stream.stdout.fileno(), 4096) != b"", f"{path}: it ended")
                finally:
                    stream.kill()
                    stream.wait()


# ---- the .deb: what is in it, and that it installs what it needs

def make_package(build, folder):
    need("cpack", "dpkg-shlibdeps", "dpkg-deb", "file")
    run("cpack", "--config", build / "CPackConfig.cmake", "-B", folder / "package", cwd=build)
    (deb,) = (folder / "package").glob("*.deb")
    return deb


FILES = ["./usr/bin/usher", "./lib/systemd/system/usher.service",
         "./lib/systemd/system/usher.socket", "./etc/usher/production.toml",
         "./etc/usher/environment", "./usr/share/man/man1/usher.1",
         "./usr/share/bash-completion/completions/usher", "./usr/share/doc/usher/operating/operations.md",
         "./usr/share/doc/usher/usher.toml", "./usr/share/doc/usher/examples/nginx.conf"]


def test_package(_, folder, build):
    deb = make_package(build, folder)
    listed = run("dpkg-deb", "--contents", deb)
    names = {line.split()[5] for line in listed.splitlines()}
    for name in FILES:
        name = name.replace("./lib", "./usr/lib") if "./usr" + name[1:] in names else name
        check(name in names or name + ".gz" in names, f"{name} is not in the package:\n{listed}")
    if (build / "libusher_raft.so").exists():
        check("./usr/lib/usher/libusher_raft.so" in names, "a node from the package can have peers")
    if (SOURCE / "web/dist/index.html").exists():
        check("./usr/share/usher/web/dist/index.html" in names, "the page is in the package")
    secret = [line for line in listed.splitlines() if line.endswith("etc/usher/environment")]
    check(secret[0].startswith("-rw-------"), f"secrets are their owner's: {secret}")
    fields = run("dpkg-deb", "--field", deb)
    for library in ["libjemalloc2", "liblz4-1", "libcaf-core0.17", "libssl3", "ca-certificates"]:
        check(library in fields, f"it depends on {library}:\n{fields}")
    check("libjwt" not in fields, "only tests use libjwt")
    check("/etc/usher/environment" in run("dpkg-deb", "--info", deb, "conffiles"), "conffiles")
    run("dpkg-deb", "--extract", deb, folder / "root")
    for word in ["first", "second"]:  # installing again takes nobody's secrets away
        run("cmake", "--install", build, "--prefix", folder / "prefix")
        environment = folder / "prefix/etc/usher/environment"
        check(word == "first" or "JWT_KEY=mine" in environment.read_text(), "the secrets are kept")
        environment.write_text("JWT_KEY=mine\n")
    check((folder / "prefix/bin/usher").exists(), "cmake --install has the program")
    check(run(folder / "root" / "usr/bin/usher", "--version").startswith("usher "), "it runs")
    (unit,) = (folder / "root").glob("**/systemd/system/usher.service")
    check("StateDirectory=usher usher.backups usher.archive\n" in unit.read_text(),
          "it may write its backups and its archive")
    check("StartLimitIntervalSec=0\n" in unit.read_text(), "it is started until it can start")
    check("Type=notify\n" in unit.read_text(), "it is reloaded when it waits for that")
    if shutil.which("systemd-analyze"):
        for name in ["usher.service", "usher.socket"]:
            (found,) = (folder / "root").glob(f"**/systemd/system/{name}")
            unit = found.read_text().replace("/usr/bin/usher", str(folder / "root" / "usr/bin/usher"))
            (folder / name).write_text(unit.replace("file:/usr", f"file:{folder / 'root' / 'usr'}"))
        done = subprocess.run(["systemd-analyze", "verify", "--man=no", f"{folder}/usher.service",
                               f"{folder}/usher.socket"], capture_output=True, text=True,
                              check=False)
        check(done.returncode == 0 and "usher." not in done.stderr, done.stderr)
    if shutil.which("man"):
        page = next((folder / "root/usr/share/man/man1").glob("usher.1*"))
        done = subprocess.run(["man", "--warnings", "-l", str(page)], capture_output=True,
                              text=True, check=False, env={**os.environ, "MAN_KEEP_STDERR": "1"})
        check("warning" not in done.stderr, done.stderr)


# ---- containers: Podman, on a base that is made of Debian's packages

class Podman:
    """An engine of its own, whose images and containers lie in `folder`."""

    def __init__(self, folder):
        need("podman", "runc", "mmdebstrap")
        if os.geteuid() != 0:
            skip("containers are started as root")
        self.folder = folder
        (folder / "containers.conf").write_text(
            '[containers]\ndefault_ulimits = ["nofile=20000:20000", "nproc=10000:10000"]\n'
            '[engine]\nruntime = "runc"\ncgroup_manager = "cgroupfs"\nevents_logger = "file"\n')
        self.environment = {**os.environ, "CONTAINERS_CONF": str(folder / "containers.conf"),
                            "DISABLE_HC_SYSTEMD": "true"}  # we ask for the health of containers
        self.command = ["podman", "--root", folder / "storage", "--runroot", folder / "run",
                        "--network-config-dir", folder / "networks"]

    def __call__(self, *arguments):
        return run(*self.command, *arguments, env=self.environment)

    def make_bases(self):
        """As their names are known to everybody: Debian's, and nginx on top of it."""
        debian, nginx = (f"docker.io/library/{name}" for name in ("debian:12-slim", "nginx:stable"))
        root = self.folder / "rootfs.tar"
        run("mmdebstrap", "--quiet", "--variant=minbase", "bookworm", root)
        self("import", root, debian)
        root.unlink()
        context = self.folder / "nginx"
        context.mkdir()
        (context / "Dockerfile").write_text(
            f"FROM {debian}\nRUN apt-get update && apt-get install -y --no-install-recommends nginx-light\n")
        self("build", "--pull=never", "-t", nginx, context)

    def clean(self):
        for what in [["rm", "-a", "-f", "-t", "0"], ["rmi", "-a", "-f"]]:
            subprocess.run([*map(str, self.command), *what], env=self.environment,
                           capture_output=True, check=False)


def test_image_source(_, folder, __):
    """deploy/Dockerfile has only these files when it fetches what nodes with peers need."""
    need("apt-get", "dpkg-deb")
    (folder / "deploy").mkdir()
    shutil.copy(SOURCE / "dev", folder)
    shutil.copytree(SOURCE / "scripts", folder / "scripts")
    shutil.copy(DEPLOY / "packages.txt", folder / "deploy")
    lines = (DEPLOY / "Dockerfile").read_text().splitlines()
    (command,) = (line.removeprefix("RUN ").split() for line in lines
                  if line.startswith("RUN ./dev unpack"))
    done = subprocess.run(command, cwd=folder, text=True, capture_output=True, check=False)
    if "E: " in done.stderr:  # apt-get says so
        skip("Debian's packages can't be fetched here")
    check(done.returncode == 0, done.stderr)
    check(list((folder / "build/go/usr").glob("lib/go-*/bin/go")), "Go is there")


def make_context(build, folder):
    """What an image is built from, but for its ten minutes of compiling: this build's package."""
    context = folder / "context"
    shutil.copytree(DEPLOY, context / "deploy")
    shutil.copytree(SOURCE / "config", context / "config")
    shutil.copy(make_package(build, folder), context)
    last_stage = (DEPLOY / "Dockerfile").read_text().rpartition("\nFROM ")[2]
    (context / "deploy/Dockerfile").write_text(
        f"FROM scratch AS build\nCOPY *.deb /usher/build/package/\nFROM {last_stage}")
    for name in [".dockerignore", "docker-compose.yml"]:
        shutil.copy(SOURCE / name, context)
    return context


def test_containers(_, folder, build):
    """docker-compose.yml builds the image, which then runs by itself, too."""
    need("docker-compose")
    podman = Podman(folder)
    context = make_context(build, folder)
    try:
        podman.make_bases()
        run_cluster(podman, context)
        run_alone(podman)
        run_live_shop(podman, folder / "shop")
    finally:
        podman.clean()


def run_alone(podman):
    name = "alone"
    check(podman("run", "--rm", "--network=none", "usher", "--version").startswith("usher "),
          "the program in the image runs")
    port = free_port()
    podman("run", "-d", "--name", name, "-p", f"127.0.0.1:{port}:3000",
           "-e", f"USHER_OPERATOR_TOKEN={OPERATOR}", "usher",
           "serve", "--data", "/var/lib/usher", "--listen", "0.0.0.0:3000", "--demo")
    address = f"http://127.0.0.1:{port}"
    try:
        wait_for("the node in the container answers", lambda: fetch(address, "/readyz")[0] == 200)
        use(address)
        podman("exec", name, "usher", "backup", "--node", "http://127.0.0.1:3000")
        podman("stop", "-t", "30", name)
        check(podman("inspect", "-f", "{{.State.ExitCode}}", name).strip() == "0",
              "SIGTERM ends it with 0")
        podman("start", name)
        wait_for("it starts again", lambda: "usher_feed_end" in metrics_of(address))
        check("usher_feed_end 0\n" not in metrics_of(address), "its data is there")
    except AssertionError as error:
        subprocess.run([*podman.command, "logs", name], env=podman.environment, check=False)
        raise AssertionError(f"{error}\n{podman('ps', '--all')}") from error


def run_live_shop(podman, folder):
    """The files of `usher init --compose`. Caddy signs its own certificate for localhost."""
    folder.mkdir()
    port, socket_file = free_port(), podman.folder / "shop.sock"
    secrets = {name: letter * 40 for name, letter in
               (("JWT_KEY", "j"), ("USHER_DATA_KEY", "d"), ("USHER_OPERATOR_TOKEN", "t"))}
    (folder / "environment").write_text(
        "".join(f"{name}={value}\n" for name, value in secrets.items()) +
        "STRIPE_KEY=sk_live_x\nSTRIPE_WEBHOOK_SECRET=whsec_x\n")
    (folder / "production.toml").write_text(
        'server = {public_url = "https://tickets.example", trusted_proxies = ["127.0.0.1"]}\n'
        'mail = {smtp_url = "smtp://127.0.0.1:1", from = "tickets@tickets.example"}\n'
        'archive.url = "file:///var/lib/usher.archive"\n'
        '[payments]\nstripe_base_url = "https://127.0.0.1:1"\ncurrency = "eur"\n'
        'stripe_publishable_key = "pk_live_x"\n')
    (folder / "Caddyfile").write_text(
        (DEPLOY / "Caddyfile").read_text().replace("tickets.example.com", "localhost"))
    (folder / "compose.yml").write_text((DEPLOY / "compose/shop.yml").read_text().replace(
        '"80:80", "443:443"', f'"127.0.0.1:{port}:443"'))
    environment = {**podman.environment, "DOCKER_HOST": f"unix://{socket_file}",
                   "COMPOSE_PROJECT_NAME": f"shop-{os.getpid()}"}

    def compose(*arguments):
        return run("docker-compose", "-f", "compose.yml", *arguments, cwd=folder, env=environment)

    def status_of(path):
        return fetch(f"https://localhost:{port}", path, context=ssl._create_unverified_context(),
                     headers={"Authorization": f"Bearer {secrets['USHER_OPERATOR_TOKEN']}"})[0]

    with child([*podman.command, "system", "service", "--time=0", f"unix://{socket_file}"],
               env=podman.environment, stderr=subprocess.DEVNULL):
        wait_for("Podman listens", socket_file.exists)
        try:
            compose("up", "-d")
            wait_for("the shop answers through Caddy", lambda: status_of("/api/shop") == 200)
            check(status_of("/api/admin/stats") == 401, "the token stays in the container")
            said = podman("exec", compose("ps", "-q", "usher").strip(), "sh", "-c", "usher doctor; true")
            check(re.search("^ok +backup", said, re.MULTILINE), said)
        except AssertionError as error:
            raise AssertionError(f"{error}\n{compose('logs', '--tail=20')}") from error
        finally:
            # Podman refuses to remove Caddy before the container that shares its network.
            compose("rm", "--stop", "--force", "usher")
            compose("down", "--volumes", "-t", "20")


# ---- docker-compose.yml: three nodes; one is killed, one cut off, and the shop goes on

class Buyer:
    """Sells and buys through the balancer. What gets no answer is repeated under the same key."""

    def __init__(self, address):
        self.address = address
        self.shopper = wait_for("somebody signs up", self.sign_up)
        self.orders = []

    def sign_up(self):
        try:
            return Shopper(self.address)
        except AssertionError:  # no key counts there: another try is another account
            return None

    def post(self, path, body):
        headers = {**self.shopper.headers, "Idempotency-Key": str(uuid.uuid4())}

        def attempt():
            status, text = fetch(self.address, path, headers=headers, body=body)
            check(status in (None, 201, 503), f"{path}: {status} {text}")
            return json.loads(text)["id"] if status == 201 else None
        return wait_for(f"POST {path} is done", attempt)

    def buy(self):
        ticket = self.post("/api/tickets", {"title": "Concert", "price": 20})
        order = self.post("/api/orders", {"ticketId": ticket})
        self.post("/api/payments", {"orderId": order, "token": "tok_visa"})
        self.orders.append(order)

    def status_of(self, order):
        status, text = fetch(self.address, f"/api/orders/{order}", headers=self.shopper.headers)
        return json.loads(text)["status"] if status == 200 else None

    def has_all(self):
        return all(self.status_of(order) == "complete" for order in self.orders)


def run_cluster(podman, context):
    port, socket_file, project = free_port(), podman.folder / "podman.sock", f"usher-{os.getpid()}"
    environment = {**podman.environment, "DOCKER_HOST": f"unix://{socket_file}",
                   "COMPOSE_PROJECT_NAME": project, "USHER_PORT": str(port)}
    nodes = ["node-1", "node-2", "node-3"]

    def compose(*arguments):
        return run("docker-compose", *arguments, cwd=context, env=environment)

    def is_healthy(node):
        return subprocess.run([*map(str, podman.command), "healthcheck", "run", containers[node]],
                              env=podman.environment, capture_output=True, check=False
                              ).returncode == 0

    def is_ready(node):  # at once: a failure while a container starts leaves it healthy for Podman
        probe = ("exec 3<>/dev/tcp/127.0.0.1/3000; printf 'GET /readyz HTTP/1.1\\r\\nHost: usher"
                 "\\r\\n\\r\\n' >&3; read -r _ status _ <&3; echo $status")
        return podman("exec", containers[node], "bash", "-c", probe).strip() == "200"

    with child([*podman.command, "system", "service", "--time=0", f"unix://{socket_file}"],
               env=podman.environment, stderr=subprocess.DEVNULL):
        wait_for("Podman listens", socket_file.exists)
        try:
            compose("up", "-d")
            containers = {node: compose("ps", "-q", node).strip() for node in nodes}
            wait_for("all nodes are ready", lambda: all(map(is_healthy, nodes)))
            buyer = Buyer(f"http://127.0.0.1:{port}")
            buyer.buy()
            status = podman("exec", containers["node-1"], "usher", "cluster", "status", "--json",
                            "--node", "http://127.0.0.1:3000")
            check(len(json.loads(status)["nodes"]) == 3, f"an operator sees three nodes: {status}")

            compose("kill", "node-2")
            buyer.buy()
            others = ["inspect", "-f", "{{.State.Pid}}", containers["node-1"], containers["node-3"]]
            processes = podman(*others)
            compose("start", "node-2")  # by `up`, Compose 5 made all of them anew
            wait_for("node 2 is back", lambda: is_healthy("node-2"))
            check(podman(*others) == processes, "the others have gone on")

            cut_off, network = containers["node-3"], f"{project}_default"
            podman("network", "disconnect", network, cut_off)
            buyer.buy()
            wait_for("node 3 knows that it is cut off", lambda: not is_ready("node-3"))
            podman("network", "connect", "--alias", "node-3", "--alias", "nodes", network,
                   cut_off)
            wait_for("all nodes are ready again", lambda: all(map(is_healthy, nodes)))
            buyer.buy()
            wait_for("every sale is known", buyer.has_all)
        except AssertionError as error:
            raise AssertionError(f"{error}\n{compose('logs', '--tail=40')}") from error
        finally:
            compose("down", "--volumes", "-t", "20")
        check(podman("ps", "-aq") == podman("volume", "ls", "-q") == "", "nothing is left")


# ---- deploy/kubernetes: right by Kubernetes' own types, in itself, and for the program

TO_JSON = """const text = require("fs").readFileSync(0, "utf8");
const all = require("yaml").parseAllDocuments(text).map((document) => document.toJS());
process.stdout.write(JSON.stringify(all));"""


def check_types(manifests, modules, folder):
    """As a program: unlike a schema, a compiler also finds fields that there are not."""
    program = """import type { Service } from "kubernetes-types/core/v1";
// @ts-expect-error: such a field is a mistake
export const wrong: Service = { spec: { clusterIp: "None" } };
"""
    for i, manifest in enumerate(manifests):
        version = manifest["apiVersion"].replace(".k8s.io", "")
        version = version if "/" in version else f"core/{version}"
        program += (f'import type {{ {manifest["kind"]} as Kind{i} }} from '
                    f'"kubernetes-types/{version}";\n'
                    f"export const manifest{i}: Kind{i} = {json.dumps(manifest, indent=2)};\n")
    (folder / "manifests.ts").write_text(program)
    (folder / "node_modules").unlink(missing_ok=True)
    (folder / "node_modules").symlink_to(modules / "node_modules")
    run("node", modules / "node_modules/typescript/bin/tsc", "--noEmit", "--strict",
        "--module", "esnext", "--moduleResolution", "bundler", folder / "manifests.ts")


def check_names(manifests):
    """Names and labels that have to be the same in several places."""
    nodes = next(each for each in manifests if each["kind"] == "StatefulSet")
    spec, pod = nodes["spec"], nodes["spec"]["template"]
    labels = pod["metadata"]["labels"]
    services = {each["metadata"]["name"]: each["spec"]
                for each in manifests if each["kind"] == "Service"}
    selectors = [service["selector"] for service in services.values()]
    selectors += [each["spec"]["selector"]["matchLabels"] for each in manifests
                  if each["kind"] in ("StatefulSet", "PodDisruptionBudget")]
    check(all(selector.items() <= labels.items() for selector in selectors), selectors)
    headless = services[spec["serviceName"]]
    check(headless["clusterIP"] == "None" and headless["publishNotReadyAddresses"],
          "nodes find each other before they are ready")
    command = " ".join(pod["spec"]["containers"][0]["command"])
    first_nodes = [f"{nodes['metadata']['name']}-{i}.{spec['serviceName']}:4100"
                   for i in range(spec["replicas"])]
    check(f"first_nodes={','.join(first_nodes)}\n" in command, command)
    check(f'"$number" -lt {spec["replicas"]} ' in command, "who is behind the list joins")
    shutdown_s = int(re.search(r'shutdown_time = "(\d+)s"',
                               (SOURCE / "config/usher.toml").read_text()).group(1))
    pause_s = int(pod["spec"]["containers"][0]["lifecycle"]["preStop"]["exec"]["command"][1])
    check(pod["spec"]["terminationGracePeriodSeconds"] > shutdown_s + pause_s,
          "a node may finish what is in flight")
    return pod["spec"]["containers"][0]


def pod_command(container, number, folder, links):
    """What that pod runs, with folders of this machine; `links`: where the pods find each other."""
    own, command = links[number], container["command"] + container.get("args", [])
    here = {"/var/lib/usher": folder / f"usher-{number}", "/etc/usher": SOURCE / "config",
            "0.0.0.0:3000": "127.0.0.1:0", "0.0.0.0:4100": own, "$POD_NAME.usher-nodes:4100": own,
            "key=PUT-YOURS-HERE": "key=pk_live_of0the0tests", "PUT-YOURS-HERE": "eur",
            "mail.example.com:587": "127.0.0.1:1", "s3://BUCKET/PREFIX": f"file://{folder}/archive",
            **{f"usher-{other}.usher-nodes:4100": link for other, link in enumerate(links)}}
    for there, address in here.items():
        command = [word.replace(there, str(address)) for word in command]
    return command


def check_scaling(container, binary, folder, variables):
    """Three pods are a shop, and a fourth joins it."""
    links = [f"127.0.0.1:{free_port()}" for _ in range(4)]
    variables = {**variables, "USHER_OPERATOR_TOKEN": OPERATOR}

    def pod(number):
        return serving(pod_command(container, number, folder, links),
                       {**variables, "POD_NAME": f"usher-{number}"})

    def add():
        while subprocess.run([binary, "cluster", "add", links[3], "--node", pods[0]],
                             env={**os.environ, **variables}, capture_output=True,
                             check=False).returncode != 0 and not is_over.wait(0.5):
            pass

    with contextlib.ExitStack() as stack:
        pods = [stack.enter_context(pod(number)) for number in range(3)]
        is_over = threading.Event()
        stack.callback(is_over.set)
        threading.Thread(target=add, daemon=True).start()  # it serves when it was added
        pods.append(stack.enter_context(pod(3)))
        wait_for("all four are ready",
                 lambda: all(fetch(address, "/readyz")[0] == 200 for address in pods))


def test_kubernetes(binary, folder, build):
    need("kubectl", "node")
    if "kustomizeVersion" not in run("kubectl", "version", "--client", "-o", "json"):
        skip("kubectl is older than 1.24")
    modules = build.parent / "kubernetes"
    if not (modules / "node_modules/kubernetes-types").is_dir():
        skip("there are no types of Kubernetes here")
    variables = {"JWT_KEY": 32 * "k", "POD_NAME": "usher-1",
                 "PATH": f"{binary.parent}:{os.environ['PATH']}"}
    live = {"STRIPE_KEY": "sk_live_of_the_deploy_tests", "STRIPE_WEBHOOK_SECRET": "whsec_x",
            "USHER_DATA_KEY": 32 * "d"}
    for overlay in ["kind", "production"]:
        text = run("kubectl", "kustomize", DEPLOY / "kubernetes" / overlay)
        text += "---\n" + (DEPLOY / "kubernetes/repair.yaml").read_text()
        manifests = json.loads(run("node", "-e", TO_JSON, input=text, cwd=modules))
        check_types(manifests, modules, folder)
        container = check_names(manifests)
        links = [f"127.0.0.1:{free_port()}" for _ in range(3)]
        command = pod_command(container, 1, folder / overlay, links)
        with serving([*command, "--set", "payments.stripe_base_url=https://127.0.0.1:1"],
                     variables | (live if overlay == "production" else {})) as address:
            check(fetch(address, "/healthz")[0] == 200, "it is alive")
            status, why = fetch(address, "/readyz")
            check(status == 503 and "waiting for node 1, node 3" in why, why)
            check(fetch(address, "/metrics")[0] == 401, "strangers see no figures")
        if overlay == "kind":
            check_scaling(container, binary, folder / "scaled", variables)


@contextlib.contextmanager
def api_server(folder):
    """Gives kubectl's command for it. There is no machine behind it, so no pod starts."""
    store, peers, port = f"http://127.0.0.1:{free_port()}", free_port(), free_port()
    key, tokens, log = folder / "accounts.key", folder / "tokens.csv", folder / "api-server.log"
    run("openssl", "genrsa", "-out", key, "2048")
    tokens.write_text("of-the-tests,operator,1,system:masters\n")
    etcd = ["etcd", "--data-dir", folder / "etcd", "--listen-client-urls", store,
            "--advertise-client-urls", store, "--listen-peer-urls", f"http://127.0.0.1:{peers}"]
    server = ["kube-apiserver", f"--etcd-servers={store}", f"--secure-port={port}",
              "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1",
              "--endpoint-reconciler-type=none", f"--cert-dir={folder}",
              f"--token-auth-file={tokens}", "--service-account-issuer=tests",
              f"--service-account-key-file={key}", f"--service-account-signing-key-file={key}",
              "--disable-admission-plugins=ServiceAccount"]  # a controller would make those
    kubectl = ["kubectl", f"--kubeconfig={os.devnull}", f"--cache-dir={folder / 'cache'}",
               f"--server=https://127.0.0.1:{port}", "--token=of-the-tests",
               f"--certificate-authority={folder / 'apiserver.crt'}"]
    with log.open("w") as out, child(etcd, stdout=out, stderr=out), \
            child(server, stdout=out, stderr=out):
        try:
            wait_for("the API server is ready", lambda: subprocess.run(
                [*kubectl, "get", "--raw=/readyz"], capture_output=True, check=False).returncode == 0)
        except AssertionError as error:
            raise AssertionError(f"{error}\n{log.read_text()[-4_000:]}") from error
        yield kubectl


def first_pod(nodes):
    """As the controller of that StatefulSet makes it. Most of a template is judged only then."""
    template, name = nodes["spec"]["template"], f"{nodes['metadata']['name']}-0"
    claims = [each["metadata"]["name"] for each in nodes["spec"]["volumeClaimTemplates"]]
    volumes = [{"name": claim, "persistentVolumeClaim": {"claimName": f"{claim}-{name}"}}
               for claim in claims]
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {**template["metadata"], "name": name},
            "spec": {**template["spec"], "volumes": volumes + template["spec"].get("volumes", [])}}


def test_api_server(_binary, folder, _build):
    """It judges values, too, and by the strictest standard for pods. A warning is a mistake."""
    need("kubectl", "kube-apiserver", "etcd")
    with api_server(folder) as kubectl:
        for overlay, namespace in [("kind", "laptop"), ("production", "usher")]:
            here = [*kubectl, f"--namespace={namespace}", "--warnings-as-errors"]
            run(*here, "create", "namespace", namespace)
            run(*here, "label", "namespace", namespace,
                "pod-security.kubernetes.io/enforce=restricted")
            run(*here, "apply", "--validate=strict", "-k", DEPLOY / "kubernetes" / overlay)
            run(*here, "apply", "--validate=strict", "-f", DEPLOY / "kubernetes/repair.yaml")
            pod = json.dumps(first_pod(json.loads(run(*here, "get", "statefulset/usher", "-ojson"))))
            try_pod = [*here, "create", "--validate=strict", "--dry-run=server", "-f", "-"]
            run(*try_pod, input=pod)

        for right, wrong, complaint in [
                ('"readinessProbe"', '"readynessProbe"', "unknown field"),
                ('"containerPort": 4100', '"containerPort": 410000', "must be between"),
                ('"runAsNonRoot": true', '"runAsNonRoot": false', "violates PodSecurity")]:
            said = subprocess.run(try_pod, input=pod.replace(right, wrong), text=True,
                                  capture_output=True, check=False).stderr
            check(complaint in said, f"{wrong} is found: {said}")


def main():
    tests = {name.removeprefix("test_"): test for name, test in globals().items()
             if name.startswith("test_")}
    parser = argparse.ArgumentParser()
    parser.add_argument("test", choices=tests)
    parser.add_argument("--binary", type=Path, required=True)
    parser.add_argument("--build", type=Path, required=True)
    arguments = parser.parse_args()
    fetched = arguments.build.resolve().parent / "kubernetes/programs/bin"  # by ./dev
    os.environ["PATH"] = f"{fetched}{os.pathsep}{os.environ['PATH']}"
    with tempfile.TemporaryDirectory(prefix="usher-deploy-") as folder:
        tests[arguments.test](usher_binary(arguments.binary), Path(folder),
                              arguments.build.resolve())


if __name__ == "__main__":
    main()
