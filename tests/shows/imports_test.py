"""Seats from CSV files and pretix plans, through the real program."""
import json
import math
import os
import socket
import unittest

from shop import ROOT, SMALL, ShopTest
from tiers import IS_LONG, IS_SANITIZED

CLEAN = ("section,row,seat,category,price\n"
         "Süd,A,01,Stalls,12.50\nSüd,A,02,Stalls,12.50\nSüd,B,1,Café,1200.00\n")
GERMAN = CLEAN.replace(",", ";").replace(".", ",")
SEATS = [("Süd", "A", "01", "Stalls", 12.5), ("Süd", "A", "02", "Stalls", 12.5),
         ("Süd", "B", "1", "Café", 1200)]
MIB = 1 << 20


def pretix(**rows):
    return {"zones": [{"rows": [
        {"seats": [{"seat_number": number, "category": "Stalls", "position": {"x": x, "y": y}}
                   for number, x, y in seats], "row_number": row}
        for row, seats in rows.items()], "name": "Floor"}]}


def one_row(numbers):
    return "row,seat,price\n" + "".join(f"A,{number},5\n" for number in numbers.split())


def arc(places):
    """Seats on a circle that has room for 16, from a dictionary of their numbers and places."""
    return [(number, 90 * math.cos(place * math.pi / 8), 90 * math.sin(place * math.pi / 8))
            for number, place in places.items()]


