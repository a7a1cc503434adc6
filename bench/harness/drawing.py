"""Renders a plot that svg.py describes. As a program, it reads the description as JSON."""
import io
import json
import sys

import matplotlib
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.ticker import LogLocator, MaxNLocator, NullLocator
from matplotlib.transforms import offset_copy

STYLE = {"svg.fonttype": "none", "svg.hashsalt": "usher", "text.parse_math": False,
         "axes.spines.top": False, "axes.spines.right": False, "axes.axisbelow": True}
COLOURS = 10  # in the default cycle
DASHES = ("-", "--", ":")
TICKS_MIN = 3


def number(value: float, _position: int = 0) -> str:
    return f"{value:,.0f}" if value >= 1000 else f"{value:.3g}"


def draw_bars(axes: Axes, plot: dict) -> None:
    width = 0.8 / max(1, len(plot["series"]))
    for index, (name, values) in enumerate(plot["series"].items()):
        ranges = plot["spreads"].get(name, [None] * len(values))
        bars = [(group - 0.4 + width * (index + 0.5), value, *(ranges[group] or (value, value)))
                for group, value in enumerate(values) if value is not None]
        if bars:
            xs, ys, lows, highs = zip(*bars)
            axes.bar(xs, ys, width * 0.92, label=name, color=f"C{index}")
            axes.vlines(xs, lows, highs, color="black", linewidth=1)
            for x, y, _, high in bars:
                axes.annotate(number(y), (x, high), (0, 2), textcoords="offset points",
                              ha="center", va="bottom", fontsize=7, rotation=90)
    axes.margins(y=0.15)
    axes.set_xticks(range(len(plot["groups"])), plot["groups"])


def log_ticks(low: float, high: float) -> list[float]:
    """Powers of ten, or finer steps if the axis has too few of them."""
    for locator in (LogLocator(), LogLocator(subs=(1, 2, 5)),
                    MaxNLocator(5, steps=[1, 2, 5, 10], min_n_ticks=TICKS_MIN)):
        ticks = [tick for tick in locator.tick_values(low, high) if low <= tick <= high]
        if len(ticks) >= TICKS_MIN:
            break
    return ticks


def draw_lines(axes: Axes, plot: dict) -> None:
    for position, (name, points) in enumerate(plot["series"].items()):
        index = plot["styles"].get(name, position)
        points = sorted(point for point in points if point[1] > 0 or not plot["log_y"])
        artists = axes.plot([point[0] for point in points], [point[1] for point in points],
                            label=name, marker="o", markersize=4, color=f"C{index}",
                            linestyle=DASHES[index // COLOURS % len(DASHES)])
        if ranges := [(x, *ends) for x, _, *ends in points if ends]:
            artists.append(axes.vlines(*zip(*ranges), color=f"C{index}", linewidth=1))
        shift = plot["apart_points"] * (position - (len(plot["series"]) - 1) / 2)
        for artist in artists:
            artist.set_transform(offset_copy(axes.transData, axes.figure, shift, 0, "points"))
    if plot["log_y"]:
        axes.set_yscale("log")
        axes.set_yticks(log_ticks(*axes.get_ylim()))
        axes.yaxis.set_minor_formatter("")
    else:
        axes.set_ylim(bottom=0)
    if plot["log_x"]:
        axes.set_xscale("log")
        axes.xaxis.set_minor_locator(NullLocator())
    elif plot["from_zero"]:
        axes.set_xlim(left=0)
    xs = sorted({point[0] for points in plot["series"].values() for point in points})
    if plot["log_x"] or len(xs) <= 8:
        axes.set_xticks(xs, map(number, xs))
    axes.set_xlabel(plot["x_label"])


def render(plot: dict) -> str:
    with matplotlib.rc_context(STYLE):
        figure = Figure(figsize=(7.6, 4))
        axes = figure.subplots()
        (draw_bars if "groups" in plot else draw_lines)(axes, plot)
        axes.set_title(f"{plot['title']}\n{plot['subtitle']}", loc="left", fontsize=10)
        axes.set_ylabel(plot["y_label"])
        axes.yaxis.set_major_formatter(number)
        axes.grid(axis="y", color="0.9")
        axes.legend(loc="upper center", bbox_to_anchor=(0.5, -0.15), ncol=3, frameon=False)
        text = io.StringIO()
        figure.savefig(text, format="svg", bbox_inches="tight", metadata={"Date": None})
    return text.getvalue()


if __name__ == "__main__":
    sys.stdout.write(render(json.load(sys.stdin)))
