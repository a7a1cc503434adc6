"""A show's times and place, and that they stand wherever its title does."""
import unittest

from mail_server import text_in
from person import SHOW, floor, outcome
from program import eventually
from shared_shop import SharedShop

TIMES = {"doorsAt": "2037-06-14T18:30", "endsAt": "2037-06-15T00:15"}
ADDRESS = "1 Park Street, Kolkata"
FACTS = SHOW | TIMES | {
    "address": ADDRESS, "when": "Sun 14 Jun 2037, 19:30 (Asia/Kolkata)",
    "startsAtUtc": "2037-06-14T14:00:00.000Z", "doorsAtUtc": "2037-06-14T13:00:00.000Z",
    "endsAtUtc": "2037-06-14T18:45:00.000Z"}


def times_of(show):
    return [show[name] for name in ("doorsAt", "startsAt", "endsAt", "hasDefaultEnd")]


class Times(SharedShop):
    def edit(self, show, **fields):
        return self.seller.does("PUT", f"shows/{show}", **fields)

    def calendar(self, show):
        text = self.visitor.call("GET", f"shows/{show}/calendar.ics").text
        return dict(line.split(":", 1) for line in text.replace("\r\n ", "").splitlines())

    def test_a_show_lasts_three_hours_unless_it_has_an_end(self):
        show = self.seller.publish()
        read = self.visitor.does("GET", f"shows/{show}")
        self.assertEqual(times_of(read), [None, "2037-06-14T19:30", "2037-06-14T22:30", True])
        self.assertEqual(read["address"], "")
        self.assertEqual([self.calendar(show)[name] for name in ("DTSTART", "DTEND", "LOCATION")],
                         ["20370614T140000Z", "20370614T170000Z", "Town Hall"])

    def test_a_default_end_that_is_sent_back_stays_the_default(self):
        show = self.seller.publish()
        read = self.seller.does("GET", f"shows/{show}")
        self.assertEqual(times_of(self.edit(show, **read | {"startsAt": "2037-06-20T12:00"})),
                         [None, "2037-06-20T12:00", "2037-06-20T15:00", True])

    def test_the_calendar_entry_has_the_end_the_doors_and_the_address(self):
        show = self.seller.publish(address=ADDRESS, **TIMES)
        before = self.calendar(show)
        self.assertEqual((before["DTEND"], before["LOCATION"]),
                         ("20370614T184500Z", r"Town Hall\, 1 Park Street\, Kolkata"))
        self.assertIn(r"Doors: Sun 14 Jun 2037\, 18:30", before["DESCRIPTION"])
        self.edit(show, startsAt="2037-06-15T19:30")
        after = self.calendar(show)
        self.assertEqual((after["UID"], after["DTEND"]), (before["UID"], "20370615T184500Z"))
        self.assertGreater(int(after["SEQUENCE"]), int(before["SEQUENCE"]))

    def test_the_doors_and_the_end_move_with_the_start_and_null_removes_them(self):
        show = self.seller.publish(address=ADDRESS, **TIMES)
        self.assertEqual(times_of(self.edit(show, startsAt="2037-06-16T20:00")),
                         ["2037-06-16T19:00", "2037-06-16T20:00", "2037-06-17T00:45", False])
        self.restart()
        self.assertEqual(self.visitor.does("GET", f"shows/{show}")["address"], ADDRESS)
        cleared = self.edit(show, doorsAt=None, endsAt=None, address="")
        self.assertEqual(times_of(cleared), [None, "2037-06-16T20:00", "2037-06-16T23:00", True])
        self.assertEqual(cleared["address"], "")

    def test_times_out_of_order_and_bad_values_are_refused(self):
        def create(**fields):
            return self.seller.call("POST", "shows", **SHOW | {"categories": floor()} | fields)
        for fields in ({"endsAt": "2037-06-14T19:30"}, {"doorsAt": "2037-06-14T19:31"}):
            self.assertEqual(outcome(create(**fields)), "400 invalid_show")
        self.assertEqual(outcome(create(doorsAt="2037-06-14T19:30", endsAt="2037-06-14T19:31")),
                         "201")
        for field, value in [("endsAt", "late"), ("endsAt", 3), ("doorsAt", "2037-02-30T10:00"),
                             ("address", "a" * 201), ("address", "two\nlines"), ("address", {})]:
            with self.subTest(field=field, value=value):
                answer = create(**{field: value})
                self.assertEqual((answer.status, answer.json["errors"][0]["field"]), (400, field))

    def test_a_show_is_found_by_its_address(self):
        show = self.seller.publish(address="7 Quayside")
        self.assertEqual([each["id"] for each in self.visitor.does("GET", "shows?q=quayside")],
                         [show])


