"""Plots as SVG text, drawn by matplotlib."""
import importlib.util
import json
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path

from .processes import BenchError

SYSTEM_PYTHON = "/usr/bin/python3"  # sees Debian's matplotlib when the Python on PATH has none


def draw(plot: dict) -> str:
    if importlib.util.find_spec("matplotlib"):
        from . import drawing
        return drawing.render(plot)
    done = subprocess.run([SYSTEM_PYTHON, "-IB", Path(__file__).with_name("drawing.py")],
                          input=json.dumps(plot), capture_output=True, text=True)
    if done.returncode != 0:
        raise BenchError(f"plots need the package python3-matplotlib: {done.stderr[-300:]}")
    return done.stdout


def bars(title: str, subtitle: str, unit: str, groups: list[str],
         series: Mapping[str, Sequence[float | None]],
         spreads: Mapping[str, Sequence[tuple[float, float] | None]] | None = None) -> str:
    """One group of bars per name in `groups`, with one bar per series and its range."""
    return draw({"title": title, "subtitle": subtitle, "y_label": unit, "series": series,
                 "groups": groups, "spreads": spreads or {}})


def lines(title: str, subtitle: str, x_label: str, y_label: str,
          series: Mapping[str, Sequence[tuple[float, ...]]], log_x: bool = False,
          log_y: bool = False, from_zero: bool = True,
          styles: Mapping[str, int] | None = None, apart_points: float = 0) -> str:
    """One line for each series of (x, y) points, or of (x, y, low, high) ones with an error bar.
    `styles` numbers the colour and dashes of a series; the default is its position. The
    series are drawn `apart_points` from each other, so that their error bars do not overlap."""
    return draw({"title": title, "subtitle": subtitle, "y_label": y_label, "series": series,
                 "x_label": x_label, "log_x": log_x, "log_y": log_y, "from_zero": from_zero,
                 "styles": styles or {}, "apart_points": apart_points})
