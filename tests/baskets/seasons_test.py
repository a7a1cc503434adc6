"""The same seats on several nights at one price, and their renewal."""
import base64
import re
import unittest
from functools import partial
from typing import Any

from basket_shop import REFUSED, BasketShop, in_hours
from buyers import Buyer, Clerk, GuestBuyer, Order, accepted, cards, order_in
from mail_server import codes_in, text_in
from office_shop import picked
from person import SHOW, floor
from shared_shop import together
from team import Team

INVALID = "400 invalid_season"


class SeasonShop(BasketShop):
    def setUp(self) -> None:
        super().setUp()
        self.shows = self.nights(taxRate=7, returnHoursBefore=24, exchangeHoursBefore=24)
        self.season = self.save_season(self.shows)

    def subscribe(self, buyer: Buyer, *numbers: int) -> Order:
        """Buys the seats A1 to A4 by their numbers."""
        seats = self.season_seats(self.season)
        order = buyer.hold_season(self.season, seats=[seats[number - 1] for number in numbers])
        self.basket = buyer.pay(order)
        return order

    def taken(self, shows: list[str]) -> list[list[int]]:
        return [[int(seat["seat"]) for seat in self.seller.does("GET", f"shows/{show}/seats")
                 if not seat["available"]] for show in shows]

    def assert_taken(self, expected: list[list[int]]) -> None:
        self.settles_at(lambda: self.taken(self.shows), expected)


class WithAccount(SeasonShop):
    sends_mail = True

    def test_two_seats_on_all_nights_come_with_one_payment_and_one_mail(self) -> None:
        order = self.subscribe(self.buyer, 2, 3)
        self.assert_taken([[2, 3]] * 3)
        self.assertEqual(picked(self.buyer.sale(order)["season"], "id", "name", "total"),
                         [self.season, "Summer", 200])
        totals = [self.documents(each["id"], 1)[0]["total"] for each in self.orders_of(order)]
        self.assertEqual([round(sum(totals), 2), {round(each) for each in totals}], [200, {67}])
        self.assert_paid(200)
        codes = codes_in(self.only_mail(self.buyer, "Your tickets").pdf)
        self.assertEqual([self.seller.scan({"code": code}) for code in codes], ["201"] * 6)

    def test_the_tickets_and_the_invoices_name_the_season(self) -> None:
        order = self.subscribe(self.buyer, 1)
        tickets = text_in(self.only_mail(self.buyer, "Your tickets").pdf)
        self.assertEqual(tickets.count('Floor, season ticket "Summer"'), 3)
        self.assertIn("(Summer)", self.printed(self.documents(order["id"], 1)[0]))

    def test_a_repeated_order_reserves_once(self) -> None:
        first = self.buyer.try_season(self.season, key="once").json
        self.restart()
        self.assertEqual(self.buyer.try_season(self.season, key="once").json, first)
        self.assertEqual([first["total"], len(first["orderIds"])], [100, 3])
        self.assertEqual([self.available(show) for show in self.shows], [3] * 3)

    def test_giving_up_one_night_frees_all(self) -> None:
        order = self.buyer.hold_season(self.season)
        accepted(self.buyer.call("DELETE", order, "/hold" if self.way is Clerk else ""))
        self.assert_taken([[]] * 3)

    def test_it_is_returned_whole(self) -> None:
        order = self.subscribe(self.buyer, 1)
        self.assertEqual(accepted(self.buyer.call("POST", order, "/returns"))["amount"], 100)
        self.assertEqual(self.valid(*self.orders_of(order)), [0] * 3)
        self.assert_taken([[]] * 3)
        if self.way is Clerk:
            self.assert_money(counter=100, owed=100)
            self.pay_back(self.basket)
        self.assert_money()


