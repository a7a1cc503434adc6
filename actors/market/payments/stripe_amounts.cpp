#include "actors/market/payments/stripe_amounts.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "actors/market/payments/currency_scale.hpp"

namespace usher {
namespace {

struct Minimum {
  std::string_view code;
  std::int64_t amount;  // in Stripe's unit
};
// https://docs.stripe.com/currencies#minimum-and-maximum-charge-amounts
constexpr std::array minimums = std::to_array<Minimum>(
    {{"aed", 200},   {"aud", 50},  {"bgn", 100}, {"brl", 50},  {"cad", 50},    {"chf", 50},
     {"czk", 1'500}, {"dkk", 250}, {"eur", 50},  {"gbp", 30},  {"hkd", 400},   {"huf", 17'500},
     {"ils", 50},    {"inr", 50},  {"jpy", 50},  {"krw", 50},  {"mxn", 1'000}, {"myr", 200},
     {"nok", 300},   {"nzd", 50},  {"pln", 200}, {"ron", 200}, {"sek", 300},   {"sgd", 50},
     {"thb", 1'000}, {"usd", 50}});

struct Digits {
  std::string_view code;
  int digits;
};
// Of the largest amount: eight for currencies like the dollar, and twelve at most.
constexpr int digits_usual = 8, digits_most = 12;

// Decimals at Stripe where they are not ISO 4217's. isk and ugx are sent with two that must be
// zero; mga, whose ariary has five parts, without any.
constexpr std::array decimals_other = std::to_array<Digits>({{"isk", 2}, {"mga", 0}, {"ugx", 2}});

int digits_or(const auto& table, std::string_view code, int usual) {
  const auto found =
      std::find_if(table.begin(), table.end(), [&](const Digits& row) { return row.code == code; });
  return found == table.end() ? usual : found->digits;
}

// A shop may count in another unit than ISO 4217 does, so the currency is looked up again.
int iso_decimals(const Currency& currency) {
  const Currency* standard = find_currency(currency.code);
  return (standard ? *standard : currency).decimals;
}

int decimals_at_stripe(const Currency& currency) {
  return digits_or(decimals_other, currency.code, iso_decimals(currency));
}

// Rounds down.
std::int64_t in_shop_unit(std::int64_t amount, const Currency& currency) {
  const int missing = currency.decimals - decimals_at_stripe(currency);
  return missing >= 0 ? amount * power_of_ten(missing) : amount / power_of_ten(-missing);
}

const Minimum* listed_minimum(const Currency& currency) {
  const auto found = std::find_if(minimums.begin(), minimums.end(),
                                  [&](const Minimum& row) { return row.code == currency.code; });
  return found == minimums.end() ? nullptr : &*found;
}

}  // namespace

bool has_stripe_minimum(const Currency& currency) { return listed_minimum(currency) != nullptr; }

AmountLimits stripe_limits(const Currency& currency) {
  // Without a minimum of its own, that of the settlement currency applies after conversion.
  constexpr std::int64_t lowest_minimum_cents = 30, cents_per_dollar = 100;
  const int decimals = decimals_at_stripe(currency);
  const int dollar = dollar_exponent({currency.code, decimals});
  const Minimum* listed = listed_minimum(currency);
  const std::int64_t least =
      listed ? listed->amount : lowest_minimum_cents * power_of_ten(dollar) / cents_per_dollar;
  const int digits = std::clamp(digits_usual + dollar - usd.decimals, digits_usual, digits_most);
  const std::int64_t most = in_shop_unit(power_of_ten(digits) - 1, currency);
  AmountLimits limits;
  // The last of three decimals must be zero.
  limits.step = std::max(in_shop_unit(decimals == 3 ? 10 : 1, currency),
                         power_of_ten(currency.decimals - iso_decimals(currency)));
  limits.min = Money{std::max(in_shop_unit(least, currency), limits.step)};
  limits.max = Money{most - most % limits.step};
  return limits;
}

std::optional<Money> from_stripe_amount(std::int64_t amount, const Currency& currency) {
  if (amount < 0 || amount >= power_of_ten(digits_most)) return std::nullopt;
  const Money money{in_shop_unit(amount, currency)};
  if (stripe_amount(money, currency) != amount) return std::nullopt;
  return money;
}

std::int64_t stripe_amount(Money amount, const Currency& currency) {
  const int more = decimals_at_stripe(currency) - currency.decimals;
  return more >= 0 ? amount.minor * power_of_ten(more) : amount.minor / power_of_ten(-more);
}

}  // namespace usher
