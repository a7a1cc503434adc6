// How the runtime hosts venues.
#pragma once

#include "actors/market/core/answers.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/domain/venues/venue.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

template <>
struct Hosted<Venue> : HostedPlainly<Venue> {
  static void explain(Refusal& refusal, const Venue::State* venue, const Venue::Command& command) {
    if (is(refusal, Rejection::invalid_show))
      set_message(refusal, Venue::objection(venue, command));
  }
};

}  // namespace usher
