// How the runtime hosts vouchers.
#pragma once

#include <vector>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/codes/voucher.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

template <>
struct Hosted<Voucher> : HostedPlainly<Voucher> {
  static std::vector<ViewRow> rows(const VoucherId& id, const Voucher::State& state);
  static void perform(const Outbox& outbox, const VoucherId& id, const Voucher::Effect& effect);
  static void explain(Refusal& refusal, const Voucher::State* state,
                      const Voucher::Command& command);
  // Gives a summary its reservations back. See StateReader::complete.
  static std::expected<AnyState, StorageError> complete_state(const Journal& journal,
                                                              ShardNumber shard,
                                                              std::string_view stream,
                                                              Version version,
                                                              const AnyState& stored, Reach reach);
  static bool is_repeatable(const Voucher::Command& command) {
    return std::holds_alternative<Voucher::Settle>(command);
  }
};

}  // namespace usher
