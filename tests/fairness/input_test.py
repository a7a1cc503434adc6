"""Input is stored or refused, and never dropped."""
import re
import sys
import unittest

from fair_shop import ROOT, SHOW, FairShop, outcome, places

sys.path[:0] = [str(ROOT / "tests/routes")]

from drawing import hall, row, stage  # noqa: E402
from operations import OPERATIONS  # noqa: E402
from person import floor  # noqa: E402
from shared_shop import SharedShop  # noqa: E402

QUESTIONS = [{"id": "meal", "text": "Meal"}, {"id": "seat", "text": "Needs", "perTicket": True}]


class Shop(FairShop):
    settings = FairShop.settings | {"rate.requests_per_second_per_client": "10000"}

    def setUp(self):
        super().setUp()
        self.show, self.buyer = self.seller.publish(questions=QUESTIONS), self.member()

    def assert_refused(self, answer, code, field, message=""):
        self.assertEqual(outcome(answer), f"400 {code}")
        self.assertEqual(answer.json["errors"][0]["field"], field)
        self.assertIn(message, answer.json["errors"][0]["message"])


class UnknownNames(Shop):
    def test_a_field_is_refused_with_the_nearest_name(self):
        order = places(self.show)
        for body, field, nearest in (
                (order | {"promoCode": "SPRING"}, "promoCode", "code"),
                (order | {"Answers": {}}, "Answers", "answers"),
                (order | {"items": [{"quantity": 1, "togehter": True}]}, "items[0].togehter",
                 "together"),
                (order | {"exchange": {"order": "x"}}, "exchange.order", "orderId")):
            self.assert_refused(self.buyer.call("POST", "orders", **body), "unknown_field", field,
                                f"Did you mean {nearest}?")
        self.assertEqual(self.available(self.show), 50)

    def test_a_parameter_is_refused_with_the_nearest_name(self):
        self.assert_refused(self.buyer.call("GET", "tickets?limt=1"), "unknown_parameter", "limt",
                            "Did you mean limit?")
        self.assertEqual(self.buyer.tries("GET", "tickets?_=1"), "200")

    def test_no_operation_succeeds_with_an_unknown_name(self):
        for operation in OPERATIONS:
            if not operation.path.startswith("/api/") or operation.id == "receiveStripeEvent":
                continue
            path = re.sub(r"{\w+}", self.show, operation.path.removeprefix("/api/"))
            caller = self.operator if path.startswith("admin/") else self.seller
            with self.subTest(operation.id):
                self.assertRegex(caller.tries(operation.method, f"{path}?zzz=1"), "^4")
                if operation.method != "GET":
                    self.assertRegex(caller.tries(operation.method, path, zzz=1), "^4")

    def test_the_session_is_checked_first(self):
        self.assertEqual(self.browser().tries("POST", "orders", zzz=1), "401 not_authorized")

    def test_a_resource_can_be_sent_back_as_it_was_read(self):
        production = self.seller.does(
            "POST", "productions", title="Hamlet", venue="Hall", timeZone="UTC",
            dates=["2037-06-14T19:30"], categories=[{"name": "Floor", "price": 20, "capacity": 5}])
        code = self.seller.does("POST", "codes", code="SPRING", percentOff=10)
        self.seller.does("PUT", "seller/invoice-details", name="Theatre", address="Bonn")
        self.seller.does("PUT", "seller/bank-account", holder="Theatre",
                         iban="DE89370400440532013000")
        for path in (f"shows/{self.show}", f"productions/{production['id']}", f"codes/{code['id']}",
                     f"tickets/{self.seller.sell()}", f"organisations/{self.seller.id}",
                     "seller/gift-cards", "seller/sites", "seller/invoice-details",
                     "seller/bank-account"):
            with self.subTest(path):
                self.node.call("PUT", f"/api/{path}", self.seller.does("GET", path),
                               self.seller.headers, 200)
        self.seller.does("POST", "shows", **self.seller.does("GET", f"shows/{self.show}"))
        self.assert_refused(self.seller.call("PUT", f"productions/{production['id']}",
                                             dates=["2037-06-15T19:30"]), "invalid_show", "dates")

    def test_so_can_what_was_stored(self):
        other = self.seller.publish(startsAt="2037-06-15T19:30")
        season = {"name": "Spring", "showIds": [self.show, other],
                  "prices": [{"category": "Floor", "price": 30}]}
        for caller, path, body in (
                (self.seller, f"seasons/{'5' * 24}", season),
                (self.operator, "admin/shop", {"name": "Town Tickets", "colour": "#0b5d52"}),
                (self.operator, "subscriptions/sales", {"subjects": ["order:*"]})):
            with self.subTest(path):
                stored = caller.does("PUT", path, **body)
                self.assertEqual(caller.tries("PUT", path, **stored), "200")

    def test_a_read_only_field_alone_is_refused(self):
        self.assert_refused(self.seller.call("PUT", f"shows/{self.show}", capacity=9),
                            "unknown_field", "capacity", "read-only")
        alone = self.seller.call("PUT", "seller/invoice-details", effectiveTimeZone="UTC")
        self.assert_refused(alone, "unknown_field", "effectiveTimeZone", "read-only")

    def test_a_name_that_appears_twice_is_an_error_at_its_field(self):
        floor, box = ({"name": name, "price": 20, "capacity": 5} for name in ("Floor", "Box"))
        show = self.seller.publish(categories=[floor, box], extras=[box | {"name": "Wine"}])
        for edit, field in (
                ({"categories": [floor, box | {"name": "FLOOR", "formerName": "Box"}]},
                 "categories[1].name"),
                ({"categories": [floor, box, box | {"name": "Wine"}]}, "categories[2].name"),
                ({"extras": [box | {"name": "Wine"}] * 2}, "extras[1].name"),
                ({"extras": [box]}, "extras[0].name"),
                ({"extras": [floor], "categories": [floor, box]}, "categories[0].name")):
            with self.subTest(field):
                self.assert_refused(self.seller.call("PUT", f"shows/{show}", **edit),
                                    "invalid_show", field, "appears twice")
        production = {"title": "Hamlet", "venue": "Hall", "timeZone": "UTC"}
        made = self.seller.does("POST", "productions", dates=[SHOW["startsAt"]], **production)
        for method, path, body in (
                ("POST", "shows", SHOW),
                ("POST", f"shows/{show}/copy", {"startsAt": "2037-07-14T19:30"}),
                ("POST", "productions", production | {"dates": [SHOW["startsAt"]]}),
                ("PUT", f"productions/{made['id']}", {})):
            with self.subTest(path):
                self.assert_refused(self.seller.call(method, path, categories=[box, box], **body),
                                    "invalid_show", "categories[1].name", '"Box" appears twice')


