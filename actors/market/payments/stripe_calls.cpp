#include "actors/market/payments/stripe_calls.hpp"

#include <utility>

#include "actors/market/domain/sales/decline.hpp"
#include "actors/market/payments/stripe_amounts.hpp"
#include "actors/market/payments/stripe_answers.hpp"
#include "actors/market/payments/stripe_objects.hpp"
#include "base/hex.hpp"
#include "base/log/log.hpp"

namespace usher::stripe {
namespace {

constexpr std::size_t title_bytes_max = 500;  // Stripe's limit for a metadata value
constexpr int pages_per_charge_max = 10;      // of a hundred refunds or disputes

std::string shortened_title(const std::string& title) {
  if (title.size() <= title_bytes_max) return title;
  std::size_t end = title_bytes_max;
  while (end > 0 && (static_cast<unsigned char>(title[end]) & 0xC0) == 0x80) --end;  // UTF-8
  return title.substr(0, end);
}

// One response, parsed.
struct Exchange {
  explicit Exchange(HttpResult result)
      : http(std::move(result)),
        body(http ? parsed(http->body) : Json()),
        error(error_of(body).value_or(Error{})) {}

  [[nodiscard]] bool succeeded() const { return http && is_success(http->status); }
  [[nodiscard]] bool is_undecided() const {
    return !http || http->should_retry.value_or(false) || is_passing(http->status, error) ||
           error.type == "idempotency_error";
  }
  // Stripe understood the request and refused it.
  [[nodiscard]] bool is_refusal() const {
    return !is_undecided() && http->status != 401 && http->status != 403 && !error.type.empty();
  }
  // For a failure that the call has no special handling for.
  [[nodiscard]] GatewayReply failure() const {
    if (!http) return Unknown{"no answer: " + http.error().why};
    if (http->status == throttled_status) return Throttled{};
    if (is_undecided()) return Unknown{describe(*http, body)};
    return Misconfigured{describe(*http, body)};
  }

  HttpResult http;
  Json body;
  Error error;
};

class PaymentCalls {
 public:
  PaymentCalls(Client& client, const Order::GatewayCall& request)
      : client_(client), request_(request), payment_(request.payment) {}

  GatewayReply create_intent() {
    if (request_.amount.minor % stripe_limits(client_.currency()).step != 0)
      return RefusalReport{"This price cannot be charged exactly. Nothing was charged.",
                           std::string{decline::payment_unavailable}};
    const auto title = shortened_title(request_.title);
    Form form{{"amount", amount_text(request_.amount)},
              {"currency", std::string{client_.currency().code}},
              {"allowed_payment_method_types[0]", "card"},
              // The default, automatic_async, reports success before the transfer exists.
              {"capture_method", "automatic"},
              {"description", title + " (order " + request_.order.hex() + ")"},
              {"metadata[order]", request_.order.hex()},
              {"metadata[payment]", payment_.id.hex()},
              {"metadata[ticket]", title}};
    if (!payment_.terms.destination.empty())
      form.emplace_back("transfer_data[destination]", payment_.terms.destination);
    if (has_fee()) form.emplace_back("application_fee_amount", amount_text(payment_.terms.fee));
    const Exchange reply{client_.post("/v1/payment_intents", key("intent"), form)};
    return reply.succeeded() ? report_intent(reply.body) : payment_failure(reply);
  }

  GatewayReply confirm_intent() {
    std::string method = payment_.token;
    if (!method.starts_with("pm_")) {
      const Exchange made{client_.post("/v1/payment_methods", key("method"),
                                       {{"type", "card"}, {"card[token]", payment_.token}})};
      if (!made.succeeded()) return confirmation_failure(made);
      method = id_at(made.body, "id");
      if (method.empty()) return Anomaly{"the gateway's reply is not a valid payment_method"};
    }
    const Exchange reply{client_.post(intent_path() + "/confirm", key("confirm"),
                                      {{"payment_method", method}, {"use_stripe_sdk", "true"}})};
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
    const Exchange reply{
        client_.post("/v1/refunds", key("refund") + "-" + request_.refund.hex(), form)};
    if (reply.is_refusal()) return RefusalReport{words(reply.error.code, "refused_by_gateway")};
    if (!reply.succeeded()) return reply.failure();
    const auto made = parse_refund(reply.body, client_.currency());
    if (!made) return made.error();
    if (!is_of_our_charge(reply.body) || made->id != request_.refund ||
        made->amount != request_.amount)
      return Anomaly{"the gateway's refund " + made->reference + " is not the one requested"};
    return RefundsReport{{*made}};
  }

  template <class Report, class Item>
  GatewayReply list(const char* path, Parsed<Item> (*parse)(const Json&, const Currency&)) {
    std::vector<Item> items;
    std::string cursor;
    for (int page = 0; page < pages_per_charge_max; ++page) {
      Form query{{"charge", payment_.detail}, {"limit", "100"}};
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
    const Exchange charge{client_.get("/v1/charges/" + percent_encoded(payment_.detail))};
    if (!charge.succeeded()) return charge.failure();
    const auto id = id_at(charge.body, "transfer");
    if (id.empty() || id_at(charge.body, "id") != payment_.detail)
      return Anomaly{"the gateway shows no transfer for the charge " + payment_.detail};
    const auto path = "/v1/transfers/" + percent_encoded(id);
    const Exchange transfer{client_.get(path)};
    if (!transfer.succeeded()) return transfer.failure();
    const auto before =
        parse_amount(transfer.body, "transfer", "amount_reversed", client_.currency());
    if (!before) return before.error();
    if (*before >= request_.amount) return ReversalReport{*before};

    Form form{{"amount", amount_text(Money{request_.amount.minor - before->minor})}};
    if (has_fee()) form.emplace_back("refund_application_fee", "true");
    // Keyed by the state that was read: of two nodes that read the same, only one reverses.
    const Exchange reply{
        client_.post(path + "/reversals", key("reversal") + "-" + amount_text(*before), form)};
    if (!reply.succeeded()) return reply.failure();
    const auto added = parse_amount(reply.body, "transfer_reversal", "amount", client_.currency());
    if (!added) return added.error();
    return ReversalReport{Money{before->minor + added->minor}};
  }

 private:
  std::string key(const std::string& operation) const {
    return "usher-" + operation + "-" + payment_.id.hex();
  }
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
    // Errors about the card and the amount are the same as in the charges API.
    const auto outcome = read_charge(*reply.http, AskedCharge{payment_.id});
    if (const auto* refusal = std::get_if<Order::Refused>(&outcome))
      return RefusalReport{refusal->reason, refusal->code};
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
      return calls.list<RefundsReport>("/v1/refunds", parse_refund);
    case GatewayEndpoint::list_disputes:
      return calls.list<DisputesReport>("/v1/disputes", parse_dispute);
    case GatewayEndpoint::reverse_transfer:
      return calls.reverse_transfer();
    default:
      return Misconfigured{"an order cannot call this endpoint"};
  }
}

}  // namespace usher::stripe
