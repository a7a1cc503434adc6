"""Who shares an allowance, and who is counted alone (docs/reference/allowances.md)."""
import unittest

from fair_shop import (SHOW, FairShop, PatientBrowser, Team, eventually, link_of, new_network,
                       outcome, places, together)

TOO_MANY_PLACES = "400 too_many_unpaid_places"


class Networks(FairShop):
    def setUp(self):
        super().setUp()
        self.network = new_network()
        self.show = self.seller.publish(capacity=1000)

    def neighbour(self, **more):
        return PatientBrowser(self, self.network, **more)

    def use_up_the_places(self):
        for _ in range(2):
            self.assertEqual(outcome(self.neighbour().order_as_guest(self.show, 50)), "201")

    def test_a_school_class_buys_at_once_without_any_mail_first(self):
        pupils = [self.neighbour() for _ in range(30)]
        together(*(lambda pupil=pupil: pupil.buy_as_guest(self.show) for pupil in pupils))
        self.assertEqual(self.available(self.show), 970)
        self.assertEqual([mail.subject[:11] for mail in self.mails(pupils[0], "")], ["Your ticket"])

    def test_declines_of_neighbours_stop_nobody_who_has_paid_or_proved_an_address(self):
        guest, account, proved = self.neighbour(), self.neighbour().sign_up(), self.neighbour()
        guest.buy_as_guest(self.show)
        account.book(self.show)
        for _ in range(30):
            stranger = self.neighbour()
            order = stranger.order_as_guest(self.show).json
            self.assertEqual(stranger.pay_as_guest(order, "tok_chargeDeclined").status, 402)
        guest.buy_as_guest(self.show)
        account.book(self.show)

        order = proved.order_as_guest(self.show).json
        self.assertEqual(outcome(proved.pay_as_guest(order)), "429 too_many_declines")
        self.assertEqual(outcome(proved.prove().pay_as_guest(order)), "201")

        impostor = self.neighbour(email=guest.email)
        order = impostor.order_as_guest(self.show).json
        self.assertEqual(outcome(impostor.pay_as_guest(order)), "429 too_many_declines")

    def test_declines_stay_limited_for_a_proved_mailbox_and_its_aliases(self):
        outcomes = []
        for tester in [self.browser(email=f"tester+{n}@example.com").prove() for n in range(4)] * 2:
            order = tester.hold(self.show)
            outcomes += [tester.tries("POST", "payments", orderId=order["id"],
                                      token="tok_chargeDeclined")[:3] for _ in range(5)]
        self.assertEqual(outcomes, ["402"] * 30 + ["429"] * 10)

    def test_after_abandoned_orders_a_guest_proves_an_address_and_buys(self):
        for _ in range(80):
            stranger = self.neighbour()
            order = stranger.order_as_guest(self.show).json
            stranger.does("DELETE", f"orders/{order['orderId']}", headers=link_of(order))
        guest = self.neighbour()
        refusal = guest.order_as_guest(self.show)
        self.assertEqual(outcome(refusal), "429 too_many_holds")
        self.assertIn("Confirm your e-mail address", refusal.text)
        self.assertEqual(len(guest.prove().book(self.show, 2)), 2)

    def test_a_payment_frees_its_session_from_the_network_but_not_its_address(self):
        payer = self.neighbour()
        payer.buy_as_guest(self.show)
        self.use_up_the_places()
        self.assertEqual(outcome(self.neighbour(email=payer.email).order_as_guest(self.show)),
                         TOO_MANY_PLACES)
        payer.buy_as_guest(self.show)

    def test_a_payer_has_one_allowance_under_all_addresses(self):
        payer = self.neighbour()
        payer.buy_as_guest(self.show)
        self.use_up_the_places()
        self.assertEqual([outcome(payer.order_as_guest(self.show, 25, f"other{n}@example.com"))
                          for n in range(3)], ["201", "201", TOO_MANY_PLACES])

    def test_unconfirmed_accounts_count_as_guests(self):
        accounts = [self.neighbour().sign_up() for _ in range(10)]
        self.assertEqual([each.tries_to_hold(self.show, 50) for each in accounts],
                         ["201"] * 2 + [TOO_MANY_PLACES] * 8)
        self.assertEqual(outcome(self.neighbour().order_as_guest(self.show)), TOO_MANY_PLACES)
        self.assertEqual(accounts[-1].prove().tries_to_hold(self.show, 50), "201")

    def test_aliases_of_a_mailbox_count_together(self):
        aliases = ["ann.lee@gmail.com", "AnnLee+2@googlemail.com", "a.nnlee@gmail.com"]
        self.assertEqual([self.browser(email=each).prove().tries_to_hold(self.show, 25)
                          for each in aliases], ["201", "201", TOO_MANY_PLACES])

    def test_free_tickets_are_unpaid_until_the_address_is_proved(self):
        free = self.seller.publish(capacity=1000, price=0)
        guests = [self.neighbour() for _ in range(10)]
        answers = [guest.order_as_guest(free, 50) for guest in guests]
        self.assertEqual(list(map(outcome, answers)), ["201"] * 2 + [TOO_MANY_PLACES] * 8)
        guest, order = guests[0], answers[0].json
        path = f"orders/{order['orderId']}"
        waiting = guest.does("GET", path, headers=link_of(order))
        self.assertEqual((waiting["status"], waiting["awaitsProof"]), ("created", True))
        self.assertEqual(outcome(guest.pay_as_guest(order)), "403 address_unconfirmed")

        token = self.link_token(guest, "Confirm your free tickets")
        self.assertEqual(guest.does("POST", "users/link/complete", token=token)["orderIds"],
                         [order["orderId"]])
        self.assertEqual(len(guest.does("GET", f"{path}/tickets")), 50)
        self.assertEqual(self.member().hold(free)["status"], "complete")

    def test_neither_a_payment_nor_another_mailbox_completes_a_guests_free_order(self):
        free, guest = self.seller.publish(price=0), self.neighbour()
        guest.buy_as_guest(self.show)
        order = guest.prove().order_as_guest(free, email="other@example.com").json
        self.assertEqual(outcome(guest.pay_as_guest(order)), "403 address_unconfirmed")

    def test_an_unconfirmed_account_gets_free_tickets_by_the_same_link(self):
        free, account = self.seller.publish(price=0), self.neighbour().sign_up()
        order = account.hold(free)
        self.assertEqual(account.tries_to_pay(order), "403 address_unconfirmed")
        account.does("POST", "users/link/complete",
                     token=self.link_token(account, "Confirm your free tickets"))
        self.assertEqual(account.does("GET", f"orders/{order['id']}")["status"], "complete")

    def test_only_a_proved_buyer_joins_a_waiting_list(self):
        show, account = self.seller.publish(capacity=1), self.neighbour().sign_up()
        self.member().book(show)
        self.assertEqual(account.tries("POST", f"shows/{show}/waiting-list", quantity=1),
                         "403 address_unconfirmed")
        self.assertEqual(self.neighbour().prove().wait_for(show)["position"], 1)


