// Hashes passwords on a bounded pool of workers, so that a burst of sign-ins delays nothing else.
// Clients take turns in its queue.
#pragma once

#include <functional>
#include <string>

#include "actors/market/core/answers.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class PasswordService {
 public:
  virtual ~PasswordService() = default;

  virtual Task<std::string> hash_password(std::string client, std::string password) = 0;
  // An empty hash takes as long as any other, and gives false. The worker calls `is_wanted` first,
  // and gives false at once if that does.
  virtual Task<bool> verify_password(std::string client, std::string password, std::string hash,
                                     std::function<bool()> is_wanted) = 0;
};

}  // namespace usher
