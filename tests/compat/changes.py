"""How release 0.6.0 deliberately differs from what earlier releases recorded. See CHANGELOG.md."""
import base64
import hmac
import json
import re
from typing import Any

STRONG_PASSWORD = "green ferry harbour"
SETS_PASSWORD = ("POST /users/signup", "POST /users/password",
                 "POST /users/password-reset/complete")
TEST_NOTICE = re.compile(
    r"^(This is a test\. It is not valid once the shop takes real money\."
    r"|Dies ist ein Test\. Er ist ungültig, sobald der Shop echtes Geld annimmt\.)\r\n\r\n", re.M)
SHOW_THE_CODE = "Show the code in the attached PDF at the door, and keep it private until then.\r\n"
CONFIRM_FIRST = (
    "Its code appears once you have confirmed your address. You can ask for the link here:\r\n\r\n"
    "https://tickets.example/account\r\n\r\n"
    "If you did not create this account, do not confirm it, but choose a new password:\r\n\r\n"
    "https://tickets.example/auth/forgot\r\n")
JSON = {"Content-Type": "application/json; charset=utf-8", "Cache-Control": "no-cache"}

Exchange = dict[str, Any]


def without_test_notices(mails: list[dict[str, Any]]) -> list[dict[str, Any]]:
    return [mail | {"text": TEST_NOTICE.sub("", mail["text"])} for mail in mails]


def before_confirmation(mail: dict[str, Any]) -> dict[str, Any]:
    """The mail about a transfer has no code for an unconfirmed address."""
    if not mail["Subject"].startswith("You received a ticket"):
        return mail
    return mail | {"text": mail["text"].replace(SHOW_THE_CODE, CONFIRM_FIRST), "files": []}


def config_now(config: dict[str, Any]) -> dict[str, Any]:
    gateway = "stripe_intents" if config["gateway"] == "stripe" else config["gateway"]
    return config | {"gateway": gateway, "passwordLengthMin": 10, "passwordLengthMax": 128}


def signed_again(session: dict[str, str], key: str) -> dict[str, str]:
    """Stands for a new sign-in, with the claims that the recorded answers show."""
    name, _, cookie = session["Cookie"].partition("=")
    signed = json.loads(base64.b64decode(cookie))["jwt"].rpartition(".")[0]
    mac = base64.urlsafe_b64encode(hmac.digest(key.encode(), signed.encode(), "sha256"))
    token = json.dumps({"jwt": f"{signed}.{mac.decode().rstrip('=')}"}, separators=(",", ":"))
    return {"Cookie": f"{name}={base64.b64encode(token.encode()).decode()}"}


def withheld(ticket: dict[str, Any]) -> dict[str, Any]:
    if not ticket.get("received") or "code" not in ticket:
        return ticket
    kept = {name: value for name, value in ticket.items()
            if name not in ("code", "reference", "received", "resalePaidBy", "resaleLimit")}
    return kept | {"status": "unconfirmed"}


def with_errors_now(body: Any) -> Any:
    """A message spells the name of a field as the request does."""
    if not isinstance(body, dict) or "errors" not in body:
        return body
    return body | {"errors": [each | {"message": re.sub("^TicketIds", "ticketIds", each["message"])}
                              for each in body["errors"]]}


def refusal(status: int, code: str, message: str) -> dict[str, Any]:
    return {"status": status, "body": {"errors": [{"code": code, "message": message}]}}


def unconfirmed(purpose: str) -> dict[str, Any]:
    return refusal(403, "address_unconfirmed", f"Confirm your e-mail address to {purpose}")


class Changes:
    def __init__(self, recorded: dict[str, Any]) -> None:
        self.tickets_of_shows = {
            old["request"][1] for old in recorded["reads"]
            if re.fullmatch(r"GET /tickets/\$\w+", old["request"][1])
            and "showId" in old["response"]["body"]}

    def is_private(self, line: str) -> bool:
        """Only staff and its buyer read a show's ticket."""
        return line.removesuffix("/history") in self.tickets_of_shows

    def request(self, old: Exchange) -> list[Any]:
        """What a client now sends instead."""
        who, line, body, key = [*old["request"], None, None][:4]
        if line == "POST /check-ins":  # the fixtures' shows are years away
            body = body | {"late": True}
        if line in SETS_PASSWORD and len(body["password"]) < 10:
            body = body | {"password": STRONG_PASSWORD}
        return ["seller" if self.is_private(line) else who, line, body, key]

    def response(self, old: Exchange) -> dict[str, Any]:
        response: dict[str, Any] = old["response"]
        who, line = old["request"][:2]
        if self.is_private(line):
            return response | {"headers": JSON | {"Cache-Control": "private, no-cache"}}
        response = response | {"body": with_errors_now(response["body"])}
        return response | self.changed_parts(who, line, response["status"], response["body"])

    @staticmethod
    def changed_parts(who: str, line: str, status: int, body: Any) -> dict[str, Any]:
        """Neither `friend` nor `stranger` has confirmed an address or paid for an order."""
        match who, line, status:
            case _, "GET /config", 200:
                return {"body": config_now(body)}
            case _, "GET /seller/balance", 200 if body["payouts"] == "direct":
                return {"body": body | {"payouts": "held"}}
            case "friend", "GET /wallet/received", 200:
                return {"body": [withheld(ticket) for ticket in body]}
            case "friend", _, 200 if re.fullmatch(r"GET /tickets/\S+/code", line):
                return {"body": withheld(body)}
            case "friend", "GET /tickets/$ticket_given/ticket.pdf", 200:
                return {"headers": JSON} | refusal(
                    409, "nothing_to_print", "There is no valid ticket to print: it is unpaid, "
                    "refunded, transferred or resold")
            case "friend", "POST /tickets/$ticket_admitted/resale", _:
                return unconfirmed("use this ticket") | {
                    "headers": JSON | {"Cache-Control": "no-store"}}
            case "stranger", ("POST /shows/$show_general/waiting-list"
                              | "POST /shows/$show_cancelled/waiting-list"), 400:
                return unconfirmed("join the waiting list")
            case "stranger", "POST /shows/$show_gated/queue", 200:  # `friend` has their one place
                return {"body": body | {"waiting": 0}}
            case "second", "POST /payments", 429:  # who has paid, and so has an own allowance
                return refusal(402, "card_declined", "Your card was declined.")
        return {}
