"""A shop whose tests follow the money. A ticket costs 100, and with payouts the fee is 5%."""
import time

from program import TIMEOUT_S
from shared_shop import SharedShop

HELD = {"payments.connect": "true", "payments.platform_fee_basis_points": "500",
        "payments.payout_every": "1d"}


class LedgerShop(SharedShop):
    maxDiff = None

    def setUp(self):
        self.orders = []  # the buyer and the ID of each paid order
        super().setUp()
        self.commission_before = self.books()["commission"]
        self.show = self.seller.publish(price=100)

    def person(self, headers=None, **more):
        person = super().person(headers, **more)
        if headers is None and "payments.connect" in self.settings:
            person.does("POST", "seller/onboarding",
                        returnUrl=f"http://127.0.0.1:{self.node.port}/sales")
        return person

    def settles_at(self, probe, expected):
        deadline = time.monotonic() + TIMEOUT_S / 3
        while (found := probe()) != expected and time.monotonic() < deadline:
            time.sleep(0.02)
        self.assertEqual(found, expected)

    # Steps. A ticket is passed as the API returned it, with its `orderId`.

    def pay(self, buyer, order, card="visa"):
        buyer.does("POST", "payments", orderId=order["id"], paymentMethod=f"pm_card_{card}")
        self.orders.append((buyer, order["id"]))
        return buyer.does("GET", f"orders/{order['id']}/tickets")

    def book(self, buyer, quantity=1, card="visa"):
        return self.pay(buyer, buyer.hold(self.show, quantity), card)

    def buy_listing(self, buyer, card="visa"):
        listing = self.seller.does("POST", "tickets", title="Concert", price=100)
        return self.pay(buyer, buyer.reserve(listing["id"]), card)[0]

    def resell(self, ticket, reseller, buyer, price, card="visa"):
        reseller.resell(ticket, price)
        return self.pay(buyer, buyer.reserve(ticket["id"]), card)[0]

    def charge_back(self, ticket):
        """Its order was paid with the card `laterDispute`."""
        sale = self.operator.does("POST", f"orders/{ticket['orderId']}/payment/sync")
        self.assertEqual([dispute["status"] for dispute in sale["disputes"]], ["lost"])

    def cancel_show(self):
        self.seller.does("POST", f"shows/{self.show}/cancel")

    def instruct(self, ticket, instruction):
        return self.operator.does("POST", f"admin/orders/{ticket['orderId']}/instructions",
                                  instruction=instruction, reason="agreed")

    def run_payouts(self):
        self.operator.does("POST", "admin/payouts")

    def pay_out_show(self):
        self.operator.does("POST", f"admin/shows/{self.show}/instructions",
                           instruction="release", reason="agreed")
        self.run_payouts()

    # Readings.

    def sale(self, ticket):
        return self.operator.does("GET", f"orders/{ticket['orderId']}/payment")

    def books(self):
        [books] = [each for each in self.operator.does("GET", "admin/ledger")["books"]
                   if each["mode"] == "sandbox"]
        return books

    def balance(self, payee):
        """Without the amounts that are zero."""
        amounts = payee.does("GET", "seller/balance")["test"]
        return {name: amount for name, amount in amounts.items() if amount}

    def listed(self, name, ticket):
        """The order's rows in one of the operator's lists."""
        return [row for row in self.operator.does("GET", f"admin/ledger/{name}?limit=200")
                if row["orderId"] == ticket["orderId"]]

    def debts(self, ticket, *names):
        return [[row[name] for name in names] for row in self.listed("debts", ticket)]

    def result_of(self, person):
        """What the person's card has paid and received, plus their proceeds, paid out or not."""
        total = 0
        for buyer, order in self.orders:
            if buyer is person:
                sale = person.does("GET", f"orders/{order}/payment")
                total += sum(each["amount"] for each in sale["refunds"] + sale["disputes"]
                             if each["status"] in ("succeeded", "lost")) - sale["total"]
        if "payments.connect" not in self.settings:
            return round(total + person.does("GET", "seller/totals")["test"]["net"], 2)
        balance = person.does("GET", "seller/balance")["test"]
        proceeds = balance["held"] + balance["due"] + balance["paid"] - balance["debt"]
        return round(total + proceeds, 2)

    def assert_results(self, ann, ben, seller, shop):
        def results():
            return [*map(self.result_of, (self.ann, self.ben, self.seller)),
                    round(self.books()["commission"] - self.commission_before, 2)]
        self.settles_at(results, [ann, ben, seller, shop])

    def assert_holder(self, ticket, holder):
        """Admits the ticket with the holder's present code."""
        self.settles_at(lambda: holder.call("GET", f"tickets/{ticket['id']}/code").status, 200)
        self.assertEqual(self.seller.scan(holder.pass_of(ticket)), "201")
