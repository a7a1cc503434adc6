"""What a ticket's PDF shows, and what it does not reveal."""
import io
import subprocess
import unittest

from PIL import Image

from mail_server import codes_in, text_in
from person import places
from shared_shop import SharedShop

NAME = [{"id": "name", "text": "Name", "kind": "name"}]
# In points, which are pixels at 72 dpi.
TITLE, LOGO = (56, 318, 539, 353), (56, 56, 152, 152)


def first_page(pdf):
    return Image.open(io.BytesIO(subprocess.check_output(
        ["pdftoppm", "-r", "72", "-singlefile", "-"], input=pdf)))


class Tickets(SharedShop):
    def buy(self, show, buyer, name="Ann Lee"):
        order = buyer.does("POST", "orders", ticketAnswers=[{"name": name}], **places(show))
        buyer.pay(order)
        return order["id"]

    def pdf_of(self, order, buyer):
        return buyer.call("GET", f"orders/{order}/tickets.pdf").text.encode("latin-1")

    def test_every_script_is_visible_and_can_be_copied(self):
        # The fonts of the last three have no bold, so their titles are drawn as outlines.
        for text in ("Griffin's office", "Dvořák", "Дарья", "Μέγαρο", "שלום", "ليلة", "संगीत",
                     "ไทย", "新世界", "공연", "🎉"):
            with self.subTest(text):
                order = self.buy(self.seller.publish(title=text, questions=NAME), self.ann, text)
                pdf = self.pdf_of(order, self.ann)
                self.assertEqual(text_in(pdf).count(text), 2)
                self.assertEqual(len(codes_in(pdf)), 1)
                ink = first_page(pdf).convert("L").crop(TITLE).histogram()
                self.assertGreater(sum(ink[:128]), 100)
                (file := self.program.folder / "ticket.pdf").write_bytes(pdf)
                subprocess.run(["qpdf", "--check", file], check=True, capture_output=True)

    def test_a_file_does_not_depend_on_what_was_printed_before(self):
        show = self.seller.publish(questions=NAME)
        own = self.buy(show, self.ann, "Zoë Дарья")
        for name in "Łukasiewicz Ёлкина", "山田 太郎", "Zoë Жанна":
            self.pdf_of(self.buy(show, self.ben, name), self.ben)
        after_others = self.pdf_of(own, self.ann)
        self.restart()
        self.assertEqual(self.pdf_of(own, self.ann), after_others)

    def test_the_logo_keeps_its_colours_and_follows_a_change(self):
        order = self.buy(self.seller.publish(questions=NAME), self.ann)
        for colour, on_paper in (((200, 30, 30, 255), (200, 30, 30)),
                                 ((0, 0, 200, 128), (127, 127, 227))):
            Image.new("RGBA", (320, 320), colour).save(png := io.BytesIO(), "PNG")
            self.node.call("PUT", "/api/admin/shop/logo", png.getvalue(),
                           self.operator.headers, 200)
            printed = first_page(self.pdf_of(order, self.ann)).crop(LOGO).getpixel((48, 48))
            for found, expected in zip(printed, on_paper, strict=True):
                self.assertAlmostEqual(found, expected, delta=4)


if __name__ == "__main__":
    unittest.main()
