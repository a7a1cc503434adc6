#include "actors/market/ledger/ledger_check.hpp"

#include <algorithm>
#include <map>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/sales/chain.hpp"
#include "actors/market/domain/sales/kept_amounts.hpp"
#include "actors/market/domain/sales/position.hpp"

namespace usher {
namespace {

// What must have gone back, or be owed, for one line of a paid order.
Money due_back(const OrderId& id, const Order::State& order, const LineItem& line,
               const Ticket::State& ticket, KeptAmounts& kept) {
  if (order.is_called_off || is_forfeited(order, line.ticket)) return line.price;
  if (const TicketResale* resale = order.find_resale(line.ticket))
    return resale->refund_of(line.price);
  const Ticket::Hold* sale = ticket.sale();
  const bool is_current = (sale && sale->order == id) || (ticket.hold && ticket.hold->order == id);
  const bool is_resold = std::any_of(ticket.resales.begin(), ticket.resales.end(),
                                     [&](const Ticket::Resold& link) { return link.from == id; });
  const TicketReturn* returned = order.find_return(line.ticket);
  if (is_resold || (is_current && !returned) || (returned && returned->void_reason)) return {};
  const bool will_follow = order.awaits_clearing() || ticket.called_off;
  if (is_current && will_follow && is_paid_again(order, line.ticket)) return {};
  return {line.price.minor - kept.of(line.ticket).minor};
}

}  // namespace

void check_ledger(const ReplayedStates<Ticket>& tickets, const ReplayedStates<Order>& orders,
                  const ReplayReport& report) {
  std::map<TicketId, std::int64_t> covers;
  for (const auto& [stream, replayed] : orders) {
    const Order::State& order = replayed.state;
    const OrderId id = key_of<Order>(stream).value();
    const auto fault = [&](const std::string& what) {
      report("P11: order " + id.hex() + " " + what);
    };
    for (const Order::Payment& payment : order.payments) {
      if (!payment.books || !payment.has_charge()) continue;
      const auto posted = payment.balances.value_or(std::vector<Posting>{});
      if (!is_balanced(posted)) fault("has postings that do not balance");
      if (!payment.balances || Balances{posted} != position_of(order, payment))
        fault("has postings that differ from its payments, refunds and disputes");
      for (const Cover& cover : payment.books->covers) covers[cover.ticket] += cover.amount.minor;
      if (const auto& resale = payment.books->resale)
        covers[order.ticket.id] -= resale->withheld.minor;
      if (payment.books->needs_review || is_applied(payment) || !order.has_tickets()) continue;

      Money due = payment.books->unapplied.value_or(order.total());
      if (&payment == order.captured_payment()) {
        due = {};
        KeptAmounts kept{order};
        for (const LineItem& line : order.items())
          if (const auto ticket = tickets.find(stream_of(line.ticket)); ticket != tickets.end())
            due.minor += due_back(id, order, line, ticket->second.state, kept).minor;
      }
      const SaleAmounts back = Balances{posted}.amounts_with_counter();
      if (back.refunded.minor + back.charged_back.minor + back.owed.minor < due.minor)
        fault("has left its buyer without the ticket, the money or a claim");
    }
  }
  for (const auto& [ticket, sum] : covers)
    if (sum != 0)
      report("P11: the sales of ticket " + ticket.hex() + " disagree about their cover");
}

}  // namespace usher
