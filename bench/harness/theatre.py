"""A shop with production settings, a stand-in for Stripe and an approved seller."""
import argparse
import contextlib
import json
import os
import secrets
from collections.abc import Iterator, Sequence
from typing import Any

from . import setup
from .client import Client, token_for
from .cluster import UsherCluster
from .processes import BenchError, Process, kept_port, run_once
from .shows import CATEGORY, PRICE, publish_show
from .systems import ROOT, Context, System, Usher

WEB = ROOT / "web"
VISITORS = "bench/usher-visitors"  # in a build folder
UNLIMITED_CALLS = 1_000_000
WEBHOOKS_PER_SECOND_MAX = 2_000  # They all come from one address.


class Theatre:
    def __init__(self, shop: System, nodes: list[Usher], options: list[str]) -> None:
        self.shop, self.nodes, self.options = shop, nodes, options
        self.seats: dict[str, int] = {}  # by show, of those that no visitors have come for yet
        self.earlier_sales = 0.0
        self.visitors = shop.context.build / VISITORS
        key, address = shop.context.jwt_key, "seller@bench.test"
        self.seller, self.operator = Client(shop.ports[0], key), Client(shop.ports[0], key)
        self.operator.token = os.environ["USHER_OPERATOR_TOKEN"]
        user = self.seller.ask("POST", "/api/users/signup",
                               {"email": address, "password": secrets.token_hex(12)})["id"]
        self.seller.token = token_for(key, user, address)
        self.seller.ask("PUT", f"/api/organisations/{user}", {"name": "Stadium Concerts"})
        self.operator.ask("POST", f"/api/admin/organisations/{user}/approve", {"reason": "Known"})

    def publish(self, seats: int, **details: object) -> str:
        show = publish_show(self.seller, seats, **details)
        self.seats[show] = seats
        return show

    def receive(self, mode: str, **options: object) -> dict[str, Any]:
        """Runs bench/visitors on the new shows, and checks the books against what they hold."""
        options |= {"ports": ",".join(map(str, self.shop.ports)), "shows": ",".join(self.seats),
                    "pids": ",".join(map(str, self.shop.pids)), "category": CATEGORY}
        result: dict[str, Any] = json.loads(run_once([
            str(self.visitors), *self.options,
            *(f"-{name.replace('_', '-')}={value}" for name, value in options.items()), mode]))
        self.audit(result["buyers"])
        self.earlier_sales += result["buyers"]["Seats"] * PRICE
        self.seats.clear()
        return result

    def audit(self, buyers: dict[str, int]) -> None:
        sales = [self.seller.ask("GET", f"/api/shows/{show}/sales") for show in self.seats]
        months = self.operator.ask("GET", "/api/admin/ledger")["books"][0]["months"]
        found = {name: sum(each[name] for each in sales)
                 for name in ("sold", "held", "available", "takings")}
        found |= {"ledger": sum(each["sales"] for each in months) - self.earlier_sales,
                  "paid": buyers["PaidMinor"] / 100}
        sold = buyers["Seats"]
        expected = {"sold": sold, "held": 0, "available": sum(self.seats.values()) - sold,
                    **dict.fromkeys(("takings", "ledger", "paid"), sold * PRICE)}
        if found != expected:
            raise BenchError(f"the buyers' tickets call for {expected}, but the shop has {found}")


@contextlib.contextmanager
def stand_in(context: Context, ports: list[int], is_live: bool) -> Iterator[list[str]]:
    """Gives the options with which a node uses it. A live shop's archive is not measured."""
    description = context.scratch / "stand-in.json"
    process = Process(["node", str(WEB / "e2e/payments/serveStandIn.ts"), str(context.scratch),
                       "live" if is_live else "test",
                       *(f"http://127.0.0.1:{port}/api/payments/webhook" for port in ports)],
                      context.scratch / "stand-in.log")
    try:
        process.wait_until(description.exists)
        stripe = json.loads(description.read_text())
        os.environ.update(STRIPE_KEY=stripe["secretKey"],
                          STRIPE_WEBHOOK_SECRET=stripe["webhookSecret"],
                          USHER_DATA_KEY=secrets.token_hex(32))
        yield ["--set=payments.currency=usd", "--set=archive.every=1h",
               f"--set=archive.url=file://{context.scratch.resolve() / 'archive'}",
               f"--set=payments.stripe_base_url={stripe['url']}",
               f"--set=payments.stripe_ca_file={context.scratch / 'cert.pem'}",
               f"--set=payments.stripe_publishable_key={stripe['publishableKey']}",
               f"--set=payments.calls_per_second={UNLIMITED_CALLS}"]
    finally:
        os.environ.pop("STRIPE_KEY", None)  # it would select Stripe for the next shop
        process.stop()


@contextlib.contextmanager
def open_theatre(arguments: argparse.Namespace, *settings: str, size: int = 1, mail: bool = True,
                 sandbox: bool = False, launcher: Sequence[str] = (), smtp_port: int = 0,
                 webhook_port: int = 0) -> Iterator[Theatre]:
    """Afterwards, the ledger must agree with Stripe, and each journal must pass `usher verify`.

    Unless their ports are given, mail goes to bench/visitors and webhooks go to the nodes.
    """
    smtp_port = smtp_port or kept_port()
    with setup.context_of(arguments) as context, contextlib.ExitStack() as running:
        context.launcher = list(launcher)
        context.usher_options[:0] = [f"--set={each}" for each in (
            f"web.folder={WEB / 'dist'}", "server.public_url=https://tickets.example",
            f"mail.enabled={str(mail).lower()}", f"mail.smtp_url=smtp://127.0.0.1:{smtp_port}",
            "mail.from=tickets@bench.test",
            f"rate.requests_per_second_per_client={WEBHOOKS_PER_SECOND_MAX}", *settings)]
        shop = Usher(context) if size == 1 else UsherCluster(context, size)
        nodes: list[Usher] = getattr(shop, "nodes", [shop])
        webhook_ports = [webhook_port] if webhook_port else shop.ports
        gateway = (["--set=payments.gateway=sandbox"] if sandbox
                   else running.enter_context(stand_in(context, webhook_ports, is_live=mail)))
        for node in nodes:
            node.context.usher_options[:0] = gateway
        usher = str(nodes[0].program)
        with shop.start(context.scratch):
            yield Theatre(shop, nodes, [f"-sandbox={sandbox}",
                                        f"-smtp-port={smtp_port if mail else ''}"])
            if not sandbox:
                run_once([usher, "payments", "reconcile", "--node", f"127.0.0.1:{shop.ports[0]}"])
