"""Charges and direct payouts that release 0.5.0 stored still open, finish and can be refunded."""
import time
import unittest

from market_data import payment
from program import clock_ahead
from record_stripe import SETTINGS, StripeData
from recorded_case import RELEASES, RecordedCase, picked
from stripe_stub import serve_stripe


class StripeCase(RecordedCase):
    """Each test has its own copy of the shop, and of what Stripe had. Every order costs 40."""
    release = RELEASES / "0.5.0"
    name = ""

    def setUp(self):
        self.unpack(self.name)
        self.stripe = self.enterContext(serve_stripe())
        self.stripe.objects = self.recorded["stripe"]
        self.addCleanup(self.program.run, "verify", "data")

    def start(self, is_decisive=True):
        self.stripe.is_decisive = is_decisive
        node = self.enterContext(
            self.program.serve("data", SETTINGS[self.name] | self.stripe.settings))
        self.shop = StripeData(node, self.stripe)
        self.shop.names, self.shop.callers = self.recorded["names"], self.recorded["callers"]

    def assert_sale(self, name, **expected):
        self.settles_at(lambda: picked(self.shop.sale(name), expected), expected)

    def at_stripe(self, name):
        """What the payment's charge took and has refunded, in cents."""
        charge = self.stripe.objects.get(self.shop.charge_of(name))
        return charge and (charge["amount"], charge["amount_refunded"])

    def assert_finishes(self, name):
        self.assert_sale(name, orderStatus="complete")
        self.assertEqual(self.at_stripe(name), (4000, 0))
        self.shop.wait_for("buyer", f"GET /tickets/$ticket_{name}/code", '"code":"U')
        self.shop.keep_code(name, name, "buyer")
        self.assert_admits_once(name, "general")

    def assert_refunds(self, name):
        self.shop.do("seller", f"POST /orders/$order_{name}/refunds", {})
        self.assert_sale(name, refunded=40, owed=0)
        self.assertEqual(self.at_stripe(name), (4000, 4000))

    def pay_reservation(self, name):
        """Returns its intent at Stripe."""
        self.shop.do("buyer", "POST /payments", payment(name))
        paid = self.shop.names[f"payment_{name}"] = self.shop.sale(name)["payment"]["id"]
        self.assert_finishes(name)
        return self.stripe.objects[self.stripe.objects[f"ch_{paid}"]["payment_intent"]]


class BothShops:
    def test_the_sales_and_the_books_read_as_recorded(self):
        self.stripe.is_down = True
        self.start()
        self.assert_reads(self.recorded["reads"])

    def test_a_finished_sale_admits_and_is_refunded_once(self):
        self.start()
        self.assert_admits_once("captured", "general")
        self.shop.do("seller", "DELETE /check-ins/$ticket_captured")
        for name in ("captured", "half_refunded"):
            self.assert_refunds(name)
            self.assert_refused("already_refunded", "seller",
                                f"POST /orders/$order_{name}/refunds", {})

    def test_a_requested_refund_is_sent(self):
        self.start()
        self.assert_sale("refunding", refunded=40, owed=0)
        self.assertEqual(self.at_stripe("refunding"), (4000, 4000))

    def test_an_undecided_payment_finishes_with_one_charge_and_can_be_refunded(self):
        self.start()
        self.assert_finishes("undecided")
        self.shop.do("seller", "DELETE /check-ins/$ticket_undecided")
        self.assert_refunds("undecided")


class Charges(BothShops, StripeCase):
    name = "charges"

    def test_a_due_refund_is_sent_and_a_wrongly_written_off_charge_is_refunded(self):
        self.start()
        for name in ("refund_due", "wrongly_written_off"):
            self.settles_at(lambda name=name: self.at_stripe(name), (4000, 4000))
            self.settles_at(lambda name=name: name in self.shop.unsettled(), False)
            self.assertNotEqual(self.shop.sale(name)["orderStatus"], "complete")

    def test_the_operator_settles_a_charge_that_stripe_does_not_show(self):
        self.start(is_decisive=False)
        self.shop.do("operator", "POST /admin/payments/$payment_undecided/settle", {
            "orderId": "$order_undecided", "verdict": "captured", "note": "checked",
            "charge": self.shop.charge_of("undecided")})
        self.assert_finishes("undecided")

    def test_an_order_whose_charge_was_never_made_is_paid_with_an_intent(self):
        self.program.environment |= clock_ahead(  # Stripe's search may lag by an hour
            self.recorded["time"] + 3600 - int(time.time()))
        self.start()
        self.assert_sale("never_charged", orderStatus="created")
        for name in ("never_charged", "written_off", "reserved"):
            if name != "reserved":
                self.assertIsNone(self.at_stripe(name))
            self.assertEqual(self.pay_reservation(name)["amount_received"], 4000)


class DirectPayouts(BothShops, StripeCase):
    name = "direct"

    def kept_by_seller(self, name):
        [transfer] = self.stripe.all("transfer", source_transaction=self.shop.charge_of(name))
        return transfer["amount"] - transfer["amount_reversed"]

    def assert_finishes(self, name):
        super().assert_finishes(name)
        if name != "reserved":
            self.assertEqual(self.kept_by_seller(name), 4000)
            payout = self.shop.sale(name)["payout"]
            self.assertEqual((payout["held"], payout["released"]), (0, 38))

    def assert_refunds(self, name):
        super().assert_refunds(name)
        self.settles_at(lambda: self.kept_by_seller(name), 0)

    def test_an_open_challenge_finishes_as_a_direct_payout(self):
        self.start()
        with self.stripe.lock:
            [intent] = self.stripe.all("payment_intent", status="requires_action")
            self.stripe.succeed(intent)
        self.shop.do("buyer", "POST /orders/$order_challenged/payment/sync", {})
        self.assert_finishes("challenged")

    def test_a_cancelled_show_takes_the_payouts_back_and_refunds_every_buyer(self):
        self.start()
        self.assert_finishes("undecided")
        self.shop.do("seller", "POST /shows/$show_general/cancel")
        for name in ("captured", "half_refunded", "refunding", "undecided"):
            self.assert_sale(name, refunded=40, owed=0)
            self.assertEqual(self.at_stripe(name), (4000, 4000))
            self.settles_at(lambda name=name: self.kept_by_seller(name), 0)

    def test_the_proceeds_of_an_old_reservation_are_held(self):
        self.start()
        self.assertIsNone(self.pay_reservation("reserved")["destination"])
        self.assertEqual(self.shop.sale("reserved")["payout"]["held"], 38)


if __name__ == "__main__":
    unittest.main()
