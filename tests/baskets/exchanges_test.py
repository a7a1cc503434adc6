"""A ticket is exchanged for another seat, price or night."""
import unittest
from functools import partial

from basket_shop import CHALLENGE, REFUSED, BasketShop, in_hours
from buyers import Clerk, GuestBuyer, accepted, cards, order_in
from mail_server import codes_in
from office_shop import picked
from person import outcome, places
from shared_shop import together

NOT_TAKEN = "409 not_returnable"
AMOUNTS = "total", "credit", "fee", "due", "excess"


class TwoNights(BasketShop):
    def setUp(self) -> None:
        super().setUp()
        self.friday, self.saturday = self.night(30), self.night(40)

    def night(self, price: float, **fields: object) -> str:
        return str(self.seller.publish(price=price, taxRate=7, exchangeHoursBefore=24, **fields))


class WithAccount(TwoNights):
    def test_a_dearer_night_costs_the_difference(self) -> None:
        old = self.buyer.buy(self.friday, 2)
        self.documents(old["id"], 1)
        new = self.buyer.exchange(old, self.saturday)
        self.assertEqual(picked(self.buyer.quote(new), *AMOUNTS), [40, 30, 0, 10, 0])
        self.assertEqual(self.valid(old, new), [2, 0])
        basket = self.buyer.pay(new)
        self.assertEqual(self.valid(old, new), [1, 1])
        sale = self.buyer.sale(old)
        self.assertEqual([each.get("exchanged") for each in sale["items"]], [True, None])
        self.assertEqual([picked(each, "basketId", "amount", "pending")
                          for each in sale["contributions"]], [[basket["id"], 30, False]])
        self.assertEqual([each["total"] for each in self.documents(old["id"], 2)], [60, -30])
        self.assertEqual(self.documents(new["id"], 1)[0]["total"], 40)
        self.assert_paid(70)
        self.assertEqual(self.takings(self.friday, self.saturday), [30, 40])
        self.assertEqual([self.available(self.friday), self.available(self.saturday)], [49, 49])
        self.assertEqual([each["standing"] for each in self.seller.does("GET", "seller/orders")],
                         ["paid"] * 2)

    def test_a_cheaper_night_returns_the_difference_less_the_fee(self) -> None:
        self.edit(self.saturday, exchangeFee=2)
        old = self.buyer.buy(self.saturday)
        new = self.buyer.exchange(old, self.friday)
        self.assertEqual(picked(self.buyer.quote(new), *AMOUNTS), [30, 38, 2, 0, 8])
        self.buyer.pay(new)
        if self.way is Clerk:
            self.assert_money(counter=40, owed=8)
            self.pay_back(old)
        self.assert_paid(32)
        self.assertEqual(self.takings(self.friday, self.saturday), [30, 2])

    def test_another_seat_does_not_count_towards_the_limit_per_buyer(self) -> None:
        show, seats = self.seated_show(limitPerBuyer=1, exchangeHoursBefore=0)
        old = self.buyer.buy(show, items=[{"ticketIds": seats[:1]}])
        new = order_in(self.buyer.try_exchange(old, {"ticketIds": seats[3:]}))
        self.buyer.pay(new)
        plan = self.seller.does("GET", f"shows/{show}/seats")
        self.assertEqual([seat["available"] for seat in plan], [True, True, True, False])
        self.assert_paid(20)

    def test_the_answers_and_the_contact_follow(self) -> None:
        questions = [{"id": "meal", "text": "Meal", "perTicket": True, "required": True}]
        for show in self.friday, self.saturday:
            self.edit(show, questions=questions)
        old = self.buyer.buy(self.friday, ticketAnswers=[{"meal": "Fish"}])
        new = self.buyer.exchange(old, self.saturday)
        self.buyer.pay(new)
        self.assertEqual([row["Meal"] for row in self.rows(f"shows/{self.saturday}/sales.csv")],
                         ["Fish"])
        self.assertEqual(self.sale(new["id"]).get("contact"), self.sale(old["id"]).get("contact"))

    def test_a_repeat_exchanges_once_also_after_a_restart(self) -> None:
        old = self.buyer.buy(self.friday, 2)
        new = self.buyer.exchange(old, self.saturday)
        basket = self.buyer.pay(new, key="once")
        self.restart()
        self.assertEqual(self.buyer.pay(new, key="once"), basket)
        self.assertEqual(self.valid(old, new), [1, 1])
        self.assert_paid(70)


