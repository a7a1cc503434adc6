// A paid order whose tests follow its postings.
#pragma once

#include <doctest/doctest.h>

#include "actors/market/domain/sales/position.hpp"
#include "tests/domain/order_examples.hpp"

namespace usher::test::booked_sale {

using enum LedgerAccount;
using Endpoint = GatewayEndpoint;
using Calls = std::vector<Order::GatewayCall>;

inline constexpr DurationMs delay_ms = 1'000'000;
inline constexpr DurationMs hour_ms = 3'600'000;
enum class Payouts { none, direct, held, of_earlier_release };

inline TicketId seat(std::uint64_t number) { return TicketId::mint(1'000'000, slot, number); }

// A paid order with a fee of 5%, and the sum of all entries that its events carried.
struct Sale {
  explicit Sale(Payouts payouts, const std::vector<std::int64_t>& prices = {10'000},
                bool is_resale = false) {
    OrderedShow show{{}, UserId{"seller"}};
    for (const std::int64_t each : prices) show.seats.push_back({seat(show.seats.size()), {each}});
    Order::Placed first{{seat(0), "Gala", {prices[0]}, 1}, bob, placed_at, deadline, show};
    if (is_resale) first.resale = OrderedResale{show.seller, UserId{"reseller"}, true};
    order = Order::evolve(nullptr, first);
    Order::StartPayment start{payment(1), bob, "pm", {PaymentMode::live, true}};
    if (payouts != Payouts::none) start.terms.fee = platform_fee(order.total(), 500, 1);
    if (payouts == Payouts::direct || payouts == Payouts::of_earlier_release)
      start.terms.destination = "acct";
    if (payouts != Payouts::of_earlier_release) start.books = Books{*order.payee()};
    if (payouts == Payouts::held) start.books->hold = PayoutHold{delay_ms};
    run(start);
    run(Order::SettlePayment{payment(1), Order::Captured{"ch"}});
  }

  Calls run(const Order::Command& command) {
    const auto decided = Order::decide(&order, command, now);
    REQUIRE(decided.has_value());
    for (const Order::Event& event : decided->events) {
      order = Order::evolve(&order, event);
      const Entry* entry = Order::entry_in(event);
      if (!entry) continue;
      CHECK(is_balanced(entry->postings));
      posted.add(entry->postings);
      tickets += entry->source.value().tickets;
    }
    Calls calls;
    for (const auto& effect : decided->effects)
      if (const auto* call = std::get_if<Order::GatewayCall>(&effect)) calls.push_back(*call);
    // The order reads the refunds before it repeats one. The gateway has only `unknown` ones.
    if (calls.size() != 1 || calls[0].endpoint != Endpoint::list_refunds ||
        paid().refunds.end() !=
            std::find_if(paid().refunds.begin(), paid().refunds.end(),
                         [](const Refund& each) { return each.status == Refund::Status::pending; }))
      return calls;
    return run(Order::Observe{calls[0].payment.id, Endpoint::list_refunds, RefundsReport{unknown}});
  }
  [[nodiscard]] const Order::Payment& paid() const { return order.payments.at(0); }
  [[nodiscard]] const Refund& last() const { return paid().refunds.back(); }
  // What the account holds for its party.
  [[nodiscard]] std::int64_t credit(LedgerAccount account) const { return -posted[account]; }

  Order::RequestRefund request(std::vector<TicketId> named = {}, bool by_operator = false) {
    Order::RequestRefund made{RefundId::mint(0, slot, ++requests), by_operator, std::move(named)};
    made.is_cleared = true;
    return made;
  }
  Calls refund_is(Refund::Status status) {
    const RefundReport report{"re_" + last().id.hex(), last().id, status, last().amount};
    return run(Order::Observe{payment(1), Endpoint::create_refund, RefundsReport{{report}}});
  }
  Calls gateway_refuses(Endpoint endpoint = Endpoint::create_refund) {
    return run(Order::Observe{payment(1), endpoint, RefusalReport{"balance_insufficient"},
                              paid().refunds.empty() ? RefundId{} : last().id});
  }
  Calls dispute_is(Dispute::Status status, std::int64_t amount) {
    return run(Order::Observe{payment(1), Endpoint::list_disputes,
                              DisputesReport{{{"dp", status, {amount}}}}});
  }
  Calls remind(DurationMs later_ms) {
    now += later_ms;
    return run(Order::Remind{ReminderName::refund});
  }
  void release() {
    now = order.release_at().value();
    run(Order::FinishClearing{});
  }

  Order::State order;
  TimeMs now = paid_at;
  Balances posted;
  std::int64_t tickets = 0;
  std::uint64_t requests = 0;
  std::vector<RefundReport> unknown;
};

inline bool is_only(const Calls& calls, Endpoint endpoint, std::int64_t amount) {
  return calls.size() == 1 && calls[0].endpoint == endpoint && calls[0].amount.minor == amount;
}

}  // namespace usher::test::booked_sale
