"""A seller's dates with their sales, and the sales of the last days."""
import datetime
import re
import unittest

from office_shop import TODAY, OfficeShop, picked
from person import SHOW, floor
from program import eventually


class Overview(OfficeShop):
    def dates(self, query=""):
        return self.seller.does("GET", f"seller/dates?{query}")

    def ids(self, query=""):
        return [date["show"]["id"] for date in self.dates(query)]

    def sold(self, zone="UTC"):
        days = self.seller.does("GET", f"seller/daily-sales?timeZone={zone}")
        return [sum(day[name] for day in days) for name in ("tickets", "takings")]

    def test_dates_are_sorted_by_start_and_follow_a_move(self):
        late, early = (self.seller.publish(startsAt=f"2037-06-{day}T19:30") for day in (20, 10))
        draft = self.seller.does("POST", "shows", **SHOW, categories=floor())["id"]
        self.ben.publish()
        self.assertEqual([(date["show"]["id"], date["status"]) for date in self.dates()],
                         [(early, "on_sale"), (draft, "draft"), (late, "on_sale")])
        self.seller.does("PUT", f"shows/{early}", startsAt="2037-07-01T19:30")
        self.assertEqual(self.ids(), [draft, late, early])

    def test_a_festival_is_listed_until_it_ends(self):
        festival = self.seller.publish(startsAt="2037-06-12T12:00", endsAt="2037-06-14T23:00")
        self.assertEqual(self.ids("from=2037-06-14&timeZone=Asia/Kolkata"), [festival])
        self.assertEqual(self.ids("from=2037-06-15&timeZone=Asia/Kolkata"), [])

    def test_a_production_comes_in_pages_of_at_most_fifty_dates(self):
        first = datetime.date(2037, 1, 1)
        starts = [f"{first + datetime.timedelta(day)}T19:30" for day in range(60)]
        production = self.seller.does("POST", "productions", title="Run", venue="Hall",
                                      timeZone="UTC", dates=starts, categories=floor())["id"]
        self.seller.publish(startsAt="2037-02-25T12:00")
        eventually("the dates", lambda: len(self.dates("from=2037-02-20")) == 11)
        page = self.seller.call("GET", f"seller/dates?productionId={production}&limit=200")
        rest = self.seller.does("GET", re.match(r"</api/(.*?)>", page.headers["Link"])[1])
        self.assertEqual(len(page.json), 50)
        self.assertEqual([date["show"]["startsAt"] for date in page.json + rest], starts)

    def test_a_date_has_the_figures_of_its_own_page(self):
        show = self.seller.publish(capacity=10)
        used, refunded, _ = self.ann.book(show, 3)
        self.seller.scan(used)
        self.seller.refund(refunded)
        self.ben.hold(show, 2)
        own = self.seller.does("GET", f"shows/{show}/sales")
        [date] = self.dates()
        self.assertEqual(date["sales"], {name: own[name] for name in date["sales"]})
        self.assertEqual(picked(date["sales"], "sold", "held", "checkedIn", "takings"),
                         [2, 2, 1, 40])

    def test_reading_a_queue_takes_no_place_in_it(self):
        show = self.seller.publish(waitingRoom=1)
        self.seller.publish()
        for person in (self.ann, self.ben):
            person.does("POST", f"shows/{show}/queue")
        eventually("an admission",
                   lambda: [date["queue"] for date in self.dates("waitingRoom=true")]
                   == [{"waiting": 1, "shopping": 1}])
        self.seller.does("POST", f"shows/{show}/stop")
        self.assertEqual(self.dates("waitingRoom=true"), [])

    def test_daily_sales_count_all_channels_less_refunds_and_survive_a_crash(self):
        show = self.seller.publish()
        _, refunded, resold = self.ann.book(show, 3)
        self.sell(self.seller.publish(price=5), 2)
        self.ann.buy(self.seller.sell())
        self.ann.book(self.ben.publish())
        self.assertEqual(self.sold(), [6, 90])
        self.seller.refund(refunded)
        self.assertEqual(self.sold("Asia/Kathmandu"), [5, 70])
        self.ann.resell(resold, price=20)
        self.ben.buy(resold["id"])
        eventually("the reseller's refund", lambda: self.ann.refunded(resold) == 40)
        self.assertEqual(self.sold(), [5, 70])
        self.assertEqual(self.seller.does("GET", f"shows/{show}/sales")["takings"], 40)
        self.restart()
        self.assertEqual(self.sold(), [5, 70])

    def test_the_last_of_thirty_days_is_today(self):
        days = [day["date"] for day in self.seller.does("GET", "seller/daily-sales")]
        last = datetime.date.fromisoformat(days[-1])
        self.assertIn((last - TODAY).days, (0, 1))  # the run may pass midnight
        self.assertEqual(days, [str(last - datetime.timedelta(29 - day)) for day in range(30)])

    def test_a_bad_parameter_is_refused_at_its_field(self):
        cases = {"dates?from=June": "from", "dates?productionId=1": "productionId",
                 "dates?waitingRoom=no": "waitingRoom", "dates?timeZone=Mars": "timeZone",
                 "daily-sales?timeZone=Mars": "timeZone"}
        for path, field in cases.items():
            self.assert_refused(self.seller.call("GET", f"seller/{path}"), "invalid_parameter",
                                field)


if __name__ == "__main__":
    unittest.main()
