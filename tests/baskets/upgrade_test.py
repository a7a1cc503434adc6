"""Nodes of release 0.4.0 cannot read baskets, so they wait for cluster version 14."""
import os
import unittest
from pathlib import Path

from basket_shop import BasketShop
from person import outcome, places
from program import cluster_settings


@unittest.skipUnless(Path(os.environ["USHER_BIN"]).with_name("libusher_raft.so").exists(),
                     "built without Raft")
class Upgrade(BasketShop):
    @classmethod
    def setUpClass(cls) -> None:
        cls.settings = cls.settings | cluster_settings(1)[0] | {"cluster.version_max": "13"}
        super().setUpClass()

    def test_orders_of_the_old_version_are_exchanged_and_paid_once_it_has_risen(self) -> None:
        shows = [self.seller.publish(price=price) for price in (20, 30)]
        old, orders = self.buyer.buy(shows[0]), [self.buyer.hold(show) for show in shows]
        answers = [self.buyer.try_pay(*orders), self.try_season(shows),
                   self.clerk.try_order(**places(shows[0])),
                   self.clerk.try_exchange(old, places(shows[1])),
                   self.clerk.call("POST", old, "/returns"), self.buyer.try_gift_card(25),
                   self.seller.call("PUT", "seller/gift-cards", onSale=True),
                   self.seller.call("PUT", f"shows/{shows[0]}", exchangeHoursBefore=24)]
        self.assertEqual([outcome(each) for each in answers], ["503 unavailable"] * len(answers))
        self.restart({"cluster.version_max": "0"})
        offers = f"sellers/{self.seller.id}/offers"
        self.settles_at(lambda: self.visitor.call("GET", offers).json.get("baskets"), True)
        self.edit(shows[0], exchangeHoursBefore=24)
        self.buyer.pay(*orders)
        self.buyer.pay(self.buyer.exchange(old, shows[1]))
        self.assert_paid(80)


if __name__ == "__main__":
    unittest.main()
