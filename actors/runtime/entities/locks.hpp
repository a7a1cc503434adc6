// The messages by which a transaction (transaction.hpp) locks aggregates at their shard.
#pragma once

#include <caf/allowed_unsafe_message_type.hpp>
#include <string>
#include <vector>

#include "persistence/journal.hpp"

namespace usher {

// Answered once none of the aggregates has an actor. Their messages wait until Unlock. If one is
// locked already, all are refused, so transactions cannot deadlock.
struct LockRequest {
  Epoch epoch = 0;
  std::vector<std::string> streams;
};
struct LockAnswer {
  bool is_granted = false;
};
struct Unlock {
  std::vector<std::string> streams;
};

}  // namespace usher

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::LockRequest)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::LockAnswer)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::Unlock)
