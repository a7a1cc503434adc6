// What the host of a subscription reads of the log. Local or remote readers do it, and what they
// find comes to the host as a message (delivery_found.hpp), also when it could not be read.
#pragma once

#include <caf/event_based_actor.hpp>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "actors/market/domain/events/subscription.hpp"
#include "actors/market/events/delivery/delivery.hpp"
#include "actors/market/events/subscriptions/dispatcher.hpp"
#include "actors/runtime/messages.hpp"
#include "actors/runtime/runtime.hpp"

namespace usher {

class DeliveryReads {
 public:
  // The subscription as the host knows it.
  struct Known {
    std::uint64_t life = 0;  // of the dispatcher
    std::shared_ptr<const Subscription::State> state;
    Version version = 0;
  };

  // `shard`: of the subscription. The runtime outlives this, which is its host's.
  DeliveryReads(caf::event_based_actor* host, const Runtime& runtime, DeliveryId key,
                ShardNumber shard)
      : host_(host), runtime_(runtime), key_(std::move(key)), shard_(shard) {}

  void begin(const Known& known) const;  // Begun
  // At most `limit` events behind the marks, beginning with the shard `first`: ReadOn.
  void read_on(const Known& known, Places marks, std::size_t first, std::size_t limit) const;
  void find_next(const Known& known, std::vector<Dispatcher::Question> questions) const;
  // For an ask that it is sent again: LetterRead.
  void read_letter(const Known& known, const Delivery::SendAgain& letter,
                   std::shared_ptr<Ask<Delivery>> ask) const;

 private:
  template <class Found, class Read>
  void read_as_known(const Known& known, Read read) const;
  template <class Found>
  [[nodiscard]] auto if_still_known(const Known& known) const;

  caf::event_based_actor* host_;
  const Runtime& runtime_;
  const DeliveryId key_;
  const ShardNumber shard_;
};

}  // namespace usher
