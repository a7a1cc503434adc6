"""Every route of a seller in every role, by session and by API key, and from outside."""
import re
import sys
import unittest
from pathlib import Path

from drawing import hall, row
from person import SHOW, floor, outcome, places
from png import png
from program import eventually
from shared_shop import SharedShop
from team import Team

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "routes"))

from operations import TEXT, blocks  # noqa: E402

ROLES = ["owner", "manager", "editor", "box_office", "door"]
# The table in docs/reference/organisations.md.
SEE = set(ROLES)
ADMIT = SEE - {"editor"}
SALES = SEE - {"door"}
EDIT = {"owner", "manager", "editor"}
MANAGE = {"owner", "manager"}
OWN = {"owner"}
COUNTER = {"owner", "manager", "box_office"}
PERIOD = "?from=2027-01-01&to=2027-01-31"
SEATS = b"row,seat,category\nA,1,Stalls\nA,2,Stalls\n"
SEATED = [{"name": "Stalls", "price": 20}]
SEASON = {"title": "Hamlet", "venue": "Hall", "timeZone": "UTC", "dates": ["2037-06-14T19:30"],
          "categories": SEATED}
# These grant access or redirect money, so they are refused to every API key.
FOR_PEOPLE = {"startOnboarding", "createDashboardLink", "createStaffLink", "setBankAccount",
              "removeBankAccount", "setInvoiceDetails"}
# These need a shop without payouts.
BASKET_OPERATIONS = {
    "quoteBasket", "payBasket", "refundBasket", "returnTickets", "listSeasons", "saveSeason",
    "deleteSeason", "renewSeason", "getSeason", "orderSeason", "getGiftCardSettings",
    "setGiftCardSettings", "listSoldGiftCards", "orderGiftCard", "printGiftCard",
    "getGiftCardBalance", "quoteReturn"}


def operations_with(scheme):
    return {re.search(r"operationId: (\w+)", text)[1]
            for _, item in blocks(TEXT, 2, r"/\S*")
            for _, text in blocks(item, 4, "get|post|put|delete") if scheme in text}


def fixed(method, path, body=None):
    return lambda: (method, path, body)


class TeamShop(SharedShop):
    def setUp(self):
        super().setUp()
        self.team = Team(self, self.seller)
        self.owner = self.team.owner

    def send(self, person, request):
        method, path, body = request
        kind = {"Content-Type": "text/csv"} if isinstance(body, bytes) else {}
        return self.node.call(method, f"/api/{path}", body, person.headers | kind)

    def check(self, table, insiders, outsiders):
        for operation, (allowed, make) in table.items():
            with self.subTest(operation):
                request = make()
                for name, person in outsiders.items():
                    self.assertIn(self.send(person, request).status, (401, 404), name)
                for role, person in insiders:
                    answer = self.send(person, make() if role in allowed else request)
                    if operation in FOR_PEOPLE and "Cookie" not in person.headers:
                        self.assertEqual(outcome(answer), "403 recent_sign_in_required", role)
                    elif role in allowed and operation == "createDashboardLink":
                        self.assertIn("has no dashboard", answer.text)  # the sandbox's answer
                    elif role in allowed:
                        self.assertLess(answer.status, 300, f"{role}: {answer.text}")
                    else:
                        self.assertEqual((answer.status, answer.json["errors"][0]["code"]),
                                         (403, "role_forbids"), role)

    def outsiders(self):
        rival = Team(self, self.person())
        removed, revoked = self.team.add("owner"), self.team.key("owner")
        self.team.remove(removed)
        last_key = self.owner.does("GET", self.team.path)["keys"][-1]["id"]
        self.owner.does("DELETE", f"{self.team.path}/keys/{last_key}")
        return {"visitor": self.visitor, "removed member": removed, "revoked key": revoked,
                "owner of another": self.team.acting(rival.founder),
                "key of another": self.person(rival.key("owner").headers
                                              | {"Usher-Organisation": self.team.id})}

    def insiders(self):
        return [(role, make(role)) for role in ROLES for make in (self.team.add, self.team.key)]