class AsGuest(WithAccount):
    way = GuestBuyer

    def test_the_old_orders_token_is_needed(self) -> None:
        old, other = self.buyer.buy(self.friday), self.new_guest().buy(self.friday)
        self.assert_error(self.buyer.try_exchange(old, places(self.saturday), token=other["token"]),
                          "401 not_authorized")

    def test_a_claimed_order_is_exchanged_by_its_account_only(self) -> None:
        old = self.buyer.buy(self.friday)
        exchange = {"orderId": old["id"], "ticketIds": self.buyer.ticket_ids(old)}
        self.ann.does("POST", f"orders/{old['id']}/claim", token=old["token"])
        self.assertIn(self.buyer.try_order(**places(self.saturday),
                                           exchange=exchange | {"token": old["token"]}).status,
                      (401, 403))
        self.member.pay(self.member.exchange({"id": old["id"]}, self.saturday))
        self.assertEqual(self.valid(old), [0])
        self.assert_paid(40)


class AtTheBoxOffice(WithAccount):
    way = Clerk

    def test_staff_exchange_without_terms_and_after_the_deadline(self) -> None:
        for terms in {"exchangeHoursBefore": None}, {"exchangeHoursBefore": 24} | in_hours(2):
            old = self.clerk.buy(self.friday)
            self.edit(self.friday, **terms)
            self.clerk.pay(self.clerk.exchange(old, self.saturday))
        self.assertEqual(self.cash_report(), {"cash": [80, 0, 80]})

    def test_a_seat_gets_another_price_by_an_exchange_and_a_move_back(self) -> None:
        show, seats = self.seated_show(categories=[
            {"name": "Floor", "price": 20}, {"name": "Child", "price": 12, "sharesWith": "Floor"}])
        old = self.member.buy(show, items=[{"category": "Floor", "ticketIds": seats[:1]}])
        new = order_in(self.clerk.try_exchange(
            old, {"items": [{"category": "Child", "ticketIds": seats[3:]}]}))
        self.clerk.pay(new)
        accepted(self.clerk.call("POST", new, "/move", moves=[{"from": seats[3], "to": seats[0]}]))
        [item] = self.sale(new["id"])["items"]
        self.assertEqual(picked(item, "ticketId", "price"), [seats[0], 12])
        self.assertEqual(self.seller.scan(self.member.tickets(new)[0]), "201")
        self.assert_money(gateway=12)

    def test_only_staff_waive_the_fee(self) -> None:
        self.edit(self.friday, exchangeFee=2)
        new = self.clerk.exchange(self.clerk.buy(self.friday), self.saturday, waiveFee=True)
        self.assertEqual(picked(self.clerk.quote(new), "fee", "due"), [0, 10])
        answer = self.member.try_exchange(self.member.buy(self.friday), places(self.saturday),
                                          waiveFee=True)
        if answer.status == 201:
            self.assertEqual(self.member.quote(order_in(answer))["fee"], 2)

    def test_an_online_buyer_pays_the_difference_in_cash_and_gets_each_part_back(self) -> None:
        old = self.member.buy(self.friday)
        new = self.clerk.exchange(old, self.saturday)
        basket = self.clerk.pay(new)
        self.assertEqual(len(self.member.tickets(new)), 1)
        self.assert_money(gateway=30, counter=10)
        self.assertEqual(self.cash_report(), {"cash": [10, 0, 10]})
        self.cancel(self.saturday)
        self.assert_money(counter=10, owed=10)
        self.pay_back(basket)
        self.assert_money()


