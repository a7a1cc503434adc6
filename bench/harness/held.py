"""Servers that hold back a shop's mail and Stripe's webhooks, so that each is a step of its own."""
import contextlib
import http.client
import http.server
import queue
import socketserver
import threading
from collections.abc import Iterator

from .processes import START_SECONDS_MAX, BenchError, wait_for


@contextlib.contextmanager
def serving(server: socketserver.TCPServer) -> Iterator[int]:
    """Gives the server's port."""
    with server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield server.socket.getsockname()[1]
        finally:
            server.shutdown()


class HeldMail(socketserver.ThreadingTCPServer):
    """An SMTP server that confirms a guest's mail only on request. A node with one mail worker
    does not begin its next mail until then. The seller's mail may come from any node, and passes.
    """
    daemon_threads = True

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), SmtpSession)
        self.arrivals: queue.Queue[threading.Event] = queue.Queue()
        self.confirmation: threading.Event | None = None
        self.by_message_id: dict[bytes, threading.Event] = {}

    def take_next(self) -> None:
        """Confirms the mail that is held, and waits until the next one has arrived."""
        if self.confirmation:
            if not self.arrivals.empty():
                raise BenchError("the shop sent a mail while the one before it was held back")
            self.confirmation.set()
        try:
            self.confirmation = self.arrivals.get(timeout=START_SECONDS_MAX)
        except queue.Empty:
            raise BenchError(f"waited {START_SECONDS_MAX} s for a mail") from None


class SmtpSession(socketserver.StreamRequestHandler):
    server: HeldMail

    def handle(self) -> None:
        with contextlib.suppress(ConnectionError):
            self.wfile.write(b"220 localhost\r\n")
            is_for_guest = False
            while (line := self.rfile.readline()) not in (b"", b"QUIT\r\n"):
                if line.startswith(b"RCPT"):
                    is_for_guest = b"<guest" in line
                if line == b"DATA\r\n":
                    self.receive_mail(holds=is_for_guest)
                self.wfile.write(b"250 OK\r\n")

    def receive_mail(self, holds: bool) -> None:
        self.wfile.write(b"354 Go on\r\n")
        confirmation = new = threading.Event()
        while (line := self.rfile.readline()) not in (b"", b".\r\n"):
            if line.lower().startswith(b"message-id:"):  # A new leader repeats the held mail.
                confirmation = self.server.by_message_id.setdefault(line, new)
        if not holds:
            return
        if confirmation is new:
            self.server.arrivals.put(confirmation)
        confirmation.wait()


class HeldWebhooks(http.server.ThreadingHTTPServer):
    """Keeps the webhooks of the stand-in for Stripe, and passes each on with its signature."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), WebhookRequest)
        self.signatures: dict[bytes, str] = {}  # by body

    def deliver(self, order: str, line: http.client.HTTPConnection) -> None:
        def bodies() -> list[bytes]:
            return [body for body in list(self.signatures) if order.encode() in body]
        wait_for(f"the webhook of order {order}", bodies)
        for body in bodies():
            line.request("POST", "/api/payments/webhook", body, {
                "Content-Type": "application/json", "Stripe-Signature": self.signatures.pop(body)})
            response = line.getresponse()
            answer = response.read()
            if response.status >= 300:
                raise BenchError(f"a webhook got {response.status} {answer!r}")


class WebhookRequest(http.server.BaseHTTPRequestHandler):
    server: HeldWebhooks

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.server.signatures[body] = self.headers["Stripe-Signature"]
        self.send_response(204)
        self.end_headers()

    def log_message(self, format: str, *args: object) -> None:
        pass
