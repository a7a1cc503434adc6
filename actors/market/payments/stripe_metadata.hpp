// What Usher writes into the metadata of Stripe's objects, and reads back after a restore. Objects
// outlive releases, so a key never changes its meaning. Pure.
#pragma once

#include <optional>
#include <string>

#include "actors/market/payments/gateway_admin.hpp"
#include "actors/market/payments/stripe_json.hpp"

namespace usher::stripe {

// At most as long as Stripe allows a value to be.
[[nodiscard]] std::string metadata_value(const std::string& text);

// For an intent of a payment with books. Its charge inherits them.
void add_origin(Form& form, const Order::GatewayCall& call);
// Of an intent or a charge. What is missing or malformed stays empty.
[[nodiscard]] PaymentOrigin read_origin(const Json& object, const Currency& currency);

// For a charge: the total that the operator has paid back in another way, and for which lines.
void add_other_refunds(Form& form, Money total, const std::vector<std::uint64_t>& lines);
[[nodiscard]] std::vector<std::uint64_t> read_other_lines(const Json& charge);
[[nodiscard]] Money read_other_refunds(const Json& charge);

void add_purpose(Form& form, const RefundPurpose& purpose);
// nullopt if the refund has none, or a malformed one.
[[nodiscard]] std::optional<RefundPurpose> read_purpose(const Json& refund);

// A payout in the account's settlement currency names its amount in the shop's.
void add_converted_payout(Form& form, Money amount, const Currency& currency);
[[nodiscard]] std::optional<Money> read_converted_payout(const Json& transfer,
                                                         const Currency& currency);

}  // namespace usher::stripe
