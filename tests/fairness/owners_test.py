"""An owner has more than a password."""
import unittest

from fair_shop import PASSWORD, FairCluster, FairShop, Team, link_of, totp, together
from node_process import clock_ahead

ASKS, WRONG = "403 second_factor_required", "400 invalid_second_factor"
NEW_PASSWORD = "green kettle drum"


class SecondFactors(FairShop):
    def setUp(self):
        super().setUp()
        self.ann = self.member().set_second_factor()
        self.thief = self.browser(email=self.ann.email)

    def test_a_code_and_a_recovery_code_each_work_once(self):
        self.assertEqual(self.thief.tries_to_sign_in(), ASKS)
        self.assertEqual(self.thief.tries_to_sign_in(secondFactor=totp(self.ann.secret, 3)), WRONG)
        for code in (totp(self.ann.secret, 1), self.ann.recovery_codes[0].upper()):
            self.assertEqual([self.ann.tries_to_sign_in(secondFactor=f" {code[:3]} {code[3:]}")
                              for _ in range(2)], ["200", WRONG])
        self.assertEqual(self.ann.does("GET", "users/me")["secondFactor"], {"recoveryCodes": 9})

    def test_no_reset_link_or_repeated_sign_up_gets_around_it(self):
        link, reset = self.thief.link(), self.thief.reset_link()
        for path, body in (("link/complete", {"token": link}),
                           ("link/complete", {"token": link, "removePassword": True}),
                           ("password-reset/complete", {"token": reset, "password": NEW_PASSWORD})):
            self.assertEqual(self.thief.tries("POST", f"users/{path}", **body), ASKS)
        self.assertNotIn("Cookie", self.thief.headers)
        self.ann.does("POST", "users/password-reset/complete", token=reset, password=PASSWORD,
                      secondFactor=self.ann.recovery_codes[0])
        self.assertEqual(self.thief.tries_to_sign_in(), ASKS)

    def test_a_cookie_and_the_password_neither_change_nor_close_the_account(self):
        made = self.ann.does("POST", "users/second-factor/secret")
        for method, path, body in (
                ("DELETE", "second-factor", {}), ("DELETE", "me", {}),
                ("POST", "second-factor", {"token": made["token"], "code": totp(made["secret"])}),
                ("POST", "address", {"email": "thief@example.com"}),
                ("POST", "password", {"currentPassword": PASSWORD})):
            self.assertEqual(self.ann.tries(method, f"users/{path}", password=PASSWORD, **body),
                             ASKS)

    def test_guesses_are_paused_and_a_recovery_code_still_works(self):
        wrong = totp(self.ann.secret, 1000)
        self.assertEqual([self.thief.tries_to_sign_in(secondFactor=wrong) for _ in range(6)],
                         [WRONG] * 5 + ["429 too_many_requests"])
        self.assertEqual(self.ann.tries_to_sign_in(secondFactor=self.ann.recovery_codes[0]), "200")

    def test_setting_it_up_ends_other_sessions_and_is_mailed(self):
        ben = self.member()
        other = self.person(dict(ben.headers))
        ben.set_second_factor()
        self.assertEqual(other.tries("GET", "users/me"), "401 not_authorized")
        self.assertIn("needs a code", self.only_mail(ben, "A second factor").text)

    def test_the_operator_removes_a_lost_one(self):
        self.operator.does("DELETE", f"admin/accounts/{self.ann.id}/second-factor", reason="Lost")
        self.assertEqual(self.ann.tries_to_sign_in(), "200")
        self.assertIn(("remove_second_factor", "Lost"), self.audit_of(self.ann.id))
        self.assertIn("no longer needs", self.only_mail(self.ann, "Your second factor").text)

    def test_an_organisation_can_require_it(self):
        team, ben = Team(self, self.ann), self.member()
        team.add("owner", ben)
        rule = f"{team.path}/second-factor"
        self.assertEqual(ben.tries("PUT", rule, required=True), "403 second_factor_missing")
        door = team.add("door", self.member())
        self.ann.does("PUT", rule, required=True)
        for member in (self.ann, ben, door):
            notices = [mail.text for mail in self.mails(member, "Security")]  # sent in parallel
            self.assertEqual(sum("now requires a second factor" in each for each in notices), 1)
        for method, path, body in (("GET", "codes", {}), ("GET", team.path, {}),
                                   ("PUT", rule, {"required": False}),
                                   ("POST", f"{team.path}/keys", {"label": "k", "role": "door"})):
            self.assertEqual(team.acting(ben).tries(method, path, **body),
                             "403 second_factor_missing")
        self.assertEqual(team.acting(ben.set_second_factor()).tries("GET", "codes"), "200")
        self.assertEqual(ben.tries("DELETE", "users/second-factor", password=PASSWORD,
                                   secondFactor=ben.recovery_codes[0]), "409 second_factor_missing")

    def test_common_passwords_are_refused(self):
        for password in ("password123", "1234567890", "qwertyuiop", "Password1!", "aaaaaaaaaaaa",
                         "ann.lee.1987@example.com"):
            self.assertEqual(self.browser().tries("POST", "users/signup", password=password,
                                                  email="ann.lee.1987@example.com"),
                             "400 common_password", password)
        ben = self.member()
        self.assertEqual(ben.tries("POST", "users/password-reset/complete", token=ben.reset_link(),
                                   password="iloveyou123"), "400 common_password")


