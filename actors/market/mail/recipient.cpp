#include "actors/market/mail/recipient.hpp"

#include <functional>

#include "actors/market/admission/guest_links.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/organisations/organisation_records.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/sales/paced_call.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "base/text.hpp"

namespace usher {
namespace recipients {
namespace {

using AddressRead = std::function<AdminResult<std::string>(GatewayAdmin&)>;

// The gateway keeps the addresses, so the shop does not have to.
Task<Recipient> known_to_gateway(Invocation call, AddressRead read) {
  GatewayAdmin* admin = call.market.ledger.gateway().admin();
  if (!admin) co_return failed_with(Failure::unavailable);
  const std::function<AdminResult<std::string>()> work = [admin, read] { return read(*admin); };
  const auto address =
      co_await attempt(at_gateway<std::string>(call, GatewayEndpoint::reports, work));
  if (!address || !*address) co_return failed_with(Failure::unavailable);
  Recipient lost{**address, {mailbox_name(**address)}, {}};
  lost.is_lost = true;
  co_return lost;
}

Task<Recipient> party_to_lost_order(Invocation call, OrderId id, UserId user) {
  const auto order = co_await call.market.orders.get(id, call.deadline());
  const Order::State& state = *order.state;
  if (!state.is_lost) co_return rejected_as(Rejection::not_found);
  const AddressRead read = [user, is_buyer = user == state.buyer,
                            charge = state.payments.front().detail](GatewayAdmin& admin) {
    return admin.origin_of_charge(charge).transform([&](const PaymentOrigin& origin) {
      if (is_buyer) return origin.address;
      if (user == origin.books.payee) return origin.payee_address;
      return origin.resale && user == origin.resale->reseller ? origin.reseller_address
                                                              : std::string{};
    });
  };
  co_return co_await known_to_gateway(call, read);
}

Task<Recipient> lost_payee(Invocation call, UserId user) {
  const auto account = co_await call.market.payments.payout_account(user, call.deadline());
  const AddressRead read = [id = account.id](GatewayAdmin& admin) {
    return admin.address_of_account(id);
  };
  co_return co_await known_to_gateway(call, read);
}

bool goes_to_seller(MailKind kind) {
  return kind == MailKind::sale || kind == MailKind::sale_lost ||
         kind == MailKind::dispute_opened || kind == MailKind::dispute_lost ||
         kind == MailKind::dispute_won || kind == MailKind::proceeds_withheld ||
         kind == MailKind::resale_restated || kind == MailKind::payout_reversed ||
         kind == MailKind::invitation;
}

Answered<Recipient> invited(const Organisation::State& organisation, const std::string& id) {
  const auto* invitation =
      organisation.invitation(InvitationId::parse(id).value_or(InvitationId{}));
  if (!invitation || invitation->email.empty()) return rejected_as(Rejection::not_found);
  return Recipient{invitation->email, {mailbox_name(invitation->email)}, {}};
}

Task<Recipient> account_for(Invocation call, MailRequest request, std::optional<OrderId> about) {
  const auto found = co_await attempt(call.market.accounts.account_of(request.to));
  if (!found && is(found.error(), Rejection::not_found)) {
    if (about) co_return co_await party_to_lost_order(call, *about, request.to);
    if (request.kind == MailKind::payout_reversed) co_return co_await lost_payee(call, request.to);
  }
  if (!found) co_return std::unexpected{found.error()};
  const Account::State& account = found->state;
  if (!account.closed) co_return Recipient{account.email, address_of(*found), account};
  if (!delivers_tickets(request.kind)) co_return rejected_as(Rejection::not_found);
  const std::string email = account.closing ? account.closing->email : "";
  co_return Recipient{email, {email}, account};
}

Task<Recipient> with_guest_page(Invocation call, Recipient guest, SignedId link) {
  const auto token = co_await guest_token(call, link);
  guest.guest_page = "/orders/" + link.id.hex() + "#guest=" + token;
  co_return guest;
}

Task<Recipient> guest_of_lost_order(Invocation call, UserId user, SignedId link) {
  const auto guest = co_await party_to_lost_order(call, link.id, user);
  co_return co_await with_guest_page(call, guest, link);
}

// A guest's order may have joined an account while the mail waited.
Task<Recipient> user_for(Invocation call, MailRequest request, std::optional<OrderId> about) {
  const auto id = order_of_guest(request.to);
  if (!id) co_return co_await account_for(call, request, about);
  const auto order = co_await call.market.orders.get(*id, call.deadline());
  if (order.state->is_lost)
    co_return co_await guest_of_lost_order(call, request.to, {*id, order.state->placed_at});
  request.to = order.state->buyer;
  if (!order_of_guest(request.to)) co_return co_await account_for(call, request, about);
  const std::string email = order.state->contact.value_or(Contact{}).email;
  if (email.empty()) co_return rejected_as(Rejection::not_found);
  Recipient guest{email, {mailbox_name(email)}, {}, {}, order.state->guest.as_optional()};
  if (const CounterSale* sale = order.state->counter())
    guest.account.language = sale->language.as_optional();
  if (!guest.guest) co_return guest;
  co_return co_await with_guest_page(call, guest, {*id, guest.guest->link_at});
}

// The longest-standing owner whose account is open.
Task<Recipient> owner_for(Invocation call, MailRequest request, Organisation::State organisation) {
  for (const Organisation::Member& member : organisation.members) {
    if (member.role != MemberRole::owner) continue;
    request.to = member.user;
    auto owner = co_await attempt(user_for(call, request, std::nullopt));
    if (owner) owner->organisation = organisation.seller.text;
    if (owner || !is(owner.error(), Rejection::not_found)) co_return owner;
  }
  co_return rejected_as(Rejection::not_found);
}

// Empty if it cannot be read. A payment does not wait for an account, which is on another shard.
Task<std::string> address_for(Invocation call, MailKind kind, UserId user) {
  const MailRequest request{kind, std::move(user)};
  const auto found = co_await attempt(recipient_of(call, request, std::nullopt));
  co_return found ? found->email : std::string{};
}

}  // namespace
}  // namespace recipients

Task<Recipient> recipient_of(Invocation call, MailRequest request, std::optional<OrderId> order) {
  if (request.kind == MailKind::sign_in_link) {
    Recipient anybody;
    anybody.account.language = request.language.as_optional();
    co_return anybody;
  }
  if (!recipients::goes_to_seller(request.kind))
    co_return co_await recipients::user_for(call, std::move(request), order);
  const auto seller = co_await attempt(read_organisation(call, request.to));
  if (!seller && !is(seller.error(), Rejection::not_found))
    co_return std::unexpected{seller.error()};
  auto finding = seller && !seller->state->is_personal
                     ? recipients::owner_for(call, request, *seller->state)
                     : recipients::user_for(call, request, order);
  auto owner = co_await attempt(std::move(finding));
  if (request.kind != MailKind::invitation) co_return owner;
  if (!seller) co_return rejected_as(Rejection::not_found);
  auto invited = recipients::invited(*seller->state, request.about);
  if (invited && owner) invited->account.language = owner->account.language;
  co_return invited;
}

Task<Order::GatewayCall> with_addresses(Invocation call, Order::GatewayCall intent) {
  using recipients::address_for;
  const auto sale = co_await read_sale(call.market, intent.order, call.deadline());
  const Order::State& order = *sale.order.state;
  intent.buyer_address = order.contact.value_or(Contact{}).email;
  if (!order_of_guest(intent.buyer) || order.basket)
    intent.buyer_address = co_await address_for(call, MailKind::payment_returned, intent.buyer);
  // Without payouts, a payment does not record its seller when it starts.
  intent.payment.books->payee = sale.seller;
  intent.payee_address = co_await address_for(call, MailKind::sale_lost, sale.seller);
  if (!order.resale) co_return intent;

  const auto ticket = co_await call.market.tickets.get(order.ticket.id, call.deadline());
  const Ticket::Hold* earlier = ticket.state->sale();
  intent.resale = {order.ticket.id, earlier ? earlier->order : OrderId{}, order.resale->reseller,
                   order.resale->by_payout};
  if (!order.resale->by_payout)
    intent.reseller_address =
        co_await address_for(call, MailKind::resale_lost, order.resale->reseller);
  co_return intent;
}

}  // namespace usher
