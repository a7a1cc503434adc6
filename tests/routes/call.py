"""One request to an operation, and what must be true after it."""
import contextlib
import http.client
import json
import re
import time
from dataclasses import dataclass, field
from typing import Any, Callable

from route_case import Answer
from node_process import TIMEOUT_S


@dataclass
class Call:
    shop: Any
    headers: dict[str, str]
    status: int = 200
    args: tuple = ()  # the path parameters, in order
    query: str = ""
    body: Any = None
    # What `read` returns afterwards, or the answer if there is no `read`. See `matches`.
    wanted: Any = ...
    read: Callable[[], Any] | None = None
    cpu_s: float = 0.3
    # The remaining fields are for writes.
    other: dict = field(default_factory=lambda: {"other": 1})  # changes that make another request
    other_args: tuple = ()  # another resource, for routes that look it up before the key
    undo: Callable[[], Any] | None = None  # after it, a second execution would show in `read`
    resource: str = ""  # the path whose ETag is the version for If-Match
    owner: dict[str, str] | None = None  # who reads `resource`, if the caller cannot
    address: str = ""  # an e-mail address in the request or the answer

    def send(self, operation, **headers):
        args = iter(self.args)
        path = re.sub(r"\{\w+\}", lambda _: str(next(args)), operation.path)
        body = self.body if self.body is None or isinstance(self.body, bytes) else encode(self.body)
        headers = {"Content-Type": "application/json", "Accept": "application/json",
                   **self.headers, **{name.replace("_", "-"): headers[name] for name in headers}}
        connection = http.client.HTTPConnection("127.0.0.1", self.shop.node.port,
                                                timeout=2 * TIMEOUT_S)
        with contextlib.closing(connection):
            with contextlib.suppress(BrokenPipeError):  # a refusal may come before the body is read
                connection.request(operation.method, path + self.query, body, headers)
            response = connection.getresponse()
            if response.headers.get_content_type() == "text/event-stream":
                return Answer(response.status, response.headers, self.first_event(response))
            is_binary = response.headers.get_content_type().startswith(("application/pdf", "image"))
            text = response.read().decode("latin-1" if is_binary else "utf-8")
            return Answer(response.status, response.headers, text)

    def first_event(self, response):
        if self.wanted is ...:
            return ""
        return next(line for line in response if line.startswith(b"data:")).decode()

    def check(self, answer):
        """Checks the status, and reads the result back. Lists may lag behind a write."""
        assert answer.status == self.status, f"{answer.status} {answer.text[:500]}"
        deadline = time.monotonic() + TIMEOUT_S / 2
        while not matches(found := self.read() if self.read else content(answer), self.wanted):
            assert self.read and time.monotonic() < deadline, \
                f"wanted {self.wanted!r:.500}\nfound {found!r:.1500}"
            time.sleep(0.02)


def encode(value):
    return json.dumps(value, ensure_ascii=False, separators=(",", ":")).encode()


def content(answer):
    is_json = answer.headers.get_content_type() == "application/json"
    return answer.json if is_json and answer.text else answer.text


def matches(found, wanted):
    """`...` matches anything, a function decides itself, and a dict ignores further keys."""
    if wanted is ...:
        return True
    if callable(wanted):
        return bool(wanted(found))
    if isinstance(wanted, dict):
        return isinstance(found, dict) and all(matches(found.get(k), v) for k, v in wanted.items())
    if isinstance(wanted, list):
        return (isinstance(found, list) and len(found) == len(wanted)
                and all(map(matches, found, wanted)))
    return found == wanted


def has(part):
    return lambda text: part in text


def includes(row):
    return lambda rows: any(matches(each, row) for each in rows)
