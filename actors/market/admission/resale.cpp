#include "actors/market/admission/resale.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/shows/show_summary.hpp"

namespace usher {

Task<Ticket::OfferResale> resale_offer(Invocation call, Pass pass, Money price, bool by_payout) {
  Ticket::OfferResale offer{{call.user(), pass.order}, price, by_payout};
  if (!pass.ticket.listing.show) co_return offer;
  const auto show = co_await show_summary(call, *pass.ticket.listing.show);
  if (!show) co_return tl::unexpected{show.error()};
  if (!show->is_upcoming) co_return rejected_as(Rejection::resale_closed);
  if (show->is_stopped)
    co_return rejected_as(Rejection::resale_closed,
                          "The seller has stopped the sale, so tickets cannot be resold for now");
  offer.cap_percent = show->resale_cap_percent;
  offer.until = show->trade_ends_at;
  co_return offer;
}

Ticket::Command resale_withdrawal(const UserId& holder) {
  if (all_nodes_read_release_0_4()) return Ticket::WithdrawResale{holder};
  return Ticket::EndResale{holder};
}

}  // namespace usher
