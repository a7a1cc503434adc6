#include <algorithm>
#include <cstdlib>
#include <initializer_list>

#include "actors/market/domain/ledger/treasury.hpp"
#include "actors/market/payments/stripe_amounts.hpp"
#include "actors/market/payments/stripe_objects.hpp"

namespace usher::stripe {
namespace {

void attribute_change(BalanceChange& change, const Json& source, const Currency& currency) {
  const auto type = text_at(source, "object");
  change.source = id_at(source, "id");
  if (type == "charge") {
    change.account = LedgerAccount::charges;
    change.charge = change.source;
  } else if (type == "refund" || type == "dispute") {
    change.account = type == "refund" ? LedgerAccount::refunds : LedgerAccount::disputes;
    change.charge = id_at(source, "charge");
    change.is_pending = type == "refund" && text_at(source, "status") == "pending";
  } else if (type == "transfer") {
    change.account = LedgerAccount::transfers;
    change.charge = id_at(source, "source_transaction");
    change.transfer = parse_record(GatewayRecord::Kind::transfer, source, currency);
  } else if (type == "application_fee") {
    // A destination charge transfers the whole amount, and then collects the fee.
    change.account = LedgerAccount::transfers;
    change.charge = id_at(source, "originating_transaction");
  } else if (type == "transfer_reversal" || type == "fee_refund") {
    change.account = LedgerAccount::transfers;
    change.source = id_at(source, type == "fee_refund" ? "fee" : "transfer");
  }
}

// A converted charge, refund or dispute counts with the amount of its source. A converted transfer
// has no amount in the shop's currency.
std::optional<Money> amount_of_change(const BalanceChange& change, std::int64_t moved,
                                      const Json& source, const Currency& currency) {
  if (moved == 0) return Money{};
  if (text_at(source, "currency") != currency.code) return std::nullopt;
  std::optional<std::int64_t> size = std::abs(moved);
  if (change.currency != currency.code)
    size = change.account == LedgerAccount::transfers ? std::nullopt : integer_at(source, "amount");
  const auto amount = size ? from_stripe_amount(*size, currency) : std::nullopt;
  if (!amount) return std::nullopt;
  return Money{moved < 0 ? -amount->minor : amount->minor};
}

double rate_of_change(const Json& object, const Currency& currency) {
  constexpr std::int64_t sample = 1'000'000;
  const double units = static_cast<double>(stripe_amount(Money{sample}, currency)) / sample;
  if (text_at(object, "currency") == currency.code) return units;
  const Json& rate = at_path(object, {"exchange_rate"});
  const bool is_from_ours = text_at(at_path(object, {"source"}), "currency") == currency.code;
  constexpr double rate_min = 1e-9;
  return is_from_ours && rate.is_number() && rate.get<double>() > rate_min
             ? units * rate.get<double>()
             : 0;
}

// https://docs.stripe.com/reports/reporting-categories
void classify_change(BalanceChange& change, std::int64_t moved, const std::string& category) {
  const auto is_one_of = [&](std::initializer_list<std::string_view> names) {
    return std::ranges::contains(names, category);
  };
  const bool is_of_a_sale =
      is_one_of({"", "charge", "charge_failure", "partial_capture_reversal", "refund",
                 "refund_failure", "dispute", "dispute_reversal", "transfer", "transfer_reversal",
                 "platform_earning", "platform_earning_refund"});
  // The refund of an application fee can have the category of Stripe's own fees.
  const bool returns_our_fee =
      category == "fee" && change.account == LedgerAccount::transfers && !change.transfer;
  if (change.account && (is_of_a_sale || returns_our_fee)) return;
  change.account.reset();
  if (is_one_of({"fee", "tax", "network_cost", "contribution"}))
    change.cost -= moved;
  else if (is_one_of({"payout", "payout_reversal", "topup", "topup_reversal"}))
    change.paid_out = -moved;
  else
    change.unknown_category =
        category.empty() || category == Treasury::foreign ? "unknown" : category;
}

}  // namespace

Parsed<BalanceChange> parse_balance_change(const Json& object, const Currency& currency) {
  BalanceChange change;
  change.id = id_at(object, "id");
  change.currency = id_at(object, "currency");
  const auto moved = integer_at(object, "amount");
  const auto fee = integer_at(object, "fee");
  const auto at = time_at(object, "created");
  constexpr std::int64_t size_max = std::int64_t{1} << 60;  // so that sums cannot overflow
  const auto is_amount = [](std::optional<std::int64_t> value) {
    return value && *value > -size_max && *value < size_max;
  };
  if (text_at(object, "object") != "balance_transaction" || change.id.empty() ||
      change.currency.empty() || !is_amount(moved) || !is_amount(fee) || !at)
    return std::unexpected{Anomaly{"the gateway's object \"" + shown(text_at(object, "id")) +
                                   "\" is not a valid balance transaction"}};
  const Json& source = at_path(object, {"source"});
  attribute_change(change, source, currency);
  change.at = *at;
  change.amount = amount_of_change(change, *moved, source, currency);
  change.rate = rate_of_change(object, currency);
  change.cost = *fee;
  change.net = *moved - *fee;
  classify_change(change, *moved, id_at(object, "reporting_category"));
  return change;
}

}  // namespace usher::stripe
