"""Idempotency-Key and If-Match on every write operation."""
import base64
import re
import unittest
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

from call import content
from cases import case_of
from operations import WRITES
from route_case import RouteCase, eventually
from traces import contents_of

CLUSTER = ("addNode removeNode drainNode undrainNode replaceNode setReplicas balanceLeads "
           "unbalanceLeads moveShard unmoveShard forceNode")

# These accept a key, but do not record it.
UNRECORDED = {
    "It names the wanted state, and must work while a key's shard has no quorum.": CLUSTER,
    "It only starts or ends sessions.": "signIn signOut createVisitor",
    "Its link works once, and a repeat only signs in.": "changeAddress",
    "Its link works once for each key, and a repeat signs in again.": "signInByLink",
    "It stores nothing.": "newSecondFactorSecret",
    "It adds only what is missing.": "addGuestOrders renewSeason",
    "It is a read, and a POST only to keep an address out of logs.":
        "lookUp lookUpTickets searchOrders searchAllOrders",
    "It is a read, and a POST only to keep a token out of logs.":
        "lookUpInvitation tryCode previewGift quoteBasket quoteReturn getGiftCardBalance",
    "It is a read, and a POST only because its text is long.": "previewMessage",
    "An invitation works once, and changes nothing for a member.": "acceptInvitation",
    "A user has one place, and a key would cost a write for each visitor.": "joinQueue leaveQueue",
    "It copies the gateway's present state.": "receiveStripeEvent syncSale startReconciliation",
    "It pays only what is due.": "runPayouts",
    "A repeat is meant to get a new link or new events.":
        "startOnboarding createDashboardLink nextEvents"}

# A repeat of these is refused, because the first request has ended its session.
ENDING_THE_SESSION = {"setSecondFactor"}

# These refuse If-Match: a POST with 400, and a DELETE with 412, because no ETag can match.
UNVERSIONED = {
    "It creates a resource.":
        "signUp createTicket createShow createOrder createPayment createRefund checkIn "
        "createStaffLink rotateTicketKey createServiceToken makeBackup joinQueue joinWaitingList "
        "startOnboarding createDashboardLink startReconciliation createOrganisation inviteMember "
        "createApiKey createProduction copyShow createCode sellAtBoxOffice sendMessage "
        "createVisitor createGuestOrder createGift resendTickets payBasket returnTickets "
        "orderSeason renewSeason orderGiftCard",
    "It is an action on a gift or on the shop's identity, which show no version.":
        "acceptGift setShop setLegalPage setLogo removeLogo",
    "A hall has a tag instead, and the list of sites shows no version.":
        "saveHall deleteHall setSites",
    "A season and the sale of gift cards show no version.":
        "saveSeason deleteSeason setGiftCardSettings",
    "It is an action on an organisation or a production, which show no version.":
        "acceptInvitation setMemberRole removeMember approveOrganisation blockOrganisation "
        "unblockOrganisation addDates publishProduction stopProduction cancelProduction "
        "importProductionSeats requireSecondFactor giveBackOrganisation",
    "It changes only the seats that it names.":
        "holdSeats releaseSeats setSeatKind holdProductionSeats releaseProductionSeats "
        "setProductionSeatKind",
    "It is an action on an account, which shows no version.":
        "signIn signOut changePassword requestPasswordReset resetPassword requestConfirmation "
        "confirmAddress blockAccount unblockAccount closeAccountAsOperator "
        "requestAddressChange changeAddress setLanguage requestSignInLink signInByLink "
        "addGuestOrders newSecondFactorSecret setSecondFactor removeSecondFactor "
        "removeSecondFactorAsOperator addOperator removeOperator",
    "It is a read.":
        "lookUp lookUpTickets lookUpInvitation searchOrders tryCode previewMessage previewGift "
        "searchAllOrders quoteBasket quoteReturn getGiftCardBalance",
    "It is an action on a sale or on the ledger, which show no version.":
        "voidTickets instructOrder instructShow runPayouts moveBuyer setOrderContact "
        "eraseOrderContact relistTickets claimOrder correctAddress recordReceipt recordPayback "
        "moveDeadline setAnswers refundBasket",
    "It reports what has happened at the gateway.": "receiveStripeEvent syncSale settlePayment",
    "It is an action on a subscription or a mail, which show no version.":
        "nextEvents acknowledgeEvents refuseEvents extendLeases replayEvents settleDeadLetter "
        "resendDeadLetter rotateSecret resendMail",
    "A place in a queue changes with every poll.": "leaveQueue",
    "What it deletes never changes, and has no GET.":
        "revokeStaffLink revokeTicketKey revokeServiceToken withdrawInvitation revokeApiKey",
    "The membership is changed by stating the goal.": CLUSTER}

