#include "actors/market/payments/stripe_objects.hpp"

#include "actors/market/domain/sales/decline.hpp"
#include "actors/market/payments/stripe_amounts.hpp"
#include "actors/market/payments/stripe_metadata.hpp"

namespace usher::stripe {
namespace {

std::unexpected<Anomaly> anomaly_in(const Json& object, const std::string& what) {
  return std::unexpected{
      Anomaly{"the gateway's object \"" + shown(text_at(object, "id")) + "\" " + what}};
}

std::unexpected<Anomaly> unknown_status(const Json& object) {
  return anomaly_in(object, "has the unknown status \"" + shown(text_at(object, "status")) + '"');
}

Order::Refused intent_decline(const Json& error) {
  const auto code = text_at(error, "code");
  auto refusal =
      declined({{}, code, text_at(error, "decline_code"), text_at(error, "message"), {}});
  if (code == "payment_intent_authentication_failure" ||
      refusal.code == decline::authentication_required)
    return {std::string{failed_challenge_words}, std::string{decline::authentication_required}};
  return refusal;
}

// A dispute is prevented either by blocking it or by giving the money back to the buyer.
Parsed<Dispute::Status> prevented_status(const Json& dispute) {
  const Json& movements = at_path(dispute, {"balance_transactions"});
  if (!movements.is_array()) return anomaly_in(dispute, "has no balance_transactions");
  std::int64_t moved = 0;
  for (const Json& movement : movements) {
    const auto amount = integer_at(movement, "amount");
    if (!amount) return anomaly_in(dispute, "has a balance transaction without an amount");
    moved += *amount;
  }
  return moved < 0 ? Dispute::Status::lost : Dispute::Status::won;
}

// Sets the fields that depend on the record's kind, and gives its amount.
Parsed<Money> fill_record(GatewayRecord& record, const Json& object, const Currency& currency) {
  const auto status = text_at(object, "status");
  switch (record.kind) {
    case GatewayRecord::Kind::intent:
      record.is_payable = status.starts_with("requires_");
      return parse_intent(object, currency).transform([&](const IntentReport& intent) {
        record.is_unused = intent.status == IntentReport::Status::unconfirmed;
        return intent.amount;
      });
    case GatewayRecord::Kind::charge:
      if (status != "succeeded" && status != "pending" && status != "failed")
        return unknown_status(object);
      record.is_paid = status == "succeeded" && is_true(object, "captured");
      record.fee =
          parse_amount(object, "charge", "application_fee_amount", currency).value_or(Money{});
      return parse_amount(object, "charge", "amount", currency);
    case GatewayRecord::Kind::refund:
      return parse_refund(object, currency).transform([&](const RefundReport& refund) {
        record.refund = refund.id;
        record.refund_status = refund.status;
        return refund.amount;
      });
    case GatewayRecord::Kind::dispute:
      return parse_dispute(object, currency).transform([&](const Dispute& dispute) {
        record.dispute_status = dispute.status;
        record.is_appeal = dispute.is_under_appeal.has_value();
        record.reason = dispute.reason;
        record.answer_by = dispute.answer_by.as_optional();
        return dispute.amount;
      });
    case GatewayRecord::Kind::transfer:
      break;
  }
  record.charge = id_at(object, "source_transaction");
  record.destination = id_at(object, "destination");
  if (auto payout = parse_payout(object, currency)) record.payout = *std::move(payout);
  if (record.payout) return record.payout->transfer.reversed;
  record.converted = parse_converted(object, currency);
  if (record.converted) return Money{};
  return parse_amount(object, "transfer", "amount_reversed", currency);
}

}  // namespace

Parsed<Money> parse_amount(const Json& object, std::string_view type, const char* name,
                           const Currency& currency) {
  if (text_at(object, "object") != type || id_at(object, "id").empty())
    return std::unexpected{Anomaly{"the gateway's reply is not a valid " + std::string{type}}};
  if (const auto code = text_at(object, "currency"); code != currency.code)
    return anomaly_in(object, "has the currency \"" + shown(code) + "\" instead of " +
                                  std::string{currency.code});
  const Json& number = at_path(object, {name});
  if (number.is_number_integer())
    if (const auto amount = from_stripe_amount(number.get<std::int64_t>(), currency))
      return *amount;
  return anomaly_in(object, std::string{"has no valid "} + name);
}

Parsed<IntentReport> parse_intent(const Json& object, const Currency& currency) {
  using Status = IntentReport::Status;
  const auto amount = parse_amount(object, "payment_intent", "amount", currency);
  if (!amount) return std::unexpected{amount.error()};
  IntentReport report{id_at(object, "id"), Status::unconfirmed, *amount};
  const auto status = text_at(object, "status");
  const Json& error = at_path(object, {"last_payment_error"});
  if (status == "succeeded") {
    const auto received = parse_amount(object, "payment_intent", "amount_received", currency);
    if (!received || *received != *amount)
      return anomaly_in(object, "has an amount_received that differs from its amount");
    report.status = Status::succeeded;
    report.charge = id_at(object, "latest_charge");
    if (report.charge.empty()) return anomaly_in(object, "has succeeded without a charge");
  } else if (status == "requires_action") {
    report.status = Status::requires_action;
    report.client_secret = id_at(object, "client_secret");
    if (report.client_secret.empty()) return anomaly_in(object, "has no client_secret");
  } else if (status == "requires_payment_method" && error.is_object()) {
    auto refusal = intent_decline(error);
    report.status = Status::declined;
    report.reason = std::move(refusal.reason);
    report.code = std::move(refusal.code);
  } else if (status == "processing") {
    report.status = Status::processing;
  } else if (status == "canceled") {
    report.status = Status::cancelled;
  } else if (status != "requires_payment_method" && status != "requires_confirmation") {
    return unknown_status(object);  // requires_capture too: our intents capture automatically
  }
  return report;
}

Parsed<RefundReport> parse_refund(const Json& object, const Currency& currency) {
  const auto amount = parse_amount(object, "refund", "amount", currency);
  if (!amount) return std::unexpected{amount.error()};
  RefundReport report{id_at(object, "id"),
                      RefundId::parse(metadata_at(object, "refund")).value_or(RefundId{}),
                      Refund::Status::pending, *amount};
  if (auto purpose = read_purpose(object)) report.purpose = *std::move(purpose);
  report.at = time_at(object, "created");
  report.failed_at = time_at(at_path(object, {"failure_balance_transaction"}), "created");
  const auto status = text_at(object, "status");
  if (status == "succeeded") {
    report.status = Refund::Status::succeeded;
  } else if (status == "failed" || status == "canceled") {
    report.status = Refund::Status::failed;
    report.failure = words(text_at(object, "failure_reason"), status);
  } else if (status != "pending" && status != "requires_action") {
    return unknown_status(object);
  } else if (text_at(object, "pending_reason") == "insufficient_funds") {
    report.awaits_funds = true;
  }
  return report;
}

Parsed<Dispute> parse_dispute(const Json& object, const Currency& currency) {
  const auto amount = parse_amount(object, "dispute", "amount", currency);
  if (!amount) return std::unexpected{amount.error()};
  const auto with = [&](Dispute::Status ours) {
    Dispute dispute{id_at(object, "id"), ours, *amount, words(text_at(object, "reason"), "")};
    if (const auto due = time_at(at_path(object, {"evidence_details"}), "due_by"))
      dispute.answer_by = *due;
    return dispute;
  };
  const auto status = text_at(object, "status");
  if (status == "warning_needs_response" || status == "warning_under_review")
    return with(Dispute::Status::inquiry);
  if (status == "needs_response" || status == "under_review") return with(Dispute::Status::open);
  if (status == "appeal_needs_response" || status == "appeal_under_review") {
    Dispute appeal = with(Dispute::Status::open);
    appeal.is_under_appeal = true;
    return appeal;
  }
  if (status == "won" || status == "warning_closed") return with(Dispute::Status::won);
  if (status == "prevented") return prevented_status(object).transform(with);
  if (status == "lost") return with(Dispute::Status::lost);
  return unknown_status(object);
}

Parsed<GatewayPayout> parse_payout(const Json& object, const Currency& currency) {
  const auto units = parse_units(object);
  if (!units) return anomaly_in(object, "is not a valid transfer");
  const auto converted_from = read_converted_payout(object, currency);
  const auto amount = converted_from ? Parsed<Money>{*converted_from}
                                     : parse_amount(object, "transfer", "amount", currency);
  if (!amount) return std::unexpected{amount.error()};
  const auto step = PayoutId::parse(metadata_at(object, "payout"));
  const UserId payee{id_at(at_path(object, {"metadata"}), "payee")};
  if (!step || payee.text.empty()) return anomaly_in(object, "names no payout and payee");
  const auto at = time_at(object, "created");
  const auto account = id_at(object, "destination");
  if (!at || account.empty() || !at_path(object, {"livemode"}).is_boolean())
    return anomaly_in(object, "lacks its time, destination or mode");
  const auto mode = is_true(object, "livemode") ? PaymentMode::live : PaymentMode::test;
  const Money reversed = units->reversed_of(*amount);
  return GatewayPayout{payee, account, {id_at(object, "id"), *step, mode, *amount, reversed, *at}};
}

std::optional<TransferUnits> parse_units(const Json& object) {
  const auto amount = integer_at(object, "amount");
  const auto reversed = integer_at(object, "amount_reversed");
  if (text_at(object, "object") != "transfer" || id_at(object, "id").empty() ||
      id_at(object, "currency").empty() || !amount || !reversed || *amount <= 0 || *reversed < 0 ||
      *reversed > *amount)
    return std::nullopt;
  return TransferUnits{*amount, *reversed};
}

std::optional<TransferUnits> parse_converted(const Json& object, const Currency& currency) {
  if (text_at(object, "currency") == currency.code || id_at(object, "source_transaction").empty())
    return std::nullopt;
  return parse_units(object);
}

GatewayRecord parse_record(GatewayRecord::Kind kind, const Json& object, const Currency& currency) {
  GatewayRecord record{kind, id_at(object, "id")};
  if (kind == GatewayRecord::Kind::intent || kind == GatewayRecord::Kind::charge)
    record.payment = PaymentId::parse(metadata_at(object, "payment"));
  else
    record.charge = id_at(object, "charge");
  record.at = time_at(object, "created").value_or(0);
  if (record.payment) record.origin = read_origin(object, currency);
  if (const auto amount = fill_record(record, object, currency))
    record.amount = *amount;
  else
    record.anomaly = amount.error().why;
  return record;
}

Parsed<std::string> next_cursor(const Json& list, const std::string& previous) {
  const Json& data = at_path(list, {"data"});
  if (!data.is_array() || !at_path(list, {"has_more"}).is_boolean())
    return std::unexpected{Anomaly{"the gateway's reply is not a valid list"}};
  if (!is_true(list, "has_more")) return std::string{};
  std::string next = data.empty() ? std::string{} : id_at(data.back(), "id");
  if (next.empty() || next == previous)
    return std::unexpected{Anomaly{"the gateway's list does not advance"}};
  return next;
}

}  // namespace usher::stripe
