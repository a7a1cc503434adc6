// Staff links. A seller's record lists all of them. A show's link also has a copy in the show's
// slot, which its token names, so that the door needs no other shard. The copy is written last and
// removed first, so every link that works is listed.
#pragma once

#include <optional>

#include "actors/market/core/task.hpp"
#include "actors/market/domain/tickets/door_staff.hpp"
#include "actors/market/market.hpp"

namespace usher {

// The record that the token of a new link names.
[[nodiscard]] DoorStaffId record_for(const Ticket::Staff& staff);

// Both can be repeated, and answer with the seller's record.
Task<Seen<DoorStaff>> grant_staff_link(Invocation call, DoorStaffId named, StaffLink link);
Task<Seen<DoorStaff>> revoke_staff_link(Invocation call, UserId seller, StaffLinkId id);
Task<> revoke_staff_links(Invocation call, UserId seller);

}  // namespace usher
