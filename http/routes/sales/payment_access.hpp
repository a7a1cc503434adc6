// What the payment, refund and seller routes share.
#pragma once

#include <optional>
#include <utility>

#include "actors/market/sales/payment_service.hpp"
#include "http/routes/context.hpp"
#include "http/views/sale_view.hpp"
#include "service/ask.hpp"

namespace usher::http {

// Awaits a method of the market's PaymentService: `arguments`, then the callback.
template <class T, class Method, class... Arguments>
asio::awaitable<Answered<T>> ask_payments(Context& context, Method method, Arguments... arguments) {
  auto start = [service = context.market.payments(), method, arguments...](Callback<T> done) {
    if (!service) return done(failed_with(Failure::unavailable));
    (service->*method)(arguments..., std::move(done));
  };
  return answer_of<T>(std::move(start));
}

[[nodiscard]] inline TimeMs gateway_deadline(const Context& context) {
  return context.market.now() + context.options.payment_wait_ms;
}

[[nodiscard]] asio::awaitable<Answered<Seen<Order>>> sync_payment(Context& context,
                                                                  PaymentLocation payment,
                                                                  SyncTopic topic);

struct SaleAccess {
  OrderId id;
  Seen<Order> order;
  SaleViewer viewer;
  std::optional<UserId> user;  // nullopt: the operator
};
// The order in the path, for its buyer, its seller or the operator; otherwise 401, 404 or 503.
[[nodiscard]] asio::awaitable<tl::expected<SaleAccess, Response>> access_sale(
    Context& context, const Request& request);

}  // namespace usher::http
