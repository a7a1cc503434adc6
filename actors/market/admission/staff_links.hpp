// Staff links. A seller's record lists all of them. A show's link also has a copy in the show's
// slot, which its token names, so that the door needs no other shard. The copy is written last and
// removed first, so every link that works is listed.
#pragma once

#include <functional>
#include <optional>

#include "actors/market/domain/admission/door_staff.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// The record that the token of a new link names.
[[nodiscard]] DoorStaffId record_for(const Ticket::Staff& staff);

// Both can be repeated, and answer with the seller's record.
Task<Seen<DoorStaff>> grant_staff_link(Invocation call, DoorStaffId named, StaffLink link);
Task<Seen<DoorStaff>> revoke_staff_link(Invocation call, UserId seller, StaffLinkId id);
using StaffLinkFilter = std::function<bool(const StaffLink&)>;
// All of the seller's links, or those that the filter selects.
Task<> revoke_staff_links(Invocation call, UserId seller, StaffLinkFilter is_ended = {});

}  // namespace usher
