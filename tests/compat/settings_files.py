"""Follows the changelog's step for the settings file of an earlier release."""
import os
import re
import subprocess
from pathlib import Path


def refused_lines(binary: Path, file: Path) -> dict[int, str]:
    """The setting on each line that the program refuses, by the line's number."""
    checked = subprocess.run([binary, "serve", "--check", "--config", file], text=True,
                             cwd=file.parent, env={"PATH": os.environ["PATH"]},
                             capture_output=True)
    named = re.findall(rf"{re.escape(file.name)}:(\d+): ([\w.]+)", checked.stderr)
    assert not named or checked.returncode == 2, checked
    return {int(number): name for number, name in named}


def upgrade_file(binary: Path, file: Path) -> set[str]:
    """Deletes the lines that one refusal names, and returns their settings."""
    refused = refused_lines(binary, file)
    lines = file.read_text().splitlines(keepends=True)
    file.write_text("".join(line for number, line in enumerate(lines, 1) if number not in refused))
    return set(refused.values())