class Money(TwoNights):
    def test_the_discount_counts_and_each_charge_is_refunded_by_what_it_gave(self) -> None:
        code = self.seller.does("POST", "codes", showId=self.friday, percentOff=20)["code"]
        old = self.buyer.buy(self.friday, 2, code=code)
        self.assert_paid(48)
        given, kept = self.buyer.tickets(old)
        new = self.buyer.exchange(old, self.saturday)
        self.assertEqual(self.buyer.quote(new)["due"], 16)
        self.assertEqual(self.buyer.try_pay(new, card="chargeDeclined").status, 402)
        self.assertEqual(self.valid(old, new), [2, 0])
        self.assertEqual(self.ann.pass_of(given)["code"], given["code"])
        basket = self.buyer.pay(new)
        self.assertEqual([self.valid(old, new), self.seller.scan(given)[:3]], [[1, 1], "410"])
        self.assert_paid(64)
        self.cancel(self.saturday)
        self.assert_paid(24)
        self.assertEqual([self.money(each).get("gateway") for each in (old, basket)], [24, None])
        self.assertEqual(self.seller.scan(kept), "201")

    def test_cancelling_the_old_night_leaves_out_what_was_exchanged(self) -> None:
        old = self.buyer.buy(self.friday, 2)
        new = self.buyer.exchange(old, self.saturday)
        self.buyer.pay(new)
        self.cancel(self.friday)
        self.assert_paid(40)
        self.assertEqual(self.valid(old, new), [0, 1])
        self.cancel(self.saturday)
        self.restart()
        self.assert_money()

    def test_a_partly_refunded_ticket_gives_what_is_left_of_it(self) -> None:
        old = self.buyer.buy(self.friday, 2)
        accepted(self.clerk.call("POST", old, "/refunds", amount=10))
        self.assertEqual(self.clerk.quote(self.clerk.exchange(old, self.saturday))["credit"], 25)

    def test_a_fee_takes_at_most_the_tickets_value(self) -> None:
        self.edit(self.friday, exchangeFee=35)
        new = self.buyer.exchange(self.buyer.buy(self.friday), self.saturday)
        self.assertEqual(picked(self.buyer.quote(new), *AMOUNTS), [40, 0, 30, 40, 0])
        self.buyer.pay(new)
        self.assert_paid(70)

    def test_a_free_night_is_not_issued_before_the_old_ticket_has_ended(self) -> None:
        old = self.buyer.buy(self.friday)
        new = self.buyer.exchange(old, self.night(0))
        self.assertEqual([self.valid(old, new), self.ann.tries_to_pay(new)], [[1, 0], REFUSED])
        self.ann.does("POST", "baskets", orders=[new])
        self.assertEqual(self.valid(old, new), [0, 1])
        self.assert_money()

    def test_a_gift_card_pays_the_difference_and_is_refunded_first(self) -> None:
        code = self.gift_card(25)
        new = self.buyer.exchange(self.buyer.buy(self.friday), self.saturday)
        self.buyer.pay(new, giftCards=cards(code), due=0)
        self.assertEqual(self.balance(code), 15)
        accepted(self.clerk.call("POST", new, "/refunds", amount=12))
        self.assert_money(gateway=53, gift_cards=25)

    def test_a_ticket_is_exchanged_five_times_and_its_money_finds_the_way_back(self) -> None:
        order = self.buyer.buy(self.friday)
        for price in 40, 20, 50, 50, 10:
            show = self.night(price)
            order = self.buyer.exchange(order, show)
            self.buyer.pay(order)
            self.assert_paid(price)
        self.assert_error(self.buyer.try_exchange(order, places(self.friday)), NOT_TAKEN,
                          naming="5 times")
        self.cancel(show)
        self.assert_money()

    def test_a_new_ticket_is_resold_and_its_reseller_is_paid_from_both_charges(self) -> None:
        new = self.buyer.exchange(self.buyer.buy(self.friday), self.saturday)
        self.buyer.pay(new)
        [ticket] = self.buyer.tickets(new)
        self.ann.resell(ticket, 35)
        bought = self.ben.buy(ticket["id"])
        self.assert_paid(40)
        self.assertIs(self.ben.does("GET", f"orders/{bought['orderId']}/payment")["resale"], True)

    def test_a_later_chargeback_of_the_old_charge_leaves_the_new_ticket_valid(self) -> None:
        old = self.buyer.pay_alone(self.buyer.hold(self.friday), "laterDispute")
        new = self.buyer.exchange(old, self.saturday)
        self.buyer.pay(new)
        self.charge_back(old)
        self.assert_paid(10)
        self.assertEqual(self.valid(new), [1])
        self.assertIn("payment_disputed", self.buyer.try_exchange(new, places(self.friday)).text)
        self.cancel(self.saturday)
        self.assert_money()


