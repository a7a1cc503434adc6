"""A shop whose seller has invoice details."""
import csv
import datetime
import io

from mail_server import text_in
from person import SHOW, places
from program import eventually
from shared_shop import SharedShop

TODAY = datetime.datetime.now(datetime.UTC).date()
PERIOD = f"from={TODAY - datetime.timedelta(1)}&to={TODAY + datetime.timedelta(1)}"


def picked(record, *names):
    return [record.get(name) for name in names]


class OfficeShop(SharedShop):
    maxDiff = None
    settings = {"payments.invoice_every": "50ms"}

    def setUp(self):
        super().setUp()
        self.seller.does("PUT", "seller/invoice-details", name="Town Theatre", prefix="TT-",
                         address="1 Market Square\nBonn", taxId="DE123", timeZone="UTC")

    def seated_show(self, row="A", **fields):
        """Returns its ID and its four seats, which cost 20."""
        form = SHOW | {"categories": [{"name": "Floor", "price": 20}]} | fields
        show = self.seller.does("POST", "shows", **form)["id"]
        plan = "row,seat,category\n" + "".join(f"{row},{seat},Floor\n" for seat in range(1, 5))
        self.node.call("PUT", f"/api/shows/{show}/seats", plan.encode(),
                       self.seller.headers | {"Content-Type": "text/csv"}, 200)
        self.seller.does("POST", f"shows/{show}/publish")
        return show, [seat["id"] for seat in self.seller.does("GET", f"shows/{show}/seats")]

    def sell(self, show, quantity=1, payment="cash", clerk=None, **more):
        return (clerk or self.seller).does("POST", "box-office/sales", payment=payment,
                                           **places(show, quantity), **more)

    def sale(self, order):
        return self.seller.does("GET", f"orders/{order}/payment")

    def documents(self, order, count):
        def issued():
            sale = self.sale(order)
            return "invoicePending" not in sale and len(sale.get("invoices", [])) == count

        eventually(f"{count} documents", issued)
        return self.sale(order).get("invoices", [])

    def pdf(self, path, person=None):
        answer = self.node.get(path, (person or self.seller).headers)
        return answer.text.encode("latin-1")

    def printed(self, document, person=None):
        return " ".join(text_in(self.pdf(document["url"], person)).split())

    def rows(self, path):
        text = self.seller.call("GET", path).text.removeprefix("\ufeff")
        return list(csv.DictReader(io.StringIO(text)))

    def assert_refused(self, answer, code, field):
        self.assertEqual([picked(each, "code", "field") for each in answer.json["errors"]],
                         [[code, field]])
