#include "actors/market/sales/checkout.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/making.hpp"
#include "actors/market/domain/shows/show_ids.hpp"
#include "actors/market/identity/identity_service.hpp"
#include "actors/market/invoices/invoicers.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/buyer_calls.hpp"
#include "actors/market/sales/decline_limit.hpp"
#include "actors/market/sales/hold_limits.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/show_summary.hpp"
#include "actors/market/shows/waiting_room/waiting_rooms.hpp"
#include "actors/market/tickets/ticket_service.hpp"

namespace usher {

namespace {

struct Reserving {
  using Made = Reservation;
  Market& market;
  TicketId ticket;
  UserId buyer;
  DurationMs hold_ms = 0;
  UserId pool;

  const UserId& user() const { return buyer; }
  OrderId draw() const { return market.ids.new_order_id(ticket.slot()); }
  Task<Seen<Ticket>> ask(const OrderId& id, AskOptions options) const {
    Ticket::Reserve reserve{id, buyer, hold_ms};
    if (!pool.text.empty()) reserve.pool = pool;
    return market.tickets.ask(ticket, std::move(reserve), options);
  }
  // The order is read off the ticket that holds it: the two are one fact. When the ticket has moved
  // on already, the order's own history knows.
  std::optional<Reservation> made(const OrderId& id, const Seen<Ticket>& seen) const {
    const auto& hold = seen.state->hold;
    if (!hold || hold->order != id || hold->sold) return std::nullopt;
    const auto& listing = seen.state->listing;
    Order::Bought bought{ticket, listing.title, listing.price, seen.version - 1};
    const bool is_allocated = listing.show.has_value();
    return Reservation{id, std::move(bought), buyer, hold->deadline, is_allocated};
  }
  Task<std::vector<HistoryEntry<Order>>> history(const OrderId& id, Piece piece) const {
    return market.orders.history(id, std::move(piece));
  }
  std::optional<Reservation> recognised(const OrderId& id, const Order::State& first) const {
    if (first.buyer != buyer) return std::nullopt;
    return Reservation{id, first.ticket, first.buyer, first.deadline, first.show.has_value()};
  }
};

Task<PlacedOrder> as_placed_order(Task<ShowOrder> placing) {
  auto result = co_await std::move(placing);
  co_return PlacedOrder{result.id, std::move(result.order)};
}

// Empty if the account counts only on its own. Without mail it could not leave its network's pool.
UserId account_pool(const ShopRules& rules, const CallerStanding& standing) {
  return standing.is_unproved() && !rules.can_prove ? UserId{} : standing.pool;
}

// Adds what the shop and the seller decide about the answers and about paying later.
Task<> complete_additions(Invocation call, OrderRequest& wanted) {
  wanted.additions.answers.kept_ms = call.market.rules.answers_kept_ms;
  auto& later = wanted.additions.pay_later;
  if (!later) co_return {};
  const auto show = co_await show_summary(call, wanted.show_id());
  const auto invoicer =
      co_await attempt(call.market.get<Invoicer>(invoicer_of(show.seller), call.deadline()));
  if (!invoicer && !is(invoicer.error(), Rejection::not_found))
    co_return std::unexpected{invoicer.error()};
  // A transfer would name only one night of a season.
  if (invoicer && !wanted.additions.basket_terms) later->bank = invoicer->state->bank.as_optional();
  later->mode = call.market.ledger.gateway().mode();
  co_return {};
}

OrderId id_for(const Invocation& call, const Checkout& checkout) {
  return checkout.id ? *checkout.id
                     : call.market.ids.new_order_id(checkout.wanted.show_id().slot());
}

Task<PlacedOrder> order_from_show(Invocation call, Checkout checkout, bool is_resale = false) {
  const ShowId show = checkout.wanted.show_id();
  const bool queues =
      !is_resale && !(checkout.code && checkout.code->opens_presale(call.market.now()));
  ShowOrderRequest request{
      show,
      {id_for(call, checkout), call.user(), std::move(checkout.wanted.items), checkout.hold_ms},
      checkout.once.key,
      std::move(checkout.code)};
  if (!checkout.wanted.additions.empty())
    request.hold.additions = std::move(checkout.wanted.additions);
  request.hold.guest = std::move(checkout.guest);
  request.hold.terms = checkout.terms;
  if (const CallerStanding& standing = checkout.standing;
      standing.kind != CallerStanding::Kind::unjudged) {
    request.hold.counting = OrderCounting{
        request.hold.guest ? UserId{} : account_pool(call.market.rules, standing),
        request.hold.guest ? standing.payer : UserId{},
        (request.hold.guest || standing.is_unproved()) && call.market.rules.can_prove};
    if (!checkout.ties.empty()) request.hold.ties = std::move(checkout.ties);
  }
  request.queued_as = std::move(checkout.queued_as);
  if (queues) request.queue_token = std::move(checkout.queue_token);
  return as_placed_order(order_at_leader(std::move(call), std::move(request)));
}

// The ticket of a seat that nobody has held yet does not exist.
bool may_be_a_seat(const Refusal& refusal) {
  return is(refusal, Rejection::ticket_in_show) || is(refusal, Rejection::not_found);
}

// A guest has one allowance. An account has its own, and that of its pool.
Task<> require_allowances(Invocation call, WantedHold wanted, bool is_guest) {
  if (wanted.pool) co_await require_room_to_hold(call, wanted);
  if (is_guest) co_return {};
  wanted.pool.reset();
  wanted.is_network = false;
  co_return co_await require_room_to_hold(call, wanted);
}

WantedHold hold_of(const ShopRules& rules, const Checkout& checkout) {
  WantedHold wanted{checkout.wanted.show_id().slot(), checkout.wanted.places(), checkout.hold_ms};
  const UserId pool =
      checkout.guest ? checkout.guest->guest.network : account_pool(rules, checkout.standing);
  if (!pool.text.empty()) wanted.pool = pool;
  wanted.is_network = wanted.pool && !checkout.standing.is_proved();
  return wanted;
}

// Whoever has paid before leaves the network's pool when that is used up.
Task<bool> leave_pool(Invocation call, Checkout& checkout) {
  if (!checkout.standing.is_unproved()) co_return false;
  const auto has_paid = co_await attempt(has_paid_order(call, checkout.standing.payer));
  if (!has_paid.value_or(false)) co_return false;
  checkout.standing.kind = CallerStanding::Kind::proved;
  checkout.standing.pool = {};
  if (checkout.guest) checkout.guest->guest.network = checkout.standing.payer;
  co_return true;
}

// Concurrent orders for different shows all pass the first check, so it is repeated afterwards.
Task<PlacedOrder> hold_within_limits(Invocation call, Checkout checkout) {
  const bool is_guest = checkout.guest.has_value();
  if (is_guest && call.market.rules.guest_places_max == 0) checkout.standing = {};
  WantedHold wanted = hold_of(call.market.rules, checkout);
  auto room = co_await attempt(require_allowances(call, wanted, is_guest));
  if (!room && std::holds_alternative<Rejection>(room.error().why) && wanted.is_network) {
    const bool has_left = co_await leave_pool(call, checkout);
    wanted = hold_of(call.market.rules, checkout);
    if (has_left) room = co_await attempt(require_allowances(call, wanted, is_guest));
  }
  if (!room && std::holds_alternative<Rejection>(room.error().why) && checkout.once.key)
    co_return co_await as_placed_order(earlier_order_or(call, *checkout.once.key, room.error()));
  if (!room) co_return std::unexpected{room.error()};
  auto placed = co_await hold_places(call, std::move(checkout));
  wanted.is_placed = true;
  const auto within = co_await attempt(require_allowances(call, wanted, is_guest));
  if (within || !is(within.error(), Rejection::too_many_unpaid_places)) co_return placed;
  const Order::Command cancel = Order::Cancel{is_guest ? guest_of(placed.id) : call.user()};
  const auto cancelled =
      co_await attempt(call.market.orders.ask(placed.id, cancel, call.ask_options()));
  if (cancelled) co_return std::unexpected{within.error()};
  if (std::holds_alternative<Failure>(cancelled.error().why))
    co_return failed_with(Failure::unknown);
  co_return placed;  // it was free, and is complete
}

}  // namespace

std::uint64_t OrderRequest::places() const {
  std::uint64_t count = 0;
  for (const WantedItem& item : items) count += item.ticket ? 1 : item.quantity;
  return count;
}

Task<Reservation> reserve_ticket(Market& market, TicketId ticket, UserId buyer, DurationMs hold_ms,
                                 MadeOnce once, UserId pool) {
  return make_once(market, std::move(once),
                   Reserving{market, ticket, std::move(buyer), hold_ms, std::move(pool)});
}

Task<PlacedOrder> hold_places(Invocation call, Checkout checkout) {
  if (!checkout.wanted.additions.empty()) co_await complete_additions(call, checkout.wanted);
  if (checkout.guest || !checkout.wanted.names_one_ticket())
    co_return co_await order_from_show(call, std::move(checkout));
  const TicketId ticket = *checkout.wanted.items.front().ticket;
  auto reserved = co_await attempt(
      reserve_ticket(call.market, ticket, call.user(), checkout.hold_ms, checkout.once,
                     account_pool(call.market.rules, checkout.standing)));
  if (!reserved && may_be_a_seat(reserved.error())) {
    const bool is_resale = reserved.error().code == Hosted<Ticket>::on_resale;
    co_return co_await order_from_show(call, std::move(checkout), is_resale);
  }
  if (!reserved) co_return std::unexpected{reserved.error()};
  const OrderId id = reserved->order;
  if (reserved->is_allocated || checkout.wants_whole_order) {
    const auto order = co_await attempt(read_own_order(call, id));
    if (order) co_return PlacedOrder{id, *order};
    if (reserved->is_allocated) co_return std::unexpected{order.error()};
  }
  co_return PlacedOrder{id, *std::move(reserved)};
}

Task<PlacedOrder> place_order(Invocation call, Checkout checkout) {
  if (!checkout.guest && !checkout.standing.is_unproved() && !call.market.rules.limits_holds())
    return hold_places(call, std::move(checkout));
  return hold_within_limits(call, std::move(checkout));
}

Task<PlacedOrder> sell_at_counter(Invocation call, Checkout checkout, AtCounter counter) {
  const ShowId show = checkout.wanted.show_id();
  co_await show_summary_for(call, Action::sell_at_counter, show);
  co_await complete_additions(call, checkout.wanted);
  ShowOrderRequest request{show,
                           {id_for(call, checkout), checkout.buyer.value_or(UserId{}),
                            std::move(checkout.wanted.items), checkout.hold_ms},
                           checkout.once.key,
                           std::move(checkout.code)};
  if (!checkout.wanted.additions.empty())
    request.hold.additions = std::move(checkout.wanted.additions);
  counter.sale.member = call.caller.user.value_or(UserId{});
  request.hold.counter = std::move(counter);
  co_return co_await as_placed_order(order_at_leader(call, std::move(request)));
}

Task<RoomVisit> visit_room(Invocation call, ShowId show, WaitingRoom::Action action,
                           std::string queue_token, CallerStanding standing) {
  Market& market = call.market;
  const bool joins_unproved = action == WaitingRoom::Action::join && standing.is_unproved();
  if (joins_unproved && !is_visitor(call.user())) {
    const auto summary = co_await show_summary(call, show);
    if (summary.needs_account && summary.was_published)
      co_return rejected_as(Rejection::account_required);
  }
  auto visited = co_await market.rooms.visit(call, show, action, queue_token, standing);
  if (!joins_unproved || !visited.room || !visited.room->is_on_standby) co_return visited;
  const auto has_paid = co_await attempt(has_paid_order(call, standing.payer));
  if (!has_paid.value_or(false)) co_return visited;
  const CallerStanding own{CallerStanding::Kind::proved, standing.payer, standing.payer};
  co_return co_await market.rooms.visit(call, show, action, queue_token, own);
}

Task<Seen<Allocator>> join_waiting_list(Invocation call, WantedPlace wanted) {
  Market& market = call.market;
  const ShowId show = wanted.show;
  const std::uint64_t quantity = wanted.quantity;
  const Invocation in_queue = as_queued(call, wanted.queued_as);
  co_await market.rooms.require_admission(in_queue, show, std::move(wanted.queue_token));
  if (wanted.standing.is_unproved() && market.rules.can_prove) {
    const bool has_paid = co_await has_paid_order(call, call.user());
    if (!has_paid)
      co_return rejected_as(Rejection::address_unconfirmed,
                            phrase("Confirm your e-mail address to join the waiting list"));
  }
  const auto summary = co_await show_summary(call, show);
  if (summary.needs_account) co_await require_confirmed(call);
  co_await require_room_to_wait(call, show, quantity);
  const WaiterId id{market.ids.new_order_id(show.slot()).bytes()};
  Allocator::Command join =
      Allocator::JoinList{id, call.user(), std::move(wanted.category), quantity};
  auto joined = co_await market.allocation.allocate(show, std::move(join), call.deadline());
  // Concurrent requests for different shows all pass the first check, so it is repeated.
  if (joined.state->place.position != 0) {
    const auto within = co_await attempt(require_room_to_wait(call, show, quantity));
    if (!within && is(within.error(), Rejection::too_many_unpaid_places)) {
      Allocator::Command leave = Allocator::LeaveList{call.user()};
      const auto left =
          co_await attempt(market.allocation.allocate(show, std::move(leave), call.deadline()));
      if (!left) co_return failed_with(Failure::unknown);
      if (!left->state->place.offer) co_return std::unexpected{within.error()};
    }
  }
  market.rooms.note_order_placed(in_queue, show);
  co_return joined;
}

static Task<PaymentResult> pay_within_limits(Invocation call, PaymentAttempt wanted,
                                             std::optional<OnceKey> key, bool has_proof) {
  Market& market = call.market;
  // A second turn follows only if the key names an earlier payment.
  for (;; key.reset()) {
    const auto allowed = market.declines.begin_attempt(wanted.payment, call.user(), wanted.address);
    PaymentRequest request{wanted.order, wanted.payment,
                           wanted.token, wanted.terms,
                           key,          /*must_be_known=*/!allowed,
                           has_proof,    wanted.has_parts_prepared};
    const auto paid = co_await attempt(pay_at_leader(call, std::move(request), wanted.wait_ms));
    if (allowed)
      market.declines.end_attempt(wanted.payment, call.user(),
                                  paid.transform([](const PaymentReply& reply) {
                                    return reply.order.value_or(Seen<Order>{});
                                  }));
    if (!paid && !allowed && is(paid.error(), Rejection::too_many_declines))
      co_return std::unexpected{allowed.error()};
    if (!paid) co_return std::unexpected{paid.error()};
    if (paid->order) co_return PaymentResult{paid->payment, *paid->order};
    wanted.payment = paid->payment;
  }
}

// The account or the session that has paid before, or else empty.
static Task<UserId> earlier_payer(Invocation call, OrderId id) {
  const auto order = co_await read_own_order(call, id);
  UserId payer = call.user();
  if (order_of_guest(payer)) {
    const auto& show = order.state->show;
    if (!show || !show->counting) co_return UserId{};
    payer = show->counting->visitor;
  }
  const bool has_paid = co_await has_paid_order(call, payer);
  co_return has_paid ? payer : UserId{};
}

Task<PaymentResult> pay_once(Invocation call, PaymentAttempt wanted, std::optional<OnceKey> key) {
  const CallerStanding standing = wanted.standing;
  if (standing.is_proved()) wanted.address = standing.pool.text;
  // A guest's free order needs the link to its own address, whatever else the caller has proved.
  const bool is_guest = order_of_guest(call.user()).has_value();
  const bool has_proof = standing.is_proved() && !is_guest;
  auto paid = co_await attempt(pay_within_limits(call, wanted, key, has_proof));
  const auto is_refused_as = [&paid](Rejection why) { return !paid && is(paid.error(), why); };
  const bool lacks_proof = is_refused_as(Rejection::address_unconfirmed);
  if (lacks_proof && !call.market.rules.can_prove) {
    paid =
        co_await attempt(pay_within_limits(call, wanted, key, true));  // the settings have changed
  } else if ((lacks_proof && !is_guest) ||
             (standing.is_unproved() && is_refused_as(Rejection::too_many_declines))) {
    const auto payer = co_await attempt(earlier_payer(call, wanted.order));
    wanted.address = payer.value_or(UserId{}).text;
    if (!wanted.address.empty())
      paid = co_await attempt(pay_within_limits(call, wanted, key, true));
  }
  if (is_refused_as(Rejection::too_many_declines)) call.market.declines.note_refusal();
  if (is_refused_as(Rejection::address_unconfirmed))
    set_message(paid.error(),
                phrase("Open the link that we have mailed you to get these free tickets"));
  co_return paid;
}

Task<> require_terms(Invocation call, ShopFileId terms) {
  const auto brand = co_await attempt(call.market.identity.brand(call));
  if (brand && (*brand)->identity.file(ShopPart::terms) == terms) co_return {};
  const auto file = co_await call.market.identity.get_file(terms, call.deadline());
  if (file.state->part != ShopPart::terms) co_return rejected_as(Rejection::not_found);
  co_return {};
}

}  // namespace usher
