"""Halls are drawn, saved for later, and changed during the sale."""
import unittest

from drawing import hall, row, stage
from person import SHOW, floor, outcome
from program import eventually
from shared_shop import SharedShop, together

INWARD = [1, 3, 5, 6, 4, 2]
SEATED = [{"name": "Floor", "price": 20}, {"name": "Box", "price": 40}]


class Drawn(SharedShop):
    def draw(self, drawing, query="", path=None):
        return self.seller.call("PUT", f"{path or self.path}/seats?drawn=true{query}", **drawing)

    def on_sale(self, *rows, areas=(), categories=SEATED):
        self.show = self.seller.does("POST", "shows", **SHOW, categories=categories)["id"]
        self.path = f"shows/{self.show}"
        self.assertEqual(outcome(self.draw(hall(*rows, areas=areas))), "200")
        self.seller.does("POST", f"{self.path}/publish")

    def seats(self, path=None):
        return {seat["row"] + seat["seat"]: seat
                for seat in self.visitor.does("GET", f"{path or self.path}/seats")}

    def ids(self):
        return {name: seat["id"] for name, seat in self.seats().items()}

    def choose(self, buyer, ticket, show=None):
        return buyer.call("POST", "orders", showId=show or self.show,
                          items=[{"category": "Floor", "ticketIds": [ticket]}])

    def best(self, quantity):
        order = self.ann.hold(self.show, quantity)
        return [ticket["row"] + ticket["seat"] for ticket in order["tickets"]]


