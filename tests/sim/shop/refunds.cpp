// What sellers and the operator give back.
#include <algorithm>

#include "actors/market/admission/resale.hpp"
#include "actors/market/ledger/books.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

Principal caller_of(const RefundRequest& request) {
  return request.seller ? Principal{*request.seller} : the_operator;
}

std::vector<TicketId> some_tickets(Shop& shop, Sale& sale) {
  if (shop.dice.one_in(3)) return {};
  return {any_line(shop, sale).ticket};
}

std::string describe(const RefundRequest& request) {
  std::string text = request.by_holder ? "buyer's " : request.seller ? "seller's " : "operator's ";
  text += request.void_reason ? "void" : "refund";
  if (request.amount) text += " of " + std::to_string(request.amount->minor);
  for (const TicketId& ticket : request.tickets) text += " of " + ticket.hex();
  return text + (request.relist ? " with relisting" : "");
}

Story scan_soon(Shop& shop, Seat& seat, RefundId refund, bool& came_late) {
  co_await shop.client.sleep(shop.dice.between(0, 300));
  came_late = shop.bank.asked_refunds.contains(refund) && !seat.is_used;
  co_return co_await scan(shop, seat, seat.codes.back());
}

// Takes the line of a resale as it was before the refund.
void expect_unused(Shop& shop, Sale& sale, const Line& before) {
  const Line& line = sale.lines.front();
  shop.expect(before.goes_back || !line.goes_back || !line.seat->is_used || line.price == 0 ||
                  sale.is_cancelled(),
              "used resales",
              "a reseller lost both the price and the ticket" + shop.notes[sale.first().id]);
}

Story advance_debt(Shop& shop, Sale& sale) {
  sale.is_advanced = true;
  shop.note(sale, "the operator says to pay");
  shop.count("debt advanced");
  co_await attempt(
      shop.client.call(the_operator, instruct_order, sale.id, Order::Instruction::pay));
  co_return Done{};
}

}  // namespace

// Only the operator refunds a resale whose proceeds are the reseller's.
RefundRequest refund_request(Shop& shop, const Sale& sale, std::vector<TicketId> tickets) {
  RefundRequest request{shop.new_id<RefundId>(), sale.payee, std::move(tickets),
                        !shop.dice.one_in(4)};
  if (sale.by_payout || shop.dice.one_in(6) || !shop.person(sale.payee).is_active) {
    request.seller.reset();
    shop.books.operator_refunds.insert(request.id);
  } else if (shop.books.owed_to_buyer(sale) == 0) {
    shop.books.new_seller_refunds.insert(request.id);
  }
  return request;
}

// The answer says whether the refund was granted. Its amount is not read.
Story ask_for_refund(Shop& shop, Sale& sale, RefundRequest request, bool& is_granted) {
  const Principal caller = caller_of(request);
  for (;;) {
    const auto use_case = request.by_holder ? give_back : refund_order;
    const auto order = co_await attempt(shop.client.call(caller, use_case, sale.id, request));
    const Refund* refund =
        order ? order->state->captured_payment()->find_refund(request.id) : nullptr;
    // It grants nothing new, and may wait for the payee's money as long as the debt that it pays.
    if (refund && refund->attempt) refund = nullptr;
    if (refund && refund->status == Refund::Status::requested) {
      co_await shop.client.sleep(300);
      continue;
    }
    is_granted = request.void_reason ? order.has_value() : refund && !refund->is_refused();
    if (refund && refund->failure == refund_not_covered) shop.count("refund not covered");
    if (refund && !is_granted) shop.refused_refunds.emplace(request.id, request);
    shop.note(sale, describe(request) + (is_granted ? " granted" : " not granted"));
    co_return Done{};
  }
}

Story refund_tickets(Shop& shop, Sale& sale) {
  const RefundRequest request = refund_request(shop, sale, some_tickets(shop, sale));
  bool is_granted = false;
  co_await ask_for_refund(shop, sale, request, is_granted);
  if (!is_granted) co_return Done{};
  shop.count(request.tickets.empty() ? "whole refund" : "ticket refunded");
  shop.count(request.relist ? "relisted" : "not relisted");
  const Line before = sale.lines.front();
  shop.books.refund_tickets(sale, request.tickets);
  expect_unused(shop, sale, before);
  co_return Done{};
}

