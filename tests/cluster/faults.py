"""What can befall a cluster. Each fault lasts as long as its context, and is healed with it."""
import random
import signal
import time
from contextlib import contextmanager

from hosts import DISK_BYTES, Cluster, Host


def any_host(cluster: Cluster, dice: random.Random) -> Host:
    return cluster.hosts[dice.choice(list(cluster.hosts))]


@contextmanager
def killed(cluster, dice):
    host = any_host(cluster, dice)
    host.kill()
    yield f"{host.number}"
    host.start()


@contextmanager
def killed_while_it_starts(cluster, dice):
    host = any_host(cluster, dice)
    for _ in range(3):
        host.kill()
        host.start()
        time.sleep(dice.uniform(0.02, 0.6))  # how far it comes
    host.kill()
    yield f"{host.number}"
    host.start()


@contextmanager
def all_killed(cluster, dice):
    for host in cluster.hosts.values():
        host.kill()
    yield "all"
    for host in dice.sample(list(cluster.hosts.values()), len(cluster.hosts)):
        host.start()
        time.sleep(dice.choice([0, 0, 0.5]))  # the machines are not equally fast


@contextmanager
def disk_faults(hosts, *rules):
    for host in hosts:
        host.disk_faults += rules
        host.apply_disk_faults()
    yield
    for host in hosts:
        for rule in rules:
            host.disk_faults.remove(rule)
        host.apply_disk_faults()


@contextmanager
def power_cut(cluster, dice):
    """kill -9, and of the files that grow only what was synced is left."""
    host = any_host(cluster, dice)
    with disk_faults([host], f"power_cut db/ {dice.randrange(6)} 1"):
        yield f"{host.number}"
    host.kill()  # nothing was written meanwhile
    host.start()


@contextmanager
def blackout(cluster, dice):
    """A power cut of all, whose syncs take so long that an answer in front of one would be out."""
    hosts = list(cluster.hosts.values())
    with disk_faults(hosts, "sync_takes_100ms db/ 0 -1", f"power_cut db/ {dice.randrange(6)} 1"):
        yield "all"
    for host in hosts:
        host.kill()
        host.start()


def restart(host: Host, dice: random.Random) -> None:
    host.signal(signal.SIGCONT)
    host.end()
    host.start()
    time.sleep(dice.uniform(0.2, 2))  # somebody impatient


@contextmanager
def restarted(cluster, dice):
    """All of them, one after the other, as for an upgrade by somebody impatient."""
    hosts = dice.sample(list(cluster.hosts.values()), len(cluster.hosts))
    yield "each in turn"
    for host in hosts:
        restart(host, dice)


@contextmanager
def upgraded(cluster, dice):
    """One node gets the next release, or this one again. The last node stays as it is, and so keeps
    the way back open, until one time all are upgraded in turn."""
    hosts, goes_back = list(cluster.hosts.values()), False
    if cluster.is_upgraded or dice.random() < 0.05:
        cluster.is_upgraded = True
        yield "all"
    else:
        hosts = [dice.choice(hosts[:-1])]
        goes_back = hosts[0].program == cluster.next_program
        yield f"{hosts[0].number} {'back' if goes_back else 'ahead'}"
    is_former = goes_back and not cluster.is_upgraded
    for host in hosts:
        host.program = cluster.program if is_former else cluster.next_program
        restart(host, dice)


@contextmanager
def paused(cluster, dice):
    host = any_host(cluster, dice)
    host.signal(signal.SIGSTOP)
    yield f"{host.number}"
    host.signal(signal.SIGCONT)


@contextmanager
def cut(cluster, lost):
    cluster.cuts.append(lost)
    cluster.apply_cuts()
    yield
    cluster.cuts.remove(lost)
    cluster.apply_cuts()


@contextmanager
def partition(cluster, dice):
    one = any_host(cluster, dice).number
    lost = {pair for b in cluster.hosts if b != one for pair in ((one, b), (b, one))}
    with cut(cluster, lost):
        yield f"{one} alone"


@contextmanager
def one_way(cluster, dice):
    """One is heard and hears nothing, or the other way round; of one other, or of all."""
    one = any_host(cluster, dice).number
    others = [b for b in cluster.hosts if b != one]
    others = dice.choice([others, [dice.choice(others)]])
    is_deaf = dice.random() < 0.5
    with cut(cluster, {(b, one) if is_deaf else (one, b) for b in others}):
        yield f"{one} {'does not hear' if is_deaf else 'is not heard by'} {others}"


@contextmanager
def bridge(cluster, dice):
    """All see one of them, and nobody else."""
    middle = any_host(cluster, dice).number
    others = [b for b in cluster.hosts if b != middle]
    with cut(cluster, {(a, b) for a in others for b in others if a != b}):
        yield f"only over {middle}"


@contextmanager
def full_disk(cluster, dice):
    host = any_host(cluster, dice)
    host.fill_disk()
    # Else it goes on for minutes, in the room that RocksDB has taken ahead for its log.
    with disk_faults([host], f"write_enospc db/ {dice.randrange(20)} -1"):
        yield f"{host.number}"
    host.set_disk_size(DISK_BYTES)
    host.kill()  # it ends by itself, unless it had nothing to write
    host.may_fail = any(rule.startswith("write_enospc") for rule in host.disk_faults)
    host.start()


@contextmanager
def slow_syncs(cluster, dice):
    hosts = dice.choice([[any_host(cluster, dice)], list(cluster.hosts.values())])
    time_ms = dice.choice([100, 500])
    with disk_faults(hosts, f"sync_takes_{time_ms}ms db/ 0 -1"):
        yield f"{[host.number for host in hosts]} {time_ms} ms"


KINDS = [killed, killed, killed_while_it_starts, all_killed, power_cut, restarted, paused, paused,
         partition, partition, one_way, one_way, bridge, full_disk, slow_syncs, blackout, upgraded]
