#include "actors/market/mail/mail_texts.hpp"

#include <format>

#include "actors/market/domain/sales/order_number.hpp"
#include "actors/market/mail/basket_mail.hpp"
#include "actors/market/mail/letter.hpp"
#include "actors/market/mail/mime.hpp"

namespace usher {
namespace {

class OrderLetter : Letter {
 public:
  using Letter::Letter;

  [[nodiscard]] MailText text() const;

  [[nodiscard]] std::string test_notice() const {
    if (!details_.order.is_test) return {};
    return line("This is a test. It is not valid once the shop takes real money.") + '\n';
  }
  [[nodiscard]] std::string preface() const {
    if (details_.has_lost_account)
      return line(
                 "Through a technical fault, the shop has lost recent data. That includes your "
                 "account or your organisation, with its tickets and listings. Set it up again if "
                 "you still need it, or contact the shop.") +
             '\n';
    if (request_.is_late)
      return line(
                 "This notice is about something that happened earlier. The shop could not send it "
                 "at that time.") +
             '\n';
    if (details_.overtaken == Overtaken::no) return {};
    if (details_.overtaken == Overtaken::by_cancellation)
      return line(
                 "This mail was delayed, and the show has since been cancelled. Its tickets are "
                 "not valid.") +
             '\n';
    if (request_.kind == MailKind::resale_reverted) return {};  // its text says so
    return line(
               "This mail was delayed, and what it announces is no longer yours. The link shows "
               "what has happened since.") +
           '\n';
  }

 private:
  [[nodiscard]] std::string occasion_lines(const Occasion& show) const {
    const auto at = [&](TimeMs time) { return language_.time_at_venue(time, show.time_zone); };
    std::string text = line("When: {text}", at(show.starts_at));
    if (show.doors_at) text += line("Doors: {text}", at(*show.doors_at));
    if (show.ends_at) text += line("Ends: {text}", at(*show.ends_at));
    if (!show.venue.empty())
      text += line("Where: {text}", single_line(show.place(), 3 * title_characters_max));
    return text;
  }

  [[nodiscard]] std::string change_lines() const {
    if (!details_.occasion) return {};
    std::string text = '\n' + line("Now:") + name_ + '\n' + occasion_lines(*details_.occasion);
    if (const auto& former = details_.former)
      text += '\n' + line("Before the latest change:") + one_line(former->title) + '\n' +
              occasion_lines(*former);
    return text + '\n';
  }

  [[nodiscard]] std::string validity_line() const {
    const OrderNow& order = details_.order;
    if (order.is_called_off)
      return line("The show is cancelled, and its tickets are no longer valid.");
    if (order.is_lost)
      return line(
          "The shop lost this order through a technical fault, so its tickets are not valid.");
    if (order.places == 0) return {};
    const auto counts = {Language::Argument{"count", order.places},
                         Language::Argument{"valid", order.valid}};
    if (order.valid == 0)
      return language_.say(
                 "{count, plural, one {The ticket is} other {The tickets are}} no longer valid.",
                 counts) +
             '\n';
    if (order.valid == order.places)
      return language_.say(
                 "{count, plural, one {The ticket stays} other {The tickets stay}} valid.",
                 counts) +
             '\n';
    return language_.say(
               "{valid} of the {count} tickets {valid, plural, one {stays} other {stay}} valid. "
               "The order shows which.",
               counts) +
           '\n';
  }

  [[nodiscard]] std::string resold_line() const {
    if (!details_.order.has_resold || details_.order.is_called_off) return {};
    return line(
        "A ticket that was resold stays with its new holder, unless their payment goes back too.");
  }

  [[nodiscard]] std::string double_return_line() const {
    if (!details_.order.is_returned_twice) return {};
    return line(
        "With the earlier refunds, that is more than the buyer paid. Ask the shop to show the bank "
        "those refunds.");
  }

  [[nodiscard]] std::string attachment() const {
    if (!details_.has_pdf) return {};
    return line("Show the code in the attached PDF at the door, and keep it private until then.");
  }