Cents kept_by(const RefundRequest& request, const Sale& sale, const Line& line) {
  if (request.by_holder && line.kind != Line::Kind::ticket) return 0;
  if (request.by_holder) return std::min(line.price, sale.show->return_fee);
  return request.amount ? line.price - request.amount->minor : 0;
}

Story refund_ticket_in_part(Shop& shop, Sale& sale) {
  Line& line = any_line(shop, sale);
  if (line.price < 2) co_return Done{};
  RefundRequest request = refund_request(shop, sale, std::vector<TicketId>(1, line.ticket));
  request.amount = Money{shop.dice.between(1, line.price - 1)};
  bool is_granted = false;
  co_await ask_for_refund(shop, sale, request, is_granted);
  if (!is_granted) co_return Done{};
  shop.count("ticket refunded in part");
  const Line before = sale.lines.front();
  line.kept = kept_by(request, sale, line);
  shop.books.refund_tickets(sale, request.tickets);
  expect_unused(shop, sale, before);
  co_return Done{};
}

// Sometimes the ticket is given away or scanned at the same time.
Story return_ticket(Shop& shop, Sale& sale) {
  Line& line = any_line(shop, sale);
  if (!sale.show || line.price == 0 || line.kind != Line::Kind::ticket) co_return Done{};
  RefundRequest request{shop.new_id<RefundId>(), sale.buyer, std::vector<TicketId>(1, line.ticket)};
  request.by_holder = true;
  shop.books.new_seller_refunds.insert(request.id);
  bool is_granted = false;
  const Episode rival = shop.dice.one_in(2) ? transfer_ticket : come_to_the_door;
  Story race = shop.client.both(
      ask_for_refund(shop, sale, request, is_granted),
      shop.dice.one_in(3) && !line.seat->is_used ? rival(shop, sale) : shop.client.sleep(0));
  co_await std::move(race);
  if (!is_granted) co_return Done{};
  shop.count("ticket returned");
  shop.expect(
      !sale.earlier && !line.resale && !line.seat->is_used && line.seat->holder == sale.buyer,
      "returns",
      "a ticket was returned that was used or not the buyer's" + shop.notes[sale.first().id]);
  line.kept = kept_by(request, sale, line);
  const bool was_last = std::ranges::all_of(sale.lines, [&](const Line& each) {
    return &each == &line || each.kind != Line::Kind::ticket || each.has_ended;
  });
  for (const Line& each : sale.lines)
    if (was_last && each.kind == Line::Kind::extra) request.tickets.push_back(each.ticket);
  shop.books.refund_tickets(sale, request.tickets);
  co_return Done{};
}

Story refund_amount(Shop& shop, Sale& sale) {
  const Cents left = sale.total() - shop.books.entitlements(sale).buyer;
  RefundRequest request = refund_request(shop, sale, {});
  request.amount = Money{shop.dice.one_in(4) ? left : shop.dice.between(1, left + left / 4 + 1)};
  bool is_granted = false;
  co_await ask_for_refund(shop, sale, request, is_granted);
  if (!is_granted) co_return Done{};
  shop.count("amount refunded");
  sale.refunded_amounts += request.amount->minor;
  const Line before = sale.lines.front();
  shop.books.follow_money(sale);
  expect_unused(shop, sale, before);
  co_return Done{};
}

Story void_tickets(Shop& shop, Sale& sale) {
  RefundRequest request = refund_request(shop, sale, some_tickets(shop, sale));
  request.void_reason = "Fraud";
  bool is_granted = false;
  co_await ask_for_refund(shop, sale, request, is_granted);
  if (!is_granted) co_return Done{};
  shop.count("voided");
  shop.books.void_tickets(sale, request.tickets);
  co_return Done{};
}

