"""Sends the requests of the market fixtures, for both recording and replay."""
import contextlib
import email
import email.policy
import json
import re
import string
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, Iterator

from program import OPERATOR, SMALL, Answer, Node, Program, eventually, serve_cluster

COMMON = SMALL | {"mail.per_address_max": "1000", "mail.folder": "mail",
                  "server.public_url": "https://tickets.example", "log.access": "false",
                  "payments.declines_per_buyer_max": "2", "payments.declines_per_address_max": "3"}
PAYOUTS = COMMON | {"payments.connect": "true", "payments.platform_fee_basis_points": "500"}
SETTINGS = {"market": COMMON, "payouts": PAYOUTS, "partial": PAYOUTS | {"cluster.replicas": "3"},
            "theatre": PAYOUTS | {"server.profile": "rehearsal", "archive.every": "500ms",
                                  "payments.invoice_every": "100ms"},
            "venue": COMMON | {"payments.invoice_every": "100ms",
                               "payments.declines_per_buyer_max": "10",
                               "payments.declines_per_address_max": "30"}}
DATA_KEY = {"USHER_DATA_KEY": "the data key of the theatre fixture"}
PARTIAL_NODES = 4
HEADERS = ("Content-Type", "Cache-Control", "Content-Disposition", "WWW-Authenticate")
# Numbers that depend on the moment of the request.
TIMERS = {"expiresInMs", "ageMs", "pollInMs", "estimatedWaitMs", "opensInMs"}


@contextlib.contextmanager
def serve_fixture(program: Program, name: str,
                  overrides: dict[str, str] | None = None,
                  members: list[Program] | None = None) -> Iterator[list[Node]]:
    settings = SETTINGS[name] | (overrides or {})
    if name == "theatre":
        settings["archive.url"] = archive_url(program)
    if name in ("theatre", "venue"):
        program = replace(program, environment=DATA_KEY | program.environment)
    if name == "partial":
        with serve_cluster(members or [program] * PARTIAL_NODES, settings) as nodes:
            eventually("three replicas of each shard", lambda: replica_counts(nodes[0]) == {3})
            yield nodes
    else:
        with program.serve("data", settings) as node:
            node.wait_until_ready()
            yield [node]


def archive_url(program: Program) -> str:
    return f"file://{program.folder}/archive"


def replica_counts(node: Node) -> set[int]:
    shards = node.get("/api/admin/cluster", OPERATOR).json.get("placement", [])
    return {len(shard["voters"] + shard["learners"]) for shard in shards}


@dataclass
class Client:
    node: Node
    names: dict[str, str] = field(default_factory=dict)  # the values of $name in requests
    callers: dict[str, dict[str, str]] = field(
        default_factory=lambda: {"anonymous": {}, "operator": OPERATOR})
    folder: Path = Path()  # the node's working directory

    def send(self, who: str, request: str, body: Any = None, key: str | None = None) -> Answer:
        """`request` is a method and a path below /api. A string body is sent as CSV."""
        method, path = string.Template(request).substitute(self.names).split()
        headers = self.callers[who] | ({"Idempotency-Key": key} if key else {})
        if isinstance(body, str):
            body, headers = body.encode(), headers | {"Content-Type": "text/csv"}
        elif body is not None:
            body = string.Template(json.dumps(body)).substitute(self.names).encode()
        return self.node.call(method, f"/api{path}", body, headers)

    def outbox(self) -> Any:
        return self.node.get("/api/admin/mail", OPERATOR).json

    def sent_mail(self, folder: Path) -> list[dict[str, Any]]:
        eventually("an empty outbox", lambda: self.outbox()["waiting"] == 0)
        mails = map(read_mail, (folder / "mail").glob("*.eml"))
        return sorted(mails, key=lambda mail: str(mail["Message-ID"]))


# Like added fields, these are in nothing that a release sent. tests/office checks their values.
ADDED_LINES = re.compile(r"(The order number is|Die Bestellnummer lautet) \d{5}-\d{5}\.\r\n"
                         r"|(Your seats|Ihre Plätze):\r\n(- .*\r\n)+"
                         r"|(The link also has your invoice"
                         r"|Unter dem Link finden Sie auch Ihre Rechnung)\.\r\n")
ADDED_FILE = "show.ics"
ADDED_FILE_NAME = re.compile(r"filename\*=\S+; ")


def read_mail(file: Path) -> dict[str, Any]:
    mail: Any = email.message_from_bytes(file.read_bytes(), policy=email.policy.default)
    return {**{name: str(mail[name]) for name in ("Message-ID", "To", "Subject")},
            "text": ADDED_LINES.sub("", mail.get_body("plain").get_content()),
            "files": [part.get_filename() for part in mail.iter_attachments()
                      if part.get_filename() != ADDED_FILE]}


def response_of(answer: Answer) -> dict[str, Any]:
    """The part of a response that is recorded. The bytes of a PDF depend on the fonts."""
    kind = answer.headers.get_content_type()
    text = answer.text[:len("%PDF")] if kind == "application/pdf" else answer.text
    return {"status": answer.status, "body": answer.json if kind == "application/json" else text,
            "headers": {name: ADDED_FILE_NAME.sub("", answer.headers[name])
                        for name in HEADERS if name in answer.headers}}


def differences(old: Any, new: Any, varies: list[str],
                path: str = "") -> dict[str, tuple[Any, Any]]:
    """The values that changed, by their path. An object may have gained fields."""
    if path in varies and type(old) is type(new):
        return {}
    if isinstance(old, dict) and isinstance(new, dict) and old.keys() <= new.keys():
        keys = [key for key in old if key not in TIMERS]
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        keys = list(range(len(old)))
    else:
        return {} if old == new else {path: (old, new)}
    return {where: values for key in keys
            for where, values in differences(old[key], new[key], varies, f"{path}/{key}").items()}
