"""Gift cards are bought, spent in parts, refunded, and given for returned tickets."""
import unittest
from contextlib import suppress
from functools import partial
from http.client import HTTPException

from basket_shop import CHALLENGE, REFUSED, BasketShop, in_hours
from buyers import Buyer, Clerk, GuestBuyer, accepted, cards, order_in
from mail_server import text_in
from office_shop import PERIOD, picked
from person import PASSWORD, Person
from program import eventually, serve_cluster
from shared_shop import together

UNKNOWN = "400 unknown_gift_card"
WRONG_CODE = "ABCD-EFGH-JKMN-PQRS"


class CardShop(BasketShop):
    def setUp(self) -> None:
        super().setUp()
        self.sell_gift_cards()
        self.show = self.seller.publish(taxRate=7, returnHoursBefore=24, returnFee=2)

    def outstanding(self) -> float:
        return float(self.seller.does("GET", "seller/gift-cards")["outstanding"])


class WithAccount(CardShop):
    sends_mail = True

    def test_a_card_is_printed_and_mailed_and_is_an_untaxed_debt_of_the_seller(self) -> None:
        card = self.buyer.buy_gift_card(25)
        code, sale = self.buyer.code_of(card), self.buyer.sale(card)
        self.assertRegex(code, r"^\w{4}(-\w{4}){3}$")
        self.assertEqual([sale["items"], sale.get("invoices"), sale["giftCard"]["balance"]],
                         [[], None, 25])
        printed = self.buyer.call("GET", card, "/gift-card.pdf").text.encode("latin-1")
        for pdf in printed, self.only_mail(self.buyer, "Your gift card").pdf:
            self.assertEqual([each in text_in(pdf) for each in (code, "25.00")], [True, True])
        self.assert_paid(25, gift_cards=25)
        self.settles_at(self.outstanding, 25)
        [books] = self.seller.does("GET", "seller/books")["test"]
        self.assertEqual(picked(books, "giftCards", "income"), [25, 0])

    def test_it_is_spent_in_parts_also_after_a_restart(self) -> None:
        code = self.gift_card(25)
        self.buyer.pay(self.buyer.hold(self.show), giftCards=cards(code), due=0)
        self.restart()
        order = self.buyer.hold(self.show)
        typed = cards(" " + code.lower().replace("-", " "))
        quote = self.buyer.quote(order, giftCards=typed)
        self.assertEqual(picked(quote, "due", "giftCards"), [15, [{"amount": 5, "balance": 5}]])
        self.buyer.pay(order, giftCards=typed)
        self.assertEqual(self.balance(code), 0)
        self.assert_paid(15, gateway=25)
        self.settles_at(self.outstanding, 0)

    def test_a_ticket_is_returned_for_a_card_once(self) -> None:
        order = self.buyer.buy(self.show, 2)
        self.documents(order["id"], 1)
        body = {"ticketIds": self.buyer.ticket_ids(order)[:1], "giftCard": True}
        first, again = (accepted(self.buyer.call("POST", order, "/returns", key="once", **body))
                        for _ in range(2))
        self.assertEqual([first["amount"], again, self.valid(order)], [18, first, [1]])
        self.assertGreaterEqual(self.buyer.call("POST", order, "/returns", **body).status, 400)
        code = self.buyer.code_of({"id": first["giftCardId"], "token": first.get("token")})
        mail = self.only_mail(self.buyer, "Your gift card")
        self.assertIn(code, text_in(mail.pdf))
        self.assertRegex(mail.text, r"(?s)tickets that you returned.*return fee of \D*2\.00")
        self.assertEqual([each["total"] for each in self.documents(order["id"], 2)], [40, -18])
        self.assert_paid(40, gift_cards=18)
        self.assertEqual([self.balance(code), self.available(self.show)], [18, 49])


