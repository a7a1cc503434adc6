"""The shop's identity and the reader's language, in answers, mail and PDFs."""
import unittest

from guest import Guest
from mail_server import codes_in, text_in
from office_shop import OfficeShop
from person import SHOW, places
from png import png
from team import Team

GERMAN = {"Accept-Language": "fr, de-DE;q=0.9, en;q=0.8"}


class Identity(OfficeShop):
    sends_mail = True

    def write(self, page, text):
        shop = self.operator.does("PUT", f"admin/shop/pages/{page}", text=text)
        return shop["versions"].get(page)

    def test_mail_and_tickets_carry_it_and_users_text_stays_text(self):
        self.operator.does("PUT", "admin/shop", name="Stage & <Co>", colour="#FFEE00",
                           email="box@example.org")
        self.node.call("PUT", "/api/admin/shop/logo", png(), self.operator.headers, 200)
        self.write("imprint", "Stage Ltd")
        self.restart()
        [ticket] = self.ann.book(self.seller.publish(title="<img src=x> {count} it's"))
        mail = self.only_mail(self.ann, "Your ticket")
        self.assertEqual(mail.headers["Reply-To"], "box@example.org")
        for text in (mail.headers["From"], mail.text, text_in(mail.pdf)):
            self.assertIn("Stage & <Co>", text)
        for part in ("Stage &amp; &lt;Co&gt;", "&lt;img src=x&gt; {count} it", "#ffee00",
                     "/api/shop/logo?v=", "https://tickets.example/imprint"):
            self.assertIn(part, mail.html)
        self.assertIn(b"/Image", mail.pdf)
        self.assertEqual(codes_in(mail.pdf), [ticket["code"]])

    def test_only_the_operator_sets_it_and_bad_values_are_named(self):
        self.assertEqual(self.seller.tries("PUT", "admin/shop", name="Mine"), "401 not_authorized")
        for field, value in (("colour", "red;x:y"), ("name", "n" * 61), ("email", "nobody")):
            self.assert_refused(self.operator.call("PUT", "admin/shop", **{field: value}),
                                "invalid_identity", field)
        for text in ("t" * 40_001, "ü" * 33_000):
            self.assert_refused(self.operator.call("PUT", "admin/shop/pages/terms", text=text),
                                "invalid_identity", "text")
        self.node.call("PUT", "/api/admin/shop/logo", b"<svg/>", self.operator.headers, 415)

    def test_a_legal_page_runs_no_script_and_loads_nothing(self):
        self.write("privacy",
                   "**Hi** <script>x</script> ![a](https://x.example/a) [b](javascript:x)")
        html = self.visitor.does("GET", "shop/pages/privacy")["html"]
        self.assertIn("<strong>Hi</strong>", html)
        self.assertNotRegex(html, "<script|<img|javascript:")
        self.write("privacy", "")
        self.assertEqual(self.visitor.tries("GET", "shop/pages/privacy"), "404 not_found")

    def test_an_order_keeps_the_terms_that_its_buyer_saw(self):
        first = self.write("terms", "No refunds.")
        free = self.ann.does("POST", "orders", **places(self.seller.publish(price=0)),
                             termsVersion=first)
        listed = self.ann.reserve(self.seller.sell())
        self.write("terms", "No exchanges.")
        payment = {"orderId": listed["id"], "token": "tok_visa"}
        self.assertEqual(self.ann.tries("POST", "payments", **payment, termsVersion="0" * 24),
                         "400 invalid_order")
        self.ann.does("POST", "payments", **payment, termsVersion=first)
        for order in (free, listed):
            self.assertEqual(self.sale(order["id"])["terms"]["version"], first)
        self.assertEqual(self.visitor.does("GET", f"shop/pages/terms?version={first}")["text"],
                         "No refunds.")


