"""A shop that is told only its address and keys is a safe shop."""
import re
import shutil
import unittest
from datetime import date

from fair_shop import PASSWORD, ROOT, SHOW, Team, link_of, places
from live_shop import KEYS, LiveShop
from node_process import set_flags
from operators_test import WithOperators
from person import floor
from program import OPERATOR, Program, eventually

BANK = {"holder": "Town Theatre", "iban": "GB33BUKB20201555555555"}


class Guards(WithOperators, LiveShop):
    def test_payments_go_through_stripe(self):
        self.member().book(self.seller.publish(price=31))
        self.assertEqual(len(self.stripe.all("charge", amount=3100, currency="eur")), 1)

    def test_a_password_is_long_and_not_common(self):
        for password, expected in (("1234", "400 invalid_password"),
                                   ("password123", "400 common_password"),
                                   (PASSWORD * 8, "201")):
            browser = self.browser()
            self.assertEqual(browser.tries("POST", "users/signup", email=browser.email,
                                           password=password), expected)

    def test_cookies_are_secure_and_other_sites_cannot_write(self):
        browser = self.browser()
        answer = browser.call("POST", "users/signup", email=browser.email, password=PASSWORD)
        self.assertIn("; secure", answer.headers["Set-Cookie"])
        self.assertEqual(browser.call("POST", "users/signout",
                                      headers={"Origin": "https://other.example"}).status, 403)

    def test_a_seller_needs_approval(self):
        stranger = self.member()
        draft = stranger.does("POST", "shows", **SHOW, categories=floor())["id"]
        self.assertEqual([stranger.tries("POST", f"shows/{draft}/publish"),
                          stranger.tries("POST", "tickets", title="Jazz", price=5)],
                         ["403 seller_not_approved"] * 2)

    def test_one_account_cannot_hold_a_hall(self):
        show, ann = self.seller.publish(capacity=500), self.member()
        ann.hold(show, 50)
        self.assertEqual(ann.tries_to_hold(show), "400 too_many_unpaid_places")

    def test_a_transfer_and_an_invitation_reach_only_the_owner_of_the_address(self):
        ann, squatter = self.member(), self.browser().sign_up()
        [ticket] = ann.book(self.seller.publish())
        self.assertNotIn("code", ann.transfer(ticket, squatter))
        token = Team(self, self.seller).invite(squatter.email, "manager")
        self.assertEqual([each.tries("POST", "invitations/accept", token=token)
                          for each in (ann, squatter)],
                         ["403 invitation_for_another", "403 address_unconfirmed"])

    def test_an_archive_on_the_same_disk_is_not_called_safe(self):
        backup, = [each for each in self.node.get("/api/admin/health", OPERATOR).json
                   if each["name"] == "backup"]
        self.assertEqual(backup["status"], "warning")
        self.assertIn("same disk", backup["text"])

    def test_the_metrics_need_the_operator_token(self):
        self.node.call("GET", "/metrics", expect=401)
        self.node.call("GET", "/metrics", headers=self.seller.headers, expect=401)
        self.node.get("/metrics", OPERATOR)

    def test_an_api_key_neither_redirects_money_nor_grants_access(self):
        team = Team(self, self.seller, "The Other Theatre")
        key = team.key("owner")
        for method, path, body in (
                ("PUT", "seller/bank-account", BANK), ("DELETE", "seller/bank-account", {}),
                ("PUT", "seller/invoice-details", {"name": "Tout"}),
                ("POST", "seller/onboarding", {"returnUrl": "https://tickets.example/sales"}),
                ("POST", "seller/dashboard", {}), ("POST", "staff-links", {"label": "Gate"})):
            with self.subTest(path):
                self.assertEqual(key.tries(method, path, **body), "403 recent_sign_in_required")
        self.assertEqual(key.tries("POST", f"{team.path}/keys", label="Another", role="owner"),
                         "401 not_authorized")
        team.owner.hire()

    def test_an_operator_cannot_lock_their_own_account_out(self):
        ann = self.enter(self.member()).set_second_factor()
        for action in "block", "close":
            self.assertEqual(self.acting(ann).tries("POST", f"admin/accounts/{ann.id}/{action}",
                                                    reason="Oops"), "400 invalid_parameter")
        self.assertEqual(ann.tries("DELETE", "users/me", password=PASSWORD,
                                   secondFactor=ann.recovery_codes[0]), "409 account_in_use")
        self.acting(ann).does("GET", "admin/stats")

    def test_a_guests_link_moves_no_order_by_being_opened(self):
        order, ann = self.browser().buy_as_guest(self.seller.publish()), self.member()
        ann.does("GET", f"orders/{order['orderId']}", headers=link_of(order))
        self.assertEqual(ann.order_ids(), [])

    def test_a_staff_link_ends_with_the_role_of_its_maker(self):
        team = Team(self, self.seller, "The Third Theatre")
        manager = team.add("manager")
        gate, _ = manager.hire()
        gate.does("GET", "door/lists/standalone")
        team.remove(manager)
        self.assertEqual(gate.tries("GET", "door/lists/standalone"), "401 not_authorized")

    def test_a_stranger_learns_neither_a_price_nor_what_an_address_holds(self):
        show, ann = self.seller.publish(limitPerBuyer=1), self.member()
        [ticket] = ann.book(show)
        self.assertEqual(self.browser().tries("GET", f"tickets/{ticket['id']}"), "404 not_found")
        self.assertEqual(self.browser().order_as_guest(show, email=ann.email).status, 201)

    def test_answers_stay_behind_when_a_ticket_is_transferred(self):
        show = self.seller.publish(questions=[{"id": "diet", "text": "Diet", "perTicket": True}])
        ann, names = self.member(), f"door/lists/{show}/names"
        [ticket] = ann.pay(ann.does("POST", "orders", **places(show),
                                    ticketAnswers=[{"diet": "nut allergy"}]))
        self.assertIn("nut allergy", self.seller.call("GET", names).text)
        ann.transfer(ticket, self.member())
        self.assertNotIn("nut allergy", self.seller.call("GET", names).text)

    def test_visitors_neither_stop_the_box_office_nor_multiply_their_allowance(self):
        show, path = self.seller.publish(capacity=500), "gift-cards/balances"
        visitor = self.browser(self.seller.headers["X-Forwarded-For"])
        wrong = {"code": "AAAA-BBBB-CCCC-DDDD"}
        eventually("a refusal", lambda: visitor.call("POST", path, **wrong).status == 429)
        self.assertEqual(self.seller.tries("POST", path, **wrong), "400 unknown_gift_card")
        self.assertEqual([self.browser(f"2001:db8:1:{subnet}::1").order_as_guest(show, 50).status
                          for subnet in range(3)], [201, 201, 400])

    def test_an_unknown_field_is_refused(self):
        self.assertEqual(self.member().tries("POST", "orders", **places(self.seller.publish()),
                                             promoCode="SPRING"), "400 unknown_field")

    def test_the_door_admits_only_for_now(self):
        [ticket] = self.member().book(self.seller.publish())
        self.assertEqual(self.seller.scan(ticket, late=False), "409 outside_entry_time")

    def test_reports_count_in_the_zone_of_the_shows(self):
        self.seller.publish()
        today = date.today()
        report = self.seller.does("GET", f"box-office/report?from={today}&to={today}")
        self.assertEqual(report["timeZone"], SHOW["timeZone"])

    def link_for(self, person, *flags):
        printed = self.program.run("operator", "link", person.email, "--folder", ".",
                                   "--set", "server.public_url=https://tickets.example", *flags)
        return printed.strip().split("#token=")[1]


