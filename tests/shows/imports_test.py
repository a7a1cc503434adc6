"""Seats from CSV files and pretix plans, through the real program."""
import json
import math
import os
import socket
import unittest

from shop import ROOT, ShopTest

CLEAN = ("section,row,seat,category,price\n"
         "Süd,A,01,Stalls,12.50\nSüd,A,02,Stalls,12.50\nSüd,B,1,Café,1200.00\n")
GERMAN = CLEAN.replace(",", ";").replace(".", ",")
SEATS = [("Süd", "A", "01", "Stalls", 12.5), ("Süd", "A", "02", "Stalls", 12.5),
         ("Süd", "B", "1", "Café", 1200)]


def pretix(**rows):
    return {"zones": [{"rows": [
        {"seats": [{"seat_number": number, "category": "Stalls", "position": {"x": x, "y": y}}
                   for number, x, y in seats], "row_number": row}
        for row, seats in rows.items()], "name": "Floor"}]}


class Imports(ShopTest):
    def seats(self):
        return [tuple(seat[name] for name in ("section", "row", "seat", "category", "price"))
                for seat in self.get("/seats")]

    def layout(self, file):
        self.create()
        self.upload(file)
        return "".join((" " if seat["nextToPrevious"] else "|") + seat["seat"]
                       for seat in self.get("/seats"))

    def test_what_spreadsheets_save_gives_the_same_seats(self):
        for file in [
                CLEAN, GERMAN, CLEAN.strip(), "\ufeff" + GERMAN.replace("\n", "\r\n"),
                GERMAN.encode("cp1252"), CLEAN.replace(",", "\t").encode("utf-16"),
                CLEAN.replace("\n", "\r"), GERMAN.replace("\n", ";\n;;;;\n \n"),
                'The "big hall, 2047\n\n' + GERMAN, "sep=;\n" + GERMAN, CLEAN + "Total,,4,,1225\n",
                CLEAN.replace("row,seat", "ROW , Seat No.").replace("02,Stalls", "02,STALLS"),
                CLEAN.replace("Süd,A,02,Stalls", "SÜD,a,02,Stalls."),
                CLEAN.replace("price\n", "price\n,,,,$\n"),
                GERMAN.replace("1200", "1.200"), GERMAN.replace("1200", "1\u00a0200"),
                CLEAN.replace("1200.00", '"$1,200.00"'), CLEAN.replace("ü", "u\u0308", 1)]:
            with self.subTest(file):
                self.create()
                self.upload(file)
                self.assertEqual(self.seats(), SEATS)

    def test_a_file_with_only_prices_can_be_sent_twice(self):
        self.create()
        file = "\ufeffrow ;seat ;price \r\nA;01;12,50\r\nA;02;12,50\r\n\r\n"
        self.assertEqual(self.upload(file), self.upload(file))
        self.assertEqual([seat[2::2] for seat in self.seats()], [("01", 12.5), ("02", 12.5)])

    def test_a_bad_file_names_line_and_cause_and_imports_nothing(self):
        self.create()
        before = self.upload(CLEAN)
        for line, cause in [
                ('S,A,"2,X,5\nS,A,3,X,5', "quote opens"), ("s,a,1,X,5", "duplicate of line 2"),
                ("S,A,2,Y,1.200", "ambiguous"), ("S,A,2,Y,12,50", "more values"),
                ("S,A,2,X,6", "another price in line 2"), ("S,A,2,Y,-1", "must be 0, or"),
                ("S,A,2,Y,5 €", "amount in usd"), ("S,A,2,Y", 'no category "Y"'),
                ("S,,2,X,5", "row is missing"), (",A,2,X,5", "section"),
                ("S,A,2\0,X,5", "control"), (f"S,A,{'9' * 101},X,5", "100 bytes"),
                ("S" * 40_000, "too long")]:
            with self.subTest(cause):
                answer = self.upload(f"section,row,seat,category,price\nS,A,1,X,5\n{line}\n", 400)
                self.assert_error(answer, f"^Line 3: .*{cause}")
        prices = "row,seat,price\n" + "".join(f"A,{n},{n}\n" for n in range(1, 102))
        for file, cause in [("", "empty"), ("row,seat,price", "no seats"), (b"PK\3\4", "as CSV"),
                            ("row,price\nA,1", "no column seat"), (prices, "100 categories"),
                            ({"rows": []}, "list of zones"), (pretix(A=[(1, "a", 0)]), "x and y"),
                            ({"zones": [0] * 100_001}, "too many")]:
            self.assert_error(self.upload(file, 400), cause)
        for file, cause in [('{\n"zones": [,]}', "Line 2: .*JSON"), ("[" * 33, "deeply")]:
            self.assert_error(self.upload(file, 400, kind="application/json"), cause)
        self.upload(CLEAN, 415, kind="image/png")
        self.assertEqual(self.get(), before)

    def test_a_preview_stores_nothing_and_lists_unknown_categories(self):
        before = self.create()
        preview = self.upload("row,seat,category\nA,1,Box\nA,2,Box", query="?preview=true")
        self.assertEqual(preview["categories"], [{"name": "Box", "seats": 2}])
        self.assertEqual(self.get(), before)

    def test_neighbours_follow_positions(self):
        column = [(2, 0, 25), (1, 0, 0), (4, 0, 100), (3, 0, 50)]
        self.assertEqual(self.layout(pretix(A=column, B=[(1, 30, 0), (2, 30, 100)])),
                         "|1 2 3|4|1|2")
        horseshoe = [(n, 90 * math.cos(n), 90 * math.sin(n)) for n in range(6)]
        self.assertEqual(self.layout(pretix(A=horseshoe)), "|0 1 2 3 4 5")
        self.assertEqual(self.layout("row,seat,price\nA,3,5\nA,1,5\nA,aisle\nA,2,5"), "|3 1|2")

    def test_seat_numbers_are_not_taken_for_neighbourhood(self):
        places = {7: 0, 5: 1, 3: 2, 1: 3, 2: 5, 4: 6, 6: 7, 8: 8}
        self.publish(pretix(A=[(n, 30 * places[n], 0) for n in range(1, 9)],
                            B=[(n, 30 * n, 30) for n in range(1, 7)]))
        b3 = [seat["id"] for seat in self.get("/seats") if seat["row"] + seat["seat"] == "B3"]
        self.node.post("/api/orders", {"ticketIds": b3}, self.buyer)
        parties = {" ".join(each["row"] + each["seat"] for each in self.order(Stalls=4)["tickets"])
                   for _ in range(2)}
        self.assertEqual(parties, {"A7 A5 A3 A1", "A2 A4 A6 A8"})
        self.assertEqual(self.order(400, Stalls=4)["errors"][0]["code"], "no_seats_together")
        self.assertEqual(self.get()["available"], 5)
        self.assert_error(self.upload(CLEAN, 400), "draft")

    def test_the_limit_is_250000_seats(self):
        file = "row,seat,category\n" + "".join(
            f"{row},{seat},Stalls\n" for row in range(2500) for seat in range(100))
        self.assertEqual(self.publish(file)["available"], 250_000)
        [last] = self.get("/seats?after=249999")
        order = self.node.post("/api/orders", {"ticketIds": [last["id"]]}, self.buyer).json
        self.assertEqual([order["tickets"][0][name] for name in ("row", "seat")], ["2499", "99"])
        self.create()
        self.assert_error(self.upload(file + "X,1,Stalls", 400), "Line 250002: .*250000 seats")

    def test_only_seats_may_have_a_large_body(self):
        self.create()
        for path, size, status in [("/seats", 96 << 20, b"100"), ("/seats", (96 << 20) + 1, b"413"),
                                   ("", 1 << 20, b"413"), ("?/seats", 1 << 20, b"413")]:
            with socket.create_connection(("127.0.0.1", self.node.port), 60) as connection:
                connection.sendall(f"PUT /api/shows/{self.id}{path} HTTP/1.1\r\nHost: a\r\nExpect: "
                                   f"100-continue\r\nContent-Length: {size}\r\n\r\n".encode())
                self.assertEqual(connection.recv(100).split()[1], status)

    def test_the_pretix_sample(self):
        sample = ROOT / os.environ.get("USHER_SAMPLES", "../shared/samples") / "seating-plan.json"
        if not sample.exists():
            self.skipTest("the sample is not there")
        plan = json.loads(sample.read_text())
        self.create(categories=[each | {"price": 10} for each in plan["categories"]])
        self.assertEqual(self.upload(plan)["seats"], 1057)
        starts = [seat["seat"] for seat in self.get("/seats") if not seat["nextToPrevious"]]
        self.assertEqual(starts[:5], ["1-1", "1-4", "1-14", "1-24", "2-1"])


if __name__ == "__main__":
    unittest.main()
