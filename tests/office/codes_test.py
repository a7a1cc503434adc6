"""Codes for discounts, hidden categories and presales."""
import unittest

from office_shop import OfficeShop, picked
from person import SHOW, Person, floor, outcome, places
from program import eventually
from shared_shop import together

HIDDEN = {"name": "Members", "price": 5, "capacity": 10, "hidden": True}


class CodeShop(OfficeShop):
    def code(self, **terms):
        return self.seller.does("POST", "codes", **{"code": "FRIENDS"} | terms)

    def order(self, buyer, show, category="Floor", quantity=1, code="FRIENDS"):
        return buyer.call("POST", "orders", showId=show, **{"code": code} if code else {},
                          items=[{"category": category, "quantity": quantity}])

    def uses(self, code):
        return picked(self.seller.does("GET", f"codes/{code['id']}"), "used", "reserved")


class Codes(CodeShop):
    def test_a_discount_never_makes_a_price_negative(self):
        show = self.seller.publish(categories=[*floor(price=10),
                                               {"name": "Box", "price": 30, "capacity": 5}])
        self.code(amountOff=20)
        order = self.ann.does("POST", "orders", showId=show, code=" frien-ds ", items=[
            {"category": name, "quantity": 1} for name in ("Floor", "Box")])
        self.assertEqual([[each["price"] for each in order["tickets"]], order["discount"]],
                         [[0, 10], 30])
        tickets = {each["id"]: each for each in self.ann.pay(order)}
        for line, refunded in zip(order["tickets"], (0, 10)):
            self.seller.refund(tickets[line["id"]])
            self.assertEqual(self.ann.refunded(tickets[line["id"]]), refunded)

    def test_one_text_can_have_other_terms_for_each_show(self):
        shows = [self.seller.publish(price=10) for _ in range(3)]
        codes = [self.code(code="EARLY", showId=show, percentOff=percent, maxUses=5)
                 for show, percent in zip(shows, (10, 20))]
        self.assertEqual(self.seller.call("POST", "codes", code="early", showId=shows[1],
                                          percentOff=5).status, 409)
        self.restart()
        orders = [self.order(self.ann, show, code="early") for show in shows]
        self.assertEqual([order.json.get("discount") for order in orders], [1, 2, None])
        self.assertEqual([self.uses(code) for code in codes], [[0, 1], [0, 1]])
        self.code(code="EARLY", percentOff=50)
        self.assertEqual([self.order(self.ben, show, code="EARLY").json["discount"]
                          for show in shows], [1, 2, 5])

    def test_the_link_preview_of_a_seat_has_no_discounted_price(self):
        page = self.program.folder / "page"
        page.mkdir()
        (page / "index.html").write_text("<html><head><!--head--><!--/head--></head></html>")
        node = self.enterContext(self.program.serve("paged", self.settings, "--web", str(page)))
        self.seller, buyer = Person(node), Person(node)
        self.code(percentOff=50)
        order = self.order(buyer, self.seller.publish()).json

        def preview():
            return node.get(f"/tickets/{order['ticket']['id']}", {"Accept": "text/html"}).text

        self.assertIn("Gala", preview())
        self.assertNotIn("10 USD", preview())
        buyer.cancel(order)
        self.assertNotIn("10 USD", preview())

    def test_a_hidden_category_needs_its_code(self):
        show = self.seller.publish(categories=[HIDDEN, *floor()])
        self.code(categories=["Members"], maxTickets=2)
        self.code(code="OTHER", percentOff=10)
        public = self.visitor.does("GET", f"shows/{show}")
        self.assertEqual([[each["name"] for each in public["categories"]], public["available"]],
                         [["Floor"], 50])
        opened = self.visitor.does("POST", f"shows/{show}/code", code="friends")
        self.assertEqual([picked(each, "name", "codePrice") for each in opened["categories"]],
                         [["Floor", None], ["Members", 5]])
        self.assertEqual([outcome(self.order(self.ann, show, "Members", quantity, code))
                          for quantity, code in ((1, ""), (1, "OTHER"), (3, "FRIENDS"),
                                                 (2, "FRIENDS"))],
                         ["400 invalid_order", "400 invalid_order", "400 invalid_code", "201"])

    def test_a_presale_code_orders_before_the_sale_opens(self):
        show = self.seller.publish(saleOpensAt="2037-01-01T10:00")
        self.code(presale=True)
        self.assertEqual(self.ben.tries_to_hold(show), "400 not_on_sale")
        self.seller.does("PUT", f"shows/{show}", waitingRoom=1)
        self.assertEqual(outcome(self.order(self.ann, show)), "201")

    def test_a_code_applies_only_to_its_shows_and_while_it_is_valid(self):
        show, other = self.seller.publish(), self.seller.publish()
        code = self.code(percentOff=50, showId=show)
        for wrong in (other, self.ben.publish()):
            self.assert_refused(self.order(self.ann, wrong), "unknown_code", "code")
        for change in ({"active": False}, {"active": True, "validUntil": "2020-01-01T00:00"},
                       {"validUntil": None, "validFrom": "2036-01-01T00:00"}):
            self.seller.does("PUT", f"codes/{code['id']}", **change)
            self.assert_refused(self.order(self.ann, show), "invalid_code", "code")
        self.seller.does("PUT", f"codes/{code['id']}", validFrom=None)
        self.assertEqual(self.order(self.ann, show).json["total"], 10)

    def test_a_code_follows_a_renamed_category(self):
        show = self.seller.publish(categories=[HIDDEN])
        self.code(categories=["Members"])
        self.seller.does("PUT", f"shows/{show}",
                         categories=[HIDDEN | {"name": "Club", "formerName": "Members"}])
        self.assertEqual(outcome(self.order(self.ann, show, "Club")), "201")

    def test_the_last_uses_go_to_exactly_that_many_buyers_across_dates(self):
        season = self.seller.does("POST", "productions", title="Hamlet", venue="Hall",
                                  timeZone=SHOW["timeZone"], categories=floor(),
                                  dates=[f"2037-06-1{day}T19:30" for day in range(4)])
        self.seller.does("POST", f"productions/{season['id']}/publish")
        code = self.code(percentOff=10, maxUses=3, productionId=season["id"])
        buyers = [self.person() for _ in range(20)]
        answers = together(*[
            lambda buyer=buyer, date=date: self.order(buyer, date["id"])
            for buyer, date in zip(buyers, season["dates"] * 5)])
        self.assertEqual(sorted(map(outcome, answers)), ["201"] * 3 + ["400 code_used_up"] * 17)
        self.assertEqual(sum(self.available(date["id"]) for date in season["dates"]), 197)
        self.assertEqual(self.uses(code), [0, 3])

    def test_many_reserved_uses_survive_a_crash(self):
        show, code = self.seller.publish(), self.code(percentOff=10, maxUses=12)
        buyers = [self.person() for _ in range(12)]
        orders = [self.order(buyer, show).json for buyer in buyers]
        self.restart()
        self.assertEqual([each["reserved"] for each in self.seller.does("GET", "codes")], [12])
        self.assert_refused(self.order(self.ann, show), "code_used_up", "code")
        buyers[0].pay(orders[0])
        buyers[1].cancel(orders[1])
        eventually("the uses", lambda: self.uses(code) == [1, 10])
        self.assertEqual(outcome(self.order(self.ann, show)), "201")

    def test_a_repeated_order_takes_one_use_and_a_refund_returns_none(self):
        show, code = self.seller.publish(), self.code(percentOff=10, maxUses=1)
        first, again = (self.ann.call("POST", "orders", key="once", code="FRIENDS", **places(show))
                        for _ in range(2))
        self.assertEqual((again.status, again.json["id"]), (201, first.json["id"]))
        self.seller.refund(self.ann.pay(first.json)[0])
        eventually("the use", lambda: self.uses(code) == [1, 0])
        self.assert_refused(self.order(self.ben, show), "code_used_up", "code")

    def test_a_bad_code_is_refused_at_its_field(self):
        for field, terms in (("code", {"code": "A-B"}), ("code", {"code": "x" * 41}),
                             ("percentOff", {"percentOff": 101}), ("amountOff", {"amountOff": 5}),
                             ("maxUses", {"maxUses": 0}), ("validFrom", {"validFrom": "soon"}),
                             ("showId", {"showId": self.ben.publish()}),
                             ("categories", {"showId": self.seller.publish(),
                                             "categories": ["X"]})):
            self.assert_refused(self.seller.call("POST", "codes", **{"percentOff": 10} | terms),
                                "invalid_code", field)
        self.code(percentOff=10)
        self.assertEqual(self.seller.tries("POST", "codes", code="friends", percentOff=20),
                         "409 code_exists")