Story relist_ticket(Shop& shop, Sale& sale) {
  Line& line = any_line(shop, sale);
  RefundRequest request = refund_request(shop, sale, std::vector<TicketId>(1, line.ticket));
  request.only_relists = true;
  const Principal caller = caller_of(request);
  const auto order = co_await attempt(shop.client.call(caller, refund_order, sale.id, request));
  if (!order) co_return Done{};
  shop.note(sale, "ticket " + line.ticket.hex() + " put back on sale");
  shop.expect(line.has_ended && !line.seat->is_used, "tickets",
              "a valid or used ticket went on sale" + shop.notes[sale.first().id]);
  shop.count("void ticket relisted");
  if (!line.is_voided) line.is_passed_on = true;
  co_return Done{};
}

// If both succeed, the scan came first. It cannot have if the gateway already had the refund.
Story refund_at_the_door(Shop& shop, Sale& sale) {
  Line& line = any_line(shop, sale);
  if (line.resale || line.has_ended) co_return Done{};
  const RefundRequest request = refund_request(shop, sale, std::vector<TicketId>(1, line.ticket));
  bool is_granted = false;
  bool came_late = false;
  co_await shop.client.both(ask_for_refund(shop, sale, request, is_granted),
                            scan_soon(shop, *line.seat, request.id, came_late));
  if (!is_granted) co_return Done{};
  shop.expect(!(came_late && line.seat->is_used), "door",
              "a ticket admitted while its refund was under way" + shop.notes[sale.first().id]);
  const Line before = sale.lines.front();
  shop.books.refund_tickets(sale, request.tickets);
  expect_unused(shop, sale, before);
  co_return Done{};
}

// The seller repeats a refund that has bounced, or the operator lets the shop pay.
Story press_for_debt(Shop& shop, Sale& sale) {
  if (shop.books.owed_to_buyer(sale) <= 0) co_return Done{};
  std::vector<TicketId> refunded;
  for (const Line& line : sale.lines)
    if (line.is_refunded && line.price > 0) refunded.push_back(line.ticket);
  if (!refunded.empty() && !shop.dice.one_in(4)) {
    const RefundRequest request = refund_request(shop, sale, refunded);
    bool is_granted = false;
    co_return co_await ask_for_refund(shop, sale, request, is_granted);
  }
  if (!shop.dice.one_in(3)) co_return Done{};
  co_return co_await advance_debt(shop, sale);
}

Story resume_refunds(Shop& shop, Sale& sale) {
  constexpr std::ptrdiff_t bounces_max = 3;
  if (!sale.payment || shop.books.owed_to_buyer(sale) == 0) co_return Done{};
  if (shop.books.returned(sale).lost > 0) {
    while (shop.books.owed_to_buyer(sale) > 0) {
      co_await pay_debt_by_hand(shop, sale);
      co_await shop.client.sleep(100);
    }
    co_return Done{};
  }
  const auto& refunds = shop.bank.ledger.at(*sale.payment).refunds;
  if (std::ranges::count(refunds, Refund::Status::failed, &RefundReport::status) >= bounces_max)
    co_await advance_debt(shop, sale);
  co_return Done{};
}

Story release_early(Shop& shop, Sale& sale) {
  sale.is_released = true;
  shop.note(sale, "released by the operator");
  shop.count("released early");
  co_await attempt(
      shop.client.call(the_operator, instruct_order, sale.id, Order::Instruction::release));
  co_return Done{};
}

// Only while nothing else changes the debt.
Story pay_debt_by_hand(Shop& shop, Sale& sale) {
  const Order::Command verdict =
      Order::SettleByOperator{sale.payment.value(), Order::Verdict::refunded, {}, "By bank"};
  const auto order =
      co_await attempt(shop.client.call(the_operator, request::change_order, sale.id, verdict));
  if (!order) co_return Done{};
  const Dispute* dispute = latest_dispute(shop, sale);
  shop.expect(!dispute || dispute->status > Dispute::Status::open, "parties",
              "a buyer was paid by hand during a dispute" + shop.notes[sale.first().id]);
  sale.paid_by_hand += shop.books.owed_to_buyer(sale);
  shop.note(sale, "paid by hand");
  shop.count("paid by hand");
  co_return Done{};
}

}  // namespace usher::sim::shop
