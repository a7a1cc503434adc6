"""How opening the ledger's books changes the responses that an earlier release recorded."""
from dataclasses import dataclass
from typing import Any

from program import OPERATOR, Node, eventually

WITHOUT_LEDGER = ("0.1.0", "0.2.0", "0.3.0")


def wait_until_opened(node: Node) -> None:
    def is_opened() -> bool:
        ledger = node.call("GET", "/api/admin/ledger", None, OPERATOR)
        return ledger.status == 200 and not ledger.json["hasUnopenedBooks"]
    eventually("the opened books", is_opened)


@dataclass
class Opening:
    """Each order that took money gets one more event, and so does a disputed order's ticket."""
    payments: dict[str, str]  # by order
    disputed: dict[str, Any] | None = None  # the ticket as it was

    def applied_to(self, path: str, body: Any) -> Any:
        """An added event leaves out its time and its place in the feed."""
        if not isinstance(body, list) or not body:
            return self._with_versions(body)
        if path.startswith("/events"):
            ticket = self._with_versions(self.disputed)
            return [*body, {"subject": "ticket:updated", "data": ticket}]
        if not path.endswith("/history"):
            return self._with_versions(body)
        kind = "order" if "order" in body[-1] else "ticket"
        before = body[-1][kind]
        after = self._with_versions(before)
        if after == before:
            return body
        event = ({"event": "books_changed", "paymentId": self.payments[after["id"]]}
                 if kind == "order" else {"event": "updated"})
        return [*body, event | {"version": after["version"], kind: after}]

    def _with_versions(self, value: Any) -> Any:
        if isinstance(value, list):
            return [self._with_versions(each) for each in value]
        if not isinstance(value, dict):
            return value
        is_disputed = self.disputed and value.get("id") == self.disputed["id"]
        if {"userId", "version"} <= value.keys() and (is_disputed or value["id"] in self.payments):
            return value | {"version": value["version"] + 1}
        return {name: self._with_versions(each) for name, each in value.items()}
