#include "tests/sim/shop/requests.hpp"

#include "actors/market/admission/resale.hpp"
#include "actors/market/ledger/books.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/show_service.hpp"

namespace usher::sim::shop::request {
namespace {

constexpr std::size_t rows_max = 5'000;  // more than any run makes

Task<Checkout> checkout_of(Invocation call, OrderRequest wanted, DurationMs hold_ms, OnceKey key) {
  Checkout checkout{wanted, hold_ms, {key, call.deadline()}};
  if (wanted.code.empty()) co_return checkout;
  checkout.code = co_await find_code(call, wanted.show_id(), wanted.code);
  co_return checkout;
}

}  // namespace

Task<Seen<Account>> change_account(Invocation call, UserId user, Account::Command command) {
  return call.market.accounts.ask(user, command, call.ask_options());
}

Task<AccountRow> find_account(Invocation call, UserId user) {
  return call.market.accounts.account_of(user);
}

Task<PayoutAccount> onboard(Invocation call, std::string account) {
  return call.market.payments.record_payout_account(call.user(), account, true, call.deadline());
}

Task<Seen<Show>> change_show(Invocation call, ShowId show, Show::Command command) {
  return call.market.shows.ask(show, command, call.ask_options());
}

Task<Seen<Allocator>> allocate(Invocation call, ShowId show, Allocator::Command command) {
  return call.market.allocation.allocate(show, command, call.deadline());
}

Task<Offered> list_ticket(Invocation call, Money price, OnceKey key) {
  return offer_ticket(call.market, {call.user(), "Ticket", price}, {key, call.deadline()});
}

Task<Seen<Ticket>> read_ticket(Invocation call, TicketId ticket) {
  return call.market.tickets.get(ticket, call.deadline());
}

Task<Seen<Ticket>> change_ticket(Invocation call, TicketId ticket, Ticket::Command command) {
  return call.market.tickets.ask(ticket, command, call.ask_options());
}

// The route signs the pass first. That uses random keys and the real clock, so it is left out.
Task<Seen<Ticket>> offer_resale(Invocation call, TicketId ticket, OrderId order, Money price,
                                bool by_payout) {
  const auto seen = co_await read_ticket(call, ticket);
  const Pass pass{ticket, *seen.state, "unsigned", Pass::Status::valid, order};
  const Ticket::Command command = co_await resale_offer(call, pass, price, by_payout);
  co_return co_await change_ticket(call, ticket, command);
}

Task<Seen<Ticket>> take_down(Invocation call, TicketId ticket) {
  return call.market.admission.take_down(ticket, call.deadline());
}

Task<PlacedOrder> order(Invocation call, OrderRequest wanted, DurationMs hold_ms, OnceKey key) {
  const auto checkout = co_await checkout_of(call, std::move(wanted), hold_ms, key);
  co_return co_await place_order(call, checkout);
}

Task<PlacedOrder> sell(Invocation call, OrderRequest wanted, AtCounter counter, OnceKey key) {
  const auto checkout = co_await checkout_of(call, std::move(wanted), call.step_ms, key);
  counter.mode = call.market.ledger.gateway().mode();
  co_return co_await sell_at_counter(call, checkout, counter);
}

Task<Seen<Order>> read_order(Invocation call, OrderId order) {
  return call.market.orders.get(order, call.deadline());
}

Task<Seen<Order>> change_order(Invocation call, OrderId order, Order::Command command) {
  return call.market.orders.ask(order, command, call.ask_options());
}

Task<Seen<Order>> webhook(Invocation call, std::string reference, SyncTopic topic,
                          std::optional<OrderId> order) {
  const auto found = co_await call.market.payments.locate(reference, order, call.deadline());
  co_return co_await sync_order(call, found, topic);
}

Task<Page<OrderRow>> all_orders(Invocation call) {
  return call.market.payments.all_orders(PageRequest{rows_max, {}});
}

Task<Page<OrderRow>> money_list(Invocation call, MoneyList list) {
  return call.market.ledger.orders_in(list, UserId{}, PageRequest{rows_max, {}});
}

Task<Page<MailRow>> next_mails(Invocation call) { return call.market.outbox.next(rows_max); }

Task<Seen<Mail>> mark_sent(Invocation call, MailId mail) {
  return call.market.outbox.ask(mail, Mail::Command{Mail::Finish{}}, call.ask_options());
}

}  // namespace usher::sim::shop::request
