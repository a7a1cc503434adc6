#include <algorithm>
#include <format>
#include <utility>

#include "actors/market/domain/sales/decline.hpp"
#include "actors/market/payments/stripe_amounts.hpp"
#include "actors/market/payments/stripe_client.hpp"
#include "actors/market/payments/stripe_exchange.hpp"
#include "actors/market/payments/stripe_metadata.hpp"
#include "actors/market/payments/stripe_objects.hpp"
#include "base/hex.hpp"
#include "base/invariant.hpp"
#include "base/log/log.hpp"

namespace usher::stripe {
namespace {

constexpr int pages_per_charge_max = 10;  // of a hundred refunds or disputes

// A refusal that is about the card or the amount, and not about the shop.
std::optional<RefusalReport> refusal_of_payment(const Exchange& reply) {
  const Error& error = reply.error;
  if (reply.status() == 402 || error.type == "card_error") {
    auto refused = declined(error);
    return RefusalReport{std::move(refused.reason), std::move(refused.code)};
  }
  if (error.code == "amount_too_small")
    return RefusalReport{
        "This price is below what our payment service can charge. Nothing was charged.",
        std::string{decline::amount_too_small}};
  if (error.code == "amount_too_large")
    return RefusalReport{
        "This price is above what our payment service can charge. Nothing was charged.",
        std::string{decline::amount_too_large}};
  if (!is_about_the_card(error)) return std::nullopt;
  return RefusalReport{words(error.message, "The card could not be used."),
                       as_code(error.code, decline::card_unusable)};
}

class PaymentCalls {
 public:
  PaymentCalls(Client& client, const Order::GatewayCall& request)
      : client_(client), request_(request), payment_(request.payment) {}

  GatewayReply create_intent() {
    if (request_.amount.minor % stripe_limits(client_.currency()).step != 0)
      return RefusalReport{"This price cannot be charged exactly. Nothing was charged.",
                           std::string{decline::payment_unavailable}};
    const auto title = metadata_value(request_.title);
    const auto methods = is_confirmation_token(payment_.token) ? client_.options().methods
                                                               : std::vector<std::string>{"card"};
    INVARIANT(request_.amount > Money{});
    Form form{{"amount", amount_text(request_.amount)},
              {"currency", std::string{client_.currency().code}},
              {"allowed_payment_method_types[0]", methods.front()},
              // The default, automatic_async, reports success before the transfer exists.
              {"capture_method", "automatic"},
              {"description", title + " (order " + request_.order.hex() + ")"},
              {"metadata[order]", request_.order.hex()},
              {"metadata[payment]", payment_.id.hex()},
              {"metadata[ticket]", title}};
    for (std::size_t i = 1; i < methods.size(); ++i)
      form.emplace_back(std::format("allowed_payment_method_types[{}]", i), methods[i]);
    if (!payment_.terms.destination.empty())
      form.emplace_back("transfer_data[destination]", payment_.terms.destination);
    if (has_fee()) form.emplace_back("application_fee_amount", amount_text(payment_.terms.fee));
    // A payment without books may have used its key already, with the parameters above.
    if (payment_.books) add_origin(form, request_);
    // An intent takes no money until it is confirmed, and only the recorded one ever is. So a key
    // that is stuck on an error, or was first used with another address, can be replaced.
    for (const char* suffix : {"", "-2"}) {
      const Exchange reply{client_.post("/v1/payment_intents", key("intent") + suffix, form)};
      if (reply.succeeded()) return report_intent(reply.body);
      const bool has_other_parameters =
          reply.status() == 400 && reply.error.type == "idempotency_error";
      if (!reply.is_stored_error() && !has_other_parameters) return payment_failure(reply);
      log::warn("the gateway failed to create an intent",
                {{"payment", payment_.id.hex()}, {"why", describe(*reply.http, reply.body)}});
    }
    return RefusalReport{"The payment service has a fault. Nothing was charged. Please try again.",
                         std::string{decline::payment_unavailable}};
  }

  GatewayReply confirm_intent() {
    std::string method = payment_.token;
    if (is_card_token(method)) {
      const Exchange made{client_.post("/v1/payment_methods", key("method"),
                                       {{"type", "card"}, {"card[token]", payment_.token}})};
      if (!made.succeeded()) return confirmation_failure(made);
      method = id_at(made.body, "id");
      if (method.empty()) return Anomaly{"the gateway's reply is not a valid payment_method"};
    }
    const bool may_redirect = is_confirmation_token(method);
    Form form{{may_redirect ? "confirmation_token" : "payment_method", method},
              {"use_stripe_sdk", "true"}};
    if (const std::string& shop = client_.options().public_url; may_redirect && !shop.empty())
      form.emplace_back("return_url", shop + "/orders/" + request_.order.hex());
    const Exchange reply{client_.post(intent_path() + "/confirm", key("confirm"), form)};
    if (auto state = intent_state(reply)) return *std::move(state);
    return confirmation_failure(reply);
  }

