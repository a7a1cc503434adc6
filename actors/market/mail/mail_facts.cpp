#include "actors/market/mail/mail_facts.hpp"

#include <algorithm>
#include <format>
#include <map>
#include <memory>
#include <utility>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/admission/gifts.hpp"
#include "actors/market/admission/test_sales.hpp"
#include "actors/market/domain/sales/basket_money.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "actors/market/domain/shows/show_ids.hpp"
#include "actors/market/mail/basket_mail.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"

namespace usher {

namespace {

bool gives_back(MailKind kind) {
  return kind == MailKind::resale_undone || kind == MailKind::ticket_reinstated ||
         kind == MailKind::handover_lost || kind == MailKind::resale_reverted;
}

bool names_a_ticket(MailKind kind) {
  return kind == MailKind::transfer_received || kind == MailKind::transfer_sent ||
         kind == MailKind::ticket_voided || kind == MailKind::resale_ended ||
         kind == MailKind::resale_lost || gives_back(kind);
}

bool names_a_show(MailKind kind) {
  return kind == MailKind::show_cancelled || kind == MailKind::resale_cancelled;
}

std::optional<ShowId> show_of_mail(MailKind kind, const OrderId& about, const Order::State* order) {
  if (names_a_ticket(kind)) return show_of(TicketId{about.bytes()});
  if (names_a_show(kind)) return ShowId{about.bytes()};
  return order ? order->show_id() : std::nullopt;
}

std::optional<ShowId> only_show_of(const std::vector<TicketRow>& tickets) {
  const auto show = tickets.front().state.listing.show;
  const auto is_for_it = [&](const TicketRow& row) { return row.state.listing.show == show; };
  return std::ranges::all_of(tickets, is_for_it) ? show : std::nullopt;
}

// Whether the order has lost all that a confirmation or an offer announces.
bool has_lapsed(const Order::State& order) {
  const auto items = order.items();
  return order.status == Order::Status::cancelled ||
         std::all_of(items.begin(), items.end(), [&](const LineItem& item) {
           return order.is_extra(item.ticket) || order.find_return(item.ticket) ||
                  order.find_resale(item.ticket);
         });
}

// Whatever undoes a resale or ends a show has a mail of its own, which a delayed restatement must
// not contradict.
bool is_outdated_restatement(const MailRequest& request, const Order::State& order,
                             const std::optional<ShowSummary>& show, TimeMs now) {
  if (request.kind == MailKind::resale_restated) return proceeds_of(order) == Money{};
  return request.kind == MailKind::tickets_restated && show &&
         (show->is_cancelled || now >= show->occasion.end());
}

std::int64_t claimed_back(const Order::Payment& payment) {
  std::int64_t sum = accepted_refunds(payment).minor;
  for (const Dispute& dispute : payment.disputes)
    if (dispute.status != Dispute::Status::won) sum += dispute.amount.minor;
  return sum;
}

bool has_kept_a_fee(const Order::Payment& payment) {
  return std::ranges::any_of(payment.refunds,
                             [](const Refund& each) { return each.kept.has_value(); }) ||
         std::ranges::any_of(contributions_of(payment),
                             [](const Contribution& each) { return each.fee != Money{}; });
}

void add_extras_and_terms(const Order::State& order, OrderNow& now) {
  if (order.resale) now.resale_fee = std::min(order.resale->fee.value_or(Money{}), order.total());
  if (!order.show) return;
  for (const OrderedSeat& line : order.show->extras()) {
    if (order.find_return(line.ticket)) continue;
    if (now.extras.empty() || now.extras.back().first != line.category)
      now.extras.emplace_back(line.category, 0);
    ++now.extras.back().second;
  }
  now.has_invoice = order.show->tax_rate && !order.resale && !order.is_free();
  const PayLater* terms = order.pay_later();
  if (!terms || order.status == Order::Status::complete) return;
  now.pay_by = order.deadline;
  now.due = amount_due(order);
  now.bank = terms->bank;
  now.has_invoice = terms->wants_invoice && order.show->tax_rate;
}

OrderNow order_now(const Order::State& order) {
  OrderNow now;
  now.is_called_off = order.is_called_off;
  now.is_gift_card = order.gift_card.has_value();
  now.is_lost = order.is_lost.has_value();
  now.is_test = was_paid_as_test(order);
  now.is_at_counter = order.counter() != nullptr;
  now.repays_reseller = order.resale && !order.resale->by_payout;
  now.has_new_codes = order.guest && order.guest->link_at > order.ended_at;
  now.is_returned_twice = std::ranges::any_of(order.payments, [&](const Order::Payment& each) {
    return claimed_back(each) > order.total().minor;
  });
  now.is_unpaid = order.status != Order::Status::complete;
  now.has_resold = std::ranges::any_of(
      order.resold, [&](const TicketResale& each) { return !is_forfeited(order, each.ticket); });
  for (const Order::Payment& payment : order.payments) {
    now.refunded.minor += accepted_refunds(payment).minor;
    if (payment.has_dispute_in(Dispute::Status::lost)) now.is_charged_back = true;
    if (order.is_called_off && has_kept_a_fee(payment)) now.gets_fee_back = true;
    now.owed.minor -= balances_of(order, payment)[LedgerAccount::owed];
  }
  now.withheld = withheld_of(order);
  now.is_undone =
      order.has_tickets() && std::ranges::all_of(order.items(), [&](const LineItem& item) {
        return is_passed_on(order, item.ticket) && !order.find_return(item.ticket)->void_reason;
      });
  if (order.captured_payment()) {
    for (const LineItem& item : order.items()) {
      if (order.is_extra(item.ticket)) continue;
      if (is_forfeited(order, item.ticket)) ++now.places;
      if (order.find_resale(item.ticket)) continue;
      ++now.places;
      if (!order.find_return(item.ticket)) ++now.valid;
    }
  }
  // The buyer got the tickets before a restore ended the order.
  if (order.status == Order::Status::cancelled &&
      std::ranges::any_of(order.payments, &Order::Payment::is_adopted))
    now.places = order.places();
  for (const TicketReturn& returned : order.returns)
    if (returned.void_reason) now.void_reason = *returned.void_reason;
  add_extras_and_terms(order, now);
  return now;
}

Task<std::vector<Occasion>> nights_of(Invocation call, std::vector<OrderId> orders) {
  std::vector<Occasion> nights;
  for (const OrderId& id : orders) {
    const auto order = co_await call.market.orders.get(id, call.deadline());
    const auto show = co_await show_summary(call, order.state->clearer());
    nights.push_back(show.occasion);
  }
  std::ranges::sort(nights, {}, &Occasion::starts_at);
  co_return nights;
}

}  // namespace

std::vector<std::string> seats_of(const Order::State& order, const Language& language) {
  std::vector<std::string> seats;
  if (!order.show) return seats;
  std::map<std::string, std::size_t> standing;
  for (const OrderedSeat& seat : order.show->tickets()) {
    if (order.find_return(seat.ticket) || order.find_resale(seat.ticket)) continue;
    if (seat.number.empty())
      ++standing[seat.category];
    else
      seats.push_back(seat_text({0, 0, seat.section, seat.row, seat.number}, language));
  }
  if (seats.empty()) return seats;
  for (const auto& [category, count] : standing)
    seats.push_back(std::format("{} × {}", count, category));
  return seats;
}

Task<MailFacts> facts_for(Invocation call, MailRequest request, Currency currency,
                          Language language, std::string shop_url) {
  MailFacts facts;
  const auto about = OrderId::parse(request.about);  // all ids have one form
  if (!about) co_return facts;
  std::shared_ptr<const Order::State> order;
  if (!names_a_ticket(request.kind) && !names_a_show(request.kind) &&
      request.kind != MailKind::gift) {
    const auto read = co_await attempt(call.market.orders.get(*about, call.deadline()));
    if (!read && !is(read.error(), Rejection::not_found)) co_return std::unexpected{read.error()};
    if (read && request.kind == MailKind::basket_confirmation)
      co_return co_await facts_of_basket(call, request, *read, currency, language);
    if (read) order = read->state;
  }
  if (order) facts.order = order_now(*order);
  if (order && request.kind == MailKind::gift_card) {
    facts.tickets = co_await printable_gift_card(call, *order, currency, language, shop_url);
    if (const Order::Payment* paid = order->captured_payment(); paid && paid->basket()) {
      facts.basket.is_exchange = true;
      facts.basket.fee = co_await fee_text(call, paid->basket()->basket, currency, language);
    }
    co_return facts;
  }
  if (order && (request.kind == MailKind::confirmation || asks_to_pay(request.kind)))
    facts.order.seats = seats_of(*order, language);
  auto show_id = show_of_mail(request.kind, *about, order.get());
  const bool is_about_renewal =
      asks_to_pay(request.kind) || request.kind == MailKind::reservation_lapsed;
  if (order && order->season() && is_about_renewal) {
    facts.order.season_nights = co_await nights_of(call, order->season()->nights);
    facts.order.due = request.amount;
  }
  if (request.kind == MailKind::gift) {
    const auto offered = co_await attempt(tickets_of_gift(call, GiftId{about->bytes()}));
    if (offered) show_id = only_show_of(*offered);
  }
  if (show_id) {
    auto show = co_await attempt(show_summary(call, *show_id));
    if (!show && !is(show.error(), Rejection::not_found)) co_return std::unexpected{show.error()};
    if (show) facts.show = *std::move(show);
  }
  if (facts.show && names_a_ticket(request.kind)) {
    const auto ticket =
        co_await attempt(call.market.tickets.get(TicketId{about->bytes()}, call.deadline()));
    if (ticket && !ticket->state->seat.number.empty())
      facts.seat = seat_text(ticket->state->seat, language);
  }
  if (request.kind == MailKind::message && facts.show &&
      request.quantity <= facts.show->messages.size())
    facts.message = facts.show->messages.at(request.quantity - 1);
  if (order && ((asks_to_pay(request.kind) && order->has_ended()) ||
                is_outdated_restatement(request, *order, facts.show, call.market.now()))) {
    facts.overtaken = Overtaken::otherwise;
    co_return facts;
  }
  const bool is_offer = request.kind == MailKind::waiting_list_offer;
  if (!carries_tickets(request.kind) && !is_offer) co_return facts;
  if (facts.show && facts.show->is_cancelled) {
    facts.overtaken = Overtaken::by_cancellation;
    co_return facts;
  }
  if (order && has_lapsed(*order)) facts.overtaken = Overtaken::otherwise;
  if (is_offer) co_return facts;

  std::variant<OrderId, TicketId> id = *about;
  if (names_a_ticket(request.kind)) id = TicketId{about->bytes()};
  const Invocation as_recipient{call.market, request.to, call.step_ms};
  auto tickets = co_await attempt(printable_tickets(as_recipient, id, currency, language));
  // A rejection means that the ticket changed hands while the mail waited.
  if (!tickets && std::holds_alternative<Failure>(tickets.error().why))
    co_return std::unexpected{tickets.error()};
  if (tickets) facts.tickets = *std::move(tickets);
  if (std::ranges::any_of(facts.tickets, &PrintedTicket::is_test)) facts.order.is_test = true;
  if (!gives_back(request.kind)) co_return facts;
  const auto pass = co_await attempt(
      call.market.admission.pass_of(std::get<TicketId>(id), request.to, call.deadline()));
  if (!pass && std::holds_alternative<Failure>(pass.error().why))
    co_return std::unexpected{pass.error()};
  facts.is_on_resale = pass && pass->status == Pass::Status::on_resale;
  if (!facts.tickets.empty()) co_return facts;
  // A gift still belongs to its holder while its code is withheld.
  if (!pass || pass->status != Pass::Status::unconfirmed) facts.overtaken = Overtaken::otherwise;
  co_return facts;
}

}  // namespace usher
