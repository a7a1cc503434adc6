"""One payment for the orders of several shows."""
import re
import unittest
from functools import partial

from basket_shop import CHALLENGE, REFUSED, BasketShop
from buyers import Clerk, GuestBuyer, Order, accepted, order_in
from mail_server import codes_in
from office_shop import picked
from person import outcome
from shared_shop import together
from team import Team

UNPAID, PAID = ["created"] * 2, ["complete"] * 2


class TwoShows(BasketShop):
    def setUp(self) -> None:
        super().setUp()
        self.shows = [self.seller.publish(title=title, price=price, taxRate=7)
                      for title, price in (("Aida", 20), ("Bolero", 30))]
        self.orders = [self.buyer.hold(show) for show in self.shows]


class WithAccount(TwoShows):
    sends_mail = True

    def test_one_payment_completes_all_orders_and_each_has_its_invoice(self) -> None:
        quote = self.buyer.quote(*self.orders)
        self.assertEqual(picked(quote, "total", "credit", "due", "excess"), [50, 0, 50, 0])
        self.assertEqual(self.status(*self.orders), UNPAID)
        basket = self.buyer.pay(*self.orders, due=50)
        self.assertEqual(self.status(*self.orders), PAID)
        sale = self.buyer.sale(basket)
        self.assertEqual(picked(sale, "orderStatus", "total", "items"), ["complete", 50, []])
        self.assertCountEqual(
            [picked(each, "kind", "orderId", "amount") for each in sale["basket"]["parts"]],
            [["order", order["id"], price] for order, price in zip(self.orders, (20, 30))])
        for order, price in zip(self.orders, (20, 30)):
            self.assertEqual(self.buyer.sale(order)["basketId"], basket["id"])
            self.assertEqual(self.documents(order["id"], 1)[0]["total"], price)
        self.assertNotIn("invoices", self.buyer.sale(basket))
        self.assert_paid(50)
        self.assertEqual(self.takings(*self.shows), [20, 30])

    def test_one_mail_has_all_tickets(self) -> None:
        self.buyer.pay(*self.orders)
        mail = self.only_mail(self.buyer, "Your tickets")
        self.assertEqual([each for each in self.mails(self.buyer, "") if each.pdf], [mail])
        self.assertEqual([title in mail.text for title in ("Aida", "Bolero")], [True, True])
        self.assertEqual([self.seller.scan({"code": code}) for code in codes_in(mail.pdf)],
                         ["201"] * 2)

    def test_a_repeat_pays_once_also_after_a_restart(self) -> None:
        first = self.buyer.pay(*self.orders, key="once")
        self.restart()
        self.assertEqual(self.buyer.pay(*self.orders, key="once"), first)
        self.assert_error(self.buyer.try_pay(*self.orders), "400 order_complete", "orders[0]")
        self.assert_paid(50)

    def test_a_closed_date_is_named_and_the_rest_can_be_paid(self) -> None:
        self.cancel(self.shows[0])
        self.settles_at(lambda: self.status(self.orders[0]), ["cancelled"])
        for attempt in self.buyer.try_quote, self.buyer.try_pay:
            self.assert_error(attempt(*self.orders[::-1]), "400 order_cancelled", "orders[1]")
        self.buyer.pay(self.orders[1])
        self.assert_paid(30)


