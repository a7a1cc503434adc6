#include "actors/market/sales/buyer_calls.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/core/answers.hpp"
#include "actors/market/core/leader_calls.hpp"
#include "actors/market/core/local_reads.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/waiting_room/waiting_rooms.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "actors/runtime/tasks/task_group.hpp"

namespace usher {

// The show stays behind, because only the sender asks whether the code opens a presale.
static void put(ByteWriter& out, const FoundCode& code) {
  put(out, code.id);
  put(out, Seen<Voucher>{0, code.voucher});
}
static void get(ByteReader& in, FoundCode& code) {
  Seen<Voucher> voucher;
  get(in, code.id);
  get(in, voucher);
  code.voucher = std::move(voucher.state);
}

namespace buyer_calls {
namespace {

// A repeated request finds its order, even if that has used the code up.
Task<ShowOrder> allocate(Invocation call, ShowId show, Allocator::Hold hold,
                         std::optional<FoundCode> code) {
  const OrderId id = hold.order;
  const UserId buyer = hold.buyer;
  auto holding = code ? hold_with_code(call, show, std::move(hold), *code)
                      : call.market.allocation.allocate(show, Allocator::Command{std::move(hold)},
                                                        call.deadline());
  const auto held = co_await attempt(std::move(holding));
  if (held)
    co_return ShowOrder{id, Seen<Order>{held->version, {held->state, &*held->state->order}}};
  if (!code || !std::holds_alternative<Rejection>(held.error().why))
    co_return std::unexpected{held.error()};
  const auto known = co_await attempt(call.market.orders.get(id, call.deadline()));
  if (known && known->state->buyer == buyer) co_return ShowOrder{id, *known};
  const bool has_failed = !known && std::holds_alternative<Failure>(known.error().why);
  co_return std::unexpected{has_failed ? known.error() : held.error()};
}

struct PlaceOrder {
  static constexpr CallNumber number = CallNumber::place_order;
  static constexpr CallKind kind = CallKind::writes;
  using Result = ShowOrder;
  ShowOrderRequest wanted;

  [[nodiscard]] Slot slot() const { return wanted.show.slot(); }
  static Task<Result> run(Invocation call, PlaceOrder request) {
    Market& market = call.market;
    ShowOrderRequest& wanted = request.wanted;
    bool has_room = false;
    if (wanted.queue_token) {
      const auto admitted = co_await attempt(market.rooms.require_admission(
          as_queued(call, wanted.queued_as), wanted.show, *wanted.queue_token));
      if (!admitted && is(admitted.error(), Rejection::waiting_room) && wanted.key)
        co_return co_await earlier_order_or(call, *wanted.key, admitted.error());
      if (!admitted) co_return std::unexpected{admitted.error()};
      has_room = *admitted;
    }
    Allocator::Hold& hold = wanted.hold;
    if (wanted.key) {
      const auto claimed =
          co_await claim(market, {wanted.key, call.deadline()}, hold.order.bytes());
      hold.order = OrderId{claimed.id};
    }
    if (const PaymentMode mode = market.ledger.gateway().mode();
        books_of(mode) != PaymentMode::live)
      hold.test_mode = mode;
    const bool is_for_guest = hold.guest || (hold.counter && hold.buyer.text.empty());
    if (is_for_guest) hold.buyer = guest_of(hold.order);
    auto placed = co_await attempt(allocate(call, wanted.show, hold, wanted.code));
    // Few shows ask for it, so the account is only read then.
    if (!placed && is(placed.error(), Rejection::account_required) && !is_for_guest) {
      const auto confirmed = co_await attempt(require_confirmed(call));
      if (!confirmed)
        co_return std::unexpected{is(confirmed.error(), Rejection::account_required)
                                      ? placed.error()
                                      : confirmed.error()};
      hold.is_confirmed = true;
      placed = co_await attempt(allocate(call, wanted.show, std::move(hold), wanted.code));
    }
    if (placed && has_room)
      market.rooms.note_order_placed(as_queued(call, wanted.queued_as), wanted.show);
    co_return placed;
  }
};

struct Pay {
  static constexpr CallNumber number = CallNumber::pay;
  static constexpr CallKind kind = CallKind::writes_and_waits;
  using Result = PaymentReply;
  PaymentRequest wanted;
  DurationMs wait_ms = 0;