class AsGuest(WithAccount):
    way = GuestBuyer

    def test_a_claimed_card_keeps_its_code(self) -> None:
        card = self.buyer.buy_gift_card(25)
        code = self.buyer.code_of(card)
        self.ann.does("POST", f"orders/{card['id']}/claim", token=card["token"])
        self.assertEqual([each["giftCard"]["code"] for each in self.ann.does("GET", "gift-cards")],
                         [code])


class AtTheBoxOffice(WithAccount):
    way = Clerk

    def test_cash_for_a_card_is_reported_once_and_moves_to_the_online_sale(self) -> None:
        code = self.clerk.code_of(self.clerk.buy_gift_card(25))
        self.member.pay(self.member.hold(self.show), giftCards=cards(code))
        self.assertEqual(self.cash_report(), {"cash": [25, 0, 25]})
        self.assert_money(counter=25, gift_cards=5)
        [month] = self.seller.does("GET", "seller/statements")["test"]
        self.assertEqual(picked(month, "giftCards", "fromBoxOffice"), [5, 25])

    def test_the_cash_report_has_gift_cards_apart(self) -> None:
        self.clerk.buy(self.show)
        accepted(self.clerk.call("POST", self.clerk.buy_gift_card(25), "/refunds", amount=10))
        [line] = self.seller.does("GET", f"box-office/report?{PERIOD}")["test"]
        self.assertEqual(picked(line, "sales", "giftCardSales", "refunds", "giftCardRefunds"),
                         [45, 25, 10, 10])

    def test_staff_give_credit_after_the_deadline_and_can_waive_the_fee(self) -> None:
        order = self.member.buy(self.show)
        self.edit(self.show, **in_hours(2))
        self.assert_error(self.member.call("POST", order, "/returns", giftCard=True),
                          "409 not_returnable")
        credit = accepted(self.clerk.call("POST", order, "/returns", giftCard=True, waiveFee=True))
        self.assertEqual(credit["amount"], 20)
        self.assert_money(gateway=20, gift_cards=20)


