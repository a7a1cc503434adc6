// Who holds a ticket after each thing that people do.
#include <algorithm>
#include <utility>

#include "tests/sim/shop/books.hpp"

namespace usher::sim::shop {
namespace {

bool is_named(const std::vector<TicketId>& tickets, const Line& line) {
  return tickets.empty() || std::ranges::contains(tickets, line.ticket);
}

}  // namespace

Line& Sale::line_of(const TicketId& ticket) {
  return *std::find_if(lines.begin(), lines.end(), [&](const Line& line) {
    return line.ticket == ticket || line.moved_between.contains(ticket);
  });
}

bool JudgesBooks::admits(const Seat& seat) {
  Sale& last = *seat.chain.back();
  const Line& line = last.line_of(seat.ticket);
  return !last.is_cancelled() && !line.has_ended && line.kind == Line::Kind::ticket;
}

void JudgesBooks::complete(Sale& sale, std::optional<PaymentId> payment) {
  sale.is_paid = true;
  sale.payment = payment;
  sale.first().family.push_back(&sale);
  ++mails[{MailKind::confirmation, sale.buyer, sale.id.hex()}];
  for (Line& line : sale.lines) {
    if (sale.earlier) {
      Line& before = sale.earlier->line_of(line.ticket);
      before.resale = &sale;
      before.was_resold = true;
      line.seat = before.seat;
    } else {
      line.seat = &seats.emplace_back(Seat{line.ticket, {}, {}, {}});
    }
    line.seat->chain.push_back(&sale);
    line.seat->holder = sale.buyer;
    line.seat->codes.emplace_back(sale.id.bytes());
  }
  // Without payouts the reseller is paid by a refund, which may be the last of that sale's money.
  if (sale.earlier) follow_money(*sale.earlier);
}

// Without payouts the shop has bought a resold ticket back, so it never returns to the reseller.
// With them, even a voided resale is undone once its money goes back.
void JudgesBooks::end(Sale& sale, Line& line) {
  if (line.has_ended && !(line.is_voided && sale.by_payout)) return;
  line.has_ended = true;
  line.is_voided = false;
  line.goes_back = sale.by_payout;
}

void JudgesBooks::refund_tickets(Sale& sale, const std::vector<TicketId>& tickets) {
  for (Line& line : sale.lines) {
    // A line that a chargeback has ended is not refunded by name.
    if (!is_named(tickets, line) || line.resale || (line.has_ended && !line.is_voided)) continue;
    line.is_refunded = true;
    end(sale, line);
  }
  follow_money(sale);
}

void JudgesBooks::void_tickets(Sale& sale, const std::vector<TicketId>& tickets) {
  bool has_voided = false;
  // The void outlasts a chargeback, unless the ticket is on its way to a reseller.
  const bool is_charged_back = returned(sale).lost > 0 && !sale.by_payout;
  for (Line& line : sale.lines) {
    const bool may_come_back =
        is_charged_back && !line.is_voided && !line.is_refunded && !line.is_passed_on;
    if (is_named(tickets, line) && !line.resale && (!line.has_ended || may_come_back))
      has_voided = line.has_ended = line.is_voided = true;
  }
  if (has_voided) ++mails[{MailKind::voided, sale.buyer, sale.id.hex()}];
}

// Refunds by name end only their own tickets, so free ones stay valid.
bool JudgesBooks::is_all_returned(const Sale& sale) const {
  if (sale.was_all_returned) return true;
  return sale.refunded_amounts + returned(sale).unasked() > 0 && due_to_buyer(sale) == sale.total();
}

void JudgesBooks::follow_money(Sale& sale) {
  for (Line& line : sale.lines)
    if (!line.resale && is_all_returned(sale)) end(sale, line);
  for (Line& line : sale.lines) undo_unpaid_resales(*line.seat);
}

// Whoever has paid after all, and whose seat has gone to nobody else, has the ticket again.
void JudgesBooks::follow_late_win(Sale& sale, Line& line) {
  if (!line.has_ended || line.is_refunded || line.is_voided || line.is_passed_on ||
      is_all_returned(sale))
    return;
  line.has_ended = line.goes_back = false;
  line.seat->has_come_back = true;
  if (!line.seat->is_used && line.kind == Line::Kind::ticket)
    ++mails[{MailKind::ticket_reinstated, line.seat->holder, line.ticket.hex()}];
}

void JudgesBooks::undo_unpaid_resales(Seat& seat) {
  while (!seat.is_reserved) {
    Sale& last = *seat.chain.back();
    Line& line = last.line_of(seat.ticket);
    if (last.is_cancelled()) return;
    if (!line.goes_back || seat.is_used) return follow_late_win(last, line);
    line.goes_back = false;
    line.is_passed_on = true;
    seat.chain.pop_back();
    seat.holder = last.reseller;
    seat.has_come_back = true;
    seat.codes.emplace_back();  // the holder reads the new one from the shop

    Sale& earlier = *last.earlier;
    Line& before = earlier.line_of(seat.ticket);
    before.resale = nullptr;
    if (!before.has_ended && is_all_returned(earlier)) {
      end(earlier, before);
      before.is_passed_on = !earlier.earlier;  // it goes on sale again
    }
    if (!before.has_ended) ++mails[{MailKind::resale_undone, seat.holder, seat.ticket.hex()}];
  }
}

}  // namespace usher::sim::shop
