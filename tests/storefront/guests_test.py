"""Buying without an account, and what support can do for such a buyer."""
import csv
import unittest
from unittest import mock

from guest import Guest, link_in
from mail_server import codes_in
from office_shop import OfficeShop
from person import places
from program import SECRETS, eventually


class GuestShop(OfficeShop):
    sends_mail = True

    def setUp(self):
        super().setUp()
        self.show, self.guest = self.seller.publish(), self.new_guest()

    def new_guest(self):
        self.people.append(Guest(self.node))
        return self.people[-1]

    def claim(self, person):
        return person.tries("POST", f"{self.guest.order}/claim", token=self.guest.token)


class Guests(GuestShop):
    def test_a_guest_is_mailed_the_tickets_and_a_link_that_outlasts_a_restart(self):
        tickets = self.guest.book(self.show, 2)
        mail = self.only_mail(self.guest, "Your tickets")
        self.assertEqual(codes_in(mail.pdf), [each["code"] for each in tickets])
        self.restart()
        self.guest.use(link_in(mail))
        self.assertEqual(self.guest.does("GET", f"{self.guest.order}/tickets"), tickets)
        self.assertEqual(self.seller.scan(tickets[0]), "201")

    def test_the_export_names_a_guest_by_a_hash_until_the_order_is_paid(self):
        def buyers():
            export = self.seller.call("GET", f"shows/{self.show}/sales.csv").text
            return [row["buyer"] for row in csv.DictReader(export.splitlines())]

        order = self.guest.hold(self.show)
        [hashed] = buyers()
        self.assertRegex(hashed, "^guest-[0-9a-f]{12}$")
        self.guest.pay(order)
        self.assertEqual(buyers(), [f"guest:{order['id']}"])

    def test_a_link_outlasts_a_new_session_key(self):
        tickets = self.guest.book(self.show)

        def restart_with_new_key():
            self.program.run("announce", "data", "--new-key", "JWT_KEY")
            self.restart()

        self.addCleanup(restart_with_new_key)
        with mock.patch.dict(SECRETS, JWT_KEY="another-key-that-ends-all-the-sessions"):
            restart_with_new_key()
        self.assertEqual(self.ann.tries("GET", "orders"), "401 not_authorized")
        self.assertEqual(self.guest.does("GET", f"{self.guest.order}/tickets"), tickets)

    def test_a_token_opens_only_its_order(self):
        other = self.new_guest()
        other.email = self.guest.email
        self.assertEqual(other.tries("POST", "orders", **places(self.show)), "401 not_authorized")
        other.book(self.show)
        [ticket] = self.guest.book(self.show)
        private = [self.guest.order + part for part in ("", "/tickets", "/payment", "/tickets.pdf")]
        for path in [*private, f"tickets/{ticket['id']}/code", "orders", "users/me"]:
            for stranger in (other, self.visitor):
                self.assertEqual(stranger.tries("GET", path), "401 not_authorized", path)
        other.use(other.token.replace(other.order[-24:], ticket["orderId"]))
        self.assertEqual(other.tries("GET", self.guest.order), "401 not_authorized")

    def test_a_name_and_a_valid_address_are_needed(self):
        for field, value in (("name", " "), ("email", ""), ("email", "a@")):
            form = self.guest.form(self.show, **{field: value})
            self.assert_refused(self.guest.call("POST", "guests/orders", **form),
                                "invalid_contact", field)

    def test_the_limit_per_buyer_counts_the_visitor_also_after_a_restart(self):
        show = self.seller.publish(limitPerBuyer=3)
        visitor = self.guest.token
        self.guest.book(show, 2)
        self.restart()
        self.guest.use(visitor)
        self.assertEqual(self.guest.tries_to_hold(show, 2, email="other@example.com"),
                         "400 buyer_limit")
        self.assertEqual(self.new_guest().tries_to_hold(show, 2, email=self.guest.email), "201")

    def test_the_door_finds_a_guest_by_the_whole_address(self):
        [ticket] = self.guest.book(self.show)
        for email, wanted in ((self.guest.email, [ticket["id"]]), (self.guest.email[:-1], [])):
            found = self.seller.does("POST", "door/look-up", email=email)
            self.assertEqual([each["id"] for each in found], wanted)

    def test_a_guest_queues_like_anybody(self):
        show = self.seller.publish(waitingRoom=1)
        self.assertEqual(self.guest.tries_to_hold(show), "403 waiting_room")
        eventually("the turn",
                   lambda: self.guest.does("POST", f"shows/{show}/queue")["status"] == "admitted")
        self.assertEqual(self.new_guest().does("POST", f"shows/{show}/queue")["status"], "waiting")
        self.assertEqual(self.guest.tries_to_hold(show), "201")

    def test_a_show_can_need_a_confirmed_account(self):
        show = self.seller.publish(needsAccount=True)
        self.seller.does("POST", "codes", code="ONCE", showId=show, percentOff=10, maxUses=1)
        self.ann = self.person(confirmed=False)
        for buyer in (self.guest, self.ann):
            self.assertEqual(buyer.tries_to_hold(show), "403 account_required")
        self.assertEqual(self.ann.tries("POST", f"shows/{show}/waiting-list"),
                         "403 address_unconfirmed")
        self.confirm(self.ann)
        self.assertEqual(self.ann.does("POST", "orders", **places(show), code="ONCE")["total"], 18)

    def test_an_order_joins_one_account_and_keeps_its_codes(self):
        [ticket] = self.guest.book(self.show)
        self.assertEqual(self.guest.tries("POST", f"tickets/{ticket['id']}/resale", price=5),
                         "403 account_required")
        self.assertEqual([self.claim(each) for each in (self.ann, self.ann, self.ben)],
                         ["200", "200", "400 invalid_link"])
        self.assertEqual(self.ann.does("GET", "wallet/bought"), [ticket])
        self.assertEqual(self.guest.tries("GET", self.guest.order), "401 order_has_account")
        self.assertIn(self.ann.email, self.only_mail(self.guest, "Your order was added").text)
        self.ann.resell(ticket)
        self.ben.buy(ticket["id"])
        eventually("the reseller's money", lambda: self.ann.refunded(ticket) == 10)

    def test_a_guest_hears_of_a_moved_and_of_a_cancelled_show(self):
        self.guest.book(self.show)
        self.seller.does("PUT", f"shows/{self.show}", venue="Barn")
        self.assertEqual(link_in(self.only_mail(self.guest, "Changed")), self.guest.token)
        self.seller.does("POST", f"shows/{self.show}/cancel")
        self.assertIn("to the card", self.only_mail(self.guest, "Cancelled").text)
        self.assertIn("to the card", self.only_mail(self.guest, "Refund").text)

    def test_an_invoice_address_keeps_the_mail_address(self):
        order = self.guest.hold(self.seller.publish(taxRate=7))
        self.guest.does("PUT", f"{self.guest.order}/contact", name="Gast AG", address="Bonn")
        self.guest.pay(order)
        self.only_mail(self.guest, "Your ticket")
        self.assertIn("Gast AG", self.printed(self.documents(order["id"], 1)[0], self.guest))

    def test_erasure_waits_for_the_mail_and_keeps_the_tickets_and_the_link(self):
        self.mails(self.ann, "")
        self.mail_server.refusals.append("451 Try again")
        tickets = self.guest.book(self.show)
        eventually("the erasure",
                   lambda: self.guest.tries("DELETE", f"{self.guest.order}/contact") == "200")
        self.assertEqual(len(self.received(self.guest, "Your ticket")), 1)
        self.assertNotIn("contact", self.guest.does("DELETE", f"{self.guest.order}/contact"))
        self.assertEqual(self.guest.does("GET", f"{self.guest.order}/tickets"), tickets)
        self.assertEqual(self.seller.does("POST", "seller/orders/search", text="Käthe"), [])


