// The rules between a ticket and the orders that bought it one after another. The allocator applies
// them with all of these locked.
#pragma once

#include <optional>
#include <string_view>

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "base/phrase.hpp"

namespace usher {

// Whether every payment that took money has books.
[[nodiscard]] bool has_books(const Order::State& order);

// What the proceeds of the later sale make good of the earlier sale's chargebacks.
[[nodiscard]] Money cover_between(const TicketId& ticket, const Order::State& earlier,
                                  const Order::State& later);

// The order as the command would leave it.
[[nodiscard]] std::expected<Order::State, Rejection> after_command(const Order::State& order,
                                                                   const Order::Command& command,
                                                                   TimeMs now);
// A refund takes the order from `before` to `after`. It must not overtake a resale that would pay
// the holder too. A holder cannot give back a ticket that was used, and a used ticket cannot go
// back to the reseller whose proceeds would pay for the refund.
[[nodiscard]] std::optional<Rejection> why_not_taken_back(
    const OrderId& id, const Order::State& before, const Order::State& after,
    const TicketId& ticket_id, const Ticket::State& ticket, bool by_holder);

// Why a ticket of this paid order cannot be exchanged for another seat, or empty. The text
// continues a sentence that begins with the ticket.
[[nodiscard]] Phrase why_not_moved(const OrderId& id, const Order::State& order,
                                   const TicketId& ticket_id, const Ticket::State& ticket);

// These three find what release 0.3.0 got wrong, before books are opened.
[[nodiscard]] bool is_broken_resale(const TicketId& ticket, const Ticket::Resold& link,
                                    const Order::State& earlier, const Order::State& later);
[[nodiscard]] bool has_uncovered_resale(const Order::State& order);
// The order is a resale that leaves its reseller with neither the proceeds nor the ticket.
[[nodiscard]] bool is_forfeiting_resale(const Order::State& order);

// A chargeback took the ticket back, the shop has since won, and the buyer is owed nothing for it.
[[nodiscard]] bool is_paid_again(const Order::State& order, const TicketId& ticket);

// The order resold the ticket, and that resale was undone. It may have resold it again since.
[[nodiscard]] bool has_undone_resale(const Order::State& order, const TicketId& ticket);

// Whether the order has given the ticket up, and nothing else would put it back on sale. A ticket
// that a reseller was paid for belongs to that reseller again if its money goes back.
[[nodiscard]] bool is_relistable(const OrderId& id, const Order::State& order,
                                 const TicketId& ticket_id, const Ticket::State& ticket);

// A resale that owes its reseller a payout, but was paid without one. Releases up to 0.5.0 made
// such sales after Connect was switched off.
[[nodiscard]] bool lacks_payout(const Order::State& order);

// Not if a reseller was paid for this sale: the refund would come out of that reseller's proceeds,
// while the next sale's money went to the seller.
[[nodiscard]] inline bool can_resell_by_refund(const Order::State& sale) {
  return !sale.resale || !sale.resale->by_payout || sale.is_free();
}

}  // namespace usher
