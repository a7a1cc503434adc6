// What the runtime needs to host keys and staff links.
#pragma once

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/admission/door_staff.hpp"
#include "actors/market/domain/admission/ticket_keys.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

template <>
struct Hosted<TicketKeys> : HostedPlainly<TicketKeys> {};
template <>
struct Hosted<DoorStaff> : HostedPlainly<DoorStaff> {};

}  // namespace usher
