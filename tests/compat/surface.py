"""Lists what other programs depend on: commands, flags, routes, metrics, headers and formats."""
import hashlib
import re
from pathlib import Path

from program import OPERATOR, Node, Program

INSTALLED = ("actors/cluster", "actors/runtime", "base", "consensus", "http/front", "persistence",
             "service")


def commands_and_flags(program: Program, *command: str) -> set[str]:
    options, _, subcommands = program.run(*command, "--help").partition("\nSubcommands:\n")
    found = {" ".join(["usher", *command, flag])
             for flags in re.findall(r"^  (-\S+)", options, re.M) for flag in flags.split(",")}
    for name in re.findall(r"^  ([a-z-]+)", subcommands, re.M):
        found |= commands_and_flags(program, *command, name)
    return found


def routes(openapi: str) -> set[str]:
    """Method and path, with {} for each path parameter."""
    return {f"{method.upper()} {re.sub(r'{[^}]+}', '{}', path)}"
            for path, block in re.findall(r"^  (/\S*):\n((?:    .*\n|\n)+)", openapi, re.M)
            for method in re.findall(r"^    (get|post|put|delete):", block, re.M)}


def metrics(node: Node) -> set[str]:
    """Each metric name, and each pair of a metric and one of its label names."""
    found = set()
    text = node.get("/metrics", OPERATOR).text
    for name, labels in re.findall(r"^(\w+)(\{.*\})? ", text, re.M):
        found |= {name} | {f"{name}{{{label}}}" for label in re.findall(r'(\w+)="', labels)}
    return found


def headers(root: Path) -> set[str]:
    return {str(file.relative_to(root)) for folder in INSTALLED
            for file in (root / folder).rglob("*") if file.suffix in (".h", ".hpp")}


def golden_files(checkout: Path) -> set[str]:
    """Each file's name and digest. Its folder may change."""
    return {f"{file.name} {hashlib.sha256(file.read_bytes()).hexdigest()[:16]}"
            for file in checkout.glob("tests/**/golden/**/*") if file.is_file()}
