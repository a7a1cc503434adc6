#include "actors/market/shows/allocation/order_terms.hpp"

#include <algorithm>
#include <string>

#include "actors/market/shows/local_time.hpp"

namespace usher {

namespace order_terms {
namespace {

Answered<void> check_window(const Show::State& show, const Show::Category& category, TimeMs now) {
  if (category.is_in_window(now)) return {};
  const Show::SaleWindow& window = category.window.value();
  const auto at = [&](const std::optional<TimeMs>& time) {
    return time_phrase(time.value(), show.details.time_zone);
  };
  return rejected_as(
      Rejection::not_on_sale,
      window.opens_at > now
          ? phrase("{0} goes on sale on {1}", category.name, at(window.opens_at))
          : phrase("{0} was on sale until {1}", category.name, at(window.closes_at)));
}

Answered<void> check_paying_later(const Inventory& inventory, const Allocator::Hold& hold) {
  const auto& terms = inventory.show().details.pay_later;
  if (!terms)
    return rejected_as(Rejection::not_payable_later, phrase("This show must be paid at once"));
  if (!hold.is_confirmed)
    return rejected_as(Rejection::account_required,
                       phrase("To pay later, you need an account with a confirmed e-mail address"));
  if (inventory.deferred_places() + hold.tickets() <= terms->places_max) return {};
  return rejected_as(Rejection::not_payable_later,
                     phrase("Too many tickets of this show are reserved already. Please pay now"));
}

// They include the fee and the tax.
void set_season_prices(OrderedShow& ordered, const std::vector<CategoryPrice>& prices) {
  for (OrderedSeat& seat : ordered.seats) {
    const auto own = std::ranges::find(prices, seat.category, &CategoryPrice::category);
    if (own == prices.end()) continue;  // it was renamed just now, and so costs its single price
    seat.price = own->price;
    seat.parts.reset();
  }
}

Money total_of(const OrderedShow& ordered) {
  Money total;
  for (const OrderedSeat& seat : ordered.seats) total.minor += seat.price.minor;
  return total;
}

}  // namespace
}  // namespace order_terms

std::uint64_t Allocator::Hold::tickets() const {
  std::uint64_t count = 0;
  for (const WantedItem& item : items)
    count += item.ticket ? 1 : std::min<std::uint64_t>(item.quantity, Order::tickets_max + 1);
  return count;
}

std::uint64_t Allocator::Hold::extras() const {
  std::uint64_t count = 0;
  if (additions)
    for (const WantedExtra& extra : additions->extras)
      count += std::min<std::uint64_t>(extra.quantity, Order::lines_max + 1);
  return count;
}

std::uint64_t Allocator::Hold::replaced_in(const ShowId& show) const {
  if (!basket_terms() || !basket_terms()->replaces) return 0;
  const std::vector<TicketId>& old = basket_terms()->replaces->tickets;
  return !old.empty() && show_of(old.front()) == show ? old.size() : 0;
}

TimeMs deadline_for(const Show::State& show, const Allocator::Hold& hold, TimeMs now) {
  const TimeMs usual = now + hold.hold_ms;
  if (!hold.pay_later()) return usual;
  if (hold.counter) return std::min(hold.additions->pay_by, show.details.occasion().end());
  return std::min(now + show.details.pay_later.value().within_ms, show.sale_closes_at());
}

Answered<Answers> answers_for(const Show::State& show, const Allocator::Hold& hold) {
  static const std::vector<Question> none;
  const AnswerRules rules{show.details.questions ? *show.details.questions : none, hold.tickets(),
                          /*enforces_required=*/!hold.counter};
  auto answers = checked_answers(hold.additions ? hold.additions->answers : Answers{}, rules);
  if (!answers) return refusal_of(answers.error());
  answers->show_ends_at = show.details.occasion().end();
  return *std::move(answers);
}

std::unexpected<Refusal> season_has_waiting_room() {
  return rejected_as(
      Rejection::not_on_sale,
      phrase("A season is not sold online while one of its dates has a waiting room"));
}

Answered<void> check_additions(const Inventory& inventory, const Allocator::Hold& hold) {
  if (hold.tickets() + hold.extras() > Order::lines_max)
    return rejected_as(
        Rejection::invalid_order,
        phrase("An order can have at most {0} tickets and extras", Order::lines_max));
  const BasketTerms* terms = hold.basket_terms();
  if (terms && terms->season && !hold.counter && inventory.show().details.waiting_room != 0)
    return season_has_waiting_room();
  if (hold.pay_later() && !hold.counter) return order_terms::check_paying_later(inventory, hold);
  return {};
}

Answered<void> check_extra(const Show::Category& extra, const WantedExtra& wanted) {
  if (!extra.extra.value().is_donation) {
    if (!wanted.amount) return {};
    return rejected_as(Rejection::invalid_order,
                       phrase("{0} has a fixed price, so it takes a quantity", extra.name));
  }
  if (wanted.quantity == 1 && wanted.amount.value_or(extra.price) > Money{}) return {};
  return rejected_as(Rejection::invalid_order,
                     phrase("{0} is a donation, so it takes an amount", extra.name));
}

bool may_order_outside_sale(const Show::State& show, const Allocator::Hold& hold, TimeMs now) {
  if (hold.counter)
    return show.is_listed() &&
           now < show.details.occasion().end() + (hold.pay_later() ? 0 : late_counter_sales_ms_max);
  return hold.grant && hold.grant->terms.opens_presale &&
         show.status(now) == Show::Status::scheduled;
}

Answered<void> check_access(const Inventory& inventory, const Allocator::Hold& hold,
                            const std::vector<Inventory::Pick>& picks, TimeMs now) {
  const Show::State& show = inventory.show();
  const auto covered = hold.grant ? hold.grant->terms.covered_in(show) : std::vector<bool>{};
  std::uint64_t count = 0;  // of tickets
  bool is_used = false;
  for (const Inventory::Pick& pick : picks) {
    const Show::Category& category = show.categories[pick.category];
    if (!hold.counter)
      if (auto open = order_terms::check_window(show, category, now); !open) return open;
    if (hold.counter && hold.counter->sale.tender == Tender::complimentary && category.extra &&
        category.extra->is_donation)
      return rejected_as(Rejection::invalid_order, phrase("A donation cannot be complimentary"));
    is_used = is_used || (hold.grant && covered[pick.category]);
    if (hold.grant && covered[pick.category])
      count += category.extra ? 0U : 1U;
    else if (category.is_hidden && !hold.counter)
      return rejected_as(Rejection::invalid_order,
                         phrase("Some of these tickets are not on public sale"));
    else if (!hold.counter && !category.extra && show.status(now) == Show::Status::scheduled)
      return rejected_as(Rejection::invalid_code,
                         phrase("The code does not open the presale for {0}", category.name));
  }
  if (!hold.grant) return {};
  if (!is_used)
    return rejected_as(Rejection::invalid_code, phrase("The code does not apply to these tickets"));
  const std::uint64_t most = hold.grant->terms.tickets_max.value_or(count);
  if (count <= most) return {};
  return rejected_as(Rejection::invalid_code,
                     most == 1 ? phrase("The code is for at most 1 ticket")
                               : phrase("The code is for at most {0} tickets", most));
}

OrderedShow priced_order(const Inventory& inventory, const Allocator::Hold* hold,
                         const std::vector<Inventory::Pick>& picks) {
  const Show::State& show = inventory.show();
  const Grant* grant = hold && hold->grant ? &*hold->grant : nullptr;
  const AtCounter* counter = hold && hold->counter ? &*hold->counter : nullptr;
  const auto covered = grant ? grant->terms.covered_in(show) : std::vector<bool>{};
  const Pricing pricing = show.details.pricing();
  OrderedShow ordered{
      inventory.id(), show.seller, {}, counter ? 0 : show.details.limit_per_buyer, !hold};
  for (const Inventory::Pick& pick : picks) {
    OrderedSeat& seat = ordered.seats.emplace_back(inventory.describe(pick));
    Discount discount;
    if (grant && covered[pick.category]) discount = grant->terms.discount;
    if (counter && counter->sale.tender == Tender::complimentary) discount = {.percent = 100};
    const auto& extra = show.categories[pick.category].extra;
    const Pricing own = show.details.pricing(extra);
    if (extra)
      seat.extra =
          ExtraTerms{extra->is_donation, own.tax ? std::optional{own.tax->rate} : std::nullopt};
    const PricedTicket priced = price_ticket(pick.amount.value_or(seat.price), own, discount);
    seat.price = pricing.adds_tax_to_order() ? priced.net : priced.total;
    if (priced.parts != PriceParts{}) seat.parts = priced.parts;
  }
  const BasketTerms* terms = hold ? hold->basket_terms() : nullptr;
  const bool is_season = terms && terms->season;
  if (is_season) order_terms::set_season_prices(ordered, hold->additions->season_prices);
  if (terms) ordered.basket_terms = *terms;
  if (hold && ordered.limit_per_buyer != 0)
    ordered.limit_per_buyer += hold->replaced_in(ordered.id);
  if (pricing.adds_tax_to_order() && !is_season)
    ordered.add_tax_on_top(pricing.tax.value().rate);
  else if (pricing.tax)
    ordered.add_tax(pricing.tax->rate);
  if (grant) ordered.code = grant->code;
  if (hold && hold->counting) {
    ordered.counting = hold->counting;
    // A season always has a price, and an exchange starts from tickets that were issued.
    ordered.counting->needs_proof &= !terms && order_terms::total_of(ordered) == Money{};
  }
  if (hold && hold->pay_later()) ordered.pay_later = *hold->pay_later();
  if (const auto above = show.details.address_above;
      above && pricing.tax && order_terms::total_of(ordered) > *above)
    ordered.asks_for_address = true;
  return ordered;
}

}  // namespace usher
