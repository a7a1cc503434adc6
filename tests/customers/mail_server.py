"""An SMTP server on a free loopback port, and readers for PDFs.

As a program, `serve` prints its port and then one JSON line per mail until its input closes, and
`codes` prints the QR codes of the PDF on its input.
"""
import asyncio
import email
import email.policy
import functools
import json
import subprocess
import sys
import tempfile
import threading
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Callable

from aiosmtpd.smtp import SMTP  # type: ignore

# Without the cache, the library parses a header again each time it looks at it.
POLICY = email.policy.strict.clone(
    header_factory=functools.lru_cache(email.policy.strict.header_factory))


@dataclass
class Mail:
    to: str
    subject: str
    text: str
    pdf: bytes
    headers: dict[str, str]
    html: str
    calendar: str


def parse(raw: bytes, recipient: str = "") -> Mail:
    parse_bytes: Any = email.message_from_bytes
    message = parse_bytes(raw, policy=POLICY)
    files = {part.get_content_type(): part.get_content() for part in message.iter_attachments()}
    pdf = files.get("application/pdf", b"")
    html = message.get_body(("html",))
    return Mail(recipient or str(message["To"]), str(message["Subject"]),
                message.get_body(("plain",)).get_content(), pdf,
                {name: str(value) for name, value in message.items()},
                html.get_content() if html else "", files.get("text/calendar", ""))


class MailServer:
    def __init__(self, **options: Any) -> None:
        self.mails: list[Mail] = []
        self.on_mail: Callable[[Mail], None] = self.mails.append
        self.silent = False  # accept connections and say nothing
        self.refusals: list[str] = []  # replies to the next messages
        self.unknown_prefix = "unknown"  # addresses that start with it do not exist
        self.connections = 0
        self.recipients: list[str] = []  # also the refused ones
        self.sessions: list[Any] = []
        self._options = {"enable_SMTPUTF8": True} | options
        self._loop = asyncio.new_event_loop()
        self._server = self._loop.run_until_complete(
            self._loop.create_server(self._connect, "127.0.0.1", 0))
        self.port = self._server.sockets[0].getsockname()[1]
        threading.Thread(target=self._loop.run_forever, daemon=True).start()

    def _connect(self) -> Any:
        self.connections += 1
        if self.silent:
            return asyncio.Protocol()
        self.sessions.append(SMTP(self, hostname="localhost", loop=self._loop, **self._options))
        return self.sessions[-1]

    def with_each_connection(self, act: Callable[[asyncio.Transport], None]) -> None:
        async def visit() -> None:
            for session in self.sessions:
                if session.transport:
                    act(session.transport)
        asyncio.run_coroutine_threadsafe(visit(), self._loop).result()

    async def handle_RCPT(self, server: Any, session: Any, envelope: Any, address: str,
                          options: Any) -> str:
        self.recipients.append(address)
        if address.startswith(self.unknown_prefix):
            return f"550 {address} does not exist"
        if address.startswith("remote"):
            return "550 relay not permitted"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server: Any, session: Any, envelope: Any) -> str:
        if self.refusals:
            return self.refusals.pop(0)
        self.on_mail(parse(envelope.original_content, ",".join(envelope.rcpt_tos)))
        return "250 OK"

    def close(self) -> None:
        self._loop.call_soon_threadsafe(self._server.close)


def codes_in(pdf: bytes) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["pdftoppm", "-gray", "-r", "100", "-", f"{folder}/page"], input=pdf,
                       check=True)
        return subprocess.check_output(
            ["zbarimg", "--quiet", "--raw", "--nodbus", "-Sdisable", "-Sqrcode.enable",
             *map(str, sorted(Path(folder).iterdir()))], text=True).split()


def text_in(pdf: bytes) -> str:
    return subprocess.check_output(["pdftotext", "-layout", "-", "-"], input=pdf).decode()


def main() -> None:
    if sys.argv[1] == "codes":
        print(json.dumps(codes_in(sys.stdin.buffer.read())))
        return
    server = MailServer()
    server.on_mail = lambda mail: print(json.dumps(vars(mail), default=bytes.hex), flush=True)
    print(server.port, flush=True)
    sys.stdin.read()


if __name__ == "__main__":
    main()
