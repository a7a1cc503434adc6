"""Who has the ticket and who has the money after resales, refunds and chargebacks.

Ann buys at 100 and resells to Ben. The results are those of the table in docs/reference/ledger.md.
"""
import unittest

from ledger_shop import HELD, LedgerShop
from mail_server import codes_in


class WithPayouts:
    def resale(self, price=60, first_card="visa", second_card="visa"):
        [first] = self.book(self.ann, card=first_card)
        return first, self.resell(first, self.ann, self.ben, price, second_card)

    def test_a_refunded_resale_returns_the_ticket_to_the_reseller_with_a_new_code(self):
        first, second = self.resale()
        self.operator.refund(second)
        self.assert_results(-100, 0, 95, 5)
        mail = self.only_mail(self.ann, "Your ticket is back")
        self.assertEqual(codes_in(mail.pdf), [self.ann.pass_of(first)["code"]])
        self.assertEqual([self.seller.scan(old) for old in (first, second)],
                         ["410 code_replaced"] * 2)
        self.assertEqual(self.available(self.show), 49)
        self.assert_holder(first, self.ann)

    def test_a_returned_ticket_can_be_resold_again(self):
        first, second = self.resale()
        self.operator.refund(second)
        self.assert_results(-100, 0, 95, 5)
        third = self.resell(first, self.ann, self.ben, 80)
        self.assert_results(-24, -80, 95, 9)
        self.assert_holder(third, self.ben)

    def test_a_standalone_ticket_returns_to_the_reseller_too(self):
        first = self.buy_listing(self.ann)
        self.operator.refund(self.resell(first, self.ann, self.ben, 60))
        self.assert_results(-100, 0, 95, 5)
        self.assert_holder(first, self.ann)

    def test_a_ticket_returns_to_the_friend_who_resold_it(self):
        [first] = self.book(self.ann)
        friend = self.person()
        gift = self.ann.transfer(first, friend)
        self.operator.refund(self.resell(gift, friend, self.ben, 60))
        self.assert_results(-100, 0, 95, 5)
        self.assertEqual(self.result_of(friend), 0)
        self.assert_holder(first, friend)

    def test_a_seat_that_was_charged_back_can_be_sold_again(self):
        before = self.available(self.show)
        [ticket] = self.book(self.ann, card="laterDispute")
        relist = f"orders/{ticket['orderId']}/relist"
        self.assertEqual(self.seller.tries("POST", relist), "409 not_relistable")
        self.charge_back(ticket)
        self.assertEqual(self.ann.tries("POST", relist), "401 not_authorized")
        for _ in range(2):
            self.assertEqual(self.seller.does("POST", relist)["items"][0]["status"], "relisted")
        self.settles_at(lambda: self.available(self.show), before)
        self.assertEqual(self.book(self.ben)[0]["id"], ticket["id"])
        self.assertEqual(self.seller.scan(ticket), "410 code_replaced")
        self.assert_results(0, -100, 95, 5)

    def test_a_voided_listing_can_be_sold_again_and_still_be_refunded(self):
        ticket = self.buy_listing(self.ann)
        self.seller.does("POST", f"orders/{ticket['orderId']}/void", reason="a tout")
        self.seller.does("POST", f"orders/{ticket['orderId']}/relist")
        self.settles_at(lambda: self.ben.sees_for_sale(ticket["id"]), True)
        [second] = self.pay(self.ben, self.ben.reserve(ticket["id"]))
        self.seller.refund(ticket)
        self.assert_results(0, -100, 95, 5)
        self.assert_holder(second, self.ben)

    def test_a_cancellation_refunds_both_buyers_of_a_seat_that_was_voided_and_sold_again(self):
        [ticket] = self.book(self.ann)
        self.seller.does("POST", f"orders/{ticket['orderId']}/void", reason="a tout")
        self.seller.does("POST", f"orders/{ticket['orderId']}/relist")
        self.book(self.ben)
        self.cancel_show()
        self.assert_results(0, 0, 0, 0)

    def test_a_used_ticket_and_a_resellers_do_not_go_back_on_sale(self):
        [used] = self.book(self.ann)
        self.seller.scan(used)
        for ticket in (used, self.resale()[1]):
            self.operator.does("POST", f"orders/{ticket['orderId']}/void", reason="a tout")
            self.assertEqual(self.operator.tries("POST", f"orders/{ticket['orderId']}/relist"),
                             "409 not_relistable")

    def test_no_order_of_a_sellers_refunds_returns_the_price_of_a_resold_ticket(self):
        resold, kept = self.book(self.ann, 2)
        self.resell(resold, self.ann, self.ben, 60)
        refunds = f"orders/{kept['orderId']}/refunds"
        self.seller.does("POST", refunds, amount=30)
        for body in ({"ticketIds": [kept["id"]]}, {}, {"amount": 71}):
            self.assertEqual(self.seller.tries("POST", refunds, **body), "400 refund_too_large")
        self.seller.does("POST", refunds, amount=70)
        self.assert_results(-43, -60, 95, 8)

    def test_a_resale_that_is_voided_and_then_refunded_returns_the_ticket(self):
        first, second = self.resale()
        self.operator.does("POST", f"orders/{second['orderId']}/void", reason="a tout")
        self.assert_results(-43, -60, 95, 8)
        self.operator.refund(second)
        self.assert_results(-100, 0, 95, 5)
        self.assert_holder(first, self.ann)

    def test_a_ticket_returns_to_a_reseller_who_has_reached_the_limit_since_it_was_voided(self):
        self.show = self.seller.publish(price=100, limitPerBuyer=1)
        first, second = self.resale()
        self.operator.does("POST", f"orders/{second['orderId']}/void", reason="a tout")
        self.settles_at(lambda: self.seller.scan(second), "410 ticket_void")
        [later] = self.book(self.ann)
        self.operator.refund(second)
        for ticket in (first, later):  # `usher verify` accepts this when the shop stops
            self.assert_holder(ticket, self.ann)

    def test_a_chargeback_of_the_resale_returns_the_ticket(self):
        first, second = self.resale(second_card="laterDispute")
        self.charge_back(second)
        self.assert_results(-100, 0, 95, 5)
        self.assertIn("60.00", self.only_mail(self.ann, "Payment charged back").text)
        self.assert_holder(first, self.ann)

    def test_a_reseller_is_told_that_the_proceeds_cover_a_chargeback(self):
        first = self.buy_listing(self.ann, "laterDispute")
        second = self.resell(first, self.ann, self.ben, 60)
        self.charge_back(first)
        self.assertRegex(self.only_mail(self.ann, "Proceeds withheld").text,
                         rf"(?s)57\.00 USD.*{second['orderId']}")

    def test_a_resale_that_is_charged_back_too_announces_no_release_of_proceeds(self):
        first, second = self.resale(first_card="laterDispute", second_card="laterDispute")
        self.assert_holder(second, self.ben)
        self.charge_back(first)
        self.only_mail(self.ann, "Proceeds withheld")
        self.charge_back(second)
        self.assert_results(0, 0, 0, 0)
        self.only_mail(self.ann, "Payment charged back")
        self.assertEqual(self.mails(self.ann, "Proceeds no longer withheld"), [])

    def test_the_reseller_bears_the_chargeback_of_a_used_ticket(self):
        first, second = self.resale(second_card="laterDispute")
        self.assert_holder(second, self.ben)
        self.charge_back(second)
        self.assert_results(-100, 0, 95, 5)
        self.assertEqual(self.sale(first)["items"][0]["status"], "resold")
        self.assertEqual(self.mails(self.ann, "Your ticket is back"), [])

    def test_a_used_resale_is_refunded_only_after_its_check_in_is_undone(self):
        first, second = self.resale()
        self.assert_holder(second, self.ben)
        refunds = f"orders/{second['orderId']}/refunds"
        for body in ({}, {"ticketIds": [second["id"]]}, {"amount": 60}):
            self.assertEqual(self.operator.tries("POST", refunds, **body), "409 ticket_used")
        self.assert_results(-43, -60, 95, 8)
        self.seller.does("DELETE", f"check-ins/{second['id']}")
        self.operator.refund(second)
        self.assert_results(-100, 0, 95, 5)
        self.assert_holder(first, self.ann)

    def test_undoing_the_scan_returns_a_refunded_resale_to_the_reseller(self):
        first, second = self.resale(second_card="laterDispute")
        self.assert_holder(second, self.ben)
        self.charge_back(second)
        self.settles_at(lambda: self.seller.scan(second), "410 ticket_void")
        for _ in range(2):
            self.seller.does("DELETE", f"check-ins/{second['id']}")
        mail = self.only_mail(self.ann, "Your ticket is back")
        self.assertEqual(codes_in(mail.pdf), [self.ann.pass_of(first)["code"]])
        self.assert_results(-100, 0, 95, 5)
        self.assert_holder(first, self.ann)

    def test_the_proceeds_of_a_resale_cover_the_resellers_chargeback(self):
        first, second = self.resale(first_card="laterDispute")
        self.charge_back(first)
        self.assert_results(0, -60, 54.15, 5.85)
        self.assertEqual([self.sale(first)["payout"]["covered"],
                          self.sale(second)["payout"]["withheld"]], [57, 57])
        self.assert_holder(second, self.ben)

    def test_the_reseller_keeps_what_the_chargeback_leaves(self):
        first, _ = self.resale(150, first_card="laterDispute")
        self.charge_back(first)
        self.assert_results(42.5, -150, 95, 12.5)

    def test_a_ticket_that_nobody_has_paid_for_goes_back_on_sale(self):
        first, second = self.resale(first_card="laterDispute")
        self.charge_back(first)
        self.operator.refund(second)
        self.assert_results(0, 0, 0, 0)
        self.settles_at(lambda: self.available(self.show), 50)
        self.assertEqual(self.mails(self.ann, "Your ticket is back"), [])

    def test_a_cancelled_show_undoes_every_sale(self):
        _, second = self.resale(150)
        self.cancel_show()
        self.assert_results(0, 0, 0, 0)
        self.assertEqual(self.seller.scan(second), "410 ticket_void")

    def test_a_cancelled_show_does_not_refund_a_buyer_who_has_charged_back(self):
        first, _ = self.resale(first_card="laterDispute")
        self.charge_back(first)
        self.cancel_show()
        self.assert_results(0, 0, 0, 0)

    def test_only_the_last_sale_can_be_refunded(self):
        first, _ = self.resale()
        refunds = f"orders/{first['orderId']}/refunds"
        self.assertEqual(self.seller.tries("POST", refunds), "400 already_refunded")
        self.assertEqual(self.seller.tries("POST", refunds, amount=1), "400 refund_too_large")
        self.assert_results(-43, -60, 95, 8)

    def test_refunds_undo_a_chain_of_resales_one_by_one(self):
        first, second = self.resale()
        cat = self.person()
        self.operator.refund(self.resell(second, self.ben, cat, 40))
        self.assert_results(-43, -60, 95, 8)
        self.operator.refund(second)
        self.assert_results(-100, 0, 95, 5)
        self.assertEqual(self.result_of(cat), 0)
        self.assert_holder(first, self.ann)


