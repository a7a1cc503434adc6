// While it lives, the process behaves like a node of a cluster that still has the previous release.
#pragma once

#include "actors/runtime/codec/versioned.hpp"

namespace usher::testing {

struct BeforeUpgrade {
  explicit BeforeUpgrade(std::uint16_t older = 14) : version(cluster_version.exchange(older)) {}
  BeforeUpgrade(const BeforeUpgrade&) = delete;
  BeforeUpgrade& operator=(const BeforeUpgrade&) = delete;
  ~BeforeUpgrade() {
    cluster_version = version;
    newest_decoded_addition = decoded;
  }

  const std::uint16_t version;
  const std::uint16_t decoded = newest_decoded_addition.exchange(0);  // by earlier tests
};

}  // namespace usher::testing