class Languages(OfficeShop):
    sends_mail = True
    settings = {"payments.currency": "eur"}

    def test_each_mail_follows_its_reader_whoever_causes_it(self):
        self.ann.does("PUT", "users/language", language="de")
        self.seller.does("PUT", "users/language", language="en")
        ticket = self.ann.buy(self.seller.does("POST", "tickets", title="Gala", price=1234.5)["id"])
        mail = self.only_mail(self.ann, "Ihr Ticket: Gala")
        self.assertIn("1 Ticket für „Gala“, insgesamt 1.234,50\u00a0€.", mail.text)
        self.assertRegex(text_in(mail.pdf), r"Preis\s+1\.234,50\s€")
        self.assertIn("at €1,234.50.", self.only_mail(self.seller, "Sold").text)
        self.restart()
        self.seller.refund(ticket)
        self.assertIn("1.234,50\u00a0€", self.only_mail(self.ann, "Erstattung").text)

    def test_an_invitation_is_in_the_language_of_the_owner(self):
        self.seller.does("PUT", "users/language", language="de")
        Team(self, self.seller).invite(self.ann.email, "door")
        self.assertIn("„Town Theatre“", self.only_mail(self.ann, "Einladung").text)

    def test_a_guest_and_a_new_account_get_the_language_of_their_browser(self):
        guest = Guest(self.node, GERMAN)
        show = self.seller.publish(startsAt="2037-03-04T19:30", timeZone="Europe/Berlin", taxRate=7)
        [ticket] = guest.book(show)
        self.assertIn("Wann: Mi., 4. März 2037, 19:30\r\n",
                      self.only_mail(guest, "Ihr Ticket").text)
        self.assertRegex(self.printed(self.documents(ticket["orderId"], 1)[0], guest),
                         "Rechnung .* Gesamt .*20,00 €")
        newcomer = self.person(GERMAN)
        newcomer.does("POST", "users/signup", email=newcomer.email, password="long enough")
        self.only_mail(newcomer, "Bestätigen Sie")

    def test_an_invoice_translates_the_labels_of_a_seat_but_not_the_name_of_its_row(self):
        guest = Guest(self.node, GERMAN)
        show, seats = self.seated_show(row="Back row 2", title="Gala", taxRate=7)
        [ticket] = guest.pay(guest.hold(show, items=[{"ticketIds": seats[:1]}]))
        self.assertIn("Reihe Back row 2, Platz 1",
                      self.printed(self.documents(ticket["orderId"], 1)[0], guest))

    def test_times_in_the_wrong_order_name_their_field_in_any_language(self):
        seller = self.person(self.seller.headers | {"Usher-Language": "de"})
        for field, year in (("endsAt", 2020), ("doorsAt", 2199), ("saleOpensAt", 2199)):
            answer = seller.call("POST", "shows", **SHOW | {field: f"{year}-01-01T10:00"})
            self.assert_refused(answer, "invalid_show", field)

    def test_an_error_of_a_route_or_an_actor_is_wholly_german(self):
        seller = self.person(self.seller.headers | {"Usher-Language": "de"})
        show = self.seller.publish()
        [ticket] = Guest(self.node, GERMAN).book(show)
        refund = seller.call("POST", f"orders/{ticket['orderId']}/refunds", amount="abc")
        self.assertEqual(refund.json["errors"][0]["message"],
                         "Der Betrag muss ein positives Vielfaches von 0,01 sein")
        order = seller.call("POST", "orders", showId=show,
                            items=[{"category": "Box", "quantity": 1}])
        self.assertEqual(order.json["errors"][0]["message"], "Die Kategorie „Box“ gibt es nicht")

    def test_errors_are_translated_only_for_a_client_that_asks(self):
        def said(headers, **form):
            answer = self.person(self.seller.headers | headers).call("POST", "shows", **SHOW | form)
            return answer.json["errors"][0]["message"]

        german = {"Usher-Language": "de"}
        self.assertEqual(said(GERMAN, title=""), "Title is required")
        self.assertEqual(said(german, title=""), "Der Titel fehlt")
        self.assertEqual(said(german, endsAt="2020-01-01T10:00"),
                         "Die Veranstaltung muss nach ihrem Beginn enden")
        self.assertEqual(said(german, categories=[{"name": "Price", "price": 1}] * 2),
                         "Die Kategorie „Price“ kommt zweimal vor")
        self.assertEqual(said(german, categories=[{"name": "", "price": 1}]),
                         "Der Name der Kategorie 1 fehlt")
        self.assertEqual(self.person(german).call("GET", "nothing").json["errors"],
                         [{"message": "Das gibt es nicht.", "code": "not_found"}])


if __name__ == "__main__":
    unittest.main()
