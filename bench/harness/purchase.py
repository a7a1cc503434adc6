"""A guest's purchase of four seats, cut into steps that run one at a time."""
import argparse
import contextlib
from collections.abc import Callable, Iterator, Sequence
from http.client import HTTPConnection
from typing import Any

from .cluster import SLOT_DIGITS, figure
from .guest import PARTY, Guest, connect
from .held import HeldMail, HeldWebhooks, serving
from .processes import wait_for
from .shows import draft_show, open_sale
from .theatre import Theatre, open_theatre

INVOICE, SOLD_OUT = "Invoice", "Sold out"
SHOPPERS = 5_000
# Without these, a slow node or a step that is held back would cause retries and refusals.
PATIENCE = ("actors.passivate_idle=1h", "limits.idle_time_max=1h", "mail.timeout=10m",
            "payments.settle_retry_min=1m", "payments.webhook_tolerance=1h",
            "waiting_room.grace=10m")

Step = tuple[str, Callable[[Guest], None], list[Guest]]


def far_shard(placement: list[dict[str, Any]]) -> int:
    """Shard 0's leader does the work of the whole shop. It has no replica of this shard, or at
    least does not lead it. A show in a random shard would make some runs cheaper by chance."""
    first = placement[0]["leader"]
    far = ([each for each in placement if first not in each["voters"]] or
           [each for each in placement if first != each["leader"]])
    return int(far[0]["shard"])


class Purchases:
    def __init__(self, theatre: Theatre, mail: HeldMail, webhooks: HeldWebhooks,
                 lines: list[HTTPConnection], invoice_every_s: int) -> None:
        self.theatre, self.mail, self.webhooks = theatre, mail, webhooks
        self.lines, self.invoice_every_s = lines, invoice_every_s
        self.show = self.full_show = self.taxed_show = ""
        self.shard: int | None = None  # of all shows, so that one node sends all their mail

    def publish(self, seats: int, **details: object) -> str:
        seller = self.theatre.seller
        show = draft_show(seller, **details)
        if len(self.lines) > 1:
            placement = self.theatre.operator.ask("GET", "/api/admin/cluster")["placement"]
            if self.shard is None:
                self.shard = far_shard(placement)
            while int(show[SLOT_DIGITS], 16) * len(placement) >> 16 != self.shard:
                show = draft_show(seller, **details)
        open_sale(seller, show, seats)
        return show

    def prepare(self, seats: int) -> None:
        """Publishes the shows. The last of its purchases leaves a mail held back."""
        self.theatre.seller.ask("PUT", "/api/seller/invoice-details", {
            "name": "Stadium Concerts", "address": "Bonn", "timeZone": "UTC"})
        self.full_show = self.publish(PARTY)
        self.show = self.publish(seats, waitingRoom=SHOPPERS)
        self.taxed_show = self.publish(seats, taxRate=7)
        last, first = Guest(self.lines[0], self.full_show), Guest(self.lines[0], self.show)
        last.get_token()
        first.queue_and_choose()
        for guest in last, first:
            guest.place_order()
            guest.pay()
            self.mail.take_next()

    def guests(self, show: str, count: int) -> list[Guest]:
        """They go to the nodes in turn."""
        return [Guest(self.lines[number % len(self.lines)], show) for number in range(count)]

    def steps(self, count: int) -> list[Step]:
        """All steps but the invoice. The caller takes each guest through each of them."""
        buyers, latecomers = self.guests(self.show, count), self.guests(self.full_show, count)
        for guest in latecomers:
            guest.get_token()
        return [("Page", Guest.open_page, buyers),
                ("Queue and map", Guest.queue_and_choose, buyers),
                ("Order", Guest.place_order, buyers),
                ("Payment", Guest.pay, buyers),
                ("Webhook", lambda guest: self.webhooks.deliver(guest.order, guest.line), buyers),
                ("Tickets", Guest.fetch_tickets, buyers),
                ("Mail", lambda _: self.mail.take_next(), buyers),
                (SOLD_OUT, Guest.find_sold_out, latecomers)]

    def warm_up(self, count: int) -> None:
        for _, action, guests in self.steps(count):
            for guest in guests:
                action(guest)

    def orders_with_tax(self, count: int) -> list[Guest]:
        """Only these get an invoice when they are paid."""
        buyers = self.guests(self.taxed_show, count)
        for guest in buyers:
            guest.get_token()
            guest.place_order()
        return buyers


def await_leaders(theatre: Theatre) -> None:
    def are_spread() -> bool:
        return all(figure(port, "usher_shards_led") and
                   not figure(port, "usher_shards_led_for_others") and
                   not figure(port, "usher_shards_without_leader") for port in theatre.shop.ports)
    wait_for("the leaders to spread", are_spread, 0.5)


@contextlib.contextmanager
def open_purchases(arguments: argparse.Namespace, seats: int, size: int = 1,
                   launcher: Sequence[str] = (), invoice_every_s: int = 5) -> Iterator[Purchases]:
    settings = [*PATIENCE, "mail.workers=1", f"payments.invoice_every={invoice_every_s}s"]
    if launcher:  # A cluster would wait twice as long before it counts holds at their homes.
        settings.append("actors.ask_deadline=1m")
    if size > 1:
        settings += ["cluster.replicas=3", "cluster.spread_leads_at=0", "cluster.election=2s",
                     "cluster.leader_wait=20s", "cluster.compare_every=0s"]
    mail, webhooks = HeldMail(), HeldWebhooks()
    with (serving(mail) as smtp_port, serving(webhooks) as webhook_port,
          open_theatre(arguments, *settings, size=size, launcher=launcher, smtp_port=smtp_port,
                       webhook_port=webhook_port) as theatre, contextlib.ExitStack() as running):
        if size > 1:
            await_leaders(theatre)
        lines = [running.enter_context(contextlib.closing(connect(port)))
                 for port in theatre.shop.ports]
        purchases = Purchases(theatre, mail, webhooks, lines, invoice_every_s)
        purchases.prepare(seats)
        yield purchases
