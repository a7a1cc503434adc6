// How the runtime hosts productions.
#pragma once

#include <vector>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/shows/production.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

template <>
struct Hosted<Production> : HostedPlainly<Production> {
  static std::vector<ViewRow> rows(const ProductionId& id, const Production::State& state);
  static void perform(const Outbox& outbox, const ProductionId& id,
                      const Production::Effect& effect);
  static void explain(Refusal& refusal, const Production::State* state,
                      const Production::Command& command);
  static bool is_repeatable(const Production::Command& command) {
    return std::holds_alternative<Production::FinishDate>(command);
  }
};

}  // namespace usher
