"""Organisations own shows and money, and follow what happens to their owners' accounts."""
import unittest

from person import PASSWORD, SHOW, floor
from program import eventually
from shared_shop import SharedShop
from team import Team
from traces import rare_address, traces_of


class Members(SharedShop):
    settings = {"journal.erase_delay": "100ms"}
    sends_mail = True

    def setUp(self):
        super().setUp()
        self.team = Team(self, self.seller)

    def test_an_invitation_is_mailed_and_works_once(self):
        self.team.invite(self.ann.email, "editor")
        token = self.link_token(self.ann, "Invitation to join Town Theatre")
        self.assertEqual(self.visitor.does("POST", "invitations/look-up", token=token),
                         {"name": "Town Theatre", "role": "editor"})
        for _ in range(2):
            self.assertEqual(self.ann.does("POST", "invitations/accept", token=token)["role"],
                             "editor")
        for wrong in (token, token[:-1] + "01"[token[-1] == "0"], "", "é" * 80):
            self.assertEqual(self.ben.tries("POST", "invitations/accept", token=wrong),
                             "400 invalid_link")
        self.assertEqual(self.team.members(),
                         [(self.seller.email, "owner"), (self.ann.email, "editor")])
        self.assertEqual([(each["name"], each["personal"]) for each
                          in self.ann.does("GET", "organisations")],
                         [("", True), ("Town Theatre", False)])

    def test_a_manager_cannot_read_the_link_of_an_invitation(self):
        manager = self.team.add("manager")
        self.team.invite("kim@example.com", "owner")
        self.assertNotIn("path", manager.does("GET", self.team.path)["invitations"][0])

    def test_a_withdrawn_invitation_leaves_no_address(self):
        address, kept = rare_address(), "kept@example.com"
        for each in (address, kept):
            self.team.invite(each, "door")
        first = self.team.owner.does("GET", self.team.path)["invitations"][0]["id"]
        self.team.owner.does("DELETE", f"{self.team.path}/invitations/{first}")
        eventually("the erasure", lambda: not traces_of(address, self.program.folder / "data"))
        self.restart()
        self.assertEqual([each["email"] for each
                          in self.team.owner.does("GET", self.team.path)["invitations"]], [kept])

    def test_a_show_and_its_money_stay_when_the_editor_who_made_it_is_removed(self):
        editor = self.team.add("editor")
        show = editor.publish()
        [ticket] = self.ann.book(show)
        self.assertEqual([editor.tries("POST", f"orders/{ticket['orderId']}/refunds"),
                          editor.tries("POST", f"shows/{show}/cancel")], ["403 role_forbids"] * 2)
        self.team.remove(editor)
        self.assertEqual([editor.tries("PUT", f"shows/{show}", title="Mine"),
                          editor.tries("GET", f"shows/{show}/sales.csv")],
                         ["401 not_authorized"] * 2)
        self.assertEqual([person.does("GET", "seller/totals")["test"]["net"]
                          for person in (self.team.owner, self.seller)], [20, 0])

    def test_the_owner_is_told_of_a_ticket_that_a_member_has_sold(self):
        self.ann.buy(self.team.add("editor").sell())
        self.assertIn(f"/sales?organisation={self.team.id}",
                      self.only_mail(self.seller, "Sold").text)

    def test_a_key_imports_a_large_plan(self):
        key = self.team.key("editor")
        season = key.does("POST", "productions", title="A", venue="B", timeZone="UTC",
                          dates=[SHOW["startsAt"]])["id"]
        file = "row,seat,category,price\n" + "".join(
            f"{seat // 50},{seat % 50},Stalls,20\n" for seat in range(20_000))
        answer = self.node.call("PUT", f"/api/productions/{season}/seats", file.encode(),
                                key.headers | {"Content-Type": "text/csv"}, expect=200)
        self.assertEqual(answer.json["seats"], 20_000)

    def test_a_request_that_names_a_show_or_an_order_needs_no_header(self):
        self.team.add("manager", self.ben)
        show = self.team.owner.publish()
        [ticket] = self.ben.book(show)
        self.assertEqual(self.ben.does("GET", f"shows/{show}/sales")["sold"], 1)
        self.assertEqual(self.ben.refund(ticket)["amount"], 20)

    def test_an_existing_seller_names_their_own_organisation_and_invites_into_it(self):
        show, path = self.ann.publish(), f"organisations/{self.ann.id}"
        invite = {"email": self.ben.email, "role": "owner"}
        self.assertEqual(self.ann.tries("POST", f"{path}/invitations", **invite),
                         "400 invalid_organisation")
        self.ann.does("PUT", path, name="Ann's Concerts")
        token = self.ann.does("POST", f"{path}/invitations", **invite)["path"].split("=")[1]
        self.ben.does("POST", "invitations/accept", token=token)
        self.assertEqual(self.ben.tries("PUT", f"shows/{show}", title="Ours"), "200")
        self.assertEqual(self.ben.tries("DELETE", f"{path}/members/{self.ann.id}"),
                         "409 last_owner")

    def test_an_account_can_own_twenty_organisations(self):
        results = [self.seller.tries("POST", "organisations", name="More") for _ in range(20)]
        self.assertEqual(results, ["201"] * 19 + ["409 organisation_limit"])

    def test_bad_fields_are_named(self):
        for path, body, field in [
                ("organisations", {"name": " \u200b"}, "name"),
                ("organisations", {"name": "x" * 201}, "name"),
                ("organisations", {"name": "A\nB"}, "name"),
                (f"{self.team.path}/invitations", {"email": "kim", "role": "door"}, "email"),
                (f"{self.team.path}/keys", {"label": "A", "role": "admin"}, "role")]:
            answer = self.seller.call("POST", path, **body)
            self.assertEqual((answer.status, answer.json["errors"][0]["field"]), (400, field))


