"""Baskets in shops that pay their sellers out. The shop's fee is 5%."""
import unittest

from basket_shop import REFUSED, BasketShop
from buyers import order_in
from office_shop import picked
from person import places

HELD = BasketShop.settings | {"payments.connect": "true", "payments.payout_every": "1d",
                              "payments.platform_fee_basis_points": "500"}


class PayingShop(BasketShop):
    def setUp(self) -> None:
        super().setUp()
        self.seller.does("POST", "seller/onboarding",
                         returnUrl=f"http://127.0.0.1:{self.node.port}/sales")
        self.shows = [self.seller.publish(price=price, exchangeHoursBefore=0, returnHoursBefore=0)
                      for price in (100, 200)]


class Held(PayingShop):
    settings = HELD

    def assert_balance(self, **expected: float) -> None:
        def balance() -> dict[str, float]:
            amounts = self.seller.does("GET", "seller/balance")["test"]
            return {name: amount for name, amount in amounts.items() if amount}
        self.settles_at(balance, expected)

    def pay_out(self, show: str) -> None:
        self.operator.does("POST", f"admin/shows/{show}/instructions", instruction="release",
                           reason="agreed")
        self.operator.does("POST", "admin/payouts")

    def test_each_show_has_its_own_fee_and_release(self) -> None:
        orders = [self.buyer.hold(show) for show in self.shows]
        self.buyer.pay(*orders)
        self.assertEqual([picked(self.sale(order["id"]), "fee", "net") for order in orders],
                         [[5, 95], [10, 190]])
        self.assert_balance(held=285)
        self.pay_out(self.shows[0])
        self.assert_balance(held=190, paid=95)
        self.cancel(self.shows[1])
        self.assert_balance(paid=95)
        self.assert_paid(100)

    def test_a_refund_after_the_payout_is_collected_from_the_seller(self) -> None:
        orders = [self.buyer.hold(show) for show in self.shows]
        self.buyer.pay(*orders)
        self.pay_out(self.shows[0])
        self.seller.does("POST", f"orders/{orders[0]['id']}/refunds")
        self.operator.does("POST", "admin/payouts")
        self.assert_balance(held=190)
        self.assert_paid(200)

    def test_an_exchange_moves_the_proceeds_and_the_fee_to_the_new_show(self) -> None:
        self.buyer.pay(self.buyer.exchange(self.buyer.buy(self.shows[0]), self.shows[1]))
        self.assert_balance(held=190)
        self.pay_out(self.shows[0])
        self.assert_balance(held=190)
        self.cancel(self.shows[1])
        self.assert_balance()
        self.assert_money()

    def test_the_seller_bears_a_chargeback(self) -> None:
        basket = self.buyer.pay(*map(self.buyer.hold, self.shows), card="laterDispute")
        self.charge_back(basket)
        for show in self.shows:
            self.pay_out(show)
        self.assertEqual(self.seller.does("GET", "seller/balance")["test"]["paid"], 0)

    def test_an_open_dispute_holds_the_payout_back(self) -> None:
        basket = self.buyer.pay(*map(self.buyer.hold, self.shows), card="createDispute")
        self.operator.does("POST", f"orders/{basket['id']}/payment/sync")
        self.pay_out(self.shows[0])
        self.assertEqual(self.seller.does("GET", "seller/balance")["test"]["paid"], 0)

    def test_held_money_does_not_mix_with_cash(self) -> None:
        old = self.buyer.buy(self.shows[0])
        answer = self.clerk.try_exchange(old, places(self.shows[1]))
        if answer.status == 201:
            answer = self.clerk.try_pay(order_in(answer))
        self.assert_error(answer, REFUSED)
        self.assertEqual(self.valid(old), [1])

    def test_the_box_office_has_baskets_of_its_own_money(self) -> None:
        self.clerk.pay(*map(self.clerk.hold, self.shows))
        self.assert_money(counter=300)
        self.assert_balance()

    def test_there_are_no_gift_cards(self) -> None:
        self.assert_error(self.seller.call("PUT", "seller/gift-cards", onSale=True), REFUSED)
        self.assert_error(self.buyer.try_gift_card(25), REFUSED)
        order = self.buyer.buy(self.shows[0])
        self.assert_error(self.buyer.call("POST", order, "/returns", giftCard=True), REFUSED)
        self.assertEqual(self.valid(order), [1])


if __name__ == "__main__":
    unittest.main()
