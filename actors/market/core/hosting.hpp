// How the runtime hosts tickets, orders, sellers and the treasury (actors/runtime/hosting.hpp).
// Most features send them commands, so they are declared here. Sales and the ledger define what
// their events set off.
#pragma once

#include <optional>
#include <vector>

#include "actors/market/domain/ledger/seller.hpp"
#include "actors/market/domain/ledger/treasury.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

// What whoever pays waits for: this payment has its outcome, whatever it is, or needs a
// challenge. The id may instead be a refund's, which is settled once it is no longer `requested`.
struct PaymentSettled {
  PaymentId payment;
  [[nodiscard]] bool holds(const Seen<Order>& order) const;
  bool operator==(const PaymentSettled&) const = default;
};
auto fields(As<PaymentSettled> auto& x) { return std::tie(x.payment); }

template <>
struct Hosted<Ticket> : HostedPlainly<Ticket> {
  static std::vector<ViewRow> rows(const TicketId& id, const Ticket::State& ticket);
  // A Reserved event gives birth to its order: its first record, snapshot, row and reminder.
  static void derive_births(const TicketId& id, Version before, const Ticket::Event& event,
                            Derived& out);
  // The ticket has recorded how its order ended, so the order need not tell it any more.
  static std::optional<ReminderKey> clears_reminder(const Ticket::Event& event);
  // Each event carries the listing after it, a hold is the matter of the last two, and the time of
  // creation stands in the first one. (An order's events are few: Order::payments_max.)
  static constexpr Version state_follows_from = 2;
  static void take_what_it_carries(Ticket::State& state, const Ticket::Event& event);
  // How its order ended is said for good. Whoever reserves again may find his first order ended.
  static bool is_repeatable(const Ticket::Command& command);
  static void perform(const Outbox& outbox, const TicketId& id, const Ticket::Resold& sold);
  static void attach(const AttachContext& context, const TicketId& id, const Ticket::State* before,
                     const std::vector<Ticket::Event>& events, const Ticket::State& after,
                     Derived& out);
  // The Refusal::code of ticket_in_show if the ticket is on resale.
  static constexpr std::string_view on_resale = "on_resale";
  static void explain(Refusal& refusal, const Ticket::State* ticket,
                      const Ticket::Command& command);
  // For `verify`: what is wrong with the event, or empty.
  static std::string audit(const TicketId& id, const Ticket::State& before,
                           const Ticket::Event& event);
};

template <>
struct Hosted<Order> : HostedPlainly<Order> {
  static constexpr bool born_elsewhere = true;
  static std::vector<ViewRow> rows(const OrderId& id, const Order::State& order);
  static void perform(const Outbox& outbox, const OrderId& id, const Order::Effect& effect);
  static std::optional<ReminderKey> clears_reminder(const Order::Event& event);
  static void attach(const AttachContext& context, const OrderId& id, const Order::State* before,
                     const std::vector<Order::Event>& events, const Order::State& order,
                     Derived& out);
  // payment_declined carries the gateway's words.
  static void explain(Refusal& refusal, const Order::State* order, const Order::Command& command);
  using Wait = PaymentSettled;
  // A payment is known by its id for good. An operator's word may have been overtaken.
  static bool is_repeatable(const Order::Command& command);
};

[[nodiscard]] Ticket::Command ticket_command(const OrderId& order, const Order::TellTicket& tell);

// Why a payment was declined: the gateway's words, for the buyer, and the code.
void explain_decline(Refusal& refusal, const Order::Payment& payment);

template <>
struct Hosted<Treasury> : HostedPlainly<Treasury> {};

template <>
struct Hosted<Seller> : HostedPlainly<Seller> {
  static std::vector<ViewRow> rows(const SellerId& id, const Seller::State& seller);
  static void attach(const AttachContext& context, const SellerId& id, const Seller::State* before,
                     const std::vector<Seller::Event>& events, const Seller::State& after,
                     Derived& out);
  static bool is_repeatable(const Seller::Command& command) {
    return std::holds_alternative<Seller::RecordTransfers>(command) ||
           std::holds_alternative<Seller::FinishStep>(command);
  }
};

}  // namespace usher
