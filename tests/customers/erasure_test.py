"""Closing an account erases its address and password hashes from every data directory."""
import re
import signal
import unittest
from concurrent.futures import ThreadPoolExecutor

from program import OPERATOR, eventually
from shop_case import PASSWORD, ShopCase, User
from traces import files_with, rare_address, traces_of


class ErasureCase(ShopCase):
    def setUp(self):
        super().setUp()
        self.settings |= {"journal.erase_delay": "100ms"}

    def close(self, user, password=PASSWORD):
        headers = user.session | {"Idempotency-Key": user.email}
        self.node.call("DELETE", "/api/users/me", {"password": password}, headers, 204)

    def sign_in(self, user, password=PASSWORD):
        body = {"email": user.email, "password": password}
        return self.node.call("POST", "/api/users/signin", body).status

    def current_user(self, user):
        return self.node.get("/api/users/currentuser", user.session).json["currentUser"]

    def wait_until_erased(self, user, data):
        eventually(f"the erasure in {data}", lambda: not traces_of(user.email, self.folder / data))

    def stop(self, node):
        node.process.stop()


class OneNode(ErasureCase):
    def test_a_customer_leaves_no_address_and_no_password_hash(self):
        self.start()
        email, data = rare_address(), self.folder / "data"
        answer = self.node.post("/api/users/signup", {"email": email, "password": PASSWORD},
                                {"Idempotency-Key": "sign-up"})
        ann = User(email, answer.json["id"], answer.session)
        change = {"currentPassword": PASSWORD, "password": "a new secret"}
        ann.session = self.node.post("/api/users/password", change, ann.session, 200).session
        log = b"".join(each.read_bytes() for each in data.glob("db/*.log"))
        hashes = {each[-20:] for each in re.findall(rb"scrypt\$[\w$+/-]{40,}", log)}
        self.assertGreaterEqual(len(hashes), 2)

        ben = self.sign_up(rare_address())
        order = self.buy(ann, ticketId=self.offer(ben))
        self.assertEqual(len(self.mails(ann, "Your ticket")), 1)
        self.stop(self.node)
        self.assertTrue(traces_of(email, data))
        self.start()
        self.close(ann, "a new secret")
        self.wait_until_erased(ann, "data")
        self.assertEqual(files_with(data, *hashes), [])
        self.assertTrue(traces_of(ben.email, data))

        self.kill()
        self.program.run("verify", "data")
        self.program.run("rebuild", "data")
        self.start()
        self.assertIsNone(self.current_user(ann))
        self.assertEqual((self.sign_in(ann, "a new secret"), self.sign_in(ben)), (400, 200))
        self.assertIn(ann.id, self.admin("POST", "lookups", query=order, reason="check").text)
        self.assertNotEqual(self.sign_up(email).id, ann.id)
        self.assertIsNone(self.current_user(ann))

    def test_a_ticket_that_waits_in_the_outbox_is_mailed_before_the_address_is_erased(self):
        quick = {"auth.sign_out_delay_max": "100ms"}
        self.start(quick | {"mail.starttls": "always"})  # the server offers no TLS
        ann, ben = self.sign_up(rare_address()), self.sign_up("ben@example.com")
        self.buy(ann, ticketId=self.offer(ben))
        self.close(ann)
        self.assertEqual((self.sign_in(ann), self.current_user(ann)), (400, None))
        found = self.admin("POST", "lookups", query=ann.id, reason="check")
        self.assertNotIn(ann.email, found.text)
        self.kill()
        self.program.run("verify", "data")
        self.start(quick)
        [mail] = self.mails(ann)
        self.assertTrue(mail.subject.startswith("Your ticket") and mail.pdf)
        self.wait_until_erased(ann, "data")

    def test_a_withheld_gift_has_to_be_fetched_before_a_closing(self):
        self.start()
        ann, ben, seller = (self.sign_up(f"{name}@example.com") for name in ("ann", "ben", "sam"))
        ticket = self.offer(seller)
        self.buy(ann, ticketId=ticket)
        eventually("the transfer", lambda: self.node.call(
            "POST", f"/api/tickets/{ticket}/transfer", {"email": ben.email},
            ann.session).status < 300)
        refusal = self.node.call("DELETE", "/api/users/me", {"password": PASSWORD}, ben.session)
        self.assertIn("Confirm your address", refusal.text)
        self.admin("POST", f"accounts/{ben.id}/close", 409, reason="By letter")
        link = {"token": self.token(ben, "Confirm")}
        self.node.call("POST", "/api/users/confirmation/complete", link)
        self.close(ben)

    def test_the_operator_is_told_of_a_ticket_that_returns_to_a_closed_account(self):
        self.start({"payments.connect": "true"})
        ann, ben, seller = (self.sign_up(f"{name}@example.com") for name in ("ann", "ben", "sam"))
        for payee in map(self.confirm, (ann, seller)):
            self.node.post("/api/seller/onboarding",
                           {"returnUrl": f"http://127.0.0.1:{self.node.port}/sales"},
                           payee.session)
        ticket = self.offer(seller)
        self.buy(ann, ticketId=ticket)
        eventually("the offer", lambda: self.node.call(
            "POST", f"/api/tickets/{ticket}/resale", {"price": 10}, ann.session).status < 300)
        resale = self.buy(ben, ticketId=ticket)
        self.drain()
        self.close(ann)
        self.node.post(f"/api/orders/{resale}/refunds", {}, OPERATOR)
        eventually("the failed mail", lambda: self.outbox()["failed"])
        [failed] = self.outbox()["failed"]
        self.assertEqual(failed["kind"], "resale_undone")
        self.assertIn("stranded tickets", failed["error"])

    def test_an_erasure_that_a_crash_interrupts_ends_after_the_next_start(self):
        del self.settings["journal.erase_delay"]
        self.start()
        ann = self.sign_up(rare_address())
        self.close(ann)
        self.kill()
        self.start()
        self.wait_until_erased(ann, "data")

    def test_a_backup_right_after_a_closing_has_nothing_of_the_account(self):
        del self.settings["journal.erase_delay"]
        self.start()
        ann = self.sign_up(rare_address())
        self.close(ann)
        self.admin("POST", "backup", 201)
        self.assertEqual(traces_of(ann.email, self.folder / "data.backups"), [])

    def test_the_operator_closes_a_blocked_account(self):
        self.start()
        ann = self.sign_up(rare_address())
        self.admin("POST", f"accounts/{ann.id}/block", reason="Fraud")
        closed = self.admin("POST", f"accounts/{ann.id}/close", reason="By letter").json
        self.assertEqual((closed["closed"], closed["blocked"]), (True, True))
        self.wait_until_erased(ann, "data")
        lifted = self.admin("POST", f"accounts/{ann.id}/unblock", reason="Pay out").json
        self.assertEqual((lifted["closed"], lifted["blocked"]), (True, False))
        self.kill()
        self.program.run("verify", "data")

    def test_what_races_a_closing_does_not_stay_on_sale(self):
        self.start({"auth.sign_out_delay_max": "200ms"})
        seller = self.sign_up("seller@example.com")
        ticket = self.offer(seller)

        def keep_listing(user):
            body = {"title": "Late", "price": 1}
            while self.node.call("POST", "/api/tickets", body, user.session).status == 201:
                pass

        for number in range(3):
            user = self.sign_up(f"racer{number}@example.com")
            with ThreadPoolExecutor(1) as pool:
                pool.submit(keep_listing, user)
                self.close(user)
        eventually("only the seller's ticket", lambda: [ticket] == [
            each["id"] for each in self.node.get("/api/tickets").json])


