"""Machines for the nodes of a cluster: each a network namespace and a disk of its own.

All of it is in namespaces that only this process and its children are in, so the kernel removes it
with the first of them, however that ends. No packet leaves them.
"""
import ctypes
import os
import signal
import subprocess
import sys
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))

from node_process import NodeProcess  # noqa: E402

SKIPPED = 77  # the status that ctest takes for "skipped"
NETWORK = "10.77.0"
OWN_ADDRESS = f"{NETWORK}.254"
HTTP_PORT, LINK_PORT = 3000, 4100
ROOM = Path("/run/usher-chaos")
DISK_BYTES = 4 << 30  # of memory, taken as it is written
STOP_SECONDS_MAX = 40
CLONE_NEWNS, CLONE_NEWPID, CLONE_NEWNET = 0x00020000, 0x20000000, 0x40000000
PR_SET_PDEATHSIG = 1


def run(*command: str, text: str | None = None) -> None:
    done = subprocess.run(command, input=text, capture_output=True, text=True)
    if done.returncode != 0:
        raise OSError(f"{' '.join(command)}: {done.stderr.strip()}")


def enter_own_world() -> None:
    """Goes on as the first process of new namespaces; who called waits outside for its end."""
    libc = ctypes.CDLL(None, use_errno=True)
    if libc.unshare(CLONE_NEWNS | CLONE_NEWPID | CLONE_NEWNET) != 0:
        print(f"skipped: no namespaces here, {os.strerror(ctypes.get_errno())} (root is needed)")
        sys.exit(SKIPPED)
    child = os.fork()
    if child != 0:
        signal.signal(signal.SIGINT, signal.SIG_IGN)  # Ctrl-C reaches the child as well
        signal.signal(signal.SIGTERM, lambda *_: os.kill(child, signal.SIGTERM))
        sys.exit(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]) & 0xFF)
    libc.prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        run("mount", "--make-rprivate", "/")
        run("mount", "-t", "proc", "proc", "/proc")
        run("mount", "-t", "tmpfs", "tmpfs", "/run")
        run("ip", "link", "set", "lo", "up")
        run("ip", "link", "add", "hub", "type", "bridge")
        run("ip", "address", "add", f"{OWN_ADDRESS}/24", "dev", "hub")
        run("ip", "link", "set", "hub", "up")
    except OSError as error:
        print(f"skipped: no network of its own here: {error}")
        sys.exit(SKIPPED)