class UnpaidLimits(GuestShop):
    settings = {"orders.unpaid_places_max": "4", "orders.guest_places_max": "6"}

    def refusal(self, guest, quantity):
        answer = guest.call("POST", "guests/orders", **guest.form(self.show, quantity))
        [error] = answer.json["errors"]
        self.assertEqual(error["code"], "too_many_unpaid_places")
        return error["message"]

    def test_a_refusal_names_the_limit_and_only_advice_that_helps(self):
        too_large = "You can hold at most 4 unpaid tickets at a time"
        self.assertEqual(self.refusal(self.guest, 5), too_large)
        visitor = self.guest.token
        self.guest.hold(self.show, 3)
        self.guest.use(visitor)
        self.assertEqual(self.refusal(self.guest, 2), too_large)
        self.assertIn("unpaid orders from your network", self.refusal(self.new_guest(), 4))
        self.assertEqual(self.refusal(self.new_guest(), 5), too_large)

        self.restart({"orders.unpaid_places_max": "1000000"})
        self.assertEqual(self.refusal(self.new_guest(), 7),
                         "Confirm your e-mail address to order more than 6 tickets")


class NetworkBound(GuestShop):
    settings = {"orders.guest_places_max": "3"}

    def test_guests_at_one_address_share_a_bound_on_unpaid_places_of_all_shows(self):
        order, other = self.guest.hold(self.show, 3), self.seller.publish()
        self.assertEqual(self.new_guest().tries_to_hold(other), "400 too_many_unpaid_places")
        self.guest.pay(order)
        self.assertEqual(self.new_guest().tries_to_hold(other, 3), "201")

        early = self.new_guest()
        self.restart({"orders.guest_places_max": "0"})
        self.assertEqual(early.tries_to_hold(other), "403 account_required")
        self.assertEqual(self.guest.tries("GET", self.guest.order), "200")


