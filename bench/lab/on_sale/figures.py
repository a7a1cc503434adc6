"""The tables and plots of the seated on-sale. They use every row of runs.csv, and nothing else."""
import csv
import math
import statistics
from collections import defaultdict
from pathlib import Path
from typing import NamedTuple

from harness import svg  # type: ignore[import]

Row = dict[str, str]

STRATEGIES = ("control", "show_lock", "row_locks", "optimistic", "actor", "erlang", "shop")
GREY_DASHES = 17  # a style of svg.lines()
DISTURBED_PERCENT = 10


class Sweep(NamedTuple):
    name: str
    column: str  # that it varies
    meaning: str
    is_plotted: bool = True


SWEEPS = (Sweep("load", "rate", "offered load, in parties per second"),
          Sweep("contention", "shows", "shows on sale at once (fewer: more contention)"),
          Sweep("work", "work_ns", "nanoseconds of work in a decision", is_plotted=False))
SETTINGS = {"rate": "parties per second", "shows": "shows", "work_ns": "work in ns",
            "threads": "threads"}
MODES = {"0": "memory", "1": "durable"}
METRICS = {"p99_us": "p99 in µs", "p50_us": "Median latency in µs",
           "answered_per_second": "Answers per second"}


def spreads(rows: list[Row], sweep: Sweep, metric: str) -> dict[str, dict[int, list[float]]]:
    """The median, minimum and maximum of the rounds, by strategy and by the sweep's value."""
    rounds: dict[str, dict[int, list[float]]] = {name: defaultdict(list) for name in STRATEGIES}
    for row in rows:
        by_value = rounds.setdefault(row["strategy"], defaultdict(list))
        by_value[int(row[sweep.column])].append(float(row[metric]))
    return {name: {x: [statistics.median(ys), min(ys), max(ys)] for x, ys in by_value.items()}
            for name, by_value in rounds.items() if by_value}


def number(value: float) -> str:
    if math.isinf(value):
        return "overloaded"
    return f"{value:,.0f}" if value >= 10 else f"{value:.1f}"


def cell(spread: list[float] | None) -> str:
    if not spread:
        return "not run"
    median, low, high = map(number, spread)
    return median if low == high else f"{median} ({low} to {high})"


def table(rows: list[Row], sweep: Sweep, metric: str) -> list[str]:
    values = sorted({int(row[sweep.column]) for row in rows})
    lines = [[METRICS[metric], *(f"{x:,}" for x in values)], ["---", *("--:" for _ in values)]]
    for name, by_value in spreads(rows, sweep, metric).items():
        lines.append([f"`{name}`", *(cell(by_value.get(x)) for x in values)])
    return [f"| {' | '.join(line)} |" for line in lines]


def fixed_settings(rows: list[Row], sweep: Sweep) -> str:
    return ", ".join(f"{meaning}: {int(rows[0][column]):,}"
                     for column, meaning in SETTINGS.items() if column != sweep.column)


def plot(rows: list[Row], sweep: Sweep, mode: str) -> str:
    """An overloaded run is drawn at the lag that stopped it, which is a lower bound."""
    limit_us = int(rows[0]["lag_ms_max"]) * 1_000
    series = {name: [(x, *(min(y, limit_us) for y in spread)) for x, spread in by_value.items()]
              for name, by_value in spreads(rows, sweep, "p99_us").items()}
    styles = {name: index - 1 for index, name in enumerate(STRATEGIES)} | {"control": GREY_DASHES}
    return svg.lines(f"Seated on-sale, {mode}: median and range of the rounds' p99",
                     fixed_settings(rows, sweep), sweep.meaning,
                     f"p99 in µs (overload is capped at {limit_us:,})", series, log_x=True,
                     log_y=True, styles=styles, apart_points=3)


def summary(rows: list[Row]) -> list[str]:
    def distinct(column: str) -> str:
        return "; ".join(sorted({row[column] for row in rows}))

    checks = [row["check"] for row in rows]
    disturbed = sum(int(row["others_percent"]) + int(row["stolen_percent"]) > DISTURBED_PERCENT
                    for row in rows)
    return ["# Results of the seated on-sale", "",
            f"Commit {distinct('commit')}, {distinct('date')}, {distinct('machine')}.", "",
            f"Of {len(rows)} runs, {checks.count('correct')} are correct, {checks.count('wrong')} "
            f"are wrong and {checks.count('none')} are controls. In {disturbed}, other processes "
            f"and the hypervisor took more than {DISTURBED_PERCENT}% of the machine. No run is "
            f"left out. A cell has the median and the range of "
            f"{len({row['seed'] for row in rows})} rounds of {distinct('seconds')} s."]


def write(file: Path) -> str:
    """Writes tables.md and the plots beside `file`, and returns the tables."""
    with file.open(newline="") as text:
        all_rows = list(csv.DictReader(text))
    lines = summary(all_rows)
    for sweep in SWEEPS:
        for durable, mode in MODES.items():
            rows = [row for row in all_rows
                    if row["durable"] == durable and sweep.name in row["sweeps"].split()]
            if not rows:
                continue
            lines += ["", f"## {sweep.name.capitalize()}, {mode}", "",
                      f"Columns: {sweep.meaning}. Fixed are {fixed_settings(rows, sweep)}."]
            if sweep.is_plotted:
                name = f"{sweep.name}-{mode}.svg"
                file.with_name(name).write_text(plot(rows, sweep, mode))
                lines += ["", f"![p99 against {sweep.name}, {mode}]({name})"]
            for metric in METRICS:
                lines += ["", *table(rows, sweep, metric)]
    tables = "\n".join(lines) + "\n"
    file.with_name("tables.md").write_text(tables)
    return tables