  // It ends the mail, after the show's facts.
  [[nodiscard]] std::string link(const std::string& path) const {
    return (details_.occasion ? '\n' + occasion_lines(*details_.occasion) : "") +
           (details_.seat.empty() ? "" : one_line(details_.seat) + '\n') + url(path);
  }
  [[nodiscard]] std::string show_page() const { return "/shows/" + details_.show_id; }
  [[nodiscard]] std::string own_page(const std::string& of_account) const {
    if (details_.is_at_counter) return show_page();
    return details_.guest_page.empty() ? of_account : details_.guest_page;
  }
  [[nodiscard]] std::string order_link() const {
    return link(own_page("/orders/" + request_.about));
  }
  [[nodiscard]] std::string wallet_link() const { return link(own_page("/wallet")); }
  [[nodiscard]] std::string sales_page() const {
    return details_.organisation.empty() ? "/sales"
                                         : "/sales?organisation=" + details_.organisation;
  }
  [[nodiscard]] MailText refund() const {
    if (request_.amount == Money{})
      return {say("Ticket taken back: {title}"),
              line("A free ticket for \"{name}\" was taken back, and its code no longer works.") +
                  order_link()};
    std::string body;
    if (request_.is_by_basket)
      body = request_.is_counter_money
                 ? line(
                       "The box office pays you back {amount} for \"{name}\". What you paid with a "
                       "gift card goes back to that card.")
                 : line(
                       "{amount} for \"{name}\" goes back the way that you paid: first to any gift "
                       "card that you used, and then to your card.\nYour bank may take several "
                       "days to show it.");
    else if (request_.is_counter_money)
      body = line("The seller has paid you back {amount} for \"{name}\".");
    else if (details_.is_at_counter)
      body = line("{amount} for \"{name}\" was paid back at the box office.");
    else if (request_.by_operator)
      body = line(
          "{amount} for \"{name}\" has been paid to you by the shop in another way, not to your "
          "card.");
    else
      body = line(
          "{amount} for \"{name}\" is being refunded to the card that you paid with.\nYour bank "
          "may take several days to show it.");
    if (details_.order.gets_fee_back)
      body += line(
          "When a show is cancelled, the fees for earlier returns and exchanges are refunded too.");
    return {say("Refund: {title}"), body + validity_line() + resold_line() + order_link()};
  }

  // The opening puts a late one under review, so it is not retried by itself.
  [[nodiscard]] MailText returned_refund() const {
    if (request_.is_not_owed)
      return {
          say("Your refund has failed: {title}"),
          line("One attempt to refund {amount} for \"{name}\" did not reach your card.\nWithout "
               "it, the refunds of this order come to {text}. If you expect more, please contact "
               "the shop, which does not repeat this refund automatically.",
               details_.refunded) +
              validity_line() + order_link()};
    if (request_.is_late)
      return {say("Your refund is delayed: {title}"),
              line("Your bank has sent the refund of {amount} for \"{name}\" back to the "
                   "shop.\nUnless the shop has paid you in another way, you are still owed this "
                   "money. Please contact the shop.") +
                  order_link()};
    if (const Money owed = details_.order.owed; owed > Money{} && owed < request_.amount)
      return {say("Your refund is delayed: {title}"),
              line("Your bank has sent the refund of {amount} for \"{name}\" back to the "
                   "shop.\nYou are still owed {text} of it, and the shop will try again. If your "
                   "card is closed, contact the shop.",
                   details_.owed) +
                  validity_line() + resold_line() + order_link()};
    return {say("Your refund is delayed: {title}"),
            line("Your bank has sent the refund of {amount} for \"{name}\" back to the "
                 "shop.\nYou are still owed this money, and the shop will try again. If your "
                 "card is closed, contact the shop.") +
                validity_line() + order_link()};
  }

