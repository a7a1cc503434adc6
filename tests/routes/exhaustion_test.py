"""One account that repeats valid requests cannot exhaust a node.

tests/shows/imports_test.py has the seat files, and tests/customers/mail_test.py the PDFs.
"""
import re
import unittest
from concurrent.futures import ThreadPoolExecutor

from meter import capped
from route_case import OPERATOR, WIDE, RouteCase, category, eventually, largest_show
from tiers import IS_LONG

FLOOR = {"name": category(0), "price": 20, "capacity": 250_000}


class Exhaustion(RouteCase):
    def inventory_bytes(self):
        text = self.node.get("/metrics", OPERATOR).text
        return float(re.search(r"^usher_inventory_bytes (\S+)", text, re.M)[1])

    def test_large_shows_stay_within_the_inventory_budget(self):
        budget, count = 64 * 1024, 1000 if IS_LONG else 60
        self.start_without_mail({"shows.inventory_bytes_max": f"{budget}B"})
        seller, buyer, shows = self.seller, self.user(), []
        with capped(self.node, "the shows", cpu_s=count / 20, growth_mib=96):
            for _ in range(count):
                shows.append(self.publish(seller, categories=[FLOOR]))
                self.hold(buyer, 10, shows[-1])
        eventually("the budget", lambda: 0 < self.inventory_bytes() <= budget)
        self.hold(buyer, 5, shows[0])  # its stock was dropped, and is read again
        self.assertEqual(self.get(f"/api/shows/{shows[0]}")["available"], 250_000 - 15)

    def test_an_account_has_a_quota_of_shows(self):
        self.start_without_mail({"shows.per_account_max": "3"})
        session, body = self.seller.session, largest_show()
        published = self.publish(self.seller)
        self.node.post("/api/shows", body, session)
        keyed = session | {"Idempotency-Key": "third"}
        third = self.node.post("/api/shows", body, keyed).json["id"]
        refusal = self.node.post("/api/shows", body, session, 409)
        self.assertEqual(refusal.json["errors"][0]["code"], "too_many_shows")
        self.assertEqual(self.node.post("/api/shows", body, keyed).json["id"], third)
        self.publish(self.user())
        self.node.post(f"/api/shows/{published}/cancel", {}, session, 200)
        self.node.post("/api/shows", body, session)

    def test_categories_with_wide_names_are_cheap_to_list(self):
        self.start_without_mail()
        self.show()
        with capped(self.node, "twenty lists", cpu_s=0.3, growth_mib=16):
            for _ in range(20):
                [show] = self.get("/api/shows")
        self.assertEqual(len(show["categories"]), 100)

    def test_a_show_is_found_behind_many_others(self):
        """A search that scans the shows misses it in a long run, and is too slow in a short one."""
        self.start_without_mail()
        seller = self.seller
        texts = [WIDE * 5000] * 10 + ["Gala"] * (5000 if IS_LONG else 0)
        with ThreadPoolExecutor(16) as pool:
            list(pool.map(lambda text: self.publish(seller, description=text), texts))
        wanted = self.publish(seller, title="Needle in a haystack", startsAt="2047-06-14T19:30")
        eventually("the index", self.reader("/api/shows?q=haystack"))
        with capped(self.node, "forty searches", cpu_s=0.3, growth_mib=32):
            for limit in range(1, 41):  # equal requests could share a read
                found = self.get(f"/api/shows?q=needle&limit={limit}")
                self.assertEqual([show["id"] for show in found], [wanted])

    def test_a_large_account_is_exported_in_parts(self):
        self.start_without_mail()
        buyer, show = self.user(), self.publish(self.seller, categories=[FLOOR])
        orders = [self.hold(buyer, 100, show) for _ in range(2500 if IS_LONG else 210)]
        path = "/api/users/me/export"
        with capped(self.node, "16 exports", cpu_s=8, growth_mib=400):
            with ThreadPoolExecutor(16) as pool:
                sizes = list(pool.map(lambda _: len(self.node.get(path, buyer.session).text),
                                      range(16)))
        self.assertLess(max(sizes), 16 * 1024 * 1024)
        parts = []
        while path:
            answer = self.node.get(path, buyer.session)
            part, path = answer.json, "Link" in answer.headers and answer.next_path
            self.assertEqual(part["truncated"], bool(path))
            parts.append([order["id"] for order in part["orders"]])
        self.assertLessEqual(max(map(len, parts)), 200)
        self.assertCountEqual(sum(parts, []), orders)

    def test_the_ledger_is_listed_in_parts(self):
        """A page ends after 64 parts of the shards' logs, or once it has 1,000 entries."""
        count = 1100 if IS_LONG else 8
        self.start_without_mail({"journal.shard_count": "64" if IS_LONG else "70"})
        seller, buyer = self.seller, self.user()
        with ThreadPoolExecutor(8) as pool:
            orders = list(pool.map(lambda _: self.buy(buyer, ticketId=self.offer(seller)),
                                   range(count)))
        parts = [[entry["orderId"] for entry in page]
                 for page in self.pages("/api/admin/ledger/entries", OPERATOR)]
        self.assertEqual(len(parts), 2)
        self.assertCountEqual(sum(parts, []), orders)
        journal = self.program.run("ledger", "export", "--format", "hledger",
                                   "--node", f"http://127.0.0.1:{self.node.port}")
        self.assertCountEqual(re.findall(r"order:(\w+)", journal), orders)


if __name__ == "__main__":
    unittest.main()
