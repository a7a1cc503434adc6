#include "actors/market/domain/permission.hpp"

namespace usher {

bool may(const Principal& caller, Action action, const UserId& owner) {
  const bool is_owner = caller.user == owner;
  switch (action) {
    case Action::manage_listing:
    case Action::view_draft:
    case Action::manage_show:
    case Action::admit:
    case Action::view_order:
    case Action::pay_order:
    case Action::cancel_order:
    case Action::use_ticket:
      return is_owner;
    case Action::cancel_show:
    case Action::view_sale:
    case Action::end_hold:
    case Action::refund_sale:
    case Action::close_account:
      return is_owner || caller.is_operator;
    case Action::refund_resale:  // a reseller could otherwise take the ticket back from its buyer
      return caller.is_operator;
  }
  return false;
}

}  // namespace usher
