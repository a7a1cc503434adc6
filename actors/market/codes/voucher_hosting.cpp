#include "actors/market/codes/voucher_hosting.hpp"

#include <algorithm>
#include <set>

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

void Hosted<Voucher>::perform(const Outbox& outbox, const VoucherId& id,
                              const Voucher::Effect& effect) {
  static_cast<const MarketGauges&>(outbox.runtime().gauges).check_uses(id, effect);
}

void Hosted<Voucher>::explain(Refusal& refusal, const Voucher::State* state,
                              const Voucher::Command&) {
  if (is(refusal, Rejection::invalid_code))
    set_message(
        refusal,
        phrase("A code without a limit does not count its uses. Make a new code with a limit"));
  if (is(refusal, Rejection::code_used_up) && state &&
      state->used < state->terms.uses_max.value_or(state->used + 1))
    set_message(refusal, phrase("Unpaid orders hold the remaining uses of this code. Try again "
                                "later, or order without it"));
}

// An attempt is open if its last event reserved it. So this reads the stream backwards, and stops
// at the oldest open reservation.
std::expected<AnyState, StorageError> Hosted<Voucher>::complete_state(
    const Journal& journal, ShardNumber shard, std::string_view stream, Version version,
    const AnyState& stored, Reach reach) {
  if (state_as<Voucher>(stored.get())->omitted == 0) return stored;
  if (reach == Reach::memory) return std::unexpected{StorageError::not_in_memory};
  const auto state = std::make_shared<Voucher::State>(*state_as<Voucher>(stored.get()));
  std::set<OrderId> seen;
  while (version > 0 && state->omitted > 0) {
    const Version page = std::min<Version>(version, replay_page_records);
    version -= page;
    const auto records = journal.read_stream(shard, stream, version, page);
    if (!records) return std::unexpected{records.error()};
    if (records->size() != page) return nullptr;
    for (auto each = records->rbegin(); each != records->rend() && state->omitted > 0; ++each) {
      const auto event = decode_event<Voucher>(each->type, each->schema, each->payload);
      if (!event) return nullptr;
      if (const auto* settled = std::get_if<Voucher::Settled>(&*event))
        seen.insert(settled->attempt);
      const auto* reserved = std::get_if<Voucher::Reserved>(&*event);
      if (!reserved || !seen.insert(reserved->reservation.attempt).second) continue;
      state->reservations.push_back(reserved->reservation);
      --state->omitted;
    }
  }
  std::ranges::reverse(state->reservations);
  return state->omitted == 0 ? state : nullptr;
}

template struct Compiled<Voucher>;

}  // namespace usher