class AsGuest(WithAccount):
    way = GuestBuyer

    def test_the_mail_has_a_link_to_each_order(self) -> None:
        self.buyer.pay(*self.orders)
        links = dict(re.findall(r"/orders/(\w+)#guest=(\w+)",
                                self.only_mail(self.buyer, "Your tickets").text))
        for order in self.orders:
            self.assertEqual(len(self.buyer.tickets(order | {"token": links[order["id"]]})), 1)

    def test_each_order_needs_its_own_token_and_the_same_address(self) -> None:
        first, second = self.orders
        for wrong in {"id": second["id"]}, second | {"token": first["token"]}:
            self.assert_error(self.buyer.try_pay(first, wrong), "401 not_authorized", "orders[1]")
        self.assert_error(self.buyer.try_pay(first, self.new_guest().hold(self.shows[1])),
                          REFUSED, "orders[1]")
        self.assertEqual(self.status(*self.orders), UNPAID)

    def test_a_guest_corrects_the_address_of_one_order_and_staff_that_of_all(self) -> None:
        def addresses() -> list[str]:
            return [self.sale(order["id"])["contact"]["email"] for order in orders]

        orders = [*self.orders, self.buyer.hold(self.shows[0])]
        self.buyer.pay(*orders)
        self.only_mail(self.buyer, "Your tickets")
        accepted(self.buyer.call("POST", orders[0], "/address", email="own@example.com"))
        self.assertEqual(addresses(), ["own@example.com", self.buyer.email, self.buyer.email])
        accepted(self.clerk.call("POST", orders[1], "/address", email="right@example.com"))
        self.assertEqual(addresses(), ["own@example.com", *["right@example.com"] * 2])

    def test_a_claimed_order_is_still_refunded_through_its_basket(self) -> None:
        self.buyer.pay(*self.orders)
        first, second = self.orders
        self.ann.does("POST", f"orders/{first['id']}/claim", token=first["token"])
        self.assertEqual([len(self.member.tickets(first)), len(self.buyer.tickets(second))], [1, 1])
        self.assertEqual(self.member.call("GET", second, "/payment").status, 401)
        self.cancel(self.shows[0])
        self.assert_paid(30)


class AtTheBoxOffice(WithAccount):
    way = Clerk

    def test_the_cash_report_counts_the_money_once_and_a_refund_when_it_is_paid_out(self) -> None:
        basket = self.clerk.pay(*self.orders, payment="terminal")
        self.assertEqual(self.cash_report(), {"terminal": [50, 0, 50]})
        self.cancel(self.shows[0])
        self.assert_money(counter=50, owed=20)
        self.assertEqual(self.cash_report(), {"terminal": [50, 0, 50]})
        self.pay_back(basket)
        self.assert_money(counter=30)
        self.assertEqual(self.cash_report(), {"terminal": [50, 20, 30]})
        [month] = self.seller.does("GET", "seller/statements")["test"]
        self.assertEqual(picked(month, "boxOffice", "net"), [30, 0])

    def test_staff_print_all_tickets_of_a_basket_at_once(self) -> None:
        basket = self.clerk.pay(*self.orders)
        codes = codes_in(self.pdf(f"/api/orders/{basket['id']}/tickets.pdf"))
        self.assertEqual([self.seller.scan({"code": code}) for code in codes], ["201"] * 2)

    def test_a_corrected_contact_gives_its_address_to_the_other_orders(self) -> None:
        self.buyer.pay(*self.orders)
        accepted(self.buyer.call("PUT", self.orders[0], "/contact", name="Kim Li",
                                 email="right@example.com"))
        self.assertEqual([picked(self.sale(order["id"])["contact"], "name", "email")
                          for order in self.orders],
                         [["Kim Li", "right@example.com"], ["Kim Lee", "right@example.com"]])

    def test_an_order_without_an_address_joins_the_others(self) -> None:
        self.clerk.pay(self.clerk.hold(self.shows[0], email=""), *self.orders)
        self.assert_paid(70)
        self.assertIn("Bolero", self.only_mail(self.clerk, "Your tickets").text)

    def test_staff_drop_an_order_and_it_cannot_be_paid_alone(self) -> None:
        self.assertTrue(self.sale(self.orders[0]["id"])["needsBasket"])
        accepted(self.clerk.call("DELETE", self.orders[0], "/hold"))
        self.assertEqual([self.available(show) for show in self.shows], [50, 49])

    def test_only_the_sellers_staff_record_cash(self) -> None:
        order = self.member.hold(self.shows[0])
        for person in self.ann, Team(self, self.ben).owner:
            self.assertIn(Clerk(person, "").try_pay(order).status, (401, 403))
        self.assertEqual(self.status(order), ["created"])


