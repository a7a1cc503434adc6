"""A server's CPU time and peak memory, from /proc. Wall time says little on a loaded machine."""
import contextlib
import os
from pathlib import Path

from tiers import IS_SANITIZED

MIB = 1024 * 1024
SANITIZER_SLOWDOWN = 15


def cpu_seconds(node):
    fields = Path(f"/proc/{node.process.pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def peak_mib(node):
    return node.process.memory_bytes("VmHWM") // MIB


@contextlib.contextmanager
def capped(node, what, cpu_s, growth_mib):
    """Fails if the block costs the node more CPU time, or raises its peak memory by more.

    The address sanitizer keeps freed memory, so only time is checked under it.
    """
    cpu_before, peak_before = cpu_seconds(node), peak_mib(node)
    yield
    spent, grown = cpu_seconds(node) - cpu_before, peak_mib(node) - peak_before
    if IS_SANITIZED:
        cpu_s *= SANITIZER_SLOWDOWN
    else:
        assert grown <= growth_mib, f"{what} took {grown} MiB; the cap is {growth_mib} MiB"
    assert spent <= cpu_s, f"{what} took {spent:.2f} s of CPU; the cap is {cpu_s} s"
