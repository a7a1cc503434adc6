"""Runs each language's linters on the files named on standard input, from the repository root."""
import argparse
import os
import subprocess
import sys
from collections import defaultdict
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import clang_tidy
from new_files import is_test, language_of, paths_in

Check = Callable[[], str]  # returns its findings; empty if it passes
GO_TAGS = ("", "mutants,simulation")
TYPESCRIPT_PROJECTS = (Path("web"), Path("examples/listener"))  # ./dev test runs their tsc


def run(*command: str | Path, folder: Path = Path()) -> str:
    done = subprocess.run(command, cwd=folder, text=True, capture_output=True)
    if done.returncode == 0:
        return ""
    return f"{Path(command[0]).name} exited with {done.returncode}\n{done.stdout}{done.stderr}"


def cpp_checks(files: list[Path]) -> Iterator[Check]:
    for unit in clang_tidy.units_of(files):
        yield partial(clang_tidy.check, unit)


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
    yield partial(gofmt, go.with_name("gofmt"), files)
    for package in sorted({file.parent for file in files}):
        for tags in GO_TAGS:
            yield partial(run, go, "vet", "-trimpath", f"-tags={tags}", ".", folder=package)


def javascript_checks(files: list[Path]) -> Iterator[Check]:
    tools = Path("web/node_modules/.bin").absolute()
    eslint = partial(run, tools / "eslint", "--max-warnings=0")
    if inside := [file.relative_to("web") for file in files if file.is_relative_to("web")]:
        yield partial(eslint, *inside, folder=Path("web"))
    if outside := [file for file in files if not file.is_relative_to("web")]:
        yield partial(eslint, "--config=web/scripts/eslint.outside.mjs", *outside)
    if typed := [file for file in files if "ts" in file.suffix and not is_test(file)
                 and not any(map(file.is_relative_to, TYPESCRIPT_PROJECTS))]:
        yield partial(run, tools / "tsc", "--noEmit", "--strict", "--skipLibCheck", "--module",
                      "nodenext", "--typeRoots", "web/node_modules/@types", "--types", "node",
                      *typed)


def mypy(file: Path) -> str:
    """Runs in the folder that Python would import from: the first one that is not a package."""
    folder = next(parent for parent in file.parents if not (parent / "__init__.py").exists())
    return run("mypy", "--config-file", Path(".mypy.ini").absolute(), file.relative_to(folder),
               folder=folder)


def python_checks(files: list[Path]) -> Iterator[Check]:
    yield partial(run, "flake8", *files)
    # One run for each file: scripts in different folders may have the same module name.
    yield lambda: "".join(mypy(file) for file in files if not is_test(file))


def shell_checks(files: list[Path]) -> Iterator[Check]:
    yield partial(run, "shellcheck", "--external-sources", *files)


CHECKS = {"c++": cpp_checks, "go": go_checks, "javascript": javascript_checks,
          "python": python_checks, "shell": shell_checks}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--jobs", type=int, default=1)
    jobs = parser.parse_args().jobs
    files = defaultdict(list)
    for path in paths_in(sys.stdin.read()):
        files[language_of(path)].append(path)
    checks = [check for language, checks_of in CHECKS.items() if files[language]
              for check in checks_of(files[language])]
    status = 0
    with ThreadPoolExecutor(jobs) as pool:
        for future in [pool.submit(check) for check in checks]:
            if findings := future.result():
                print(findings, flush=True)
                status = 1
    return status


if __name__ == "__main__":
    sys.exit(main())
