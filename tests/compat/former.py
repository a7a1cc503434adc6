"""Runs a release before 0.6.0, which had switches for what later ones derive."""
import contextlib
from pathlib import Path
from typing import Iterator

from program import ROOMY, Node, Program


class FormerProgram(Program):
    @contextlib.contextmanager
    def serve(self, data: str, settings: dict[str, str], *arguments: str) -> Iterator[Node]:
        own = {name: value for name, value in settings.items() if name not in ROOMY}
        if own.pop("server.profile", "") == "rehearsal":
            own |= {"accounts.sellers_need_approval": "true", "payments.hold_payouts": "true"}
        with super().serve(data, own, *arguments) as node:
            yield node


def version_of(binary: Path) -> tuple[int, ...]:
    return tuple(map(int, Program(binary, Path()).run("version").split()[1].split(".")))


def program_of(binary: Path, folder: Path) -> Program:
    return (FormerProgram if version_of(binary) < (0, 6) else Program)(binary, folder)
