"""Lists the names that other programs depend on: commands, flags, routes and metrics."""
import re

from program import Node, Program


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
    for name, labels in re.findall(r"^(\w+)(\{.*\})? ", node.get("/metrics").text, re.M):
        found |= {name} | {f"{name}{{{label}}}" for label in re.findall(r'(\w+)="', labels)}
    return found
