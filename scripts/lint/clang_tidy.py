"""Runs clang-tidy on many files as one translation unit: most of its time goes to headers.

As a script, it passes its arguments to the project's version of clang-tidy.
"""
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections import defaultdict
from functools import cache
from pathlib import Path

PROGRAM = "clang-tidy-22"
COMPILE_COMMANDS = Path("build/release/compile_commands.json")
ENTRY_POINT = re.compile(r"\bint main\(")
INCLUDE = re.compile(r'^\s*#\s*include\s*"([^"]+)"', re.MULTILINE)
# These cannot share a unit with the rest of their folder. The shop's codec rejects the partial
# lists that the runtime has, the runtime's tests define their own actors, and the front has local
# names that the routes use too.
SEPARATE = {"actors/market": "shop", "actors/runtime/codec": "shop", "tests/runtime": "counters",
            "http/front": "front"}
# A tenth of the analyzer's usual depth takes a quarter of the time. The quick lint sets less.
ANALYZER_NODES = os.environ.get("USHER_ANALYZER_NODES", "20000")
ANALYZER_DEPTH = ["-Xclang", "-analyzer-config", "-Xclang", f"max-nodes={ANALYZER_NODES}"]
AWAIT_CHECK = ["--experimental-custom-checks", "--config-file=scripts/lint/awaits.yaml"]
ONLY_AWAIT_CHECK = "--checks=-*,custom-*"


def has_await(file: Path) -> bool:
    return "co_await" in file.read_text()


def units_of(files: list[Path]) -> list[list[Path]]:
    """One unit for each top-level folder and for each program's entry point, largest first."""
    units = defaultdict(list)
    for file in files:
        folder = next((unit for prefix, unit in SEPARATE.items() if file.is_relative_to(prefix)),
                      file.parts[0])
        units[str(file) if ENTRY_POINT.search(file.read_text()) else folder].append(file)
    return sorted(units.values(), key=len, reverse=True)


@cache
def includes_of(file: Path) -> list[Path]:
    """All of the project's includes start at the root, which tests/tidy checks."""
    return [Path(name) for name in INCLUDE.findall(file.read_text())] if file.is_file() else []


def with_includes(file: Path) -> set[Path]:
    found, waiting = {file}, [file]
    while waiting:
        new = set(includes_of(waiting.pop())) - found
        found |= new
        waiting += new
    return found


def language_flags() -> list[str]:
    """The project's standard, and the location of its GCC's standard library."""
    libgcc = subprocess.check_output(["g++", "-print-libgcc-file-name"], text=True)
    return ["-std=c++23", f"--gcc-install-dir={Path(libgcc).parent}"]


@cache
def flags() -> list[str]:
    """The macros and include folders of all targets together, since a unit spans targets."""
    found = {}
    for entry in json.loads(COMPILE_COMMANDS.read_text()):
        for word in shlex.split(entry["command"].replace(" -isystem ", " -isystem")):
            if word.startswith(("-D", "-I", "-isystem")):
                found[word.partition("=")[0]] = word
    return [*language_flags(), *found.values(), *ANALYZER_DEPTH]


def run(files: list[Path], *options: str) -> str:
    with tempfile.TemporaryDirectory(dir="build/lint") as folder:
        rules = Path(files[0].parts[0], ".clang-tidy")
        if rules.exists():
            shutil.copy(rules, folder)
        # The analyzer looks into included .cpp files only in a unit with this name.
        unit = Path(folder, "UnifiedSource.cpp")
        unit.write_text("".join(
            f'#include "{file}"  // NOLINT(bugprone-suspicious-include)\n' for file in files))
        reported = "|".join(re.escape(str(file)) for file in files)
        done = subprocess.run(
            [PROGRAM, "--quiet", *AWAIT_CHECK, *options, f"--header-filter=/({reported})$",
             str(unit), "--", *flags()], text=True, capture_output=True)
    if done.returncode == 0:
        return ""
    return done.stdout or f"clang-tidy exited with {done.returncode}\n{done.stderr}"


def check(files: list[Path], *options: str) -> str:
    """Returns the findings. Files whose local names collide are checked apart."""
    findings = run(files, *options)
    errors = "\n".join(re.findall(r".*\[clang-diagnostic-error]", findings))
    if not errors or len(files) == 1:
        return findings
    print(f"note: splitting a clang-tidy unit after {errors.splitlines()[0]}", flush=True)
    apart = [file for file in files if f"/{file}:" in errors]
    if len(apart) in (0, len(files)):
        apart = files[:len(files) // 2]
    others = [file for file in files if file not in apart]
    return check(apart, *options) + check(others, *options)


if __name__ == "__main__":
    extra = [f"--extra-arg={flag}" for flag in language_flags()]
    os.execvp(PROGRAM, [PROGRAM, "--quiet", *extra, *sys.argv[1:]])