class Cluster(ErasureCase):
    def test_every_replica_erases_also_one_that_was_away_and_they_still_agree(self):
        nodes = self.start_cluster({"backup.kept_max": "1", "auth.sign_out_delay_max": "200ms"})
        ann = self.sign_up(rare_address())
        for data in ("node1", "node2", "node3"):
            eventually("the replica", lambda data=data: traces_of(ann.email, self.folder / data))
        urls = ",".join(f"http://127.0.0.1:{node.port}" for node in nodes)
        self.admin("POST", "backup", 201)
        nodes[2].process.send_signal(signal.SIGSTOP)
        try:
            eventually("new leaders", lambda: self.node.call("GET", "/api/tickets").status == 200)
            self.close(ann)
            self.wait_until_erased(ann, "node1")
            self.wait_until_erased(ann, "node2")
        finally:
            nodes[2].process.send_signal(signal.SIGCONT)
        self.wait_until_erased(ann, "node3")

        for node in nodes:
            node.wait_until_ready()
        self.program.run("cluster", "verify", "--node", urls)
        self.admin("POST", "backup", 201)
        for node in nodes:
            self.stop(node)
        self.assertEqual(traces_of(ann.email, self.folder), [])
        self.program.run("verify", "node1", "--against", "node3")

    def test_of_simultaneous_sign_ups_for_an_address_one_succeeds(self):
        nodes = self.start_cluster({})

        def sign_up(number):
            body = {"email": f"racer{number // 6}@example.com", "password": PASSWORD}
            return body["email"], nodes[number % 3].call("POST", "/api/users/signup", body).status

        with ThreadPoolExecutor(6) as pool:
            outcomes = list(pool.map(sign_up, range(60)))
        self.assertCountEqual(outcomes, [(f"racer{i}@example.com", status) for i in range(10)
                                         for status in (201, 400, 400, 400, 400, 400)])


if __name__ == "__main__":
    unittest.main()
