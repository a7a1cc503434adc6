"""Operators are accounts with a second factor, and the token stays on the server."""
import os
import subprocess
import unittest

from fair_shop import PASSWORD, FairCluster, FairShop, totp
from node_process import clock_ahead
from program import OPERATOR, SECRETS

ROLE, REMOTE = {"Usher-Role": "operator"}, {"Usher-Remote": "1"}
REFUSED = "401 not_authorized"


class WithOperators:
    def link_for(self, person, *flags):
        done = subprocess.run(
            [os.environ["USHER_BIN"], "operator", "link", person.email,
             "--folder", self.program.folder,
             "--set", "server.public_url=https://tickets.example", *flags],
            env=SECRETS, text=True, capture_output=True, check=True)
        return done.stdout.strip().removeprefix("https://tickets.example/auth/link#token=")

    def enter(self, person, *flags):
        opened = person.does("POST", "users/link/complete", token=self.link_for(person, *flags))
        self.assertTrue(opened["operator"])
        person.id = opened["id"]
        return person

    def new_operator(self):
        return self.enter(self.browser()).set_second_factor()

    def acting(self, person):
        acting = self.person(person.headers | ROLE | REMOTE)
        acting.id, acting.email = person.id, person.email
        return acting


class Operators(WithOperators, FairShop):
    def test_an_account_needs_the_list_a_second_factor_and_the_header(self):
        ann = self.member()
        self.assertEqual(self.acting(ann).tries("GET", "admin/stats"), REFUSED)
        self.operator.does("POST", "admin/operators", email=ann.email, reason="Hired")
        self.assertEqual(self.acting(ann).tries("GET", "admin/stats"), "403 second_factor_missing")
        before = self.acting(ann)
        ann.set_second_factor()
        self.assertEqual([each.tries("GET", "admin/stats")
                          for each in (self.acting(ann), ann, before)],
                         ["200", REFUSED, REFUSED])
        self.assertTrue(ann.does("GET", "users/me")["operator"])
        in_another_role = self.person(ann.headers | {"Usher-Role": "owner"})
        self.assertEqual(in_another_role.tries("GET", "admin/stats"),
                         "400 invalid_parameter")

    def test_the_audit_log_names_the_account_and_nobody_for_the_token(self):
        ann, ben = self.new_operator(), self.member()
        self.acting(ann).does("POST", f"admin/accounts/{ben.id}/block", reason="Fraud")
        self.operator.does("POST", f"admin/accounts/{ben.id}/unblock", reason="Mistake")
        self.assertEqual({row["action"]: (row.get("operatorId"), row.get("operatorEmail"))
                          for row in self.operator.does("GET", "admin/audit")
                          if row["target"] == ben.id},
                         {"block": (ann.id, ann.email), "unblock": (None, None)})

    def test_all_operators_hear_of_a_change_and_nobody_removes_their_own_account(self):
        ann, ben = self.new_operator(), self.member()
        acting = self.acting(ann)
        acting.does("POST", "admin/operators", email=ben.email, reason="Hired")
        self.assertEqual([acting.tries("DELETE", f"admin/operators/{each.id}", reason="Left")
                          for each in (ann, ben)], ["400 invalid_parameter", "204"])
        for person, subject in ((ann, "The shop has a new operator"), (ann, "An operator was"),
                                (ben, "You are now an operator"), (ben, "You are no longer")):
            self.only_mail(person, subject)
        self.assertEqual([row["targetEmail"] for row in self.operator.does("GET", "admin/audit")
                          if row["target"] == ben.id], [ben.email] * 2)

    def test_a_recovery_link_for_a_mistyped_address_makes_no_operator(self):
        for person in self.browser(), self.member():
            token = self.link_for(person, "--remove-second-factor")
            self.assertEqual(person.tries("POST", "users/link/complete", token=token),
                             "400 invalid_link")

    def test_without_the_header_an_operator_is_an_ordinary_user(self):
        ann, show = self.new_operator(), self.seller.publish()
        self.assertEqual(ann.tries("POST", f"shows/{show}/cancel", reason="Fraud"), REFUSED)
        self.acting(ann).does("POST", f"shows/{show}/cancel", reason="Fraud")

    def test_a_removal_a_block_and_a_closing_count_at_once(self):
        for method, path in (("DELETE", "operators/{}"), ("POST", "accounts/{}/block"),
                             ("POST", "accounts/{}/close")):
            ann = self.new_operator()
            self.operator.does(method, "admin/" + path.format(ann.id), reason="Left")
            self.assertEqual(self.acting(ann).tries("GET", "admin/stats"), REFUSED)

    def test_an_address_that_nobody_has_proved_is_not_added(self):
        for email in (self.browser().sign_up().email, "nobody@example.com"):
            self.assertEqual(self.operator.tries("POST", "admin/operators", email=email,
                                                 reason="Hired"),
                             "400 unknown_account")

    def test_whoever_signed_up_with_the_address_gains_nothing_by_its_link(self):
        squatter = self.browser().sign_up()
        ann = self.browser(email=squatter.email)
        token = self.link_for(ann)
        self.assertEqual(ann.tries("POST", "users/link/complete", token=token),
                         "409 account_has_password")
        ann.does("POST", "users/link/complete", token=token, removePassword=True)
        self.assertEqual(squatter.tries("POST", "users/second-factor/secret"), REFUSED)
        self.assertEqual(squatter.tries_to_sign_in(), "400 invalid_credentials")

    def test_a_mailed_link_makes_no_operator(self):
        self.assertNotIn("operator", self.browser().prove().does("GET", "users/me"))

    def test_a_command_lets_an_operator_back_in_who_has_lost_everything(self):
        lost = self.new_operator()
        ann = self.browser(email=lost.email)
        self.assertEqual(ann.tries("POST", "users/link/complete", token=self.link_for(ann)),
                         "403 second_factor_required")
        token = self.link_for(ann, "--remove-second-factor")
        self.assertEqual([ann.tries("POST", "users/link/complete", token=token) for _ in range(2)],
                         ["200", "400 invalid_link"])
        ann.id = lost.id
        ann.set_second_factor()
        self.assertEqual([self.acting(each).tries("GET", "admin/stats") for each in (ann, lost)],
                         ["200", REFUSED])
        self.assertIn("remove_second_factor", [action for action, _ in self.audit_of(lost.id)])
        self.only_mail(ann, "Your second factor was removed")

    def test_the_token_does_not_count_from_another_machine(self):
        remote = self.person(OPERATOR | REMOTE)
        for method, path in (("GET", "admin/stats"),
                             ("POST", f"shows/{self.seller.publish()}/cancel")):
            self.assertEqual(remote.tries(method, path), REFUSED)

    def test_backups_and_new_service_tokens_take_only_the_token(self):
        ann = self.acting(self.new_operator())
        self.assertEqual([ann.tries("POST", "admin/backup"),
                          ann.tries("POST", "admin/tokens", service="spy")],
                         [REFUSED] * 2)


