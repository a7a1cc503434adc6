"""What a reservation costs in a sale that is long enough for its flushes and compactions.

In some seconds a node alone compacts nothing, and a cluster either nothing or all that earlier
loads have left. And the machine's speed changes by more than the systems differ. So all have the
same past, sell their tickets in lots and by turns, and are waited for until their tables rest.
"""
import contextlib
import shutil
from dataclasses import dataclass
from pathlib import Path

from . import loader
from .cluster import settle
from .processes import BenchError
from .systems import Context, System

# What a lot leaves for these threads is done while it is another one's turn.
BACKGROUND = ("rocksdb:", "write-behind")


@dataclass
class Shop:
    whole: System  # that is started, and whose processor time counts
    asked: System  # all of it, or one node


def cpu_us(shop: Shop, in_background: bool) -> float:
    """Of those threads or of all others, since they began."""
    nanoseconds = 0
    for pid in shop.whole.pids:
        for thread in Path(f"/proc/{pid}/task").iterdir():
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # it has just ended
                if (thread / "comm").read_text().startswith(BACKGROUND) == in_background:
                    nanoseconds += int((thread / "schedstat").read_text().split()[0])
    return nanoseconds / 1000


def lots_of(ids: Path, size: int) -> list[Path]:
    tickets = ids.read_text().splitlines(keepends=True)
    lots = []
    for first in range(0, len(tickets), size):
        lots.append(ids.with_name(f"lot-{len(lots)}"))
        lots[-1].write_text("".join(tickets[first:first + size]))
    return lots


def sell(context: Context, shop: Shop, lot: Path, size: int, seed: int) -> float:
    """Gives the CPU that it took, without the background's."""
    before = cpu_us(shop, in_background=False)
    result = loader.load(context, shop.asked, "reserve_distinct", connections=64, seconds=60,
                         warm_up=0, tickets=size, ids=lot, seed=seed)
    if result.get("failures") or result["operations"] != size:
        raise BenchError(f"{shop.whole.name} did not sell a lot: {result.get('failures')}")
    return cpu_us(shop, in_background=False) - before


def long_sale(context: Context, shops: dict[str, Shop], size: int, lots: int,
              look_seconds: float) -> dict[str, float]:
    """By shop: microseconds of CPU for a reservation."""
    with contextlib.ExitStack() as running:
        stock = {}
        for name, shop in shops.items():
            folder = context.scratch / "sale" / name
            running.enter_context(shop.whole.start(folder))
            loader.fill(context, shop.asked, size * lots, folder / "ids")
            stock[name] = lots_of(folder / "ids", size)
        for shop in shops.values():
            settle(shop.whole, look_seconds)

        used = {name: -cpu_us(shop, in_background=True) for name, shop in shops.items()}
        for lot in range(lots):
            for name, shop in shops.items():
                used[name] += sell(context, shop, stock[name][lot], size, seed=lot + 1)
        for name, shop in shops.items():
            settle(shop.whole, look_seconds)
            used[name] += cpu_us(shop, in_background=True)
    shutil.rmtree(context.scratch / "sale")
    return {name: us / (size * lots) for name, us in used.items()}
