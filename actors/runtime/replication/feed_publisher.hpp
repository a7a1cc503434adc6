// Formatting events for the feed is not the journal's work: this actor hands them on, to
// Runtime::on_committed, in the order of the feed and without a gap. A partial store has no feed:
// it hands on what it applies, with gaps and repeats when replicas move. LogTail is complete.
#pragma once

#include <caf/actor.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/fwd.hpp>
#include <vector>

#include "actors/runtime/runtime.hpp"

namespace usher {

// Applied, in order, and at least one. What is missing before or among them, as the parts of a copy
// have brought it, is read from the journal.
struct FeedBatch {
  std::vector<FeedRecord> records;
};

// Takes FeedBatch, and Stop -> Stopped. It begins where the feed ends now. `runtime` must outlive
// it.
caf::actor spawn_feed_publisher(caf::actor_system& system, const Runtime& runtime);

}  // namespace usher

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::FeedBatch)
