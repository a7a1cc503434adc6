// What the second show has besides tickets: extras, a question, early birds and passes for days.
#include <algorithm>

#include "actors/market/admission/entry.hpp"
#include "actors/market/audience/contacts.hpp"
#include "tests/sim/shop/people.hpp"
#include "tests/sim/shop/theatre/patrons.hpp"

namespace usher::sim::shop {
namespace {

constexpr DurationMs pass_day_ms = 86'400'000;
constexpr std::uint64_t wine_quota = 5;
const GivenAnswer the_answer{"meal", 0, "Fish"};

// Adds the scan if it admits.
Story scan_on_day(Shop& shop, const Seat& seat, TimeMs at, std::vector<ScanId>& admitted) {
  const UserId seller = seat.chain.front()->payee;
  Ticket::CheckIn check_in{{seller}, seat.codes.back(), {shop.new_id<ScanId>()}};
  check_in.scan.at = at;
  const Ticket::Period day{at - 1, at + 1};
  check_in.times.emplace();
  for (std::uint64_t category = 0; category < 3; ++category)
    check_in.times->push_back({category, day, day});
  const Ticket::Command command = check_in;
  co_await attempt(shop.client.call(seller, request::change_ticket, seat.ticket, command));
  const auto ticket = co_await attempt(shop.client.call(seller, request::read_ticket, seat.ticket));
  if (ticket.value().state->was_admitted_by(check_in.scan.id)) admitted.push_back(check_in.scan.id);
  co_return Done{};
}

}  // namespace

void make_festival(Shop& shop, ShowFacts& show, Show::Details& details) {
  show.is_festival = true;
  show.prices["Early"] = shop.dice.between(500, 800);
  show.early_until = shop.now() + 3'000;
  details.questions.emplace(1, Question{the_answer.question, Question::Kind::text, "Meal", true});
  details.pay_later = Show::PayLaterTerms{shoppers_hold_ms, 4};
  if (shop.books.mode != PayoutMode::off) return;
  show.resale_fee = 120;
  details.resale_fee = Money{show.resale_fee};
}

void add_festival_categories(const ShowFacts& show, std::vector<Show::Category>& all) {
  all.push_back({"Early", {show.prices.at("Early")}, {}, "Standing"});
  all.back().window = Show::SaleWindow{std::nullopt, show.early_until};
  all.push_back({"Wine", {wine_price}, wine_quota, ""});
  all.back().extra.emplace();
  if (show.tax_percent > 0) all.back().extra->tax_rate = wine_tax_percent * 1'000;
  all.push_back({"Fund", {}, 100, ""});
  all.back().extra = ExtraTerms{/*is_donation=*/true};
}

void add_to_festival_order(Dice& dice, OrderRequest& wanted) {
  if (dice.one_in(2)) wanted.additions.extras.push_back({"Wine", 1 + dice.below(2)});
  if (dice.one_in(3)) wanted.additions.extras.push_back({"Fund", 1, Money{donation_amount}});
  wanted.additions.answers.given.push_back(the_answer);
}

// Two people come with the pass on each of two days. Then staff undo every admission.
Story come_on_two_days(Shop& shop, Sale& sale) {
  Seat& seat = *any_line(shop, sale).seat;
  if (seat.is_used || !JudgesBooks::admits(seat)) co_return Done{};
  std::vector<ScanId> admitted;
  seat.was_used = true;
  for (std::size_t days = 1; days <= 2; ++days) {
    const TimeMs at = shop.now() - static_cast<DurationMs>(3 - days) * pass_day_ms;
    Story race = shop.client.both(scan_on_day(shop, seat, at, admitted),
                                  scan_on_day(shop, seat, at, admitted));
    co_await std::move(race);
    shop.expect(admitted.size() == days || sale.is_cancelled(), "door",
                "a pass did not admit once a day" + shop.notes[sale.first().id]);
  }
  shop.count("admitted on two days");
  shop.note(sale, "ticket " + seat.ticket.hex() + " admitted on two days, which was undone");
  const UserId seller = seat.chain.front()->payee;
  const std::optional<Version> any_version;
  for (; !admitted.empty(); admitted.pop_back()) {
    const Ticket::UndoCheckIn undo{{seller}, admitted.back()};
    co_await attempt(shop.client.call(seller, undo_admission, seat.ticket, undo, any_version));
  }
  co_return Done{};
}

// The documents must still add up after a credit note and a new invoice.
Story give_address(Shop& shop, Sale& sale) {
  if (order_of_guest(sale.buyer) || !shop.person(sale.buyer).is_active) co_return Done{};
  const Contact firm{"Firm", "Street " + std::to_string(shop.dice.below(3))};
  const auto order = co_await attempt(shop.client.call(sale.buyer, set_contact, sale.id, firm));
  if (order && order->state->needs_new_invoice) shop.count("new invoice requested");
  co_return Done{};
}

Story compare_festival(Shop& shop) {
  const auto orders = co_await attempt(shop.client.call(the_operator, request::all_orders));
  std::uint64_t wines = 0;
  for (const OrderRow& row : orders.value().rows) {
    if (theatre::is_of_theatre(shop, row)) continue;
    const OrderId& id = row.id;
    const Order::State& order = row.state;
    const Sale& sale = shop.books.sales.at(id);
    if (!sale.show || !sale.show->is_festival || order.resale || order.show->is_offer) continue;
    const bool has_none =
        shop.closed_accounts.contains(sale.buyer) || shop.unanswered_orders.contains(id);
    shop.expect(order.answers.value_or(Answers{}).given ==
                    std::vector<GivenAnswer>(has_none ? 0 : 1, the_answer),
                "answers", "order " + id.hex() + " has other answers than its buyer left");
    for (const Line& line : sale.lines)
      if (line.kind == Line::Kind::extra && sale.is_paid && !line.has_ended && !sale.is_cancelled())
        ++wines;
  }
  shop.expect(wines <= wine_quota, "places", "more wine was sold than there is");
  co_return Done{};
}

}  // namespace usher::sim::shop
