"""Runs the selected ctest entries that have not passed yet.

Usage: resume_ctest.py RECORD BUILD_FOLDER [ctest arguments]

Each entry is added to RECORD.passed as soon as it passes, so an interrupted run keeps its results.
RECORD.problems lists the others. Unlike ctest, this fails if an entry is skipped.
"""
import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

# For example: " 3/12 Test  #7: codec ........***Skipped   0.01 sec"
RESULT = re.compile(r" *\d+/\d+ Test +#\d+: (\S+) [. *]+(.+?) +[\d.]+ sec$")


def selected(ctest: list[str]) -> list[str]:
    listing = json.loads(subprocess.check_output([*ctest, "--show-only=json-v1"]))
    return [test["name"] for test in listing["tests"]]


def run(ctest: list[str], names: list[str]) -> Iterator[tuple[str, str]]:
    """Passes ctest's output on, and yields the name and result of each entry as it ends."""
    if not names:
        return
    pattern = f"^({'|'.join(map(re.escape, names))})$"  # replaces an earlier -R
    with subprocess.Popen([*ctest, "--output-on-failure", "-R", pattern], stdout=subprocess.PIPE,
                          text=True, errors="replace") as process:
        assert process.stdout
        for line in process.stdout:
            if (match := RESULT.match(line)) and match[1] in names:
                yield match[1], match[2]
            print(line, end="", flush=True)


def main(record: str, folder: str, *arguments: str) -> int:
    ctest = ["ctest", "--test-dir", folder, *arguments]
    names = selected(ctest)
    if not names:
        sys.exit(f"no tests in {folder} match {' '.join(arguments)}")
    with open(f"{record}.passed", "a+", encoding="utf-8") as passed:
        passed.seek(0)
        earlier = passed.read().splitlines()
        results = {name: "Not Run" for name in names if name not in earlier}
        print(f"{len(names) - len(results)} of {len(names)} tests have passed before", flush=True)
        for name, result in run(ctest, list(results)):
            results[name] = result
            if result == "Passed":
                print(name, file=passed, flush=True)
    problems = [f"{name}: {result}\n" for name, result in results.items() if result != "Passed"]
    Path(f"{record}.problems").write_text("".join(problems), encoding="utf-8")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
