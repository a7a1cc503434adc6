"""/api/users"""
import subprocess

from call import Call
from route_case import OPERATOR, PASSWORD, REASON, TITLE, User, longest_address

LONGEST_PASSWORD = "\U0001f3ab" * 128


def signs_in(shop, email, password):
    body = {"email": email, "password": password}
    return lambda: shop.node.call("POST", "/api/users/signin", body).status


def mail_counter(shop, user, subject):
    return lambda: len(shop.mails(user, subject))


def sign_up(shop):
    email = longest_address()
    return Call(shop, {}, 201, body={"email": email, "password": LONGEST_PASSWORD},
                read=signs_in(shop, email, LONGEST_PASSWORD), wanted=200,
                other={"password": "a new secret"}, address=email)


def sign_in(shop):
    body = {"email": longest_address(), "password": LONGEST_PASSWORD}
    shop.node.post("/api/users/signup", body)
    return Call(shop, {}, body=body, wanted={"email": body["email"]})


def sign_out(shop):
    user = shop.user()
    return Call(shop, user.session, read=shop.status_reader("/api/users/me", user.session),
                wanted=401)


def get_current_user(shop):
    return Call(shop, shop.seller.session, wanted={"currentUser": {"email": shop.seller.email}})


def get_account(shop):
    return Call(shop, shop.seller.session, wanted={"email": shop.seller.email})


def close_account(shop):
    user = shop.user()
    return Call(shop, user.session, 204, body={"password": PASSWORD}, resource="/api/users/me",
                read=shop.status_reader("/api/users/me", user.session), wanted=401)


def export_account(shop):
    buyer, _, order, passes = shop.large_sale
    return Call(shop, buyer.session, wanted={
        "orders": [{"id": order, "show": {"title": TITLE}, "tickets": [...] * len(passes)}]})


def change_password(shop):
    user = shop.user()
    return Call(shop, user.session,
                body={"currentPassword": PASSWORD, "password": LONGEST_PASSWORD},
                read=signs_in(shop, user.email, LONGEST_PASSWORD), wanted=200,
                other={"password": "a new secret"}, address=user.email)


def offers_password_reset(shop):
    return Call(shop.with_mail, {}, wanted={"available": True})


def request_password_reset(shop):
    shop = shop.with_mail
    user = shop.user()
    return Call(shop, {}, 202, body={"email": user.email}, read=mail_counter(shop, user, "Reset"),
                wanted=1, other={"email": longest_address()}, address=user.email)


def reset_password(shop):
    shop = shop.with_mail
    user = shop.user()
    shop.node.post("/api/users/password-reset", {"email": user.email}, expect=202)
    return Call(shop, {}, body={"token": shop.token(user, "Reset"), "password": LONGEST_PASSWORD},
                read=signs_in(shop, user.email, LONGEST_PASSWORD), wanted=200,
                other={"password": "a new secret"}, address=user.email)


def request_confirmation(shop):
    shop = shop.with_mail
    user = shop.user()
    return Call(shop, user.session, 202, read=mail_counter(shop, user, "Confirm"), wanted=2)


def confirm_address(shop):
    shop = shop.with_mail
    user = shop.user()
    return Call(shop, {}, body={"token": shop.token(user, "Confirm")},
                read=shop.reader("/api/users/me", user.session), wanted={"confirmed": True},
                other={"token": "a new secret"})


def request_sign_in_link(shop):
    shop, guest = shop.with_mail, User(longest_address(), "", {})
    return Call(shop, {}, 202, body={"email": guest.email}, other={"email": longest_address()},
                read=mail_counter(shop, guest, "Your sign-in link"), wanted=1, address=guest.email)


def sign_in_by_link(shop):
    shop, guest = shop.with_mail, User(longest_address(), "", {})
    shop.node.post("/api/users/link", {"email": guest.email}, expect=202)
    return Call(shop, {}, body={"token": shop.token(guest, "Your sign-in link")},
                wanted={"email": guest.email, "orderIds": []})


def add_guest_orders(shop):
    call = sign_in_by_link(shop)
    session = call.shop.node.post("/api/users/link/complete", call.body, expect=200).session
    return Call(call.shop, session, wanted={"orderIds": []})


def new_second_factor_secret(shop):
    return Call(shop, shop.user().session, wanted={"uri": lambda uri: uri.startswith("otpauth:")})


def enrolment(shop, user):
    made = shop.node.post("/api/users/second-factor/secret", {}, user.session, 200).json
    code = subprocess.check_output(["oathtool", "--totp", "--base32", made["secret"]], text=True)
    return {"token": made["token"], "code": code.strip(), "password": PASSWORD}


def enrol(shop, user):
    """Renews the user's session, and returns a recovery code."""
    answer = shop.node.post("/api/users/second-factor", enrolment(shop, user), user.session, 200)
    user.session = answer.session
    return answer.json["recoveryCodes"][0]


def set_second_factor(shop):
    user = shop.user()
    return Call(shop, user.session, body=enrolment(shop, user),
                read=signs_in(shop, user.email, PASSWORD), wanted=403)


def remove_second_factor(shop):
    user = shop.user()
    body = {"password": PASSWORD, "secondFactor": enrol(shop, user)}
    return Call(shop, user.session, 204, body=body, read=signs_in(shop, user.email, PASSWORD),
                wanted=200)


def remove_second_factor_as_operator(shop):
    user = shop.user()
    enrol(shop, user)
    return Call(shop, OPERATOR, 204, (user.id,), body={"reason": REASON}, other={"reason": "Lost"},
                read=signs_in(shop, user.email, PASSWORD), wanted=200)
