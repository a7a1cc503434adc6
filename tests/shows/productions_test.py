"""A production puts many dates on sale, and changes one of them or all."""
import threading
import unittest

from person import floor
from program import eventually
from shared_shop import SharedShop

NIGHTS = [f"2037-10-{day}T19:30" for day in range(20, 32)]  # the clocks go back on the 25th
SEASON = {"title": "Hamlet", "venue": "Main Stage", "timeZone": "Europe/Berlin",
          "dates": NIGHTS[:3], "categories": floor()}
STALLS = [{"name": "Stalls", "price": 30}]


def seats(count, category="Stalls"):
    return ("row,seat,category\n"
            + "".join(f"{seat // 50},{seat % 50},{category}\n" for seat in range(count))).encode()


class Season(SharedShop):
    sends_mail = True

    def create(self, **fields):
        production = self.seller.does("POST", "productions", **SEASON | fields)
        self.path = f"productions/{production['id']}"
        self.dates = [date["id"] for date in production["dates"]]
        return production

    def upload(self, path, file):
        return self.node.call("PUT", f"/api/{path}/seats", file,
                              self.seller.headers | {"Content-Type": "text/csv"})

    def shows(self, *fields):
        found = [self.seller.does("GET", f"shows/{date}") for date in self.dates]
        return [show[fields[0]] if len(fields) == 1 else tuple(show[each] for each in fields)
                for show in found]

    def order(self, date, category, quantity=1):
        return self.ann.does("POST", "orders", showId=date,
                             items=[{"category": category, "quantity": quantity}])


