#include "actors/market/mail/mail_texts.hpp"

#include "actors/market/domain/sales/contact.hpp"
#include "actors/market/mail/mime.hpp"
#include "actors/market/shows/local_time.hpp"

namespace usher {

namespace {

constexpr std::size_t title_characters_max = 200;
constexpr std::size_t reason_characters_max = 500;

std::string time_at_venue(TimeMs time, const Occasion& show) {
  return readable_time(time, show.time_zone);
}

// "Hamlet, Mon 14 Jun 2027, 19:30, Town Hall"
std::string dated_title(const Occasion& show) {
  std::string start = time_at_venue(show.starts_at, show);
  start.resize(start.find(" ("));
  std::string text = single_line(show.title, title_characters_max) + ", " + start;
  if (!show.venue.empty()) text += ", " + single_line(show.venue, title_characters_max);
  return text;
}

std::string occasion_lines(const Occasion& show) {
  std::string text = "When: " + time_at_venue(show.starts_at, show) + '\n';
  if (show.doors_at) text += "Doors: " + time_at_venue(*show.doors_at, show) + '\n';
  if (show.ends_at) text += "Ends: " + time_at_venue(*show.ends_at, show) + '\n';
  if (!show.venue.empty())
    text += "Where: " + single_line(show.place(), 3 * title_characters_max) + '\n';
  return text;
}

std::string change_lines(const MailDetails& details) {
  if (!details.occasion) return {};
  std::string text = "\nNow:\n" + single_line(details.occasion->title, title_characters_max) +
                     '\n' + occasion_lines(*details.occasion);
  if (details.former)
    text += "\nBefore the latest change:\n" +
            single_line(details.former->title, title_characters_max) + '\n' +
            occasion_lines(*details.former);
  return text + '\n';
}

std::string validity_line(const OrderNow& order) {
  if (order.is_called_off) return "The show is cancelled, and its tickets are no longer valid.\n";
  if (order.places == 0) return {};
  const bool is_one = order.places == 1;
  if (order.valid == 0)
    return is_one ? "The ticket is no longer valid.\n" : "The tickets are no longer valid.\n";
  if (order.valid == order.places)
    return is_one ? "The ticket stays valid.\n" : "The tickets stay valid.\n";
  return std::to_string(order.valid) + " of the " + std::to_string(order.places) +
         (order.valid == 1 ? " tickets stays" : " tickets stay") +
         " valid. The order shows which.\n";
}

std::string double_return_line(const OrderNow& order) {
  if (!order.is_returned_twice) return {};
  return "With the earlier refunds, that is more than the buyer paid. Ask the shop to show the "
         "bank those refunds.\n";
}

MailText text_when_queued(const MailRequest& request, const MailDetails& details) {
  const auto& show = details.occasion;
  const std::string name = single_line(show ? show->title : request.title, title_characters_max);
  const std::string title = show ? dated_title(*show) : name;
  const std::string quoted = "\"" + name + "\"";
  const bool is_one = request.quantity == 1;
  const std::string tickets =
      std::to_string(request.quantity) + (is_one ? " ticket for " : " tickets for ") + quoted;
  const std::string until = readable_time(request.until, show ? show->time_zone : "UTC");
  const std::string attachment =
      details.has_pdf
          ? "Show the code in the attached PDF at the door, and keep it private until then.\n"
          : "";
  const auto url = [&](const std::string& path) { return "\n" + details.public_url + path + "\n"; };
  // It ends the mail, after the show's facts.
  const auto link = [&](const std::string& path) {
    return (show ? "\n" + occasion_lines(*show) : "") + url(path);
  };
  // A guest has bought at the box office, and has neither an order page nor a wallet.
  const bool is_guest = order_of_guest(request.to).has_value();
  const std::string show_page = "/shows/" + details.show_id;
  const std::string wallet = is_guest ? show_page : "/wallet";
  const std::string order_link = link(is_guest ? show_page : "/orders/" + request.about);
  const std::string seller =
      details.organisation.empty() ? "" : "?organisation=" + details.organisation;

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
      return {"Sold: " + title, "You sold " + tickets + " at " + details.amount + ".\n" +
                                    link((seller.empty() ? "/my-tickets" : "/sales") + seller)};
    case MailKind::refund:
      if (request.amount == Money{})
        return {"Ticket taken back: " + title,
                "A free ticket for " + quoted + " was taken back, and its code no longer works.\n" +
                    order_link};
      if (is_guest)
        return {"Refund: " + title, details.amount + " for " + quoted +
                                        " was paid back at the box office.\n" +
                                        validity_line(details.order) + order_link};
      return {"Refund: " + title,
              details.amount + " for " + quoted +
                  (request.by_operator
                       ? " has been paid to you by the shop in another way, not to your card.\n"
                       : " is being refunded to the card that you paid with.\nYour bank may take "
                         "several days to show it.\n") +
                  validity_line(details.order) + order_link};
    case MailKind::refund_returned:
      return {"Your refund is delayed: " + title,
              "Your bank has sent the refund of " + details.amount + " for " + quoted +
                  " back to the shop.\nYou are still owed this money, and the shop will try again. "
                  "If your card is closed, contact the shop.\n" +
                  order_link};
    case MailKind::payout_reversed:
      return {"Payout taken back",
              details.amount +
                  " of a payout has been taken back from your Stripe account.\nThis happens when a "
                  "sale is refunded or charged back after it was paid out. Your sales and your "
                  "balance are here:\n" +
                  url("/sales" + seller)};
    case MailKind::show_cancelled:
      if (request.amount != Money{})  // to a reseller
        return {"Resale undone: " + title,
                quoted + " has been cancelled, so the buyer of your ticket gets " + details.amount +
                    " back, and you do not keep the proceeds.\nThe purchase before that is "
                    "refunded too, to whoever paid for it.\n" +
                    link("/sales")};
      return {"Cancelled: " + title,
              quoted + " has been cancelled, and its tickets are no longer valid.\n" +
                  (is_guest ? "Bring paid tickets to the box office to get your money back.\n"
                            : "Paid tickets are refunded to the card that bought them.\n") +
                  link(details.is_taken_down ? "/orders" : "/shows/" + request.about)};
    case MailKind::waiting_list_offer:
      return {"Offer from the waiting list: " + title,
              "We are holding " + tickets + " for you until " + until +
                  ".\nComplete the order by then, or the offer goes to the next person:\n" +
                  order_link};
    case MailKind::transfer_received:
      return {"You received a ticket: " + title,
              "A ticket for " + quoted + " was transferred to you.\n" + attachment +
                  (details.needs_confirmation
                       ? "Its code appears once you have confirmed your address. You can ask for "
                         "the link here:\n" +
                             url("/account") +
                             "\nIf you did not create this account, do not confirm it, but choose "
                             "a new password:\n" +
                             url("/auth/forgot")
                       : "") +
                  link("/wallet")};
    case MailKind::show_changed:
      return {"Changed: " + title,
              "The details of " + quoted + " have changed.\n" + change_lines(details) +
                  (details.has_pdf ? "Your tickets stay valid. The attached PDF has the new "
                                     "details and the same codes.\n"
                                   : "") +
                  url(wallet)};
    case MailKind::hold_ended:
      return {"Reservation cancelled: " + title,
              std::string{request.by_operator ? "The shop" : "The seller"} +
                  " has cancelled your reservation of " + tickets + ".\nYou were not charged.\n" +
                  order_link};
    case MailKind::ticket_voided:
      return {"Ticket no longer valid: " + title, "The ticket for " + quoted +
                                                      " that was transferred to you was refunded, "
                                                      "given back or voided.\nIts code no longer "
                                                      "works.\n" +
                                                      link("/wallet")};
    case MailKind::resale_ended:
      return {"Resale ended: " + title,
              "The seller has lowered the highest resale price for " + quoted +
                  ", so your offer was withdrawn.\nIf a buyer has already reserved the ticket, "
                  "that purchase may still be completed. Otherwise the ticket stays yours.\n" +
                  link("/wallet")};
    case MailKind::resale_undone:
      return {"Your ticket is back: " + title,
              "The buyer of your ticket for " + quoted +
                  " got their money back, so the resale is undone.\nThe ticket is yours again, and "
                  "you do not keep the proceeds. Its code may have changed.\n" +
                  attachment + link("/wallet")};
    case MailKind::ticket_reinstated:
      return {"Your ticket is valid again: " + title,
              "The bank has reversed the chargeback that voided your ticket for " + quoted +
                  ".\nThe ticket is paid for again, and its code works again.\n" + attachment +
                  link("/wallet")};
    case MailKind::dispute_opened:
      return {"Payment disputed: " + title,
              "A buyer has asked their bank to take back " + details.amount + " for " + quoted +
                  ".\nWhat the bank withholds is not paid out meanwhile. Send the shop any "
                  "evidence of the sale" +
                  (request.answer_by ? " well before " + readable_time(*request.answer_by, "UTC")
                                     : "") +
                  ".\n" + double_return_line(details.order) + link("/sales" + seller)};
    case MailKind::dispute_lost:
      return {"Payment charged back: " + title,
              "The buyer's bank has taken back " + details.amount + " for " + quoted +
                  ".\nIt is deducted from the sale, unless a resale of the ticket covers it.\n" +
                  double_return_line(details.order) + link("/sales" + seller)};
    case MailKind::payment_returned:
      return {"Payment returned: " + title,
              "The shop had a technical fault and lost your order for " + quoted +
                  ". Its tickets are not valid.\n" + details.amount +
                  " will be refunded to the card that you paid with. If you have disputed the "
                  "payment, your bank decides first.\nYou can order again:\n" +
                  url("/")};
    case MailKind::voided:
      return {"Tickets voided: " + title,
              "The seller or the shop has voided " + tickets + " without a refund.\n" +
                  (details.order.void_reason.empty()
                       ? ""
                       : "Reason: " +
                             single_line(details.order.void_reason, reason_characters_max) + '\n') +
                  order_link};
    case MailKind::invitation:
      return {"Invitation to join " + name,
              "You are invited to sell tickets with " + quoted +
                  ".\nOpen this link, and sign in or create an account:\n" +
                  url("/join#token=" + details.token) + "\nIt works once, until " + until +
                  ". If you do not know the sender, ignore this mail.\n"};
    case MailKind::seats_moved:
      return {"New seats: " + title, "The box office has given you other seats for " + quoted +
                                         ".\nThe codes of the old seats no longer work.\n" +
                                         attachment + link(wallet)};
    case MailKind::message: {
      const ShowMessage message = details.message.value_or(ShowMessage{});
      const std::string sender = details.organizer.empty()
                                     ? "The seller"
                                     : single_line(details.organizer, title_characters_max);
      return {single_line(message.subject, title_characters_max) + " (" + name + ")",
              message.text + "\n\n" + sender +
                  " sent this message to everybody with a ticket for " + quoted + ".\n" +
                  link(show_page)};
    }
    case MailKind::transfer_sent:
      break;
  }
  return {"Ticket transferred: " + title,
          "Your ticket for " + quoted +
              " was transferred to another account.\nYour code no longer works.\n" +
              link("/wallet")};
}

}  // namespace

MailText mail_text(const MailRequest& request, const MailDetails& details) {
  MailText text = text_when_queued(request, details);
  if (details.overtaken == Overtaken::no) return text;
  const bool is_cancelled = details.overtaken == Overtaken::by_cancellation;
  text.body.insert(0, is_cancelled ? "This mail was delayed, and the show has since been "
                                     "cancelled. Its tickets are not valid.\n\n"
                                   : "This mail was delayed, and what it announces is no longer "
                                     "yours. The link shows what has happened since.\n\n");
  return text;
}

}  // namespace usher
