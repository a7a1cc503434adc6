// What a mail needs beyond its request. It is read when the mail is sent, so it is always current.
#pragma once

#include <optional>
#include <vector>

#include "actors/market/domain/outbox/mail.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/mail/mail_texts.hpp"
#include "actors/market/mail/printed_tickets.hpp"
#include "actors/market/shows/show_summary.hpp"

namespace usher {

struct MailFacts {
  std::optional<ShowSummary> show;
  std::vector<PrintedTicket> tickets;  // to attach
  Overtaken overtaken = Overtaken::no;
  OrderNow order;
  std::optional<ShowMessage> message;  // unless a takedown has removed it
  std::string seat = {};               // if the mail is about one ticket with a seat
  bool is_on_resale = false;           // a ticket that has come back
  BasketNow basket = {};
};

// Those that the order still has.
[[nodiscard]] std::vector<std::string> seats_of(const Order::State& order,
                                                const Language& language);

Task<MailFacts> facts_for(Invocation call, MailRequest request, Currency currency,
                          Language language = {}, std::string shop_url = {});

}  // namespace usher
