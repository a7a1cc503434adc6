#include "http/routes/sales/payment_access.hpp"

#include "actors/market/ledger/books.hpp"
#include "http/front/json.hpp"
#include "http/routes/occasions.hpp"
#include "http/routes/sessions.hpp"
#include "http/views/problem.hpp"

namespace usher::http {

asio::awaitable<Answered<Seen<Order>>> sync_payment(Context& context, PaymentLocation payment,
                                                    SyncTopic topic) {
  const Invocation call{context.market, Principal::the_operator(), context.options.payment_wait_ms};
  return result_of(sync_order(call, payment, topic));
}

asio::awaitable<tl::expected<SaleAccess, Response>> access_sale(Context& context,
                                                                const Request& request) {
  auto asking_who = any_caller(context, request);
  const auto known = co_await std::move(asking_who);
  if (!known) co_return tl::unexpected{known.error()};
  Principal caller = *known;
  const auto id = OrderId::parse(request.path_param("id"));
  if (!id) co_return tl::unexpected{not_found()};
  auto reading = result_of(view_sale(context.call_by(caller), *id));
  const auto sale = co_await std::move(reading);
  if (!sale) co_return tl::unexpected{problem(sale.error())};
  const bool is_buyer = may(caller, Action::view_order, sale->order.state->buyer);
  const SaleViewer viewer{.is_buyer = is_buyer,
                          .is_seller = !is_buyer || may(caller, Action::view_sale, sale->seller),
                          .is_operator = caller.is_operator};
  SaleAccess access{*sale, *id, std::move(caller), viewer};
  co_return access;
}

asio::awaitable<Response> render_sale(Context& context, OrderId id, Seen<Order> order,
                                      SaleViewer viewer) {
  auto dating = occasions_for(context, *order.state);
  const Occasions shows = co_await std::move(dating);
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           write_sale(json, id, *order.state, viewer, context.options.currency(),
                                      shows);
                         }));
}

asio::awaitable<Response> replay_sale(Context& context, const Request& request) {
  auto accessing = access_sale(context, request);
  const auto sale = co_await std::move(accessing);
  if (!sale) co_return sale.error();
  auto rendering = render_sale(context, sale->id, sale->order, sale->viewer);
  co_return co_await std::move(rendering);
}

}  // namespace usher::http