class HeldPayouts(WithPayouts, LedgerShop):
    settings, sends_mail = HELD, True


class ClosedReseller(LedgerShop):
    """The shop sends no mail, so the list is the only trace."""
    settings = HELD

    def undo_resale(self, closes):
        [first] = self.book(self.ann)
        second = self.resell(first, self.ann, self.ben, 60)
        if closes:
            self.ann.close_account()
        self.operator.refund(second)
        return first

    def holders(self, ticket):
        return [(row["ticketId"], row["holderId"]) for row in self.listed("stranded", ticket)]

    def test_a_ticket_that_returns_to_a_closed_account_is_listed_until_it_is_refunded(self):
        reachable = self.undo_resale(closes=False)
        stranded = self.undo_resale(closes=True)
        self.settles_at(lambda: self.holders(stranded), [(stranded["id"], self.ann.id)])
        self.operator.refund(stranded)
        self.settles_at(lambda: self.sale(stranded)["refunded"], 100)
        self.assertEqual(self.holders(stranded), [])
        self.assertEqual(self.holders(reachable), [])

    def test_accepting_ends_the_claim_and_leaves_the_sale_as_it_is(self):
        stranded = self.undo_resale(closes=True)
        self.settles_at(lambda: len(self.holders(stranded)), 1)
        self.instruct(stranded, "accept")
        self.assertEqual((self.holders(stranded), self.sale(stranded)["refunded"]), ([], 0))


