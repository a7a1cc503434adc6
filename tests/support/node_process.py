"""Starts, awaits and stops the nodes of the Python tests."""
import atexit
import http.client
import os
import re
import socket
import subprocess
import time
from contextlib import closing
from pathlib import Path
from typing import Any, Callable, Iterable, Mapping

from tiers import IS_SANITIZED

ROOT = Path(__file__).resolve().parents[2]
BUILD = Path(os.environ.get("USHER_BUILD", ROOT / "build/release")).resolve()
TIMEOUT_S = 180 if IS_SANITIZED else 60
# All of a test's people come from one address, so they need more than one network's allowance.
ROOMY = {"rate.requests_per_second_per_client": "1000000",
         "rate.signins_per_minute_per_client": "1000000",
         "rate.signups_per_minute_per_client": "1000000",
         "orders.unpaid_places_max": "1000000", "orders.repeated_holds_max": "1000"}


def usher_binary(default: Path | str = BUILD / "usher") -> Path:
    return Path(os.environ.get("USHER_BIN", default)).resolve()


def eventually(what: str, probe: Callable[[], Any], timeout_s: float = TIMEOUT_S,
               pause_s: float = 0.01) -> Any:
    """Returns the first true result of `probe`. The longer it waits, the less often it polls."""
    began = time.monotonic()
    while not (found := probe()):
        waited = time.monotonic() - began
        assert waited < timeout_s, f"timed out waiting for {what}"
        time.sleep(max(pause_s, min(waited / 10, 0.2)))
    return found


def reserved_socket() -> socket.socket:
    """It stays bound without listening, so only a program that names its port can get that port."""
    holder = socket.socket()
    atexit.register(holder.close)
    holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    holder.bind(("127.0.0.1", 0))
    return holder


def reserved_port() -> int:
    return int(reserved_socket().getsockname()[1])


def set_flags(settings: Mapping[str, object]) -> list[str]:
    return [f"--set={name}={value}" for name, value in settings.items()]


def preloading(library: Path | str) -> dict[str, str]:
    """The environment that loads a library first, even before the address sanitizer."""
    return {"LD_PRELOAD": str(library), "ASAN_OPTIONS": "verify_asan_link_order=0"}


def clock_ahead(seconds: int) -> dict[str, str]:
    """The environment that moves a program's time of day."""
    built = BUILD / "tests/integration/libusher_other_clock.so"
    return {**preloading(os.environ.get("USHER_OTHER_CLOCK", built)),
            "USHER_TEST_CLOCK_AHEAD_S": str(seconds)}


def why_not_ready(port: int, host: str = "127.0.0.1", timeout_s: float = 30) -> str:
    """Returns an empty string if the node is ready."""
    try:
        with closing(http.client.HTTPConnection(host, port, timeout=timeout_s)) as connection:
            connection.request("GET", "/readyz")
            response = connection.getresponse()
            text = response.read().decode()
            return "" if response.status == 200 else f"{response.status} {text}"
    except (OSError, http.client.HTTPException) as error:
        return repr(error)


class NodeProcess(subprocess.Popen[bytes]):
    """One run of a node, whose output is appended to `log_file`. A `with` block stops it."""

    def __init__(self, command: Iterable[object], environment: Mapping[str, str], log_file: Path,
                 **options: Any) -> None:
        self.log_file = log_file
        with log_file.open("ab") as log:
            self._log_start = log.tell()
            options.setdefault("stderr", log)
            super().__init__([str(word) for word in command], env=environment,
                             stdin=subprocess.DEVNULL, stdout=log, **options)

    def __exit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        if error:
            print(f"log of {self.args!r}:\n{self.log()[-3000:]}")
        self.stop()

    def log(self) -> str:
        """The output of this run, without that of earlier runs in the same file."""
        return self.log_file.read_bytes()[self._log_start:].decode(errors="replace")

    def wait_for_port(self) -> int:
        def announcement() -> re.Match[str] | None:
            assert self.poll() is None, f"the node exited:\n{self.log()}"
            return re.search(r"Usher serves http://\S+:(\d+)\s", self.log())
        return int(eventually("the node to listen", announcement)[1])

    def memory_bytes(self, name: str) -> int:
        """`name` is VmRSS for the resident memory, or VmHWM for its peak."""
        status = Path(f"/proc/{self.pid}/status").read_text()
        return int(re.findall(rf"{name}:\s*(\d+) kB", status)[0]) * 1024

    def stop(self, timeout_s: float = TIMEOUT_S) -> int:
        """Returns the exit status after SIGTERM, or kills the node and raises TimeoutExpired."""
        self.terminate()
        try:
            return self.wait(timeout_s)
        finally:
            self.crash()

    def crash(self) -> None:
        """Kills the node, and waits until its ports and its data directory are free."""
        self.kill()
        self.wait()