  [[nodiscard]] Slot slot() const { return wanted.order.slot(); }
  static Task<Result> run(Invocation call, Pay request) {
    Market& market = call.market;
    PaymentRequest& wanted = request.wanted;
    if (wanted.key) {
      const auto claimed =
          co_await claim(market, {wanted.key, call.deadline()}, wanted.payment.bytes());
      if (claimed.is_repeat) co_return PaymentReply{PaymentId{claimed.id}, std::nullopt};
    }
    if (wanted.terms) {
      const Order::Command accept = Order::AcceptTerms{call.user(), *wanted.terms};
      co_await market.orders.ask(wanted.order, accept, call.ask_options());
    }
    if (wanted.must_be_known) {
      // The repeat of a known payment tries no new card, and gets its first outcome.
      const auto known = co_await market.orders.get(wanted.order, call.deadline());
      if (!known.state->find_payment(wanted.payment))
        co_return rejected_as(Rejection::too_many_declines);
    }
    Order::StartPayment start{wanted.payment, call.user(), std::move(wanted.token)};
    if (wanted.has_proof) start.has_proof = true;
    if (wanted.has_parts_prepared) start.has_parts_prepared = true;
    call.step_ms = request.wait_ms;
    auto order = co_await market.orders.pay(wanted.order, std::move(start), call.ask_options());
    co_return PaymentReply{wanted.payment, std::move(order)};
  }
};

struct ReadOrder {
  static constexpr CallNumber number = CallNumber::read_order;
  static constexpr CallKind kind = CallKind::reads;
  using Result = Seen<Order>;
  OrderId id;

  [[nodiscard]] Slot slot() const { return id.slot(); }
  static Task<Result> run(const Invocation& call, ReadOrder request) {
    return call.market.orders.get(request.id, call.deadline());
  }
};

struct ReadOrderTickets {
  static constexpr CallNumber number = CallNumber::read_order_tickets;
  static constexpr CallKind kind = CallKind::reads;
  using Result = OrderWithTickets;
  OrderId id;

  [[nodiscard]] Slot slot() const { return id.slot(); }
  static Task<Result> run(Invocation call, ReadOrderTickets request) {
    const SharedBarrier barrier{call.market.leaders.runtime(), request.slot()};
    OrderWithTickets found;
    found.order = co_await call.market.orders.get(request.id, call.deadline());
    if (found.order.state->status != Order::Status::complete) co_return found;
    const std::vector<LineItem> items = found.order.state->items();
    for (const LineItem& item : items)
      if (auto ticket = barrier.read<Ticket>(item.ticket))
        found.tickets.push_back(*std::move(ticket));
    if (found.tickets.size() == items.size()) co_return found;

    std::vector<Task<Seen<Ticket>>> reads;
    reads.reserve(items.size());
    for (const LineItem& item : items)
      reads.push_back(call.market.tickets.get(item.ticket, call.deadline()));
    found.tickets = co_await values_of(std::move(reads));
    co_return found;
  }
};

}  // namespace
}  // namespace buyer_calls

// It writes nothing, because only a key that is already claimed has version 1.
Task<ShowOrder> earlier_order_or(Invocation call, OnceKey key, Refusal refusal) {
  const RequestKey::Command repeat = RequestKey::Claim{key.fingerprint, {}};
  const AskOptions if_claimed{.deadline = call.deadline(), .if_version = 1};
  const auto claimed = co_await attempt(call.market.request_keys.ask(key.id, repeat, if_claimed));
  if (!claimed)
    co_return std::unexpected{is(claimed.error(), Rejection::stale_version) ? refusal
                                                                            : claimed.error()};
  const OrderId id{claimed->state->id};
  if (is_visitor(call.user())) call.caller = guest_of(id);
  const auto order = co_await attempt(read_own_order(call, id));
  if (order) co_return ShowOrder{id, *order};
  co_return std::unexpected{std::holds_alternative<Rejection>(order.error().why) ? refusal
                                                                                 : order.error()};
}

Task<> require_confirmed(Invocation call) {
  const auto account = co_await attempt(call.market.accounts.account_of(call.user()));
  if (!account && !is(account.error(), Rejection::not_found))
    co_return std::unexpected{account.error()};
  if (!account || !account->state.confirmed) co_return rejected_as(Rejection::account_required);
  co_return {};
}

Task<ShowOrder> order_at_leader(Invocation call, ShowOrderRequest request) {
  return at_leader(std::move(call), buyer_calls::PlaceOrder{std::move(request)});
}

Task<PaymentReply> pay_at_leader(Invocation call, PaymentRequest request, DurationMs wait_ms) {
  return at_leader(std::move(call), buyer_calls::Pay{std::move(request), wait_ms});
}

Task<Seen<Order>> current_order(Invocation call, OrderId id) {
  return at_leader(std::move(call), buyer_calls::ReadOrder{id});
}

Task<OrderWithTickets> order_with_tickets(Invocation call, OrderId id) {
  return at_leader(std::move(call), buyer_calls::ReadOrderTickets{id});
}

void define_buyer_calls(LeaderCalls& calls) {
  using namespace buyer_calls;
  calls.define<PlaceOrder, Pay, ReadOrder, ReadOrderTickets>();
}

}  // namespace usher
