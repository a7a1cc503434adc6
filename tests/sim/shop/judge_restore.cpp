// What a restored and reconciled shop owes, by the table in docs/operating/ledger-restore.md. The
// bank still has every refund and dispute, so the books only lose the sales that were too late.
#include <algorithm>

#include "tests/sim/shop/judge.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

void forget(Shop& shop, Sale& sale) {
  shop.count(sale.earlier ? "resale lost" : "sale lost");
  shop.note(sale, "lost by the restore");
  sale.is_paid = false;
  sale.is_lost = true;
  if (!sale.earlier) return;
  Line& line = sale.earlier->line_of(sale.lines.front().ticket);
  if (line.resale != &sale) return;
  line.resale = nullptr;
  if (sale.by_payout) return;
  // The reseller has had a part of the price back, and gets the rest. But a chargeback may have
  // taken the place of that refund, and then the ticket stays.
  const bool has_no_refund = shop.books.returned(*sale.earlier).lost > 0 &&
                             sale.earlier->paid_by_hand == 0 &&
                             shop.bank.ledger.at(sale.earlier->payment.value()).refunds.empty();
  if (!has_no_refund) line.is_refunded = true;
}

// Its payment had come too late, and was refunded. The restored shop still waited for it.
void revive(Shop& shop, Sale& sale, const PaymentId& payment) {
  shop.note(sale, "completed after the restore");
  sale.is_paid = true;
  sale.payment = payment;
  sale.refunded_amounts = sale.total();
  if (!sale.earlier || sale.by_payout) return;
  sale.earlier->line_of(sale.lines.front().ticket).resale = &sale;
}

bool has_gone_back(const Shop& shop, const Sale& sale, const Line& line) {
  return sale.is_cancelled() || shop.books.is_all_returned(sale) ||
         (line.price > 0 && (line.is_refunded || line.is_passed_on));
}

// Without payouts a resold ticket never returns to its reseller.
bool stays_resold(const Shop& shop, const Line& line) {
  if (!line.resale) return false;
  const Line& next = line.resale->lines.front();
  return !line.resale->by_payout || !has_gone_back(shop, *line.resale, next) ||
         stays_resold(shop, next);
}

// Empty if it depends on what the restore has lost without a trace at the bank: a void, an
// admission, or a return that refunded nothing.
std::optional<bool> is_held_by(const Shop& shop, const Sale& sale, const Line& line) {
  if (line.kind != Line::Kind::ticket) return false;  // it never has a code
  if (sale.is_paid && line.price > 0 && line.kept == line.price) return std::nullopt;
  if (!sale.is_paid || has_gone_back(shop, sale, line) || stays_resold(shop, line)) return false;
  if (line.was_resold && line.seat->is_used) return std::nullopt;
  if (line.is_voided || (line.price == 0 && line.has_ended)) return std::nullopt;
  return true;
}

}  // namespace

// An order whose payment was under way at that time may be completed or refunded.
Story forget_lost_sales(Shop& shop, TimeMs until) {
  for (auto& [id, sale] : shop.books.sales) {
    const auto order = co_await attempt(shop.client.call(the_operator, request::read_order, id));
    const Order::Payment* paid = order ? order->state->captured_payment() : nullptr;
    if (paid && !sale.is_paid && shop.bank.captured_at.contains(paid->id))
      revive(shop, sale, paid->id);
    if (paid || !sale.is_paid) continue;
    shop.expect(sale.paid_at > until, "restore", "the earlier sale " + id.hex() + " is lost");
    forget(shop, sale);
  }
  co_return Done{};
}

// The backup may have a request that was refused later. It is granted if it succeeds now.
void watch_restored_refunds(Shop& shop) {
  shop.bank.on_transfer = [](const UserId&, const PayoutId&) {};
  shop.bank.on_refund = [&shop](const Bank::Entry& charge) {
    const auto refused = shop.refused_refunds.find(charge.refunds.back().id);
    if (refused == shop.refused_refunds.end()) return;
    const RefundRequest& request = refused->second;
    Sale& sale = shop.books.sales.at(charge.order);
    shop.note(sale, "a refused refund is sent after the restore");
    if (request.amount && request.tickets.empty()) sale.refunded_amounts += request.amount->minor;
    for (const std::uint64_t position : charge.refunds.back().purpose.value().lines) {
      Line& line = sale.lines.at(position);
      if (!std::exchange(line.is_refunded, true)) line.kept = kept_by(request, sale, line);
      if (line.price == 0) line.has_ended = true;  // as if the refund had been granted at once
    }
  };
}