class Roles(TeamShop):
    settings = {"payments.connect": "true", "orders.live_per_buyer_max": "1000000"}
    sends_mail = True

    def setUp(self):
        super().setUp()
        self.origin = f"http://127.0.0.1:{self.node.port}"
        self.owner.does("POST", "seller/onboarding", returnUrl=self.origin)
        self.show = self.owner.publish(capacity=1000)
        self.draft = self.seated("shows", SHOW | {"categories": SEATED})
        self.season = self.seated("productions", SEASON)
        self.owner.does("POST", f"productions/{self.season}/publish")
        self.paid = self.ann.book(self.show)[0]

    def seated(self, kind, form):
        made = self.owner.does("POST", kind, **form)["id"]
        self.node.call("PUT", f"/api/{kind}/{made}/seats", SEATS,
                       self.owner.headers | {"Content-Type": "text/csv"}, 200)
        return made

    def seat_of(self, path):
        return {"ticketIds": [self.owner.does("GET", f"{path}/plan")["firstTicketId"]]}

    def sale(self):
        return self.ben.book(self.show)[0]

    def voided(self):
        order = self.sale()["orderId"]
        self.owner.does("POST", f"orders/{order}/void", reason="Fraud")
        return order

    def requests(self):
        """By operation: who may, and a function that gives the method, the path and the body."""
        owner, show, draft = self.owner, f"shows/{self.show}", f"shows/{self.draft}"
        season, order = f"productions/{self.season}", f"orders/{self.paid['orderId']}"
        days = iter(range(1, 28))

        def new(kind, form):
            return f"{kind}/{owner.does('POST', kind, **form)['id']}"

        table = {
            "listMyTickets": (SEE, fixed("GET", "tickets/mine")),
            "createTicket": (EDIT, fixed("POST", "tickets", {"title": "Box", "price": 20})),
            "updateTicket": (EDIT, lambda: ("PUT", f"tickets/{owner.sell()}",
                                            {"title": "Box", "price": 5})),
            "withdrawTicket": (EDIT, lambda: ("DELETE", f"tickets/{owner.sell()}", None)),
            "capResale": (EDIT, lambda: ("PUT", f"tickets/{owner.sell()}/resale-cap",
                                         {"price": 5})),
            "createShow": (EDIT, fixed("POST", "shows", SHOW | {"categories": floor()})),
            "copyShow": (EDIT, fixed("POST", f"{show}/copy", {"startsAt": "2038-01-01T20:00"})),
            "listMyShows": (SEE, fixed("GET", "shows/mine")),
            "editShow": (EDIT, fixed("PUT", show, {"description": "New"})),
            "publishShow": (EDIT, fixed("POST", f"{show}/publish")),
            "stopShow": (EDIT, lambda: ("POST", f"shows/{owner.publish()}/stop", None)),
            "cancelShow": (MANAGE, lambda: ("POST", f"shows/{owner.publish()}/cancel", None)),
            "importSeats": (EDIT, fixed("PUT", f"{draft}/seats", SEATS)),
            "getShowSales": (SALES, fixed("GET", f"{show}/sales")),
            "exportShowSales": (SALES, fixed("GET", f"{show}/sales.csv")),
            "listHolds": (SALES, fixed("GET", f"{show}/holds")),
            "endHold": (SALES, lambda: ("DELETE", f"orders/{self.ben.hold(self.show)['id']}/hold",
                                        None)),
            "getSale": (SALES, fixed("GET", f"{order}/payment")),
            "syncSale": (SALES, fixed("POST", f"{order}/payment/sync")),
            "listRefunds": (SALES, fixed("GET", f"{order}/refunds")),
            "createRefund": (MANAGE, lambda: ("POST", f"orders/{self.sale()['orderId']}/refunds",
                                              None)),
            "voidTickets": (MANAGE, lambda: ("POST", f"orders/{self.sale()['orderId']}/void",
                                             {"reason": "Fraud"})),
            "relistTickets": (MANAGE, lambda: ("POST", f"orders/{self.voided()}/relist", None)),
            "listOrderMail":
                (SALES, lambda: ("GET", f"orders/{self.sale()['orderId']}/mail", None)),
            "resendTickets": (COUNTER, lambda: ("POST", f"orders/{self.sale()['orderId']}/mail",
                                                None)),
            "listSellerOrders": (SALES, fixed("GET", "seller/orders")),
            "getOrderPeople":
                (SALES, lambda: ("GET", f"orders/{self.sale()['orderId']}/people", None)),
            "listSellerDates": (SALES, fixed("GET", "seller/dates")),
            "listDailySales": (SALES, fixed("GET", "seller/daily-sales")),
            "listSales": (SALES, fixed("GET", "seller/sales")),
            "getSellerTotals": (MANAGE, fixed("GET", "seller/totals")),
            "getSellerBalance": (MANAGE, fixed("GET", "seller/balance")),
            "getSellerStatements": (MANAGE, fixed("GET", "seller/statements")),
            "getSellerAccount": (SEE, fixed("GET", "seller/account")),
            "startOnboarding": (OWN, fixed("POST", "seller/onboarding",
                                           {"returnUrl": self.origin})),
            "createDashboardLink": (OWN, fixed("POST", "seller/dashboard")),
            "checkIn": (ADMIT, lambda: ("POST", "check-ins",
                                        {"code": self.sale()["code"], "late": True})),
            "undoCheckIn": (ADMIT, fixed("DELETE", f"check-ins/{self.paid['id']}")),
            "listDoorTickets": (ADMIT, fixed("GET", f"door/lists/{self.show}")),
            "listDoorNames": (ADMIT, fixed("GET", f"door/lists/{self.show}/names")),
            "lookUpTickets": (ADMIT, fixed("POST", "door/look-up", {"email": self.ann.email})),
            "listStaffLinks": (MANAGE, fixed("GET", "staff-links")),
            "createStaffLink": (MANAGE, fixed("POST", "staff-links", {"showId": self.show})),
            "revokeStaffLink": (MANAGE, lambda: ("DELETE", f"staff-links/{owner.hire()[1]['id']}",
                                                 None)),
            "createProduction": (EDIT, fixed("POST", "productions", SEASON)),
            "listMyProductions": (SEE, fixed("GET", "productions/mine")),
            "editProduction": (EDIT, fixed("PUT", season, {"description": "New"})),
            "addDates": (EDIT, lambda: ("POST", f"{season}/dates",
                                        {"dates": [f"2038-01-{next(days):02}T20:00"]})),
            "publishProduction": (EDIT, fixed("POST", f"{season}/publish")),
            "stopProduction": (EDIT, fixed("POST", f"{season}/stop")),
            "cancelProduction": (MANAGE, lambda: ("POST", f"{new('productions', SEASON)}/cancel",
                                                  None)),
            "importProductionSeats": (EDIT, lambda: ("PUT", f"{new('productions', SEASON)}/seats",
                                                     SEATS)),
            "getProductionPlan": (SEE, fixed("GET", f"{season}/plan"))}
        for path, name in ((draft, ""), (season, "Production")):
            seat = self.seat_of(path)
            table |= {
                f"hold{name}Seats": (SALES, fixed("POST", f"{path}/holds", seat)),
                f"release{name}Seats": (SALES, fixed("POST", f"{path}/holds/release", seat)),
                f"set{name}SeatKind": (EDIT, fixed("POST", f"{path}/seat-kinds",
                                                   seat | {"kind": "wheelchair"})),
                f"get{name}SeatMarks": (SALES, fixed("GET", f"{path}/seat-marks"))}
        pictured = new("productions", SEASON) + "/picture"
        self.send(owner, ("PUT", pictured, png()))
        table["getProductionPicture"] = (SEE, fixed("GET", pictured))
        for path, name in ((draft, "Show"), (season, "Production")):
            table |= {f"set{name}Picture": (EDIT, fixed("PUT", f"{path}/picture", png())),
                      f"remove{name}Picture": (EDIT, fixed("DELETE", f"{path}/picture"))}
        return table | self.office_requests()

    def office_requests(self):
        owner, details = self.owner, {"name": "Theatre", "address": "Bonn", "timeZone": "UTC"}
        owner.does("PUT", "seller/invoice-details", **details)
        code = f"codes/{owner.does('POST', 'codes', percentOff=10)['id']}"
        taxed = {"payment": "cash"} | places(owner.publish(taxRate=7))
        cash = f"orders/{owner.does('POST', 'box-office/sales', **taxed)['orderId']}"
        reserved = owner.does("POST", "box-office/sales", **taxed | {"payment": "later"})
        later = f"orders/{reserved['orderId']}"
        eventually("the invoice", lambda: "invoices" in owner.does("GET", f"{cash}/payment"))
        show = self.seated("shows", SHOW | {"categories": SEATED})
        owner.does("POST", f"shows/{show}/publish")
        old, new = (seat["id"] for seat in owner.does("GET", f"shows/{show}/seats"))
        [seated] = self.ann.pay(self.ann.does("POST", "orders", ticketIds=[old]))
        messages, message = f"shows/{self.show}/messages", {"subject": "Hi", "text": "Hello"}
        drawing, kept, spare = hall(row("A", [1])), f"halls/{'1' * 24}", f"halls/{'2' * 24}"
        owner.does("PUT", f"{kept}?name=Kept", **drawing)

        def deletion():
            owner.does("PUT", f"{spare}?name=Spare", **drawing)
            return "DELETE", spare, None

        return {
            "listHalls": (EDIT, fixed("GET", "halls")),
            "getHall": (EDIT, fixed("GET", kept)),
            "saveHall": (EDIT, fixed("PUT", f"{kept}?name=Kept", drawing)),
            "deleteHall": (EDIT, deletion),
            "getSites": (EDIT, fixed("GET", "seller/sites")),
            "setSites": (EDIT, fixed("PUT", "seller/sites", {"origins": ["a.example"]})),
            "listCodes": (EDIT, fixed("GET", "codes")),
            "createCode": (EDIT, fixed("POST", "codes", {"percentOff": 10})),
            "getCode": (EDIT, fixed("GET", code)),
            "editCode": (EDIT, fixed("PUT", code, {"percentOff": 20})),
            "sellAtBoxOffice": (COUNTER, fixed("POST", "box-office/sales", taxed)),
            "printOrder": (COUNTER, fixed("GET", f"{cash}/tickets.pdf")),
            "getCashReport": (COUNTER, fixed("GET", f"box-office/report{PERIOD}")),
            "listOwedAtBoxOffice": (COUNTER, fixed("GET", "box-office/owed")),
            "listReservations": (COUNTER, fixed("GET", "box-office/reservations")),
            "recordReceipt": (COUNTER, fixed("POST", f"{later}/receipts",
                                             {"payment": "cash", "amount": 1})),
            "recordPayback": (COUNTER, fixed("POST", f"{later}/paybacks")),
            "moveDeadline": (COUNTER, fixed("PUT", f"{later}/pay-by", {"payBy": "2037-06-01"})),
            "setAnswers": (COUNTER, fixed("PUT", f"{later}/answers", {"answers": {}})),
            "getBankAccount": (SALES, fixed("GET", "seller/bank-account")),
            "setBankAccount": (OWN, fixed("PUT", "seller/bank-account",
                                          {"holder": "Theatre", "iban": "DE89370400440532013000"})),
            "removeBankAccount": (OWN, fixed("DELETE", "seller/bank-account")),
            "getBooks": (MANAGE, fixed("GET", "seller/books")),
            "exportShowExtras": (SALES, fixed("GET", f"shows/{self.show}/extras.csv")),
            "moveBuyer": (COUNTER, fixed("POST", f"orders/{seated['orderId']}/move",
                                         {"moves": [{"from": old, "to": new}]})),
            "setOrderContact": (COUNTER, fixed("PUT", f"{cash}/contact", {"name": "Kim"})),
            "correctAddress":
                (COUNTER, fixed("POST", f"{cash}/address", {"email": "k@example.com"})),
            "eraseOrderContact": (COUNTER, fixed("DELETE", f"{cash}/contact")),
            "getInvoiceDetails": (SALES, fixed("GET", "seller/invoice-details")),
            "setInvoiceDetails": (MANAGE, fixed("PUT", "seller/invoice-details", details)),
            "listInvoices": (MANAGE, fixed("GET", f"seller/invoices{PERIOD}")),
            "exportInvoices": (MANAGE, fixed("GET", f"seller/invoices.csv{PERIOD}")),
            "getTaxReport": (MANAGE, fixed("GET", f"seller/tax-report{PERIOD}")),
            "printInvoice": (SALES, fixed("GET", f"{cash}/invoices/1/pdf")),
            "searchOrders": (SALES, fixed("POST", "seller/orders/search", {"text": "Kim"})),
            "listMessages": (EDIT, fixed("GET", messages)),
            "previewMessage": (EDIT, fixed("POST", f"{messages}/preview", message)),
            "sendMessage": (EDIT, lambda: ("POST", f"shows/{owner.publish()}/messages", message))}

    def test_members_and_keys_can_do_what_their_role_allows_and_nobody_else_can(self):
        table = self.requests()
        self.assertEqual(set(table), operations_with("{apiKey: []}") - BASKET_OPERATIONS)
        self.check(table, self.insiders(), self.outsiders())

    def test_only_owners_manage_the_team_and_keys_never_do(self):
        path, team = self.team.path, self.team

        def made(kind, **body):
            return f"{path}/{kind}/{self.owner.does('POST', f'{path}/{kind}', **body)['id']}"

        invitation = {"email": "kim@example.com", "role": "door"}
        key = {"label": "A", "role": "door"}
        table = {
            "read": (MANAGE, lambda: ("GET", path, None)),
            "rename": (OWN, lambda: ("PUT", path, {"name": "Stage"})),
            "invite": (OWN, lambda: ("POST", f"{path}/invitations", invitation)),
            "withdraw": (OWN, lambda: ("DELETE", made("invitations", **invitation), None)),
            "set role": (OWN, lambda: ("PUT", f"{path}/members/{team.add('door').id}",
                                       {"role": "editor"})),
            "remove": (OWN, lambda: ("DELETE", f"{path}/members/{team.add('door').id}", None)),
            "add key": (OWN, lambda: ("POST", f"{path}/keys", key)),
            "revoke key": (OWN, lambda: ("DELETE", made("keys", **key), None))}
        self.check(table, [(role, team.add(role)) for role in ROLES],
                   self.outsiders() | {"its own key": team.key("owner")})

    def test_no_role_acts_as_the_buyer(self):
        for person in (self.owner, self.team.key("owner")):
            for path in (f"orders/{self.paid['orderId']}", f"tickets/{self.paid['id']}/code"):
                self.assertEqual(person.call("GET", path).status, 401)