class Support(GuestShop):
    def assert_corrected(self, ticket, right):
        self.assertEqual(self.guest.tries("GET", self.guest.order), "401 not_authorized")
        self.assertEqual(self.claim(self.ben), "400 invalid_link")
        self.assertEqual(self.seller.scan(ticket), "410 code_replaced")
        mail = self.only_mail(right, "Your ticket")
        right.use(link_in(mail))
        [new] = right.does("GET", f"{self.guest.order}/tickets")
        self.assertEqual([codes_in(mail.pdf), self.seller.scan(new)], [[new["code"]], "201"])

    def test_a_corrected_address_revokes_the_link_and_the_codes(self):
        for helper in (self.seller, self.operator, None):
            self.guest, right = self.new_guest(), self.new_guest()
            [ticket] = self.guest.book(self.show)
            self.only_mail(self.guest, "Your ticket")
            answer = (helper or self.guest).does("POST", f"{self.guest.order}/address",
                                                 email=right.email)
            self.assert_corrected(ticket, right)
            self.assertEqual(answer, {} if helper else {"token": right.token})

    def test_a_corrected_address_ends_a_gift_of_the_wrong_reader(self):
        [ticket] = self.guest.book(self.show)
        gift = self.guest.does("POST", "gifts", ticketIds=[ticket["id"]])
        self.seller.does("POST", f"{self.guest.order}/address", email="right@example.com")
        self.assertEqual(self.ann.tries("POST", "gifts/accept", **gift), "400 invalid_link")

    def test_only_the_operator_takes_an_order_back_from_the_wrong_account(self):
        [ticket], right = self.guest.book(self.show), self.new_guest()
        self.only_mail(self.guest, "Your ticket")
        self.claim(self.ann)
        self.ann.resell(ticket)
        path = f"{self.guest.order}/address"
        self.assertEqual(self.seller.tries("POST", path, email=right.email), "409 invalid_contact")
        self.operator.does("POST", path, email=right.email, reason="A typo")
        self.assertEqual(self.ann.does("GET", "wallet/bought"), [])
        self.assert_corrected(ticket, right)
        self.assertEqual(self.audit_of(ticket["orderId"]), [("correct_address", "A typo")])

    def test_the_operator_finds_an_order_by_what_its_ticket_shows(self):
        show, seats = self.seated_show()
        self.ann.pay(self.ann.reserve(seats[0]))
        [ticket] = self.guest.pay(self.guest.hold(show, items=[{"ticketIds": [seats[2]]}]))
        searches = [{"text": ticket[name]} for name in ("id", "code", "reference", "orderId")]
        searches += [{"text": self.guest.email}, {"text": "Reihe A, Platz 3", "showId": show}]
        serial = ticket["id"][-9:].upper()
        searches += [{"text": f"{sign} {serial[:3]} {serial[3:6]} {serial[6:]}"}
                     for sign in ("No.", "Nr.", "Nº", "N°", "№")]
        for search in searches:
            found = self.operator.does("POST", "admin/orders/search", reason="A call", **search)
            self.assertEqual([each["orderId"] for each in found], [ticket["orderId"]], search)

    def test_support_sees_the_mail_and_sends_it_again(self):
        [ticket] = self.ann.book(self.show)
        path = f"orders/{ticket['orderId']}/mail"
        for _ in range(2):
            self.operator.does("POST", path, key="again")
        self.assertEqual([codes_in(each.pdf) for each in self.mails(self.ann, "Your ticket")],
                         [[ticket["code"]]] * 2)
        seen = self.operator.does("GET", path)
        self.assertEqual([(each["kind"], each["outcome"]) for each in seen["mail"]],
                         [("confirmation", "sent")] * 2)
        self.assertEqual(seen["sellerEmail"], self.seller.email)
        self.operator.refund(ticket)
        self.assertEqual([action for action, _ in self.audit_of(ticket["orderId"])],
                         ["refund", "resend_tickets"])


if __name__ == "__main__":
    unittest.main()