  [[nodiscard]] std::string repayment_line() const {
    if (request_.is_counter_money) return line("Contact the box office to get your money back.");
    if (details_.is_at_counter)
      return line("Bring paid tickets to the box office to get your money back.");
    if (request_.amount == Money{})
      return line("Paid tickets are refunded to the card that bought them.");
    return line(
        "You have disputed {amount} of your payment, so your bank decides first. If it returns "
        "nothing, your card is refunded. If it returns only a part, contact the shop for the "
        "rest.");
  }

  [[nodiscard]] std::string basket_lines() const {
    if (!request_.is_by_basket) return {};
    return line("If you paid with a gift card, the money goes back to that card first.") +
           line("Your tickets for other dates stay valid.");
  }

  [[nodiscard]] MailText cancellation() const {
    return {say("Cancelled: {title}"),
            line("\"{name}\" has been cancelled, and its tickets are no longer valid.") +
                repayment_line() + basket_lines() +
                link(details_.is_taken_down ? own_page("/orders") : "/shows/" + request_.about)};
  }

  [[nodiscard]] MailText transfer() const {
    std::string body = line("A ticket for \"{name}\" was transferred to you.") + attachment();
    if (details_.needs_confirmation)
      body +=
          line(
              "Its code appears once you have confirmed your address. You can ask for the link "
              "here:") +
          url("/account") + '\n' +
          line(
              "If you did not create this account, do not confirm it, but choose a new password:") +
          url("/auth/forgot");
    return {say("You received a ticket: {title}"), body + wallet_link()};
  }

  [[nodiscard]] std::string number_line() const {
    const auto id = OrderId::parse(request_.about);
    return id ? line("The order number is {text}.", OrderNumber::of(*id).text()) : "";
  }

  [[nodiscard]] std::string seat_lines() const {
    std::string text;
    for (const std::string& seat : details_.order.seats) text += "- " + one_line(seat) + '\n';
    return text.empty() ? text : line("Your seats:") + text;
  }

  [[nodiscard]] std::string night_lines() const {
    std::string text;
    for (const Occasion& night : details_.order.season_nights)
      text += "- " + one_line(night.title) + ", " +
              language_.time_at_venue(night.starts_at, night.time_zone) + '\n';
    return text;
  }

  [[nodiscard]] std::string extra_lines() const {
    std::string text;
    for (const auto& [name, quantity] : details_.order.extras)
      text += std::format("{} × {}\n", quantity, one_line(name));
    return text.empty() ? text : line("The order also has:") + text;
  }

  [[nodiscard]] std::string transfer_lines() const {
    const auto& bank = details_.order.bank;
    const auto id = OrderId::parse(request_.about);
    if (!bank || !id) return {};
    return '\n' + line("To pay by bank transfer, send {text} to this account:", details_.due) +
           line("Account holder: {text}", one_line(bank->holder)) +
           line("IBAN: {text}", in_groups_of_four(bank->iban)) +
           (bank->bic.empty() ? "" : line("BIC: {text}", bank->bic)) +
           line("Reference: {text}", in_groups_of_four(payment_reference(*id))) + '\n';
  }

  [[nodiscard]] MailText reservation() const {
    const bool is_reminder = request_.kind == MailKind::payment_reminder;
    const std::string zone = details_.occasion ? details_.occasion->time_zone : "UTC";
    const std::string deadline = language_.time_with_zone(details_.order.pay_by, zone);
    if (!details_.order.season_nights.empty())
      return {say("Renew your season: {title}"),
              line("We are holding your seats on the {text} dates of \"{name}\", total {amount}.",
                   std::to_string(details_.order.season_nights.size())) +
                  night_lines() + seat_lines() + number_line() +
                  line("Please renew by {text}, or the seats go on sale.", deadline) +
                  line("You can pay at the box office, or by card with the link below.") +
                  url(own_page("/orders/" + request_.about))};
    return {is_reminder ? say("Your reservation is not paid yet: {title}")
                        : say("Your reservation: {title}"),
            line("We are holding {count, plural, one {# ticket} other {# tickets}} for \"{name}\" "
                 "for you, total {amount}.") +
                seat_lines() + extra_lines() + number_line() +
                (details_.order.due < request_.amount
                     ? line("A part has arrived, and {text} is still due.", details_.due)
                     : "") +
                line("Please pay by {text}, or the reservation ends. You get your tickets when "
                     "your payment has arrived.",
                     deadline) +
                transfer_lines() +
                line("You can pay at the box office, or by card with the link below.") +
                (details_.order.has_invoice ? line("The link also has your invoice.") : "") +
                order_link()};
  }

