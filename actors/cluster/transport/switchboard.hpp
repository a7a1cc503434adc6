// The broker behind links (links.hpp): all connections of a node to others, on the one thread of
// CAF's middleman. (Private to this folder.)
#pragma once

#include <caf/actor.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/fwd.hpp>
#include <future>
#include <memory>

#include "actors/cluster/transport/link_state.hpp"

namespace usher {

// `socket` listens already, and is its own from now on. It takes the messages below.
[[nodiscard]] caf::actor spawn_switchboard(caf::actor_system& system,
                                           std::shared_ptr<LinkState> state, LinkOptions options,
                                           int socket);

struct SomethingWaits {};  // in the queue of a peer
struct ListenNow {
  PeerListener listener;
};
struct ChangeNodes {
  NodeChange what;
  Links::Done done;
};
struct AdoptRevision {
  Standing committed;
};
struct HangUp {
  std::shared_ptr<std::promise<void>> done;  // nobody is called any more
};

}  // namespace usher

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::SomethingWaits)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::ListenNow)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::ChangeNodes)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::AdoptRevision)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::HangUp)