class Rules(TwoShows):
    def test_an_order_whose_sale_has_closed_can_be_removed(self) -> None:
        """The other order keeps its place, and only it is charged."""
        self.edit(self.shows[0], saleClosesAt="2020-01-01T00:00")
        accepted(self.buyer.call("DELETE", self.orders[0]))
        self.assertEqual(self.available(self.shows[1]), 49)
        self.buyer.pay(self.orders[1], due=30)
        self.assertEqual(self.status(*self.orders), ["cancelled", "complete"])
        self.assert_paid(30)

    def test_a_decline_leaves_the_orders_reserved(self) -> None:
        self.assertEqual(self.buyer.try_pay(*self.orders, card="chargeDeclined").status, 402)
        self.settles_at(lambda: self.status(*self.orders), UNPAID)
        self.buyer.pay(*self.orders)
        self.assert_paid(50)

    def test_the_metrics_count_a_baskets_decline_once(self) -> None:
        def declines() -> int:
            text = self.node.get("/metrics", self.operator.headers).text
            return int(re.findall(r"(?m)^usher_payments_declined_total (\d+)", text)[0])

        before = declines()
        self.assertEqual(self.buyer.try_pay(*self.orders, card="chargeDeclined").status, 402)
        self.buyer.pay(*self.orders)
        self.settles_at(declines, before + 1)

    def test_another_amount_than_the_buyer_saw_is_not_charged(self) -> None:
        self.assert_error(self.buyer.try_pay(*self.orders, due=49.99), REFUSED, "due")
        self.assertEqual([self.status(*self.orders), self.money()], [UNPAID, {}])

    def test_a_malformed_basket_gets_an_error_at_its_field(self) -> None:
        good = {"orders": self.orders, "paymentMethod": "pm_card_visa"}
        for field, body in (("orders", {"orders": []}), ("orders", {"orders": "all"}),
                            ("orders[1].id", {"orders": [self.orders[0], {"id": "x"}]}),
                            ("giftCards", {"giftCards": "ABCD"}),
                            ("giftCards[0].code", {"giftCards": [{}]}),
                            ("due", {"due": "much"}), ("payment", {"payment": "shells"})):
            self.assert_error(self.ann.call("POST", "baskets", **good | body),
                              "400 invalid_basket", field)
        self.assert_error(self.ann.call("POST", "baskets", orders=self.orders), REFUSED,
                          "paymentMethod")
        self.assertEqual(self.status(*self.orders), UNPAID)

    def test_an_order_that_is_named_twice_is_not_paid_twice(self) -> None:
        self.assertEqual(self.buyer.quote(*self.orders, self.orders[0])["due"], 50)

    def test_it_takes_only_the_callers_orders_for_one_sellers_shows(self) -> None:
        [ticket] = self.ben.book(self.shows[0])
        self.ben.resell(ticket)
        for order, error in (
                (self.other.hold(self.shows[0]), "401 not_authorized"),
                (self.buyer.hold(self.ben.publish()), REFUSED),
                (order_in(self.buyer.try_order(ticketId=self.seller.sell())), REFUSED),
                (order_in(self.buyer.try_order(ticketId=ticket["id"])), REFUSED)):
            self.assert_error(self.buyer.try_pay(*self.orders, order), error, "orders[2]")
        self.buyer.pay(*self.orders)

    def test_it_takes_thirty_orders(self) -> None:
        orders = self.orders + [self.buyer.hold(self.seller.publish()) for _ in range(29)]
        self.assert_error(self.buyer.try_pay(*orders), "400 invalid_basket", "orders", "30")
        self.buyer.pay(*orders[:30])
        self.assertEqual(self.status(*orders), ["complete"] * 30 + ["created"])
        self.assert_paid(610)

    def test_rival_payments_charge_each_order_once(self) -> None:
        first, second = self.orders
        together(partial(self.buyer.try_pay, first, second),
                 partial(self.buyer.try_pay, second, first),
                 partial(self.ann.tries_to_pay, first))
        self.settles_at(lambda: "awaiting:payment" in self.status(*self.orders), False)
        for order in self.orders:
            if self.status(order) == ["created"]:
                self.buyer.pay(order)
        self.assert_paid(50)

    def test_lists_of_orders_omit_the_basket(self) -> None:
        self.buyer.pay(*self.orders)
        ids = [order["id"] for order in self.orders]
        self.assertCountEqual([each["id"] for each in self.ann.does("GET", "orders")], ids)
        self.assertCountEqual(
            [each["orderId"] for each in self.seller.does("GET", "seller/orders")], ids)
        [month] = self.seller.does("GET", "seller/statements")["test"]
        self.assertEqual(picked(month, "count", "sales", "net"), [2, 50, 50])

    def test_each_order_has_its_own_events_and_the_basket_has_none(self) -> None:
        basket = self.buyer.pay(*self.orders)
        path = "events?after=0&subject=order:*,payment:*"

        def paid() -> list[str]:
            return sorted(each["data"]["orderId"] for each in self.ann.does("GET", path)
                          if each["subject"] == "payment:created")

        self.settles_at(paid, sorted(order["id"] for order in self.orders))
        self.assertNotIn(basket["id"], self.ann.call("GET", path).text)

    def test_a_blocked_sellers_orders_are_not_paid(self) -> None:
        self.block(self.seller)
        self.assert_error(self.buyer.try_pay(*self.orders), "400 order_cancelled", "orders[0]")
        self.assertEqual(self.money(), {})