class BasketRoles(TeamShop):
    def setUp(self):
        super().setUp()
        self.shows = [self.owner.publish(capacity=1000) for _ in range(2)]
        self.form = {"name": "Summer", "showIds": self.shows, "onSale": False,
                     "prices": [{"category": "Floor", "price": 30}]}
        self.old, self.new = self.saved("1"), self.saved("2")
        self.seller_path = f"sellers/{self.team.id}"
        self.owner.does("PUT", "seller/gift-cards", onSale=True)
        self.cash_card = {"amount": 25, "payment": "cash"}
        self.card = self.owner.does("POST", f"{self.seller_path}/gift-cards",
                                    **self.cash_card)["orderId"]

    def saved(self, digit):
        self.owner.does("PUT", f"seasons/{digit * 24}", **self.form)
        return f"seasons/{digit * 24}"

    def counter_sale(self, payment):
        return self.owner.does("POST", "box-office/sales", payment=payment,
                               **places(self.shows[0]))["orderId"]

    def counter_basket(self):
        return {"orders": [{"id": self.counter_sale("basket")}], "payment": "cash"}

    def online_basket(self):
        return self.ann.does("POST", "baskets", orders=[{"id": self.ann.hold(self.shows[0])["id"]}],
                             token="tok_visa")["orderId"]

    def test_members_and_keys_can_do_what_their_role_allows_and_nobody_else_can(self):
        seller = self.seller_path
        season_order = {"payment": "basket", "items": places(self.shows[0])["items"]}
        table = {
            "quoteBasket": (COUNTER, fixed("POST", "baskets/quotes", self.counter_basket())),
            "payBasket": (COUNTER, lambda: ("POST", "baskets", self.counter_basket())),
            "refundBasket": (MANAGE, lambda: ("POST", f"baskets/{self.online_basket()}/refunds",
                                              None)),
            "returnTickets": (COUNTER, lambda: (
                "POST", f"orders/{self.counter_sale('cash')}/returns", {"giftCard": True})),
            "quoteReturn": (COUNTER, fixed(
                "POST", f"orders/{self.counter_sale('cash')}/returns/quotes", {})),
            "listSeasons": (SALES, fixed("GET", "seasons")),
            "saveSeason": (EDIT, fixed("PUT", self.new, self.form)),
            "deleteSeason": (EDIT, lambda: ("DELETE", self.saved("3"), None)),
            "renewSeason": (EDIT, fixed("POST", f"{self.new}/renewals",
                                        {"from": "1" * 24, "payBy": "2037-06-01"})),
            "orderSeason": (COUNTER, fixed("POST", f"{seller}/{self.new}/orders", season_order)),
            "getGiftCardSettings": (COUNTER, fixed("GET", "seller/gift-cards")),
            "setGiftCardSettings": (MANAGE, fixed("PUT", "seller/gift-cards", {"onSale": True})),
            "listSoldGiftCards": (COUNTER, fixed("GET", "seller/gift-cards/sold")),
            "orderGiftCard": (COUNTER, fixed("POST", f"{seller}/gift-cards", self.cash_card)),
            "printGiftCard": (COUNTER, fixed("GET", f"orders/{self.card}/gift-card.pdf"))}
        self.assertEqual({*table, "getSeason", "getGiftCardBalance"}, BASKET_OPERATIONS)
        self.check(table, self.insiders(), self.outsiders())

    def test_a_season_that_is_not_on_sale_is_hidden_from_all_who_see_no_sales(self):
        for role, person in self.insiders() + list(self.outsiders().items()):
            answer = person.call("GET", f"{self.seller_path}/{self.new}")
            self.assertEqual(answer.status, 200 if role in SALES else 404, role)

    def test_a_balance_names_its_card_only_to_those_who_sell_at_the_counter(self):
        code = self.owner.does("GET", f"orders/{self.card}/payment")["giftCard"]["code"]
        for role, person in self.insiders() + [("buyer", self.ann)]:
            found = person.does("POST", "gift-cards/balances", code=code)
            self.assertEqual("orderId" in found, role in COUNTER, role)


if __name__ == "__main__":
    unittest.main()
