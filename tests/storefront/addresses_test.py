"""Changing the address of an account."""
import re
import unittest

from person import PASSWORD
from program import eventually
from shared_shop import SharedShop
from traces import files_with


class Addresses(SharedShop):
    settings = {"journal.erase_delay": "100ms"}
    sends_mail = True

    def ask(self, person, mailbox):
        person.does("POST", "users/address", email=mailbox.email, password=PASSWORD)
        return re.findall(r"#token=(\w+)", self.mails(mailbox, "Confirm your new")[-1].text)[0]

    def complete(self, token, password=PASSWORD):
        return self.visitor.tries("POST", "users/address/complete", token=token, password=password)

    def move(self, person, mailbox):
        self.assertEqual(self.complete(self.ask(person, mailbox)), "200")
        self.assertEqual(person.tries("GET", "users/me"), "401 not_authorized")
        person.email, mailbox.email = mailbox.email, person.email
        person.sign_in()

    def signs_up(self, email):
        return self.visitor.tries("POST", "users/signup", email=email, password=PASSWORD)

    def test_the_account_keeps_its_tickets_and_frees_the_old_address(self):
        show, old = self.seller.publish(), self.person({})
        tickets = self.ann.book(show)
        self.move(self.ann, old)
        self.only_mail(old, "Your e-mail address is being changed")
        self.restart()
        self.assertEqual(self.ann.does("GET", "wallet/bought"), tickets)
        self.assertEqual([self.signs_up(self.ann.email), self.signs_up(old.email)],
                         ["400 email_in_use", "201"])
        self.ben.transfer(self.ben.book(show)[0], self.ann)
        self.only_mail(self.ann, "You received")

    def test_it_can_change_back_and_forth(self):
        other = self.person({})
        for _ in range(3):
            self.move(self.ann, other)
            self.assertEqual(self.ann.does("GET", "users/me")["id"], self.ann.id)
        self.assertEqual(self.signs_up(other.email), "201")

    def test_the_link_needs_the_password_and_ends_with_it(self):
        token = self.ask(self.ann, self.visitor)
        self.assertEqual(self.complete(token, "a guess"), "400 invalid_credentials")
        self.ann.does("POST", "users/password", currentPassword=PASSWORD, password="another one")
        self.assertEqual(self.complete(token, "another one"), "400 invalid_link")

    def test_an_address_that_was_taken_meanwhile_is_refused(self):
        token = self.ask(self.ann, self.visitor)
        self.signs_up(self.visitor.email)
        self.assertEqual(self.complete(token), "400 email_in_use")
        self.ann.sign_in()

    def test_a_reset_link_at_the_old_address_ends(self):
        self.visitor.does("POST", "users/password-reset", email=self.ann.email)
        token = self.link_token(self.ann, "Reset")
        self.move(self.ann, self.person({}))
        self.assertEqual(self.visitor.tries("POST", "users/password-reset/complete", token=token,
                                            password="stolen one"), "400 invalid_link")

    def test_closing_erases_both_addresses_from_the_files(self):
        leaver, other = self.person(name="zqxjkv"), self.person({}, name="wvzqjx")
        self.move(leaver, other)

        def is_stored():
            return files_with(self.program.folder / "data", b"zqxjkv", b"wvzqjx")

        self.assertTrue(is_stored())
        leaver.close_account()
        eventually("the erasure", lambda: not is_stored())
        self.assertEqual(self.signs_up(leaver.email), "201")


if __name__ == "__main__":
    unittest.main()
