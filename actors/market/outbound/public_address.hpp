// Which addresses a stranger's URL may lead to.
#pragma once

#include <sys/socket.h>

namespace usher {

// A place in the internet: not this machine, its networks or their services, whatever way of
// writing an address hides them (mapped, NAT64, 6to4).
[[nodiscard]] bool is_public(const sockaddr& address);

}  // namespace usher