class Productions(Season):
    def test_twelve_nights_are_on_sale_after_one_form_and_one_import(self):
        self.create(dates=NIGHTS, categories=STALLS, doorsMinutesBefore=30, durationMinutes=150,
                    saleClosesMinutesBefore=60)
        self.assertEqual(self.upload(self.path, seats(9000)).status, 200)  # in two pieces
        self.assertEqual(self.visitor.tries("GET", self.path), "404 not_found")
        self.seller.does("POST", f"{self.path}/publish")
        self.assertEqual(
            self.shows("status", "available", "doorsAt", "endsAt", "saleClosesAt"),
            [("on_sale", 9000, *(night[:11] + time for time in ("19:00", "22:00", "18:30")))
             for night in NIGHTS])
        listed = self.visitor.does("GET", self.path)["dates"]
        self.assertEqual([date["startsAt"] for date in listed], NIGHTS)
        self.assertGreater(len({date[8:12] for date in self.dates}), 6, "they share their slots")
        self.ann.pay(self.order(self.dates[0], "Stalls", 2))
        self.assertEqual(self.shows("available"), [8998] + [9000] * 11)

    def test_a_change_for_all_tells_the_holders_and_keeps_what_one_date_has_changed(self):
        self.create(saleClosesMinutesBefore=60)
        self.seller.does("POST", f"{self.path}/publish")
        self.ann.book(self.dates[1])
        self.seller.does("PUT", f"shows/{self.dates[0]}", venue="Park", startsAt="2037-11-02T18:00")
        self.seller.does("PUT", self.path, venue="Studio", categories=floor(60, 25),
                         saleClosesMinutesBefore=30)
        self.assertEqual(self.shows("venue", "capacity", "saleClosesAt"),
                         [("Park", 60, "2037-11-02T17:30"), ("Studio", 60, "2037-10-21T19:00"),
                          ("Studio", 60, "2037-10-22T19:00")])
        self.assertIn("Where: Studio", self.only_mail(self.ann, "Changed").text)
        self.assertEqual([date["id"] for date in self.visitor.does("GET", self.path)["dates"]],
                         self.dates[1:] + self.dates[:1])

    def test_one_night_or_all_can_be_stopped_and_cancelled(self):
        self.create()
        self.seller.does("POST", f"{self.path}/publish")
        tickets = [self.ann.book(date)[0] for date in self.dates]
        self.seller.does("POST", f"shows/{self.dates[0]}/cancel")
        self.seller.does("POST", f"{self.path}/stop")
        self.assertEqual(self.shows("status"), ["cancelled", "stopped", "stopped"])
        self.seller.does("POST", f"{self.path}/publish")
        self.assertEqual(self.shows("status"), ["cancelled", "on_sale", "on_sale"])
        self.seller.does("POST", f"{self.path}/cancel")
        eventually("the refunds", lambda: list(map(self.ann.refunded, tickets)) == [20] * 3)
        self.assertEqual(self.seller.tries("POST", f"{self.path}/dates", dates=NIGHTS[5:]),
                         "400 invalid_show")

    def test_an_added_date_is_a_draft_with_the_plan_and_its_held_seats(self):
        self.create(categories=STALLS)
        self.upload(self.path, seats(4))
        house = self.seller.does("GET", f"{self.path}/plan")["firstTicketId"]
        self.seller.does("POST", f"{self.path}/holds", ticketIds=[house])
        self.seller.does("POST", f"{self.path}/publish")
        added = self.seller.does("POST", f"{self.path}/dates", dates=[NIGHTS[3]])["dates"][-1]
        self.assertEqual((added["status"], len(self.visitor.does("GET", self.path)["dates"])),
                         ("draft", 3))
        self.dates.append(added["id"])
        self.seller.does("POST", f"{self.path}/publish")
        self.assertEqual(self.shows("status", "available"), [("on_sale", 3)] * 4)
        self.seller.does("POST", f"{self.path}/holds/release", ticketIds=[house])
        self.assertEqual(self.shows("available"), [4] * 4)

    def test_a_second_import_replaces_the_plan_except_on_a_date_with_its_own(self):
        self.create(categories=STALLS)
        self.upload(self.path, seats(4))
        self.upload(f"shows/{self.dates[0]}", seats(2))
        self.upload(self.path, b"row,seat,category,price\nA,1,Box,50\n")
        self.seller.does("PUT", self.path, categories=[{"name": "Box", "price": 55}])
        self.assertEqual([(count, [each["name"] for each in categories])
                          for count, categories in self.shows("seats", "categories")],
                         [(2, ["Stalls", "Box"]), (1, ["Box"]), (1, ["Box"])])
        house = self.seller.does("GET", f"{self.path}/plan")["firstTicketId"]
        self.seller.does("POST", f"{self.path}/holds", ticketIds=[house])
        self.assertEqual(["another seating plan" in date.get("problem", "")
                          for date in self.seller.does("GET", self.path)["dates"]],
                         [True, False, False])

    def test_the_lowest_price_is_that_of_a_category_with_places(self):
        self.create(categories=STALLS + [{"name": "Gallery", "price": 5}], dates=NIGHTS[:1])
        self.upload(self.path, seats(4))
        self.assertEqual(self.seller.does("GET", self.path)["dates"][0]["lowestPrice"], 30)

    def test_a_bad_date_gets_an_error_at_its_field(self):
        for date, words in [("2037-02-30T19:30", "Date 2"), ("2037-03-29T02:30", "Date 2"),
                            (NIGHTS[0], "twice"), ("2020-01-01T19:30", "past"), (7, "Date 2"),
                            ("2300-01-01T19:30", "Date 2")]:
            answer = self.seller.call("POST", "productions",
                                      **SEASON | {"dates": [NIGHTS[0], date]})
            [error] = answer.json["errors"]
            self.assertEqual((answer.status, error["field"]), (400, "dates[1]"))
            self.assertIn(words, error["message"])
        self.assertEqual(self.seller.does("GET", "shows/mine"), [])
        self.create()
        answer = self.seller.call("POST", f"{self.path}/dates", dates=[NIGHTS[5], NIGHTS[1]])
        self.assertEqual(answer.json["errors"][0]["field"], "dates[1]")

    def test_creating_dates_resumes_after_a_crash_without_duplicates(self):
        dates = [f"{year}-06-{day:02}T19:30" for year in range(2037, 2047) for day in range(1, 31)]
        form = SEASON | {"dates": dates}

        def interrupted():
            with self.assertRaises(OSError):
                self.seller.call("POST", "productions", key="season", **form)
            was_interrupted.set()

        was_interrupted = threading.Event()
        request = threading.Thread(target=interrupted)
        request.start()
        while not self.seller.does("GET", "shows/mine?limit=1"):
            pass
        self.restart()
        request.join()
        self.assertTrue(was_interrupted.is_set(), "the request ended before the crash")
        [production] = self.seller.does("GET", "productions/mine")
        path = f"productions/{production['id']}"
        eventually("all dates", lambda: not any(
            date["pending"] for date in self.seller.does("GET", path)["dates"]))
        self.assertEqual(self.seller.does("POST", "productions", key="season", **form)["id"],
                         production["id"])
        first = self.seller.call("GET", "shows/mine?limit=200")
        rest = self.node.get(first.next_path, self.seller.headers)
        self.assertEqual(sorted(show["startsAt"] for show in first.json + rest.json), dates)