class Imports(ShopTest):
    def seats(self):
        return [tuple(seat[name] for name in ("section", "row", "seat", "category", "price"))
                for seat in self.get("/seats")]

    def preview(self, file, query=""):
        return self.upload(file, query="?preview=true" + query)

    def status_of_head(self, path, *headers):
        """Sends no body."""
        lines = [f"PUT /api/shows/{self.id}{path} HTTP/1.1", "Host: a", *headers, "", ""]
        with socket.create_connection(("127.0.0.1", self.node.port), 60) as connection:
            connection.sendall("\r\n".join(lines).encode())
            return int(connection.recv(100).split()[1])

    def layout(self, file, query=""):
        self.create()
        self.upload(file, query=query)
        return "".join((" " if seat["nextToPrevious"] else "|") + seat["seat"]
                       for seat in self.get("/seats"))

    def test_what_spreadsheets_save_gives_the_same_seats(self):
        for file in [
                CLEAN, GERMAN, CLEAN.strip(), "\ufeff" + GERMAN.replace("\n", "\r\n"),
                ("\ufeff" + GERMAN).encode("utf-16-be"), CLEAN.replace(",", "\t").encode("utf-16"),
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

    def test_a_file_without_a_byte_order_mark_is_in_the_charset_of_the_request(self):
        for charset, file in [("windows-1252", GERMAN.encode("cp1252")),
                              ("utf-16le", GERMAN.encode("utf-16-le")),
                              ("windows-1252", GERMAN.encode("utf-8-sig"))]:
            with self.subTest(file):
                self.create()
                self.upload(file, kind=f"text/csv; charset={charset}")
                self.assertEqual(self.seats(), SEATS)

    def test_an_encoding_is_never_guessed(self):
        self.create()
        for encoding, file in [("UTF-8", GERMAN.encode("cp1252")),
                               ("UTF-8", b"\xef\xbb\xbf" + GERMAN.encode("cp1252")),
                               ("UTF-8", one_row("1 2").encode("utf-16-le")),
                               ("UTF-16LE", GERMAN.encode("utf-16")[:-1])]:
            with self.subTest(file):
                self.assertIn(f"The file is not {encoding} text: save it as UTF-8 "
                              "(in a spreadsheet, as CSV UTF-8)", str(self.upload(file, 400)))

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

    def test_common_column_names_are_known(self):
        for header in ["Sector,Row,Number,Category,Price", "Area,Row,No.,Price Level,Cost",
                       "Bereich,Reihe,Platz-Nr.,Kategorie,Preis (€)",
                       "Sector,Row,Seat,Category,Price",
                       "Secteur,Rang,Siège,Catégorie,Prix", "Level,Row Label,#,Category,Price"]:
            with self.subTest(header):
                self.create()
                self.upload(header + CLEAN[CLEAN.index("\n"):])
                self.assertEqual(self.seats(), SEATS)

    def test_a_list_without_categories_gets_the_only_one(self):
        self.create()
        self.upload("row,seat\nA,1\n")
        self.assertEqual(self.seats(), [("", "A", "1", "Stalls", 20)])
        self.upload("level,section,row,seat\nUpper,Left,A,1\nLower,Left,A,1\n")
        self.assertEqual([seat[0] for seat in self.seats()], ["Upper Left", "Lower Left"])

    def test_the_preview_asks_for_the_price_of_seats_without_a_category(self):
        self.create()
        plan = pretix(A=[(1, 0, 0), (2, 10, 0)])
        del plan["zones"][0]["rows"][0]["seats"][1]["category"]
        categories = self.preview(plan)["categories"]
        self.assertEqual([(each["name"], each["seats"]) for each in categories],
                         [("Stalls", 1), ("No category", 1)])

    def test_a_section_named_after_a_side_is_drawn_on_that_side(self):
        self.create()
        names = ["Right side", "Stalls", "Left side"]
        file = "section,row,seat\n" + "".join(f"{name},A,1\n" for name in names)
        plan = self.preview(file)["plan"]
        rows = sorted(plan["rows"], key=lambda row: row["lines"][0]["x"])
        self.assertEqual([plan["sections"][row["section"]] for row in rows], names[::-1])

    def test_an_alias_does_not_change_a_file_with_standard_names(self):
        self.create()
        for title in ["Number", "Area", "Level", "Reihe", "Cost", "Kategorie", "Seat ID"]:
            with self.subTest(title):
                file = f"{title},Row,Seat,Price\n7,A,1,5\n8,A,2,5"
                self.assertEqual(self.preview(file)["columns"]["ignored"], [title])
                self.assertEqual(self.preview(file)["plan"], self.preview(one_row("1 2"))["plan"])
        for file, sections in [("Sector,Block,Row,Seat,Price\nN,B,A,1,5", ["B"]),
                               ("Sector,Row,Seat,Price\nN,A,1,5\n,A,2,5", [""]),
                               ("Reihe,Platz,Preis\nZone,Row,Seat,Price\nN,A,1,5", ["N"])]:
            self.assertEqual(self.preview(file)["plan"]["sections"], sections)

    def test_an_area_is_the_section_if_seats_repeat_without_it(self):
        self.create()
        file = "Area,Row,Seat,Price\nLeft,A,1,5\nRight,A,1,5\n"
        self.assertEqual(self.preview(file)["plan"]["sections"], ["Left", "Right"])
        self.assert_error(self.upload(file + "Right,A,2,x", 400), "^Line 4: the price")

    def test_columns_can_be_mapped(self):
        self.create()
        file = "Our hall\nWing;Line;Chair ref;;Seat;Fee\nWest;A;1;x;soft;5\n"
        self.assert_error(self.upload(file, 400), "^Line 2: .*no column row")
        self.assertEqual(self.upload(file, query="?columnsOnly=true"), {
            "titles": ["Wing", "Line", "Chair ref", "Column 4", "Seat", "Fee"],
            "used": {"seat": "Seat"}, "ignoredCount": 5,
            "ignored": ["Wing", "Line", "Chair ref", "Column 4", "Fee"]})
        query = ("sectionColumn=Wing&rowColumn=line&seatColumn=Chair%20ref&priceColumn=Fee"
                 "&categoryColumn=Wing")
        columns = self.preview(file, "&" + query)["columns"]
        self.assertEqual(columns["ignored"], ["Column 4", "Seat"])
        self.upload(file, query="?" + query)
        self.assertEqual(self.seats(), [("West", "A", "1", "West", 5)])
        self.assertEqual(self.preview(CLEAN, "&sectionColumn=")["columns"]["ignored"], ["section"])
        preview = self.preview("Area,Row,Ref,Price\nWest,A,1,5", "&seatColumn=Ref")
        self.assertEqual(preview["plan"]["sections"], ["West"])
        self.assert_error(self.upload(CLEAN, 400, "?rowColumn=Line"), 'no column "Line"')
        self.assert_error(self.upload(pretix(A=[(1, 0, 0)]), 400, "?rowColumn=A"), "Only a CSV")

    def test_at_most_256_columns_are_listed_with_100_bytes_each(self):
        self.create()
        for count in (256, 257):
            columns = self.preview("row,seat,price" + f",{'€' * 34}" * count + "\nA,1,5")["columns"]
            self.assertEqual((len(columns["titles"]), columns["ignored"], columns["ignoredCount"]),
                             (256, ["€" * 33] * 256, count))

    def test_the_preview_warns_of_gaps_in_the_numbers(self):
        self.create()
        for numbers, gaps in [
                ("11 12 13 21 22 23", ["13 21"]), ("23 22 21 13 12 11", ["21 13"]),
                ("A1 A2 A4 A5", ["A2 A4"]), ("1 3 5 11 13", ["5 11"]), ("L1 L2 R1 R2", ["L2 R1"]),
                ("5 3 1 101 102 103 2 4", ["1 101", "103 2"]), ("1.0 2.0 9.0", ["2 9"]),
                ("7 5 3 1 2 4 6 8", []), ("1 3 5 7 8 6 4 2", []), ("1 3 5 7 9 6 4 2", []),
                ("3 1 2", []), ("2 4", []), ("10 20 30", []), ("11 12 12a 13", []), ("A B D", []),
                ("4 W5 6", []), ("12 13 aisle 21 22", [])]:
            with self.subTest(numbers):
                warnings = self.preview(one_row(numbers))["warnings"]
                self.assertEqual([" ".join(each["seats"]) for each in warnings], gaps)

    def test_a_warning_can_become_an_aisle(self):
        self.create()
        file = one_row("11 12 21 22 31")
        self.assertEqual([each["id"] for each in self.preview(file)["warnings"]], [2, 4])
        self.assertEqual([each["id"] for each in self.preview(file, "&aisles=2")["warnings"]], [4])
        self.assertEqual(self.preview(file, "&aisles=all")["plan"],
                         self.preview(one_row("11 12 aisle 21 22 aisle 31"))["plan"])
        self.assertEqual(self.layout(file), "|11 12 21 22 31")
        self.assertEqual(self.layout(file, "?aisles=4"), "|11 12 21 22|31")
        self.assert_error(self.upload(file, 400, "?aisles=1"), "no warning with the ID 1")
        for bad in ["2,", "-2", "some"]:
            self.assert_error(self.upload(file, 400, "?aisles=" + bad), "Aisles must be")
        plan = pretix(A=[(12, 0, 0), (13, 30, 0), (21, 60, 0)])
        self.assertEqual(self.layout(plan, "?aisles=all"), "|12 13|21")

    def test_at_most_100_warnings_are_listed_and_200_chosen(self):
        self.create()
        file = one_row(" ".join(f"{n}1 {n}2" for n in range(1, 302)))
        ids = [str(2 * n) for n in range(1, 301)]
        for chosen, listed, count in [(0, 100, 300), (199, 100, 101), (200, 100, 100)]:
            preview = self.preview(file, "&aisles=" + ",".join(ids[:chosen]))
            self.assertEqual((len(preview["warnings"]), preview["warningCount"]), (listed, count))
        self.assertEqual(self.preview(file, "&aisles=all")["warningCount"], 0)
        self.assert_error(self.upload(file, 400, "?aisles=" + ",".join(ids[:201])), "at most 200")

    def test_neighbours_follow_a_curve_in_any_order(self):
        odd_and_even = arc({n: 7 + (-(n // 2) if n % 2 else n // 2) for n in range(1, 13)})
        self.assertIn(self.layout(pretix(A=odd_and_even)),
                      ["|11 9 7 5 3 1 2 4 6 8 10 12", "|12 10 8 6 4 2 1 3 5 7 9 11"])
        self.assertEqual(self.preview(pretix(A=odd_and_even))["warnings"], [])
        table = pretix(A=arc({n: n for n in range(16)}))
        self.assertEqual(self.preview(table)["warnings"], [])

    def test_rows_of_up_to_500_seats_are_traced(self):
        for count, is_one_run in [(500, True), (501, False)]:
            seats = [(n, 900 * math.cos(n / 90), 900 * math.sin(n / 90)) for n in range(count)]
            layout = self.layout(pretix(A=seats[::2] + seats[1::2]))
            self.assertEqual(layout.count("|") == 1, is_one_run)

    def test_pieces_of_a_row_join_only_where_they_touch(self):
        def in_pieces(*pieces):
            rows = [pretix(A=piece)["zones"][0]["rows"][0] for piece in pieces]
            return {"zones": [{"rows": rows}]}

        plan = in_pieces(*(arc({n: n for n in piece})
                           for piece in [(1, 2, 3, 4), (13, 12, 11, 10), (8, 7, 6, 5)]))
        self.assertEqual(self.layout(plan), "|1 2 3 4 5 6 7 8|10 11 12 13")
        plan = in_pieces([(1, 0, 0), (2, 0, 0)], [(3, 0, 0), (4, 0, 0)])
        for row in plan["zones"][0]["rows"]:
            for seat in row["seats"]:
                del seat["position"]
        self.assertEqual(self.layout(plan), "|1 2|3 4")

    def test_wide_seats_are_neighbours_up_to_three_usual_distances(self):
        for distance, expected in [(30, "|1 2 3"), (31, "|1|2|3")]:
            plan = pretix(A=[(n, 10 * n, 0) for n in range(1, 6)],
                          B=[(n, distance * n, 20) for n in range(1, 4)])
            self.assertEqual(self.layout(plan), "|1 2 3 4 5" + expected)

    def test_characters_survive_the_conversion_in_pieces(self):
        self.create()
        file = "row,seat,price\n" + "".join(f"{'🎭' * 20},{n},5\r\n" for n in range(1000))
        self.assertEqual(self.preview(file.encode("utf-16")), self.preview(file))

    def test_a_plan_must_be_valid_json(self):
        self.create()
        number = 'é€🎭"\\'
        self.upload(json.dumps(pretix(A=[(number, -1.5e-30, 0)])), kind="application/json")
        self.assertEqual(self.seats()[0][2], number)
        for value in ['"\\ud83c"', '"\\udfad"', '"\\x"', '"\t"', "01", "1.", "-", "1e", "nul",
                      "[1,]", "[1 2]", '{"a"}', "{}}"]:
            with self.subTest(value):
                answer = self.upload('{\n"unknown": ' + value + "}", 400, kind="application/json")
                self.assert_error(answer, "^Line 2: this is not valid JSON")

    def test_unknown_members_of_a_plan_may_be_large(self):
        plan = pretix(A=[(1, 0, 0), (2, 30, 0)])
        extras = {"image": "a" * 2 * MIB, "k" * 2 * MIB: [[]] * 200_000}
        self.assertEqual(self.layout(extras | plan), "|1 2")
        for padding in range(13):  # the text is cut at each position of an escape or a character
            for is_ascii in (True, False):
                notes = {"notes": "a" * padding + '🎭"\\' * 100_000}
                file = json.dumps(notes | plan, ensure_ascii=is_ascii)
                self.assertEqual(self.upload(file, kind="application/json")["seats"], 2)
        self.assert_error(self.upload({"areas": [[]] * 300_000} | plan, 400), "too many")

    def test_kept_text_is_cut_at_64_kib_and_limited_to_1_mib(self):
        self.create()
        for size, status in [(64 << 10, 200), ((64 << 10) + 1, 400)]:
            self.upload(pretix(A=[(1, "1".rjust(size), 0)]), status)
        for count, cause in [(15, "list of objects"), (17, "too many")]:
            self.assert_error(self.upload({"zones": ["a" * (64 << 10)] * count}, 400), cause)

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
        for path, size, status in [("/seats", 96 * MIB, 100), ("/seats", 96 * MIB + 1, 413),
                                   ("", MIB, 413), ("?/seats", MIB, 413)]:
            headers = [f"Cookie: {self.seller['Cookie']}", "Expect: 100-continue",
                       f"Content-Length: {size}"]
            self.assertEqual(self.status_of_head(path, *headers), status)

    def test_a_signed_out_upload_is_refused_before_its_body(self):
        self.create()
        for framing in [f"Content-Length: {63 * MIB}", "Transfer-Encoding: chunked"]:
            with self.subTest(framing):
                status = self.status_of_head("/seats", "Content-Type: text/csv", framing)
                self.assertEqual(status, 401)

    def test_the_pretix_sample(self):
        sample = ROOT / os.environ.get("USHER_SAMPLES", "../shared/samples") / "seating-plan.json"
        if not sample.exists():
            self.skipTest("the sample is not there")
        plan = json.loads(sample.read_text())
        self.create(categories=[{"name": each["name"], "price": 10}
                                for each in plan["categories"]])
        self.assertEqual(self.upload(plan)["seats"], 1057)
        starts = [seat["seat"] for seat in self.get("/seats") if not seat["nextToPrevious"]]
        self.assertEqual(starts[:5], ["1-1", "1-4", "1-14", "1-24", "2-1"])


class Memory(ShopTest):
    def test_a_bad_file_takes_at_most_three_times_its_size(self):
        is_bounded = not IS_SANITIZED
        plan, csv, seats = "application/json", "text/csv", b'{"zones":[{"rows":[{"seats":['
        ansi = "; charset=windows-1252"
        long_seat = b'{"seat_number":"' + b"1" * 60_000 + b'"},'
        files = [
            (plan, b"[", b"\n", b"x", 60), (plan, b'{"a":[', b"[],", b"x", 60),
            (plan, b'["', b"a", b"\n", 60), (plan, b'{"', b"a", b'"x', 60),
            (plan, b"[", b"1", b"x", 60), (plan, b"[", b'"' + b"a" * 1000 + b'",', b"x", 60),
            (plan, seats, long_seat, b"x", 60), (plan + ansi, b'["', b"\x80", b"", 60),
            (csv + ansi, b"", b"\x80", b"", 96), (csv, b"\xff\xfe", b"\xac\x20", b"", 96),
            (csv, b"\xef\xbb\xbf", b"\x80", b"", 60)]
        for number, (kind, start, repeated, end, mib) in enumerate(files[::1 if IS_LONG else 4]):
            size = mib * MIB // (1 if is_bounded else 8)  # the sanitizer makes parsing slow
            file = start + repeated * (size // len(repeated) - 2) + end
            with self.subTest(file[:40]), self.program.serve(f"fresh{number}", SMALL) as self.node:
                self.seller = self.sign_up(self.node, "ann")
                self.create()
                before = self.node.process.memory_bytes("VmHWM")
                self.upload(file, 400, kind=kind)
                if is_bounded:
                    growth = self.node.process.memory_bytes("VmHWM") - before
                    self.assertLessEqual(growth, 3 * len(file))


if __name__ == "__main__":
    unittest.main()