class Selling(CardShop):
    def test_only_a_seller_who_offers_cards_sells_them_and_sold_ones_stay_valid(self) -> None:
        code, offers = self.gift_card(25), f"sellers/{self.seller.id}/offers"
        self.assertTrue(self.visitor.does("GET", offers)["giftCards"])
        self.seller.does("PUT", "seller/gift-cards", onSale=False)
        self.assertFalse(self.visitor.does("GET", offers)["giftCards"])
        self.assert_error(self.buyer.try_gift_card(25), REFUSED)
        self.assert_error(Buyer(self.ann, self.ben.id).try_gift_card(25), REFUSED)
        self.buyer.pay(self.buyer.hold(self.show), giftCards=cards(code), due=0)

    def test_a_bad_card_gets_an_error_at_its_field(self) -> None:
        for amount in 0, -1, 10_000.01, 1.001, "much", None:
            self.assert_error(self.buyer.try_gift_card(amount), "400 invalid_gift_card", "amount")
        answer = self.guest.try_gift_card(25, email="nobody")
        self.assertEqual([answer.status, answer.json["errors"][0]["field"]], [400, "email"])
        self.assertIn(self.buyer.try_gift_card(25, payment="cash").status, (401, 403))
        self.assertEqual(self.balance(self.gift_card(10_000)), 10_000)

    def test_an_unpaid_card_has_no_code_and_no_card_pays_for_it(self) -> None:
        card = order_in(self.buyer.try_gift_card(25))
        self.assertNotIn("code", self.buyer.sale(card)["giftCard"])
        self.assertGreaterEqual(self.buyer.call("GET", card, "/gift-card.pdf").status, 400)
        self.assert_error(self.buyer.try_pay(card, giftCards=cards(self.gift_card(25))), REFUSED)

    def test_only_its_buyer_sees_the_code_of_a_card_that_was_bought_online(self) -> None:
        card = self.buyer.buy_gift_card(25)
        code = self.buyer.code_of(card)
        self.assertEqual([each["orderId"] for each in self.ann.does("GET", "gift-cards")],
                         [card["id"]])
        self.assertEqual([self.ben.does("GET", "gift-cards"), self.ann.does("GET", "orders")],
                         [[], []])
        [sold] = self.seller.does("GET", "seller/gift-cards/sold")
        self.assertEqual(sold["giftCard"], {"value": 25, "balance": 25})
        for person in self.clerk, self.other:
            self.assertIn(person.call("GET", card, "/gift-card.pdf").status, (401, 403))
        self.assertEqual([person.does("POST", "gift-cards/balances", code=code).get("orderId")
                          for person in (self.visitor, self.ben, self.seller)],
                         [None, None, card["id"]])

    def test_the_accounts_export_has_the_card_without_its_code(self) -> None:
        card = self.buyer.buy_gift_card(25)
        export = self.ann.call("GET", "users/me/export")
        self.assertEqual([each["orderId"] for each in export.json["payments"]], [card["id"]])
        self.assertNotIn(self.buyer.code_of(card), export.text)

    def test_a_seller_with_an_unspent_card_cannot_close_the_account(self) -> None:
        self.cancel(self.show)
        card = self.buyer.buy_gift_card(25)
        self.settles_at(self.outstanding, 25)
        self.assertIn("account_in_use", self.seller.tries("DELETE", "users/me", password=PASSWORD))
        accepted(self.clerk.call("POST", card, "/refunds"))
        self.assert_money()
        self.settles_at(lambda: self.seller.tries("DELETE", "users/me", password=PASSWORD), "204")

    def test_an_account_does_not_close_while_its_card_is_being_paid(self) -> None:
        card = self.buyer.pay_alone(order_in(self.buyer.try_gift_card(25)), CHALLENGE)
        self.assertIn("account_in_use", self.ann.tries("DELETE", "users/me", password=PASSWORD))
        accepted(self.buyer.call("DELETE", card))
        self.settles_at(lambda: self.ann.tries("DELETE", "users/me", password=PASSWORD), "204")

    def test_blocking_a_buyer_cancels_the_unpaid_card(self) -> None:
        card = order_in(self.buyer.try_gift_card(25))
        self.block(self.ann)
        self.settles_at(lambda: self.status(card), ["cancelled"])

    def test_a_blocked_seller_sells_no_card(self) -> None:
        card = order_in(self.buyer.try_gift_card(25))
        self.block(self.seller)
        self.assertGreaterEqual(self.buyer.try_gift_card(25).status, 400)
        self.assertNotEqual(self.ann.tries_to_pay(card), "201")
        self.assertEqual(self.money(), {})


