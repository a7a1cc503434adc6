#include "actors/market/mail/letter.hpp"
#include "actors/market/mail/mail_texts.hpp"

namespace usher {
namespace {

class AccountLetter : Letter {
 public:
  using Letter::Letter;

  [[nodiscard]] MailText text() const;

 private:
  [[nodiscard]] std::string operators_list() const {
    return line("If you did not expect this, check the operators and the audit log:") +
           url("/operator?tab=operators");
  }

  [[nodiscard]] MailText sign_in_link() const {
    const std::string end =
        token_url("/auth/link") +
        line("It works once, until {until}. If you did not ask for it, ignore this mail.");
    if (request_.about.empty())
      return {say("Your sign-in link"), line("Open this link to sign in. If you are in the middle "
                                             "of something, open it on the same device:") +
                                            end};
    const std::string zone = details_.occasion ? details_.occasion->time_zone : "UTC";
    return {say("Confirm your free tickets: {title}"),
            line("We are holding {count, plural, one {# ticket} other {# tickets}} for \"{name}\" "
                 "until {text}. Open this link by then to complete the order:",
                 language_.time_with_zone(request_.answer_by.value_or(0), zone)) +
                end};
  }

  [[nodiscard]] std::string role_name(MemberRole role) const {
    switch (role) {
      case MemberRole::owner:
        return say("Owner");
      case MemberRole::manager:
        return say("Manager");
      case MemberRole::editor:
        return say("Editor");
      case MemberRole::box_office:
        return say("Box office");
      case MemberRole::door:
        break;
    }
    return say("Door");
  }

  [[nodiscard]] std::string news_line(OwnerNotice::What what) const {
    using enum OwnerNotice::What;
    switch (what) {
      case invited:
        return line("Somebody was invited to your organisation.");
      case joined:
        return line("Somebody has joined your organisation.");
      case role_changed:
        return line("A member of your organisation was given another role.");
      case removed:
        return line("A member has left your organisation, or was removed.");
      case ownership_ended:
        return line("You are no longer an owner of this organisation.");
      case key_added:
        return line("An API key was created for your organisation.");
      case staff_link_added:
        return line("A staff link was created for your organisation.");
      case payouts_opened:
        return line("Your organisation's payout settings at Stripe were opened.");
      case invoice_details_changed:
        return line("Your organisation's invoice details were changed.");
      case second_factor_required:
        return line(
            "Your organisation now requires a second factor. If you have none, set one up in your "
            "account:");
      case bank_account_changed:
        return line("The bank account to which buyers transfer money was changed.");
      case ownership_begun:
        return line("You are now an owner of this organisation.");
      case second_factor_optional:
        break;
    }
    return line("Your organisation no longer requires a second factor.");
  }

  // Anybody can sign up with another person's address, so the name goes only to a confirmed one.
  [[nodiscard]] MailText owner_notice() const {
    const OwnerNotice notice = request_.notice.value_or(OwnerNotice{});
    const std::string subject = details_.is_confirmed && !name_.empty()
                                    ? say("Security notice: {name}")
                                    : say("Security notice");
    const std::string news =
        news_line(notice.what) + (notice.role ? line("Role: {text}", role_name(*notice.role)) : "");
    if (notice.what == OwnerNotice::What::ownership_ended)
      return {subject, news + line("If you did not expect this, contact the shop, which can give "
                                   "the organisation back.")};
    if (notice.what == OwnerNotice::What::second_factor_required)
      return {subject, news + url("/account")};
    const std::string page = url("/organisation?organisation=" + notice.seller.text);
    if (notice.what == OwnerNotice::What::ownership_begun) return {subject, news + page};
    return {subject, news +
                         line("If you did not expect this, undo it and choose a new password. The "
                              "organisation's log shows who did it:") +
                         page};
  }
};

MailText AccountLetter::text() const {
  switch (request_.kind) {
    case MailKind::confirm_address:
      return {say("Confirm your e-mail address"),
              line("Open this link to confirm the address of your account:") +
                  token_url("/auth/confirm") +
                  line("It works until {until}. If you did not sign up, ignore this mail.")};
    case MailKind::reset_password:
      return {
          say("Reset your password"),
          line("Open this link to choose a new password:") + token_url("/auth/reset") +
              line("It works once, until {until}. If you did not ask for it, ignore this mail.")};
    case MailKind::password_changed:
      return {say("Your password was changed"),
              line("Your password was changed, and all other devices were signed out.") +
                  line("If this was not you, choose a new password now:") + url("/auth/forgot")};
    case MailKind::change_address:
      return {
          say("Confirm your new e-mail address"),
          line("Open this link to make this the address of your account:") +
              token_url("/auth/address") +
              line("It works once, until {until}. If you did not ask for it, ignore this mail.")};
    case MailKind::address_notice:
      return {
          say("Your e-mail address is being changed"),
          line("Somebody who is signed in to your account has asked to give it another address.") +
              line("If this was not you, choose a new password now:") + url("/auth/forgot")};
    case MailKind::invitation:
      return {say("Invitation to join {name}"),
              line("You are invited to sell tickets with \"{name}\".") +
                  line("Open this link, and sign in or create an account:") + token_url("/join") +
                  line("It works once, until {until}. If you do not know the sender, ignore this "
                       "mail.")};
    case MailKind::organisation_notice:
      return owner_notice();
    case MailKind::second_factor_set:
      return {say("A second factor was set up"),
              line("Signing in to your account now needs a code from an authenticator app.") +
                  line("If this was not you, contact the shop now.")};
    case MailKind::second_factor_removed:
      return {say("Your second factor was removed"),
              line("Signing in to your account no longer needs a code.") +
                  line("If this was not you, choose a new password now:") + url("/auth/forgot")};
    case MailKind::health_failed:
      return {say("The shop has a problem: {text}", request_.about),
              single_line(request_.title, reason_characters_max) + "\n\n" +
                  line("The operator's page shows the whole health list, and so does `usher "
                       "doctor` on the server:") +
                  url("/operator")};
    case MailKind::operator_added:
      if (request_.quantity == 1)
        return {say("You are now an operator"),
                line("You can now open the shop's control room, which needs a second factor:") +
                    url("/operator")};
      return {say("The shop has a new operator"), operators_list()};
    case MailKind::operator_removed:
      if (request_.quantity == 1)
        return {say("You are no longer an operator"),
                line("Your account can no longer open the shop's control room.")};
      return {say("An operator was removed"), operators_list()};
    default:
      return sign_in_link();
  }
}

}  // namespace

MailText account_text(const MailRequest& request, const MailDetails& details) {
  return AccountLetter{request, details}.text();
}

}  // namespace usher
