"""Mail and files say what they are about, in their reader's language and format."""
import re
import unittest
from urllib.parse import unquote

from office_shop import OfficeShop


def spaced(text):
    return " ".join(text.split())


class Readers(OfficeShop):
    sends_mail = True

    def reader(self, language, person):
        person.headers = person.headers | {"Usher-Language": language}
        person.does("PUT", "users/language", language=language)
        return person

    def test_a_confirmation_has_the_seats_the_invoice_and_a_calendar_entry(self):
        show, _ = self.seated_show(taxRate=7)
        self.ann.book(show, 2)
        mail = self.only_mail(self.ann, "Your tickets")
        self.assertRegex(spaced(mail.text), r"Your seats: - Row A, Seat \d - Row A, Seat \d "
                         r"The order number is \d{5}-\d{5}\..*The link also has your invoice")
        self.assertIn("SUMMARY:Gala", mail.calendar)

    def test_a_mixed_order_lists_its_standing_places_and_a_pdf_is_named_by_its_seat(self):
        show, seats = self.seated_show(categories=[{"name": "Floor", "price": 20},
                                                   {"name": "Pit", "price": 5, "capacity": 9}])
        self.ann.pay(self.ann.does("POST", "orders", showId=show, items=[
            {"category": "Floor", "ticketIds": seats[2:3]}, {"category": "Pit", "quantity": 2}]))
        self.assertIn("- Row A, Seat 3 - 2 × Pit The order",
                      spaced(self.only_mail(self.ann, "Your tickets").text))
        answer = self.ann.call("GET", f"tickets/{seats[2]}/ticket.pdf")
        self.assertIn("''tickets-Gala-2037-06-14-A3.pdf;", answer.headers["Content-Disposition"])

    def test_an_american_reads_twelve_hours_and_a_briton_twenty_four(self):
        show = self.seller.publish()
        for person, language, when in [(self.ann, "en-US", "Sun, Jun 14, 2037, 7:30 PM"),
                                       (self.ben, "en-GB", "Sun, 14 Jun 2037, 19:30")]:
            self.reader(language, person).book(show)
            self.assertIn(f"When: {when} Where", spaced(self.only_mail(person, "Your ticket").text))

    def test_a_german_box_office_writes_german_mail_and_invoices(self):
        show, _ = self.seated_show(taxRate=7)
        self.seller.headers = self.seller.headers | {"Usher-Language": "de-DE"}
        guest = self.person({})
        sale = self.sell(show, email=guest.email)
        self.assertIn("14. Juni 2037", self.only_mail(guest, "Ihr Ticket").text)
        [invoice] = self.documents(sale["orderId"], 1)
        self.assertIn("14. Juni 2037", self.printed(invoice))

    def test_a_download_is_named_after_its_show_and_keeps_its_released_name(self):
        show = self.seller.publish(title='Die "Möwe"/2')
        header = self.seller.call("GET", f"shows/{show}/sales.csv").headers["Content-Disposition"]
        preferred, released = re.fullmatch(
            r"attachment; filename\*=UTF-8''(\S+); filename=\"(.*)\"", header).groups()
        self.assertEqual([unquote(preferred), released],
                         ["sales-Die-Möwe-2-2037-06-14-1930.csv", f"sales-{show}.csv"])


if __name__ == "__main__":
    unittest.main()
