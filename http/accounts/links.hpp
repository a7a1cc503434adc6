// What other routes share with the mailed sign-in links.
#pragma once

#include <string>
#include <vector>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/domain/outbox/mail.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "http/core/context.hpp"

namespace usher::http {

// Mails the link that completes a free order, once for each order.
Task<Seen<Mail>> mail_link_for(Context& context, const Request& request, std::string email,
                               OrderId id, const Order::State& order);

// The request has shown a mailed link, and the account's password or session. This records that,
// and adds the address's orders to the account. Below cluster version 14 it does nothing.
RouteTask<> note_proof(Context& context, AccountRow account);

}  // namespace usher::http