class CourseProfile(SharedShop):
    settings = {"server.profile": "course"}

    def test_a_mistyped_field_never_widens_a_request(self):
        [ticket] = self.ann.book(self.seller.publish())
        order, one = f"orders/{ticket['orderId']}", {"ticketId": ticket["id"]}
        self.operator.does("PUT", "subscriptions/sales", subjects=["*"])
        for caller, method, path, body in (
                (self.seller, "POST", f"{order}/refunds", one),
                (self.seller, "POST", f"{order}/void", one | {"reason": "Lost"}),
                (self.seller, "POST", f"{order}/relist", one),
                (self.operator, "POST", "admin/tokens", {"service": "crm", "subject": ["a:*"]}),
                (self.operator, "PUT", "subscriptions/new", {"subjects": ["*"], "form": "now"}),
                (self.operator, "POST", "subscriptions/sales/replay", {"form": "now"})):
            with self.subTest(path):
                [error] = caller.call(method, path, **body).json["errors"]
                self.assertRegex(error["message"], "^There is no field .* Did you mean")
        self.assertEqual(self.ann.tries("POST", "tickets", title="A", price=5, zzz=1), "201")


class FieldsThatDoNotApply(Shop):
    def test_they_are_refused(self):
        ticket, order = self.seller.sell(), places(self.show)
        sale = order | {"payment": "cash"}
        for caller, path, body, field, value in (
                (self.buyer, "orders", {"ticketId": ticket}, "code", "SPRING"),
                (self.buyer, "orders", {"ticketId": ticket}, "answers", {"meal": "Fish"}),
                (self.buyer, "orders", order, "address", "1 High Street"),
                (self.buyer, "orders", order, "invoice", True),
                (self.seller, "box-office/sales", sale, "payBy", "2037-01-01"),
                (self.seller, "box-office/sales", sale, "invoice", True)):
            with self.subTest(path=path, field=field):
                self.assert_refused(caller.call("POST", path, **body | {field: value}),
                                    "invalid_order", field)
        self.assert_refused(self.buyer.call("POST", f"sellers/{self.seller.id}/gift-cards",
                                            amount=20, email="friend@example.com"),
                            "invalid_contact", "email")

    def test_a_counter_sale_keeps_its_answers_with_or_without_a_name(self):
        for payment in ("cash", "terminal", "complimentary", "later"):
            for contact in ({}, {"name": "Kim Lee"}):
                sale = self.seller.does("POST", "box-office/sales", payment=payment, **contact,
                                        answers={"meal": "Fish"}, ticketAnswers=[{"seat": "Aisle"}],
                                        **places(self.show))
                stored = self.seller.call("GET", f"orders/{sale['orderId']}/payment").text
                self.assertTrue("Fish" in stored and "Aisle" in stored, (payment, contact))