class WithoutPayouts(LedgerShop):
    def test_a_resale_price_is_at_most_what_is_left_to_refund(self):
        [first] = self.book(self.ann)
        self.seller.does("POST", f"orders/{first['orderId']}/refunds", amount=30)
        refused = self.ann.call("POST", f"tickets/{first['id']}/resale", price=70.01)
        [error] = refused.json["errors"]
        self.assertEqual((refused.status, error["code"]), (400, "resale_price_too_high"))
        self.assertIn("Part of your payment was refunded", error["message"])
        self.resell(first, self.ann, self.ben, 70)
        self.assert_results(0, -70, 70, 0)

    def test_a_reserved_resale_comes_before_a_refund(self):
        [first] = self.book(self.ann)
        self.ann.resell(first, 60)
        order = self.ben.reserve(first["id"])
        self.assertEqual(self.seller.tries("POST", f"orders/{first['orderId']}/refunds"),
                         "409 resale_in_progress")
        self.pay(self.ben, order)
        self.assert_results(-40, -60, 100, 0)

    def test_a_refunded_resale_returns_the_ticket_to_the_seller(self):
        [first] = self.book(self.ann)
        self.seller.refund(self.resell(first, self.ann, self.ben, 60))
        self.assert_results(-40, 0, 40, 0)
        self.settles_at(lambda: self.available(self.show), 50)


if __name__ == "__main__":
    unittest.main()
