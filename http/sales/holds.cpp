// Unpaid orders, as the seller and the operator see and end them.
#include "actors/market/organisations/membership.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/show_summary.hpp"
#include "http/accounts/access.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/preconditions.hpp"
#include "http/core/sessions.hpp"
#include "http/front/json.hpp"

namespace usher::http {
namespace hold_routes {
namespace {

void write_hold(JsonWriter& json, const HeldOrder& order) {
  json.begin_object().field("orderId", order.id.hex()).field("userId", order.buyer.text);
  json.field("quantity", order.tickets).field("expiresAt", iso_time(order.deadline)).end_object();
}

// GET /api/shows/:id/holds?limit&after  ->  200 | 400 | 401 | 404 | 503
Reply list_holds(Context& context, const Request& request, const Principal& caller,
                 const ShowId& id) {
  const std::string path = "/api/shows/" + id.hex() + "/holds";
  const auto paging = co_await Paged{}.at(path, context, request);
  const auto show = co_await show_summary_for(context.call_by(caller), Action::end_hold, id);
  if (show.is_draft) co_return private_json(200, "[]");
  const Allocator::Command wanted =
      Allocator::ReadHolds{OrderId::parse(paging.wanted.after.value_or("")), paging.wanted.limit};
  const auto found = co_await context.market.allocation.allocate(id, wanted, context.deadline());
  const std::vector<HeldOrder>& holds = found.state->holds;
  auto response =
      private_json(200, json_of([&](JsonWriter& json) { json.array(holds, write_hold); }));
  if (holds.size() == paging.wanted.limit) paging.link(response, request, holds.back().id.hex());
  co_return response;
}

// DELETE /api/orders/:id/hold {reason}  ->  204 | 400 | 401 | 404 | 412 | 503
// Only the operator gives a reason.
Reply delete_hold(Context& context, const Request& request, const Principal& caller,
                  const OrderId& id) {
  const auto sale = co_await read_sale(context.market, id, context.deadline());
  const auto allowed =
      co_await authorise(context.call_by(caller), Action::end_hold, sale.first_seller());
  const auto version =
      co_await required_version<Order>(context, request, context.market.orders, id);
  if (caller.is_operator)
    co_await refuse_unless_audited(context, request, AuditAction::end_hold, id.hex());
  co_await end_hold(context.call_by(allowed), id, version);
  co_return no_content();
}

}  // namespace
}  // namespace hold_routes

void add_hold_routes(Routes& routes) {
  routes
      .on("GET", "/api/shows/:id/holds",
          {hold_routes::list_holds, caller_or_operator, path_id<ShowId>})
      .on("DELETE", "/api/orders/:id/hold", takes(reason_form),
          {hold_routes::delete_hold, caller_or_operator, path_id<OrderId>}, Conditions::judged);
}

}  // namespace usher::http