class Limits(WithOperators, FairShop):
    def test_a_shop_has_at_most_20_operators(self):
        people = [self.enter(self.browser()) for _ in range(20)]
        self.assertEqual(self.operator.tries("POST", "admin/operators", email=self.seller.email,
                                             reason="Hired"),
                         "409 organisation_limit")
        self.assertEqual([each["id"] for each in self.operator.does("GET", "admin/operators")],
                         [each.id for each in people])


class OldSessions(WithOperators, FairShop):
    def test_granting_access_needs_a_recent_sign_in_and_a_link_lasts_an_hour(self):
        ann = self.enter(self.member()).set_second_factor()
        late = self.link_for(self.seller)
        self.program.environment |= clock_ahead(3_660)
        self.restart()
        acting = self.person(ann.headers | ROLE)
        self.assertEqual(self.browser().tries("POST", "users/link/complete", token=late),
                         "400 invalid_link")
        for method, path in (("POST", "operators"), ("DELETE", f"operators/{ann.id}"),
                             ("DELETE", f"accounts/{self.seller.id}/second-factor"),
                             *(("POST", f"organisations/{self.seller.id}/{action}")
                               for action in ("owner", "approve", "unblock")),
                             *(("POST", f"accounts/{self.seller.id}/{action}")
                               for action in ("block", "unblock", "close")),
                             ("POST", f"orders/{ann.id}/instructions"),
                             ("POST", f"shows/{ann.id}/instructions"),
                             ("POST", f"payments/{ann.id}/settle"), ("DELETE", "ticket-keys/1")):
            self.assertEqual(acting.tries(method, f"admin/{path}", email=self.seller.email,
                                          reason="Hired"),
                             "403 recent_sign_in_required")
        ann.node = self.node
        ann.does("POST", "users/signin", email=ann.email, password=PASSWORD,
                 secondFactor=totp(ann.secret, 122))
        self.acting(ann).does("POST", "admin/operators", email=self.seller.email, reason="Hired")


class InACluster(WithOperators, FairCluster):
    def test_every_node_knows_the_operators_and_only_the_token_changes_the_cluster(self):
        ann = self.new_operator()
        for node in self.nodes:
            acting = self.acting(ann)
            acting.node = node
            self.assertEqual(len(acting.does("GET", "admin/nodes")["nodes"]), 3)
            self.assertEqual(acting.tries("POST", "admin/cluster/balance"), REFUSED)
        self.operator.does("DELETE", f"admin/operators/{ann.id}", reason="Left")
        self.assertEqual(acting.tries("GET", "admin/nodes"), REFUSED)


if __name__ == "__main__":
    unittest.main()
