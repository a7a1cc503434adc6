// Orders for shows, and tickets that are sold on.
#include <algorithm>
#include <map>

#include "actors/market/domain/sales/kept_amounts.hpp"
#include "actors/market/domain/sales/order_change.hpp"
#include "actors/market/domain/sales/position.hpp"

namespace usher {

std::string seat_text(const OrderedSeat& seat) {
  if (seat.number.empty()) return seat.category;
  std::string text = seat.section.empty() ? "" : seat.section + ", ";
  if (!seat.row.empty()) text += "row " + seat.row + ", ";
  return text + "seat " + seat.number;
}

Phrase seat_phrase(const OrderedSeat& seat) {
  if (seat.number.empty()) return phrase("{0}", seat.category);
  const std::string section = seat.section.empty() ? "" : seat.section + ", ";
  if (seat.row.empty()) return phrase("{0}seat {1}", section, seat.number);
  return phrase("{0}row {1}, seat {2}", section, seat.row, seat.number);
}

std::string_view name_of(Tender tender) {
  if (tender == Tender::cash) return "cash";
  if (tender == Tender::transfer) return "transfer";
  return tender == Tender::terminal ? "terminal" : "complimentary";
}

std::span<const OrderedSeat> OrderedShow::tickets() const {
  return {seats.begin(), std::ranges::find_if(seats, [](const OrderedSeat& each) {
            return each.extra.has_value();
          })};
}

void OrderedShow::add_tax(std::uint64_t rate) {
  tax_rate = rate;
  std::map<std::uint64_t, std::vector<OrderedSeat*>> by_rate;
  for (OrderedSeat& seat : seats)
    if (const auto own = tax_rate_of(seat)) by_rate[*own].push_back(&seat);
  for (const auto& [each, lines] : by_rate) {
    std::vector<Money> prices;
    Money total;
    for (const OrderedSeat* line : lines) total.minor += prices.emplace_back(line->price).minor;
    const std::vector<Money> taxes = spread(tax_in(total, each), prices);
    for (std::size_t i = 0; i < lines.size(); ++i) {
      PriceParts parts = lines[i]->parts.value_or(PriceParts{});
      parts.tax = taxes[i];
      if (parts != PriceParts{}) lines[i]->parts = parts;
    }
  }
}

void OrderedShow::add_tax_on_top(std::uint64_t rate) {
  tax_rate = rate;
  std::map<std::uint64_t, std::int64_t> nets;
  for (OrderedSeat& seat : seats) {
    const std::uint64_t own = tax_rate_of(seat).value_or(0);
    const auto tax_so_far = [&] {
      return rounded_share(nets[own], static_cast<std::int64_t>(own), whole_tax_rate);
    };
    const std::int64_t before = tax_so_far();
    nets[own] += seat.price.minor;
    PriceParts parts = seat.parts.value_or(PriceParts{});
    parts.tax.minor = tax_so_far() - before;
    seat.price.minor += parts.tax.minor;
    parts.fee = std::min(parts.fee, seat.price);
    if (parts != PriceParts{}) seat.parts = parts;
  }
}

Money TicketResale::refund_of(Money paid) const {
  if (by_payout) return {};
  return {std::max<std::int64_t>(0, std::min(price, paid).minor - fee.value_or(Money{}).minor)};
}

std::size_t Order::State::returned_tickets() const {
  return static_cast<std::size_t>(std::ranges::count_if(
      returns, [this](const TicketReturn& each) { return !is_extra(each.ticket); }));
}

std::optional<std::size_t> Order::State::position_of(const TicketId& line) const {
  for (std::size_t i = 0; i < lines(); ++i)
    if ((show ? show->seats[i].ticket : ticket.id) == line) return i;
  return std::nullopt;
}

std::vector<LineItem> Order::State::items() const {
  if (!has_tickets()) return {};
  const Payment* payment = captured_payment();
  const Money fee = payment ? payment->terms.fee : Money{};
  if (!show) return {{ticket.id, ticket.title, ticket.price, fee}};
  std::vector<Money> prices;
  prices.reserve(show->seats.size());
  for (const OrderedSeat& seat : show->seats) prices.push_back(seat.price);
  const std::vector<Money> commissions = spread(fee, prices);
  std::vector<LineItem> lines;
  lines.reserve(show->seats.size());
  for (const OrderedSeat& seat : show->seats) {
    const std::string where = seat_text(seat);
    lines.push_back({seat.ticket, where.empty() ? ticket.title : ticket.title + " (" + where + ")",
                     seat.price, commissions[lines.size()]});
  }
  return lines;
}

Money Order::State::total() const {
  if (!show) return ticket.price;
  Money sum;
  for (const OrderedSeat& seat : show->seats) sum.minor += seat.price.minor;
  return sum;
}

const TicketResale* Order::State::find_resale(const TicketId& id) const {
  for (const TicketResale& each : resold)
    if (each.ticket == id && !each.is_undone) return &each;
  return nullptr;
}

const UserId* Order::State::payee() const {
  if (is_lost && !payments.empty()) return &payments.front().books.value().payee;
  if (resale) return resale->by_payout ? &resale->reseller : &resale->seller;
  if (basket) return &basket->seller;
  if (gift_card) return &gift_card->seller;
  return show ? &show->seller : nullptr;
}

Order::TellTicket outcome_of_return(const TicketReturn& returned) {
  return {returned.ticket, /*sold=*/false, returned.at, returned.relisted, !returned.relisted};
}

Order::TellSeats Order::outcome_for_seats(const State& state) {
  TellSeats tell{state.show->id, {}, state.resale.has_value()};
  for (const OrderedSeat& seat : state.show->seats)
    tell.tickets.push_back({seat.ticket, state.status == Status::complete, state.ended_at});
  KeptAmounts kept{state};
  for (const TicketReturn& returned : state.returns) {
    if (returned.to_reseller) continue;
    tell.tickets.push_back(outcome_of_return(returned));
    if (kept.of(returned.ticket) != Money{}) tell.tickets.back().voids = true;
  }
  return tell;
}

// Each is cleared by the ticket event with its time. A resold ticket records no more such events.
void add_ticket_reminders(const Order::State& order, std::vector<Reminder>& out) {
  if (order.is_lost || !order.has_tickets()) return;
  if (!order.show) {
    const TicketReturn* returned = order.find_return(order.ticket.id);
    if (returned && returned->to_reseller) return;  // clearing tells the ticket
    const bool is_told = returned && !order.find_resale(order.ticket.id);
    if (order.resold.empty() || is_told)
      out.push_back({ReminderName::tell_ticket, Order::outcome_for_ticket(order).ended_at});
    return;
  }
  out.push_back({ReminderName::tell_ticket, order.ended_at});
  for (const TicketReturn& returned : order.returns)
    if (!returned.to_reseller && !order.find_resale(returned.ticket))
      out.push_back({ReminderName::tell_ticket, returned.at});
}

void tell_seats_together(const Order::State& order, std::vector<Order::Effect>& effects) {
  const auto is_for_ticket = [](const Order::Effect& effect) {
    return std::holds_alternative<Order::TellTicket>(effect);
  };
  if (!order.has_tickets()) std::erase_if(effects, is_for_ticket);
  if (order.show && std::erase_if(effects, is_for_ticket) > 0)
    effects.emplace_back(Order::outcome_for_seats(order));
}

std::vector<Order::Event> paid_without_gateway(const UserId& buyer,
                                               const Order::StartPayment& start, TimeMs now) {
  const bool is_at_counter = start.books && start.books->counter;
  const std::string charge{is_at_counter ? Order::counter_charge : Order::no_charge};
  PaymentTerms terms = is_at_counter || start.has_parts_prepared ? start.terms : PaymentTerms{};
  // A free order needs no terms, but one that was placed in a test shop stays a test.
  if (books_of(start.terms.mode) != PaymentMode::live) terms.mode = start.terms.mode;
  return {Order::PaymentStarted{buyer, start.payment, {}, now, terms, start.books},
          Order::Paid{buyer, start.payment, charge, now}};
}

void tell_voucher(const Order::State& order, bool is_used, std::vector<Order::Effect>& effects) {
  if (!order.show || !order.show->code) return;
  const UsedCode& code = *order.show->code;
  if (code.attempt) effects.emplace_back(Order::TellVoucher{code.voucher, *code.attempt, is_used});
}

Order::Decision place_order(const Order::Place& place, TimeMs now) {
  Accepted<Order::Event, Order::Effect> accepted;
  accepted.events.emplace_back(
      Order::Placed{place.ticket, place.buyer, now, place.deadline, place.show});
  return accepted;
}

std::vector<Order::Event> follow_call_off(const Order::State& order, TimeMs now) {
  if (!order.is_called_off) return {};
  if (order.status == Order::Status::created)
    return {Order::Cancelled{order.buyer, order.ticket.id, Order::Reason::show_cancelled, now}};
  return refund_called_off(order, now);
}

}  // namespace usher
