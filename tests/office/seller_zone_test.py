"""Every day, month and time without a zone is the seller's, and a venue's export is its books."""
import csv
import time
import unittest
from datetime import UTC, datetime

from office_shop import OfficeShop, picked
from person import floor
from program import clock_ahead, eventually
from shared_shop import SharedShop

ZONE = "America/Los_Angeles"


class NewYearsEve(OfficeShop):
    @classmethod
    def start(cls, settings=None):
        evening = datetime(2036, 1, 1, 2, 30, tzinfo=UTC)  # 18:30 in Los Angeles
        cls.program.environment = clock_ahead(int(evening.timestamp() - time.time()))
        super().start(settings)

    def setUp(self):
        SharedShop.setUp(self)
        self.seller.does("PUT", "seller/invoice-details", name="Town Theatre", address="Here")

    def zone(self):
        return self.seller.does("GET", "seller/invoice-details").get("effectiveTimeZone")


class Reports(NewYearsEve):
    def check_reports(self, day, zone):
        period, seller = f"from={day}&to={day}", self.seller

        def months(person, path):
            return [each["month"] for each in person.does("GET", path)["test"]]

        [ledger] = self.operator.does("GET", "admin/ledger")["books"]
        found = {
            "statements": months(seller, "seller/statements"),
            "the operator's copy": months(self.operator, f"admin/accounts/{seller.id}/statements"),
            "books": months(seller, "seller/books"),
            "ledger": [each["month"] for each in ledger["months"]],
        }
        self.assertEqual(found, dict.fromkeys(found, [day[:7]]))
        self.assertNotIn("sales_tax", [each["account"] for each in ledger["accounts"]])
        for person, path in ((seller, f"seller/orders?{period}"),
                             (seller, f"seller/invoices?{period}"),
                             (self.operator, f"admin/orders?{period}"),
                             (self.operator, f"admin/orders?{period}&organisationId={seller.id}")):
            self.assertEqual(len(person.does("GET", path)), 2, path)
        [tax] = seller.does("GET", f"seller/tax-report?{period}")["test"]
        self.assertEqual(picked(tax, "net", "tax"), [200, 14])
        cash = seller.does("GET", f"box-office/report?{period}")
        self.assertEqual([cash["timeZone"], [each["net"] for each in cash["test"]]], [zone, [107]])
        self.assertEqual([row["date"] for row in self.rows(f"seller/invoices.csv?{period}")],
                         [day, day])
        self.assertEqual(picked(seller.does("GET", "seller/daily-sales")[-1], "date", "tickets"),
                         [day, 2])

    def exported(self, *source):
        rows = list(csv.DictReader(
            self.program.run("ledger", "export", "--format", "csv", *source).splitlines()))
        sums = [sum(float(row["amount"]) for row in rows if part in row["account"])
                for part in (":income:", ":liabilities:")]
        return {row["time"][:10] for row in rows}, sums

    def test_every_report_counts_in_the_zone_of_the_shows_unless_one_is_set(self):
        show = self.seller.publish(price=107, taxRate=7, timeZone=ZONE)
        for order in self.ann.book(show)[0], self.sell(show):
            [invoice] = self.documents(order["orderId"], 1)
            self.assertRegex(self.printed(invoice), "2035-12-31|Dec 31, 2035")
        self.check_reports("2035-12-31", ZONE)
        self.seller.does("PUT", "seller/invoice-details", timeZone="Europe/Berlin")
        self.check_reports("2036-01-01", "Europe/Berlin")
        self.seller.does("PUT", "seller/invoice-details", timeZone="")
        self.check_reports("2035-12-31", ZONE)

        for is_venue, sums in ("true", [-200, -14]), ("false", [0, -214]):
            self.restart({"accounts.single_venue": is_venue})
            eventually("the ledger's first round",
                       lambda: "\nusher_ledger_rounds_total 1" in
                       self.node.get("/metrics", self.operator.headers).text)
            self.assertEqual(self.exported("--node", f"http://127.0.0.1:{self.node.port}"),
                             ({"2035-12-31"}, sums))
            self.node.process.stop()
            self.assertEqual(self.exported("data"), ({"2035-12-31"}, sums))
        self.assertEqual(self.exported("data", "--venue", "--time-zone", "UTC"),
                         ({"2036-01-01"}, [-200, -14]))


class EnteredTimes(NewYearsEve):
    def test_the_zone_is_that_of_the_oldest_published_show(self):
        self.assertIsNone(self.zone())
        form = {"title": "Gala", "venue": "Hall", "startsAt": "2037-06-14T19:30"}
        self.assert_refused(self.seller.call("POST", "shows", **form), "invalid_show", "timeZone")
        for _ in range(2):
            self.seller.does("POST", "shows", **form, timeZone="Asia/Tokyo")
        self.assertEqual(self.zone(), "Asia/Tokyo")
        first = self.seller.publish(timeZone=ZONE)
        for _ in range(2):
            self.seller.publish(timeZone="UTC")
        self.assertEqual(self.zone(), ZONE)
        self.seller.does("PUT", f"shows/{first}", timeZone="Europe/Berlin")
        self.seller.does("POST", f"shows/{first}/cancel")
        self.assertEqual(self.zone(), "Europe/Berlin")

    def test_a_time_without_a_zone_is_the_sellers(self):
        first = self.seller.publish(title="Nocturne", timeZone=ZONE)
        local, utc = "2037-06-14T19:30", "2037-06-15T02:30:00.000Z"
        form = {"title": "Gala", "venue": "Hall", "categories": floor()}
        self.assertEqual([each["show"]["id"] for each in
                          self.seller.does("GET", "seller/dates?from=2037-06-14")], [first])
        self.assertEqual(self.seller.does("GET", "seller/dates?from=2037-06-15"), [])
        code = self.seller.does("POST", "codes", percentOff=10, validFrom=local)
        edited = self.seller.does("PUT", f"codes/{code['id']}", validUntil="2037-06-15T19:30")
        self.assertEqual([code["validFrom"], edited["validUntil"]],
                         [utc, "2037-06-16T02:30:00.000Z"])
        show = self.seller.does("POST", "shows", **form, startsAt=local)
        production = self.seller.does("POST", "productions", **form, dates=[local])
        self.assertEqual([show["startsAtUtc"], production["timeZone"]], [utc, ZONE])
        for bounds, expected in ((f"from={local}&to={local}", [first]),
                                 ("from=2037-06-14T19:31", []), ("to=2037-06-14T19:29", []),
                                 (f"from={utc}&to={utc}", [first]), (f"to={local}Z", [])):
            found = self.visitor.does("GET", f"shows?q=Nocturne&{bounds}")
            self.assertEqual([each["id"] for each in found], expected, bounds)


if __name__ == "__main__":
    unittest.main()
