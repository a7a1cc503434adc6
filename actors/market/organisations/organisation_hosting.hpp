// How the runtime hosts organisations.
#pragma once

#include <vector>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/organisations/organisation.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

template <>
struct Hosted<Organisation> : HostedPlainly<Organisation> {
  static std::vector<ViewRow> rows(const OrganisationId& id, const Organisation::State& state);
  static void attach(const AttachContext& context, const OrganisationId& id,
                     const Organisation::State* before,
                     const std::vector<Organisation::Event>& events,
                     const Organisation::State& after, Derived& out);
  static void explain(Refusal& refusal, const Organisation::State* state,
                      const Organisation::Command& command);
};

}  // namespace usher
