#include "actors/market/customers/closing.hpp"

#include <utility>

#include "actors/market/accounts/registration.hpp"
#include "actors/market/customers/activity.hpp"
#include "actors/market/customers/blocking.hpp"
#include "actors/market/customers/memberships.hpp"
#include "actors/market/identity/identity_service.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/ledger/payouts.hpp"
#include "actors/market/outbox/mail_outbox.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/order_service.hpp"

namespace usher {
namespace account_closing {
namespace {

Phrase reserved_ticket() {
  return phrase("A buyer has reserved one of your tickets. Try again when that order has ended");
}

activity::Step require_ended(Invocation /*call*/, UserId /*buyer*/, OrderRow order) {
  if (order.state.has_ended()) co_return {};
  const bool is_paying = order.state.status == Order::Status::awaiting_payment;
  co_return rejected_as(Rejection::account_in_use,
                        is_paying
                            ? phrase("A payment of yours is under way. Try again when it has ended")
                            : phrase("Pay or cancel your open orders first"));
}

// Its code is withheld, so nobody could use it after the closing.
activity::Step require_no_gift(Invocation /*call*/, UserId holder, TicketRow ticket) {
  const Ticket::State& state = ticket.state;
  if (!state.valid_code() || state.admission || !state.sale()->transferred ||
      state.sale()->holder != holder)
    co_return {};
  co_return rejected_as(
      Rejection::account_in_use,
      phrase("You have received a ticket. Confirm your address and download it first"));
}

activity::Step require_unreserved(Invocation /*call*/, UserId /*seller*/, TicketRow ticket) {
  if (!ticket.state.hold || ticket.state.sale()) co_return {};
  co_return rejected_as(Rejection::account_in_use, reserved_ticket());
}

activity::Step require_over(Invocation /*call*/, UserId /*seller*/, ShowSummary show) {
  if (!show.is_upcoming) co_return {};
  co_return rejected_as(
      Rejection::account_in_use,
      phrase("Cancel your upcoming shows first, or wait until they have taken place"));
}

activity::Step withdraw_listing(Invocation call, UserId seller, TicketRow ticket) {
  if (!ticket.state.is_unsold()) co_return {};
  const Ticket::Command withdraw = Ticket::Withdraw{std::move(seller)};
  co_return co_await activity::change_ticket(call, ticket.id, withdraw);
}

activity::Step end_resale(Invocation call, UserId holder, TicketRow ticket) {
  if (!activity::is_offered_by(ticket.state, holder)) co_return {};
  if (ticket.state.hold) co_return rejected_as(Rejection::account_in_use, reserved_ticket());
  const Ticket::Command end = Ticket::EndResale{std::move(holder)};
  co_return co_await activity::change_ticket(call, ticket.id, end);
}

// The operator may give up a debt. Test payments leave none in a live shop.
activity::Step require_no_debt(Invocation call, UserId seller) {
  if (call.caller.is_operator) co_return {};
  const auto sums = co_await sums_of(call, seller, call.market.ledger.gateway().mode());
  if (sums.all[LedgerAccount::gift_cards] < 0)
    co_return rejected_as(Rejection::account_in_use,
                          phrase("Some of your gift cards are not spent yet. Refund them first"));
  if (sums.all[LedgerAccount::receivable] + sums.all[LedgerAccount::payable] <= 0) co_return {};
  co_return rejected_as(Rejection::account_in_use,
                        phrase("You owe the shop money for refunds or chargebacks. Please contact "
                               "the shop to settle that first"));
}

activity::Step require_nothing_on_sale(Invocation call, UserId seller) {
  co_await activity::each_listing(call, seller, require_unreserved);
  co_await activity::each_show(call, seller, require_over);
  co_return co_await require_no_debt(call, seller);
}

activity::Step erase_contact(Invocation call, UserId /*buyer*/, OrderRow order) {
  if (!order.state.contact && !order.state.answers) co_return {};
  const Order::Command erase = Order::SetContact{};
  co_await call.market.orders.ask(order.id, erase, call.ask_options());
  co_return {};
}

// Otherwise the last operator could leave the shop without one.
activity::Step require_no_operator(Invocation call, UserId user) {
  if (call.caller.is_operator) co_return {};
  const auto shop = co_await call.market.identity.current(call);
  if (!shop.has_operator(user)) co_return {};
  co_return rejected_as(Rejection::account_in_use,
                        phrase("You are an operator. Ask another operator to remove you first"));
}

// A payment and its mail are one commit, so the orders are read before the outbox.
activity::Step require_delivered(Invocation call, UserId user) {
  co_await activity::each_order(call, user, require_ended);
  const auto waits = co_await call.market.outbox.has_tickets_for(user);
  if (waits) co_return rejected_as(Rejection::account_in_use);
  co_return {};
}

}  // namespace
}  // namespace account_closing

Task<Seen<Account>> close_account(Invocation call, AccountRow account, DurationMs grace_ms) {
  if (!may(call.caller, Action::close_account, account.state.user))
    co_return rejected_as(Rejection::not_owner);
  const UserId user = account.state.user;
  co_await account_closing::require_no_operator(call, user);
  co_await activity::each_order(call, user, account_closing::require_ended);
  co_await account_closing::require_nothing_on_sale(call, user);
  co_await activity::prepare_organisations_for_closing(call, user,
                                                       account_closing::require_nothing_on_sale);
  if (call.market.rules.can_prove && !account.state.confirmed)
    co_await activity::each_held_ticket(call, user, account_closing::require_no_gift);
  co_await activity::each_held_ticket(call, user, account_closing::end_resale);
  co_await activity::each_listing(call, user, account_closing::withdraw_listing);
  co_await activity::leave_waiting_lists(call, user);

  Account::Update close{user, Account::Change::close, account.state.password_hash};
  if (call.caller.is_operator) close.by_operator = true;
  close.grace_ms = grace_ms;
  auto closed = co_await attempt(call.market.accounts.ask(account.id, close, call.ask_options()));
  if (!closed && std::holds_alternative<Rejection>(closed.error().why))
    co_return rejected_as(Rejection::not_owner);
  co_return closed;
}

Task<Seen<Account>> finish_closing(Invocation call, AccountKey key) {
  AccountService& accounts = call.market.accounts;
  const auto account = co_await accounts.get(key, call.deadline());
  if (!account.state->closing) co_return account;
  const Account::State& state = *account.state;
  const DurationMs past_grace_ms = call.market.now() - state.closing->grace_until;
  co_await stop_late_activity(call, state.user);
  co_await activity::leave_organisations(call, state.user, stop_late_activity);
  co_await activity::each_order(call, state.user, account_closing::erase_contact);
  co_await close_aliases(call, state);
  // The address does not outlast the mail, even if nothing works off the outbox.
  if (!state.closing->email.empty() && past_grace_ms < Mail::lifetime_ms)
    co_await account_closing::require_delivered(call, state.user);
  const Account::Command finish = Account::FinishClosing{past_grace_ms >= 0};
  co_return co_await accounts.ask(key, finish, call.ask_options());
}

Task<Seen<Order>> check_holder(Invocation call, OrderId order, UserId holder) {
  const auto account = co_await attempt(call.market.accounts.account_of(holder));
  if (!account && !is(account.error(), Rejection::not_found))
    co_return std::unexpected{account.error()};
  // An account is missing if a restore has lost it, or if its address has a new user.
  const bool is_closed = account ? account->state.closed : OrderId::parse(holder.text).has_value();
  const Order::Command note = Order::NoteHolder{holder, is_closed};
  co_return co_await call.market.orders.ask(order, note, call.ask_options());
}

}  // namespace usher
