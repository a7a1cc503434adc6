"""A staff link and a webhook end with the right that made them."""
import unittest

from program import eventually
from shared_shop import SharedShop
from team import Team


class StaffLinks(SharedShop):
    sends_mail = True

    def setUp(self):
        super().setUp()
        self.team = Team(self, self.seller)
        self.show = self.team.owner.publish()

    def names(self, *doors):
        return [door.call("GET", f"door/lists/{self.show}/names").status for door in doors]

    def links_of(self, member):
        return [member.hire()[0], member.hire(showId=self.show)[0]]

    def set_role(self, member, role):
        self.team.owner.does("PUT", f"{self.team.path}/members/{member.id}", role=role)

    def test_a_link_ends_when_its_maker_loses_the_right_and_the_others_stay(self):
        owners = self.links_of(self.team.owner)
        for name, lose in {
                "removed": self.team.remove,
                "leaves": lambda member: member.does("DELETE",
                                                     f"{self.team.path}/members/{member.id}"),
                "demoted": lambda member: self.set_role(member, "box_office"),
                "blocked": self.block,
                "closed": lambda member: member.close_account()}.items():
            with self.subTest(name):
                manager = self.team.add("manager")
                doors = self.links_of(manager)
                self.assertEqual(self.names(*doors), [200, 200])
                lose(manager)
                if name == "closed":  # which finishes in the background
                    eventually("the closing", lambda doors=doors: 200 not in self.names(*doors))
                self.assertEqual(self.names(*doors, *owners), [401, 401, 200, 200])
                self.assertEqual(len(self.team.owner.does("GET", "staff-links")), 2)

    def test_a_link_does_not_come_back_with_the_role_or_a_restart(self):
        manager = self.team.add("manager")
        doors = self.links_of(manager)
        self.set_role(manager, "door")
        self.set_role(manager, "manager")
        self.restart()
        for door in doors:
            door.node = self.node
        self.assertEqual(self.names(*doors), [401, 401])

    def test_a_promotion_and_a_refused_removal_end_no_link(self):
        manager = self.team.add("manager")
        doors = self.links_of(manager)
        path = f"{self.team.path}/members/{manager.id}"
        self.assertEqual([each.call("DELETE", path).status
                          for each in (self.ben, self.team.add("manager"))], [401, 403])
        self.set_role(manager, "owner")
        self.assertEqual(self.names(*doors), [200, 200])

    def test_the_links_of_a_seller_end_with_the_account(self):
        door, _ = self.ann.hire()
        self.assertEqual(door.tries("GET", "door/lists/standalone"), "200")
        self.ann.close_account()
        eventually("the closing", lambda: door.call("GET", "door/lists/standalone").status == 401)


class Webhooks(SharedShop):
    settings = {"webhooks.http": "true", "webhooks.private_addresses": "true"}

    def token(self):
        made = self.operator.does("POST", "admin/tokens", service="crm")
        return self.person({"Authorization": f"Bearer {made['token']}"}), made["id"]

    def put(self, service, name):
        url = f"http://127.0.0.1:{self.node.port}/hook"
        service.does("PUT", f"subscriptions/{name}", subjects=["order:created"], url=url)

    def test_a_revocation_stops_the_webhooks_that_its_token_has_put_last(self):
        (old, old_id), (new, _) = self.token(), self.token()
        for name in "abandoned", "rotated":
            self.put(old, name)
        self.put(new, "rotated")

        def stopped():
            return [each["name"] for each in new.does("GET", "subscriptions") if "stopped" in each]

        self.operator.does("DELETE", f"admin/tokens/{old_id}")
        self.assertEqual(stopped(), ["abandoned"])
        self.put(new, "abandoned")
        self.operator.does("DELETE", f"admin/tokens/{old_id}")
        self.assertEqual(stopped(), [])


if __name__ == "__main__":
    unittest.main()
