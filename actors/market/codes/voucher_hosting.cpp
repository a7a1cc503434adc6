#include "actors/market/codes/voucher_hosting.hpp"

#include "actors/market/core/answers.hpp"
#include "actors/market/core/options.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/outbox.hpp"

namespace usher {

std::vector<ViewRow> Hosted<Voucher>::rows(const VoucherId& id, const Voucher::State& state) {
  ByteWriter key;
  key.text(state.seller.text).sorted_i64(state.created_at).raw(raw_key(id));
  return {{View::vouchers_by_seller, key.take()}};
}

void Hosted<Voucher>::perform(const Outbox& outbox, const VoucherId& id, const Voucher::Effect&) {
  static_cast<const MarketGauges&>(outbox.runtime().gauges).check_uses(id);
}

void Hosted<Voucher>::explain(Refusal& refusal, const Voucher::State* state,
                              const Voucher::Command&) {
  if (is(refusal, Rejection::invalid_code))
    refusal.detail = "A code without a limit does not count its uses. Make a new code with a limit";
  if (is(refusal, Rejection::code_used_up) && state &&
      state->used < state->terms.uses_max.value_or(state->used + 1))
    refusal.detail =
        "Unpaid orders hold the remaining uses of this code. Try again later, or order without it";
}

template struct Compiled<Voucher>;

}  // namespace usher
