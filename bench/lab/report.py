"""runs.csv as one page of Markdown with SVG plots."""
import csv
import math
from collections.abc import Callable
from itertools import combinations
from pathlib import Path
from statistics import median

import experiments
from experiments import BOUNDARY, HARNESS, Experiment
from harness import svg
from harness.statistics import ROUNDS_MIN, interval, is_different, paired

Row = dict[str, str]
TRUE = ("True", "true")
DISTURBED_MIN = 0.1  # of the processors' time, for other processes or another machine
# A strategy has the same colour and dashes in every plot.
STYLES = {name: index for index, name in
          enumerate(dict.fromkeys(s for e in experiments.ALL for s in e.strategies))}

# What an experiment can count: column -> (title, so many of it are one in the tables).
FIGURES = {
    "calls_per_second": ("Thousand calls per second", 1e3),
    "accepted_per_second": ("Thousand accepted calls per second", 1e3),
    "served_per_second": ("Thousand served clients per second", 1e3),
    "p99_us": ("p99 latency in us (less is better)", 1),
}


def figures(rows: list[Row], column: str) -> list[float]:
    return [float(row[column]) for row in rows if row["correct"] in TRUE]


def is_disturbed(row: Row) -> bool:
    return float(row["others_share"]) + float(row["stolen_share"]) > DISTURBED_MIN


def share(rows: list[Row], part: str, whole: str) -> list[float]:
    return [p / w if w > 0 else 0 for p, w in zip(figures(rows, part), figures(rows, whole))]


class Results:
    """Without the runs that others have disturbed. When they have disturbed most rounds of a
    strategy at some value, all of these stay: there is nothing better, and the page says so."""

    def __init__(self, all_rows: list[Row]):
        self.all_rows, self.rows, self.shared = all_rows, [], set()
        cells: dict[tuple[str, ...], list[Row]] = {}
        for row in all_rows:
            column = experiments.BY_NAME[row["experiment"]].column
            cells.setdefault((row["experiment"], row["strategy"], row[column]), []).append(row)
        for (experiment, *_), rows in cells.items():
            quiet = [row for row in rows if not is_disturbed(row)]
            if 2 * len(quiet) < len(rows):
                self.shared.add(experiment)
            self.rows += rows if 2 * len(quiet) < len(rows) else quiet

    def of(self, experiment: Experiment, strategy: str, value: float) -> list[Row]:
        return [row for row in self.rows
                if row["experiment"] == experiment.name and row["strategy"] == strategy
                and float(row[experiment.column]) == float(value)]

    def values(self, experiment: Experiment) -> list[float]:
        return sorted({float(row[experiment.column]) for row in self.rows
                       if row["experiment"] == experiment.name})

    def detail(self, experiment: Experiment) -> float:
        values = self.values(experiment)
        return experiment.detail if experiment.detail in values else values[-1]

    def strategies(self, experiment: Experiment) -> list[str]:
        present = {row["strategy"] for row in self.rows if row["experiment"] == experiment.name}
        return [s for s in experiment.strategies if s in present]

    def against(self, experiment: Experiment, strategy: str, base: str,
                value: float) -> list[float]:
        """How many times as much as the other one, in each round that both have."""
        return paired(*(by_round(self.of(experiment, s, value), experiment.counts)
                        for s in (strategy, base)))

    def line(self, experiment: Experiment, strategy: str,
             of: Callable[[list[Row]], list[float]]) -> list[tuple[float, ...]]:
        """The median at each value, and its interval or range."""
        found = [(value, of(self.of(experiment, strategy, value)))
                 for value in self.values(experiment)]
        return [(value, median(each), *bounds(each)) for value, each in found if each]


def bounds(found: list[float]) -> tuple[float, float]:
    return interval(found) if len(found) >= ROUNDS_MIN else (min(found), max(found))


def name_of_bounds(samples: list[list[float]]) -> str:
    rounds = [len(sample) for sample in samples if sample]
    if all(count < ROUNDS_MIN for count in rounds):
        return "ranges"
    if all(count >= ROUNDS_MIN for count in rounds):
        return "95 % intervals"
    return f"95 % intervals (ranges under {ROUNDS_MIN} rounds)"