class CopiesAndNames(Season):
    def test_a_copy_has_the_plan_the_present_prices_and_the_holds_but_no_sales(self):
        show = self.seller.does("POST", "shows", title="Gala", venue="Hall", timeZone="UTC",
                                startsAt=NIGHTS[0], saleClosesAt="2037-10-20T18:00")["id"]
        self.upload(f"shows/{show}", b"row,seat,category,price\nA,1,Box,5\nA,2,Box,5\nA,3,Box,5\n")
        house = self.seller.does("GET", f"shows/{show}/plan")["firstTicketId"]
        self.seller.does("POST", f"shows/{show}/holds", ticketIds=[house])
        self.seller.does("POST", f"shows/{show}/publish")
        self.seller.does("PUT", f"shows/{show}",
                         categories=[{"name": "Loge", "formerName": "Box", "price": 9}])
        self.order(show, "Loge")
        answer = self.seller.call("POST", f"shows/{show}/copy")
        self.assertEqual(answer.json["errors"][0]["field"], "startsAt")
        copy = self.seller.does("POST", f"shows/{show}/copy", startsAt=NIGHTS[1])
        self.assertEqual((copy["status"], copy["saleClosesAt"]), ("draft", "2037-10-21T18:00"))
        self.seller.does("POST", f"shows/{copy['id']}/publish")
        self.assertEqual([(seat["category"], seat["price"], seat["available"])
                          for seat in self.visitor.does("GET", f"shows/{copy['id']}/seats")],
                         [("Loge", 9, False), ("Loge", 9, True), ("Loge", 9, True)])

    def test_published_categories_can_swap_their_names_and_keep_their_seats(self):
        self.create(categories=STALLS + [{"name": "Box", "price": 50}])
        self.upload(self.path, b"row,seat,category\nA,1,Stalls\nA,2,Stalls\nB,1,Box\n")
        self.seller.does("POST", f"{self.path}/publish")
        date = self.dates[0]
        [ticket] = self.ann.pay(self.order(date, "Stalls"))
        tag = self.visitor.does("GET", f"shows/{date}")["planTag"]
        self.assertEqual(self.visitor.does("GET", f"shows/{date}/plan")["categories"],
                         ["Stalls", "Box"])
        self.seller.does("PUT", self.path, categories=[
            {"name": "Box", "formerName": "Stalls", "price": 30},
            {"name": "Stalls", "formerName": "Box", "price": 50}])
        for _ in range(2):
            show = self.visitor.does("GET", f"shows/{date}")
            self.assertEqual([(each["name"], each["available"]) for each in show["categories"]],
                             [("Box", 1), ("Stalls", 1)])
            self.assertNotEqual(show["planTag"], tag)
            self.assertEqual(self.visitor.does("GET", f"shows/{date}/plan")["categories"],
                             ["Box", "Stalls"])
            self.assertEqual(self.ann.pass_of(ticket)["category"], "Box")
            self.restart()
        self.assertEqual(self.order(date, "Stalls")["total"], 50)

    def test_a_published_category_cannot_vanish_into_another(self):
        show = self.seller.publish(
            categories=floor() + [{"name": "Top", "price": 5, "capacity": 5}])
        for categories in (floor(), [floor()[0] | {"formerName": "Top"}]):
            self.assertEqual(self.seller.tries("PUT", f"shows/{show}", categories=categories),
                             "400 invalid_show")


class Quota(Season):
    settings = {"shows.per_account_max": "4"}

    def test_dates_count_as_shows(self):
        self.create()
        self.assertEqual([self.seller.tries("POST", "productions", **SEASON),
                          self.seller.tries("POST", f"{self.path}/dates", dates=NIGHTS[3:5]),
                          self.seller.tries("POST", f"{self.path}/dates", dates=NIGHTS[3:4])],
                         ["409 too_many_shows", "409 too_many_shows", "200"])


if __name__ == "__main__":
    unittest.main()
