"""The table of orders, an order's number and people, and the names at the door."""
import datetime
import re
import unittest

from office_shop import TODAY, OfficeShop, picked
from program import eventually
from team import Team

DAY = datetime.timedelta(1)


class OrderTable(OfficeShop):
    sends_mail = True

    def rows_of(self, person, path):
        """Follows the Link headers."""
        rows = []
        while path:
            answer = person.call("GET", path)
            self.assertEqual(answer.status, 200, answer.text)
            rows += answer.json
            link = re.match(r"</api/(.*?)>", answer.headers.get("Link", ""))
            path = link and link[1]
        return rows

    def listed(self, query=""):
        """The seller's and the operator's table agree, at any page size."""
        tables = [[row["orderId"] for row in self.rows_of(person, f"{path}limit={limit}&{query}")]
                  for limit in (1, 200)
                  for person, path in ((self.seller, "seller/orders?"),
                                       (self.operator,
                                        f"admin/orders?organisationId={self.seller.id}&"))]
        self.assertEqual(tables, [tables[0]] * 4)
        return tables[0]

    def people_of(self, order, person=None):
        return (person or self.seller).does("GET", f"orders/{order}/people")

    def found(self, text, person=None):
        rows = (person or self.seller).does("POST", "seller/orders/search", text=text)
        return [row["orderId"] for row in rows]

    def test_it_lists_the_paid_orders_of_its_seller_newest_first(self):
        gala, play = self.seller.publish(), self.seller.publish()
        online = self.ann.book(gala)[0]["orderId"]
        cash = self.sell(play, name="Kim")["orderId"]
        single = self.ann.buy(self.seller.sell())["orderId"]
        self.ann.hold(gala)
        self.ann.book(self.ben.publish())
        self.assertEqual(self.listed(), [single, cash, online])
        self.assertEqual(self.listed(f"showId={gala}"), [online])
        self.assertEqual(self.listed("channel=box_office"), [cash])
        self.assertEqual(self.listed("channel=online"), [single, online])
        self.assertEqual(self.ben.tries("GET", f"seller/orders?showId={gala}"), "404 not_found")
        everybody = [row["orderId"] for row in self.rows_of(self.operator, "admin/orders?limit=2")]
        self.assertEqual((len(everybody), {single, cash, online} <= set(everybody)),
                         (len(set(everybody)), True))

    def test_the_standing_follows_refunds_voids_and_a_cancellation(self):
        show, cancelled = self.seller.publish(), self.seller.publish()
        paid, partly, refunded, void = (self.ann.book(show, 2) for _ in range(4))
        for ticket in [partly[0], *refunded]:
            self.seller.refund(ticket)
        self.seller.does("POST", f"orders/{void[0]['orderId']}/void", reason="Fraud")
        cash = self.sell(cancelled)
        self.seller.does("POST", f"shows/{cancelled}/cancel")
        wanted = {"paid": paid[0], "partly_refunded": partly[0], "refunded": refunded[0],
                  "no_tickets": void[0], "refund_due": cash}
        for standing, order in wanted.items():
            eventually(standing, lambda: self.listed(f"standing={standing}") == [order["orderId"]])
        self.assertEqual(self.listed("standing=disputed"), [])

    def test_days_are_those_of_the_given_zone(self):
        show = self.seller.publish()
        sale = self.sell(show)
        placed = datetime.datetime.fromisoformat(sale["createdAt"])
        for zone, hours in (("Pacific/Kiritimati", 14), ("Pacific/Pago_Pago", -11)):
            day = (placed + datetime.timedelta(hours=hours)).date()
            for scope in (f"timeZone={zone}", f"timeZone={zone}&showId={show}"):
                self.assertEqual(self.listed(f"{scope}&from={day}&to={day}"), [sale["orderId"]])
                self.assertEqual(self.listed(f"{scope}&from={day + DAY}"), [])
                self.assertEqual(self.listed(f"{scope}&to={day - DAY}"), [])

    def test_a_rare_order_is_found_behind_more_than_one_page_examines(self):
        show = self.seller.publish(capacity=1_100)
        online = self.ann.book(show)[0]["orderId"]
        for _ in range(1_010):
            self.sell(show)
        self.assertEqual(self.listed("channel=online"), [online])

    def test_a_bad_filter_is_refused_at_its_field(self):
        cases = {"showId=7": "showId", "standing=unpaid": "standing", "channel=cash": "channel",
                 "from=tomorrow": "from", "to=2027-02-30": "to", "timeZone=Mars": "timeZone",
                 f"from={TODAY}&to={TODAY - DAY}": "to"}
        for query, field in cases.items():
            self.assert_refused(self.seller.call("GET", f"seller/orders?{query}"),
                                "invalid_parameter", field)
        self.assert_refused(self.seller.call("GET", f"seller/orders?organisationId={self.ben.id}"),
                            "unknown_parameter", "organisationId")

    def test_a_cursor_holds_only_for_its_filters(self):
        show = self.seller.publish()
        self.sell(show), self.sell(show)
        link = self.seller.call("GET", "seller/orders?limit=1").headers["Link"]
        path = re.match(r"</api/(.*?)>", link)[1]
        self.assertEqual(self.seller.tries("GET", f"{path}&showId={show}"), "400 invalid_cursor")

    def test_the_number_is_in_the_mail_and_finds_the_order_but_opens_nothing(self):
        show = self.seller.publish()
        order = self.ann.hold(show)
        [ticket] = self.ann.pay(order)
        number = order["orderNumber"]
        self.assertIn(f"The order number is {number}.",
                      self.only_mail(self.ann, "Your ticket").text)
        for typed in (number, number.replace("-", ""), f"#{number}", " ".join(number),
                      number.replace("-", "\u2013")):
            self.assertEqual((self.found(typed), self.found(typed, self.ben)),
                             ([ticket["orderId"]], []), typed)
        self.assertEqual(self.ann.tries("GET", f"orders/{number}"), "404 not_found")
        self.assertEqual(self.seller.scan({"code": number}), "400 code_malformed")

    def test_a_standalone_sale_is_found_by_number_or_id_without_its_buyer(self):
        order = self.ann.buy(self.seller.sell())["orderId"]
        [row] = self.seller.does("GET", "seller/orders")
        for text in (row["orderNumber"], order):
            self.assertEqual(self.seller.does("POST", "seller/orders/search", text=text), [row])
            self.assertEqual(self.found(text, self.ben), [])
        self.assertEqual([row["buyer"], self.people_of(order)["order"]["buyer"]],
                         [{"id": "", "name": "", "email": ""}] * 2)

    def test_the_operator_sees_names_only_with_an_entry_in_the_audit_log(self):
        show = self.seller.publish()
        order = self.sell(show, name="Kim")["orderId"]
        [row] = self.operator.does("GET", f"admin/orders?showId={show}")
        self.assertEqual((row["buyer"]["name"], self.audit_of(order)), ("", []))
        self.assertEqual(self.people_of(order, self.operator)["order"]["buyer"]["name"], "Kim")
        self.assertEqual(self.audit_of(order), [("view_order", "")])

    def test_an_order_names_its_holders_until_their_tickets_leave_it(self):
        show = self.seller.publish()
        used, given, resold = self.ann.book(show, 3)
        order = used["orderId"]
        self.seller.scan(used)
        self.ann.transfer(given, self.ben)
        self.ann.resell(resold)
        resale = self.ben.buy(resold["id"])["orderId"]
        people = self.people_of(order)
        self.assertEqual(people["order"]["buyer"]["email"], self.ann.email)
        self.assertEqual([picked(each, "ticketId", "email") + ["admittedAt" in each]
                          for each in people["holders"]],
                         [[used["id"], None, True], [given["id"], self.ben.email, False]])
        self.assertEqual(self.people_of(resale)["order"]["buyer"]["email"], self.ben.email)
        self.assertEqual(self.listed(f"showId={show}"), [resale, order])
        for person in (self.ann, self.ben):
            self.assertEqual(person.tries("GET", f"orders/{order}/people"), "401 not_authorized")

    def test_members_and_keys_see_an_orders_people_too(self):
        team = Team(self, self.seller)
        [ticket] = self.ann.book(team.owner.publish())
        self.ann.transfer(ticket, self.ben)
        for staff in (team.owner, team.add("box_office"), team.key("manager")):
            people = self.people_of(ticket["orderId"], staff)
            self.assertEqual([people["order"]["buyer"]["email"], people["holders"][0]["email"]],
                             [self.ann.email, self.ben.email])

    def test_a_door_gets_the_names_of_its_own_show_until_they_are_erased(self):
        show, other = self.seller.publish(), self.seller.publish()
        sale = self.sell(show, name="Zoë Müller", email="zoe@example.com")
        self.sell(other, name="Kim")
        staff, _ = self.seller.hire(showId=show)
        names = f"door/lists/{show}/names"
        listed = {"orderId": sale["orderId"], "orderNumber": sale["orderNumber"]}
        self.assertEqual(staff.does("GET", names), [listed | {"name": "Zoë Müller"}])
        self.assertEqual(staff.tries("GET", f"door/lists/{other}/names"), "401 not_authorized")
        self.assertEqual(self.ben.tries("GET", names), "401 not_authorized")
        self.seller.does("DELETE", f"orders/{sale['orderId']}/contact")
        self.assertEqual(staff.does("GET", names), [listed | {"name": ""}])

    def test_the_door_knows_which_tickets_were_given_away(self):
        show = self.seller.publish()
        kept, given = self.ann.book(show, 2)
        self.ann.transfer(given, self.ben)
        rows = self.seller.does("GET", f"door/lists/{show}")
        self.assertEqual({row["id"]: row.get("transferred") for row in rows},
                         {kept["id"]: None, given["id"]: True})


if __name__ == "__main__":
    unittest.main()