class Challenges(TwoShows):
    def setUp(self) -> None:
        super().setUp()
        answer = self.buyer.try_pay(*self.orders, card=CHALLENGE)
        self.assertEqual([answer.status, answer.json["payment"]["status"]],
                         [202, "requires_action"])
        self.basket: Order = self.orders[0] | order_in(answer)

    def answer(self, challenge: str) -> None:
        accepted(self.buyer.call("POST", self.basket, "/payment/sync", challenge=challenge))

    def test_the_orders_are_locked_until_it_is_passed_also_after_a_restart(self) -> None:
        self.restart()
        self.assertEqual(self.status(*self.orders), ["awaiting:payment"] * 2)
        second = self.orders[1]
        self.assertEqual([outcome(self.buyer.call("DELETE", second)),
                          self.buyer.owner_of(second).tries_to_pay(second)],
                         ["400 payment_in_flight"] * 2)
        self.answer("pass")
        self.settles_at(lambda: self.status(*self.orders), PAID)
        self.assert_paid(50)

    def test_a_failed_challenge_frees_the_orders(self) -> None:
        self.answer("fail")
        self.settles_at(lambda: self.status(self.basket, *self.orders), ["cancelled", *UNPAID])
        self.assertEqual(self.money(), {})

    def test_the_buyer_can_give_it_up(self) -> None:
        accepted(self.buyer.call("DELETE", self.basket))
        self.settles_at(lambda: self.status(*self.orders), UNPAID)

    def test_another_card_ends_it(self) -> None:
        self.buyer.pay(*self.orders, card="mastercard")
        self.assertEqual(self.status(self.basket, *self.orders), ["cancelled", *PAID])
        self.assert_paid(50)

    def test_a_show_that_is_cancelled_meanwhile_is_refunded_after_the_payment(self) -> None:
        self.cancel(self.shows[0])
        self.answer("pass")
        self.settles_at(lambda: self.valid(*self.orders), [0, 1])
        self.assert_paid(30)


class GuestsChallenges(Challenges):
    way = GuestBuyer