def by_round(rows: list[Row], column: str) -> dict[int, float]:
    return {int(row["round"]): float(row[column]) for row in rows if row["correct"] in TRUE}


def plot(results: Results, experiment: Experiment, kind: str) -> str:
    title, y_label, of, log_y = PLOTS[kind]
    series = {s: results.line(experiment, s, of) for s in results.strategies(experiment)
              if s != HARNESS}
    samples = [of(results.of(experiment, s, value))
               for s in series for value in results.values(experiment)]
    return svg.lines(f"{experiment.title}: {title}",
                     f"medians with {name_of_bounds(samples)}; workload {experiment.workload}",
                     experiment.x_label, y_label, series, log_x=experiment.log_x, log_y=log_y,
                     styles=STYLES)


# kind: (title, axis, figures, logarithmic)
PLOTS = {
    "throughput": ("calls per second", "calls per second",
                   lambda rows: figures(rows, "calls_per_second"), True),
    "served": ("served clients", "served clients per second",
               lambda rows: figures(rows, "served_per_second"), True),
    "p99": ("p99 latency", "us", lambda rows: figures(rows, "p99_us"), True),
    "fairness": ("Jain's index", "1: all clients alike", lambda rows: figures(rows, "fairness"),
                 False),
    "cpu": ("CPU time of a call", "us", lambda rows: figures(rows, "cpu_us_per_call"), True),
    "wasted": ("decides thrown away", "% of all decides",
               lambda rows: [100 * x for x in figures(rows, "wasted_share")], False),
}


def short(value: float) -> str:
    return f"{value:,.0f}" if value >= 100 else f"{value:.1f}" if value >= 10 else f"{value:.2f}"


def with_interval(found: list[float], unit: Callable[[float], str] = short) -> str:
    if len(found) < 2:
        return unit(found[0]) if found else ""
    if len(found) < ROUNDS_MIN:
        return f"{unit(median(found))} ({unit(min(found))}-{unit(max(found))})"
    low, high = interval(found)
    return f"{unit(median(found))} [{unit(low)}, {unit(high)}]"


def compared(pairs: list[float]) -> str:
    """Bold: one is faster than the other."""
    text = with_interval(pairs)
    return f"**{text}**" if pairs and is_different(pairs) else text


def harness_cpu(results: Results, experiment: Experiment) -> float:
    """The lowest of all values: threads that are treated unfairly outgrow the memory for their
    records, and then page faults are measured, too. None where clients sleep: to wake them costs many
    times as much as all else, and other strategies do it in another way."""
    if any(float(row.get(pause) or 0) > 0 for row in results.rows
           if row["experiment"] == experiment.name for pause in ("rate", "think_ns", "keep_ns")):
        return 0.0
    costs = results.line(experiment, HARNESS, lambda rows: figures(rows, "cpu_us_per_call"))
    return min((cost for _, cost, *_ in costs), default=0.0)


def overview(results: Results) -> list[str]:
    """All strategies of the matrix, under all of its workloads."""
    shown = [e for e in experiments.MATRIX if results.values(e)]
    if not shown:
        return []
    ratios = {s: [results.against(e, s, e.base, results.detail(e)) for e in shown]
              for s in (*experiments.STRATEGIES, *experiments.ORDERING)}
    spread = name_of_bounds([pairs for row in ratios.values() for pairs in row])
    lines = ["## At a glance", "",
             f"How many times as much as `mutex`, with {spread}; bold where an interval shows "
             "a difference. Of the open crowds it is the p99 latency, so less is better.", "",
             "| strategy | " + " | ".join(f"{e.name} {results.detail(e):,g}" for e in shown) + " |",
             "|---|" + "--:|" * len(shown)]
    for strategy, row in ratios.items():
        cells = [compared(pairs) if strategy != e.base else "1" for e, pairs in zip(shown, row)]
        if not any(cells):
            continue
        lines.append(f"| {strategy} | " + " | ".join(cells) + " |")
    return [*lines, ""]