class Lapsing(FairShop):
    settings = FairShop.settings | {"orders.lifetime": "1s"}

    def test_free_tickets_of_an_unproved_address_go_back_on_sale(self):
        free = self.seller.publish(capacity=50, price=0)
        guest = self.browser()
        self.assertEqual(outcome(guest.order_as_guest(free, 50)), "201")
        eventually("the places", lambda: self.available(free) == 50)
        self.assertEqual(guest.prove().opened, [])


class Queues(FairShop):
    settings = FairShop.settings | {"waiting_room.grace": "1s"}

    def turn(self, buyer, show):
        eventually("a turn", lambda: buyer.queue(show)["status"] == "admitted")

    def test_one_turn_has_one_limit_under_any_addresses_and_accounts(self):
        show, tout = self.seller.publish(waitingRoom=8, limitPerBuyer=4), self.browser()
        self.turn(tout, show)
        self.assertEqual([outcome(tout.order_as_guest(show, 4, f"tout{n}@example.com"))
                          for n in range(10)], ["201"] + ["400 buyer_limit"] * 9)
        self.assertEqual(self.member().tries("POST", "orders", **places(show),
                                             headers={"Usher-Visitor-Token": tout.visitor}),
                         "400 buyer_limit")

    def test_a_guest_keeps_the_turn_after_signing_in(self):
        show, guest = self.seller.publish(waitingRoom=8), self.browser()
        self.turn(guest, show)
        self.assertEqual(guest.prove().tries_to_hold(show), "403 waiting_room")
        guest.does("POST", "orders", headers={"Usher-Visitor-Token": guest.visitor}, **places(show))

    def test_a_show_that_needs_an_account_refuses_an_unconfirmed_one_when_it_joins(self):
        show = self.seller.publish(waitingRoom=8, needsAccount=True)
        account = self.browser().sign_up()
        self.assertEqual(account.tries("POST", f"shows/{show}/queue"), "403 account_required")
        self.assertEqual(account.prove().tries("POST", f"shows/{show}/queue"), "200")

    def test_a_script_with_many_tokens_leaves_others_their_turns(self):
        show, network = self.seller.publish(waitingRoom=8), new_network()
        tokens = [self.browser(network) for _ in range(50)]
        for each in tokens:
            each.queue(show)
        self.turn(self.browser(), show)
        neighbour = self.browser(network)
        self.assertTrue(neighbour.queue(show)["standby"])
        [date] = self.seller.does("GET", "seller/dates?waitingRoom=true")
        self.assertEqual(date["queue"]["waiting"] + date["queue"]["shopping"], 52)
        self.turn(neighbour.prove(), show)
        self.assertLessEqual(sum(each.queue(show)["status"] == "admitted" for each in tokens), 2)


