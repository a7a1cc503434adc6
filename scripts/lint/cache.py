"""Remembers which files have passed a linter, by a hash of everything that the result depends on.

The cache is outside the checkout and holds no paths of it, so all clones of a user share it.
"""
import hashlib
import os
import shutil
import time
from collections.abc import Iterable
from contextlib import suppress
from functools import cache
from pathlib import Path

UNUSED_DAYS_MAX = 30


@cache
def content_hash(file: Path) -> str:
    return hashlib.sha256(file.read_bytes()).hexdigest() if file.is_file() else "missing"


def key_of(files: Iterable[Path], *facts: str) -> str:
    lines = [*facts, *sorted(f"{file} {content_hash(file)}" for file in files)]
    return hashlib.sha256("\n".join(lines).encode()).hexdigest()


def version_of(program: str) -> str:
    """The size and time of the program's file, which change with each version of its package."""
    if not (path := shutil.which(program)):
        return f"{program} missing"
    status = os.stat(path)
    return f"{program} {status.st_size} {status.st_mtime}"


class Passed:
    """A set of keys, stored as one empty file each."""

    def __init__(self) -> None:
        self.folder = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "usher/lint")
        self.folder.mkdir(parents=True, exist_ok=True)

    def __contains__(self, key: str) -> bool:
        try:
            os.utime(self.folder / key)  # marks it as used
        except FileNotFoundError:
            return False
        return True

    def add(self, key: str) -> None:
        (self.folder / key).touch()

    def forget_unused(self) -> None:
        oldest = time.time() - UNUSED_DAYS_MAX * 24 * 3600
        for entry in self.folder.iterdir():
            with suppress(FileNotFoundError):  # another run may have removed it
                if entry.stat().st_mtime < oldest:
                    entry.unlink()
