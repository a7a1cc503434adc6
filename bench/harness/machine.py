"""What a figure depends on: machine, versions, commit, date."""
import datetime
import os
import platform
import subprocess
from pathlib import Path

from .systems import ROOT, System

STAT_AT_START = Path("/proc/stat").read_text()


def first_value(file: str, key: str) -> str:
    try:
        for line in Path(file).read_text().splitlines():
            if line.startswith(key):
                return line.split(":", 1)[1].strip()
    except OSError:
        pass
    return "unknown"


def filesystem_of(folder: Path) -> str:
    """The kind of file system: syncing to memory (tmpfs) would measure nothing."""
    best, kind = "", "unknown"
    target = str(folder.resolve())
    for line in Path("/proc/self/mounts").read_text().splitlines():
        _, mount, name, *_ = line.split()
        inside = target == mount or target.startswith(mount.rstrip("/") + "/")
        if inside and len(mount) >= len(best):
            best, kind = mount, name
    return kind


def forget_cached(folder: Path) -> None:
    """What is in these files comes from the disk when it is read next."""
    for path in folder.rglob("*"):
        if path.is_file():
            with open(path, "rb") as file:
                os.fsync(file.fileno())
                os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)


def ticks(stat: str) -> tuple[int, int]:
    """Of the text of /proc/stat: how long processors had work, and how much of that was stolen."""
    user, nice, system, _idle, _iowait, irq, softirq, steal = map(int, stat.split()[1:9])
    return user + nice + system + irq + softirq + steal, steal


def stolen_between(before: str, after: str) -> float:
    wanted, stolen = (late - early for early, late in zip(ticks(before), ticks(after)))
    return stolen / max(wanted, 1)


def stolen_share() -> float:
    """What the host of a virtual machine has kept of the processor time, since the bench began."""
    return stolen_between(STAT_AT_START, Path("/proc/stat").read_text())


def commit() -> str:
    done = subprocess.run(["git", "-C", str(ROOT), "describe", "--always", "--dirty", "--abbrev=10"],
                          capture_output=True, text=True)
    return done.stdout.strip() or "unknown"


def describe(systems: list[System], scratch: Path) -> dict:
    versions: dict[str, str] = {}
    for system in systems:
        versions.update(system.versions())
    release = "unknown"
    for line in Path("/etc/os-release").read_text().splitlines():
        if line.startswith("PRETTY_NAME="):
            release = line.split("=", 1)[1].strip('"')
    memory_kib = int(first_value("/proc/meminfo", "MemTotal").split()[0])
    return {
        "date": datetime.datetime.now(datetime.timezone.utc).strftime("%Y-%m-%d %H:%M UTC"),
        "commit": commit(),
        "cpu": first_value("/proc/cpuinfo", "model name"),
        "cores": os.cpu_count(),
        "memory_gib": round(memory_kib / 2**20, 1),
        "kernel": platform.release(),
        "system": release,
        "filesystem": filesystem_of(scratch),
        "load_average_at_start": os.getloadavg()[0],
        "versions": versions,
    }
