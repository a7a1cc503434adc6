"""300 ordinary buyers share a network with a script that has no mailbox and never pays."""
import random
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor

from fair_shop import (PASSWORD, FairCluster, FairShop, PatientBrowser, eventually, link_of,
                       new_network, outcome, places)

SEED, BUYERS = 103, 300
OFFERS_PROOF = ("400 too_many_unpaid_places", "429 too_many_holds", "429 too_many_declines")


class Buyer(PatientBrowser):
    """It proves an address when the page would offer that."""

    def is_proved(self):
        return "Cookie" in self.headers

    def or_prove(self, request):
        answer = request()
        if outcome(answer) in OFFERS_PROOF and not self.is_proved():
            self.prove()
            answer = request()
        assert answer.status == 201, answer.text
        return answer.json

    def wait_for_turn(self, show):
        place = self.queue(show)
        if place.get("standby"):
            self.prove()
        if place["status"] != "open":
            eventually("a turn", lambda: self.queue(show, "GET")["status"] == "admitted")

    def shop(self, show, quantity):
        self.wait_for_turn(show)
        order = self.or_prove(lambda: self.order_as_guest(show, quantity))
        self.or_prove(lambda: self.pay_as_guest(order))
        return len(self.does("GET", f"orders/{order['orderId']}/tickets", headers=link_of(order)))


class OnSale:
    def script_step(self, dice, network, shows):
        """One new identity takes what it can, and leaves unpaid orders and declines behind."""
        bot = self.browser(network, node=dice.choice(self.all_nodes))
        show, quantity = dice.choice(shows), dice.choice([1, 10, 50])
        if dice.random() < 0.2:
            bot.call("POST", "users/signup", email=bot.email, password=PASSWORD)
            bot.call("POST", f"shows/{show}/queue")
            bot.call("POST", "orders", **places(show, quantity))
        elif (visitor := bot.call("POST", "guests")).status == 201:
            bot.visitor = visitor.json["token"]
            bot.call("POST", f"shows/{show}/queue", headers=bot.as_visitor())
            order = bot.order_as_guest(show, quantity, f"unknown-{bot.email}")
            if order.status == 201:
                bot.pay_as_guest(order.json, "tok_chargeDeclined")
                if dice.random() < 0.5:
                    bot.call("DELETE", f"orders/{order.json['orderId']}",
                             headers=link_of(order.json))

    def test_every_ordinary_buyer_gets_tickets(self):
        dice, network, is_over = random.Random(SEED), new_network(), threading.Event()
        self.all_nodes = getattr(self, "nodes", [self.node])
        wishes = [(dice.randrange(2), dice.randint(1, 4)) for _ in range(BUYERS)]
        # Beyond what the buyers want, each show has only what one network may hold unpaid.
        shows = [self.seller.publish(100 + sum(n for show, n in wishes if show == has_room),
                                     waitingRoom=20 * has_room) for has_room in (0, 1)]
        buyers = [Buyer(self, network, node=dice.choice(self.all_nodes)) for _ in wishes]

        def script():
            while not is_over.wait(0.02):
                self.script_step(dice, network, shows)

        for _ in range(30):  # the script is there first
            self.script_step(dice, network, shows)
        with ThreadPoolExecutor(25) as pool:
            running = pool.submit(script)
            try:
                bought = list(pool.map(lambda buyer, wish: buyer.shop(shows[wish[0]], wish[1]),
                                       buyers, wishes))
            finally:
                is_over.set()
            running.result()
        self.assertEqual(bought, [quantity for _, quantity in wishes])
        self.assertTrue(any(buyer.is_proved() for buyer in buyers), "the script used up nothing")


class OneNode(OnSale, FairShop):
    pass


class ThreeNodes(OnSale, FairCluster):
    pass


if __name__ == "__main__":
    unittest.main()
