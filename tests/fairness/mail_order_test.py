"""A buyer's tickets wait for no other mail."""
import time
import unittest

from fair_shop import FairShop, eventually, link_of


class MailOrder(FairShop):
    def test_tickets_overtake_a_message_to_an_audience(self):
        show = self.seller.publish(capacity=100)
        for _ in range(80):
            self.browser().buy_as_guest(show)
        self.mails(self.seller, "")
        mails = self.mail_server.mails
        before = len(mails)
        self.mail_server.on_mail = lambda mail: (time.sleep(0.05), mails.append(mail))
        self.addCleanup(setattr, self.mail_server, "on_mail", mails.append)
        self.seller.does("POST", f"shows/{show}/messages", subject="Parking", text="Come by bus.")
        eventually("the first copy", lambda: len(mails) > before)
        buyer = self.browser()
        buyer.buy_as_guest(show)
        paid_at = len(mails)
        eventually("the tickets", lambda: self.received(buyer, "Your ticket"))
        self.assertLess([mail.to for mail in mails].index(buyer.email) - paid_at, 20)


class Resends(FairShop):
    def test_a_strangers_resends_hold_back_no_paid_tickets(self):
        show, guest, stranger = self.seller.publish(), self.browser(), self.browser()
        order = stranger.buy_as_guest(show, email=guest.email)
        for _ in range(25):
            stranger.does("POST", f"orders/{order['orderId']}/mail", headers=link_of(order))
        own = guest.buy_as_guest(show)["orderId"]
        self.assertTrue(eventually("the tickets", lambda: [
            mail for mail in self.received(guest, "Your ticket") if own in mail.text]))


if __name__ == "__main__":
    unittest.main()
