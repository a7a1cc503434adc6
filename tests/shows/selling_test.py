"""The life of a show, through the real program."""
import base64
import csv
import io
import subprocess
import sys
import unittest

from shop import DETAILS, OPERATOR, ROOT, SMALL, ShopTest, eventually, serve_cluster
from tiers import IS_SANITIZED

ROWS = "row,seat,category\n" + "".join(f"{n // 20},{n % 20},Stalls\n" for n in range(400))


def family(capacity):
    return [{"name": "Adult", "price": 20, "capacity": capacity},
            {"name": "Child", "price": 10, "sharesWith": "Adult"}]


class Selling(ShopTest):
    def test_the_sale_follows_the_clock_of_the_venue(self):
        show = self.publish(categories=family(3), timeZone="Asia/Kolkata",
                            saleOpensAt="2047-03-01T10:00")
        self.assertEqual((show["status"], show["saleOpensAt"], show["saleOpensAtUtc"]),
                         ("scheduled", "2047-03-01T10:00", "2047-03-01T04:30:00.000Z"))
        self.assert_error(self.order(400, Adult=1), "10:00.*Asia/Kolkata")
        self.assertEqual(self.call("PUT", body=show).json, show)
        self.call("PUT", body={"saleOpensAt": None})
        self.order(Adult=1)

    def test_skipped_and_repeated_local_times_are_not_guessed(self):
        self.assertEqual(self.create()["startsAtUtc"], "2047-06-14T17:30:00.000Z")
        self.assert_error(self.create(400, startsAt="2026-03-29T02:30"), "does not exist")
        self.assert_error(self.create(400, startsAt="2026-10-25T02:30"), r"twice.*\+02:00.*\+01:00")
        self.create(startsAt="2026-10-25T02:30+01:00")
        edited = self.call("PUT", body={"title": "Late"}).json
        self.assertEqual(edited["startsAtUtc"], "2026-10-25T01:30:00.000Z")

    def test_errors_name_their_field(self):
        for field, value in [
                ("title", " "), ("venue", "v" * 201), ("description", "d" * 5001),
                ("timeZone", "Berlin"), ("timeZone", "../zoneinfo/UTC"), ("startsAt", None),
                ("startsAt", "2047-02-30T10:00"), ("startsAt", "9999-01-01T10:00"),
                ("limitPerBuyer", 1.5), ("offerMinutes", 10_081), ("resaleCapPercent", 1001),
                ("categories", {}), ("categories", family(-1)), ("categories", family(250_001)),
                ("categories", [{"name": "A", "price": 1.999}])]:
            with self.subTest(field):
                self.assertRegex(self.create(400, **{field: value})["errors"][0]["field"], field)
        self.assert_error(self.create(400, categories=family(1) * 2), "twice")
        self.assert_error(self.create(400, categories=family(1)[1:]), "must share")
        self.assert_error(self.create(400, saleOpensAt="2048-01-01T00:00"), "before the show")
        self.create()
        self.assert_error(self.call("POST", "/publish", expect=400).json, "no places")
        self.create(startsAt="2020-01-01T20:00", categories=family(1))
        self.assert_error(self.call("POST", "/publish", expect=400).json, "closed")

    def test_a_shared_quota_counts_once(self):
        self.assertEqual(self.publish(categories=family(3))["available"], 3)
        self.order(400, Adult=2, Child=2)
        self.assertEqual(self.get()["available"], 3)
        self.pay(self.order(Adult=2, Child=1))
        self.assertEqual(self.get("/availability")["available"], 0)
        self.assertEqual(self.call("PUT", body={"categories": family(4)}).json["available"], 1)
        eventually("open pages", lambda: self.get("/availability")["categories"] == [1, 1])
        self.assertEqual(self.call("PUT", body={"categories": family(2)}).json["available"], 0)
        self.assertEqual(self.get("/sales")["sold"], 3)
        self.call("PUT", body={"categories": family(2)[:1]}, expect=400)

    def test_stop_resume_and_cancel(self):
        self.publish(categories=family(3))
        self.call("POST", "/stop")
        self.order(400, Adult=1)
        self.call("POST", "/publish")
        self.pay(self.order(Adult=2))
        self.call("POST", "/cancel")
        eventually("the refund", lambda: self.get("/sales")["refunded"] == 40)
        eventually("the end", lambda: self.get()["cancellationFinished"])
        self.assertIn("STATUS:CANCELLED", self.call("GET", "/calendar.ics").text)

    def test_only_the_seller_sees_a_draft_or_changes_a_show(self):
        self.create(categories=family(3))
        for path in ("", "/seats", "/plan", "/availability", "/calendar.ics", "/queue",
                     "/waiting-list"):
            self.call("GET", path, expect=404, headers=self.buyer)
        for method in ("POST", "DELETE"):
            for path in ("/queue", "/waiting-list"):
                self.call(method, path, expect=404, headers=self.buyer)
        self.assertEqual((self.get("/queue"), self.get("/waiting-list")),
                         ({"status": "open"}, {"status": "none"}))
        self.call("POST", "/publish")
        for method, path in [("PUT", ""), ("PUT", "/seats"), ("POST", "/stop"), ("POST", "/cancel"),
                             ("POST", "/publish"), ("GET", "/sales"), ("GET", "/sales.csv")]:
            self.call(method, path, expect=401, headers=self.buyer)

    def test_a_resale_cap_of_zero_forbids_resale(self):
        self.assertEqual(self.publish(categories=family(3), resaleCapPercent=0)["resaleCapPercent"],
                         0)
        order = self.order(Adult=1)
        self.pay(order)
        path = f"/api/tickets/{order['tickets'][0]['id']}/resale"
        answer = self.node.post(path, {"price": 1}, self.buyer, 400).json
        self.assertEqual(answer["errors"][0]["code"], "resale_price_too_high")

    def test_unsold_general_admission_takes_no_memory(self):
        def resident_mib():
            return self.node.process.memory_bytes("VmRSS") / 2**20

        self.publish(categories=family(250_000))
        before = resident_mib()
        for _ in range(50):
            self.assertEqual(self.publish(categories=family(250_000))["available"], 250_000)
            self.order(Child=2)
        if not IS_SANITIZED:  # the address sanitizer keeps freed memory
            self.assertLess(resident_mib() - before, 150)  # a record for each place would take 430

    def test_links_name_the_host_that_a_trusted_proxy_forwards(self):
        for proxies, host in [("127.0.0.1", "shop.example"), ("10.0.0.1", "127.0.0.1")]:
            with self.program.serve(host, SMALL | {"server.trusted_proxies": proxies}) as node:
                seller = self.sign_up(node, "ann")
                show = node.post("/api/shows", DETAILS, seller).json["id"]
                calendar = node.get(f"/api/shows/{show}/calendar.ics",
                                    seller | {"X-Forwarded-Host": "forged.example, shop.example"})
                self.assertIn(f"http://{host}", calendar.text.replace("\r\n ", ""))

    def test_the_operator_cancels_only_with_a_reason(self):
        self.publish(categories=family(3))
        path = f"/api/shows/{self.id}/cancel"
        self.node.post(path, {}, OPERATOR, 400)
        self.node.post(path, {"reason": "Fraud"}, OPERATOR, 200)
        self.assertEqual(self.get()["status"], "cancelled")

    def test_repeats_and_stale_edits_change_nothing(self):
        self.seller = self.seller | {"Idempotency-Key": "once"}
        self.assertEqual(self.create(), self.create())
        self.node.post("/api/shows", DETAILS | {"title": "Another"}, self.seller, 422)
        del self.seller["Idempotency-Key"]
        seen = {"If-Match": self.call("GET").headers["ETag"]}
        self.call("PUT", body={"title": "First"}, headers=seen)
        self.call("PUT", body={"title": "Second"}, headers=seen, expect=412)

    def test_search_by_words_and_by_the_date_at_the_venue(self):
        for title, start, zone in [("East", "02T00:30", "Pacific/Auckland"),
                                   ("West", "02T23:30", "America/Los_Angeles"),
                                   ("Next", "03T00:30", "UTC")]:
            self.publish(title=title, venue="Opéra", startsAt=f"2050-05-{start}", timeZone=zone,
                         categories=family(1))
        self.create(title="Draft", venue="Opéra")

        def titles(path):
            page = self.node.get(path)
            rest = titles(page.next_path) if "Link" in page.headers else []
            return [show["title"] for show in page.json] + rest
        self.assertEqual(titles("/api/shows?q=OPERA&limit=1"), ["East", "Next", "West"])
        self.assertEqual(titles("/api/shows?q=opera+wes"), ["West"])
        self.assertEqual(titles("/api/shows?from=2050-05-02&to=2050-05-02"), ["East", "West"])
        self.assertEqual(self.node.get("/api/shows/mine", self.seller).json[0]["title"], "Draft")
        self.node.call("GET", "/api/shows?from=tomorrow", expect=400)

    def test_the_calendar_is_escaped_and_folded(self):
        self.create(title="春の音楽会" * 20, description="a,b;c\nEND:VEVENT")
        text = self.call("GET", "/calendar.ics").text
        self.assertLessEqual(max(len(line.encode()) for line in text.split("\r\n")), 75)
        self.assertLessEqual(
            {"DTSTART:20470614T173000Z", "SUMMARY:" + "春の音楽会" * 20,
             r"DESCRIPTION:a\,b\;c\nEND:VEVENT"}, set(text.replace("\r\n ", "").split("\r\n")))

    def test_availability_is_a_bitmap_and_then_runs_of_changes(self):
        self.publish(ROWS)
        first = self.get("/availability?since=unknown")
        self.assertEqual(base64.b64decode(first["free"]), b"\xff" * 50)
        seats = self.get("/seats")
        chosen = [seats[n]["id"] for n in (6, 7, 8, 399)]
        self.node.post("/api/orders", {"ticketIds": chosen}, self.buyer)
        since = f"/availability?since={first['cursor']}"
        self.assertEqual(eventually("news", lambda: self.get(since)["changes"]), [6, 3, 390, 1])

    def test_sales_and_an_export_in_which_text_stays_text(self):
        self.publish("section,row,seat,category,price\n" + "".join(
            f'"=1+1;@""Süd""",-A,{seat},Stalls,12.50\n' for seat in ("01", "1-2", "3", "4")))
        self.pay(self.order(Stalls=2))
        self.order(Stalls=1)
        sales = self.get("/sales")
        self.assertEqual([sales[name] for name in ("sold", "held", "available", "takings")],
                         [2, 1, 1, 25])
        self.assertEqual(sum(each["tickets"] for each in sales["timeline"]), 2)
        for name, separator, price in [("comma", ",", "12.50"), ("semicolon", ";", "12,50")]:
            text = self.call("GET", f"/sales.csv?separator={name}").text
            self.assertEqual(text[0], "\ufeff")
            self.assertEqual(
                [row[4:10] for row in csv.reader(io.StringIO(text), delimiter=separator)][1:],
                [["'=1+1;'@\"Süd\"", "'-A", seat, price, "usd", status]
                 for seat, status in [("'01", "sold"), ("'1-2", "sold"), ("3", "held")]])

    def test_every_node_of_a_cluster_serves_a_show(self):
        if not (self.program.binary.parent / "libusher_raft.so").exists():
            self.skipTest("built without Raft")
        with serve_cluster([self.program] * 3, SMALL) as nodes:
            self.node = nodes[0]
            self.seller = self.buyer = self.sign_up(self.node, "cluster")
            self.create()
            for number, self.node in enumerate(nodes):
                self.upload(ROWS + f"X,{number},Stalls")
            self.call("POST", "/publish")
            for held, self.node in enumerate(nodes, 1):
                self.order(Stalls=1)
                self.assertEqual(self.get("/availability")["available"], 401 - held)
                self.assertEqual(self.get("/seats")[-1]["seat"], "2")
                self.assertEqual(self.call("GET", "/sales.csv").text.count("held"), held)
                self.assertEqual(len(self.node.get("/api/shows?q=concert").json), 1)
        self.program.run("verify", "node1")

    def test_the_demo_fills_a_shop_once(self):
        for _ in range(2):
            with self.program.serve("demo", SMALL) as self.node:
                output = subprocess.check_output([sys.executable, "-B", ROOT / "scripts/demo.py"],
                                                 input=self.node.log(), text=True)
                self.assertIn("The demo is ready", output)
                shows = self.node.get("/api/shows").json
                self.assertEqual([(show["status"], "picture" in show) for show in shows],
                                 [("on_sale", True)] * 11)
                offers = self.node.get(f"/api/sellers/{shows[0]['userId']}/offers").json
                self.assertEqual([len(season["showIds"]) for season in offers["seasons"]], [3])
                self.assertTrue(offers["giftCards"])
                self.id = shows[0]["id"]
                self.buyer = self.sign_up(self.node, f"guest{self.node.process.pid}")
                self.assertEqual(self.order(Stalls=4)["total"], 168)


if __name__ == "__main__":
    unittest.main()
