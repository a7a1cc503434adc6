// Who may do what. Aggregates, use cases and routes all ask may().
#pragma once

#include <optional>
#include <utility>

#include "actors/market/domain/ids.hpp"

namespace usher {

// The identity behind a request. The default is a visitor who is not signed in.
struct Principal {
  Principal() = default;
  Principal(UserId signed_in) : user(std::move(signed_in)) {}
  [[nodiscard]] static Principal the_operator() {
    Principal principal;
    principal.is_operator = true;
    return principal;
  }

  std::optional<UserId> user;
  bool is_operator = false;
};

enum class Action {
  // For these the owner is the seller.
  manage_listing,  // edit, withdraw, or cap the resale price
  view_draft,
  manage_show,  // edit, import seats, publish, stop, or read the sales
  cancel_show,
  admit,  // scan tickets, read door lists, or create a staff link
  view_sale,
  end_hold,  // cancel a buyer's unpaid order
  refund_sale,
  refund_resale,  // the owner is a reseller who is paid by payout
  // For these the owner is the buyer, the holder or the user.
  view_order,
  pay_order,
  cancel_order,
  use_ticket,  // see or replace the code, transfer, or resell
  close_account,
};

[[nodiscard]] bool may(const Principal& caller, Action action, const UserId& owner);

}  // namespace usher
