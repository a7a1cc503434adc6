"""Mail that could not be delivered stays visible to the operator, who can send it again."""
import unittest

from mail_server import codes_in
from shared_shop import SharedShop


class FailedMail(SharedShop):
    sends_mail = True

    def setUp(self):
        self.mail_server.unknown_prefix = "unknown"
        super().setUp()
        self.lost = self.person(name="unknown", confirmed=False)

    def failed(self, person=None):
        self.mails(self.lost, "")
        return [row for row in self.operator.does("GET", "admin/mail/failed")
                if row["userId"] == (person or self.lost).id]

    def resend(self, mail, **more):
        return self.operator.tries("POST", f"admin/mail/{mail['id']}/resend", **more)

    def test_a_refused_mail_is_listed_with_the_reply_and_without_the_address(self):
        ticket = self.lost.buy(self.seller.sell())
        mails = {mail["kind"]: mail for mail in self.failed()}
        self.assertEqual(set(mails), {"confirm_address", "confirmation"})
        mail = mails["confirmation"]
        self.assertEqual((mail["outcome"], mail["canResend"], mail["error"]),
                         ("rejected", True,
                          "The mail server answered 550 [address] does not exist"))
        self.assertEqual((mail["about"], mail["title"]), (ticket["orderId"], ticket["title"]))
        summary = self.operator.call("GET", "admin/mail")
        self.assertIn(mail, summary.json["failed"])
        self.assertNotRegex(summary.text, "@|unknown")
        self.assertEqual(self.failed(self.seller), [])

    def test_the_list_is_newest_first_in_pages_and_survives_a_restart(self):
        self.lost.buy(self.seller.sell())
        before = self.failed()
        self.restart()
        first = self.operator.call("GET", "admin/mail/failed?limit=1")
        second = self.node.get(first.next_path, self.operator.headers)
        self.assertEqual(first.json + second.json, before)
        self.assertGreaterEqual(before[0]["failedAt"], before[1]["failedAt"])

    def test_a_mail_is_sent_again_once_and_with_the_current_code(self):
        ticket = self.lost.buy(self.seller.sell())
        [mail] = [each for each in self.failed() if each["kind"] == "confirmation"]
        replaced = self.lost.does("POST", f"tickets/{ticket['id']}/code")
        self.mail_server.unknown_prefix = "nobody"
        self.assertEqual(self.resend(mail, key="again"), "204")
        self.assertEqual(codes_in(self.only_mail(self.lost, "Your ticket").pdf), [replaced["code"]])
        self.assertEqual(self.resend(mail, key="again"), "204")
        self.assertEqual(self.resend(mail), "409 mail_not_resendable")
        self.assertEqual([each["kind"] for each in self.failed()], ["confirm_address"])
        self.assertEqual(len(self.mails(self.lost, "Your ticket")), 1)

    def test_a_late_confirmation_says_that_its_tickets_are_gone(self):
        show = self.seller.publish()
        self.lost.book(show, 2)
        self.seller.refund(self.lost.buy(self.seller.sell()))
        self.seller.does("POST", f"shows/{show}/cancel")
        mails = [each for each in self.failed() if each["kind"] == "confirmation"]
        self.mail_server.unknown_prefix = "nobody"
        self.assertEqual([self.resend(mail) for mail in mails], ["204"] * 2)
        for subject, news in (("Your tickets:", "the show has since been cancelled"),
                              ("Your ticket:", "is no longer yours")):
            mail = self.only_mail(self.lost, subject)
            self.assertIn(news, mail.text.splitlines()[0])
            self.assertEqual(mail.pdf, b"")

    def test_a_mail_that_fails_again_is_listed_once(self):
        [mail] = self.failed()
        self.assertEqual(self.resend(mail), "204")
        [again] = self.failed()
        self.assertEqual(again["id"], mail["id"])
        self.assertGreater(again["failedAt"], mail["failedAt"])

    def test_nothing_is_sent_to_a_closed_account(self):
        [mail] = self.failed()
        self.lost.close_account()
        self.mail_server.unknown_prefix = "nobody"
        self.assertEqual(self.resend(mail), "204")
        self.assertEqual((self.failed(), self.received(self.lost, "")), ([], []))

    def test_only_the_operator_lists_and_resends(self):
        [mail] = self.failed()
        for person in (self.lost, self.visitor):
            self.assertEqual([person.tries("GET", "admin/mail/failed"),
                              person.tries("POST", f"admin/mail/{mail['id']}/resend")],
                             ["401 not_authorized"] * 2)
        for wrong in ("0" * 24, "x"):
            self.assertEqual(self.resend({"id": wrong}), "404 not_found")


if __name__ == "__main__":
    unittest.main()