  GatewayReply retrieve_intent() {
    const Exchange reply{client_.get(intent_path())};
    return reply.succeeded() ? report_intent(reply.body) : reply.failure();
  }

  // Cancelling twice is harmless. With an idempotency key, Stripe would replay one failure for a
  // day while the intent stayed payable.
  GatewayReply cancel_intent() {
    const Exchange reply{client_.post(intent_path() + "/cancel", {}, {})};
    if (auto state = intent_state(reply)) return *std::move(state);
    return reply.failure();
  }

  GatewayReply create_refund() {
    INVARIANT(request_.amount > Money{} && !payment_.counter());
    Form form{{"charge", payment_.detail},
              {"amount", amount_text(request_.amount)},
              {"metadata[order]", request_.order.hex()},
              {"metadata[payment]", payment_.id.hex()},
              {"metadata[refund]", request_.refund.hex()}};
    const Refund* refund = payment_.find_refund(request_.refund);
    if (refund && refund->reverses_transfer) {
      form.emplace_back("reverse_transfer", "true");
      if (has_fee()) form.emplace_back("refund_application_fee", "true");
    }
    const Exchange reply = post_refund(form);
    if (reply.is_refusal()) return RefusalReport{words(reply.error.code, "refused_by_gateway")};
    if (!reply.succeeded()) return reply.failure();
    const auto made = parse_refund(reply.body, client_.currency());
    if (!made) return made.error();
    if (!is_of_our_charge(reply.body) || made->id != request_.refund ||
        made->amount != request_.amount)
      return Anomaly{"the gateway's refund " + made->reference + " is not the one requested"};
    return RefundsReport{{*made}};
  }

  GatewayReply list_refunds() {
    GatewayReply reply = list<RefundsReport>("/v1/refunds", parse_refund);
    if (needs_failure_times(reply)) {
      GatewayReply timed = list<RefundsReport>("/v1/refunds", parse_refund,
                                               {{"expand[0]", "data.failure_balance_transaction"}});
      // A restricted key may lack the permission.
      if (!std::holds_alternative<Misconfigured>(timed)) reply = std::move(timed);
    }
    auto* listed = std::get_if<RefundsReport>(std::get_if<GatewayReport>(&reply));
    if (!listed || !could_send_again(*listed)) return reply;
    const Exchange charge{client_.get(charge_path())};
    if (!charge.succeeded()) return charge.failure();
    if (id_at(charge.body, "id") != payment_.detail)
      return Anomaly{"the gateway's reply is not the charge " + payment_.detail};
    if (const Money noted = read_other_refunds(charge.body); noted != Money{}) {
      listed->other_refunds = noted;
      listed->other_lines = read_other_lines(charge.body);
    }
    return reply;
  }

  // It sets a total, so it needs no idempotency key.
  GatewayReply note_other_refunds() {
    Form form;
    add_other_refunds(form, request_.amount, request_.purpose.lines);
    const Exchange reply{client_.post(charge_path(), {}, form)};
    if (!reply.succeeded()) return reply.failure();
    if (id_at(reply.body, "id") != payment_.detail ||
        read_other_refunds(reply.body) != request_.amount)
      return Anomaly{"the gateway did not note the other refunds of " + payment_.detail};
    return RefundsReport{{}, request_.amount};
  }

  template <class Report, class Item>
  GatewayReply list(const char* path, Parsed<Item> (*parse)(const Json&, const Currency&),
                    const Form& options = {}) {
    std::vector<Item> items;
    std::string cursor;
    for (int page = 0; page < pages_per_charge_max; ++page) {
      Form query{{"charge", payment_.detail}, {"limit", "100"}};
      query.insert(query.end(), options.begin(), options.end());
      if (!cursor.empty()) query.emplace_back("starting_after", cursor);
      const Exchange reply{client_.get(path, query)};
      if (!reply.succeeded()) return reply.failure();
      const auto next = next_cursor(reply.body, cursor);
      if (!next) return next.error();
      for (const Json& object : reply.body.at("data")) {
        auto item = parse(object, client_.currency());
        if (!item) return item.error();
        if (!is_of_our_charge(object))
          return Anomaly{"the gateway's object " + item->reference + " belongs to another charge"};
        items.insert(items.begin(), *std::move(item));  // oldest first
      }
      if (next->empty()) return Report{std::move(items)};
      cursor = *next;
    }
    return Anomaly{"the gateway lists too many refunds or disputes for " + payment_.detail};
  }

