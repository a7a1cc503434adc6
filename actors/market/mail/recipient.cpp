#include "actors/market/mail/recipient.hpp"

#include <functional>

#include "actors/market/admission/guest_links.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/organisations/organisation_service.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/paced_call.hpp"
#include "base/text.hpp"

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

bool goes_to_seller(MailKind kind) {
  return kind == MailKind::sale || kind == MailKind::sale_lost ||
         kind == MailKind::dispute_opened || kind == MailKind::dispute_lost ||
         kind == MailKind::payout_reversed || kind == MailKind::invitation;
}

Answered<Recipient> invited(const Organisation::State& organisation, const std::string& id) {
  const auto* invitation =
      organisation.invitation(InvitationId::parse(id).value_or(InvitationId{}));
  if (!invitation || invitation->email.empty()) return rejected_as(Rejection::not_found);
  return Recipient{invitation->email, {mailbox_name(invitation->email)}, {}};
}

Task<Recipient> account_for(Invocation call, MailRequest request) {
  const auto found =
      co_await task_of(call.market.accounts, &AccountService::account_of, request.to);
  const auto about = OrderId::parse(request.about);
  if (!found && is(found.error(), Rejection::not_found) && about && tells_of_refund(request.kind))
    co_return co_await buyer_of_lost_order(call, *about);
  if (!found) co_return tl::unexpected{found.error()};
  const Account::State& account = found->state;
  if (!account.closed) co_return Recipient{account.email, address_of(*found), account};
  if (!delivers_tickets(request.kind)) co_return rejected_as(Rejection::not_found);
  const std::string email = account.closing ? account.closing->email : "";
  co_return Recipient{email, {email}, account};
}

// A guest's order may have joined an account while the mail waited.
Task<Recipient> user_for(Invocation call, MailRequest request) {
  const auto id = order_of_guest(request.to);
  if (!id) co_return co_await account_for(call, request);
  const auto order = co_await task_of(call.market.orders, &OrderService::get, *id, call.deadline());
  if (!order) co_return tl::unexpected{order.error()};
  if (order->state->is_lost) co_return co_await buyer_of_lost_order(call, *id);
  request.to = order->state->buyer;
  if (!order_of_guest(request.to)) co_return co_await account_for(call, request);
  const std::string email = order->state->contact.value_or(Contact{}).email;
  if (email.empty()) co_return rejected_as(Rejection::not_found);
  Recipient guest{email, {mailbox_name(email)}, {}, {}, order->state->guest.as_optional()};
  if (!guest.guest) co_return guest;
  const SignedId link{*id, guest.guest->link_at};
  const auto token = co_await guest_token(call, link);
  if (!token) co_return tl::unexpected{token.error()};
  guest.guest_page = "/orders/" + id->hex() + "#guest=" + *token;
  co_return guest;
}

// The longest-standing owner whose account is open.
Task<Recipient> owner_for(Invocation call, MailRequest request, Organisation::State organisation) {
  for (const Organisation::Member& member : organisation.members) {
    if (member.role != MemberRole::owner) continue;
    request.to = member.user;
    auto owner = co_await user_for(call, request);
    if (owner) owner->organisation = organisation.seller.text;
    if (owner || !is(owner.error(), Rejection::not_found)) co_return owner;
  }
  co_return rejected_as(Rejection::not_found);
}

}  // namespace
}  // namespace recipients

Task<Recipient> recipient_of(Invocation call, MailRequest request) {
  if (!recipients::goes_to_seller(request.kind))
    co_return co_await recipients::user_for(call, std::move(request));
  const auto seller = co_await task_of(call.market.organisations, &OrganisationService::get,
                                       request.to, call.deadline());
  if (!seller && !is(seller.error(), Rejection::not_found))
    co_return tl::unexpected{seller.error()};
  auto finding = seller && !seller->state->is_personal
                     ? recipients::owner_for(call, request, *seller->state)
                     : recipients::user_for(call, request);
  auto owner = co_await finding;
  if (request.kind != MailKind::invitation) co_return owner;
  if (!seller) co_return rejected_as(Rejection::not_found);
  auto invited = recipients::invited(*seller->state, request.about);
  if (invited && owner) invited->account.language = owner->account.language;
  co_return invited;
}

}  // namespace usher