class Rules(TwoNights):
    sends_mail = True

    def test_the_rules_of_the_new_night_hold(self) -> None:
        old = self.guest.buy(self.friday, 2)
        hidden = [{"name": "Floor", "price": 40, "capacity": 5, "hidden": True}]
        for error, rule in (
                ("400 buyer_limit", {"limitPerBuyer": 1}),
                ("403 account_required", {"needsAccount": True}),
                ("400 invalid_answer", {"questions": [{"id": "a", "text": "A", "required": True}]}),
                ("400 not_on_sale", {"saleOpensAt": "2036-01-01T00:00"}),
                ("403 waiting_room", {"waitingRoom": 5}),
                ("400 invalid_order", {"categories": hidden})):
            with self.subTest(rule):
                wanted = places(self.night(40, **rule), 2)
                self.assertEqual(outcome(self.guest.try_order(**wanted)), error)
                self.assert_error(self.guest.try_exchange(old, wanted, 2), error)
        self.assertEqual(self.valid(old), [2])

    def setUp(self) -> None:
        super().setUp()
        self.old = self.buyer.buy(self.friday, 2)
        self.ticket = self.buyer.tickets(self.old)[0]

    def attempt(self) -> str:
        return str(outcome(self.buyer.try_exchange(self.old, places(self.saturday),
                                                   ticketIds=[self.ticket["id"]])))

    def test_the_deadline_moves_with_the_show_and_holds_when_the_buyer_pays(self) -> None:
        self.edit(self.friday, **in_hours(25))
        new = self.buyer.exchange(self.old, self.saturday)
        self.edit(self.friday, **in_hours(23))
        self.assertEqual([self.attempt(), outcome(self.buyer.try_pay(new))], [NOT_TAKEN] * 2)
        self.assertEqual(self.valid(self.old), [2])

    def test_without_terms_a_buyer_exchanges_nothing(self) -> None:
        self.assertNotIn("exchangeHoursBefore", self.edit(self.friday, exchangeHoursBefore=None))
        self.assertEqual(self.attempt(), NOT_TAKEN)

    def test_bad_terms_get_an_error_at_their_field(self) -> None:
        for field, body in (("exchangeHoursBefore", {"exchangeHoursBefore": 8761}),
                            ("exchangeHoursBefore", {"exchangeHoursBefore": "", "exchangeFee": 2}),
                            ("exchangeFee", {"exchangeFee": -1})):
            self.assert_error(self.seller.call("PUT", f"shows/{self.friday}", **body),
                              "400 invalid_show", field)

    def test_a_production_passes_its_terms_to_its_dates(self) -> None:
        production = self.seller.does(
            "POST", "productions", title="Hamlet", venue="Hall", timeZone="UTC",
            dates=["2037-06-14T19:30"], categories=[{"name": "Floor", "price": 9, "capacity": 9}],
            exchangeHoursBefore=48)
        path = f"productions/{production['id']}"
        [date] = self.seller.does("PUT", path, exchangeFee=1.5)["dates"]
        self.settles_at(lambda: picked(self.seller.call("GET", f"shows/{date['id']}").json,
                                       "exchangeHoursBefore", "exchangeFee"), [48, 1.5])

    def test_only_an_unused_ticket_that_the_buyer_still_holds_is_exchanged(self) -> None:
        def resell() -> None:
            self.ann.resell(self.ticket)
            self.ben.buy(self.ticket["id"])

        for name, change in {"used": lambda: self.seller.scan(self.ticket),
                             "given away": lambda: self.ann.transfer(self.ticket, self.ben),
                             "offered": lambda: self.ann.resell(self.ticket), "resold": resell,
                             "refunded": lambda: self.seller.refund(self.ticket)}.items():
            with self.subTest(name):
                self.old = self.buyer.buy(self.friday, 2)
                self.ticket = self.buyer.tickets(self.old)[0]
                new = self.buyer.exchange(self.old, self.saturday)
                change()
                self.assert_error(self.buyer.try_pay(new), NOT_TAKEN, "orders[0]", "The ticket")
                self.assertEqual(self.valid(new), [0])

    def test_it_needs_the_callers_paid_order_and_a_show_of_its_seller(self) -> None:
        wanted, ticket = places(self.saturday), [self.ticket["id"]]
        unpaid = self.buyer.hold(self.friday)
        for answer in (
                self.other.try_order(**wanted, exchange={"orderId": self.old["id"],
                                                         "ticketIds": ticket}),
                self.buyer.try_exchange(self.old, places(self.ben.publish())),
                self.buyer.try_exchange(self.old, wanted, ticketIds=[]),
                self.buyer.try_exchange(self.old, wanted, ticketIds=["0" * 24]),
                self.buyer.try_exchange(unpaid, wanted, ticketIds=[
                    self.buyer.sale(unpaid)["items"][0]["ticketId"]])):
            self.assertIn(answer.status, (400, 401, 409), answer.text)
        self.assertEqual(self.available(self.saturday), 50)

    def test_the_rules_of_the_new_show_hold(self) -> None:
        self.edit(self.saturday, limitPerBuyer=1)
        self.buyer.buy(self.saturday)
        self.assertEqual(self.attempt(), "400 buyer_limit")
        self.seller.does("POST", f"shows/{self.saturday}/stop")
        self.assertEqual(self.attempt(), "400 not_on_sale")
        self.saturday = self.night(40, capacity=1)
        self.other.buy(self.saturday)
        self.assertEqual(self.attempt(), "400 sold_out")

    def test_an_exchange_that_is_given_up_does_not_raise_the_limit_per_buyer(self) -> None:
        self.edit(self.friday, limitPerBuyer=2)
        first = self.buyer.exchange(self.old, self.friday)
        second = self.buyer.try_exchange(self.old, places(self.friday))
        self.buyer.pay(first)
        if second.status == 201:
            self.assertGreaterEqual(self.buyer.try_pay(order_in(second)).status, 400)
        self.assertEqual(self.ann.tries_to_hold(self.friday), "400 buyer_limit")

    def test_an_exchange_shares_no_basket(self) -> None:
        new = self.buyer.exchange(self.old, self.saturday)
        self.assert_error(self.buyer.try_pay(new, self.buyer.hold(self.friday)), REFUSED)

    def test_a_disputed_payment_exchanges_nothing(self) -> None:
        self.old = self.buyer.pay_alone(self.buyer.hold(self.friday), "createDispute")
        self.operator.does("POST", f"orders/{self.old['id']}/payment/sync")
        self.assert_error(self.buyer.try_exchange(self.old, places(self.saturday)), NOT_TAKEN,
                          naming="disputed")

    def test_during_a_challenge_the_old_ticket_is_locked(self) -> None:
        basket = self.buyer.pay(self.buyer.exchange(self.old, self.saturday), card=CHALLENGE)
        self.restart()
        path = f"tickets/{self.ticket['id']}"
        answers = [self.seller.scan(self.ticket),
                   self.ann.tries("POST", f"{path}/transfer", email=self.ben.email),
                   self.ann.tries("POST", f"{path}/resale", price=10),
                   outcome(self.clerk.call("POST", self.old, "/refunds",
                                           ticketIds=[self.ticket["id"]]))]
        self.assertEqual([each[0] for each in answers], ["4"] * 4, answers)
        accepted(self.buyer.call("POST", basket, "/payment/sync", challenge="fail"))
        self.settles_at(lambda: self.seller.scan(self.ticket), "201")

    def test_an_old_night_that_is_cancelled_during_a_challenge_refunds_what_is_left(self) -> None:
        new = self.buyer.exchange(self.old, self.saturday)
        basket = self.buyer.pay(new, card=CHALLENGE)
        self.cancel(self.friday)
        accepted(self.buyer.call("POST", basket, "/payment/sync", challenge="pass"))
        self.assert_paid(40)
        self.assertEqual(self.valid(self.old, new), [0, 1])

    def test_of_two_exchanges_and_a_scan_at_most_one_gets_the_ticket(self) -> None:
        orders = [self.buyer.exchange(self.old, self.night(40)) for _ in range(2)]
        *_, scan = together(*(partial(self.buyer.try_pay, order) for order in orders),
                            partial(self.seller.scan, self.ticket))
        exchanged = sum(self.valid(*orders))
        self.assertLessEqual(exchanged + (scan == "201"), 1)
        self.assertEqual(self.valid(self.old), [2 - exchanged])
        self.assert_paid(60 + 10 * exchanged)


