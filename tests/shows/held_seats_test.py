"""Held seats, seats that are never sold, and wheelchair and companion places."""
import json
import unittest
from concurrent.futures import ThreadPoolExecutor

from person import SHOW
from program import eventually
from shared_shop import SharedShop

ROW = b"row,seat,category\n" + b"".join(b"A,%d,Floor\n" % seat for seat in range(1, 5))


class HeldSeats(SharedShop):
    def draft(self, file=ROW, query="", kind="text/csv"):
        self.show = self.seller.does("POST", "shows", **SHOW,
                                     categories=[{"name": "Floor", "price": 20}])["id"]
        self.path = f"shows/{self.show}"
        answer = self.node.call("PUT", f"/api/{self.path}/seats{query}", file,
                                self.seller.headers | {"Content-Type": kind})
        self.seats = [seat["id"] for seat in self.seller.does("GET", f"{self.path}/seats")]
        return answer

    def publish(self):
        self.seller.does("POST", f"{self.path}/publish")

    def mark(self, route, *places, **more):
        return self.seller.does("POST", f"{self.path}/{route}",
                                ticketIds=[self.seats[place] for place in places], **more)

    def free(self):
        return [seat["available"] for seat in self.seller.does("GET", f"{self.path}/seats")]

    def kinds(self):
        return [seat.get("kind") for seat in self.seller.does("GET", f"{self.path}/seats")]

    def tries_to_choose(self, person, place):
        return person.tries("POST", "orders", showId=self.show, ticketIds=[self.seats[place]])

    def test_a_seat_that_is_held_in_the_draft_is_never_on_sale_until_it_is_released(self):
        self.draft()
        self.assertEqual(self.mark("holds", 1, 2)["held"], self.seats[1:3])
        self.assertEqual(self.free(), [True, False, False, True])
        self.publish()
        self.restart()
        self.assertEqual((self.free(), self.available(self.show)), ([True, False, False, True], 2))
        self.assertEqual([self.tries_to_choose(self.ann, 1), self.ann.tries_to_hold(self.show, 3)],
                         ["400 ticket_reserved", "400 sold_out"])
        self.assertNotIn("held", self.visitor.call("GET", self.path).text)
        self.mark("holds/release", 1, 2)
        self.assertEqual(self.ann.tries_to_hold(self.show, 4), "201")

    def test_released_seats_go_to_the_waiting_list_first(self):
        self.draft()
        self.mark("holds", 0, 1, 2, 3)
        self.publish()
        self.ann.wait_for(self.show)
        self.mark("holds/release", 2)
        self.assertEqual(self.tries_to_choose(self.ben, 2), "400 ticket_reserved")
        self.assertEqual(self.ann.place_on_list(self.show)["status"], "offered")

    def test_a_taken_seat_cannot_be_held_and_nothing_changes(self):
        self.draft()
        self.publish()
        self.tries_to_choose(self.ann, 1)
        answer = self.seller.call("POST", f"{self.path}/holds", ticketIds=self.seats[:2])
        self.assertEqual((answer.status, answer.json["errors"][0]["field"]), (400, "ticketIds[1]"))
        self.assertEqual(self.free(), [True, False, True, True])

    def test_of_a_hold_and_an_order_the_seller_always_learns_who_has_the_seat(self):
        self.draft(b"row,seat,category\n" + b"".join(b"A,%d,Floor\n" % n for n in range(30)))
        self.publish()
        for place, seat in enumerate(self.seats):
            with ThreadPoolExecutor(2) as pool:
                held = pool.submit(self.seller.call, "POST", f"{self.path}/holds", ticketIds=[seat])
                order = pool.submit(self.ann.call, "POST", "orders", showId=self.show,
                                    ticketIds=[seat])
            is_sellers = held.result().status == 200 and seat not in held.result().json["taken"]
            self.assertNotEqual(is_sellers, order.result().status == 201, place)
            if not is_sellers:
                self.ann.cancel(order.result().json)
                self.assertEqual(self.free()[place], held.result().status != 200)

    def test_a_sold_seat_that_is_held_for_all_dates_is_not_sold_again_after_its_refund(self):
        season = self.seller.does("POST", "productions", title="A", venue="B", timeZone="UTC",
                                  dates=[SHOW["startsAt"]],
                                  categories=[{"name": "Floor", "price": 20}])
        path, self.show = f"productions/{season['id']}", season["dates"][0]["id"]
        self.path = f"shows/{self.show}"
        self.node.call("PUT", f"/api/{path}/seats", ROW,
                       self.seller.headers | {"Content-Type": "text/csv"}, 200)
        self.seller.does("POST", f"{path}/publish")
        first = self.ann.book(self.show, 4)[0]
        self.seller.does("POST", f"{path}/holds",
                         ticketIds=[self.seller.does("GET", f"{path}/plan")["firstTicketId"]])
        self.assertEqual(self.seller.does("GET", f"{self.path}/seat-marks")["taken"], [first["id"]])
        self.seller.refund(first)
        eventually("the refund",
                   lambda: self.seller.does("GET", f"{self.path}/seat-marks")["taken"] == [])
        self.assertEqual(self.available(self.show), 0)

    def test_a_wheelchair_place_can_be_chosen_but_is_never_picked(self):
        self.draft()
        self.publish()
        self.mark("seat-kinds", 0, kind="wheelchair")
        self.mark("seat-kinds", 1, kind="companion")
        self.assertEqual(sorted(ticket["id"] for ticket in self.ann.book(self.show, 2)),
                         self.seats[2:])
        show = self.visitor.does("GET", self.path)
        self.assertEqual((show["soldOut"], show["categories"][0]["accessible"], show["seatKinds"]),
                         (False, 2, [{"first": 0, "count": 1, "kind": "wheelchair"},
                                     {"first": 1, "count": 1, "kind": "companion"}]))
        self.assertEqual(self.ben.tries_to_hold(self.show), "400 sold_out")
        self.assertEqual(self.ben.wait_for(self.show)["status"], "waiting")
        order = self.ann.does("POST", "orders", showId=self.show, ticketIds=self.seats[:2])
        self.ann.cancel(order)
        self.assertEqual(self.ben.place_on_list(self.show)["status"], "waiting")
        self.mark("seat-kinds", 1, kind="ordinary")
        self.assertEqual(self.ben.place_on_list(self.show)["status"], "offered")

    def test_a_file_marks_seats_in_the_column_that_the_seller_names(self):
        file = (b"row,seat,x,category,Type\nA,4.0,4,Floor,\nA,3.0,3,,Unsold\n"
                b"A,2.0,2,Floor, companion\nA,1.0,1,Floor,WHEELCHAIR\n")
        answer = self.draft(file, "?kindColumn=Type")
        self.assertEqual((answer.json["seats"], answer.json["capacity"]), (4, 3))
        labels = [seat["seat"] for seat in self.seller.does("GET", f"{self.path}/seats")]
        self.assertEqual(dict(zip(labels, self.kinds(), strict=True)),
                         {"1": "wheelchair", "2": "companion", "3": "unsold", "4": None})
        self.publish()
        self.assertEqual(self.tries_to_choose(self.ann, labels.index("3")), "400 ticket_reserved")

        odd = b"row,seat,category,kind\nA,1,Floor,sofa\n"
        self.assertEqual(self.draft(odd).status, 200)
        self.assertRegex(self.draft(odd, "?kindColumn=kind").json["errors"][0]["message"],
                         'Line 2: the kind "sofa"')

    def test_a_category_of_a_plan_can_be_left_unsold(self):
        plan = json.dumps({"zones": [{"name": "Hall", "rows": [{"row_number": "1", "seats": [
            {"seat_number": str(number), "category": name}
            for number, name in enumerate(["Sound desk", "Floor", "Pillar"])]}]}]}).encode()
        self.assertEqual(self.draft(plan, "", "application/json").status, 400)
        self.draft(plan, "?unsold=sound%20desk,%20Pillar", "application/json")
        self.publish()
        self.assertEqual((self.kinds(), self.available(self.show)), (["unsold", None, "unsold"], 1))
        self.assertEqual(self.draft(plan, "?unsold=Sound%20desk,Pillar,Floor",
                                    "application/json").status, 400)

    def test_only_seats_of_this_show_can_be_held(self):
        self.draft()
        beyond = self.seats[-1][:-1] + "9"
        for wrong in ([], [beyond], ["x"], [self.seller.sell()], self.seats[:1] * 2001, "A1"):
            self.assertEqual(self.seller.tries("POST", f"{self.path}/holds", ticketIds=wrong),
                             "400 invalid_seats")
        self.assertEqual(self.seller.tries("POST", f"{self.path}/seat-kinds", ticketIds=self.seats),
                         "400 invalid_seats")


if __name__ == "__main__":
    unittest.main()