class BlocksAndClosings(SharedShop):
    settings = {"payments.connect": "true",
                "payments.payout_every": "0s", "auth.sign_out_delay_max": "100ms"}

    def setUp(self):
        super().setUp()
        self.team = Team(self, self.seller)
        self.team.owner.does("POST", "seller/onboarding",
                             returnUrl=f"http://127.0.0.1:{self.node.port}/")
        self.show = self.team.owner.publish()

    def status(self):
        return self.visitor.does("GET", f"shows/{self.show}")["status"]

    def pay_out(self):
        self.operator.does("POST", f"admin/shows/{self.show}/instructions",
                           instruction="release", reason="agreed")
        self.operator.does("POST", "admin/payouts")
        statements = self.operator.does("GET", f"admin/accounts/{self.team.id}/statements")
        return statements["test"][-1]["paid"]

    def close(self, person):
        return person.tries("DELETE", "users/me", password=PASSWORD)

    def test_a_block_stops_sales_members_keys_and_payouts_until_it_is_lifted(self):
        self.ann.book(self.show)
        people = [self.team.owner, self.team.key("manager")]
        self.operator.does("POST", f"admin/{self.team.path}/block", reason="fraud")
        self.assertEqual(self.status(), "stopped")
        self.assertEqual([each.tries("POST", f"shows/{self.show}/publish") for each in people],
                         ["403 organisation_blocked"] * 2)
        self.assertEqual(self.pay_out(), 0)
        self.operator.does("POST", f"admin/{self.team.path}/unblock", reason="mistake")
        self.assertEqual([each.tries("POST", f"shows/{self.show}/publish") for each in people],
                         ["200"] * 2)
        self.assertEqual(self.pay_out(), 20)
        self.assertEqual(self.audit_of(self.team.id), [("unblock", "mistake"), ("block", "fraud")])

    def test_blocking_the_only_owner_blocks_the_organisation(self):
        self.ann.book(self.show)
        manager = self.team.add("manager")
        self.block(self.seller)
        self.assertEqual((self.status(), manager.tries("GET", "shows/mine"), self.pay_out()),
                         ("stopped", "403 organisation_blocked", 0))
        self.unblock(self.seller)
        self.assertEqual(manager.tries("POST", f"shows/{self.show}/publish"), "200")

    def test_the_organisation_sells_until_all_its_owners_are_blocked(self):
        self.ann.book(self.show)
        other, key = self.team.add("owner"), self.team.key("owner")
        self.block(self.seller)
        self.assertEqual((self.status(), other.tries("GET", "shows/mine"),
                          key.tries("GET", "shows/mine"), self.close(other)),
                         ("on_sale", "200", "401 not_authorized", "409 account_in_use"))
        self.block(other)
        self.assertEqual((self.status(), self.pay_out()), ("stopped", 0))
        self.unblock(self.seller)
        self.assertEqual((key.tries("POST", f"shows/{self.show}/publish"), self.pay_out()),
                         ("200", 20))

    def test_an_owner_who_has_handed_over_can_close_the_account(self):
        self.assertEqual(self.close(self.seller), "409 account_in_use")
        heir = self.team.add("owner")
        self.assertEqual(self.close(self.seller), "204")
        self.team.owner = heir
        self.assertEqual((self.team.members(), self.status()), ([(heir.email, "owner")], "on_sale"))

    def test_the_organisation_ends_with_its_last_owner_and_is_still_paid(self):
        self.ann.buy(self.team.owner.sell())
        listing = self.team.owner.sell()
        key, editor = self.team.key("owner"), self.team.add("editor")
        self.team.owner.does("POST", f"shows/{self.show}/cancel")
        self.assertEqual(self.close(self.seller), "409 account_in_use")
        self.operator.does("POST", f"admin/accounts/{self.seller.id}/close", reason="by letter")
        self.assertEqual([each.tries("GET", "shows/mine") for each in (key, editor)],
                         ["401 not_authorized"] * 2)
        self.assertFalse(self.visitor.sees_for_sale(listing))
        [order] = self.ann.does("GET", "orders")
        self.operator.does("POST", f"admin/orders/{order['id']}/instructions",
                           instruction="release", reason="agreed")
        self.assertEqual(self.pay_out(), 20)


