"""A ticket admits only at the time of its show, however it reaches the door."""
import unittest
from datetime import UTC, datetime, timedelta, timezone

from shared_shop import SharedShop

HOUR_MS = 3_600_000
ADMITS, REFUSED = "201", "409 outside_entry_time"


def times(starts, ends=None, doors=None):
    """So many hours from now, at a venue where it is between noon and one o'clock."""
    offset = 12 - datetime.now(UTC).hour
    now = datetime.now(timezone(timedelta(hours=offset)))
    hours = {"startsAt": starts, "endsAt": ends, "doorsAt": doors}
    return {"timeZone": f"Etc/GMT{-offset:+d}"} | {
        name: (now + timedelta(hours=ahead)).strftime("%Y-%m-%dT%H:%M")
        for name, ahead in hours.items() if ahead is not None}


class EntryTime(SharedShop):
    def tickets(self, count, *hours):
        show = self.seller.publish()
        tickets = self.ann.book(show, count)
        self.seller.does("PUT", f"shows/{show}", **times(*hours))
        return show, tickets

    def test_every_kind_of_scan_admits_only_in_time(self):
        anywhere, _ = self.seller.hire()
        for name, hours, unnamed, named in (
                ("in two months", (1440,), REFUSED, REFUSED),
                ("tomorrow", (24,), REFUSED, REFUSED),
                ("this evening", (7,), REFUSED, ADMITS),
                ("this evening, with early doors", (7, None, -1), ADMITS, ADMITS),
                ("in three hours", (3,), ADMITS, ADMITS),
                ("running since yesterday", (-24, 2), ADMITS, ADMITS),
                ("this morning", (-5,), REFUSED, ADMITS),
                ("yesterday", (-24,), REFUSED, REFUSED)):
            with self.subTest(name):
                show, tickets = self.tickets(6, *hours)
                gate, _ = self.seller.hire(showId=show)
                self.assertEqual([
                    self.seller.scan(tickets[0], late=False),
                    anywhere.scan(tickets[1], late=False),
                    anywhere.tries("POST", "check-ins", ticketId=tickets[2]["id"]),
                    self.seller.scan(tickets[3], late=False, showId=show),
                    gate.scan(tickets[4], late=False),
                    gate.tries("POST", "check-ins", ticketId=tickets[5]["id"]),
                ], [unnamed] * 3 + [named] * 3)
                entry = gate.does("GET", f"door/lists/{show}")[0]["entry"]
                start, end = (datetime.fromisoformat(entry[key]) for key in ("from", "until"))
                self.assertEqual(start <= datetime.now(UTC) < end, named == ADMITS)

    def test_a_scan_that_waited_offline_is_judged_by_its_own_time(self):
        show, [ticket] = self.tickets(1, -48)
        self.assertEqual([self.seller.scan(ticket, late=False, showId=show, ageMs=hours * HOUR_MS)
                          for hours in (24, 72, 48)], [REFUSED, REFUSED, ADMITS])

    def test_a_refusal_leaves_the_ticket_unused_and_staff_can_override_it(self):
        _, [ticket] = self.tickets(1, 1440)
        refused = self.seller.call("POST", "check-ins", code=ticket["code"]).json["errors"][0]
        self.assertEqual([refused["field"], refused["message"][:9]], ["late", "Too early"])
        self.assertEqual(self.ann.pass_of(ticket)["status"], "valid")
        self.assertEqual(self.seller.scan(ticket, late=True), ADMITS)

    def test_a_standalone_ticket_has_no_time(self):
        self.assertEqual(self.seller.scan(self.ann.buy(self.seller.sell()), late=False), ADMITS)


if __name__ == "__main__":
    unittest.main()
