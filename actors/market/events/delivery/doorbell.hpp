// Tells actors that wait for events that something was committed. Any thread.
#pragma once

#include <atomic>
#include <caf/actor.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/send.hpp>
#include <mutex>
#include <utility>
#include <vector>

namespace usher {

struct Committed {};

class Doorbell {
 public:
  // `who` gets one Committed, by the next commit.
  void wait(caf::actor who) {
    const std::lock_guard lock{mutex_};
    waiting_.push_back(std::move(who));
    is_awaited_.store(true);
  }
  // Nobody is to wait any more: the node stops.
  void close() {
    is_closed_.store(true);
    ring();
  }
  [[nodiscard]] bool is_closed() const { return is_closed_.load(); }

  void ring() {
    if (!is_awaited_.load()) return;
    std::vector<caf::actor> waiting;
    {
      const std::lock_guard lock{mutex_};
      waiting.swap(waiting_);
      is_awaited_.store(false);
    }
    for (const auto& each : waiting) caf::anon_send(each, Committed{});
  }

 private:
  std::mutex mutex_;
  std::atomic<bool> is_awaited_{false};
  std::atomic<bool> is_closed_{false};
  std::vector<caf::actor> waiting_;
};

}  // namespace usher

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::Committed)
