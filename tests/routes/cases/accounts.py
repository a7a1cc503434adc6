"""/api/users"""
from call import Call
from route_case import PASSWORD, TITLE, longest_address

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
                other={"password": "another"}, address=email)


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
                other={"password": "another"}, address=user.email)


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
                other={"password": "another"}, address=user.email)


def request_confirmation(shop):
    shop = shop.with_mail
    user = shop.user()
    return Call(shop, user.session, 202, read=mail_counter(shop, user, "Confirm"), wanted=2)


def confirm_address(shop):
    shop = shop.with_mail
    user = shop.user()
    return Call(shop, {}, body={"token": shop.token(user, "Confirm")},
                read=shop.reader("/api/users/me", user.session), wanted={"confirmed": True},
                other={"token": "another"})