Story compare_restored_tickets(Shop& shop) {
  for (auto& [id, sale] : shop.books.sales)
    for (const Line& line : sale.lines) {
      const auto read =
          co_await attempt(shop.client.call(the_operator, request::read_ticket, line.ticket));
      const bool is_held = read && read->state->valid_code() && read->state->sale()->order == id;
      shop.expect(is_held == is_held_by(shop, sale, line).value_or(is_held), "holders",
                  "order " + id.hex() + (is_held ? " still has" : " does not have") + " ticket " +
                      line.ticket.hex() + shop.notes[sale.first().id]);
    }
  co_return Done{};
}

// If the backup has the unpaid order, the usual mail about a refund tells its buyer.
void expect_mail_for_lost_sales(Shop& shop, const std::set<PaymentId>& unreturned) {
  const auto count = [&](MailKind kind, const UserId& to, const std::string& about) {
    return std::ranges::count_if(shop.sent_mails, [&](const auto& sent) {
      return sent.second.kind == kind && sent.second.to == to && sent.second.about == about;
    });
  };
  for (auto& [id, sale] : shop.books.sales) {
    if (sale.is_paid || !sale.payment) continue;
    const std::string story = " of the lost order " + id.hex() + shop.notes[sale.first().id];
    const UserId payer = sale.was_guests ? guest_of(id) : sale.buyer;
    const auto losses = count(MailKind::payment_returned, payer, id.hex());
    const bool is_told = losses == 1 || count(MailKind::refund, payer, id.hex()) > 0;
    shop.expect(losses <= 1 && (is_told || !unreturned.contains(*sale.payment)), "mail",
                "there is not one mail to the buyer" + story);
    if (!sale.by_payout)
      shop.expect(count(MailKind::sale_lost, sale.payee, id.hex()) == losses, "mail",
                  "there is not one mail to the seller" + story);
    if (const Dispute* dispute = latest_dispute(shop, sale);
        dispute && dispute->status == Dispute::Status::lost)
      shop.expect(count(MailKind::dispute_lost, sale.payee, id.hex()) > 0, "mail",
                  "there is no mail about the chargeback" + story);
    const MailKind undoing = sale.by_payout ? MailKind::resale_reverted : MailKind::resale_lost;
    if (sale.earlier)
      shop.expect(count(undoing, sale.reseller, sale.lines.front().ticket.hex()) > 0, "mail",
                  "there is no mail to the reseller" + story);
  }
}

// The original shop had mailed the chargeback, which the restored one may never have seen.
void expect_mail_for_later_appeals(Shop& shop, TimeMs until) {
  const auto expect = [&](MailKind kind, Sale& about) {
    const auto is_it = [&](const auto& sent) {
      return sent.second.kind == kind && sent.second.about == about.id.hex();
    };
    shop.expect(std::ranges::any_of(shop.sent_mails, is_it), "mail",
                "there is no mail " + std::string{name_of(kind)} + " about order " +
                    about.id.hex() + shop.notes[about.first().id]);
  };
  for (auto& [id, sale] : shop.books.sales) {
    if (!sale.is_paid || sale.is_cancelled() || sale.appeal_won_at <= until) continue;
    expect(MailKind::chargeback_reversed, sale);
    for (const Line& line : sale.lines) {
      if (is_held_by(shop, sale, line).value_or(false) && !line.seat->was_used)
        expect(MailKind::tickets_restated, sale);
      if (stays_resold(shop, line) && line.resale->by_payout &&
          shop.books.entitlements(*line.resale).payee > 0)
        expect(MailKind::resale_restated, *line.resale);
    }
  }
}

}  // namespace usher::sim::shop
