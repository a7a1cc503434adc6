// Subscriptions as they were a moment ago: who asks for figures waits for no disk.
#pragma once

#include <mutex>
#include <vector>

#include "actors/market/events/delivery/subscription_door.hpp"
#include "actors/market/market.hpp"

namespace usher {
struct Runtime;
}

namespace usher::cli {

class SubscriptionsSeen {
 public:
  // Reads them, and keeps those awake that send webhooks and that this node leads: nobody asks for
  // their events. To be called now and then, by one thread, which may wait for the disk.
  void look(const Runtime& runtime, Market& market);

  [[nodiscard]] std::vector<SubscriptionRow> rows() const;  // any thread

 private:
  mutable std::mutex mutex_;
  std::vector<SubscriptionRow> rows_;
};

}  // namespace usher::cli
