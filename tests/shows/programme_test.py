"""Lists of many dates, the programme on a seller's own site, and what search engines read."""
import datetime
import json
import re
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

from person import floor, outcome
from program import eventually
from shared_shop import SharedShop

PAGE = ('<html><head><!--head--><!--/head-->'
        '<script type="application/json" id="initial-state">null</script></head></html>')
HTML = {"Accept": "text/html"}


def in_hours(hours):
    at = datetime.datetime.now(datetime.UTC) + datetime.timedelta(hours=hours)
    return at.strftime("%Y-%m-%dT%H:%M")


class Programme(SharedShop):
    settings = {"server.public_url": "https://tickets.example"}

    @classmethod
    def setUpClass(cls):
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (folder / "index.html").write_text(PAGE)
        cls.arguments = ("--web", str(folder))
        super().setUpClass()

    def produce(self, title, dates):
        production = self.seller.does("POST", "productions", title=title, venue="Museum",
                                      timeZone="UTC", dates=dates, categories=floor())
        self.seller.does("POST", f"productions/{production['id']}/publish")
        return production

    def titles(self, path, person=None):
        """Of each page."""
        pages, path = [], f"/api/{path}"
        while path:
            answer = self.node.get(path, (person or self.visitor).headers)
            pages.append([show["title"] + "+" * show.get("otherDates", 0) for show in answer.json])
            path = "".join(re.findall(r"<(.*)>", answer.headers.get("Link", "")))
        return pages

    def structured_data(self, path):
        page = self.node.get(path, HTML).text
        return json.loads(re.search(r'ld\+json">(.*?)</script>', page)[1])

    def test_a_production_is_one_row_however_many_dates_it_has(self):
        self.produce("Tour zq", [in_hours(24 + hour) for hour in range(120)])
        for title, hours in ("First zq", 2), ("Middle zq", 60), ("Last zq", 900):
            self.seller.publish(title=title, timeZone="UTC", startsAt=in_hours(hours))
        self.ann.publish(title="Foreign")
        by_date = [["First zq", "Tour zq+"], ["Middle zq", "Last zq"]]
        for chosen in "q=zq", f"seller={self.seller.id}":
            eventually(chosen, lambda: by_date == self.titles(
                f"shows?group=production&limit=2&{chosen}"))
        full, rest = self.titles("shows/mine?group=production&limit=3", self.seller)
        self.assertEqual(len(full), 3)
        self.assertCountEqual(full + rest, by_date[0] + by_date[1])

    def test_a_sellers_programme_has_no_drafts(self):
        self.seller.does("POST", "shows", title="Secret", venue="Hall", timeZone="UTC",
                         startsAt=in_hours(5), categories=floor())
        self.assertEqual(self.titles(f"shows?seller={self.seller.id}", self.seller), [[]])

    def test_a_festival_is_found_on_each_of_its_days(self):
        self.seller.publish(title="Festival xq", timeZone="UTC", startsAt="2037-07-03T12:00",
                            endsAt="2037-07-05T23:00")

        def days():
            return [day for day in range(2, 8) if self.titles(
                f"shows?q=xq&from=2037-07-0{day}&to=2037-07-0{day}") != [[]]]

        eventually("its three days", lambda: days() == [3, 4, 5])
        self.restart()
        eventually("its three days after a restart", lambda: days() == [3, 4, 5])

    def test_only_the_embedded_page_can_be_framed_and_only_by_the_sellers_sites(self):
        def ancestors(path):
            policy = self.node.get(path, HTML).headers["Content-Security-Policy"]
            return re.search(r"frame-ancestors ([^;]*)", policy)[1]

        embedded = f"/embed/{self.seller.id}"
        self.assertEqual(ancestors(embedded), "'none'")
        self.seller.does("PUT", "seller/sites", origins=[
            "www.Theatre.example/plays?x", "https://www.theatre.example:443", "bühne.example",
            "http://localhost:8080/"])
        self.assertEqual(ancestors(embedded), "https://www.theatre.example "
                         "https://xn--bhne-0ra.example http://localhost:8080")
        for path in "/", "/office", f"/shows/{self.seller.publish()}", f"/embed/{self.ann.id}":
            self.assertEqual(ancestors(path), "'none'")

    def test_the_embedded_page_has_no_session(self):
        answer = self.node.get(f"/embed/{self.seller.id}", HTML | self.seller.headers)
        self.assertIn('"currentUser":null', answer.text)
        self.assertNotIn("Set-Cookie", answer.headers)

    def test_a_site_is_one_origin_and_there_are_at_most_20(self):
        for site in "*", "*.example.org", "a.example; script-src *", "ftp://a.example", "", 5:
            answer = self.seller.call("PUT", "seller/sites", origins=["a.example", site])
            self.assertEqual([outcome(answer), answer.json["errors"][0]["field"]],
                             ["400 invalid_site", "origins[1]"])
        sites = [f"s{number}.example" for number in range(21)]
        self.assertEqual([self.seller.tries("PUT", "seller/sites", origins=sites[:count])
                          for count in (20, 21)], ["200", "400 invalid_site"])

    def test_the_sitemap_has_what_is_published(self):
        show, production = self.seller.publish(), self.produce("Tour", [in_hours(5), in_hours(6)])
        draft = self.seller.does("POST", f"shows/{show}/copy", startsAt="2037-08-01T19:30")["id"]

        def listed():
            root = ElementTree.fromstring(self.node.get("/sitemap.xml").text)
            return {each.text.removeprefix("https://tickets.example")
                    for each in root.iterfind(".//{*}loc")}

        eventually("both", lambda: {"/", f"/shows/{show}",
                                    f"/productions/{production['id']}"} <= listed())
        self.assertNotIn(f"/shows/{draft}", listed())
        self.assertIn("Sitemap: https://tickets.example/sitemap.xml",
                      self.node.get("/robots.txt").text)

    def test_productions_and_moved_shows_have_structured_data(self):
        production = self.produce("</script> Tour", ["2037-06-01T19:30", "2037-06-02T19:30"])
        series = self.structured_data(f"/productions/{production['id']}")
        self.assertEqual([series["@type"], series["name"], len(series["subEvent"])],
                         ["EventSeries", "</script> Tour", 2])
        show = self.seller.publish()
        self.seller.does("PUT", f"shows/{show}", startsAt="2037-09-14T19:30")
        event = self.structured_data(f"/shows/{show}")
        self.assertEqual([event["eventStatus"], event["previousStartDate"][:16]],
                         ["https://schema.org/EventRescheduled", "2037-06-14T19:30"])


if __name__ == "__main__":
    unittest.main()