class AsGuest(WithAccount):
    way = GuestBuyer

    def test_a_corrected_address_applies_to_all_nights(self) -> None:
        order = self.subscribe(self.buyer, 1)
        self.only_mail(self.buyer, "Your tickets")
        accepted(self.buyer.call("POST", order, "/address", email="right@example.com"))
        self.assertEqual([self.sale(each["id"])["contact"]["email"]
                          for each in self.orders_of(order)], ["right@example.com"] * 3)

    def test_one_nights_link_opens_the_others_until_they_join_an_account(self) -> None:
        order = self.subscribe(self.buyer, 1)
        season = self.buyer.sale(order)["season"]
        nights = [{"id": id_, "token": token}
                  for id_, token in zip(season["orderIds"], season["tokens"])]
        self.assertEqual([len(self.buyer.tickets(night)) for night in nights], [1] * 3)
        self.ann.does("POST", f"orders/{nights[0]['id']}/claim", token=nights[0]["token"])
        self.assertEqual(self.buyer.sale(order)["season"]["tokens"], ["", *season["tokens"][1:]])
        self.assert_error(self.buyer.call("POST", order, "/returns"), "409 not_returnable")
        self.assertEqual(self.valid(*nights), [1] * 3)


class AtTheBoxOffice(WithAccount):
    way = Clerk

    def test_only_staff_see_and_sell_a_season_that_is_not_on_sale(self) -> None:
        self.save_season(self.shows, season=self.season, onSale=False)
        seller = f"sellers/{self.seller.id}"
        self.assertEqual(self.visitor.does("GET", f"{seller}/offers")["seasons"], [])
        self.assertEqual(self.ann.call("GET", f"{seller}/seasons/{self.season}").status, 404)
        self.assertIn(self.member.try_season(self.season).status, (400, 404))
        self.subscribe(self.clerk, 1)
        self.assertEqual(self.cash_report(), {"cash": [100, 0, 100]})


class Saving(SeasonShop):
    def test_it_is_listed_and_its_tickets_outlast_it(self) -> None:
        [listed] = self.seller.does("GET", "seasons")
        self.assertEqual(self.visitor.does("GET", f"sellers/{self.seller.id}/offers")["seasons"],
                         [listed])
        order = self.subscribe(self.buyer, 1)
        self.seller.does("DELETE", f"seasons/{self.season}")
        self.assertEqual(self.seller.does("GET", "seasons"), [])
        self.assertEqual(self.buyer.try_season(self.season).status, 404)
        self.assertEqual([each["seasonName"] for each in self.ann.does("GET", "orders")],
                         ["Summer"] * 3)
        self.assertEqual(self.valid(*self.orders_of(order)), [1] * 3)

    def test_the_organisations_log_has_the_changes(self) -> None:
        team = Team(self, self.ann)
        self.seller, log = team.owner, f"{team.path}/log"
        self.sell_gift_cards()
        self.seller.does("DELETE", f"seasons/{self.save_season(self.nights(2))}")
        self.settles_at(lambda: {each["action"] for each in self.seller.does("GET", log)}
                        >= {"save_season", "set_gift_cards", "delete_season"}, True)

    def test_a_bad_season_gets_an_error_at_its_field(self) -> None:
        first = self.shows[0]
        draft = self.seller.does("POST", "shows", **SHOW, categories=floor())["id"]
        for field, body in (
                ("name", {"name": " "}), ("showIds", {"showIds": [first]}),
                ("showIds", {"showIds": [first, first]}), ("showIds", {"showIds": [first, draft]}),
                ("showIds", {"showIds": [first, "0" * 24]}),
                ("showIds", {"showIds": [self.seller.publish(), self.ben.publish()]}),
                ("showIds", {"showIds": [first, self.seated_show("B")[0]]}),
                ("prices", {"prices": []}),
                ("prices", {"prices": [{"category": "Box", "price": 100}]}),
                ("prices", {"prices": [{"category": "Floor", "price": 0}]}),
                ("prices", {"prices": [{"category": "Floor", "price": -1}]})):
            with self.subTest(body):
                answer = self.try_season(self.shows, **body)
                self.assert_error(answer, INVALID)
                self.assertRegex(answer.json["errors"][0]["field"], f"^{field}")

    def test_it_has_thirty_nights(self) -> None:
        shows = [self.seller.publish() for _ in range(31)]
        self.assert_error(self.try_season(shows), INVALID, "showIds")
        self.buyer.pay(self.buyer.hold_season(self.save_season(shows[:30])))
        self.assertEqual([self.available(show) for show in shows], [49] * 30 + [50])
        self.assert_paid(100)

    def test_a_seller_has_fifty_seasons(self) -> None:
        for number in range(49):
            self.save_season(self.shows, name=f"Season {number}")
        answer = self.try_season(self.shows, name="One more")
        self.assertIn(answer.status, (400, 409))
        self.assertIn("50", answer.text)
        self.save_season(self.shows, 90, season=self.season)


