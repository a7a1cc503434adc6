"""Parses ICU's MessageFormat, in which the server's messages are written."""
import re

# An apostrophe starts a quotation only before a character that has a meaning at that place.
TEXT = r"(?:''|'[{}](?:''|[^'])*'?|[^{}])*"
PLURAL_TEXT = r"(?:''|'[{}#](?:''|[^'])*'?|[^{}])*"
PLURAL_SELECTOR = r"=\d+|zero|one|two|few|many|other"


def arguments(message: str) -> set[str]:
    """The names of its arguments at any depth. Raises ValueError if the message is malformed."""
    parser = _Parser(message)
    names = parser.message(TEXT)
    parser.expect(r"\Z", "the end")
    return names


class _Parser:
    def __init__(self, source: str) -> None:
        self.source, self.position = source, 0

    def accept(self, pattern: str) -> str | None:
        found = re.compile(rf"\s*({pattern})").match(self.source, self.position)
        if not found:
            return None
        self.position = found.end()
        return found[1]

    def expect(self, pattern: str, what: str) -> str:
        if (found := self.accept(pattern)) is None:
            raise ValueError(f"expected {what} at offset {self.position} of {self.source!r}")
        return found

    def message(self, text: str) -> set[str]:
        names: set[str] = set()
        self.accept(text)
        while self.accept("{"):
            names |= self.argument()
            self.accept(text)
        return names

    def argument(self) -> set[str]:
        names = {self.expect(r"\w+", "an argument's name")}
        if self.accept(r",\s*(?:plural|selectordinal)\s*,(?:\s*offset:\s*\d+)?"):
            names |= self.branches(PLURAL_SELECTOR, PLURAL_TEXT)
        elif self.accept(r",\s*select\s*,"):
            names |= self.branches(r"\w+", TEXT)
        else:
            self.accept(r",\s*(?:number|date|time|spellout|ordinal|duration)\s*(?:,[^{}]*)?")
        self.expect("}", "the end of the argument")
        return names

    def branches(self, selector: str, text: str) -> set[str]:
        names: set[str] = set()
        selectors = []
        while found := self.accept(selector):
            selectors.append(found)
            self.expect("{", "a branch")
            names |= self.message(text)
            self.expect("}", "the end of the branch")
        if "other" not in selectors:
            raise ValueError(f"no branch 'other' before offset {self.position} of {self.source!r}")
        return names
