"""Release 0.3.0 took back a resale's money without its ticket. The opening owes its price."""
import unittest

from old_shop import OldShop


class SeveralTickets(OldShop):
    name = "failed_resales"

    def test_only_the_unused_tickets_of_failed_resales_are_owed(self):
        kept, sound, refunded, used = map(self.facts.get, ("kept", "sound", "refunded", "used"))
        self.assertEqual(self.debts(kept, "owed", "needsReview"), [[200, True]])
        self.assertEqual(self.ann.refunded(kept), 0)

        self.operator.does("POST", f"admin/shows/{self.show}/instructions",
                           instruction="accept", reason="reviewed")
        self.assert_results(ann=-243, ben=-60, seller=285, shop=18)
        self.assertEqual(self.ann.pass_of(kept)["status"], "valid")
        self.assert_holder(sound, self.ben)
        self.assertIn("1 of the 3 tickets stays valid", self.only_mail(self.ann, "Refund").text)
        free = self.available(self.show)
        self.operator.does("POST", f"orders/{refunded['orderId']}/relist")
        self.settles_at(lambda: self.available(self.show), free + 1)

        self.seller.refund(kept)
        self.assert_results(ann=-143, ben=-60, seller=190, shop=13)
        self.seller.does("DELETE", f"check-ins/{used['id']}")
        self.assertEqual(self.debts(kept, "owed", "needsReview"), [[100, True]])

        self.instruct(kept, "accept")
        self.cancel_show()
        self.assert_results(0, 0, 0, 0)
        self.assertEqual(len(self.mails(self.ann, "Resale undone")), 4)


class Chain(OldShop):
    name = "resale_chain"

    def test_a_chargeback_of_the_last_resale_leaves_no_reseller_out_of_pocket(self):
        for ticket, owed in zip(self.facts["sales"], (100, 60, 0), strict=True):
            self.assertEqual(self.debts(ticket, "owed", "needsReview"), [[owed, True]])
            self.instruct(ticket, "accept")
        self.assert_results(0, 0, 0, 0)
        for reseller in (self.ann, self.ben):
            self.assertIn("is owed its price", self.only_mail(reseller, "Resale undone").text)


if __name__ == "__main__":
    unittest.main()