class Mail(TwoNights):
    sends_mail = True

    def test_a_guest_gets_the_new_ticket_at_the_old_address_and_no_refund_notice(self) -> None:
        old = self.guest.buy(self.friday)
        self.only_mail(self.guest, "Your ticket")
        self.guest.form = self.guest.form | {"email": "other@example.com"}
        new = self.guest.exchange(old, self.saturday)
        self.guest.pay(new)
        self.settles_at(lambda: len(self.mails(self.guest, "")), 2)
        self.assertEqual(codes_in(self.mails(self.guest, "")[1].pdf),
                         [self.guest.tickets(new)[0]["code"]])

    def test_the_mail_names_the_credit_the_fee_and_the_charge(self) -> None:
        self.edit(self.friday, exchangeFee=2)
        old = self.guest.buy(self.friday)
        self.only_mail(self.guest, "Your ticket")
        self.guest.pay(self.guest.exchange(old, self.saturday))
        self.settles_at(lambda: len(self.mails(self.guest, "")), 2)
        self.assertRegex(self.mails(self.guest, "")[1].text,
                         r"(?s)credited with \D*28\.00.*fee of \D*2\.00.*remaining \D*12\.00")

    def test_a_cancellation_refunds_an_earlier_fee_and_says_so(self) -> None:
        self.edit(self.friday, exchangeFee=2, returnFee=2, returnHoursBefore=24)
        self.guest.pay(self.guest.exchange(self.guest.buy(self.friday), self.saturday))
        accepted(self.member.call("POST", self.member.buy(self.friday), "/refunds"))
        self.assertNotIn("fees", self.only_mail(self.member, "Refund").text)
        self.cancel(self.friday)
        self.assert_money(gateway=40)
        for buyer in self.guest, self.member:
            self.settles_at(lambda buyer=buyer: sum(
                "2.00" in mail.text and "fees for earlier returns" in mail.text
                for mail in self.mails(buyer, "Refund")), 1)

    def test_a_corrected_address_follows_an_exchange_both_ways(self) -> None:
        old = self.guest.buy(self.friday, 2)
        new = self.guest.exchange(old, self.saturday)
        self.guest.pay(new)
        for order, email in (old, "first@example.com"), (new, "second@example.com"):
            accepted(self.clerk.call("POST", order, "/address", email=email))
            self.assertEqual([self.sale(each["id"])["contact"]["email"] for each in (old, new)],
                             [email] * 2)


if __name__ == "__main__":
    unittest.main()
