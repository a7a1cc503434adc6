// Runs a GatewayAdmin call on the gateway's workers, within the rate limit.
#pragma once

#include <functional>
#include <memory>
#include <utility>

#include "actors/market/market.hpp"
#include "actors/market/payments/gateway_admin.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// `work` may outlive the caller, so it must own its arguments.
template <class T>
void call_paced(PaymentService& service, GatewayEndpoint endpoint,
                std::function<AdminResult<T>()> work, TimeMs deadline,
                std::function<void(AdminResult<T>)> done) {
  const auto result = std::make_shared<AdminResult<T>>();
  auto paced = [result, work = std::move(work)] {
    *result = work();
    return result->has_value() || result->error().kind != AdminFailure::Kind::throttled;
  };
  service.run_paced(endpoint, std::move(paced), deadline)
      .start([result, done = std::move(done)](Answered<std::monostate> ran) {
        if (ran) return done(std::move(*result));
        done(std::unexpected{AdminFailure{"the gateway call did not finish in time"}});
      });
}

// The gateway's definite refusal is a result. Anything else that fails is Failure::unknown.
template <class T>
Task<AdminResult<T>> at_gateway(Invocation call, GatewayEndpoint endpoint,
                                std::function<AdminResult<T>()> work) {
  return from_callback<AdminResult<T>>(
      [call, endpoint, work = std::move(work)](const Callback<AdminResult<T>>& done) {
        call_paced<T>(call.market.payments, endpoint, work, call.deadline(),
                      [done](AdminResult<T> result) {
                        if (!result && result.error().kind != AdminFailure::Kind::rejected)
                          return done(failed_with(Failure::unknown));
                        done(Answered<AdminResult<T>>{std::in_place, std::move(result)});
                      });
      });
}

}  // namespace usher
