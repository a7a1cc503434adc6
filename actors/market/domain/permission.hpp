// Who may do what. Aggregates, use cases and routes all ask may().
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "actors/market/domain/ids.hpp"

namespace usher {

// Persisted: never renumber.
enum class MemberRole : std::uint8_t { owner = 1, manager, editor, box_office, door };
constexpr MemberRole last_of(MemberRole) { return MemberRole::door; }
[[nodiscard]] std::string_view name_of(MemberRole role);

// What a member or an API key is to one seller.
struct SellerRole {
  UserId seller;
  MemberRole role = MemberRole::door;
};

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
  std::optional<SellerRole> membership;  // an API key has this, and no user
  bool is_operator = false;
};

enum class Action {
  // For these the owner is the seller, and a member needs a role that allows it.
  manage_listing,  // list, edit, withdraw, or cap the resale price
  view_draft,      // and the lists of shows and listings
  manage_show,     // create, edit, import seats, publish or stop
  hold_seats,
  cancel_show,
  admit,  // scan tickets, or read door lists
  manage_staff_links,
  view_sale,  // one order, or the sales of a show
  end_hold,   // cancel a buyer's unpaid order
  refund_sale,
  sell_at_counter,  // also refund such a sale, move a buyer, and read the cash report
  manage_invoices,  // the details that they carry
  view_money,       // totals, balance and statements
  manage_payouts,   // the account that the money goes to
  view_members,
  manage_members,  // also the name, invitations and API keys
  refund_resale,   // the owner is a reseller who is paid by payout
  // For these the owner is the buyer, the holder or the user.
  view_order,
  pay_order,
  cancel_order,
  use_ticket,  // see or replace the code, transfer, or resell
  close_account,
};

[[nodiscard]] bool may(const Principal& caller, Action action, const UserId& owner);

}  // namespace usher
