"""What `bench/lab/matrix` runs. An experiment varies one option of `usher-lab run` and keeps the
rest; a new one is an entry in ALL."""
from dataclasses import dataclass, field, replace

# In the order of the tables, and of the colours in the plots.
STRATEGIES = ("mailbox", "shard", "mutex", "striped", "global", "rwlock", "optimistic", "stm",
              "combining", "queue", "sequenced", "delegated", "erlang")
# For orders of several tickets. The first five take one ticket after the other.
ORDERING = ("mailbox", "shard", "erlang", "mutex", "optimistic", "global", "striped", "ordered",
            "wait_die", "occ", "stm", "sequenced", "delegated")
DURABLE = ("node", "journaled", "early", "synced")
# What the harness itself costs: taken off the others' CPU time.
HARNESS = "null"
# What the way to Erlang and back costs. Like the harness, it gives up every call.
BOUNDARY = "erlang_echo"


@dataclass(frozen=True)
class Experiment:
    name: str
    title: str
    workload: str                # see: usher-lab list
    vary: str                    # an option of `usher-lab run`, without the dashes
    column: str                  # its column in runs.csv
    values: tuple[float, ...]
    x_label: str
    options: dict[str, float] = field(default_factory=dict)
    strategies: tuple[str, ...] = (*STRATEGIES, HARNESS)
    detail: float | None = None  # the value whose figures get a table of their own; default: last
    plots: tuple[str, ...] = ("throughput",)  # see PLOTS in report.py
    log_x: bool = False
    counts: str = "calls_per_second"  # the column that is its figure; see FIGURES in report.py
    base: str = "mutex"          # the strategy that the others are compared with


# What `./dev lab` runs: about ten minutes on two cores.
MATRIX = [
    Experiment("threads", "More clients", "mixed", "threads", "threads", (1, 4, 16), "clients",
               {"tickets": 1_000, "zipf": 0.99}, detail=4, log_x=True,
               plots=("throughput", "p99", "fairness", "cpu")),
    Experiment("hold", "Longer decisions: edits, 8 clients, 4 tickets", "edit", "hold-ns",
               "hold_ns", (100, 3_000, 100_000), "ns busy inside each decide",
               {"threads": 8, "tickets": 4, "zipf": 0, "warm-up": 20}, detail=100, log_x=True,
               plots=("throughput", "wasted")),
    Experiment("reads", "Readers who look at a ticket for a microsecond: 8 clients, 4 tickets",
               "browse", "reads", "reads", (0.95,), "share of reads",
               {"threads": 8, "tickets": 4, "zipf": 0}, plots=()),
    Experiment("flash_sale", "Flash sale: all after the same ticket, ticket by ticket",
               "flash_sale", "threads", "threads", (16,), "clients",
               {"tickets": 20_000, "ops": 19_500}, plots=(), counts="accepted_per_second"),
    Experiment("late_payers", "Flash sale in which every third hold expires before it is paid",
               "late_payers", "threads", "threads", (16,), "clients",
               {"tickets": 10_000, "ops": 19_500}, plots=(), counts="served_per_second"),
    Experiment("orders", "Orders of several tickets, all or none: 8 clients, 100 tickets", "orders",
               "order-tickets", "order_tickets", (2, 4), "tickets of an order",
               {"threads": 8, "tickets": 100}, strategies=(*ORDERING, HARNESS),
               counts="served_per_second", plots=("served", "throughput")),
    Experiment("seated", "Seated on-sale: parties of up to six, 20,000 seats", "seated", "threads",
               "threads", (16,), "clients", {"ops": 2_000, "warm-up": 100}, plots=(),
               strategies=(*ORDERING, HARNESS), counts="served_per_second"),
    Experiment("arrivals", "An open crowd: 20,000 people a second, at random", "arrivals", "rate",
               "rate", (20_000,), "people a second", {"ops": 2_000, "seconds": 0.2}, plots=(),
               counts="p99_us"),
    Experiment("burst", "An open crowd that comes 100 times as fast for a tenth of the time",
               "burst", "rate", "rate", (1_000,), "people a second, before",
               {"ops": 2_000, "seconds": 0.2}, plots=(), counts="p99_us"),
]