class Ordering(SeasonShop):
    def test_the_map_has_the_seats_that_are_free_on_all_nights(self) -> None:
        self.other.try_order(ticketIds=self.seats(self.shows[0])[:1])
        self.seller.does("POST", f"shows/{self.shows[2]}/holds",
                         ticketIds=self.seats(self.shows[2])[2:3])
        page = self.visitor.does("GET", f"sellers/{self.seller.id}/seasons/{self.season}")
        self.assertEqual(base64.b64decode(page["freeSeats"]), bytes([0b1010]))
        self.assertEqual(page["prices"], [{"category": "Floor", "price": 100, "available": 2,
                                           "singlePrice": 120}])
        self.assertEqual([night["showId"] for night in page["nights"]], self.shows)

    def test_a_quantity_gets_the_same_seats_on_all_nights(self) -> None:
        for show, seat in zip(self.shows, (0, 1, 0)):
            self.other.try_order(ticketIds=[self.seats(show)[seat]])
        self.buyer.hold_season(self.season, 2)
        self.assert_taken([[1, 3, 4], [2, 3, 4], [1, 3, 4]])

    def test_a_seat_that_is_gone_on_one_night_is_named_and_nothing_is_held(self) -> None:
        self.other.try_order(ticketIds=self.seats(self.shows[1])[:1])
        answer = self.buyer.try_season(self.season, seats=self.season_seats(self.season)[:2])
        self.assert_error(answer, "400 ticket_reserved", naming="15")
        self.assert_taken([[], [1], []])

    def test_the_rules_of_each_night_hold_and_the_refusal_names_it(self) -> None:
        night = self.shows[2]
        for error, rule, undone in (
                ("400 buyer_limit", {"limitPerBuyer": 1}, {"limitPerBuyer": None}),
                ("400 not_on_sale", {"saleClosesAt": "2020-01-01T00:00"}, {"saleClosesAt": None}),
                ("403 account_required", {"needsAccount": True}, {"needsAccount": False}),
                ("400 invalid_answer", {"questions": [{"id": "a", "text": "A", "required": True}]},
                 {"questions": []}),
                ("400 not_on_sale", {"waitingRoom": 5}, {"waitingRoom": None})):
            with self.subTest(rule):
                self.edit(night, **rule)
                answer = self.guest.try_season(self.season, 2)
                self.edit(night, **undone)
                self.assert_error(answer, error, naming="" if "questions" in rule else "16")
                self.assert_taken([[]] * 3)

    def test_the_price_is_spread_in_proportion_to_the_single_prices(self) -> None:
        self.edit(self.shows[2], categories=[{"name": "Floor", "price": 120}], bookingFee=0)
        order = self.subscribe(self.buyer, 1)
        self.assertEqual([self.sale(each["id"])["total"] for each in self.orders_of(order)],
                         [20, 20, 60])

    def test_fees_and_added_tax_do_not_raise_the_price(self) -> None:
        for show in self.shows:
            self.edit(show, bookingFee=2, taxIncluded=False)
        self.subscribe(self.buyer, 1)
        self.assert_paid(100)

    def test_a_night_is_not_paid_alone_and_shares_a_basket_with_other_orders(self) -> None:
        order = self.buyer.hold_season(self.season)
        self.assertEqual(self.ann.tries_to_pay(order), REFUSED)
        self.buyer.pay(self.orders_of(order)[1], self.buyer.hold(self.seller.publish()),
                       giftCards=cards(self.gift_card(25)), due=95)
        self.assertEqual(self.valid(*self.orders_of(order)), [1] * 3)

    def test_a_cancelled_night_ends_the_sale_and_is_left_out_of_a_reserved_season(self) -> None:
        order = self.buyer.hold_season(self.season)
        nights = self.orders_of(order)
        self.cancel(self.shows[1])
        self.assert_error(self.buyer.try_season(self.season), "400 not_on_sale", naming="15")
        self.settles_at(lambda: self.status(nights[1]), ["cancelled"])
        self.buyer.pay(order, due=round(100 - self.sale(nights[1]["id"])["total"], 2))
        self.assertEqual(self.valid(*nights), [1, 0, 1])

    def test_a_code_extras_and_paying_later_are_refused_at_their_fields(self) -> None:
        for field, value in ("code", "X"), ("extras", [{"name": "Shirt"}]), ("payLater", True):
            answer = self.buyer.try_season(self.season, **{field: value})
            self.assertEqual([answer.status, answer.json["errors"][0]["field"]], [400, field])

    def test_a_blocked_seller_sells_no_season(self) -> None:
        self.block(self.seller)
        self.assertGreaterEqual(self.buyer.try_season(self.season).status, 400)
        self.assertEqual(self.ann.does("GET", "orders"), [])

    def test_rivals_get_all_seats_whole(self) -> None:
        seats = self.season_seats(self.season)
        buyers = [Buyer(self.person(), self.seller.id) for _ in range(12)]
        answers = together(*(partial(buyer.try_season, self.season, seats=[seats[number % 4]])
                             for number, buyer in enumerate(buyers)))
        for buyer, answer in zip(buyers, answers):
            if answer.status == 201:
                buyer.pay(order_in(answer))
        self.assert_paid(400)
        self.assert_taken([[1, 2, 3, 4]] * 3)


