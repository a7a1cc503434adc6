// What the operator decides about money: instructions for an order or a show, and a payout run.
#include <array>

#include "actors/market/ledger/books.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/ledger/payouts.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/show_service.hpp"
#include "http/accounts/access.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/front/end_turn.hpp"
#include "http/front/json.hpp"
#include "http/sales/payment_access.hpp"

namespace usher::http {
namespace instruction_routes {
namespace {

struct KnownInstruction {
  Order::Instruction instruction = Order::Instruction::pay;
  AuditAction action = AuditAction::pay_debt;
};

const Form<KnownInstruction> instruction_form{
    code::invalid_instruction,
    {{"instruction",
      {},
      as::Choice<KnownInstruction>{
          {{"pay", {Order::Instruction::pay, AuditAction::pay_debt}},
           {"release", {Order::Instruction::release, AuditAction::release_payout}},
           {"accept", {Order::Instruction::accept, AuditAction::accept_opening}}},
          phrase("Instruction must be pay, release or accept")},
      itself}}};

RouteTask<KnownInstruction> read_instruction(Context& context, const Request& request) {
  const auto body = co_await json_body(context, request);
  co_return co_await instruction_form.read(body);
}

// POST /api/admin/orders/:id/instructions {instruction, reason}
//   ->  200 | 400 | 401 | 404 | 409 | 503
Reply post_for_order(Context& context, const Request& request, const KnownInstruction& told,
                     const OrderId& id) {
  co_await context.market.orders.get(id, context.deadline());
  co_await refuse_unless_audited(context, request, told.action, id.hex());
  const auto order =
      co_await instruct_order(context.call_by(Principal::the_operator()), id, told.instruction);
  const SaleViewer viewer{.is_seller = true, .is_operator = true};
  co_return co_await render_sale(context, id, order, viewer);
}

// Work of many steps may have taken effect before one of them failed.
Response partly_done(const Refusal& refusal) {
  const bool never_began =
      is(refusal, Rejection::awaits_reconciliation) || refusal.code == awaits_upgrade_code;
  return problem(never_began ? refusal : failed_with(Failure::unknown).error());
}

Response changed_orders(std::size_t count) {
  return private_json(200, json_of([count](JsonWriter& json) {
                        json.begin_object().field("changed", count).end_object();
                      }));
}

// POST /api/admin/shows/:id/instructions {instruction, reason}
//   ->  200 | 400 | 401 | 404 | 409 | 503
Reply post_for_show(Context& context, const Request& request, const KnownInstruction& told,
                    const ShowId& id) {
  co_await context.market.shows.get(id, context.deadline());
  co_await refuse_unless_audited(context, request, told.action, id.hex());
  end_turn(request);
  const auto changed = co_await attempt(
      instruct_show(context.call_by(Principal::the_operator()), id, told.instruction));
  co_return changed ? changed_orders(*changed) : partly_done(changed.error());
}

Reply replay_for_show(Context&, const Request&) { co_return changed_orders(0); }

// POST /api/admin/payouts  ->  204 | 400 | 401 | 409 | 503
Reply post_payouts(Context& context, const Request& request) {
  if (!context.options.connect) {
    const auto earlier = co_await context.market.ledger.unpaid_payees();
    if (earlier.empty()) co_return without_connect();
  }
  end_turn(request);
  const auto settled =
      co_await attempt(settle_with_all(context.call_by(Principal::the_operator())));
  co_return settled ? no_content() : partly_done(settled.error());
}

}  // namespace
}  // namespace instruction_routes

void add_instruction_routes(Routes& routes) {
  routes
      .on("POST", "/api/admin/orders/:id/instructions",
          takes(instruction_routes::instruction_form, reason_form),
          {instruction_routes::post_for_order, operator_only, instruction_routes::read_instruction,
           path_id<OrderId>},
          replayed_by(replay_sale))
      .on("POST", "/api/admin/shows/:id/instructions",
          takes(instruction_routes::instruction_form, reason_form),
          {instruction_routes::post_for_show, operator_only, instruction_routes::read_instruction,
           path_id<ShowId>},
          replayed_by(instruction_routes::replay_for_show))
      .on("POST", "/api/admin/payouts", {instruction_routes::post_payouts, operator_only},
          harmless_repeats);
}

}  // namespace usher::http
