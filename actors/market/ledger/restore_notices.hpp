// The mail that a restored shop owes once it has caught up with the gateway.
//
// The gateway reports only the present state of a dispute or a refund. A chargeback that was
// reversed after the backup therefore changes no ticket and no resale of the restored shop,
// although the original shop had mailed such changes. So the people concerned are told what holds
// now.
#pragma once

#include "actors/market/ledger/reconciliation_restore.hpp"

namespace usher {

[[nodiscard]] bool needs_restore_notices(const RestoreTimes& times, const Order::State& order);

// A repeat after the same restore sends no second mail.
Task<> queue_restore_notices(Invocation call, RestoreTimes times, OrderRow row);

// The lost resale's order tells the reseller. If the ticket was a gift, this tells its holder in
// the backup and, without payouts, the buyer whose card is refunded. The mails take their ids from
// the charge, so a repeated run sends no more.
Task<> tell_givers(Invocation call, GatewayRecord charge);

}  // namespace usher
