"""Mail and PDFs, against aiosmtpd and zbar."""
import re
import signal
import ssl
import subprocess
import time
import threading
import unittest
import urllib.error
from concurrent.futures import ThreadPoolExecutor

from aiosmtpd.smtp import AuthResult  # type: ignore

from mail_server import codes_in, parse, text_in
from shop_case import CHEAP, OPERATOR, PUBLIC_URL, ROOT, ShopCase, eventually


def bold_texts_in(pdf):
    page = subprocess.check_output(["pdftohtml", "-xml", "-i", "-stdout", "-", "page"], input=pdf)
    return re.findall("<b>(.*?)</b>", page.decode())


def pixels_per_module(pdf, folder):
    """The first row of a QR code begins with seven dark modules."""
    subprocess.run(["pdfimages", "-", folder / "code"], input=pdf, check=True)
    _format, _size, pixels = (folder / "code-000.pbm").read_bytes().split(b"\n", 2)
    bits = "".join(f"{byte:08b}" for byte in pixels)
    return len(re.match("0+|1+", bits)[0]) / 7


class Mails(ShopCase):
    def people(self):
        return self.sign_up("seller@example.com"), self.sign_up("buyer@example.com")

    def codes(self, order, user):
        return [t["code"] for t in self.node.get(f"/api/orders/{order}/tickets", user.session).json]

    def test_the_other_nodes_render_the_pdfs_and_a_frozen_one_loses_no_mail(self):
        nodes = self.start_cluster({"journal.shard_count": "1", "mail.workers": "1"})
        seller, buyer = self.people()
        wanted = {"showId": self.publish(seller), "items": [{"category": "Floor", "quantity": 2}]}

        def count(node, name):
            metrics = node.get("/metrics", OPERATOR).text
            return float(metrics.split(f"\nusher_mail_{name} ")[1].split()[0])

        def backlog(size):
            """The mail server confirms nothing until these orders are paid."""
            paid = threading.Event()
            self.server.on_mail = lambda mail: paid.wait() and self.server.mails.append(mail)
            try:
                return [self.buy(buyer, **wanted) for _ in range(size)]
            finally:
                paid.set()

        orders = backlog(4)
        self.drain()
        *others, self.node = sorted(nodes, key=lambda node: count(node, "sent_total"))
        self.assertTrue(all(count(node, "pdfs_total") for node in others))
        others[0].process.send_signal(signal.SIGSTOP)
        try:
            orders += backlog(3)
            mails = {mail.headers["Message-ID"]: mail for mail in self.mails(buyer, "Your ticket")}
        finally:
            others[0].process.send_signal(signal.SIGCONT)
        self.assertCountEqual([codes_in(mail.pdf) for mail in mails.values()],
                              [self.codes(order, buyer) for order in orders])
        self.assertTrue(all("Town Hall" in text_in(mail.pdf) for mail in mails.values()))

    def test_sale_transfer_and_refund_each_mail_once(self):
        self.start()
        seller, buyer = self.people()
        friend = self.confirm(self.sign_up("zoë@example.com"))
        ticket = self.offer(seller)
        order = self.buy(buyer, ticketId=ticket)
        [confirmation] = self.mails(buyer, "Your ticket: Jazz")
        self.assertEqual(codes_in(confirmation.pdf), self.codes(order, buyer))
        self.assertIn(f"{PUBLIC_URL}/orders/{order}", confirmation.text)
        [sale] = self.mails(seller, "Sold: Jazz")
        self.assertIn("12.50 USD", sale.text)
        self.assertEqual(sale.pdf, b"")
        self.node.call("GET", f"/api/orders/{order}/tickets.pdf", None, seller.session, 401)

        self.node.post(f"/api/tickets/{ticket}/transfer", {"email": friend.email}, buyer.session,
                       200)
        [gift] = self.mails(friend, "You received")
        self.assertNotEqual(codes_in(gift.pdf), codes_in(confirmation.pdf))
        self.assertEqual(codes_in(gift.pdf),
                         codes_in(self.download(f"/api/tickets/{ticket}/ticket.pdf", friend)))
        self.assertEqual(len(self.mails(buyer, "Ticket transferred")), 1)
        self.node.call("GET", f"/api/orders/{order}/tickets.pdf", None, buyer.session, 409)

        self.node.post(f"/api/orders/{order}/refunds", {}, seller.session)
        [refund] = self.mails(buyer, "Refund: Jazz")
        self.assertIn("12.50 USD", refund.text)
        self.kill()
        self.program.run("verify", "data")

    def test_titles_in_any_script_stay_text_and_leave_the_code_readable(self):
        self.start()
        seller, buyer = self.people()
        titles = ["春の音楽会", "Łódź Jazz", "ليلة الطرب", "W" * 200, "<b>&amp; =?utf-8?q?x?="]
        orders = []
        for title in titles:
            show = self.publish(seller, title=title, organizer="Music Society")
            orders.append(self.buy(buyer, showId=show,
                                   items=[{"category": "Floor", "quantity": 2}]))
        for title, order in zip(titles, orders):
            with self.subTest(title):
                [mail] = self.mails(buyer, f"Your tickets: {title}")
                self.assertIn(title, mail.text)
                self.assertEqual(codes_in(mail.pdf), self.codes(order, buyer))
                printed = "".join(text_in(mail.pdf).split())
                for fact in (title, "14 Jun 2037, 19:30", "Asia/Kolkata", "Town Hall",
                             "General admission", "Music Society"):
                    self.assertEqual(printed.count(fact.replace(" ", "")), 2, (fact, printed))

    def test_a_ticket_has_a_bold_title_and_contact_line_and_a_sharp_code(self):
        self.start()
        self.admin("PUT", "shop", name="Town Theatre")
        seller, buyer = self.people()
        order = self.buy(buyer, ticketId=self.offer(seller))
        pdf = self.download(f"/api/orders/{order}/tickets.pdf", buyer)
        self.assertEqual(bold_texts_in(pdf), ["Jazz", "Town Theatre"])
        # With fewer, the code blurs in a viewer that smooths images.
        self.assertGreaterEqual(pixels_per_module(pdf, self.program.folder), 4)

    def test_calendar_links_use_the_public_url(self):
        self.start({"server.public_url": PUBLIC_URL + "/"})
        seller = self.sign_up("seller@example.com")
        show = self.publish(seller)
        calendar = self.download(f"/api/shows/{show}/calendar.ics", seller).decode()
        self.assertIn(f"{PUBLIC_URL}/shows/{show}", calendar.replace("\r\n ", ""))

    def test_a_title_cannot_add_a_header_or_a_recipient(self):
        self.start({"server.profile": "course", "mail.enabled": "true"})
        seller, buyer = self.people()
        self.buy(buyer, ticketId=self.offer(seller, "A\r\nBcc: x@example.com\r\n\r\n.\r\nB"))
        [mail] = self.mails(buyer, "Your ticket: A")
        self.assertNotIn("Bcc", mail.headers)
        self.assertTrue(mail.subject.endswith("B"))

    def test_one_confirmation_arrives_after_silence_a_crash_and_a_451(self):
        self.start()
        seller, buyer = self.people()
        self.drain()
        self.server.silent = True
        self.server.with_each_connection(lambda connection: connection.close())
        before = self.server.connections
        order = self.buy(buyer, ticketId=self.offer(seller))
        eventually("an attempt", lambda: self.server.connections > before)
        self.assertEqual(len(self.codes(order, buyer)), 1)
        self.assertEqual(self.outbox()["waiting"], 2)
        self.kill()
        self.server.silent = False
        self.server.refusals = ["451 Try again later"]
        self.start()
        self.assertEqual(len(self.mails(buyer, "Your ticket")), 1)
        self.assertEqual(len(self.mails(seller, "Sold")), 1)
        self.node.wait_for_log("answered 451")

    def test_a_dead_server_is_probed_instead_of_tried_for_every_mail(self):
        self.server.silent = True
        self.start({"mail.timeout": "10m"})
        for number in range(40):
            self.sign_up(f"user{number}@example.com")
        self.node.process.terminate()
        self.assertEqual(self.node.process.wait(), 0)
        self.server.silent = False
        self.server.refusals = ["421 Going down"] * 100
        self.start({"mail.workers": "1"})
        eventually("two attempts", lambda: len(self.server.refusals) <= 98)
        self.assertEqual(self.outbox()["waiting"], 40)
        self.assertGreater(len(self.server.refusals), 80)
        self.server.refusals = []
        self.drain()
        self.assertEqual(len({mail.to for mail in self.server.mails}), 40)

    def test_an_unknown_recipient_is_dropped_and_not_logged(self):
        self.start()
        self.assertEqual(self.mails(self.sign_up("unknown@example.com")), [])
        self.assertEqual(self.server.connections, 1)
        self.node.wait_for_log("550 [address] does not exist")
        self.assertNotIn("unknown@", self.node.log())

    def test_mail_waits_while_the_senders_quota_is_used_up(self):
        self.start()
        seller, buyer = self.people()
        self.drain()
        self.server.refusals = ["554 Daily quota of <shop@example.com> exceeded"] * 1000
        for _ in range(5):
            self.buy(buyer, ticketId=self.offer(seller))
        failed = eventually("a failure",
                            lambda: [mail for mail in self.outbox()["next"] if "error" in mail])
        self.assertEqual(failed[0]["error"],
                         "The mail server answered 554 Daily quota of [address] exceeded")
        self.assertEqual(self.outbox()["waiting"], 10)
        self.server.refusals = []
        self.assertEqual(len(self.mails(buyer, "Your ticket")), 5)

    def test_a_connection_is_reused_and_reopened_and_never_delays_a_stop(self):
        self.start({"mail.workers": "1", "mail.timeout": "10m"})
        for number in range(6):
            self.sign_up(f"user{number}@example.com")
        self.drain()
        self.assertEqual((len(self.server.mails), self.server.connections), (6, 1))
        self.server.with_each_connection(lambda connection: connection.close())
        self.assertEqual(len(self.mails(self.sign_up("late@example.com"))), 1)
        self.server.with_each_connection(lambda connection: connection.pause_reading())
        self.node.process.terminate()
        self.assertEqual(self.node.process.wait(60), 0)

    def test_mail_over_the_sending_rate_waits(self):
        self.start({"mail.per_minute_max": "1"})
        began = time.monotonic()
        for number in range(4):
            self.sign_up(f"user{number}@example.com")
        eventually("the first mail", lambda: self.server.mails)
        time.sleep(1.5)  # three polls of the outbox
        self.assertLessEqual(len(self.server.mails), 1 + (time.monotonic() - began + 1) // 60)
        self.kill()
        self.start()
        self.drain()
        self.assertEqual(len({mail.to for mail in self.server.mails}), 4)

    def test_the_sender_has_a_name_and_a_reply_address(self):
        for number, (name, shown) in enumerate([
                ("Hall, Box Office", '"Hall, Box Office"'), ("Théâtre Łódź", "Théâtre Łódź"),
                ('The "Old" Hall', r'"The \"Old\" Hall"')]):
            self.start({"mail.from": "shop@example.com", "mail.from_name": name,
                        "mail.reply_to": "help@example.com"})
            [mail] = self.mails(self.sign_up(f"user{number}@example.com"))
            self.assertEqual(mail.headers["From"], f"{shown} <shop@example.com>")
            self.assertEqual(mail.headers["Reply-To"], "help@example.com")
            self.kill()

    def test_an_address_that_is_not_ascii_waits_for_a_server_with_smtputf8(self):
        self.start_mail_server(enable_SMTPUTF8=False)
        self.start()
        self.assertEqual(len(self.mails(self.sign_up("ann@example.com"))), 1)
        zoe = self.sign_up("zoë@example.com")
        self.assertIn("lacks SMTPUTF8",
                      eventually("a failure", lambda: self.outbox()["next"][0].get("error")))
        self.assertEqual(self.server.recipients, ["ann@example.com"])
        self.kill()
        self.start_mail_server()
        self.start()
        self.assertEqual(len(self.mails(zoe)), 1)

    def test_aliases_do_not_use_up_the_links_of_the_plain_address(self):
        self.start()
        for number in range(6):
            alias = self.sign_up(f"owner+{number}@example.com")
            self.node.post("/api/users/password-reset", {"email": alias.email}, expect=202)
        self.drain()
        owner = self.sign_up("owner@example.com")
        self.node.post("/api/users/password-reset", {"email": owner.email}, expect=202)
        self.assertEqual(sorted(mail.subject for mail in self.mails(owner)),
                         ["Confirm your e-mail address", "Reset your password"])

    def test_a_refusal_to_relay_keeps_the_mail(self):
        self.start()
        self.sign_up("remote@example.com")
        self.assertIn("550", eventually("a failure", lambda: self.outbox()["next"][0].get("error")))

    def test_no_address_can_be_flooded(self):
        self.start({"mail.per_address_max": "2"})
        seller, buyer = self.people()
        for number in range(8):
            self.sign_up(f"victim+{number}@example.com")
            self.node.post("/api/users/password-reset", {"email": buyer.email}, expect=202)
        self.buy(self.sign_up("other@example.com"), ticketId=self.offer(seller))
        orders = [self.buy(buyer, ticketId=self.offer(seller)) for _ in range(3)]
        self.assertEqual(len(self.mails(buyer, "Your ticket")), 3)
        self.assertEqual(len(self.mails(buyer, "Reset")), 3)
        self.assertEqual(len(self.mails(seller, "Sold")), 2)
        self.assertEqual(sum(mail.to.startswith("victim") for mail in self.server.mails), 5)

        for order in orders:
            self.node.post(f"/api/orders/{order}/refunds", {}, seller.session)
        [kept] = eventually("a deferred notice",
                            lambda: [mail for mail in self.outbox()["next"] if "error" in mail])
        self.assertEqual(kept["kind"], "refund")
        self.assertIn("mail.per_address_max", kept["error"])
        self.assertNotIn("could not be sent", self.node.log())

    def test_starttls_checks_the_certificate_and_logs_in(self):
        subprocess.run("openssl req -x509 -newkey ed25519 -nodes -keyout key -out cert -subj "
                       "/CN=mail -addext subjectAltName=IP:127.0.0.1".split(),
                       cwd=self.folder, check=True, capture_output=True)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.folder / "cert", self.folder / "key")
        self.start_mail_server(
            tls_context=context, require_starttls=True, auth_required=True,
            authenticator=lambda *given: AuthResult(success=given[-1] == (b"shop", b"se cret")))
        self.program.environment["SMTP_PASSWORD"] = "se cret"
        self.settings |= {"mail.starttls": "always", "mail.smtp_user": "shop"}
        self.start()
        user = self.sign_up("ann@example.com")
        self.assertIn("certificate",
                      eventually("a failure", lambda: self.outbox()["next"][0].get("error")))
        self.kill()
        self.start({"mail.ca_file": "cert"})
        self.assertEqual(len(self.mails(user)), 1)

    def test_the_course_profile_queues_nothing_and_old_orders_are_never_mailed(self):
        self.settings = CHEAP | {"mail.folder": "mail"}
        self.start({}, "--config", str(ROOT / "config/course.toml"))
        seller, buyer = self.people()
        self.buy(buyer, ticketId=self.offer(seller))
        self.kill()
        self.program.run("rebuild", "data")
        self.start()
        self.node.post("/api/users/password-reset", {"email": buyer.email}, expect=202)
        self.drain()
        [file] = (self.folder / "mail").glob("*.eml")
        self.assertIn(f"127.0.0.1:{self.node.port}/auth/reset#", parse(file.read_bytes()).text)
        self.node.wait_for_log(".eml files")

    def test_a_shop_without_mail_offers_no_reset(self):
        self.start({"mail.enabled": "false"})
        self.assertFalse(self.node.get("/api/users/password-reset").json["available"])
        self.node.post("/api/users/password-reset", {"email": "ann@example.com"}, expect=409)

    def test_users_take_turns_at_downloads(self):
        self.start({"mail.enabled": "false"})
        seller, greedy = self.people()
        modest = self.sign_up("modest@example.com")
        show = self.publish(seller)
        orders = {user.email: self.buy(user, showId=show,
                                       items=[{"category": "Floor", "quantity": quantity}])
                  for user, quantity in [(greedy, 30), (modest, 1)]}
        finished = []

        def download(user):
            self.download(f"/api/orders/{orders[user.email]}/tickets.pdf", user)
            finished.append(user)

        with ThreadPoolExecutor(20) as pool:
            large = [pool.submit(download, greedy) for _ in range(20)]
            eventually("the first download", lambda: finished)
            download(modest)
            for each in large:
                each.result()
        self.assertLess(finished.index(modest), 15)  # in one queue it would come last

    def test_downloads_over_the_limits_are_refused(self):
        self.start({"pdf.queue_max": "1", "mail.enabled": "false"})
        seller, buyer = self.people()
        path = f"/api/orders/{self.buy(buyer, ticketId=self.offer(seller))}/tickets.pdf"

        def attempt(_):
            try:
                return self.download(path, buyer)[:4]
            except urllib.error.HTTPError as error:
                return error.code

        with ThreadPoolExecutor(16) as pool:
            self.assertEqual(set(pool.map(attempt, range(100))), {b"%PDF", 429, 503})


if __name__ == "__main__":
    unittest.main()