  [[nodiscard]] std::string order_line() const {
    return line("The order is {text}.", request_.about);
  }

  [[nodiscard]] std::string evidence_line() const {
    if (!request_.answer_by) return line("Send the shop any evidence of the sale.");
    return line("Send the shop any evidence of the sale well before {text}.",
                language_.time_with_zone(*request_.answer_by, "UTC"));
  }

  [[nodiscard]] std::string lost_sale_line() const {
    return line(
        "The shop lost the order {text} through a technical fault, so that sale is undone. Its "
        "buyer gets the whole price back, and you get no proceeds from it.",
        request_.about);
  }

  [[nodiscard]] MailText appeal() const {
    const std::string end =
        (details_.order.is_lost ? lost_sale_line() : order_line()) + link(sales_page());
    if (request_.kind == MailKind::dispute_lost)
      return {say("Appeal lost: {title}"),
              line("The appeal against the chargeback of {amount} for \"{name}\" has failed.\nThe "
                   "buyer keeps that money, and nothing more is deducted.") +
                  end};
    return {say("Chargeback under appeal: {title}"),
            line("The chargeback of {amount} for \"{name}\" is under appeal.\nThe buyer keeps that "
                 "money unless the shop wins.") +
                evidence_line() + end};
  }

  [[nodiscard]] MailText dispute() const {
    if (details_.order.is_lost)
      return {
          say("Payment disputed: {title}"),
          line("A buyer has asked their bank to take back {amount} for \"{name}\".\nThe shop lost "
               "the order {text} through a technical fault, so that sale is undone already.",
               request_.about) +
              double_return_line() + link(sales_page())};
    const std::string news =
        request_.is_inquiry
            ? say("A buyer's bank is asking about the payment of {amount} for \"{name}\".\nIt has "
                  "taken no money so far, but this can become a dispute.")
            : say("A buyer has asked their bank to take back {amount} for \"{name}\".\nIf the "
                  "dispute is lost, that amount is deducted from the sale.");
    return {
        request_.is_inquiry ? say("Bank inquiry: {title}") : say("Payment disputed: {title}"),
        news + ' ' + evidence_line() + order_line() + double_return_line() + link(sales_page())};
  }

  [[nodiscard]] MailText chargeback() const {
    const std::string text =
        details_.order.is_lost
            ? line(
                  "The buyer's bank has taken back {amount} for \"{name}\".\nThe shop lost the "
                  "order {text} through a technical fault, so that sale is undone already. This "
                  "amount counts towards what its buyer gets back.",
                  request_.about)
            : line(
                  "The buyer's bank has taken back {amount} for \"{name}\".\nIt is deducted from "
                  "the sale, unless a resale of the ticket covers it. The link shows what you keep "
                  "or owe.") +
                  order_line();
    return {say("Payment charged back: {title}"), text + double_return_line() + link(sales_page())};
  }

  [[nodiscard]] MailText won_dispute() const {
    if (details_.order.is_lost)
      return {say("Dispute closed: {title}"),
              line("The buyer's bank has closed its case about {amount} for \"{name}\".") +
                  lost_sale_line() + link(sales_page())};
    if (details_.order.is_undone)
      return {say("Dispute closed: {title}"),
              line("The buyer's bank has closed its case about {amount} for \"{name}\".\nThe "
                   "ticket had already gone back to its reseller or on sale, so this sale stays "
                   "undone. Its buyer is refunded, and you get no proceeds from it.") +
                  order_line() + link(sales_page())};
    return {
        say("Dispute closed: {title}"),
        line("The buyer's bank has closed its case about {amount} for \"{name}\", and keeps none "
             "of that money.\nWhatever was deducted for this case is yours again, less any refund "
             "that the buyer is owed.") +
            order_line() + link(sales_page())};
  }