# The others are asked for by name: ./dev lab --experiments skew,people
IN_DEPTH = [
    Experiment("skew", "More skew: edits, 8 clients, 1,000 tickets", "edit", "zipf", "zipf",
               (0, 0.7, 0.99, 1.2), "zipf exponent", {"threads": 8, "tickets": 1000},
               strategies=(*STRATEGIES, "hazard", HARNESS),
               plots=("throughput", "p99", "wasted")),
    Experiment("tickets", "Fewer tickets: edits, 8 clients, all tickets alike", "edit", "tickets",
               "tickets", (1, 10, 100, 10_000), "tickets", {"threads": 8, "zipf": 0}, detail=1,
               log_x=True, plots=("throughput", "p99", "wasted")),
    Experiment("people", "Clients that think and keep for 100 us: 100 tickets", "patient", "threads",
               "threads", (8, 64), "clients", {"tickets": 100, "warm-up": 100}, log_x=True,
               plots=()),
    Experiment("waiting", "Actors, asked by actors or by threads that wait", "mixed", "threads",
               "threads", (1, 4, 16), "clients", {"tickets": 1_000, "zipf": 0.99}, log_x=True,
               strategies=("mailbox", "blocking", "mutex", HARNESS)),
    Experiment("stealing", "Flash sale, actors on CAF's own scheduler with a thread for each of 2 "
               "cores", "flash_sale", "threads", "threads", (16,), "clients",
               {"tickets": 20_000, "ops": 19_000, "scheduler": "stealing", "workers": 2}, plots=(),
               strategies=("mailbox", "shard", "mutex", HARNESS), counts="accepted_per_second"),
    Experiment("workers", "Actors by their number of threads: 16 clients", "mixed", "workers",
               "workers", (1, 2), "threads of the scheduler", {"threads": 16},
               strategies=("mailbox", "shard", "erlang", "mutex", HARNESS), plots=()),
    Experiment("erlang", "Erlang beside CAF, and the cost of reaching it", "mixed", "threads",
               "threads", (1, 16, 256), "clients", {"ops": 1_000, "warm-up": 100, "seconds": 0.2},
               strategies=("erlang", BOUNDARY, "mailbox", "mutex", HARNESS), detail=1, plots=()),
    Experiment("hot", "One ticket that everybody edits", "edit", "threads", "threads",
               (1, 8, 64), "clients", {"tickets": 1}, log_x=True,
               strategies=("mailbox", "mutex", "optimistic", "combining", "queue", HARNESS)),
    Experiment("passivation", "Tickets that keep their actors: 8 clients, 10,000 tickets, zipf 0.99",
               "mixed", "awake", "awake", (100, 1_000, 10_000), "actors awake",
               {"threads": 8, "tickets": 10_000}, log_x=True, plots=(),
               strategies=("passivating", "mailbox", "mutex", HARNESS)),
    Experiment("durable_one", "Answered when it is on the disk: edits of one ticket", "edit",
               "threads", "threads", (1, 64), "clients",
               {"tickets": 1, "warm-up": 4, "seconds": 0.5}, log_x=True, strategies=DURABLE,
               base="synced", plots=()),
    Experiment("durable_many", "Answered when it is on the disk: edits of 1,000 tickets, all alike",
               "edit", "threads", "threads", (1, 64), "clients",
               {"tickets": 1_000, "zipf": 0, "warm-up": 4, "seconds": 0.5}, log_x=True,
               strategies=DURABLE, base="synced", plots=()),
]

ALL = [*MATRIX, *IN_DEPTH]
BY_NAME = {experiment.name: experiment for experiment in ALL}


def small(experiment: Experiment) -> Experiment:
    """Does everything work? One value, few tickets."""
    values = experiment.values[-1:]
    options = {**experiment.options, "warm-up": 4}
    for limit in ("ops", "seconds"):
        options.pop(limit, None)
    if experiment.vary != "tickets":
        options["tickets"] = min(100, int(options.get("tickets", 100)))
    detail = experiment.detail if experiment.detail in values else None
    return replace(experiment, values=values, options=options, detail=detail)
