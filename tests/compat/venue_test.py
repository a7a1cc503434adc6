"""The `venue` fixture of each release opens whole, and all that was open in it can be finished."""
import shutil
import time
import unittest

from market import DATA_KEY, serve_fixture
from market_data import address, places
from program import eventually
from recorded_case import RecordedCase, at_door, for_releases, picked
from traces import files_with
from venue_data import PUPIL, VISA, VenueData, drawing, seat, totp

PASSED = {"challenge": "pass"}


class VenueCase(RecordedCase):
    @classmethod
    def unpack_venue(cls):
        cls.unpack("venue")
        cls.program.environment |= DATA_KEY

    @classmethod
    def connect(cls, node):
        cls.shop = VenueData(node, cls.recorded["names"], cls.recorded["callers"])


class Copies(VenueCase):
    """Each test has its own copy of the data directory and the backup."""

    def setUp(self):
        self.unpack_venue()
        self.data = self.program.folder / "data"

    def assert_as_recorded(self):
        self.program.run("verify", "data")
        with serve_fixture(self.program, "venue") as [node]:
            self.connect(node)
            self.assert_mail(self.recorded["mail"])
            self.assert_reads(self.recorded["reads"])
        self.program.run("verify", "data")

    def test_the_directory_with_its_checkpoints_gives_the_same_mail_and_responses(self):
        self.assertTrue(list(self.data.glob("totals/*.books")))
        self.assert_as_recorded()

    def test_the_journal_alone_gives_the_same_totals(self):
        shutil.rmtree(self.data / "totals")
        self.assert_as_recorded()

    def test_the_backup_restores_and_rebuilds(self):
        self.data.rename(self.program.folder / "lost")
        self.program.run("restore", "data.backups", "data")
        self.program.run("rebuild", "data")
        self.assert_as_recorded()

    def test_an_erased_name_leaves_the_checkpoint_of_the_release(self):
        name = PUPIL.split()[0].encode()
        self.assertTrue(files_with(self.data / "totals", name, name.lower()))
        with serve_fixture(self.program, "venue", {"journal.erase_delay": "100ms"}) as [node]:
            self.connect(node)
            self.shop.do("seller", "DELETE /orders/$order_overpaid/contact")
            eventually("the erasure", lambda: not files_with(self.data, name, name.lower()))