class BesideTheTitle(SharedShop):
    sends_mail = True

    def setUp(self):
        super().setUp()
        self.show = self.seller.publish(capacity=3, address=ADDRESS, **TIMES)
        self.facts = FACTS | {"id": self.show}

    def test_orders_sales_passes_and_the_door_name_the_show(self):
        order = self.ann.hold(self.show, 2)
        ticket, offered = self.ann.pay(order)
        self.ann.resell(offered)
        answers = {
            "new order": order,
            "order": self.ann.does("GET", f"orders/{order['id']}"),
            "orders": self.ann.does("GET", "orders")[0],
            "export": self.ann.does("GET", "users/me/export")["orders"][0],
            "payment": self.ann.does("GET", f"orders/{order['id']}/payment"),
            "sales": self.seller.does("GET", "seller/sales")[0],
            "pass": ticket,
            "wallet": self.ann.does("GET", "wallet/bought")[0],
            "order of a resale": self.ben.reserve(offered["id"]),
            "look-up": self.seller.does("POST", "door/look-up", email=self.ann.email)[0],
            "check-in": self.seller.does("POST", "check-ins", code=ticket["code"], late=True),
            "second check-in": self.seller.call("POST", "check-ins", code=ticket["code"]).json}
        for name, answer in answers.items():
            with self.subTest(name):
                self.assertEqual(answer.get("show"), self.facts)

    def test_two_nights_differ_and_follow_a_move(self):
        other = self.seller.publish(startsAt="2037-06-15T19:30")
        tickets = [self.ann.book(show)[0] for show in (self.show, other)]
        self.ann.buy(self.seller.sell())

        def nights():
            return [each.get("show", {}).get("startsAt") for each in self.ann.does("GET", "orders")]
        self.assertEqual(nights(), ["2037-06-14T19:30", "2037-06-15T19:30", None])
        self.seller.does("PUT", f"shows/{other}", startsAt="2037-06-21T19:30")
        eventually("the new date", lambda: nights()[1] == "2037-06-21T19:30")
        self.assertEqual([self.seller.scan(each, showId=self.show) for each in tickets],
                         ["201", "403 wrong_door"])
        answers = [person.call("POST", "check-ins", code=tickets[1]["code"], showId=self.show)
                   for person in (self.seller, self.ben)]
        self.assertEqual([answer.json["errors"][0]["message"] for answer in answers], [
            "The ticket is for another show: Gala, Sun 21 Jun 2037, 19:30 (Asia/Kolkata), "
            "Town Hall", "The ticket is for another seller or show"])

    def test_every_mail_about_a_show_names_its_date_and_venue(self):
        waiter, friend = self.person(), self.person()
        given, resold, refunded = self.ann.book(self.show, 3)
        confirmation = self.only_mail(self.ann, "Your tickets")
        self.ann.transfer(given, friend)
        self.ann.resell(resold)
        self.ben.buy(resold["id"])
        waiter.wait_for(self.show)
        self.seller.refund(refunded)
        self.seller.refund(given)
        offer = self.only_mail(waiter, "Offer from the waiting list")
        self.seller.does("POST", f"shows/{self.show}/cancel")
        for person, subject in [
                (self.ann, "Your tickets"), (self.ann, "Ticket transferred"), (self.ann, "Sold"),
                (self.ann, "Refund"), (friend, "You received a ticket"),
                (friend, "Ticket no longer valid"), (waiter, "Offer from the waiting list"),
                (self.ben, "Cancelled")]:
            with self.subTest(subject):
                mail = eventually(subject, lambda: self.received(person, subject))[0]
                self.assertEqual(mail.subject,
                                 f"{subject}: Gala, Sun 14 Jun 2037, 19:30, Town Hall")
                for line in (f"When: {FACTS['when']}", "Doors: Sun 14 Jun 2037, 18:30",
                             "Ends: Mon 15 Jun 2037, 00:15", f"Where: Town Hall, {ADDRESS}"):
                    self.assertIn(line, mail.text)
        self.assertRegex(offer.text, r"for you until .*\(Asia/Kolkata\)")
        for fact in ("14 Jun 2037, 18:30", "15 Jun 2037, 00:15", ADDRESS):
            self.assertEqual(text_in(confirmation.pdf).count(fact), 3, fact)


if __name__ == "__main__":
    unittest.main()