class Spending(CardShop):
    def test_two_cards_give_only_the_price(self) -> None:
        codes = [self.gift_card(25) for _ in range(2)]
        order = self.buyer.hold(self.seller.publish(price=42.80, taxRate=7))
        basket = self.ann.does("POST", "baskets", orders=[order], giftCards=cards(*codes))
        self.assertEqual([self.balance(code) for code in codes], [0, 7.20])
        self.assertNotIn("gateway", self.money({"id": basket["orderId"]}))
        self.assertEqual(picked(self.documents(order["id"], 1)[0], "total", "tax"), [42.80, 2.80])
        self.assert_money(gateway=50, gift_cards=7.20)

    def test_one_balance_does_not_pay_twice(self) -> None:
        code = self.gift_card(30)
        orders = [self.buyer.hold(self.seller.publish()) for _ in range(10)]
        together(*(partial(self.buyer.try_pay, order, giftCards=cards(code), due=0)
                   for order in orders))
        self.restart()
        self.settles_at(lambda: sorted(self.status(*orders)), ["complete"] + ["created"] * 9)
        self.assertEqual(self.balance(code), 10)

    def test_the_buyer_can_take_less_from_a_card(self) -> None:
        code = self.gift_card(25)
        self.buyer.pay(self.buyer.hold(self.show), giftCards=[{"code": code, "amount": 7.5}],
                       due=12.5)
        self.assertEqual(self.balance(code), 17.5)

    def test_a_card_that_cannot_pay_is_named_and_the_order_stays(self) -> None:
        good, empty = self.gift_card(5), self.gift_card(20)
        self.buyer.pay(self.buyer.hold(self.show), giftCards=cards(empty))
        self.ben.does("PUT", "seller/gift-cards", onSale=True)
        stranger = Buyer(self.ann, self.ben.id)
        foreign = stranger.code_of(stranger.buy_gift_card(25))
        order = self.buyer.hold(self.show)
        for code, error, cause in ((empty, REFUSED, "empty"), (WRONG_CODE, UNKNOWN, "no gift card"),
                                   (foreign, REFUSED, "another seller"), (good, REFUSED, "twice")):
            self.assert_error(self.buyer.try_pay(order, giftCards=cards(good, code)), error,
                              "giftCards[1]", cause)
        self.assertEqual([self.status(order), self.balance(good)], [["created"], 5])

    def test_a_purchase_takes_five_cards(self) -> None:
        codes, order = [self.gift_card(3) for _ in range(6)], self.buyer.hold(self.show)
        self.assert_error(self.buyer.try_pay(order, giftCards=cards(*codes)), "400 invalid_basket",
                          "giftCards", "5")
        self.buyer.pay(order, giftCards=cards(*codes[:5]), due=5)

    def test_a_card_is_used_two_hundred_times(self) -> None:
        show, card = self.seller.publish(capacity=201, price=1), cards(self.gift_card(300))
        for _ in range(200):
            self.clerk.pay(self.clerk.hold(show, email=""), giftCards=card)
        self.assert_error(self.buyer.try_pay(self.buyer.hold(show), giftCards=card), REFUSED,
                          "giftCards[0]")

    def test_a_challenge_reserves_the_amount_and_a_decline_frees_it(self) -> None:
        card = self.other.buy_gift_card(15)
        code = self.other.code_of(card)
        basket = self.buyer.pay(self.buyer.hold(self.show), giftCards=cards(code), card=CHALLENGE)
        self.assertEqual(self.balance(code), 0)
        self.assertGreaterEqual(self.clerk.call("POST", card, "/refunds", amount=1).status, 400)
        accepted(self.buyer.call("POST", basket, "/payment/sync", challenge="fail"))
        self.settles_at(lambda: self.balance(code), 15)


