#include "actors/market/admission/staff_links.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/admission/ticket_code.hpp"
#include "actors/market/core/codec.hpp"

namespace usher {
namespace staff_links {
namespace {

Task<Seen<DoorStaff>> change(Invocation call, DoorStaffId record, DoorStaff::Command command) {
  return call.market.admission.change_staff(record, std::move(command), call.deadline());
}

Task<Seen<DoorStaff>> read(Invocation call, UserId seller) {
  return call.market.admission.staff(std::move(seller), call.deadline());
}

const StaffLink* find(const DoorStaff::State& staff, const StaffLinkId& id) {
  const auto found = std::find_if(staff.links.begin(), staff.links.end(),
                                  [&](const StaffLink& link) { return link.id == id; });
  return found == staff.links.end() ? nullptr : &*found;
}

// A link of an earlier release has no copy.
Task<> remove_copy(Invocation call, StaffLink link) {
  const DoorStaffId copy = record_for(link.staff);
  if (copy == door_staff_of(link.staff.seller)) co_return {};
  const DoorStaff::Command revoke = DoorStaff::Revoke{link.id};
  const auto removed = co_await attempt(change(call, copy, revoke));
  if (!removed && !is(removed.error(), Rejection::not_found))
    co_return std::unexpected{removed.error()};
  co_return {};
}

}  // namespace
}  // namespace staff_links

DoorStaffId record_for(const Ticket::Staff& staff) {
  const DoorStaffId own = door_staff_of(staff.seller);
  if (!staff.show) return own;
  constexpr std::size_t slot_at = 4;  // see Id::mint
  DoorStaffId::Bytes bytes = own.bytes();
  std::copy_n(&staff.show->bytes()[slot_at], sizeof(Slot), &bytes[slot_at]);
  return DoorStaffId{bytes};
}

Task<Seen<DoorStaff>> grant_staff_link(Invocation call, DoorStaffId named, StaffLink link) {
  const DoorStaffId own = door_staff_of(link.staff.seller);
  const DoorStaff::Command grant = DoorStaff::Grant{link};
  auto granted = co_await staff_links::change(call, own, grant);
  if (named == own) co_return granted;
  const auto copied = co_await attempt(staff_links::change(call, named, grant));
  if (!copied) co_return failed_with(Failure::unknown);
  // A revocation between the two writes has found no copy to remove.
  auto listed = co_await attempt(staff_links::read(call, link.staff.seller));
  if (!listed) co_return failed_with(Failure::unknown);
  if (staff_links::find(*listed->state, link.id)) co_return listed;
  const auto removed = co_await attempt(staff_links::remove_copy(call, link));
  if (!removed) co_return failed_with(Failure::unknown);
  co_return listed;
}

Task<Seen<DoorStaff>> revoke_staff_link(Invocation call, UserId seller, StaffLinkId id) {
  const auto listed = co_await staff_links::read(call, seller);
  const StaffLink* link = staff_links::find(*listed.state, id);
  if (!link) co_return rejected_as(Rejection::not_found);
  co_await staff_links::remove_copy(call, *link);
  const DoorStaff::Command revoke = DoorStaff::Revoke{id};
  const auto revoked = co_await staff_links::change(call, door_staff_of(seller), revoke);
  // The link's grant may have written the copy in between, and have found the link still listed.
  const auto removed_again = co_await attempt(staff_links::remove_copy(call, *link));
  if (!removed_again) co_return failed_with(Failure::unknown);
  co_return revoked;
}

// A rejection means that the seller has no links, or that one has been revoked meanwhile.
Task<> revoke_staff_links(Invocation call, UserId seller, StaffLinkFilter is_ended) {
  const auto staff = co_await attempt(staff_links::read(call, seller));
  if (!staff && std::holds_alternative<Failure>(staff.error().why))
    co_return std::unexpected{staff.error()};
  if (!staff) co_return {};
  for (const StaffLink& link : staff->state->links) {
    if (is_ended && !is_ended(link)) continue;
    const auto revoked = co_await attempt(revoke_staff_link(call, seller, link.id));
    if (!revoked && std::holds_alternative<Failure>(revoked.error().why))
      co_return std::unexpected{revoked.error()};
  }
  co_return {};
}

}  // namespace usher
