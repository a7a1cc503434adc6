// Ordering, waiting lists, paying and challenges.
#include <iterator>

#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

template <class Map>
const auto& any_key(Dice& dice, const Map& map) {
  return std::next(map.begin(), static_cast<std::ptrdiff_t>(dice.below(map.size())))->first;
}

WantedItem any_item(Dice& dice, const ShowFacts& show) {
  if (show.prices.contains("Adult") && dice.one_in(4))
    return {{}, 1, false, ticket_at(show.id, dice.below(seat_count + 8))};
  return {any_key(dice, show.prices), 1 + dice.below(3), !dice.one_in(3)};
}

OrderRequest any_wish(Shop& shop) {
  Dice& dice = shop.dice;
  if (dice.one_in(2) && !shop.listings.empty())
    return {std::nullopt, {WantedItem{{}, 1, false, any_key(dice, shop.listings)}}};
  return any_order(dice, any_show(shop));
}

PaymentAttempt any_attempt(Shop& shop, const Sale& sale) {
  const std::vector<std::string> cards{"pm_visa",      "pm_visa",      "pm_visa",
                                       "pm_visa",      "pm_declined",  "pm_challenge",
                                       "pm_challenge", "pm_processing"};
  return {sale.id, shop.new_id<PaymentId>(sale.id.slot()), shop.dice.any_of(cards), sale.buyer.text,
          Client::step_ms};
}

// The buyer passes it, fails it, walks away, or passes it in one tab and cancels in another.
Story meet_challenge(Shop& shop, Sale& sale, PaymentId payment) {
  const std::size_t choice = shop.dice.below(6);
  if (choice == 0) {
    shop.count("challenge abandoned");
    co_return Done{};
  }
  shop.bank.finish_challenge(payment, /*passes=*/choice != 1);
  if (choice == 2) co_return co_await cancel(shop, sale);
  const std::string reference = payment.hex();
  if (shop.dice.one_in(2))
    co_await attempt(
        shop.client.call(sale.buyer, request::webhook, reference, SyncTopic::payment, sale.id));
  co_return Done{};
}

}  // namespace

ShowFacts& any_show(Shop& shop) { return shop.books.shows[shop.dice.one_in(3) ? 1 : 0]; }

OrderRequest any_order(Dice& dice, const ShowFacts& show) {
  OrderRequest wanted{show.id, {any_item(dice, show)}};
  if (dice.one_in(2)) wanted.items.push_back(any_item(dice, show));
  if (show.prices.contains("Member") && dice.one_in(3))
    wanted.code = dice.one_in(3) ? open_code : members_code;
  if (show.is_festival) add_to_festival_order(dice, wanted);
  return wanted;
}

void complete(Shop& shop, Sale& sale, std::optional<PaymentId> payment) {
  shop.books.complete(sale, payment);
  sale.paid_at = shop.now();
  if (!sale.earlier) shop.first_sales.push_back(&sale);
  shop.count(sale.earlier         ? "resold"
             : payment            ? "sold"
             : sale.is_at_counter ? "sold at the counter"
                                  : "free");
  if (!sale.code.empty()) shop.count("code " + sale.code + " used");
  std::string lines;
  for (const Line& line : sale.lines)
    lines += " " + std::to_string(line.price) + " for " + line.ticket.hex();
  shop.note(sale, "paid" + lines);
}

// The shop chooses the places. Their prices are the ones that the seller set.
Sale& enter_order(Shop& shop, const OrderId& id, const Order::State& order, const std::string& code,
                  bool is_at_counter) {
  Sale& sale = shop.books.sales.emplace(id, Sale{id, order.buyer, {}}).first->second;
  sale.mode = shop.books.mode;
  sale.code = code;
  sale.is_at_counter = is_at_counter;
  if (!order.show) {
    const Listed& listed = shop.listings.at(order.ticket.id);
    sale.payee = listed.seller;
    sale.lines.push_back({order.ticket.id, listed.price});
    return sale;
  }
  for (ShowFacts& show : shop.books.shows)
    if (show.id == order.show->id) sale.show = &show;
  sale.payee = sale.show->seller;
  std::map<Cents, Cents> nets;  // by tax rate
  for (const OrderedSeat& seat : order.show->seats) {
    Line& line = sale.lines.emplace_back(Line{seat.ticket});
    if (seat.category == "Wine") line.kind = Line::Kind::extra;
    if (seat.category == "Fund") line.kind = Line::Kind::donation;
    if (line.kind != Line::Kind::ticket) shop.count("ordered " + seat.category);
    // Added tax is rounded for all lines so far, so the whole order has it rounded once.
    const Cents percent = sale.show->adds_tax ? sale.tax_percent_of(line) : 0;
    const auto gross = [&] { return nets[percent] + (nets[percent] * percent + 50) / 100; };
    const Cents before = gross();
    nets[percent] += sale.show->total_at(order.placed_at, seat.category, code);
    line.price = gross() - before;
    shop.expect(seat.category != "Early" || order.placed_at < sale.show->early_until ||
                    is_at_counter || order.resale,
                "windows", "order " + id.hex() + " got an early bird too late");
    shop.expect(seat.category != "Member" || code == members_code || is_at_counter || order.resale,
                "codes", "order " + id.hex() + " got a hidden category without its code");
  }
  for (const auto& [ticket, from, until] : sale.show->holds)
    for (const Line& line : sale.lines)
      shop.expect(order.resale || is_at_counter || line.ticket != ticket ||
                      order.placed_at <= from || order.placed_at >= until,
                  "holds", "order " + id.hex() + " got the held seat " + ticket.hex());
  return sale;
}

