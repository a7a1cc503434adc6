"""What a shop has sold for test money is marked, and is worth nothing once it is live."""
import unittest

from fair_shop import PASSWORD, places
from live_shop import KEYS, LiveShop
from mail_server import text_in

NOTICE = "This is a test."


class GoingLive(LiveShop):
    @classmethod
    def start(cls, is_live=False):
        sandbox = {name: value for name, value in cls.settings.items() if "stripe" not in name}
        cls.program.environment = {name: value for name, value in KEYS.items()
                                   if is_live or "STRIPE" not in name}
        cls.node = cls.enterClassContext(
            cls.program.serve(cls.data, cls.settings if is_live else sandbox))
        cls.node.wait_until_ready()

    def go_live(self, *people):
        self.node.process.stop()
        self.start(is_live=True)
        for person in self.seller, self.operator, *people:
            person.node = self.node

    def printed(self, person, path):
        return text_in(person.call("GET", path).text.encode("latin-1"))

    def test_no_kind_of_test_sale_admits_or_turns_into_money(self):
        seller, ann, ben = self.seller, self.member(), self.member()
        show, free = seller.publish(), seller.publish(price=0)
        paid, given, resold, offered = ann.book(show, 4)
        ann.resell(resold)
        ann.resell(offered)
        seller.does("PUT", "seller/gift-cards", onSale=True)
        card = seller.does("POST", f"sellers/{seller.id}/gift-cards", amount=50, payment="cash")
        card = seller.does("GET", f"orders/{card['orderId']}/payment")
        counter = seller.does("POST", "box-office/sales", payment="cash", **places(show))
        unproved = self.browser().sign_up()
        awaited = unproved.hold(free)
        unproved.prove(password=PASSWORD)
        [proved] = unproved.does("GET", f"orders/{awaited['id']}/tickets")
        held = {"free after a proof": (unproved, proved),
                "paid": (ann, paid), "free": (ann, ann.book(free)[0]),
                "standalone": (ann, ann.buy(seller.sell())),
                "transferred": (ben, ann.transfer(given, ben)),
                "resold": (ben, ben.buy(resold["id"]))}
        gift = ann.does("POST", "gifts", ticketIds=[held["free"][1]["id"]])
        self.assertEqual(seller.scan(paid), "201")  # a rehearsal
        seller.does("DELETE", f"check-ins/{paid['id']}")
        for subject, person in ("Your ticket", ann), ("You received", ben):
            self.assertEqual({NOTICE in mail.text for mail in self.mails(person, subject)}, {True})

        self.go_live(ann, ben, unproved)
        for name, (holder, ticket) in held.items():
            with self.subTest(name):
                self.assertTrue(holder.pass_of(ticket)["test"])
                self.assertIn(NOTICE, self.printed(holder, f"tickets/{ticket['id']}/ticket.pdf"))
                self.assertEqual([seller.scan(ticket),
                                  seller.tries("POST", "check-ins", ticketId=ticket["id"],
                                               late=True),
                                  ben.scan(ticket)],
                                 ["410 ticket_void"] * 2 + ["403 wrong_door"])
        self.assertEqual(seller.tries("POST", "check-ins", late=True,
                                      ticketId=counter["items"][0]["ticketId"]), "410 ticket_void")
        listed = [row for door in (show, free, "standalone")
                  for row in seller.does("GET", f"door/lists/{door}")]
        self.assertEqual([(row["status"], row["test"]) for row in listed], [("void", True)] * 8)
        marked = [*seller.does("GET", "seller/orders"), *ann.does("GET", "wallet/bought"),
                  *ben.does("POST", "gifts/preview", **gift),
                  seller.does("POST", "gift-cards/balances", code=card["giftCard"]["code"])]
        self.assertEqual({each.get("test") for each in marked}, {True})

        self.assertEqual(ann.tries("POST", f"tickets/{paid['id']}/resale", price=10),
                         "410 ticket_void")
        self.assertEqual(ben.tries_to_pay(ben.reserve(offered["id"])), "400 ticket_withdrawn")
        order = ben.hold(show)
        self.assertIn("cannot mix test and live money", ben.call(
            "POST", "baskets/quotes", orders=[{"id": order["id"]}],
            giftCards=[{"code": card["giftCard"]["code"]}]).text)
        self.assertEqual(self.stripe.all("charge"), [])

        for [real] in ben.pay(order), ben.book(free):
            self.assertNotIn("test", real)
            self.assertNotIn(NOTICE, self.printed(ben, f"tickets/{real['id']}/ticket.pdf"))
            self.assertEqual(seller.scan(real), "201")
        available = self.available(show)
        seller.refund(paid)
        self.assertEqual(self.available(show), available + 1)


if __name__ == "__main__":
    unittest.main()
