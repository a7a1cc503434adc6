// While it lives, the process behaves like a node of a cluster that is still at version 12.
#pragma once

#include "actors/runtime/codec/versioned.hpp"

namespace usher::testing {

struct BeforeUpgrade {
  BeforeUpgrade() = default;
  BeforeUpgrade(const BeforeUpgrade&) = delete;
  BeforeUpgrade& operator=(const BeforeUpgrade&) = delete;
  ~BeforeUpgrade() {
    cluster_version = version;
    newest_decoded_addition = decoded;
  }

  const std::uint16_t version = cluster_version.exchange(12);
  const std::uint16_t decoded = newest_decoded_addition.exchange(0);  // by earlier tests
};

}  // namespace usher::testing
