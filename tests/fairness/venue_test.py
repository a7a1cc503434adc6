"""A venue's own shop: its owner needs no approval, and strangers cannot sell."""
import unittest

from fair_shop import SHOW, FairShop, Team
from person import floor
from operators_test import WithOperators

STRANGER = "403 seller_not_approved"


class Venue(WithOperators, FairShop):
    settings = FairShop.settings | {"accounts.single_venue": "true", "server.profile": "shop"}

    def approved_seller(self):
        owner = self.new_operator()
        self.team = Team(self, self.acting(owner))
        self.team.owner = self.team.acting(owner)
        return self.team.owner

    def test_the_operators_organisation_sells_at_once_and_also_after_a_new_name(self):
        self.browser().buy_as_guest(self.seller.publish())
        manager = self.team.add("owner", self.member())
        self.assertTrue(manager.does("PUT", self.team.path, name="Royal Theatre")["approved"])
        self.browser().buy_as_guest(manager.publish(organizer="A guest company"))
        self.assertTrue(self.visitor.does("GET", "config")["singleVenue"])

    def test_a_stranger_can_neither_sell_nor_prepare_to(self):
        stranger, draft = self.member(), SHOW | {"categories": floor()}
        production = {name: value for name, value in draft.items() if name != "startsAt"} | {
            "dates": [SHOW["startsAt"]]}
        for method, path, body in (("POST", "organisations", {"name": "Tout"}),
                                   ("PUT", f"organisations/{stranger.id}", {"name": "Tout"}),
                                   ("POST", "shows", draft),
                                   ("POST", "tickets", {"title": "Jazz", "price": 5}),
                                   ("POST", "productions", production)):
            with self.subTest(path):
                self.assertEqual(stranger.tries(method, path, **body), STRANGER)

    def test_a_buyer_can_still_resell(self):
        ann, ben = self.member(), self.member()
        [ticket] = ann.book(self.seller.publish())
        ann.resell(ticket)
        self.assertEqual(ben.buy(ticket["id"])["id"], ticket["id"])


if __name__ == "__main__":
    unittest.main()
