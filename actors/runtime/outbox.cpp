#include "actors/runtime/outbox.hpp"

#include <caf/event_based_actor.hpp>

namespace usher {

void Outbox::enqueue_outside(caf::mailbox_element_ptr element) const {
  element->sender = self_->ctrl();
  if (runtime_.outside) runtime_.outside->enqueue(std::move(element), self_->context());
}

}  // namespace usher
