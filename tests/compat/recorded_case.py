"""A test on a release's NAME.tar.xz, with the names, callers and reads of NAME.json.gz."""
import gzip
import json
import os
import tempfile
import time
import unittest
from pathlib import Path
from typing import Any, Callable, Iterable

from changes import Changes, without_test_notices
from market import differences, response_of
from market_data import MarketData
from program import TIMEOUT_S, Program

BINARY = Path(os.environ["USHER_BIN"]).resolve()
RELEASES = Path(__file__).parent / "releases"


def unpacked(release: Path, name: str, folder: str) -> tuple[Program, Any]:
    recorded = json.loads(gzip.decompress((release / f"{name}.json.gz").read_bytes()))
    program = Program(BINARY, Path(folder))
    program.unpack(release / f"{name}.tar.xz", recorded["time"])
    return program, recorded


def at_door(show: str) -> dict[str, Any]:
    """The shows of the fixtures are years away."""
    return {"showId": f"$show_{show}", "late": True}


def picked(fields: dict[str, Any], names: Iterable[str]) -> dict[str, Any]:
    return {name: fields[name] for name in names}


class RecordedCase(unittest.TestCase):
    maxDiff = None
    release: Path
    program: Program
    recorded: Any
    shop: MarketData

    @classmethod
    def unpack(cls, name: str) -> None:
        folder = cls.enterClassContext(tempfile.TemporaryDirectory())
        cls.program, cls.recorded = unpacked(cls.release, name, folder)

    def assert_mail(self, mails: list[Any]) -> None:
        self.assertEqual(without_test_notices(self.shop.sent_mail(self.program.folder)), mails)

    def assert_reads(self, reads: list[Any]) -> None:
        changes = Changes(self.recorded)
        for old in reads:
            with self.subTest(old["request"]):
                new = response_of(self.shop.send(*changes.request(old)))
                self.assertEqual(differences(changes.response(old), new, old["varies"]), {})

    def assert_refused(self, code: str, *request: Any) -> None:
        answer = self.shop.send(*request)
        self.assertGreaterEqual(answer.status, 400, request)
        self.assertEqual(answer.json["errors"][0]["code"], code, request)

    def assert_admits_once(self, name: str, show: str, who: str = "seller") -> None:
        scan = (who, "POST /check-ins", {"code": f"$code_{name}"} | at_door(show))
        answers = [self.shop.send(*scan) for _ in range(2)]
        self.assertEqual([each.status for each in answers], [201, 409], (name, answers[0].text))

    def settles_at(self, probe: Callable[[], Any], expected: Any) -> None:
        deadline = time.monotonic() + TIMEOUT_S / 3
        while (found := probe()) != expected and time.monotonic() < deadline:
            time.sleep(0.05)
        self.assertEqual(found, expected)


def for_releases(loader: unittest.TestLoader, name: str, *cases: type) -> unittest.TestSuite:
    """Runs the cases for each release that has the fixture."""
    releases = sorted(file.parent for file in RELEASES.glob(f"*/{name}.json.gz"))
    assert releases, name
    return unittest.TestSuite(
        loader.loadTestsFromTestCase(
            type(f"{case.__name__}[{release.name}]", (case,), {"release": release}))
        for release in releases for case in cases)
