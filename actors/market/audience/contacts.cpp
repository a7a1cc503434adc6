#include "actors/market/audience/contacts.hpp"

#include <utility>

#include "actors/market/audience/audience_service.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/outbox/mail_outbox.hpp"
#include "actors/market/sales/buyer_calls.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/parts.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "base/text.hpp"

namespace usher {
namespace contacts {
namespace {

Task<Seen<Order>> assign(Invocation call, ShowId show, Allocator::Command command) {
  const auto done = co_await call.market.allocation.allocate(show, command, call.deadline());
  co_return Seen<Order>{done.version, {done.state, &done.state->order.value()}};
}

// What the box office has printed stays valid when it adds a first address.
bool is_correction(const Order::State& order, const std::string& email) {
  const std::string former = order.contact.value_or(Contact{}).email;
  return (!former.empty() || (order.guest && !order.is_from_box_office())) && !email.empty() &&
         mailbox_name(former) != mailbox_name(email);
}

Task<Seen<Order>> store(const Invocation& call, OrderId id, const Order::State& order,
                        Contact contact) {
  if (!is_correction(order, contact.email)) {
    Order::SetContact set{std::move(contact)};
    set.may_reissue = true;
    return call.market.orders.ask(id, Order::Command{std::move(set)}, call.ask_options());
  }
  const CodeId code{call.market.ids.new_payment_id(id.slot()).bytes()};
  return assign(
      call, order.clearer(),
      Allocator::Assign{id, order.buyer, guest_of(id), order.guest.value_or(OnlineGuest{}).link_at,
                        Correction{std::move(contact), code}});
}

// For the operator, the buyer and the seller's box office.
Task<Seen<Order>> supported_order(Invocation call, OrderId id) {
  const auto sale = co_await read_sale(call.market, id, call.deadline());
  if (!call.caller.is_operator && !may(call.caller, Action::view_order, sale.order.state->buyer))
    co_await authorise(call, Action::sell_at_counter, sale.first_seller());
  co_return sale.order;
}

// The orders of its purchase, with all their exchanges. A guest's link stands for all nights of a
// season, but for no other order of a basket.
Task<std::vector<OrderId>> bought_with(Invocation call, OrderId id, Seen<Order> order) {
  const bool is_staff = call.caller.user != order.state->buyer;
  const auto first = co_await order_before_exchanges(call, id, order);
  std::vector<OrderId> orders{first.id};
  if (const SeasonNight* season = first.state.season()) orders = season->nights;
  const Order::Payment* payment = first.state.captured_payment();
  std::vector<OrderRow> more;
  if (is_staff && payment && payment->basket()) {
    more = co_await orders_bought_by(call, payment->basket()->basket);
    orders.clear();
  } else if (payment) {
    for (const OrderId& each : orders) {
      const auto read = co_await current_order(call, each);
      const auto later = co_await replacements_of(call, read);
      more.insert(more.end(), later.begin(), later.end());
    }
  }
  for (const OrderRow& row : more) orders.push_back(row.id);
  co_return orders;
}

Task<Seen<Order>> redirect(const Invocation& call, OrderId id, const Order::State& order,
                           std::string email) {
  Contact contact = order.contact.value_or(Contact{});
  contact.email = std::move(email);
  return store(call, id, order, std::move(contact));
}

// The named order must come last, so that a repeat after a failure still finds the wrong address.
Task<> redirect_others(Invocation call, OrderId id, Seen<Order> order, std::string email) {
  const std::string wrong = order.state->contact.value_or(Contact{}).email;
  auto others = co_await bought_with(call, id, order);
  std::erase(others, id);
  for (const OrderId& other : others) {
    const auto read = co_await attempt(current_order(call, other));
    auto moved = read;
    if (read && order_of_guest(read->state->buyer) && read->state->contact &&
        read->state->contact->email == wrong)
      moved = co_await attempt(redirect(call, other, *read->state, email));
    if (!moved && std::holds_alternative<Failure>(moved.error().why))
      co_return std::unexpected{moved.error()};
  }
  co_return {};
}

}  // namespace
}  // namespace contacts

Task<Seen<Order>> set_contact(Invocation call, OrderId id, Contact contact) {
  const auto sale = co_await read_sale(call.market, id, call.deadline());
  const Order::State& order = *sale.order.state;
  const bool is_allowed = may(call.caller, Action::view_order, order.buyer) ||
                          (call.caller.is_operator && contact == Contact{});
  if (!is_allowed) {
    if (!order.is_from_box_office() && !order.pay_later())
      co_return rejected_as(Rejection::not_owner);
    co_await authorise(call, Action::sell_at_counter, sale.seller);
  }
  const bool is_online_guest = order.guest && order_of_guest(order.buyer);
  if (is_online_guest && contact == Contact{} && !order.has_ended())
    co_return rejected_as(Rejection::contact_not_changeable,
                          phrase("Pay or cancel the order first"));
  if (is_online_guest && contact == Contact{} && !call.caller.is_operator) {
    const auto waits = co_await call.market.outbox.has_tickets_for(order.buyer);
    if (waits)
      co_return rejected_as(
          Rejection::contact_not_changeable,
          phrase("Your tickets are still being mailed. Try again when they have arrived"));
  }
  if (order.guest && is_allowed && contact != Contact{})
    contact.email = order.contact.value_or(Contact{}).email;
  if (order_of_guest(order.buyer) && contacts::is_correction(order, contact.email))
    co_await contacts::redirect_others(call, id, sale.order, contact.email);
  co_return co_await contacts::store(call, id, order, std::move(contact));
}

Task<Seen<Order>> correct_address(Invocation call, OrderId id, std::string email) {
  auto order = co_await contacts::supported_order(call, id);
  const auto before = order.state;
  if (!order_of_guest(before->buyer) && !(before->guest && call.caller.is_operator))
    co_return rejected_as(
        Rejection::contact_not_changeable,
        phrase("The order belongs to an account, whose owner can change its address"));
  co_await contacts::redirect_others(call, id, order, email);
  co_return co_await contacts::redirect(call, id, *before, std::move(email));
}

Task<Seen<Order>> claim_order(Invocation call, OrderId id, TimeMs link_at) {
  auto order = co_await call.market.orders.get(id, call.deadline());
  const Allocator::Assign join{id, guest_of(id), call.user(), link_at};
  co_return co_await contacts::assign(call, order.state->clearer(), join);
}

Task<Seen<Order>> accept_free_order(const Invocation& call, const OrderRow& order) {
  Order::StartPayment accept{PaymentId{order.id.bytes()}, order.state.buyer, {}};
  accept.has_proof = true;
  return call.market.orders.pay(order.id, std::move(accept), call.ask_options());
}

// A rejection means that the order has expired, or has been redirected or claimed meanwhile.
Task<std::vector<OrderId>> claim_orders_of(Invocation call, std::string address) {
  const auto found = co_await call.market.audience.guest_orders(std::move(address));
  std::vector<OrderId> claimed;
  for (const OrderRow& row : found.rows) {
    if (row.state.awaits_proof()) co_await attempt(accept_free_order(call, row));
    const auto added = co_await attempt(claim_order(call, row.id, row.state.guest.value().link_at));
    if (added) claimed.push_back(row.id);
    if (!added && std::holds_alternative<Failure>(added.error().why))
      co_return std::unexpected{added.error()};
  }
  co_return claimed;
}

Task<Seen<Order>> resend_tickets(Invocation call, OrderId id, MailId mail) {
  auto read = co_await contacts::supported_order(call, id);
  const Order::State& order = *read.state;
  if (order.status != Order::Status::complete || order.is_called_off ||
      (!order.gift_card && order.returned_tickets() == order.places()))
    co_return rejected_as(Rejection::mail_not_resendable, phrase("The order has no valid tickets"));
  if (order_of_guest(order.buyer) && order.contact.value_or(Contact{}).email.empty())
    co_return rejected_as(Rejection::mail_not_resendable,
                          phrase("The order has no e-mail address"));
  MailRequest again{MailKind::confirmation, order.buyer,   id.hex(),
                    order.ticket.title,     order.total(), order.places()};
  if (order.gift_card) again.kind = MailKind::gift_card;
  again.is_repeat = true;
  if (call.caller.user == order.buyer) again.is_bulk = true;
  const Mail::Command queue = Mail::Queue{again, {}, id};
  co_await call.market.outbox.ask(mail, queue, call.ask_options());
  co_return read;
}

}  // namespace usher
