"""What a show's page reads: its description as HTML, its resales, and its compressed plan."""
import gzip
import http.client
import json
import unittest
from contextlib import closing

from person import SHOW
from program import eventually
from shared_shop import SharedShop

LINK = '<a rel="nofollow ugc noreferrer" href="https://example.com/a">'


class Storefront(SharedShop):
    def html_of(self, description):
        show = self.visitor.does("GET", f"shows/{self.seller.publish(description=description)}")
        self.assertEqual(show["description"], description)
        return show["descriptionHtml"].replace("\n", "")

    def seated_show(self, seats):
        show = self.seller.does("POST", "shows", **SHOW,
                                categories=[{"name": "Floor", "price": 20}])["id"]
        file = "row,seat,category\n" + "".join(f"A,{seat + 1},Floor\n" for seat in range(seats))
        self.node.call("PUT", f"/api/shows/{show}/seats", file.encode(),
                       self.seller.headers | {"Content-Type": "text/csv"}, 200)
        self.seller.does("POST", f"shows/{show}/publish")
        return show

    def expect_resales(self, show, *prices):
        eventually(f"resales at {prices}", lambda: list(prices) == [
            each["price"] for each in self.visitor.does("GET", f"shows/{show}/resales")])

    def test_a_description_is_formatted_and_can_neither_run_nor_load_anything(self):
        for text, html in {
                "One\n**two**": "<p>One<br /><strong>two</strong></p>",
                "### Cast\n##### Band\n- A": "<h2>Cast</h2><h3>Band</h3><ul><li>A</li></ul>",
                "[More](https://example.com/a)": f"<p>{LINK}More</a></p>",
                "![Photo](https://example.com/a)": f"<p>{LINK}Photo</a></p>",
                "[![A](https://example.com/b)](https://example.com/a)": f"<p>{LINK}A</a></p>",
                "[a](JavaScript:x) [b](data:text/html,x) [c](/auth/signout)": "<p>a b c</p>",
                "15. Mai\n\n22. Mai": "<p>15. Mai</p><p>22. Mai</p>",
                "Leser*innen, *alle* Hörer*innen": "<p>Leser*innen, <em>alle</em> Hörer*innen</p>",
                "See https://example.com/a.": f"<p>See {LINK}https://example.com/a</a>.</p>",
                "<script>x</script>": "<p>&lt;script&gt;x&lt;/script&gt;</p>",
                "Rock <live> & loud": "<p>Rock &lt;live&gt; &amp; loud</p>"}.items():
            self.assertEqual(self.html_of(text), html)

    def test_a_description_whose_html_would_be_huge_stays_plain(self):
        self.assertEqual(self.html_of(">" * 5000), f"<p>{'&gt;' * 5000}</p>")
        repeated = "[a] " * 600 + "x\n\n[a]: https://example.com/" + "x" * 2500
        self.assertLess(len(self.html_of(repeated)), 6000)

    def test_a_resale_is_listed_with_its_seat_for_as_long_as_it_can_be_bought(self):
        show, other = self.seated_show(2), self.seller.publish()
        first, second = sorted(self.ann.book(show, 2), key=lambda ticket: ticket["id"])
        self.ann.resell(first, 15)
        self.ann.resell(second, 12)
        self.ann.resell(self.ann.book(other)[0], 9)
        self.restart()
        self.expect_resales(show, 12, 15)
        self.assertEqual(self.visitor.does("GET", f"shows/{show}/resales")[0],
                         {"id": second["id"], "category": "Floor", "price": 12, "index": 1,
                          "section": "", "row": "A", "seat": "2"})
        order = self.ben.reserve(second["id"])
        self.expect_resales(show, 15)
        self.ben.cancel(order)
        bought = self.ben.buy(first["id"])
        self.expect_resales(show, 12)
        self.ben.resell(bought, 14)
        self.block(self.ann)
        self.expect_resales(show, 14)
        self.seller.does("POST", f"shows/{show}/cancel")
        self.expect_resales(show)

    def test_a_plan_is_compressed_only_for_a_client_that_asks_for_it(self):
        path = f"/api/shows/{self.seated_show(900)}/plan"
        plain = self.node.get(path, {"Accept-Encoding": "gzip;q=0"})
        with closing(http.client.HTTPConnection("127.0.0.1", self.node.port)) as line:
            line.request("GET", path, headers={"Accept-Encoding": "br, gzip"})
            answer = line.getresponse()
            self.assertEqual(json.loads(gzip.decompress(answer.read())), plain.json)
        self.assertEqual((answer.headers["Content-Encoding"], answer.headers["Vary"]),
                         ("gzip", "Accept-Encoding"))
        self.assertNotEqual(answer.headers["ETag"], plain.headers["ETag"])


if __name__ == "__main__":
    unittest.main()
