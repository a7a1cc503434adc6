#!/usr/bin/env python3
"""What the judge of ./dev chaos must find: one healthy story, and each way in which it can go wrong."""
import sys
import unittest

sys.dont_write_bytecode = True
from clients import Memory, Sighting  # noqa: E402
from judge import differences, judge  # noqa: E402


def ticket(version: int, order: str = "", name: str = "t", price: int = 5) -> tuple:
    said = {"subject": "ticket:updated", "id": name, "version": version, "price": price}
    return ("ticket", name, version), {**said, "orderId": order} if order else said


def order(name: str, version: int = 0, subject: str = "order:created") -> tuple:
    return ("order", name, version), {"subject": subject, "id": name, "ticket": {"id": "t"}}


def payment(name: str, of: str) -> tuple:
    return ("payment", name, None), {"subject": "payment:created", "id": name, "orderId": of,
                                     "stripeId": f"ch_{name}"}


def seen(asked: int, answered: int, version: int, order_id: str = "", price: int = 5) -> Sighting:
    return Sighting(asked, answered, 1, "t", version, price, order_id)


class Judge(unittest.TestCase):
    """Order a was cancelled, b was paid."""

    def setUp(self):
        self.events = dict([ticket(0), ticket(1, "a"), ticket(2), ticket(3, "b"), ticket(4, "b"),
                            order("a"), order("a", 1, "order:cancelled"), order("b"),
                            payment("p", "b")])
        self.memory = Memory(orders={"a": ("buyer", "t"), "b": ("buyer", "t")}, paid={"b"},
                             cancelled={"a"},
                             sightings=[seen(0, 1, 0), seen(2, 3, 1, "a"), seen(4, 9, 2)])
        self.memory.polled.update(("t", version) for version in range(5))
        self.charges = {"p": "ch_p"}

    def judged(self, refunded: set[str] | None = None) -> str:
        return "\n".join(judge(self.memory, self.events, self.charges, refunded or set()))

    def test_a_healthy_story(self):
        self.memory.sightings.append(seen(5, 8, 1, "a"))  # beside a newer one, and not behind it
        self.assertEqual(self.judged(), "")

    def test_a_stale_read(self):
        self.memory.sightings.append(seen(10, 11, 1, "a"))
        self.assertIn("stale", self.judged())

    def test_an_acknowledged_edit_that_is_lost_or_another_one(self):
        self.memory.sightings.append(seen(10, 11, 5))
        self.assertIn("is lost", self.judged())
        self.memory.sightings[-1] = seen(10, 11, 2, price=6)
        self.assertIn("is lost", self.judged())

    def test_a_ticket_that_two_orders_have(self):
        self.events.update([ticket(4, "a")])
        self.assertIn("given to two", self.judged())

    def test_lost_orders_payments_and_cancellations(self):
        del self.events["order", "a", 1]
        self.assertIn("acknowledged cancellations are lost", self.judged())
        del self.events["order", "a", 0]
        self.assertIn("acknowledged orders are lost", self.judged())
        del self.events["payment", "p", None]
        self.assertIn("acknowledged payments are lost", self.judged())

    def test_money(self):
        self.charges["q"] = "ch_q"  # taken, and the shop does not know
        self.assertIn("charges", self.judged())
        self.assertEqual(self.judged(refunded={"ch_q"}), "")
        self.events.update([payment("q", "b")])
        self.assertIn("paid twice", self.judged())

    def test_a_key_that_has_made_two(self):
        self.events["order", "a", 0]["userId"] = "key-1"
        self.assertEqual(self.judged(), "")
        self.events["order", "b", 0]["userId"] = "key-1"
        self.assertIn("1 requests with a key were done twice", self.judged())
        self.events.update([ticket(0, name="u")])
        self.events["ticket", "t", 0]["title"] = self.events["ticket", "u", 0]["title"] = "key-2"
        self.assertIn("2 requests with a key were done twice", self.judged())

    def test_a_cursor_that_misses_repeats_or_invents(self):
        self.memory.polled.subtract([("t", 4)])  # it was sold behind the last poll
        self.assertEqual(self.judged(), "")
        self.memory.polled.subtract([("t", 2)])
        self.memory.polled.update([("t", 1), ("t", 9)])
        self.assertIn("3 events were not polled once", self.judged())

    def test_nodes_that_differ(self):
        self.assertEqual(differences(self.events, dict(self.events)), [])
        self.assertEqual(len(differences(self.events, self.events | dict([ticket(2, price=6)]))), 1)


if __name__ == "__main__":
    unittest.main()
