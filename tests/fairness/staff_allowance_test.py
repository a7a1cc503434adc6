"""Visitors neither use up the allowances of staff nor multiply their own."""
import unittest

from fair_shop import FairShop, Person, Team, new_network, outcome, places

REFUSED = "429 too_many_requests"
TOO_MANY_PLACES = "400 too_many_unpaid_places"


def use_up(attempt):
    assert any(attempt() == REFUSED for _ in range(300)), "it was never refused"


class AtTheVenue(FairShop):
    settings = FairShop.settings | {"rate.requests_per_second_per_client": "5"}

    def at_venue(self, person):
        return Person(self.node, person.headers | {"X-Forwarded-For": self.network})

    def test_a_flood_stops_no_staff_even_at_their_first_request(self):
        self.network, team = new_network(), Team(self, self.approved_seller())
        self.approve(team.id)
        stranger = self.browser().sign_up()
        callers = {
            "staff link": (self.seller.hire()[0], "200"), "API key": (team.key("door"), "200"),
            "member": (team.add("door"), "200"), "operator": (self.operator, "200"),
            "visitor": (Person(self.node, stranger.as_visitor()), REFUSED),
            "unconfirmed account": (stranger, REFUSED),
            "unapproved seller's link": (stranger.hire()[0], REFUSED)}
        script = self.browser(self.network)
        for name, (caller, wanted) in callers.items():
            with self.subTest(name):
                caller = self.at_venue(caller)
                use_up(lambda: script.tries("GET", "config"))
                # The network gains a request every 200 ms, so one alone might pass by chance.
                self.assertEqual(max(caller.tries("GET", "config") for _ in range(3)), wanted)

    def test_a_flood_stops_neither_proved_buyers_nor_the_door(self):
        network, show = new_network(), self.seller.publish()
        buyer, script = self.browser(network).prove(), self.browser(network)
        [ticket] = self.member().book(show)
        door, _ = self.seller.hire()
        door.headers["X-Forwarded-For"] = network
        use_up(lambda: script.tries("GET", "config"))
        self.assertEqual([buyer.tries("GET", "config") for _ in range(3)], ["200"] * 3)
        use_up(lambda: script.tries("GET", "config"))
        self.assertEqual(door.scan(ticket), "201")


class Guessing(FairShop):
    def test_the_typos_of_visitors_do_not_stop_the_box_office(self):
        team, network = Team(self, self.seller), new_network()
        self.approve(team.id)
        show = team.owner.publish()
        team.owner.does("POST", "codes", code="SPRING", percentOff=50)
        clerk = team.key("box_office")
        clerk.headers["X-Forwarded-For"] = network
        visitor = self.browser(network)

        use_up(lambda: visitor.tries("POST", f"shows/{show}/code", code="SPRUNG"))
        self.assertEqual(visitor.tries("POST", f"shows/{show}/code", code="SPRING"), REFUSED)
        self.assertEqual(clerk.tries("POST", f"shows/{show}/code", code="SPRING"), "200")
        self.assertEqual(clerk.tries("POST", "box-office/sales", payment="cash", code="SPRING",
                                     **places(show)), "201")

        wrong = {"code": "AAAA-BBBB-CCCC-DDDD"}
        use_up(lambda: visitor.tries("POST", "gift-cards/balances", **wrong))
        self.assertEqual(clerk.tries("POST", "gift-cards/balances", **wrong),
                         "400 unknown_gift_card")
        use_up(lambda: clerk.tries("POST", "gift-cards/balances", **wrong))

    def test_an_account_that_is_known_on_a_network_can_still_sign_in(self):
        network = new_network()
        clerk, visitor = self.browser(network).sign_up(), self.browser(network)
        use_up(lambda: visitor.tries("POST", "users/signin", email="no address"))
        self.assertEqual(visitor.tries_to_sign_in(), REFUSED)
        self.assertEqual(clerk.tries_to_sign_in(), "200")


class OneVisitor(FairShop):
    settings = FairShop.settings | {"orders.guest_places_max": "4"}

    def test_the_subnets_of_one_ipv6_customer_count_together(self):
        show = self.seller.publish()
        networks = ["2001:db8:1:1::1", "2001:db8:1:2::1", "2001:db8:1:3::1", "2001:db8:1:ff00::1",
                    "2001:db8:2::1"]
        self.assertEqual([outcome(self.browser(each).order_as_guest(show, 2)) for each in networks],
                         ["201", "201", TOO_MANY_PLACES, TOO_MANY_PLACES, "201"])

    def test_unconfirmed_accounts_share_their_network_for_every_kind_of_ticket(self):
        show, holder, network = self.seller.publish(), self.member(), new_network()
        resales = holder.book(show, 3)
        for ticket in resales:
            holder.resell(ticket)
        standalone = [self.seller.sell() for _ in range(3)]
        accounts = [self.browser(network).sign_up() for _ in range(5)]
        wanted = [*standalone[:2], *(each["id"] for each in resales[:2])]
        orders = [account.reserve(ticket) for account, ticket in zip(accounts, wanted)]
        self.people = [self.seller, *accounts]
        self.restart()

        last = accounts[-1]
        self.assertEqual([last.tries_to_reserve(standalone[2]),
                          last.tries_to_reserve(resales[2]["id"]), last.tries_to_hold(show)],
                         [TOO_MANY_PLACES] * 3)
        accounts[0].cancel(orders[0])
        self.assertEqual(last.tries_to_reserve(standalone[2]), "201")


if __name__ == "__main__":
    unittest.main()