class ChangedPlans(Drawn):
    def test_a_sold_seat_keeps_its_ticket_when_a_seat_is_added_before_it(self):
        second = row("B", INWARD, 12)
        self.on_sale(row("A", INWARD), second)
        before = self.ids()
        [ticket] = self.ann.pay(self.choose(self.ann, before["A5"]).json)
        self.assertEqual(outcome(self.draw(hall(row("A", [0, *INWARD]), second))), "200")
        self.restart()
        self.assertEqual(self.ids(), before | {"A0": self.ids()["A0"]})
        self.assertEqual([name for name, seat in self.seats().items() if not seat["available"]],
                         ["A5"])
        self.assertEqual(self.ann.pass_of(ticket)["seat"], "5")
        self.assertEqual(self.seller.scan(ticket), "201")
        [added] = self.ben.pay(self.choose(self.ben, self.ids()["A0"]).json)
        self.assertEqual([added["row"], added["seat"]], ["A", "0"])

    def test_a_taken_seat_is_neither_removed_nor_renamed_nor_repriced(self):
        self.on_sale(row("A", [1, 2]))
        order = self.choose(self.ann, self.ids()["A2"]).json
        renamed = row("A", [1, 9])
        renamed["seats"][1]["place"] = 1
        changes = [hall(row("A", [1])), hall(renamed), hall(row("A", [1, 2], category="Box"))]
        for drawing in changes:
            answer = self.draw(drawing)
            self.assertEqual(outcome(answer), "400 ticket_reserved")
            self.assertRegex(answer.json["errors"][0]["message"], r"A\b.*\b2\b")
        self.ann.cancel(order)
        kept = self.ids()["A2"]
        self.assertEqual(outcome(self.draw(hall(renamed))), "200")
        self.assertEqual(self.ids()["A9"], kept)

    def test_a_removed_seat_cannot_be_ordered_and_its_id_is_not_used_again(self):
        self.on_sale(row("A", [1, 2, 3]))
        removed = self.ids()["A3"]
        self.draw(hall(row("A", [1, 2])))
        self.assertEqual(self.available(self.show), 2)
        self.assertGreaterEqual(self.choose(self.ann, removed).status, 400)
        self.draw(hall(row("A", [1, 2, 3])))
        self.assertNotIn(removed, self.ids().values())
        self.assertEqual(self.available(self.show), 3)

    def test_new_seats_take_no_ids_of_standing_places(self):
        self.on_sale(row("A", [1], category="Box"), categories=[*floor(3), SEATED[1]])
        standing = self.ann.book(self.show, 2)
        self.draw(hall(row("A", [1, 2, 3], category="Box")))
        standing += self.ben.book(self.show)
        self.assertEqual(len({*self.ids().values(), *(each["id"] for each in standing)}), 6)
        self.assertEqual([self.seller.scan(each) for each in standing], ["201"] * 3)
        self.assertEqual(self.available(self.show), 3)

    def test_a_standing_area_follows_the_name_of_its_category(self):
        area = stage(50) | {"kind": "standing", "text": {"text": "Floor"}}
        self.on_sale(row("A", [1], category="Box"), areas=[area], categories=[*floor(), SEATED[1]])
        before = self.seller.does("GET", self.path)
        self.seller.does("GET", f"{self.path}/plan")
        after = self.seller.does("PUT", self.path, categories=[
            floor()[0] | {"name": "Pit", "formerName": "Floor"}, SEATED[1]])
        self.assertNotEqual(after["planTag"], before["planTag"])
        self.assertEqual(self.seller.does("GET", f"{self.path}/plan")["areas"][0]["text"], "Pit")

    def test_a_new_row_goes_to_the_waiting_list_and_the_front_is_sold_first(self):
        back = row("B", [1, 2], 12)
        self.on_sale(back, areas=[stage(-50)])
        self.draw(hall(back, row("A", [1, 2]), areas=[stage(-50)]))
        self.assertEqual([self.best(2), self.best(2)], [["A1", "A2"], ["B1", "B2"]])
        self.ben.wait_for(self.show)
        self.draw(hall(back, row("A", [1, 2]), row("C", [1], 24)))
        eventually("an offer", lambda: self.ben.place_on_list(self.show)["status"] == "offered")

    def test_house_seats_stay_and_a_refunded_seat_can_go(self):
        self.on_sale(row("A", [1, 2, 3]))
        self.seller.does("POST", f"{self.path}/holds", ticketIds=[self.ids()["A1"]])
        [ticket] = self.ann.pay(self.choose(self.ann, self.ids()["A3"]).json)
        self.seller.refund(ticket)
        eventually("the seat to be free", lambda: self.available(self.show) == 2)
        self.assertEqual(outcome(self.draw(hall(row("A", [0, 1, 2])))), "200")
        self.assertEqual(self.seller.does("GET", f"{self.path}/seat-marks")["held"],
                         [self.ids()["A1"]])
        order = self.ann.does("GET", f"orders/{ticket['orderId']}")
        self.assertEqual(order["tickets"][0]["seat"], "3")

    def test_a_cancellation_returns_the_fee_that_was_kept_for_a_seat_that_is_gone(self):
        self.on_sale(row("A", [1, 2]))
        [ticket] = self.ann.pay(self.choose(self.ann, self.ids()["A2"]).json)
        self.seller.does("POST", f"orders/{ticket['orderId']}/refunds", ticketIds=[ticket["id"]],
                         amount=18)
        eventually("the seat to go", lambda: self.draw(hall(row("A", [1]))).status == 200)
        self.seller.does("POST", f"{self.path}/cancel")
        eventually("the fee", lambda: self.ann.refunded(ticket) == 20)

    def test_a_refunded_seat_is_sold_again_under_its_new_name(self):
        self.on_sale(row("A", [1]))
        self.seller.refund(self.ann.book(self.show)[0])
        renamed = row("Z", [9])
        renamed["seats"][0]["place"] = 0
        eventually("the new name", lambda: self.draw(hall(renamed)).status == 200)
        [ticket] = self.ben.book(self.show)
        self.assertEqual([ticket["row"], ticket["seat"]], ["Z", "9"])
        self.assertNotIn("A", self.ben.does("GET", f"tickets/{ticket['id']}")["title"])

    def test_a_seat_is_either_sold_or_removed(self):
        for _ in range(8):
            self.on_sale(row("A", [1, 2]))
            seat = self.ids()["A2"]
            order, change = together(lambda: self.choose(self.ann, seat),
                                     lambda: self.draw(hall(row("A", [1]))))
            self.assertEqual([order.status == 201, "A2" in self.ids()], [change.status != 200] * 2)
            if order.status == 201:
                self.ann.cancel(order.json)

    def test_a_drawing_of_an_older_plan_is_refused(self):
        self.on_sale(row("A", [1]))
        query = "&replaces=" + self.seller.does("GET", self.path)["planTag"]
        self.assertEqual([outcome(self.draw(hall(row("A", seats)), query))
                          for seats in ([1, 2], [1, 3])], ["200", "412 stale_version"])

    def test_a_production_changes_all_dates_or_names_the_seat_that_stops_it(self):
        production = self.seller.does(
            "POST", "productions", title="Hamlet", venue="Hall", timeZone="UTC", categories=SEATED,
            dates=["2037-10-20T19:30", "2037-10-21T19:30"])
        self.path = f"productions/{production['id']}"
        dates = [f"shows/{date['id']}" for date in production["dates"]]
        self.draw(hall(row("A", [1, 2])))
        self.seller.does("POST", f"{self.path}/publish")
        self.choose(self.ann, self.seats(dates[1])["A2"]["id"], production["dates"][1]["id"])
        self.assertEqual(outcome(self.draw(hall(row("A", [1])))), "400 ticket_reserved")
        self.assertEqual(outcome(self.draw(hall(row("A", [1, 2]), row("B", [1], 12)))), "200")
        eventually("both dates", lambda: [len(self.seats(date)) for date in dates] == [3, 3])
        self.assertEqual([self.seats(date)["A2"]["available"] for date in dates], [True, False])

    def test_an_imported_plan_keeps_its_areas(self):
        self.path = f"shows/{self.seller.does('POST', 'shows', **SHOW, categories=SEATED)['id']}"
        box = {"shape": "rectangle", "rectangle": {"width": 40, "height": 20},
               "position": {"x": -10, "y": -40}, "text": {"text": "STAGE"}}
        self.seller.does("PUT", f"{self.path}/seats", **hall(row("A", [1, 2, 3]), areas=[box]))
        self.assertEqual(self.seller.does("GET", f"{self.path}/plan")["areas"], [
            {"kind": "stage", "text": "STAGE", "x": 10, "y": -30, "width": 40, "height": 20,
             "rotation": 0, "round": False}])


