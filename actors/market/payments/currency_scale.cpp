#include "actors/market/payments/currency_scale.hpp"

#include <algorithm>
#include <array>
#include <string_view>

namespace usher {

std::int64_t power_of_ten(int exponent) {
  std::int64_t power = 1;
  for (; exponent > 0; --exponent) power *= 10;
  return power;
}

int dollar_exponent(const Currency& currency) {
  struct Group {
    int exponent;  // of whole units; 0 for currencies that are not listed
    std::string_view codes;
  };
  static constexpr std::array<Group, 5> groups = {{
      {-1, "bhd kwd omr"},
      {1,
       "afn all btn bwp cup cve czk dop egp ern ghs gmd hnl inr kgs lsl mdl mkd mru mur mvr mxn "
       "mzn nad nio php rsd rub scr sle srd stn szl thb try twd uah uyu zar zmw zwg"},
      {2,
       "amd aoa bdt clp crc djf dzd etb gyd htg huf isk jmd jpy kes kmf kpw kzt lkr lrd npr pkr "
       "sdg sos syp ved ves vuv xaf xof xpf yer"},
      {3, "ars bif cdf cop gnf iqd khr krw mga mmk mnt mwk ngn pyg rwf ssp tzs ugx"},
      {4, "idr irr lak lbp uzs vnd"},
  }};
  for (const Group& group : groups)
    if (group.codes.contains(currency.code)) return group.exponent + currency.decimals;
  return currency.decimals;
}

std::int64_t default_price_minor_max(const Currency& currency) {
  constexpr std::int64_t dollars = 1'000'000;
  return dollars * power_of_ten(std::max(dollar_exponent(currency), usd.decimals));
}

}  // namespace usher
