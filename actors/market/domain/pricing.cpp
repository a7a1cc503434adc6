#include "actors/market/domain/pricing.hpp"

#include <algorithm>

namespace usher {
namespace pricing_rules {
namespace {

constexpr auto whole_rate = static_cast<std::int64_t>(whole_tax_rate);

std::int64_t with_added_tax(std::int64_t amount, const Pricing& pricing) {
  if (!pricing.tax || !pricing.tax->is_added) return amount;
  return amount + rounded_share(amount, static_cast<std::int64_t>(pricing.tax->rate), whole_rate);
}

std::int64_t with_added_fee(std::int64_t price, const Pricing& pricing) {
  return price + (pricing.fee.is_added ? pricing.fee.amount.minor : 0);
}

std::int64_t total_for(std::int64_t price, const Pricing& pricing, std::int64_t step) {
  if (price <= 0) return 0;
  return rounded_share(with_added_tax(with_added_fee(price, pricing), pricing), 1, step) * step;
}

}  // namespace
}  // namespace pricing_rules

std::int64_t rounded_share(std::int64_t amount, std::int64_t part, std::int64_t whole) {
  if (whole <= 0) return 0;
  return static_cast<std::int64_t>((2 * __int128_t{amount} * part + whole) /
                                   (2 * __int128_t{whole}));
}

PricedTicket price_ticket(Money price, const Pricing& pricing, const Discount& discount) {
  using namespace pricing_rules;
  const std::int64_t full = total_for(price.minor, pricing, pricing.grid.step);
  const std::int64_t off =
      discount.amount.minor +
      rounded_share(price.minor, static_cast<std::int64_t>(discount.percent), 100);
  std::int64_t total = full;
  if (off > 0) {
    total = std::min(full, total_for(price.minor - off, pricing, discount.grid.step));
    if (total < discount.grid.least.minor) total = 0;
  }
  const std::int64_t fee = std::min(total, with_added_tax(pricing.fee.amount.minor, pricing));
  const std::int64_t net = total == 0 ? 0 : with_added_fee(price.minor - off, pricing);
  return {{total}, {.discount = {full - total}, .fee = {fee}}, {net}};
}

Money tax_in(Money gross, std::uint64_t rate) {
  const auto part = static_cast<std::int64_t>(rate);
  return {rounded_share(gross.minor, part, pricing_rules::whole_rate + part)};
}

std::string tax_rate_text(std::uint64_t rate) {
  return to_decimal(Money{static_cast<std::int64_t>(rate)}, Currency{{}, 3});
}

}  // namespace usher