  [[nodiscard]] MailText buyers_chargeback() const {
    return {say("Your payment was charged back: {title}"),
            line("Your bank has taken back {amount} of your payment for \"{name}\".") +
                validity_line() + resold_line() + order_link()};
  }

  [[nodiscard]] MailText reversed_chargeback() const {
    const std::string rest = details_.has_lost_account
                                 ? validity_line()
                                 : line(
                                       "The order's page shows which tickets are valid, and any "
                                       "refund that you are owed.");
    return {say("Your dispute is closed: {title}"),
            line("Your bank has closed its case about {amount} for \"{name}\". If it had returned "
                 "that money to you, it has now reversed that.") +
                rest + order_link()};
  }

  [[nodiscard]] MailText lost_order() const {
    const std::string loss = line(
        "The shop had a technical fault and lost your order {text} for \"{name}\". Its tickets are "
        "not valid, also if you have passed them on.",
        request_.about);
    if (details_.order.is_charged_back)
      return {say("Order lost: {title}"),
              loss +
                  line("Your bank has returned a part of your payment, and a card takes no refund "
                       "after that. The shop has to pay the other {amount} in another way. Please "
                       "contact it if it has not done so.") +
                  order_link()};
    return {say("Payment returned: {title}"),
            loss +
                line("{amount} will be refunded to the card that you paid with. With any earlier "
                     "refunds, that is all that you paid. If you have disputed the payment, your "
                     "bank decides first. If it returns only a part, contact the shop for the "
                     "rest.\nSee what the shop has on sale now:") +
                url("/")};
  }

  [[nodiscard]] MailText withheld_proceeds() const {
    const std::string end = order_line() + link(sales_page());
    if (request_.amount == Money{})
      return {say("Proceeds no longer withheld: {title}"),
              line("Your proceeds for \"{name}\" are yours again, because they no longer have to "
                   "cover an earlier purchase of that ticket.") +
                  end};
    return {say("Proceeds withheld: {title}"),
            line("You resold a ticket for \"{name}\", and an earlier payment for it has been "
                 "charged back or refunded.\nIn total, {amount} of your proceeds covers that loss, "
                 "so you do not keep this amount.") +
                end};
  }

  [[nodiscard]] MailText restatement() const {
    const std::string cause = line(
        "The shop had a technical fault, and has checked a disputed or refunded payment for "
        "\"{name}\" again. This corrects any earlier mail about what that meant for the tickets.");
    if (request_.kind == MailKind::tickets_restated)
      return {say("Your tickets are valid: {title}"),
              cause +
                  line("You hold valid tickets from that purchase. The link shows them. If it "
                       "shows one that you had given away, please give it again.") +
                  attachment() + wallet_link()};
    return {
        say("Your resale stands: {title}"),
        cause +
            line("Your resale stands, and the ticket did not return to you through a chargeback or "
                 "refund. A code that you were sent for such a return does not work.") +
            (request_.amount == Money{}
                 ? line("None of your proceeds is withheld to cover an earlier purchase of that "
                        "ticket. You get another mail if that changes.")
                 : line("In total, {amount} of your proceeds covers an earlier purchase of "
                        "that ticket, so you do not keep this amount.")) +
            order_line() + link(sales_page())};
  }