class Continued(VenueCase):
    """The tests share one node, and each changes another part of the shop."""

    @classmethod
    def setUpClass(cls):
        cls.unpack_venue()
        cls.addClassCleanup(cls.program.run, "verify", "data")
        cls.connect(*cls.enterClassContext(serve_fixture(cls.program, "venue")))

    def sale(self, name, who="seller"):
        return self.shop.do(who, f"GET /orders/$order_{name}/payment")

    def assert_sale(self, name, **expected):
        self.settles_at(lambda: picked(self.sale(name), expected), expected)

    def assert_balance(self, card, expected):
        request = ("buyer", "POST /gift-cards/balances", {"code": f"$card_{card}"})
        self.settles_at(lambda: self.shop.do(*request)["balance"], expected)

    def assert_ticket_admits(self, order, show, who="buyer"):
        self.assert_sale(order, orderStatus="complete")
        self.shop.wait_for(who, f"GET /orders/$order_{order}/tickets", '"code"')
        [first, *_] = self.shop.do(who, f"GET /orders/$order_{order}/tickets")
        self.shop.names[f"code_{order}"] = first["code"]
        self.assert_admits_once(order, show)

    def test_a_paid_basket_admits_and_refunds_one_order_to_its_own_payment(self):
        self.assert_admits_once("paid_seat", "friday")
        self.shop.do("seller", "POST /orders/$order_paid_floor/refunds", {})
        self.assert_sale("paid_basket", refunded=40, owed=0)
        self.assertEqual([each["status"] for each in self.sale("paid_seat")["items"]], ["valid"])
        self.assertNotIn("valid", [each["status"] for each in self.sale("paid_floor")["items"]])

    def test_a_basket_in_a_challenge_is_paid_whole(self):
        self.shop.do("buyer", "POST /orders/$order_open_basket/payment/sync", PASSED)
        self.assert_ticket_admits("open_seat", "friday")
        self.assert_ticket_admits("open_floor", "general")

    def test_a_season_admits_and_refunds_one_nights_share(self):
        nights = {}
        for order in self.sale("season")["season"]["orderIds"]:
            self.shop.names["order_night"] = order
            nights[self.sale("night")["show"]["title"]] = order
        self.shop.names |= {f"order_{night}": order for night, order in nights.items()}
        self.assert_ticket_admits("friday", "friday", "friend")
        self.shop.do("seller", "POST /orders/$order_sunday/refunds", {})
        self.assert_sale("season_basket", refunded=30, owed=0)

    def test_a_reserved_season_and_a_renewal_are_paid(self):
        for order, who, total in [("unpaid_season", "guarded", 90), ("renewal", "friend", 70)]:
            basket = self.shop.basket(f"{order}_basket", order, who=who, **VISA)
            self.assertEqual((basket["orderStatus"], basket["total"]), ("complete", total))
            self.assert_ticket_admits(order, self.sale(order)["show"]["title"], who)

    def test_a_refund_of_an_exchanged_ticket_goes_back_to_both_payments(self):
        self.assertNotIn("valid", [each["status"] for each in self.sale("given_up")["items"]])
        self.shop.do("seller", "POST /orders/$order_exchanged/refunds", {})
        self.assert_sale("exchange_basket", refunded=22, owed=0)
        self.assert_sale("given_up", refunded=18, owed=0)

    def test_an_unpaid_exchange_ends_the_old_ticket_when_it_is_paid(self):
        self.assertEqual(self.shop.basket("late_exchange", "unpaid_exchange", **VISA)["total"], 22)
        self.assert_ticket_admits("unpaid_exchange", "saturday")
        old = {"code": "$code_offered"} | at_door("general")
        self.assertEqual(self.shop.send("seller", "POST /check-ins", old).status, 410)

    def test_gift_cards_give_what_they_hold_and_no_more(self):
        self.shop.order("by_cards", places("general", 4))
        cards = [{"code": "$card_unused"}, {"code": "$card_credit"}]
        basket = self.shop.basket("cards", "by_cards", giftCards=cards, **VISA)
        self.assertEqual(basket["total"], 10)
        self.assert_ticket_admits("by_cards", "general")
        for card in ("unused", "credit"):
            self.assert_balance(card, 0)

    def test_a_refund_goes_back_to_the_gift_card_that_paid(self):
        self.assert_balance("spent", 30)
        self.shop.do("seller", "POST /orders/$order_by_card/refunds", {})
        self.assert_balance("spent", 50)

    def test_a_failed_challenge_frees_what_its_basket_had_locked(self):
        self.assert_balance("locked", 40)
        self.shop.send("buyer", "POST /orders/$order_locking_basket/payment/sync",
                       {"challenge": "fail"})
        self.assert_balance("locked", 50)
        self.assert_sale("half_by_card", orderStatus="created")

    def test_extras_keep_their_quota_and_are_refunded(self):
        def shirts(quantity):
            return ("friend", "POST /orders", places("camp") | {
                "extras": [{"name": "T-shirt", "quantity": quantity}],
                "ticketAnswers": [{"name": "Al Friend"}]})

        self.assert_refused("sold_out", *shirts(2))
        self.assertEqual(self.shop.do(*shirts(1))["total"], 35)
        shirt = self.sale("answered")["extras"][0]["id"]
        self.shop.do("seller", "POST /orders/$order_answered/refunds", {"ticketIds": [shirt]})
        self.assert_sale("answered", refunded=15)

    def test_answers_reach_the_door_and_can_be_changed(self):
        def at_the_door():
            [order] = self.shop.do("seller", "GET /door/lists/$show_camp/names")
            return [each["answer"] for each in order["answers"]]

        self.assertEqual(at_the_door(), ["Kim Lee", "Lentils", "Jo Lee"])
        self.shop.do("buyer", "PUT /orders/$order_answered/answers",
                     {"ticketAnswers": [{"name": "Kim Lee"}, {"name": "Sam Lee", "meal": "Fish"}]})
        self.settles_at(at_the_door, ["Kim Lee", "Sam Lee", "Fish"])
        self.assert_admits_once("answered", "camp")

    def test_the_last_part_payment_completes_its_order(self):
        receipts = "POST /orders/$order_part_paid/receipts"
        repeat = ({"payment": "transfer", "amount": 30}, "part_paid-transfer")
        self.shop.do("seller", receipts, *repeat)
        self.assertEqual(self.sale("part_paid")["payLater"]["due"], 50)
        self.shop.do("seller", receipts, {"payment": "terminal", "amount": 50})
        self.assert_sale("part_paid", orderStatus="complete", owed=0)
        scan = ("seller", "POST /check-ins", at_door("general") | {
            "ticketId": self.sale("part_paid")["items"][0]["ticketId"]})
        self.settles_at(lambda: self.shop.send(*scan).status, 201)

    def test_an_excess_is_paid_back(self):
        self.assert_sale("overpaid", owed=10)
        self.shop.do("seller", "POST /orders/$order_overpaid/paybacks")
        self.assert_sale("overpaid", owed=0)
        self.settles_at(lambda: self.shop.do("seller", "GET /box-office/owed"), [])

    def test_a_changed_plan_sells_its_new_row_and_keeps_its_sold_seat(self):
        seats = self.shop.do("buyer", "GET /shows/$show_drawn/seats")
        self.assertEqual([each["row"] for each in seats], list("AAACCC"))
        self.shop.buy("new_row", {"ticketIds": [seats[-1]["id"]]}, "friend")
        self.assert_refused("ticket_reserved", "seller", "PUT /shows/$show_drawn/seats?drawn=true",
                            drawing("C"))
        self.assert_admits_once("drawn", "drawn")

    def test_a_saved_hall_is_replaced_under_its_tag(self):
        tag = self.shop.do("seller", "GET /halls/$hall")["tag"]
        save = ("seller", f"PUT /halls/$hall?name=Studio&replaces={tag}")
        self.assertEqual([self.shop.send(*save, drawing(*rows)).status for rows in ("ABC", "A")],
                         [200, 412])

    def test_a_second_factor_takes_its_app_and_each_recovery_code_once(self):
        def sign_in(code=None):
            body = address("guarded") | {"password": self.shop.password}
            return self.shop.send("anonymous", "POST /users/signin",
                                  body | ({"secondFactor": code} if code else {}))

        now = time.time() + int(self.program.environment["USHER_TEST_CLOCK_AHEAD_S"])
        code = totp(self.shop.names["secret_guarded"], now + 30)  # the fixture used the present one
        self.assertEqual(sign_in().json["errors"][0]["code"], "second_factor_required")
        codes = ["$used_recovery_guarded", code, code, "$recovery_guarded", "$recovery_guarded"]
        self.assertEqual([sign_in(each).status == 200 for each in codes],
                         [False, True, False, True, False])

    def test_an_operators_account_keeps_its_rights(self):
        self.shop.buy("by_operator", seat("april"))
        self.shop.do("chief", "POST /orders/$order_by_operator/refunds", {})
        self.assert_sale("by_operator", refunded=40)


def load_tests(loader, _tests, _pattern):
    return for_releases(loader, "venue", Copies, Continued)


if __name__ == "__main__":
    unittest.main()
