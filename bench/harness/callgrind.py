"""Counts the instructions, allocations and written bytes of a process that runs under callgrind."""
import re
from collections.abc import Iterable
from pathlib import Path

from .processes import BenchError, run_once

INSTRUCTIONS, ALLOCATIONS, BYTES_WRITTEN = "Instructions", "Allocations", "Bytes written"
ALLOCATOR = re.compile(r"(malloc|calloc|realloc|aligned_alloc|memalign|posix_memalign)(@.*)?$"
                       r"|operator new(\[\])?\(unsigned long(, std::[^)]*)?\)")


def launcher(folder: Path) -> list[str]:
    """The process starts without counting, which is several times faster."""
    return ["valgrind", "--tool=callgrind", "--instr-atstart=no", "--fair-sched=yes",
            "--separate-recs=1", "--dump-line=no", "--compress-strings=no",
            f"--callgrind-out-file={folder / 'dump'}", f"--vgdb-prefix={folder / 'vgdb'}"]


def read_dump(lines: Iterable[str]) -> tuple[int, int]:
    """Returns instructions and allocations. An allocator's call of another is no allocation."""
    instructions, allocations, caller, callee = None, 0, "", ""
    for line in lines:
        if line.startswith("fn="):
            caller = line[3:].rstrip()
        elif line.startswith("cfn="):
            callee = line[4:].rstrip()
        elif line.startswith("calls=") and ALLOCATOR.match(callee) and not ALLOCATOR.match(caller):
            allocations += int(line[6:].split()[0])
        elif line.startswith("totals:"):
            instructions = int(line.split()[1])
    if instructions is None:
        raise BenchError("callgrind's dump is incomplete")
    return instructions, allocations


class Callgrind:
    def __init__(self, pid: int, folder: Path) -> None:
        self.pid, self.folder = pid, folder
        self.totals = dict.fromkeys((INSTRUCTIONS, ALLOCATIONS, BYTES_WRITTEN), 0.0)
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
                instructions, allocations = read_dump(lines)
            dump.unlink()
            self.totals[INSTRUCTIONS] += instructions
            self.totals[ALLOCATIONS] += allocations
        return dict(self.totals)