  GatewayReply reverse_transfer() {
    const Exchange charge{client_.get(charge_path())};
    if (!charge.succeeded()) return charge.failure();
    const auto id = id_at(charge.body, "transfer");
    if (id.empty() || id_at(charge.body, "id") != payment_.detail)
      return Anomaly{"the gateway shows no transfer for the charge " + payment_.detail};
    const auto path = "/v1/transfers/" + percent_encoded(id);
    const Exchange transfer{client_.get(path)};
    if (!transfer.succeeded()) return transfer.failure();
    if (const auto converted = parse_converted(transfer.body, client_.currency()))
      return reverse_converted(path, *converted, charge.body);
    const auto before =
        parse_amount(transfer.body, "transfer", "amount_reversed", client_.currency());
    if (!before) return before.error();
    if (*before >= request_.amount) return ReversalReport{*before};

    const Money missing{request_.amount.minor - before->minor};
    const Exchange reply = post_reversal(path, stripe_amount(*before, client_.currency()),
                                         stripe_amount(missing, client_.currency()));
    if (!reply.succeeded()) return reversal_failure(reply);
    const auto added = parse_amount(reply.body, "transfer_reversal", "amount", client_.currency());
    if (!added) return added.error();
    if (*added != missing) return Anomaly{"the gateway reversed another amount of " + id};
    return ReversalReport{Money{before->minor + added->minor}};
  }

 private:
  // Only the time of a failure tells whether the next refund repeated that one or added to it.
  bool needs_failure_times(const GatewayReply& reply) const {
    const auto* listed = std::get_if<RefundsReport>(std::get_if<GatewayReport>(&reply));
    if (!listed || listed->refunds.empty() || !payment_.books) return false;
    const auto is_new_failure = [&](const RefundReport& report) {
      return report.is_failed_dashboard_refund() &&
             std::ranges::none_of(payment_.refunds, [&](const Refund& known) {
               return known.reference == report.reference && known.has_bounced();
             });
    };
    return std::any_of(listed->refunds.begin(), listed->refunds.end() - 1, is_new_failure);
  }

  // False if all that is owed is on its way, which saves a request for most refunds.
  bool could_send_again(const RefundsReport& listed) const {
    if (!payment_.books) return false;
    std::int64_t unsent =
        -Balances{payment_.balances.value_or(std::vector<Posting>{})}[LedgerAccount::owed];
    for (const RefundReport& refund : listed.refunds) {
      if (refund.status == Refund::Status::failed) return true;
      const Refund* known = refund.id == RefundId{} ? nullptr : payment_.find_refund(refund.id);
      if (known && known->status <= Refund::Status::pending) unsent -= known->amount.minor;
    }
    return unsent > 0;
  }

  // The refund may have been sent without its purpose, before the payment's books were opened.
  Exchange post_refund(const Form& form) {
    const auto refund_key = key("refund") + "-" + request_.refund.hex();
    if (payment_.books) {
      Form with_purpose = form;
      add_purpose(with_purpose, request_.purpose);
      Exchange reply{client_.post("/v1/refunds", refund_key, with_purpose)};
      if (reply.error.type != "idempotency_error") return reply;
    }
    return Exchange{client_.post("/v1/refunds", refund_key, form)};
  }

  // Keyed by the state that was read: of two nodes that read the same, only one reverses. A key
  // replays its refusal for a day, so each refusal leads to a new one.
  Exchange post_reversal(const std::string& path, std::int64_t before, std::int64_t amount) {
    Form form{{"amount", std::to_string(amount)}};
    if (has_fee()) form.emplace_back("refund_application_fee", "true");
    std::string reversal_key = std::format("{}-{}", key("reversal"), before);
    if (payment_.books && payment_.books->refused_reversals > 0)
      reversal_key += std::format("-{}", payment_.books->refused_reversals);
    return Exchange{client_.post(path + "/reversals", reversal_key, form)};
  }

  static GatewayReply reversal_failure(const Exchange& reply) {
    if (!reply.is_refusal()) return reply.failure();
    return RefusalReport{words(reply.error.code, "refused_by_gateway")};
  }

