#include "actors/market/payments/stripe_charges.hpp"

#include <chrono>
#include <optional>
#include <utility>

#include "actors/market/domain/sales/decline.hpp"
#include "actors/market/payments/stripe_amounts.hpp"
#include "actors/market/payments/stripe_exchange.hpp"

namespace usher::stripe {
namespace {

// A scan starts a little before the payment, because two clocks are compared, and ends after the
// last moment at which the charge can have been sent.
constexpr std::int64_t scan_before_s = 600;
constexpr std::int64_t scan_after_s = std::int64_t{26} * 3'600;
constexpr std::size_t unfinished_scans_max = 10'000;

// nullopt: its metadata cannot be read, so it may be the one.
std::optional<bool> is_charge_of(const Json& charge, const PaymentId& payment) {
  if (!charge.is_object()) return std::nullopt;
  const Json* metadata = member(charge, "metadata");
  if (metadata && !metadata->is_object()) return std::nullopt;
  const Json* mark = metadata ? member(*metadata, "payment") : nullptr;
  if (mark && !mark->is_string()) return std::nullopt;
  return mark != nullptr && mark->get<std::string>() == payment.hex();
}

// nullopt: it says neither yes nor no, or does not match the payment.
std::optional<GatewayReport> outcome_of_charge(const Json& charge, Money amount,
                                               const Currency& currency) {
  const auto id = text_at(charge, "id");
  if (!is_charge_id(id) || !is_absent_or(charge, "object", "charge") ||
      !is_absent_or(charge, "amount", stripe_amount(amount, currency)) ||
      !is_absent_or(charge, "currency", currency.code))
    return std::nullopt;
  if (is_true(charge, "refunded"))
    return RefusalReport{"The payment was refunded.", std::string{decline::payment_refunded}};
  if (text_at(charge, "status") == "failed" && !is_true(charge, "paid"))
    return RefusalReport{words(text_at(charge, "failure_message"), "Your card was declined."),
                         as_code(text_at(charge, "failure_code"), decline::card_declined)};
  const auto holds = [&](const char* name) {
    return is_absent(charge, name) || is_true(charge, name);
  };
  if (!holds("paid") || !holds("captured") || !is_false_or_absent(charge, "refunded") ||
      !is_absent_or(charge, "status", "succeeded"))
    return std::nullopt;
  return IntentReport{{}, IntentReport::Status::succeeded, amount, {}, id};
}

struct ChargesPage {
  std::optional<GatewayReply> reply;  // nullopt: the charge is not on this page
  bool has_more = false;
  std::string last_id = {};
};

// An order goes on without a charge that is not found, so every entry has to be readable.
ChargesPage read_charges(const Exchange& answer, const Order::GatewayCall& call,
                         const Currency& currency) {
  if (!answer.succeeded()) return {answer.failure()};
  const Json& data = at_path(answer.body, {"data"});
  ChargesPage page{std::nullopt, is_true(answer.body, "has_more")};
  if (!data.is_array() || !is_absent(answer.body, "error") ||
      (!page.has_more && !is_false_or_absent(answer.body, "has_more")))
    return {Unknown{describe(*answer.http, answer.body)}};
  for (const Json& charge : data) {
    page.last_id = text_at(charge, "id");
    const auto is_ours = is_charge_of(charge, call.payment.id);
    if (is_ours == false) continue;
    const auto outcome = is_ours ? outcome_of_charge(charge, call.amount, currency) : std::nullopt;
    if (!outcome) return {Unknown{describe(*answer.http, charge)}};
    page.reply = *outcome;
    if (std::holds_alternative<IntentReport>(*outcome)) break;  // it outweighs a failed attempt
  }
  return page;
}

}  // namespace

GatewayReply ChargeSearch::find(const Order::GatewayCall& call) {
  const std::string query = R"(metadata["payment"]:")" + call.payment.id.hex() + '"';
  const Exchange found{client_.get("/v1/charges/search", {{"query", query}, {"limit", "100"}})};
  if (found.status() == 400 || found.status() == 404) return scan(call);  // it cannot search
  auto page = read_charges(found, call, client_.currency());
  if (page.reply) return *std::move(page.reply);
  if (page.has_more) return Unknown{"the gateway's search found too many charges"};
  return IntentReport{};
}

// The list is newest first and can be of any length. A scan that fails or runs out of time
// continues from its cursor at the next call.
GatewayReply ChargeSearch::scan(const Order::GatewayCall& call) {
  using Steady = std::chrono::steady_clock;
  const std::int64_t began_s = call.payment.at / 1'000;
  const auto until = Steady::now() + std::chrono::milliseconds{client_.options().timeout_ms};
  std::string cursor = take_cursor(call.payment.id);
  while (Steady::now() < until) {
    Form query{{"created[gte]", std::to_string(began_s - scan_before_s)},
               {"created[lte]", std::to_string(began_s + scan_after_s)},
               {"limit", "100"}};
    if (!cursor.empty()) query.emplace_back("starting_after", cursor);
    auto page = read_charges(Exchange{client_.get("/v1/charges", query)}, call, client_.currency());
    if (page.reply) {
      if (!std::holds_alternative<GatewayReport>(*page.reply)) keep_cursor(call.payment.id, cursor);
      return *std::move(page.reply);
    }
    if (!page.has_more) return IntentReport{};
    if (page.last_id.empty() || page.last_id == cursor)
      return Unknown{"the gateway's list of charges does not advance"};
    cursor = page.last_id;
  }
  keep_cursor(call.payment.id, cursor);
  return Unknown{"the scan of the gateway's charges continues at the next call"};
}

std::string ChargeSearch::take_cursor(const PaymentId& payment) {
  const std::scoped_lock lock{mutex_};
  const auto kept = cursors_.extract(payment);
  return kept ? kept.mapped() : std::string{};
}

void ChargeSearch::keep_cursor(const PaymentId& payment, const std::string& cursor) {
  const std::scoped_lock lock{mutex_};
  if (cursors_.size() >= unfinished_scans_max) cursors_.erase(cursors_.begin());
  cursors_[payment] = cursor;
}

}  // namespace usher::stripe
