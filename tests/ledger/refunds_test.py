"""Refunds of an amount, voiding, disputes, and what a refund may race with."""
import unittest
from functools import partial

from ledger_shop import HELD, LedgerShop
from person import places
from shared_shop import together

RACES = 12


class Refunding(LedgerShop):
    def refund(self, ticket, by=None, **body):
        return (by or self.seller).tries("POST", f"orders/{ticket['orderId']}/refunds", **body)

    def void(self, ticket, by=None, **body):
        return (by or self.seller).tries("POST", f"orders/{ticket['orderId']}/void", **body)

    def amounts(self, ticket, *names):
        sale = self.sale(ticket)
        return [sale[name] for name in names]


class AmountsAndVoiding(Refunding):
    settings, sends_mail = HELD, True

    def test_a_part_is_refunded_with_its_share_of_the_fee_and_voids_nothing(self):
        first, second = self.book(self.ann, 2)
        self.assertEqual([self.refund(first, amount=30, key="once") for _ in range(2)], ["201"] * 2)
        self.assert_results(-170, 0, 161.5, 8.5)
        self.assertEqual(self.amounts(first, "refunded", "refundable"), [30, 170])
        self.assertRegex(self.only_mail(self.ann, "Refund").text, r"(?s)30\.00.*tickets stay valid")
        self.assertEqual([self.seller.scan(each) for each in (first, second)], ["201"] * 2)

    def test_parts_that_add_up_to_the_payment_void_its_tickets(self):
        [ticket] = self.book(self.ann)
        self.assertEqual([self.refund(ticket, amount=amount) for amount in (33.33, 66.68, 66.67)],
                         ["201", "400 refund_too_large", "201"])
        self.assert_results(0, 0, 0, 0)
        self.settles_at(lambda: self.seller.scan(ticket), "410 ticket_void")

    def test_the_refund_that_leaves_nothing_can_put_all_places_back_on_sale(self):
        first, _ = self.book(self.ann, 2)
        [single] = self.book(self.ben)
        self.assertEqual([self.refund(first, amount=130, relist=True), self.available(self.show),
                          self.refund(first, ticketIds=[first["id"]]),
                          self.refund(single, amount=100, relist=True)], ["201", 47, "201", "201"])
        self.settles_at(lambda: self.available(self.show), 50)
        self.assert_results(0, 0, 0, 0)

    def test_a_reseller_is_told_which_ticket_ends_and_that_a_cancellation_undoes_the_resale(self):
        resold, other = self.book(self.ann, 2)
        friend = self.person()
        friend.resell(self.ann.transfer(resold, friend), 60)
        self.ben.buy(resold["id"])
        self.settles_at(lambda: "resold" in str(self.sale(other)["items"]), True)
        self.seller.refund(other)
        self.assertIn("The ticket is no longer valid", self.only_mail(self.ann, "Refund").text)
        self.seller.does("POST", f"shows/{self.show}/cancel")
        self.assertRegex(self.only_mail(friend, "Resale undone").text, r"cancelled.*60\.00")
        self.settles_at(lambda: ["show is cancelled" in mail.text
                                 for mail in self.received(self.ann, "Refund")], [False, True])

    def test_a_seller_is_told_when_a_chargeback_takes_money_that_was_refunded_already(self):
        order = self.ann.hold(self.show, 2)["id"]
        self.ann.does("POST", "payments", orderId=order, paymentMethod="pm_card_laterDispute")
        self.seller.does("POST", f"orders/{order}/refunds", amount=50)
        self.operator.does("POST", f"orders/{order}/payment/sync")
        self.assertIn("more than the buyer paid",
                      self.only_mail(self.seller, "Payment charged back").text)

    def test_a_cash_buyer_with_a_void_ticket_or_a_corrected_address_hears_of_a_cancellation(self):
        order = self.seller.does("POST", "box-office/sales", **places(self.show), payment="cash",
                                 email=self.ann.email)["orderId"]
        self.seller.does("POST", f"orders/{order}/void", reason="Lost")
        self.seller.does("POST", f"shows/{self.show}/cancel")
        self.assertIn("to the box office", self.only_mail(self.ann, "Cancelled").text)
        self.seller.does("PUT", f"orders/{order}/contact", email=self.ben.email)
        self.assertIn("to the box office", self.only_mail(self.ben, "Cancelled").text)

    def test_a_ticket_refund_after_a_part_returns_only_the_rest(self):
        [ticket] = self.book(self.ann)
        self.refund(ticket, amount=30)
        self.assertEqual(self.seller.refund(ticket)["amount"], 70)
        self.assert_results(0, 0, 0, 0)

    def test_an_invalid_amount_refunds_nothing(self):
        [ticket] = self.book(self.ann)
        for body in ({"amount": 0}, {"amount": -1}, {"amount": 0.001}, {"amount": "ten"},
                     {"amount": 1e30}, {"amount": 100.01, "ticketIds": [ticket["id"]]}):
            self.assertEqual(self.refund(ticket, **body)[:3], "400", body)
        for person in (self.ann, self.ben, self.visitor):
            self.assertEqual(self.refund(ticket, person, amount=1), "401 not_authorized")
        self.assertEqual(self.sale(ticket)["refunds"], [])

    def test_voiding_keeps_the_money_and_tells_the_buyer_once(self):
        voided, kept = self.book(self.ann, 2)
        for _ in range(2):
            self.assertEqual(self.void(voided, ticketIds=[voided["id"]], reason="A tout"), "200")
        items = self.ann.does("GET", f"orders/{voided['orderId']}/payment")["items"]
        self.assertEqual([(item["status"], item.get("voidReason")) for item in items],
                         [("void", "A tout"), ("valid", None)])
        self.assertEqual([self.seller.scan(voided), self.seller.scan(kept)],
                         ["410 ticket_void", "201"])
        self.assertIn("Reason: A tout", self.only_mail(self.ann, "Tickets voided").text)
        self.assert_results(-200, 0, 190, 10)

    def test_voiding_needs_a_reason_and_the_right_to_refund(self):
        [ticket] = self.book(self.ann)
        self.assertEqual(self.void(ticket, ticketIds=[ticket["id"]]), "400 reason_required")
        for person in (self.ann, self.ben, self.visitor, self.seller.hire()[0]):
            self.assertEqual(self.void(ticket, person, reason="Mine"), "401 not_authorized")
        self.assertEqual(self.seller.scan(ticket), "201")


