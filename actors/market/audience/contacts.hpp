// Whom an order belongs to and where its mail goes.
#pragma once

#include <string>
#include <vector>

#include "actors/market/domain/outbox/mail.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// For the buyer, and for the box office's own sales. The operator may only erase it. A guest who
// ordered online keeps the e-mail address, unless the whole contact is erased.
Task<Seen<Order>> set_contact(Invocation call, OrderId id, Contact contact);
// For a guest, the box office and the operator. It replaces the link and the codes, and mails the
// tickets. The operator can also take an order back from an account that the wrong reader added it
// to.
Task<Seen<Order>> correct_address(Invocation call, OrderId id, std::string email);
// The caller is signed in and has shown the order's link, which was issued for `link_at`.
Task<Seen<Order>> claim_order(Invocation call, OrderId id, TimeMs link_at);
// Completes an order that awaits proof. The caller has proved its address.
Task<Seen<Order>> accept_free_order(const Invocation& call, const OrderRow& order);
// For the proved owner of the address: adds the guests' orders that have it to the caller's
// account, and first completes those that waited for this proof. Gives the orders that it has
// added, which are at most AudienceService::found_max.
Task<std::vector<OrderId>> claim_orders_of(Invocation call, std::string address);
// Mails the buyer's tickets again, once for each `mail`, which is in the order's slot.
Task<Seen<Order>> resend_tickets(Invocation call, OrderId id, MailId mail);

}  // namespace usher
