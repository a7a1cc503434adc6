#include "actors/market/codes/code_uses.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/show_service.hpp"
#include "actors/runtime/tasks/task_group.hpp"

namespace usher {
namespace code_uses {
namespace {

constexpr std::size_t checks_at_once = 200;

Task<Seen<Voucher>> tell(const Invocation& call, const VoucherId& id, Voucher::Command command) {
  return call.market.ask<Voucher>(id, std::move(command), call.ask_options());
}

VoucherId sibling_of(const VoucherId& first, const Voucher::Scope& scope) {
  return id_from_hash<VoucherId>(first.hex(), scope.hex());
}

bool was_placed_by(const Order::State& order, const OrderId& attempt) {
  return order.show && order.show->code && order.show->code->attempt == attempt;
}

// It is overdue, so an order that does not exist can no longer be placed (V2).
Task<Seen<Voucher>> check(Invocation call, VoucherId id, Voucher::Reservation reserved) {
  const auto order = co_await attempt(call.market.orders.get(reserved.order, call.deadline()));
  if (!order && !is(order.error(), Rejection::not_found)) co_return std::unexpected{order.error()};
  Voucher::Command outcome = Voucher::Settle{reserved.attempt, false};
  if (order && was_placed_by(*order->state, reserved.attempt)) {
    const Order::State& state = *order->state;
    const TimeMs later = std::max(state.hold_until(), call.market.now()) + Voucher::check_margin_ms;
    if (state.has_ended())
      outcome = Voucher::Settle{reserved.attempt, state.status == Order::Status::complete};
    else
      outcome = Voucher::Postpone{reserved.attempt, later};
  }
  co_return co_await tell(call, id, outcome);
}

}  // namespace
}  // namespace code_uses

Answered<void> FoundCode::check(TimeMs now) const {
  if (const auto why = voucher->terms.why_not_valid(now); !why.empty())
    return rejected_as(Rejection::invalid_code, why);
  if (voucher->terms.uses_max && voucher->used >= *voucher->terms.uses_max)
    return rejected_as(Rejection::code_used_up);
  return {};
}

Task<FoundCode> find_code(Invocation call, ShowId show, std::string text) {
  const auto seen = co_await call.market.shows.get_cached(show);
  if (!seen.state->was_published || seen.state->is_taken_down)
    co_return rejected_as(Rejection::not_found);
  const VoucherId id = voucher_named(seen.state->seller, text);
  const auto found = co_await attempt(read_voucher(call, id));
  if (!found && !is(found.error(), Rejection::not_found)) co_return std::unexpected{found.error()};
  if (!found) co_return rejected_as(Rejection::unknown_code);
  std::vector<Voucher::Scope> scopes(1, show);
  if (const auto& origin = seen.state->origin) scopes.emplace_back(origin->production.bytes());
  scopes.emplace_back();
  Answered<FoundCode> best = rejected_as(Rejection::unknown_code);
  for (const Voucher::Scope& scope : scopes) {
    FoundCode code{id, found->state, seen.state};
    if (found->state->has_sibling(scope)) {
      code.id = code_uses::sibling_of(id, scope);
      const auto sibling = co_await attempt(read_voucher(call, code.id));
      if (!sibling && is(sibling.error(), Rejection::not_found)) continue;
      if (!sibling) co_return std::unexpected{sibling.error()};
      code.voucher = sibling->state;
    }
    const Voucher::Terms& terms = code.voucher->terms;
    if (terms.scope() != scope || !terms.is_for(show, *seen.state)) continue;
    if (terms.why_not_valid(call.market.now()).empty()) co_return code;
    if (!best) best = std::move(code);
  }
  co_return best;
}

Task<VoucherRow> create_code(Invocation call, Voucher::Create wanted) {
  VoucherId id = voucher_named(wanted.seller, wanted.text);
  auto created = co_await attempt(code_uses::tell(call, id, wanted));
  if (!created && is(created.error(), Rejection::code_exists)) {
    const Voucher::AddSibling add{wanted.terms.scope()};
    co_await code_uses::tell(call, id, add);
    id = code_uses::sibling_of(id, add.scope);
    created = co_await attempt(code_uses::tell(call, id, wanted));
  }
  if (!created) co_return std::unexpected{created.error()};
  co_return VoucherRow{id, created->version, *created->state};
}

Task<Seen<Voucher>> edit_code(Invocation call, VoucherRow known, Voucher::Terms terms) {
  const Voucher::State& voucher = known.state;
  if (terms.scope() != voucher.terms.scope() &&
      known.id != voucher_named(voucher.seller, voucher.text))
    co_return rejected_as(Rejection::invalid_code,
                          phrase("You have this code more than once, so this one must keep its "
                                 "show. Add the code again for the other show"));
  const Voucher::Edit edit{voucher.seller, std::move(terms)};
  co_return co_await code_uses::tell(call, known.id, edit);
}

Task<Seen<Allocator>> hold_with_code(Invocation call, ShowId show, Allocator::Hold hold,
                                     FoundCode code) {
  co_await code.check(call.market.now());
  const TimeMs place_by = call.deadline() + call.step_ms;
  UsedCode used{code.id, code.voucher->text, {}};
  if (code.voucher->terms.uses_max) {
    used.attempt = call.market.ids.new_order_id(show.slot());
    const Voucher::Command reserve = Voucher::Reserve{*used.attempt, hold.order, place_by};
    co_await code_uses::tell(call, code.id, reserve);
  }
  hold.grant = Grant{used, code.voucher->terms, place_by};
  const Allocator::Command command = std::move(hold);
  auto held = co_await attempt(call.market.allocation.allocate(show, command, call.deadline()));
  if (!used.attempt) co_return held;
  // After a failure the order may exist all the same, so the reminder decides.
  const bool is_unused = held ? !code_uses::was_placed_by(held->state->order.value(), *used.attempt)
                              : std::holds_alternative<Rejection>(held.error().why);
  const Voucher::Command release = Voucher::Settle{*used.attempt, false};
  if (is_unused) co_await attempt(code_uses::tell(call, code.id, release));
  co_return held;
}

Task<std::size_t> check_uses(Invocation call, VoucherId id, UsesToCheck uses) {
  std::vector<Task<Seen<Voucher>>> checks;
  for (const Voucher::Reservation& each : uses.reservations)
    if (each.check_at <= call.market.now() && checks.size() < code_uses::checks_at_once)
      checks.push_back(code_uses::check(call, id, each));
  co_return co_await usher::all_of(std::move(checks));
}

}  // namespace usher
