// The one mail for all orders of a basket, and the mail of a gift card.
#pragma once

#include "actors/market/mail/mail_facts.hpp"

namespace usher {

// A larger PDF would be refused by many mail servers. The links have the tickets then.
inline constexpr std::size_t mailed_basket_tickets_max = 200;

// Leaves out the orders that have gone to another buyer or address meanwhile.
Task<MailFacts> facts_of_basket(Invocation call, MailRequest request, Seen<Order> basket,
                                Currency currency, Language language);
// What the seller has kept of the tickets that went into this basket, or empty if nothing.
Task<std::string> fee_text(Invocation call, OrderId basket, Currency currency, Language language);
[[nodiscard]] MailText basket_text(const MailRequest& request, const MailDetails& details);

}  // namespace usher