class Approval(SharedShop):
    settings = {"server.profile": "rehearsal"}

    def tries_to_publish(self, person, **fields):
        show = person.does("POST", "shows", **SHOW | {"categories": floor()} | fields)["id"]
        return person.tries("POST", f"shows/{show}/publish")

    def approve(self, team, name="Town Theatre"):
        return self.operator.tries("POST", f"admin/{team.path}/approve", reason="known", name=name)

    def test_nobody_sells_before_the_approval(self):
        team = Team(self, self.seller)
        for person in (team.owner, self.ann):
            season = person.does("POST", "productions", title="A", venue="B", timeZone="UTC",
                                 dates=[SHOW["startsAt"]], categories=floor())["id"]
            self.assertEqual([self.tries_to_publish(person),
                              person.tries("POST", f"productions/{season}/publish"),
                              person.tries("POST", "tickets", title="Box", price=20)],
                             ["403 seller_not_approved"] * 3)
        newest = self.operator.does("GET", "admin/organisations")[0]
        self.assertEqual((newest["id"], newest["approved"]), (team.id, False))
        self.assertEqual(self.approve(team), "200")
        [ticket] = self.ann.book(team.owner.publish())
        self.ben.buy(self.ann.resell(ticket)["id"])

    def test_the_approval_is_for_one_name(self):
        team = Team(self, self.seller)
        self.assertEqual([self.approve(team, "Another"), self.approve(team)],
                         ["409 invalid_organisation", "200"])
        show = team.owner.publish()
        self.assertEqual([self.tries_to_publish(team.owner, organizer="Royal Opera"),
                          team.owner.tries("PUT", f"shows/{show}", organizer="Royal Opera")],
                         ["403 seller_not_approved"] * 2)
        team.owner.does("PUT", team.path, name="Royal Opera")
        self.assertEqual(self.tries_to_publish(team.owner), "403 seller_not_approved")

    def test_a_production_cannot_give_a_date_on_sale_another_name(self):
        team = Team(self, self.seller)
        self.approve(team)
        season = team.owner.does("POST", "productions", title="A", venue="B", timeZone="UTC",
                                 dates=["2037-06-14T19:30", "2037-06-15T19:30"], categories=floor())
        path = f"productions/{season['id']}"
        first, second = [f"shows/{date['id']}" for date in season["dates"]]
        team.owner.does("POST", f"{first}/publish")
        team.owner.does("PUT", second, organizer="Royal Opera")
        self.assertEqual([team.owner.tries("PUT", path, organizer="Royal Opera"),
                          team.owner.tries("POST", f"{path}/publish")],
                         ["403 seller_not_approved"] * 2)
        self.assertEqual(self.visitor.does("GET", first)["organizer"], "Town Theatre")


if __name__ == "__main__":
    unittest.main()
