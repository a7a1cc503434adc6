// The actor that makes the orders' gateway calls (Order::GatewayCall) within the rate limits, and
// returns each report as Order::Observe. It keeps nothing that matters: reminders repeat lost
// calls.
//
// Each endpoint has two queues, for orders and for waiting requests, and all queues take turns.
// Payments are served in the order in which they started, also after a 429 or a leader change. Time
// in a moving queue never counts towards `let_go_after_ms`.
#pragma once

#include <caf/actor.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/fwd.hpp>
#include <functional>
#include <memory>
#include <string>
#include <variant>

#include "actors/market/core/options.hpp"
#include "actors/market/payments/gateway_pacer.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/runtime/answers.hpp"
#include "base/trace.hpp"

namespace usher {

// From an order to the scheduler.
struct AskGateway {
  Order::GatewayCall call;
  Trace trace = current_trace();  // of the request that it follows from; a reminder has none
};

// See PaymentService::run_paced.
struct PacedWork {
  GatewayEndpoint endpoint = GatewayEndpoint::retrieve_intent;
  std::function<bool()> work;
  DurationMs wait_ms_max = 0;
  Callback<std::monostate> done;
  Trace trace = current_trace();
  // Set for a read of one payment: where `work` leaves its reply. Such reads share one call while
  // it is still queued, so repeating one takes no turns from other payments.
  std::shared_ptr<GatewayReply> reply = nullptr;
  PaymentId payment = {};
};

// Answers with the call and as many of its addresses as it could read. Must not block.
using AddAddresses = std::function<void(Order::GatewayCall, Callback<Order::GatewayCall>)>;

// Takes AskGateway, PacedWork, and Stop.
caf::actor spawn_call_scheduler(caf::actor_system& system, const Runtime& runtime,
                                const MarketOptions& options, MarketGauges& gauges,
                                PaymentGateway& gateway, GatewayPacer& pacer,
                                AddAddresses add_addresses);

// Makes one gateway call and checks the reply before an order may see it.
// Blocks. A report about another intent or amount becomes an Anomaly. A payment made in another
// mode never reaches the gateway. Failures are counted and logged; `log` may be empty.
[[nodiscard]] GatewayReply checked_call(PaymentGateway& gateway, const Order::GatewayCall& call,
                                        MarketGauges& gauges,
                                        const std::function<void(const std::string&)>& log);

}  // namespace usher

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::AskGateway)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::PacedWork)
