// For the operator: starts and shows this node's comparison of the gateway with the journal.
#include "actors/market/ledger/reconciler.hpp"
#include "http/core/context.hpp"
#include "http/core/inputs.hpp"
#include "http/front/json.hpp"

namespace usher::http {
namespace {

std::string_view run_state(ReconciliationStatus::State state) {
  switch (state) {
    case ReconciliationStatus::State::idle:
      return "idle";
    case ReconciliationStatus::State::running:
      return "running";
    case ReconciliationStatus::State::done:
      return "done";
    case ReconciliationStatus::State::failed:
      break;
  }
  return "failed";
}

void write_difference(JsonWriter& json, const PaymentDifference& difference) {
  json.begin_object().field("kind", difference.kind);
  if (difference.order) json.field("orderId", difference.order->hex());
  json.field("paymentId", difference.payment.hex()).field("gatewayId", difference.gateway_id);
  json.field("detail", difference.detail).field("repaired", difference.repaired).end_object();
}

std::string reconciliation_json(const ReconciliationStatus& status) {
  return json_of([&](JsonWriter& json) {
    json.begin_object().field("state", run_state(status.state));
    json.field("gatewayObjects", status.gateway_objects);
    json.field("gatewayPayments", status.gateway_payments).field("orders", status.orders);
    json.key("differences").array(status.differences, write_difference);
    if (status.state == ReconciliationStatus::State::done)
      json.field("comparedBalances", status.compared_balances)
          .field("restorePending", status.restore_pending)
          .field("awaitingConfirmation", status.awaiting_confirmation);
    if (!status.error.empty()) json.field("error", status.error);
    json.end_object();
  });
}

// GET, POST /api/admin/payments/reconciliation  ->  200, 202 | 401 | 404
Reply serve_reconciliation(Context& context, const Request& request) {
  Reconciler* reconciler = context.services.reconciler;
  if (!reconciler) co_return not_found();
  const bool starts = request.method == "POST";
  const bool is_only_copy = request.query_param("originalStopped") == "true";
  if (starts)
    reconciler->start(is_only_copy ? RunStarter::operator_of_only_copy : RunStarter::shop_operator);
  co_return private_json(starts ? 202 : 200, reconciliation_json(reconciler->status()));
}

}  // namespace

void add_reconciliation_routes(Routes& routes) {
  for (const char* method : {"GET", "POST"})
    routes.on(method, "/api/admin/payments/reconciliation", {serve_reconciliation, operator_only},
              harmless_repeats);
}

}  // namespace usher::http
