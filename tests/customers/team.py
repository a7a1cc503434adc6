"""An organisation of a running shop, and people who act for it."""
from person import Person


class Team:
    def __init__(self, case, founder, name="Town Theatre"):
        self.case, self.founder = case, founder
        self.id = founder.does("POST", "organisations", name=name)["id"]
        self.path = f"organisations/{self.id}"
        self.owner = self.acting(founder)

    def acting(self, person):
        """The same session, with the organisation's header."""
        member = self.case.person(person.headers | {"Usher-Organisation": self.id})
        member.id, member.email = person.id, person.email
        return member

    def invite(self, email, role):
        invitation = self.owner.does("POST", f"{self.path}/invitations", email=email, role=role)
        return invitation["path"].split("=")[1]

    def add(self, role, person=None):
        person = person or self.case.person()
        person.does("POST", "invitations/accept", token=self.invite(person.email, role))
        return self.acting(person)

    def remove(self, member):
        self.owner.does("DELETE", f"{self.path}/members/{member.id}")

    def key(self, role):
        token = self.owner.does("POST", f"{self.path}/keys", label="Website", role=role)["token"]
        return Person(self.owner.node, {"Authorization": f"Bearer {token}"})

    def members(self):
        return [(each["email"], each["role"])
                for each in self.owner.does("GET", self.path)["members"]]
