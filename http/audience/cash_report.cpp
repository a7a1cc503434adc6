#include "http/audience/cash_report.hpp"

#include "actors/market/shows/local_time.hpp"
#include "http/sales/sale_view.hpp"

namespace usher::http {

void CashReport::add(const CounterMovement& movement) {
  Sums& sums = sums_[{movement.is_test, local_date_text(movement.at, time_zone_), movement.member,
                      movement.tender}];
  if (!movement.is_refund && movement.tickets > 0) ++sums.orders;
  (movement.is_refund ? sums.refunded_tickets : sums.tickets) += movement.tickets;
  add_bounded(movement.is_refund ? sums.refunds : sums.sales, movement.amount);
  if (movement.is_gift_card)
    add_bounded(movement.is_refund ? sums.gift_card_refunds : sums.gift_card_sales,
                movement.amount);
}

std::set<UserId> CashReport::members() const {
  std::set<UserId> all;
  for (const auto& each : sums_) all.insert(std::get<UserId>(each.first));
  return all;
}

void CashReport::write(JsonWriter& json, const Addresses& addresses,
                       const Currency& currency) const {
  for (const bool wants_test : {false, true}) {
    json.key(wants_test ? "test" : "live").begin_array();
    for (const auto& [key, sums] : sums_) {
      const auto& [is_test, day, member, tender] = key;
      if (is_test != wants_test) continue;
      const auto address = addresses.find(member);
      json.begin_object().field("day", day).field("memberId", member.text);
      json.field("memberEmail", address == addresses.end() ? "" : address->second);
      json.field("payment", name_of(tender)).field("orders", sums.orders);
      json.field("tickets", sums.tickets).field("refundedTickets", sums.refunded_tickets);
      write_money(json, "sales", sums.sales, currency);
      write_money(json, "refunds", sums.refunds, currency);
      write_money(json, "giftCardSales", sums.gift_card_sales, currency);
      write_money(json, "giftCardRefunds", sums.gift_card_refunds, currency);
      write_money(json, "net", {sums.sales.minor - sums.refunds.minor}, currency);
      json.end_object();
    }
    json.end_array();
  }
}

}  // namespace usher::http
