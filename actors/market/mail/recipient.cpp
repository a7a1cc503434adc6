#include "actors/market/mail/recipient.hpp"

#include <functional>

#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/paced_call.hpp"

namespace usher {
namespace recipients {
namespace {

bool tells_of_refund(MailKind kind) {
  return kind == MailKind::payment_returned || kind == MailKind::refund ||
         kind == MailKind::refund_returned;
}

// The gateway keeps the address with the charge, so the shop does not have to.
Task<Recipient> buyer_of_lost_order(Invocation call, OrderId id) {
  const auto order = co_await task_of(call.market.orders, &OrderService::get, id, call.deadline());
  if (!order) co_return tl::unexpected{order.error()};
  if (!order->state->is_lost) co_return rejected_as(Rejection::not_found);
  GatewayAdmin* admin = call.market.ledger.gateway().admin();
  if (!admin) co_return failed_with(Failure::unavailable);
  const std::function<AdminResult<std::string>()> read =
      [admin, charge = order->state->payments.front().detail] {
        return admin->buyer_address(charge);
      };
  const auto address = co_await at_gateway<std::string>(call, GatewayEndpoint::reports, read);
  if (!address || !*address) co_return failed_with(Failure::unavailable);
  const std::string& email = **address;
  if (email.empty()) co_return rejected_as(Rejection::not_found);
  co_return Recipient{email, {email}, {}};
}

}  // namespace
}  // namespace recipients

Task<Recipient> recipient_of(Invocation call, MailRequest request) {
  const auto found =
      co_await task_of(call.market.accounts, &AccountService::account_of, request.to);
  const auto about = OrderId::parse(request.about);
  if (!found && is(found.error(), Rejection::not_found) && about &&
      recipients::tells_of_refund(request.kind))
    co_return co_await recipients::buyer_of_lost_order(call, *about);
  if (!found) co_return tl::unexpected{found.error()};
  const Account::State& account = found->state;
  if (!account.closed) co_return Recipient{account.email, address_of(*found), account};
  if (!delivers_tickets(request.kind)) co_return rejected_as(Rejection::not_found);
  const std::string email = account.closing ? account.closing->email : "";
  co_return Recipient{email, {email}, account};
}

}  // namespace usher
