"""Reads paths from standard input and prints the source files that baseline.txt does not list."""
import re
import sys
from collections import Counter
from functools import cache
from pathlib import Path

SUFFIXES = {
    "c++": (".cpp", ".hpp", ".h"),
    "go": (".go",),
    "javascript": (".js", ".jsx", ".cjs", ".mjs", ".ts", ".tsx", ".cts", ".mts"),
    "python": (".py",),
    "shell": (".sh", ".bash"),
}
SHEBANGS = {"python": rb"#!.*\bpython", "shell": rb"#!.*\b(ba|da)?sh\b"}


@cache
def language_of(path: Path) -> str | None:
    if not path.is_file():
        return None
    for language, suffixes in SUFFIXES.items():
        if path.suffix in suffixes:
            return language
    with path.open("rb") as file:
        first_line = file.readline()
    return next((name for name, line in SHEBANGS.items() if re.match(line, first_line)), None)


def is_test(path: Path) -> bool:
    return path.parts[0] == "tests" or path.stem.endswith(("_test", ".test"))


def new_among(paths: list[Path], baseline: set[Path]) -> list[Path]:
    """A file counts as moved, not new, if a baseline file of the same name is gone."""
    gone = Counter(path.name for path in baseline if not path.exists())
    unlisted = [path for path in paths if path not in baseline and language_of(path)]
    arrived = Counter(path.name for path in unlisted)
    return [path for path in unlisted if arrived[path.name] > gone[path.name]]


def paths_in(text: str) -> list[Path]:
    return [Path(line) for line in text.splitlines() if line and not line.startswith("#")]


def baseline() -> set[Path]:
    return set(paths_in(Path(__file__).with_name("baseline.txt").read_text()))


if __name__ == "__main__":
    for new in new_among(paths_in(sys.stdin.read()), baseline()):
        print(new)
