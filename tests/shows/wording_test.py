"""A show's text suits its page and a calendar."""
import json
import re
import unittest

from shared_shop import SharedShop

TEXT = ("## Cast\n\n**Ada** as *Hamlet*\n\n"
        "- [Trailer](https://example.com/t)\n- See www.example.com.")
PLAIN = "Cast\n\nAda as Hamlet\n\n- Trailer (https://example.com/t)\n- See www.example.com."


class Wording(SharedShop):
    def calendar(self, show, **headers):
        return self.node.get(f"/api/shows/{show}/calendar.ics", headers)

    def test_a_calendar_has_plain_text_in_its_readers_language(self):
        show = self.seller.publish(description=TEXT, doorsAt="2037-06-14T19:00")
        text = self.calendar(show, **{"Accept-Language": "de"}).text.replace("\r\n ", "")
        doors, rest = json.loads('"{}"'.format(
            re.search(r"DESCRIPTION:(.*)\r", text)[1].replace("\\,", ","))).split("\n", 1)
        self.assertEqual([doors.split(":")[0], rest], ["Einlass", PLAIN])

    def test_an_address_that_begins_with_www_is_a_link(self):
        show = self.seller.publish(description="See www.example.com/a_b_c, or www. and the rest")
        html = self.ann.does("GET", f"shows/{show}")["descriptionHtml"]
        self.assertEqual(re.findall(r'href="(.*?)">(.*?)<', html),
                         [("https://www.example.com/a_b_c", "www.example.com/a_b_c")])


if __name__ == "__main__":
    unittest.main()
