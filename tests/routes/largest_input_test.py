"""Every operation gets its largest valid input and awkward ones, within caps on memory and time."""
import unittest
from dataclasses import replace
from urllib.parse import quote

from call import encode
from cases import case_of
from meter import capped, peak_mib
from operations import OPERATIONS
from route_case import WIDE, RouteCase
from tiers import IS_LONG, IS_SANITIZED

BODY_BYTES_MAX = 256 * 1024
ERROR_BYTES_MAX = 64 * 1024
REQUEST_MIB_MAX = 192 if IS_LONG else 48
NODE_MIB_MAX = 768 if IS_LONG else 384
# The long run makes thousands of the largest shows. By default each stays in memory for a minute,
# so the node's total would depend on how many the machine can make in that time.
SETTINGS = {"actors.passivate_idle": "10s"} if IS_LONG else {}

# Sorting these marks into their canonical order is quadratic in a simple implementation.
MARKS = "a" + "\u0301" * 35_000 + "\u0316" * 35_000
FIELD_VALUES = {"wide text": WIDE * 50_000, "combining marks": MARKS,
                "a long list": [{}] * 50_000}
BODIES = {"many keys": encode({f"k{number}": 0 for number in range(23_000)}),
          "deep nesting": b'{"a":' + b"[" * (BODY_BYTES_MAX - 5),
          "line feeds": b"[" + b"\n" * (BODY_BYTES_MAX - 2) + b"x",
          "a long number": b'{"a":' + b"9" * (BODY_BYTES_MAX - 6) + b"}",
          "invalid UTF-8": b'{"a":"' + b"\x80" * (BODY_BYTES_MAX - 8) + b'"}'}
URL_VALUES = {"wide text": quote(WIDE * 800), "a long number": "9" * 7000}
MANY_ETAGS = {"If-None-Match": ",".join(['"x"'] * 7000)}


def awkward_changes(operation, call):
    """Yields a description, and a function that makes such a request from a valid one."""
    for name, value in URL_VALUES.items():
        for at in range(len(call.args)):
            yield f"{name} in the path", lambda call: replace(
                call, args=(*call.args[:at], value, *call.args[at + 1:]))
        for parameter in operation.query_names:
            yield f"{name} as ?{parameter}", lambda call: replace(
                call, query=f"?{parameter}={value}")
    if operation.method == "GET":
        return
    for name, body in list(BODIES.items())[:1 if call.body is None else None]:
        yield f"a body of {name}", lambda call: replace(call, body=body)
    for field in call.body if isinstance(call.body, dict) else []:
        for name, value in FIELD_VALUES.items():
            yield f"{name} as {field}", lambda call: replace(call, body=call.body | {field: value})


class LargestInput(RouteCase):
    is_full_size = True

    def send_capped(self, operation, call, what):
        node = call.shop.node
        peak_before = peak_mib(node)
        with capped(node, what, call.cpu_s, REQUEST_MIB_MAX):
            answer = call.send(operation)
        if not IS_SANITIZED:
            self.assertLessEqual(peak_mib(node), max(NODE_MIB_MAX, peak_before), what)
        return answer

    def try_operation(self, operation):
        case = case_of(operation)
        call = case(self)
        for what, change in awkward_changes(operation, call):
            answer = self.send_capped(operation, replace(change(call), wanted=...), what)
            self.assertLess(answer.status, 500, f"{what}: {answer.text[:300]}")
            if answer.status >= 400:
                self.assertLessEqual(len(answer.text.encode()), ERROR_BYTES_MAX, what)
            is_used_up = operation.method != "GET" or operation.id == "streamEvents"
            if is_used_up and answer.status not in (400, 401, 404, 409, 413):
                call = case(self)
        if operation.method == "GET":
            call = replace(call, headers=call.headers | MANY_ETAGS)
        call.check(self.send_capped(operation, call, "the largest input"))

    def test_every_operation(self):
        self.start_without_mail(SETTINGS)
        for operation in OPERATIONS:
            with self.subTest(operation.id):
                self.try_operation(operation)


if __name__ == "__main__":
    unittest.main()