# A second execution of these would make a second id or secret.
CREATING = ("signUp createTicket createShow createOrder createPayment createRefund checkIn "
            "replaceTicketCode transferTicket createStaffLink createServiceToken rotateSecret "
            "rotateTicketKey createOrganisation inviteMember createApiKey createProduction "
            "copyShow createCode sellAtBoxOffice sendMessage createGuestOrder createGift "
            "payBasket returnTickets orderSeason orderGiftCard").split()

# They change by themselves between a request and its repeat.
VOLATILE = {"expiresInMs", "ageMs", "cancellationFinished", "behind"}
CHANGING_IN_ANSWER = {"cancelShow": "version", "extendLeases": "ackWaitMs",
                      "instructShow": "changed"}
SECRET_FIELDS = {"code", "token", "secret", "password", "currentPassword"}
# Their `code` is the seller's own word, which the seller can list at any time.
SELLERS_CODES = {"createCode", "editCode"}

# Their address is erased once its mail is sent. The number of copies varies while that happens.
ERASING = {"requestAddressChange", "requestSignInLink"}


def names_in(reasons):
    return set(" ".join(reasons.values()).split())


def stable(value):
    if isinstance(value, dict):
        return {name: stable(each) for name, each in value.items() if name not in VOLATILE}
    return [stable(each) for each in value] if isinstance(value, list) else value


def outcome(operation, answer):
    changing = CHANGING_IN_ANSWER.get(operation.id)
    return answer.status, stable(answer.json | {changing: None} if changing else content(answer))


def state(call):
    return stable(call.read()) if call.read else None


def other_requests(call):
    if isinstance(call.body, bytes):
        yield replace(call, body=call.body + b"\n")
    else:
        yield replace(call, body=(call.body or {}) | call.other)
    if call.args:
        first = call.args[0]
        yield replace(call, args=call.other_args or (first[:-1] + "10"[first[-1] == "1"],
                                                     *call.args[1:]))


def secrets_of(call, answer):
    found = [value for part in (call.body, content(answer)) if isinstance(part, dict)
             for name, value in part.items() if name in SECRET_FIELDS]
    found += [cookie.split(";")[0].split("=", 1)[1]
              for cookie in answer.headers.get_all("Set-Cookie", [])]
    # The sandbox's cards are names of test cases, which a payment keeps to be retried.
    texts = [text for text in found if text and not text.startswith("tok_")]
    random_parts = [match[0] for text in texts if (match := re.search(r"[\w-]{43}$", text, re.A))]
    return ([text.encode() for text in texts]
            + [base64.urlsafe_b64decode(part + "=") for part in random_parts])


def stored_bytes(shop):
    """The data directory. New records are in write-ahead logs, which are not compressed."""
    block, header, parts = 32768, 7, []
    for file, data in contents_of(shop.folder / "data").items():
        if file.suffix == ".log":  # join the records that cross a block's end
            data = b"".join(data[at + header:at + block] for at in range(0, len(data), block))
        parts.append(data)
    return b"".join(parts)


def copies_of_address(operation, call, **headers):
    """How many the request adds to the data directory, with what is stored after its reply."""
    def count():
        return stored_bytes(call.shop).count(call.address.encode())

    before, counts = count(), []
    call.check(call.send(operation, **headers))

    def is_steady():
        counts.append(count())
        return len(counts) >= 3 and len(set(counts[-3:])) == 1

    eventually("a steady count", is_steady, pause_s=0.05)
    return counts[-1] - before


class Lists(unittest.TestCase):
    def test_the_lists_name_only_write_operations(self):
        listed = names_in(UNRECORDED) | names_in(UNVERSIONED) | set(CREATING)
        self.assertEqual(listed - {operation.id for operation in WRITES}, set())


