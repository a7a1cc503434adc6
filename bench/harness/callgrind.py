"""Counts the instructions, some calls and the written bytes of a process under callgrind."""
import functools
import os
import re
import shutil
from collections import Counter
from collections.abc import Iterable
from pathlib import Path

from .processes import BenchError, run_once

INSTRUCTIONS, ALLOCATIONS, BYTES_WRITTEN = "Instructions", "Allocations", "Bytes written"
MESSAGES, COMMITS, KEYS = "Messages", "Commits", "Stored keys"
# The functions whose calls are counted.
CALLS = {
    ALLOCATIONS: re.compile(
        r"(malloc|calloc|realloc|aligned_alloc|memalign|posix_memalign)(@.*)?$"
        r"|operator new(\[\])?\(unsigned long(, std::[^)]*)?\)"),
    MESSAGES: re.compile(r"caf::scheduled_actor::enqueue\("),
    COMMITS: re.compile(r"fdatasync$"),
    KEYS: re.compile(r"rocksdb::MemTable::Add\("),
}


def launcher(folder: Path) -> list[str]:
    """The process starts without counting, which is several times faster."""
    return ["valgrind", "--tool=callgrind", "--instr-atstart=no", "--fair-sched=yes",
            "--separate-recs=1", "--dump-line=no", "--compress-strings=no",
            f"--callgrind-out-file={folder / 'dump'}", f"--vgdb-prefix={folder / 'vgdb'}"]


@functools.cache
def counter_of(function: str) -> str | None:
    return next((name for name, pattern in CALLS.items() if pattern.match(function)), None)


def read_dump(lines: Iterable[str]) -> Counter[str]:
    """An allocator's call of another is no allocation, and likewise for the other calls."""
    counts: Counter[str] = Counter()
    caller = callee = None
    for line in lines:
        if line.startswith("fn="):
            caller = counter_of(line[3:].rstrip())
        elif line.startswith("cfn="):
            callee = counter_of(line[4:].rstrip())
        elif line.startswith("calls=") and callee and callee != caller:
            counts[callee] += int(line[6:].split()[0])
        elif line.startswith("totals:"):
            counts[INSTRUCTIONS] = int(line.split()[1])
    if INSTRUCTIONS not in counts:
        raise BenchError("callgrind's dump is incomplete")
    return counts


class Callgrind:
    def __init__(self, pid: int, folder: Path) -> None:
        self.pid, self.folder = pid, folder
        self.totals = dict.fromkeys((INSTRUCTIONS, *CALLS, BYTES_WRITTEN), 0.0)
        self.tell("instrumentation", "on")
        self.written_at_dump = self.written()

    def tell(self, *command: str) -> None:
        run_once(["vgdb", f"--vgdb-prefix={self.folder / 'vgdb'}", f"--pid={self.pid}",
                  "--max-invoke-ms=0", *command])

    def written(self) -> int:
        """This leaves out sockets, to which the node writes with other system calls."""
        return int(re.findall(r"wchar: (\d+)", Path(f"/proc/{self.pid}/io").read_text())[0])

    def count(self) -> dict[str, float]:
        """Each dump has the counts since the one before it. Its own bytes are left out."""
        self.totals[BYTES_WRITTEN] += self.written() - self.written_at_dump
        self.tell("dump")
        self.written_at_dump = self.written()
        for dump in self.folder.glob("dump.*"):
            with dump.open(errors="replace") as lines:
                for name, count in read_dump(lines).items():
                    self.totals[name] += count
            if kept := os.environ.get("USHER_KEEP_DUMPS"):
                shutil.copy(dump, Path(kept) / f"callgrind.{self.pid}{dump.suffix}")
            dump.unlink()
        return dict(self.totals)