class Refunds(CardShop):
    def test_a_refund_goes_to_the_card_first(self) -> None:
        code, order = self.gift_card(15), self.buyer.hold(self.show, 2)
        self.buyer.pay(order, giftCards=cards(code))
        accepted(self.clerk.call("POST", order, "/refunds", amount=10))
        self.assert_money(gateway=40, gift_cards=10)
        self.cancel(self.show)
        self.assert_money(gateway=15, gift_cards=15)
        self.assertEqual(self.balance(code), 15)

    def test_a_reseller_who_paid_with_a_card_is_paid_on_it(self) -> None:
        code, order = self.gift_card(20), self.buyer.hold(self.show)
        self.buyer.pay(order, giftCards=cards(code))
        [ticket] = self.buyer.tickets(order)
        self.ann.resell(ticket, 12)
        resale = order_in(self.other.try_order(ticketId=ticket["id"]))
        self.assert_error(self.other.try_pay(resale, giftCards=cards(self.gift_card(1))), REFUSED)
        self.other.pay_alone(resale)
        self.assert_money(gateway=33, gift_cards=13)

    def test_staff_refund_only_the_free_balance(self) -> None:
        card = self.other.buy_gift_card(50)
        code = self.other.code_of(card)
        self.buyer.pay(self.buyer.hold(self.show), giftCards=cards(code))
        self.assertEqual(self.other.call("POST", card, "/refunds").status, 401)
        self.assert_error(self.clerk.call("POST", card, "/refunds", amount=30.01),
                          "400 refund_too_large")
        accepted(self.clerk.call("POST", card, "/refunds", amount=10))
        self.assert_money(gateway=40, gift_cards=20)
        self.assertEqual(accepted(self.clerk.call("POST", card, "/refunds"))["amount"], 20)
        self.assert_money(gateway=20)
        self.cancel(self.show)
        self.settles_at(lambda: self.balance(code), 20)

    def test_a_refunded_credit_goes_back_to_the_tickets_charge(self) -> None:
        order = self.buyer.buy(self.show)
        credit = accepted(self.buyer.call("POST", order, "/returns", giftCard=True))
        accepted(self.clerk.call("POST", {"id": credit["giftCardId"]}, "/refunds"))
        self.assert_money(gateway=2)

    def test_a_cancelled_show_gives_money_and_no_credit(self) -> None:
        order = self.buyer.buy(self.show)
        self.cancel(self.show)
        self.assertGreaterEqual(self.buyer.call("POST", order, "/returns", giftCard=True).status,
                                400)
        self.assert_money()

    def test_a_chargeback_stops_the_card_and_leaves_its_tickets_valid(self) -> None:
        card = self.other.pay_alone(order_in(self.other.try_gift_card(50)), "laterDispute")
        code, order = self.other.code_of(card), self.buyer.hold(self.show)
        self.buyer.pay(order, giftCards=cards(code))
        self.charge_back(card)
        answer = self.buyer.try_pay(self.buyer.hold(self.show), giftCards=cards(code))
        self.assertEqual(picked(answer.json["errors"][0], "code", "field"),
                         ["payment_disputed", "giftCards[0]"])
        self.assertEqual(self.valid(order), [1])


class Guessing(CardShop):
    def test_after_too_many_wrong_codes_a_right_one_tells_nothing(self) -> None:
        code, order = self.gift_card(25), self.buyer.hold(self.show)
        guesses = [self.ann.call("POST", "gift-cards/balances", code=each).status
                   for each in [code] * 31 + [WRONG_CODE] * 31 + [code]]
        self.assertEqual(guesses, [200] * 31 + [400] * 30 + [429] * 2)
        for attempt in self.buyer.try_quote, self.buyer.try_pay:
            self.assertEqual(attempt(order, giftCards=cards(code)).status, 429)


class InACluster(CardShop):
    data = "node2"

    @classmethod
    def start(cls, settings: None = None) -> None:
        if not cls.program.binary.with_name("libusher_raft.so").exists():
            raise unittest.SkipTest("this build has no Raft library")
        cls.nodes = cls.enterClassContext(serve_cluster([cls.program] * 3, cls.settings))
        cls.node = cls.nodes[1]

    def test_one_balance_does_not_pay_twice_through_three_nodes_of_which_one_dies(self) -> None:
        code = self.gift_card(30)
        orders = [self.buyer.hold(self.seller.publish()) for _ in range(10)]

        def pay(number: int) -> None:
            buyer = Buyer(Person(self.nodes[number % 3], self.ann.headers), self.seller.id)
            with suppress(OSError, HTTPException):
                buyer.try_pay(orders[number], giftCards=cards(code), due=0)

        def crash() -> None:
            eventually("the first basket", lambda: set(self.status(*orders[:3])) != {"created"}
                       or self.balance(code) < 30)
            self.nodes[0].process.crash()

        together(crash, *(partial(pay, number) for number in range(10)))

        def settled() -> list[str] | None:
            answers = [self.buyer.call("GET", order) for order in orders]
            states = [each.json.get("status") for each in answers]
            return states if set(states) <= {"created", "complete"} else None

        paid = eventually("the decisions", settled).count("complete")
        self.assertLessEqual(paid, 1)
        self.settles_at(lambda: self.balance(code), 30 - 20 * paid)


if __name__ == "__main__":
    unittest.main()
