"""A server's CPU time and peak memory, from /proc. Wall time says little on a loaded machine."""
import contextlib
import functools
import mmap
import os
import re
from pathlib import Path

MIB = 1024 * 1024
SANITIZER_SLOWDOWN = 15


@functools.cache
def has_address_sanitizer():
    with open(os.environ["USHER_BIN"], "rb") as file:
        with mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as binary:
            return binary.find(b"__asan_init") >= 0


def cpu_seconds(node):
    fields = Path(f"/proc/{node.process.pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def peak_mib(node):
    status = Path(f"/proc/{node.process.pid}/status").read_text()
    return int(re.search(r"VmHWM:\s*(\d+) kB", status)[1]) // 1024


@contextlib.contextmanager
def capped(node, what, cpu_s, growth_mib):
    """Fails if the block costs the node more CPU time, or raises its peak memory by more.

    The address sanitizer keeps freed memory, so only time is checked under it.
    """
    cpu_before, peak_before = cpu_seconds(node), peak_mib(node)
    yield
    spent, grown = cpu_seconds(node) - cpu_before, peak_mib(node) - peak_before
    if has_address_sanitizer():
        cpu_s *= SANITIZER_SLOWDOWN
    else:
        assert grown <= growth_mib, f"{what} took {grown} MiB; the cap is {growth_mib} MiB"
    assert spent <= cpu_s, f"{what} took {spent:.2f} s of CPU; the cap is {cpu_s} s"
