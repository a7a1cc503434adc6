#include "actors/market/ledger/restore_notices.hpp"

#include <algorithm>
#include <functional>
#include <map>

#include "actors/market/domain/sales/position.hpp"
#include "actors/market/outbox/mail_outbox.hpp"
#include "actors/market/sales/clearing.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"

namespace usher {
namespace restore_notices {
namespace {

using Notices = std::map<MailId, Mail::Queue>;

Task<> queue_all(Invocation call, Notices notices) {
  for (const auto& [id, notice] : notices) {
    const Mail::Command mail = notice;
    co_await call.market.outbox.ask(id, mail, call.ask_options());
  }
  co_return {};
}

bool may_have_missed_a_return(const RestoreTimes& times, const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  if (!payment || order.is_called_off) return false;
  const auto is_later_win = [&](const Dispute& each) {
    return each.status == Dispute::Status::won && each.changed_at > times.backup_end;
  };
  const auto is_later_bounce = [&](const Refund& each) {
    return each.origin == Refund::Origin::dashboard && each.has_bounced() &&
           each.at > times.backup_end;
  };
  return std::ranges::any_of(payment->disputes, is_later_win) ||
         std::ranges::any_of(payment->refunds, is_later_bounce);
}

Task<Notices> restate_sale(Invocation call, TimeMs restored_at, OrderRow row) {
  const auto cleared =
      co_await clear_order(call.market, row.state.clearer(), row.id, call.deadline());
  const Order::State& order = *cleared.state;
  Notices notices;
  const auto add = [&](MailKind kind, const UserId& to, const OrderId& about) {
    const auto origin =
        std::hash<std::string>{}(std::string{name_of(kind)} + about.hex() + to.text);
    notices[MailId::mint(restored_at, about.slot(), origin)] = {
        {kind, to, about.hex(), order.ticket.title}, {}, about};
  };
  for (const LineItem& line : order.items()) {
    const auto read = co_await call.market.tickets.get(line.ticket, call.deadline());
    const Ticket::State& ticket = *read.state;
    if (ticket.valid_code() && ticket.sale()->order == row.id && !ticket.admission &&
        !order.find_return(line.ticket))
      add(MailKind::tickets_restated, ticket.sale()->holder.value_or(order.buyer), row.id);
    if (is_passed_on(order, line.ticket)) continue;
    for (const Ticket::Resold& link : ticket.resales) {
      if (!link.by_payout) continue;
      const auto resale = co_await call.market.orders.get(link.to, call.deadline());
      const Order::State& sold = *resale.state;
      if (proceeds_of(sold) > Money{})
        add(MailKind::resale_restated, sold.resale.value().reseller, link.to);
    }
  }
  co_return notices;
}

}  // namespace
}  // namespace restore_notices

bool needs_restore_notices(const RestoreTimes& times, const Order::State& order) {
  return times.has_undone_resale(order) || restore_notices::may_have_missed_a_return(times, order);
}

Task<> queue_restore_notices(Invocation call, RestoreTimes times, OrderRow row) {
  const Order::State& order = row.state;
  restore_notices::Notices notices;
  if (times.has_undone_resale(order)) {
    const auto& resale = order.resale.value();
    notices[MailId{row.id.bytes()}] = {{lost_resale_mail(resale.by_payout), resale.reseller,
                                        order.ticket.id.hex(), order.ticket.title},
                                       {},
                                       row.id};
  } else {
    notices = co_await restore_notices::restate_sale(call, times.restored_at, row);
  }
  co_return co_await restore_notices::queue_all(call, std::move(notices));
}

Task<> tell_givers(Invocation call, GatewayRecord charge) {
  const ResaleOrigin& resale = charge.origin.value().resale.value();
  const auto order = co_await attempt(call.market.orders.get(resale.from, call.deadline()));
  if (!order && !is(order.error(), Rejection::not_found)) co_return std::unexpected{order.error()};
  if (!order || !order->state->captured_payment()) co_return {};  // it is lost too
  const auto ticket = co_await attempt(call.market.tickets.get(resale.ticket, call.deadline()));
  if (!ticket && !is(ticket.error(), Rejection::not_found))
    co_return std::unexpected{ticket.error()};
  const UserId& buyer = order->state->buyer;
  std::map<UserId, MailId> givers;
  if (!resale.by_payout) givers.emplace(buyer, charge.payment.value().bytes());
  if (const Ticket::Hold* sale = ticket ? ticket->state->sale() : nullptr;
      sale && sale->order == resale.from)
    givers.emplace(sale->holder.value_or(buyer), charge.origin->order.value().bytes());
  givers.erase(resale.reseller);
  const MailKind kind = resale.by_payout ? MailKind::handover_lost : MailKind::resale_lost;
  restore_notices::Notices notices;
  for (const auto& [giver, id] : givers)
    notices[id] = {{kind, giver, resale.ticket.hex(), order->state->ticket.title}, {}, resale.from};
  co_return co_await restore_notices::queue_all(call, std::move(notices));
}

}  // namespace usher
