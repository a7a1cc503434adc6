"""Checks the website in build/docs/site. ./dev docs runs this after it has built the site."""
import unittest
from html.parser import HTMLParser
from urllib.parse import unquote, urljoin, urlsplit

from pages_test import ROOT

SITE = ROOT / "build/docs/site"


class Page(HTMLParser):
    def __init__(self, file):
        super().__init__()
        self.anchors, self.links = set(), set()
        self.feed(file.read_text(encoding="utf-8"))

    def handle_starttag(self, tag, attrs):
        self.anchors |= {value for name, value in attrs if name == "id"}
        self.links |= {value for name, value in attrs if name in ("href", "src")}


class Site(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.pages = {f"/{file.relative_to(SITE)}": Page(file) for file in SITE.rglob("*.html")}

    def exists(self, url):
        path, _, anchor = unquote(url).partition("#")
        if path.endswith("/"):
            path += "index.html"
        if anchor:
            return path in self.pages and anchor in self.pages[path].anchors
        return (SITE / path.lstrip("/")).is_file()

    def test_every_link_and_picture_leads_to_a_file_and_its_anchor(self):
        links = [(path, urljoin(path, link)) for path, page in self.pages.items()
                 for link in page.links if not urlsplit(link).scheme]
        self.assertIn(("/README.html", "/ARCHITECTURE.html#guarantees"), links)
        self.assertIn(("/operating/operations.html", "/usher.toml.html"), links)
        self.assertEqual([link for link in links if not self.exists(link[1])], [])


if __name__ == "__main__":
    unittest.main()
