"""An order can have extras and donations besides its tickets."""
import unittest

from office_shop import PERIOD, OfficeShop, picked
from person import SHOW, floor, places
from program import eventually
from shared_shop import together

EXTRAS = [{"name": "Wine", "price": 5.95, "taxRate": 19, "capacity": 3},
          {"name": "Programme", "price": 2.14}, {"name": "Roof fund", "donation": True}]
WANTED = [{"name": "Wine", "quantity": 2}, {"name": "Roof fund", "amount": 10}]


class Extras(OfficeShop):
    sends_mail = True

    def show(self, **fields):
        return self.seller.publish(**{"price": 21.40, "taxRate": 7, "extras": EXTRAS} | fields)

    def order(self, show, extras=WANTED, quantity=1, buyer=None, **more):
        return (buyer or self.ann).does("POST", "orders", **places(show, quantity), extras=extras,
                                        **more)

    def wine_left(self, show):
        return self.seller.does("GET", f"shows/{show}/sales")["extras"][0]["available"]

    def test_an_extra_has_its_own_rate_and_no_fee_and_a_donation_has_no_tax(self):
        order = self.order(self.show(bookingFee=1.07))
        self.assertEqual(picked(order, "total", "bookingFee", "tax"), [44.37, 1.07, 3.37])
        self.ann.pay(order)
        [invoice] = self.documents(order["id"], 1)
        self.assertEqual([picked(each, "taxRate", "tax", "total") for each in invoice["rates"]],
                         [[7, 1.47, 22.47], [19, 1.90, 11.90], [None, 0, 10]])
        self.assertIn("Donation, without tax", self.printed(invoice))
        report = self.seller.does("GET", f"seller/tax-report?{PERIOD}")
        self.assertEqual([picked(each, "taxRate", "net") for each in report["test"]],
                         [[7, 21], [19, 10]])
        self.assertEqual(report["donations"], {"live": 0, "test": 10})
        self.assertEqual(len(self.rows(f"seller/invoices.csv?{PERIOD}")), 3)

    def test_an_extra_admits_nobody_and_counts_as_no_ticket(self):
        show = self.show(limitPerBuyer=1)
        order = self.order(show)
        [ticket] = self.ann.pay(order)
        wine = order["extras"][0]["id"]
        self.assertEqual(self.seller.tries("POST", "check-ins", ticketId=wine), "410 ticket_void")
        self.assertGreaterEqual(self.ann.call("POST", f"tickets/{wine}/resale", price=1).status,
                                400)
        self.assertGreaterEqual(
            self.ann.call("POST", f"tickets/{wine}/transfer", email=self.ben.email).status, 400)
        self.assertEqual(self.available(show), 49)
        self.assertEqual(len(self.seller.does("GET", f"door/lists/{show}")), 1)
        self.assertEqual(len(self.rows(f"shows/{show}/sales.csv")), 1)
        self.assertEqual([picked(row, "extra", "price", "tax rate")
                          for row in self.rows(f"shows/{show}/extras.csv")],
                         [["Wine", "5.95", "19"]] * 2 + [["Roof fund", "10", ""]])
        door = self.seller.does("POST", "check-ins", code=ticket["code"], details=True, late=True)
        self.assertEqual(door["extras"], [{"name": "Wine", "quantity": 2}])
        self.assertIn("2 × Wine", self.only_mail(self.ann, "Your ticket").text)

    def test_a_quota_holds_in_a_race_and_is_free_again_after_a_cancellation(self):
        show, buyers = self.show(), [self.person() for _ in range(8)]
        body = places(show) | {"extras": [{"name": "Wine"}]}
        answers = together(*(lambda each=each: each.call("POST", "orders", **body)
                             for each in buyers))
        self.assertEqual(sorted(each.status for each in answers), [201] * 3 + [400] * 5)
        self.assertEqual([self.available(show), self.wine_left(show)], [47, 0])
        buyer, answer = next(pair for pair in zip(buyers, answers) if pair[1].status == 201)
        buyer.cancel(answer.json)
        eventually("the wine", lambda: self.wine_left(show) == 1)

    def test_a_bad_extra_is_refused_and_holds_no_place(self):
        show = self.show()
        for extra, field in (({"name": "Roof fund", "amount": "lots"}, "extras[0].amount"),
                             ({"name": "Roof fund", "amount": -1}, "extras[0].amount"),
                             ({"name": "Wine", "quantity": 1.5}, "extras[0].quantity"),
                             ({"quantity": 1}, "extras[0].name")):
            self.assert_refused(self.ann.call("POST", "orders", **places(show), extras=[extra]),
                                "invalid_order", field)
        for extra in {"name": "Floor"}, {"name": "Wine", "amount": 1}, {"name": "Roof fund"}:
            self.assertEqual(self.ann.tries("POST", "orders", **places(show), extras=[extra]),
                             "400 invalid_order", extra)
        self.assertEqual(self.ann.tries("POST", "orders", showId=show,
                                        items=[{"category": "Wine", "quantity": 1}]),
                         "400 invalid_order")
        self.assertEqual([self.available(show), self.wine_left(show)], [50, 3])

    def test_the_largest_order_has_150_lines_and_a_show_has_20_extras(self):
        many = [{"name": f"Extra {number}", "price": 1} for number in range(21)]
        self.assert_refused(self.seller.call("POST", "shows", **SHOW, categories=floor(),
                                             extras=many), "invalid_show", "extras")
        self.assert_refused(
            self.seller.call("POST", "shows", **SHOW, extras=[many[0] | {"capacity": 30_001}]),
            "invalid_show", "extras[0].capacity")
        show = self.show(capacity=200, extras=many[:20])
        self.assertEqual(self.ann.tries("POST", "orders", **places(show, 100),
                                        extras=[{"name": "Extra 19", "quantity": 51}]),
                         "400 invalid_order")
        order = self.order(show, [{"name": "Extra 19", "quantity": 50}], 100)
        self.assertEqual(len(self.ann.pay(order)), 100)
        self.assertEqual(self.seller.does("POST", f"orders/{order['id']}/refunds")["amount"], 2190)

    def test_an_extra_is_refunded_alone_and_with_a_cancelled_show(self):
        show = self.show()
        order = self.order(show)
        [ticket] = self.ann.pay(order)
        self.documents(order["id"], 1)
        wine = order["extras"][0]["id"]
        refund = self.seller.does("POST", f"orders/{order['id']}/refunds", ticketIds=[wine],
                                  relist=True)
        self.assertEqual(picked(refund, "amount", "ticketIds", "extraIds"), [5.95, [], [wine]])
        self.assertEqual(self.documents(order["id"], 2)[1]["tax"], -0.95)
        eventually("the wine", lambda: self.wine_left(show) == 2)
        self.assertEqual(self.ann.pass_of(ticket)["status"], "valid")
        self.seller.does("POST", f"shows/{show}/cancel")
        eventually("all the money", lambda: round(self.ann.refunded(ticket), 2) == 43.30)

    def test_extras_go_back_with_the_last_returned_ticket_and_the_donation_stays(self):
        order = self.order(self.show(returnHoursBefore=1, returnFee=1), quantity=2)
        amounts = [self.ann.refund(ticket)["amount"] for ticket in self.ann.pay(order)]
        self.assertEqual(amounts, [20.40, 32.30])

    def test_a_code_discounts_only_the_extras_that_it_names_and_never_a_donation(self):
        show = self.show(price=20, taxIncluded=False,
                         extras=[{"name": "Programme", "price": 5, "taxRate": 19}, EXTRAS[2]])
        wanted = [{"name": "Programme"}, WANTED[1]]
        self.assertEqual(picked(self.order(show, wanted), "total", "tax"), [37.35, 2.35])
        for categories, total in ([], 15.95), (["Floor", "Programme", "Roof fund"], 10):
            code = self.seller.does("POST", "codes", percentOff=100, categories=categories)["code"]
            self.assertEqual(self.order(show, wanted, code=code)["total"], total)

    def test_a_repeat_places_one_order_and_other_extras_are_another_request(self):
        show = self.show()
        self.assertEqual(self.order(show, key="k")["id"], self.order(show, key="k")["id"])
        self.assertEqual(self.ann.tries("POST", "orders", key="k", **places(show), extras=[]),
                         "422 idempotency_key_reused")

    def test_extras_and_tickets_can_be_added_to_a_published_show_and_survive_a_restart(self):
        show = self.seller.publish(capacity=1)
        self.seller.does("PUT", f"shows/{show}", extras=[{"name": "Wine", "price": 5}])
        self.seller.does("PUT", f"shows/{show}", categories=[
            *floor(2), {"name": "Gallery", "price": 9, "capacity": 1}])
        sale = self.sell(show, 2, extras=[{"name": "Wine"}])
        self.restart()
        self.assertEqual([sale["total"], self.available(show), self.wine_left(show)],
                         [45, 1, 29_999])
        self.ann.does("POST", "orders", showId=show, items=[{"category": "Gallery", "quantity": 1}])
        self.assertTrue(eventually("sold out",
                                   lambda: self.ann.does("GET", f"shows/{show}")["soldOut"]))


if __name__ == "__main__":
    unittest.main()
