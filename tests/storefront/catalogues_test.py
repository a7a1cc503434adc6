"""The server's catalogues have every message of its mail and PDFs, with the same arguments."""
import json
import re
import unittest
from pathlib import Path

from message_format import arguments

ROOT = Path(__file__).resolve().parents[2]
CATALOGUES = sorted((ROOT / "actors/market/language/catalogues").glob("*.json"))
LITERAL = r'"(?:[^"\\]|\\.)*"'


def messages_in_source():
    found = set()
    for folder in ("mail", "invoices"):
        for source in (ROOT / "actors/market" / folder).rglob("*.cpp"):
            for call in re.findall(rf"\b(?:say|line)\(((?:\s*{LITERAL})+)", source.read_text()):
                found.add("".join(json.loads(part) for part in re.findall(LITERAL, call)))
    return found


class Arguments(unittest.TestCase):
    def test_an_argument_counts_whatever_word_precedes_it(self):
        self.assertEqual(arguments("the other {amount}, one {name}, someone { text }"),
                         {"amount", "name", "text"})

    def test_the_text_of_a_branch_is_no_argument(self):
        for message in ("{n, plural, offset:1 =0 {none} one{it} few {some} other  {all, too}}",
                        "{n, selectordinal, two {second} other {later}}",
                        "{n, select, cash {paid} other {due}}"):
            self.assertEqual(arguments(message), {"n"}, message)

    def test_an_argument_inside_a_branch_counts(self):
        message = "{a, plural, one {{b}} other {{c, select, other {the other {d, number}}}}}"
        self.assertEqual(arguments(message), {"a", "b", "c", "d"})

    def test_an_apostrophe_quotes_only_before_syntax(self):
        for message in ("it's {a}", "''{a}''", "'{b}' {a}", "{a} d'{b} {c}", "'# {a}'",
                        "{a, plural, other {'# {b}'}}"):
            self.assertEqual(arguments(message), {"a"}, message)

    def test_a_malformed_message_is_refused(self):
        for message in ("{a", "a}", "}{", "{}", "{a b}", "{a, plurl, other {b}}",
                        "{a, plural, one {b}}", "{a, plural, other {b} eins {c}}",
                        "{a, plural, other b}", "{a, plural, other {b}"):
            with self.assertRaises(ValueError, msg=message):
                arguments(message)


class Catalogues(unittest.TestCase):
    def each(self, part):
        return [json.loads(path.read_text())[part] for path in CATALOGUES]

    def test_the_server_has_the_languages_of_the_page(self):
        pages = {path.stem for path in (ROOT / "web/src/locales").glob("*.po")}
        self.assertEqual({path.stem for path in CATALOGUES} | {"en"}, pages)

    def test_every_message_is_translated_with_its_arguments(self):
        used = messages_in_source()
        for path, messages in zip(CATALOGUES, self.each("messages")):
            name = path.relative_to(ROOT)
            self.assertFalse(used - set(messages), f"{name} has no translation of these messages")
            self.assertFalse(set(messages) - used, f"{name} has these messages, which no mail uses")
            for english, translation in messages.items():
                self.assertEqual(arguments(translation), arguments(english), f"{name}: {english}")

    def test_a_pattern_has_only_marks_of_one_letter_that_its_english_text_fills(self):
        for patterns in self.each("patterns"):
            for english, translation in patterns.items():
                self.assertNotRegex(english + translation, r"\{(?![A-Za-z]\})")
                self.assertLessEqual(set(re.findall(r"\{.\}", translation)),
                                     set(re.findall(r"\{.\}", english)))

    def test_the_text_of_a_code_has_no_argument_but_the_english_error(self):
        for codes in self.each("codes"):
            for code, text in codes.items():
                self.assertLessEqual(arguments(text), {"english"}, code)

    def test_every_code_is_one_of_the_api(self):
        described = (ROOT / "docs/openapi.yaml").read_text()
        for codes in self.each("codes"):
            self.assertEqual([code for code in codes if f"`{code}`" not in described], [])


if __name__ == "__main__":
    unittest.main()
