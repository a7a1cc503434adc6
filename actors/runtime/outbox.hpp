// Where effects go: to other aggregates, and to the actor of the application's own that deals with
// the world outside. Nobody waits for what becomes of them: the reminder that set them off repeats
// them until the fact is recorded.
#pragma once

#include <caf/mailbox_element.hpp>
#include <utility>

#include "actors/runtime/codec/codec.hpp"
#include "actors/runtime/messages.hpp"
#include "actors/runtime/routing/forwarding.hpp"
#include "actors/runtime/runtime.hpp"

namespace usher {

inline constexpr DurationMs background_deadline_ms = 60'000;

// A command for which nobody waits.
template <class A>
Ask<A> in_the_background(typename A::Key key, typename A::Command command, TimeMs now) {
  Ask<A> ask{std::move(key), std::move(command), {}, {}, [](Answered<Seen<A>>) {}};
  ask.options.deadline = now + background_deadline_ms;
  ask.options.is_duty = true;
  return ask;
}

class Outbox {
 public:
  Outbox(caf::event_based_actor* self, const Runtime& runtime, bool ends_a_wait = false)
      : self_(self), runtime_(runtime), ends_a_wait_(ends_a_wait) {}

  [[nodiscard]] const Runtime& runtime() const { return runtime_; }
  // A caller that waits (Ask::until) is about to get the state that these effects follow from.
  [[nodiscard]] bool ends_a_wait() const { return ends_a_wait_; }

  template <class A>
  void tell(typename A::Key key, typename A::Command command) const {
    const TimeMs now = runtime_.clock.now_ms();
    Compiled<A>::send(runtime_, in_the_background<A>(std::move(key), std::move(command), now));
  }
  // What only this lead of the shard can know: nothing comes of it once that is over. Epoch 0: what
  // the next one here may hear, too.
  template <class A>
  void tell_here(typename A::Key key, typename A::Command command, Epoch epoch = 0) const {
    const auto& shard = runtime_.shard_actor(slot_of(key));
    auto ask = in_the_background<A>(std::move(key), std::move(command), runtime_.clock.now_ms());
    ask.epoch = epoch;
    send_request(self_, shard, Compiled<A>::erase(std::move(ask)));
  }
  template <class Message>
  void send_outside(Message message) const {
    enqueue_outside(
        caf::make_mailbox_element(nullptr, caf::make_message_id(), {}, std::move(message)));
  }

 private:
  void enqueue_outside(caf::mailbox_element_ptr element) const;

  caf::event_based_actor* self_;
  const Runtime& runtime_;
  bool ends_a_wait_;
};

}  // namespace usher