Story pay(Shop& shop, Sale& sale) {
  PaymentAttempt wanted = any_attempt(shop, sale);
  const std::optional<OnceKey> no_key;
  auto paid = co_await attempt(shop.client.call(sale.buyer, pay_once, wanted, no_key));
  const bool is_challenged = paid && paid->order.state->challenged_payment();
  if (is_challenged && shop.dice.one_in(5)) {
    PaymentAttempt other = any_attempt(shop, sale);
    other.token = "pm_visa";
    auto second = co_await attempt(shop.client.call(sale.buyer, pay_once, other, no_key));
    if (second) {
      shop.count("paid in another way");
      wanted = other;
      paid = std::move(second);
    }
  } else if (is_challenged) {
    co_await meet_challenge(shop, sale, wanted.payment);
  }
  while (paid && paid->order.state->status != Order::Status::complete) {
    co_await shop.client.sleep(400);
    paid = co_await attempt(shop.client.call(sale.buyer, pay_once, wanted, no_key));
  }
  if (!paid) co_return Done{};
  const bool is_charged = shop.bank.captured_at.contains(wanted.payment);
  const Cents charged = is_charged ? shop.bank.ledger.at(wanted.payment).intent.amount.minor : 0;
  shop.expect(charged == sale.total(), "charges",
              "order " + sale.id.hex() + " is complete, and was charged " +
                  std::to_string(charged) + " instead of " + std::to_string(sale.total()));
  complete(shop, sale, is_charged ? std::optional{wanted.payment} : std::nullopt);
  co_return Done{};
}

Story cancel(Shop& shop, Sale& sale) {
  const Order::Command command = Order::Cancel{sale.buyer};
  co_await attempt(shop.client.call(sale.buyer, request::change_order, sale.id, command));
  co_return Done{};
}

Story check_out(Shop& shop, OrderId id, std::string code) {
  const auto placed = co_await attempt(shop.client.call(the_operator, request::read_order, id));
  shop.expect(placed.has_value(), "orders", "the acknowledged order " + id.hex() + " is lost");
  if (!placed) co_return Done{};
  const Order::State& order = *placed->state;
  Sale& sale = enter_order(shop, id, order, code, /*is_at_counter=*/false);
  // Resales are bought in episodes. This buyer only gets in their way.
  if (order.resale) co_return co_await cancel(shop, sale);
  if (sale.total() == 0 && order.status == Order::Status::complete)
    complete(shop, sale, std::nullopt);
  for (int attempts = 0; attempts < 2 && !sale.is_paid && !shop.dice.one_in(6); ++attempts)
    co_await pay(shop, sale);
  if (!sale.is_paid && shop.dice.one_in(2)) co_await cancel(shop, sale);
  co_return Done{};
}

Story go_shopping(Shop& shop) {
  const Person& buyer = shop.any_person();
  if (!buyer.is_active) co_return Done{};
  const OrderRequest wanted = any_wish(shop);
  const OnceKey key = shop.new_key();
  const auto placed =
      co_await attempt(shop.client.call(buyer.id, request::order, wanted, shoppers_hold_ms, key));
  if (!placed) co_return Done{};
  co_await check_out(shop, placed->id, wanted.code);
  if (!shop.dice.one_in(8)) co_return Done{};
  const auto again =
      co_await attempt(shop.client.call(buyer.id, request::order, wanted, shoppers_hold_ms, key));
  shop.expect(again && again->id == placed->id, "orders",
              "a repeat did not find order " + placed->id.hex());
  co_return Done{};
}

// The buyer learns of an offer by mail.
Story use_waiting_list(Shop& shop) {
  const Person& buyer = shop.any_person();
  if (!buyer.is_active) co_return Done{};
  const ShowFacts& show = any_show(shop);
  const WantedItem wish = any_item(shop.dice, show);
  const Allocator::Command leave = Allocator::LeaveList{buyer.id};
  const WantedPlace wanted{show.id, wish.category, wish.quantity};
  if (shop.dice.one_in(5))
    co_await attempt(shop.client.call(buyer.id, request::allocate, show.id, leave));
  else
    co_await attempt(shop.client.call(buyer.id, join_waiting_list, wanted));
  co_return Done{};
}

}  // namespace usher::sim::shop