class UnpaidLimits(SeasonShop):
    settings = SeasonShop.settings | {"orders.live_per_buyer_max": "1",
                                      "orders.unpaid_places_max": "2",
                                      "orders.guest_places_max": "2"}

    def test_a_season_counts_as_one_night(self) -> None:
        for buyer in self.member, self.guest:
            self.assertEqual(buyer.try_season(self.season, 3).status, 400)
            order = buyer.hold_season(self.season, 2)
            self.assertEqual(buyer.try_season(self.season).status, 400)
            buyer.pay(order)
        self.assert_paid(400)


class Afterwards(SeasonShop):
    sends_mail = True

    def setUp(self) -> None:
        super().setUp()
        self.orders = self.orders_of(self.subscribe(self.buyer, 1))

    def test_cancelled_nights_return_exactly_the_price(self) -> None:
        for order in self.orders:
            self.documents(order["id"], 1)
        self.cancel(self.shows[1])
        self.settles_at(lambda: self.money() in ({"gateway": 66.66}, {"gateway": 66.67}), True)
        self.assertEqual(self.valid(*self.orders), [1, 0, 1])
        self.cancel(self.shows[0], self.shows[2])
        self.assert_money()
        notes = [self.documents(order["id"], 2)[1]["total"] for order in self.orders]
        self.assertEqual([round(sum(notes), 2), self.sale(self.basket["id"])["refunded"]],
                         [-100, 100])
        self.assertEqual(self.takings(*self.shows), [0] * 3)

    def test_a_buyer_cannot_return_one_night(self) -> None:
        order = self.orders[1]
        for path in "/refunds", "/returns":
            self.assert_error(self.buyer.call("POST", order, path,
                                              ticketIds=self.buyer.ticket_ids(order)),
                              "409 not_returnable")
        self.assertEqual(self.valid(*self.orders), [1] * 3)

    def test_one_night_that_cannot_go_back_keeps_the_whole_season(self) -> None:
        self.edit(self.shows[0], **in_hours(2))
        self.assert_error(self.buyer.call("POST", self.orders[2], "/returns"), "409 not_returnable")
        self.edit(self.shows[0], **in_hours(48))
        self.seller.scan(self.buyer.tickets(self.orders[1])[0])
        self.assertEqual(self.buyer.call("POST", self.orders[2], "/returns").status, 409)
        self.assertEqual(self.valid(*self.orders), [1] * 3)
        self.assertEqual(self.seller.scan(self.buyer.tickets(self.orders[0])[0]), "201")
        self.assert_paid(100)

    def test_it_is_returned_for_a_gift_card_less_each_nights_fee(self) -> None:
        self.sell_gift_cards()
        for show in self.shows:
            self.edit(show, returnFee=2)
        accepted(self.buyer.call("POST", self.orders[0], "/returns", giftCard=True))
        self.assert_paid(100, gift_cards=94)

    def test_an_exchanged_night_gives_its_share_of_the_price(self) -> None:
        share = self.sale(self.orders[1]["id"])["total"]
        show = self.seller.publish(price=50, returnHoursBefore=24)
        new = self.buyer.exchange(self.orders[1], show)
        self.buyer.pay(new, due=round(50 - share, 2))
        self.assertEqual(self.valid(*self.orders, new), [1, 0, 1, 1])
        self.cancel(show, *self.shows)
        self.assert_money()

    def test_an_exchanged_night_goes_back_only_with_its_season(self) -> None:
        show = self.seller.publish(price=50, returnHoursBefore=0)
        new = self.buyer.exchange(self.orders[1], show)
        self.buyer.pay(new)
        self.assert_error(self.buyer.call("POST", new, "/refunds"), "409 not_returnable")
        for order in new, self.orders[0]:
            self.assertNotIn("returnTerms", self.buyer.tickets(order)[0])
        quote = accepted(self.buyer.call("POST", new, "/returns/quotes"))
        self.assertEqual(picked(quote, "tickets", "fee"), [3, 0])
        self.assertEqual(accepted(self.buyer.call("POST", new, "/returns"))["amount"],
                         quote["amount"])
        self.assertEqual(self.valid(*self.orders, new), [0] * 4)
        self.assert_money()

    def test_a_night_is_given_away_or_resold_and_the_others_stay(self) -> None:
        given, resold, kept = (self.buyer.tickets(order)[0] for order in self.orders)
        gift = self.ann.transfer(given, self.ben)
        self.ann.resell(resold, 30)
        bought = self.ben.buy(resold["id"])
        self.assert_paid(100)
        self.assertEqual([self.seller.scan(each) for each in (gift, bought, kept)], ["201"] * 3)

    def test_a_moved_night_keeps_its_tickets(self) -> None:
        self.edit(self.shows[0], startsAt="2037-07-01T19:30")
        self.assertEqual([night["showId"] for night in self.season_page(self.season)["nights"]],
                         self.shows[1:] + self.shows[:1])
        self.assertEqual(self.valid(*self.orders), [1] * 3)