class Payouts(LiveShop):
    def test_proceeds_are_held_and_stay_listed_after_connect_is_switched_off(self):
        self.restart({"payments.connect": "true", "payments.platform_fee_basis_points": "0"})
        ann, ben = self.member(), self.member()
        self.people = [self.seller, self.operator, ann, ben]
        for person in self.people:
            person.node = self.node
        for payee in self.seller, ann:
            payee.does("POST", "seller/onboarding", returnUrl="https://tickets.example/sales")
            payee.does("GET", "seller/account")
        [ticket] = ann.book(self.seller.publish(price=100))
        ann.resell(ticket, 100)
        self.restart()
        ben.buy(ticket["id"])
        self.assertEqual({each["payeeId"]: each["held"]
                          for each in self.operator.does("GET", "admin/ledger/held")},
                         {self.seller.id: 100, ann.id: 100})
        self.assertEqual(self.stripe.all("transfer"), [])


class Starts(LiveShop):
    def setUp(self):
        self.node.process.stop()

    def refusal(self, settings=None, *arguments, data="data", **environment):
        program = Program(self.program.binary, self.program.folder, KEYS | environment)
        with self.assertRaises(AssertionError) as refused:
            program.run("serve", "--data", data, "--listen", "127.0.0.1:0", *arguments,
                        *set_flags(self.settings if settings is None else settings))
        return str(refused.exception).split("): ", 1)[1]

    def serve(self, data, settings=None, **environment):
        program = Program(self.program.binary, self.program.folder, KEYS | environment)
        with program.serve(data, self.settings if settings is None else settings) as node:
            node.wait_until_ready()

    def test_a_live_key_names_all_that_is_missing_and_creates_nothing(self):
        refusal = self.refusal(self.to_stripe, data="new", JWT_KEY="short", USHER_DATA_KEY="",
                               STRIPE_WEBHOOK_SECRET="")
        self.assertEqual(set(re.findall(r"(?:environment|settings): ([\w.]+)", refusal)), {
            "JWT_KEY", "USHER_DATA_KEY", "STRIPE_WEBHOOK_SECRET", "archive.url", "mail.from",
            "mail.smtp_url", "payments.currency", "payments.stripe_publishable_key",
            "server.public_url", "server.trusted_proxies"})
        self.assertFalse((self.program.folder / "new").exists())

    def test_a_key_that_stripe_refuses_stops_the_start(self):
        self.assertIn("Stripe refuses STRIPE_KEY",
                      self.refusal(data="new", STRIPE_KEY="sk_live_revoked"))

    def test_a_live_key_refuses_the_course_and_the_demo(self):
        for arguments in ("--config", str(ROOT / "config/course.toml")), ("--demo",):
            self.assertIn("server.profile", self.refusal(None, *arguments))

    def test_a_sandbox_beyond_loopback_must_be_asked_for(self):
        wide = ("--listen", "0.0.0.0:0", "--check")  # --check serves nothing
        self.assertIn("--demo", self.refusal({}, *wide, data="new", STRIPE_KEY=""))
        sandbox = Program(self.program.binary, self.program.folder)
        for asked in ("--demo",), ("--config", str(ROOT / "config/course.toml")):
            self.assertIn("complete", sandbox.run("serve", "--data", "new", *wide, *asked))

    def test_another_key_stops_the_start_until_it_is_announced(self):
        for name in "JWT_KEY", "USHER_DATA_KEY", "STRIPE_KEY":
            with self.subTest(name):
                data, other = f"changed_{name}", {name: KEYS[name] + "_2"}
                self.serve(data)
                for check in (), ("--check",):
                    refusal = self.refusal(None, *check, data=data, **other)
                    self.assertIn(f"--new-key {name}", refusal)
                    self.assertEqual(refusal.count("--new-key"), 1)
                self.serve(data)
                self.program.run("announce", data, "--new-key", name)
                self.serve(data, **other)
                self.assertIn(f"--new-key {name}", self.refusal(data=data))

    def test_a_live_shop_that_has_lost_its_environment_does_not_become_a_sandbox(self):
        refusal = self.refusal({"payments.currency": "eur"}, **dict.fromkeys(KEYS, ""))
        self.assertEqual(re.findall(r"--new-key (\w+)", refusal),
                         ["JWT_KEY", "USHER_DATA_KEY", "STRIPE_KEY"])

    def test_a_refused_start_generates_no_session_key(self):
        sandbox = dict.fromkeys(KEYS, "")
        self.serve("keyed", {}, **sandbox | {"JWT_KEY": KEYS["JWT_KEY"]})
        self.assertIn("JWT_KEY is not set", self.refusal({}, data="keyed", **sandbox))
        self.assertFalse((self.program.folder / "keyed/jwt_key").exists())

    def test_going_live_and_adding_a_data_key_need_no_announcement(self):
        self.serve("grown", {"payments.currency": "eur"}, **dict.fromkeys(KEYS, ""))
        self.serve("grown", self.to_stripe | {"payments.currency": "eur"},
                   **dict.fromkeys(KEYS, "") | {"STRIPE_KEY": "sk_test_of_the_shop"})
        self.serve("grown")
        self.serve("grown", USHER_DATA_KEY=f"{'new' * 11},{KEYS['USHER_DATA_KEY']}")

    def test_a_live_shop_stops_signing_with_a_key_that_is_not_encrypted(self):
        sandbox = Program(self.program.binary, self.program.folder, dict.fromkeys(KEYS, ""))
        with sandbox.serve("plain", {"payments.currency": "eur"}) as node:
            self.assertEqual(len(node.get("/api/ticket-keys").json["keys"]), 1)
        with self.program.serve("plain", self.settings) as node:
            eventually("another key", lambda: len(node.get("/api/ticket-keys").json["keys"]) > 1)
            self.assertIn("\nusher_signing_keys_unencrypted 1\n",
                          node.get("/metrics", OPERATOR).text)

    def test_a_missing_store_stops_the_start_until_it_is_announced(self):
        self.serve("lost")
        shutil.rmtree(self.program.folder / "lost")
        for check in (), ("--check",):
            self.assertIn("usher announce lost --empty", self.refusal(None, *check, data="lost"))
        self.program.run("announce", "lost", "--empty")
        self.serve("lost")

    def test_a_restored_shop_may_have_a_new_session_key_but_no_other_data_key(self):
        self.start()
        self.node.get("/api/ticket-keys")
        self.node.process.stop()
        self.program.run("backup", "data", "--to", "backups")
        self.program.run("restore", "backups", "restored")
        self.assertIn("--new-key USHER_DATA_KEY",
                      self.refusal(data="restored", USHER_DATA_KEY=KEYS["USHER_DATA_KEY"] + "_2"))
        self.serve("restored", JWT_KEY=KEYS["JWT_KEY"] + "_2")


if __name__ == "__main__":
    unittest.main()
