// Money that goes back without the shop's consent: disputes, and refunds in the dashboard.
#include <algorithm>

#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

// All that is left of the charge, or a part of it.
Money amount_to_take(Shop& shop, const Sale& sale) {
  const Cents left = sale.payment ? shop.bank.ledger.at(*sale.payment).kept() : 0;
  return {left > 1 && shop.dice.one_in(3) ? shop.dice.between(1, left - 1) : left};
}

void expect_lost_mail(Shop& shop, Sale& sale) {
  shop.count(latest_dispute(shop, sale)->amount.minor < sale.total() ? "dispute partly lost"
                                                                     : "dispute lost");
  ++shop.books.mails[{MailKind::dispute_lost, sale.payee, sale.id.hex()}];
  ++shop.books.mails[{MailKind::charged_back, sale.buyer, sale.id.hex()}];
}

Story follow_bank(Shop& shop, Sale& sale, SyncTopic topic) {
  co_await tell_shop(shop, sale, topic);
  shop.books.follow_money(sale);
  for (const Line& line : sale.lines)
    if (shop.books.cover(sale, line) > 0) shop.count("covered by a resale");
  co_return Done{};
}

Story appeal(Shop& shop, Sale& sale) {
  shop.bank.appeal_dispute(*sale.payment);
  shop.note(sale, "dispute appealed");
  ++shop.books.mails[{MailKind::dispute_opened, sale.payee, sale.id.hex()}];
  return tell_shop(shop, sale, SyncTopic::disputes);
}

Story lose_appeal(Shop& shop, Sale& sale) {
  co_await appeal(shop, sale);
  shop.bank.decide_dispute(*sale.payment, Dispute::Status::lost);
  shop.count("appeal lost");
  ++shop.books.mails[{MailKind::dispute_lost, sale.payee, sale.id.hex()}];
  co_return co_await tell_shop(shop, sale, SyncTopic::disputes);
}

bool has_only_own_tickets(const Shop& shop, const Sale& sale) {
  return shop.books.returned(sale).lost == 0 && sale.paid_by_hand == 0 &&
         std::ranges::none_of(sale.lines, [](const Line& line) {
           return line.was_resold || line.is_voided || line.price == 0;
         });
}

// Dashboard refunds return the rest of the payment, and then the bank sends one or all of them
// back. The buyer is owed the price, even if the shop hears of them only afterwards.
Story refund_all_in_vain(Shop& shop, Sale& sale, Money first_part) {
  const PaymentId payment = sale.payment.value();
  const Bank::Entry& charge = shop.bank.ledger.at(payment);
  const std::size_t first = charge.refunds.size();
  shop.bank.refund_in_dashboard(payment, first_part);
  if (charge.kept() > 0) shop.bank.refund_in_dashboard(payment, Money{charge.kept()});
  const std::size_t end = shop.dice.one_in(2) ? first + 1 : charge.refunds.size();
  shop.note(sale, "dashboard refunds of the rest, first " + std::to_string(first_part.minor) +
                      ", of which " + std::to_string(end - first) + " fail");
  shop.count("dashboard refund failed");
  sale.was_all_returned = true;
  co_await shop.client.sleep(100);  // the failures come at a later time
  if (shop.dice.one_in(3)) co_await tell_shop(shop, sale, SyncTopic::refunds);
  for (std::size_t index = first; index < end; ++index) shop.bank.fail_refund(payment, index);
  co_return co_await follow_bank(shop, sale, SyncTopic::refunds);
}

}  // namespace

const Dispute* latest_dispute(const Shop& shop, const Sale& sale) {
  if (!sale.payment) return nullptr;
  const auto& disputes = shop.bank.ledger.at(*sale.payment).disputes;
  return disputes.empty() ? nullptr : &disputes.back();
}

// The webhook is repeated until it is acknowledged. Without webhooks, reconciliation does this.
Story tell_shop(Shop& shop, Sale& sale, SyncTopic topic) {
  const std::string charge = shop.bank.ledger.at(sale.payment.value()).intent.charge;
  const auto told = co_await attempt(
      shop.client.call(the_operator, request::webhook, charge, topic, std::nullopt));
  shop.expect(told.has_value(), "webhooks", "the shop rejected news of order " + sale.id.hex());
  co_return Done{};
}

Story open_dispute(Shop& shop, Sale& sale) {
  using enum Dispute::Status;
  const Money amount = amount_to_take(shop, sale);
  if (amount == Money{}) co_return Done{};
  const std::size_t choice = shop.dice.below(8);
  const Dispute::Status status = choice == 0 ? inquiry : choice < 4 ? lost : open;
  shop.bank.open_dispute(*sale.payment, amount, status);
  shop.note(sale, "dispute of " + std::to_string(amount.minor) + " with status " +
                      std::to_string(static_cast<int>(status)));
  if (status == lost) expect_lost_mail(shop, sale);
  // Somebody who has not heard of it yet asks for a refund.
  if (status == open && shop.dice.one_in(4)) co_await refund_tickets(shop, sale);
  co_return co_await follow_bank(shop, sale, SyncTopic::disputes);
}

Story decide_dispute(Shop& shop, Sale& sale) {
  using enum Dispute::Status;
  const Dispute dispute = *latest_dispute(shop, sale);
  if (dispute.status == lost) {
    const std::size_t choice = shop.dice.below(6);
    if (choice > 2) co_return Done{};
    if (choice == 2) co_return co_await lose_appeal(shop, sale);
    if (choice == 1) co_await appeal(shop, sale);  // a late win can also come unannounced
    sale.appeal_won_at = shop.now();
  }
  const bool may_lose =
      dispute.status != lost &&
      (dispute.status == open || dispute.amount.minor <= shop.bank.ledger.at(*sale.payment).kept());
  const bool is_lost = may_lose && !shop.dice.one_in(3) &&
                       (dispute.status == open || shop.books.owed_to_buyer(sale) == 0);
  shop.bank.decide_dispute(*sale.payment, is_lost ? lost : won);
  shop.note(sale, is_lost ? "dispute lost" : "dispute won");
  if (is_lost) {
    expect_lost_mail(shop, sale);
  } else {
    shop.count(dispute.status == lost ? "won on appeal" : "dispute won");
    ++shop.books.mails[{MailKind::dispute_won, sale.payee, sale.id.hex()}];
    ++shop.books.mails[{MailKind::chargeback_reversed, sale.buyer, sale.id.hex()}];
  }
  if (dispute.status == lost && !sale.is_cancelled() && shop.books.owed_to_buyer(sale) > 0)
    shop.count("late win owed to the buyer");
  co_return co_await follow_bank(shop, sale, SyncTopic::disputes);
}

Story refund_in_dashboard(Shop& shop, Sale& sale) {
  const Money amount = amount_to_take(shop, sale);
  if (amount == Money{}) co_return Done{};
  if (has_only_own_tickets(shop, sale) && shop.dice.one_in(2))
    co_return co_await refund_all_in_vain(shop, sale, amount);
  shop.bank.refund_in_dashboard(*sale.payment, amount);
  shop.note(sale, "dashboard refund of " + std::to_string(amount.minor));
  shop.count("dashboard refund");
  co_return co_await follow_bank(shop, sale, SyncTopic::refunds);
}

}  // namespace usher::sim::shop
