"""A category can have its own sale window and rule of entry."""
import unittest
from datetime import UTC, datetime, timedelta

from office_shop import OfficeShop
from person import floor
from program import eventually
from shared_shop import together

DAY_MS = 86_400_000


def in_hours(hours):
    return (datetime.now(UTC) + timedelta(hours=hours)).strftime("%Y-%m-%dT%H:%M")


class TicketTypes(OfficeShop):
    sends_mail = True

    def show(self, starts=1, ends=4, **rule):
        return self.seller.publish(timeZone="UTC", startsAt=in_hours(starts), endsAt=in_hours(ends),
                                   saleClosesAt=in_hours(ends), categories=[floor()[0] | rule])

    def test_a_category_sells_online_only_within_its_window(self):
        for window, answer in (({"saleClosesAt": in_hours(-1)}, "400 not_on_sale"),
                               ({"saleOpensAt": in_hours(1)}, "400 not_on_sale"),
                               ({"saleOpensAt": in_hours(-1), "saleClosesAt": in_hours(1)}, "201")):
            show = self.show(**window)
            [category] = self.ann.does("GET", f"shows/{show}")["categories"]
            self.assertEqual([self.ann.tries_to_hold(show), category["onSale"]],
                             [answer, answer == "201"])
            self.assertEqual(self.sell(show)["total"], 20)

    def test_times_of_the_sale_move_with_the_show_unless_they_have_passed_or_are_named(self):
        early = floor()[0] | {"saleClosesAt": "2037-05-01T12:00"}
        show = self.seller.publish(saleOpensAt="2020-01-01T10:00", saleClosesAt="2037-06-14T18:00",
                                   categories=[early])

        def times_after(**edit):
            moved = self.seller.does("PUT", f"shows/{show}", **edit)
            return [moved["saleOpensAt"], moved["saleClosesAt"],
                    moved["categories"][0]["saleClosesAt"]]

        self.assertEqual(times_after(startsAt="2037-09-14T19:30"),
                         ["2020-01-01T10:00", "2037-09-14T18:00", "2037-08-01T12:00"])
        self.assertEqual(times_after(startsAt="2037-09-15T19:30", saleClosesAt="2037-09-01T00:00",
                                     categories=[early]),
                         ["2020-01-01T10:00", "2037-09-01T00:00", "2037-05-01T12:00"])

    def test_a_pass_admits_once_on_each_day_and_counts_as_one_visitor(self):
        show = self.show(-50, 24, entry="daily")
        [ticket] = self.ann.book(show)
        for days_ago in 2, 0, 1:
            scans = together(*[lambda: self.seller.scan(ticket, late=False,
                                                        ageMs=days_ago * DAY_MS)] * 4)
            self.assertEqual(sorted(scans), ["201"] + ["409 already_admitted"] * 3, days_ago)
        self.assertEqual(self.seller.scan(ticket, late=False, ageMs=4 * DAY_MS),
                         "409 outside_entry_time")
        self.seller.does("DELETE", f"check-ins/{ticket['id']}")
        [listed] = self.seller.does("GET", f"door/lists/{show}")
        self.assertEqual([listed["status"], listed["entry"]["daily"]], ["valid", True])
        self.assertEqual(self.seller.does("GET", f"shows/{show}/sales")["checkedIn"], 1)
        self.assertEqual(self.ann.tries("POST", f"tickets/{ticket['id']}/resale", price=5),
                         "409 ticket_used")
        self.restart()
        self.assertEqual([self.seller.scan(ticket, ageMs=DAY_MS), self.seller.scan(ticket)],
                         ["409 already_admitted", "201"])

    def test_a_timed_ticket_admits_within_its_window_unless_staff_allow_more(self):
        rule = {"entry": "window", "entryMinutesBefore": 30, "entryMinutesAfter": 30}
        for starts, word in (1, "early"), (-1, "late"):
            [ticket] = self.ann.book(self.show(starts, **rule))
            refused = self.seller.call("POST", "check-ins", code=ticket["code"])
            self.assert_refused(refused, "outside_entry_time", "late")
            self.assertIn(f"Too {word}", refused.text)
            self.assertEqual([self.seller.scan(ticket, late=True) for _ in range(2)],
                             ["201", "409 already_admitted"])
        ticket = self.ann.book(self.show(0, **rule))[0]
        self.assertEqual(self.seller.scan(ticket, late=False), "201")

    def test_staff_admit_a_latecomer_of_a_near_date_of_the_same_production(self):
        made = self.seller.does("POST", "productions", title="Tour", venue="Cave", timeZone="UTC",
                                dates=[in_hours(hours) for hours in (1, 2, 27)], categories=floor())
        path = f"productions/{made['id']}"
        self.seller.does("POST", f"{path}/publish")
        first, second, tomorrow = self.dates_on_sale(path)
        gate, _ = self.seller.hire(showId=second)
        near, far, other = (self.ann.book(show)[0] for show in (first, tomorrow, self.show()))
        self.assert_refused(gate.call("POST", "check-ins", code=near["code"]), "wrong_door", "late")
        self.assertEqual(gate.tries("POST", "check-ins", ticketId=near["id"], late=True),
                         "403 wrong_door")
        self.assertEqual([gate.scan(each, late=True) for each in (near, far, other)],
                         ["201", "403 wrong_door", "403 wrong_door"])

    def dates_on_sale(self, path):
        def read():
            dates = self.seller.does("GET", path)["dates"]
            return all(each["status"] == "on_sale" for each in dates) and dates
        return [each["id"] for each in eventually("the dates", read)]

    def test_a_scan_lists_the_other_tickets_of_its_holder_but_not_those_given_away(self):
        show = self.show()
        first, second, given = self.ann.book(show, 3)
        [later] = self.ann.book(show)
        self.ann.transfer(given, self.ben)
        others = self.seller.does("POST", "check-ins", code=first["code"], details=True)["others"]
        self.assertCountEqual([each["id"] for each in others], [second["id"], later["id"]])
        for each in others:
            self.assertEqual(self.seller.tries("POST", "check-ins", ticketId=each["id"],
                                               codeId=each["codeId"]), "201")


if __name__ == "__main__":
    unittest.main()
