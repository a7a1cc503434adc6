"""Sales at the counter, their refunds and report, and moves to other seats."""
import types
import unittest

from mail_server import codes_in
from office_shop import PERIOD, OfficeShop, picked
from person import places
from program import eventually
from team import Team


class BoxOffice(OfficeShop):
    sends_mail = True

    def codes(self, sale):
        return codes_in(self.pdf(f"/api/orders/{sale['orderId']}/tickets.pdf"))

    def report(self, person=None):
        lines = (person or self.seller).does("GET", f"box-office/report?{PERIOD}")["test"]
        return sorted(picked(line, "memberEmail", "payment", "tickets", "sales", "refunds", "net")
                      for line in lines)

    def test_a_cancelled_cash_sale_frees_its_places_for_the_waiting_list(self):
        show = self.seller.publish(capacity=2)
        sale = self.sell(show, 2)
        codes = self.codes(sale)
        self.assertEqual(self.ann.tries_to_hold(show), "400 sold_out")
        self.ann.wait_for(show)
        refund = self.seller.does("POST", f"orders/{sale['orderId']}/refunds")
        self.assertEqual(picked(refund, "status", "amount"), ["succeeded", 40])
        eventually("the offer", lambda: self.ann.place_on_list(show).get("orderId"))
        self.assertEqual(self.available(show), 1)
        self.assertEqual([self.seller.scan({"code": code})[:3] for code in codes], ["410"] * 2)

    def test_it_sells_held_seats_and_hidden_categories_after_online_sales_have_closed(self):
        hidden = {"name": "Press", "price": 9, "capacity": 5, "hidden": True}
        show, seats = self.seated_show(categories=[{"name": "Floor", "price": 20}, hidden],
                                       limitPerBuyer=1)
        self.seller.does("POST", f"shows/{show}/holds", ticketIds=seats[:2])
        self.seller.does("PUT", f"shows/{show}", saleClosesAt="2020-01-01T00:00")
        self.assertEqual(self.ann.tries_to_hold(show), "400 not_on_sale")
        sale = self.seller.does("POST", "box-office/sales", showId=show, payment="complimentary",
                                items=[{"ticketIds": seats[:2]},
                                       {"category": "Press", "quantity": 1}])
        self.assertEqual(picked(sale, "orderStatus", "total", "boxOffice"),
                         ["complete", 0, "complimentary"])
        self.assertEqual([self.seller.scan({"code": code}) for code in self.codes(sale)],
                         ["201"] * 3)

    def test_a_repeated_sale_sells_once(self):
        show = self.seller.publish()
        first, again = (self.seller.call("POST", "box-office/sales", key="once", payment="cash",
                                         **places(show)).json for _ in range(2))
        self.assertEqual((again["orderId"], self.available(show)), (first["orderId"], 49))

    def test_the_report_is_per_member_and_agrees_with_the_ledger_and_the_invoices(self):
        team = Team(self, self.person())
        self.seller, clerk = team.owner, team.add("box_office")
        self.seller.does("PUT", "seller/invoice-details", name="Theatre", address="Bonn",
                         timeZone="UTC")
        show = self.seller.publish(price=10.7, taxRate=7)
        cash = self.sell(show, 3, clerk=clerk)
        card = self.sell(show, payment="terminal")
        self.sell(show, payment="complimentary", clerk=clerk)
        self.documents(cash["orderId"], 1)
        clerk.does("POST", f"orders/{cash['orderId']}/refunds",
                   ticketIds=[cash["items"][0]["ticketId"]])
        self.assertEqual(self.report(clerk), sorted([
            [clerk.email, "cash", 3, 32.1, 10.7, 21.4], [clerk.email, "complimentary", 1, 0, 0, 0],
            [self.seller.email, "terminal", 1, 10.7, 0, 10.7]]))
        self.documents(cash["orderId"], 2)
        self.documents(card["orderId"], 1)
        [taxed] = self.seller.does("GET", f"seller/tax-report?{PERIOD}")["test"]
        [month] = self.seller.does("GET", "seller/statements")["test"]
        self.assertEqual([taxed["total"], month["boxOffice"], month["net"]], [32.1, 32.1, 0])
        online = self.ann.book(show)[0]
        self.assertEqual(clerk.tries("POST", f"orders/{online['orderId']}/refunds"),
                         "403 role_forbids")

    def test_a_cancelled_show_owes_its_cash_until_the_box_office_has_paid_it(self):
        show = self.seller.publish()
        guest = types.SimpleNamespace(email="owed@example.com")
        sale = self.sell(show, 2, email=guest.email)
        self.only_mail(guest, "Your tickets")
        self.seller.does("POST", f"shows/{show}/cancel")
        self.assertIn("box office", self.only_mail(guest, "Cancelled").text)
        [owed] = eventually("the debt", lambda: self.seller.does("GET", "box-office/owed"))
        self.assertEqual(picked(owed, "orderId", "owed", "refunded"), [sale["orderId"], 40, 0])
        refunds = f"orders/{sale['orderId']}/refunds"
        for _ in range(2):
            self.seller.call("POST", refunds, ticketIds=[sale["items"][0]["ticketId"]])
            self.assertEqual(picked(self.sale(sale["orderId"]), "owed", "refunded"), [20, 20])
        self.seller.does("POST", refunds)
        self.assertEqual(self.seller.does("GET", "box-office/owed"), [])
        self.assertEqual(self.report(), [[self.seller.email, "cash", 2, 40, 40, 0]])

    def test_a_corrected_address_gets_new_codes_and_can_be_erased(self):
        wrong, right = (types.SimpleNamespace(email=f"{name}@example.com")
                        for name in ("wrong", "right"))
        sale = self.sell(self.seller.publish(), email=wrong.email, name="Kim Lee")
        contact = f"orders/{sale['orderId']}/contact"
        [old] = codes_in(self.only_mail(wrong, "Your ticket").pdf)
        self.seller.does("PUT", contact, email=right.email, name="Kim Lee")
        [new] = codes_in(self.only_mail(right, "Your ticket").pdf)
        self.assertEqual([self.seller.scan({"code": code}) for code in (old, new)],
                         ["410 code_replaced", "201"])
        self.assertNotIn("contact", self.seller.does("DELETE", contact))
        self.assertEqual(self.seller.does("POST", "seller/orders/search", text="Kim"), [])

    def test_a_move_changes_all_seats_or_none_and_keeps_price_and_holder(self):
        show, seats = self.seated_show()
        first, second = self.ann.pay(self.ann.does("POST", "orders", ticketIds=seats[:2]))
        gift = self.ann.transfer(second, self.ben)
        blocking = self.ben.does("POST", "orders", ticketIds=seats[3:])
        move = f"orders/{first['orderId']}/move"
        moves = [{"from": old, "to": new} for old, new in zip(seats[:2], seats[2:])]
        self.assertEqual(self.seller.tries("POST", move, moves=moves), "400 ticket_reserved")
        self.assertEqual(self.ann.pass_of(first)["code"], first["code"])
        self.ben.cancel(blocking)
        self.seller.does("PUT", f"shows/{show}", categories=[{"name": "Floor", "price": 99}])
        for _ in range(2):
            sale = self.seller.does("POST", move, moves=moves)
        self.assertEqual([picked(each, "ticketId", "price") for each in sale["items"]],
                         [[seat, 20] for seat in seats[2:]])
        self.assertEqual([self.seller.scan(old)[:3] for old in (first, gift)], ["410"] * 2)
        self.assertEqual(self.available(show), 2)
        moved = self.ben.pass_of({"id": seats[3]})
        self.assertEqual(codes_in(self.only_mail(self.ben, "New seats").pdf), [moved["code"]])
        self.assertEqual(self.seller.scan(moved), "201")
        used = [{"from": seats[3], "to": seats[0]}]
        self.assertEqual(self.seller.tries("POST", move, moves=used), "409 seat_not_movable")
        self.seller.refund({"id": seats[2], "orderId": first["orderId"]})
        self.assertEqual(self.ann.refunded(first), 20)

    def test_the_holder_of_a_closed_account_keeps_the_seat_and_the_code(self):
        show, seats = self.seated_show()
        first, second = self.ann.pay(self.ann.does("POST", "orders", ticketIds=seats[:2]))
        gift = self.ann.transfer(second, self.ben)
        self.ben.close_account()
        move = f"orders/{first['orderId']}/move"
        closed = [{"from": seats[1], "to": seats[3]}]
        self.assertEqual(self.seller.tries("POST", move, moves=closed), "409 seat_not_movable")
        self.assertEqual(self.seller.scan(gift), "201")
        for old, new in ((0, 2), (2, 3)):
            self.seller.does("POST", move, moves=[{"from": seats[old], "to": seats[new]}])
        self.assertEqual(self.operator.does("GET", "admin/ledger/stranded"), [])


if __name__ == "__main__":
    unittest.main()
