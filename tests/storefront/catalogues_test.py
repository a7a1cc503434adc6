"""The server's catalogues have every message of its mail, PDFs and errors."""
import json
import re
import unittest
from pathlib import Path

from message_format import arguments

ROOT = Path(__file__).resolve().parents[2]
CATALOGUES = sorted((ROOT / "actors/market/language/catalogues").glob("*.json"))
LITERAL = r'"(?:[^"\\]|\\.)*"'


def sources(*folders):
    return [path for folder in folders for path in (ROOT / folder).rglob("*.?pp")]


def first_arguments(function, *folders):
    return {"".join(json.loads(part) for part in re.findall(LITERAL, call))
            for source in sources(*folders)
            for call in re.findall(rf"\b(?:{function})\(((?:\s*{LITERAL})+)", source.read_text())}


def found_in(pattern, *folders):
    return [f"{source.relative_to(ROOT)}: {found}" for source in sources(*folders)
            for found in re.findall(pattern, source.read_text())]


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
        used = first_arguments("say|line", "actors/market/mail", "actors/market/invoices",
                               "actors/market/language")
        for path, messages in zip(CATALOGUES, self.each("messages")):
            name = path.relative_to(ROOT)
            self.assertFalse(used - set(messages), f"{name} has no translation of these messages")
            self.assertFalse(set(messages) - used, f"{name} has these messages, which no mail uses")
            for english, translation in messages.items():
                self.assertEqual(arguments(translation), arguments(english), f"{name}: {english}")

    def test_every_phrase_is_translated_with_its_arguments(self):
        used = first_arguments("phrase", "actors/market", "http", "server")
        # A translation may leave these out: a library's English, and an example in API notation.
        optional = {"this is not valid JSON: {0}", "must be an amount in {0}, such as {1}"}
        for path, phrases in zip(CATALOGUES, self.each("phrases")):
            name = path.relative_to(ROOT)
            self.assertFalse(used - set(phrases), f"{name} has no translation of these phrases")
            self.assertFalse(set(phrases) - used, f"{name} has these phrases, which nothing uses")
            for english, translation in phrases.items():
                self.assertNotRegex(english + translation, r"\{(?!\d\})")
                given, taken = (set(re.findall(r"\{\d\}", text)) for text in (english, translation))
                self.assertIn(taken, [given, set()] if english in optional else [given], english)

    def test_the_id_of_every_phrase_is_a_literal(self):
        self.assertEqual(found_in(r'\bphrase\(\s*[^"\s].*', "actors/market", "http", "server"), [])

    def test_a_message_spells_a_field_as_the_api_does(self):
        of_the_course = {"TicketId must be provided", "OrderId must be provided"}
        used = first_arguments("phrase", "actors/market", "http", "server")
        self.assertEqual({each for each in used if re.match(r"[A-Z][a-z]+[A-Z]", each)},
                         of_the_course)

    def test_the_shop_writes_no_error_without_a_phrase(self):
        plain_error = r'(?:error_response\((?:\s*[\w:]+,)+|\{\s*code::\w+,)\s*".*'
        in_shop = [found for found in found_in(plain_error, "http")
                   if not found.startswith("http/front/")]
        self.assertEqual(in_shop, [])
        plain_detail = r'(?:(?:refusal|error\(\))\.detail =|\{\s*Rejection::\w+,\s*\w+,)\s*".*'
        self.assertEqual(found_in(plain_detail, "actors/market"), [])

    def test_every_code_whose_errors_have_no_phrase_has_a_sentence(self):
        wanted = {"not_ready", "invalid_signature", "invalid_event"}
        for folder, prefix in (("http/front", '"'), ("service", '"'), ("http/core", "decline")):
            header = (ROOT / folder / "error_codes.hpp").read_text()
            wanted |= set(re.findall(rf"ErrorCode (\w+)\{{{prefix}", header))
        for codes in self.each("codes"):
            self.assertEqual(set(codes), wanted)
            self.assertNotRegex("".join(codes.values()), "[{}]")

    def test_every_code_is_one_of_the_api(self):
        described = (ROOT / "docs/openapi.yaml").read_text()
        for codes in self.each("codes"):
            self.assertEqual([code for code in codes if f"`{code}`" not in described], [])


if __name__ == "__main__":
    unittest.main()