class SavedHalls(Drawn):
    def save(self, drawing, number=1, query="name=Hall", seller=None):
        return (seller or self.seller).call("PUT", f"halls/{number:024x}?{query}", **drawing)

    def test_a_hall_opens_as_it_was_saved_and_only_for_its_seller(self):
        drawing = hall(row("A", INWARD), areas=[stage(-50)])
        drawing["zones"][0]["rows"][0]["seats"][0]["kind"] = "wheelchair"
        saved = self.save(drawing).json
        self.restart()
        self.assertEqual(self.seller.does("GET", f"halls/{saved['id']}"), saved)
        self.assertEqual(saved["plan"]["rows"][0]["lines"][0]["seats"], list(map(str, INWARD)))
        self.assertEqual([saved["seatKinds"], saved["plan"]["areas"][0]["kind"]],
                         [[{"first": 0, "count": 1, "kind": "wheelchair"}], "stage"])
        self.assertEqual(self.ann.tries("GET", f"halls/{saved['id']}"), "404 not_found")
        self.seller.does("DELETE", f"halls/{saved['id']}")
        self.assertEqual(self.seller.does("GET", "halls"), [])

    def test_two_editors_do_not_overwrite_each_other(self):
        query = "name=Hall&replaces=" + self.save(hall(row("A", [1]))).json["tag"]
        self.assertEqual([outcome(self.save(hall(row("A", seats)), query=query))
                          for seats in ([1, 2], [1, 3])], ["200", "412 stale_version"])

    def test_a_seller_has_at_most_100_halls(self):
        statuses = [self.save(hall(row("A", [1])), number, f"name={number}").status
                    for number in range(1, 102)]
        self.assertEqual(statuses, [200] * 100 + [400])

    def test_a_hall_needs_a_name_and_distinct_seats(self):
        self.assertEqual([outcome(self.save(hall(row("A", [1])), query="name=%20")),
                          outcome(self.save(hall(row("A", [1, 1]))))],
                         ["400 invalid_parameter", "400 invalid_seats"])


if __name__ == "__main__":
    unittest.main()