  [[nodiscard]] MailText reversal() const {
    if (!request_.about.empty())
      return {say("Payout taken back: {title}"),
              line("{amount} of your proceeds for \"{name}\" has been taken back from your Stripe "
                   "account.\nThis happens when a sale, or the purchase before a resale, is "
                   "refunded or charged back.") +
                  line("If that has been undone, as by a won appeal, you are paid this amount "
                       "again. The link shows the present amounts.") +
                  order_line() + link(sales_page())};
    return {
        say("Payout taken back"),
        line(
            "{amount} of a payout has been taken back from your Stripe account.\nThis happens when "
            "a sale is refunded, charged back or undone after it was paid out. After a technical "
            "fault, a payout may also be held again until it is due and no dispute is open.") +
            line("Stripe's transfer is {name}.") + url(sales_page())};
  }

  [[nodiscard]] std::string offer_line() const {
    if (!details_.is_on_resale) return {};
    return line("It is still offered for resale. Withdraw the offer if you want to use it.");
  }

  [[nodiscard]] std::string late_resale_lines() const {
    return (details_.overtaken == Overtaken::by_cancellation
                ? line("The show is cancelled, and its tickets are no longer valid.")
                : "") +
           line(
               "You do not get the ticket back. Unless it was used or already refunded, whoever "
               "paid for it is owed its price. Contact the shop if that refund does not arrive.");
  }

  [[nodiscard]] MailText undone_resale() const {
    if (details_.overtaken != Overtaken::no || request_.is_late)
      return {say("Resale undone: {title}"),
              line("The buyer of your ticket for \"{name}\" gets their money back, so the resale "
                   "is undone.\nYou do not keep the proceeds.") +
                  (request_.is_late ? late_resale_lines() + link("/orders") : wallet_link())};
    return {say("Your ticket is back: {title}"),
            line("The buyer of your ticket for \"{name}\" gets their money back, so the resale is "
                 "undone.\nThe ticket is yours again, and you do not keep the proceeds. Its code "
                 "may have changed.") +
                attachment() + wallet_link()};
  }

  [[nodiscard]] MailText lost_resale() const {
    std::string text = line(
        "The shop had a technical fault and lost the resale of a ticket for \"{name}\" that was "
        "yours. The new buyer gets their money back.");
    if (request_.kind == MailKind::resale_lost)
      return {say("Resale undone: {title}"),
              text +
                  line("Whoever paid for your ticket normally gets its whole price back, in a "
                       "refund with a mail of its own. The ticket is then no longer valid.") +
                  wallet_link()};
    text += line(
        "You do not keep the proceeds. If you have received them already, you owe them to the "
        "shop, which takes them back from your Stripe account.");
    if (details_.overtaken != Overtaken::no)
      return {say("Resale undone: {title}"),
              text +
                  line("You do not get the ticket back. If it was a gift, please ask its giver.") +
                  wallet_link()};
    return {say("Your ticket is back: {title}"),
            text + line("The ticket is yours again. Its code may have changed.") + offer_line() +
                attachment() + wallet_link()};
  }

  [[nodiscard]] MailText voiding() const {
    const std::string reason = single_line(details_.order.void_reason, reason_characters_max);
    return {say("Tickets voided: {title}"),
            line("The seller or the shop has voided {count, plural, one {# ticket} other {# "
                 "tickets}} for \"{name}\" without a refund.") +
                (reason.empty() ? "" : line("Reason: {text}", reason)) + order_link()};
  }

  [[nodiscard]] std::string seller() const {
    return details_.organizer.empty() ? say("The seller") : one_line(details_.organizer);
  }