class Afterwards(TwoShows):
    def test_a_refund_of_one_order_goes_back_through_the_basket(self) -> None:
        basket = self.buyer.pay(*self.orders)
        self.documents(self.orders[1]["id"], 1)
        accepted(self.clerk.call("POST", self.orders[1], "/refunds", amount=5))
        self.assert_paid(45)
        self.documents(self.orders[1]["id"], 2)
        accepted(self.clerk.call("POST", self.orders[1], "/refunds"))
        self.assert_paid(20)
        self.assertEqual([self.buyer.sale(basket)["refunded"], self.valid(*self.orders)],
                         [30, [1, 0]])
        self.assertEqual([each["total"] for each in self.documents(self.orders[1]["id"], 3)],
                         [30, -5, -25])

    def test_a_basket_itself_takes_no_ordinary_refund(self) -> None:
        basket = self.buyer.pay(*self.orders)
        self.assertIn(self.clerk.call("POST", basket, "/refunds", amount=5).status, (400, 409))
        self.assert_paid(50)

    def test_the_seller_refunds_all_that_it_bought_once(self) -> None:
        path = f"baskets/{self.buyer.pay(*self.orders)['id']}/refunds"
        self.assertEqual(self.ann.call("POST", path).status, 401)
        for _ in range(2):
            self.seller.does("POST", path)
        self.assert_money()
        self.assertEqual([self.valid(*self.orders), self.takings(*self.shows)], [[0, 0], [0, 0]])

    def test_cancellations_are_refunded_despite_a_crash(self) -> None:
        self.buyer.pay(*self.orders)
        self.cancel(*self.shows)
        self.restart()
        self.assert_money()

    def test_a_reseller_is_paid_through_the_basket(self) -> None:
        self.buyer.pay(*self.orders)
        [ticket] = self.buyer.tickets(self.orders[0])
        self.ann.resell(ticket, 15)
        self.ben.buy(ticket["id"])
        self.assert_paid(50)
        self.cancel(self.shows[0])
        self.assert_paid(30)

    def test_a_chargeback_voids_nothing_and_a_refund_then_pays_nothing_twice(self) -> None:
        basket = self.buyer.pay(*self.orders, card="laterDispute")
        self.documents(self.orders[0]["id"], 1)
        self.charge_back(basket)
        self.assert_money()
        self.assertEqual(self.valid(*self.orders), [1, 1])
        [ticket] = self.buyer.tickets(self.orders[0])
        self.assert_error(self.ann.call("POST", f"tickets/{ticket['id']}/resale", price=10),
                          "400 payment_disputed")
        self.seller.does("POST", f"baskets/{basket['id']}/refunds")
        self.assertEqual(self.valid(*self.orders), [0, 0])
        self.assertEqual(self.documents(self.orders[0]["id"], 2)[1]["total"], -20)
        self.assert_money()
        self.assertEqual(self.seller.does("GET", "seller/totals")["test"]["net"], 0)

    def test_a_refund_that_the_bank_sends_back_stays_owed_and_the_ticket_stays_void(self) -> None:
        basket = self.buyer.pay(*self.orders, card="refundFail")
        accepted(self.clerk.call("POST", self.orders[0], "/refunds"))

        def refunds() -> list[str]:
            sale = self.operator.does("POST", f"orders/{basket['id']}/payment/sync")
            return [each["status"] for each in sale["refunds"]][:1]

        self.settles_at(refunds, ["failed"])
        self.assert_paid(50, owed=20)
        self.assertEqual(self.valid(*self.orders), [0, 1])


class Expiry(BasketShop):
    settings = BasketShop.settings | {"orders.lifetime": "2s"}

    def test_an_order_expires_only_when_its_basket_has_ended(self) -> None:
        show = self.seller.publish()
        order = self.member.hold(show)
        basket = self.member.pay(order, card=CHALLENGE)
        later = self.member.hold(show)
        self.settles_at(lambda: self.status(later), ["cancelled"])
        self.assertEqual(self.status(order), ["awaiting:payment"])
        accepted(self.member.call("POST", basket, "/payment/sync", challenge="fail"))
        self.settles_at(lambda: self.available(show), 50)


if __name__ == "__main__":
    unittest.main()
