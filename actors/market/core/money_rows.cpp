#include "actors/market/core/money_rows.hpp"

#include <algorithm>
#include <map>

#include "actors/market/core/rows.hpp"
#include "actors/market/domain/sales/handbacks.hpp"
#include "actors/market/domain/sales/position.hpp"
#include "base/bytes.hpp"

namespace usher {

std::string money_prefix(MoneyList list, const UserId& payee) {
  const std::string prefix(1, static_cast<char>(list));
  const bool is_of_payee = list == MoneyList::of_payee || list == MoneyList::at_counter ||
                           list == MoneyList::reserved || list >= MoneyList::sold_gift_cards;
  return is_of_payee ? prefix + owner_prefix(payee) : prefix;
}

void add_money_rows(const OrderId& id, const Order::State& order, std::vector<ViewRow>& rows) {
  std::map<std::string, TimeMs> times;  // by prefix, so that the order stands once in each list
  for (const Order::Payment& payment : order.payments) {
    if (!payment.books || !payment.balances) continue;
    const Books& books = *payment.books;
    const auto add = [&](MoneyList list, TimeMs at) {
      TimeMs& known = times.try_emplace(money_prefix(list, books.payee), at).first->second;
      known = std::min(known, at);
    };
    const Balances balances{*payment.balances};
    const bool payee_owes = balances[LedgerAccount::receivable] != 0;
    if (balances[LedgerAccount::owed] != 0 || payee_owes || books.needs_review ||
        unexplained_refunds(order) != Money{})
      add(MoneyList::debts, payment.at);
    for (const Dispute& dispute : payment.disputes)
      if (dispute.is_undecided())
        add(MoneyList::disputes, dispute.answer_by.value_or(dispute.changed_at));
    if (balances[LedgerAccount::held] != 0 && books.hold)
      add(MoneyList::held, payment.basket() ? payment.basket()->charged_at : payment.at);
    if (balances[LedgerAccount::counter_owed] != 0 && order.has_ended())
      add(MoneyList::at_counter, payment.at);
    for (const Refund& refund : payment.refunds)
      if (refund.awaits_funds) add(MoneyList::unfunded, refund.at);
    const bool may_be_at_risk = books.resale || !payment.disputes.empty();
    if (!books.needs_review &&
        (payee_owes || (may_be_at_risk && share_at_risk(order, payment) != Money{})))
      add(MoneyList::of_payee, payment.at);
  }
  if (order.gift_card && order.captured_payment())
    times[money_prefix(MoneyList::sold_gift_cards, order.gift_card->seller)] = -order.ended_at;
  if (order.gift_card && order.status != Order::Status::cancelled)
    times[money_prefix(MoneyList::bought_gift_cards, order.buyer)] = -order.placed_at;
  if (order.pay_later() && !order.has_ended() && (!order.season() || order.season()->is_last()))
    times[money_prefix(MoneyList::reserved, order.show.value().seller)] = order.deadline;
  if (const auto stranded = stranded_tickets(order); !stranded.empty())
    times[money_prefix(MoneyList::stranded, {})] = stranded.front().at;
  for (const auto& [prefix, at] : times)
    rows.push_back(
        {View::money_lists, ByteWriter{}.raw(prefix).sorted_i64(at).raw(raw_key(id)).take()});
}

}  // namespace usher
