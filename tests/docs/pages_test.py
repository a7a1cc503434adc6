#!/usr/bin/env python3
"""The manual's pages are easy to find, and refer only to things that exist."""
import os
import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
PARTS = ["guides", "operating", "reference", "internals"]
STAFF_GUIDES = sorted(set(DOCS.glob("guides/*.md")) - {DOCS / "guides/your-own-application.md"})
PARAGRAPH_WORDS_MAX = 150
GENERATED = re.compile(r"\..*|build|data.*|dist|node_modules|results|corpus")


def files(*suffixes):
    for folder, children, names in os.walk(ROOT):
        children[:] = [child for child in children if not GENERATED.fullmatch(child)]
        yield from (Path(folder, name) for name in names if name.endswith(suffixes))


def prose(page):
    return re.sub(r"(?ms)^ *```.*?^ *```", "", page.read_text(encoding="utf-8"))


def headings(page):
    return re.findall(r"(?m)^#+ (.*)", prose(page))


def anchor_of(heading):
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")


def links(page):
    """The file and anchor of each relative link."""
    for path, anchor in re.findall(r"\]\(([^)#:\s]*)(?:#([^)]*))?\)", prose(page)):
        yield (page.parent / path).resolve() if path else page, anchor


class Manual(unittest.TestCase):
    maxDiff = None
    pages = sorted(files(".md"))

    def test_no_paragraph_is_too_long_to_read(self):
        self.assertIn(DOCS / "operating/runbook.md", self.pages)
        self.assertEqual([f"{page}: {line[:40]}" for page in self.pages if page.parent.name in PARTS
                          for line in prose(page).splitlines()
                          if len(line.split()) > PARAGRAPH_WORDS_MAX], [])

    def test_links_lead_to_files_and_headings(self):
        broken = [f"{page}: {target}#{anchor}"
                  for page in self.pages for target, anchor in links(page)
                  if not target.exists()
                  or (anchor and anchor not in map(anchor_of, headings(target)))]
        self.assertEqual(broken, [])

    def test_every_page_under_docs_is_reachable_from_the_readme(self):
        reached, pending = set(), [ROOT / "README.md"]
        while pending:
            page = pending.pop()
            if page in self.pages and page not in reached:
                reached.add(page)
                pending += [target for target, _ in links(page)]
        manual = {page for page in self.pages if page.is_relative_to(DOCS)}
        self.assertEqual(manual - reached, set())

    def test_the_index_lists_every_page_of_the_four_parts(self):
        listed = {target for target, _ in links(DOCS / "README.md")}
        self.assertEqual({page for part in PARTS for page in DOCS.glob(f"{part}/*.md")} - listed,
                         set())

    def test_the_staff_guides_lead_only_to_each_other_and_to_the_concepts(self):
        linked = {target for guide in STAFF_GUIDES for target, _ in links(guide)}
        self.assertEqual(linked - set(STAFF_GUIDES), {DOCS / "concepts.md"})

    def test_the_labels_in_the_staff_guides_are_those_of_the_web_shop(self):
        shop = "".join(file.read_text(encoding="utf-8") for file in files(".tsx", "en.po")
                       if ".test." not in file.name)
        labels = [label for guide in STAFF_GUIDES
                  for label in re.findall(r'"(.+?)"', re.sub(r"<img .*>", "", prose(guide)))]
        self.assertTrue(labels)
        self.assertEqual([label for label in labels if label not in shop], [])

    def test_the_blog_includes_only_the_headers_listed_for_applications(self):
        listed = set()
        for folder, names in re.findall(r"(?m)^\| `([\w/]+)` \| `(.*\.hpp)` \|",
                                        prose(ROOT / "docs/guides/your-own-application.md")):
            for name in names.split("`, `"):
                headers = set((ROOT / folder).glob(name.removeprefix(f"{folder}/")))
                self.assertTrue(headers, f"{folder}/{name}")
                listed |= headers
        included = {ROOT / header for source in (ROOT / "examples/blog").rglob("*.?pp")
                    for header in re.findall(r'#include "(?!examples/)(.+)"', prose(source))}
        self.assertTrue(included)
        self.assertEqual(included - listed, set())

    def test_alerts_cite_existing_headings(self):
        cited = re.findall(r"([\w/-]+\.md)(?:, ([^.]+)\.)?", prose(ROOT / "deploy/alerts.yml"))
        self.assertTrue(cited)
        for page, heading in cited:
            self.assertIn(heading, ["", *headings(ROOT / page)])

    def test_the_symptoms_in_the_runbook_are_real_messages_and_alerts(self):
        sources = [file for file in files(".cpp", ".hpp", "alerts.yml")
                   if not file.is_relative_to(ROOT / "tests")]
        text = re.sub(rb'"\s+"', b"", b"".join(file.read_bytes() for file in sources))
        quoted = re.findall(r"(?m)^\| `([^`]+)`", prose(ROOT / "docs/operating/runbook.md"))
        self.assertTrue(quoted)
        self.assertEqual([message for message in quoted if message.encode() not in text], [])

    def test_the_index_leads_from_every_cited_decision_to_its_text(self):
        folder = ROOT / "docs/decisions"
        index = dict(re.findall(r"(?m)^\| (\d+) \|.*\]\((.+)\)", prose(folder / "README.md")))
        written = {heading.split(".")[0]: page.name for page in folder.glob("0*.md")
                   for heading in headings(page) if re.match(r"\d+\. ", heading)}
        self.assertEqual(index, written)
        for source in files(".cpp", ".hpp", ".go", ".ts", ".cmake", "CMakeLists.txt", ".md"):
            for number in re.findall(rb"ecision(?:s/0*| )(\d+)", source.read_bytes()):
                self.assertIn(number.decode(), index, source)


if __name__ == "__main__":
    unittest.main()
