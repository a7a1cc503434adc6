"""What must hold when all is over: between what clients were told, what each node has kept, and
what the gateway has charged."""
import json
import subprocess
from collections import Counter, defaultdict
from pathlib import Path

from clients import KEYED, Memory, Sighting

SHOWN_MAX = 5  # of each kind of complaint
NEVER = 1 << 62  # nanoseconds


class Complaints(list):
    def expect(self, wrong: list[str], what: str) -> None:
        if wrong:
            more = f"; and {len(wrong) - SHOWN_MAX} more" if len(wrong) > SHOWN_MAX else ""
            self.append(f"{len(wrong)} {what}: {'; '.join(wrong[:SHOWN_MAX])}{more}")


def exported(program: Path, data: Path) -> dict[tuple, dict]:
    """Every event by subject, id and version. The order of the feed is each node's own."""
    events = {}
    with subprocess.Popen([str(program), "export", str(data)], stdout=subprocess.PIPE,
                          text=True) as child:
        for line in child.stdout:
            event = json.loads(line)
            said = event["data"]
            key = (event["subject"].split(":")[0], said["id"], said.get("version"))
            if key in events:
                raise ValueError(f"{data.parent.name} has {key} twice")
            events[key] = {"subject": event["subject"], **said}
    if child.returncode != 0:
        raise ValueError(f"usher export of {data.parent.name} ended with {child.returncode}")
    return events


def differences(one: dict, other: dict) -> list[str]:
    return [f"{key}: {one.get(key)} / {other.get(key)}"
            for key in one.keys() | other.keys() if one.get(key) != other.get(key)]


def unlike(events: dict, seen: Sighting) -> bool:
    event = events.get(("ticket", seen.ticket, seen.version))
    return (event is None or event["price"] != seen.price
            or event.get("orderId", "") != (seen.order or ""))


def back_in_time(sightings: list[Sighting]) -> list[str]:
    """Answers that show less than what somebody was told before they were asked for."""
    by_ticket = defaultdict(list)
    for seen in sightings:
        by_ticket[seen.ticket].append(seen)
    wrong = []
    for seen_of_one in by_ticket.values():
        told = sorted(seen_of_one, key=lambda seen: seen.answered)
        newest, at = -1, 0
        for seen in sorted(seen_of_one, key=lambda seen: seen.asked):
            while told[at].answered < seen.asked:
                newest = max(newest, told[at].version)
                at += 1
            if seen.version < newest:
                wrong.append(f"{seen}, behind version {newest}")
    return wrong


def settled(history: list[dict], events: dict) -> list[dict]:
    """The same history, less what is known by now: of the calls whose answer was lost, the events say
    which never happened, and mostly which version another made. Else a search would try them all."""
    by_ticket = defaultdict(list)
    for call in history:
        by_ticket[call["ticket"]].append(call)
    out = []
    for ticket, calls in by_ticket.items():
        states = []
        while event := events.get(("ticket", ticket, len(states))):
            states.append((event["price"], event.get("orderId", "")))
        acknowledged = {(call["op"], value) for call in calls for value in call["result"].values()}
        made = defaultdict(list)  # what nobody was told, by the call that may have made it
        released = set()
        for version, (before, now) in enumerate(zip(states, states[1:]), 1):
            if not before[1] and not now[1] and ("edit", version) not in acknowledged:
                made["edit", now[0]].append({"version": version})
            elif now[1] and not before[1] and ("reserve", now[1]) not in acknowledged:
                made["reserve", None].append({"order": now[1]})
            elif before[1] and not now[1]:
                released.add(before[1])
        lost = defaultdict(list)
        for call in sorted(calls, key=lambda call: call["start"]):
            if call["op"] == "cancel":  # the first one explains all that the others would
                if call["args"]["order"] in released:
                    released.remove(call["args"]["order"])
                    out.append(call)
            elif call["outcome"] != "unknown":
                out.append(call)
            else:
                lost[call["op"], call["args"].get("price")].append(call)
        for what, unknown in lost.items():
            if len(unknown) == len(made[what]) == 1:
                out.append({**unknown[0], "outcome": "ok", "result": made[what][0], "end": NEVER})
            elif made[what]:
                out += unknown
    return out


def done_twice(events: dict) -> list[str]:
    """Keys that have made more than one ticket, or order."""
    made = Counter(event.get("title" if kind == "ticket" else "userId", "")
                   for (kind, _, version), event in events.items() if version == 0)
    return [key for key, count in made.items() if key.startswith(KEYED) and count > 1]


def not_polled_once(polled: Counter, events: dict) -> list[str]:
    there = Counter((name, version) for kind, name, version in events if kind == "ticket")

    def may_be_late(name: str, version: int) -> bool:
        """What an order tells its ticket may come by a reminder, behind the last poll."""
        was_held = "orderId" in events.get(("ticket", name, version - 1), {})
        return was_held and (name, version + 1) not in there and polled[name, version] == 0

    return [f"{event} {polled[event]} times" for event in there | polled
            if polled[event] != there[event] and not may_be_late(*event)]


def judge(memory: Memory, events: dict, charges: dict[str, str], refunded: set[str]) -> Complaints:
    wrong = Complaints()
    wrong.expect(memory.surprises, "answers are not as the contract says")
    wrong.expect([str(seen) for seen in memory.sightings if unlike(events, seen)],
                 "answers show what never was, or is lost")
    wrong.expect(back_in_time(memory.sightings), "reads are stale")
    wrong.expect(done_twice(events), "requests with a key were done twice")
    wrong.expect(not_polled_once(memory.polled, events), "events were not polled once")
    if memory.streamed is not None:
        wrong.expect(not_polled_once(memory.streamed, events), "events were not streamed once")

    holder, payments, ended = {}, defaultdict(list), set()
    twice = []
    for (kind, name, version), event in sorted(events.items(), key=lambda e: (e[0][1], e[0][2] or 0)):
        if kind == "ticket":
            now = event.get("orderId", "")
            if now and holder.get(name) and now != holder[name]:
                twice.append(f"{name} went from {holder[name]} to {now} in version {version}")
            holder[name] = now
        elif kind == "payment":
            payments[event["orderId"]].append(event["stripeId"])
        elif event["subject"] == "order:cancelled":
            ended.add(name)
    tickets = {name: event["ticket"]["id"] for (kind, name, version), event in events.items()
               if kind == "order" and version == 0}
    wrong.expect(twice, "tickets were given to two")
    wrong.expect([f"{order} by {paid}" for order, paid in payments.items() if len(paid) > 1],
                 "orders were paid twice")
    wrong.expect([order for order in payments if holder[tickets[order]] != order],
                 "orders were paid and do not have their ticket")
    wrong.expect([f"{order} of {who}" for order, who in memory.orders.items()
                  if tickets.get(order) != who[1]], "acknowledged orders are lost")
    wrong.expect(sorted(memory.paid - payments.keys()), "acknowledged payments are lost")
    wrong.expect(sorted(memory.cancelled - ended), "acknowledged cancellations are lost")
    kept = {charge for charge in charges.values() if charge not in refunded}
    known = {charge for paid in payments.values() for charge in paid}
    wrong.expect(sorted(kept ^ known), "charges are not the same in the shop and at the gateway")
    return wrong