class NewKey(FairShop):
    def test_it_outlasts_the_new_jwt_key_of_a_recovery_if_there_is_a_data_key(self):
        without = self.member().set_second_factor()
        self.program.environment["USHER_DATA_KEY"] = "the data key of the fairness tests"
        self.restart()
        ann = self.member().set_second_factor()
        self.program.run("announce", "data", "--new-key", "JWT_KEY")
        self.program.environment["JWT_KEY"] = "another key, as a recovery makes one"
        self.restart()
        ann.node = without.node = self.node
        self.assertEqual(ann.tries_to_sign_in(secondFactor=totp(ann.secret, 1)), "200")
        self.assertEqual(without.tries_to_sign_in(secondFactor=totp(without.secret, 1)), WRONG)
        self.assertEqual(without.tries_to_sign_in(secondFactor=without.recovery_codes[0]), "200")


class TwoNodes(FairCluster):
    def test_a_code_and_a_link_work_once_through_all_nodes_at_the_same_time(self):
        ann = self.member().set_second_factor()
        for code in (totp(ann.secret, 1), ann.recovery_codes[0]):
            browsers = [self.browser(email=ann.email, node=node) for node in self.nodes]
            self.assertEqual(sorted(together(*(
                lambda each=each, code=code: each.tries_to_sign_in(secondFactor=code)
                for each in browsers))), ["200", WRONG, WRONG])
        token = self.browser().link()
        self.assertEqual(sorted(together(*(
            lambda node=node: self.browser(node=node).tries("POST", "users/link/complete",
                                                            token=token)
            for node in self.nodes))), ["200"] + ["400 invalid_link"] * 2)


