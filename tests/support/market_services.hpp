// The service that takes an aggregate's id, for test helpers that work with any of them.
#pragma once

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"

namespace usher {

inline TicketService& service_for(Market& market, const TicketId&) { return market.tickets; }
inline OrderService& service_for(Market& market, const OrderId&) { return market.orders; }
inline AccountService& service_for(Market& market, const AccountKey&) { return market.accounts; }
inline RequestKeys& service_for(Market& market, const RequestKeyId&) { return market.request_keys; }

}  // namespace usher