class Causes(Shop):
    def test_a_day_that_the_calendar_lacks_is_no_wrong_format(self):
        for path, name in (("seller/tax-report?to=2027-03-01&", "from"),
                           ("seller/tax-report?from=2027-01-01&", "to"),
                           ("seller/orders?", "from"), ("seller/orders?", "to"),
                           ("shows?", "from"), ("shows?", "to"), ("seller/dates?", "from")):
            for day, message in (("2027-02-29", "The day 2027-02-29 does not exist"),
                                 ("2027-13-01", "The day 2027-13-01 does not exist"),
                                 ("1.2.2027", "must be a date such as")):
                with self.subTest(path=path, name=name, day=day):
                    self.assert_refused(self.seller.call("GET", f"{path}{name}={day}"),
                                        "invalid_parameter", name, message)
        for field in "startsAt", "endsAt", "doorsAt", "saleOpensAt", "saleClosesAt":
            body = SHOW | {"categories": floor(), field: "2037-04-31T19:30"}
            self.assert_refused(self.seller.call("POST", "shows", **body), "invalid_show", field,
                                "a day that does not exist")

    def test_a_period_that_ends_before_it_begins(self):
        for path in "seller/tax-report", "seller/orders":
            self.assert_refused(self.seller.call("GET", f"{path}?from=2027-03-02&to=2027-03-01"),
                                "invalid_parameter", "to", "must not be before the first")

    def test_a_sale_that_is_over_is_not_published(self):
        for field in "startsAt", "saleClosesAt":
            body = SHOW | {"categories": floor(), field: "2020-01-01T10:00"}
            draft = self.seller.does("POST", "shows", **body)
            self.assert_refused(self.seller.call("POST", f"shows/{draft['id']}/publish"),
                                "invalid_show", field, "is in the past")

    def test_what_the_show_does_not_sell(self):
        unknown = {"showId": self.show, "items": [{"category": "Box", "quantity": 1}]}
        extra = places(self.show) | {"extras": [{"name": "Box", "quantity": 1}]}
        for body, field in (unknown, "items"), (extra, "extras"):
            self.assert_refused(self.buyer.call("POST", "orders", **body), "invalid_order", field,
                                '"Box"')
            sale = self.seller.call("POST", "box-office/sales", payment="cash", **body)
            self.assert_refused(sale, "invalid_order", field, '"Box"')
        joining = self.buyer.call("POST", f"shows/{self.show}/waiting-list", category="Box",
                                  quantity=1)
        self.assert_refused(joining, "invalid_order", "category", '"Box"')

    def test_a_refund_of_more_than_is_left(self):
        refunds = f"orders/{self.buyer.book(self.show)[0]['orderId']}/refunds"
        self.seller.does("POST", refunds, amount=5)
        self.assert_refused(self.seller.call("POST", refunds, amount=16), "refund_too_large",
                            "amount", "Only 15")

    def test_an_unknown_subject(self):
        message = 'There is no subject "order:paid"'
        self.assert_refused(self.seller.call("GET", "events?after=0&subject=order:paid"),
                            "invalid_parameter", "subject", message)
        subjects = {"subjects": ["order:created", "order:paid"]}
        self.assert_refused(self.operator.call("PUT", "subscriptions/paid", **subjects),
                            "invalid_subscription", "subjects", message)
        self.assert_refused(self.operator.call("POST", "admin/tokens", service="a", **subjects),
                            "invalid_grant", "subjects", message)


class Bounds(Shop):
    def test_a_plan_is_kept_whole_or_refused(self):
        draft = self.seller.does("POST", "shows", **SHOW,
                                 categories=[{"name": "Floor", "price": 5}])
        path = f"shows/{draft['id']}"

        def polygon(corners):
            points = [{"x": n, "y": n * n % 97} for n in range(corners)]
            return {"shape": "polygon", "polygon": {"points": points}}

        for query in ("", "?drawn=true"):
            def upload(*areas, query=query):
                return self.seller.call("PUT", f"{path}/seats{query}",
                                        **hall(row("A", [1, 2]), areas=areas))

            self.assertEqual(outcome(upload(polygon(200))), "200")
            area = self.seller.does("GET", f"{path}/plan")["areas"][0]
            self.assertEqual(len(area["corners"]), 200)
            for areas, message in (([polygon(201)], "at most 200 corners"),
                                   ([stage(0)] * 1001, "areas"),
                                   ([stage(0) | {"capacity": 10**6}], "capacity"),
                                   ([stage(0) | {"text": {"text": "x" * 500}}], "text of a shape")):
                answer = upload(*areas)
                self.assertEqual(answer.status, 400, message)
                self.assertIn(message, answer.text)

    def test_a_search_says_when_more_orders_match(self):
        show = self.seller.publish(capacity=100)
        for sales, truncated in (50, None), (1, "true"):
            for _ in range(sales):
                self.seller.does("POST", "box-office/sales", payment="cash", name="Kim Lee",
                                 **places(show))
            found = self.seller.call("POST", "seller/orders/search", text="lee")
            self.assertEqual((len(found.json), found.headers.get("Usher-Truncated")),
                             (50, truncated))


if __name__ == "__main__":
    unittest.main()