class ShortHolds(CodeShop):
    settings = {"orders.lifetime": "1s"}

    def test_an_order_that_ends_unpaid_returns_its_use_once(self):
        show, code = self.seller.publish(), self.code(percentOff=10, maxUses=1)
        self.ann.cancel(self.order(self.ann, show).json)
        eventually("the use", lambda: self.uses(code) == [0, 0])
        expiring = self.order(self.ann, show).json
        eventually("the use", lambda: self.uses(code) == [0, 0])
        self.ann.call("DELETE", f"orders/{expiring['id']}")
        self.assertEqual(self.uses(code), [0, 0])

    def test_guessing_is_limited_and_then_a_right_code_tells_nothing(self):
        show = self.seller.publish()
        self.code(percentOff=10)
        for _ in range(40):
            self.ann.does("POST", f"shows/{show}/code", code="FRIENDS")
        guesses = [self.ann.call("POST", f"shows/{show}/code", code=code).status
                   for code in [*(f"GUESS{number}" for number in range(11)), "FRIENDS"]]
        self.assertEqual(guesses, [400] * 10 + [429] * 2)
        self.assertEqual(self.order(self.ann, show).status, 429)
        anonymous = [self.visitor.call("POST", f"shows/{show}/code", code="GUESS").status
                     for _ in range(22)]
        self.assertEqual((anonymous[0], anonymous[-1]), (400, 429))


if __name__ == "__main__":
    unittest.main()