class Debts(Refunding):
    settings, sends_mail = HELD, True

    def test_a_pending_refund_is_owed_until_it_is_sent(self):
        [ticket] = self.book(self.ann, card="pendingRefund")
        self.assertEqual(self.seller.refund(ticket)["status"], "pending")
        self.assertEqual(self.amounts(ticket, "owed", "refunded", "net"), [100, 0, 0])
        self.restart()
        self.settles_at(lambda: self.amounts(ticket, "owed", "refunded", "net"), [0, 100, 0])

    def bounced(self):
        [ticket] = self.book(self.ann, card="refundFail")
        self.seller.refund(ticket)
        self.settles_at(lambda: self.debts(ticket, "owed", "refundStatus"), [[100, "failed"]])
        return ticket

    def test_the_operator_has_a_bounced_refund_sent_again(self):
        ticket = self.bounced()
        for _ in range(2):
            self.instruct(ticket, "pay")
        self.assert_results(0, 0, 0, 0)
        self.assertEqual(self.listed("debts", ticket), [])

    def test_the_operator_records_that_a_debt_was_paid_in_another_way(self):
        ticket = self.bounced()
        payment = self.sale(ticket)["payment"]["id"]
        self.program.run("settle", "--node", f"http://127.0.0.1:{self.node.port}",
                         "--order", ticket["orderId"], "--payment", payment,
                         "--verdict", "refunded", "--note", "by bank transfer")
        self.assertEqual(self.amounts(ticket, "owed", "refunded"), [0, 100])
        accounts = {each["account"]: each["amount"] for each in self.books()["accounts"]}
        self.assertEqual(accounts["other_refunds"], -100)
        self.assertTrue(self.sale(ticket)["refunds"][-1]["inAnotherWay"])
        self.settles_at(lambda: sum("in another way" in mail.text
                                    for mail in self.mails(self.ann, "Refund")), 1)

    def test_the_buyer_and_the_feed_are_told_that_a_refund_came_back(self):
        self.bounced()
        self.assertIn("100.00", self.only_mail(self.ann, "Your refund is delayed").text)
        events = self.ann.does("GET", "events?after=0&subject=refund:updated")
        self.assertEqual(events[-1]["data"]["status"], "failed")

    def test_a_disputed_ticket_admits_but_is_not_resold_or_refunded(self):
        for ticket in (self.book(self.ann, card="createDispute")[0],
                       self.buy_listing(self.ann, card="createDispute")):
            self.assertIs(self.ann.pass_of(ticket)["disputed"], True)
            self.assertEqual([self.ann.tries("POST", f"tickets/{ticket['id']}/resale", price=60),
                              self.refund(ticket), self.seller.scan(ticket)],
                             ["400 payment_disputed", "400 payment_disputed", "201"])

    def test_a_dispute_is_listed_and_its_seller_is_told_once(self):
        [ticket] = self.book(self.ann, card="createDispute")
        self.seller.does("POST", f"orders/{ticket['orderId']}/payment/sync")
        [row] = self.listed("disputes", ticket)
        self.assertEqual([row["status"], row["amount"], row["payeeId"]],
                         ["open", 100, self.seller.id])
        self.assertIn("100.00", self.only_mail(self.seller, "Payment disputed").text)

    def test_a_cancelled_show_owes_a_disputed_payment_until_the_dispute_ends(self):
        [ticket] = self.book(self.ann, card="createDispute")
        self.cancel_show()
        self.settles_at(lambda: self.debts(ticket, "owed"), [[100]])
        self.assertEqual(self.sale(ticket)["refunds"], [])
        self.assertIn("disputed 100.00 USD of your payment, so your bank decides first",
                      self.only_mail(self.ann, "Cancelled").text)


