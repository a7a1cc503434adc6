#include "actors/market/domain/permission.hpp"

#include <array>

namespace usher {
namespace {

bool role_allows(MemberRole role, Action action) {
  switch (action) {
    case Action::view_draft:
      return true;
    case Action::admit:
      return role != MemberRole::editor;
    case Action::hold_seats:
    case Action::view_sale:
    case Action::end_hold:
      return role != MemberRole::door;
    case Action::manage_listing:
    case Action::manage_show:
      return role == MemberRole::owner || role == MemberRole::manager || role == MemberRole::editor;
    case Action::sell_at_counter:
      return role != MemberRole::editor && role != MemberRole::door;
    case Action::manage_invoices:
    case Action::cancel_show:
    case Action::refund_sale:
    case Action::manage_staff_links:
    case Action::view_money:
    case Action::view_members:
      return role == MemberRole::owner || role == MemberRole::manager;
    case Action::manage_payouts:
    case Action::manage_members:
      return role == MemberRole::owner;
    case Action::refund_resale:
    case Action::view_order:
    case Action::pay_order:
    case Action::cancel_order:
    case Action::use_ticket:
    case Action::close_account:
      break;
  }
  return false;
}

bool operator_may(Action action) {
  return action == Action::cancel_show || action == Action::view_sale ||
         action == Action::end_hold || action == Action::refund_sale ||
         action == Action::refund_resale || action == Action::close_account;
}

}  // namespace

std::string_view name_of(MemberRole role) {
  constexpr std::array names = {"owner", "manager", "editor", "box_office", "door"};
  static_assert(names.size() == static_cast<std::size_t>(last_of(MemberRole::owner)));
  return names.at(static_cast<std::size_t>(role) - 1);
}

bool may(const Principal& caller, Action action, const UserId& owner) {
  if (caller.is_operator && operator_may(action)) return true;
  // A reseller could otherwise take the ticket back from its buyer.
  if (caller.user == owner) return action != Action::refund_resale;
  return caller.membership && caller.membership->seller == owner &&
         role_allows(caller.membership->role, action);
}

}  // namespace usher
