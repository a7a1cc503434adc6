#include "actors/market/shows/allocation/order_terms.hpp"

#include <algorithm>
#include <string>

namespace usher {

bool may_order_outside_sale(const Show::State& show, const Allocator::Hold& hold, TimeMs now) {
  if (hold.counter)
    return show.is_listed() && now < show.details.occasion().end() + late_counter_sales_ms_max;
  return hold.grant && hold.grant->terms.opens_presale &&
         show.status(now) == Show::Status::scheduled;
}

Answered<void> check_access(const Inventory& inventory, const Allocator::Hold& hold,
                            const std::vector<Inventory::Pick>& picks, TimeMs now) {
  const Show::State& show = inventory.show();
  const auto covered = hold.grant ? hold.grant->terms.covered_in(show) : std::vector<bool>{};
  std::uint64_t count = 0;
  for (const Inventory::Pick& pick : picks) {
    const Show::Category& category = show.categories[pick.category];
    if (hold.grant && covered[pick.category])
      ++count;
    else if (category.is_hidden && !hold.counter)
      return rejected_as(Rejection::invalid_order,
                         phrase("Some of these tickets are not on public sale"));
    else if (!hold.counter && show.status(now) == Show::Status::scheduled)
      return rejected_as(Rejection::invalid_code,
                         phrase("The code does not open the presale for {0}", category.name));
  }
  if (!hold.grant) return {};
  if (count == 0)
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
    const PricedTicket priced = price_ticket(seat.price, pricing, discount);
    seat.price = pricing.adds_tax_to_order() ? priced.net : priced.total;
    if (priced.parts != PriceParts{}) seat.parts = priced.parts;
  }
  if (pricing.adds_tax_to_order())
    ordered.add_tax_on_top(pricing.tax.value().rate);
  else if (pricing.tax)
    ordered.add_tax(pricing.tax->rate);
  if (grant) ordered.code = grant->code;
  if (hold && hold->counting) {
    ordered.counting = hold->counting;
    ordered.counting->needs_proof &= std::ranges::all_of(
        ordered.seats, [](const OrderedSeat& seat) { return seat.price == Money{}; });
  }
  return ordered;
}

}  // namespace usher
