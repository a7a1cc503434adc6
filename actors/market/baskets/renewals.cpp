#include "actors/market/baskets/renewals.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/core/sealing.hpp"
#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/sales/buyer_calls.hpp"
#include "actors/market/sales/parts.hpp"
#include "actors/market/shows/seating/seat_plan.hpp"
#include "actors/market/shows/show_service.hpp"
#include "actors/market/venues/venue_records.hpp"

namespace usher {
namespace renewals {
namespace {

// A night counts unless it, or what it was exchanged for, was returned or refunded.
Task<bool> has_kept(Invocation call, Order::State night, std::size_t line) {
  const Order::Payment* payment = night.captured_payment();
  if (!payment) co_return false;
  const TicketId ticket = night.show.value().seats.at(line).ticket;
  const Contribution* given = contribution_with(*payment, ticket);
  if (!given) co_return !night.find_return(ticket);
  const auto later = co_await orders_bought_by(call, given->basket);
  co_return std::ranges::any_of(later, [](const OrderRow& order) {
    return order.state.show && order.state.returned_tickets() < order.state.places();
  });
}

// The seats that the holder has kept on any night.
Task<std::vector<OrderedSeat>> seats_of(Invocation call, Order::State order) {
  std::vector<OrderedSeat> seats;
  for (std::size_t line = 0; line < order.places(); ++line) {
    bool is_kept = co_await has_kept(call, order, line);
    for (const OrderId& id : order.season()->nights) {
      if (is_kept) break;
      const auto night = co_await current_order(call, id);
      is_kept = co_await has_kept(call, *night.state, line);
    }
    if (is_kept) seats.push_back(order.show.value().seats[line]);
  }
  co_return seats;
}

// The two seasons may have different plans, so a seat is found by its name.
Answered<WantedItem> same_seat(const OrderedSeat& seat, const ShowId& show, const SeatPlan& plan) {
  if (seat.number.empty()) return WantedItem{seat.category};
  for (SeatIndex i = 0; i < plan.seats.size(); ++i)
    if (plan.seats[i].label == seat.number && plan.row_of(i).label == seat.row &&
        plan.section_of(i) == seat.section)
      return WantedItem{seat.category, 1, false, ticket_at(show, plan.place_of(i))};
  return rejected_as(Rejection::invalid_order,
                     phrase("The new season has no {0}", seat_phrase(seat)));
}

struct NewSeason {
  SeasonDates dates;
  SeatPlan plan;  // of its first show
  TimeMs pay_by = 0;
};

// The same ID for each repeat, so that a holder gets one reservation. An attempt that met a taken
// seat has cancelled its first night and never placed its last, and the next one needs new IDs.
Task<OrderId> purchase_for(Invocation call, Season season, OrderId former) {
  const auto drawn = id_from_hash<OrderId>(former.hex(), season.id.hex());
  for (std::size_t number = 0; number < WantedRenewals::attempts_max; ++number) {
    const auto id =
        OrderId::mint(season.renewals_opened_at, 0, std::hash<OrderId>{}(drawn) + number);
    const auto nights = night_ids(season, id);
    auto read = co_await attempt(current_order(call, nights.front()));
    const bool is_dropped = read && read->state->status == Order::Status::cancelled;
    if (is_dropped) read = co_await attempt(current_order(call, nights.back()));
    if (!read && !is(read.error(), Rejection::not_found)) co_return std::unexpected{read.error()};
    if (read || !is_dropped) co_return id;
  }
  co_return rejected_as(Rejection::order_cancelled, phrase("The seats are no longer reserved"));
}

// Gives false if the holder has nothing to renew.
Task<bool> renew(Invocation call, std::shared_ptr<const NewSeason> next, Order::State old) {
  const Season& season = next->dates.season;
  const auto seats = co_await seats_of(call, old);
  if (seats.empty()) co_return false;
  const auto purchase = co_await purchase_for(call, season, old.season()->nights.front());
  SeasonOrder wanted{purchase, false, {}};
  Checkout& checkout = wanted.checkout;
  for (const OrderedSeat& seat : seats) {
    const auto item = co_await same_seat(seat, season.shows.front(), next->plan);
    checkout.wanted.items.push_back(item);
  }
  checkout.wanted.additions.pay_later = PayLater{/*by_staff=*/true};
  checkout.wanted.additions.pay_by = next->pay_by;
  checkout.wanted.additions.language = old.guest.value_or(OnlineGuest{}).language;
  wanted.counter = AtCounter{{}, PaymentMode::live, old.contact.value_or(Contact{})};
  if (!order_of_guest(old.buyer)) {
    const auto status = co_await status_of_seller(call, old.buyer);
    if (status != SellerStatus::active)
      co_return rejected_as(Rejection::basket_refused,
                            phrase("The holder's account is closed or blocked"));
    checkout.buyer = old.buyer;
  }
  co_await order_season(call, next->dates, wanted);
  co_return true;
}

Task<std::shared_ptr<const NewSeason>> open_renewals(Invocation call, SeasonDates dates,
                                                     TimeMs pay_by) {
  const Venue::Command open = Venue::OpenRenewals{dates.season.id};
  const auto venue = co_await change_venue(call, dates.seller, open);
  dates.season.renewals_opened_at = venue.season(dates.season.id)->renewals_opened_at;
  const auto bytes = co_await call.market.shows.plan_bytes(dates.season.shows.front(),
                                                           dates.shows.front().state->plan);
  auto next = std::make_shared<NewSeason>(NewSeason{std::move(dates), {}, pay_by});
  const std::function<void()> decode = [next, bytes] {
    next->plan = decode_plan(bytes).value_or(SeatPlan{});
  };
  co_await call.market.shows.compute(next->dates.seller.text, decode);
  co_return std::shared_ptr<const NewSeason>{next};
}

}  // namespace
}  // namespace renewals

Task<Renewals> reserve_renewals(Invocation call, SeasonDates dates, WantedRenewals wanted) {
  co_await authorise(call, Action::manage_show, dates.seller);
  const auto former = co_await attempt(read_season(call, dates.seller, wanted.from));
  if (!former && !is(former.error(), Rejection::not_found))
    co_return std::unexpected{former.error()};
  if (!former || wanted.from == dates.season.id)
    co_return at_field(
        rejected_as(Rejection::invalid_season, phrase("Choose another of your seasons to renew"))
            .error(),
        "from");
  const auto next = co_await renewals::open_renewals(call, dates, wanted.pay_by);
  // A cancelled night has refunded all its tickets, and may lack renewals that were paid later.
  std::size_t night = 0;
  while (night + 1 < former->shows.size() && !former->shows[night].state->is_listed()) ++night;
  const PageRequest page{WantedRenewals::orders_at_once, wanted.after, dates.seller.text};
  const auto orders = co_await call.market.ledger.paid_orders_of(former->season.shows[night], page);
  Renewals done{0, {}, orders.next};
  for (const OrderRow& row : orders.rows) {
    if (!row.state.season() || row.state.season()->season != wanted.from) continue;
    const auto renewed = co_await attempt(renewals::renew(call, next, row.state));
    if (!renewed && std::holds_alternative<Failure>(renewed.error().why))
      co_return std::unexpected{renewed.error()};
    if (!renewed) done.failed.push_back({row.id, renewed.error()});
    if (renewed.value_or(false)) ++done.reserved;
  }
  co_return done;
}

}  // namespace usher
