// What the runtime needs to host keys and staff links.
#pragma once

#include "actors/market/admission/admission_codec.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

template <>
struct Hosted<TicketKeys> : HostedPlainly<TicketKeys> {};
template <>
struct Hosted<DoorStaff> : HostedPlainly<DoorStaff> {};

}  // namespace usher
