// Between the orders and the payment gateway: one request at a time per payment, on a bounded pool
// of workers, the outcome sent back to the order as a command. An unknown outcome is not sent: the
// order's reminder asks again. While all workers are busy, requests wait here (gateway_line.hpp):
// what is to be asked, and whether at all, is decided when their turn comes.
//
// "Again" is safe while the gateway remembers the key. Then, and as soon as an answer is late, the
// gateway is asked what it knows instead; "nothing" is believed when the last attempt is long ago.
// An order waits for none of this longer than `let_go_after_ms`, or its own deadline.
#pragma once

#include <caf/actor.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/fwd.hpp>
#include <functional>
#include <string>

#include "actors/market/core/options.hpp"
#include "actors/market/payments/gateway_line.hpp"
#include "actors/market/payments/gateway_pacer.hpp"
#include "actors/runtime/runtime.hpp"

namespace usher {

// `log` (may be empty) is told of unknown outcomes. Takes AskGateway, Stop.
// This actor serves the charges API; it passes each GatewayCall on to `scheduler`.
caf::actor spawn_gateway_actor(caf::actor_system& system, const Runtime& runtime,
                               const MarketOptions& options, MarketGauges& gauges,
                               PaymentGateway& gateway, std::function<void(const std::string&)> log,
                               GatewayPacer* pacer = nullptr, caf::actor scheduler = {});

}  // namespace usher

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::AskGateway)
