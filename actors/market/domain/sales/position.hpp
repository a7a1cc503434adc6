// Who has what because of one payment. All of it follows from the order's state, so it does not
// depend on the order in which refunds, disputes and resales happened. Entries post the difference.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/tickets/ticket.hpp"

namespace usher {

[[nodiscard]] Balances position_of(const Order::State& order, const Order::Payment& payment);
// As posted. Without books it is the position.
[[nodiscard]] Balances balances_of(const Order::State& order, const Order::Payment& payment);
// The entry that turns the payment's balances into its position; nullopt if they are equal.
// `tickets_before` is tickets_sold() before the change.
[[nodiscard]] std::optional<Entry> entry_for(const Order::State& order,
                                             const Order::Payment& payment,
                                             std::int64_t tickets_before, TimeMs now);
// The first entry that a payment without books will get.
[[nodiscard]] Entry opening_entry(const Order::State& order, const Order::Payment& payment);
[[nodiscard]] Entry empty_entry(const Order::State& order, const Order::Payment& payment,
                                TimeMs now);
[[nodiscard]] std::int64_t tickets_sold(const Order::State& order);

// ---- the buyer

// The ticket was exchanged, or its refund was requested and not refused, so its price is the
// buyer's.
[[nodiscard]] bool is_promised(const Order::Payment& payment, const TicketId& ticket);
// The payment of a debt names the ticket. A restored order learns from that alone that the ticket
// had left it, and that its price is the buyer's.
[[nodiscard]] bool is_paid_as_debt(const Order::Payment& payment, const TicketId& ticket);
// A refund that will take the ticket back is waiting for the gateway, or its exchange is prepared.
[[nodiscard]] bool has_requested_refund_of(const Order::State& order, const Order::Payment& payment,
                                           const TicketId& ticket);
// The ticket was taken back, and has gone on sale or to its reseller.
[[nodiscard]] bool is_passed_on(const Order::State& order, const TicketId& ticket);
// What is owed, and in no refund that is under way.
[[nodiscard]] Money unsent_debt(const Order::State& order, const Order::Payment& payment);
// What an order that is paid later still needs, after its instalments.
[[nodiscard]] Money amount_due(const Order::State& order);
// Whether the payment is an instalment that has become a part of the sale. Its refund record only
// closes it.
[[nodiscard]] bool is_applied(const Order::Payment& payment);
// What is neither returned nor in a refund that is under way.
[[nodiscard]] Money refundable(const Order::State& order, const Order::Payment& payment);
// The refunds that are pending or have succeeded, whoever made them.
[[nodiscard]] Money accepted_refunds(const Order::Payment& payment);
// What a basket or its source has refunded beyond what it was asked for. A restore has lost the
// refund or the exchange that it was for.
[[nodiscard]] Money unexplained_refunds(const Order::State& order);
// What open and lost disputes have withdrawn.
[[nodiscard]] Money disputed_of(const Order::State& order);
// What the operator has paid back outside the gateway.
[[nodiscard]] Money other_refunds_of(const Order::State& order, const Order::Payment& payment);
// Whether an amount that names no ticket has gone back. All tickets are then void as soon as
// nothing of the payment is left.
[[nodiscard]] bool has_returned_an_amount(const Order::State& order, const Order::Payment& payment);

// ---- the payee

// What stays of each line of a paid order, before the commission.
[[nodiscard]] std::vector<Money> kept_by_line(const Order::State& order);
[[nodiscard]] bool pays_out(const Order::Payment& payment);
// The part of the gateway's own transfer that is known to be reversed.
[[nodiscard]] Money reversed_of(const Order::Payment& payment);
// What such reversals have taken from the payee since `earlier`, or ever if that is null. Those
// that are part of the seller's own refunds do not count.
[[nodiscard]] Money taken_back_unasked(const Order::State& order, const Order::Payment& payment,
                                       const Order::Payment* earlier);
// The total to have reversed of that transfer, if more has to come back.
[[nodiscard]] std::optional<Money> reversal_due(const Order::State& order,
                                                const Order::Payment& payment);
// The part of the payee's share that open disputes could take away.
[[nodiscard]] Money frozen_share(const Order::State& order, const Order::Payment& payment);
// The part of that which is no longer held.
[[nodiscard]] Money share_at_risk(const Order::State& order, const Order::Payment& payment);

// ---- the chain of a ticket's sales

// What the chargebacks and the gateway's own refunds have taken from each line.
[[nodiscard]] std::vector<Money> shortfalls_of(const Order::State& order);
[[nodiscard]] bool is_forfeited(const Order::State& order, const TicketId& ticket);  // see Books
// What a resale leaves for its reseller before anything is withheld.
[[nodiscard]] Money proceeds_of(const Order::State& order);
// The part of that which covers the sale before it.
[[nodiscard]] Money withheld_of(const Order::State& order);
// Whether this sale of the ticket, or an earlier one, is disputed.
[[nodiscard]] bool freezes_resales(const Order::State& order);
[[nodiscard]] std::optional<Ticket::Restriction> restriction_of(const Order::State& order,
                                                                const TicketId& ticket);

// All that the buyer was granted, whether or not it has been sent.
[[nodiscard]] Money promised_refunds(const Order::State& order, const Order::Payment& payment);

}  // namespace usher