class Renewals(SeasonShop):
    sends_mail = True

    def setUp(self) -> None:
        super().setUp()
        self.next_shows = self.nights(2, "2038-06")
        self.next_season = self.save_season(self.next_shows, 70, name="Next year", onSale=False)

    def renew(self, **fields: Any) -> Any:
        body = {"from": self.season, "payBy": "2038-01-31"} | fields
        return self.seller.call("POST", f"seasons/{self.next_season}/renewals", **body)

    def renew_all(self) -> tuple[int, list[Any]]:
        pages = [accepted(self.renew())]
        while "next" in pages[-1]:
            pages.append(accepted(self.renew(after=pages[-1]["next"])))
        return (sum(page["reserved"] for page in pages),
                [each for page in pages for each in page["failed"]])

    def linked_order(self, buyer: Buyer) -> Order:
        text = self.only_mail(buyer, "Renew your season: Next year").text
        [(order, token)] = set(re.findall(r"/orders/(\w+)(?:#guest=(\w+))?", text))
        return {"id": order} | ({"token": token} if token else {})

    def test_each_holder_gets_the_same_seats_and_one_link(self) -> None:
        for buyer, seats in (self.member, [1, 2]), (self.guest, [3]), (self.clerk, [4]):
            self.subscribe(buyer, *seats)
        self.assertEqual(self.renew_all(), (3, []))
        self.restart()
        self.assertEqual(self.renew_all()[1], [])
        self.assertEqual(self.taken(self.next_shows), [[1, 2, 3, 4]] * 2)
        for buyer, payer, total in ((self.member, self.member, 140), (self.guest, self.guest, 70),
                                    (self.clerk, self.guest, 70)):
            order = self.linked_order(buyer)
            self.assertEqual(payer.sale(order)["holdUntil"][:10], "2038-01-31")
            payer.pay(order, due=total)
            self.assertEqual(self.status(*self.orders_of(order)), ["complete"] * 2)

    def test_the_mail_lists_the_dates_in_order(self) -> None:
        self.subscribe(self.member, 1)
        self.renew_all()
        text = self.only_mail(self.member, "Renew your season").text
        self.assertEqual(re.findall(r"(?m)^- .*\b(1[45])\b.*2038", text), ["14", "15"])

    def test_a_renewal_is_one_reservation_whose_deadline_moves_for_all_nights(self) -> None:
        self.subscribe(self.member, 1)
        self.renew_all()
        [listed] = self.seller.does("GET", "box-office/reservations")
        order = {"id": listed["orderId"]}
        accepted(self.clerk.call("PUT", order, "/pay-by", payBy="2038-03-01"))
        deadlines = [self.sale(each["id"])["holdUntil"][:10] for each in self.orders_of(order)]
        self.assertEqual(deadlines, ["2038-03-01"] * 2)

    def test_staff_take_cash_for_a_renewal(self) -> None:
        self.subscribe(self.member, 1)
        self.renew_all()
        order = self.linked_order(self.member)
        self.assertGreaterEqual(self.clerk.call("POST", order, "/receipts", payment="cash").status,
                                400)
        self.clerk.pay(order)
        self.assert_money(gateway=100, counter=70)
        self.assertEqual(len(self.member.tickets(order)), 1)

    def test_a_seat_that_is_gone_is_reported_and_tried_again_by_the_next_run(self) -> None:
        order = self.subscribe(self.member, 1)
        self.subscribe(self.guest, 2)
        rival = order_in(self.other.try_order(ticketIds=self.seats(self.next_shows[1])[:1]))
        reserved, [failed] = self.renew_all()
        self.assertEqual(reserved, 1)
        self.assertIn({"id": failed["orderId"]}, self.orders_of(order))
        self.assertIn("15", failed["reason"])
        self.settles_at(lambda: self.taken(self.next_shows), [[2], [1, 2]])
        accepted(self.other.call("DELETE", rival))
        self.settles_at(lambda: self.taken(self.next_shows), [[2]] * 2)
        self.assertEqual([self.renew_all(), self.taken(self.next_shows)], [(2, []), [[1, 2]] * 2])

    def test_only_holders_are_renewed_and_also_those_who_exchanged_a_night(self) -> None:
        accepted(self.member.call("POST", self.subscribe(self.member, 1), "/returns"))
        self.guest.hold_season(self.season, seats=self.season_seats(self.season)[1:2])
        self.other.buy(self.shows[0], items=[{"ticketIds": self.seats(self.shows[0])[2:3]}])
        first = self.subscribe(self.other, 4)
        self.other.pay(self.other.exchange(first, self.seller.publish(price=50)))
        self.assertEqual(self.renew_all(), (1, []))
        self.assertEqual(self.taken(self.next_shows), [[4]] * 2)

    def test_a_season_that_was_returned_after_an_exchange_is_not_renewed(self) -> None:
        order = self.subscribe(self.member, 1)
        show = self.seller.publish(price=50, returnHoursBefore=0)
        self.member.pay(self.member.exchange(order, show))
        accepted(self.member.call("POST", order, "/returns"))
        self.assertEqual(self.renew_all(), (0, []))

    def test_a_holder_who_declines_frees_the_seats_and_is_not_asked_again(self) -> None:
        self.subscribe(self.member, 1)
        self.renew_all()
        accepted(self.member.call("DELETE", self.linked_order(self.member)))
        self.renew_all()
        self.settles_at(lambda: self.taken(self.next_shows), [[]] * 2)

    def test_a_bad_request_gets_an_error_at_its_field(self) -> None:
        for pay_by in "soon", "2020-01-01":
            self.assert_error(self.renew(payBy=pay_by), "400 invalid_order", "payBy")
        for former in "x", self.next_season:
            self.assert_error(self.renew(**{"from": former}), INVALID, "from")


if __name__ == "__main__":
    unittest.main()