def table_by_value(results: Results, experiment: Experiment, title: str,
                   cell: Callable[[str, float], str],
                   without: tuple[str, ...] = (HARNESS, BOUNDARY)) -> list[str]:
    values = results.values(experiment)
    lines = [f"{title}, by {experiment.x_label}:", "",
             "| strategy | " + " | ".join(f"{v:,g}" for v in values) + " |",
             "|---|" + "--:|" * len(values)]
    for strategy in results.strategies(experiment):
        if strategy not in without:
            lines.append(f"| {strategy} | " + " | ".join(cell(strategy, v) for v in values) + " |")
    return [*lines, ""]


def tables_by_value(results: Results, experiment: Experiment) -> list[str]:
    harness, base = harness_cpu(results, experiment), experiment.base
    title, unit = FIGURES[experiment.counts]

    def counted(strategy: str, value: float) -> str:
        rows = results.of(experiment, strategy, value)
        return with_interval([x / unit for x in figures(rows, experiment.counts)])

    def cpu(strategy: str, value: float) -> str:
        rows = results.of(experiment, strategy, value)
        return with_interval([max(x - harness, 0) for x in figures(rows, "cpu_us_per_call")])

    def times_base(strategy: str, value: float) -> str:
        return compared(results.against(experiment, strategy, base, value)) if strategy != base else "1"

    # Of a single value the next table says it.
    ratios = table_by_value(results, experiment, f"The same, times `{base}`", times_base)
    return [*table_by_value(results, experiment, title, counted),
            *(ratios if len(results.values(experiment)) > 1 else []),
            *table_by_value(results, experiment, "CPU us a call" +
                            (", without the harness" if harness > 0 else ""), cpu,
                            without=(HARNESS,))]


def detail_table(results: Results, experiment: Experiment) -> list[str]:
    value = results.detail(experiment)

    def middle(strategy: str, column: str) -> float:
        found = figures(results.of(experiment, strategy, value), column)
        return median(found) if found else 0.0

    harness = harness_cpu(results, experiment)
    taken_off = f"; of CPU, {harness:.2f} of the harness are taken off" if harness > 0 else ""
    lines = [f"At {experiment.x_label} = {value:,g} (times in us{taken_off}):", "",
             f"| strategy | times `{experiment.base}` | p50 | p99 | max | waited p50 | waited p99 | "
             "others met | CPU a call | messages a call | CPU a message | Jain's index | "
             "decides wasted % | aborted | rejected % |",
             "|---|" + "--:|" * 14]
    for strategy in results.strategies(experiment):
        rows = results.of(experiment, strategy, value)
        if strategy == HARNESS or not figures(rows, "calls"):
            continue
        cpu, messages = middle(strategy, "cpu_us_per_call"), middle(strategy, "messages_per_call")
        # What an actor's call costs more than one under a lock.
        a_message = (cpu - middle(experiment.base, "cpu_us_per_call")) / messages if messages else 0
        decides = strategy != BOUNDARY
        ratio = compared(results.against(experiment, strategy, experiment.base, value))
        outcomes = [with_interval(figures(rows, "fairness"), lambda x: f"{x:.2f}"),
                    f"{100 * middle(strategy, 'wasted_share'):.1f}",
                    f"{middle(strategy, 'aborted'):,.0f}",
                    f"{100 * median(share(rows, 'rejected', 'calls')):.1f}"]
        cells = [ratio if decides else "",
                 *(short(middle(strategy, column)) for column in
                   ("p50_us", "p99_us", "max_us", "waited_p50_us", "waited_p99_us", "others_mean")),
                 f"{max(cpu - harness, 0):.2f}",
                 f"{messages:.1f}" if messages else "",
                 f"{a_message:.2f}" if a_message > 0 else "",
                 *(outcome if decides else "" for outcome in outcomes)]
        lines.append(f"| {strategy} | " + " | ".join(cells) + " |")
    return [*lines, ""]


