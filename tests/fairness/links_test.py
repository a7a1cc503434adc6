"""A mailed link proves an address, and opens its orders."""
import time
import unittest

from fair_shop import PASSWORD, FairShop, link_of, outcome, together
from node_process import clock_ahead


class Links(FairShop):
    def setUp(self):
        super().setUp()
        self.show, self.ann = self.seller.publish(), self.browser()

    def test_a_guest_who_has_lost_the_mail_finds_the_tickets(self):
        orders = [self.browser().buy_as_guest(self.show, email=each)["orderId"]
                  for each in (self.ann.email, self.ann.email.upper())]
        self.browser().buy_as_guest(self.show, email=f"x{self.ann.email}")
        self.browser().buy_as_guest(self.show, email=self.ann.email.replace("@", "+other@"))
        self.assertCountEqual(self.ann.prove().opened, orders)
        [ticket] = self.ann.does("GET", f"orders/{orders[0]}/tickets")
        self.assertEqual(self.seller.scan(ticket), "201")
        self.assertTrue(self.ann.does("GET", "users/me")["passwordless"])

    def test_signing_up_and_confirming_finds_them_too_and_so_does_a_later_visit(self):
        first = self.browser().buy_as_guest(self.show, email=self.ann.email)["orderId"]
        self.ann.sign_up()
        self.assertEqual(self.ann.tries("POST", "users/me/guest-orders"), "403 address_unconfirmed")
        self.ann.does("POST", "users/confirmation/complete",
                      token=self.link_token(self.ann, "Confirm"))
        self.assertEqual(self.ann.order_ids(), [first])
        second = self.browser().buy_as_guest(self.show, email=self.ann.email)["orderId"]
        self.assertEqual(self.ann.does("POST", "users/me/guest-orders")["orderIds"], [second])

    def test_a_new_address_needs_a_session_of_an_account_without_a_password(self):
        away = self.browser()
        token = away.mailed_token("Confirm your new", lambda: self.ann.prove().does(
            "POST", "users/address", email=away.email))
        self.assertIn("Sign in with its present address",
                      away.call("POST", "users/address/complete", token=token).text)
        self.ann.does("POST", "users/address/complete", token=token)

    def test_a_reseller_is_told_where_the_money_goes(self):
        [ticket] = self.ann.prove().book(self.show)
        self.ann.resell(ticket)
        self.member().buy(ticket["id"])
        text = self.only_mail(self.ann, "Sold").text
        self.assertIn("goes back to the card", text)
        self.assertIn("/my-tickets", text)

    def test_the_request_is_answered_alike_for_every_address(self):
        self.ann.buy_as_guest(self.show)
        answers = [self.browser().call("POST", "users/link", email=each)
                   for each in (self.ann.email, self.seller.email, "nobody@example.com")]
        self.assertEqual({(each.status, each.text) for each in answers}, {(202, "{}")})

    def test_a_link_works_once_even_in_a_race(self):
        token = self.ann.link()
        outcomes = together(*[lambda: self.browser().tries(
            "POST", "users/link/complete", token=token)] * 8)
        self.assertEqual(sorted(outcomes), ["200"] + ["400 invalid_link"] * 7)

    def test_only_a_repeat_under_the_same_key_uses_it_again(self):
        token = self.ann.link()
        self.assertEqual([outcome(self.browser().call("POST", "users/link/complete", key,
                                                      token=token)) for key in ("a", "a", "b")],
                         ["200", "200", "400 invalid_link"])

    def test_other_tokens_are_no_links(self):
        self.ann.sign_up()
        for token in (self.link_token(self.ann, "Confirm"), self.ann.reset_link(),
                      self.ann.link()[:-2], ""):
            self.assertEqual(self.browser().tries("POST", "users/link/complete", token=token),
                             "400 invalid_link")

    def test_whoever_signed_up_with_the_address_earlier_gains_nothing(self):
        squatter = self.browser(email=self.ann.email).sign_up()
        squatter.does("PUT", f"organisations/{squatter.id}", name="Not Ann")
        key = squatter.does("POST", f"organisations/{squatter.id}/keys", label="k", role="manager")
        order = self.ann.buy_as_guest(self.show)["orderId"]
        self.assertEqual(squatter.tries("POST", "users/second-factor/secret"),
                         "403 address_unconfirmed")

        self.ann.does("POST", "users/confirmation/complete",
                      token=self.link_token(self.ann, "Confirm"))
        self.assertEqual(squatter.tries("POST", "users/me/guest-orders"), "403 address_unconfirmed")
        self.assertEqual(squatter.order_ids(), [])

        token = self.ann.link()
        self.assertEqual(self.ann.tries("POST", "users/link/complete", token=token),
                         "409 account_has_password")
        self.ann.does("POST", "users/link/complete", token=token, removePassword=True)
        self.assertEqual(self.ann.order_ids(), [order])
        self.assertEqual(squatter.tries("GET", "orders"), "401 not_authorized")
        self.assertEqual(squatter.tries_to_sign_in(), "400 invalid_credentials")
        self.assertEqual(self.browser().tries("GET", "codes", headers=link_of(key)),
                         "401 not_authorized")

    def test_the_owner_of_an_unconfirmed_account_keeps_its_password(self):
        self.browser(email=self.ann.email).sign_up()
        self.assertEqual(self.ann.prove(password=PASSWORD).tries_to_sign_in(), "200")

    def test_redirected_claimed_and_erased_orders_stay_closed(self):
        redirected, claimed, erased, kept = (self.ann.buy_as_guest(self.show) for _ in range(4))
        self.seller.does("POST", f"orders/{redirected['orderId']}/address", email="b@example.com")
        self.assertIn("no longer work", self.only_mail(self.ann, "Your tickets went").text)
        self.member().does("POST", f"orders/{claimed['orderId']}/claim", token=claimed["token"])
        self.mails(self.ann, "")  # waiting tickets delay an erasure
        self.ann.does("DELETE", f"orders/{erased['orderId']}/contact", headers=link_of(erased))
        self.assertEqual(self.ann.prove().order_ids(), [kept["orderId"]])

    def test_a_proved_guest_resells_and_another_buys_the_resale(self):
        order = self.ann.buy_as_guest(self.show)["orderId"]
        [ticket] = self.ann.prove().does("GET", f"orders/{order}/tickets")
        self.ann.resell(ticket)
        self.assertEqual(self.seller.scan(self.browser().prove().buy(ticket["id"])), "201")

    def test_a_link_opens_no_blocked_account_and_nothing_of_a_closed_one(self):
        self.ann.buy_as_guest(self.show)
        self.block(self.ann.prove())
        self.assertEqual(self.ann.tries("POST", "users/link/complete", token=self.ann.link()),
                         "403 account_blocked")
        ben = self.browser()
        ben.buy_as_guest(self.show)
        closed = ben.prove().id
        self.assertEqual(outcome(ben.node.call("DELETE", "/api/users/me", {}, ben.headers)), "204")
        again = self.browser(email=ben.email).prove()
        self.assertEqual((again.id == closed, again.order_ids()), (False, []))

    def test_an_account_without_a_password_can_choose_one(self):
        self.assertEqual(self.ann.prove().tries_to_sign_in(), "400 invalid_credentials")
        self.ann.does("POST", "users/password", password=PASSWORD)
        self.assertEqual(self.ann.tries_to_sign_in(), "200")

    def test_a_mailbox_gets_at_most_five_links_an_hour(self):
        for _ in range(8):
            self.browser().does("POST", "users/link", email=self.ann.email)
        self.assertEqual(len(self.mails(self.ann, "Your sign-in link")), 5)


class Expiry(FairShop):
    def test_a_link_works_for_an_hour(self):
        ann = self.browser()
        tokens, mailed_at = [ann.link(), ann.link()], time.time()
        for token, age_s, expected in zip(tokens, (3_500, 3_601), ("200", "400 invalid_link")):
            self.program.environment = clock_ahead(age_s - int(time.time() - mailed_at))
            self.restart()
            self.assertEqual(self.browser().tries("POST", "users/link/complete", token=token),
                             expected)


if __name__ == "__main__":
    unittest.main()
