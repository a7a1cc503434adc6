// Use cases that concern everything that the shop stores under one user id.
#pragma once

#include <vector>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/shows/show_summary.hpp"

namespace usher {

struct Holdings {
  static constexpr std::size_t rows_max = 10'000;  // of each list

  std::vector<OrderRow> orders;
  std::vector<TicketRow> listings;
  std::vector<TicketRow> received;  // by transfer
  std::vector<ShowSummary> shows;
  bool is_truncated = false;
};

Task<Holdings> holdings_of(Invocation call, UserId user, std::size_t rows_max = Holdings::rows_max);

// Ends the account's resales and withdraws its listings first, so an interrupted call can be
// repeated. Rejections: account_in_use while other people depend on the account, and not_owner if
// its password has changed since `account` was read.
Task<Seen<Account>> close_account(Invocation call, AccountRow account);

}  // namespace usher