def scatter(results: Results, is_same_seed: bool) -> float | None:
    """By how much a figure changes from one round to another: the median of all pairs of rounds that
    have the same seed, or not."""
    apart = []
    for experiment in experiments.ALL:
        for strategy in results.strategies(experiment):
            for value in results.values(experiment):
                rows = results.of(experiment, strategy, value)
                found = zip((row["seed"] for row in rows if row["correct"] in TRUE),
                            figures(rows, experiment.counts))
                apart += [abs(math.log(a / b)) for (one, a), (other, b) in combinations(found, 2)
                          if (one == other) == is_same_seed and a > 0 and b > 0]
    return math.exp(median(apart)) - 1 if apart else None


def head(results: Results, is_smoke: bool) -> list[str]:
    rows = results.all_rows
    machines = sorted({r["machine"] for r in rows})
    dates, commits = sorted({r["date"] for r in rows}), sorted({r["commit"] for r in rows})
    seeds = sorted({int(r["seed"]) for r in rows})
    right = sum(1 for r in rows if r["correct"] in TRUE)
    seconds = sorted({float(r["seconds_max"]) for r in rows} - {0})  # 0: no time limit
    length = f" of {', '.join(f'{s:g}' for s in seconds)} s" if seconds else ""
    lines = [
        "# The lab: one domain, several concurrency strategies", "",
        f"{dates[0]} to {dates[-1]}, commit {', '.join(commits)}. {'; '.join(machines)}.", "",
        f"Made by `./dev lab`: {len(rows)} runs{length}, seeds "
        f"{', '.join(map(str, seeds))}. **{right} of {len(rows)} runs were checked and right.** "
        "Figures are medians over the rounds, in brackets their 95 % intervals (bootstrap); of fewer "
        f"than {ROUNDS_MIN} rounds, the lowest and the highest (in round brackets). Nothing is made "
        "durable, unless it says so; clients share the cores with what they call. What each figure "
        "means, and what none of them shows: docs/lab/usher-lab.md."]
    if is_smoke:
        return [*lines, "",
                "A smoke run: it shows that everything works, and nothing about speed.", ""]
    disturbed = sum(map(is_disturbed, rows))
    lines += ["", f"In {disturbed} of {len(rows)} runs others took more than "
              f"{100 * DISTURBED_MIN:.0f} % of the processors' time. "
              f"{len(rows) - len(results.rows)} of them were rejected."]
    if results.shared:
        lines += ["", f"**The machine was shared** in most rounds of a strategy or more in: "
                  f"{', '.join(sorted(results.shared))}. These rounds count all the same. That lowers "
                  "calls per second and lengthens latencies; CPU times, counts and shares suffer least. "
                  "(What the kernel does for a disk counts as somebody else's work, too.)"]
    apart = [scatter(results, is_same_seed) for is_same_seed in (True, False)]
    if None not in apart:
        lines += ["", f"Two rounds differ by {100 * apart[0]:.1f} % when they have the same seed, and "
                  f"by {100 * apart[1]:.1f} % when they do not (medians of all pairs)."]
    return [*lines, ""]


def read(file: Path) -> Results:
    with file.open(newline="") as table:
        return Results(list(csv.DictReader(table)))


def write(file: Path, folder: Path, is_smoke: bool) -> Path:
    results = read(file)
    lines = [*head(results, is_smoke), *overview(results)]
    for experiment in experiments.ALL:
        if not results.values(experiment):
            continue
        lines += [f"## {experiment.title}", "", f"Workload `{experiment.workload}`.", "",
                  *tables_by_value(results, experiment), *detail_table(results, experiment)]
        for kind in experiment.plots:
            name = f"{experiment.name}-{kind}.svg"
            (folder / name).write_text(plot(results, experiment, kind))
            lines += [f"![{experiment.title}: {PLOTS[kind][0]}]({name})"]
        if experiment.plots:
            lines.append("")
    target = folder / "report.md"
    target.write_text("\n".join(lines).rstrip() + "\n")
    return target