  // The transfer is in the account's settlement currency, so the same proportion is reversed.
  GatewayReply reverse_converted(const std::string& path, const TransferUnits& transfer,
                                 const Json& charge) {
    const auto total = parse_amount(charge, "charge", "amount", client_.currency());
    if (!total) return total.error();
    if (transfer.reversed == transfer.amount) return ReversalReport{*total};
    const std::int64_t missing =
        share_of(transfer.amount, request_.amount.minor, total->minor) - transfer.reversed;
    if (missing <= 0) return ReversalReport{request_.amount};
    const Exchange reply = post_reversal(path, transfer.reversed, missing);
    if (!reply.succeeded()) return reversal_failure(reply);
    if (text_at(reply.body, "object") != "transfer_reversal" ||
        integer_at(reply.body, "amount") != missing)
      return Anomaly{"the gateway's reply is not the reversal that was requested"};
    return ReversalReport{request_.amount};
  }

  std::string key(const std::string& operation) const {
    return "usher-" + operation + "-" + payment_.id.hex();
  }
  std::string charge_path() const { return "/v1/charges/" + percent_encoded(payment_.detail); }
  std::string intent_path() const {
    return "/v1/payment_intents/" + percent_encoded(payment_.intent.id);
  }
  std::string amount_text(Money amount) const {
    return std::to_string(stripe_amount(amount, client_.currency()));
  }
  bool has_fee() const {
    return !payment_.terms.destination.empty() && payment_.terms.fee.minor > 0;
  }
  bool is_of_our_charge(const Json& object) const {
    return id_at(object, "charge") == payment_.detail;
  }

  GatewayReply report_intent(const Json& object) const {
    auto report = parse_intent(object, client_.currency());
    if (!report) return report.error();
    if (metadata_at(object, "payment") != payment_.id.hex() ||
        metadata_at(object, "order") != request_.order.hex())
      return Anomaly{"the metadata of " + report->id + " does not name this order and payment"};
    return *std::move(report);
  }

  // The intent's state, if the reply decides by it. An error can hide a success.
  std::optional<GatewayReply> intent_state(const Exchange& reply) {
    if (reply.succeeded()) return report_intent(reply.body);
    if (!reply.is_refusal()) return std::nullopt;
    const Json& intent = at_path(reply.body, {"error", "payment_intent"});
    if (reply.error.code == "payment_intent_unexpected_state")
      return intent.is_object() ? report_intent(intent) : retrieve_intent();
    if (at_path(intent, {"last_payment_error"}).is_object()) return report_intent(intent);
    return std::nullopt;
  }

  GatewayReply payment_failure(const Exchange& reply) const {
    if (!reply.is_refusal()) return reply.failure();
    if (reply.error.code == "insufficient_capabilities_for_transfer" ||
        reply.error.param.starts_with("transfer_data"))
      return RefusalReport{"The seller cannot receive payments at the moment. Nothing was charged.",
                           std::string{decline::payment_unavailable}};
    if (auto refusal = refusal_of_payment(reply)) return *std::move(refusal);
    return reply.failure();
  }

  // Repeating a refused confirmation would block the order for its whole hold, so the attempt ends.
  // An intent that this key cannot see (404) may have been paid, and stays undecided.
  GatewayReply confirmation_failure(const Exchange& reply) const {
    auto failure = payment_failure(reply);
    const auto* unrecognised = std::get_if<Misconfigured>(&failure);
    if (!unrecognised || !reply.is_refusal() || reply.http->status == 404) return failure;
    log::warn("the gateway refused to confirm a payment",
              {{"payment", payment_.id.hex()}, {"why", unrecognised->why}});
    return RefusalReport{"The card could not be used. Enter it again or try another card.",
                         std::string{decline::card_unusable}};
  }

  Client& client_;
  const Order::GatewayCall& request_;
  const Order::Payment& payment_;
};

}  // namespace

GatewayReply perform_call(Client& client, const Order::GatewayCall& request) {
  PaymentCalls calls{client, request};
  switch (request.endpoint) {
    case GatewayEndpoint::create_intent:
      return calls.create_intent();
    case GatewayEndpoint::confirm_intent:
      return calls.confirm_intent();
    case GatewayEndpoint::retrieve_intent:
      return calls.retrieve_intent();
    case GatewayEndpoint::cancel_intent:
      return calls.cancel_intent();
    case GatewayEndpoint::create_refund:
      return calls.create_refund();
    case GatewayEndpoint::list_refunds:
      return calls.list_refunds();
    case GatewayEndpoint::note_other_refunds:
      return calls.note_other_refunds();
    case GatewayEndpoint::list_disputes:
      return calls.list<DisputesReport>("/v1/disputes", parse_dispute);
    case GatewayEndpoint::reverse_transfer:
      return calls.reverse_transfer();
    default:
      return Misconfigured{"an order cannot call this endpoint"};
  }
}

}  // namespace usher::stripe
