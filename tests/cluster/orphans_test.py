"""`usher verify` reports a paid order whose buyer's account is missing."""
import json
import os
import time
import unittest

from grown_test import Case
from loopback import Node, eventually, usher


def user_id(age_s):
    return f"{int(time.time()) - age_s:08x}{os.urandom(8).hex()}"


class Orphans(Case):
    def verify_after_a_purchase_by(self, buyer, has_accounts=True):
        """The buyer's session is valid, as it is after a restore that lost the account."""
        node = Node(self.stack, self.folder, 1)
        node.start()
        eventually(node.is_ready)
        if has_accounts:
            account = {"email": "ann@example.com", "password": "secret"}
            self.assertEqual(node.ask("POST", "/api/users/signup", account)[0], 201)
        self.order = node.create("/api/orders", {"ticketId": node.offer()}, buyer)
        node.create("/api/payments", {"orderId": self.order, "token": "tok_visa"}, buyer)
        node.kill()
        status, text = usher("verify", node.data, "--json")
        return status, json.loads(text)

    def test_an_account_that_should_be_among_the_last_records_is_a_finding(self):
        buyer = user_id(age_s=5)
        status, report = self.verify_after_a_purchase_by(buyer)
        self.assertEqual((status, report["findings"]), (1, [{
            "what": f"order {self.order} is paid, but the account {buyer} of its buyer "
                    "is missing"}]))

    def test_an_older_one_is_only_counted(self):
        status, report = self.verify_after_a_purchase_by(user_id(age_s=700))
        self.assertEqual((status, report["buyersWithoutAccount"]), (0, 1))

    def test_a_shop_whose_sessions_all_come_from_elsewhere_has_no_orphans(self):
        status, report = self.verify_after_a_purchase_by(user_id(age_s=5), has_accounts=False)
        self.assertEqual((status, report.get("buyersWithoutAccount")), (0, None))


if __name__ == "__main__":
    unittest.main()
