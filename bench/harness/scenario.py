"""The frame of a benchmark script: options, rounds that alternate, and rows saved as they end."""
import argparse
import re
import shlex
import statistics
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TypeVar

from . import machine, setup
from .processes import BenchError
from .systems import ROOT, Context, Usher

T = TypeVar("T")
DEFAULT_SETTINGS = ROOT / "config" / "usher.toml"
PRODUCTION = Path("config/production.toml")  # in a source tree
ACCESS_LOG = "log.access=true"  # the default, which the harness turns off unless it is set
# The load comes from one address and few accounts. These guards stay on, with larger numbers.
ALLOWANCES = ["orders.repeated_holds_max=1000", *(f"{name}=1000000" for name in (
    "orders.unpaid_places_max", "shows.per_account_max", "rate.requests_per_second_per_client",
    "rate.signins_per_minute_per_client", "rate.signups_per_minute_per_client"))]


def options(description: str | None, rounds: int = 3) -> argparse.ArgumentParser:
    """The common options, with Usher's default settings."""
    parser = argparse.ArgumentParser(description=description,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    setup.add_common(parser)
    parser.set_defaults(config=DEFAULT_SETTINGS, set=[ACCESS_LOG, *ALLOWANCES])
    parser.add_argument("--rounds", type=int, default=rounds)
    return parser


def positive(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError("must be at least 1")
    return int(text)


def builds(arguments: argparse.Namespace) -> dict[str, Path]:
    baseline = {"Baseline": arguments.baseline} if arguments.baseline else {}
    return {"This build": arguments.build, **baseline}


def for_build(arguments: argparse.Namespace, build: Path) -> argparse.Namespace:
    """A build in another tree gets that tree's production settings, unless --config is given."""
    if not (build.is_file() or (build / "usher").is_file()):
        raise BenchError(f"{build} is neither the program usher nor a folder that has it")
    trees = [*build.resolve().parents, ROOT]
    own = next(tree / PRODUCTION for tree in trees if (tree / PRODUCTION).exists())
    return argparse.Namespace(**{**vars(arguments), "build": build,
                                 "config": arguments.config or own})


def default_node(context: Context, build: Path, *settings: str) -> Usher:
    """A node with the defaults of its own version."""
    own_defaults = context.scratch / "empty.toml"
    own_defaults.touch()
    return Usher(replace(context, build=build.resolve(), usher_config=own_defaults, usher_options=[
        *context.usher_options, *(f"--set={each}" for each in settings)]))


def memory_mib(node: Usher, field: str = "VmRSS") -> float:
    status = Path(f"/proc/{node.pids[0]}/status").read_text()
    return int(re.findall(rf"{field}:\s*(\d+)", status)[0]) / 1024


def peak_mib(node: Usher) -> float:
    return memory_mib(node, "VmHWM")


def alternating(arguments: argparse.Namespace, rivals: Sequence[T]) -> Iterator[T]:
    """Every rival once per round. The order flips, so that drift favours none of them."""
    if arguments.rounds < 1:
        raise BenchError("--rounds must be at least 1")
    for number in range(1 if arguments.smoke else arguments.rounds):
        yield from reversed(rivals) if number % 2 else rivals


def checked(result: dict) -> dict:
    if result.get("failures"):
        raise BenchError(result["failures"][0])
    return result


def ranged(values: Iterable[float], digits: int = 0) -> str:
    """The median and the range."""
    ordered = sorted(values)
    low, middle, high = (f"{value:,.{digits}f}"
                         for value in (ordered[0], statistics.median(ordered), ordered[-1]))
    return middle if len(ordered) == 1 else f"{middle} ({low}-{high})"


def ratio(ours: Iterable[float], theirs: Iterable[float]) -> str:
    pairs = [a / b for a, b in zip(ours, theirs) if b]
    return ranged(pairs, 2) if pairs else "too short to measure"


class Table:
    """Prints and saves each row at once, so that an interrupted run keeps what it has finished."""

    def __init__(self, arguments: argparse.Namespace, name: str, *columns: str):
        self.folder: Path = arguments.results
        self.name = setup.result_name(arguments, f"{name}-smoke" if arguments.smoke else name)
        self.document: dict = {"command": shlex.join([Path(sys.argv[0]).name, *sys.argv[1:]]),
                               "machine": machine.describe([], arguments.scratch),
                               "columns": columns, "rows": []}
        print(f"| {' | '.join(columns)} |\n|---|{'--:|' * (len(columns) - 1)}", flush=True)

    def add(self, *cells: str, samples: object = None) -> None:
        self.document["rows"].append({"cells": cells, "samples": samples})
        setup.save(self.document, self.folder, self.name)
        print(f"| {' | '.join(cells)} |", flush=True)

    def add_plot(self, plot: str) -> None:
        (self.folder / f"{self.name}.svg").write_text(plot)


def run(main: Callable[[], None]) -> None:
    try:
        main()
    except (BenchError, FileNotFoundError) as error:
        sys.exit(f"bench/{Path(sys.argv[0]).name}: {error}")
    except KeyboardInterrupt:
        sys.exit(130)
