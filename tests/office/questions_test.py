"""A show asks for names and answers, which reach the door and the export."""
import unittest
from datetime import UTC, datetime, timedelta

from mail_server import text_in
from office_shop import OfficeShop, picked
from person import SHOW, places
from program import eventually

QUESTIONS = [{"id": "name", "kind": "name", "text": "Name", "required": True},
             {"id": "meal", "kind": "choice", "text": "Meal", "perTicket": True,
              "options": ["Fish", "Vegan"]},
             {"id": "note", "text": "Anything else?"},
             {"id": "news", "kind": "consent", "text": "Send me news"}]
ANSWERS = {"answers": {"note": "=1+1", "news": True},
           "ticketAnswers": [{"name": "Zoë Müller", "meal": "Vegan"}, {"name": "Kim Lee"}]}


class Questions(OfficeShop):
    sends_mail = True
    settings = OfficeShop.settings | {"orders.answers_kept": "1h"}

    def setUp(self):
        super().setUp()
        self.show = self.seller.publish(questions=QUESTIONS)

    def book(self):
        return self.ann.pay(self.ann.does("POST", "orders", **places(self.show, 2), **ANSWERS))

    def answers(self, ticket):
        return [each["answer"] for each in self.sale(ticket["orderId"]).get("answers", [])]

    def exported(self):
        return [picked(row, "Name", "Meal", "Anything else?", "Send me news")
                for row in self.rows(f"shows/{self.show}/sales.csv")]

    def scanned(self, ticket):
        return self.seller.does("POST", "check-ins", code=ticket["code"], late=True, details=True)

    def test_answers_reach_the_ticket_the_door_and_the_export(self):
        ticket, _ = self.book()
        self.assertIn("Zoë Müller", text_in(self.pdf(f"/api/tickets/{ticket['id']}/ticket.pdf",
                                                     self.ann)))
        door = self.scanned(ticket)
        self.assertEqual([door["name"], sorted(each["answer"] for each in door["answers"])],
                         ["Zoë Müller", ["=1+1", "Vegan", "Zoë Müller"]])
        self.assertEqual(self.exported(), [["Zoë Müller", "Vegan", "'=1+1", "yes"],
                                           ["Kim Lee", "", "'=1+1", "yes"]])

    def test_answers_outlast_a_changed_question_and_follow_a_moved_seat(self):
        meal = QUESTIONS[1] | {"required": True}
        aid = {"id": "aid", "kind": "yes_no", "text": "Aid", "perTicket": True, "required": True}
        show, seats = self.seated_show(questions=[meal, aid])
        order = self.ann.does("POST", "orders", ticketIds=seats[1::-1], ticketAnswers=[
            {"meal": "Vegan", "aid": True}, {"meal": "Fish", "aid": False}])
        self.ann.pay(order)
        self.seller.does("PUT", f"shows/{show}",
                         questions=[meal | {"text": "Dish", "options": ["Vegan"]}, aid])
        self.seller.does("POST", f"orders/{order['id']}/move",
                         moves=[{"from": seats[0], "to": seats[3]}])
        self.assertCountEqual(
            [picked(row, "seat", "Dish", "Aid") for row in self.rows(f"shows/{show}/sales.csv")],
            [["4", "Fish", "no"], ["2", "Vegan", "yes"]])
        self.operator.does("DELETE", f"orders/{order['id']}/contact", reason="request")
        self.assertNotIn("answers", self.sale(order["id"]))

    def test_a_bad_answer_is_refused_at_its_field_and_holds_no_place(self):
        kim = {"name": "Kim"}
        for field, body in {
                "ticketAnswers[0].name": {},
                "ticketAnswers[0].meal": {"ticketAnswers": [kim | {"meal": "Beef"}]},
                "ticketAnswers[1].name": {"ticketAnswers": [kim, kim]},
                "answers.news": {"ticketAnswers": [kim], "answers": {"news": "maybe"}},
                "answers.note": {"ticketAnswers": [kim], "answers": {"note": "x" * 201}},
                "answers.age": {"ticketAnswers": [kim], "answers": {"age": "7"}},
                "answers": {"answers": ["yes"]}}.items():
            self.assert_refused(self.ann.call("POST", "orders", **places(self.show), **body),
                                "invalid_answer", field)
        self.assertEqual(self.available(self.show), 50)

    def test_the_limits_of_questions_and_answers(self):
        many = [{"id": f"q{number}", "text": f"Q{number}", "perTicket": True}
                for number in range(11)]
        for field, questions in {
                "questions": many, "questions[1].text": [many[0], many[0]],
                "questions[0].required": [QUESTIONS[3] | {"required": True}],
                "questions[0].options": [QUESTIONS[1] | {"options": list("abcdefghijklmnopqrstu")}],
        }.items():
            self.assert_refused(self.seller.call("POST", "shows", **SHOW, questions=questions),
                                "invalid_show", field)
        show = self.seller.publish(questions=many[:10])
        full = {each["id"]: "x" * 200 for each in many[:10]}
        for tickets, outcome in (17, "400 invalid_answer"), (16, "201"):
            self.assertEqual(self.ann.tries("POST", "orders", **places(show, tickets),
                                            ticketAnswers=[full] * tickets), outcome)

    def test_the_box_office_may_answer_later_and_a_stranger_may_not(self):
        sale = self.sell(self.show)
        path, body = f"orders/{sale['orderId']}/answers", {"ticketAnswers": [{"name": "Kim"}]}
        self.assertEqual(self.ben.call("PUT", path, **body).status, 401)
        self.seller.does("PUT", path, **body)
        self.assertEqual(self.answers(sale), ["Kim"])

    def test_a_buyer_corrects_answers_until_the_show_begins(self):
        ticket, _ = self.book()
        path, body = f"orders/{ticket['orderId']}/answers", {"ticketAnswers": [{"name": "A"}] * 2}
        self.ann.does("PUT", path, **body)
        self.assertEqual(self.answers(ticket), ["A", "A"])
        self.move_show(timedelta(minutes=-5))
        self.assertGreaterEqual(self.ann.call("PUT", path, **ANSWERS).status, 400)

    def test_a_name_does_not_follow_the_ticket_to_another_holder(self):
        given, resold = self.book()
        self.assertNotIn("name", self.scanned(self.ann.transfer(given, self.ben)))
        self.ann.resell(resold)
        self.assertFalse(self.scanned(self.ben.buy(resold["id"])).get("name"))
        self.assertEqual({row[0] for row in self.exported()}, {""})

    def test_answers_are_erased_with_the_buyer(self):
        ticket, other = self.book()
        for each in ticket, other:
            self.ann.transfer(each, self.ben)
        self.assertEqual(self.answers(ticket), ["yes"])  # the consent
        self.ann.close_account()
        eventually("the erasure", lambda: self.answers(ticket) == [])

    def move_show(self, by):
        start = (datetime.now(UTC) + by).strftime("%Y-%m-%dT%H:%M")
        self.seller.does("PUT", f"shows/{self.show}", timeZone="UTC", startsAt=start)

    def test_answers_are_erased_after_the_shops_period_and_the_contact_stays(self):
        sale = self.sell(self.show, name="Zoë", ticketAnswers=[{"name": "Kim"}])
        self.move_show(timedelta(hours=-5))
        eventually("the erasure", lambda: self.answers(sale) == [])
        self.assertEqual(self.sale(sale["orderId"])["contact"]["name"], "Zoë")


if __name__ == "__main__":
    unittest.main()
