"""The linters of each language. They run from the repository root."""
import os
import subprocess
import sys
from collections import defaultdict
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import NamedTuple

import clang_tidy
from new_files import is_test

CLANG_FORMAT = "clang-format-22"
FORMATTED_AT_A_TIME = 100
GO_TAGS = ("", "mutants,simulation")
TYPESCRIPT_PROJECTS = (Path("web"), Path("examples/listener"))  # ./dev test runs their tsc


class Check(NamedTuple):
    files: list[Path]
    run: Callable[[], str]  # returns the findings; empty if the files pass


def run(*command: str | Path, folder: Path = Path()) -> str:
    done = subprocess.run(command, cwd=folder, text=True, capture_output=True)
    if done.returncode == 0:
        return ""
    return f"{Path(command[0]).name} exited with {done.returncode}\n{done.stdout}{done.stderr}"


def format_checks(files: list[Path]) -> Iterator[Check]:
    for first in range(0, len(files), FORMATTED_AT_A_TIME):
        batch = files[first:first + FORMATTED_AT_A_TIME]
        yield Check(batch, partial(run, CLANG_FORMAT, "--dry-run", "-Werror", *batch))


def cpp_checks(files: list[Path], *options: str) -> Iterator[Check]:
    for unit in clang_tidy.units_of(files):
        yield Check(unit, partial(clang_tidy.check, unit, *options))


def await_checks(files: list[Path]) -> Iterator[Check]:
    return cpp_checks(files, clang_tidy.ONLY_AWAIT_CHECK)


def gofmt(program: Path, files: list[Path]) -> str:
    done = subprocess.run([program, "-d", *files], text=True, capture_output=True)
    return done.stdout + done.stderr


def go_checks(files: list[Path]) -> Iterator[Check]:
    found = [(root, go) for root in (Path("build/go").resolve(), Path("/"))
             for go in root.glob("usr/lib/go-*/bin/go")]
    if not found:
        sys.exit("cannot lint Go files: the [cluster] packages of deploy/packages.txt are missing")
    root, go = found[0]
    libraries = [f"{each.resolve()}/usr/share/gocode" for each in (root, Path("build/peer"))]
    os.environ.update(GOENV="off", GO111MODULE="off", GOFLAGS="", GOROOT=str(go.parents[1]),
                      GOPATH=":".join(libraries), CGO_CFLAGS="-O2 -g0",
                      GOCACHE=str(Path("build/go/cache").resolve()))
    yield Check(files, partial(gofmt, go.with_name("gofmt"), files))
    for package in sorted({file.parent for file in files}):
        for tags in GO_TAGS:
            yield Check(files, partial(run, go, "vet", "-trimpath", f"-tags={tags}", ".",
                                       folder=package))


def javascript_checks(files: list[Path]) -> Iterator[Check]:
    tools = Path("web/node_modules/.bin").absolute()
    eslint = partial(run, tools / "eslint", "--max-warnings=0", "--no-warn-ignored")
    if inside := [file for file in files if file.is_relative_to("web")]:
        paths = [file.relative_to("web") for file in inside]
        yield Check(inside, partial(eslint, *paths, folder=Path("web")))
        yield Check(inside, partial(run, tools / "prettier", "--check", *paths, folder=Path("web")))
    if outside := [file for file in files if not file.is_relative_to("web")]:
        yield Check(outside, partial(eslint, "--config=web/scripts/eslint.outside.mjs", *outside))
    if typed := [file for file in files if "ts" in file.suffix and not is_test(file)
                 and not any(map(file.is_relative_to, TYPESCRIPT_PROJECTS))]:
        yield Check(typed, partial(
            run, tools / "tsc", "--noEmit", "--strict", "--skipLibCheck", "--module", "nodenext",
            "--typeRoots", "web/node_modules/@types", "--types", "node", *typed))


def mypy(files: list[Path]) -> str:
    """Runs in each folder that Python would import from: the first one that is not a package."""
    folders = defaultdict(list)
    for file in files:
        folder = next(parent for parent in file.parents if not (parent / "__init__.py").exists())
        folders[folder].append(file.relative_to(folder))
    settings = Path(".mypy.ini").absolute()
    return "".join(run("mypy", "--config-file", settings, *inside, folder=folder)
                   for folder, inside in folders.items())


def python_checks(files: list[Path]) -> Iterator[Check]:
    yield Check(files, partial(run, "flake8", *files))
    typed = [file for file in files if not is_test(file)]
    yield Check(typed, partial(mypy, typed))


def shell_checks(files: list[Path]) -> Iterator[Check]:
    yield Check(files, partial(run, "shellcheck", "--external-sources", *files))


# The checks start in this order. ESLint is one long process, so it must not come last.
CHECKS: dict[str, Callable[[list[Path]], Iterator[Check]]] = {
    "javascript": javascript_checks, "c++": cpp_checks, "awaits": await_checks, "go": go_checks,
    "python": python_checks, "shell": shell_checks, "format": format_checks}
