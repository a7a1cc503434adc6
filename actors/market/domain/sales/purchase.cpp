#include "actors/market/domain/sales/purchase.hpp"

namespace usher {

Order::Placed placed_by(const TicketId& ticket, const Ticket::Reserved& reserved,
                        Version ticket_version_before) {
  return {
      .ticket = {ticket, reserved.listing.title, reserved.listing.price, ticket_version_before},
      .buyer = reserved.buyer,
      .at = reserved.at,
      .deadline = reserved.deadline,
      .pool = reserved.pool,
  };
}

Order::Placed placed_by(const TicketId& ticket, const Ticket::ResaleReserved& reserved,
                        Version ticket_version_before) {
  const Ticket::Listing& listing = reserved.listing;
  Order::Placed placed{
      .ticket = {ticket, listing.title, listing.price, ticket_version_before},
      .buyer = reserved.buyer,
      .at = reserved.at,
      .deadline = reserved.deadline,
      .resale = OrderedResale{listing.owner, reserved.reseller, reserved.by_payout, reserved.fee},
      .pool = reserved.pool,
  };
  if (listing.show) {
    const Ticket::Seat& seat = reserved.seat;
    const OrderedSeat ordered{ticket,       listing.price, reserved.category.value_or(""),
                              seat.section, seat.row,      seat.number};
    placed.show = OrderedShow{*listing.show, listing.owner, {ordered}};
    if (reserved.tax_rate) placed.show->add_tax(*reserved.tax_rate);
  }
  return placed;
}

}  // namespace usher
