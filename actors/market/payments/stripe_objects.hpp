// Turns Stripe's objects into reports. Pure. A missing field, an unknown status or another currency
// is an anomaly: nothing is assumed.
#pragma once

#include "actors/market/payments/gateway_admin.hpp"
#include "actors/market/payments/stripe_json.hpp"

namespace usher::stripe {

template <class T>
using Parsed = std::expected<T, Anomaly>;

// Also checks the object's type, id and currency.
[[nodiscard]] Parsed<Money> parse_amount(const Json& object, std::string_view type,
                                         const char* name, const Currency& currency);
[[nodiscard]] Parsed<IntentReport> parse_intent(const Json& object, const Currency& currency);
[[nodiscard]] Parsed<RefundReport> parse_refund(const Json& object, const Currency& currency);
[[nodiscard]] Parsed<Dispute> parse_dispute(const Json& object, const Currency& currency);
// A transfer that Usher made to a payee.
[[nodiscard]] Parsed<GatewayPayout> parse_payout(const Json& object, const Currency& currency);
// nullopt unless it is a valid transfer.
[[nodiscard]] std::optional<TransferUnits> parse_units(const Json& object);
// nullopt unless it is a valid transfer of a charge, in another currency than the shop's.
[[nodiscard]] std::optional<TransferUnits> parse_converted(const Json& object,
                                                           const Currency& currency);
[[nodiscard]] GatewayRecord parse_record(GatewayRecord::Kind kind, const Json& object,
                                         const Currency& currency);

// Checks that `list` has the array `data`, and gives the next cursor: empty on the last page.
[[nodiscard]] Parsed<std::string> next_cursor(const Json& list, const std::string& previous);

// Reads Stripe's balance transactions. Pure.
// `object` has its source expanded.
[[nodiscard]] Parsed<BalanceChange> parse_balance_change(const Json& object,
                                                         const Currency& currency);

}  // namespace usher::stripe