class Organisations(FairShop):
    settings = FairShop.settings | {"payments.connect": "true"}

    def setUp(self):
        super().setUp()
        self.team, self.ben = Team(self, self.seller), self.member()
        self.approve(self.team.id)

    def notices(self, owner):
        return [mail.text.splitlines()[0] for mail in self.mails(owner, "Security notice")]

    def log(self):
        return [(each["action"], each.get("email"))
                for each in self.seller.does("GET", f"{self.team.path}/log?limit=200")]

    def grants(self):
        path = self.team.path
        return [("POST", f"{path}/invitations", {"email": "new@example.com", "role": "owner"}),
                ("POST", f"{path}/keys", {"label": "Website", "role": "manager"}),
                ("POST", "staff-links", {"label": "Gate"}),
                ("POST", "seller/onboarding", {"returnUrl": "https://tickets.example/sales"})]

    def test_what_grants_access_or_opens_the_payouts_is_mailed_to_all_owners(self):
        self.team.add("owner", self.ben)
        for method, path, body in self.grants():
            before = len(self.notices(self.seller)), len(self.notices(self.ben))
            self.team.owner.does(method, path, **body)
            self.assertEqual((len(self.notices(self.seller)), len(self.notices(self.ben))),
                             (before[0] + 1, before[1] + 1), path)

    def test_an_invitation_is_for_its_address(self):
        token = self.team.invite(self.ben.email.upper(), "owner")
        self.assertEqual(self.member().tries("POST", "invitations/accept", token=token),
                         "403 invitation_for_another")
        self.assertEqual(self.ben.tries("POST", "invitations/accept", token=token), "200")
        squatter = self.browser().sign_up()
        self.assertEqual(squatter.tries("POST", "invitations/accept",
                                        token=self.team.invite(squatter.email, "door")),
                         "403 address_unconfirmed")

    def test_a_password_reset_ends_the_open_invitations(self):
        token = self.team.invite(self.ben.email, "owner")
        self.seller.does("POST", "users/password-reset/complete", token=self.seller.reset_link(),
                         password=NEW_PASSWORD)
        self.assertEqual(self.ben.tries("POST", "invitations/accept", token=token),
                         "400 invalid_link")

    def test_a_removed_founder_is_told_and_the_operator_gives_the_organisation_back(self):
        thief = self.team.add("owner", self.ben)
        thief.does("DELETE", f"{self.team.path}/members/{self.seller.id}")
        self.assertIn("You are no longer an owner of this organisation.", self.notices(self.seller))
        key = thief.does("POST", f"{self.team.path}/keys", label="k", role="manager")
        gate, _ = thief.hire()
        self.operator.does("POST", f"admin/{self.team.path}/owner", email=self.seller.email,
                           reason="Stolen")
        self.assertEqual(self.team.members(), [(self.seller.email, "owner")])
        self.assertIn("You are now an owner of this organisation.", self.notices(self.seller))
        self.assertEqual([thief.tries("GET", "codes"),
                          gate.tries("GET", f"door/lists/{self.team.id}"),
                          self.browser().tries("GET", "codes", headers=link_of(key))],
                         ["401 not_authorized"] * 3)
        self.assertEqual(self.audit_of(self.team.id)[0], ("give_back_organisation", "Stolen"))
        self.assertEqual(self.log()[:4], [("given_back", None)] + [
            (action, self.ben.email) for action in ("add_staff_link", "add_key", "remove_member")])

    def test_the_log_has_what_members_did_once_and_nothing_of_buyers(self):
        self.team.owner.does("POST", "seller/onboarding", returnUrl="https://tickets.example/")
        manager, door = self.team.add("manager", self.ben), self.team.add("door")
        before = len(self.log())
        show, guest = manager.publish(), self.browser()
        order = guest.buy_as_guest(show)
        path = f"orders/{order['orderId']}"
        guest.does("POST", f"{path}/mail", headers=link_of(order))
        self.assertEqual(door.tries("POST", f"{path}/refunds", relist=True), "403 role_forbids")
        for _ in range(2):
            manager.does("POST", f"{path}/refunds", key="once", relist=True)
        self.assertEqual(self.log()[:-before], [
            (action, self.ben.email) for action in ("refund", "publish_show", "add_show")])
        newest = manager.does("GET", f"{self.team.path}/log?limit=3")
        self.assertEqual([each["target"] for each in newest], [order["orderId"], show, show])
        self.assertEqual(door.tries("GET", f"{self.team.path}/log"), "403 role_forbids")

    def test_an_old_cookie_grants_nothing_until_its_user_signs_in_again(self):
        self.program.environment = clock_ahead(16 * 60)
        self.restart()
        self.seller.node = self.node
        old = self.team.acting(self.seller)
        self.assertEqual(old.tries("GET", "codes"), "200")
        for method, path, body in [*self.grants(), ("POST", "seller/dashboard", {})]:
            self.assertEqual(old.tries(method, path, key=path, **body),
                             "403 recent_sign_in_required")
        self.assertEqual(self.seller.tries_to_sign_in(), "200")
        for method, path, body in self.grants():
            self.assertEqual(self.team.acting(self.seller).tries(method, path, key=path, **body),
                             "201", path)


if __name__ == "__main__":
    unittest.main()