  [[nodiscard]] MailText sellers_message() const {
    const ShowMessage message = details_.message.value_or(ShowMessage{});
    return {
        one_line(message.subject) + " (" + name_ + ")",
        message.text + "\n\n" +
            line("{text} sent this message to everybody with a ticket for \"{name}\".", seller()) +
            link(show_page())};
  }
};

MailText OrderLetter::text() const {
  switch (request_.kind) {
    case MailKind::confirmation:
      return {say("{count, plural, one {Your ticket} other {Your tickets}}: {title}"),
              line("Your order is confirmed: {count, plural, one {# ticket} other {# tickets}} for "
                   "\"{name}\", total {amount}.") +
                  seat_lines() + extra_lines() + number_line() +
                  (details_.order.has_new_codes
                       ? line("The address of this order was corrected, so the codes and links in "
                              "earlier mail no longer work.")
                       : "") +
                  attachment() +
                  (details_.order.has_invoice && !details_.is_at_counter
                       ? line("The link also has your invoice.")
                       : "") +
                  order_link()};
    case MailKind::sale:
      return {say("Sold: {title}"),
              line("You sold {count, plural, one {# ticket} other {# tickets}} for \"{name}\" at "
                   "{amount}.") +
                  (details_.order.repays_reseller
                       ? line("That amount goes back to the card that paid for the ticket.") +
                             (details_.resale_fee.empty()
                                  ? ""
                                  : line("The seller keeps a resale fee of {text} from it.",
                                         details_.resale_fee)) +
                             link("/my-tickets")
                       : link(sales_page()))};
    case MailKind::reservation:
    case MailKind::payment_reminder:
      return reservation();
    case MailKind::reservation_lapsed:
      return {say("Your reservation has ended: {title}"),
              line("Your reservation for \"{name}\" was not paid in time, so its tickets are no "
                   "longer held for you.") +
                  number_line() + line("If you have paid, please contact the box office.") +
                  order_link()};
    case MailKind::refund:
      return refund();
    case MailKind::refund_returned:
      return returned_refund();
    case MailKind::payout_reversed:
      return reversal();
    case MailKind::charged_back:
      return buyers_chargeback();
    case MailKind::show_cancelled:
      return cancellation();
    case MailKind::resale_cancelled:
      return {say("Resale undone: {title}"),
              line("\"{name}\" has been cancelled, so the buyer of your ticket gets {amount} back, "
                   "and you do not keep the proceeds.\nThe purchase before that is refunded too, "
                   "to whoever paid for it.") +
                  link("/sales")};
    case MailKind::waiting_list_offer:
      return {say("Offer from the waiting list: {title}"),
              line("We are holding {count, plural, one {# ticket} other {# tickets}} for "
                   "\"{name}\" for you until {until}.\nComplete the order by then, or the offer "
                   "goes to the next person:") +
                  order_link()};
    case MailKind::transfer_received:
      return transfer();
    case MailKind::gift:
      return {say("A gift for you: {title}"),
              line("{text} wants to give you {count, plural, one {# ticket} other {# tickets}} for "
                   "\"{name}\".",
                   details_.account.empty() ? say("Somebody") : one_line(details_.account)) +
                  line("Open this link, and sign in or create an account:") + token_url("/gift") +
                  line("Keep it private, because it gives the tickets to the first person who "
                       "accepts them.")};
    case MailKind::show_changed:
      return {
          say("Changed: {title}"),
          line("The details of \"{name}\" have changed.") + change_lines() +
              (details_.has_pdf ? line("Your tickets stay valid. The attached PDF has the new "
                                       "details and the same codes.")
                                : "") +
              url(own_page(details_.order.is_unpaid ? "/orders/" + request_.about : "/wallet"))};
    case MailKind::hold_ended:
      if (request_.is_late)  // the journal cannot tell whether the buyer cancelled first
        return {say("Reservation cancelled: {title}"),
                line("The shop has taken down the listing \"{name}\", and your reservation has "
                     "ended.\nYou were not charged. The order's page shows this as your own "
                     "cancellation.") +
                    order_link()};
      return {say("Reservation cancelled: {title}"),
              line("{text} has cancelled your reservation of {count, plural, one {# ticket} other "
                   "{# tickets}} for \"{name}\".\nYou were not charged.",
                   request_.by_operator ? say("The shop") : say("The seller")) +
                  order_link()};
    case MailKind::ticket_voided:
      return {say("Ticket no longer valid: {title}"),
              line("The ticket for \"{name}\" that was transferred to you was refunded, charged "
                   "back, given back or voided.\nIts code no longer works.") +
                  wallet_link()};
    case MailKind::resale_ended:
      return {say("Resale ended: {title}"),
              line("The seller has lowered the highest resale price for \"{name}\", so your offer "
                   "was withdrawn.\nIf a buyer has already reserved the ticket, that purchase may "
                   "still be completed. Otherwise the ticket stays yours.") +
                  wallet_link()};
    case MailKind::resale_undone:
      return undone_resale();
    case MailKind::resale_lost:
    case MailKind::resale_reverted:
      return lost_resale();
    case MailKind::handover_lost:
      return {say("Your ticket is back: {title}"),
              line("You passed on your ticket for \"{name}\", but the shop has lost its record of "
                   "that through a technical fault.\nThe ticket is yours again. If it was a gift, "
                   "please give it again.") +
                  offer_line() + attachment() + wallet_link()};
    case MailKind::ticket_reinstated:
      return {say("Your ticket is valid again: {title}"),
              line("The bank has reversed the chargeback that voided your ticket for "
                   "\"{name}\".\nThe ticket is paid for again, and its code works again.") +
                  attachment() + wallet_link()};
    case MailKind::dispute_opened:
      return request_.is_appeal ? appeal() : dispute();
    case MailKind::dispute_lost:
      return request_.is_appeal ? appeal() : chargeback();
    case MailKind::dispute_won:
      return won_dispute();
    case MailKind::chargeback_reversed:
      return reversed_chargeback();
    case MailKind::proceeds_withheld:
      return withheld_proceeds();
    case MailKind::tickets_restated:
    case MailKind::resale_restated:
      return restatement();
    case MailKind::payment_returned:
      return lost_order();
    case MailKind::sale_lost:
      return {say("Sale undone: {title}"),
              line("The shop had a technical fault and lost the order {text} for \"{name}\". Its "
                   "tickets are not valid.\nIts buyer gets {amount} back. With any earlier "
                   "refunds, that is the whole price.\nYou do not keep the proceeds. If you have "
                   "received them already, you owe them to the shop. Your sales show any refund of "
                   "another order that follows from this.",
                   request_.about) +
                  url(sales_page())};
    case MailKind::order_claimed:
      return {say("Your order was added to an account: {title}"),
              line("Your order for \"{name}\" now belongs to the account {text}, and its link no "
                   "longer works.\nIf that was not your wish, contact the shop.",
                   one_line(details_.account)) +
                  order_link()};
    case MailKind::voided:
      return voiding();
    case MailKind::seats_moved:
      return {say("New seats: {title}"),
              line("The box office has given you other seats for \"{name}\".\nThe codes of the old "
                   "seats no longer work.") +
                  attachment() + wallet_link()};
    case MailKind::message:
      return sellers_message();
    case MailKind::tickets_redirected:
      return {say("Your tickets went to another address: {title}"),
              line("The e-mail address of your order for \"{name}\" was changed. The codes and the "
                   "link in earlier mail no longer work.") +
                  number_line() + line("If you did not ask for this, contact the shop.")};
    case MailKind::confirm_address:
    case MailKind::reset_password:
    case MailKind::password_changed:
    case MailKind::change_address:
    case MailKind::address_notice:
    case MailKind::invitation:
    case MailKind::sign_in_link:
    case MailKind::organisation_notice:
    case MailKind::second_factor_set:
    case MailKind::second_factor_removed:
    case MailKind::health_failed:
    case MailKind::operator_added:
    case MailKind::operator_removed:
      return account_text(request_, details_);
    case MailKind::basket_confirmation:
    case MailKind::gift_card:
      return basket_text(request_, details_);
    case MailKind::transfer_sent:
      break;
  }
  return {say("Ticket transferred: {title}"), line("Your ticket for \"{name}\" was transferred to "
                                                   "another account.\nYour code no longer works.") +
                                                  wallet_link()};
}

}  // namespace

MailText mail_text(const MailRequest& request, const MailDetails& details) {
  const OrderLetter letter{request, details};
  MailText text = letter.text();
  text.body.insert(0, letter.preface() + letter.test_notice());
  return text;
}

}  // namespace usher
