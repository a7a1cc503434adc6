"""Records the fixtures with shows, refunds, resales, ticket codes and waiting mail.

`market` has no payouts, `payouts` has them, and `partial` is a cluster with more nodes than
replicas. `theatre` has the data of theatre_data.py, encrypted signing keys and an archive.
`venue` has the data of venue_data.py, and checkpoints of the totals that are behind the journal.

NAME.json.gz holds what the release did when it opened NAME.tar.xz. The requests run
twice, and a value that differs between the runs, such as a new ID, is listed under `varies`.
"""
import gzip
import json
import re
import socket
import tarfile
import tempfile
import time
from pathlib import Path
from typing import Any

from former import program_of
from market import Client, differences, serve_fixture
from market_data import MarketData
from market_requests import MarketRequests
from program import Program, eventually, pack
from theatre_data import TheatreData
from theatre_requests import TheatreRequests
from venue_data import VenueData
from venue_requests import VenueRequests

DATA = {"theatre": TheatreData, "venue": VenueData}
REQUESTS = {"theatre": TheatreRequests, "venue": VenueRequests}


def write_data(program: Program, name: str, archive: Path) -> Client:
    with serve_fixture(program, name) as nodes:
        data = DATA.get(name, MarketData)(nodes[0], folder=program.folder)
        data.fill()
        data.sent_mail(program.folder)
    with socket.socket() as refusing:
        refusing.bind(("127.0.0.1", 0))
        outage = {"mail.smtp_url": f"smtp://127.0.0.1:{refusing.getsockname()[1]}"}
        with serve_fixture(program, name, outage) as nodes:
            data.node = nodes[0]
            data.queue_mail()
            eventually("a failure", lambda: any("error" in mail for mail in data.outbox()["next"]))
            time.sleep(1)  # for messages between aggregates
            if name != "market":
                data.do("operator", "POST /admin/backup", {})
            if name != "theatre":  # which completes its archive when it stops
                for node in nodes:
                    node.process.kill()  # leaves a redo log to recover
    # The files beside the directories name this machine's paths.
    directories = {each.name for each in program.folder.iterdir() if each.is_dir()}
    pack(archive, program.folder, sorted(directories - {"mail"}))
    return data


def run_requests(binary: Path, name: str, archive: Path, client: Client) -> dict[str, Any]:
    with tempfile.TemporaryDirectory() as folder, tarfile.open(archive) as files:
        files.extractall(folder)
        with serve_fixture(program_of(binary, Path(folder)), name) as nodes:
            client.node = nodes[0]
            mails = client.sent_mail(Path(folder))
            for mail in mails:
                for token in re.findall(r"#token=(\w+)", mail["text"]):
                    client.names[f"token_{mail['To'].split('@')[0]}"] = token
            requests = REQUESTS.get(name, MarketRequests)(client)
            return {"mail": mails, **requests.record(with_feed=len(nodes) == 1)}


def record_market(binary: Path, out: Path, name: str) -> None:
    archive = out / f"{name}.tar.xz"
    with tempfile.TemporaryDirectory() as folder:
        client = write_data(program_of(binary, Path(folder)), name, archive)
    facts = {"time": int(time.time()), "names": client.names, "callers": client.callers}
    first, second = (run_requests(binary, name, archive, client) for _ in range(2))
    for one, other in zip(first["reads"] + first["changes"], second["reads"] + second["changes"]):
        varies = differences(one["response"], other["response"], one["varies"])
        for path, (value, _) in varies.items():
            assert isinstance(value, str) and not path.endswith("tatus"), (one["request"], varies)
        one["varies"] += varies
    (out / f"{name}.json.gz").write_bytes(gzip.compress(json.dumps(facts | first).encode()))
