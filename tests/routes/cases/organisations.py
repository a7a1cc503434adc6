"""Organisations, their members and API keys, and the operator's approval."""
from call import Call, includes
from route_case import OPERATOR, REASON, TITLE, longest_address

from .accounts import enrol


class Team:
    def __init__(self, shop, owner=None):
        self.shop, self.session = shop, (owner or shop.user()).session
        self.id = shop.node.post("/api/organisations", {"name": "Theatre"}, self.session).json["id"]
        self.path = f"/api/organisations/{self.id}"

    def add(self, kind, **body):
        return self.shop.node.post(f"{self.path}/{kind}", {"role": "door"} | body,
                                   self.session).json

    def token(self, email):
        return {"token": self.add("invitations", email=email)["path"].split("=")[1]}

    def member(self):
        user = self.shop.user()
        self.shop.node.post("/api/invitations/accept", self.token(user.email), user.session, 200)
        return user

    def write(self, status, *args, **fields):
        return Call(self.shop, self.session, status, (self.id, *args),
                    read=self.shop.reader(self.path, self.session), **fields)


def list_organisations(shop):
    team = Team(shop)
    return Call(shop, team.session, wanted=[{"personal": True}, {"id": team.id, "role": "owner"}])


def create_organisation(shop):
    session = shop.user().session
    return Call(shop, session, 201, body={"name": TITLE}, other={"name": "Another"},
                read=shop.reader("/api/organisations", session), wanted=[..., {"name": TITLE}])


def get_organisation(shop):
    team = Team(shop)
    for _ in range(shop.most(99)):
        team.add("invitations", email=longest_address())
    return Call(shop, team.session, args=(team.id,), wanted={"invitations": [...] * shop.most(99)})


def rename_organisation(shop):
    team = Team(shop)
    return team.write(200, body={"name": TITLE}, other={"name": "Another"}, resource=team.path,
                      wanted={"name": TITLE},
                      undo=lambda: shop.node.call("PUT", team.path, {"name": "B"},
                                                  team.session, 200))


def invite_member(shop):
    body = {"email": longest_address(), "role": "box_office"}
    return Team(shop).write(201, body=body, other={"role": "door"}, address=body["email"],
                            wanted={"invitations": [body]})


def withdraw_invitation(shop):
    team = Team(shop)
    return team.write(204, team.add("invitations", email=longest_address())["id"],
                      wanted={"invitations": []})


def set_member_role(shop):
    team = Team(shop)
    return team.write(204, team.member().id, body={"role": "editor"}, other={"role": "owner"},
                      wanted={"members": [..., {"role": "editor"}]})


def remove_member(shop):
    team = Team(shop)
    return team.write(204, team.member().id, wanted={"members": [{"role": "owner"}]})


def create_api_key(shop):
    body = {"label": TITLE, "role": "manager"}
    return Team(shop).write(201, body=body, other={"role": "door"}, wanted={"keys": [body]})


def revoke_api_key(shop):
    team = Team(shop)
    return team.write(204, team.add("keys", label="Website")["id"], wanted={"keys": []})


def look_up_invitation(shop):
    return Call(shop, {}, body=Team(shop).token(longest_address()),
                wanted={"name": "Theatre", "role": "door"})


def accept_invitation(shop):
    user = shop.user()
    return Call(shop, user.session, body=Team(shop).token(user.email), wanted={"role": "door"})


def list_all_organisations(shop):
    return Call(shop, OPERATOR, query="?limit=200", wanted=includes({"id": Team(shop).id}))


def ruling(shop, team, wanted):
    return Call(shop, OPERATOR, args=(team.id,), body={"reason": REASON},
                read=shop.reader("/api/organisations", team.session), wanted=[..., wanted])


def approve_organisation(shop):
    return ruling(shop, Team(shop), {"approved": True})


def block_organisation(shop):
    return ruling(shop, Team(shop), {"blocked": True})


def unblock_organisation(shop):
    team = Team(shop)
    shop.admin("POST", f"organisations/{team.id}/block", reason="fraud")
    return ruling(shop, team, {"blocked": False})


def require_second_factor(shop):
    owner = shop.user()
    enrol(shop, owner)
    return Team(shop, owner).write(204, body={"required": True}, other={"required": False},
                                   wanted={"requiresSecondFactor": True})


def list_organisation_log(shop):
    team = Team(shop)
    for _ in range(shop.most(99)):
        team.add("invitations", email=longest_address())
    return Call(shop, team.session, args=(team.id,), query="?limit=200",
                wanted=[{"action": "invite", "role": "door"}] * shop.most(99))


def give_back_organisation(shop):
    team, owner = Team(shop), shop.user()
    return Call(shop, OPERATOR, args=(team.id,), body={"email": owner.email, "reason": REASON},
                read=shop.reader(team.path, owner.session),
                wanted={"members": [{"userId": owner.id, "role": "owner"}]})
