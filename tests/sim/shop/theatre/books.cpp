// Who is entitled to what, by the rules in docs/reference/baskets.md.
#include "tests/sim/shop/theatre/books.hpp"

#include <algorithm>

namespace usher::sim::shop::theatre {

const Purchase* Purchase::paying_basket() const {
  for (const Purchase* basket : baskets)
    if (basket->has_own_payment && std::ranges::contains(basket->orders, this)) return basket;
  return nullptr;
}

bool Purchase::has_counter_money() const {
  const Purchase* basket = paying_basket();
  return is_at_counter || (basket && basket->is_counter_money);
}

const Source* Purchase::exchange_of(const Place& place) const {
  for (const Purchase* basket : baskets)
    for (const Source& source : basket->sources)
      if (basket->has_own_payment && source.from == this &&
          std::ranges::contains(source.tickets, place.ticket))
        return &source;
  return nullptr;
}

std::vector<Purchase*> Purchase::bought() const {
  std::vector<Purchase*> all = orders;
  for (std::size_t i = 0; i < all.size(); ++i)
    for (const Purchase* basket : all[i]->baskets) {
      if (!all[i]->night || !basket->has_own_payment) continue;
      for (Purchase* order : basket->orders)
        if (!std::ranges::contains(all, order)) all.push_back(order);
    }
  return all;
}

std::vector<Purchase*> Purchase::replacements() const {
  std::vector<Purchase*> all;
  for (const Purchase* basket : baskets)
    if (basket->has_own_payment && basket != paying_basket())
      for (Purchase* order : basket->bought()) all.push_back(order);
  return all;
}

std::vector<const Purchase*> Purchase::origins() const {
  std::vector<const Purchase*> all{this};
  for (std::size_t i = 0; i < all.size(); ++i) {
    const Purchase& each = *all[i];
    if (const Purchase* basket = each.paying_basket()) all.push_back(basket);
    for (const Source& source : each.sources) all.push_back(source.from);
  }
  return all;
}

bool Theatre::has_person(const UserId& user) const {
  return user == seller || std::ranges::contains(patrons, user, &Patron::id);
}

Returned Theatre::returned(const Purchase& purchase) const {
  return purchase.charge ? returned_of(bank_.ledger.at(*purchase.charge)) : Returned{};
}

// A chargeback takes all that is left of a charge. It voids tickets only if that is the order's
// own.
bool Theatre::admits(const Purchase& order, const Place& place) const {
  return order.is_paid() && !order.is_cancelled() && !place.is_refunded &&
         !order.exchange_of(place) && !(place.resale && place.resale->is_paid()) &&
         returned(order).lost == 0;
}

// Gift cards come first, then the basket's own payment, and then the exchanged tickets.
Theatre::Returns Theatre::returns_of(const Purchase& basket) const {
  Cents left = basket.total;
  for (const Source& source : basket.sources) left += source.amount;
  for (const Purchase* order : basket.orders) left -= order->total - promised(*order);
  Returns returns{std::vector<Cents>(basket.sources.size())};
  const auto take = [&left](Cents most) {
    const Cents taken = std::min(left, most);
    left -= taken;
    return taken;
  };
  const auto give_back_to = [&](Purchase::Kind kind) {
    for (std::size_t i = 0; i < basket.sources.size(); ++i)
      if (basket.sources[i].from->kind == kind)
        returns.to_sources[i] = take(basket.sources[i].amount);
  };
  give_back_to(Purchase::Kind::gift_card);
  returns.to_own_payment = take(basket.total);
  give_back_to(Purchase::Kind::tickets);
  return returns;
}

Cents Theatre::given(const Purchase& source) const {
  Cents sum = 0;
  for (const Purchase* basket : source.baskets)
    for (std::size_t i = 0; basket->has_own_payment && i < basket->sources.size(); ++i)
      if (basket->sources[i].from == &source)
        sum += basket->sources[i].amount - returns_of(*basket).to_sources[i];
  return sum;
}

Cents Theatre::granted(const Purchase& order, const Place& place) const {
  if (order.is_cancelled()) return place.price;
  if (const Source* exchange = order.exchange_of(place)) return place.price - exchange->fee;
  if (place.resale && place.resale->is_paid())
    return shop_.mode == PayoutMode::off
               ? place.resale->total - shop_.card_cost(place.resale->total)
               : 0;
  return place.is_refunded ? place.price : 0;
}

Cents Theatre::promised(const Purchase& purchase) const {
  if (purchase.kind == Purchase::Kind::gift_card) return purchase.refunded;
  if (purchase.kind == Purchase::Kind::basket) return returns_of(purchase).to_own_payment;
  Cents sum = -given(purchase);
  for (const Place& place : purchase.places) sum += granted(purchase, place);
  return sum;
}

// A charge never gives back more than a chargeback has left. A restore can lose the reason for a
// refund, but not the refund.
Shares Theatre::shares(const Purchase& purchase) const {
  if (!purchase.is_paid()) return {};
  const Returned gone = returned(purchase);
  const Cents due = promised(purchase);
  Shares shares{std::min(due, purchase.total - gone.lost)};
  if (is_restored) shares.back = std::max(shares.back, gone.refunded);
  const Cents own =
      purchase.kind == Purchase::Kind::basket ? due : purchase.total - given(purchase);
  shares.kept = own - shares.back - gone.lost;
  if (purchase.kind == Purchase::Kind::gift_card) shares.on_card = std::max<Cents>(0, shares.kept);
  shares.kept -= shares.on_card;
  if (purchase.night && !purchase.has_counter_money())
    shares.commission =
        shop_.commission(purchase.total, purchase.total - std::max<Cents>(0, shares.kept));
  return shares;
}

Cents Theatre::balance(const Purchase& card) const {
  return card.total - card.refunded - given(card);
}

std::map<UserId, Cents> Theatre::shares_of_payees() const {
  std::map<UserId, Cents> payees{{seller, 0}};
  for (const Patron& patron : patrons)
    if (patron.channel == Channel::account) payees[patron.id] = 0;
  for (const auto& [id, purchase] : purchases) {
    if (purchase.has_counter_money()) continue;
    const Shares own = shares(purchase);
    payees[purchase.payee] += own.kept - own.commission;
  }
  return payees;
}

}  // namespace usher::sim::shop::theatre
