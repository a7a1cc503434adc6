// A payee's balance and monthly statements as JSON. Test money is always shown apart.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/domain/ledger/seller.hpp"
#include "actors/market/ledger/totals/month_totals.hpp"
#include "http/front/json.hpp"

namespace usher::http {

inline constexpr std::size_t shown_transfers_max = 20;

// How the shop pays out new sales.
struct PayoutPolicy {
  bool pays_out = false;
  std::optional<DurationMs> delay_ms = {};  // set if it holds the proceeds
};

// "2027-12", of MonthTotals::month.
[[nodiscard]] std::string month_text(std::int64_t month);

// The fields for what changed the balance at the gateway and is not the shop's, or not understood.
void write_other_money(JsonWriter& json, const Balances& of, const Currency& currency);

// `months` are those of one payee, oldest first.
[[nodiscard]] std::string balance_json(const std::vector<MonthTotals>& months,
                                       const Payouts& payouts, const PayoutPolicy& policy,
                                       const Currency& currency);
[[nodiscard]] std::string statements_json(const std::vector<MonthTotals>& months,
                                          const std::string& zone, const Currency& currency);
// Both lists have the entries of a venue's books. `shop` adds the gateway's fees and payouts.
[[nodiscard]] std::string books_json(const std::vector<MonthTotals>& own,
                                     const std::optional<std::vector<MonthTotals>>& shop,
                                     const std::string& zone, const Currency& currency);

}  // namespace usher::http
