// The deadline of a request of several steps. A node's clock is set back by hours when it first
// hears the others, if its own was so wrong (docs/decisions/0026). A later step would then wait so
// long for an answer that is lost, or be executed when nobody waits for it any more.
#pragma once

#include <algorithm>

#include "base/ids.hpp"

namespace usher {

class KeptDeadline {
 public:
  KeptDeadline(TimeMs deadline, TimeMs now) : deadline_(deadline), since_(now) {}

  // For a step that begins now: it has no more time than the first one had.
  [[nodiscard]] TimeMs seen_at(TimeMs now) const {
    return deadline_ - std::max<DurationMs>(since_ - now, 0);
  }

 private:
  TimeMs deadline_;
  TimeMs since_;
};

}  // namespace usher