class WithoutPayouts(Refunding):
    sends_mail = True

    def test_the_seller_is_told_of_disputes(self):
        disputed = self.buy_listing(self.ann, card="createDispute")
        [lost] = self.book(self.ann, card="lostDispute")
        for subject, ticket in (("Payment disputed", disputed), ("Payment charged back", lost)):
            self.assertIn(ticket["orderId"], self.only_mail(self.seller, subject).text)


class Chargebacks(Refunding):
    settings, sends_mail = HELD, True

    def test_a_chargeback_is_mailed_to_its_buyer_and_to_the_reseller_who_covers_it(self):
        self.charge_back(self.buy_listing(self.ben, "laterDispute"))
        self.assertRegex(self.only_mail(self.ben, "Your payment was charged back").text,
                         r"(?s)100\.00 USD.*The ticket is no longer valid")
        resold = self.buy_listing(self.ann, "laterDispute")
        self.instruct(self.resell(resold, self.ann, self.ben, 60), "release")
        self.run_payouts()
        self.charge_back(resold)
        self.settles_at(lambda: self.balance(self.ann), {"paid": 57, "debt": 57})
        self.run_payouts()
        self.assertIn("57.00 USD", self.only_mail(self.ann, "Payout taken back").text)
        self.assertIn("stays with its new holder",
                      self.only_mail(self.ann, "Your payment was charged back").text)


class Races(Refunding):
    settings = HELD

    def test_a_refund_and_a_resale_never_both_pay_the_holder(self):
        for number in range(RACES):
            ann, ben = self.person(), self.person()
            ticket = self.book(ann)[0] if number % 2 else self.buy_listing(ann)
            ann.resell(ticket, 60)

            def buy(ben=ben, ticket=ticket):
                order = ben.call("POST", "orders", ticketId=ticket["id"])
                return order.status == 201 and ben.tries_to_pay(order.json) == "201"
            body = {"amount": 100} if number % 3 == 0 else {"relist": False}
            refund, is_resold = together(partial(self.refund, ticket, **body), buy)
            self.assertNotEqual(refund == "201", is_resold, refund)
            self.settles_at(partial(self.result_of, ann), -43 if is_resold else 0)

    def test_a_refund_waits_for_a_reserved_resale(self):
        [ticket] = self.book(self.ann)
        self.ann.resell(ticket, 60)
        order = self.ben.reserve(ticket["id"])
        self.assertEqual([self.refund(ticket), self.refund(ticket, amount=100),
                          self.void(ticket, reason="A tout")], ["409 resale_in_progress"] * 3)
        self.ben.cancel(order)
        self.assertEqual(self.refund(ticket), "201")

    def test_a_place_is_either_used_or_sold_again(self):
        used = 0
        for _ in range(RACES):
            [ticket] = self.book(self.person())
            refund, scan = together(partial(self.refund, ticket), partial(self.seller.scan, ticket))
            self.assertEqual(refund, "201")
            self.assertIn(scan, ("201", "409 refund_in_progress", "410 ticket_void"))
            used += scan == "201"
        self.settles_at(lambda: self.available(self.show), 50 - used)


if __name__ == "__main__":
    unittest.main()