class Unapproved(FairShop):
    def invitations(self, seller, organisation, count):
        return [seller.tries("POST", f"organisations/{organisation}/invitations", role="door",
                             email=f"stranger{n}@example.com") for n in range(count)]

    def test_it_invites_only_a_few_over_all_its_organisations(self):
        seller = self.member()
        first, second = (Team(self, seller).id for _ in range(2))
        self.assertEqual(self.invitations(seller, first, 6),
                         ["201"] * 5 + ["429 allowance_used_up"])
        self.assertEqual(self.invitations(seller, second, 1), ["429 allowance_used_up"])
        self.approve(second)
        self.assertEqual(self.invitations(seller, second, 6), ["201"] * 6)

    def test_it_stores_only_a_quota_of_bytes(self):
        seller = self.member()
        dates = [f"2037-{month:02}-{day:02}T19:30" for month in range(1, 13)
                 for day in range(1, 29)]
        draft = seller.does("POST", "productions", title="Hamlet", venue="Hall", timeZone="UTC",
                            dates=dates, categories=[{"name": "Stalls", "price": 20}])["id"]

        def upload(seats):
            plan = "row,seat,category\n" + "".join(f"{n // 50},{n % 50},Stalls\n"
                                                   for n in range(seats))
            return outcome(self.node.call("PUT", f"/api/productions/{draft}/seats", plan.encode(),
                                          seller.headers | {"Content-Type": "text/csv"}))

        self.assertEqual(upload(50_000), "429 allowance_used_up")
        self.assertEqual(upload(500), "200")


class Hidden(FairShop):
    def test_seats_and_plan_name_a_hidden_category_only_to_members(self):
        categories = [{"name": "Stalls", "price": 20},
                      {"name": "Sponsors", "price": 7.77, "hidden": True}]
        show = self.seller.does("POST", "shows", **SHOW, categories=categories)["id"]
        self.node.call("PUT", f"/api/shows/{show}/seats",
                       b"row,seat,category\nA,1,Stalls\nA,2,Sponsors\n",
                       self.seller.headers | {"Content-Type": "text/csv"}, 200)
        self.seller.does("POST", f"shows/{show}/publish")
        for path in (f"shows/{show}/seats", f"shows/{show}/plan", f"shows/{show}"):
            with self.subTest(path):
                self.assertIn("Sponsors", self.seller.call("GET", path).text)
                self.assertNotRegex(self.browser().call("GET", path).text, r"Sponsors|7\.77")

    def test_the_box_office_refunds_its_sale_but_does_not_void_it(self):
        team = Team(self, self.seller)
        self.approve(team.id)
        clerk, show = team.add("box_office"), team.owner.publish()
        sale = clerk.does("POST", "box-office/sales", payment="cash", **places(show))["orderId"]
        self.assertEqual(clerk.tries("POST", f"orders/{sale}/void", reason="Gone"),
                         "403 role_forbids")
        self.assertEqual(clerk.tries("POST", f"orders/{sale}/refunds", relist=True), "201")


if __name__ == "__main__":
    unittest.main()
