"""Passwords, closing an account, and the operator's actions."""
import unittest

from shop_case import OPERATOR, PASSWORD, ShopCase

RESET = "/api/users/password-reset"


class Accounts(ShopCase):
    def setUp(self):
        super().setUp()
        self.start()
        self.ann, self.ben = self.sign_up("Ann@example.com"), self.sign_up("ben@example.com")

    def sign_in(self, password=PASSWORD):
        body = {"email": self.ann.email, "password": password}
        return self.node.call("POST", "/api/users/signin", body).status

    def is_signed_in(self, session):
        return self.node.get("/api/users/currentuser", session).json["currentUser"] is not None

    def close(self, user, expect, password=PASSWORD):
        self.node.call("DELETE", "/api/users/me", {"password": password}, user.session, expect)

    def test_a_reset_link_ignores_the_host_works_once_and_ends_other_sessions(self):
        for email in ("ann@EXAMPLE.com", "nobody@example.com"):
            self.node.post(RESET, {"email": email}, {"Host": "other.example"}, 202)
        token = self.token(self.ann, "Reset")
        for wrong in ("", token[:-2], token[::-1], self.token(self.ann, "Confirm"), {"a": 1}):
            answer = self.node.post(f"{RESET}/complete",
                                    {"token": wrong, "password": "a new secret"},
                                    expect=400)
            self.assertEqual(answer.json["errors"][0]["code"], "invalid_link")
        self.node.post(f"{RESET}/complete", {"token": token, "password": "x"}, expect=400)
        body = {"token": token, "password": "a new secret"}
        session = self.node.post(f"{RESET}/complete", body, expect=200).session
        self.node.post(f"{RESET}/complete", body, expect=400)
        self.assertTrue(self.is_signed_in(session))
        self.assertFalse(self.is_signed_in(self.ann.session))
        self.assertEqual([self.sign_in(), self.sign_in("a new secret")], [400, 200])

    def test_changing_the_password_needs_the_old_one_and_tells_the_owner(self):
        for current, status in (("wrong", 400), ("", 400), (PASSWORD, 200), ("a new secret", 401)):
            self.node.post("/api/users/password", {"currentPassword": current,
                                                   "password": "a new secret"},
                           self.ann.session, status)
        self.assertEqual(self.sign_in("a new secret"), 200)
        self.assertEqual(len(self.mails(self.ann, "Your password was changed")), 1)

    def test_the_link_confirms_the_address(self):
        self.node.post("/api/users/confirmation/complete",
                       {"token": self.token(self.ann, "Confirm")}, expect=200)
        self.assertEqual([self.node.get("/api/users/me", user.session).json["confirmed"]
                          for user in (self.ann, self.ben)], [True, False])

    def test_the_export_has_own_data_and_no_secrets(self):
        listing, order = self.offer(self.ann), self.buy(self.ann, ticketId=self.offer(self.ben))
        export = self.node.get("/api/users/me/export", self.ann.session)
        self.assertEqual(export.json["account"]["email"], self.ann.email)
        self.assertEqual([row["id"] for row in export.json["listings"] + export.json["orders"]],
                         [listing, order])
        self.assertNotRegex(export.text, "scrypt|ben@")

    def test_a_closed_account_shows_no_address_and_its_sessions_never_return(self):
        self.offer(self.ann)
        ticket = self.offer(self.ben)
        order = self.buy(self.ann, ticketId=ticket)
        self.node.post(f"/api/tickets/{ticket}/resale", {"price": 10}, self.ann.session, 200)
        self.admin("POST", "lookups", query=self.ann.email, reason=f"asked by {self.ann.email}")
        self.close(self.ann, 400, "wrong")
        self.close(self.ann, 204)
        self.assertEqual(self.sign_in(), 400)
        self.assertEqual(self.node.get("/api/tickets").json, [])
        self.admin("POST", "lookups", 404, query=self.ann.email, reason="check")
        shown = [self.admin("POST", "lookups", query=query, reason="check").text
                 for query in (order, self.ann.id)]
        shown += [self.node.get(path, OPERATOR).text
                  for path in ("/api/admin/audit", "/api/admin/mail", "/api/events?after=0")]
        self.node.process.stop()
        shown += [self.program.run("export", "data"), self.node.log(),
                  (self.folder / "data/sign_ins").read_text()]
        self.assertNotIn("ann@", "".join(shown).lower())

        self.start()
        again = self.sign_up(self.ann.email)
        self.assertNotEqual(again.id, self.ann.id)
        self.assertEqual(self.node.get("/api/orders", again.session).json, [])
        self.assertFalse(self.is_signed_in(self.ann.session))

    def test_an_account_that_others_depend_on_stays_open(self):
        self.node.post("/api/orders", {"ticketId": self.offer(self.ann)}, self.ben.session)
        organizer = self.sign_up("cy@example.com")
        self.publish(organizer)
        for user in (self.ann, self.ben, organizer):
            self.close(user, 409)

    def test_each_operator_action_needs_the_token_and_a_reason_and_is_recorded(self):
        listing = self.offer(self.ann, "Fraud")
        block = f"accounts/{self.ann.id}/block"
        for method, path in (("POST", block), ("DELETE", f"tickets/{listing}"),
                             ("POST", "lookups")):
            self.node.call(method, f"/api/admin/{path}", {"reason": "x"}, self.ben.session, 401)
            for reason in (" ", "x" * 1001):
                self.admin(method, path, 400, reason=reason)
        for path in ("audit", "mail"):
            self.node.call("GET", f"/api/admin/{path}", None, self.ben.session, 401)

        found = self.admin("POST", "lookups", query="ann@example.com", reason="one").json
        self.assertEqual(found["listings"][0]["id"], listing)
        self.admin("POST", block, reason="two")
        self.assertFalse(self.is_signed_in(self.ann.session))
        self.assertEqual([self.sign_in(), self.sign_in("wrong")], [403, 400])
        self.admin("DELETE", f"tickets/{listing}?reason=three", 204)
        self.assertNotIn("Fraud", self.node.get("/api/tickets").text)
        self.admin("POST", f"accounts/{self.ann.id}/unblock", reason="four")
        self.assertEqual(self.sign_in(), 200)
        self.assertEqual(
            [(row["action"], row["reason"]) for row in self.admin("GET", "audit").json],
            [("unblock", "four"), ("take_down", "three"), ("block", "two"),
             ("view_account", "one")])


if __name__ == "__main__":
    unittest.main()