class Host:
    """One machine with one node, which may be killed and started again."""

    def __init__(self, number: int, program: Path, arguments: list[str], env: dict[str, str],
                 log: Path):
        self.number, self.env, self.log = number, env, log
        self.program, self.arguments = program, arguments  # of its next start
        self.name, self.address = f"node-{number}", f"{NETWORK}.{number}"
        self.disk = ROOM / self.name
        self.data = self.disk / "data"
        self.faults = ROOM / f"{self.name}.faults"  # what tests/integration/support/faulty_io reads
        self.disk_faults: list[str] = []  # its rules
        self.child: NodeProcess | None = None
        self.may_fail = False  # its disk was full since it was started
        self.is_leaving = self.has_left = False  # a removed node exits, and refuses to start
        self.strange_ends: list[str] = []
        self.disk.mkdir(parents=True)
        run("mount", "-t", "tmpfs", "-o", f"size={DISK_BYTES}", "tmpfs", str(self.disk))
        run("ip", "netns", "add", self.name)
        run("ip", "link", "add", self.name, "type", "veth", "peer", "name", "eth0",
            "address", self.mac(number), "netns", self.name)
        run("ip", "link", "set", self.name, "master", "hub", "up")
        run("ip", "-n", self.name, "-batch", "-", text=f"address add {self.address}/24 dev eth0\n"
            "link set eth0 up\nlink set lo up\n")

    @staticmethod
    def mac(number: int, is_there: bool = True) -> str:
        return f"02:00:00:00:{'00' if is_there else 'ff'}:{number:02x}"

    def reach(self, others: dict[int, bool]) -> None:
        """Whether what it sends to each of the others arrives. If not, it goes to a machine that
        does not exist: silently, as in a network that is torn."""
        run("ip", "-n", self.name, "-batch", "-", text="".join(
            f"neighbour replace {NETWORK}.{other} lladdr {self.mac(other, arrives)} "
            f"dev eth0 nud permanent\n" for other, arrives in others.items()))

    def is_running(self) -> bool:
        if self.child is None:
            return False
        status = self.child.poll()
        if status is None:
            return True
        self.child = None
        if self.is_leaving and status in (0, 1):
            self.has_left = True
        elif status != -signal.SIGKILL and not (self.may_fail and status > 0):
            self.strange_ends.append(f"node {self.number} has ended by itself with {status}")
        return False

    def start(self) -> None:
        if self.is_running():
            return
        with open(self.log, "ab") as log:
            log.write(f"---- started at {time.strftime('%H:%M:%S')}\n".encode())
        self.child = NodeProcess(
            ["nsenter", f"--net=/run/netns/{self.name}", self.program, *self.arguments],
            self.env, self.log)

    def kill(self) -> None:
        if self.is_running():
            self.child.crash()
            self.child = None

    def end(self) -> None:
        """As its service manager would."""
        if not self.is_running():
            return
        child, self.child = self.child, None
        try:
            status = child.stop(STOP_SECONDS_MAX)
        except subprocess.TimeoutExpired:
            self.strange_ends.append(f"SIGTERM did not end node {self.number}")
            return
        # Before its first word it does not listen to signals yet, and has nothing to close.
        has_begun = bool(child.log())
        is_well = status in (0, -signal.SIGKILL) or (status == -signal.SIGTERM and not has_begun)
        if not is_well and not self.may_fail:
            self.strange_ends.append(f"node {self.number} has ended with {status} after SIGTERM")

    def signal(self, number: signal.Signals) -> None:
        if self.is_running():
            self.child.send_signal(number)

    def starved(self) -> dict[str, float]:
        """For how many seconds each thread of the node could have run, and others did."""
        threads = {}
        if self.is_running():
            for task in Path(f"/proc/{self.child.pid}/task").glob("*"):
                try:
                    threads[task.name] = int((task / "schedstat").read_text().split()[1]) / 1e9
                except OSError:  # it has ended
                    pass
        return threads

    def apply_disk_faults(self) -> None:
        following = self.faults.with_suffix(".next")
        following.write_text("".join(f"{rule}\n" for rule in self.disk_faults))
        following.rename(self.faults)

    def disk_faults_met(self) -> list[str]:
        """The kind of each that a write or a sync has run into."""
        fired = Path(f"{self.faults}.fired")
        return [line.split()[0] for line in fired.read_text().splitlines()] if fired.exists() else []

    def set_disk_size(self, size: int) -> None:
        run("mount", "-o", f"remount,size={size}", str(self.disk))

    def fill_disk(self) -> None:
        self.may_fail = True
        space = os.statvfs(self.disk)
        used = (space.f_blocks - space.f_bfree) * space.f_frsize
        self.set_disk_size(used + (256 << 10))


class Cluster:
    def __init__(self, count: int, program: Path, next_program: Path, arguments: list[str],
                 env: dict[str, str], out: Path, founders: int):
        self.program, self.next_program = program, next_program
        self.is_upgraded = False  # there is no way back from the next release
        self.founders = founders
        first_nodes = ",".join(f"{NETWORK}.{n}:{LINK_PORT}" for n in range(1, self.founders + 1))
        self.hosts: dict[int, Host] = {}
        for number in range(1, count + 1):
            host_env = {**env, "USHER_TEST_FAULTS": str(ROOM / f"node-{number}.faults")}
            part = ["--set", f"cluster.first_nodes={first_nodes}"]
            if number > self.founders:
                part = ["--set", f"cluster.join={first_nodes}",
                        "--set", f"cluster.listen={NETWORK}.{number}:{LINK_PORT}"]
            self.hosts[number] = Host(number, program, [
                "serve", *arguments, "--data", str(ROOM / f"node-{number}" / "data"),
                "--listen", f"{NETWORK}.{number}:{HTTP_PORT}",
                *part], host_env, out / f"node-{number}.log")
        self.cuts: list[set[tuple[int, int]]] = []

    def grow(self, seconds_max: float) -> None:
        """Adds the running nodes that did not take part in the bootstrap."""
        first = self.hosts[1]
        for host in list(self.hosts.values())[self.founders:]:
            deadline = time.monotonic() + seconds_max
            command = [str(self.program), "cluster", "add", f"{host.address}:{LINK_PORT}",
                       "--wait", "1m", "--node", f"http://{first.address}:{HTTP_PORT}"]
            while (added := subprocess.run(command, env=first.env, capture_output=True)).returncode:
                if time.monotonic() > deadline:
                    raise OSError(f"{host.name} did not join: {added.stderr.decode()}")
                time.sleep(0.5)

    def apply_cuts(self) -> None:
        """What `a` sends to `b` is lost for each (a, b) of any cut."""
        lost = set().union(*self.cuts)
        for a, host in self.hosts.items():
            host.reach({b: (a, b) not in lost for b in self.hosts if b != a})

    def strange_ends(self) -> list[str]:
        return [end for host in self.hosts.values() for end in host.strange_ends]
