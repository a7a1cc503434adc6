// What a tap (world.hpp) can do to the messages that wait for an actor.
#pragma once

#include <caf/mailbox_element.hpp>

namespace usher::sim {

// Null: it says something else.
template <class T>
T* get_if(caf::mailbox_element& message) {
  auto& content = message.content();
  return content.match_elements<T>() ? &content.get_mutable_as<T>(0) : nullptr;
}

}  // namespace usher::sim
