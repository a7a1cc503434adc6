// How the runtime hosts the treasury.
#pragma once

#include <vector>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/sales/treasury.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

template <>
struct Hosted<Treasury> : HostedPlainly<Treasury> {
  static void attach(const AttachContext& context, const TreasuryId& id,
                     const Treasury::State* before, const std::vector<Treasury::Event>& events,
                     const Treasury::State& after, Derived& out);
};

}  // namespace usher
