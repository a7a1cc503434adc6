#include "actors/market/mail/mail_texts.hpp"

#include "actors/market/mail/mime.hpp"
#include "actors/market/shows/local_time.hpp"

namespace usher {

MailText mail_text(const MailRequest& request, const MailDetails& details) {
  constexpr std::size_t title_characters_max = 200;
  const std::string title = single_line(request.title, title_characters_max);
  const std::string quoted = "\"" + title + "\"";
  const bool is_one = request.quantity == 1;
  const std::string tickets =
      std::to_string(request.quantity) + (is_one ? " ticket for " : " tickets for ") + quoted;
  const std::string until = readable_time(request.until, "UTC");
  const std::string attachment =
      details.has_pdf
          ? "Show the code in the attached PDF at the door, and keep it private until then.\n"
          : "";
  const auto link = [&](const std::string& path) {
    return "\n" + details.public_url + path + "\n";
  };
  const std::string order_link = link("/orders/" + request.about);

  switch (request.kind) {
    case MailKind::confirm_address:
      return {"Confirm your e-mail address",
              "Open this link to confirm the address of your account:\n" +
                  link("/auth/confirm#token=" + details.token) + "\nIt works until " + until +
                  ". If you did not sign up, ignore this mail.\n"};
    case MailKind::reset_password:
      return {"Reset your password", "Open this link to choose a new password:\n" +
                                         link("/auth/reset#token=" + details.token) +
                                         "\nIt works once, until " + until +
                                         ". If you did not ask for it, ignore this mail.\n"};
    case MailKind::password_changed:
      return {"Your password was changed",
              "Your password was changed, and all other devices were signed out.\nIf this was not "
              "you, choose a new password now:\n" +
                  link("/auth/forgot")};
    case MailKind::confirmation:
      return {(is_one ? "Your ticket: " : "Your tickets: ") + title,
              "Your order is confirmed: " + tickets + ", total " + details.amount + ".\n" +
                  attachment + order_link};
    case MailKind::sale:
      return {"Sold: " + title,
              "You sold " + tickets + " at " + details.amount + ".\n" + link("/my-tickets")};
    case MailKind::refund:
      return {"Refund: " + title, details.amount + " for " + quoted +
                                      " is being refunded to the card that you paid with.\nYour "
                                      "bank may take several days to show it.\n" +
                                      order_link};
    case MailKind::show_cancelled:
      return {"Cancelled: " + title,
              quoted +
                  " has been cancelled, and its tickets are no longer valid.\nPaid tickets are "
                  "refunded to the card that bought them.\n" +
                  link("/shows/" + request.about)};
    case MailKind::waiting_list_offer:
      return {"Offer from the waiting list: " + title,
              "We are holding " + tickets + " for you until " + until +
                  ".\nComplete the order by then, or the offer goes to the next person:\n" +
                  order_link};
    case MailKind::transfer_received:
      return {
          "You received a ticket: " + title,
          "A ticket for " + quoted + " was transferred to you.\n" + attachment + link("/wallet")};
    case MailKind::transfer_sent:
      break;
  }
  return {"Ticket transferred: " + title,
          "Your ticket for " + quoted +
              " was transferred to another account.\nYour code no longer works.\n" +
              link("/wallet")};
}

}  // namespace usher