class Conventions(RouteCase):
    description = "Short, because long text is slow to index"

    def setUp(self):
        super().setUp()
        self.start_without_mail()

    def for_each(self, is_wanted, check):
        for operation in filter(is_wanted, WRITES):
            with self.subTest(operation.id):
                check(operation, case_of(operation)(self))

    def check_that_no_address_is_stored(self, operation):
        """An account stores its own address, so the same request without a key is the measure."""
        def counts():
            keyed, plain = case_of(operation)(self), case_of(operation)(self)
            both = (copies_of_address(operation, keyed, Idempotency_Key=keyed.address),
                    copies_of_address(operation, plain))
            return both if min(both) >= 0 else None

        # A stored key adds a copy every time, and a write in the background only now and then.
        rounds = [eventually("counts that no compaction has lowered", counts) for _ in range(3)]
        self.assertLessEqual(*(sorted(each)[1] for each in zip(*rounds)), rounds)

    def check_that_the_address_is_erased(self, operation):
        call = case_of(operation)(self)
        call.check(call.send(operation, Idempotency_Key=call.address))
        eventually("the erasure", lambda: call.address.encode() not in stored_bytes(call.shop))

    def test_a_repeat_takes_effect_once_and_its_key_stores_no_secret(self):
        secrets = []

        def check(operation, call):
            key = str(uuid.uuid4())
            first = call.send(operation, Idempotency_Key=key)
            call.check(first)
            if operation.id not in SELLERS_CODES:
                secrets.extend((operation.id, call.shop, each) for each in secrets_of(call, first))
            after = state(call)
            repeat = call.send(operation, Idempotency_Key=key)
            self.assertEqual(outcome(operation, repeat), outcome(operation, first))
            if "Set-Cookie" in first.headers and first.status != 204:  # it starts a session
                call.shop.node.get("/api/users/me", repeat.session)
            for other in other_requests(call):
                refusal = other.send(operation, Idempotency_Key=key)
                self.assertEqual(refusal.status, 422, refusal.text[:300])
            self.assertEqual(state(call), after)
            if call.undo:
                call.undo()
                undone = state(call)
                self.assertNotEqual(undone, after)
                self.assertEqual(call.send(operation, Idempotency_Key=key).status, first.status)
                self.assertEqual(state(call), undone)
            if operation.id in ERASING:
                self.check_that_the_address_is_erased(operation)
            elif call.address:
                self.check_that_no_address_is_stored(operation)

        def check_stored():
            shops = (self, self.with_mail, self.with_ticket_mail)
            stored = {shop: stored_bytes(shop) for shop in shops}
            self.assertEqual([name for name, shop, secret in secrets if secret in stored[shop]], [])
            return stored[self]

        # An erasure moves the records into compressed tables, so those that erase come last.
        closings = {"closeAccount", "closeAccountAsOperator", "withdrawInvitation", "setMemberRole",
                    "removeMember", "setOrderContact", "eraseOrderContact"}
        others = {*names_in(UNRECORDED), *ENDING_THE_SESSION, *closings}
        self.for_each(lambda each: each.id not in others, check)
        self.assertTrue(self.seller.email.encode() in check_stored(), "the records are unreadable")
        self.for_each(lambda each: each.id in closings, check)
        check_stored()

    def test_simultaneous_repeats_create_once(self):
        def check(operation, call):
            key = str(uuid.uuid4())
            with ThreadPoolExecutor(4) as pool:
                answers = list(pool.map(lambda _: call.send(operation, Idempotency_Key=key),
                                        range(4)))
            for answer in answers:
                call.check(answer)
            names = "id", "orderId", "basketId", "code", "token", "secret"
            made = [{name: answer.json.get(name) for name in names} for answer in answers]
            self.assertEqual(made, made[:1] * 4)

        self.for_each(lambda operation: operation.id in CREATING, check)

    def test_the_other_writes_accept_a_key(self):
        def check(operation, call):
            call.check(call.send(operation, Idempotency_Key="key"))
            self.assertEqual(call.send(operation, Idempotency_Key="key").status, call.status)

        self.for_each(lambda operation: operation.id in names_in(UNRECORDED), check)

    def test_a_repeat_from_an_ended_session_changes_nothing(self):
        def check(operation, call):
            call.check(call.send(operation, Idempotency_Key="key"))
            after = state(call)
            self.assertEqual(call.send(operation, Idempotency_Key="key").status, 401)
            self.assertEqual(state(call), after)

        self.for_each(lambda operation: operation.id in ENDING_THE_SESSION, check)

    def test_if_match_needs_the_current_version(self):
        def check(operation, call):
            self.assertTrue(call.resource, "name the case's resource, or list it in UNVERSIONED")
            before = state(call)
            tag = call.shop.node.get(call.resource, call.owner or call.headers).headers["ETag"]
            version = re.match(r'(?:W/)?"(\d{1,3})[".]', tag)
            stale = int(version[1]) - 1 if version and version[1] != "0" else 999
            refusal = call.send(operation, If_Match=f'"{stale}"')
            self.assertEqual(refusal.status, 412, refusal.text[:300])
            self.assertEqual(state(call), before)
            call.check(call.send(operation, If_Match=tag))

        self.for_each(lambda operation: operation.id not in names_in(UNVERSIONED), check)

    def test_if_match_is_never_ignored(self):
        def check(operation, call):
            refusal = call.send(operation, If_Match='"999"')
            self.assertEqual(refusal.status, 400 if operation.method == "POST" else 412)
            self.assertIn("If-Match", refusal.text)

        self.for_each(lambda operation: operation.id in names_in(UNVERSIONED), check)


if __name__ == "__main__":
    unittest.main()
