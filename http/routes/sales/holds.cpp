// Unpaid orders, as the seller and the operator see and end them.
#include <utility>

#include "actors/market/organisations/membership.hpp"
#include "actors/market/sales/order_access.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/show_summary.hpp"
#include "http/front/json.hpp"
#include "http/routes/accounts/access.hpp"
#include "http/routes/listing.hpp"
#include "http/routes/preconditions.hpp"
#include "http/routes/sessions.hpp"

namespace usher::http {
namespace hold_routes {
namespace {

void write_hold(JsonWriter& json, const HeldOrder& order) {
  json.begin_object().field("orderId", order.id.hex()).field("userId", order.buyer.text);
  json.field("quantity", order.tickets).field("expiresAt", iso_time(order.deadline)).end_object();
}

// GET /api/shows/:id/holds?limit&after  ->  200 | 400 | 401 | 404 | 503
asio::awaitable<Response> list_holds(Context& context, const Request& request) {
  auto asking_who = caller_or_operator(context, request);
  const auto caller = co_await std::move(asking_who);
  if (!caller) co_return caller.error();
  const auto id = ShowId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  const std::string path = "/api/shows/" + id->hex() + "/holds";
  const auto scope = scope_of(context.history(), request, path);
  const auto page = read_page(request, context.options.pages, scope);
  if (!page) co_return list_problem(page.error());
  auto reading = result_of(show_summary_for(context.call_by(*caller), Action::end_hold, *id));
  const auto show = co_await std::move(reading);
  if (!show) co_return problem(show.error());
  if (show->is_draft) co_return private_json(200, "[]");
  const Allocator::Command wanted =
      Allocator::ReadHolds{OrderId::parse(page->after.value_or("")), page->limit};
  auto listing = result_of(context.market.allocation, &AllocationService::allocate, *id, wanted,
                           context.deadline());
  const auto found = co_await std::move(listing);
  if (!found) co_return problem(found.error());
  const std::vector<HeldOrder>& holds = found->state->holds;
  auto response =
      private_json(200, json_of([&](JsonWriter& json) { json.array(holds, write_hold); }));
  if (holds.size() == page->limit)
    add_next_link(response, request, path, scope, holds.back().id.hex(), context.options.pages);
  co_return response;
}

// DELETE /api/orders/:id/hold {reason}  ->  204 | 400 | 401 | 404 | 412 | 503
// Only the operator gives a reason.
asio::awaitable<Response> delete_hold(Context& context, const Request& request) {
  auto asking_who = caller_or_operator(context, request);
  const auto caller = co_await std::move(asking_who);
  if (!caller) co_return caller.error();
  const auto id = OrderId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  auto reading = result_of(read_sale(context.market, *id, context.deadline()));
  const auto sale = co_await std::move(reading);
  if (!sale) co_return problem(sale.error());
  auto checking =
      result_of(authorise(context.call_by(*caller), Action::end_hold, sale->first_seller()));
  const auto allowed = co_await std::move(checking);
  if (!allowed) co_return problem(allowed.error());
  auto judging = required_version<Order>(context, request, context.market.orders, *id);
  const auto version = co_await std::move(judging);
  if (!version) co_return version.error();
  if (caller->is_operator) {
    auto auditing = refuse_unless_audited(context, request, AuditAction::end_hold, id->hex());
    const auto refusal = co_await std::move(auditing);
    if (refusal) co_return *refusal;
  }
  auto ending = result_of(end_hold(context.call_by(*allowed), *id, *version));
  const auto ended = co_await std::move(ending);
  co_return ended ? no_content() : problem(ended.error());
}

}  // namespace
}  // namespace hold_routes

void add_hold_routes(Routes& routes) {
  routes.on("GET", "/api/shows/:id/holds", hold_routes::list_holds)
      .on("DELETE", "/api/orders/:id/hold", hold_routes::delete_hold, Conditions::judged);
}

}  // namespace usher::http
