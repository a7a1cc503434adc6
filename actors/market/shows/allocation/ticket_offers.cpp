// Tickets that their buyer gives to a basket: the show's terms decide, and they are restricted in
// the append that prepares their order.
#include "actors/market/core/hosting.hpp"
#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/domain/sales/chain.hpp"
#include "actors/market/shows/allocation/clearing_batch.hpp"
#include "actors/market/shows/local_time.hpp"

namespace usher {
namespace ticket_offers {
namespace {

std::unexpected<Refusal> not_taken(const Phrase& why) {
  return rejected_as(Rejection::not_returnable, why);
}

Answered<Money> fee_for(const Show::State& show, const SurrenderedTickets& given, TimeMs now) {
  const bool is_exchange = given.reason == Surrender::exchange;
  const auto& terms = is_exchange ? show.details.exchanges : show.details.returns;
  if (show.stage == Show::Stage::cancelled) return not_taken(phrase("The show is cancelled"));
  if (given.by_staff) return terms && !given.waives_fee ? terms->fee : Money{};
  if (!terms)
    return not_taken(is_exchange ? phrase("Only the box office can exchange these tickets")
                                 : phrase("Only the box office can take these tickets back"));
  const TimeMs closes_at = show.details.starts_at - terms->closes_before_ms;
  if (now < closes_at) return terms->fee;
  const Phrase time = time_phrase(closes_at, show.details.time_zone);
  return not_taken(is_exchange ? phrase("Tickets could be exchanged until {0}", time)
                               : phrase("Tickets could be returned until {0}", time));
}

Answered<void> check_order(const Order::State& order, const SurrenderedTickets& given) {
  if (order.buyer != given.buyer || order.guest.value_or(OnlineGuest{}).link_at != given.link_at)
    return rejected_as(Rejection::not_owner);
  const BasketPayment* paid = order.captured_payment()->basket();
  if (!paid) return {};
  if (given.reason == Surrender::exchange && paid->exchanges >= BasketPayment::exchanges_max)
    return not_taken(
        phrase("A ticket can be exchanged at most {0} times", BasketPayment::exchanges_max));
  if (given.reason == Surrender::ticket_return && paid->is_season && !given.by_staff)
    return not_taken(phrase("A season can only be returned whole"));
  return {};
}

}  // namespace
}  // namespace ticket_offers

Answered<std::vector<TicketId>> ClearingBatch::offered_tickets(const SurrenderedTickets& given) {
  const OrderState paid = order(given.order);
  std::vector<TicketId> tickets;
  for (const OrderedSeat& seat : paid->show.value().tickets()) {
    if (given.tickets.empty() ? paid->find_return(seat.ticket) != nullptr
                              : !std::ranges::contains(given.tickets, seat.ticket))
      continue;
    const TicketState held = ticket(seat.ticket);
    Phrase why = why_not_moved(given.order, *paid, seat.ticket, *held);
    if (why.empty() && held->sale()->holder.value_or(paid->buyer) != paid->buyer)
      why = phrase("was given away");
    if (!why.empty())
      return ticket_offers::not_taken(phrase("The ticket for {0} {1}", seat_phrase(seat), why));
    tickets.push_back(seat.ticket);
  }
  if (tickets.size() < given.tickets.size()) return rejected_as(Rejection::ticket_not_in_order);
  if (tickets.empty()) return ticket_offers::not_taken(phrase("The order has no valid tickets"));
  return tickets;
}

Answered<Order::State> ClearingBatch::offer(const Allocator::Offer& wanted) {
  const SurrenderedTickets& given = wanted.tickets;
  const OrderId& id = given.order;
  if (!stock_ || !order(id)->show || !order(id)->captured_payment())
    return ticket_offers::not_taken(phrase("Only a paid order for a show can be exchanged"));
  if (wanted.amount && find_contribution(*order(id), wanted.basket)) return *order(id);
  if (auto allowed = ticket_offers::check_order(*order(id), given); !allowed)
    return std::unexpected{allowed.error()};
  const auto fee = ticket_offers::fee_for(stock_->inventory.show(), given, now_);
  if (!fee) return std::unexpected{fee.error()};
  if (auto cleared = clear(id, nullptr); !cleared) return std::unexpected{cleared.error()};
  const auto tickets = offered_tickets(given);
  if (!tickets) return std::unexpected{tickets.error()};

  Order::Contribute contribute{value_of_tickets(*order(id), *tickets, *fee)};
  contribute.contribution.basket = wanted.basket;
  auto prepared = after_command(*order(id), contribute, now_);
  if (!prepared) return rejected_as(prepared.error());
  if (!wanted.amount) return *std::move(prepared);
  if (*wanted.amount != contribute.contribution.amount)
    return rejected_as(Rejection::basket_refused,
                       phrase("The value of your tickets has changed. Nothing was charged"));
  stage(id, contribute);
  return clear(id, nullptr).transform([&] { return *order(id); });
}

}  // namespace usher
