#include "tests/sim/shop/requests.hpp"

#include "actors/market/admission/resale.hpp"
#include "actors/market/ledger/books.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/show_service.hpp"

namespace usher::sim::shop::request {
namespace {

constexpr std::size_t rows_max = 5'000;  // more than any run makes

Task<Checkout> checkout_of(Invocation call, OrderRequest wanted, DurationMs hold_ms, OnceKey key) {
  Checkout checkout{wanted, hold_ms, {key, call.deadline()}};
  if (wanted.code.empty()) co_return checkout;
  const auto found = co_await find_code(call, wanted.show_id(), wanted.code);
  if (!found) co_return tl::unexpected{found.error()};
  checkout.code = *found;
  co_return checkout;
}

}  // namespace

Task<Seen<Account>> change_account(Invocation call, UserId user, Account::Command command) {
  return task_of(call.market.accounts, &AccountService::ask, user, command, call.ask_options());
}

Task<AccountRow> find_account(Invocation call, UserId user) {
  return task_of(call.market.accounts, &AccountService::account_of, user);
}

Task<PayoutAccount> onboard(Invocation call, std::string account) {
  return task_of(call.market.payments, &PaymentService::record_payout_account, call.user(), account,
                 true, call.deadline());
}

Task<Seen<Show>> change_show(Invocation call, ShowId show, Show::Command command) {
  return task_of(call.market.shows, &ShowService::ask, show, command, call.ask_options());
}

Task<Seen<Allocator>> allocate(Invocation call, ShowId show, Allocator::Command command) {
  return task_of(call.market.allocation, &AllocationService::allocate, show, command,
                 call.deadline());
}

Task<Offered> list_ticket(Invocation call, Money price, OnceKey key) {
  return Task<Offered>{[=](const Callback<Offered>& done) {
    offer_ticket(call.market, {call.user(), "Ticket", price}, {key, call.deadline()}, done);
  }};
}

Task<Seen<Ticket>> read_ticket(Invocation call, TicketId ticket) {
  return task_of(call.market.tickets, &TicketService::get, ticket, call.deadline());
}

Task<Seen<Ticket>> change_ticket(Invocation call, TicketId ticket, Ticket::Command command) {
  return task_of(call.market.tickets, &TicketService::ask, ticket, command, call.ask_options());
}

// The route signs the pass first. That uses random keys and the real clock, so it is left out.
Task<Seen<Ticket>> offer_resale(Invocation call, TicketId ticket, OrderId order, Money price,
                                bool by_payout) {
  const auto seen = co_await read_ticket(call, ticket);
  if (!seen) co_return seen;
  const Pass pass{ticket, *seen->state, "unsigned", Pass::Status::valid, order};
  const auto offer = co_await resale_offer(call, pass, price, by_payout);
  if (!offer) co_return tl::unexpected{offer.error()};
  const Ticket::Command command = *offer;
  co_return co_await change_ticket(call, ticket, command);
}

Task<Seen<Ticket>> take_down(Invocation call, TicketId ticket) {
  return task_of(call.market.admission, &AdmissionService::take_down, ticket, call.deadline());
}

Task<PlacedOrder> order(Invocation call, OrderRequest wanted, DurationMs hold_ms, OnceKey key) {
  const auto checkout = co_await checkout_of(call, std::move(wanted), hold_ms, key);
  if (!checkout) co_return tl::unexpected{checkout.error()};
  co_return co_await place_order(call, *checkout);
}

Task<PlacedOrder> sell(Invocation call, OrderRequest wanted, AtCounter counter, OnceKey key) {
  const auto checkout = co_await checkout_of(call, std::move(wanted), call.step_ms, key);
  if (!checkout) co_return tl::unexpected{checkout.error()};
  co_return co_await sell_at_counter(call, *checkout, counter);
}

Task<Seen<Order>> read_order(Invocation call, OrderId order) {
  return task_of(call.market.orders, &OrderService::get, order, call.deadline());
}

Task<Seen<Order>> change_order(Invocation call, OrderId order, Order::Command command) {
  return task_of(call.market.orders, &OrderService::ask, order, command, call.ask_options());
}

Task<Seen<Order>> webhook(Invocation call, std::string reference, SyncTopic topic) {
  PaymentService& payments = call.market.payments;
  const auto found =
      co_await task_of(payments, &PaymentService::locate, reference, call.deadline());
  if (!found) co_return tl::unexpected{found.error()};
  co_return co_await sync_order(call, *found, topic);
}

Task<Page<OrderRow>> all_orders(Invocation call) {
  return task_of(call.market.payments, &PaymentService::all_orders, PageRequest{rows_max, {}});
}

Task<Page<OrderRow>> money_list(Invocation call, MoneyList list) {
  return task_of(call.market.ledger, &LedgerService::orders_in, list, UserId{},
                 PageRequest{rows_max, {}});
}

Task<Page<MailRow>> next_mails(Invocation call) {
  return task_of(call.market.outbox, &MailOutbox::next, rows_max);
}

Task<Seen<Mail>> mark_sent(Invocation call, MailId mail) {
  return task_of(call.market.outbox, &MailOutbox::ask, mail, Mail::Command{Mail::Finish{}},
                 call.ask_options());
}

}  // namespace usher::sim::shop::request
