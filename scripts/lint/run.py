"""Lints the files that have not passed yet, from the repository root.

Standard input lists every file of the repository.
"""
import argparse
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import clang_tidy
from cache import Passed, key_of, version_of
from linters import CHECKS, CLANG_FORMAT, Check
from new_files import baseline, language_of, new_among, paths_in

PROGRAMS = {"c++": [clang_tidy.PROGRAM], "python": ["flake8", "mypy"], "shell": ["shellcheck"]}
# The names of each language's configuration files. packages.txt and the lock files stand for the
# versions of the other tools and of the libraries.
SETTINGS = {"c++": [".clang-tidy", "awaits.yaml"], "python": [".flake8", ".mypy.ini"],
            "javascript": ["tsconfig.json", "package-lock.json", ".prettierrc.json"]}
# These are linted although they are in the baseline.
ALWAYS_LINTED = ("web/", "dev", ".ci/", "deploy/debian/")


def lint_keys(linter: str, files: list[Path], sources: list[Path]) -> dict[Path, str]:
    """A C++ file depends on what it includes, and any other on all files of its language."""
    language = "c++" if linter == "awaits" else linter
    names = ["packages.txt", *SETTINGS.get(language, [])]
    settings = key_of([*Path("scripts/lint").glob("*.py"),
                       *(file for file in sources if file.name in names)],
                      linter, *map(version_of, PROGRAMS.get(language, [])))
    if language == "c++":
        flags = " ".join(sorted(clang_tidy.flags())).replace(str(Path.cwd()), ".")
        return {file: key_of(clang_tidy.with_includes(file), str(file), settings, flags)
                for file in files}
    others = key_of(file for file in sources if language_of(file) == language)
    return {file: key_of([file], settings, others) for file in files}


def format_keys(files: list[Path]) -> dict[Path, str]:
    version = version_of(CLANG_FORMAT)
    return {file: key_of([file, Path(".clang-format")], version) for file in files}


def formatters_of(files: list[Path]) -> dict[Path, str | None]:
    return {file: "format" if file.suffix in (".cpp", ".hpp") else None for file in files}


def linters_of(files: list[Path], sources: list[Path]) -> dict[Path, str | None]:
    """Each file's entry in CHECKS. Old C++ is checked only for awaits that GCC miscompiles."""
    new = set(new_among(sources, baseline()))

    def linter_of(file: Path) -> str | None:
        if file in new or file.suffix == ".sh" or str(file).startswith(ALWAYS_LINTED):
            return language_of(file)
        return "awaits" if language_of(file) == "c++" and clang_tidy.has_await(file) else None
    return {file: linter_of(file) for file in files}


def grouped(files: list[Path], linters: dict[Path, str | None]) -> Iterator[tuple[str, list[Path]]]:
    for linter in CHECKS:
        if found := [file for file in files if linters[file] == linter]:
            yield linter, found


def failing_files(checks: list[Check], jobs: int) -> set[Path]:
    """Runs the checks and prints their findings."""
    failing: set[Path] = set()
    with ThreadPoolExecutor(jobs) as pool:
        for check, findings in zip(checks, pool.map(lambda check: check.run(), checks)):
            if findings:
                print(findings, flush=True)
                failing.update(check.files)
    return failing


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--format", action="store_true", help="check the formatting of C++ instead")
    parser.add_argument("--only", type=Path, help="a file that lists the paths to consider")
    arguments = parser.parse_args()
    sources = paths_in(sys.stdin.read())
    wanted = set(paths_in(arguments.only.read_text()) if arguments.only else sources)

    selected = [file for file in sources if file in wanted]
    linters = formatters_of(selected) if arguments.format else linters_of(selected, sources)
    keys: dict[Path, str] = {}
    for linter, files in grouped(selected, linters):
        keys |= format_keys(files) if linter == "format" else lint_keys(linter, files, sources)
    passed = Passed()
    due = [file for file, key in keys.items() if key not in passed]
    print(f"checking {len(due)} files; {len(keys) - len(due)} have passed before", flush=True)

    checks = [check for linter, files in grouped(due, linters) for check in CHECKS[linter](files)]
    times = {file: file.stat().st_mtime_ns for file in due}
    failing = failing_files(checks, arguments.jobs)
    for file in set(due) - failing:
        if file.exists() and file.stat().st_mtime_ns == times[file]:  # not edited meanwhile
            passed.add(keys[file])
    passed.forget_unused()
    return 1 if failing else 0


if __name__ == "__main__":
    sys.exit(main())
